/* What the screen tells about typed commands, at 80x24. */
#include "pty.h"
#include "support.h"

#include <stdio.h>
#include <stdlib.h>

#include "shell/interpreter/syntax/command_line.h"
#include "tui/panes/story/commentary.h"

enum { COMMANDS_MAX = 8 };

struct session_case {
	const char *commands[COMMANDS_MAX];
	const char *expected, *forbidden; /* the latter may be NULL */
};

static void play(struct rig *r, const struct session_case *c)
{
	rig_open_bare(r, 3);
	for (size_t i = 0; i < COMMANDS_MAX && c->commands[i]; i++)
		rig_type(r, c->commands[i]);
	rig_draw(r, 80, 24);
}

static void expect_text(const struct session_case *c, const char *text)
{
	if (!strstr(text, c->expected) || (c->forbidden && strstr(text, c->forbidden)))
		fail_msg("expected \"%s\" and not \"%s\" in:\n%s", c->expected,
			 c->forbidden ? c->forbidden : "", text);
}

static void expect_screens(const struct session_case *cases, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		struct rig r;

		play(&r, &cases[i]);
		expect_text(&cases[i], buf_str(&r.picture));
		rig_close(&r);
	}
}

static void expect_stories(const struct session_case *cases, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		struct buf story = {0};
		struct rig r;

		play(&r, &cases[i]);
		commentary_put(&r.s, &story);
		expect_text(&cases[i], buf_str(&story));
		assert_lacks(buf_str(&r.picture), "(5 z)");
		buf_free(&story);
		rig_close(&r);
	}
}

static void the_story_of_a_lease_follows_its_keys(void **)
{
	static const struct session_case cases[] = {
	    {{"lease grant 5", "wait 6"}, "Lease 1 had no keys", NULL},
	    {{"lease grant 3", "lease keep-alive 1 &", "put k v --lease=1", "cut client S1",
	      "wait 5"},
	     "The link from the client to S1 was cut.",
	     "cut. Lease 1 expired"},
	    {{"lease grant 5", "put k v --lease=1", "put k w"}, "it will outlive lease 1", NULL},
	    {{"lease grant 5", "put k v --lease=1", "put k w --ignore-lease"},
	     "version 2",
	     "outlive"},
	    {{"lease grant 5", "put k v --lease=1", "put k w", "wait 6"},
	     "Lease 1 had no keys",
	     NULL},
	    {{"lease grant 5", "put k v --lease=1", "wait 6"}, "deletes \"k\"", NULL},
	    {{"lease grant 5", "put a v --lease=1", "put b v --lease=1", "wait 6"},
	     "revision 4, which deletes 2 keys at once",
	     NULL},
	    {{"lease grant 5", "lease grant 5", "put k v --lease=1", "wait 6"},
	     "Leases 1 and 2 expired",
	     "Lease 1 had no keys"},
	    {{"clock S1 --skew=3x", "lease grant 9", "put k v --lease=1", "wait 4"},
	     "S1 counted the TTL on its own clock",
	     NULL},
	    {{"clock S1 --skew=3x", "lease grant 9", "wait 2", "clock S1 --skew=1x", "wait 4"},
	     "S1 counted the TTL on its own clock",
	     NULL},
	    {{"clock S1 --skew=3x", "wait 1", "clock S1 --skew=1x", "lease grant 3", "wait 4"},
	     "Lease 1 expired",
	     "skewed"},
	    {{"lease grant 3", "wait 1", "clock S1 --skew=1x", "wait 4"},
	     "Lease 1 expired",
	     "skewed"},
	    {{"clock S2 --skew=3x", "lease grant 3", "put k v --lease=1", "wait 4"},
	     "Lease 1 expired",
	     "skewed"},
	    {{"lease grant 5", "lease timetolive 1"}, "rounded down", NULL},
	    {{"lease grant 1"}, "TTL of 2 s, etcd's minimum", NULL},
	    {{"lease grant 5", "wait 2"}, "2 s passed", "minimum"},
	    {{"lease grant 10", "wait 7", "kill S1", "wait 3"}, "restarts each lease", NULL},
	    {{"kill S1", "wait 3"}, "S2 became the leader in term 2", "lease"},
	};

	expect_stories(cases, sizeof cases / sizeof *cases);
}

static bool lease_outlives(const struct session_case *session, long wait_s)
{
	char wait[32];
	struct rig r;

	play(&r, session);
	snprintf(wait, sizeof wait, "wait %ld", wait_s);
	rig_type(&r, wait);
	const struct world *w = player_world(r.p);
	bool exists = lessor_find(&world_member(w, world_leader(w))->lessor, 1) != NULL;

	rig_close(&r);
	return exists;
}

static void the_time_until_an_expiry_follows_the_leaders_clock(void **)
{
	static const struct session_case cases[] = {
	    {{"clock S1 --skew=-50%", "lease grant 10"},
	     "10 s left on S1's skewed clock, or 20 s of `wait`",
	     "wait N"},
	    {{"lease grant 30", "clock S1 --skew=3x", "wait 2"},
	     "24 s left on S1's skewed clock, or 8 s of `wait`",
	     NULL},
	    {{"lease grant 10", "lease keep-alive 1 &", "clock S1 --skew=-50%", "kill r2"},
	     "10 s left on S1's skewed clock, or 20 s of `wait`",
	     NULL},
	    {{"clock S2 --skew=-50%", "lease grant 10"}, "10 s", "skewed"},
	};

	expect_stories(cases, sizeof cases / sizeof *cases);
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct buf advice = {0};
		struct rig r;

		play(&r, &cases[i]);
		commentary_put_standstill(r.p, &advice);
		assert_contains(advice.p, "` lets lease 1 expire");
		long wait_s = strtol(strstr(advice.p, "`wait ") + strlen("`wait "), NULL, 10);

		rig_close(&r);
		buf_free(&advice);
		assert_false(lease_outlives(&cases[i], wait_s));
		assert_true(lease_outlives(&cases[i], wait_s - 3));
	}
}

static void a_watcher_on_a_lagging_member_is_named(void **)
{
	static const struct session_case cases[] = {
	    {{"watch other", "watch k --endpoints=S3", "partition S3", "put k 1"},
	     "w2 is synced with S3, which lags at revision 1",
	     NULL},
	    {{"watch a --endpoints=S3", "watch k --endpoints=S3", "partition S3", "put k 1"},
	     "w2 is synced",
	     "w1"},
	    {{"watch k --endpoints=S3", "put k 1"}, "w1 got the event", "lags"},
	};

	expect_stories(cases, sizeof cases / sizeof *cases);
}

static void a_fault_is_explained_by_its_effect_on_the_quorum(void **)
{
	static const struct session_case cases[] = {
	    {{"partition S3"}, "reaches 2 of 3 voters, a quorum", NULL},
	    {{"kill S2"}, "reaches 2 of 3 voters", NULL},
	    {{"partition S1"}, "S1, is cut off from a quorum", NULL},
	    {{"cut S1 S2", "cut S3 S1 --oneway"}, "S1, is cut off from a quorum", NULL},
	    {{"kill S2", "kill S3"}, "With 1 of 3 voters running", NULL},
	    {{"kill S1"}, "An election starts after a timeout", NULL},
	    {{"kill S1 S2"}, "With 1 of 3 voters running", "election"},
	    {{"cut S2 S3"}, "S2 is cut off from S3", "quorum"},
	    {{"cut S3 S2 --oneway"}, "from S3 to S2 is cut, in that direction only", NULL},
	    {{"cut S3 S2 --oneway", "cut S2 S3 --oneway"}, "S2 is cut off from S3", "direction"},
	    {{"partition S3", "cut S1 S2 --oneway"},
	     "from S1 to S2 is cut, in that direction only",
	     "S1 is cut off"},
	    {{"cut S1 S3 --oneway", "cut S1 S2"}, "S1 is cut off from S2.", NULL},
	    {{"cut S3 client --oneway", "partition S3"},
	     "from S3 to the client is cut, in that",
	     "between"},
	    {{"cut client S2 --oneway"}, "from the client to S2 is cut", NULL},
	    {{"partition S3", "put k v", "heal"}, "S3 is connected to the leader but still", NULL},
	    {{"partition S3", "put k v", "heal", "wait 1"}, "S3 caught up to entry 2", "behind"},
	    {{"kill S1 S2 S3"}, "No voter is running", NULL},
	    {{"kill S1 S2 S3", "restart S1 --force-new-cluster"}, "S1 started", "quorum"},
	    {{"put a b", "kill S3", "restart S3 --force-new-cluster", "kill S2"},
	     "S2 went down",
	     "quorum"},
	    {{"member add S4 --peer-urls=http://127.0.0.1:42380 --learner", "start S4", "wait 1",
	      "cut S2 S3", "kill S1"},
	     "No member can reach a quorum",
	     NULL},
	    {{"cut S3 S1", "member remove S3", "kill S1"}, "S1 went down", "election"},
	    {{"kill S1 --at=append", "kill S2"}, "S2 went down", "quorum"},
	    {{"net S1 --delay=2s", "kill S3"},
	     "S3 went down. The leader reaches 2 of 3 voters",
	     "commit"},
	    {{"net S2 --loss=100%", "kill S3"}, "No member can reach a quorum", NULL},
	    {{"partition S2", "kill S1"}, "No member can reach a quorum", "election"},
	    {{"kill S1 --at=send", "kill S2 --at=apply"},
	     "S1 just before its next send. Also S2 just before its next apply",
	     NULL},
	    {{"watch a --rev=100"}, "waits for revision 100, but S1 is only at 1", NULL},
	    {{"put a 1", "watch a --rev=2"},
	     "from revision 2, and is synced. w1 got 1 event",
	     NULL},
	    {{"watch k", "drop w1", "put k a", "resume w1"}, "from revision 2", "revision 3"},
	    {{"put k a", "watch k", "kill S1", "wait 3"},
	     "Revision 2 is from before w1 started",
	     NULL},
	    {{"lock m &", "lock m &", "del m/1"}, "r1 acts as the holder", NULL},
	    {{"lock m &", "lock m &", "interrupt r2"}, "deletes \"m/2\"", NULL},
	    {{"snapshot save b.db"}, "--to-host", NULL},
	    {{"watch a", "drop w1", "put a 2", "put a 3", "compact 3", "resume w1"},
	     "w1 was canceled: it needed revision 2",
	     "resumed"},
	    {{"watch a", "watch b"}, "w2 watches \"b\" on S1", NULL},
	    {{"watch a", "watch b", "drop w1"}, "w1 is disconnected", "w2"},
	};

	expect_stories(cases, sizeof cases / sizeof *cases);
}

static void each_fault_has_a_sentence_of_its_own(void **)
{
	static const struct session_case cases[] = {
	    {{"pause S2 S3"}, "S2 and S3 are paused", NULL},
	    {{"pause S2 S3", "resume S2 S3"}, "S2 and S3 continue.", NULL},
	    {{"kube on --nodes=1", "pause node-1", "resume node-1"}, "resume of node-1", "S0"},
	    {{"kill S1 S2 S3", "restart S1 --force-new-cluster"}, "a new cluster.", "discarded"},
	    {{"disk S1 S2 --delay=10ms"}, "The disk of S1 and S2 changed: --delay=10ms.", NULL},
	    {{"net --delay=5ms"}, "The network changed: delay 5ms.", NULL},
	    {{"grpc-proxy start", "kill P1"}, "P1 is down.", NULL},
	    {{"grpc-proxy start", "kill P1", "restart P1"}, "P1 is running.", NULL},
	};

	expect_stories(cases, sizeof cases / sizeof *cases);
}

static void a_command_without_a_request_has_a_sentence(void **)
{
	static const struct session_case cases[] = {
	    {{"timeout S2"},
	     "S2 is a pre-candidate in term 1 and has not won. S1 and S3 ignored",
	     NULL},
	    {{"partition S3", "timeout S3"}, "S3 is a pre-candidate", "ignore"},
	    {{"watch a", "put b 1", "progress"}, "w1 last heard of revision 2", NULL},
	    {{"grpc-proxy start", "grpc-proxy start"}, "P2 is a proxy", "P1"},
	    {{"put a 1", "snapshot save s.db", "put a 2",
	      "etcdutl snapshot restore s.db --data-dir=d"},
	     "directory \"d\" is at revision 2",
	     NULL},
	};

	expect_stories(cases, sizeof cases / sizeof *cases);
}

static void a_timeout_tells_why_each_voter_denied_its_vote(void **)
{
	static const struct session_case cases[] = {
	    {{"new --etcd=3.6", "kill S1", "timeout S3"},
	     "S2 ignored the vote request: with check-quorum",
	     "refused"},
	    {{"new --etcd=3.6 --check-quorum=off", "kill S1", "timeout S3"},
	     "S3 became the leader",
	     "ignored"},
	    {{"partition S3", "put a 1", "kill S1 S2", "heal", "restart S1 S2", "timeout S3"},
	     "S1 and S2 refused: a member votes only for a log at least as up to date as its own. "
	     "No running member is a candidate",
	     "check-quorum"},
	    {{"new --pre-vote=off --check-quorum=off", "partition S3", "timeout S2", "heal",
	      "timeout S3"},
	     "S1 and S2 refused: a member votes once per term",
	     "for a log"},
	    {{"new --check-quorum=off", "partition S3", "timeout S2", "timeout S1", "heal",
	      "timeout S3"},
	     "S1 and S2 did not vote: the request was for a past term",
	     "refused"},
	};

	expect_stories(cases, sizeof cases / sizeof *cases);
}

static void a_timeout_tells_which_votes_were_lost(void **)
{
	static const struct session_case cases[] = {
	    {{"new --etcd=3.6 --check-quorum=off", "partition S2", "timeout S2"},
	     "S1 and S3 did not get the vote request: the link is cut",
	     "response"},
	    {{"new --members=5", "partition S4,S5", "timeout S5"},
	     "S1, S2 and S3 did not get the vote request: the link is cut",
	     "S4 did not"},
	    {{"new --check-quorum=off", "cut S1 S2 --oneway", "cut S3 S2 --oneway", "timeout S2"},
	     "S1 and S3 sent a response that did not arrive",
	     "did not get"},
	    {{"partition S3", "member remove S3", "heal", "timeout S3"},
	     "S1 and S2 rejected the connection: the candidate was removed",
	     "is cut"},
	    /* Golden, from this seed's trace: S3 misses the pre-vote, but gets the vote request. */
	    {{"new --members=5 --check-quorum=off --seed=6", "net --loss=30%", "timeout S2"},
	     "S1, S4 and S5 did not get the vote request. S3 sent a response",
	     NULL},
	    /* S2 has won that pre-vote, and has not yet sent its vote requests. */
	    {{"new --members=5 --check-quorum=off --seed=6", "net --loss=30%",
	      "disk S2 --delay=20ms", "timeout S2"},
	     "S2 is a candidate in term 2",
	     "did not get"},
	    {{"kill S1", "timeout S3"}, "S2 ignored", "did not get"},
	    {{"net --delay=10ms", "timeout S2"}, "are in flight", "did not get"},
	};

	expect_stories(cases, sizeof cases / sizeof *cases);
}

#define ADD_S4 "member add S4 --peer-urls=http://127.0.0.1:42380"

/* The conditions are those of hup and promotable in etcd-io/raft. */
static void a_timeout_tells_why_no_election_started(void **)
{
	static const struct session_case cases[] = {
	    {{"timeout S1"}, "S1 started no election: it is a leader", NULL},
	    {{ADD_S4 " --learner", "start S4", "wait 1", "kill S1", "timeout S4"},
	     "S4 started no election: it is a learner",
	     "a member "},
	    {{"new --etcd=3.6", "wait 6", ADD_S4, "partition S4", "start S4", "timeout S4"},
	     "S4 started no election: it is not a voter",
	     "learner"},
	    {{"new --etcd=3.6", "disk S2 --delay=3s", ADD_S4 " --learner", "timeout S2"},
	     "S2 started no election: it must first apply a committed membership change",
	     NULL},
	    {{"new --etcd=3.6", "disk S2 --delay=3s", ADD_S4 " --learner", "timeout S2", "wait 3.1",
	      "timeout S2"},
	     "S2 is a pre-candidate",
	     "started no election"},
	    {{"new --snapshot-count=2 --snapshot-catchup-entries=1", "kill S3", "put a 1",
	      "put a 2", "disk S3 --delay=2s", "restart S3", "wait 0.5", "timeout S3"},
	     "S3 started no election: it must first store the leader's snapshot",
	     NULL},
	};

	expect_stories(cases, sizeof cases / sizeof *cases);
}

static void the_story_of_offline_commands_and_of_entries_without_keys(void **)
{
	static const struct session_case cases[] = {
	    {{"set etcd 3.6", "snapshot save s.db", "etcdutl snapshot restore s.db --data-dir=d"},
	     "data directory \"d\" is at revision 1",
	     NULL},
	    {{"set etcd 3.6", "snapshot save s.db", "etcdutl hashkv s.db"},
	     "only read the file",
	     NULL},
	    {{"set etcd 3.6", "kill S2", "etcdutl defrag --data-dir=S2.etcd"},
	     "rewritten offline",
	     NULL},
	    {{"set etcd 3.6", "etcdutl defrag --data-dir=S2.etcd"}, "holds the lock", "rewritten"},
	    {{"set etcd 3.4", "defrag --data-dir=none"}, "The path does not exist", "rewritten"},
	    {{"set etcd 3.6", "etcdutl snapshot status none.db"}, "! ", "kubectl"},
	    {{"etcdutl hashkv s.db"}, "! ", "kubectl"},
	    {{"role add r"}, "added the role \"r\"", NULL},
	};

	expect_stories(cases, sizeof cases / sizeof *cases);
}

static void the_title_of_a_lock_shows_its_characters(void **)
{
	static const struct session_case c = {{"lock ключ &"}, " holds ключ ", "\\xd0"};
	struct rig r;

	play(&r, &c);
	expect_text(&c, buf_str(&r.picture));
	rig_close(&r);
}

static void kine_and_the_proxy_are_not_described_as_members(void **)
{
	static const struct session_case cases[] = {
	    {{"set store kine", "put a 1", "put a 2", "compact 4"}, "did not compact", "no longer"},
	    {{"set store kine", "lease grant 5"}, "kine stores no leases", "created"},
	    {{"set store kine", "put a 1", "get a"}, "the value from revision 3", "version"},
	    {{"set store kine", "put a 1 --lease=5", "wait 8"}, "became revision 4", NULL},
	    {{"grpc-proxy start", "defrag --endpoints=P1"}, "The member behind P1", NULL},
	    {{"grpc-proxy start", "put a 1", "compact 2 --endpoints=P1"}, "compacted", "Meanwhile"},
	    {{"grpc-proxy start", "kill S2 S3", "put a 1 --endpoints=P1", "restart S2", "wait 5"},
	     "`put a` was committed after all",
	     NULL},
	};

	expect_stories(cases, sizeof cases / sizeof *cases);
}

static void the_commonest_faults_name_their_cause(void **)
{
	static const struct session_case cases[] = {
	    {{"kill leader", "put a 1"}, "forwarded the write to S1, which was down", "txn"},
	    {{"kill leader", "put a 1"}, "S2 leads now", "new term"},
	    {{"set etcd 3.6", "partition S1", "put a 1 --endpoints=S2"},
	     "to S1, but the link was cut",
	     "is lost"},
	    {{"pause-member S1", "put a 1 --endpoints=S2"}, "to S1, which was paused", "is lost"},
	    {{"net --delay=5ms", "move-leader S2 &", "put b 1 --endpoints=S3"},
	     "dropped it during a leadership transfer",
	     "slow"},
	    {{"net --delay=5ms", "kill S1", "put a 1"}, "which was down", "slow"},
	    {{"net S1 S2 --delay=400ms", "put a 1 --endpoints=S2 --command-timeout=500ms"},
	     "slow",
	     NULL},
	    {{"kill S2 S3", "wait 3", "lease grant 5"}, "has not been committed", "txn"},
	    {{"kill S1 --at=send", "put a 1 --endpoints=S3"}, "to S1, which then went down", NULL},
	    {{"kill S1", "lock m &"}, "to S1, which was down.", "nobody"},
	    {{"kill S2 S3", "restart S2", "cut client S1", "get a --endpoints=S1"},
	     "In force: part of `kill S2 S3`.",
	     NULL},
	    {{"disk S1 S2 --delay=6s", "disk S2 --reset", "put a 1"}, "part of `disk S1 S2", NULL},
	    {{"disk S1 S2 --delay=6s", "kill S3", "restart S3", "put a 1"},
	     "In force: `disk S1 S2",
	     NULL},
	    {{"net --loss=90%", "put a 1"}, "was losing packets", "slow"},
	    {{"net --loss=1%", "kill S1", "put a 1"}, "which was down", "losing"},
	    {{"net --delay=3ms", "put a 1 &"}, "r1 is waiting", "slow"},
	    {{"net --delay=3ms", "lock m &", "move-leader S3 &", "wait 1"},
	     "S3 became the leader",
	     "r1 finished"},
	    {{"kill S2", "put a 1"}, "once S1 and S3 had it on disk (2 of 3)", NULL},
	    {{"partition S1", "partition S3"}, "3 groups: S1 | S2 | S3.", NULL},
	    {{"lock m &", "lock m &", "kill r1", "wait 5"},
	     "nobody renews lease 1, which has 5 s left",
	     NULL},
	    {{"partition S1", "lock m &", "heal", "wait 3"}, "taken by r1", "finished"},
	    {{"lock m &", "del m --prefix"}, "was deleted", "released"},
	    {{"lease grant 4", "pause-member S1 S2 S3", "wait 7", "resume-member S1 S2 S3",
	      "wait 2"},
	     "S1, was paused for 7 s",
	     NULL},
	    {{"lease grant 5", "put k a", "wait 6", "get k"}, "with no lease", NULL},
	    {{"watch k --rev=5", "put k a"}, "w1 got no event: it waits for revision 5", NULL},
	    {{"member remove S1"}, "S1 was the leader and will stop", NULL},
	    {{"partition S3", "put a 1", "endpoint status --cluster"},
	     "S3 lags behind entry 2",
	     NULL},
	    {{"set etcd 3.6", "endpoint health"}, "S1 served a linearizable read", "alarms"},
	    {{"put a 1", "put b 1", "get a c --limit=1"}, "returned 1 because of --limit", NULL},
	    {{"put a 1", "get a 2"}, "did you mean --rev=2?", NULL},
	    {{"set etcd 3.6", "kube on", "kubectl get nodes"}, "from its watch cache", NULL},
	    {{"kube on", "kill S2 S3", "wait 30"}, "no quorum", "`wait"},
	};

	expect_stories(cases, sizeof cases / sizeof *cases);
}

static void absence_is_explained_without_guessing(void **)
{
	static const struct session_case cases[] = {
	    {{"partition S3", "put c 1", "del c", "get c --consistency=s --endpoints=S3"},
	     "\"c\" was deleted at revision 3",
	     "ever written"},
	    {{"partition S1", "lease grant 60", "heal", "wait 2", "lease revoke 1"},
	     "No lease has the ID 1",
	     "expired"},
	};

	expect_stories(cases, sizeof cases / sizeof *cases);
}

static void a_read_keeps_its_path_while_a_member_catches_up(void **)
{
	static const struct session_case read = {
	    .commands = {"kill S2", "put k v", "restart S2", "get k"}};
	struct rig r;

	play(&r, &read);
	assert_true(rig_shows(&r, "ReadIndex"));
	assert_false(rig_shows(&r, "REPAIR"));
	rig_close(&r);
}

static void a_step_after_the_response_is_at_no_stage(void **)
{
	static const struct session_case reply = {
	    .commands = {"stepping on", "put k v", "step request"}};
	struct rig r;

	play(&r, &reply);
	assert_true(rig_shows(&r, "►REPLY◄"));
	rig_type(&r, "step");
	assert_contains(rig_draw(&r, 80, 24), "reply√");
	assert_null(strstr(rig_row(&r, r.s.l.path), "◄"));
	rig_close(&r);
}

static void advice_appears_above_the_prompt_where_it_fits(void **)
{
	static const char *const no_arguments[] = {NULL};

	for (int columns = 60; columns <= 80; columns += 20) {
		struct seen *s = start(columns, 24, no_arguments);

		sync_screen(s);
		press(s, ":net --loss=x\r");
		assert_shows(s, "Error: invalid --loss \"x\"");
		assert_shows(s, "S1>");
		assert_shows(s, "--loss=20%");
		stop(s);
	}
}

static void an_event_is_described_with_its_stage(void **)
{
	static const struct session_case cases[] = {
	    {{"stepping on", "put k v", "step until append"},
	     "appends the put to its log as entry 2. It is not on disk yet",
	     NULL},
	    {{"stepping on", "put k v", "step until commit"}, "S1 commits entry 2", NULL},
	    {{"stepping on", "put k v --endpoints=S2", "step until send"},
	     "S2 forwards the write to S1",
	     NULL},
	    {{"stepping on", "put k v", "step until recv"},
	     "S2 receives S1's append request.",
	     "Next:"},
	    {{"stepping on", "wait 1", "step"}, "This event is routine", "Next:"},
	};

	expect_stories(cases, sizeof cases / sizeof *cases);
}

static void a_named_client_has_its_name_in_the_story(void **)
{
	static const struct session_case cases[] = {
	    {{"as A lock j &"}, "A (r1) holds the lock", NULL},
	    {{"as A lock j &", "as B lock j &"}, "B (r2) is waiting for the lock", NULL},
	    {{"net client --delay=1s", "as C put a 1 &", "wait 3"}, "C (r1) finished", NULL},
	    {{"as A lock j --ttl=5 &", "lease revoke 1", "wait 3"}, "A (r1) failed", NULL},
	    {{"lock j &", "lock j &"}, "r2 is waiting for the lock", "(r2)"}};

	expect_stories(cases, sizeof cases / sizeof *cases);
}

static void a_watcher_with_prev_kv_marks_the_row_that_it_reads(void **)
{
	static const struct {
		const char *watch, *write;
		bool is_marked;
	} cases[] = {{"watch a --prev-kv", "put a 2", true},
		     {"watch a --prev-kv", "del a", true},
		     {"watch a", "put a 2", false},
		     {"watch b --prev-kv", "put a 2", false}};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct rig r;

		play(&r, &(struct session_case){
			     .commands = {"put a 1", cases[i].watch, cases[i].write}});
		const struct touch *t = &r.s.touch;

		assert_int_equal(t->nrows, 1 + cases[i].is_marked);
		assert_int_equal(t->rows[0].kind, TOUCH_WRITTEN);
		assert_true(!cases[i].is_marked ||
			    (t->rows[1].kind == TOUCH_PREVIOUS && t->rows[1].row->main == 2));
		rig_close(&r);
	}
}

static void a_command_with_several_failed_requests_is_explained(void **)
{
	static const struct session_case no_quorum = {
	    {"kill S2", "kill S3", "endpoint health --cluster"},
	    "could reach no other voter",
	    NULL};
	struct rig r;

	play(&r, &no_quorum);
	expect_text(&no_quorum, buf_str(&r.picture));
	rig_close(&r);
}

static void a_rejected_line_does_not_explain_the_step_before_it(void **)
{
	static const struct session_case future_read = {
	    {"get a --rev=99"}, "does not exist yet", NULL};
	struct command_line mistyped = {0};
	struct buf out = {0};
	struct rig r;

	play(&r, &future_read);
	expect_text(&future_read, buf_str(&r.picture));
	assert_true(command_line_read(&mistyped, BYTES("get a --prefx"), &out));
	assert_int_equal(player_line(r.p, &mistyped, &out, &out), SHELL_OK);
	rig_draw(&r, 80, 24);
	assert_true(rig_shows(&r, "> get a --rev=99"));
	assert_false(rig_shows(&r, "--prefix"));
	expect_text(&future_read, buf_str(&r.picture));
	command_line_free(&mistyped);
	buf_free(&out);
	rig_close(&r);
}

static void a_watcher_and_a_lease_are_both_shown(void **)
{
	static const struct session_case cases[] = {
	    {{"lease grant 5", "put k v --lease=1", "watch k"}, "5 of 5 s", "1 more"},
	    {{"lease grant 5", "put k v --lease=1", "watch k", "get k"}, "w1 k", "1 more"},
	    {{"lease grant 5", "put k v --lease=1", "watch k", "wait 6"},
	     "EXPIRED at 5 s",
	     "1 more ─"},
	    /* The store has no row to spare, so the watcher makes room. */
	    {{"put a 1", "put b 1", "lease grant 5", "put k v --lease=1", "watch k", "wait 6"},
	     "EXPIRED at 5 s",
	     NULL},
	};

	expect_screens(cases, sizeof cases / sizeof *cases);
}

static void a_keep_alive_in_the_background_does_not_hide_a_recovery(void **)
{
	static const struct session_case cases[] = {
	    {{"lock m &", "kill S1", "wait 4"}, "ELECTION", "COUNTDOWN"},
	    {{"lease grant 9", "lease keep-alive 1 &", "kill S1", "wait 4"},
	     "ELECTION",
	     "COUNTDOWN"},
	    {{"lock m &", "partition S3", "put a 1", "heal", "wait 4"}, "REPAIR", "COUNTDOWN"},
	    {{"lock m &", "kill S3", "wait 4"}, "COUNTDOWN", "ELECTION"},
	    {{"lock m &", "kill S1", "wait 4", "wait 4"}, "COUNTDOWN", "ELECTION"},
	};

	expect_screens(cases, sizeof cases / sizeof *cases);
}

static void a_missing_file_is_not_explained_by_a_usage_line(void **)
{
	static const struct session_case cases[] = {
	    {{"etcdutl snapshot restore none.db"}, "The path does not exist", "Usage"},
	    {{"member add S4"}, "--peer-urls=", NULL},
	    {{"etcdutl snapshot restore"}, "Usage", "The path does not exist"},
	};

	expect_screens(cases, sizeof cases / sizeof *cases);
}

static void every_member_that_caught_up_is_named(void **)
{
	static const char few_entries[] =
	    "new --members=5 --snapshot-count=2 --snapshot-catchup-entries=1";
	static const struct session_case cases[] = {
	    {{"new --members=5 --etcd=3.6", "partition S4,S5", "put a 1", "heal", "wait 1"},
	     "S4 and S5 caught up to entry 2, revision 2",
	     NULL},
	    {{"new --members=7", "pause S2 S4 S6", "put a 1", "resume S2 S4 S6"},
	     "S2, S4 and S6 caught up to entry 2",
	     NULL},
	    {{few_entries, "partition S4,S5", "put a 1", "put a 2", "put a 3", "heal", "wait 1"},
	     "S4 and S5 installed the leader's snapshot",
	     "caught up"},
	    {{few_entries, "partition S5", "put a 1", "put a 2", "partition S4", "put a 3", "heal",
	      "wait 1"},
	     "S5 installed the leader's snapshot of revision 4. S4 caught up to entry 4",
	     NULL},
	};

	expect_stories(cases, sizeof cases / sizeof *cases);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_story_of_a_lease_follows_its_keys),
	    cmocka_unit_test(the_time_until_an_expiry_follows_the_leaders_clock),
	    cmocka_unit_test(a_watcher_on_a_lagging_member_is_named),
	    cmocka_unit_test(a_fault_is_explained_by_its_effect_on_the_quorum),
	    cmocka_unit_test(each_fault_has_a_sentence_of_its_own),
	    cmocka_unit_test(a_command_without_a_request_has_a_sentence),
	    cmocka_unit_test(a_timeout_tells_why_each_voter_denied_its_vote),
	    cmocka_unit_test(a_timeout_tells_which_votes_were_lost),
	    cmocka_unit_test(a_timeout_tells_why_no_election_started),
	    cmocka_unit_test(the_story_of_offline_commands_and_of_entries_without_keys),
	    cmocka_unit_test(the_title_of_a_lock_shows_its_characters),
	    cmocka_unit_test(kine_and_the_proxy_are_not_described_as_members),
	    cmocka_unit_test(the_commonest_faults_name_their_cause),
	    cmocka_unit_test(absence_is_explained_without_guessing),
	    cmocka_unit_test(a_read_keeps_its_path_while_a_member_catches_up),
	    cmocka_unit_test(a_step_after_the_response_is_at_no_stage),
	    cmocka_unit_test(advice_appears_above_the_prompt_where_it_fits),
	    cmocka_unit_test(an_event_is_described_with_its_stage),
	    cmocka_unit_test(a_named_client_has_its_name_in_the_story),
	    cmocka_unit_test(a_watcher_with_prev_kv_marks_the_row_that_it_reads),
	    cmocka_unit_test(a_command_with_several_failed_requests_is_explained),
	    cmocka_unit_test(a_rejected_line_does_not_explain_the_step_before_it),
	    cmocka_unit_test(a_keep_alive_in_the_background_does_not_hide_a_recovery),
	    cmocka_unit_test(a_missing_file_is_not_explained_by_a_usage_line),
	    cmocka_unit_test(a_watcher_and_a_lease_are_both_shown),
	    cmocka_unit_test(every_member_that_caught_up_is_named),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

/* STORY and `why` name the true cause, and give advice that works, in sessions that suggest another.
 * Each session runs on etcd 3.4 and 3.6, typed and then replayed. */
#include "support.h"

#include "commands/why/story/narrative.h"
#include "etcd/api/bug.h"
#include "tui/panes/story/commentary.h"

/* The texts are parts of what is told after the last command.  Each may be NULL. */
struct session {
	const char *commands;
	const char *story;
	const char *why;    /* of `why`, followed by `why w1`, `why r1` and `why lease 1` */
	const char *untold; /* by all of them */
};

static void put_output(struct buf *out, struct rig *rig, const char *command)
{
	struct command_line line = {0};
	struct buf err = {0};

	assert_true(command_line_read(&line, bytes_of(command), &err));
	assert_int_equal(player_line(rig->p, &line, out, &err), SHELL_OK);
	command_line_free(&line);
	buf_free(&err);
}

static bool has(const struct buf *text, const char *part)
{
	return strstr(buf_str(text), part) != NULL;
}

/* Prints the texts if they are wrong. */
static bool tells(struct rig *rig, const struct session *s, const char *setting)
{
	struct buf story = {0}, why = {0};

	rig_draw(rig, 80, 24);
	commentary_put(&rig->s, &story);
	put_output(&why, rig, "why");
	put_output(&why, rig, "why w1");
	put_output(&why, rig, "why r1");
	if (player_world(rig->p)->next_lease > 1)
		put_output(&why, rig, "why lease 1");
	bool is_right = (!s->story || has(&story, s->story)) && (!s->why || has(&why, s->why));

	if (s->untold && (has(&story, s->untold) || has(&why, s->untold)))
		is_right = false;
	if (!is_right)
		print_message("%s; %s:\n%s\n%s", setting, s->commands, buf_str(&story),
			      buf_str(&why));
	buf_free(&story);
	buf_free(&why);
	return is_right;
}

static bool is_told_right(const struct session *s, const char *setting)
{
	struct rig rig;

	rig_open_bare(&rig, 3);
	rig_type(&rig, setting);
	rig_type_each(&rig, s->commands);
	bool is_right = tells(&rig, s, setting);
	struct player_position end = player_at(rig.p);

	assert_true(player_seek(rig.p, (struct player_position){0}));
	assert_true(player_seek(rig.p, end));
	is_right = is_right && tells(&rig, s, setting);
	rig_close(&rig);
	return is_right;
}

/* Types the session after a step of a lesson, which is numbered as for rig_open_demo. */
static void expect_detour(int lesson, size_t step, struct session s)
{
	struct rig rig;

	rig_open_demo_at(&rig, lesson, step);
	rig_enter_each(&rig, s.commands);
	assert_true(tells(&rig, &s, "a detour"));
	rig_close(&rig);
}

static void expect_sessions(const struct session *sessions, size_t count)
{
	unsigned wrong = 0;

	for (size_t i = 0; i < count; i++) {
		wrong += !is_told_right(&sessions[i], "set etcd 3.4");
		wrong += !is_told_right(&sessions[i], "set etcd 3.6");
	}
	assert_int_equal(wrong, 0);
}

#define WATCH "put b 1; watch b; "
#define ONLY_CHANGES "A watch sends changes, not the keys that exist"

static void an_election_gives_a_watch_no_old_event(void **)
{
	static const struct session sessions[] = {
	    {WATCH "kill S2 S3; wait 2; restart S2 S3; wait 3", NULL, ONLY_CHANGES, "own fault"},
	    {WATCH "partition S1; wait 1.2; pause S2; wait 1; heal; wait 8", NULL, ONLY_CHANGES,
	     "own fault"},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define TWO_LEADERS "partition S1; wait 1; lease grant 30; "
#define FORMER "Lease 1 exists, but the response came from the former leader of term 1"

static void a_lease_that_a_former_leader_lacks_exists(void **)
{
	static const struct session sessions[] = {
	    {TWO_LEADERS "lease keep-alive 1 --once --endpoints=S1", FORMER, FORMER, "No lease"},
	    {TWO_LEADERS "lease keep-alive 1 --endpoints=S1 &", FORMER, NULL, "no lease"},
	    {TWO_LEADERS "lease timetolive 1 --endpoints=S1", FORMER, NULL, "no lease"},
	    {TWO_LEADERS "lease keep-alive 2 --once --endpoints=S1", "Existing leases: 1.",
	     "No lease has the ID 2", "former"},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

/* The one tick of S1's fsync is that of its quorum check, at 2 s. */
#define BLOCKED_LEADER                                                                             \
	"lease grant 5; kill S2 S3; wait 1.9; disk S1 --delay=6s; put a 1 &; wait 0.6"

static void a_leader_that_steps_down_during_an_fsync_still_counts(void **)
{
	static const struct session sessions[] = {
	    {BLOCKED_LEADER, "S1 is no longer the leader", "has not yet stopped its countdowns",
	     "no lease can expire"},
	    {"set etcd 3.4; " BLOCKED_LEADER "; wait 3", "Lease 1 expired on S1", NULL,
	     "no lease can expire"},
	    {BLOCKED_LEADER "; kill S1; restart S2", "no lease can expire", "lease 1 is stopped",
	     "not yet"},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

static void an_exit_is_told_after_what_led_to_it(void **)
{
	static const struct session sessions[] = {
	    {"pause S1; kill S1 --at=fsync; put a 1 --endpoints=S1 &; resume S1",
	     "S1 continues. S1 went down.", NULL, NULL},
	    {"pause S2; kill S2 --at=apply; put a 1; resume S2", "S2 continues. S2 went down.",
	     NULL, NULL},
	    {"pause S2; disk S2 --full; put a 1; resume S2", "S2 continues. S2 exited", NULL, NULL},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define ADD_S4 "member add S4 --peer-urls=http://127.0.0.1:42380"
#define REMOVED_S3 "partition S3; member remove S3; wait 3; "

static void advice_that_would_fail_is_not_given(void **)
{
	static const struct session sessions[] = {
	    {"pause S1; lease revoke 1; partition S2; wait 3; resume S1", NULL,
	     "After `heal` and `wait 3`, a new request can succeed", "leads now"},
	    {"kill S2; wait 6; " ADD_S4 "; restart S2; kill S2 --power", NULL,
	     "Undo the faults with `restart S2`", "member remove"},
	    {"set etcd 3.4; partition S2; wait 6; " ADD_S4 "; heal; kill S2 --power", NULL,
	     "Undo the faults with `restart S2`", "member remove"},
	    {"kill S2; wait 6; " ADD_S4, "run `member remove S2` first", "`member remove S2`",
	     NULL},
	    {REMOVED_S3 "watch a --endpoints=S3", "use another endpoint", "use another endpoint",
	     "resume w1"},
	    {REMOVED_S3 "set endpoint S3; watch a", "use another endpoint", "use another endpoint",
	     "resume w1"},
	    {"cut S2 S3; " ADD_S4 "; kill S1; start S4", "Undo the faults", NULL, "wait leader"},
	    {"cut S2 S3 --oneway; " ADD_S4 "; kill S1; start S4", "Undo the faults", NULL,
	     "wait leader"},
	    {"cut S1 S2; kill S1", "`wait leader`", NULL, NULL},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

static void the_strip_of_a_repeated_write_keeps_its_stages(void **)
{
	struct rig rig;

	rig_open_bare(&rig, 3);
	rig_type_each(&rig, "set etcd 3.6; kill S1 --at=apply; partition S1; wait 3; partition S2; "
			    "wait 7; heal; lease revoke 6");
	assert_contains(rig_draw(&rig, 100, 30), "append√  WAL fsync√  MsgApp√  ack√  commit√");
	rig_close(&rig);
}

#define KEYS "put /app/a 1; put name bob; put age 3; put 2 x; put 5 x; "
#define STAR "The * is part of the key: etcd has no wildcards, only --prefix."
#define EMPTY "This range is empty: \"age\" does not sort after \"name\"."

static void a_star_is_not_a_wildcard(void **)
{
	static const struct session sessions[] = {
	    {KEYS "get /app/*", STAR, STAR, "ever written"},
	    {KEYS "get /app/*/config", STAR, STAR, "ever written"},
	    {KEYS "get *.conf", STAR, STAR, "ever written"},
	    {KEYS "get /app/* --prefix", STAR, STAR, "ever written"},
	    {KEYS "del /app/*", STAR, STAR, "no such key"},
	    {KEYS "del */config", STAR, STAR, "no such key"},
	    {KEYS "watch /app/*", STAR, "is synced. " STAR, NULL},
	    {"watch /app/*; watch /app/ --prefix; put /app/a 1", "w2 got the event",
	     "w1 has had no event. " STAR, "nothing is held up"},
	    /* A key may really have a star. */
	    {"put a* 1; get a*", "It found version 1", NULL, "wildcards"},
	    {"put a* 1; del a*", "deletes \"a*\"", NULL, "wildcards"},
	    {"put a* 1; del a*; get a*", "was deleted at revision 3", NULL, "wildcards"},
	    {"watch a*; put a* 1", "w1 got the event", NULL, "wildcards"},
	    {"put a* 1; watch a*", NULL, "is synced", "wildcards"},
	    {"put a* 1; watch a*; put b 1", NULL, "nothing is held up", "wildcards"},
	    {"watch a*; unwatch w1", NULL, "w1 has been stopped", "wildcards"},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

static void an_empty_range_is_not_missing_data(void **)
{
	static const struct session sessions[] = {
	    {KEYS "get name age", EMPTY, EMPTY, "ever written"},
	    {KEYS "del name age", EMPTY, EMPTY, "no such key"},
	    {KEYS "watch name age", EMPTY, "w1 has had no event. A second argument", "no error"},
	    {KEYS "watch name age; put age 4", NULL, "stopped. A second argument", "no event"},
	    {KEYS "get 2 10", "\"10\" does not sort after \"2\"", "is empty", "ever written"},
	    {KEYS "get age age", "\"age\" does not sort after \"age\"", "is empty", "ever written"},
	    {KEYS "get name 5", "did you mean --rev=5?", NULL, "is empty"},
	    {KEYS "get b c", "Nothing was ever written", NULL, "is empty"},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define FORWARD "partition S3; put a 1 --endpoints=S3"
#define CUT_OFF "set etcd 3.6; " FORWARD
#define RETRIED "set etcd 3.6; lease grant 600; partition S3; "
#define OPEN "The forwarded write is in flight, and may still be committed."
#define LOST "The write is lost"
#define LOST_LATER "The failed `put a` is lost"
#define LATE "The failed `put a` was committed after all"

static void a_forwarded_write_is_open_until_it_is_lost(void **)
{
	static const struct session sessions[] = {
	    {CUT_OFF, OPEN, OPEN, "has not been committed"},
	    {"set etcd 3.5; " FORWARD, OPEN, OPEN, "has not been committed"},
	    {"set etcd 3.4; " FORWARD, LOST, LOST, OPEN},
	    {"set etcd 3.6; cut S3 S1 --oneway; del a --endpoints=S3", OPEN, OPEN, LOST},
	    {"pause S1; put a 1 --endpoints=S3", OPEN, OPEN, LOST},
	    {CUT_OFF "; heal; wait 3", LATE, "applied anyway", OPEN},
	    {CUT_OFF "; wait 170", LOST_LATER, LOST, OPEN},
	    {CUT_OFF "; kill S1; wait 3", LOST_LATER, LOST, OPEN},
	    {CUT_OFF "; kill S1; wait 3; wait 1", NULL, LOST, LOST_LATER},
	    /* The client repeats these requests while its first attempt is in flight. */
	    {RETRIED "lock m --endpoints=S3", OPEN, OPEN, "has not been committed"},
	    {RETRIED "lease revoke 1 --endpoints=S3 --command-timeout=10s", OPEN, OPEN, LOST},
	    {RETRIED "elect e a --endpoints=S3; wait 170", "is lost", LOST, OPEN},
	    /* Other clients make many requests meanwhile. */
	    {CUT_OFF "; lock m --ttl=3 &; wait 170", LOST_LATER, LOST, OPEN},
	    {"set etcd 3.6; kube on; " FORWARD "; wait 100; heal; wait 3", LATE, "applied anyway",
	     OPEN},
	    {"set etcd 3.6; kube on; " FORWARD "; wait 170; wait 130", NULL, LOST, OPEN},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define COMPARE(revision) "txn if 'mod(\"a\") = \"" #revision "\"' then 'put a 2'"

static void a_failed_compare_invents_no_other_write(void **)
{
	static const struct session sessions[] = {
	    {"put a 1; " COMPARE(1), NULL, "last changed at revision 2, not 1", "Another write"},
	    {"put b 1; put a 1; " COMPARE(2), NULL, "at revision 3, not 2", "Another write"},
	    {"put a 1; del a; put a 1; " COMPARE(2), NULL, "4, not 2. Kubernetes calls this 409",
	     NULL},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define STATUS "endpoint status --cluster"

static void a_member_that_was_asked_earlier_does_not_lag(void **)
{
	static const struct session sessions[] = {
	    {"kube on; kill S2; " STATUS, "S1 and S3 have entry", NULL, "behind entry"},
	    {"lease grant 3; kill S2; " STATUS, "S1 and S3 have entry 3", NULL, "behind entry"},
	    {"user add root:root; user grant-role root root; auth enable; " STATUS
	     " --user root:root",
	     "S1, S2 and S3 have entry", NULL, "behind entry"},
	    {"new 5; lease grant 3; lease grant 8; kill S2 S5; " STATUS, "have entry 4", NULL,
	     "behind entry"},
	    {STATUS, "S1, S2 and S3 are at entry 1", NULL, "behind entry"},
	    {"partition S3; put a 1; " STATUS, "S3 lags behind entry 2", NULL, "have entry"},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define NO_QUORUM "but no leader has a quorum."

static void there_is_no_all_clear_without_a_quorum(void **)
{
	static const struct session sessions[] = {
	    {"kill S2 S3", NULL, NO_QUORUM, "nothing is held up"},
	    {"kill S1", NULL, NO_QUORUM, "nothing is held up"},
	    {"pause S1", NULL, NO_QUORUM, "nothing is held up"},
	    {"partition S1", NULL, NO_QUORUM, "nothing is held up"},
	    {"lock m &; kill S2 S3; wait 3", NULL, "r1 is running, " NO_QUORUM,
	     "nothing holds it up"},
	    {"lock m &; kill S2", NULL, "r1 is running, and nothing holds it up.", NO_QUORUM},
	    {"kill S2", NULL, "to explain, and nothing is held up.", NO_QUORUM},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define DELETE "put m/1 x; partition S1; del m"

static void one_key_is_no_check_of_a_range_delete(void **)
{
	static const struct session sessions[] = {
	    {DELETE " --prefix", NULL, "will never be committed", "`get m"},
	    {DELETE " --from-key", NULL, "will never be committed", "`get m"},
	    {DELETE " z --endpoints=S1", NULL, "cannot know the outcome", "`get m"},
	    {DELETE "/1", NULL, "`get m/1` shows whether", NULL},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

/* The first three results are those of real members of etcd 3.5. */
#define HEAL "; wait 20; heal; wait 3; get a"

static void only_a_power_failure_ends_a_retransmission(void **)
{
	static const struct session sessions[] = {
	    {CUT_OFF "; kill S3 --power" HEAL, "Nothing was ever written", NULL, NULL},
	    {CUT_OFF "; kill S3" HEAL, "It found version 1", NULL, NULL},
	    {CUT_OFF "; kill S3 --term" HEAL, "It found version 1", NULL, NULL},
	    {CUT_OFF "; kill S3 --power", LOST_LATER, LOST, OPEN},
	    {CUT_OFF " &; put a 2 --endpoints=S3; kill S3 --power; restart S3" HEAL,
	     "Nothing was ever written", NULL, NULL},
	    {FORWARD " &; kill S3 --power; heal; wait 3; get a", "Nothing was ever written", NULL,
	     NULL},
	    {CUT_OFF "; heal; kill S3 --power; wait 3", LATE, NULL, LOST},
	    {CUT_OFF "; kill S2 --power", NULL, OPEN, LOST},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

static void an_abandoned_lease_is_not_described_from_a_stale_member(void **)
{
	static const struct session sessions[] = {
	    {"lock m --ttl=5 &; kill S1 --at=apply; put c v --lease=1; wait 7; kill S2 S3; wait 6",
	     NULL, "The lease and its keys remain", "its key remain"},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

static void kine_needs_no_quorum(void **)
{
	static const struct session sessions[] = {
	    {"set store kine; put a 1", NULL, "nothing is held up", "quorum"},
	    {"set store kine; watch a; put a 1; wait 5", NULL, "nothing is held up", "quorum"},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define BOB "user add root:r; user add bob:b; role add app; user grant-role bob app; auth enable; "
#define ROOT " --user=root:r"
#define CANCELED "w1 was canceled: it got the error"

static void a_denied_watch_is_not_explained_by_later_permissions(void **)
{
	static const struct session sessions[] = {
	    {BOB "watch a --user=bob:b; role grant-permission app read b" ROOT, NULL,
	     "bob has role app (read \"b\")", "role root may"},
	    {BOB "watch a --user=bob:b; role grant-permission app read a" ROOT, NULL, CANCELED,
	     "role root may"},
	    {BOB "watch a --user=bob:b; user grant-role bob root" ROOT, NULL, CANCELED,
	     "role root may"},
	    {BOB "watch a --user=bob:b; auth disable" ROOT, NULL, CANCELED, "role root may"},
	    {BOB "watch a; auth disable" ROOT, NULL, CANCELED, NULL},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

static void a_user_without_a_password_is_not_told_to_set_one(void **)
{
	static const struct session sessions[] = {
	    {"user add root:r; user add eve --no-password; auth enable; get a --user=eve:x",
	     "only with a certificate", "only with a certificate", "user passwd"},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define WAITS "r1 is waiting for a response"

static void an_interrupted_command_that_waits_has_not_ended(void **)
{
	static const struct session sessions[] = {
	    {"lock m &; kill leader; interrupt r1", WAITS, WAITS, "has ended"},
	    {"lock m &; kill leader; terminate r1", WAITS, WAITS, "has ended"},
	    {"lock m &; partition S1; interrupt r1", WAITS, WAITS, "has ended"},
	    {"elect e v &; kill S2 S3; interrupt r1", WAITS, WAITS, "has ended"},
	    {"lock m &; net --delay=200ms; interrupt r1", WAITS, NULL, "has ended"},
	    {"lock m &; kill leader; put b 1 --endpoints=S2 &; interrupt r1", WAITS, WAITS,
	     "has ended"},
	    {"elect e --listen &; kill S2 S3; put b 1 &; interrupt r1", "has ended", NULL, WAITS},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define UNDONE(commands)                                                                           \
	"snapshot save b.db; " commands "; kill S1 S2 S3; disk S1 S2 S3 --wipe; "                  \
	"etcdutl snapshot restore b.db --name=S1 --initial-cluster=S1=http://127.0.0.1:12380 "     \
	"--initial-advertise-peer-urls=http://127.0.0.1:12380; start S1; wait 3; "
#define LACKS "but this store lacks it"

static void a_write_that_the_store_has_lost_was_committed(void **)
{
	static const struct session sessions[] = {
	    {UNDONE("put a 1") "get a", LACKS, LACKS, "committed"},
	    {UNDONE("txn then 'put ab 1'") "del a --prefix", NULL, LACKS, "not been committed"},
	    {UNDONE("put a 1 --lease=7") "get a", NULL, "Nothing was ever written", LACKS},
	    {UNDONE("txn if 'mod(\"a\") = \"9\"' then 'put a 1' else 'put b 1'") "get a", NULL,
	     "Nothing was ever written", LACKS},
	    {UNDONE("txn then 'put b 1' else 'put a 1'") "get a", NULL, "Nothing was ever written",
	     LACKS},
	    {UNDONE("partition S1; put a 1 --endpoints=S1; heal") "get a", NULL,
	     "has not been committed", LACKS},
	};

	expect_detour(22, 5,
		      (struct session){"get /registry/pods/default/web-3", "was applied as entry 4",
				       LACKS, "committed"});
	expect_detour(-17, 3, (struct session){"", NULL, LACKS, "committed"});
	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define CHECKPOINTED "set lease-checkpoint on; lease grant 600; wait 301; "
#define RENEW "lease keep-alive 1 --once"
#define NO_ENTRY "without a log entry"

static void a_keep_alive_that_clears_a_checkpoint_takes_an_entry(void **)
{
	static const struct session sessions[] = {
	    {CHECKPOINTED RENEW " --endpoints=S2", "for 600 s.", NULL, NO_ENTRY},
	    {CHECKPOINTED RENEW "; " RENEW, NO_ENTRY, NULL, NULL},
	};

	expect_detour(21, 4, (struct session){RENEW, "for 600 s.", NULL, NO_ENTRY});
	expect_detour(21, 1, (struct session){RENEW, NO_ENTRY, NULL, NULL});
	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

/* Checks STORY without a limit on its length, and closes the rig. */
static void expect_whole_story(struct rig *rig, struct session s)
{
	struct buf story = {0};

	rig_enter_each(rig, s.commands);
	narrative_put(&story, player_shell(rig->p), &(struct narrative_display){0});
	if (!has(&story, s.story) || (s.untold && has(&story, s.untold)))
		fail_msg("%s: %s", s.commands, buf_str(&story));
	buf_free(&story);
	rig_close(rig);
}

static void a_watcher_that_got_the_event_has_not_missed_it(void **)
{
	static const struct session sessions[] = {
	    {"watch a; watch a; watch a; watch a; kill S1 --at=commit; put a 1 --endpoints=S2 &; "
	     "restart S1; wait 3",
	     "and others got events", NULL, "got no event"},
	    {"watch a; watch a --rev=9; put a 1", "w2 got no event", NULL, "w1 got no event"},
	};
	struct rig rig;

	rig_open_demo_at(&rig, 18, 3);
	expect_whole_story(&rig, (struct session){"stepping off; kill S1; restart S1; wait 3",
						  "w1 got the event", NULL, "got no event"});
	for (size_t i = 0; i < sizeof sessions / sizeof *sessions; i++) {
		rig_open_bare(&rig, 3);
		rig_type(&rig, "set etcd 3.6");
		expect_whole_story(&rig, sessions[i]);
	}
}

static void a_fast_disk_is_not_called_slow(void **)
{
	static const struct session sessions[] = {
	    {"disk S1 --delay=9ms; kill S2 S3; put a 1", NULL, "--delay=9ms`.", "(a slow disk)"},
	    {"disk S1 --delay=1-10ms; disk S2 --delay=1s; kill S2 S3; put a 1", NULL,
	     "10ms` (a slow disk)", "1s` (a slow disk)"},
	};

	expect_detour(31, 2,
		      (struct session){"", NULL, "300ms` (a slow disk)", "2ms` (a slow disk)"});
	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define STUCK_LEADER                                                                               \
	"bug stuck-leader-revokes --continue; lease grant 5; put a 1 --lease=1; "                  \
	"lease keep-alive 1 --endpoints=S2 &; disk S1 --delay=8s; put x 1 --endpoints=S1 &; "
#define REMAINS "its key remains until the revoke is applied"

static void a_revoke_that_waits_for_an_fsync_is_pending(void **)
{
	static const struct session sessions[] = {
	    {STUCK_LEADER "wait 6", REMAINS, REMAINS, "lives on"},
	    {STUCK_LEADER "wait 9", REMAINS, REMAINS, "lives on"},
	    {STUCK_LEADER "wait 6; kill S2; restart S2; wait 1.9", NULL, REMAINS, "lives on"},
	    {STUCK_LEADER "wait 6; kill S1", NULL, "lives on", REMAINS},
	    {STUCK_LEADER "partition S1; wait 6", "lives on", "lives on", REMAINS},
	};

	expect_detour(-18, 3, (struct session){"", NULL, REMAINS, "lives on"});
	expect_detour(-18, 3, (struct session){"wait 1", NULL, REMAINS, "has not expired"});
	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define READ_S3 "get lock --consistency=s --endpoints=S3"

static void any_read_of_a_member_that_skipped_an_entry_is_stale(void **)
{
	static const struct session sessions[] = {
	    {"bug index-before-apply --continue; kill S3 --at=apply; put lock a; restart S3; wait "
	     "1; " READ_S3,
	     "a stale read", "a stale read", "never stale"},
	    {"partition S3; put lock a; " READ_S3, "never stale", "never stale", NULL},
	};

	expect_detour(-16, 2,
		      (struct session){READ_S3, "a stale read", "a stale read", "never stale"});
	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define KUBE "kube on --nodes=1"
#define KUBE_WITH_E1 KUBE " --etcd-servers-overrides=/events#E1"
#define NO_ERROR "There is no error from the cluster to explain."
#define ALL_CLEAR "nothing is held up"

static void there_is_no_all_clear_while_a_component_is_impaired(void **)
{
	static const struct session sessions[] = {
	    {KUBE "; pause kubelet-1", NULL, NO_ERROR, ALL_CLEAR},
	    {KUBE "; kill apiserver-1", NULL, NO_ERROR, ALL_CLEAR},
	    {KUBE_WITH_E1 "; kill E1", NULL, NO_ERROR, ALL_CLEAR},
	    {"set store kine; kill K1", NULL, NO_ERROR, ALL_CLEAR},
	    {KUBE "; " UNDONE("kubectl create configmap c") "put a 1", NULL, NO_ERROR, ALL_CLEAR},
	    {"set store kine; " KUBE "; kill scheduler-1", "No scheduler leads",
	     "No scheduler leads", ALL_CLEAR},
	    {KUBE " --apiservers=2; kill apiserver-1", NULL, ALL_CLEAR, NULL},
	    {"set store kine; " KUBE, NULL, ALL_CLEAR, NULL},
	};

	expect_detour(24, 3, (struct session){"", NULL, NO_ERROR, ALL_CLEAR});
	expect_detour(-16, 4, (struct session){"", NULL, NO_ERROR, ALL_CLEAR});
	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define FULL "set quota-backend-bytes 400000; " KUBE "; put b @repeat(500000,x); "
#define IS_A_PUT "Taking the Lease is a put"
#define TAKES_OVER "Another takes over"

static void no_standby_takes_over_without_space(void **)
{
	static const struct session sessions[] = {
	    {FULL "kill scheduler-1", IS_A_PUT, IS_A_PUT, TAKES_OVER},
	    {FULL "kill scheduler-1; alarm disarm", TAKES_OVER, TAKES_OVER, IS_A_PUT},
	};

	expect_detour(
	    28, 3,
	    (struct session){"restart controller-manager; wait 20", NULL, IS_A_PUT, TAKES_OVER});
	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define NO_E1 KUBE_WITH_E1 "; kill E1; kill scheduler-1"

static void no_standby_takes_over_while_the_api_server_cannot_start(void **)
{
	static const struct session sessions[] = {
	    {NO_E1 "; kill apiserver-1; restart apiserver-1", "without E1", "without E1",
	     TAKES_OVER},
	    {NO_E1 "; kill apiserver-1; restart apiserver-1; restart E1", TAKES_OVER, TAKES_OVER,
	     "without E1"},
	    {NO_E1, TAKES_OVER, TAKES_OVER, "without E1"},
	};

	expect_detour(33, 6,
		      (struct session){"restart apiserver-1; restart controller-manager",
				       "without E1", "without E1", TAKES_OVER});
	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

static void a_delete_at_an_endpoint_is_not_told_as_a_read(void **)
{
	static const struct session sessions[] = {
	    {KUBE_WITH_E1 "; kubectl create deployment web --image=w --replicas=4; wait 2; "
			  "kubectl delete events --all",
	     NULL, NULL, "server read"},
	};

	expect_detour(34, 3,
		      (struct session){"kubectl delete deployment web", "which deletes", NULL,
				       "server read"});
	expect_detour(34, 3,
		      (struct session){"kubectl get deployment web", "server read", NULL, NULL});
	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define RELISTED "informer a; put b 1; put b 2; put b 3; compact 4; kill leader; wait 3"

static void no_informer_resumes_from_a_compacted_revision(void **)
{
	static const struct session sessions[] = {
	    {RELISTED, "lists again", NULL, "resumed"},
	    {RELISTED "; restart S1; put a 1; kill leader; wait 3", "w1 resumed", "w1 resumed",
	     NULL},
	};

	expect_detour(3, 11,
		      (struct session){"kill leader; wait 3", "lists again", NULL, "resumed"});
	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define COMPACTION "put a 1; put a 2; compact 3; "
#define LISTS_AGAIN "w1 needed a compacted revision, so it lists again. w1 watches"

static void a_resumed_informer_is_told_to_list_again(void **)
{
	static const struct session sessions[] = {
	    {"informer a; drop w1; " COMPACTION "resume w1", LISTS_AGAIN, NULL, NULL},
	    {"informer a; drop w1; " COMPACTION "resume w1; drop w1; resume w1", "w1 watches", NULL,
	     "it lists again"},
	    {"informer a; drop w1; put a 1; resume w1", "w1 watches", NULL, "lists again"},
	    {COMPACTION "informer a", "w1 watches", NULL, "lists again"},
	    {"watch a; drop w1; " COMPACTION "resume w1", "w1 was canceled", NULL, "lists again"},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define LAGS_ON_S1 "w1 is synced with S1, which lags at revision 3"
#define CUT_OFF_PROXY "watch k --endpoints=P1; " COMPACTION "partition S1; wait 8; "

static void a_watch_that_stayed_is_told_on_its_member(void **)
{
	static const struct session sessions[] = {
	    {"watch k; " COMPACTION "move-leader S2", NULL, "w1 watches \"k\" on S1", NULL},
	    {"watch k; " COMPACTION "partition S1; wait 2.5; put k 1", LAGS_ON_S1, LAGS_ON_S1,
	     NULL},
	    {"grpc-proxy start; " CUT_OFF_PROXY "put k 1; wait 60", NULL, LAGS_ON_S1,
	     "catching up"},
	    {"grpc-proxy start --namespace=n/; " CUT_OFF_PROXY "put n/k 1", NULL, LAGS_ON_S1,
	     ALL_CLEAR},
	    {"grpc-proxy start; " CUT_OFF_PROXY "put other 1", NULL, "on P1 from revision 2",
	     "lags"},
	    {"grpc-proxy start; " CUT_OFF_PROXY "put k 1; heal; wait 3", NULL, "is synced.",
	     "lags"},
	};

	expect_detour(3, 11, (struct session){"move-leader S2", NULL, " on S1 ", NULL});
	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define WEB "kube on; kubectl create deployment web --image=w; "
#define SCALE "kubectl scale deployment web --replicas=3; "

#define NO_POWER "hears nothing on its connection. S1 has no power. The connection times out in "
#define LAGS "w1 is synced with S1, which lags at revision 1"
#define POWER_OFF "kill S1 --power; wait 2; "

static void each_wait_of_a_watch_is_named(void **)
{
	static const struct session sessions[] = {
	    {"watch k; " POWER_OFF "put k 1", "w1 hears nothing", NO_POWER "14 s", ALL_CLEAR},
	    {"informer k; " POWER_OFF "put k 1", "w1 hears nothing", NO_POWER "14 s", ALL_CLEAR},
	    {"informer k; partition S1; wait 2; put k 1", LAGS, LAGS, ALL_CLEAR},
	    {"watch k; pause-member S1; wait 2; put k 1", "w1 hears nothing",
	     "S1 is paused. The connection times out in 14 s", "lags"},
	    {"grpc-proxy start; watch k --endpoints=P1; kill S1 --power; wait 2", "the watch of P1",
	     NO_POWER "14 s", ALL_CLEAR},
	    {"grpc-proxy start; watch k --endpoints=P1; " POWER_OFF "put k 1", NULL,
	     "w1 depends on the watch of P1", "catching up"},
	    {"grpc-proxy start; watch k --endpoints=P1; partition S1; wait 8; put k 1", LAGS, LAGS,
	     ALL_CLEAR},
	    {"elect e -l &; partition S1; wait 8; elect e a &; wait 1",
	     "r1's watcher is synced with S1, which lags",
	     "r1's watcher is synced with S1, which lags", "nothing"},
	    {"elect e -l &; " POWER_OFF "elect e a &; wait 1", "r1's watcher", NO_POWER "13 s",
	     "nothing holds"},
	    {"elect e -l --endpoints=S2 &; kill S2", NULL,
	     "r1's watcher has no connection. S2 is down.", ALL_CLEAR},
	    {"elect e -l &; cut client S1", NULL, "The link from the client to S1 is cut.",
	     ALL_CLEAR},
	    {"lock m &; lock m &; " POWER_OFF "interrupt r1; wait 1", "its watch has not reported",
	     "S1 has no power. The connection times out in", ALL_CLEAR},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

static void only_resume_is_advised_where_it_is_enough(void **)
{
	static const struct session sessions[] = {
	    {"watch k; partition S1; wait 8", "`resume w1` starts the watch again.",
	     "Next: `resume w1`", "After `heal`"},
	    {"watch k; partition S1; wait 8; resume w1; put k 1", "w1 got", NULL, NULL},
	    {"watch k --endpoints=S1; partition S1; wait 8", NULL, "Next: After `heal`", NULL},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define API_LAGS "The API server's watch w14 is synced with S1, which lags"
#define API_HEARS_NOTHING "The API server's watch w14 " NO_POWER

static void there_is_no_all_clear_while_the_api_server_lacks_an_event(void **)
{
	static const struct session sessions[] = {
	    {WEB "wait 700; partition S1; wait 2; " SCALE "wait 1; kubectl get pods", API_LAGS,
	     API_LAGS, ALL_CLEAR},
	    {WEB "wait 3; partition S1; wait 1.3; " SCALE "wait 0.2; kubectl get pods", API_LAGS,
	     API_LAGS, ALL_CLEAR},
	    {WEB "kill S1 --power; wait 2; " SCALE "wait 1", API_HEARS_NOTHING, API_HEARS_NOTHING,
	     ALL_CLEAR},
	    {"kube on; kubectl get pods -w &; kill S1 --power; wait 2; kubectl run p --image=w",
	     NULL, "r1 is running. The API server's watch", ALL_CLEAR},
	    {WEB "wait 700; partition S1; wait 2; " SCALE "wait 9; kubectl get pods", NULL,
	     ALL_CLEAR, NULL},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define AUTH "user add root:r; user grant-role root root; auth enable; "
#define RESUME_IS_DENIED "`resume w1` would be denied"

static void no_resume_is_advised_that_would_be_denied(void **)
{
	static const struct session sessions[] = {
	    {"watch k; " AUTH "partition S1; wait 8", NULL, RESUME_IS_DENIED, "starts the watch"},
	    {"watch k; drop w1; " AUTH "wait 1", NULL, RESUME_IS_DENIED, "reconnects it"},
	    /* S3 does not know of the authentication yet. */
	    {"watch k --endpoints=S3; partition S3; wait 8; " AUTH "wait 1", NULL, RESUME_IS_DENIED,
	     "starts the watch"},
	    {AUTH "watch k --user=root:r; drop w1", NULL, "`resume w1` reconnects it", "denied"},
	    {"grpc-proxy start --namespace=n/; user add u:p; role add r; user grant-role u r; "
	     "role grant-permission r read n/k; " AUTH "watch k --endpoints=P1 --user=u:p; drop w1",
	     NULL, "`resume w1` reconnects it", "denied"},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

static void there_is_no_all_clear_while_the_stepped_command_is_blocked(void **)
{
	static const struct session sessions[] = {
	    {"partition S3; stepping on; get a --endpoints=S3; step 2", NULL, NO_ERROR, ALL_CLEAR},
	    {"disk S1 --delay=2s; stepping on; put a 1; step 2", NULL, NO_ERROR, ALL_CLEAR},
	    {"set store kine; stepping on; get a", NULL, NO_ERROR, ALL_CLEAR},
	    {"partition S3; stepping on; get a --endpoints=S2; step 2", NULL, ALL_CLEAR, NULL},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define LOCK_ON_S2 "lock m --ttl=9 --endpoints=S2 &; "
#define LOCK_ON_P1 "grpc-proxy start --endpoints=S2; lock m --ttl=30 --endpoints=P1 &; "
#define REPLICATING "net S1 --delay=200ms; put a 1 &; "
#define UNRENEWED "r1 cannot renew lease 1. "
#define R1_RUNS "r1 is running."
#define R1_CLEAR "r1 is running, and nothing holds it up"

static void there_is_no_all_clear_beside_a_blocked_call(void **)
{
	static const struct session blocked[] = {
	    {LOCK_ON_S2 "cut client S2; wait 3.5", NULL, UNRENEWED, ALL_CLEAR},
	    {LOCK_ON_S2 "pause S2; wait 3.5", NULL, UNRENEWED, ALL_CLEAR},
	    {LOCK_ON_S2 "partition S2; wait 3.5", NULL, UNRENEWED, ALL_CLEAR},
	    {LOCK_ON_P1 "cut client S2; wait 11", NULL, R1_RUNS, ALL_CLEAR},
	    {LOCK_ON_P1 "kill P1; wait 11", NULL, UNRENEWED, ALL_CLEAR},
	    {REPLICATING "cut client S1", NULL, R1_RUNS, ALL_CLEAR},
	    {"elect m v &; wait 18; cut client S1; wait 2.5", NULL, UNRENEWED, ALL_CLEAR},
	};
	static const char *const healthy[] = {
	    LOCK_ON_S2 "cut client S3; wait 3.5",
	    LOCK_ON_S2 "cut client S2; wait 3.5; heal; wait 2",
	    LOCK_ON_P1 "wait 10",
	    REPLICATING "cut client S2",
	};
	static const struct session of_another_command[] = {
	    {"lock n &; " LOCK_ON_S2 "cut client S2; wait 3.5", NULL, R1_CLEAR, ALL_CLEAR},
	    {"lock n &; " LOCK_ON_P1 "cut client S2; wait 11", NULL, R1_CLEAR, ALL_CLEAR},
	};

	expect_sessions(blocked, sizeof blocked / sizeof *blocked);
	for (size_t i = 0; i < sizeof healthy / sizeof *healthy; i++) {
		expect_sessions(&(struct session){healthy[i], NULL, ALL_CLEAR, NULL}, 1);
		expect_sessions(&(struct session){healthy[i], NULL, R1_CLEAR, NULL}, 1);
	}
	expect_sessions(of_another_command, sizeof of_another_command / sizeof *of_another_command);
}

static bool has_call_at_endpoint(const struct world *w)
{
	for (size_t i = 0; i < w->calls.n; i++)
		if (w->calls.v[i].state == CALL_OPEN && w->calls.v[i].endpoint)
			return true;
	return false;
}

static void a_request_at_a_healthy_endpoint_is_not_held_up(void **)
{
	struct rig rig;

	rig_open_demo_at(&rig, 33, 2);
	while (!has_call_at_endpoint(player_world(rig.p)))
		assert_true(player_step_event(rig.p));
	assert_true(tells(&rig, &(struct session){"", NULL, ALL_CLEAR, NULL}, "demo 33"));
	rig_close(&rig);
}

static void why_is_complete_at_each_event_of_a_failing_read(void **)
{
	static const struct session waiting = {"", NULL, NO_ERROR, ALL_CLEAR};
	static const struct session failed = {"", NULL, "S3 was cut off", "failed: \n"};
	struct rig rig;

	rig_open_demo_at(&rig, 7, 6);
	do {
		assert_true(player_step_event(rig.p));
		bool has_failed = player_shell(rig.p)->last_error.n > 0;

		assert_true(tells(&rig, has_failed ? &failed : &waiting, "demo 7"));
	} while (player_is_inside_step(rig.p));
	assert_true(tells(&rig, &failed, "demo 7"));
	rig_close(&rig);
}

static void a_healthy_write_is_never_held_up(void **)
{
	static const struct session healthy = {"", NULL, ALL_CLEAR, NULL};
	struct rig rig;

	rig_open_bare(&rig, 3);
	rig_type(&rig, "put a 1 --endpoints=S2");
	assert_true(player_back_event(rig.p));
	do
		assert_true(tells(&rig, &healthy, "a put at S2"));
	while (player_back_event(rig.p) && player_is_inside_step(rig.p));
	rig_close(&rig);
}

#define FORWARDED(write) "stepping on; " write " --endpoints=S2; step until send; stepping off; "
#define UNCOMMITTED "has not been committed"

static void an_interrupted_write_has_one_outcome(void **)
{
	static const struct session sessions[] = {
	    {FORWARDED("put a 1") "kill r1", "committed after all", "applied anyway", UNCOMMITTED},
	    {FORWARDED("lease grant 9") "kill r1", "committed after all", NULL, UNCOMMITTED},
	    {FORWARDED("txn then 'put a 1'") "interrupt r1", NULL, "applied anyway", UNCOMMITTED},
	    {"stepping on; put a 1 --endpoints=S2; step until commit; stepping off; kill r1", NULL,
	     "Entry 2 is committed", UNCOMMITTED},
	    {"kill S1 S3; wait 3; put a 1 --endpoints=S2 &; kill r1", UNCOMMITTED, UNCOMMITTED,
	     "after all"},
	};

	expect_detour(
	    18, 1,
	    (struct session){"kill r1", "committed after all", "applied anyway", UNCOMMITTED});
	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define NO_EVENT "w1 got no event"

/* The put has been applied, and its response is on its way. */
#define SLOW_PUT "watch a; net client S3 --delay=2s; put a 1 --endpoints=S3 &; wait 2.1; "
#define W2_MISSED "w2 got no event"
/* etcd 3.4 has not sent w1 the delete at the compacted revision, whose response is on its way. */
#define LOST_DELETE                                                                                \
	"set etcd 3.4; watch a; put a 0; drop w1; net client S3 --delay=2s; "                      \
	"del a --endpoints=S3 &; wait 2.1; compact 3; put a 2; resume w1; drop w1; "

static void an_event_of_an_earlier_command_was_not_missed(void **)
{
	static const struct session sessions[] = {
	    {SLOW_PUT "kill S1; wait 3", "r1 finished", NULL, NO_EVENT},
	    {SLOW_PUT "drop w1; resume w1; wait 3", "r1 finished", NULL, NO_EVENT},
	    {SLOW_PUT "drop w1; resume w1; put a 2; wait 3", "r1 finished", NULL, NO_EVENT},
	    {SLOW_PUT "drop w1; put a 2; resume w1; put b 3; wait 3", "r1 finished", NULL,
	     NO_EVENT},
	    {SLOW_PUT "watch a; put a 2; wait 3", W2_MISSED, NULL, NO_EVENT},
	    {SLOW_PUT "watch a --rev=3; put a 2; wait 3", W2_MISSED, NULL, NO_EVENT},
	    {SLOW_PUT "watch a; put a 2; drop w2; resume w2; wait 3", W2_MISSED, NULL, NO_EVENT},
	    {SLOW_PUT "drop w1; resume w1; compact 2; wait 3", "r1 finished", NULL, NO_EVENT},
	    {SLOW_PUT "put a 2; drop w1; resume w1; compact 3; wait 3", "r1 finished", NULL,
	     NO_EVENT},
	    {SLOW_PUT "watch a; put a 2; put a 3; drop w1; resume w1; compact 4; wait 3", W2_MISSED,
	     NULL, NO_EVENT},
	    {"watcher a --filter=nodelete; " SLOW_PUT "unwatch w2; drop w1; resume w1; wait 3",
	     "r1 finished", NULL, NO_EVENT},
	    {LOST_DELETE "resume w1; wait 3", NO_EVENT, NULL, NULL},
	    {LOST_DELETE "del a; compact 5; put a 3; resume w1; wait 3", NO_EVENT, NULL, NULL},
	    {"set etcd 3.4; " SLOW_PUT "watch a; put a 2; progress w2; move-leader S2; wait 3",
	     W2_MISSED, NULL, NO_EVENT},
	    {"set etcd 3.4; " SLOW_PUT "put a 2; watch a --rev=9; progress w2; move-leader S2; "
	     "progress w2; move-leader S1; wait 3",
	     W2_MISSED, NULL, NO_EVENT},
	    {"watcher a --filter=nodelete; put a 0; net client S3 --delay=2s; del a --endpoints=S3 "
	     "&; wait 2.1; progress w1; drop w1; resume w1; wait 3",
	     NO_EVENT, NULL, NULL},
	    {"put a 0; watcher a --filter=noput; del a; " SLOW_PUT
	     "del a; drop w1; resume w1; wait 3",
	     NO_EVENT, NULL, NULL},
	    {"informer a; put a 0; drop w1; put b 1; put b 2; compact 4; " SLOW_PUT
	     "resume w1; wait 3",
	     "r5 finished", NULL, NO_EVENT},
	    {"informer a; put a 0; drop w1; " SLOW_PUT "put b 1; compact 4; resume w1; put a 2; "
	     "drop w1; resume w1; wait 3",
	     "r2 finished", NULL, NO_EVENT},
	    {"new --members=1; snapshot save s.db; put a 1; put a 2; informer a; kill S1; "
	     "etcdutl snapshot restore s.db; start S1 --data-dir=default.etcd; wait 5; put a 3",
	     NO_EVENT, NULL, NULL},
	};
	struct rig rig;

	rig_open_demo_at(&rig, 18, 3);
	expect_whole_story(&rig,
			   (struct session){"partition S1; wait 3", "r1 finished", NULL, NO_EVENT});
	for (size_t i = 0; i < sizeof sessions / sizeof *sessions; i++) {
		rig_open_bare(&rig, 3);
		rig_type(&rig, "set etcd 3.6");
		expect_whole_story(&rig, sessions[i]);
	}
}

#define LOST_PUT "watch a; put a 1; kill S1 --power; restart S1; wait leader; wait 3; "

static void a_watcher_misses_a_revision_that_is_used_again(void **)
{
	static const char *const commands[] = {
	    LOST_PUT "put a 2",
	    LOST_PUT "net client S1 --delay=1s; put a 2 &; wait 1.5; wait 3",
	    LOST_PUT
	    "member add S2 --peer-urls=http://127.0.0.1:22380 --learner; start S2; wait 3; "
	    "member promote S2; watch a; "
	    "net client S2 --delay=2s; put a 2 --endpoints=S2 &; wait 3; drop w1; "
	    "resume w1; wait 3",
	};
	struct rig rig;

	for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
		rig_open_demo_at(&rig, -17, 0);
		expect_whole_story(&rig,
				   (struct session){commands[i], NO_EVENT, NULL, "got the event"});
	}
	rig_open_demo_at(&rig, 22, 5);
	expect_whole_story(
	    &rig, (struct session){"put /registry/pods/a 1", NO_EVENT, NULL, "got the event"});
	rig_open_demo_at(&rig, 22, 5);
	rig_enter_each(&rig, "net client S1 --delay=2s; put /registry/pods/a 1 &; wait 2.1");
	expect_whole_story(&rig, (struct session){"wait 3", NO_EVENT, NULL, "got the event"});
}

#define NO_SPACE "set quota-backend-bytes 100000; put a @repeat(200000,x); "
#define SUCCEEDS "new request can succeed"
#define ALARM "will still fail while alarm "

static void success_is_promised_only_if_no_alarm_rejects_the_request(void **)
{
	static const struct session sessions[] = {
	    {NO_SPACE "partition S1; put a 1", NULL, ALARM "NOSPACE", SUCCEEDS},
	    {NO_SPACE "kill S2 S3; txn then 'put a 1'", NULL, ALARM, SUCCEEDS},
	    {NO_SPACE "kill S2 S3; lease grant 5 &; wait 6", NULL, ALARM, SUCCEEDS},
	    {NO_SPACE AUTH "kill S3; put a 1 --endpoints=S3" ROOT, ALARM, ALARM, SUCCEEDS},
	    {NO_SPACE AUTH "kill S3; put a 1 --endpoints=S3" ROOT " &; wait 6", NULL, ALARM,
	     SUCCEEDS},
	    {NO_SPACE "kill S3; check perf --endpoints=S3", NULL, ALARM, SUCCEEDS},
	    {NO_SPACE "kill S3; check datascale --endpoints=S3", NULL, ALARM, SUCCEEDS},
	    {NO_SPACE AUTH "kill S3; get a --endpoints=S3" ROOT, SUCCEEDS, SUCCEEDS, ALARM},
	    {NO_SPACE "kill S2 S3; del a", NULL, SUCCEEDS, ALARM},
	    {NO_SPACE "kill S2 S3; alarm disarm", NULL, SUCCEEDS, ALARM},
	    {NO_SPACE "partition S1; put a 1; alarm disarm", NULL, SUCCEEDS, ALARM},
	};
	static const struct session under_corrupt[] = {
	    {"kill S2; del a --endpoints=S2", NULL, ALARM "CORRUPT", SUCCEEDS},
	    {"kill S2; compact 2 --endpoints=S2", NULL, ALARM, SUCCEEDS},
	    {"kill S2; txn then 'get a' --endpoints=S2", NULL, SUCCEEDS, ALARM},
	};
	static const char health[] = NO_SPACE "kill S3; endpoint health --endpoints=S3";

	expect_detour(10, 3, (struct session){"partition S1; put c v", NULL, ALARM, SUCCEEDS});
	/* Recordings compare this last line. */
	expect_detour(10, 3,
		      (struct session){"partition S1; put c v", NULL, "Also: w1 resumed", NULL});
	for (size_t i = 0; i < sizeof under_corrupt / sizeof *under_corrupt; i++)
		expect_detour(-16, 5, under_corrupt[i]);
	assert_true(
	    is_told_right(&(struct session){health, NULL, SUCCEEDS, ALARM}, "set etcd 3.4"));
	assert_true(
	    is_told_right(&(struct session){health, NULL, ALARM, SUCCEEDS}, "set etcd 3.6"));
	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

static void only_bugs_of_leases_and_watches_leave_reads_linearizable(void **)
{
	for (enum bug b = 0; b < BUG_COUNT; b++) {
		const struct bug_row *bug = bug_row(b);
		bool is_safe = strstr(bug->rule, "Lease") || strstr(bug->rule, "Watch");
		struct buf commands = {0};

		buf_printf(&commands, "bug %s --continue; partition S3; put lock a; " READ_S3,
			   bug->name);
		expect_sessions(&(struct session){commands.p, "a stale read",
						  is_safe ? "never stale" : NULL,
						  is_safe ? NULL : "never stale"},
				1);
		buf_free(&commands);
	}
}

#define QUEUED_LOCK                                                                                \
	"set leader-send after-fsync; disk S1 S2 S3 --delay=100ms; lock m &; put m/x v; "
#define BLOCKED "is blocked by the key m/x"

static void a_deleted_key_blocks_no_lock(void **)
{
	static const struct session sessions[] = {
	    {QUEUED_LOCK "del m --prefix", NULL, NULL, BLOCKED},
	    {QUEUED_LOCK "txn then 'del m/1' 'del m/x'", NULL, NULL, BLOCKED},
	    {QUEUED_LOCK "del a", NULL, BLOCKED, NULL},
	};

	expect_detour(31, 4,
		      (struct session){"lock m &; put m/x v; del a --from-key", "deletes 2 keys",
				       NULL, BLOCKED});
	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define QUEUED_LEADER "disk S1 S2 S3 --delay=100ms; put m/y v &; elect m p &; lease revoke 3; "
#define KEY_IS_GONE "r2 acts as the holder, but its key"

static void a_holder_whose_key_was_deleted_with_its_blocker_is_told(void **)
{
	static const struct session sessions[] = {
	    {QUEUED_LEADER "del m --prefix", KEY_IS_GONE, NULL, "is blocked by"},
	    {QUEUED_LEADER "txn then 'del m/1' 'del m/y'", KEY_IS_GONE, NULL, "is blocked by"},
	    {QUEUED_LEADER "del m/y", "deletes", NULL, KEY_IS_GONE},
	};
	struct rig rig;

	for (size_t i = 0; i < sizeof sessions / sizeof *sessions; i++) {
		rig_open_bare(&rig, 3);
		rig_type(&rig, "set etcd 3.6");
		expect_whole_story(&rig, sessions[i]);
	}
}

#define SERIALIZABLE "With --consistency=s"
#define SHOW_MEMBERS "`show members` shows"

static void only_a_get_is_advised_to_be_serializable(void **)
{
	static const struct session sessions[] = {
	    {"kill S2 S3; endpoint health", NULL, SHOW_MEMBERS, SERIALIZABLE},
	    {"partition S3; endpoint health --endpoints=S3 &; wait 6", NULL, SHOW_MEMBERS,
	     SERIALIZABLE},
	    {"kill S2 S3; check perf", NULL, SHOW_MEMBERS, SERIALIZABLE},
	    {"kill S2 S3; get a", NULL, SERIALIZABLE, NULL},
	    {"kill S2 S3; grpc S1 -- get a &; wait 10", NULL, SERIALIZABLE, NULL},
	    {"partition S3; get a --endpoints=S3 &; wait 6; put a 1", NULL, SERIALIZABLE, NULL},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define ADD_LEARNER "member add S4 --learner --peer-urls=http://127.0.0.1:42380; "
#define LEARNER ADD_LEARNER "start S4; "
#define PROMOTE "member promote S4"
#define SLOW_TIMERS "set election-timeout 10000; set heartbeat-interval 2000; "
#define REPEAT "repeat the command"

static void a_new_learner_only_needs_time(void **)
{
	static const struct session sessions[] = {
	    {LEARNER PROMOTE, "S4 has 0 of", "After `wait 1`, " REPEAT, NULL},
	    {LEARNER PROMOTE "; wait 1; " PROMOTE, "was committed", NULL, REPEAT},
	    {SLOW_TIMERS LEARNER PROMOTE, NULL, "After `wait 10`, " REPEAT, NULL},
	    {SLOW_TIMERS LEARNER PROMOTE "; wait 10; " PROMOTE, "was committed", NULL, REPEAT},
	    {ADD_LEARNER PROMOTE, NULL, "`start S4`", REPEAT},
	    {LEARNER "partition S4; " PROMOTE, NULL, "`heal`", REPEAT},
	    {ADD_LEARNER AUTH "start S4; " PROMOTE ROOT, "90 percent", NULL, REPEAT},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

static void a_login_can_leave_a_learner_behind(void **)
{
	static const struct session session = {
	    "set members 1; " AUTH "member add S2 --learner --peer-urls=http://127.0.0.1:22380" ROOT
	    "; start S2; wait 4; member promote S2" ROOT,
	    "when the leader checked", "The login adds an entry", "needs 90 percent"};

	expect_sessions(&session, 1);
}

#define READ_S4 "wait 1; get k --endpoints=S4"
#define NO_LOGIN "rejected the login"

static void a_learner_rejects_the_login_of_a_read(void **)
{
	static const struct session sessions[] = {
	    {LEARNER AUTH READ_S4 " --consistency=s" ROOT, "is a learner", NO_LOGIN, NULL},
	    {LEARNER READ_S4 " --consistency=s" ROOT "; wait 1", NULL, NO_LOGIN, NULL},
	    {LEARNER READ_S4, "is a learner", "is a learner", NO_LOGIN},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

static void a_session_is_explained_after_the_revoke_of_its_instant(void **)
{
	static const struct session sessions[] = {
	    {"lock L --endpoints=S3 &; kill S3; wait 10", NULL,
	     "Its session has ended. Lease 1 expired at 10 s", "remain until"},
	    {"lock L --endpoints=S3 &; kill S3; wait 15", NULL,
	     "Its session has ended. Lease 1 expired at 10 s", "remain until"},
	    {"lock L &; kill S2 S3; wait 20", NULL, "The lease and its key remain until", NULL},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define RENEWED "lease grant 10; lease keep-alive 1 &; "

static void advice_waits_for_a_leader_only_if_there_is_none(void **)
{
	static const struct session sessions[] = {
	    {RENEWED "pause S1; wait 10", NULL, "Keeping the lease needs a new", "Once there is"},
	    {RENEWED "kill S1 S2; wait 10", NULL, "Once there is a leader, keeping the lease",
	     NULL},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define RENEWING "r1 is waiting to renew lease 1. "
#define RESEND "TCP has yet to resend a lost packet from the client to S1."
#define SHORT_CUT "lock L &; wait 1; cut client S1; wait 6; heal; "

static void a_delayed_keep_alive_is_not_told_as_impossible(void **)
{
	static const struct session sessions[] = {
	    {"lock L &; net client --delay=1s; wait 10", NULL, RENEWING, "cannot renew"},
	    {"lock L &; net client --delay=6s; wait 5", NULL, RENEWING, "cannot renew"},
	    {SHORT_CUT "wait 1", RENEWING RESEND, RENEWING RESEND, "nothing holds it up"},
	    {SHORT_CUT "wait 4", NULL, "A later keep-alive, sent to S1, failed.", NULL},
	    {"cut client S1; put a 1 --endpoints=S1 &; wait 3.5; heal", NULL, RESEND, ALL_CLEAR},
	    {"lock L &; wait 3; cut client S1; wait 0.5; heal; wait 1", NULL, R1_CLEAR, "TCP"},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

static void a_slow_disk_or_a_pending_dial_gets_no_false_assurance(void **)
{
	static const struct session sessions[] = {
	    {"set etcd 3.6; set members 1; disk S1 --delay=6s; lock m --ttl=5 &; lease grant 20; "
	     "wait 6",
	     NULL, NULL, "has not expired"},
	    {"kill S3; lock m --endpoints=S3 &; wait 0.5; restart S3", NULL, R1_RUNS, ALL_CLEAR},
	    {"lease grant 20; disk S2 --delay=9s; put a 1; partition S3; put b 1 &; kill S1 "
	     "--at=fsync; lease revoke 1",
	     NULL, "may still be committed", "Entry 5 is neither"},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define ADD_S5 "member add S5 --peer-urls=http://127.0.0.1:52380"

static void no_removal_is_advised_while_a_removed_member_leads(void **)
{
	static const struct session sessions[] = {
	    {ADD_S4 "; member remove S1; " ADD_S5, NULL, "`start S4`", "To replace"},
	    {ADD_S4 "; member remove S1; wait 9; " ADD_S5, NULL, "To replace S4", NULL},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define SLOW_S3 "disk S3 --delay=30s; put a 1; put b 1; "

static void a_member_in_a_long_fsync_lags_as_its_status_says(void **)
{
	static const struct session sessions[] = {
	    {SLOW_S3 "wait 10; endpoint status --cluster", "S3 lags behind entry 3", NULL,
	     "have entry"},
	    {SLOW_S3 "disk S3 --reset; wait 31; endpoint status --cluster",
	     "S1, S2 and S3 are at entry 3", NULL, "lags"},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define OUTDATED "partition S1; put a 1 --endpoints=S1 &; wait 1; heal"

static void a_request_at_an_outdated_leader_gets_no_all_clear(void **)
{
	static const struct session sessions[] = {
	    {OUTDATED, NULL, NULL, ALL_CLEAR},
	    {"grpc-proxy start; partition S1; put a 1 --endpoints=P1 &; wait 1; heal", NULL,
	     "r1 is running", "nothing holds it up"},
	    {OUTDATED "; cut S1 S2", NULL, "r1 is running", "nothing holds it up"},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define MOVED_AND_PAUSED "kill S1; restart S1; wait leader; pause S2; wait 2; resume S2; wait 1"

static void a_watcher_that_has_moved_stays_on_its_new_member(void **)
{
	static const struct session sessions[] = {
	    {"watch b; " MOVED_AND_PAUSED, NULL, "\"b\" on S2", "resumed"},
	    {"informer b; put b 1; " MOVED_AND_PAUSED, NULL, "\"b\" on S2", "resumed"},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define ADD_ON_S1 "member add S4 --peer-urls=http://127.0.0.1:42380 --endpoints=S1"

static void no_removal_is_advised_while_a_connection_is_new(void **)
{
	static const struct session sessions[] = {
	    {"kill S1; kill S3 --power; restart S1; " ADD_ON_S1, NULL, NULL, "To replace"},
	    {"kill S3; kill S1; restart S1; " ADD_ON_S1, NULL, NULL, "To replace"},
	    {"kill S3; " ADD_ON_S1, NULL, "To replace S3", NULL},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

static void the_all_clear_names_the_faults_in_force(void **)
{
	static const struct session sessions[] = {
	    {"cut S1 S3; wait 30", NULL, ALL_CLEAR ".\nIn force: `cut S1 S3`.\n", NULL},
	    {"cut S1 S3; wait 3; heal; wait 1", NULL, ALL_CLEAR, "In force"},
	    {"kill S3; disk S3 --cut-tail=3; restart S3; wait 1", NULL, ALL_CLEAR, "In force"},
	    {"kill S3; disk S3 --cut-tail=3; wait 1", NULL, "In force: `disk S3 --cut-tail=3`",
	     NULL},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

static void a_holders_unanswered_keep_alive_is_told(void **)
{
	static const struct session sessions[] = {
	    {"lock L &; pause S1; wait 7", UNRENEWED "S1 is paused.", UNRENEWED "S1 is paused.",
	     NULL},
	    {"elect E v --endpoints=S3 &; kill S3; wait 25", UNRENEWED "S3 is down.",
	     UNRENEWED "S3 is down.", NULL},
	    {"lock L &; lock L &; pause S1; wait 7", UNRENEWED, "r2 cannot renew lease 2", NULL},
	    {"lock L &; pause S1; wait 2", NULL, NULL, "cannot renew"},
	    {"lock L &; pause S3; wait 7", NULL, NULL, "cannot renew"},
	    {"lock L &; pause S1; wait 4; resume S1; wait 1", NULL, NULL, "cannot renew"},
	    {"grpc-proxy start; lock L --endpoints=P1 &; wait 7", NULL, NULL, "cannot renew"},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

static void a_leader_appends_before_it_sends(void **)
{
	static const struct session sessions[] = {
	    {"disk S1 --delay=10ms; stepping on; put a 1; step", "appends the put", NULL, NULL},
	    {"disk S1 --delay=10ms; stepping on; put a 1; step until append; step",
	     "S1 sends S2 and S3 a copy of entry 2", NULL, NULL},
	    {"disk S1 --delay=10ms; stepping on; put a 1; step 3",
	     "S1 begins to write the new entries to its WAL", NULL, "appends the put"},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define NO_RESPONSE "its keep-alives got no response"

static void a_client_that_is_told_of_a_missing_lease_has_not_given_up(void **)
{
	static const struct session sessions[] = {
	    {"kill S2 S3; wait 3; lease keep-alive 9 &; kill S1; restart S1 S2 S3; wait 3",
	     "r1 stopped renewing lease 9", NULL, "gave up"},
	    {"kill S1 S2 S3; lease keep-alive 9 &; wait 4; restart S1 S2 S3; wait 3; "
	     "net client --delay=1s; lease keep-alive 9 &; wait 3",
	     "r2 stopped renewing lease 9", NULL, "lease 9. The client gave up"},
	    {"kill S3; net client S1 --delay=500ms; lease keep-alive 9 --endpoints=S3 &; wait 2.5; "
	     "lease keep-alive 9 --endpoints=S1 &; wait 5",
	     NO_RESPONSE ". S3 was down", NULL, NULL},
	    {"kill S1 S2 S3; lease keep-alive 9 &; wait 4", NO_RESPONSE, NO_RESPONSE, NULL},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define QUEUED_ON(member) "The write is queued on " member ", and may still be committed."
#define RETRIED_GRANT                                                                              \
	"new --members=5; disk S2 --delay=6s; put b w; kill S1 --at=fsync; lease grant 20"

static void a_write_that_a_member_has_queued_may_be_committed(void **)
{
	static const struct session sessions[] = {
	    {RETRIED_GRANT, QUEUED_ON("S2"), QUEUED_ON("S2"), "never"},
	    {RETRIED_GRANT "; disk S2 --reset; restart S1; wait 5", NULL, "applied anyway",
	     "queued"},
	    {RETRIED_GRANT "; wait 20", NULL, "will never be committed", "queued"},
	    {"disk S2 --delay=9s; put a 1; put b 1 --endpoints=S2", QUEUED_ON("S2"),
	     QUEUED_ON("S2"), "not been committed"},
	    {"disk S2 --delay=9s; put a 1; put b 1 --endpoints=S2; kill S2", NULL,
	     "The write has not been committed", "queued"},
	    {"disk S2 --delay=30s; put a 1; put b 1 --endpoints=S2; member remove S2", NULL,
	     "The write has not been committed", "queued"},
	    {"new --members=5; disk S1 --delay=6s; lock m --ttl=5 &; kill S4; kill S3; lock n &; "
	     "get c --rev=1; put c w; kill S1 --term; get a --rev=2",
	     NULL, "Raft dropped the proposal", "No log has the write"},
	    {"new --members=1; disk S1 --delay=9s; put a 1 &; put b 1", QUEUED_ON("S1"),
	     QUEUED_ON("S1"), "not been committed"},
	    {"stepping on; put c v --endpoints=S3; step; stepping off; pause S3; wait 6", NULL,
	     QUEUED_ON("S3"), "not been committed"},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define UNKNOWN_REMOVAL "member remove S3; kill S2 --at=apply; member remove S1; wait 2; "

#define SENT "and may still be committed"
#define RESENT "kill S1 --at=fsync; net client S1 --delay=3s; net client S2 --delay=3s; "

static void a_write_on_a_slow_client_link_may_be_committed(void **)
{
	static const struct session sessions[] = {
	    {"net client --delay=6s; put a 1", "in flight to S1, " SENT, SENT,
	     "not been committed"},
	    {"net client --delay=9s; del a --endpoints=S2; wait 1", NULL, "in flight to S2",
	     "is lost"},
	    {"net client --delay=6s; put a 1; wait 2", LATE, "applied anyway", SENT},
	    {"net client --delay=6s; put a 1; kill S1", NULL, "not been committed", SENT},
	    {"net client --delay=9s; put a 1; kill S1; restart S1", NULL, "not been committed",
	     SENT},
	    {"net client --delay=8s; put a 1 &; wait 1; kill S1 --power; wait 5", NULL, NULL, SENT},
	    {"net client --delay=6s; put a 1", NULL, "`wait 1` lets the write arrive. `get a`",
	     NULL},
	    {"net client --delay=7.5s; lease grant 9", NULL, "`wait 3` lets the write arrive",
	     NULL},
	    {"net client --delay=6s; put a 1; net client --reset; wait 1; get a",
	     "It found version 1", NULL, "lets the write"},
	    /* It arrives at a member that has no leader. */
	    {"net client --delay=6s; put a 1 &; partition S1; wait 6", NULL, QUEUED_ON("S1"),
	     "not been committed"},
	    {"net client --delay=6s; put a 1 &; partition S1; wait 6; heal; wait 3", LATE,
	     "applied anyway", SENT},
	    {"net client --delay=6s; put a 1 &; partition S1; wait 20", NULL, "not been committed",
	     SENT},
	    {"net client --delay=6s; put a 1 &; partition S1; wait 20; heal; wait 3", NULL,
	     "not been committed", LATE},
	    /* A member that has not caught up since its start never proposes it. */
	    {"partition S1; kill S1; restart S1; net client --delay=6s; put a 1 --endpoints=S1; "
	     "wait 2",
	     NULL, "not been committed", SENT},
	    {"net client --delay=6s; put a 1; pause S1; wait 1", NULL, NULL, "`wait 0`"},
	    /* The cancellation arrives together with the write. */
	    {"net client --delay=5s; put a 1", NULL, "not been committed", SENT},
	    /* Other clients make many requests meanwhile. */
	    {"kube on; net client S2 --delay=90s; put a 1 --endpoints=S2; wait 90", LATE,
	     "applied anyway", SENT},
	    {"net client --delay=6s; put a 1; cut client S1; wait 2", NULL, NULL, SENT},
	    {"net client --delay=6s; get a", "was slow", NULL, SENT},
	    {"kube on; grpc-proxy start --endpoints=S2; net client S2 --delay=90s; put a 1 "
	     "--endpoints=P1; wait 90; get a",
	     "It found version 1", NULL, NULL},
	    /* The first attempt's entry is replaced, and the client has sent a second. */
	    {RESENT "lease grant 20", "in flight to S2", SENT, "never be committed"},
	    {RESENT "lease grant 20; wait 2", "committed after all", "applied anyway", "is lost"},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

static void nothing_is_promised_if_only_a_removed_member_knows_of_its_removal(void **)
{
	static const struct session sessions[] = {
	    {UNKNOWN_REMOVAL "restart S2", "No running member leads", NULL, "wait leader"},
	    {"member add S4 --learner --peer-urls=http://127.0.0.1:42380; start S4; wait "
	     "2; " UNKNOWN_REMOVAL "put a 1 --endpoints=S2",
	     NULL, "Undo the faults", "can succeed"},
	    {UNKNOWN_REMOVAL "put a 1", NULL, "Undo the faults with `restart S2`", "can succeed"},
	    {UNKNOWN_REMOVAL "restart S2; put a 1", "a quorum is 2 of 2", NULL, "can succeed"},
	    {"member remove S3; member remove S1; wait 3; kill S2; put a 1 --endpoints=S2", NULL,
	     "can succeed", NULL},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

static void no_time_is_promised_for_a_long_fsync_or_an_election_without_pre_vote(void **)
{
	static const struct session sessions[] = {
	    {"disk S1 S2 S3 --delay=60s; put k a; disk S1 S2 S3 --reset; get k",
	     "waiting for an fsync", NULL, "can succeed"},
	    {"set pre-vote off; partition S3; put a 1; kill S2; put b 1", NULL,
	     "Undo the faults with `restart S2`, `heal`", "can succeed"},
	    {"partition S3; put a 1; kill S2; put b 1", NULL, "can succeed", NULL},
	    {"new --members=5; disk S5 --delay=60s; put k a; disk S5 --reset; kill S1; put b 1",
	     NULL, "S2 leads now, so a new request can succeed", NULL},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

#define RESTORE_S1                                                                                 \
	"kill S1 S2 S3; etcdutl snapshot restore s.db --name=S1 "                                  \
	"--initial-cluster=S1=http://127.0.0.1:12380 "                                             \
	"--initial-advertise-peer-urls=http://127.0.0.1:12380; start S1; wait 3; "

static void a_key_that_a_restore_has_lost_may_have_been_written(void **)
{
	static const struct session sessions[] = {
	    {"snapshot save s.db; put k a; " RESTORE_S1 "get k",
	     "or the restored snapshot lacks it", "or the restored snapshot lacks it", NULL},
	    {"kill S1 S2 S3; restart S1 --force-new-cluster; wait 3; get k",
	     "Nothing was ever written", NULL, "snapshot"},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

static void a_delayed_response_has_the_revision_of_its_entry(void **)
{
	static const struct session session = {
	    "role add root; net client S2 --delay=2s; role get root --endpoints=S2 &; wait 3; "
	    "put b 1 --endpoints=S1; wait 2",
	    "the revision stays 1", NULL, "stays 2"};

	expect_sessions(&session, 1);
}

static void a_write_on_a_diverged_member_is_told_once(void **)
{
	expect_detour(-16, 2,
		      (struct session){"put a v --endpoints=S3", "became revision 2", NULL,
				       "The latest write"});
}

#define PAUSED_HOLDER "as A lock m --ttl=5 &; as B lock m --ttl=60 &; pause A"

static void a_paused_client_is_named_where_it_is_the_cause(void **)
{
	static const struct session sessions[] = {
	    {PAUSED_HOLDER, "A is paused: it sends and reads nothing", "`resume A` ends the pause",
	     "holds it up"},
	    {PAUSED_HOLDER "; wait 6", "its client, A, was paused", "does not know that its key",
	     "acts as the holder"},
	    {PAUSED_HOLDER "; wait 6; resume A", "A (r1) failed", "its client, A, was paused",
	     "In force"},
	    {PAUSED_HOLDER "; wait 2; resume A; cut client S1; wait 8", NULL, "Lease 1 expired",
	     "paused"},
	    {"as A lock m &; as B lock m &; pause B; interrupt A", NULL,
	     "B (r2) has been paused since 0 s", "its watch has not reported"},
	    {"net client --delay=100ms; put a 1 &; pause r1; wait 6; resume r1",
	     "The client was paused", "was committed", NULL},
	    {"net client --delay=3s; put a 1 &; pause r1; wait 6; resume r1", NULL, "was slow",
	     "was paused"},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

static void an_outage_gets_no_advice_to_resume_a_client(void **)
{
	static const struct session sessions[] = {
	    {"put a 1; net client --delay=10ms; as A get a &; pause A; "
	     "net client --reset; kill S2 S3; put a 2",
	     "No response in 5 s", "A (r2) has been paused", "`resume A`"},
	};

	expect_sessions(sessions, sizeof sessions / sizeof *sessions);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(an_election_gives_a_watch_no_old_event),
	    cmocka_unit_test(a_lease_that_a_former_leader_lacks_exists),
	    cmocka_unit_test(a_leader_that_steps_down_during_an_fsync_still_counts),
	    cmocka_unit_test(an_exit_is_told_after_what_led_to_it),
	    cmocka_unit_test(advice_that_would_fail_is_not_given),
	    cmocka_unit_test(the_strip_of_a_repeated_write_keeps_its_stages),
	    cmocka_unit_test(a_star_is_not_a_wildcard),
	    cmocka_unit_test(an_empty_range_is_not_missing_data),
	    cmocka_unit_test(a_forwarded_write_is_open_until_it_is_lost),
	    cmocka_unit_test(a_failed_compare_invents_no_other_write),
	    cmocka_unit_test(a_member_that_was_asked_earlier_does_not_lag),
	    cmocka_unit_test(there_is_no_all_clear_without_a_quorum),
	    cmocka_unit_test(one_key_is_no_check_of_a_range_delete),
	    cmocka_unit_test(only_a_power_failure_ends_a_retransmission),
	    cmocka_unit_test(an_abandoned_lease_is_not_described_from_a_stale_member),
	    cmocka_unit_test(kine_needs_no_quorum),
	    cmocka_unit_test(a_denied_watch_is_not_explained_by_later_permissions),
	    cmocka_unit_test(a_user_without_a_password_is_not_told_to_set_one),
	    cmocka_unit_test(an_interrupted_command_that_waits_has_not_ended),
	    cmocka_unit_test(a_write_that_the_store_has_lost_was_committed),
	    cmocka_unit_test(a_keep_alive_that_clears_a_checkpoint_takes_an_entry),
	    cmocka_unit_test(a_watcher_that_got_the_event_has_not_missed_it),
	    cmocka_unit_test(a_fast_disk_is_not_called_slow),
	    cmocka_unit_test(a_revoke_that_waits_for_an_fsync_is_pending),
	    cmocka_unit_test(any_read_of_a_member_that_skipped_an_entry_is_stale),
	    cmocka_unit_test(there_is_no_all_clear_while_a_component_is_impaired),
	    cmocka_unit_test(no_standby_takes_over_without_space),
	    cmocka_unit_test(no_standby_takes_over_while_the_api_server_cannot_start),
	    cmocka_unit_test(a_delete_at_an_endpoint_is_not_told_as_a_read),
	    cmocka_unit_test(no_informer_resumes_from_a_compacted_revision),
	    cmocka_unit_test(a_resumed_informer_is_told_to_list_again),
	    cmocka_unit_test(a_watch_that_stayed_is_told_on_its_member),
	    cmocka_unit_test(each_wait_of_a_watch_is_named),
	    cmocka_unit_test(only_resume_is_advised_where_it_is_enough),
	    cmocka_unit_test(there_is_no_all_clear_while_the_api_server_lacks_an_event),
	    cmocka_unit_test(no_resume_is_advised_that_would_be_denied),
	    cmocka_unit_test(there_is_no_all_clear_while_the_stepped_command_is_blocked),
	    cmocka_unit_test(there_is_no_all_clear_beside_a_blocked_call),
	    cmocka_unit_test(a_request_at_a_healthy_endpoint_is_not_held_up),
	    cmocka_unit_test(why_is_complete_at_each_event_of_a_failing_read),
	    cmocka_unit_test(a_healthy_write_is_never_held_up),
	    cmocka_unit_test(an_interrupted_write_has_one_outcome),
	    cmocka_unit_test(an_event_of_an_earlier_command_was_not_missed),
	    cmocka_unit_test(a_watcher_misses_a_revision_that_is_used_again),
	    cmocka_unit_test(success_is_promised_only_if_no_alarm_rejects_the_request),
	    cmocka_unit_test(only_bugs_of_leases_and_watches_leave_reads_linearizable),
	    cmocka_unit_test(a_deleted_key_blocks_no_lock),
	    cmocka_unit_test(a_paused_client_is_named_where_it_is_the_cause),
	    cmocka_unit_test(an_outage_gets_no_advice_to_resume_a_client),
	    cmocka_unit_test(a_holder_whose_key_was_deleted_with_its_blocker_is_told),
	    cmocka_unit_test(only_a_get_is_advised_to_be_serializable),
	    cmocka_unit_test(a_new_learner_only_needs_time),
	    cmocka_unit_test(a_login_can_leave_a_learner_behind),
	    cmocka_unit_test(a_learner_rejects_the_login_of_a_read),
	    cmocka_unit_test(a_session_is_explained_after_the_revoke_of_its_instant),
	    cmocka_unit_test(advice_waits_for_a_leader_only_if_there_is_none),
	    cmocka_unit_test(a_holders_unanswered_keep_alive_is_told),
	    cmocka_unit_test(a_delayed_keep_alive_is_not_told_as_impossible),
	    cmocka_unit_test(a_member_in_a_long_fsync_lags_as_its_status_says),
	    cmocka_unit_test(a_request_at_an_outdated_leader_gets_no_all_clear),
	    cmocka_unit_test(a_watcher_that_has_moved_stays_on_its_new_member),
	    cmocka_unit_test(no_removal_is_advised_while_a_connection_is_new),
	    cmocka_unit_test(the_all_clear_names_the_faults_in_force),
	    cmocka_unit_test(a_slow_disk_or_a_pending_dial_gets_no_false_assurance),
	    cmocka_unit_test(no_removal_is_advised_while_a_removed_member_leads),
	    cmocka_unit_test(a_leader_appends_before_it_sends),
	    cmocka_unit_test(a_client_that_is_told_of_a_missing_lease_has_not_given_up),
	    cmocka_unit_test(a_write_that_a_member_has_queued_may_be_committed),
	    cmocka_unit_test(a_write_on_a_slow_client_link_may_be_committed),
	    cmocka_unit_test(nothing_is_promised_if_only_a_removed_member_knows_of_its_removal),
	    cmocka_unit_test(no_time_is_promised_for_a_long_fsync_or_an_election_without_pre_vote),
	    cmocka_unit_test(a_key_that_a_restore_has_lost_may_have_been_written),
	    cmocka_unit_test(a_delayed_response_has_the_revision_of_its_entry),
	    cmocka_unit_test(a_write_on_a_diverged_member_is_told_once),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

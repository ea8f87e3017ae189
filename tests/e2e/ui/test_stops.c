/* Where the arrow keys stop, and what STORY and the picture say there. */
#include "frame.h"

#include <regex.h>

#include "../../suite/seed.h"
#include "base/prng.h"
#include "session/player/forecast.h"
#include "tui/model/caption/caption.h"
#include "tui/panes/story/commentary.h"
#include "tui/screen/stops.h"

static void open_after(struct rig *r, unsigned members, const char *commands)
{
	rig_open_bare(r, members);
	rig_type(r, "set etcd 3.6");
	rig_type_each(r, commands);
}

static void write_story(struct rig *r, struct buf *out)
{
	rig_draw(r, 80, 24);
	commentary_put(&r->s, out);
}

/* Appends a line of STORY for each stop of the commands, and returns the number of stops. */
static int walk(const char *set_up, const char *commands, struct buf *lines)
{
	struct rig r;
	int stops = 0;

	open_after(&r, 3, set_up);
	struct player_position start = player_at(r.p);

	rig_type_each(&r, commands);
	player_seek(r.p, start);
	for (; stop_next(r.p); stops++) {
		write_story(&r, lines);
		buf_putc(lines, '\n');
	}
	rig_close(&r);
	return stops;
}

static void each_path_is_told_in_order(void **)
{
	static const struct {
		const char *set_up, *commands, *told[10];
	} paths[] = {
	    {"watch a",
	     "put a 1",
	     {"S1 receives the put", "as entry 2", "(fsync)", "S2 and S3 a copy of entry 2",
	      "S2 sends S1 an acknowledgement", "S1 commits entry 2", "creates revision 2",
	      "gets S1's response", "w1 gets an event"}},
	    {"",
	     "put a 1 --endpoints=S2",
	     {"S2 forwards the write to S1", "S2 applies entry 2", "gets S2's response"}},
	    {"put a 1",
	     "get a --endpoints=S2",
	     {"S2 asks S1", "still leads (ReadIndex)", "S2 answers the heartbeat",
	      "a majority has confirmed", "applied entry 2"}},
	    {"",
	     "get nope",
	     {"(ReadIndex)", "With S2's response, a majority", "found no such key"}},
	    {"kill S2", "get a", {"With S3's response, a majority has confirmed that S1"}},
	    {"new --members=5",
	     "get a",
	     {"S4 answers", "S2 answers", "S5 answers", "With S2's response, a majority"}},
	    {"put a 1; kill S1",
	     "put a 2",
	     {"forwards the write to S1. The message fails to reach S1, which is down.",
	      "reaches 1 s. S2's election timer", "asks S1 and S3 to vote", "S3 votes for S2",
	      "leader of term 2", "reaches 5 s", "times out"}},
	    {"kill S3; put a 1; put a 2; restart S3",
	     "wait 1",
	     {"S3 a copy of entries 2 to 3", "has not acknowledged", "S3 applies entry 3"}},
	    {"kill S3; put a 1; move-leader S2; restart S3",
	     "wait 1",
	     {"its log lacks", "S3 a copy of entries 2 to 3"}},
	    {"watch a; put a 0; drop w1; put a 1",
	     "resume w1",
	     {"resumes on S1 from revision 3", "past event from S1: PUT \"a\" at revision 3"}},
	    {"watch a; lease grant 3; put a 1 --lease=1",
	     "wait 4",
	     {"lease 1 has expired", "appends the lease revoke", "deletes its keys in revision 3",
	      "DELETE \"a\""}},
	    {"watch a --prefix; put a1 x; put a2 x",
	     "del a --prefix",
	     {"DELETE \"a1\" at revision 4", "DELETE \"a2\" at revision 4"}},
	    {"put a 1; put a 2",
	     "compact 3; compact 3",
	     {"compacts the history before revision 3", "changes no key", "has been compacted"}},
	    {"stepping on", "watch a", {"w1 asks for events", "and is synced"}},
	    {"", "timeout S2", {"S2's election timer runs out"}},
	    {"net client S1 --loss=100%", "put a 1 --endpoints=S1", {"the link loses it"}},
	    {"", "as A put a 1", {"the put from A", "A gets S1's response"}},
	    {"bug commit-sent --continue",
	     "put a 1",
	     {"commits entry 2, which it now knows to be on S1."}},
	    {"", "member remove S3", {"change the membership"}},
	    {"kill S1 --at=apply", "put a 1", {"S1 crashes", "no response to its put"}},
	    {"kill S2 S3", "wait 3", {"S1 steps down"}},
	    {"kill S2 S3", "put a 1", {"fails to reach S2 and S3, which are down."}},
	    {"kill S2; cut S1 S3",
	     "put a 1",
	     {"fails to reach S2, which is down.", "fails to reach S3: the link is cut."}},
	    {"watch a; kill S1", "wait 3", {"from revision 1. Until its first event"}},
	    {"watch a --endpoints=S3; partition S3",
	     "wait 5",
	     {"w1 is canceled, because its member has no leader"}},
	    {"put a 1; put a 2; compact 3",
	     "watch a --rev=2; wait 1",
	     {"w1 is canceled: the history before revision 3"}},
	    {"net client S1 --loss=100%",
	     "as A put a 1 --endpoints=S1; wait 1",
	     {"A has no response to its put"}},
	    {"stepping on", "put a 1; kill S1", {"r1", "failed"}},
	};

	for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
		struct buf lines = {0};

		walk(paths[i].set_up, paths[i].commands, &lines);
		const char *rest = buf_str(&lines);

		for (const char *const *part = paths[i].told; *part; part++) {
			assert_contains(rest, *part);
			rest = strstr(rest, *part);
		}
		buf_free(&lines);
	}
}

static void a_read_without_a_majority_is_not_confirmed(void **)
{
	static const char *const set_ups[] = {"kill S2 S3", "new --members=5; kill S3 S4 S5",
					      "partition S1"};

	for (size_t i = 0; i < sizeof set_ups / sizeof *set_ups; i++) {
		struct buf lines = {0};

		walk(set_ups[i], "get a --endpoints=S1", &lines);
		assert_contains(buf_str(&lines), "(ReadIndex)");
		assert_lacks(buf_str(&lines), "response, a majority");
		buf_free(&lines);
	}
}

static void a_put_takes_eleven_presses_with_or_without_stepping(void **)
{
	struct buf lines = {0};

	assert_int_equal(walk("", "put a 1", &lines), 11);
	assert_int_equal(walk("stepping on", "put a 1", &lines), 11);
	assert_int_equal(walk("", "wait 60", &lines), 1);
	buf_free(&lines);
}

static void write_last_story(struct buf *out, const char *const input[2], const char *stepping)
{
	struct rig r;

	open_after(&r, 3, input[0]);
	rig_type(&r, stepping);
	rig_type(&r, input[1]);
	while (player_is_held(r.p))
		stop_next(r.p);
	write_story(&r, out);
	rig_close(&r);
}

static void stepping_does_not_change_how_a_command_is_summed_up(void **)
{
	static const char *const inputs[][2] = {
	    {"put a 1; kill S1", "put a 2"},
	    {"put a 1", "get a --endpoints=S2"},
	    {"put a 1; watch a", "del a"},
	    {"put a 1", "lease grant 5"},
	    {"put a 1", "put a 2 --lease=9"},
	    {"put a 1", "watch a --rev=2"},
	    {"put a 1; put a 2; compact 3", "get a --rev=2"},
	    {"put a 1; kill S2 S3", "put a 2"},
	    {"kill S1", "wait 3"},
	    {"kill S3; put a 1; restart S3", "wait 1"},
	    {"watch a; lease grant 3; put a 1 --lease=1", "wait 5"},
	    {"watch a --endpoints=S3; partition S3", "wait 5"},
	    {"lock m &; lock m &", "interrupt r1"},
	};

	for (size_t i = 0; i < sizeof inputs / sizeof *inputs; i++) {
		struct buf stepped = {0}, whole = {0};

		write_last_story(&stepped, inputs[i], "stepping on");
		write_last_story(&whole, inputs[i], "stepping off");
		assert_string_equal(buf_str(&stepped), buf_str(&whole));
		buf_free(&stepped);
		buf_free(&whole);
	}
}

/* Returns the strip at the first stop whose sentence has that text.  It is valid until the next rig_row. */
static const char *strip_beside(struct rig *r, const char *text)
{
	struct buf story = {0};

	while (!strstr(buf_str(&story), text)) {
		assert_true(stop_next(r->p));
		buf_clear(&story);
		write_story(r, &story);
	}
	buf_free(&story);
	return rig_row(r, r->s.l.path);
}

static void the_strip_agrees_with_the_sentence(void **)
{
	static const char *const stops[][2] = {{"could win an election", "►PRE-VOTE 1 of 3◄"},
					       {"votes for itself", "►VOTE 1 of 3◄"},
					       {"has a majority", "►LEADER◄"},
					       {"appends the empty entry", "►EMPTY ENTRY◄"},
					       {"times out", "×FORWARD"}};
	struct rig r;

	open_after(&r, 3, "kill S1");
	struct player_position start = player_at(r.p);

	rig_type(&r, "put a 1");
	player_seek(r.p, start);
	for (size_t i = 0; i < sizeof stops / sizeof *stops; i++)
		assert_contains(strip_beside(&r, stops[i][0]), stops[i][1]);
	rig_close(&r);
}

/* Presses SPACE under `stepping on` until STORY has that text.  Returns the strip, as strip_beside does. */
static const char *strip_under_space(struct rig *r, const char *commands, const char *text)
{
	rig_type(r, "stepping on");
	rig_type(r, commands);
	return strip_beside(r, text);
}

static void a_request_that_times_out_shows_its_own_strip_under_space(void **)
{
	static const char *const cases[][3] = {
	    {"put a 1; partition S1", "put a 2", "×MsgApp"},
	    {"put a 1; kill S1", "put a 2", "×FORWARD"},
	    {"put a 1; partition S1", "del a", "×MsgApp"},
	    {"put a 1; partition S1", "get a --command-timeout=1500ms", "×MAJORITY"},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct rig r;

		open_after(&r, 3, cases[i][0]);
		assert_contains(strip_under_space(&r, cases[i][1], "times out"), cases[i][2]);
		rig_close(&r);
	}
}

static void a_finished_election_keeps_its_last_tick(void **)
{
	struct rig r;

	open_after(&r, 3, "partition S1");
	assert_contains(strip_under_space(&r, "wait 3", "S1 steps down"), "commit√");
	assert_contains(rig_row(&r, r.s.l.path), "ELECTION S2");
	rig_close(&r);
}

static void one_press_does_not_run_a_whole_day(void **)
{
	struct rig r;

	open_after(&r, 3, "stepping on; wait 86400");
	assert_true(stop_next(r.p));
	assert_true(player_is_held(r.p));
	assert_in_range(player_world(r.p)->now_ms, 1000, 3600000);
	rig_close(&r);
}

static void a_list_from_the_watch_cache_is_not_an_empty_response(void **)
{
	static const struct {
		const char *command, *told, *untold;
	} cases[] = {
	    {"kubectl get pods", "API server gets S1's response to its get", "empty response"},
	    {"kubectl get configmaps -A", "API server gets S1's response to its get",
	     "empty response"},
	    {"kubectl get pod nope", "S1 found no such key", "S1's response to its get"},
	    {"get /registry/pods", "S1 found no such key", "S1's response to its get"},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct buf lines = {0};

		walk("kube on --nodes=1", cases[i].command, &lines);
		if (!strstr(buf_str(&lines), cases[i].told) ||
		    strstr(buf_str(&lines), cases[i].untold))
			fail_msg("%s:\n%s", cases[i].command, buf_str(&lines));
		buf_free(&lines);
	}
}

static void a_fault_names_its_members(void **)
{
	static const char *const cases[][2] = {
	    {"kill S1", "S1 crashes."},
	    {"partition S1", "S1 is cut off from S2, S3, S4 and S5."},
	    {"partition S3", "S3 is cut off from S1, S2, S4 and S5."},
	    {"partition S1,S4", "S1 and S4 are cut off from S2, S3 and S5."},
	    {"cut S2 S3", "The link between S2 and S3 is cut."},
	    {"heal", "The links are repaired."},
	    {"drop w1", "Watcher w1 is disconnected."},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct buf text = {0};
		struct rig r;

		open_after(&r, 5, "watch a");
		uint64_t first = player_trace(r.p)->end;

		rig_type(&r, cases[i][0]);
		caption_write_event(&text, player_trace(r.p), first, player_trace(r.p)->end);
		assert_string_equal(buf_str(&text), cases[i][1]);
		buf_free(&text);
		rig_close(&r);
	}
}

/* --- random sessions */

/* Under `stepping on`, SPACE is then pressed until the command has ended. */
static void type_and_finish(struct rig *r, const char *command)
{
	rig_type(r, command);
	while (player_is_held(r->p) && player_world(r->p)->now_ms < 60000)
		stop_next(r->p);
}

/* Appends commands, each after a semicolon. */
static void put_random_commands(struct buf *out, uint64_t seed)
{
	enum { COMMANDS = 10 };
	static const char *const commands[] = {"put a 1",
					       "put b 2 --endpoints=S3",
					       "put a 3 &",
					       "txn then 'put c 5' 'put a 6'",
					       "get a",
					       "get a --rev=4",
					       "get b --endpoints=S2",
					       "del a",
					       "del a z",
					       "compact 5",
					       "watch a",
					       "watch a z --rev=4 --endpoints=S2",
					       "drop w1",
					       "resume w1",
					       "lease grant 2",
					       "put a 4 --lease=1",
					       "lease keep-alive 1 &",
					       "as A lock m --ttl=3 &",
					       "kill S1",
					       "kill S2 --power",
					       "kill S1 --at=commit",
					       "restart S1",
					       "restart S2",
					       "pause-member S3",
					       "resume S3",
					       "partition S1",
					       "cut S2 S3",
					       "heal",
					       "net --delay=120ms",
					       "disk S2 --delay=300ms",
					       "move-leader S3",
					       "wait 1",
					       "wait 3"};
	struct prng prng = {test_seed(seed)};

	for (int i = 0; i < COMMANDS; i++)
		buf_printf(out, "; %s",
			   commands[prng_below(&prng, sizeof commands / sizeof *commands)]);
}

static void assert_is_prose(const regex_t *raw, const char *text)
{
	if (regexec(raw, text, 0, NULL, 0) == 0)
		fail_msg("not a plain sentence: \"%s\"", text);
}

/* Animations and --plain can show any record. */
static void check_captions(const regex_t *raw, const struct trace *t)
{
	for (uint64_t i = t->first; i < t->end; i++) {
		struct buf text = {0};

		if (caption_write(&text, t, i) != CAPTION_NONE)
			assert_is_prose(raw, buf_str(&text));
		buf_free(&text);
	}
}

struct visit {
	struct player_position at;
	struct buf story;
	uint64_t answered_call; /* 0: no client gets a response at this stop */
};

static uint64_t call_answered_now(const struct player *p)
{
	const struct trace *t = player_trace(p);

	for (uint64_t i = t->end;
	     i-- > t->first && trace_get(t, i)->event == player_world(p)->events;)
		if (trace_get(t, i)->kind == TRACE_REPLY)
			return trace_get(t, i)->reply.call;
	return 0;
}

/* Unnamed clients that get equal responses look the same. */
static bool answer_different_calls(const struct visit *a, const struct visit *b)
{
	return a->answered_call && b->answered_call && a->answered_call != b->answered_call;
}

/* The header is left out, because it counts the events. */
static void assert_screen_has_changed(struct rig *r, struct buf *before)
{
	const char *now = strchr(buf_str(&r->picture), '\n');

	if (player_is_inside_step(r->p))
		assert_string_not_equal(now, buf_str(before));
	buf_clear(before);
	buf_puts(before, now);
}

static void assert_is_at(struct rig *r, const struct visit *visit)
{
	struct buf story = {0};

	assert_int_equal(player_at(r->p).input, visit->at.input);
	assert_int_equal(player_at(r->p).event, visit->at.event);
	write_story(r, &story);
	assert_string_equal(buf_str(&story), buf_str(&visit->story));
	buf_free(&story);
}

/* What the checks of all stops share. */
struct checker {
	regex_t raw; /* matches what is no plain sentence */
	struct claim_uses uses;
	const char *session; /* the commands of the free play; NULL in a demo */
	struct trace_facts facts;
	unsigned stops; /* so far */
};

static void checker_init(struct checker *c)
{
	*c = (struct checker){0};
	assert_int_equal(regcomp(&c->raw,
				 "^$|Msg[A-Z]|PreCandidate|Next:|S0|\\(null\\)|"
				 "^(S[1-9]|client) (fault|watch|role|lease|reply|request|event) ",
				 REG_EXTENDED | REG_NOSUB),
			 0);
}

static void check_frame(struct checker *c, const struct rig *r)
{
	struct frame f = {r, player_world(r->p), &c->facts, &c->uses, c->session};

	frame_check_strip(&f);
	frame_check_columns(&f);
	frame_check_watchers(&f);
	frame_check_leases(&f);
	frame_check_store(&f);
	frame_check_table(&f);
}

/* The rig has drawn 80x24.  The other sizes take turns: a narrow one, two columns, and the largest. */
static void check_picture(struct checker *c, struct rig *r)
{
	static const int sizes[][2] = {{200, 55}, {64, 44}, {200, 55}, {120, 40}};
	const int *size = sizes[c->stops++ % (sizeof sizes / sizeof *sizes)];
	struct view small = r->v;

	trace_facts_read(&c->facts, player_trace(r->p));
	check_frame(c, r);
	rig_draw(r, size[0], size[1]);
	check_frame(c, r);
	r->v.held = small.held;
}

/* Goes down to the end, and up again through the same stops. */
static void check_stops(struct checker *c, struct rig *r)
{
	VEC(struct visit) visits = {0};
	struct buf screen = {0};

	while (!player_is_held(r->p) && stop_next(r->p)) {
		struct visit visit = {.at = player_at(r->p),
				      .answered_call = call_answered_now(r->p)};

		write_story(r, &visit.story);
		if (player_is_inside_step(r->p) || !player_is_lesson(r->p))
			assert_is_prose(&c->raw, buf_str(&visit.story));
		if (visit.at.event)
			assert_lacks(buf_str(&visit.story), "is routine");
		if (visits.n && answer_different_calls(&visits.v[visits.n - 1], &visit))
			buf_clear(&screen);
		assert_screen_has_changed(r, &screen);
		if (c->session)
			check_picture(c, r);
		vec_push(&visits, visit);
	}
	for (size_t i = visits.n; i > 0; i--) {
		assert_is_at(r, &visits.v[i - 1]);
		assert_true(stop_previous(r->p));
		buf_free(&visits.v[i - 1].story);
	}
	vec_free(&visits);
	buf_free(&screen);
}

/* The first command is `new`, and the others follow after "; ". */
static void check_session(struct checker *c, const char *commands)
{
	struct player_position start = {0};
	struct rig r;

	rig_open_bare(&r, 3);
	for (const char *rest = commands; *rest; rest += strspn(rest, "; ")) {
		int length = (int)strcspn(rest, ";");

		type_and_finish(&r, text_format("%.*s", length, rest).s);
		start = rest == commands ? player_at(r.p) : start;
		rest += length;
	}
	check_captions(&c->raw, player_trace(r.p));
	player_seek(r.p, start);
	c->session = commands;
	c->facts = (struct trace_facts){.records = player_trace(r.p)->first};
	check_stops(c, &r);
	trace_facts_free(&c->facts);
	c->session = NULL;
	rig_close(&r);
}

/* Each begins with a tombstone, a lease, a watcher and a compaction. */
static void check_random_sessions(struct checker *c, uint64_t first, uint64_t last)
{
	for (uint64_t seed = first; seed <= last; seed++) {
		struct buf commands = {0};

		buf_printf(&commands, "new --etcd=3.6 --members=%d; %s", seed % 5 ? 3 : 5,
			   seed % 4 ? "" : "stepping on; ");
		buf_puts(
		    &commands,
		    "put b 1; del b; lease grant 2; put a 1 --lease=1; watch a --rev=2; compact 3");
		put_random_commands(&commands, seed);
		check_session(c, buf_str(&commands));
		buf_free(&commands);
	}
}

static void check_demos(struct checker *c, int first, int last)
{
	for (int number = first; number <= last; number++) {
		struct rig r;

		rig_open_demo(&r, number);
		check_stops(c, &r);
		rig_close(&r);
	}
}

/* What random sessions seldom reach. */
static const char *const chosen_sessions[] = {
    "new --etcd=3.6; kill S1; stepping on; wait 2",
    "new --etcd=3.6 --members=5; kill S1; wait 2",
    "new --etcd=3.6 --members=5; net S2 S5 --delay=30ms; net --delay=10ms; kill S1; stepping on; "
    "wait 2",
    "new --etcd=3.6 --pre-vote=off --check-quorum=off; timeout S2; stepping on; timeout S3",
    "new --etcd=3.6 --members=5 --pre-vote=off; kill S1; net --delay=900ms; wait 5",
    "new --etcd=3.6 --members=5; lease grant 2; disk S4 S5 --delay=200ms; kill S1; stepping on; "
    "wait 6",
    "new --etcd=3.6; partition S1; put a 1; put b 2 --endpoints=S2; heal; stepping on; wait 1",
    "new --etcd=3.6; put a 1; put a 2; compact 3; net --delay=50ms; watch a --rev=2; wait 1",
    "new --etcd=3.6 --members=1; as A lock m --ttl=2 &; lease grant 5; put a 1 --lease=2; wait 1; "
    "interrupt r1",
    "new --etcd=3.6 --members=5; net S2 S4 --delay=40ms; net S2 S5 --delay=40ms; kill S1; wait 2",
    "new --etcd=3.6; clock S1 --skew=2x; lease grant 20; put a 1 --lease=1; wait 3; wait 8",
    "new --etcd=3.6; move-leader S2; partition S2; stepping on; wait 4",
    "new --etcd=3.6; lease grant 3; put a 1 --lease=1; wait 2; partition S1; stepping on; wait 2",
    "new --etcd=3.6 --members=5; watch a z; lease grant 2; put a 1 --lease=1; put b 2 --lease=1; "
    "stepping on; wait 3",
    "new --etcd=3.6; lease grant 4; lease grant 9; put a 1 --lease=1; put b 1 --lease=1; put c 1 "
    "--lease=1; put d 1 --lease=1; wait 1.5; "
    "lease keep-alive 1 --once; kill S1; wait 2; wait 1; lease revoke 1; lease revoke 2",
    "new --etcd=3.6; set snapshot-count 3; set snapshot-catchup-entries 1; kill S3; put a 1; put a "
    "2; put a 3; put a 4; restart S3; stepping on; wait 1",
    "new --etcd=3.6 --members=1; put a 1; del a; put b 1; put b 2; put b 3; put b 4; put b 5; put "
    "a 2; get a --rev=3; get b --rev=20",
    "new --etcd=3.6 --members=1; put a 1; put a 2; put a 3; put a 4; put a 5; put a 6; put b 1; "
    "put b 2; put a 7; compact 10; get a --rev=2; get a",
    "new --etcd=3.6 --members=1; watch a z; txn then 'put a 1' 'put b 2' 'put c 3'; txn then 'del "
    "a' 'put d 4'; drop w1; del a z; put e 5; resume w1; "
    "drop w1; put a 6; put a 7; compact 7; resume w1; wait 1; watch a --rev=3; wait 1",
    "new --etcd=3.6; put a 1; put a 2; watch a --rev=2 --endpoints=S3; watch b; partition S3; put "
    "a 3; wait 5",
};

static void every_stop_is_told_and_drawn_truly(void **)
{
	struct checker c;

	checker_init(&c);
	for (size_t i = 0; i < sizeof chosen_sessions / sizeof *chosen_sessions; i++)
		check_session(&c, chosen_sessions[i]);
	check_random_sessions(&c, 1, 12);
	check_demos(&c, 1, 1);
	if (test_seed_is_default())
		claims_assert_all_used(&c.uses);
	regfree(&c.raw);
}

static void slow_every_stop_is_told_and_drawn_truly(void **)
{
	struct checker c;

	checker_init(&c);
	check_random_sessions(&c, 13, 120);
	check_demos(&c, 2, 11);
	regfree(&c.raw);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(each_path_is_told_in_order),
	    cmocka_unit_test(a_read_without_a_majority_is_not_confirmed),
	    cmocka_unit_test(a_put_takes_eleven_presses_with_or_without_stepping),
	    cmocka_unit_test(stepping_does_not_change_how_a_command_is_summed_up),
	    cmocka_unit_test(the_strip_agrees_with_the_sentence),
	    cmocka_unit_test(a_request_that_times_out_shows_its_own_strip_under_space),
	    cmocka_unit_test(a_finished_election_keeps_its_last_tick),
	    cmocka_unit_test(one_press_does_not_run_a_whole_day),
	    cmocka_unit_test(a_list_from_the_watch_cache_is_not_an_empty_response),
	    cmocka_unit_test(a_fault_names_its_members),
	    cmocka_unit_test(every_stop_is_told_and_drawn_truly),
	    cmocka_unit_test(slow_every_stop_is_told_and_drawn_truly),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

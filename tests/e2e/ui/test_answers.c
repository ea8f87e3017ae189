/* What the panes say about a selection, and about the commands of several clients. */
#include "support.h"

#include <string.h>

#include "base/split.h"

#define RESTORE                                                                                    \
	"kill S1 S2 S3 --power;disk S1 S2 S3 --wipe;etcdutl snapshot restore b.db --name=S1 "      \
	"--initial-cluster=S1=http://127.0.0.1:12380 "                                             \
	"--initial-advertise-peer-urls=http://127.0.0.1:12380;start S1;wait 2;"

/* Types the commands, which semicolons separate. */
static void play(struct rig *r, const char *commands)
{
	struct buf line = {0};

	rig_open_bare(r, 3);
	for (struct bytes rest = bytes_of(commands), one; bytes_split(&rest, ';', &one);) {
		buf_clear(&line);
		buf_put_bytes(&line, one);
		rig_type(r, buf_str(&line));
	}
	buf_free(&line);
	rig_draw(r, 100, 30);
}

static void choose(struct rig *r, const char *thing)
{
	selection_keep(&r->v.selected, selection_parse(bytes_of(thing)));
	rig_draw(r, r->c.columns, r->c.rows);
	assert_int_not_equal(r->s.selection.kind, SELECT_NONE);
}

static void expect(const struct rig *r, const char *text, bool is_shown)
{
	if (rig_shows(r, text) != is_shown)
		fail_msg("\"%s\" is %s:\n%s", text, is_shown ? "missing" : "shown", r->picture.p);
}

static bool is_marked(const struct rig *r, const char *name)
{
	return rig_shows_styled(r, name, STYLE_ACCENT_TEXT);
}

static void the_timeline_is_of_the_selection(void **)
{
	static const char *const things[] = {"key a", "entry 3", "watcher w1", "lease 1"};
	struct rig r;

	play(&r, "lease grant 60;watch a;put a 1 --lease=1;put b 1;get b");
	rig_draw(&r, 120, 40);
	expect(&r, "─ get ─", true);
	for (size_t i = 0; i < sizeof things / sizeof *things; i++) {
		choose(&r, things[i]);
		expect(&r, "MsgApp 3", true);
		expect(&r, "w1 PUT ─", true);
		expect(&r, "MsgApp 4", false);
		expect(&r, "─ get ─", false);
	}
	rig_close(&r);
}

static void a_selection_older_than_the_trace_has_no_timeline(void **)
{
	struct rig r;

	play(&r, "put a 1");
	for (int i = 0; i < 70; i++)
		rig_type(&r, "put b 1");
	choose(&r, "key a");
	expect(&r, "> put a 1", true);
	expect(&r, "MsgApp", false);
	rig_close(&r);
}

static void a_selection_leaves_the_panes_in_place(void **)
{
	struct rig r;

	play(&r, "watch a;watch b;watch c;lease grant 9;lease grant 9;lease grant 9;lease grant 9;"
		 "put a 1;put b 1;put c 1;put d 1;put e 1;put f 1;put g 1;put h 1;put a 2");
	rig_draw(&r, 200, 55);
	int store = r.s.l.title[PANE_STORE];

	choose(&r, "key b");
	assert_int_equal(r.s.l.title[PANE_STORE], store);
	rig_close(&r);
}

static void a_compacted_entry_keeps_its_event(void **)
{
	struct rig r;

	play(&r, "watch a;watch b;put a 1;put a 2;compact 3");
	choose(&r, "entry 2");
	expect(&r, "►WATCH◄", true);
	expect(&r, "w1 got the event", true);
	assert_true(is_marked(&r, "w1 a"));
	assert_false(is_marked(&r, "w2 b"));
	rig_close(&r);
}

static void a_restore_does_not_pass_the_past_to_new_entries(void **)
{
	struct rig r;

	play(&r,
	     "lease grant 100;lease grant 5;put a 1 --lease=2;wait 6;snapshot save b.db;" RESTORE
	     "put x 1");
	choose(&r, "lease 2");
	expect(&r, "It expired at 5 s", true);
	expect(&r, "deleted 1 key", false);
	expect(&r, "> put x 1", false);
	rig_close(&r);
	play(&r, "put a 1;watch a;snapshot save b.db;put a 2;" RESTORE "put a 3");
	choose(&r, "key a");
	expect(&r, "> put a 3", true);
	expect(&r, "w1 got the event", false);
	rig_close(&r);
}

static void a_detached_key_counts_as_attached_once(void **)
{
	struct rig r;

	play(&r, "lease grant 5;put a 1 --lease=1;put a 2;wait 6");
	expect(&r, "attach√", true);
	rig_close(&r);
	play(&r, "lease grant 5;put a 1;wait 6");
	expect(&r, "attach  ", true);
	rig_close(&r);
}

static void a_late_reply_names_its_client(void **)
{
	struct rig r;

	play(&r, "as A lock m &;as B lock m &;interrupt r1");
	expect(&r, " B: m/2", true);
	choose(&r, "key m/1");
	expect(&r, "Leaving aside a lock's waiters", true);
	rig_close(&r);
	play(&r, "as A elect m x &;as B elect m y &;del m/1");
	expect(&r, " B: m/2", true);
	expect(&r, " B: y", false);
	rig_close(&r);
}

static void a_new_entry_has_accented_brackets(void **)
{
	struct rig r;

	play(&r, "put a 1;put b 1");
	const struct log_columns *log = &r.s.l.log;
	int y = r.s.l.part[PART_LOGS].y, x = r.s.l.origin[PANE_MEMBERS];

	assert_int_equal(log->index[2], 3);
	assert_int_equal(canvas_at(&r.c, x + log->x[2], y)->style, STYLE_ACCENT);
	assert_int_equal(canvas_at(&r.c, x + log->x[2] + 1, y)->style, STYLE_TERM1);
	assert_int_equal(canvas_at(&r.c, x + log->x[1], y)->style, STYLE_TERM1);
	rig_close(&r);
}

static void an_election_after_a_lost_quorum_has_its_pre_vote(void **)
{
	struct rig r;

	play(&r, "kill S2 S3;put a 1;restart S2;wait 3");
	expect(&r, "timeout√  pre-vote√  vote√", true);
	rig_close(&r);
	play(&r, "set pre-vote off;kill S1;wait 3");
	expect(&r, "timeout√  pre-vote  vote√", true);
	rig_close(&r);
	play(&r, "set pre-vote off;kill S2 S3;wait 5;restart S2;wait 3");
	expect(&r, "timeout√  pre-vote  vote√", true);
	rig_close(&r);
}

static void the_menu_of_a_renewed_lease_ends_its_client(void **)
{
	struct rig r;

	play(&r, "lease grant 60;as A lock m &");
	r.v.menu_line = 1;
	choose(&r, "lease 2");
	expect(&r, "interrupt r2", true);
	expect(&r, "kill r2", true);
	expect(&r, "let its time pass", false);
	choose(&r, "lease 1");
	expect(&r, "interrupt", false);
	expect(&r, "wait 61", true);
	rig_close(&r);
}

static void a_lock_marks_the_key_that_it_wrote(void **)
{
	struct rig r;

	play(&r, "as A lock m &;as B lock m &");
	expect(&r, "►WAIT FOR OLDER KEYS◄", true);
	assert_true(is_marked(&r, "m/2 {"));
	assert_false(is_marked(&r, "m/1 {"));
	rig_type(&r, "interrupt r1");
	rig_draw(&r, 100, 30);
	expect(&r, "WRITE  client√", true);
	expect(&r, "B holds m", true);
	assert_true(is_marked(&r, "lease 2"));
	rig_close(&r);
}

static void a_plain_lock_is_shown_as_typed(void **)
{
	struct rig r;

	play(&r, "lock m &");
	expect(&r, "&: m/1", false);
	rig_type(&r, "lock m --ttl=9 &");
	rig_type(&r, "interrupt r1");
	rig_draw(&r, 100, 30);
	expect(&r, "  lock m --ttl=9 &: m/2", true);
	choose(&r, "key m/1");
	expect(&r, "> interrupt r1", true);
	rig_close(&r);
}

static void a_timeline_follows_its_write_over_several_steps(void **)
{
	static const char *const sessions[] = {
	    "kill S2 S3;put a 1 &;restart S2;wait 1;get b",
	    "set stepping on;put a 1;step 2;step 2;step 2;step 10;set stepping off;get b"};
	struct rig r;

	for (size_t i = 0; i < sizeof sessions / sizeof *sessions; i++) {
		play(&r, sessions[i]);
		rig_draw(&r, 200, 55);
		choose(&r, "key a");
		expect(&r, "─ put ─", true);
		expect(&r, "─ OK ─", true);
		expect(&r, "─ get ─", false);
		rig_close(&r);
	}
}

static void waiting_commands_name_their_clients(void **)
{
	struct rig r;

	play(&r, "kill S2 S3;as al put a 1 &;as bob put a 1 &");
	expect(&r, "as al put a 1 &: waiting", true);
	rig_close(&r);
}

static void a_watcher_shows_its_replay(void **)
{
	struct rig r;

	play(&r, "watch k;drop w1;put k 1;get y;resume w1;get z");
	rig_draw(&r, 120, 40);
	choose(&r, "watcher w1");
	expect(&r, "> resume w1", true);
	expect(&r, "w1 PUT ─", true);
	rig_close(&r);
}

static void a_partition_is_one_row_of_the_timeline(void **)
{
	struct rig r;
	int rows = 0;

	play(&r, "partition S1");
	struct rect timeline = r.s.l.part[PART_SEQUENCE];

	for (int y = timeline.y; y < timeline.y + timeline.h; y++)
		rows += strstr(rig_row(&r, y), "partition") != NULL;
	assert_int_equal(rows, 1);
	rig_close(&r);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_timeline_is_of_the_selection),
	    cmocka_unit_test(a_selection_older_than_the_trace_has_no_timeline),
	    cmocka_unit_test(a_selection_leaves_the_panes_in_place),
	    cmocka_unit_test(a_compacted_entry_keeps_its_event),
	    cmocka_unit_test(a_restore_does_not_pass_the_past_to_new_entries),
	    cmocka_unit_test(a_detached_key_counts_as_attached_once),
	    cmocka_unit_test(a_late_reply_names_its_client),
	    cmocka_unit_test(a_new_entry_has_accented_brackets),
	    cmocka_unit_test(an_election_after_a_lost_quorum_has_its_pre_vote),
	    cmocka_unit_test(the_menu_of_a_renewed_lease_ends_its_client),
	    cmocka_unit_test(a_lock_marks_the_key_that_it_wrote),
	    cmocka_unit_test(a_plain_lock_is_shown_as_typed),
	    cmocka_unit_test(a_timeline_follows_its_write_over_several_steps),
	    cmocka_unit_test(waiting_commands_name_their_clients),
	    cmocka_unit_test(a_watcher_shows_its_replay),
	    cmocka_unit_test(a_partition_is_one_row_of_the_timeline),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

/* The screen as text, at all sizes, and whole pictures where they say more than words do. */
#include "support.h"

#include "session/player/whatif.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "tui/screen/keys.h"

static const int sizes[][2] = {{60, 20}, {80, 24}, {100, 30}, {120, 40}, {160, 50}, {200, 60}};

/* Every member is shown with its role, and no row is too long. */
static void check_picture(struct rig *r, int columns, int rows)
{
	const struct world *w = player_world(r->p);
	char text[64];

	rig_draw(r, columns, rows);
	if (player_whatif(r->p))
		assert_true(rig_shows(r, "WHAT IF"));
	for (unsigned i = 1; i <= w->nmembers && !player_whatif(r->p); i++) {
		const char *role = role_word(member_role(world_member(w, i)));
		char tight[64];
		snprintf(text, sizeof text, "S%u %s", i, role);
		snprintf(tight, sizeof tight, "S%u %.4s.", i, role);
		if (!rig_shows(r, text) && !rig_shows(r, tight))
			fail_msg("no %s at %dx%d:\n%s", text, columns, rows, buf_str(&r->picture));
	}
	const char *keys = rig_row(r, rows - 1);
	assert_non_null(strstr(keys, "? help"));
	assert_non_null(strstr(keys, player_whatif(r->p) ? "ESC close" : "q quit"));
	for (int y = 0; y < rows; y++)
		assert_true(text_columns(bytes_of(rig_row(r, y))) <= columns);
}

static void every_step_at_every_size(void **)
{
	for (int demo = 1; demo <= 8; demo++) {
		struct rig r;
		rig_open_demo(&r, demo);
		do
			for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
				check_picture(&r, sizes[i][0], sizes[i][1]);
				if (player_next_question(r.p)[0] && sizes[i][0] >= 80)
					assert_true(rig_shows(&r, r.s.l.framed || player_whatif(r.p)
								      ? "\n│ ? "
								      : "\n ? "));
			}
		while (player_step(r.p));
		rig_close(&r);
	}
}

/* The row of the path at the end of a step. */
static const char *path_row(struct rig *r, size_t step, int columns, int rows)
{
	player_goto(r->p, step, 0);
	rig_draw(r, columns, rows);
	return rig_row(r, 1);
}

/* One stage stands out; names that have capitals keep them; what failed is the only
 * mark. */
static void the_path_says_where(void **)
{
	struct rig r;
	const char *row;

	rig_open_demo(&r, 1);
	assert_non_null(strstr(path_row(&r, 4, 80, 24), " ►MsgApp◄ "));
	assert_non_null(strstr(path_row(&r, 5, 80, 24), " ►ACK◄ "));
	assert_non_null(strstr(path_row(&r, 6, 80, 24), " ack√ ►COMMIT◄ apply "));
	for (size_t step = 1; step <= 9; step++) /* the present stage is never cut off */
		assert_non_null(strstr(path_row(&r, step, 60, 20), "◄"));
	assert_non_null(strstr(path_row(&r, 10, 60, 20), " watch√")); /* only followers act */
	rig_close(&r);
	rig_open_demo(&r, 3);
	row = path_row(&r, 8, 80, 24);
	assert_non_null(strstr(row, "majority√  ×COMPACTED  keyIndex"));
	assert_null(strstr(row, "►"));
	rig_close(&r);
	rig_open_bare(&r, 3);
	rig_type(&r, "put a 1");
	rig_draw(&r, 80, 24);
	assert_non_null(strstr(rig_row(&r, 1), "apply√ ►REPLY◄ watch"));
	rig_close(&r);
}

/* What happened, and what is asked before the next step; the answer takes the narration's place
 * where there is no room for both, and nothing is cut without a sign. */
static void the_story_asks_first(void **)
{
	struct rig r;

	rig_open_demo(&r, 1);
	player_goto(r.p, 6, 0);
	rig_draw(&r, 80, 24);
	assert_contains(buf_str(&r.picture), "\n S1 need not wait: S1 and S2 have the entry");
	assert_contains(buf_str(&r.picture), "\n ? ");
	assert_contains(buf_str(&r.picture), player_next_question(r.p));
	assert_lacks(buf_str(&r.picture), player_question(r.p));
	r.v.reveal = true;
	rig_draw(&r, 80, 24);
	assert_contains(buf_str(&r.picture), player_next_question(r.p));
	assert_contains(buf_str(&r.picture), "\n = Not yet. S1 must first apply the entry");
	r.v.reveal = false;
	rig_draw(&r, 40, 10);
	assert_contains(buf_str(&r.picture), "… more (5 z)");
	buf_puts(&r.v.notice, "Theme light.");
	rig_draw(&r, 80, 24);
	assert_contains(rig_row(&r, 22), "! Theme light.");
	rig_close(&r);
}

static void a_notice_uses_the_free_part_of_the_prompt(void **)
{
	struct rig r;

	rig_open(&r, 3);
	rig_type(&r, "put a 1");
	buf_puts(&r.v.notice, "Nothing to interrupt. Ctrl-D quits, ESC leaves the prompt.");
	r.v.typing = true;
	r.v.prompt_text = "get a";
	rig_draw(&r, 80, 24);
	assert_contains(rig_row(&r, 22), "! Nothing to interrupt.");
	r.v.prompt_text = "get a --consistency=s";
	rig_draw(&r, 80, 24);
	assert_contains(rig_row(&r, 21), "! Nothing to interrupt.");
	assert_contains(rig_row(&r, 22), r.v.prompt_text);
	rig_close(&r);
}

/* A lease that the step grants is there, however small the pane is; the client is the one who
 * asked. */
static void new_leases_are_seen(void **)
{
	struct rig r;

	rig_open_demo(&r, 6);
	player_goto(r.p, 3, 0);
	for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
		rig_draw(&r, sizes[i][0], sizes[i][1]);
		assert_true(rig_shows(&r, "lease 2 "));
		assert_true(rig_shows(&r, "►GRANT◄"));
		assert_true(rig_shows(&r, "CLIENT node-b"));
	}
	rig_close(&r);
}

/* The entry that the repair throws away can be seen in its step. */
static void what_went_is_seen(void **)
{
	struct rig r;

	rig_open_demo(&r, 8);
	player_goto(r.p, 10, 0);
	for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
		rig_draw(&r, sizes[i][0], sizes[i][1]);
		assert_true(rig_shows(&r, "× drops 3"));
	}
	rig_close(&r);
}

/* Any size draws without a word written outside, and help and quit stay from 40 columns on. */
static void any_size(void **)
{
	struct rig r;

	rig_open_demo(&r, 8);
	player_goto(r.p, 9, 0);
	for (int columns = 1; columns <= 130; columns += columns < 50 ? 1 : 7)
		for (int rows = 1; rows <= 45; rows++) {
			rig_draw(&r, columns, rows);
			if (columns >= 40 && rows >= 4) {
				assert_non_null(strstr(rig_row(&r, rows - 1), "? help"));
				assert_non_null(strstr(rig_row(&r, rows - 1), "q quit"));
			}
			for (int pane = 0; pane < PANE_COUNT && rows % 5 == 0; pane++) {
				r.v.focus = (enum pane_number)pane;
				r.v.zoom = pane != PANE_STAGE && columns & 1;
				rig_draw(&r, columns, rows);
			}
			r.v.focus = PANE_STAGE, r.v.zoom = false;
		}
	rig_close(&r);
}

static void nine_members_on_a_small_screen(void **)
{
	struct rig r;

	rig_open(&r, 9);
	rig_type(&r, "put /a 1");
	rig_draw(&r, 80, 24);
	assert_true(rig_shows(&r, "S9 follower"));
	assert_true(rig_shows(&r, "header.revision 2 ─"));
	rig_close(&r);
}

static void numbers_of_the_client(void **)
{
	struct rig r;

	rig_open(&r, 3);
	rig_type(&r, "put /registry/pods/default/web-1 v1");
	rig_draw(&r, 80, 24);
	assert_true(rig_shows(&r, "─ CLIENT etcdctl asks S1 ─"));
	assert_true(rig_shows(&r, "─ header.revision 2 ─\n"));
	assert_true(rig_shows(&r, " > put /registry/pods/default/web-1 v1\n   OK\n"));
	assert_true(rig_shows(&r, "[PUT    ]")); /* the watcher has been told */
	rig_type(&r, "lease grant 60");		 /* the index moves, the revision does not */
	rig_draw(&r, 80, 24);
	assert_true(rig_shows(&r, "[2 put  ] [3 grant]"));
	assert_true(rig_shows(&r, "60 of 60 s"));
	rig_type(&r, "get /registry/pods/default/web-1 --rev=9");
	rig_draw(&r, 80, 24);
	assert_true(rig_shows(&r, "exit 1"));
	assert_true(
	    rig_shows(&r, "   Error: etcdserver: mvcc: required revision is a future revision"));
	assert_true(
	    rig_shows(&r, "\n ! The store is at revision 2; revision 9 does not exist yet."));
	rig_close(&r);
}

/* Committed cells are filled in the colour of their term, others white. */
static void cells_of_the_log(void **)
{
	struct rig r;

	rig_open_demo(&r, 1);
	player_goto(r.p, 6, 0);
	rig_draw(&r, 80, 24);
	assert_string_equal(
	    rig_row(&r, 1),
	    " WRITE client√ append√ WAL fsync√ MsgApp√ ack√ ►COMMIT◄ apply reply watch");
	assert_true(rig_shows(&r, " [1 empty] [2 put  ]\n"));
	assert_true(rig_shows(&r, " [1 empty] (2 put  )\n"));
	assert_int_equal(canvas_at(&r.c, 40, 11)->style, STYLE_TERM1);
	assert_int_equal(canvas_at(&r.c, 40, 12)->style, STYLE_UNCOMMITTED);
	assert_int_equal(canvas_at(&r.c, 24, 6)->style, STYLE_LEADER);
	assert_int_equal(canvas_at(&r.c, 42, 6)->style, STYLE_FOLLOWER);
	player_goto(r.p, 2, 0); /* appended, not yet on disk */
	rig_draw(&r, 80, 24);
	assert_true(rig_shows(&r, " [1 empty] (2~put  )"));
	assert_int_equal(canvas_at(&r.c, 40, 11)->style, STYLE_UNSYNCED);
	rig_close(&r);
}

static void an_old_cell_keeps_the_colour_of_its_term(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, "put a 1; move-leader S2; put a 2");
	rig_draw(&r, 80, 24);
	assert_true(rig_shows_styled(&r, "2 a=1", STYLE_TERM1));
	assert_false(rig_shows_styled(&r, "2 a=1", STYLE_TERM2));
	assert_true(rig_shows_styled(&r, "4 a=2", STYLE_TERM2));
	rig_close(&r);
}

/* After the last colour, the palette begins again. */
static void a_cell_has_the_colour_of_its_term_in_every_term(void **)
{
	static const enum style styles[] = {STYLE_TERM1, STYLE_TERM2, STYLE_TERM3,
					    STYLE_TERM4, STYLE_TERM5, STYLE_TERM6,
					    STYLE_TERM7, STYLE_TERM8, STYLE_TERM1};
	char cell[32];
	struct rig r;

	rig_open_bare(&r, 3);
	for (size_t term = 1; term <= sizeof styles / sizeof *styles; term++) {
		rig_type(&r, "put a 1");
		rig_draw(&r, 100, 30);
		snprintf(cell, sizeof cell, "%zu a=1",
			 2 * term); /* after the leader's empty entry */
		if (!rig_shows_styled(&r, cell, styles[term - 1]))
			fail_msg("\"%s\" lacks the colour of term %zu", cell, term);
		rig_type(&r, term % 2 ? "move-leader S2" : "move-leader S1 --endpoints=S2");
	}
	rig_close(&r);
}

static void a_watched_range_is_drawn_differently_from_a_prefix(void **)
{
	static const struct {
		const char *command, *label;
	} cases[] = {{"watch a --prefix", "w1 a*"},
		     {"watch a c", "w1 [a, c)"},
		     {"watch a bb", "w1 [a, bb)"},
		     {"watch aa bb", "w1 [aa, bb)"}};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct rig r;

		rig_open_bare(&r, 3);
		rig_type(&r, cases[i].command);
		assert_contains(rig_draw(&r, 100, 30), cases[i].label);
		rig_close(&r);
	}
}

/* The put takes one round trip between the leader and a follower. */
static void the_title_of_client_has_the_duration(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, "wait 2; net --delay=20ms; put a 1");
	rig_draw(&r, 80, 24);
	assert_contains(rig_row(&r, r.s.l.title[PANE_CLIENT]), "after 40 ms");
	rig_close(&r);
}

static void there_and_back(void **)
{
	for (int demo = 1; demo <= 8; demo += 7) {
		struct rig r;
		struct buf seen[40] = {{0}};
		size_t n = 0;
		rig_open_demo(&r, demo);
		do
			buf_puts(&seen[n++], rig_draw(&r, 120, 40));
		while (player_step(r.p));
		for (size_t i = n; i-- > 0; player_back(r.p))
			if (player_step_number(r.p) == i)
				assert_string_equal(rig_draw(&r, 120, 40), buf_str(&seen[i]));
		for (size_t i = 0; i < n; i++)
			buf_free(&seen[i]);
		rig_close(&r);
	}
}

static void values_cannot_act(void **)
{
	struct rig r;

	rig_open(&r, 3);
	rig_type(&r, "put /registry/pods/x \"a\\x1b[31mb\\xe2\\x80\\xaec\"");
	rig_draw(&r, 120, 40);
	for (size_t i = 0; i < r.picture.n; i++)
		assert_true((unsigned char)r.picture.p[i] >= 0x20 || r.picture.p[i] == '\n');
	assert_true(rig_shows(&r, "a\\x1b[31mb\\u202ec"));
	rig_close(&r);
}

static void ascii_is_ascii(void **)
{
	struct rig r;

	rig_open_demo(&r, 8);
	r.c.ascii = true;
	do
		for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
			rig_draw(&r, sizes[i][0], sizes[i][1]);
			for (size_t k = 0; k < r.picture.n; k++)
				assert_in_range((unsigned char)r.picture.p[k], '\n', 0x7e);
		}
	while (player_step(r.p));
	rig_close(&r);
}

static void named_pictures(void **)
{
	static const char *const names[] = {"screen", "client", "members", "watch",
					    "leases", "store",	"story",   "trace",
					    "path",   "disk",	"S1",	   "S3"};
	struct rig r;

	rig_open(&r, 3);
	rig_type(&r, "put /a 1");
	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		buf_clear(&r.picture);
		assert_true(screen_picture(r.p, names[i], 0, 0, &r.picture));
		assert_true(r.picture.n > 0);
	}
	assert_false(screen_picture(r.p, "S4", 0, 0, &r.picture));
	assert_false(screen_picture(r.p, "nothing", 0, 0, &r.picture));
	assert_false(screen_picture(r.p, "stage", 0, 0, &r.picture));
	rig_close(&r);
}

/* Each key that the help names is bound, and each key of the stage has a command. */
static void keys_have_commands(void **)
{
	static const uint32_t stage[] = {
	    ' ',    K_RIGHT,	'l',  K_ENTER, K_PAGE_DOWN, K_LEFT, 'h',  K_BACKSPACE, K_PAGE_UP,
	    K_DOWN, 'j',	K_UP, 'k',     ']',	    '[',    'g',  K_HOME,      K_END,
	    'G',    'a',	K_F5, '+',     '-',	    'd',    K_F2, 'r',	       ':',
	    K_TAB,  K_BACK_TAB, '1',  '2',     '3',	    '4',    '5',  '6',	       '0',
	    K_ESC,  'z',	'/',  'n',     'N',	    'f',    'm',  't',	       'x',
	    'B',    'L',	'T',  'M',     '.',	    '?',    K_F1, 'q',	       K_F10,
	    3,	    12,		26};

	for (size_t i = 0; i < sizeof stage / sizeof *stage; i++)
		assert_non_null(key_command(stage[i], ON_STAGE));
	for (size_t i = 0; i < key_count(); i++)
		if (key_table[i].key[0])
			assert_non_null(key_table[i].command);
	assert_string_equal(key_command(K_UP, IN_PANE), "scroll up");
	assert_string_equal(key_command(K_UP, ON_STAGE), "previous event");
	assert_string_equal(key_command(' ', IN_PANE), "next");
	assert_null(key_command('x', WHILE_TYPING));
	assert_string_equal(key_command(K_PAGE_DOWN, WHILE_TYPING), "next step");
}

static void errors_are_explained_without_covering_a_pane(void **)
{
	struct rig r;

	rig_open(&r, 3);
	rig_type(&r, "put /a 1");
	rig_type(&r, "get /a --rev=9");
	for (size_t i = 1; i < sizeof sizes / sizeof *sizes; i++) {
		rig_draw(&r, sizes[i][0], sizes[i][1]);
		assert_non_null(strstr(rig_row(&r, r.s.l.body[PANE_STORY].y + r.s.l.two_columns),
				       " ! The store is at revision 2; revision 9"));
		assert_true(rig_shows(&r, "/a {2}"));
	}
	rig_close(&r);
}

/* A reply longer than its pane, without any error: nothing is explained. */
static void long_replies_need_no_reason(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	for (int i = 1; i <= 9; i++) {
		char line[32];
		snprintf(line, sizeof line, "put k%d v%d", i, i);
		rig_type(&r, line);
	}
	rig_type(&r, "get k --prefix");
	for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
		rig_draw(&r, sizes[i][0], sizes[i][1]);
		assert_false(rig_shows(&r, "\n !"));
		assert_true(rig_shows(&r, "   k1\n") || rig_shows(&r, "   k1 "));
	}
	rig_close(&r);
}

static void a_small_screen_tells_the_story(void **)
{
	struct rig r;

	rig_open_demo(&r, 1);
	player_goto(r.p, 4, 0);
	rig_draw(&r, 60, 24);
	assert_false(rig_shows(&r, "(5 z)"));
	assert_true(rig_shows(&r, "\n w1 "));
	assert_true(rig_shows(&r, "rev 1"));
	rig_close(&r);
	rig_open_demo(&r, 11);
	player_goto(r.p, 4, 0);
	rig_draw(&r, 80, 24);
	assert_true(rig_shows(&r, "revision 12"));
	rig_close(&r);
}

/* A response is joined into one row; one that is still too long says so. */
static void long_responses_are_joined_or_cut(void **)
{
	struct rig r;

	rig_open(&r, 3);
	rig_type(&r, "put /a 1");
	rig_type(&r, "put /b 2");
	rig_type(&r, "put /c 3");
	rig_type(&r, "get / --prefix");
	rig_draw(&r, 80, 24);
	assert_true(rig_shows(&r, "   /a  1  /b  2  /c  3\n"));
	rig_type(&r, "get / --prefix -w fields");
	rig_draw(&r, 80, 24);
	assert_true(rig_shows(&r, " more (1 z)\n"));
	r.v.typing = true;
	rig_draw(&r, 80, 24);
	assert_true(rig_shows(&r, " more (ESC 1 z)\n"));
	rig_close(&r);
}

/* In free play the story says who went down and who leads now. */
static void free_play_is_told(void **)
{
	struct rig r;

	rig_open(&r, 3);
	rig_type(&r, "kill --at=fsync S2");
	rig_draw(&r, 80, 24);
	assert_true(rig_shows(&r, " dies at fsync"));
	rig_draw(&r, 120, 40);
	assert_true(rig_shows(&r, " dies at fsync "));
	rig_type(&r, "kill --at=append S3");
	rig_draw(&r, 80, 24);
	assert_true(rig_shows(&r, " dies at append"));
	assert_false(rig_shows(&r, "went down"));
	rig_type(&r, "put /a 1");
	rig_draw(&r, 80, 24);
	assert_true(rig_shows(&r, "(S2 down, S3 down)"));
	assert_false(rig_shows(&r, "dies"));
	rig_close(&r);
	rig_open(&r, 3);
	rig_type(&r, "move-leader S3");
	rig_draw(&r, 80, 24);
	assert_true(rig_shows(&r, "S3 became the leader in term 2."));
	rig_type(&r, "put /a 1");
	rig_draw(&r, 80, 24);
	assert_false(rig_shows(&r, "became the leader"));
	rig_close(&r);
}

static void wrapped_help_is_not_wrapped_again(void **)
{
	struct rig r;

	rig_open(&r, 3);
	r.v.overlay = OVERLAY_TEXT;
	buf_printf(&r.v.over_text, "%075d end\n", 0);
	rig_draw(&r, 80, 24);
	assert_true(rig_shows(&r, "0 end"));
	rig_close(&r);
}

static void help_fits(void **)
{
	struct rig r;

	rig_open(&r, 3);
	r.v.overlay = OVERLAY_HELP;
	for (int page = 0; page < 2; page++) {
		r.v.over.top = (size_t)page + 1; /* after the legend */
		rig_draw(&r, 80, 24);
		for (size_t i = 0; i < key_count();
		     i++) { /* label, blank, and the whole of the help */
			char text[128];
			const struct binding *b = &key_table[i];
			if (b->page != page + 1 || !b->help)
				continue;
			if (!rig_shows(&r, b->help))
				fail_msg("no %s:\n%s", b->help, buf_str(&r.picture));
			snprintf(text, sizeof text, "%s ", b->label);
			assert_true(rig_shows(&r, text));
		}
	}
	rig_close(&r);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_notice_uses_the_free_part_of_the_prompt),
	    cmocka_unit_test(every_step_at_every_size),
	    cmocka_unit_test(the_path_says_where),

	    cmocka_unit_test(what_went_is_seen),
	    cmocka_unit_test(the_story_asks_first),
	    cmocka_unit_test(new_leases_are_seen),
	    cmocka_unit_test(any_size),
	    cmocka_unit_test(nine_members_on_a_small_screen),
	    cmocka_unit_test(numbers_of_the_client),
	    cmocka_unit_test(cells_of_the_log),
	    cmocka_unit_test(an_old_cell_keeps_the_colour_of_its_term),
	    cmocka_unit_test(a_cell_has_the_colour_of_its_term_in_every_term),
	    cmocka_unit_test(a_watched_range_is_drawn_differently_from_a_prefix),
	    cmocka_unit_test(the_title_of_client_has_the_duration),
	    cmocka_unit_test(there_and_back),
	    cmocka_unit_test(values_cannot_act),
	    cmocka_unit_test(ascii_is_ascii),
	    cmocka_unit_test(named_pictures),
	    cmocka_unit_test(keys_have_commands),
	    cmocka_unit_test(errors_are_explained_without_covering_a_pane),
	    cmocka_unit_test(long_replies_need_no_reason),
	    cmocka_unit_test(a_small_screen_tells_the_story),
	    cmocka_unit_test(long_responses_are_joined_or_cut),
	    cmocka_unit_test(free_play_is_told),
	    cmocka_unit_test(help_fits),
	    cmocka_unit_test(wrapped_help_is_not_wrapped_again),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

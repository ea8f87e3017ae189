/* The legend explains the marks, and states that differ look different. */
#include "support.h"

#include "session/player/whatif.h"
#include "tui/canvas/color.h"
#include "tui/canvas/theme.h"
#include "tui/panes/story/commentary.h"

static void play(struct rig *r, const char *const *commands)
{
	rig_open_bare(r, 3);
	for (; *commands; commands++) {
		rig_type(r, *commands);
		rig_draw(r, 80, 24);
	}
}

/* The row of the pane's body that has the text. */
static const char *row_with(const struct rig *r, enum pane_number pane, const char *text)
{
	struct rect body = r->s.l.body[pane];

	for (int y = body.y; y < body.y + body.h; y++)
		if (strstr(rig_row(r, y), text))
			return rig_row(r, y);
	fail_msg("no \"%s\" in\n%s", text, buf_str(&r->picture));
	return "";
}

/* Frames, and the eighths of a gauge. */
static bool needs_no_legend(uint32_t code)
{
	enum { EIGHTHS_FIRST = 0x2581, EIGHTHS_LAST = 0x258f };
	static const uint32_t frame[] = {0x2502, 0x251c, 0x2524, 0x253c, 0x256b, 0x256d,
					 0x256e, 0x256f, 0x2570, 0x2514, 0x2518};

	for (size_t i = 0; i < sizeof frame / sizeof *frame; i++)
		if (code == frame[i])
			return true;
	return code < 0x80 || (code >= EIGHTHS_FIRST && code <= EIGHTHS_LAST);
}

static bool has_code(const struct canvas *c, uint32_t code)
{
	for (int y = 0; y < c->rows; y++)
		for (int x = 0; x < c->columns; x++)
			if (canvas_at(c, x, y)->code == code)
				return true;
	return false;
}

static void expect_legend_explains(const struct rig *help, const struct rig *r)
{
	for (int y = 1; y < r->s.l.title[PANE_STORY]; y++)
		for (int x = 0; x < r->c.columns; x++) {
			uint32_t code = canvas_at(&r->c, x, y)->code;

			if (!needs_no_legend(code) && !has_code(&help->c, code))
				fail_msg("the legend lacks U+%04X of\n%s", code, rig_row(r, y));
		}
}

static void the_first_page_of_help_has_each_symbol_of_the_first_demos(void **)
{
	struct rig help, r;

	rig_open_bare(&help, 3);
	help.v.overlay = OVERLAY_HELP;
	rig_draw(&help, 80, 24);
	for (int i = 0; i < legend_count; i++)
		assert_true(rig_shows(&help, legend[i].text));
	for (int demo = 1; demo <= 8; demo++) {
		rig_open_demo(&r, demo);
		while (player_step(r.p)) {
			rig_draw(&r, 80, 24);
			if (!player_whatif(r.p))
				expect_legend_explains(&help, &r);
		}
		rig_close(&r);
	}
	rig_close(&help);
}

static void a_key_shows_its_lease_beside_a_short_bar(void **)
{
	struct rig r;

	play(&r, (const char *[]){"lease grant 10", "put a 1 --lease=1", "put b 1",
				  "put a 2 --lease=1", NULL});
	assert_non_null(strstr(row_with(&r, PANE_STORE, " {2 4}"), "lease 1"));
	rig_type(&r, "put a 3");
	rig_type(&r, "put a-key-with-a-very-long-name a-long-value --lease=1");
	rig_draw(&r, 80, 24);
	assert_non_null(strstr(row_with(&r, PANE_STORE, "name {6}"), "lease 1"));
	assert_null(strstr(row_with(&r, PANE_STORE, "{2 4 5}"), "} lease"));
	rig_close(&r);
}

static void long_keys_with_one_ending_have_different_labels(void **)
{
	struct rig r;

	play(&r, (const char *[]){"put alpha-with-the-same-long-ending 1",
				  "put beta-with-the-same-long-ending 1",
				  "put same-long-beginning-7-with-the-same-long-ending 1",
				  "put same-long-beginning-8-with-the-same-long-ending 1", NULL});
	rig_draw(&r, 80, 26); /* four keys */
	assert_contains(row_with(&r, PANE_STORE, "{2}"), "alpha");
	assert_contains(row_with(&r, PANE_STORE, "{3}"), "beta");
	assert_contains(row_with(&r, PANE_STORE, "{4}"), "…7-with");
	assert_contains(row_with(&r, PANE_STORE, "{5}"), "…8-with");
	rig_close(&r);
}

static void a_stopped_lease_and_a_lost_session_are_named(void **)
{
	struct rig r;

	play(&r, (const char *[]){"as A lock j --ttl=5 &", "kill S1 S2", NULL});
	assert_non_null(strstr(row_with(&r, PANE_WATCH, "A holds"), "█ stopped "));
	rig_type(&r, "wait 10");
	rig_draw(&r, 80, 24);
	row_with(&r, PANE_WATCH, "A lost its session");
	assert_false(rig_shows(&r, "holds"));
	rig_close(&r);
}

static struct rgb fill_as_seen(const struct theme *t, enum style style, enum vision vision)
{
	return color_seen(color_linear(color_hex(t->look[style].bg)), vision);
}

/* Most sessions show only these two.  `theme --check` asks less, of all eight. */
static void terms_1_and_2_differ_for_everybody(void **)
{
	constexpr int DISTANCE_MIN = 20;
	static const char *const names[] = {"dark", "light", "page"};
	struct theme t;

	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		assert_true(theme_builtin(&t, names[i]));
		for (enum vision v = 0; v < VISION_COUNT; v++)
			assert_true(color_distance(fill_as_seen(&t, STYLE_TERM1, v),
						   fill_as_seen(&t, STYLE_TERM2, v)) >
				    DISTANCE_MIN);
	}
}

static void the_stale_mark_and_the_story_agree(void **)
{
	static const struct {
		const char *read;
		bool is_stale;
	} cases[] = {{"get same", false},	{"get never", false},
		     {"get s --prefix", false}, {"get new", true},
		     {"get changed", true},	{"get deleted", true},
		     {"get n --prefix", true},	{"get changed --rev=3", false}};
	struct buf text = {0};
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, "new --etcd=3.6; put same 1; put changed 1; put deleted 1; partition S3; "
			  "put new 1; put changed 2; del deleted");
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		buf_clear(&text);
		buf_printf(&text, "%s --endpoints=S3 --consistency=s", cases[i].read);
		rig_type(&r, buf_str(&text));
		rig_draw(&r, 120, 36);
		buf_clear(&text);
		commentary_put(&r.s, &text);
		bool is_told = bytes_find(buf_bytes(&text), BYTES("a stale read"));

		if (rig_shows(&r, "stale: the cluster") != cases[i].is_stale ||
		    is_told != cases[i].is_stale)
			fail_msg("%s", buf_str(&r.picture));
	}
	buf_free(&text);
	rig_close(&r);
}

static void a_read_is_stale_also_after_the_deletion_was_compacted(void **)
{
	static const struct {
		const char *read;
		const char *deleted; /* NULL: the read is not stale */
	} cases[] = {{"get k2", "\"k2\""},
		     {"get leased", "\"leased\""},
		     {"get k --prefix --keys-only", "\"k2\""},
		     {"get k --prefix --limit=1", "a key in the read's range"},
		     {"get k --prefix --count-only -w fields", "a key in the read's range"},
		     {"get k1", NULL},
		     {"get never", NULL},
		     {"get k2 --rev=3", NULL},
		     {"get s --prefix --limit=1", NULL},
		     {"get s --prefix --count-only -w fields", NULL}};
	struct buf text = {0}, expected = {0};
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r,
		      "new --etcd=3.6; put k1 1; put k2 1; put s1 1; put s2 1; lease grant 2; "
		      "put leased 1 --lease=1; partition S3; del k2; wait 4; put z 1; compact 9");
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		buf_clear(&text);
		buf_printf(&text, "%s --endpoints=S3 --consistency=s", cases[i].read);
		rig_type(&r, buf_str(&text));
		const char *screen = rig_draw(&r, 120, 36);

		buf_clear(&text);
		commentary_put(&r.s, &text);
		if (!cases[i].deleted) {
			assert_lacks(screen, "stale: the cluster");
			assert_lacks(buf_str(&text), "a stale read");
			continue;
		}
		buf_clear(&expected);
		buf_printf(&expected, "at revision 6: %s was deleted at a later revision.",
			   cases[i].deleted);
		assert_contains(screen, "stale: the cluster is at revision 9");
		assert_contains(buf_str(&text), buf_str(&expected));
	}
	buf_free(&expected);
	buf_free(&text);
	rig_close(&r);
}

static void the_count_of_confirmations_is_that_of_the_entry_at_its_arrow(void **)
{
	struct rig r;

	rig_open_bare(&r, 5);
	rig_type_each(&r, "partition S1,S2; put a 1 &");
	assert_contains(rig_draw(&r, 120, 36), "(2 a=1    )  ◄ 2 of 5 confirmed");
	rig_type_each(&r, "partition S2; put b 1 &");
	assert_contains(rig_draw(&r, 120, 36), "(3 b=1    )  ◄ 1 of 5 confirmed");
	selection_keep(&r.v.selected, (struct selection){.kind = SELECT_ENTRY, .id = 1});
	for (int i = 0; i < 8; i++)
		rig_type(&r, "put c 1 &");
	assert_lacks(rig_draw(&r, 120, 36), "◄ 1 of 5");
	selection_keep(&r.v.selected, (struct selection){0});
	rig_type_each(&r, "heal; wait 1");
	assert_lacks(rig_draw(&r, 120, 36), "confirmed");
	rig_close(&r);
}

static void a_long_title_of_members_is_shortened(void **)
{
	static const struct {
		const char *commands, *end;
		int columns, rows;
	} cases[] = {
	    {"new --etcd=3.6 --members=5; kill S5; partition S1,S2 S3,S4,S5", "S3 S4 S5", 80, 24},
	    {"new --etcd=3.6; kill S3; net --delay=50ms; partition S1; put a 1", "…", 80, 24},
	    {"new --etcd=3.6; kill S3; net --delay=50ms; partition S1; put a 1", "3 slow", 132, 30},
	    {"new --etcd=3.6 --members=5; net --delay=50ms; kill S5; partition S1,S2 S3,S4,S5", "…",
	     80, 24},
	    {"new --etcd=3.6 --members=5 --quota-backend-bytes=30000; put a @repeat(40000,x); kill "
	     "S5; partition S1,S2 S3,S4,S5",
	     "alarm NOSPACE", 80, 24},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct rig r;

		rig_open_bare(&r, 3);
		rig_type_each(&r, cases[i].commands);
		rig_draw(&r, cases[i].columns, cases[i].rows);
		const char *title = rig_row(&r, r.s.l.title[PANE_MEMBERS]);

		assert_contains(title, "NO QUORUM");
		assert_contains(title, cases[i].end);
		rig_close(&r);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_long_title_of_members_is_shortened),
	    cmocka_unit_test(the_first_page_of_help_has_each_symbol_of_the_first_demos),
	    cmocka_unit_test(a_key_shows_its_lease_beside_a_short_bar),
	    cmocka_unit_test(long_keys_with_one_ending_have_different_labels),
	    cmocka_unit_test(a_stopped_lease_and_a_lost_session_are_named),
	    cmocka_unit_test(the_stale_mark_and_the_story_agree),
	    cmocka_unit_test(a_read_is_stale_also_after_the_deletion_was_compacted),
	    cmocka_unit_test(the_count_of_confirmations_is_that_of_the_entry_at_its_arrow),
	    cmocka_unit_test(terms_1_and_2_differ_for_everybody),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

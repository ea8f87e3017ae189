/* Named clients have their own lines in the timeline, and a short put shows in its cell. */
#include "support.h"

#define TWO_AT_A_LOCK "as B lock m --ttl=5 &; as A lock m --ttl=5 &; "
#define SLOW_PUT "net client --delay=100ms; as A put k a &; "

enum { PARTS_MAX = 4 };

struct expectation {
	const char *commands;
	int columns, rows;
	const char *parts[PARTS_MAX], *absent;
};

static void expect_pictures(const struct expectation *cases, size_t n, bool ascii)
{
	for (const struct expectation *e = cases; e < cases + n; e++) {
		struct rig r;

		rig_open_bare(&r, 3);
		rig_type_each(&r, e->commands);
		r.c.ascii = ascii;
		const char *picture = rig_draw(&r, e->columns, e->rows);

		for (size_t i = 0; i < PARTS_MAX && e->parts[i]; i++)
			assert_contains(picture, e->parts[i]);
		if (e->absent)
			assert_lacks(picture, e->absent);
		rig_close(&r);
	}
}

static void the_newest_clients_have_lines_in_the_order_of_their_names(void **)
{
	static const struct expectation cases[] = {
	    {TWO_AT_A_LOCK "as A put k a", 120, 36,
	     .parts = {" A           B  ", "│───────────┼─────── put ─", "│◄──────────┼─"},
	     .absent = "others"},
	    {TWO_AT_A_LOCK "put k a", 120, 36, .parts = {"others         A           B  "},
	     .absent = " clients "},
	    {"as A put k a", 80, 24, .parts = {" clients ", "─ A put ─"}},
	    {"as B get k; as A watch k; put k a", 120, 36,
	     .parts = {"│◄──────────┼─────── w1 PUT ─"}},
	    {"as E get k; as D get k; as C get k; as B get k; as A get k", 120, 60,
	     .parts = {" A        B        C        D  ", "─ E get ─"}}};

	expect_pictures(cases, sizeof cases / sizeof *cases, false);
}

static void long_names_keep_the_part_in_which_they_differ(void **)
{
	static const struct expectation cases[] = {
	    {"as scheduler-1 get k; as scheduler-2 get k", 100, 30, .parts = {"…duler-1 …duler-2"}},
	    {"as old-scheduler get k; as new-scheduler get k", 100, 30,
	     .parts = {"new-sch… old-sch…"}}};

	expect_pictures(cases, sizeof cases / sizeof *cases, false);
}

static void a_line_shows_that_its_client_is_paused_or_dead(void **)
{
	static const struct expectation cases[] = {
	    {TWO_AT_A_LOCK "pause B", 120, 36, .parts = {"│        paused  "},
	     .absent = "B paused  ║"},
	    {TWO_AT_A_LOCK "pause B; wait 6", 100, 30,
	     .parts = {"│        ┊ ", "lease 1 expired", " A: m/2"}},
	    {TWO_AT_A_LOCK "pause B; as B get k", 120, 36, .parts = {"others", "┊────── B get ─"}},
	    {"as W watch k; put k 1; pause W; put k 2", 120, 36, .parts = {"w1 stalled", "┊"}},
	    {SLOW_PUT "pause A; wait 0.3", 120, 36, .parts = {"┊…──"}},
	    {SLOW_PUT "kill A; wait 0.3", 120, 36, .parts = {"× killed", "·…──"},
	     .absent = "canceled"},
	    {SLOW_PUT "kill A; wait 0.3; as A get k", 120, 36, .parts = {"0.4 s             │──"}}};
	static const struct expectation in_ascii[] = {
	    {SLOW_PUT "pause A; wait 0.3", 120, 36, .parts = {" :..--", "->+--"}},
	    {"partition S3; put k a", 120, 36, .parts = {"-X%"}}};

	expect_pictures(cases, sizeof cases / sizeof *cases, false);
	expect_pictures(in_ascii, sizeof in_ascii / sizeof *in_ascii, true);
}

static void a_cell_shows_a_short_printable_put(void **)
{
	static const struct expectation cases[] = {
	    {"put k a; put key v; put key va; put k ''", 80, 24,
	     .parts = {"[2 k=a  ] [3 key=v] [4 put  ] [5 k=   ]"}},
	    {"put key va; put k é; put k 'a b'; put key --ignore-value", 120, 36,
	     .parts = {"[2 key=va ] [3 put    ] [4 put    ] [5 put    ]"}}};

	expect_pictures(cases, sizeof cases / sizeof *cases, false);
}

static void a_narrow_client_pane_wraps_its_hint(void **)
{
	expect_pictures(
	    &(struct expectation){"get k", 137, 36, .parts = {"│   (no key was", "│   printed)"}},
	    1, false);
}

static void demo_17_draws_the_rejected_txn(void **)
{
	struct rig r;

	rig_open_demo_at(&r, 17, 5);
	assert_contains(rig_draw(&r, 120, 36), "┼─────── txn ─");
	assert_contains(rig_draw(&r, 120, 36), "─ FAILURE ─");
	assert_contains(rig_draw(&r, 140, 44), " paused     │");
	assert_contains(rig_draw(&r, 140, 44), "─ FAILURE ─");
	rig_close(&r);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_newest_clients_have_lines_in_the_order_of_their_names),
	    cmocka_unit_test(long_names_keep_the_part_in_which_they_differ),
	    cmocka_unit_test(a_line_shows_that_its_client_is_paused_or_dead),
	    cmocka_unit_test(a_cell_shows_a_short_printable_put),
	    cmocka_unit_test(a_narrow_client_pane_wraps_its_hint),
	    cmocka_unit_test(demo_17_draws_the_rejected_txn),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}

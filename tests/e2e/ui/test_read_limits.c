/* A pane that stops reading at a limit claims nothing about the rest. */
#include "support.h"

enum { TXN_OPERATIONS = 100 };

/* Writes PREFIX0000, PREFIX0001 and so on; `count` is a multiple of TXN_OPERATIONS. */
static void write_keys(struct rig *r, const char *prefix, int count)
{
	for (int first = 0; first < count; first += TXN_OPERATIONS) {
		struct buf line = {0};

		buf_puts(&line, "txn then");
		for (int i = first; i < first + TXN_OPERATIONS; i++)
			buf_printf(&line, " 'put %s%04d v'", prefix, i);
		rig_type(r, buf_str(&line));
		buf_free(&line);
	}
}

static void open_with_dropped_informer(struct rig *r, int keys)
{
	rig_open_bare(r, 1);
	r->v.subject = SUBJECT_WATCH;
	write_keys(r, "/p/k", keys);
	rig_type_each(r, "informer /p/;drop w1");
}

static void a_large_cache_is_not_called_sound(void **)
{
	struct rig r;

	open_with_dropped_informer(&r, 1200);
	rig_type(&r, "put /p/k1100 new");
	assert_contains(rig_draw(&r, 130, 45), "cache partly checked");
	rig_type(&r, "put /p/k0005 new");
	assert_contains(rig_draw(&r, 130, 45), "cache 1+ stale");
	rig_close(&r);
}

static void a_stale_key_is_named_although_the_list_is_full(void **)
{
	struct rig r;

	open_with_dropped_informer(&r, 1000);
	assert_contains(rig_draw(&r, 130, 45), "cache of 1000 keys");
	rig_type(&r, "put /p/k0999 new");
	assert_contains(rig_draw(&r, 130, 45), "cache 1 stale");
	assert_contains(buf_str(&r.picture), "k0999  v ");
	rig_close(&r);
}

/* The watcher misses 100 events, of which 48 are among the revision's first 2,048 rows. */
static void a_count_of_some_events_is_a_lower_bound(void **)
{
	struct rig r;

	rig_open_bare(&r, 1);
	r.v.subject = SUBJECT_WATCH;
	write_keys(&r, "/p/k", 2100);
	rig_type_each(&r, "watch /p/k2 --prefix;drop w1;del /p/ --prefix");
	assert_lacks(rig_draw(&r, 200, 55), "+47");
	assert_contains(buf_str(&r.picture), "(48+ ");
	rig_close(&r);
}

static void hidden_objects_are_not_counted_beyond_the_limit(void **)
{
	struct rig r;

	rig_open_bare(&r, 1);
	rig_type(&r, "kube on --nodes=1");
	write_keys(&r, "/p/k", 200);
	assert_contains(rig_draw(&r, 100, 30), "… more");
	rig_close(&r);
}

static void forgotten_events_are_not_left_out_of_a_count(void **)
{
	struct rig r;

	rig_open_bare(&r, 1);
	r.v.subject = SUBJECT_WATCH;
	write_keys(&r, "/p/k", 600);
	rig_type_each(&r, "watch /p/ --prefix;put /p/a 1;del /p/ --prefix");
	assert_lacks(rig_draw(&r, 130, 45), "DEL x");
	assert_contains(buf_str(&r.picture), "[154+ "); /* golden: so many of the 601 are kept */
	assert_contains(buf_str(&r.picture), "═…═");	/* in place of the put */
	rig_close(&r);
}

static void the_newest_value_is_not_drawn_under_very_old_entries(void **)
{
	struct rig r;

	rig_open_bare(&r, 1);
	for (int i = 0; i < 4200; i++)
		rig_type(&r, "put a v");
	selection_keep(&r.v.selected, (struct selection){.kind = SELECT_ENTRY, .id = 3});
	assert_lacks(rig_draw(&r, 100, 30), "◄v");
	assert_contains(buf_str(&r.picture), "too old to draw");
	rig_close(&r);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_large_cache_is_not_called_sound),
	    cmocka_unit_test(a_stale_key_is_named_although_the_list_is_full),
	    cmocka_unit_test(a_count_of_some_events_is_a_lower_bound),
	    cmocka_unit_test(hidden_objects_are_not_counted_beyond_the_limit),
	    cmocka_unit_test(forgotten_events_are_not_left_out_of_a_count),
	    cmocka_unit_test(the_newest_value_is_not_drawn_under_very_old_entries),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

/* The STORE pane of kine and of the etcd for Events. */
#include "support.h"

static const char *draw_with_key(struct rig *r, const char *key)
{
	selection_keep(&r->v.selected,
		       (struct selection){.kind = SELECT_KEY, .key = bytes_of(key)});
	return rig_draw(r, 100, 30);
}

static void a_selection_keeps_the_table_of_kine(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, "set store kine; put /a 1; put /a 2; put /b 1; watch /a --rev=3");
	const char *screen = draw_with_key(&r, "/a");

	assert_contains(screen, "one SQL table");
	assert_contains(screen, "│>4 ");
	assert_contains(screen, "│ 5 ");
	assert_contains(screen, "w1 got it later.");
	assert_lacks(screen, "bbolt");
	rig_close(&r);
}

static void the_table_of_kine_scrolls_to_the_selected_key(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, "set store kine; put /a 1");
	for (int i = 0; i < 30; i++)
		rig_type(&r, "put /b 1");
	assert_contains(draw_with_key(&r, "/a"), "│>3 ");
	assert_contains(draw_with_key(&r, "/b"), "│>33 ");
	rig_close(&r);
}

static void the_view_of_e1_has_its_events(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, "set etcd 3.6; kube on --etcd-servers-overrides=/events#E1; set view E1");
	assert_lacks(rig_draw(&r, 120, 40), "no keys");
	assert_contains(buf_str(&r.picture), "{24}");
	rig_close(&r);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_selection_keeps_the_table_of_kine),
	    cmocka_unit_test(the_table_of_kine_scrolls_to_the_selected_key),
	    cmocka_unit_test(the_view_of_e1_has_its_events),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

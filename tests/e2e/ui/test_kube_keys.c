/* The keys and the mouse with Kubernetes, on a pseudo-terminal. */
#include "pty.h"

static struct seen *create_deployment(void)
{
	struct seen *s = start(120, 36, NULL);

	sync_screen(s);
	press(s, ":kube on\rkubectl create deployment web --image=web:1.4 --replicas=3\r");
	return s;
}

static void a_hidden_heartbeat_is_not_selected(void **)
{
	struct seen *s = create_deployment();

	press(s, "wait 5\r\033");
	press(s, "\t");
	assert_shows(s, "selected: key /registry/deployments/");
	press(s, "\033");
	press(s, ":wait 5\r\033"); /* it writes only heartbeats */
	press(s, "4");
	assert_shows(s, "selected: key /registry/deployments/");
	press(s, "\033");
	click_on(s, "ReplicaSet web");
	assert_shows(s, "selected: key /registry/replicasets/");
	stop(s);
}

static void a_row_of_kine_selects_its_key(void **)
{
	struct seen *s = start(200, 55, NULL);

	sync_screen(s);
	press(s, ":set store kine\rkube on\rkubectl create deployment web --image=web:1.4\r");
	press(s, "wait 1\r\033");
	click_on(s, "<ReplicaSet");
	assert_shows(s, "selected: key /registry/replicasets/");
	stop(s);
}

static void pending_work_ends(void **)
{
	struct seen *s = create_deployment();

	assert_shows(s, "pending");
	press(s, "wait 0\r");
	assert_shows(s, "`wait 3`");
	press(s, "wait 3\r\033");
	for (int i = 0; i < 5; i++) {
		press(s, " ");
		assert_lacks(screen_text(s), "pending");
	}
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_hidden_heartbeat_is_not_selected),
	    cmocka_unit_test(a_row_of_kine_selects_its_key),
	    cmocka_unit_test(pending_work_ends),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

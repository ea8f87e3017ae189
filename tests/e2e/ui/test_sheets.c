/* What opens over the stage or in its place: the store's folders, the shelves, the whole sheet. */
#include "pty.h"
#include "support.h"

#include <stdio.h>
#include <string.h>

#include "tui/screen/export.h"

static const char *const no_args[] = {NULL};

static void put_many(struct rig *r, const char *folder, int n)
{
	char line[64];

	for (int i = 0; i < n; i++) {
		snprintf(line, sizeof line, "put %sk%04d v", folder, i);
		rig_type(r, line);
	}
}

static void folders_close_and_open(void **)
{
	struct seen *s = start(80, 24, no_args);

	sync_screen(s);
	press(s, ":put /r/nodes/a 1\rput /r/nodes/b 2\rput /r/pods/x/a 3\rput /r/pods/x/b "
		 "whole\r");
	for (int i = 0; i < 16; i++) { /* the tree is for more keys than rows */
		char line[32];

		snprintf(line, sizeof line, "put /s/%d v\r", i);
		press(s, line);
	}
	press(s, "zoom store\r");
	assert_shows(s, "▼ /r/  4 keys");
	assert_shows(s, "▼ pods/x/  2 keys");
	press(s, "\033OD");
	assert_shows(s, ">   ► nodes/  2 keys");
	press(s, "j");
	assert_shows(s, ">   ► pods/  2 keys");
	press(s, "\033OC\033OCj:details\r");
	assert_shows(s, "etcdscope  /r/pods/x/b");
	assert_shows(s, "\n whole");
	stop(s);
}

static void the_chosen_key_is_in_sight_under_its_folder(void **)
{
	struct rig r;

	rig_open_bare(&r, 1);
	put_many(&r, "/a/", 300);
	put_many(&r, "/b/", 300);
	r.v.focus = PANE_STORE, r.v.zoom = true;
	for (size_t i = 0; i < 600; i += 13) {
		char line[32];
		snprintf(line, sizeof line, "/%c/k%04zu", i < 300 ? 'a' : 'b', i % 300);
		selection_keep(&r.v.selected,
			       (struct selection){.kind = SELECT_KEY, .key = bytes_of(line)});
		rig_draw(&r, 80, 24);
		snprintf(line, sizeof line, ">   k%04zu", i % 300);
		assert_true(rig_shows(&r, line));
		assert_true(rig_shows(&r, i < 300 ? "▼ /a/  300 keys" : "▼ /b/  300 keys"));
	}
	rig_close(&r);
}

static void large_numbers_stay_whole(void **)
{
	struct rig r;

	rig_open(&r, 3);
	put_many(&r, "/registry/pods/", 1233);
	rig_draw(&r, 80, 24);
	assert_true(rig_shows(&r, "[1234 put"));
	assert_true(rig_shows(&r, " rev 1234 ─"));
	rig_close(&r);
}

static void the_sheet_has_every_step(void **)
{
	struct buf text = {0};
	struct rig r;

	rig_open_bare(&r, 3);
	put_many(&r, "/", 70);
	struct player_position at = player_at(r.p);
	assert_true(
	    screen_export(r.p, &(struct export_request){.form = "txt", .whole = true}, &text));
	const char *p = buf_str(&text);
	for (int i = 2; i <= 71; i++) {
		char word[32];
		snprintf(word, sizeof word, " commit %d ", i);
		assert_non_null(p = strstr(p, word));
	}
	assert_int_equal(player_at(r.p).input, at.input);
	buf_free(&text);
	rig_close(&r);
}

static void incidents_follow_the_demos(void **)
{
	struct seen *s = start(80, 24, no_args);

	sync_screen(s);
	press(s, "d\t\t");
	assert_shows(s, ">  1  Missed update");
	press(s, "8\r   ");
	assert_shows(s, "Incident 8");
	assert_shows(s, "What to do:");
	press(s, ":demo i15\r");
	assert_shows(s, "Incident 15");
	stop(s);
}

static void a_message_in_flight_is_dashed(void **)
{
	static const int sizes[][2] = {{60, 40}, {80, 24}, {120, 40}};
	struct rig r;

	rig_open_demo(&r, 1);
	player_goto(r.p, 5, 0);
	for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
		rig_draw(&r, sizes[i][0], sizes[i][1]);
		assert_true(rig_shows(&r, "ack 2 ╌"));
	}
	rig_close(&r);
}

static void a_step_without_a_request_has_no_path(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type(&r, "put a 1");
	rig_type(&r, "wait 3");
	rig_draw(&r, 80, 24);
	assert_null(strstr(rig_row(&r, 1), "append"));
	rig_close(&r);
}

static void a_watcher_sees_what_compaction_took(void **)
{
	static const char *const lines[] = {"watch a", "put a 1", "drop w1",
					    "put a 2", "put a 3", "compact 4"};
	struct rig r;

	rig_open_bare(&r, 3);
	for (size_t i = 0; i < sizeof lines / sizeof *lines; i++)
		rig_type(&r, lines[i]);
	rig_draw(&r, 80, 24);
	assert_true(rig_shows(&r, "CUT, needs 3 ◄════════[PUT    ]  × gone   (PUT    )"));
	rig_close(&r);
}

/* The row of the last picture that holds a text. */
static const char *row_with(const struct rig *r, const char *text)
{
	for (int y = 0; y < r->c.rows; y++)
		if (strstr(rig_row(r, y), text))
			return rig_row(r, y);
	fail_msg("not on the screen: %s\n%s", text, buf_str(&r->picture));
	return "";
}

static void kubernetes_shows_writers_and_what_runs(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type(&r, "kube on");
	rig_type(&r, "kubectl create deployment web --image=web:1.4 --replicas=3");
	rig_type(&r, "wait 12");
	rig_draw(&r, 80, 24);
	assert_non_null(strstr(row_with(&r, " Deployment web"), "a user"));
	assert_non_null(strstr(row_with(&r, " ReplicaSet web"), "deployment-controller"));
	assert_non_null(strstr(row_with(&r, " 3 Pods web"), "kubelets"));
	assert_non_null(strstr(row_with(&r, " scheduler-1 leads"), "[Pod x3]"));
	assert_false(rig_shows(&r, "Lease"));
	r.v.unfolded = true;
	rig_draw(&r, 80, 24);
	assert_true(rig_shows(&r, "Lease"));
	rig_type(&r, "kill S2 S3");
	rig_type(&r, "wait 30");
	rig_draw(&r, 80, 24);
	assert_true(rig_shows(&r, "controller-manager DOWN"));
	assert_true(rig_shows(&r, "node-3 [1 Pod runs]"));
	rig_close(&r);
}

static void a_kubernetes_step_shows_its_command(void **)
{
	struct rig r;

	rig_open_demo(&r, 16);
	player_goto(r.p, 1, 0);
	rig_draw(&r, 80, 24);
	assert_true(rig_shows(&r, "> kill S2 S3\n > wait 2.5\n"));
	rig_close(&r);
	rig_open_demo(&r, 13);
	player_goto(r.p, 1, 0);
	rig_draw(&r, 80, 24);
	assert_true(rig_shows(&r, "> kubectl apply -f -  (with a manifest)\n"));
	rig_close(&r);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(folders_close_and_open),
	    cmocka_unit_test(the_chosen_key_is_in_sight_under_its_folder),
	    cmocka_unit_test(large_numbers_stay_whole),
	    cmocka_unit_test(kubernetes_shows_writers_and_what_runs),
	    cmocka_unit_test(a_kubernetes_step_shows_its_command),
	    cmocka_unit_test(the_sheet_has_every_step),
	    cmocka_unit_test(incidents_follow_the_demos),
	    cmocka_unit_test(a_message_in_flight_is_dashed),
	    cmocka_unit_test(a_step_without_a_request_has_no_path),
	    cmocka_unit_test(a_watcher_sees_what_compaction_took),
	};

	return cmocka_run_group_tests_name("sheets", tests, make_state_dir, remove_state_dir);
}

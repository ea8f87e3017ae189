/* Each demo draws its subject: with STORY covered, the panes answer a question about it. */
#include "support.h"

#include <stdio.h>

#include "commands/simulator/show.h"
#include "session/interactive/demos.h"
#include "tui/layout/columns.h"
#include "tui/screen/menu.h"

enum { INCIDENT = -1 };

/* The answers follow from each demo's commands and output.  All parts must be in one row. */
static const struct question {
	int demo;
	size_t step;
	const char *question;
	const char *answer[3];
} exam[] = {
    {3, 12, "Does defrag shrink the file?", {"db file", "25 kB", "123 kB before defrag"}},
    {7, 4, "Does S3 get entry 3?", {"MsgApp 3", "×▒"}},
    {9, 5, "How many failures do five members tolerate?", {"failures tolerated", "2   2"}},
    {10, 2, "How full is the quota?", {"db file", "524 kB of quota 600 kB"}},
    {10, 6, "What has defrag gained?", {"422 kB of quota", "524 kB before defrag"}},
    {10, 6, "Which row has the compaction removed?", {"removed × (2,0)", "big1"}},
    {5 * INCIDENT, 2, "Why is the file full after a compaction?", {"░ 262 kB free pages"}},
    {11, 4, "Whose store has the snapshot replaced?", {"STORE of S3"}},
    {12, 1, "As what is S4 added?", {" learner"}},
    {13, 3, "Who creates the Pods?", {"replicaset-controller", "[+Pod x3]"}},
    {13, 4, "Who assigns them to nodes?", {"scheduler-1", "[Pod x3]"}},
    {13, 6, "What has the user created?", {"kubectl", "[+Service]", "[+Deployment]"}},
    {14, 4, "Why does B's first transaction fail?", {"if mod = 44", "no: mod is 45"}},
    {15, 1, "Who holds the Lease?", {"Lease kube-scheduler", "held by scheduler-1"}},
    {15, 2, "Why is the Pod pending?", {"scheduler-1 PAUSED"}},
    {15, 3, "Who schedules it?", {"scheduler-2 leads", "[Pod]"}},
    {15, 4, "Does the old leader know that it was replaced?", {"scheduler-1 leads"}},
    {16, 3, "What has exited?", {"controller-manager DOWN"}},
    {17, 4, "Who holds the lock while node-a writes?", {"node-b holds", "/locks/x"}},
    {21, 3, "What does the shading mean?", {"░ no leader"}},
    {22, 3, "What does the backup lack?", {"backup.db", "revision 3", "not in it: web-3"}},
    {22, 5, "Which row has the restore lost?", {"lost in the restore", "(4,0)", "web-3"}},
    {24, 1, "When was node-2's last heartbeat?", {"Lease node-2", "renewed 47 s ago"}},
    {24, 2, "Who marks the node?", {"Node node-2", "NotReady, 2 taints", "node-controller"}},
    {24, 3, "Is the old Pod gone?", {"Terminating on node-2"}},
    {25, 2, "Can etcd serve a watch from 30?", {"etcd", "start at 61 to 93"}},
    {25, 4, "Why does a watch from 75 fail?", {"API cache", "start at 95 to 98"}},
    {26, 3, "Who deletes the Events?", {"Event", "deleted", "etcd: lease expired"}},
    {27, 3, "Where is the password?", {"(26,0)", "hunter2"}},
    {27, 3, "What does the newest row hold?", {"(32,0)", "k8s:enc:aescbc:v1:key1:"}},
    {28, 2, "What is the quota?", {"db file", "of quota 400 kB"}},
    {29, 2, "How many watches does one event serve?", {"[PUT rev 420]", "40 API watches"}},
    {30, 3, "Is there a Raft snapshot?", {".snap"}},
    {35, 2, "What has the restore lost?", {"up to revision 43", "LOST: Pod late"}},
    {35, 6, "What is the revision after the bump?", {"revision 10000000"}},
    {1 * INCIDENT, 2, "Which change does the watch miss?", {"missed"}},
    {3 * INCIDENT, 1, "Does the key still belong to the lease?", {"lease 1", "no keys"}},
};

static const int sizes[][2] = {{80, 24}, {120, 40}, {200, 55}};

enum { SIZES = sizeof sizes / sizeof *sizes };

static bool is_story(const struct layout *l, int x, int y)
{
	struct rect r = layout_pane_area(l, PANE_STORY);

	return x >= r.x && x < r.x + r.w && y >= r.y && y < r.y + r.h;
}

static bool answers(struct rig *r, const struct question *q)
{
	for (int y = 0; y < r->c.rows; y++)
		for (int x = 0; x < r->c.columns; x++)
			if (is_story(&r->s.l, x, y))
				*canvas_at(&r->c, x, y) = (struct cell){.code = ' '};
	buf_clear(&r->picture);
	canvas_print(&r->c, &r->picture);
	for (int y = 0; y < r->c.rows; y++) {
		const char *rest = rig_row(r, y);

		for (int i = 0; rest && i < 3 && q->answer[i]; i++)
			rest = strstr(rest, q->answer[i]);
		if (rest)
			return true;
	}
	return false;
}

static void panes_answer_without_the_story(void **)
{
	int failures = 0;

	for (const struct question *q = exam; q < exam + sizeof exam / sizeof *exam; q++) {
		struct rig r;

		rig_open_demo(&r, q->demo);
		player_goto(r.p, q->step, 0);
		for (int i = 0; i < SIZES; i++) {
			rig_draw(&r, sizes[i][0], sizes[i][1]);
			if (answers(&r, q))
				continue;
			fprintf(stderr, "%s%d.%zu: %s\n", buf_str(&r.picture), q->demo, q->step,
				q->question);
			failures++;
		}
		rig_close(&r);
	}
	assert_int_equal(failures, 0);
}

/* These two demos start a second etcd and Kubernetes in a later step. */
static void titles_stay_in_place(void **)
{
	for (int demo = 33; demo <= 34; demo++) {
		struct rig r;

		rig_open_demo(&r, demo);
		for (int i = demo == 34; i < SIZES; i++) { /* kine's strip needs a row at 80x24 */
			player_goto(r.p, 1, 0);
			rig_draw(&r, sizes[i][0], sizes[i][1]);
			struct layout first = r.s.l;

			player_goto(r.p, 3, 0);
			rig_draw(&r, sizes[i][0], sizes[i][1]);
			assert_memory_equal(first.title, r.s.l.title, sizeof first.title);
		}
		rig_close(&r);
	}
}

static void a_small_screen_keeps_the_facts(void **)
{
	static const struct question facts[] = {
	    {1, 5, "Which request is being replicated?", {"put ─", "►║"}},
	    {1, 6, "Which message has carried the entry?", {"MsgApp 2", "►"}},
	    {12, 3, "What is S4's role?", {"S4 learner"}},
	    {12, 3, "Why does S1 send older entries?", {"reject"}},
	    {14, 4, "Which request has finished late?", {"wait 10ms", "as controller-b"}},
	    {19, 3, "How does S3 get entry 2?", {"MsgApp 2..3"}},
	    {20, 1, "Does entry 3 reach a follower?", {"App 3", "×▒"}},
	    {31, 2, "How far behind is the slow member?", {"S3 follower", "300ms", "rev 2"}},
	};

	for (const struct question *q = facts; q < facts + sizeof facts / sizeof *facts; q++) {
		struct rig r;

		rig_open_demo(&r, q->demo);
		player_goto(r.p, q->step, 0);
		rig_draw(&r, 80, 24);
		if (!answers(&r, q))
			fail_msg("%s%d.%zu: %s", buf_str(&r.picture), q->demo, q->step,
				 q->question);
		rig_close(&r);
	}
}

static void a_joined_reply_leaves_its_rows_to_the_command(void **)
{
	struct rig r;

	rig_open_demo(&r, 6);
	player_goto(r.p, 4, 0);
	rig_draw(&r, 120, 40);
	assert_true(rig_shows(&r, "txn if 'create(\"/election/leader\") = \"0\"'"));
	assert_true(rig_shows(&r, "FAILURE") && rig_shows(&r, "  node-a"));
	assert_false(rig_shows(&r, "../leader"));
	rig_close(&r);
}

static void an_unused_informer_has_no_row(void **)
{
	struct rig r;

	rig_open_demo(&r, 21);
	player_goto(r.p, 2, 0);
	rig_draw(&r, 80, 24);
	assert_false(rig_shows(&r, "w1 /registry/pods/"));
	assert_true(rig_shows(&r, "remaining(600s)") && rig_shows(&r, "600 s"));
	rig_close(&r);
}

static void set_keys_chooses_the_objects(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type(&r, "kube on --nodes=1");
	rig_type(&r, "kubectl create configmap note");
	rig_type(&r, "set keys kube-node-lease/node");
	rig_draw(&r, 120, 40);
	assert_true(rig_shows(&r, "Lease node-1"));
	assert_false(rig_shows(&r, "ConfigMap note"));
	rig_type(&r, "set keys all");
	rig_draw(&r, 120, 40);
	assert_true(rig_shows(&r, "ConfigMap note"));
	assert_false(rig_shows(&r, "Lease node-1"));
	rig_close(&r);
}

static bool shows_expiry_after(const char *command, const char *wait)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type(&r, "new --etcd=3.6");
	rig_type(&r, "kube on --nodes=1");
	rig_type(&r, command);
	rig_type(&r, wait);
	rig_draw(&r, 120, 40);
	bool shows = rig_shows(&r, "EXPIRED");

	rig_close(&r);
	return shows;
}

/* The API server moves its key to a new lease every 10 s, and lets the old one expire. */
static void a_healthy_control_plane_shows_no_expiry(void **)
{
	assert_false(shows_expiry_after("kubectl get nodes", "wait 20"));
	assert_false(shows_expiry_after("lease grant 600", "wait 20"));
	assert_true(shows_expiry_after("kill apiserver-1", "wait 20"));
	assert_true(shows_expiry_after("lease grant 3", "wait 30"));
}

/* A backup that is taken after a restore holds everything again. */
static void the_newest_backup_is_shown(void **)
{
	struct rig r;

	rig_open_demo(&r, 22);
	player_goto(r.p, 6, 0);
	rig_type(&r, "put /registry/pods/default/web-4 v1");
	rig_draw(&r, 120, 40);
	assert_true(rig_shows(&r, "LOST: web-3"));
	assert_false(rig_shows(&r, "lost in the restore")); /* revision 4 is web-4 now */
	rig_type(&r, "snapshot save new.db");
	rig_draw(&r, 120, 40);
	assert_true(rig_shows(&r, "new.db") && rig_shows(&r, "up to revision 4"));
	assert_false(rig_shows(&r, "LOST"));
	rig_close(&r);
}

static void every_listed_view_prints(void **)
{
	struct buf views = {0};
	char command[64];
	struct rig r;

	rig_open_bare(&r, 3);
	player_set_hooks(r.p, (struct shell_hooks){.picture = screen_picture_hook, .arg = r.p},
			 "simple");
	rig_type(&r, "kube on --nodes=1");
	show_put_views(&views);
	for (char *line = strtok(views.p, "\n"); line; line = strtok(NULL, "\n")) {
		snprintf(command, sizeof command, "show %.*s%s", (int)strcspn(line, " "), line,
			 strncmp(line, "copies ", 7) == 0 ? " text" : "");
		rig_type(&r, command);
		if (player_shell(r.p)->exit_status)
			fail_msg("`%s` fails", command);
	}
	buf_free(&views);
	rig_close(&r);
}

/* A new demo needs its number in topics.def, or the site's index would lack it. */
static void every_demo_has_a_topic(void **)
{
	struct demo_list demos = {0};
	struct rig r;

	demos_find(&demos);
	rig_open_bare(&r, 3);
	for (int incidents = 0; incidents < 2; incidents++) {
		rig_draw(&r, 80, 100);
		r.v.over.selected = incidents ? demos.v.n - 1 : 0;
		r.s.demos = demos.v.v;
		r.s.ndemos = demos.v.n;
		draw_menu(&r.s, &r.c);
		buf_clear(&r.picture);
		canvas_print(&r.c, &r.picture);
		assert_true(rig_shows(&r, incidents ? "Late write" : "Raft and membership"));
		if (rig_shows(&r, "Others"))
			fail_msg(
			    "a demo has no topic: add its number to src/tui/screen/topics.def\n%s",
			    buf_str(&r.picture));
	}
	rig_close(&r);
	vec_free(&demos.v);
}

static void put_text(struct table_cell *cell, const void *text)
{
	buf_puts(cell->text, text);
}

static void a_table_omits_columns_by_priority(void **)
{
	static const struct column columns[] = {
	    {.heading = "key", .least = 4, .put = put_text},
	    {.heading = "first", .priority = 1, .put = put_text},
	    {.heading = "last", .priority = 2, .right = true, .put = put_text},
	};
	static const struct {
		int width;
		const char *text;
	} cases[] = {
	    {26, "key      first        last\nabcdefgh abcdefgh abcdefgh\n"},
	    {22, "key  first        last\nabc… abcdefgh abcdefgh\n"},
	    {21, "key          last\nabcdefgh abcdefgh\n"},
	    {6, "key\nabcde…\n"},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct buf out = {0};
		struct canvas c;
		struct table t;

		canvas_init(&c, cases[i].width, 2, false);
		table_init(&t, columns, 3);
		table_add(&t, &c, STYLE_NORMAL, "abcdefgh");
		table_fit(&t, 0, cases[i].width);
		table_draw_headings(&t, &c, 0);
		table_draw_row(&t, &c, 1, 0);
		canvas_print(&c, &out);
		assert_string_equal(buf_str(&out), cases[i].text);
		table_free(&t);
		canvas_free(&c);
		buf_free(&out);
	}
}

static void a_canceled_watch_has_no_http_status(void **)
{
	struct rig r;

	rig_open_demo(&r, 4);
	player_goto(r.p, 10, 0);
	assert_contains(rig_draw(&r, 80, 24), "CANCELED 8 is below compacted 9");
	rig_close(&r);
}

/* Types both commands at the end of a lesson, as the prompt does. */
static bool detour_shows(int demo, const char *first, const char *second, const char *title)
{
	struct rig r;

	rig_open_demo(&r, demo);
	player_keep_lessons(r.p, true);
	assert_true(player_goto(r.p, player_steps(r.p), 0));
	rig_enter_each(&r, first);
	rig_enter_each(&r, second);
	assert_true(player_left_lesson(r.p));
	bool shows = strstr(rig_draw(&r, 100, 30), title) != NULL;

	rig_close(&r);
	return shows;
}

static void a_detour_keeps_the_pane_of_its_lesson(void **)
{
	assert_true(detour_shows(30, "put d 4", "get d", "DISK"));
	assert_true(detour_shows(31, "kill S1", "wait 3", "LATENCY"));
	/* These two have a `new` of their own after their `layout`. */
	assert_true(detour_shows(-16, "lease grant 2", "wait 3", "DISK"));
	assert_true(detour_shows(-17, "put d 4", "del d", "DISK"));
	assert_false(detour_shows(30, "put d 4", "new", "DISK"));
	assert_false(detour_shows(30, "put d 4", "set layout raft", "DISK"));
	assert_true(detour_shows(1, "put d 4", "get d", "STORE"));
}

/* Demo 22 names the layout `store`. */
static void a_detour_from_another_layout_follows_its_commands(void **)
{
	struct rig r;

	rig_open_demo_at(&r, 22, 1);
	rig_draw(&r, 100, 30);
	assert_int_equal(r.s.subject, SUBJECT_STORE);
	rig_enter_each(&r, "lease grant 5");
	assert_true(player_left_lesson(r.p));
	rig_draw(&r, 100, 30);
	assert_int_equal(r.s.subject, SUBJECT_LEASE);
	rig_close(&r);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_canceled_watch_has_no_http_status),
	    cmocka_unit_test(panes_answer_without_the_story),
	    cmocka_unit_test(titles_stay_in_place),
	    cmocka_unit_test(a_small_screen_keeps_the_facts),
	    cmocka_unit_test(a_joined_reply_leaves_its_rows_to_the_command),
	    cmocka_unit_test(an_unused_informer_has_no_row),
	    cmocka_unit_test(set_keys_chooses_the_objects),
	    cmocka_unit_test(a_healthy_control_plane_shows_no_expiry),
	    cmocka_unit_test(the_newest_backup_is_shown),
	    cmocka_unit_test(every_listed_view_prints),
	    cmocka_unit_test(every_demo_has_a_topic),
	    cmocka_unit_test(a_table_omits_columns_by_priority),
	    cmocka_unit_test(a_detour_keeps_the_pane_of_its_lesson),
	    cmocka_unit_test(a_detour_from_another_layout_follows_its_commands),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

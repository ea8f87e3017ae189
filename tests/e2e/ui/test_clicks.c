/* A click in MEMBERS, WATCH or STORE selects the item at that place, or nothing. */
#include "pty.h"

#include <stdio.h>
#include <string.h>

enum { COLUMNS = 100, ROWS = 30 };

/* The item `name` begins in the row that contains `text`.  A list of these ends with a zeroed one. */
struct item {
	const char *text, *name;
	int rows;
};

static struct seen *start_with(const char *keys)
{
	struct seen *s = start(COLUMNS, ROWS, NULL);

	sync_screen(s);
	press(s, keys);
	return s;
}

static bool covers_row(struct seen *s, const struct item *item, int y)
{
	int top = shown_row(s, item->text);

	return y >= top && y < top + item->rows;
}

/* With a NULL name, nothing may be selected. */
static void assert_selected(struct seen *s, const char *name)
{
	char label[COLUMNS];

	snprintf(label, sizeof label, "selected: %s", name ? name : "");
	if (name)
		assert_shows(s, label);
	else
		assert_lacks(screen_text(s), label);
}

/* Clicks the start of each row, where an item has its name. */
static void click_every_row(struct seen *s, const struct item *items)
{
	for (int y = shown_row(s, "─ MEMBERS"); y < shown_row(s, "─ STORY"); y++) {
		const struct item *item = items;
		char keys[CLICK_KEYS];

		while (item->text && !covers_row(s, item, y))
			item++;
		snprintf(keys, sizeof keys, "\033[<0;4;%dM\033[<0;4;%dm", y, y);
		press(s, keys);
		assert_selected(s, item->name);
		click_on(s, "─ MEMBERS");
		assert_selected(s, NULL);
	}
}

static void rows_of_free_play(void **)
{
	static const struct item items[] = {
	    {"S1 log", "member S1", 1},	 {"S2 log", "member S2", 1},
	    {"S3 log", "member S3", 1},	 {"│ w1 a", "watcher w1", 1},
	    {"│ w2 b", "watcher w2", 1}, {"60 of 60 s", "lease 1", 1},
	    {"a {2}", "key a", 1},	 {"b {3}", "key b", 1},
	    {"(3,0)", "entry 4", 1},	 {0}};
	struct seen *s =
	    start_with(":put a 1; watch a; watch b; lease grant 60; put b 2 --lease=1\r");

	click_every_row(s, items);
	stop(s);
}

static void rows_of_a_demo_leave_the_arrows_to_its_steps(void **)
{
	static const struct item items[] = {{"S1 log", "member S1", 1},
					    {"S2 log", "member S2", 1},
					    {"S3 log", "member S3", 1},
					    {"│ w1 /", "watcher w1", 1},
					    {"web-1 {2}", "key /registry/pods/default/web-1", 1},
					    {"(2,0)", "entry 2", 1},
					    {0}};
	struct seen *s = start_with(":demo 1\r       ");

	click_every_row(s, items);
	click_on(s, "clients");
	press(s, "\033OC");
	assert_shows(s, "step 8 of 10");
	stop(s);
}

static void rows_and_badges_with_kubernetes(void **)
{
	static const struct item items[] = {
	    {"▲S1", "member S1", 1},
	    {"│ w3 /", "watcher w3", 1},
	    {"│ ConfigMap c", "key /registry/configmaps/default/c", 1},
	    {0}};
	struct seen *s = start_with(
	    ":kube on --etcd-servers-overrides=/events#E1; kubectl create configmap c\r");

	click_every_row(s, items);
	click_on(s, "○S2");
	assert_selected(s, "member S2");
	click_on(s, "○S3");
	assert_shows(s, "▲S1 ○S2>○S3");
	click_on(s, "○S3");
	assert_shows(s, "kill S3");
	click_on(s, "─ MEMBERS");
	assert_lacks(screen_text(s), "kill S3");
	stop(s);
}

static void rows_with_the_proxy(void **)
{
	static const struct item items[] = {{"S1 log", "member S1", 1}, {"S2 log", "member S2", 1},
					    {"S3 log", "member S3", 1}, {"│ w1 a", "watcher w1", 1},
					    {"a {2}", "key a", 1},	{0}};
	struct seen *s = start_with(":grpc-proxy start; watch a --endpoints=P1; put a 1\r");

	click_every_row(s, items);
	stop(s);
}

static void rows_with_kine(void **)
{
	static const struct item items[] = {{"╭ w1", "watcher w1", 4},
					    {"3   /a", "key /a", 1},
					    {"4   /b", "key /b", 1},
					    {"5   /a", "key /a", 1},
					    {0}};
	struct seen *s = start_with(":set store kine; watch /a; put /a 1; put /b 1; put /a 2\r");

	click_every_row(s, items);
	stop(s);
}

static void a_zoomed_pane_stays_zoomed(void **)
{
	struct seen *s = start_with(":put a 1; zoom store\r");

	click_on(s, "MVCC STORE");
	assert_lacks(screen_text(s), "─ MEMBERS");
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(rows_of_free_play),
	    cmocka_unit_test(rows_of_a_demo_leave_the_arrows_to_its_steps),
	    cmocka_unit_test(rows_and_badges_with_kubernetes),
	    cmocka_unit_test(rows_with_the_proxy),
	    cmocka_unit_test(rows_with_kine),
	    cmocka_unit_test(a_zoomed_pane_stays_zoomed),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

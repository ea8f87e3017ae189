/* The panes with Kubernetes: what their rows say, and what a click on them selects. */
#include "support.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "kube/components/view.h"
#include "tui/layout/marks.h"
#include "tui/layout/spots.h"
#include "tui/panes/store/gauges.h"
#include "tui/panes/store/store.h"
#include "tui/screen/screen.h"

static void create_deployment(struct rig *r)
{
	rig_open_bare(r, 3);
	rig_type_each(r, "set etcd 3.6; kube on;"
			 "kubectl create deployment web --image=web:1.4 --replicas=3");
}

/* --- clicks */

/* Returns the key that a click in row y of the store selects. */
static struct bytes clicked_key(const struct rig *r, const struct spots *spots, int y)
{
	const char *command = spots_at(spots, r->s.l.origin[PANE_STORE] + 2, y);
	size_t line = 0;

	if (sscanf(command, "select store %zu", &line) != 1)
		fail_msg("a click runs \"%s\" on\n%s", command, rig_row(r, y));
	return row_key(scene_key_at(&r->s, line - 1));
}

/* Copies the store's row y up to its first gap.  Returns false if the row is below the objects. */
static bool read_label(const struct rig *r, int y, struct buf *label)
{
	static const char *const others[] = {"WHY", "STALE", "log ", "F shows", "no key"};
	struct canvas pane = pane_window(&r->s, &r->c, PANE_STORE);

	pane.cells = canvas_at(&pane, 1, y);
	pane.columns--;
	pane.rows = 1;
	buf_clear(label);
	canvas_print(&pane, label);
	const char *gap = strstr(label->p, "  ");

	label->n = gap ? (size_t)(gap - label->p) : strcspn(label->p, "\n");
	label->p[label->n] = 0;
	for (size_t i = 0; i < sizeof others / sizeof *others; i++)
		if (bytes_starts(buf_bytes(label), bytes_of(others[i])))
			return false;
	return label->n > 0;
}

/* A label is "Pod web-1", "Pod we…", "3 Pods web-*" or "3 Pods", or else a key.  More may follow. */
static bool names_key(const char *label, struct bytes key)
{
	const char *kind = kube_kind_of_key(key), *word = label + strspn(label, "0123456789 ");
	const char *name = strchr(word, ' ') ? strchr(word, ' ') + 1 : kind ? "" : word;
	struct bytes start = {name, strcspn(name, "*… ")};

	if (kind && !bytes_starts(bytes_of(word), bytes_of(kind)))
		return false;
	if (name[start.n] && name[start.n] != ' ')
		return bytes_find(key, start) != NULL;
	return key.n >= start.n && memcmp(key.p + key.n - start.n, name, start.n) == 0;
}

/* Returns the number of objects. */
static int click_every_object(struct rig *r, int columns, int rows)
{
	struct spots spots = {0};
	struct buf label = {0};
	int n = 0;

	rig_draw(r, columns, rows);
	if (!strstr(rig_row(r, r->s.l.title[PANE_STORE]), " last writer "))
		return 0;
	r->s.spots = &spots;
	scene_draw(&r->s, &r->c);
	r->s.spots = NULL;
	struct rect body = r->s.l.body[PANE_STORE];

	for (; n < body.h - store_gauge_count(&r->s) && read_label(r, body.y + n, &label); n++) {
		struct bytes key = clicked_key(r, &spots, body.y + n);

		if (!names_key(label.p, key))
			fail_msg("a click on \"%s\" selects %.*s", label.p, (int)key.n, key.p);
	}
	spots_free(&spots);
	buf_free(&label);
	return n;
}

static void a_click_selects_an_object_a_group_or_a_deleted_object(void **)
{
	struct rig r;

	create_deployment(&r);
	rig_type(&r, "wait 5");
	assert_int_equal(click_every_object(&r, 200, 55), 5);
	assert_int_equal(click_every_object(&r, 80, 24), 3);
	rig_type_each(&r, "kubectl delete deployment web; wait 5");
	assert_int_equal(click_every_object(&r, 200, 55), 5);
	rig_close(&r);
}

static void slow_a_click_selects_every_object_of_the_demos(void **)
{
	static const int demos[] = {13, 14, 15, 16, 23, 24, 25, 26, 27, 28, 29, 33, 34, 35};
	int clicks = 0;

	for (size_t i = 0; i < sizeof demos / sizeof *demos; i++) {
		struct rig r;

		rig_open_demo(&r, demos[i]);
		for (size_t step = 0; step <= player_steps(r.p); step++, player_step(r.p)) {
			clicks += click_every_object(&r, 80, 24);
			clicks += click_every_object(&r, 100, 30);
			clicks += click_every_object(&r, 200, 55);
		}
		rig_close(&r);
	}
	assert_true(clicks > 500);
}

/* --- rows */

static void a_lease_has_its_newest_renewal_after_a_takeover(void **)
{
	struct rig r;
	char revision[32];

	create_deployment(&r);
	rig_type_each(&r, "kill scheduler-1; wait 25; wait 6");
	rig_draw(&r, 120, 36);
	const char *row = rig_row(&r, r.s.l.body[PANE_STORE].y);
	struct bytes key = BYTES("/registry/leases/kube-system/kube-scheduler");

	snprintf(revision, sizeof revision, " %" PRId64 " ",
		 mvcc_get(store_of(&r.s), key, 0)->main);
	assert_contains(row, revision);
	assert_true(strstr(row, "scheduler-2, 0 s ago") || strstr(row, "scheduler-2, 1 s ago"));
	assert_true(rig_shows_styled(&r, "Lease kube-scheduler", STYLE_NORMAL));
	rig_close(&r);
}

static void zoomed_members_keep_the_lanes(void **)
{
	struct rig r;

	create_deployment(&r);
	rig_type(&r, "wait 5");
	r.v.focus = PANE_MEMBERS;
	r.v.zoom = true;
	assert_contains(rig_draw(&r, 100, 30), "[+ReplicaSet]");
	assert_true(r.s.l.part[PART_SEQUENCE].h >= SEQUENCE_ROWS_OF_AN_ELECTION);
	assert_contains(rig_draw(&r, 200, 55), "[+ReplicaSet]");
	assert_lacks(rig_draw(&r, 80, 24), "[+ReplicaSet]"); /* they are in CLIENT */
	rig_close(&r);
}

static void watch_does_not_deny_the_leases_that_it_counts(void **)
{
	struct rig r;

	create_deployment(&r);
	rig_type_each(&r, "wait 5; kill apiserver-1");
	assert_contains(rig_draw(&r, 100, 30), " 4 leases ");
	assert_lacks(buf_str(&r.picture), "no leases");
	rig_close(&r);
}

static void a_watcher_names_the_type_of_its_last_event(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, "set etcd 3.6; kube on; kubectl create configmap c");
	assert_contains(rig_draw(&r, 100, 30), "/configmaps/  synced  [PUT rev ");
	rig_type(&r, "kubectl delete configmap c");
	assert_contains(rig_draw(&r, 100, 30), "/configmaps/  synced  [DELETE rev ");
	rig_close(&r);
}

static void the_count_of_hidden_nodes_is_whole_at_every_width(void **)
{
	struct rig r;

	rig_open_demo_at(&r, 29, 1);
	for (int columns = 60; columns <= 130; columns++) {
		const char *nodes = strstr(rig_draw(&r, columns, 30), "NODES");

		assert_non_null(nodes);
		if (!bytes_find((struct bytes){nodes, strcspn(nodes, "\n")}, BYTES(" more")))
			fail_msg("at %d columns: %.*s", columns, (int)strcspn(nodes, "\n"), nodes);
	}
	rig_close(&r);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_click_selects_an_object_a_group_or_a_deleted_object),
	    cmocka_unit_test(slow_a_click_selects_every_object_of_the_demos),
	    cmocka_unit_test(a_lease_has_its_newest_renewal_after_a_takeover),
	    cmocka_unit_test(zoomed_members_keep_the_lanes),
	    cmocka_unit_test(watch_does_not_deny_the_leases_that_it_counts),
	    cmocka_unit_test(a_watcher_names_the_type_of_its_last_event),
	    cmocka_unit_test(the_count_of_hidden_nodes_is_whole_at_every_width),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

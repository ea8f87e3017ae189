#include "tui/model/writers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "kube/machinery/audit.h"
#include "tui/model/subject.h"

enum { REVISIONS_READ = 4096, KIND_BYTES = 16 };

struct reader {
	struct writers *out;
	const struct world *w;
	const struct writers_query *q;
	int room;
	bool only_creations;
	bool step_wrote;      /* so one lane stays free for its writers */
	const char *kubelets; /* the name of the lane that the healthy ones share */
};

static bool is_in_trouble(enum kube_condition c)
{
	return c == KUBE_DOWN || c == KUBE_PAUSED;
}

/* ---- lanes ---- */

static int find_lane(const struct writers *ws, struct bytes name)
{
	for (int i = 0; i < ws->nlanes; i++)
		if (bytes_is(name, ws->lanes[i].name))
			return i;
	return -1;
}

/* Returns the lane, or -1 if it is new and fewer than `reserve` lanes would remain. */
static int add_lane(struct reader *r, struct bytes name, enum writer_class class, int reserve)
{
	struct writers *ws = r->out;

	name.n = name.n < sizeof ws->lanes->name ? name.n : sizeof ws->lanes->name - 1;
	int found = find_lane(ws, name);

	if (found >= 0 || ws->nlanes + reserve >= r->room)
		return found;
	struct writer_lane *lane = &ws->lanes[ws->nlanes];

	*lane = (struct writer_lane){.class = class, .condition = KUBE_RUNS, .first = INT64_MAX};
	memcpy(lane->name, name.p, name.n);
	return ws->nlanes++;
}

static enum writer_class class_of_actor(const struct kube_actor_view *a)
{
	if (a->is_controller)
		return WRITER_CONTROLLER;
	if (!a->elects)
		return WRITER_API_SERVER;
	return a->is_scheduler ? WRITER_SCHEDULER : WRITER_MANAGER;
}

static bool find_actor(const struct world *w, struct bytes name, struct kube_actor_view *a)
{
	for (size_t i = 0; kube_actor_at(w, i, a); i++)
		if (bytes_is(name, a->name))
			return true;
	return false;
}

/* Does another replica of its program believe that it leads, too? */
static bool has_rival(const struct world *w, const struct kube_actor_view *a)
{
	struct kube_actor_view other;
	int leaders = 0;

	for (size_t i = 0; a->leads && kube_actor_at(w, i, &other); i++)
		leaders += other.leads && class_of_actor(&other) == class_of_actor(a);
	return leaders > 1;
}

/* A controller gets a lane only if it is in trouble and its manager is not. */
static void add_troubled_programs(struct reader *r)
{
	struct kube_actor_view a;
	bool manager_runs = true;

	for (size_t i = 0; kube_actor_at(r->w, i, &a); i++) {
		if (!a.is_controller)
			manager_runs = !is_in_trouble(a.condition);
		if ((is_in_trouble(a.condition) || has_rival(r->w, &a)) && !a.is_kubelet &&
		    (!a.is_controller || manager_runs))
			add_lane(r, bytes_of(a.name), class_of_actor(&a), r->step_wrote);
	}
}

static void add_troubled_kubelets(struct reader *r)
{
	struct kube_node_view node;
	char name[48];

	for (size_t i = 0; kube_node_at(r->w, i, &node); i++) {
		if (node.powered && !is_in_trouble(node.kubelet))
			continue;
		snprintf(name, sizeof name, "kubelet %s", node.name);
		int lane = add_lane(r, bytes_of(name), WRITER_KUBELET, r->step_wrote);

		if (lane < 0)
			return;
		r->out->lanes[lane].condition = node.powered ? node.kubelet : KUBE_DOWN;
		r->kubelets = "other kubelets";
	}
}

static void read_conditions(struct reader *r)
{
	struct kube_actor_view a;

	for (struct writer_lane *l = r->out->lanes; l < r->out->lanes + r->out->nlanes; l++)
		if (find_actor(r->w, bytes_of(l->name), &a)) {
			l->condition = a.condition;
			l->elects = a.elects;
			l->leads = a.leads;
		}
}

static int lane_of(struct reader *r, const struct audit_write *write, int reserve)
{
	const char *writer = write->client ? write->client : write->writer;
	struct kube_actor_view a;

	if (!writer && write->by_etcd)
		return add_lane(r, BYTES("etcd: lease expired"), WRITER_OTHERS, reserve);
	struct bytes name = writer ? kube_short_name(writer) : BYTES("etcdctl");
	int lane = find_lane(r->out, name);

	if (lane >= 0)
		return lane;
	if (bytes_starts(name, BYTES("kubelet ")))
		return add_lane(r, bytes_of(r->kubelets), WRITER_KUBELET, reserve);
	if (bytes_is(name, "apiserver"))
		return add_lane(r, BYTES("apiserver-1"), WRITER_API_SERVER, reserve);
	return add_lane(r, name, find_actor(r->w, name, &a) ? class_of_actor(&a) : WRITER_USER,
			reserve);
}

/* ---- cells ---- */

static struct bytes kind_label(struct bytes key)
{
	const char *kind = kube_kind_of_key(key);
	size_t n = 0;

	if (kind)
		return bytes_of(kind);
	while (n < key.n && n < KIND_BYTES && key.p[key.n - n - 1] != '/')
		n++;
	return (struct bytes){key.p + key.n - n, n};
}

static bool are_equal(const struct writer_cell *a, const struct writer_cell *b)
{
	return a->lane == b->lane && a->change == b->change && a->is_new == b->is_new &&
	       bytes_eq(a->kind, b->kind);
}

void writers_join(struct writers *ws)
{
	int n = 0;

	for (int i = 0; i < ws->ncells; i++) {
		int equal = 0;

		while (equal < n && !are_equal(&ws->cells[equal], &ws->cells[i]))
			equal++;
		if (equal < n)
			ws->cells[equal].count += ws->cells[i].count;
		else
			ws->cells[n++] = ws->cells[i];
	}
	ws->ncells = n;
}

/* Cells are collected from the newest.  Returns false if there is no room for another. */
static bool add_row(struct reader *r, int lane, const struct row *row)
{
	struct writers *ws = r->out;
	struct writer_cell cell = {.lane = lane,
				   .kind = kind_label(row_key(row)),
				   .change = row_is_tombstone(row) ? WRITER_DELETES
					     : row->version == 1   ? WRITER_CREATES
								   : WRITER_UPDATES,
				   .count = 1,
				   .revision = row->main,
				   .is_new = row->main > r->q->before_step};
	int next = ws->ncells - 1;

	while (next >= 0 && ws->cells[next].lane != lane)
		next--;
	if (next >= 0 && are_equal(&ws->cells[next], &cell)) {
		ws->cells[next].count++;
		ws->cells[next].revision = cell.revision;
	} else if (ws->ncells < WRITER_CELLS_MAX) {
		ws->cells[ws->ncells++] = cell;
	} else {
		return false;
	}
	ws->lanes[lane].first = cell.revision;
	return true;
}

static bool is_shown(const struct reader *r, const struct row *row)
{
	const struct writers_query *q = r->q;

	if (r->only_creations && (row_is_tombstone(row) || row->version > 1))
		return false;
	if (q->unfolded)
		return true;
	return q->keys.n ? subject_names_key(q->keys, row_key(row))
			 : kube_noise_of_key(row_key(row)) == KUBE_NO_NOISE;
}

static bool is_by_user(const struct audit_write *write)
{
	return write && write->writer && strcmp(write->writer, "kubectl") == 0;
}

/* What the cluster wrote while it started is left out, once a user has written something. */
static int64_t first_revision(const struct reader *r)
{
	int64_t first = r->q->last > REVISIONS_READ ? r->q->last - REVISIONS_READ : 1;

	for (int64_t revision = first; first == 1 && !r->q->keys.n && revision <= r->q->last;
	     revision++)
		if (is_by_user(kube_write_at(r->w, revision)))
			return revision;
	return first;
}

/* With `overflow`, the step's writers that find no lane share the last one.  Returns false if that
 * is needed and not allowed.  An earlier step's writer without a lane ends the search. */
static bool read_writes(struct reader *r, bool overflow)
{
	for (int64_t revision = r->q->last, first = first_revision(r); revision >= first;
	     revision--) {
		const struct audit_write *write = kube_write_at(r->w, revision);

		for (size_t i = write ? write->nrows : 0; i-- > 0;) {
			if (!is_shown(r, write->rows[i]))
				continue;
			int lane = lane_of(r, write, overflow);

			if (lane < 0 && (revision > r->q->before_step || r->only_creations)) {
				if (!overflow)
					return false;
				lane = add_lane(r, BYTES("others"), WRITER_OTHERS, 0);
			}
			if (lane < 0 || !add_row(r, lane, write->rows[i]))
				return true;
		}
	}
	return true;
}

/* The first revision from `revision` on that is shown; above the last if there is none. */
static int64_t next_shown(const struct reader *r, int64_t revision)
{
	if (revision < r->q->last - REVISIONS_READ)
		revision = r->q->last - REVISIONS_READ;
	for (; revision <= r->q->last; revision++) {
		const struct audit_write *write = kube_write_at(r->w, revision);

		if (write && write->nrows && is_shown(r, write->rows[0]))
			break;
	}
	return revision;
}

/* If there are more writers than lanes, the user and those who create objects get their own; then
 * those who wrote first. */
static void add_first_writers(struct reader *r)
{
	int64_t first = first_revision(r);

	if (!r->only_creations && first <= r->q->before_step)
		first = r->q->before_step + 1;
	for (int all = 0; all < 2; all++)
		for (int64_t i = next_shown(r, first); i <= r->q->last; i = next_shown(r, i + 1)) {
			const struct audit_write *write = kube_write_at(r->w, i);

			if (all || is_by_user(write) || write->rows[0]->version == 1)
				lane_of(r, write, 1);
		}
}

/* ---- order ---- */

static int by_revision(const void *a, const void *b)
{
	const struct writer_cell *x = a, *y = b;

	if (x->revision != y->revision)
		return x->revision < y->revision ? -1 : 1;
	return x->change != y->change ? (int)x->change - (int)y->change
				      : bytes_cmp(x->kind, y->kind);
}

static int by_class(const void *a, const void *b)
{
	const struct writer_lane *x = a, *y = b;

	if (x->class != y->class)
		return (int)x->class - (int)y->class;
	if (x->class == WRITER_CONTROLLER && x->first != y->first)
		return x->first < y->first ? -1 : 1;
	return strcmp(x->name, y->name);
}

static void sort(struct writers *ws)
{
	struct writer_lane before[WRITER_LANES_MAX];

	memcpy(before, ws->lanes, sizeof before);
	qsort(ws->lanes, (size_t)ws->nlanes, sizeof *ws->lanes, by_class);
	for (int i = 0; i < ws->ncells; i++)
		ws->cells[i].lane = find_lane(ws, bytes_of(before[ws->cells[i].lane].name));
	qsort(ws->cells, (size_t)ws->ncells, sizeof *ws->cells, by_revision);
}

static void begin(struct reader *r)
{
	*r->out = (struct writers){.only_creations = r->only_creations};
	r->kubelets = "kubelets";
	add_troubled_programs(r);
	add_troubled_kubelets(r);
}

void writers_read(struct writers *out, const struct world *w, const struct writers_query *q)
{
	struct reader r = {.out = out,
			   .w = w,
			   .q = q,
			   .room = q->lanes < WRITER_LANES_MAX ? q->lanes : WRITER_LANES_MAX};

	r.step_wrote = q->before_step < q->last && next_shown(&r, q->before_step + 1) <= q->last;
	r.only_creations = !r.step_wrote && !q->keys.n && !q->unfolded;
	begin(&r);
	if (!read_writes(&r, false)) {
		begin(&r);
		add_first_writers(&r);
		read_writes(&r, true);
	}
	read_conditions(&r);
	sort(out);
}

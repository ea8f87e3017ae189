/* The containers on each node (kubernetes.h).  They are read from the machines, not from the store,
 * so they are true while etcd is unavailable. */
#include <string.h>

#include "kube/components/view.h"
#include "tui/panes/kube/kubernetes.h"
#include "tui/model/lease_life.h"
#include "tui/panes/watch_overview.h"

enum { MARGIN = 10 };

static const char *trouble_of(enum kube_condition c)
{
	return c == KUBE_DOWN ? " DOWN" : c == KUBE_PAUSED ? " PAUSED" : "";
}

static bool runs(const struct kube_node_view *n, size_t i)
{
	return n->powered &&
	       (n->sandboxes[i].state == KUBE_RUNNING || n->sandboxes[i].state == KUBE_STOPPING);
}

static size_t count_running(const struct kube_node_view *n)
{
	size_t count = 0;

	for (size_t i = 0; i < n->nsandboxes; i++)
		count += runs(n, i);
	return count;
}

/* Its name, and what is the matter with it. */
static int draw_node(struct canvas *c, int x, int y, const struct kube_node_view *n)
{
	x = canvas_puts(c, x, y, STYLE_NORMAL, n->name) + 1;
	if (!n->powered)
		return canvas_puts(c, x, y, STYLE_ERROR, "OFF") + 1;
	if (trouble_of(n->kubelet)[0])
		return canvas_printf(c, x, y, STYLE_ERROR, "kubelet%s", trouble_of(n->kubelet)) + 1;
	return x;
}

static void draw_pods(struct canvas *c, int x, int y, const struct kube_node_view *n)
{
	static const char *const states[] = {[KUBE_STARTING] = "starts",
					     [KUBE_RUNNING] = "runs",
					     [KUBE_STOPPING] = "stops",
					     [KUBE_STOPPED] = "exited"};

	if (n->powered && !n->nsandboxes)
		canvas_puts(c, x, y, STYLE_HINT, "no Pods");
	for (size_t i = 0; n->powered && i < n->nsandboxes; i++) {
		const struct kube_sandbox *box = &n->sandboxes[i];
		enum style st = runs(n, i) ? STYLE_LEADER : STYLE_UNCOMMITTED;
		if (x + (int)strlen(box->pod) + 20 > c->columns) {
			canvas_printf(c, x, y, STYLE_NORMAL, MARK_OMITTED " %zu more",
				      n->nsandboxes - i);
			return;
		}
		x = draw_bytes(c, x, y, c->columns - x, st, bytes_of(box->pod), false);
		x = canvas_printf(c, x, y, st, " %s", states[box->state]) + 1;
	}
}

/* "node-1 [2 Pods run]" for as many nodes as fit. */
static void draw_nodes_in_one(const struct scene *s, struct canvas *c, int x, int y, size_t all)
{
	enum { NODE = 20, TROUBLE = 15, MORE = 11 }; /* columns */
	struct kube_node_view n;
	int end = x;

	for (size_t i = 0; kube_node_at(s->w, i, &n); i++)
		end += NODE + (n.powered && trouble_of(n.kubelet)[0] ? TROUBLE : 0);
	bool brief = end > c->columns;

	for (size_t i = 0; kube_node_at(s->w, i, &n); i++) {
		size_t count = count_running(&n);
		bool troubled = n.powered && trouble_of(n.kubelet)[0];
		int width = (int)strlen(n.name) + 9 + (troubled ? TROUBLE : 0);

		if (x + width + (i + 1 < all ? MORE : 0) > c->columns) {
			canvas_printf(c, x, y, STYLE_NORMAL, MARK_OMITTED " %zu more", all - i);
			return;
		}
		x = draw_node(c, x, y, &n);
		if (n.powered)
			x = canvas_printf(c, x, y, count ? STYLE_LEADER : STYLE_HINT,
					  "[%zu Pod%s%s]", count, count == 1 ? "" : "s",
					  brief	       ? ""
					  : count == 1 ? " runs"
						       : " run") +
			    1;
	}
}

static void draw_nodes(const struct scene *s, struct canvas *c, struct rect r)
{
	struct kube_node_view n;
	size_t nodes = 0;

	while (kube_node_at(s->w, nodes, &n))
		nodes++;
	canvas_puts(c, r.x + 1, r.y, STYLE_KEY, "NODES");
	if (nodes > (size_t)r.h)
		draw_nodes_in_one(s, c, r.x + MARGIN, r.y, nodes);
	for (int i = 0; nodes <= (size_t)r.h && kube_node_at(s->w, (size_t)i, &n); i++)
		draw_pods(c, draw_node(c, r.x + MARGIN, r.y + i, &n), r.y + i, &n);
}

/* "12 etcd watches feed 130 API watches" */
static void draw_fan_out(const struct scene *s, struct canvas *c, const struct pane *pane)
{
	size_t upstream = 0, served = 0, leases = lessor_in_charge(s->w)->leases.n;
	scoped(buf) left = {0}, right = {0};
	struct kube_actor_view a;

	for (size_t i = 0; kube_actor_at(s->w, i, &a); i++) {
		upstream += a.watches_of_etcd;
		served += a.watches_served;
	}
	buf_printf(&left, " %zu etcd watch%s", upstream, upstream == 1 ? "" : "es");
	if (c->columns >= COLUMNS_STANDARD)
		buf_printf(&left, " feed%s %zu API watch%s", upstream == 1 ? "s" : "", served,
			   served == 1 ? "" : "es");
	int room = title_room(c, pane, buf_str(&left));
	if (s->touch.events)
		title_add(&right, room, "%llu%s event%s", (unsigned long long)s->touch.events,
			  s->touch.partial ? "+" : "", s->touch.events == 1 ? "" : "s");
	if (leases)
		title_add(&right, room, "%zu lease%s", leases, leases == 1 ? "" : "s");
	draw_title(s, c, pane, 0, c->columns, buf_str(&left), buf_str(&right));
}

void draw_kube_watches(const struct scene *s, struct canvas *c, const struct pane *pane,
		       struct rect r)
{
	struct rect before = canvas_clip(c, r);
	struct kube_node_view n;
	int nodes = !kube_node_at(s->w, 0, &n) ? 0
		    : r.h >= 6 && r.w >= COLUMNS_STANDARD && s->subject < SUBJECT_WATCH &&
			    kube_node_at(s->w, 2, &n) && !kube_node_at(s->w, 3, &n)
			? 3
			: 1;

	if (r.h > nodes)
		draw_watch_overview(s, c, (struct rect){r.x, r.y, r.w, r.h - nodes});
	if (nodes)
		draw_nodes(s, c, (struct rect){r.x, r.y + r.h - nodes, r.w, nodes});
	canvas_clip(c, before);
	draw_fan_out(s, c, pane);
}

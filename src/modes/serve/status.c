/* What the person is told about the clients: where they connect, who is there, who waits. */
#include <inttypes.h>

#include "base/plural.h"
#include "base/text.h"
#include "modes/serve/exchange.h"
#include "shell/interpreter/command.h"
#include "shell/output/report.h"
#include "sim/cluster/client/obstacle.h"

enum { NAMED_MAX = 3 }; /* of those who wait */
enum { STORY_LINES = 2 };

static const char manual_clock[] =
    "The clock is manual: an election, an expiry or a delay needs `wait`.";

static const char *const states[] = {
    [PORT_CLOSED] = "refuses connections", [PORT_FROZEN] = "is silent", [PORT_OPEN] = "listens"};

/* A member that was down has not learnt of its removal. */
static bool is_removed(const struct world *w, const struct member *m)
{
	return m->condition == MEMBER_REMOVED || cluster_has_removed(w, m);
}

void status_put_endpoints(const struct serving *sv, bool with_scheme, struct buf *out)
{
	const struct world *w = serving_world(sv);
	const char *separator = "";

	for (unsigned i = 0; i < w->nmembers; i++) {
		const struct member *m = w->members[i];
		const char *url = sv->net.ports[i].url;

		if (!w->peers[i].id || m->cluster != w->cluster || is_removed(w, m))
			continue;
		buf_printf(out, "%s%s", separator, with_scheme ? url : strrchr(url, '/') + 1);
		separator = ",";
	}
}

static void put_warning(const struct serving *sv, struct buf *out)
{
	const char *path = sv->feed.recording.path;

	buf_printf(
	    out,
	    "Values, even Secrets, are stored in %s (mode 0600); passwords and tokens are not.",
	    path ? path : "saved files");
}

void status_put_start(const struct serving *sv, struct buf *out)
{
	buf_puts(out, "listening on ");
	status_put_endpoints(sv, true, out);
	buf_putc(out, '\n');
	put_warning(sv, out);
	buf_putc(out, '\n');
}

/* ---- who waits ---- */

struct backlog {
	size_t requests;
	const struct stream *oldest; /* NULL: none waits */
};

/* For its turn to enter the cluster, or for its answer. */
static bool waits(const struct stream *s)
{
	return !s->ended && ((s->exchange && (s->exchange->call || s->exchange->creating)) ||
			     (s->in_inbox.owner && fifo_bytes(&s->in).n));
}

static struct backlog wait_of(const struct connection *c)
{
	struct backlog w = {0};

	for (const struct list_link *k = c->streams.first; k; k = k->next) {
		const struct stream *s = k->owner;
		if (waits(s) && (!w.requests++ || s->waits_since_ms < w.oldest->waits_since_ms))
			w.oldest = s;
	}
	return w;
}

/* "Put, 4 s" */
static void put_wait(struct buf *out, struct backlog w)
{
	const struct stream *s = w.oldest;

	buf_puts(out, rpc_method_name(s->method));
	if (w.requests > 1)
		buf_printf(out, " and %zu more", w.requests - 1);
	buf_printf(out, ", %" PRId64 " s", (s->traffic->now_ms - s->waits_since_ms) / 1000);
}

static void put_waiting(const struct serving *sv, struct buf *out)
{
	scoped(buf) names = {0};
	size_t clients = 0;

	for (const struct list_link *k = sv->net.traffic.connections.first; k; k = k->next) {
		const struct connection *c = k->owner;
		struct backlog w = wait_of(c);
		if (!w.oldest || ++clients > NAMED_MAX)
			continue;
		buf_printf(&names, "%s%s (", names.n ? ", " : "", c->name);
		put_wait(&names, w);
		buf_putc(&names, ')');
	}
	if (clients)
		buf_printf(out, "%zu client%s: %s%s", clients, clients == 1 ? " waits" : "s wait",
			   names.p, clients > NAMED_MAX ? " ..." : ".");
	else
		buf_puts(out, "No client waits.");
}

void status_put_manual_clock(const struct serving *sv, struct buf *out)
{
	put_waiting(sv, out);
	buf_printf(out, " %s\n", manual_clock);
}

bool status_put_unready(const struct serving *sv, struct buf *out)
{
	const struct world *w = serving_world(sv);
	size_t before = out->n;

	for (unsigned i = 0; i < w->nmembers; i++)
		if (w->members[i]->condition == MEMBER_UP && !w->members[i]->was_ready)
			buf_printf(
			    out, "S%u has started, but serves no client until it has caught up.\n",
			    i + 1);
	return out->n > before;
}

/* ---- the story ---- */

static void put_pause(const struct serving *sv, struct buf *out)
{
	const struct traffic *t = &sv->net.traffic;
	bool present = player_is_at_end(sv->feed.player);

	buf_printf(out, "%s for %" PRId64 " s. ", present ? "Paused" : "Looking back",
		   (t->now_ms - sv->pace.ran_ms) / 1000);
	put_waiting(sv, out);
}

static void put_story(const struct serving *sv, struct buf *out)
{
	size_t connections = sv->net.traffic.connections.n;

	if (!serving_runs(sv)) {
		put_pause(sv, out);
		return;
	}
	if (sv->raising.phase) {
		buf_printf(out,
			   "Clients wait until the revision is above %" PRId64
			   ", which they have seen. This needs a leader.",
			   sv->told_revision);
		return;
	}
	if (sv->full || sv->unrecorded)
		buf_printf(out, "Requests are rejected: %s. ",
			   sv->full ? "--max-memory is reached"
				    : "the recording cannot be written");
	buf_printf(out, "%zu connection%s, %zu watcher%s, %" PRIu64 " request%s so far.",
		   connections, plural(connections), sv->watchers.n, plural(sv->watchers.n),
		   sv->requests, plural(sv->requests));
	if (sv->calls.n) {
		buf_putc(out, ' ');
		put_waiting(sv, out);
	}
	if (sv->options.has_manual_clock)
		buf_printf(out, " %s", manual_clock);
}

/* What clients meet while something is wrong. */
static void put_faults(const struct serving *sv, struct buf *out)
{
	const struct world *w = serving_world(sv);
	unsigned leader = world_leader(w);
	size_t before = out->n;

	for (unsigned i = 0; i < w->nmembers; i++)
		if (sv->net.ports[i].state != PORT_OPEN &&
		    w->members[i]->condition != MEMBER_ABSENT)
			buf_printf(out, " S%u %s.", i + 1, states[sv->net.ports[i].state]);
	if (!leader)
		buf_puts(out, " No leader: a write sent to the old leader may time out.");
	else if (out->n > before)
		buf_printf(out, " S%u leads, at %s.", leader, sv->net.ports[leader - 1].url);
}

static void put_hint(const struct serving *sv, struct buf *out)
{
	if (!player_is_at_end(sv->feed.player))
		buf_puts(out, " SPACE returns to the present.");
	else if (sv->pace.speed < 0 && !serving_world(sv)->faulty)
		buf_puts(out,
			 " Messages take no time: `net --delay=20ms` lets you see them travel.");
	else if (sv->activity.filter.n)
		buf_puts(out, " Filtered until `follow off`.");
	else if (serving_runs(sv))
		buf_puts(out, sv->activity.total ? " `show activity` has more."
						 : " `show clients` lists them.");
}

/* The newest lines of the activity log, newest first: a small pane cuts off the end. */
static void put_recent(const struct serving *sv, struct buf *out)
{
	const struct activity_line *line;

	for (size_t n = 0; n < STORY_LINES && (line = activity_newest(&sv->activity, n)); n++)
		activity_put_line(out, line);
}

struct host_status status_of(void *serving)
{
	struct serving *sv = serving;

	buf_clear(&sv->story);
	if (!sv->requests && !sv->activity.total && serving_runs(sv) && !sv->pace.speed) {
		buf_puts(&sv->story, "etcdctl --endpoints=");
		status_put_endpoints(sv, sv->net.tls.context != NULL, &sv->story);
		buf_puts(&sv->story, " put a 1\n");
		put_warning(sv, &sv->story);
	} else {
		if (serving_runs(sv) && !sv->full && !sv->unrecorded && !sv->raising.phase)
			put_recent(sv, &sv->story);
		put_story(sv, &sv->story);
		put_hint(sv, &sv->story);
		if (serving_runs(sv))
			put_faults(sv, &sv->story);
	}
	buf_clear(&sv->followed);
	buf_put_bytes(&sv->followed, buf_bytes(&sv->activity.filter));
	buf_clear(&sv->notice);
	for (size_t i = 0; i + 1 < sv->told.n; i++)
		buf_putc(&sv->notice, sv->told.p[i] == '\n' ? ' ' : sv->told.p[i]);
	buf_clear(&sv->told);
	return (struct host_status){.running = serving_runs(sv),
				    .speed = sv->pace.speed,
				    .story = buf_str(&sv->story),
				    .notice = buf_str(&sv->notice),
				    .followed = buf_bytes(&sv->followed)};
}

/* ---- show ---- */

static void put_connection(struct buf *out, const struct connection *c)
{
	struct backlog w = wait_of(c);
	size_t watchers = 0;
	bool stalled = false;

	for (const struct list_link *k = c->streams.first; k; k = k->next) {
		const struct exchange *x = ((const struct stream *)k->owner)->exchange;
		watchers += x ? x->watchers.n : 0;
		stalled |= x && x->stalled;
	}
	buf_printf(out, "%-16s S%u  %-15s %8" PRIu64 " %8zu  ", c->name[0] ? c->name : "-",
		   c->member, c->peer, c->requests, watchers);
	text_safe(out, bytes_of(c->agent), false);
	if (w.oldest) {
		buf_puts(out, "\n    waits: ");
		put_wait(out, w);
	}
	if (c->cut)
		buf_puts(out, "\n    cut off until `heal`");
	if (stalled)
		buf_printf(out, "\n    stalled: it has not read %zu KiB", c->unsent / KIB);
	buf_putc(out, '\n');
}

static void put_clients(const struct serving *sv, struct buf *out)
{
	const struct list_link *k = sv->net.traffic.connections.first;

	put_story(sv, out);
	buf_putc(out, '\n');
	for (unsigned i = 0; i < serving_world(sv)->nmembers; i++)
		buf_printf(out, "S%u %s at %s\n", i + 1, states[sv->net.ports[i].state],
			   sv->net.ports[i].url);
	if (k)
		buf_puts(out,
			 "\nCLIENT           AT  FROM            REQUESTS WATCHERS  USER AGENT\n");
	for (; k; k = k->next)
		put_connection(out, k->owner);
}

static void put_clients_json(const struct serving *sv, struct buf *out)
{
	for (const struct list_link *k = sv->net.traffic.connections.first; k; k = k->next) {
		const struct connection *c = k->owner;
		buf_putc(out, '{');
		report_text(out, "name", c->name[0] ? c->name : NULL);
		report_member(out, "member", c->member);
		report_text(out, "from", c->peer);
		report_bytes(out, "user_agent", bytes_of(c->agent));
		report_uint(out, "requests", c->requests);
		report_uint(out, "pending", wait_of(c).requests);
		report_bool(out, "cut", c->cut);
		buf_puts(out, "}\n");
	}
}

static void put_activity(const struct activity *a, struct buf *out)
{
	size_t n = 0;

	while (activity_newest(a, n))
		n++;
	if (!n)
		buf_puts(out, "no failure, fault, expiry or lock so far\n");
	while (n--)
		activity_put_line(out, activity_newest(a, n));
}

static bool asks_for_json(const struct command_line *l)
{
	if (l->nargs == 3)
		return (bytes_is(l->args[1], "-w") || bytes_is(l->args[1], "--write-out")) &&
		       bytes_is(l->args[2], "json");
	return l->nargs == 2 &&
	       (bytes_is(l->args[1], "-w=json") || bytes_is(l->args[1], "--write-out=json"));
}

static void put_endpoint(const struct serving *sv, struct bytes name, struct buf *out,
			 struct buf *err)
{
	const struct world *w = serving_world(sv);
	unsigned number = command_member(w, name);
	enum member_condition condition =
	    number ? world_member(w, number)->condition : MEMBER_ABSENT;

	if (number && is_removed(w, world_member(w, number)))
		buf_printf(err, "S%u has been removed from the cluster", number);
	else if (condition != MEMBER_ABSENT)
		buf_printf(out, "%s\n", sv->net.ports[number - 1].url);
	else if (bytes_is(name, "leader"))
		buf_puts(err, "there is no leader: `wait leader` waits for an election");
	else if (bytes_is(name, "follower"))
		buf_puts(err, "there is no follower");
	else
		buf_printf(err, "unknown member \"%.*s\": expected %s, leader or follower",
			   (int)name.n, name.p, command_member_range(w));
}

static void show_endpoints(const struct serving *sv, const struct command_line *l, struct buf *out,
			   struct buf *err)
{
	if (l->nargs > 2) {
		buf_puts(err, "usage: show endpoints [MEMBER]");
	} else if (l->nargs == 2) {
		put_endpoint(sv, l->args[1], out, err);
	} else {
		status_put_endpoints(sv, true, out);
		buf_putc(out, '\n');
	}
}

bool status_show(const struct serving *sv, const struct command_line *l, struct buf *out,
		 struct buf *err)
{
	struct bytes what = l->nargs == 1 ? l->args[0] : BYTES("");

	if (asks_for_json(l) && bytes_is(l->args[0], "clients")) {
		put_clients_json(sv, out);
	} else if (bytes_is(what, "clients")) {
		put_clients(sv, out);
	} else if (bytes_is(what, "activity")) {
		put_activity(&sv->activity, out);
	} else if (l->nargs && bytes_is(l->args[0], "endpoints")) {
		show_endpoints(sv, l, out, err);
	} else {
		return false;
	}
	return true;
}

void status_report_cluster(const struct serving *sv, struct buf *out)
{
	static const char *const ports[] = {
	    [PORT_CLOSED] = "closed", [PORT_FROZEN] = "silent", [PORT_OPEN] = "open"};
	const struct world *w = serving_world(sv);

	report_member(out, "leader", world_leader(w));
	report_int(out, "revision", world_member(w, world_counters_member(w))->store.current_rev);
	report_open(out, "members", '[');
	for (unsigned i = 0; i < w->nmembers; i++) {
		report_open(out, NULL, '{');
		report_member(out, "name", i + 1);
		report_text(out, "url", sv->net.ports[i].url);
		report_text(out, "port", ports[sv->net.ports[i].state]);
		buf_putc(out, '}');
	}
	buf_putc(out, ']');
}

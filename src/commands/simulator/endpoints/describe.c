#include "commands/simulator/endpoints/describe.h"

#include <inttypes.h>

#include "base/text.h"
#include "kube/object/object.h"
#include "sim/endpoints/events/events.h"

enum { VALUE_BYTES = 40, NAMED_WATCHERS = 10, WIDEST_COLUMN = 80 };

void describe_value(struct buf *out, struct bytes value)
{
	if (bytes_starts(value, BYTES("k8s")) && object_head(value).form != OBJECT_NONE) {
		buf_putc(out, '<');
		object_put_summary(out, value);
		buf_putc(out, '>');
	} else if (value.n) {
		text_safe(out,
			  (struct bytes){value.p, value.n < VALUE_BYTES ? value.n : VALUE_BYTES},
			  false);
		buf_puts(out, value.n > VALUE_BYTES ? "..." : "");
	}
}

static void put_count(struct buf *out, uint64_t n, const char *one, const char *many)
{
	buf_printf(out, "%" PRIu64 " %s", n, n == 1 ? one : many);
}

/* ---- the proxy ---- */

static void put_range(struct buf *out, struct key_range range)
{
	text_word(out, range.key);
	buf_puts(out, range.end.n ? ".." : "");
	if (range.end.n && !key_range_is_from_key(range))
		text_word(out, range.end);
}

void describe_cached(struct buf *out, struct cached_range entry)
{
	const struct range_request *q = entry.request;
	const struct range_response *r = &entry.response->range;

	put_range(out, q->range);
	if (q->revision)
		buf_printf(out, " --rev=%" PRId64, q->revision);
	if (r->n && !q->range.end.n && !q->keys_only) {
		buf_puts(out, " = ");
		describe_value(out, row_value(r->kvs[0]));
	} else {
		buf_puts(out, ": ");
		put_count(out, (uint64_t)r->count, "key", "keys");
	}
	buf_printf(out, " at rev %" PRId64, entry.response->header.revision);
}

/* The watcher of a `lock` or `elect` has no number, so it goes by its client's name. */
static void put_receiver(struct buf *out, const struct watch_client *c, bool is_first)
{
	if (!is_first)
		buf_putc(out, ' ');
	if (watch_is_relay(c))
		text_safe(out, bytes_of(c->client), false);
	else
		buf_printf(out, "w%" PRIu32, c->number);
}

void describe_shared_watch(struct buf *out, const struct world *w, const struct shared_watch *s)
{
	const struct watch_client *relay = world_watch(w, s->relay);

	if (s->receivers.n > NAMED_WATCHERS)
		buf_printf(out, "%zu watchers", s->receivers.n);
	else
		for (size_t i = 0; i < s->receivers.n; i++)
			put_receiver(out, world_watch(w, s->receivers.v[i].watcher), i == 0);
	buf_puts(out, ": one watch of ");
	put_range(out, s->range);
	if (relay->state == WATCH_WAITING)
		buf_puts(out, ", connecting");
	else
		buf_printf(out, " at %s", address_name(relay->at));
}

static void put_proxy(struct buf *out, const struct world *w, const struct proxy *p)
{
	buf_printf(out, "cache: %zu of %d entries\n", p->cache.entries.n, RANGE_CACHE_ENTRIES);
	for (size_t i = p->cache.entries.n; i-- > 0;) {
		buf_puts(out, "  ");
		describe_cached(out, p->cache.entries.v[i]);
		buf_puts(out, proxy_is_stale(w, p, p->cache.entries.v[i]) ? "  STALE\n" : "\n");
	}
	buf_printf(
	    out,
	    "watches: %zu for clients, %d of its own; events: %" PRIu64 " in, %" PRIu64 " out\n",
	    p->watches.all.n, PROXY_OWN_WATCHES, p->watches.events_in, p->watches.events_out);
	for (size_t i = 0; i < p->watches.all.n; i++) {
		buf_puts(out, "  ");
		describe_shared_watch(out, w, &p->watches.all.v[i]);
		buf_putc(out, '\n');
	}
	buf_printf(out, "leases renewed: %zu; keep-alives: %" PRIu64 " in, %" PRIu64 " out\n",
		   p->renewals.all.n, p->renewals.received, p->renewals.sent);
}

/* ---- kine ---- */

static void put_name(struct buf *out, struct bytes name)
{
	text_safe(out, name, false);
}

/* Appends a cell and pads it to `width`; returns the width that its column needs. */
static int put_cell(struct buf *out, void (*put)(struct buf *, struct bytes), struct bytes text,
		    int width)
{
	size_t start = out->n;

	put(out, text);
	int columns = text_columns(bytes_from(buf_bytes(out), start));

	buf_printf(out, "%*s  ", columns < width ? width - columns : 0, "");
	return columns > width && columns <= WIDEST_COLUMN ? columns : width;
}

struct widths {
	int id, name, value;
};

static struct widths put_kine_row(struct buf *out, struct kine_row row, struct widths widths)
{
	size_t start = out->n;

	buf_printf(out, "%*" PRId64, widths.id, row.id);
	widths.id = (int)(out->n - start);
	buf_puts(out, "  ");
	widths.name = put_cell(out, put_name, row.name, widths.name);
	buf_printf(out, "%-9d%-9d%-16" PRId64 " %-14" PRId64 " %-6" PRId64 " ", row.created,
		   row.deleted, row.create_revision, row.prev_revision, row.lease);
	widths.value = put_cell(out, describe_value, row.value, widths.value);
	describe_value(out, row.old_value);
	while (out->p[out->n - 1] == ' ')
		out->n--;
	buf_putc(out, '\n');
	return widths;
}

static void put_kine_table(struct buf *out, const struct world *w)
{
	struct widths widths = {.id = sizeof "id" - 1, .value = sizeof "value" - 1};
	struct buf trial = {0};

	for (uint64_t i = 0; i < kine_row_count(w); i++) {
		buf_clear(&trial);
		widths = put_kine_row(&trial, kine_row_at(w, i), widths);
	}
	buf_free(&trial);
	buf_printf(
	    out,
	    "%*s  %-*s  created  deleted  create_revision  prev_revision  lease  %-*s  old_value\n",
	    widths.id, "id", widths.name, "name", widths.value, "value");
	for (uint64_t i = 0; i < kine_row_count(w); i++)
		put_kine_row(out, kine_row_at(w, i), widths);
}

/* ---- any endpoint ---- */

const char *endpoint_role(const struct world *w, unsigned address)
{
	return endpoint_at(w, address)->kind->actor.name;
}

void describe_counters(struct buf *out, const struct world *w, unsigned address)
{
	const struct proxy *p = proxy_at(w, address);

	if (p) {
		put_count(out, p->cache.hits, "hit, ", "hits, ");
		put_count(out, p->cache.misses, "miss", "misses");
		buf_puts(out, p->options.ns.prefix.n ? "  namespace " : "");
		describe_value(out, p->options.ns.prefix);
	} else if (address == ADDRESS_E1) {
		const struct member *m = events_etcd_member(w);
		buf_printf(out, "rev %" PRId64 "  ", m->store.current_rev);
		put_count(out, (uint64_t)m->store.live_keys, "key", "keys");
		buf_puts(out, alarms_have(&m->alarms, ALARM_NO_SPACE) ? "  NOSPACE" : "");
	} else {
		buf_printf(out, "last id %" PRId64 "  polled %" PRId64, kine_last_id(w),
			   kine_polled_id(w));
	}
}

static void put_events_etcd(struct buf *out, const struct world *w)
{
	const struct member *m = events_etcd_member(w);

	buf_printf(out, "applied index %" PRIu64 ", compacted revision %" PRId64 "\n", m->applied,
		   m->store.compact_rev > 0 ? m->store.compact_rev : 0);
	buf_printf(out, "database %" PRId64 " bytes, quota %" PRId64 "\n", m->file_size,
		   endpoint_backend(w, ADDRESS_E1)->cfg.quota_bytes);
}

void describe_endpoint(struct buf *out, const struct world *w, unsigned address)
{
	bool up = endpoint_is_up(w, address);

	buf_printf(out, "%s %s  %s  ", address_name(address), endpoint_role(w, address),
		   up ? "running" : "down");
	describe_counters(out, w, address);
	buf_putc(out, '\n');
	if (address == ADDRESS_K1)
		put_kine_table(out, w);
	else if (address == ADDRESS_E1)
		put_events_etcd(out, w);
	else if (up)
		put_proxy(out, w, proxy_at(w, address));
}

#include "shell/output/metrics.h"

#include <inttypes.h>

#include "base/minmax.h"
#include "etcd/api/version.h"
#include "shell/output/prometheus.h"
#include "sim/cluster/client/address.h"
#include "sim/cluster/join.h"

#define FSYNC "etcd_disk_wal_fsync_duration_seconds"

/* The metrics that have one series, without labels. */
enum { SCALARS = 20 };
struct scalars {
	struct scalar {
		const char *type, *name;
		int64_t value;
		const char *help;
	} v[SCALARS];
};

static int64_t pending_proposals(const struct member *m)
{
	int64_t pending = (int64_t)m->own_proposals.n;

	for (size_t i = 0; i < m->waiting.n; i++)
		pending += m->waiting.v[i].phase == AWAITS_APPLY;
	return pending;
}

static struct scalars scalars_of(const struct world *w, const struct member *m)
{
	const struct member_stats *stats = &m->stats;
	const struct mvcc *store = &m->store;
	uint64_t committed = stats->has_saved_hard_state ? m->storage.hard_state.commit : 0;

	return (struct scalars){{
	    {"gauge", "etcd_server_has_leader", m->lead_seen != 0,
	     "1 if the member knows a leader."},
	    {"gauge", "etcd_server_is_leader", m->role_seen == STATE_LEADER,
	     "1 if the member is the leader."},
	    {"gauge", "etcd_server_is_learner", server_is_learner(m),
	     "1 if the member is a learner."},
	    {"counter", "etcd_server_leader_changes_seen_total", stats->leader_changes,
	     "New leaders seen."},
	    {"gauge", "etcd_server_proposals_committed_total", (int64_t)committed,
	     "The commit index that this process saved last."},
	    {"gauge", "etcd_server_proposals_applied_total", (int64_t)m->applied,
	     "The applied index."},
	    {"gauge", "etcd_server_proposals_pending", pending_proposals(m),
	     "Proposals handed to Raft and not yet applied."},
	    {"counter", "etcd_server_proposals_failed_total", stats->proposals_failed,
	     "Proposals that were dropped or timed out."},
	    {"gauge", "etcd_server_quota_backend_bytes", w->settings.quota_bytes,
	     "The storage quota."},
	    {"gauge", "etcd_mvcc_db_total_size_in_bytes", m->file_size,
	     "Estimated size of the database file."},
	    {"gauge", "etcd_mvcc_db_total_size_in_use_in_bytes", server_file_size(store->size),
	     "Estimated size without free pages."},
	    {"gauge", "etcd_debugging_mvcc_keys_total", store->live_keys, "Keys that exist."},
	    {"gauge", "etcd_debugging_mvcc_current_revision", store->current_rev,
	     "The store's revision."},
	    {"gauge", "etcd_debugging_mvcc_compact_revision", store->compact_rev,
	     "The revision of the last compaction."},
	    {"gauge", "etcd_debugging_mvcc_watcher_total", (int64_t)m->watchable.watchers.n,
	     "Watchers."},
	    {"counter", "etcd_mvcc_put_total", (int64_t)stats->puts, "Puts applied."},
	    {"counter", "etcd_mvcc_delete_total", (int64_t)stats->deletes, "Deletes applied."},
	    {"counter", "etcd_mvcc_range_total", (int64_t)stats->ranges,
	     "Ranges read, with those of a transaction's compares."},
	    {"counter", "etcd_debugging_mvcc_events_total", (int64_t)stats->events,
	     "Events sent to watchers."},
	    {"counter", "etcd_debugging_server_lease_expired_total", stats->leases_expired,
	     "Expired leases that this member has revoked."},
	}};
}

const char *metrics_why_unavailable(const struct member *m)
{
	switch (m->condition) {
	case MEMBER_UP:
		return member_is_joining(m) ? "is still joining" : NULL;
	case MEMBER_DOWN:
		return "is down";
	case MEMBER_PAUSED:
		return "is paused";
	case MEMBER_REMOVED:
		return "has been removed";
	default:
		return "has not been started";
	}
}

/* ---- the page ---- */

static void put_fsyncs(struct buf *out, const struct latency *l)
{
	struct histogram h = {.name = FSYNC, .labels = ""};

	prometheus_put_family(out, FSYNC, "histogram", "Simulated duration of WAL fsyncs.");
	for (unsigned i = 0; i < LATENCY_BOUNDS; i++)
		prometheus_put_bucket(out, &h, INT64_C(1) << i, l->buckets[i]);
	prometheus_end_histogram(out, &h, l->buckets[LATENCY_BOUNDS], (int64_t)l->sum_ms);
}

void metrics_put_page(struct buf *out, const struct world *w, const struct member *m)
{
	struct scalars scalars = scalars_of(w, m);

	prometheus_put_family(out, "etcd_server_version", "gauge", "The simulated release.");
	buf_printf(out, "etcd_server_version{server_version=\"%s\"} 1\n",
		   etcd_release(w->cfg.etcd_version)->server);
	prometheus_put_family(out, "etcd_server_id", "gauge", "The member's ID.");
	buf_printf(out, "etcd_server_id{server_id=\"%" PRIx64 "\"} 1\n", m->id);
	for (const struct scalar *s = scalars.v; s < scalars.v + SCALARS; s++)
		prometheus_put(out, s->type, s->name, s->value, s->help);
	put_fsyncs(out, &m->stats.wal_fsync);
}

/* ---- the table ---- */

enum { ROW_MEMBER, ROW_UP, ROW_SCALARS, ROW_SUM = ROW_SCALARS + SCALARS, ROW_COUNT, ROWS };

struct column {
	struct buf cells[ROWS];
};

static void fill_names(struct column *c, const struct world *w)
{
	struct scalars scalars = scalars_of(w, world_member(w, 1));

	buf_puts(&c->cells[ROW_MEMBER], "metric");
	buf_puts(&c->cells[ROW_UP], "up");
	for (size_t i = 0; i < SCALARS; i++)
		buf_puts(&c->cells[ROW_SCALARS + i], scalars.v[i].name);
	buf_puts(&c->cells[ROW_SUM], FSYNC "_sum");
	buf_puts(&c->cells[ROW_COUNT], FSYNC "_count");
}

static void fill_values(struct column *c, const struct world *w, const struct member *m)
{
	bool is_up = !metrics_why_unavailable(m);

	buf_puts(&c->cells[ROW_MEMBER], address_name(m->number));
	buf_put_i64(&c->cells[ROW_UP], is_up);
	if (!is_up) {
		for (size_t row = ROW_SCALARS; row < ROWS; row++)
			buf_putc(&c->cells[row], '-');
		return;
	}
	struct scalars scalars = scalars_of(w, m);

	for (size_t i = 0; i < SCALARS; i++)
		buf_put_i64(&c->cells[ROW_SCALARS + i], scalars.v[i].value);
	prometheus_put_seconds(&c->cells[ROW_SUM], (int64_t)m->stats.wal_fsync.sum_ms);
	buf_put_i64(&c->cells[ROW_COUNT], (int64_t)latency_count(&m->stats.wal_fsync));
}

static size_t widest_cell(const struct column *columns, size_t n)
{
	size_t width = 0;

	for (size_t i = 0; i < n; i++)
		for (size_t row = 0; row < ROWS; row++)
			width = max_size(width, columns[i].cells[row].n);
	return width;
}

/* Prints the first column in each block, with as many of the others as fit. */
static void put_blocks(struct buf *out, const struct column *columns, size_t n)
{
	enum { LINE = 80, GAP = 2 };
	size_t name_width = widest_cell(columns, 1), width = GAP + widest_cell(columns + 1, n - 1);
	size_t per_block = (LINE - name_width) / width;

	for (size_t first = 1; first < n; first += per_block) {
		buf_puts(out, first > 1 ? "\n" : "");
		for (size_t row = 0; row < ROWS; row++) {
			buf_printf(out, "%-*s", (int)name_width, columns[0].cells[row].p);
			for (size_t i = first; i < min_size(first + per_block, n); i++)
				buf_printf(out, "%*s", (int)width, columns[i].cells[row].p);
			buf_putc(out, '\n');
		}
	}
}

void metrics_put_table(struct buf *out, const struct world *w)
{
	struct column columns[1 + MEMBERS_MAX] = {};
	size_t n = 1;

	fill_names(columns, w);
	for (unsigned i = 0; i < w->nmembers; i++)
		if (w->members[i]->condition != MEMBER_ABSENT &&
		    w->members[i]->condition != MEMBER_REMOVED)
			fill_values(&columns[n++], w, w->members[i]);
	put_blocks(out, columns, n);
	for (size_t i = 0; i < n; i++)
		for (size_t row = 0; row < ROWS; row++)
			buf_free(&columns[i].cells[row]);
}

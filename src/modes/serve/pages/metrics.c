/* /metrics, with etcd's names, types and buckets.  A metric that the simulation does not measure is
 * absent, never zero. */
#include <inttypes.h>

#include "etcd/api/version.h"
#include "modes/serve/pages/pages.h"

/* ---- the text format ---- */

static void put_family(struct buf *out, const char *name, const char *type, const char *help)
{
	buf_printf(out, "# HELP %s %s\n# TYPE %s %s\n", name, help, name, type);
}

static void gauge(struct buf *out, const char *name, int64_t value, const char *help)
{
	put_family(out, name, "gauge", help);
	buf_printf(out, "%s %" PRId64 "\n", name, value);
}

static void counter(struct buf *out, const char *name, uint64_t value, const char *help)
{
	put_family(out, name, "counter", help);
	buf_printf(out, "%s %" PRIu64 "\n", name, value);
}

struct histogram {
	const char *name, *labels;
	uint64_t count; /* in the buckets written so far */
};

static void put_bucket(struct buf *out, struct histogram *h, int64_t bound_ms, uint64_t count)
{
	h->count += count;
	buf_printf(out, "%s_bucket{%s%sle=\"", h->name, h->labels, *h->labels ? "," : "");
	if (bound_ms == INT64_MAX)
		buf_puts(out, "+Inf");
	else
		buf_printf(out, "%g", (double)bound_ms / 1000);
	buf_printf(out, "\"} %" PRIu64 "\n", h->count);
}

static void end_histogram(struct buf *out, struct histogram *h, uint64_t unbounded, int64_t sum_ms)
{
	const char *open = *h->labels ? "{" : "", *close = *h->labels ? "}" : "";

	put_bucket(out, h, INT64_MAX, unbounded);
	buf_printf(out, "%s_sum%s%s%s %.3f\n", h->name, open, h->labels, close,
		   (double)sum_ms / 1000);
	buf_printf(out, "%s_count%s%s%s %" PRIu64 "\n", h->name, open, h->labels, close, h->count);
}

static void put_latency(struct buf *out, const char *name, const struct latency *l,
			const char *help)
{
	struct histogram h = {.name = name, .labels = ""};

	put_family(out, name, "histogram", help);
	for (unsigned i = 0; i < LATENCY_BOUNDS; i++)
		put_bucket(out, &h, INT64_C(1) << i, l->buckets[i]);
	end_histogram(out, &h, l->buckets[LATENCY_BOUNDS], (int64_t)l->sum_ms);
}

/* ---- the member ---- */

static int64_t pending_proposals(const struct member *m)
{
	int64_t pending = (int64_t)m->own_proposals.n;

	for (size_t i = 0; i < m->waiting.n; i++)
		pending += m->waiting.v[i].phase == AWAITS_APPLY;
	return pending;
}

static void put_server(struct buf *out, const struct world *w, const struct member *m)
{
	put_family(out, "etcd_server_version", "gauge", "The simulated release.");
	buf_printf(out, "etcd_server_version{server_version=\"%s\"} 1\n",
		   etcd_release(w->cfg.etcd_version)->server);
	put_family(out, "etcd_server_id", "gauge", "The member's ID.");
	buf_printf(out, "etcd_server_id{server_id=\"%" PRIx64 "\"} 1\n", m->id);
	gauge(out, "etcd_server_has_leader", m->lead_seen != 0, "1 if the member knows a leader.");
	gauge(out, "etcd_server_is_leader", m->role_seen == STATE_LEADER,
	      "1 if the member is the leader.");
	gauge(out, "etcd_server_is_learner", server_is_learner(m), "1 if the member is a learner.");
	counter(out, "etcd_server_leader_changes_seen_total", m->stats.leader_changes,
		"New leaders seen.");
	gauge(out, "etcd_server_proposals_committed_total",
	      m->stats.has_saved_hard_state ? (int64_t)m->storage.hard_state.commit : 0,
	      "The commit index.");
	gauge(out, "etcd_server_proposals_applied_total", (int64_t)m->applied,
	      "The applied index.");
	gauge(out, "etcd_server_proposals_pending", pending_proposals(m),
	      "Proposals handed to Raft and not yet applied.");
	counter(out, "etcd_server_proposals_failed_total", m->stats.proposals_failed,
		"Proposals that were dropped or timed out.");
	gauge(out, "etcd_server_quota_backend_bytes", w->settings.quota_bytes,
	      "The storage quota.");
}

static void put_store(struct buf *out, const struct member *m)
{
	const struct mvcc *store = &m->store;

	gauge(out, "etcd_mvcc_db_total_size_in_bytes", m->file_size,
	      "Estimated size of the database file.");
	gauge(out, "etcd_mvcc_db_total_size_in_use_in_bytes", server_file_size(store->size),
	      "Estimated size without free pages.");
	gauge(out, "etcd_debugging_mvcc_keys_total", store->live_keys, "Keys that exist.");
	gauge(out, "etcd_debugging_mvcc_current_revision", store->current_rev,
	      "The store's revision.");
	gauge(out, "etcd_debugging_mvcc_compact_revision", store->compact_rev,
	      "The revision of the last compaction.");
	gauge(out, "etcd_debugging_mvcc_watcher_total", (int64_t)m->watchable.watchers.n,
	      "Watchers.");
	counter(out, "etcd_mvcc_put_total", m->stats.puts, "Puts applied.");
	counter(out, "etcd_mvcc_delete_total", m->stats.deletes, "Deletes applied.");
	counter(out, "etcd_mvcc_range_total", m->stats.ranges,
		"Ranges read, with those of a transaction's compares.");
	counter(out, "etcd_debugging_mvcc_events_total", m->stats.events,
		"Events sent to watchers.");
	counter(out, "etcd_debugging_server_lease_expired_total", m->stats.leases_expired,
		"Leases that expired while this member was the leader.");
	put_latency(out, "etcd_disk_wal_fsync_duration_seconds", &m->stats.wal_fsync,
		    "Simulated duration of WAL fsyncs.");
}

/* ---- calls of real clients ---- */

typedef void series_writer(struct buf *out, const char *name, const char *labels,
			   const struct method_counters *c);

static void put_started(struct buf *out, const char *name, const char *labels,
			const struct method_counters *c)
{
	buf_printf(out, "%s{%s} %" PRIu64 "\n", name, labels, c->started);
}

static void put_handled(struct buf *out, const char *name, const char *labels,
			const struct method_counters *c)
{
	for (enum rpc_code code = RPC_OK; code < RPC_CODES; code++)
		buf_printf(out, "%s{grpc_code=\"%s\",%s} %" PRIu64 "\n", name, rpc_code_name(code),
			   labels, c->handled[code]);
}

static void put_handling(struct buf *out, const char *name, const char *labels,
			 const struct method_counters *c)
{
	struct histogram h = {.name = name, .labels = labels};

	if (!c->started)
		return;
	for (size_t i = 0; i < HANDLING_BUCKETS; i++)
		put_bucket(out, &h, handling_bounds_ms[i], c->buckets[i]);
	end_histogram(out, &h, c->buckets[HANDLING_BUCKETS], c->total_ms);
}

static void put_method_labels(struct buf *out, const struct rpc_method *m)
{
	const char *one_request = rpc_streams_responses(m) ? "server_stream" : "unary";

	buf_printf(out, "grpc_method=\"%s\",grpc_service=\"%.*s\",grpc_type=\"%s\"",
		   rpc_method_name(m), (int)strcspn(m->path + 1, "/"), m->path + 1,
		   rpc_streams_requests(m) ? "bidi_stream" : one_request);
}

static void put_calls(struct buf *out, const struct rpc_counters *calls, unsigned version)
{
	static const struct {
		const char *name, *type, *help;
		series_writer *put;
	} families[] = {
	    {"grpc_server_started_total", "counter", "Calls started.", put_started},
	    {"grpc_server_handled_total", "counter", "Calls ended, by status.", put_handled},
	    {"grpc_server_handling_seconds", "histogram", "Real duration of calls.", put_handling},
	};
	struct buf labels = {0};

	for (size_t f = 0; f < sizeof families / sizeof *families; f++) {
		put_family(out, families[f].name, families[f].type, families[f].help);
		for (size_t i = 0; i < rpc_method_count; i++) {
			buf_clear(&labels);
			put_method_labels(&labels, &rpc_methods[i]);
			if (rpc_methods[i].since <= version)
				families[f].put(out, families[f].name, labels.p,
						&calls->methods[i]);
		}
	}
	buf_free(&labels);
}

static int64_t open_watch_streams(const struct rpc_counters *calls)
{
	const struct method_counters *watch =
	    &calls->methods[rpc_method_at_route(BYTES("watch"), ETCD_NEWEST) - rpc_methods];
	uint64_t open = watch->started;

	for (enum rpc_code code = RPC_OK; code < RPC_CODES; code++)
		open -= watch->handled[code];
	return (int64_t)open;
}

void metrics_put(struct buf *out, const struct world *w, const struct member *m,
		 const struct rpc_counters *calls)
{
	put_server(out, w, m);
	put_store(out, m);
	gauge(out, "etcd_debugging_mvcc_watch_stream_total", open_watch_streams(calls),
	      "Watch streams of real clients.");
	counter(out, "etcd_network_client_grpc_received_bytes_total", calls->received_bytes,
		"Bytes of request messages.");
	counter(out, "etcd_network_client_grpc_sent_bytes_total", calls->sent_bytes,
		"Bytes of response messages.");
	put_calls(out, calls, w->cfg.etcd_version);
}

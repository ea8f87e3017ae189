/* /metrics: the member's metrics, and those of the calls of real clients. */
#include <inttypes.h>

#include "etcd/api/version.h"
#include "modes/serve/pages/pages.h"
#include "shell/output/metrics.h"
#include "shell/output/prometheus.h"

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
		prometheus_put_bucket(out, &h, handling_bounds_ms[i], c->buckets[i]);
	prometheus_end_histogram(out, &h, c->buckets[HANDLING_BUCKETS], c->total_ms);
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
	scoped(buf) labels = {0};

	for (size_t f = 0; f < sizeof families / sizeof *families; f++) {
		prometheus_put_family(out, families[f].name, families[f].type, families[f].help);
		for (size_t i = 0; i < rpc_method_count; i++) {
			buf_clear(&labels);
			put_method_labels(&labels, &rpc_methods[i]);
			if (rpc_methods[i].since <= version)
				families[f].put(out, families[f].name, labels.p,
						&calls->methods[i]);
		}
	}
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
	metrics_put_page(out, w, m);
	prometheus_put(out, "gauge", "etcd_debugging_mvcc_watch_stream_total",
		       open_watch_streams(calls), "Watch streams of real clients.");
	prometheus_put(out, "counter", "etcd_network_client_grpc_received_bytes_total",
		       (int64_t)calls->received_bytes, "Bytes of request messages.");
	prometheus_put(out, "counter", "etcd_network_client_grpc_sent_bytes_total",
		       (int64_t)calls->sent_bytes, "Bytes of response messages.");
	put_calls(out, calls, w->cfg.etcd_version);
}

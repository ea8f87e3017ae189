#include "shell/output/prometheus.h"

#include <inttypes.h>

void prometheus_put_family(struct buf *out, const char *name, const char *type, const char *help)
{
	buf_printf(out, "# HELP %s %s\n# TYPE %s %s\n", name, help, name, type);
}

void prometheus_put(struct buf *out, const char *type, const char *name, int64_t value,
		    const char *help)
{
	prometheus_put_family(out, name, type, help);
	buf_printf(out, "%s %" PRId64 "\n", name, value);
}

void prometheus_put_seconds(struct buf *out, int64_t ms)
{
	buf_printf(out, "%" PRId64 ".%03d", ms / 1000, (int)(ms % 1000));
}

void prometheus_put_bucket(struct buf *out, struct histogram *h, int64_t bound_ms, uint64_t count)
{
	h->count += count;
	buf_printf(out, "%s_bucket{%s%sle=\"", h->name, h->labels, *h->labels ? "," : "");
	if (bound_ms == INT64_MAX)
		buf_puts(out, "+Inf");
	else
		buf_printf(out, "%g", (double)bound_ms / 1000);
	buf_printf(out, "\"} %" PRIu64 "\n", h->count);
}

void prometheus_end_histogram(struct buf *out, struct histogram *h, uint64_t unbounded,
			      int64_t sum_ms)
{
	const char *open = *h->labels ? "{" : "", *close = *h->labels ? "}" : "";

	prometheus_put_bucket(out, h, INT64_MAX, unbounded);
	buf_printf(out, "%s_sum%s%s%s ", h->name, open, h->labels, close);
	prometheus_put_seconds(out, sum_ms);
	buf_printf(out, "\n%s_count%s%s%s %" PRIu64 "\n", h->name, open, h->labels, close,
		   h->count);
}

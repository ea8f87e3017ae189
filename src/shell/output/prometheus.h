/* Writes Prometheus's text format.  Times are given in milliseconds, and written in seconds. */
#ifndef SHELL_OUTPUT_PROMETHEUS_H
#define SHELL_OUTPUT_PROMETHEUS_H

#include <stdint.h>

#include "base/buf.h"

/* Appends the lines that precede a metric's series.  `type` is "gauge", "counter" or "histogram". */
void prometheus_put_family(struct buf *out, const char *name, const char *type, const char *help);
/* Appends a metric that has one series, without labels. */
void prometheus_put(struct buf *out, const char *type, const char *name, int64_t value,
		    const char *help);
/* Appends a time as the value of a series: "0.100". */
void prometheus_put_seconds(struct buf *out, int64_t ms);

/* A histogram that is being written. */
struct histogram {
	const char *name, *labels; /* labels: a="b",c="d", or "" */
	uint64_t count;		   /* in the buckets written so far */
};

/* Appends the next bucket.  `count` excludes the earlier buckets. */
void prometheus_put_bucket(struct buf *out, struct histogram *h, int64_t bound_ms, uint64_t count);
/* Appends the last bucket, which has no bound, and the sum and the count. */
void prometheus_end_histogram(struct buf *out, struct histogram *h, uint64_t unbounded,
			      int64_t sum_ms);

#endif

/* How etcdscope's own panes and texts round the remaining time of a lease. */
#ifndef SHELL_OUTPUT_LEASE_TIME_H
#define SHELL_OUTPUT_LEASE_TIME_H

#include <stdint.h>

/* Converts milliseconds to seconds.  It rounds up, so only a lease that has expired has 0 s left.  etcd's
 * `lease timetolive` rounds down instead. */
static inline int64_t lease_seconds_left(int64_t left_ms)
{
	return left_ms > 0 ? (left_ms - 1) / 1000 + 1 : 0;
}

#endif

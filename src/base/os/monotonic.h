/* The machine's monotonic clock, for intervals of real time.  Its origin is unspecified. */
#ifndef BASE_OS_MONOTONIC_H
#define BASE_OS_MONOTONIC_H

#include <stdint.h>

int64_t monotonic_us(void);
int64_t monotonic_ms(void);

#endif

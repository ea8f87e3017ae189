/* The seeds of random tests.  The environment variable TEST_SEED chooses the sample. */
#ifndef TESTS_SUITE_SEED_H
#define TESTS_SUITE_SEED_H

#include <stdint.h>

/* Returns seed number n of the chosen sample, which is n itself by default.  Samples share no seed
 * while n is below 2^32. */
uint64_t test_seed(uint64_t n);

/* Returns whether TEST_SEED is unset, empty or 0.  A percentage or a count describes one sample, so
 * assert it only then. */
bool test_seed_is_default(void);

#endif

/* Support for AddressSanitizer, which reports any access to poisoned memory.  In other builds,
 * HAS_ASAN is 0 and the macros have no effect. */
#ifndef BASE_ASAN_H
#define BASE_ASAN_H

#if defined(__SANITIZE_ADDRESS__)
#define HAS_ASAN 1
#elif defined(__has_feature)
#define HAS_ASAN __has_feature(address_sanitizer)
#else
#define HAS_ASAN 0
#endif

#if HAS_ASAN
#include <sanitizer/asan_interface.h>
#else
#define ASAN_POISON_MEMORY_REGION(p, n) ((void)0)
#define ASAN_UNPOISON_MEMORY_REGION(p, n) ((void)0)
#endif

/* Marks a function that may access poisoned memory. */
#define ASAN_UNCHECKED __attribute__((no_sanitize_address))

#endif

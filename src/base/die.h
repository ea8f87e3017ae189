/* Failures that only a bug or an exhausted machine can cause: the program ends in one place.
 *
 * A user's mistake is never handled here; it is a value with a text (etcd/api/error.h).
 */
#ifndef BASE_DIE_H
#define BASE_DIE_H

#include <stddef.h>
#include <stdlib.h>

/* Called once before the program aborts, to put the terminal right.  Async-signal-safe. */
void die_set_hook(void (*hook)(void));

/* Prints "etcdscope: FILE:LINE: text" and aborts, after the hook. */
[[noreturn]] void die_at(const char *file, int line, const char *text);

#define die(text) die_at(__FILE__, __LINE__, text)

/* An assertion that stays on in every build. */
#define check_that(cond) ((cond) ? (void)0 : die_at(__FILE__, __LINE__, "broken: " #cond))

/* malloc, calloc, realloc that end the program when memory is out.  The caller frees.
 * The garbage collector scans these blocks for pointers (base/memory/README.md). */
void *xmalloc(size_t n);
void *xcalloc(size_t n, size_t size);
void *xrealloc(void *p, size_t n);
/* The same for blocks that it does not scan: text, and whatever a library will free. */
void *xmalloc_unscanned(size_t n);
void *xrealloc_unscanned(void *p, size_t n);
char *xstrdup(const char *s);

/* Frees any of these, or a block that a library has allocated.  The collector must see every free,
 * so `make layers` rejects a file that calls free without this header. */
void xfree(void *p);
#define free(p) xfree(p)

/* Declares a local `struct type` that type_free frees when its block ends:
 *
 *	scoped(buf) text = {0};
 *
 * The variable needs an initialiser, and must not be copied or returned: it would be freed twice.
 * The compiler checks neither. */
#define scoped(type) [[gnu::cleanup(type##_free)]] struct type

#endif

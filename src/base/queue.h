/* A growing array whose first element is as cheap to remove as its last: QUEUE(int) q = {0};
 * queue_push(&q, 3); q.v[0]; q.n; queue_remove(&q, 0); queue_free(&q).
 *
 * It is read like a VEC, but `v` advances inside its block.  Every change may move the elements.
 */
#ifndef BASE_QUEUE_H
#define BASE_QUEUE_H

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

struct queue_block {
	char *begin, *end;
};

#define QUEUE(type)                                                                                \
	struct {                                                                                   \
		type *v;                                                                           \
		size_t n;                                                                          \
		struct queue_block block;                                                          \
	}

/* Helpers of the macros below.  Sizes and offsets are in bytes.  Each returns the new address of
 * the first element. */
void *queue_open_gap(struct queue_block *b, void *v, size_t used, size_t at, size_t size);
void *queue_close_gap(void *v, size_t used, size_t at, size_t size);
void *queue_duplicate(struct queue_block *b, const void *v, size_t used);

/* Inserts an element at index i. */
#define queue_insert(q, i, ...)                                                                    \
	do {                                                                                       \
		size_t i_ = (i), size_ = sizeof *(q)->v;                                           \
		if (i_ < (q)->n || !(q)->v || (char *)((q)->v + i_) == (q)->block.end)             \
			(q)->v = queue_open_gap(&(q)->block, (q)->v, (q)->n * size_, i_ * size_,   \
						size_);                                            \
		(q)->v[i_] = (__VA_ARGS__);                                                        \
		(q)->n++;                                                                          \
	} while (0)

#define queue_push(q, ...) queue_insert(q, (q)->n, __VA_ARGS__)

/* Removes element i and keeps the order of the others; the shorter side moves. */
#define queue_remove(q, i)                                                                         \
	do {                                                                                       \
		size_t i_ = (i), size_ = sizeof *(q)->v;                                           \
		if (i_ + 1 < (q)->n)                                                               \
			(q)->v = queue_close_gap((q)->v, (q)->n * size_, i_ * size_, size_);       \
		(q)->n--;                                                                          \
	} while (0)

/* Makes `dst` an independent copy, without freeing what it held. */
#define queue_copy(dst, src)                                                                       \
	do {                                                                                       \
		(dst)->v = queue_duplicate(&(dst)->block, (src)->v, (src)->n * sizeof *(src)->v);  \
		(dst)->n = (src)->n;                                                               \
	} while (0)

#define queue_free(q)                                                                              \
	do {                                                                                       \
		free((q)->block.begin);                                                            \
		memset((q), 0, sizeof *(q));                                                       \
	} while (0)

#endif

/* Protobuf, as far as etcd's files need it: fields are added to a buffer in ascending order.
 *
 * A reader walks the fields of a message; what it hands out points into the message.
 */
#ifndef API_PB_H
#define API_PB_H

#include <stdint.h>

#include "base/buf.h"

/* A number that is there although it may be zero (proto2 "always there"). */
void pb_put_number(struct buf *out, unsigned field, uint64_t v);
/* Bytes, text or a nested message that is there although it may be empty. */
void pb_put_bytes(struct buf *out, unsigned field, struct bytes b);
/* What stands before the n bytes of such a field. */
void pb_put_length(struct buf *out, unsigned field, size_t n);

/* Bytes that a varint takes: one for seven bits. */
static inline size_t pb_varint_size(uint64_t v)
{
	return ((size_t)(63 - __builtin_clzll(v | 1)) * 9 + 73) >> 6;
}

struct pb_field {
	uint64_t number;
	uint8_t wire;	    /* 0 a number, 2 bytes, 1 and 5 eight and four of them */
	uint64_t value;	    /* of wire 0 */
	struct bytes bytes; /* of the others */
};

enum pb_result { PB_FIELD, PB_END, PB_SHORT, PB_MALFORMED };

/* A varint is taken off the front. */
enum pb_result pb_get_varint(struct bytes *in, uint64_t *v);
/* The next field, which is taken off the front.  PB_SHORT: the message ends inside of it;
 * PB_MALFORMED: no field has such a number or form (f holds what was read). */
enum pb_result pb_next(struct bytes *in, struct pb_field *f);

/* The first field with a number; all zero if the message has none. */
struct pb_field pb_find(struct bytes message, uint64_t number);

#endif

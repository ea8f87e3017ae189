/* A program of its own, of a few kilobytes: it unpacks the large one when the page opens.  Browsers
 * unpack gzip by themselves, but LZMA makes the page a sixth smaller.
 *
 * Code repeats itself but for its locals, labels and addresses, so build.js sets these apart:
 *
 *     struct layout, the sections before the code, those three, the code without them, the rest
 *
 * Both sides know only the usual opcodes.  They misread the others alike, which loses nothing.
 */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <lzma/LzmaDec.h>

enum { HEADER = LZMA_PROPS_SIZE + 8 }; /* of a .lzma file: the properties, then a size */

static void *take(ISzAllocPtr, size_t n)
{
	return malloc(n);
}

static void give_back(ISzAllocPtr, void *p)
{
	free(p);
}

static unsigned digit(Byte c)
{
	return c - '!' - (c > '<');
}

/* Turns n digits of base 93 (build.js) into bytes, in their place; returns how many those are. */
static size_t read_digits(Byte *text, size_t n)
{
	enum { LOW = 1 << 13, SPARE = 93 * 93 - LOW };
	unsigned bits = 0, count = 0;
	size_t made = 0;

	for (size_t i = 0; i + 1 < n; i += 2) {
		unsigned pair = digit(text[i]) * 93 + digit(text[i + 1]);
		bits |= pair << count;
		for (count += pair % LOW < SPARE ? 14 : 13; count >= 8; count -= 8, bits >>= 8)
			text[made++] = (Byte)bits;
	}
	return made;
}

struct layout {
	uint32_t from, to;		       /* of the code, in the program */
	uint32_t nlocals, nlabels, naddresses; /* in bytes */
};

enum {
	BR = 0x0c,
	BR_IF,
	CALL = 0x10,
	LOCAL_GET = 0x20,
	LOCAL_TEE = 0x22,
	FIRST_LOAD = 0x28,
	LAST_STORE = 0x3e,
	I32_CONST = 0x41,
	I64_CONST
};

/* Puts the code into the program; returns where the rest begins. */
static const Byte *join_code(Byte *program, const struct layout *l, const Byte *locals)
{
	const Byte *labels = locals + l->nlocals, *addresses = labels + l->nlabels,
		   *rest = addresses + l->naddresses;

	for (Byte *out = program + l->from; out < program + l->to;) {
		Byte opcode = *out++ = *rest++;
		bool memory = opcode >= FIRST_LOAD && opcode <= LAST_STORE;
		bool number =
		    memory || opcode == CALL || opcode == I32_CONST || opcode == I64_CONST;

		if (opcode >= LOCAL_GET && opcode <= LOCAL_TEE)
			*out++ = *locals++;
		if (opcode == BR || opcode == BR_IF)
			*out++ = *labels++;
		if (memory) /* its alignment */
			*out++ = *rest++;
		if (opcode == I32_CONST && rest[0] > 127 && rest[1] > 127) {
			rest += 2; /* they mark three bytes, of which the highest comes first */
			for (int i = 2; i >= 0; i--)
				out[i] = *addresses++;
			out += 3;
			number = out[-1] > 127;
		}
		while (number)
			number = (*out++ = *rest++) > 127;
	}
	return rest;
}

/* The program of `size` bytes that a .lzma file in digits holds; NULL: it is damaged.  Nothing is
 * freed: the page throws this instance away. */
void *unpack(Byte *file, size_t ndigits, size_t size)
{
	size_t n = read_digits(file, ndigits);
	const ISzAlloc memory = {take, give_back};
	size_t read = n - HEADER, written = 2 * size; /* room for the layout and the marks */
	struct layout *l = malloc(written);
	Byte *out = malloc(size);
	ELzmaStatus status;

	if (n <= HEADER || !l || !out ||
	    LzmaDecode((Byte *)l, &written, file + HEADER, &read, file, LZMA_PROPS_SIZE,
		       LZMA_FINISH_END, &status, &memory) != SZ_OK ||
	    status != LZMA_STATUS_FINISHED_WITH_MARK)
		return NULL;
	const Byte *apart = (const Byte *)(l + 1);
	memcpy(out, apart, l->from);
	memcpy(out + l->to, join_code(out, l, apart + l->from), size - l->to);
	return out;
}

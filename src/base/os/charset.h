/* The characters of the terminal.
 *
 * The program works in UTF-8, whatever the locale is.  Terminals do too nearly always, also where
 * the locale says nothing (C, POSIX) or is one that the machine lacks, as ssh brings them along. So
 * bytes that are UTF-8 are taken as that, and others as letters of the locale's character set.
 */
#ifndef BASE_OS_CHARSET_H
#define BASE_OS_CHARSET_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum charset_kind {
	CHARSET_UTF8,
	CHARSET_UNKNOWN, /* the locale names none */
	CHARSET_OTHER
};

struct charset {
	enum charset_kind kind;
	uint32_t high[128]; /* what the bytes from 0x80 on stand for; 0: nothing */
};

/* The program's own characters become UTF-8.  Once, before anything else asks for the locale. */
void charset_begin(void);
/* What the user's locale says of the terminal. */
void charset_init(struct charset *c);

/* The character at the beginning of n > 0 bytes: its length, or 0 if more bytes may belong to it.
 * *code is 0 for what stands for nothing. */
size_t charset_decode(const struct charset *c, const char *s, size_t n, uint32_t *code);
/* A byte alone, when nothing more has come. */
uint32_t charset_byte(const struct charset *c, char byte);

#endif

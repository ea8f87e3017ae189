/* Decodes terminal input into Unicode code points.
 *
 * The program works in UTF-8, whatever the locale is.  So do nearly all terminals, even if the
 * locale names no character set (C, POSIX) or is not installed, as is common over ssh.  Valid UTF-8
 * is therefore decoded as such, and other bytes in the locale's character set.
 */
#ifndef BASE_OS_CHARSET_H
#define BASE_OS_CHARSET_H

#include <stddef.h>
#include <stdint.h>

enum charset_kind {
	CHARSET_UTF8,
	CHARSET_UNKNOWN, /* the locale names no character set */
	CHARSET_OTHER
};

struct charset {
	enum charset_kind kind;
	uint32_t high[128]; /* the code points of the bytes 0x80 to 0xff; 0: unassigned */
};

/* Sets LC_CTYPE to a UTF-8 locale, if one exists.  Call it before any other use of the locale. */
void charset_begin(void);
/* Fills `c` from the user's locale. */
void charset_init(struct charset *c);

/* Decodes the first character of n > 0 bytes into *code, which is 0 if it is invalid.  Returns its
 * length in bytes, or 0 if it may be incomplete. */
size_t charset_decode(const struct charset *c, const char *s, size_t n, uint32_t *code);
/* Returns the code point of a byte that is not part of a UTF-8 sequence, or U+FFFD if it has none. */
uint32_t charset_byte(const struct charset *c, char byte);

#endif

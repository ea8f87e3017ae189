/* Hexadecimal digits, for the readers of numbers and escapes. */
#ifndef BASE_GO_HEX_H
#define BASE_GO_HEX_H

/* Returns the value of a hexadecimal digit of either case, or -1 for any other character. */
static inline int hex_digit(char c)
{
	if (c >= '0' && c <= '9')
		return c - '0';
	c = (char)(c | 0x20);
	return c >= 'a' && c <= 'f' ? c - 'a' + 10 : -1;
}

#endif

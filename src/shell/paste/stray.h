/* Finds shell syntax that a command would otherwise take as a key or value, such as the >log of
 * `del /a >log`.  etcdscope-script(5) has the rules. */
#ifndef SHELL_PASTE_STRAY_H
#define SHELL_PASTE_STRAY_H

#include "base/buf.h"

struct stray {
	struct bytes word;  /* as written, with its quotes; empty: there is none */
	const char *reason; /* static; it continues a sentence that begins with the word */
};

/* Returns the first such word from offset `from` on, which is 0 or the end of a word.  `command` is one
 * that pasted_read has produced; its block is not searched.  In a program, $((...)) is allowed. */
struct stray stray_find(struct bytes command, size_t from, bool is_program);
/* Appends the error message for such a word.  It omits the word if that may be a password. */
void stray_put_error(struct buf *err, struct stray stray, bool may_be_password);

#endif

/* Finds shell syntax that a command would otherwise take as a key or value, such as the >log of
 * `del /a >log`.  etcdscope-script(5) has the rules. */
#ifndef SHELL_PASTE_STRAY_H
#define SHELL_PASTE_STRAY_H

#include "base/buf.h"
#include "base/vec.h"

struct stray {
	struct bytes word;   /* as written, with its quotes */
	const char *reason;  /* static; it continues a sentence that begins with the word */
	bool is_valid_value; /* it is rejected only as a key of get, del or watch */
};

struct strays {
	struct stray *v;
	size_t n, cap;
};

enum stray_rules {
	STRAY_CURRENT,
	STRAY_MIGRATED /* also the 2> of `2> /dev/null`, which was a word before 1.0.21 */
};

/* Returns all such words in their order; free the list with vec_free.  `command` is one that pasted_read
 * has produced; its block is not searched.  In a program, $((...)) is allowed. */
struct strays stray_find(struct bytes command, bool is_program, enum stray_rules rules);
/* Appends the error message for such a word.  It omits the word if that may be a password. */
void stray_put_error(struct buf *err, struct stray stray, bool may_be_password);

#endif

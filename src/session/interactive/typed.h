/* The arguments of the handlers of LAYER_SESSION commands. */
#ifndef SESSION_TYPED_H
#define SESSION_TYPED_H

#include "session/interactive/session.h"

struct typed {
	const struct command_line *l;
	struct buf *out, *err;
};

/* Appends the command's usage error to t->err.  Returns false. */
bool typed_wrong(const struct typed *t);
/* Returns a copy of argument i as a string, which the caller frees. */
char *typed_word(const struct typed *t, size_t i);
/* The same for the name of a file, in which a leading ~/ is the home directory. */
char *typed_path(const struct typed *t, size_t i);

#endif

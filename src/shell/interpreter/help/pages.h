/* The pages of `help` that describe no command, term or setting. */
#ifndef SHELL_INTERPRETER_HELP_PAGES_H
#define SHELL_INTERPRETER_HELP_PAGES_H

#include "base/buf.h"

struct help_page {
	const char *topics[12]; /* its name, then other words that select it */
	const char *summary;
	const char *text;
};

/* Ends with a page without text. */
extern const struct help_page help_pages[];

/* Appends the page of a topic.  For a man page, such as etcdscope-serve, that is its contents and how to
 * read it.  Returns false, and appends nothing, if the topic has no page. */
bool help_put_page(struct buf *out, struct bytes topic);

#endif

/* Messages for the page's script, which takes them after each call (web_outbox_kind). */
#ifndef WEB_OUTBOX_H
#define WEB_OUTBOX_H

#include "base/buf.h"

enum outbox_kind {
	OUTBOX_DOWNLOAD, /* a file and its name */
	OUTBOX_SOLUTION, /* a script to keep, and the name of its exercise */
	OUTBOX_SETTINGS,
	OUTBOX_HISTORY, /* a typed line */
	/* The lesson that another has replaced.  The name is "untouched", "typed" if it has work,
	 * or "closed" if `new` had left its exercise. */
	OUTBOX_LEFT
};

/* Copies name and text. */
void outbox_add(enum outbox_kind kind, const char *name, struct bytes text);

#endif

/* Files that are compiled in as a last resort: tables that src/tools/build/embed.sh makes from demos/
 * and themes/. */
#ifndef SESSION_BUILTIN_H
#define SESSION_BUILTIN_H

#include "base/buf.h"

struct builtin {
	const char *name; /* "01-write-path.scope" */
	const char *text;
	size_t length;
};

extern const struct builtin builtin_demos[], builtin_solutions[];
extern const size_t builtin_ndemos, builtin_nsolutions;
extern const char builtin_manual_headings[]; /* from src/tools/build/manual-headings.sh */

/* Demo i, or NULL after the last.  The web page has its own list (modes/web/files.c). */
const struct builtin *builtin_demo(size_t i);
/* The reference solution of the exercise in that file; NULL if there is none, as in the web page. */
const struct builtin *builtin_solution(const char *name);
/* Appends the manual's headings for the search of `help` (shell/interpreter/help/entries.h).  The web page
 * has none. */
void builtin_put_manual_headings(struct buf *out);

#endif

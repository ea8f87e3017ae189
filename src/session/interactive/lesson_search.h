/* Finds lessons by their words. */
#ifndef SESSION_INTERACTIVE_LESSON_SEARCH_H
#define SESSION_INTERACTIVE_LESSON_SEARCH_H

#include "session/interactive/session.h"

/* Looks for the one demo, incident or exercise that has all the words in its title or summary, and appends
 * what `demo` takes to open it.  If there are several, or the words are misspelt, it names the candidates in
 * `err`.  If there is none, it appends nothing to either. */
void lesson_find_by_title(struct session *s, const char *words, struct buf *argument,
			  struct buf *err);
/* Appends the built-in lessons for the search of `help` (shell/interpreter/help/entries.h), without their
 * answers, hints and goals. */
void lessons_put_searchable(struct buf *out);

#endif

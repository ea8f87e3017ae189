/* `help WORDS` for words that are no topic: a search of all help. */
#ifndef SHELL_INTERPRETER_HELP_SEARCH_H
#define SHELL_INTERPRETER_HELP_SEARCH_H

#include "shell/interpreter/help/entries.h"

/* Appends the best results, each a line to type and a title.  `shown` is the command whose page has been
 * printed, or NULL; the results then follow "See also", and omit it.  Returns false, and appends nothing, if
 * there is no result. */
bool help_search(const struct help_request *request, const struct command_row *shown,
		 struct buf *out);
/* Appends the line that shows an entry, as it is typed at the prompt or in the user's shell. */
void help_put_line(struct buf *out, const struct help_entry *e, bool is_for_shell);

#endif

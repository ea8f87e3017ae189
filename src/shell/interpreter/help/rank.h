/* Ranks the entries of the help by their relevance to a query. */
#ifndef SHELL_INTERPRETER_HELP_RANK_H
#define SHELL_INTERPRETER_HELP_RANK_H

#include "shell/interpreter/help/entries.h"

/* Returns a score for each entry: 0 if it has no word of the query, and higher for a better match.
 * Only the first 24 words of the query count.  The caller frees the array. */
float *help_rank(const struct help_entries *entries, struct bytes query);

#endif

/* The built-in filters after a |.  They take their input in pieces, and keep their state in struct pipe. */
#ifndef CMD_PIPES_H
#define CMD_PIPES_H

#include "shell/interpreter/syntax/words.h"
#include "shell/output/output_parts.h"

/* Replaces the text of b from offset `from` on by the output of n filters for it.  `ends` says that it is
 * their last input.  Standard error goes where pipes[0].errors says, and a line that passes unchanged keeps
 * its kind.  Free the filters with pipes_free. */
void pipes_filter(struct buf *b, struct output_parts *parts, size_t from, struct pipe *pipes,
		  size_t n, bool ends);
/* The same for the whole output of a parsed line, whose filters stay as they are.  parts may be NULL. */
void pipes_filter_all(struct buf *b, struct output_parts *parts, size_t from,
		      const struct words *line);
/* Returns true if `text`, as the filters' next input, would reach a head that has printed all its lines.  In
 * a shell, SIGPIPE then ends the command. */
bool pipes_are_broken_by(const struct pipe *pipes, size_t n, struct bytes text);
/* Copies n filters with their state.  Both copies refer to the same patterns. */
void pipes_copy(struct pipe *to, const struct pipe *from, size_t n);
void pipes_free(struct pipe *pipes, size_t n);

#endif

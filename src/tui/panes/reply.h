/* Finds the request that the CLIENT pane shows, and formats its reply. */
#ifndef PANES_REPLY_H
#define PANES_REPLY_H

#include "tui/layout/scene.h"

/* Returns true if the last command made the call.  The call must have a label (label_of). */
bool call_is_of_last_command(const struct scene *s, const struct call *c);
/* Returns 1 + the index of the newest input before `end` that CLIENT lists, or 0 if there is no
 * recent one.  It skips commands that only step or inspect, and settings unless they are the latest
 * input. */
size_t reply_command_before(const struct scene *s, size_t end);
/* Appends a line of output and a newline, escaped for a terminal.  Adds the line's kind and fields
 * to `parts`.  Leaves out a prompt of etcdctl, because the session has already asked for that input.
 * The new parts keep the line's command unless it is `own`, which becomes 0. */
void reply_put_line(struct buf *out, struct output_parts *parts, struct output line, uint32_t own);
/* Returns how many bytes of a reply are worth formatting: enough for some pages beyond the pane's
 * scroll position, or all if that is SIZE_MAX. */
size_t reply_bytes_in_sight(const struct scene *s);
/* For a call whose client has no result yet, appends "waiting for S1 to respond ..." or "paused". */
void reply_put_waiting(struct buf *out, const struct world *w, const struct call *c);
/* Appends the reply as etcdctl prints it, escaped for a terminal and without a final newline, and
 * adds its fields to `parts`.  A command's output is cut at reply_bytes_in_sight.  An open request
 * gives "waiting for S1 to respond ...", and a reply that a quiz hides gives "?". */
void reply_put(const struct scene *s, struct buf *out, struct output_parts *parts);

/* Appends the revision, log index and term of call c, or of the current step if c is NULL.  If
 * `time` is set, the elapsed simulated time follows.  While a quiz hides the numbers, each is "?"
 * and no time follows. */
void reply_put_numbers(const struct scene *s, struct buf *out, const struct call *c, bool time);

#endif

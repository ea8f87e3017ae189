/* Which request the client's pane is about, and its reply as text. */
#ifndef PANES_REPLY_H
#define PANES_REPLY_H

#include "tui/layout/scene.h"

/* Did the command that ran last make this call, which has a label? */
bool call_is_of_last_command(const struct scene *s, const struct call *c);
/* 1 + the newest input before `end` that does more than step or look; 0: there is none. */
size_t reply_command_before(const struct scene *s, size_t end);
/* Appends a line of output, safe for a terminal and with its newline.  It keeps its kind and fields. */
void reply_put_line(struct buf *out, struct output_parts *parts, struct output line);
/* Bytes of a reply that reach some pages beyond what the pane shows. */
size_t reply_bytes_in_sight(const struct scene *s);
/* The reply as etcdctl prints it, safe for a terminal: what is in sight, and all of it. */
void reply_put(const struct scene *s, struct buf *out, struct output_parts *parts);
void reply_put_whole(const struct scene *s, struct buf *out);

/* Appends the numbers of a call, or (c NULL) of the step.  time: also how long it has taken. */
void reply_put_numbers(const struct scene *s, struct buf *out, const struct call *c, bool time);

#endif

/* The commands of the session, each with what it printed.
 *
 * Commands that only step or configure the simulator are left out; what they printed belongs to the
 * command before them.  A response that comes late is named after its command:
 *
 *     > wait 4
 *       put /a 2: Error: context deadline exceeded
 */
#ifndef TUI_PANES_TRANSCRIPT_H
#define TUI_PANES_TRANSCRIPT_H

#include "tui/layout/scene.h"

/* A command and its output.  Both texts are safe for a terminal. */
struct exchange {
	uint32_t number; /* the command's number in the shell; 0 if it has none */
	struct buf command;
	struct output_parts command_parts;
	struct buf reply;	   /* lines, without a final newline */
	struct output_parts parts; /* the kinds and fields of the reply's lines */
	bool events_apart; /* the watch events in the reply are a side effect, which WATCH shows */
};

static inline struct output exchange_command(const struct exchange *e)
{
	return output_of(&e->command, &e->command_parts);
}

static inline struct output exchange_reply(const struct exchange *e)
{
	return output_of(&e->reply, &e->parts);
}

struct transcript {
	VEC(struct exchange) list; /* newest first */
	size_t current;		   /* how many of the first belong to the current step */
};

/* Fills t with the current step's exchanges and up to `earlier` older ones, or with those that led
 * to the user's selection.  Long replies are cut (reply_bytes_in_sight).  Free the result with
 * transcript_free. */
void transcript_read(struct transcript *t, const struct scene *s, size_t earlier);
void transcript_free(struct transcript *t);
/* Removes the watch events that are side effects.  Returns false if there were none. */
bool transcript_drop_events(struct transcript *t);
/* Returns true if the newest exchange shows a command that ran and failed; false while there is a
 * selection.  t must not be empty. */
bool transcript_failed(const struct transcript *t, const struct scene *s);

#endif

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

/* Both texts are safe for a terminal. */
struct exchange {
	uint32_t number; /* of its command in the shell; 0: it has none */
	struct buf command;
	struct output_parts command_parts;
	struct buf reply;	   /* lines, without a final newline */
	struct output_parts parts; /* of the reply */
	bool events_apart; /* the watch events in the reply are a side effect, which pane 3 shows */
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
	size_t current;		   /* so many of them belong to the step */
};

/* Reads the step's exchanges, and up to `earlier` before them; or those that made the selection.  Long replies are cut some pages
 * beyond what is in sight.  Free the result with transcript_free. */
void transcript_read(struct transcript *t, const struct scene *s, size_t earlier);
void transcript_free(struct transcript *t);
/* Removes the watch events that are side effects.  Returns false if there were none. */
bool transcript_drop_events(struct transcript *t);
/* Did the step's newest command fail? */
bool transcript_failed(const struct transcript *t, const struct scene *s);

#endif

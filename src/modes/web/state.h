/* The one session of a page, which the files behind web.h share. */
#ifndef WEB_STATE_H
#define WEB_STATE_H

#include "tui/app/app.h"
#include "tui/screen/plain_words.h"

struct web_state {
	struct app app;
	struct plain listener;
	struct buf room, answer, error;
	size_t saved_inputs; /* of the current branch, when all branches were last written */
};

extern struct web_state page;

/* Makes the player rest whenever a call has taken long enough (player_rest_when).  Call it before
 * anything that may run commands. */
void page_begin_moment(void);
bool page_moment_is_over(void);
/* Call where no local variable points into the simulation. */
void page_collect_garbage(void);

#endif

/* Builds the text of the GOALS pane for the open exercise, as a list of short paragraphs. */
#ifndef TUI_PANES_EXERCISE_GOAL_ITEMS_H
#define TUI_PANES_EXERCISE_GOAL_ITEMS_H

#include "tui/layout/scene.h"

/* A small pane shows the items of the first ranks only. */
enum item_rank {
	RANK_ASKED_FOR, /* the hint or task that the user has requested with the `=` key */
	RANK_NEWS,	/* what the last key or command has brought */
	RANK_NEEDED,	/* for the next command */
	RANK_TASK,	/* the task, once work on it has begun */
	RANK_STORY,	/* what the last command did */
	RANK_CONTEXT,	/* what has been shown before */
	RANK_ZOOMED	/* only in the zoomed pane */
};

struct goal_item {
	enum item_rank rank;
	const char *mark; /* one glyph; "": none */
	enum style mark_style, style;
	unsigned attr;
	bool begins_group; /* a spare row goes above it */
	struct buf text;
};

struct goal_items {
	VEC(struct goal_item) list;
	struct buf status; /* for the title: "1 of 2", "solved" */
};

/* Overwrites g with the items of all ranks; some may have no text.  An exercise must be open.  Free
 * the result with goal_items_free. */
void goal_items_read(struct goal_items *g, const struct scene *s);
void goal_items_free(struct goal_items *g);

#endif

/* The choices of the person at the screen: focus, zoom, places in panes, overlays.  They are no
 * part of a world. */
#ifndef SCENE_VIEW_H
#define SCENE_VIEW_H

#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"
#include "tui/layout/pane.h"
#include "tui/model/selection.h"
#include "tui/model/subject.h"

/* What lies over the panes. */
enum overlay {
	OVERLAY_NONE,
	OVERLAY_HELP,
	OVERLAY_MENU,
	OVERLAY_BRANCHES,
	OVERLAY_TEXT,
	OVERLAY_BLANK
};

enum layout_choice {
	LAYOUT_AUTO,
	LAYOUT_TINY,
	LAYOUT_STANDARD,
	LAYOUT_LARGE,
	LAYOUT_WALL,
	LAYOUT_CHOICES
};

enum trace_mode { TRACE_PANE_LIST, TRACE_PANE_LADDER, TRACE_PANE_OFF };

/* A place in a scrolled pane. */
struct place {
	size_t top;	 /* first line shown */
	size_t selected; /* line */
	bool follow;	 /* keeps to what is newest, until somebody scrolls */
};

/* The selected cell of whatif's table. */
struct whatif_place {
	uint64_t table; /* player_whatif_number; the rest does not apply to other tables */
	size_t row, column;
	bool is_closed;
};

/* The height of WATCH in the last picture of free play, which the next one keeps if it can. */
struct held_rows {
	/* Inside the frame, and of the screen.  The height does not apply to another size. */
	int columns, rows;
	int watch;
};

enum { VIEW_TEXT = 128 };

struct example;
struct moving;

struct view {
	bool more_steps; /* only the beginning of the script has been read */
	/* PANE_STAGE: none.  Unless they are zoomed, panes 2 to 4 have it only with a selection. */
	enum pane_number focus;
	bool zoom;
	struct place place[PANE_COUNT];
	const struct moving *moving; /* while a step is animated; else NULL */
	bool cells;		     /* the zoomed store has bars, however many keys there are */
	unsigned fold; /* depth of the folders that the open store shows closed; 0: none */
	bool unfolded; /* what Kubernetes writes all the time is shown too, and Raft under it */
	struct kept_selection selected; /* by the user, since the player last moved */
	size_t menu_line;		/* of the selection's menu, from 1; 0: the menu is closed */
	enum overlay overlay;
	struct place over; /* in the overlay */
	int menu_number;   /* typed in the menu so far: it can become a longer one */
	char over_title[VIEW_TEXT];
	struct buf over_text; /* OVERLAY_TEXT */
	struct whatif_place whatif;
	enum layout_choice layout;
	struct held_rows held;
	enum subject subject; /* which pane gets the rows; SUBJECT_AUTO: the commands decide */
	enum trace_mode trace;
	bool page;   /* it is in a page of a browser, which has no terminal and is not quit */
	bool live;   /* somebody is there to press keys; a picture in a script has nobody */
	bool typing; /* the command line has the keys */
	bool playing;
	bool clock_runs; /* with `playing`: at the end of free play, in real time */
	bool at_present; /* player_can_wait */
	const char
	    *next_happening; /* there: what SPACE runs to, such as "election"; NULL: nothing */
	int speed;	     /* the pace is 2^speed times the usual one */
	bool welcome;	     /* nothing has been done yet */
	const struct example *example; /* a demo that has run aside (example.h); NULL: none */
	bool reveal;		       /* the answer of the step is shown */
	bool quiz;		       /* asks before each step */
	bool asks;	 /* the first half of a step: numbers are hidden, the step has not run */
	bool notes;	 /* answer and next command are shown */
	bool pgdn_steps; /* PgDn and PgUp are the stage's, whatever has the focus */
	bool quit_asked;
	uint64_t dismissed; /* violation that was seen: 1 + its event; 0: none */
	/* m: whose store is shown, as long as the world's own view is that one; 0: the world's */
	unsigned member, member_over;
	char find[VIEW_TEXT];	      /* what / looks for in a pane */
	char rejected[VIEW_TEXT];     /* the line that was just typed, if it was not run */
	char said[1024], asked[1024]; /* by the commands say and ask */
	struct buf notice;	      /* one message: an error of the line, a new branch ... */
	struct bytes followed;	      /* the real client or key prefix of `follow`; empty: all */
	const char *clients;	 /* what real clients do, as the story; NULL: none are served */
	const char *prompt_text; /* the line under edit, UTF-8, made by the caller; "" */
	int prompt_cursor;	 /* in columns; -1: no cursor */
	const char *prompt;	 /* "" or the editor's own question */
	const char *hint;	 /* rest of the syntax */
	const char *candidates;	 /* of the last completion */
	int extra_client_rows;	 /* for a printed picture, which cannot be scrolled */
};

/* Returns what a hint must put before a letter key: "ESC " while the prompt is open, and otherwise "". */
static inline const char *view_key_prefix(const struct view *v)
{
	return v->typing ? "ESC " : "";
}

#endif

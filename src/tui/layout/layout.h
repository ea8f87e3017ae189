/* Divides the screen into rectangles.
 *
 * Each part of the screen claims three heights.  One loop grants every part its least height, then
 * its useful one, then its largest, each time in order of importance, until no row is left.  A smaller
 * screen loses from the end of that order, so every size works.
 */
#ifndef SCENE_LAYOUT_H
#define SCENE_LAYOUT_H

#include "tui/canvas/canvas.h"
#include "tui/layout/view.h"

/* Widths from which panes put things side by side, and spell everything out. */
enum { COLUMNS_STANDARD = 76, COLUMNS_WIDE = 110 };
/* On a lower screen, free play gives each thing one row. */
enum { ROWS_TALL = 36 };
/* From this height on, a blank row separates the timeline from the logs. */
enum { ROWS_SPACED = 33 };

/* From top to bottom.  The parts from PART_PROXIES to PART_EVENTS_STORE make up MEMBERS. */
enum layout_part {
	PART_STRIP,
	PART_CLIENT,
	PART_PROXIES,
	PART_WRITERS, /* the lanes of Kubernetes' writers */
	PART_SEQUENCE,
	PART_LOGS,
	PART_EVENTS_STORE,
	PART_WATCH,
	PART_STORE,
	PART_STORY,
	PART_HINT,
	PART_COUNT
};

enum { ANY_ROWS = 1000 };
enum { SEQUENCE_ROWS_OF_A_PUT = 5 };	    /* with the members' names */
enum { SEQUENCE_ROWS_OF_AN_ELECTION = 11 }; /* with the names, and the gap above the logs */

struct row_claim {
	int least, useful, most;
	int at_once; /* fewer rows are of no use, so the part then gets none */
};

struct layout_wants {
	struct row_claim rows[PART_COUNT];
	enum layout_part subject; /* it comes first for its useful and its largest height */
	bool is_free_play;	  /* the rows are given out in the order of free play */
	bool hides_idle_panes;	  /* panes 3 and 4 get rows only after CLIENT has its least */
	int store_rows;		  /* in free play: for all its keys and its whole table */
	int client_columns;	  /* of the widest table in CLIENT */
	bool has_several_replies; /* CLIENT shows output of more than one command below the last */
	bool start_page;	  /* CLIENT and STORY are plain text, above and below the frame */
	enum pane_number zoom;	  /* PANE_STAGE: none */
	enum layout_choice choice;
};

enum { LOG_COLUMNS_MAX = 48 };

/* The columns of the log entries that are shown.  An entry, its revision, its watch events and the
 * start of its values share one column in all panes. */
struct log_columns {
	int n;
	uint64_t index[LOG_COLUMNS_MAX]; /* ascending; a selection leaves entries out */
	int x[LOG_COLUMNS_MAX + 1];	 /* one more closes the last column */
	bool is_of_selection;
	bool wide; /* cells have room for words */
};

struct layout {
	enum layout_choice kind; /* never LAYOUT_AUTO */
	bool micro;		 /* too small for panes */
	bool framed;		 /* the panes have sides and a bottom edge */
	bool two_columns;	 /* CLIENT and STORY are left of the other panes */
	bool start_page;	 /* it has no key bar, and its panes are only a picture */
	int columns, rows;	 /* columns: of panes 2 to 4, inside the frame */
	/* A pane is drawn on a window of the canvas that begins at this column, so its body has x 0. */
	int origin[PANE_COUNT];
	int header, path;	      /* rows; -1: not shown */
	struct rect body[PANE_COUNT]; /* without the title; h 0: at most the title is shown */
	int title[PANE_COUNT];	      /* row; -1: none */
	struct rect frame;	      /* around all panes, if framed */
	struct rect part[PART_COUNT]; /* of the parts of MEMBERS; h 0: not shown */
	struct log_columns log;	      /* set by the caller of layout_cut */
	int prompt, hint, keys;	      /* rows; -1: not shown */
};

void layout_cut(struct layout *l, int columns, int rows, const struct layout_wants *w);
/* A pane with its title, in the coordinates of the screen. */
struct rect layout_pane_area(const struct layout *l, enum pane_number p);
/* The column at which log cells, watch events, values and bbolt rows begin in a pane of that width. */
int layout_right_column(int columns);
/* The kind that fits a size by itself. */
enum layout_choice layout_for(int columns, int rows);
/* Applies a layout name: a subject, a size, or "auto".  Returns false for an unknown name. */
bool layout_choose(struct view *v, const char *name);

#endif

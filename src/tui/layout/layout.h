/* Divides the screen into rectangles.
 *
 * The result depends on the screen's size, the number of members and the subject, so nothing moves
 * between the steps of a demo.  Rows are allocated in order of importance; a smaller screen loses
 * from the end of that order, and every size works.
 */
#ifndef SCENE_LAYOUT_H
#define SCENE_LAYOUT_H

#include "tui/canvas/canvas.h"
#include "tui/layout/view.h"

/* Widths from which panes put things side by side, and spell everything out. */
enum { COLUMNS_STANDARD = 76, COLUMNS_WIDE = 110 };

struct layout_wants {
	int members;
	int lanes_above, lanes_below; /* rows for endpoints, beside those of the members */
	bool no_raft;		      /* so no timeline */
	enum subject subject;	      /* not SUBJECT_AUTO */
	bool kube;		 /* objects, programs and nodes need the rows more than Raft does */
	bool start_page;	 /* its text takes the places of CLIENT and STORY, without titles */
	bool writers;		 /* the lanes of Kubernetes' writers replace the timeline */
	bool one_log;		 /* with them: one row stands for the logs of all members */
	bool calm;		 /* a demo without faults, about the store, a watch or a lease */
	bool observed;		 /* a real cluster: no logs, timeline or network */
	bool has_leases;	 /* outside a demo: their lines come before the cards */
	bool leases_spare_a_row; /* the store takes it */
	int watch_rows, store_rows; /* that hold all that panes 3 and 4 have to show; 0: unknown */
	bool notes;		    /* STORY also holds the answer and the next command */
	int story_min_rows;	    /* that GOALS needs more than MEMBERS needs a timeline */
	int story_rows;		    /* that GOALS takes from the store, if it has fewer */
	int client_rows;	    /* that CLIENT takes from the store, if it has fewer */
	int client_columns;	    /* of the widest table in CLIENT */
	bool fixed;	       /* those two hold for all steps, so the store lends fewer rows */
	enum pane_number zoom; /* PANE_STAGE: none */
	enum layout_choice choice;
};

enum members_form {
	MEMBERS_LOG,	/* one row of log cells for each member */
	MEMBERS_BESIDE, /* the timeline, with narrow cells to its right */
	MEMBERS_STACKED /* the timeline above the rows of cells */
};

struct members_layout {
	enum members_form form;
	struct rect cards, network; /* h 0: none */
	bool tight;		    /* no rows between the lifelines */
	bool clients;		    /* the clients have a lifeline */
	struct rect time;	    /* the timeline; h 0: none */
	struct rect earlier;	    /* its previous page; h 0: none */
	struct rect writers;	    /* the lanes of Kubernetes' writers; h 0: none */
	bool one_log;		    /* one row stands for all members */
	int log, pitch; /* first row of log cells, and rows from one member to the next */
	int notes;	/* row for messages in flight and the count of acknowledgements; -1: none */
	int cells;	/* column of the first log cell; revisions and events line up with it */
};

struct layout {
	enum layout_choice kind; /* never LAYOUT_AUTO */
	bool micro;		 /* too small for panes */
	bool framed;		 /* the panes have sides */
	bool two_columns;	 /* CLIENT and STORY are left of the other panes */
	int columns, rows;	 /* columns: of panes 2 to 4, inside their frames */
	/* A pane is drawn on a window of the canvas that begins at this column, so its body has x 0. */
	int origin[PANE_COUNT];
	bool closed[PANE_COUNT];      /* its frame has a bottom edge, below the body */
	int header, path;	      /* rows; -1: not shown */
	struct rect body[PANE_COUNT]; /* without the title; h 0: not shown */
	int title[PANE_COUNT];	      /* row; -1: none */
	struct members_layout members;
	enum pane_number writers;     /* the pane that has their lanes; PANE_STAGE: none */
	int lanes_above, lanes_below; /* rows of the MEMBERS pane that endpoints have */
	int prompt, hint, keys;	      /* rows; -1: not shown */
};

void layout_cut(struct layout *l, int columns, int rows, const struct layout_wants *w);
/* The fullest form of the timeline and the logs that fits r. */
void layout_members(struct members_layout *m, struct rect r, int members, bool kube);
/* A pane with its title, in the coordinates of the screen. */
struct rect layout_pane_area(const struct layout *l, enum pane_number p);
/* The column at which wide cells, lease lines and bbolt rows begin. */
int layout_right_column(int columns);
/* The kind that fits a size by itself. */
enum layout_choice layout_for(int columns, int rows);
/* Applies a layout name: a subject, a size, or "auto".  Returns false for an unknown name. */
bool layout_choose(struct view *v, const char *name);

#endif

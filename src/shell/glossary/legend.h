/* The marks of the screen.  The panes draw them by these names, and the legend explains them. */
#ifndef SHELL_GLOSSARY_LEGEND_H
#define SHELL_GLOSSARY_LEGEND_H

#include "base/buf.h"

#define MARK_LEADER "▲"
#define MARK_FOLLOWER "○"
#define MARK_LEARNER "◌"
#define MARK_CANDIDATE "◆"
#define MARK_PRE_CANDIDATE "◇"
#define MARK_LOST "×"
#define MARK_DONE "√"
#define MARK_PARTITION "▒"
#define MARK_UNSYNCED "~"
#define MARK_TOMBSTONE "t"
#define MARK_PREFIX "*"
#define MARK_CURSOR ">"
#define MARK_OMITTED "…"

enum { LEGEND_SAMPLE_COLUMNS = 15, LEGEND_TEXT_COLUMNS = 37 };

struct legend_entry {
	const char *style; /* the sample's style, as in theme files; NULL: plain */
	const char *sample, *text;
};

extern const struct legend_entry legend[];
extern const int legend_count;

/* Appends one line for each entry. */
void legend_put(struct buf *out);

#endif

/* The moving parts of an animation frame.  Everything that moves has a row of its own in a pane, so it
 * covers no text. */
#ifndef TUI_DIAGRAMS_MOTION_H
#define TUI_DIAGRAMS_MOTION_H

#include "tui/diagrams/sequence.h"

/* The one thing that moves in a frame. */
enum beat_kind {
	BEAT_NONE,
	BEAT_MESSAGES,	 /* the tokens move along their rows in MEMBERS */
	BEAT_APPLY,	 /* the bars of `revision` grow */
	BEAT_LOOKUP,	 /* a read's marker moves to its revision */
	BEAT_COMPACTION, /* the compaction's line moves to the right */
	BEAT_EVENT,	 /* the event of `revision` moves along the watchers' connections */
	BEAT_KEEP_ALIVE	 /* a keep-alive moves from its client to `lease` */
};

struct beat {
	enum beat_kind kind;
	int percent; /* its progress, from 0 to 100 */
	int64_t revision, lease;
	uint64_t watchers; /* bit (number % 64); they have received the earlier revisions */
};

/* A message that has left and has not arrived. */
struct token {
	size_t moment; /* the message's index among the diagram's moments */
	int percent;   /* the part of its way that it has covered */
};

/* The current frame of an animation, as the panes see it. */
struct moving {
	/* These are taken from the last frame, so that nothing jumps when the animation ends. */
	int columns; /* the screen's width */
	struct layout layout;
	struct sequence sequence;

	uint64_t first_record; /* the first trace record that is animated */
	uint64_t told; /* the diagram shows the trace records before this one, and the tokens */
	struct beat beat;
	const struct token *tokens;
	size_t ntokens;
	const char *caption; /* what happens now; may be empty */
};

/* Returns the current frame's beat, or NULL if no beat of that kind is being animated. */
static inline const struct beat *scene_beat(const struct scene *s, enum beat_kind kind)
{
	return s->v->moving && s->v->moving->beat.kind == kind ? &s->v->moving->beat : NULL;
}

/* Returns the watcher's bit in beat.watchers.  Numbers that differ by 64 share a bit. */
static inline uint64_t watcher_bit(uint32_t number)
{
	return (uint64_t)1 << number % 64;
}

#endif

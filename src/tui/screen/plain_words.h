/* What the plain form says of a session: sentences, which go into a buffer.
 *
 * One fact, one line, subject first; only what changed is said.  No text has an escape sequence,
 * whatever a value contains.
 */
#ifndef SCREEN_PLAIN_WORDS_H
#define SCREEN_PLAIN_WORDS_H

#include "tui/layout/scene.h"

struct said { /* of a member, the last time it was spoken of */
	enum role role;
	bool paused;
	int64_t rate_ppm; /* of its clock */
	uint64_t term, last, committed, applied;
	int64_t rev;
};

struct plain {
	struct session *session;
	struct player *p;
	struct said said[MEMBERS_MAX];
	unsigned nmembers;
	uint32_t bugs;		   /* mistakes that are on (etcd/api/bug.h) */
	uint64_t told;		   /* trace records */
	size_t step;		   /* the step that was told */
	struct player_position at; /* what plain_news has told: where, of how many steps, of what */
	size_t steps;
	char title[96];
	bool asked;	/* the question of the next step has an answer that was not told */
	bool prompts;	/* somebody is there who can press keys */
	int columns;	/* in which lines of prose end at words; 0: they do not */
	struct buf out; /* what is to be said */
};

/* Whose past has been told, up to now; plain_end frees what was to be said. */
void plain_begin(struct plain *t, struct session *s);
void plain_end(struct plain *t);

/* Text from outside, as lines. */
void plain_put(struct plain *t, struct bytes text);
void plain_say(struct plain *t, const char *line);
/* Prose: its lines end at words. */
void plain_prose(struct plain *t, const char *before, const char *text);

/* How the members stand; all of them, or those that are not as they were. */
void plain_members(struct plain *t, bool all);
/* The step that has run; with its events, or only what came of them. */
void plain_step(struct plain *t, bool events);
/* Why the last command failed. */
void plain_error(struct plain *t);
/* A script that was loaded: its title, how the members stand, and the first question. */
void plain_start(struct plain *t);
/* What has changed in the open exercise, unless a command has said so. */
void plain_notes(struct plain *t);
/* What has changed since something was said last, without the events. */
void plain_news(struct plain *t);

/* Says what the panes would show for the arguments of `select`. */
void plain_select(struct plain *t, struct bytes arguments);
/* Says what STORY says of a step without narration. */
void plain_narrative(struct plain *t);

#endif

/* Describes a session in sentences, for --plain.  The functions append to plain.out, one fact per
 * line, and usually report only what has changed.  No text has an escape sequence, whatever a value
 * contains. */
#ifndef SCREEN_PLAIN_WORDS_H
#define SCREEN_PLAIN_WORDS_H

#include "tui/layout/scene.h"

struct said { /* a member's state when it was last reported */
	enum role role;
	bool paused, joining;
	int64_t rate_ppm; /* the skew of its clock */
	uint64_t term, last, committed, applied;
	int64_t rev;
};

struct plain {
	struct session *session;
	struct player *p;
	struct said said[MEMBERS_MAX];
	unsigned nmembers;
	uint32_t bugs; /* the injected bugs last reported as on (etcd/api/bug.h) */
	uint64_t told; /* the number of the first trace record not yet reported */
	size_t step;   /* the last step reported; SIZE_MAX after a single event */
	/* The player's position, number of steps and title at the last plain_news. */
	struct player_position at;
	size_t steps;
	char title[96];
	bool asked;	/* the next step's question has an answer that is not yet shown */
	bool prompts;	/* the session is interactive, so hints may name keys */
	int columns;	/* the width at which prose wraps; 0 for no wrapping */
	struct buf out; /* the pending output */
};

/* Initializes t, and treats the existing trace as already reported.  Free it with plain_end. */
void plain_begin(struct plain *t, struct session *s);
void plain_end(struct plain *t);

/* Appends untrusted text, escaped for a terminal, and ends its last line. */
void plain_put(struct plain *t, struct bytes text);
/* Appends a trusted line and a newline, without escaping. */
void plain_say(struct plain *t, const char *line);
/* Appends the label `before` and the text, escaped and wrapped at words; nothing if the text is
 * empty. */
void plain_prose(struct plain *t, const char *before, const char *text);

/* Appends the state of every member if `all` is set.  Otherwise it appends that of the changed
 * members, and what the step touched. */
void plain_members(struct plain *t, bool all);
/* Says the captions of the trace records that have not been told, except the routine ones. */
void plain_events(struct plain *t);
/* Appends the current step: its commands, output and changes, and at its end its narration and the
 * next question.  If `events` is set, it includes the captions of its events. */
void plain_step(struct plain *t, bool events);
/* Appends why the last command failed; nothing if it succeeded or has no explanation. */
void plain_error(struct plain *t);
/* Introduces a loaded script with its title, the members' state and the first question. */
void plain_start(struct plain *t);
/* Appends what has changed in the open exercise, unless a command has reported it. */
void plain_notes(struct plain *t);
/* Appends what has changed since its last call.  Inside a command, that is the event's caption. */
void plain_news(struct plain *t);

/* Appends what the panes would show for the arguments of `select`.  Returns NULL, or else a static error
 * message if they name nothing. */
const char *plain_select(struct plain *t, struct bytes arguments);
/* Appends what STORY says about a step that has no narration. */
void plain_narrative(struct plain *t);

#endif

/* Finds and parses the journals of sessions that ended abnormally. */
#ifndef SESSION_JOURNAL_LEFT_JOURNAL_H
#define SESSION_JOURNAL_LEFT_JOURNAL_H

#include <time.h>

#include "session/interactive/journal/journal.h"

enum record_kind {
	RECORD_SETTING,
	RECORD_POSITION,
	RECORD_INTERRUPT,
	RECORD_COMMAND,
	RECORD_LOAD,
	RECORD_VARIABLE,
	RECORD_ANNOTATION,
	RECORD_UNDO,
	RECORD_UNDO_ANNOTATION,
	RECORD_DAMAGED /* `text` is the error message */
};

struct record {
	enum record_kind kind;
	struct bytes name;    /* the name of a setting, a branch or a variable */
	struct buf text;      /* a value, a command or a path */
	struct buf script;    /* the content of the loaded file or demo; empty: unknown */
	struct bytes release; /* whose rules it follows; empty: one before 1.0.21 */
	struct player_position at;
	/* The events after which a command was interrupted; UINT64_MAX: it was not. */
	uint64_t stop;
	bool ended, refused, untyped;
	bool exported, unset, is_inherited; /* of a variable */
};

struct left_journal {
	struct buf path, text;
	struct bytes writer;	 /* its release, in `text`; empty: one before 1.0.21 */
	struct timespec changed; /* when it was written last */
	int fd;			 /* holds its lock */
	VEC(struct record) records;
	struct buf others; /* names of more journals that can be restored */
	struct buf stamps; /* a line for each of them and for this one: name and time of change */
};

/* Locks and reads the journal `name`, or with NULL the newest one that has commands or text and whose
 * session has ended.  Returns false, with a message in `err`, if there is none.  It overwrites *l;
 * release that with journal_forget. */
bool journal_find(struct left_journal *l, const char *name, struct buf *err);
/* Returns the journal's file name, such as "journal-123". */
const char *journal_name(const struct left_journal *l);
/* Frees the journal's memory and releases its lock.  The file stays. */
void journal_forget(struct left_journal *l);

/* Appends a line about the newest session with typed commands or text, if there is one, and one about others.
 * It appends nothing if an earlier call has reported them all. */
void journal_offer(struct buf *out);

#endif

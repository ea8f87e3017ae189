/* What the passes of migrate.h share.  A pass copies a script, and rewrites its commands on the way. */
#ifndef SESSION_SCRIPT_MIGRATION_H
#define SESSION_SCRIPT_MIGRATION_H

#include "session/script/line_reader.h"
#include "session/script/scope.h"

/* A student's file is migrated too, so the bytes that variables and @repeat may add are limited. */
enum { MIGRATED_EXPANSION_MAX = 64 << 20 };

struct migration {
	struct buf out;
	struct bytes rest;    /* the text that has not been copied yet */
	const char *line_end; /* of the command that is being migrated */
	struct line_reader transcript;
	bool is_program;
	bool has_all_output; /* so far, every stored write has recorded output */
};

typedef void item_rewriter(struct migration *m, const struct scope *s, const struct scope_item *it);

/* These rewrite, in place, what releases up to 1.0.20 and up to 1.0.23 stored.  They return true if the
 * text has changed.  In a recording, a write that lacks its output stays as it is. */
bool migrate_old(struct buf *text, bool is_recording);
bool migrate_lenient(struct buf *text, bool is_recording);

/* Runs one pass, which calls `change` for each command of the text.  Returns true if the text has changed. */
bool migration_rewrite(struct buf *text, bool is_recording, item_rewriter *change);
/* Ends a pass over `text`, which gets the copy.  Returns true if it has changed. */
bool migration_finish(struct migration *m, struct buf *text);
/* Copies the text up to `end`, and drops the `skipped` bytes after it. */
void migration_copy_to(struct migration *m, const char *end, size_t skipped);
/* Returns the first of these characters outside quotes, or the end of the line. */
const char *migration_find_bare(const struct migration *m, const char *characters);
/* Returns the length of the quoted part, $NAME or ${NAME} with which s begins, or 0. */
size_t migration_special_length(struct bytes s);
/* Appends the word with its bare parts in single quotes.  Variables stay outside, since the script may set them. */
void migration_put_as_text(struct buf *out, struct bytes word);
/* Updates m->is_program after `new`, `exercise`, or an edit of a program.  `row` may be NULL. */
void migration_follow_stage(struct migration *m, const struct command_row *row);
/* Returns true if the commands print when they run.  After stepping, an exercise or quit, not even a write need do so. */
bool migration_must_print(struct migration *m, const struct pasted_commands *c);
/* Takes the commands of the line that the reader has read, and tells it their recorded output. */
void migration_finish_reading(struct line_reader *r, const struct scope_item *it);

#endif

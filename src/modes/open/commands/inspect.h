/* `etcdscope open`: the files that are open, the place in their history, and the commands that read
 * them.  The prompt and the screen both hand their lines to inspector_run.
 */
#ifndef INSPECT_INSPECT_H
#define INSPECT_INSPECT_H

#include "session/script/line_reader.h"
#include "shell/output/output_parts.h"
#include "datadir/member/parting.h"
#include "modes/open/commands/file_store.h"

enum { SOURCES_MAX = 9 };

/* Where the output of a command goes, in pieces. */
struct inspector_output {
	bool (*put)(void *arg, struct bytes text); /* false: the command is to stop */
	void *arg;
};

struct inspector {
	enum output_kind last_kind; /* of the last byte that a command has printed */
	struct source *sources[SOURCES_MAX];
	size_t told[SOURCES_MAX]; /* bytes of each one's notes that inspector_news has given out */
	struct file_store stores[SOURCES_MAX];
	struct keyring *keyring; /* may be NULL */
	uint64_t generation;	 /* rises when a source gets another index */
	size_t n, shown;
	int64_t revision;	/* at which the store is read; 0: the newest */
	uint64_t entry;		/* index in the logs; 0: none is chosen */
	bool in_log;		/* `step` and `back` move by entries, not by revisions */
	bool failed;		/* etcd's error, or a result from a corrupt source: status 1 */
	bool script_failed;	/* a piped command was rejected, so no file may be written */
	struct buf unreadable;	/* a line for each database of an archive that is not a source */
	size_t told_unreadable; /* as `told` */
	struct line_reader reader;
	/* Reads etcdctl's flags and prints in its forms; its cluster is never asked. */
	struct shell *shell;
	/* Appends a view of the screen as text; false: there is none of that name.  May be NULL. */
	bool (*picture)(struct inspector *in, const char *view, int columns, int rows,
			struct buf *out);
};

/* format: the program's -w, or NULL. */
struct inspector *inspector_new(const char *format);
/* Opens one more path.  False: why says what is wrong. */
bool inspector_open(struct inspector *in, const char *path, struct buf *why);
/* The same for a data directory with a separate WAL directory, whose name must outlive `in`. */
bool inspector_open_with_wal(struct inspector *in, const char *path, const char *wal_directory,
			     struct buf *why);
void inspector_free(struct inspector *in);
/* Reads the files for a few milliseconds; false: all is read.  A command reads what it needs. */
bool inspector_step(struct inspector *in);
/* Appends the notes that have come up since the last call, a line each. */
void inspector_news(struct inspector *in, struct buf *out);

enum inspect_result { INSPECT_OK, INSPECT_REFUSED, INSPECT_QUIT };
/* Runs one line.  message gets the reason for a refusal, or a hint.  An error with which etcd would
 * answer is output. */
enum inspect_result inspector_run(struct inspector *in, struct bytes line,
				  struct inspector_output output, struct buf *message);
/* As command_complete (shell/interpreter/table.h). */
void inspector_complete(struct inspector *in, struct bytes line, size_t cursor, size_t *start,
			struct buf *out);

static inline struct source *inspector_source(const struct inspector *in)
{
	return in->sources[in->shown];
}

/* Reads an EncryptionConfiguration, in place of an earlier one.  False: why says what is wrong. */
bool inspector_load_keys(struct inspector *in, const char *path, struct buf *why);
/* Finds a source by its path, its member's name, or its file name if that is unique. */
bool inspector_find(const struct inspector *in, struct bytes name, size_t *source);
/* Drops what was derived from a source, before it is replaced or replayed. */
void inspector_invalidate(struct inspector *in, size_t source);
/* May a command create this file?  False: why has the reason. */
bool inspector_may_write(const struct inspector *in, const char *path, struct buf *why);
/* Does a command begin with this word, unabbreviated? */
bool inspector_has_command(const char *word);
/* The views of file_store.h. */
struct store inspector_store(struct inspector *in, size_t source);
struct store inspector_store_with_wal(struct inspector *in, size_t source);

/* The revision at which the shown store is read. */
int64_t inspector_revision(const struct inspector *in);
/* The first and the last index of all logs; first > last if they have no entry. */
void inspector_entries(const struct inspector *in, uint64_t *first, uint64_t *last);
/* The entry that is chosen: at first where the logs part, else the last one. */
uint64_t inspector_entry(struct inspector *in);
/* Moves by so many revisions, or in the log by entries, as far as there are any.  False: it stays. */
bool inspector_move(struct inspector *in, int64_t by);
/* Append, safe for a terminal: the name of a source, which is its member's or its path; the name of
 * a member, or its id. */
void inspector_put_name(struct buf *out, const struct inspector *in, size_t source);
void inspector_put_member(struct buf *out, const struct inspector *in, uint64_t id);

#endif

/* Every command as a row: name, flags, usage, help, completion.  Parser, `help`, completion and the
 * man page all read this table.  A new command is a file with its row in it, a name in its folder's
 * rows.h, and a line in commands.c.
 */
#ifndef CMD_TABLE_H
#define CMD_TABLE_H

#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"

/* What a command acts on.  It selects the handler in the command's row. */
enum command_layer {
	LAYER_SHELL,   /* the cluster: run */
	LAYER_STAGE,   /* replaces the cluster: on_stage */
	LAYER_PLAYER,  /* the position in time: on_player */
	LAYER_SESSION, /* files and demos: on_session */
	LAYER_SCREEN,  /* the view: on_screen */
	LAYER_QUIT     /* ends the script or program; no handler */
};

/* Where the cluster comes from.  Bits of command_row.modes. */
enum command_mode { IN_SIMULATOR = 1, IN_CONNECT = 2, IN_ANY_MODE = IN_SIMULATOR | IN_CONNECT };

#define NO_ABBREVIATION SIZE_MAX /* for command_row.shortest */

enum command_group {
	GROUP_ETCDCTL,
	GROUP_WATCHERS,
	GROUP_ACTORS,
	GROUP_TIME,
	GROUP_FAULTS,
	GROUP_LOOKING,
	GROUP_SESSION,
	GROUP_KEYS /* actions of keys and clicks: an error without a screen */
};

/* What a command is about, which selects the pane that gets the most room.  In a lesson that has
 * commands of several subjects, the later one in this list wins. */
enum subject {
	SUBJECT_AUTO,
	SUBJECT_STORE,
	SUBJECT_RAFT,
	SUBJECT_WATCH,
	SUBJECT_LEASE,
	SUBJECT_DISK,
	SUBJECT_LATENCY,
	SUBJECT_COUNT
};

enum flag_type { FLAG_BOOL, FLAG_INT64, FLAG_STRING, FLAG_DURATION };

enum { FLAG_OURS = 1 }; /* as `since`: no etcdctl has the flag */

/* Appends the one form that all spellings of a value share (spelling.h), such as 1 for the lease ID
 * 0001.  Returns false, and appends nothing, if the value is invalid. */
typedef bool value_normalizer(struct buf *out, struct bytes value);

struct flag_row {
	const char *name; /* "prefix" */
	char shorthand;	  /* 'w'; 0: none */
	enum flag_type type;
	const char *fallback; /* NULL: as in Go, false, 0 or "" (flag_default) */
	const char *bare;     /* its value where none is given (--flip); NULL: it needs one */
	const char *help;     /* NULL: a global flag that the simulator ignores */
	const char *range;    /* the valid numbers, for errors: "1 to 3"; NULL: all of its type */
	unsigned since;	      /* 35: etcdctl has it from 3.5 on; 0: 3.4 has it too */
	unsigned removed;     /* the first version in which only etcdutl has it; 0: none */
	bool chooses_format;  /* it changes only how the response is printed */
	const char *values;   /* for completion: "simple|json|fields|table", "@key", "@member",
			       "@lease", "@watcher"; NULL */

	value_normalizer *normalize; /* of a string; NULL: each value has one spelling */
	bool orders_arguments;	     /* with it, the order of a fault's members matters */
};

/* Does this version of etcdctl have a flag or command with such `since` and `removed`? */
static inline bool command_in_version(unsigned since, unsigned removed, unsigned version)
{
	return since <= version && (!removed || version < removed);
}

/* Lines that belong to a command line: a block that ends with `end`, or a password's one or two. */
enum shell_block {
	BLOCK_NONE,
	BLOCK_TXN,
	BLOCK_WATCH,
	BLOCK_MANIFEST,
	BLOCK_PASSWORD,
	BLOCK_PASSWORD_TWICE
};

/* What a command that was interrupted becomes in a script, which has no Ctrl-C. */
enum stopped_as {
	STOPPED_REQUEST, /* COMMAND &, a wait, and `interrupt` or `unwatch` */
	STOPPED_TIME,	 /* a wait for the time that passed */
	STOPPED_STEPS	 /* a step for each event that ran */
};

/* Where a line of a loaded script rewinds to. */
enum rewind_kind { REWIND_NONE, REWIND_BY_STEPS, REWIND_TO_STEP };

/* States of the thing that is selected on the screen, as bits. */
enum offer_state {
	OFFER_RUNNING_MEMBER = 1 << 0,
	OFFER_DOWN_MEMBER = 1 << 1,
	OFFER_PAUSED_MEMBER = 1 << 2,
	OFFER_CONNECTED_MEMBER = 1 << 3,
	OFFER_CUT_OFF_MEMBER = 1 << 4,
	OFFER_WATCHER = 1 << 5,
	OFFER_CONNECTED_WATCHER = 1 << 6,
	OFFER_CUT_WATCHER = 1 << 7,
	OFFER_LEASE = 1 << 8,
	OFFER_TIMER =
	    1 << 9, /* of a lease that a leader counts down, or of a member that is cut off */
	OFFER_KEY = 1 << 10,
	OFFER_EXISTING_KEY = 1 << 11,
	OFFER_READABLE_REVISION = 1 << 12, /* of an entry */
	OFFER_NEW_REVISION = 1 << 13,	   /* the same, after the last compaction */
	OFFER_NO_LEADER = 1 << 14,	   /* but a quorum could elect one */
	OFFER_RENEWED_LEASE = 1 << 15	   /* by a background command */
};

/* A line of the selection's menu. */
struct command_offer {
	enum offer_state state; /* in which it is offered; 0: never */
	/* @ is the thing's name or key, and # its revision, its seconds left or its renewing job.  After
	 * a final space the user types a word. */
	const char *arguments;
	const char *hint;
};
enum { COMMAND_OFFERS = 2 };

struct parsed; /* shell/interpreter/syntax/parse.h: words and flags of one command line */
struct shell;
struct job;
struct command_line;
struct stage;
struct player;
struct session;
struct typed;
struct app;

struct command_row {
	const char *name;  /* "lease grant": words separated by one blank */
	const char *alias; /* "compaction"; NULL */
	/* Letters that a short form must have, so that older ones keep their meaning: k is kill. */
	size_t shortest;
	enum command_group group;
	enum subject subject; /* default: SUBJECT_RAFT in GROUP_FAULTS, else none */
	enum command_layer layer;
	/* enum command_mode, or-ed.  0: IN_ANY_MODE for LAYER_SCREEN, else IN_SIMULATOR. */
	unsigned modes;
	/* The row that handles the line instead if it has arguments; NULL: this one does. */
	const struct command_row *with_arguments;
	/* The same if its arguments are two words, and the first has the form of a member's name. */
	const struct command_row *with_two_members;
	/* The command that it is another name for, if its argument is a member; NULL: none. */
	const char *for_member;
	bool has_clauses; /* its arguments have several spellings, so patterns do not see them */
	bool hidden;	  /* it works, but `help all`, completion and suggestions omit it */
	/* Of an action of a key: the command that runs instead if there is no screen.  Only actions that
	 * have one are listed. */
	const char *without_screen;
	const char *usage;	 /* "put [options] <key> (<value> or <stdin>)" */
	const char *summary;	 /* one sentence */
	const char *description; /* further sentences; NULL: none */
	const char *example;	 /* a command line that works */
	const char *range; /* the valid numbers, for the error about a negative argument; or NULL */
	const char *cost;  /* of etcdctl's: what it does to the raft index and to the revision */
	unsigned since;	   /* 35: etcdctl has it from 3.5 on; 0: 3.4 has it too */
	unsigned removed;  /* the first version in which only etcdutl has it; 0: none */
	const char *versions; /* where etcd's answer depends on its version; NULL: nowhere */
	/* completion of the positional arguments: "@key", "@member ..."; NULL */
	const char *arguments;
	/* Gets the arguments, joined by spaces.  NULL: they have one spelling, or are members. */
	value_normalizer *normalize;
	struct command_offer offers[COMMAND_OFFERS];
	const struct flag_row *flags;
	size_t nflags;
	void (*table)(struct buf *out); /* what `help COMMAND` lists besides; NULL: nothing */
	/* Which lines must follow, from the words behind the name; NULL: none ever do. */
	enum shell_block (*block)(const struct command_row *row, const struct bytes *words,
				  size_t n);
	/* Appends the paths of the host whose content it needs (shell/paste/attach.c), one a line; true:
	 * they are manifests.  NULL: it never needs any. */
	bool (*files)(const struct bytes *words, size_t n, struct buf *out);
	/* Whether, after the arguments so far, an unknown flag is an argument too; NULL: never. */
	bool (*passes_flags)(const struct parsed *p);
	/* Appends a warning about a third or later argument that etcdctl silently ignores; may be NULL. */
	void (*warn)(const struct parsed *p, struct buf *out);
	const char *holds;   /* what it has acquired once it waits for a signal: "the lock"; NULL */
	bool writes_to_host; /* may ask for a real file (session/run/to_host.h) */
	bool starts_cluster; /* replaces the cluster, and takes --etcd */
	bool is_basic_fault; /* an exercise's `allow faults` includes it */
	bool is_program;     /* with flags of its own, which it gets as arguments: kubectl */
	bool decodes;	     /* `| auger decode` may follow it (decoded.h) */
	bool stream;	     /* opens a stream, which logs in by itself (login.h) */
	bool goes_on_refused; /* runs although its login has failed, and tells of it itself */
	bool runs_alone;      /* cannot be what `lock` or `watch --` run */
	/* For the floors above.  A command that only looks is printed, and becomes no part of a
	 * session's past; GROUP_LOOKING does so anyway. */
	bool looks;
	bool keeps_menu;       /* it acts on the selection's open menu; other commands close that */
	size_t changes_from;   /* with so many arguments it does not only look; 0: never */
	bool changes_no_state; /* it changes only how far later commands run */
	bool sets;	       /* NAME VALUE of a setting, maybe one that shapes a new world */
	const char *setting;   /* that its one argument sets, as `set` would; or NULL */
	bool takes_text;       /* its arguments are free text, in which > and $( mean nothing */
	bool deletes_range;    /* if it has two arguments */
	bool takes_line;       /* its arguments end with a line of a program */
	enum stopped_as stopped_as; /* when it is interrupted */
	enum rewind_kind rewinds;
	const char
	    *annotates; /* "#" or "#?": saved scripts keep its text under this mark; or NULL */
	bool unnoted;	/* the journal does without: it changes nothing, or is written otherwise */
	/* The handler; `layer` says which.  Those that return false have written an error message. */
	union {
		void (*run)(struct shell *s, struct job *j, const struct parsed *p);
		bool (*on_stage)(struct stage *d, const struct command_line *l, struct buf *err);
		bool (*on_player)(struct player *p, const struct command_line *l, struct buf *out,
				  struct buf *err);
		bool (*on_session)(struct session *s, const struct typed *t);
		/* argument: the unquoted text after the name; "" if there is none. */
		void (*on_screen)(struct app *a, const char *argument);
	};
};

/* Whether a command is the simulator's own, not one of etcdctl or kubectl. */
static inline bool command_is_own(const struct command_row *row)
{
	return row->group != GROUP_ETCDCTL && !row->is_program;
}

/* True for kubectl, but not for etcdutl. */
static inline bool row_asks_api_server(const struct command_row *row)
{
	return row->group != GROUP_ETCDCTL && row->is_program;
}

/* Whether an argument may be of a kind of `arguments`, such as "@member". */
static inline bool row_takes(const struct command_row *row, const char *kind)
{
	return row->arguments && strstr(row->arguments, kind);
}

/* The registered commands, in the order of `help`; i < command_count(). */
const struct command_row *command_at(size_t i);
size_t command_count(void);

/* Words that only a floor above the language knows: "@pane" in a row's arguments.  They stand
 * beside the commands, in commands.c; the list ends with one without a name. */
struct word_list {
	const char *name;
	void (*put)(struct buf *out); /* a word a line; what follows it in its line is about it */
	/* Instead of put, for a list that depends on what has been typed of the word. */
	void (*put_matching)(struct bytes prefix, struct buf *out);
};
/* Sets the commands of this process.  The entry point calls it before any line is parsed; both arrays must be static. */
void command_register(const struct command_row *const *rows, size_t n,
		      const struct word_list *lists);
/* Sets the mode of this process (default: IN_SIMULATOR).  Names and abbreviations mean the same in
 * every mode; a command of another mode is rejected, and left out of help and completion. */
void command_set_mode(enum command_mode mode);
enum command_mode command_mode(void);
bool command_is_available(const struct command_row *row);
/* Whether `help all`, completion and suggestions offer the command. */
bool command_is_listed(const struct command_row *row);
/* Returns the command whose whole name is the word, or NULL. */
const struct command_row *command_named(struct bytes word);
/* Whether the word begins the two-word names of some commands, as lease does. */
bool command_is_group(struct bytes word);
/* Appends the lines of the list of that name, if there is one.  Those that do not begin with prefix may
 * be omitted. */
void word_list_put_matching(const char *name, struct bytes prefix, struct buf *out);

/* Flags that every etcdctl command takes (--endpoints, -w, --command-timeout, --hex ...). */
extern const struct flag_row global_flags[];
size_t global_flag_count(void);

/* The row that a line's first words name, which may be shortened (table.c); NULL: none, and err
 * says what would be right.  *used gets the number of words that belong to the name. */
const struct command_row *command_find(const struct bytes *words, size_t n, size_t *used,
				       struct buf *err);

/* Completion for the word that begins at or before the cursor: candidates are appended to out, one
 * a line. *start gets the offset in the line of the word that they replace. */
void command_complete(const struct shell *s, struct bytes line, size_t cursor, size_t *start,
		      struct buf *out);

/* The dim rest of the syntax after what was typed ("KEY VALUE [--lease=ID] ..."), "" if there is
 * none. */
void command_hint(struct bytes line, struct buf *out);

/* `help` and `help COMMAND`. */
void command_help(struct bytes name, struct buf *out, unsigned version);

#endif

/* The program's command line.  The tables of modes (mode_table.c) and options (option_table.c)
 * drive the parser, its suggestions, --help, shell completion and the lists in the man pages.
 *
 * To add an option, add a field to the mode's struct and a row to the table, and run `make man`.
 */
#ifndef CLI_CLI_H
#define CLI_CLI_H

#include "modes/connect/options.h"
#include "modes/open/arguments.h"
#include "modes/options.h"
#include "modes/serve/serve.h"
#include "modes/sim/options.h"

enum mode {
	MODE_SCREEN,
	MODE_DEMO,
	MODE_REPL,
	MODE_RUN,
	MODE_OPEN,
	MODE_SERVE,
	MODE_CONNECT,
	MODE_REAL_RUN, /* run --endpoints */
	MODE_CTL,
	MODE_SIM,
	MODE_THEME,
	MODE_WHY,
	MODE_COUNT
};

#define MODE_BIT(mode) (1u << (mode))

/* A parsed command line.  Strings point into argv or the environment. */
struct arguments {
	enum mode mode;
	bool help, version;
	bool check_theme;
	char topic[512];  /* the words after `help`, or several after `demo`; "": none */
	const char *step; /* at which `demo` opens; NULL: the start */
	struct options common;
	struct open_arguments open;
	struct serve_options serve;
	struct connect_options connect;
	struct ctl_options ctl;
	struct sim_run sim;
};

/* Where a mode's options end.  They always end at `--`. */
enum options_end {
	OPTIONS_ANYWHERE,
	OPTIONS_END_AT_OPERAND,
	OPTIONS_END_AT_PROGRAM, /* of `serve`: the words after `--` are a program, not operands */
	OPTIONS_END_AT_COMMAND, /* of `open`; only options with `in_command` follow it */
	OPTIONS_END_AT_TEXT	/* at the first word that is not an option, even with a dash */
};

struct mode_row {
	const char *name;     /* NULL: the default mode */
	const char *required; /* an option that is part of the synopsis, such as "--check" */
	const char *operands; /* for the synopsis */
	const char *summary;
	const char *page; /* its man page in section 1; NULL: etcdscope */
	/* The mode's own --help has these around the options.  NULL: it shares the program's. */
	const char *introduction, *footer;
	enum options_end options_end;
	/* Checks operands and combinations of options.  False: err says what is invalid. */
	bool (*check)(const struct arguments *a, struct buf *err);
	/* Returns the exit status, and may leave a message in err. */
	int (*run)(struct arguments *a, struct buf *err);
};

/* What an option stores in its field. */
enum option_kind {
	OPTION_FLAG,	 /* bool; takes no value */
	OPTION_SWITCH,	 /* bool; may take =true or =false, as in etcdctl */
	OPTION_TEXT,	 /* const char * */
	OPTION_NUMBER,	 /* a 32-bit or 64-bit integer from 1 to `most`, times `unit` */
	OPTION_DURATION, /* int64_t milliseconds */
	OPTION_CUSTOM	 /* `set` stores it */
};

struct option_row {
	const char *name;
	char letter;
	unsigned modes; /* MODE_BITs; one name may have several rows with different modes */
	bool in_command;

	const char *value;    /* its name in help, such as "FILE"; NULL: it takes none */
	bool is_optional;     /* the value may be left out, and must follow a `=` */
	const char *choices;  /* the valid values, "a|b|c"; NULL: not restricted to a list */
	const char *initial;  /* the value if the option is not given; help states it */
	const char *variable; /* overrides `initial`, except in `run --endpoints` */
	const char *expected; /* for the error; NULL: derived from choices, kind or `suggest` */
	const char *example;  /* a valid value, if the other fields imply none */
	void (*suggest)(struct buf *out); /* appends "a|b|c" for completion */
	const char *choices_help; /* the choices with their meanings; NULL: help only lists them */

	enum option_kind kind;
	size_t offset, size; /* of the field in struct arguments */
	uint64_t most, unit;
	bool allows_zero; /* of a duration */
	/* value is NULL if it was left out.  False: it is invalid, or err has another reason. */
	bool (*set)(struct arguments *a, const char *value, struct buf *err);

	const char *help;	/* starts with a lower-case verb, and has no final full stop */
	const char *details;	/* further sentences, for the man page only */
	bool is_only_in_manual; /* --help omits the option */
};

extern const struct mode_row mode_table[MODE_COUNT];
/* Ends with a row without a name. */
extern const struct option_row option_table[];

static inline bool option_is_in(const struct option_row *row, enum mode mode)
{
	return row->modes & MODE_BIT(mode);
}

/* parse.c */
/* Reads the mode and its options, and moves the operands to the front of argv, which must outlive
 * *a.  Does not call the mode's `check`.  False: err has one message. */
bool arguments_parse(struct arguments *a, int argc, char **argv, struct buf *err);

/* value.c */
/* Validates and stores a value, which is NULL if none was given.  False: err says why. */
bool option_store(const struct option_row *row, const char *value, struct arguments *a,
		  struct buf *err);
/* Appends the values that completion offers, as "a|b|c"; there may be none. */
void option_put_values(struct buf *out, const struct option_row *row);

/* help.c */
/* Appends the text of --help. */
void mode_put_help(struct buf *out, enum mode mode);
/* Appends "serve" or "run --endpoints"; the default mode is "etcdscope". */
void mode_put_name(struct buf *out, enum mode mode);
/* Do help and the manual describe the option under this mode?  Options of the default mode are
 * described only there. */
bool option_is_described_in(const struct option_row *row, enum mode mode);
/* Appends the row's help with its choices and its default. */
void option_put_help(struct buf *out, const struct option_row *row);
/* Appends "a|b|c" as "a, b or c". */
void choices_put(struct buf *out, const char *choices);

/* start.c: the `run` functions of the modes. */
int start_screen(struct arguments *a, struct buf *err);
int start_demo(struct arguments *a, struct buf *err);
int start_repl(struct arguments *a, struct buf *err);
int start_run(struct arguments *a, struct buf *err);
int start_open(struct arguments *a, struct buf *err);
int start_serve(struct arguments *a, struct buf *err);
int start_connect(struct arguments *a, struct buf *err);
int start_real_run(struct arguments *a, struct buf *err);
int start_ctl(struct arguments *a, struct buf *err);
int start_sim(struct arguments *a, struct buf *err);
int start_theme(struct arguments *a, struct buf *err);
int start_why(struct arguments *a, struct buf *err);

/* Ends the errors of those who take the command `record` for a mode or an option. */
#define HOW_TO_RECORD "to record a session, type `record FILE` at the prompt"

#endif

/* Translates command lines that are pasted from a shell, a manual or notes.
 *
 *   $ sudo ETCDCTL_API=3 etcdctl --endpoints=$HOST:2379 put "my key" 1 && etcdctl get "my key"
 *
 * becomes two commands of the program's own language, of which the second runs only if the first
 * succeeds.  The prompt, the screen and `run` all use this module.  A text is parsed completely
 * before any of it runs, and an error names the unsupported syntax.
 *
 * Words after `etcdctl` are quoted as in a shell, others as in scripts (etcdscope-script(5)).
 */
#ifndef PASTE_PASTE_H
#define PASTE_PASTE_H

#include "base/buf.h"
#include "base/vec.h"
#include "shell/interpreter/table.h"
#include "shell/paste/variables.h"

/* The state that lasts from one line to the next, such as variables. */
struct pasted {
	struct variables variables;
	/* The last command began with a prompt or etcdctl, so its output may follow. */
	bool fronted;
	bool prompted; /* it began with a prompt */
	bool
	    has_shell_lines; /* some command was fronted, and not by `> `, which then marks a quotation */
	/* Set by the caller for the program of a safe exercise, which expands variables when it runs:
	 * $ stays, an assignment is a command, and there are no conditions. */
	bool is_program;
	/* Set by the caller for text that an earlier release has stored: a line that a shell would run
	 * differently is accepted. */
	bool allows_deviations;
	struct buf answer; /* the last command's output that no pasted line has matched yet */
};
void pasted_free(struct pasted *p);

/* When a command of a line runs. */
enum pasted_when { PASTED_ALWAYS, PASTED_IF_OK, PASTED_IF_FAILED };
/* Syntax that has two readings. */
enum pasted_doubt : uint8_t {
	DOUBT_NONE,
	DOUBT_SEMICOLON, /* `say a; watch b`: the operator may belong to the text */
	DOUBT_AMPERSAND, /* `say a & put b c`: likewise */
	DOUBT_QUOTING	 /* `put k a\b >/dev/null`: the redirection changes the words */
};
struct pasted_span {
	enum pasted_when when;
	size_t at, n;	       /* the command's offset and length in pasted_commands.text */
	bool precedes_or_true; /* `|| true` follows, which is not among the commands */
	bool has_host;	       /* a container or host preceded etcdctl, as in `docker exec NAME` */
	enum pasted_doubt doubt;
	/* The command in the text that was read, without the assignments before it.  It is empty for
	 * a fronted command, and if the text had to be rewritten first. */
	struct bytes source;
};
struct pasted_commands {
	VEC(struct pasted_span) v;
	struct buf text;
	bool of_lesson;	    /* set by the caller: they are from a lesson, not typed by the user */
	const char *script; /* set by the caller: the file that `run` has them from; NULL: none */
	bool with_files;    /* the content of host files was embedded in them */
	bool deviates;	    /* they were rejected because a shell would run them differently */
	/* Set by the caller for untrusted text: no file is read, and variables may add only so many
	 * bytes to all lines together.  0: the text is trusted. */
	size_t expansion_limit;
	size_t expanded; /* the bytes that variables have added so far */
};
void pasted_commands_free(struct pasted_commands *c);
struct bytes pasted_command(const struct pasted_commands *c, size_t i);
/* Finds the first command from index *next whose condition holds, and moves *next past it.
 * `succeeded` is the result of the command that ran last.  Returns false if none is left. */
bool pasted_next(const struct pasted_commands *c, size_t *next, bool succeeded,
		 struct bytes *command);

/* The message of pasted_read for `timeout 5 etcdctl ...`. */
#define PASTED_TIMEOUT_ERROR                                                                       \
	"timeout is not simulated: remove it and its duration; --command-timeout limits a "        \
	"request, and `unwatch` or `kill` ends a stream"

/* Returns true if the text has no shell syntax, and so needs no pasted_read.  Nearly all lines are
 * plain. */
bool pasted_is_plain(struct bytes text);
/* Translates one command line, with its further lines, and replaces the commands in `out`.  There
 * may be none, as for NAME=VALUE.  On failure returns false with a message in `err`, and sets no
 * variable.  A command with a doubt is such a failure, but `out` is then complete.  With p NULL, it
 * is a trial parse, in which every variable counts as set, and neither a doubt nor a deviation from a shell
 * is a failure. */
bool pasted_read(struct pasted *p, struct bytes text, struct pasted_commands *out, struct buf *err);
/* Returns the length of the first command line.  An open quote, a final &&, a here-document or a
 * loop make it span several lines.  Sets *open if it is incomplete. */
size_t pasted_line(struct bytes text, bool *open);
/* Returns true if the text's first command line is incomplete. */
bool pasted_is_open(struct bytes text);
/* Returns true if the first command line has several commands or a filter, valid or not. */
bool pasted_is_list(struct bytes text);
/* Returns the kind of block that the line's last command opens, or BLOCK_NONE. */
enum shell_block pasted_block(struct bytes text);

enum { PASTED_TXN_PARTS = 3 };
/* Removes a prompt of `txn -i`, such as "success requests (get, put, del):", from the start of
 * *line.  Returns 0 for compares, 1 for success, 2 for failure, or -1 if there is no such
 * heading. */
int pasted_heading(struct bytes *line);
/* Returns true if one of the lines starts with such a heading. */
bool pasted_has_heading(struct bytes lines);
/* Returns true if the line contains only white space. */
bool pasted_is_blank(struct bytes line);

/* Records the last command's output for pasted_is_answer, if that command was fronted. */
void pasted_answered(struct pasted *p, struct bytes output);
/* Returns true if the line equals a line of the recorded output, and then discards the output up to
 * and including it. */
bool pasted_is_answer(struct pasted *p, struct bytes line);
/* Returns true if the line looks like the last command's output from another cluster, with other
 * IDs or keys.  It is a guess, so do not use it for typed input. */
bool pasted_is_foreign_answer(const struct pasted *p, struct bytes line);
/* Returns true if the line is neither a command nor a condition for one. */
bool pasted_is_prose(struct bytes line);
/* Returns true if the line begins like a compound command but may be prose, such as "for
 * example". */
bool pasted_only_looks_compound(struct bytes line);
/* Records that a plain line has run, so that no pasted output is expected any more. */
void pasted_ran_plain(struct pasted *p);

/* Returns true if the line, after any prompt, is parsed by the rules of scripts and not those of a
 * shell. */
bool pasted_is_own(struct bytes text);
/* Returns true if a line without a prompt is a shell command that runs or configures etcdctl.  In a
 * transcript with prompts, other such lines are output. */
bool pasted_is_shells(struct bytes line);
/* Returns whether the line has the word etcdctl, followed by a command or a flag. */
bool pasted_calls_etcdctl(struct bytes line);
/* Returns true for the host's watch program after a prompt, as in `$ watch -n 1 etcdctl get a`. */
bool pasted_is_host_watch(struct bytes line);
/* Returns true if the command's arguments are free text, as those of `say` are. */
bool pasted_takes_text(struct bytes command);
/* Returns the length of the variable name with which `s` begins, or 0. */
size_t pasted_name(struct bytes s);
/* Returns the length of the line's prompt, such as "$ ", "S1> " or "[root@host ~]# ", or 0 if it
 * has none. */
size_t pasted_prompt(struct bytes line);
/* Returns the length of a leading `> ` with the spaces around it, or 0 if there is none. */
size_t pasted_quotation_mark(struct bytes line);
/* Returns true if the line is a command of the program, without the word etcdctl, after the prompt
 * `> `. */
bool pasted_has_bare_prompt(struct bytes line);
/* Appends a warning about the first Unicode character that only looks like a dash, a quote or a
 * space, if there is one. */
void pasted_lookalikes(struct bytes text, struct buf *out);

#endif

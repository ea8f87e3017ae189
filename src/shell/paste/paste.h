/* Command lines as people have them: from a shell, a manual, a colleague's notes.
 *
 *   $ sudo ETCDCTL_API=3 etcdctl --endpoints=$HOST:2379 put "my key" 1 && etcdctl get "my key"
 *
 * becomes two commands of the program's own language, the second on the condition that the first
 * went well.  This is the one place that reads such text, for prompt, screen and `run`.  A text is
 * read as a whole before anything of it runs: what cannot be understood is refused by its name.
 *
 * Words behind `etcdctl` follow the shell's quotes, others those of scripts (etcdscope-script(5)).
 */
#ifndef PASTE_PASTE_H
#define PASTE_PASTE_H

#include "base/buf.h"
#include "base/vec.h"
#include "shell/interpreter/table.h"
#include "shell/paste/variables.h"

/* What earlier lines have set: NAME=VALUE, export. */
struct pasted {
	struct variables variables;
	bool fronted;  /* the last command began with a prompt or etcdctl: its answer may follow */
	bool prompted; /* it began with a prompt */
	bool
	    has_shell_lines; /* some command was fronted, and not by `> `, which then marks a quotation */
	/* Set by the caller for the program of a safe exercise, which expands variables when it runs:
	 * $ stays, an assignment is a command, and there are no conditions. */
	bool is_program;
	struct buf answer; /* what it printed, as far as it has not followed yet */
};
void pasted_free(struct pasted *p);

/* When a command of a line runs. */
enum pasted_when { PASTED_ALWAYS, PASTED_IF_OK, PASTED_IF_FAILED };
struct pasted_span {
	enum pasted_when when;
	size_t at, n; /* in text */
};
struct pasted_commands {
	VEC(struct pasted_span) v;
	struct buf text;
	bool of_lesson;	    /* set by the caller: somebody else may have written them */
	const char *script; /* set by the caller: the file that `run` has them from; NULL: none */
	bool with_files;    /* of the host, whose text was put into them */
	/* Set by the caller for untrusted text: no file is read, and variables may add only so many
	 * bytes to all lines together.  0: the text is trusted. */
	size_t expansion_limit;
	size_t expanded; /* bytes so far */
};
void pasted_commands_free(struct pasted_commands *c);
struct bytes pasted_command(const struct pasted_commands *c, size_t i);
/* Finds the first command from *next on whose condition holds, and moves *next past it.  succeeded:
 * of the command that ran last.  False: none is left. */
bool pasted_next(const struct pasted_commands *c, size_t *next, bool succeeded,
		 struct bytes *command);

/* Is it a plain line of the program's own, which needs no reading?  Nearly all are. */
bool pasted_is_plain(struct bytes text);
/* Reads a command with all its lines; there may be none in it (NAME=VALUE).  False: err says what
 * cannot be understood, and nothing has been set. */
bool pasted_read(struct pasted *p, struct bytes text, struct pasted_commands *out, struct buf *err);
/* Length of a command's own line, which an open quote, a last word &&, lines behind << or a loop
 * make longer than one; open: it goes on behind the text. */
size_t pasted_line(struct bytes text, bool *open);
/* Whether the text's first command goes on after it. */
bool pasted_is_open(struct bytes text);
/* The lines that its command reads, if there is one. */
enum shell_block pasted_block(struct bytes text);

/* "success requests (get, put, del):", as etcdctl asks in `txn -i`, and this program's prompts: the
 * part, and the line is what stands behind it.  -1: it is none of them. */
enum { PASTED_TXN_PARTS = 3 };
int pasted_heading(struct bytes *line);
/* Does one of the lines start with such a heading? */
bool pasted_has_heading(struct bytes lines);
/* Does the line contain only white space? */
bool pasted_is_blank(struct bytes line);

/* What a command printed, for pasted_is_answer. */
void pasted_answered(struct pasted *p, struct bytes output);
/* Is the line what a page says that the last command printed? */
bool pasted_is_answer(struct pasted *p, struct bytes line);
/* The same for a page whose cluster answered otherwise: other ids, other keys.  It is a guess, for texts that nobody types. */
bool pasted_is_foreign_answer(const struct pasted *p, struct bytes line);
/* Whether the line is neither a command nor a condition for one. */
bool pasted_is_prose(struct bytes line);
/* Whether it may be words such as "for example", which only begin like a loop. */
bool pasted_only_looks_compound(struct bytes line);
/* A line has run that needed no pasted_read: no answer is expected any more. */
void pasted_ran_plain(struct pasted *p);

/* Does the line begin with a command of the program, read by the rules of scripts? */
bool pasted_is_own(struct bytes text);
/* Does a line without a prompt begin as a shell's command for etcdctl?  On a page with prompts all
 * others are what the page says that a command printed. */
bool pasted_is_shells(struct bytes line);
/* Returns whether the line has the word etcdctl, followed by a command or a flag. */
bool pasted_calls_etcdctl(struct bytes line);
/* Length of a variable's name at the beginning of s. */
size_t pasted_name(struct bytes s);
/* Length of a prompt in front of a command: "$ ", "S1> ", "[root@host ~]# "; 0: there is none. */
size_t pasted_prompt(struct bytes line);
/* Length of `> `, with the blanks around it, at the beginning of a line; 0: there is none. */
size_t pasted_quotation_mark(struct bytes line);
/* Whether the line is a command of the program, without the word etcdctl, after the prompt `> `. */
bool pasted_has_bare_prompt(struct bytes line);
/* Says which sign of a line only looks like a dash, a quote or a blank; nothing if none does. */
void pasted_lookalikes(struct bytes text, struct buf *out);
/* Says that `docker exec NAME etcdctl ...` or the like does not choose a member; nothing for other
 * lines.  It sets *is_said, and says nothing once that is set. */
void pasted_warn_of_host(struct bytes text, bool *is_said, struct buf *out);

#endif

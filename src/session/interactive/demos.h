/* The demos that can be shown: the user's, and those of the program (of the tree that it was built
 * in, else the installed ones and what is compiled in).  None hides another: of two with one number
 * the program's is meant by it. */
#ifndef SESSION_DEMOS_H
#define SESSION_DEMOS_H

#include "base/vec.h"
#include "session/interactive/session.h"
#include "shell/interpreter/syntax/command_line.h"

struct demo_list {
	VEC(struct demo) v;
};

void demos_find(struct demo_list *list);
/* For completion: appends the numbers that `demo` takes ("1", "i1"), one a line. */
void demos_put_numbers(struct buf *out);
/* By number ("i5" for an incident), by title or its beginning, by path, or by the file's name; NULL: err says that
 * there is none. */
const struct demo *demos_named(const struct demo_list *list, const char *which, struct buf *err);
/* Returns the name or path in a `demo` command: its arguments joined by spaces, with ~ expanded.  The
 * caller frees it. */
char *demos_operand(const struct command_line *l);
/* Returns true if the words are a lesson's number or file, and a step.  After a title, a number is part of
 * the title. */
bool demos_names_step(const char *lesson, const char *step);
/* Is `which` a script's path instead of a demo's name?  An existing *.scope file wins over a demo
 * of that name; any other file does not.  A directory is not a file. */
bool demos_means_file(const struct demo_list *list, const char *which);
/* The demo that the README lists under a topic which is not its title, such as "6"; else NULL. */
const char *demos_of_topic(const char *topic);
/* Fills the empty `argument` with the number, name or path of the lesson that `demo WHICH` means.  That is
 * `which` itself, unless it is a topic or has words of a title.  Returns false, with the candidates in `err`,
 * if such words are ambiguous or misspelt. */
bool session_resolve_lesson(struct session *s, const char *which, struct buf *argument,
			    struct buf *err);
/* The index in session_demos of the demo that was loaded last; SIZE_MAX: none of them. */
size_t session_current_demo(struct session *s);
/* The demo after that one, or in the course the next lesson.  The session owns it; NULL: there is none. */
const struct demo *session_next_demo(struct session *s);
/* Returns true if `which` is "list", and that is not the name of a lesson or a file. */
bool session_means_lesson_list(struct session *s, const char *which);
/* Appends a line for each demo, incident and exercise, which begins with what `demo` takes.
 * Control characters are escaped. */
void session_put_lessons(struct session *s, struct buf *out);
/* Appends what `demo` takes to start d: "2", "i5", "e4" or a path. */
void demos_put_argument(struct buf *out, const struct demo *d);
/* Its text; false: err says why it cannot be read. */
bool demos_read(const struct demo *d, struct buf *text, struct buf *err);
/* Takes number, title, summary and steps from a script that begins with "# Demo 1: Write path -
 * put, commit". */
void demos_describe(struct demo *d, struct bytes text);
/* Appends a lesson's title as the screen shows it.  `number` is a demo's, or 0. */
void demos_put_title(struct buf *out, int number, const char *title);
/* Returns the title in a lesson's first line, such as "# Losing quorum".  It is empty unless the line
 * is a short comment and not a sentence. */
struct bytes demos_plain_title(struct bytes line);

#endif

/* Saves and restores a lesson: a script, the branches that left it, and the user's position.  The
 * web page starts from a lesson, and stores the user's work as one.
 *
 * The format is a JSON object in ASCII without `<`, so that it can be embedded in HTML.  Scripts
 * are in base64, since they may contain any byte.  Text that the user has typed with `ask` or `say`
 * is in a branch's optional field "annotations", because lines in its script would move the positions.
 * If an exercise was opened by a file with commands, "typed" counts the first branch's inputs after
 * those.  Without that field, the whole branch counts as the user's attempt.
 * While a run of a typed `whatif` is open, the optional field "whatif" has the line and the position
 * that make its table again.
 * The optional field "name" has the title of a typed lesson, whose "title" is still that of free play.
 * Releases before 1.0.21 wrote no field "format", and their scripts are migrated (session/script/migrate.h).
 * A script that names no etcd version runs on 3.6 in format 3, and on 3.4 in earlier formats.
 */
#ifndef SESSION_LESSON_H
#define SESSION_LESSON_H

#include "session/interactive/session.h"

enum lesson_content {
	LESSON_ALL_BRANCHES,
	LESSON_CURRENT,	      /* the excerpt (session/player/excerpt.h) */
	LESSON_LOADED_SCRIPT, /* of an exercise, at its start and without what was typed */
	/* Like LESSON_CURRENT without answers and annotations, at the end of the set-up.  The current
	 * branch must be the lesson's.  An exercise is bare, and a page also loses its demos. */
	LESSON_WITHOUT_ANSWERS
};

/* Appends the player's lesson in that format. */
void lesson_write(struct player *p, enum lesson_content content, struct buf *out);
/* Loads the output of lesson_write into the session.  On failure returns false with a message in
 * `err`, and the session keeps what was loaded until then. */
bool lesson_open(struct session *s, struct bytes text, struct buf *err);

/* Appends `page` (session/interactive/ready_page.h) with the player's lesson in place of its
 * own. */
void lesson_put_page(struct player *p, struct bytes page, enum lesson_content content,
		     struct buf *out);

#endif

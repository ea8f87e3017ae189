/* The course: one order of built-in demos, incidents and exercises (course.def).
 *
 * A session follows it from session_follow_course on, whichever lessons it opens in
 * between.  An exercise is done once it is solved, and a demo once it has been played to its end,
 * which the setting "played-ID" keeps.
 */
#ifndef SESSION_INTERACTIVE_COURSE_H
#define SESSION_INTERACTIVE_COURSE_H

#include "session/interactive/demos.h"

/* The name of a unit, from 1. */
const char *course_unit_name(int unit);
/* The unit of the loaded lesson; NULL unless that is in the course, and the session follows it. */
const char *session_course_unit(const struct session *s);

/* The first unsolved exercise that the loaded demo teaches; NULL if there is none, or if the
 * session follows the course. */
const struct exercise *session_demo_exercise(struct session *s);

/* These return entries of session_menu. */

/* The loaded lesson; NULL unless it is in the course, and the session follows that. */
const struct demo *session_course_lesson(struct session *s);
/* The lesson after that one; NULL if there is none. */
const struct demo *session_course_next(struct session *s);
/* The first lesson that is not done, or else the first one; NULL if no lesson was found. */
const struct demo *session_course_resume(struct session *s);

/* Starts or stops following the course at the loaded lesson.  Outside the course it has no effect. */
void session_follow_course(struct session *s, bool on);
/* Call after a script has been loaded. */
void session_locate_in_course(struct session *s);
/* Call between commands.  Notes that a demo of the course is at its end. */
void session_keep_progress(struct session *s);

#endif

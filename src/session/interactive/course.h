/* The course: one order of built-in demos, incidents and exercises (course.def).
 *
 * A session follows it from session_load_in_course or session_follow_course on, whichever lessons it
 * opens in between.  An exercise is done once it is solved, and a demo once it has been played to its
 * end, which the setting "played-ID" keeps.
 */
#ifndef SESSION_INTERACTIVE_COURSE_H
#define SESSION_INTERACTIVE_COURSE_H

#include "session/interactive/demos.h"

/* Returns the name of a unit; units are numbered from 1. */
const char *course_unit_name(int unit);
/* Returns the unit of the loaded lesson; NULL unless that is in the course, and the session follows
 * it. */
const char *session_course_unit(const struct session *s);

/* Returns the number of lessons in the course. */
size_t course_length(void);
/* Returns the loaded lesson's position, from 1; 0 where session_course_unit is NULL. */
size_t session_course_position(const struct session *s);
/* Whether the session follows the course, and has reached the end of its demo or solved its
 * exercise.  False in a branch that has left the lesson. */
bool session_is_at_lesson_end(const struct session *s);

/* Returns the first unsolved exercise that the loaded demo teaches, or NULL if there is none, or if
 * the session follows the course. */
const struct exercise *session_demo_exercise(struct session *s);

/* These return entries of session_menu. */

/* Returns the loaded lesson; NULL unless it is in the course, and the session follows that. */
const struct demo *session_course_lesson(struct session *s);
/* Returns the lesson after that one, or NULL if there is none. */
const struct demo *session_course_next(struct session *s);
/* Returns the first lesson that is not done, or else the first one, or NULL if no lesson was
 * found. */
const struct demo *session_course_resume(struct session *s);

/* Starts or stops following the course at the loaded lesson.  Outside the course it has no effect. */
void session_follow_course(struct session *s, bool on);
/* Finds the loaded lesson's position in the course.  Call it after a script has been loaded. */
void session_locate_in_course(struct session *s);
/* Marks a demo of the course as played if it is at its end.  Call it between commands. */
void session_keep_progress(struct session *s);

#endif

/* The students behind the file names of a learning platform's download:
 *
 *   Canvas   lovelaceada_[LATE_]USER_FILE_swap.scope, or lovelaceada_USER_text.html
 *   Moodle   Ada Lovelace_ID_assignsubmission_file_swap.scope, or a directory of such a name
 */
#ifndef MODES_GRADE_STUDENT_H
#define MODES_GRADE_STUDENT_H

#include "base/buf.h"

/* Parts of a file's name. */
struct student {
	struct bytes name;
	struct bytes id; /* empty: the name does not have the platform's form */
};

/* Each returns the whole name and no ID if the name has another form. */
struct student student_of_canvas(struct bytes file_name);
struct student student_of_moodle(struct bytes file_name);

#endif

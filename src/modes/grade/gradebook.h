/* A table of students and exercises, with each student's best verdict. */
#ifndef MODES_GRADE_GRADEBOOK_H
#define MODES_GRADE_GRADEBOOK_H

#include "modes/grade/student.h"
#include "session/exercise/grade.h"

struct gradebook_entry {
	const char *path;		 /* "ann/swap.scope" */
	size_t head_length;		 /* of the path's beginning that stands for the student */
	const struct exercise *exercise; /* NULL: it has no verdict */
	enum verdict verdict;
	const char *note;	/* "": none */
	bool is_solution;	/* its file names an exercise, assigned or not */
	bool is_incidental;	/* it only shows that its directory exists */
	struct student student; /* set by gradebook_find_students */
};

/* Begins zeroed. */
struct gradebook {
	VEC(struct gradebook_entry) entries;
	struct heap *arena; /* of the texts */
	bool prints_ids;    /* set by the caller: the last column is the student's ID, or empty */
};

/* Adds a verdict, a note, or with neither only the student.  The texts are copied. */
void gradebook_add(struct gradebook *b, struct gradebook_entry entry);
/* If one directory holds all entries, and is not one student's, makes its entries the students.  An
 * archive is taken to have such a directory even if that holds a single other one. */
void gradebook_skip_common_directory(struct gradebook *b, bool is_archive);
/* Groups the entries by student, and warns of each who has neither a verdict nor a note.  Call it
 * after the last gradebook_add. */
void gradebook_find_students(struct gradebook *b);
/* Warns if the only row may be a class, or if several rows may be one student of Canvas.  Call it after
 * gradebook_find_students. */
void gradebook_warn_of_ambiguity(const struct gradebook *b);
/* Appends the exercises that have a verdict or are not built in. */
void gradebook_list_exercises(exercise_list *out, const struct gradebook *b,
			      const struct catalog *exercises);
/* Appends the CSV, after gradebook_find_students. */
void gradebook_put(struct buf *out, const struct gradebook *b, const exercise_list *columns,
		   const char *newline);
void gradebook_free(struct gradebook *b);

#endif

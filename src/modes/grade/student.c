#include "modes/grade/student.h"

#include "base/split.h"

static bool is_number(struct bytes word)
{
	for (size_t i = 0; i < word.n; i++)
		if (word.p[i] < '0' || word.p[i] > '9')
			return false;
	return word.n > 0;
}

/* What follows the user's ID. */
static bool is_canvas_submission(struct bytes rest)
{
	struct bytes file_id;

	return bytes_is(rest, "text.html") || bytes_is(rest, "link.html") ||
	       (bytes_split(&rest, '_', &file_id) && is_number(file_id) && rest.n);
}

/* With anonymous grading, the name is "anon" and the ID has letters. */
struct student student_of_canvas(struct bytes file_name)
{
	struct bytes rest = file_name, word, name = {file_name.p, 0};

	while (bytes_split(&rest, '_', &word)) {
		if (name.n && (is_number(word) || bytes_is(name, "anon")) &&
		    is_canvas_submission(rest))
			return (struct student){name, word};
		if (!name.n && bytes_is(word, "LATE"))
			name.p = rest.p;
		else if (!bytes_is(word, "LATE") && !(name.n && bytes_is(word, "late")))
			name.n = (size_t)(word.p + word.n - name.p);
	}
	return (struct student){file_name, BYTES("")};
}

struct student student_of_moodle(struct bytes file_name)
{
	struct bytes rest = file_name, word;

	while (bytes_split(&rest, '_', &word))
		if (word.p > file_name.p + 1 && is_number(word) &&
		    bytes_starts(rest, BYTES("assignsubmission_")))
			return (struct student){{file_name.p, (size_t)(word.p - 1 - file_name.p)},
						word};
	return (struct student){file_name, BYTES("")};
}

#include "modes/grade/gradebook.h"

#include "base/os/message.h"
#include "modes/grade/format.h"

enum { NOTES_MAX = 2000 }; /* bytes of a student's notes; a spreadsheet's cell is limited */

static struct bytes head_of(const struct gradebook_entry *e)
{
	return (struct bytes){e->path, e->head_length};
}

void gradebook_add(struct gradebook *b, struct gradebook_entry entry)
{
	b->arena = b->arena ? b->arena : heap_new();
	entry.path = heap_dup_bytes(b->arena, entry.path, strlen(entry.path));
	entry.note = heap_dup_bytes(b->arena, entry.note, strlen(entry.note));
	vec_push(&b->entries, entry);
}

void gradebook_free(struct gradebook *b)
{
	if (b->arena)
		heap_free(b->arena);
	vec_free(&b->entries);
}

/* --- the common directory */

/* The path after the head's slash. */
static const char *rest_of(const struct gradebook_entry *e)
{
	return e->path + e->head_length + (e->path[e->head_length] == '/');
}

/* The first name in that rest. */
static struct bytes inner_name(const struct gradebook_entry *e)
{
	return (struct bytes){rest_of(e), strcspn(rest_of(e), "/")};
}

/* Removes the incidental entries that are in no student's directory. */
static void drop_strays(struct gradebook *b)
{
	size_t kept = 0;

	for (size_t i = 0; i < b->entries.n; i++) {
		const struct gradebook_entry *e = &b->entries.v[i];

		if (!e->is_incidental || (*rest_of(e) && e->path[0] != '.'))
			b->entries.v[kept++] = *e;
	}
	b->entries.n = kept;
}

/* Whether the common directory has a solution of its own, and at most one subdirectory with more.  A
 * class may have a loose solution too, and must not become one row. */
static bool is_one_student(const struct gradebook *b)
{
	struct bytes subdirectory = BYTES("");
	bool has_own = false;

	for (size_t i = 0; i < b->entries.n; i++) {
		struct bytes name = inner_name(&b->entries.v[i]);

		if (!b->entries.v[i].is_solution)
			continue;
		if (name.p[name.n] != '/')
			has_own = true;
		else if (subdirectory.n && !bytes_eq(subdirectory, name))
			return false;
		else
			subdirectory = name;
	}
	return has_own;
}

static bool is_from_platform(struct bytes name)
{
	return student_of_moodle(name).id.n || student_of_canvas(name).id.n;
}

static bool common_directory_is_class(const struct gradebook *b, bool is_archive)
{
	struct bytes first = BYTES("");
	bool has_several = false, has_directory = false;

	if (is_from_platform(head_of(b->entries.v)))
		return false;
	for (size_t i = 0; i < b->entries.n; i++) {
		struct bytes name = inner_name(&b->entries.v[i]);

		if (!name.n || b->entries.v[i].is_incidental)
			continue;
		if (is_from_platform(name))
			return true;
		first = first.n ? first : name;
		has_several |= !bytes_eq(name, first);
		has_directory |= name.p[name.n] == '/';
	}
	return has_directory && (has_several || is_archive) && !is_one_student(b);
}

void gradebook_skip_common_directory(struct gradebook *b, bool is_archive)
{
	struct gradebook_entry *all = b->entries.v;

	drop_strays(b);
	for (size_t i = 0; i < b->entries.n; i++)
		if (!bytes_eq(head_of(&all[i]), head_of(&all[0])))
			return;
	if (!b->entries.n || !common_directory_is_class(b, is_archive))
		return;
	for (size_t i = 0; i < b->entries.n; i++) {
		struct bytes name = inner_name(&all[i]);

		if (name.n) {
			all[i].path = name.p;
			all[i].head_length = name.n;
		} else {
			all[i].is_incidental = !all[i].is_solution && !*all[i].note;
		}
	}
}

/* --- students */

/* A head that is a path of the command line has directories, and may end with a slash. */
static struct bytes file_name_of(const struct gradebook_entry *e)
{
	size_t end = e->head_length, start;

	while (end && e->path[end - 1] == '/')
		end--;
	for (start = end; start && e->path[start - 1] != '/';)
		start--;
	return (struct bytes){e->path + start, end - start};
}

/* A class with names such as lab_1_2_ann.zip has Canvas's form too, but all have the "name" lab. */
static bool has_several_canvas_users(const struct gradebook *b)
{
	struct student first = {0};

	for (size_t i = 0; i < b->entries.n; i++) {
		struct student user = student_of_canvas(file_name_of(&b->entries.v[i]));

		if (!first.id.n)
			first = user;
		else if (user.id.n && !bytes_eq(user.id, first.id) &&
			 (!bytes_eq(user.name, first.name) || bytes_is(user.name, "anon")))
			return true;
	}
	return false;
}

static struct student student_of(const struct gradebook_entry *e, bool is_canvas)
{
	struct student student = student_of_moodle(file_name_of(e));

	if (!student.id.n && is_canvas)
		student = student_of_canvas(file_name_of(e));
	return student.id.n ? student : (struct student){.name = head_of(e)};
}

static int compare_students(struct student a, struct student b)
{
	int order = bytes_cmp(a.name, b.name);

	return order ? order : bytes_cmp(a.id, b.id);
}

static int by_student(const void *a, const void *b)
{
	const struct gradebook_entry *x = a, *y = b;
	int order = compare_students(x->student, y->student);

	return order ? order : strcmp(x->note, y->note);
}

/* The adjacent entries of one student. */
struct student_row {
	const struct gradebook_entry *entries;
	size_t n;
};

/* Moves a row, which begins zeroed, to the next student of a sorted gradebook. */
static bool next_row(const struct gradebook *b, struct student_row *r)
{
	size_t first = r->entries ? (size_t)(r->entries - b->entries.v) + r->n : 0;

	if (first == b->entries.n)
		return false;
	*r = (struct student_row){&b->entries.v[first], 1};
	while (first + r->n < b->entries.n &&
	       compare_students(r->entries[r->n].student, r->entries->student) == 0)
		r->n++;
	return true;
}

static bool is_empty(struct student_row r)
{
	for (size_t i = 0; i < r.n; i++)
		if (r.entries[i].exercise || *r.entries[i].note)
			return false;
	return true;
}

void gradebook_find_students(struct gradebook *b)
{
	drop_strays(b);
	bool is_canvas = has_several_canvas_users(b);

	for (size_t i = 0; i < b->entries.n; i++)
		b->entries.v[i].student = student_of(&b->entries.v[i], is_canvas);
	if (b->entries.n)
		qsort(b->entries.v, b->entries.n, sizeof *b->entries.v, by_student);
	for (struct student_row r = {0}; next_row(b, &r);)
		if (is_empty(r))
			message_printf("warning: %.*s has no solution",
				       (int)r.entries->student.name.n, r.entries->student.name.p);
}

/* --- the table */

/* The entry with the best verdict; NULL: the exercise has none. */
static const struct gradebook_entry *best_of(struct student_row r, const struct exercise *e)
{
	const struct gradebook_entry *best = NULL;

	for (size_t i = 0; i < r.n; i++)
		if (r.entries[i].exercise == e && (!best || r.entries[i].verdict < best->verdict))
			best = &r.entries[i];
	return best;
}

static bool has_several_files(struct student_row r)
{
	const char *first = NULL;

	for (const struct gradebook_entry *e = r.entries; e < r.entries + r.n; e++) {
		if (!e->is_solution && !*e->note)
			continue;
		if (first && strcmp(first, e->path) != 0)
			return true;
		first = e->path;
	}
	return false;
}

static void warn_of_one_student(const struct gradebook *b)
{
	struct student_row r = {0};

	if (next_row(b, &r) && r.n == b->entries.n && !r.entries->student.id.n &&
	    has_several_files(r))
		message_printf(
		    "warning: all files count for the only student, %.*s: for a class, name "
		    "the unpacked directory that has an entry for each student",
		    (int)r.entries->student.name.n, r.entries->student.name.p);
}

/* Names that are not grouped are sorted, so those with one beginning are adjacent. */
static void warn_of_one_canvas_user(const struct gradebook *b)
{
	struct student previous = {0};

	for (struct student_row r = {0}; next_row(b, &r);) {
		struct student user = student_of_canvas(file_name_of(r.entries));

		if (r.entries->student.id.n || !user.id.n)
			continue;
		if (previous.id.n && compare_students(user, previous) == 0) {
			message_printf(
			    "warning: the files of \"%.*s\" have a row each: if that is one "
			    "student of Canvas, grade them with the whole class",
			    (int)user.name.n, user.name.p);
			return;
		}
		previous = user;
	}
}

void gradebook_warn_of_ambiguity(const struct gradebook *b)
{
	warn_of_one_student(b);
	warn_of_one_canvas_user(b);
}

static void put_notes(struct buf *out, struct student_row r)
{
	scoped(buf) notes = {0};
	size_t left_out = 0;

	buf_puts(&notes, is_empty(r) ? "no solution" : "");
	for (size_t i = 0; i < r.n; i++)
		if (*r.entries[i].note && notes.n > NOTES_MAX)
			left_out++;
		else if (*r.entries[i].note)
			buf_printf(&notes, "%s%s", notes.n ? "; " : "", r.entries[i].note);
	if (left_out)
		buf_printf(&notes, "; and %zu more", left_out);
	grade_put_csv_text(out, buf_bytes(&notes));
}

/* The ID is added only where two students have one name. */
static void put_student(struct buf *out, const struct gradebook *b, struct student_row r)
{
	const struct gradebook_entry *next = r.entries + r.n;
	struct student student = r.entries->student;
	bool is_shared =
	    (r.entries > b->entries.v && bytes_eq(r.entries[-1].student.name, student.name)) ||
	    (next < b->entries.v + b->entries.n && bytes_eq(next->student.name, student.name));
	scoped(buf) text = {0};

	buf_put_bytes(&text, student.name);
	if (is_shared && student.id.n)
		buf_printf(&text, " (%.*s)", (int)student.id.n, student.id.p);
	grade_put_csv_text(out, buf_bytes(&text));
}

static void put_results(struct buf *out, struct student_row r, const exercise_list *columns)
{
	size_t passed = 0;

	for (size_t i = 0; i < columns->n; i++) {
		const struct gradebook_entry *best = best_of(r, columns->v[i]);

		buf_printf(out, ",%s", best ? verdict_names[best->verdict] : "missing");
		passed += best && best->verdict == VERDICT_PASS;
	}
	buf_printf(out, ",%zu,", passed);
	put_notes(out, r);
}

void gradebook_list_exercises(exercise_list *out, const struct gradebook *b,
			      const struct catalog *exercises)
{
	for (size_t i = 0; i < exercises->all.n; i++) {
		const struct exercise *e = exercises->all.v[i];

		if (!e->number || best_of((struct student_row){b->entries.v, b->entries.n}, e))
			vec_push(out, e);
	}
}

void gradebook_put(struct buf *out, const struct gradebook *b, const exercise_list *columns,
		   const char *newline)
{
	buf_puts(out, "student");
	for (size_t i = 0; i < columns->n; i++)
		buf_printf(out, ",%s", columns->v[i]->name);
	buf_printf(out, ",total,notes%s%s", b->prints_ids ? ",id" : "", newline);
	for (struct student_row r = {0}; next_row(b, &r);) {
		put_student(out, b, r);
		put_results(out, r, columns);
		if (b->prints_ids) {
			buf_putc(out, ',');
			grade_put_csv_text(out, r.entries->student.id);
		}
		buf_puts(out, newline);
	}
}

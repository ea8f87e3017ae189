#include "session/interactive/demos.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/os/program.h"
#include "base/path.h"
#include "session/interactive/builtin.h"
#include "session/interactive/files.h"
#include "session/script/heading.h"
#include "session/script/release.h"
#include "session/script/scope.h"
#include "session/script/script_file.h"

#define COMPILED_IN "compiled in: "

enum { MARK = sizeof "# " - 1 };

static void copy(char *dst, size_t size, struct bytes src)
{
	while (src.n && (*src.p == ' ' || *src.p == '\t'))
		src = (struct bytes){src.p + 1, src.n - 1};
	while (src.n && (src.p[src.n - 1] == ' ' || src.p[src.n - 1] == '\t'))
		src.n--;
	if (src.n >= size)
		src.n = size - 1;
	memcpy(dst, src.p, src.n);
	dst[src.n] = 0;
}

/* Returns false if the line is not the heading of a demo or of a built-in incident. */
static bool read_heading(struct demo *d, struct bytes line)
{
	if (!bytes_starts(line, BYTES("# ")))
		return false;
	struct heading h = heading_parse((struct bytes){line.p + MARK, line.n - MARK});
	bool is_incident = h.kind == HEADING_INCIDENT && !d->own && h.summary.n;

	if (h.kind != HEADING_DEMO && !is_incident)
		return false;
	int prefix =
	    is_incident ? snprintf(d->title, sizeof d->title, "Incident %d ", h.number) : 0;

	d->number = is_incident ? 0 : h.number;
	d->incident = is_incident ? h.number : 0;
	copy(d->title + prefix, sizeof d->title - (size_t)prefix, h.title);
	copy(d->summary, sizeof d->summary, h.summary);
	return true;
}

void demos_put_title(struct buf *out, int number, const char *title)
{
	if (number)
		buf_printf(out, "Demo %d ", number);
	buf_puts(out, title);
}

struct bytes demos_plain_title(struct bytes line)
{
	enum { TITLE_MAX = 60 };

	while (line.n && line.p[line.n - 1] == ' ')
		line.n--;
	if (!bytes_starts(line, BYTES("# ")) || bytes_starts(line, BYTES(RELEASE_PREFIX)) ||
	    line.n - MARK > TITLE_MAX || strchr(".,:", line.p[line.n - 1]))
		return BYTES("");
	return (struct bytes){line.p + MARK, line.n - MARK};
}

void demos_describe(struct demo *d, struct bytes text)
{
	struct scope s;
	struct buf ignored = {0};
	struct bytes rest = text, line = {"", 0};

	scope_next_line(&rest, &line);
	bool has_heading = read_heading(d, line);
	memcpy(d->name, d->title, sizeof d->name);
	scope_parse(&s, "demo", text, &ignored);
	if (!has_heading && s.has_questions && demos_plain_title(line).n)
		copy(d->title, sizeof d->title, demos_plain_title(line));
	d->steps = s.steps;
	scope_free(&s);
	buf_free(&ignored);
}

/* --- finding */

/* The file's name without ".scope", which every demo has. */
static struct bytes stem_of(const struct demo *d)
{
	const char *name = base_name(d->path);

	return (struct bytes){name, strlen(name) - strlen(".scope")};
}

/* talk.scope precedes its copy talk-1.scope. */
static int by_number(const void *a, const void *b)
{
	const struct demo *x = a, *y = b;

	if (x->incident != y->incident)
		return x->incident - y->incident;
	if (x->number != y->number) /* those without one come last */
		return !y->number || (x->number && x->number < y->number) ? -1 : 1;
	return x->own != y->own ? x->own - y->own : bytes_cmp(stem_of(x), stem_of(y));
}

/* Has the program got it from elsewhere already?  The user's own hide none. */
static bool has_file(const struct demo_list *list, const char *name)
{
	for (size_t i = 0; i < list->v.n; i++)
		if (!list->v.v[i].own && strcmp(base_name(list->v.v[i].path), name) == 0)
			return true;
	return false;
}

static void add(struct demo_list *list, struct demo d, const char *name, struct bytes text)
{
	if (exercise_is_text(text))
		return;
	d.number = (int)strtol(name, NULL, 10);
	copy(d.title, sizeof d.title, bytes_of(name));
	demos_describe(&d, text);
	vec_push(&list->v, d);
}

static void add_file(struct demo_list *list, const char *folder, const char *name, bool own)
{
	struct demo d = {.own = own};
	struct buf text = {0};
	struct stat st;

	int n = snprintf(d.path, sizeof d.path, "%s/%s", folder, name);
	if (n < 0 || (size_t)n >= sizeof d.path || stat(d.path, &st) < 0)
		return;
	if (S_ISREG(st.st_mode) && (script_read_file(&text, d.path) == 0 || errno == EILSEQ))
		add(list, d, name, buf_bytes(&text));
	buf_free(&text);
}

static void add_files(struct demo_list *list, const struct buf *folder, bool own)
{
	DIR *dir = opendir(buf_str(folder));

	for (struct dirent *e; dir && (e = readdir(dir));) {
		bool has_stem = strrchr(e->d_name, '.') != e->d_name;

		if (has_stem && scope_has_extension(e->d_name) && !has_file(list, e->d_name))
			add_file(list, buf_str(folder), e->d_name, own);
	}
	if (dir)
		closedir(dir);
}

/* Takes "/demos" below a folder, and clears its name. */
static void look_in(struct demo_list *list, struct buf *folder, bool own)
{
	buf_puts(folder, "/demos");
	add_files(list, folder, own);
	buf_puts(folder, "/incidents");
	if (!own)
		add_files(list, folder, false);
	buf_clear(folder);
}

static void look_in_program(struct demo_list *list)
{
	for (size_t i = 0; builtin_demo(i); i++) {
		const struct builtin *f = builtin_demo(i);
		struct demo d = {0};
		if (has_file(list, f->name))
			continue;
		snprintf(d.path, sizeof d.path, COMPILED_IN "%s", f->name);
		add(list, d, f->name, (struct bytes){f->text, f->length});
	}
}

/* Returns true if the installed demos would be in the user's own directory, as with PREFIX=~/.local. */
static bool is_installed_in_users_directory(void)
{
	struct buf own_path = {0}, installed_path = {0};
	struct stat own, installed;
	bool is_same = false;

	if (files_data(&own_path)) {
		buf_puts(&own_path, "/demos");
		buf_printf(&installed_path, "%s/demos", program_data());
		is_same = stat(own_path.p, &own) == 0 && stat(installed_path.p, &installed) == 0 &&
			  own.st_dev == installed.st_dev && own.st_ino == installed.st_ino;
	}
	buf_free(&own_path);
	buf_free(&installed_path);
	return is_same;
}

void demos_find(struct demo_list *list)
{
	struct buf folder = {0};

	vec_free(&list->v);
	if (files_data(&folder))
		look_in(list, &folder, true);
	size_t own = list->v.n;
	if (files_build_tree(&folder))
		look_in(list, &folder, false);
	if (list->v.n == own) {
		buf_puts(&folder, program_data());
		if (!is_installed_in_users_directory())
			look_in(list, &folder, false);
		look_in_program(list);
	}
	buf_free(&folder);
	if (list->v.n)
		qsort(list->v.v, list->v.n, sizeof *list->v.v, by_number);
}

void demos_put_numbers(struct buf *out)
{
	struct demo_list list = {0};

	demos_find(&list);
	for (size_t i = 0; i < list.v.n; i++) {
		const struct demo *d = &list.v.v[i];
		if (d->incident)
			buf_printf(out, "i%d\n", d->incident);
		else if (d->number && (i == 0 || d[-1].number != d->number))
			buf_printf(out, "%d\n", d->number);
	}
	vec_free(&list.v);
}

/* --- choosing */

static bool is_digits(const char *word)
{
	return *word && !word[strspn(word, "0123456789")];
}

/* A name is a prefix of the title, or a part of the file name without its extension. */
static bool is_named(const struct demo *d, const char *which)
{
	const char *file = base_name(d->path);
	size_t n = strlen(which);

	if (n == 0 || scope_has_extension(which))
		return false;
	if (which[0] == 'i' && is_digits(which + 1) && d->incident &&
	    strtol(which + 1, NULL, 10) == d->incident)
		return true;
	return strncasecmp(d->name, which, n) == 0 ||
	       (strstr(file, which) && strspn(which, "0123456789") < n);
}

static bool has_whole_name(const struct demo *d, const char *name)
{
	return bytes_is(stem_of(d), name) || strcmp(base_name(d->path), name) == 0 ||
	       strcmp(d->path, name) == 0;
}

const struct demo *demos_named(const struct demo_list *list, const char *which, struct buf *err)
{
	char *end;
	long number = strtol(which, &end, 10);
	bool is_number = *which && *end == 0;

	/* A file's whole name wins over a part of another name, such as that of an older copy. */
	for (size_t i = 0; i < list->v.n && !is_number; i++)
		if (has_whole_name(&list->v.v[i], which))
			return &list->v.v[i];
	for (size_t i = 0; i < list->v.n; i++)
		if (is_number ? list->v.v[i].number == number && !list->v.v[i].incident
			      : is_named(&list->v.v[i], which))
			return &list->v.v[i];
	buf_printf(err,
		   "unknown demo %s: expected a file, or a number or name that `demo list` shows",
		   which);
	return NULL;
}

const char *demos_of_topic(const char *topic)
{
	static const char *const topics[][2] = {{"start here", "1"},
						{"transactions", "5"},
						{"txn", "5"},
						{"leases", "6"},
						{"raft", "9"},
						{"raft and clients", "9"},
						{"quota", "10"},
						{"operations", "10"},
						{"snapshots", "11"},
						{"retries", "19"},
						{"the watch cache", "29"},
						{"restoring etcd", "35"},
						{"incidents", "i1"}};

	for (size_t i = 0; i < sizeof topics / sizeof *topics; i++)
		if (strcasecmp(topic, topics[i][0]) == 0)
			return topics[i][1];
	return NULL;
}

char *demos_operand(const struct command_line *l)
{
	struct buf words = {0};

	for (size_t i = 0; i < l->nargs; i++) {
		if (i)
			buf_putc(&words, ' ');
		buf_put_bytes(&words, l->args[i]);
	}
	char *operand = path_expand_home(buf_str(&words));

	buf_free(&words);
	return operand;
}

static bool is_like_path(const char *which)
{
	return strchr(which, '/') || scope_has_extension(which);
}

bool demos_names_step(const char *lesson, const char *step)
{
	bool is_numbered = is_digits(lesson + (*lesson == 'i' || *lesson == 'e'));

	return is_digits(step) && (is_numbered || files_is_file(lesson) || is_like_path(lesson));
}

bool demos_means_file(const struct demo_list *list, const char *which)
{
	struct buf ignored = {0};
	const struct demo *d = demos_named(list, which, &ignored);
	bool like_path = is_like_path(which);
	bool exists = files_is_file(which);

	buf_free(&ignored);
	return d ? like_path && exists && strcmp(d->path, which) != 0 : like_path || exists;
}

void demos_put_argument(struct buf *out, const struct demo *d)
{
	if (d->exercise && d->exercise->number)
		buf_printf(out, "e%d", d->exercise->number);
	else if (d->exercise)
		buf_puts(out, d->exercise->name);
	else if (d->incident)
		buf_printf(out, "i%d", d->incident);
	else if (d->number && !d->own)
		buf_printf(out, "%d", d->number);
	else
		buf_puts(out, d->path);
}

bool demos_read(const struct demo *d, struct buf *text, struct buf *err)
{
	size_t n = sizeof COMPILED_IN - 1;

	if (strncmp(d->path, COMPILED_IN, n) == 0) {
		for (size_t i = 0; builtin_demo(i); i++)
			if (strcmp(builtin_demo(i)->name, d->path + n) == 0)
				buf_add(text, builtin_demo(i)->text, builtin_demo(i)->length);
		return true;
	}
	if (script_read_file(text, d->path) == 0)
		return true;
	buf_printf(err, "cannot read %s: %s", d->path, text_read_error(errno));
	return false;
}

#include "modes/grade/submissions.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/split.h"
#include "base/vec.h"
#include "datadir/file/file_format.h"
#include "datadir/recovery/archive.h"

enum { ARCHIVE_DEPTH_MAX = 2 }; /* a class's archive holds the students' archives */

static const char not_regular[] = "a link or special file is not opened: expected a regular file";
static const char unknown_type[] = "expected *.scope, *.txt, or a zip or tar archive";

struct walk {
	struct submission_visitor visitor;
	bool is_stopped;
};

struct place {
	const char *path, *below;
};

/* README.txt is missing here, because a student may have written it. */
static bool is_incidental(const char *below)
{
	static const char *const usual[] = {
	    "README",	"README.md",  "README.rst",    "[Rr]eadme.[Mm][Dd]", "LICEN[CS]E*",
	    "COPYING*", "CHANGELOG*", "CONTRIBUTING*", "CODE_OF_CONDUCT*",   "CODEOWNERS",
	    "Makefile", "Thumbs.db",  "desktop.ini"};
	const char *slash = strrchr(below, '/');

	for (size_t i = 0; i < sizeof usual / sizeof *usual; i++)
		if (fnmatch(usual[i], slash ? slash + 1 : below, 0) == 0)
			return true;
	return below[0] == '.' || strstr(below, "/.");
}

static void visit(struct walk *w, enum submission_kind kind, struct place at, struct bytes text)
{
	struct submission_file file = {kind, at.path, at.below, text, is_incidental(at.below)};

	file.text.n = text.n < w->visitor.bytes_max ? text.n : w->visitor.bytes_max;
	if (!w->is_stopped)
		w->is_stopped = !w->visitor.visit(w->visitor.arg, &file);
}

/* --- names */

static bool has_suffix(const char *name, const char *suffix)
{
	size_t n = strlen(name), length = strlen(suffix);

	return n > length && strcasecmp(name + n - length, suffix) == 0;
}

/* The content does not tell: a .docx file is a zip archive too. */
static bool is_archive_name(const char *name)
{
	static const char *const suffixes[] = {".zip", ".tar", ".tgz", ".gz",  ".bz2",
					       ".xz",  ".zst", ".txz", ".tbz2"};

	for (size_t i = 0; i < sizeof suffixes / sizeof *suffixes; i++)
		if (has_suffix(name, suffixes[i]))
			return true;
	return false;
}

static enum submission_kind kind_of(const char *name)
{
	return has_suffix(name, ".scope") ? SUBMISSION_SCRIPT
	       : has_suffix(name, ".txt") ? SUBMISSION_TEXT
					  : SUBMISSION_OTHER;
}

/* Windows copies it into WSL beside a downloaded file. */
static bool is_download_mark(const char *path)
{
	return has_suffix(path, "Zone.Identifier");
}

/* That, and what macOS adds to an archive. */
static bool is_metadata(const char *path)
{
	if (is_download_mark(path))
		return true;
	for (struct bytes rest = bytes_of(path), name; bytes_split(&rest, '/', &name);)
		if (bytes_is(name, "__MACOSX") || bytes_is(name, ".DS_Store") ||
		    bytes_starts(name, BYTES("._")))
			return true;
	return false;
}

/* Only a script or a path of the command line is known to be a submission. */
static void visit_unread(struct walk *w, struct place at, const char *reason)
{
	bool is_wanted = kind_of(at.path) == SUBMISSION_SCRIPT || !*at.below;

	visit(w, is_wanted ? SUBMISSION_UNREAD : SUBMISSION_OTHER, at, bytes_of(reason));
}

/* --- archives */

struct open_archive {
	struct walk *walk;
	struct place at;
	struct spool *spool;
	int depth;
	struct buf path, below; /* of the current entry */
};

static void extract(struct open_archive a, const struct mapping *packed);

/* False: the entry is left out. */
static bool enter(struct open_archive *a, const char *name, struct place *at)
{
	while (name[0] == '/' || (name[0] == '.' && name[1] == '/'))
		name++;
	buf_clear(&a->path);
	buf_clear(&a->below);
	buf_printf(&a->path, "%s:%s", a->at.path, name);
	buf_printf(&a->below, "%s%s%s", a->at.below, *a->at.below ? "/" : "", name);
	*at = (struct place){a->path.p, a->below.p};
	return *name && !is_metadata(name);
}

static void visit_content(struct open_archive *a, struct place at, const struct mapping *content)
{
	if (has_suffix(at.path, "/"))
		visit(a->walk, SUBMISSION_DIRECTORY, at, BYTES(""));
	else if (kind_of(at.path) != SUBMISSION_OTHER)
		visit(a->walk, kind_of(at.path), at, content->bytes);
	else if (!is_archive_name(at.path))
		visit_unread(a->walk, at, unknown_type);
	else if (a->depth == ARCHIVE_DEPTH_MAX)
		visit_unread(a->walk, at, "archives are nested too deeply: expected at most two");
	else
		extract(
		    (struct open_archive){
			.walk = a->walk, .at = at, .spool = a->spool, .depth = a->depth + 1},
		    content);
}

static void visit_entry(void *archive, const char *name, struct mapping content)
{
	struct open_archive *a = archive;
	struct place at;

	if (!*name) /* a compressed file, or a name that libarchive cannot convert */
		visit(a->walk, *a->at.below ? SUBMISSION_TEXT : SUBMISSION_SCRIPT, a->at,
		      content.bytes);
	else if (enter(a, name, &at))
		visit_content(a, at, &content);
	mapping_close(&content);
}

static void visit_link(void *archive, const char *name, const char *)
{
	struct open_archive *a = archive;
	struct place at;

	if (enter(a, name, &at))
		visit_unread(a->walk, at, not_regular);
}

static void extract(struct open_archive a, const struct mapping *packed)
{
	struct buf *outer_err = a.spool->err, err = {0};

	a.spool->err = &err;
	visit(a.walk, SUBMISSION_DIRECTORY, a.at, BYTES(""));
	if (!file_is_packed(packed->bytes))
		visit_unread(a.walk, a.at, "the archive is empty or corrupt");
	else if (!archive_extract(packed, a.spool,
				  (struct archive_visitor){visit_entry, visit_link, &a}))
		visit_unread(a.walk, a.at, buf_str(&err));
	a.spool->err = outer_err;
	buf_free(&err);
	buf_free(&a.path);
	buf_free(&a.below);
}

static void visit_archive(struct walk *w, struct place at)
{
	struct mapping packed = {0};
	scoped(buf) err = {0};
	struct spool spool;

	if (spool_begin(&spool, &err) && mapping_open(&packed, at.path, &err))
		extract((struct open_archive){.walk = w, .at = at, .spool = &spool, .depth = 1},
			&packed);
	else
		visit_unread(w, at, buf_str(&err));
	spool_end(&spool);
	mapping_close(&packed);
}

/* --- files */

static bool read_start(int fd, size_t limit, struct buf *text)
{
	char block[16 << 10];

	while (text->n < limit) {
		ssize_t n = read(fd, block, sizeof block);
		if (n == 0)
			break;
		if (n > 0)
			buf_add(text, block, (size_t)n);
		else if (errno != EINTR)
			return false;
	}
	return true;
}

/* Closes the descriptor.  If it is negative, errno says why. */
static void visit_descriptor(struct walk *w, enum submission_kind kind, struct place at, int fd)
{
	scoped(buf) text = {0};

	if (fd >= 0 && read_start(fd, w->visitor.bytes_max, &text))
		visit(w, kind, at, buf_bytes(&text));
	else
		visit_unread(w, at, strerror(errno));
	if (fd >= 0)
		close(fd);
}

/* --- directories */

struct found {
	char *path;
	mode_t mode;
	int error; /* errno; 0: none */
};

typedef VEC(struct found) found_list;

/* Appends a directory's entries.  Returns 0, or an errno. */
static int list_directory(found_list *list, const char *path)
{
	DIR *dir = opendir(path);
	scoped(buf) child = {0};

	if (!dir)
		return errno;
	for (struct dirent *entry; (entry = readdir(dir));) {
		struct bytes name = bytes_of(entry->d_name);
		struct stat st = {0};

		if (bytes_is(name, ".") || bytes_is(name, "..") || is_metadata(name.p))
			continue;
		buf_clear(&child);
		buf_printf(&child, "%s%s%s", path, path[strlen(path) - 1] == '/' ? "" : "/",
			   name.p);
		int error = lstat(child.p, &st) < 0 ? errno : 0;
		vec_push(list, ((struct found){xstrdup(child.p), st.st_mode, error}));
	}
	closedir(dir);
	return 0;
}

static int by_path(const void *a, const void *b)
{
	const struct found *x = a, *y = b;

	return strcmp(x->path, y->path);
}

static void visit_found(struct walk *w, const struct found *f, struct place at)
{
	if (f->error)
		visit(w, SUBMISSION_UNREAD, at, bytes_of(strerror(f->error)));
	else if (S_ISDIR(f->mode))
		visit(w, SUBMISSION_DIRECTORY, at, BYTES(""));
	else if (!S_ISREG(f->mode))
		visit_unread(w, at, not_regular);
	else if (is_archive_name(f->path))
		visit_archive(w, at);
	else if (kind_of(f->path) == SUBMISSION_OTHER)
		visit_unread(w, at, unknown_type);
	else
		visit_descriptor(w, kind_of(f->path), at,
				 open(f->path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK));
}

static void visit_directory(struct walk *w, const char *path)
{
	size_t prefix = strlen(path) + (path[strlen(path) - 1] != '/');
	found_list list = {0};
	int error = list_directory(&list, path);

	visit(w, error ? SUBMISSION_UNREAD : SUBMISSION_DIRECTORY, (struct place){path, ""},
	      bytes_of(error ? strerror(error) : ""));
	for (size_t i = 0; i < list.n; i++) {
		/* A repository has hundreds of directories, and no solution. */
		if (!S_ISDIR(list.v[i].mode) || has_suffix(list.v[i].path, "/.git"))
			continue;
		error = list_directory(&list, list.v[i].path);
		list.v[i].error = error;
	}
	if (list.n)
		qsort(list.v, list.n, sizeof *list.v, by_path);
	for (size_t i = 0; i < list.n; i++) {
		visit_found(w, &list.v[i], (struct place){list.v[i].path, list.v[i].path + prefix});
		free(list.v[i].path);
	}
	vec_free(&list);
}

bool submissions_visit(const char *path, struct submission_visitor visitor)
{
	struct walk w = {.visitor = visitor};
	struct place at = {path, ""};
	struct stat st = {0};

	if (is_download_mark(path)) /* a glob names it too */
		return true;
	if (strcmp(path, "-") == 0)
		visit_descriptor(&w, SUBMISSION_SCRIPT, at, dup(STDIN_FILENO));
	else if (stat(path, &st) == 0 && S_ISDIR(st.st_mode))
		visit_directory(&w, path);
	else if (S_ISREG(st.st_mode) && is_archive_name(path))
		visit_archive(&w, at);
	else
		visit_descriptor(&w, SUBMISSION_SCRIPT, at, open(path, O_RDONLY));
	return !w.is_stopped;
}

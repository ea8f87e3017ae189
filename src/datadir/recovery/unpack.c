#include "datadir/recovery/unpack.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/path.h"
#include "base/split.h"
#include "datadir/file/file_format.h"
#include "datadir/recovery/archive.h"

struct unpacked_file {
	char *name; /* in its archive; "" for a bare stream */
	struct mapping content;
	char *target;	 /* of a link; else NULL */
	size_t position; /* in its archive */
};
typedef VEC(struct unpacked_file) unpacked_files;

/* A corrupt one is recognized by its name, or by its second meta page. */
static bool may_be_database(const char *name, struct bytes content)
{
	enum { USUAL_PAGE = 4096 };
	const char *extension = strrchr(name, '.');

	return (name[0] != '.' && extension && strcmp(extension, ".db") == 0) ||
	       file_is_database(content) ||
	       (content.n > USUAL_PAGE && file_is_database(bytes_from(content, USUAL_PAGE)));
}

static void keep_if_wanted(void *list, const char *name, struct mapping content)
{
	unpacked_files *files = list;
	size_t position = files->n;

	if (!*name || source_wants_file(base_name(name)) ||
	    may_be_database(base_name(name), content.bytes))
		vec_push(files, (struct unpacked_file){.name = xstrdup(name),
						       .content = content,
						       .position = position});
	else
		mapping_close(&content);
}

/* Only a link in the place of a member's file or directory matters. */
static void keep_link(void *list, const char *name, const char *target)
{
	unpacked_files *files = list;
	size_t position = files->n;

	if ((source_wants_file(base_name(name)) || strcmp(base_name(name), "wal") == 0) &&
	    strcmp(name, target) != 0)
		vec_push(files, (struct unpacked_file){.name = xstrdup(name),
						       .target = xstrdup(target),
						       .position = position});
}

/* ---- pipes ---- */

static ssize_t read_descriptor(void *fd, void *to, size_t n, struct buf *err)
{
	ssize_t got = read(*(int *)fd, to, n);

	if (got < 0)
		buf_puts(err, strerror(errno));
	return got;
}

static bool is_stream(const char *path)
{
	struct stat st;

	return strcmp(path, "-") == 0 || (stat(path, &st) == 0 && S_ISFIFO(st.st_mode));
}

static bool read_stream(const char *path, struct spool *spool, struct mapping *file)
{
	int fd = strcmp(path, "-") == 0 ? dup(STDIN_FILENO) : open(path, O_RDONLY | O_CLOEXEC);
	bool ok = false;

	if (fd < 0 || isatty(fd))
		buf_puts(spool->err,
			 fd < 0 ? strerror(errno)
				: "standard input is a terminal: expected a file or a pipe");
	else
		ok = spool_copy(spool, (struct stream){read_descriptor, &fd}, file);
	if (fd >= 0)
		close(fd);
	return ok;
}

/* ---- from files to sources ---- */

/* The part of a name that the files of one source share. */
static struct bytes source_name(const char *name, bool *is_data_directory)
{
	struct bytes directory = {name, (size_t)(base_name(name) - name)};
	const char *slash =
	    directory.n ? bytes_last((struct bytes){name, directory.n - 1}, '/') : NULL;
	const char *parent = slash ? slash + 1 : name;

	*is_data_directory = strcmp(base_name(name), "wal") == 0;
	if (*is_data_directory)
		return directory;
	if (!source_wants_file(base_name(name)))
		return bytes_of(name);
	*is_data_directory = bytes_starts(bytes_of(parent), BYTES("snap/")) ||
			     bytes_starts(bytes_of(parent), BYTES("wal/"));
	return *is_data_directory ? bytes_between(name, parent) : directory;
}

static struct source *source_for(source_list *sources, const char *path, const char *name)
{
	bool is_data_directory;
	struct bytes inner = source_name(name, &is_data_directory);
	scoped(buf) full = {0};
	size_t i = 0;

	buf_printf(&full, "%s:%.*s", path, (int)inner.n, inner.p);
	while (i < sources->n && strcmp(sources->v[i]->path, full.p) != 0)
		i++;
	if (i == sources->n)
		vec_push(sources, source_new(full.p, NULL));
	sources->v[i]->is_data_directory = is_data_directory;
	sources->v[i]->is_unpacked = true;
	return sources->v[i];
}

static int by_name(const void *a, const void *b)
{
	const struct unpacked_file *x = a, *y = b;
	int order = strcmp(x->name, y->name);

	return order ? order : (x->position > y->position) - (x->position < y->position);
}

static void add_file(struct source *s, struct unpacked_file *f, struct buf *err)
{
	const char *name = *f->name ? f->name : "its content";

	buf_clear(err);
	s->lacks_access |= f->target != NULL;
	if (f->target)
		buf_printf(err, "%s is a link to %s, which is not followed: unpack the archive",
			   name, f->target);
	else if (!f->content.bytes.n)
		buf_printf(err, "%s is empty", name);
	if (err->n || !source_add_file(s, name, f->content, err))
		source_note_bad_file(s, name, buf_str(err));
	f->content = (struct mapping){0};
}

/* Takes the mappings over.  Of entries with one name the last counts, as for tar.  err gets the last
 * problem. */
static void assemble(source_list *sources, const char *path, unpacked_files *files, struct buf *err)
{
	qsort(files->v, files->n, sizeof *files->v, by_name);
	for (size_t i = 0; i < files->n; i++)
		if (i + 1 == files->n || strcmp(files->v[i].name, files->v[i + 1].name) != 0)
			add_file(source_for(sources, path, files->v[i].name), &files->v[i], err);
	for (size_t i = 0; i < sources->n; i++)
		source_end_files(sources->v[i]);
}

/* Appends a line for each corrupt file of the sources that are removed. */
static void remove_unreadable(source_list *sources, const char *path, struct buf *lines)
{
	for (size_t i = sources->n; i-- > 0;) {
		struct source *s = sources->v[i];
		if (s->has_store || source_has_log(s))
			continue;
		struct bytes rest = buf_bytes(&s->notes.text), line;
		while (s->notes.damage && bytes_split(&rest, '\n', &line))
			buf_printf(lines, "%s: %.*s\n", path, (int)line.n, line.p);
		source_free(s);
		vec_remove(sources, i);
	}
	if (sources->n == 1 && !lines->n)
		sources->v[0]->path = heap_dup(sources->v[0]->heap, path, strlen(path));
}

static bool read_files(const char *path, unpacked_files *files, bool *packed, struct buf *err)
{
	struct mapping input = {0};
	struct spool spool;
	bool ok = spool_begin(&spool, err) && (is_stream(path) ? read_stream(path, &spool, &input)
							       : mapping_open(&input, path, err));

	*packed = ok && file_is_packed(input.bytes);
	if (*packed) {
		ok = archive_extract(&input, &spool,
				     (struct archive_visitor){keep_if_wanted, keep_link, files});
		mapping_close(&input);
	} else if (ok) {
		vec_push(files, (struct unpacked_file){.name = xstrdup(""), .content = input});
	}
	spool_end(&spool);
	return ok;
}

static bool is_packed(const char *path)
{
	scoped(buf) ignored = {0};
	struct mapping file;
	bool packed = mapping_open(&file, path, &ignored) && file_is_packed(file.bytes) &&
		      !file_is_database(file.bytes) && !disk_log_is_segment(file.bytes);

	mapping_close(&file);
	return packed;
}

static bool unpack_all(source_list *sources, const char *path, struct buf *why)
{
	unpacked_files files = {0};
	scoped(buf) err = {0}, unreadable = {0};
	bool packed;

	if (!is_stream(path) && !is_packed(path)) {
		struct source *s = source_open(path, NULL, why);
		if (s)
			vec_push(sources, s);
		return s != NULL;
	}
	if (read_files(path, &files, &packed, &err) && files.n)
		assemble(sources, path, &files, &err);
	remove_unreadable(sources, path, &unreadable);
	for (size_t i = 0; i < sources->n; i++)
		sources->v[i]->is_packed = packed;
	if (sources->n)
		buf_put_bytes(why, buf_bytes(&unreadable));
	else
		buf_printf(why, "%s: %s", path,
			   err.n ? err.p
				 : "it holds no snapshot, database or WAL; archives inside it are "
				   "not unpacked");
	for (size_t i = 0; i < files.n; i++) {
		free(files.v[i].name);
		free(files.v[i].target);
		mapping_close(&files.v[i].content);
	}
	vec_free(&files);
	return sources->n > 0;
}

/* For ARCHIVE:NAME it returns ARCHIVE, which the caller frees; NULL: the path has another form. */
static char *archive_of(const char *path)
{
	char *archive = xstrdup(path);

	for (char *colon; access(path, F_OK) != 0 && (colon = strrchr(archive, ':'));) {
		*colon = 0;
		if (!is_stream(archive) && is_packed(archive))
			return archive;
	}
	free(archive);
	return NULL;
}

void unpack_put_names(struct buf *out, const source_list *sources)
{
	for (size_t i = 0; i < sources->n; i++)
		buf_printf(out, "\n  %s", sources->v[i]->path);
}

static bool keep_named(source_list *sources, const char *path, struct buf *why)
{
	size_t named = 0;

	while (named < sources->n && strcmp(sources->v[named]->path, path) != 0)
		named++;
	if (named == sources->n) {
		buf_printf(why, "%s is not in the archive; expected one of:", path);
		unpack_put_names(why, sources);
		return false;
	}
	for (size_t i = 0; i < sources->n; i++)
		if (i != named)
			source_free(sources->v[i]);
	sources->v[0] = sources->v[named];
	sources->n = 1;
	return true;
}

bool unpack_sources(source_list *sources, const char *path, struct buf *why)
{
	char *archive = archive_of(path);
	scoped(buf) report = {0};
	bool opened = unpack_all(sources, archive ? archive : path, archive ? &report : why);

	if (archive && opened)
		opened = keep_named(sources, path, why);
	else
		buf_put_bytes(why, buf_bytes(&report));
	free(archive);
	return opened;
}

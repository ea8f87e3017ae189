/* Finds the files of a source. */
#include <ctype.h>
#include <dirent.h>
#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/path.h"
#include "base/sum/crc32c.h"
#include "datadir/file/file_format.h"
#include "datadir/member/source.h"
#include "etcd/api/pb.h"

/* ---- one file ---- */

static bool ends_with(const char *name, const char *end)
{
	return bytes_ends(bytes_of(name), bytes_of(end));
}

static bool add_database_or_log(struct source *s, const char *path, struct mapping file,
				struct buf *why)
{
	const struct file_format *format = file_format_of(file.bytes);
	bool is_utf16 = bytes_starts(file.bytes, BYTES("\xff\xfe")) ||
			bytes_starts(file.bytes, BYTES("\xfe\xff"));
	struct buf what = {0};

	if (ends_with(path, ".wal") || disk_log_is_segment(file.bytes)) {
		disk_log_add(&s->log, base_name(path), file);
		return true;
	}
	s->has_database_file = source_set_store(s, file, &what);
	if (s->has_database_file)
		return true;
	if (ends_with(path, ".snap"))
		buf_printf(
		    why, "%s is a Raft snapshot, which has no keys: open db in the same directory",
		    path);
	else if (is_utf16)
		buf_printf(why,
			   "%s is UTF-16 text: PowerShell's `>` has probably converted it, which "
			   "cannot be undone; save the snapshot again, and copy it as a file",
			   path);
	else if (format && !strstr(buf_str(&what), "tail -c"))
		buf_printf(why, "%s is %s: %s", path, format->name, format->advice);
	else
		buf_printf(why, "%s is %s", path, buf_str(&what));
	buf_free(&what);
	return false;
}

static bool open_file(struct source *s, const char *path, struct buf *why)
{
	struct mapping file;

	return mapping_open(&file, path, why) && add_database_or_log(s, path, file, why);
}

/* 1 the CRC-32C of 2 {1 data, 2 {2 index, 3 term}} */
static bool add_snap_file(struct source *s, const char *path, struct bytes file, struct buf *why)
{
	struct snap_file snap = {.name =
				     heap_dup(s->heap, base_name(path), strlen(base_name(path)))};
	struct bytes body = pb_find(file, 2).bytes, data = pb_find(body, 1).bytes,
		     metadata = pb_find(body, 2).bytes;
	bool valid = body.n && body.p + body.n == file.p + file.n &&
		     pb_find(file, 1).value == crc32c(0, body.p, body.n);

	if (valid) {
		snap.index = pb_find(metadata, 2).value;
		snap.term = pb_find(metadata, 3).value;
		snap.data = (struct bytes){data.n ? heap_dup(s->heap, data.p, data.n) : "", data.n};
	} else {
		buf_printf(why, "%s has a wrong checksum (snap: crc mismatch)", path);
	}
	vec_push(&s->snap_files, snap);
	return valid;
}

static void add_received(struct source *s, const char *path, struct mapping file)
{
	struct source *received = source_new(base_name(path), NULL);
	scoped(buf) ignored = {0};

	notes_add(&s->notes,
		  "%s is a snapshot from a leader that has not yet replaced the member's "
		  "database: open it separately",
		  path);
	if (source_set_store(received, file, &ignored))
		vec_push(&s->received, received);
	else
		source_free(received);
}

bool source_wants_file(const char *name)
{
	return name[0] != '.' && (strcmp(name, "db") == 0 || ends_with(name, ".wal") ||
				  ends_with(name, ".snap") || ends_with(name, ".snap.db"));
}

bool source_add_file(struct source *s, const char *path, struct mapping file, struct buf *why)
{
	bool added = true;

	if (ends_with(path, ".snap")) {
		added = add_snap_file(s, path, file.bytes, why);
	} else if (ends_with(path, ".snap.db")) {
		add_received(s, path, file);
		return true;
	} else {
		return add_database_or_log(s, path, file, why);
	}
	mapping_close(&file);
	return added;
}

/* Returns 0 unless the name is TERM-INDEX.snap, with both numbers in hexadecimal. */
static uint64_t index_in_snap_name(const char *name)
{
	const char *dash = name + strspn(name, "0123456789abcdef");
	char *suffix;

	if (dash == name || *dash != '-' || !isxdigit((unsigned char)dash[1]))
		return 0;
	uint64_t index = strtoull(dash + 1, &suffix, 16);

	return strcmp(suffix, ".snap") == 0 ? index : 0;
}

void source_note_bad_file(struct source *s, const char *name, const char *why)
{
	s->log.corrupt |= ends_with(name, ".wal");
	if (!ends_with(name, ".snap")) {
		notes_damage(&s->notes, "%s", why);
		return;
	}
	struct bad_snap_file bad = {.index = index_in_snap_name(base_name(name)),
				    .why = heap_dup(s->heap, why, strlen(why))};
	vec_push(&s->bad_snap_files, bad);
}

void source_end_files(struct source *s)
{
	bool has_named = s->is_data_directory;

	for (size_t i = 0; i < s->log.segments.n; i++)
		has_named |= disk_log_is_segment_name(s->log.segments.v[i].name);
	if (has_named)
		disk_log_skip_misnamed(&s->log);
	if (!source_has_log(s))
		source_note_bad_snap_files(s);
}

/* ---- a directory ---- */

static void look_at_file(struct source *s, const char *folder, const char *name)
{
	scoped(buf) path = {0}, why = {0};
	struct mapping file;

	buf_printf(&path, "%s/%s", folder, name);
	s->lacks_access |= access(path.p, R_OK) != 0;
	if (!mapping_open(&file, path.p, &why) || !source_add_file(s, path.p, file, &why))
		source_note_bad_file(s, name, buf_str(&why));
}

bool source_add_directory(struct source *s, const char *directory, const char *suffix)
{
	struct dirent **files = NULL;
	int n = scandir(directory, &files, NULL, alphasort);

	if (n < 0 && (errno == ENOENT || errno == ENOTDIR))
		return false;
	s->lacks_access |= n < 0 && errno == EACCES;
	if (n < 0)
		notes_damage(&s->notes, "%s cannot be read: %s", directory, strerror(errno));
	for (int i = 0; i < n; i++) {
		if (source_wants_file(files[i]->d_name) && ends_with(files[i]->d_name, suffix))
			look_at_file(s, directory, files[i]->d_name);
		free(files[i]);
	}
	free(files);
	return true;
}

bool source_add_subdirectory(struct source *s, const char *below)
{
	scoped(buf) directory = {0};

	buf_printf(&directory, "%s%s", s->path, below);
	return source_add_directory(s, buf_str(&directory), "");
}

bool source_is_recognized(const char *path)
{
	scoped(buf) member = {0}, ignored = {0};
	struct mapping file;
	struct stat st;

	buf_printf(&member, "%s/member", path);
	bool recognized = stat(member.p, &st) == 0 && S_ISDIR(st.st_mode);
	if (stat(path, &st) == 0 && S_ISREG(st.st_mode) && mapping_open(&file, path, &ignored)) {
		recognized = file_is_database(file.bytes) || file_is_packed(file.bytes) ||
			     disk_log_is_segment(file.bytes);
		mapping_close(&file);
	}
	return recognized;
}

static void suggest_children(const char *directory, struct buf *why)
{
	enum { SUGGESTIONS = 5 };
	struct dirent **files = NULL;
	scoped(buf) path = {0};
	int n = scandir(directory, &files, NULL, alphasort), found = 0;

	for (int i = n; i-- > 0; free(files[i])) {
		buf_clear(&path);
		buf_printf(&path, "%s/%s", directory, files[i]->d_name);
		if (found < SUGGESTIONS && files[i]->d_name[0] != '.' &&
		    source_is_recognized(path.p))
			buf_printf(why, "%s %s", found++ ? "," : "; for example", path.p);
	}
	free(files);
}

/* The database comes first: then the log of a running member is not behind it. */
static bool open_directory(struct source *s, struct buf *why)
{
	static const char *const layouts[][2] = {
	    {"/member/snap", "/member/wal"}, {"/snap", "/wal"}, {"", NULL}};

	for (size_t i = 0; i < sizeof layouts / sizeof *layouts; i++) {
		for (size_t k = 0; k < 2 && layouts[i][k]; k++)
			source_add_subdirectory(s, layouts[i][k]);
		s->is_data_directory = layouts[i][1] != NULL;
		source_end_files(s);
		if (s->has_store || source_has_log(s))
			return true;
	}
	if (s->notes.damage)
		buf_add(why, s->notes.text.p, strcspn(s->notes.text.p, "\n"));
	else
		buf_printf(why,
			   "%s has no member/snap/db and no member/wal: expected a data directory, "
			   "a database, a WAL or a snapshot",
			   s->path);
	suggest_children(s->path, why);
	return false;
}

struct source *source_open(const char *path, struct heap *h, struct buf *why)
{
	struct source *s = source_new(path, h);
	struct stat st;

	if (stat(path, &st) == 0 && S_ISDIR(st.st_mode) ? open_directory(s, why)
							: open_file(s, path, why))
		return s;
	source_free(s);
	return NULL;
}

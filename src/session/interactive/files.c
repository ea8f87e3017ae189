#include "session/interactive/files.h"

#include <errno.h>
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/os/program.h"

static bool xdg(struct buf *out, const char *variable, const char *under_home)
{
	const char *dir = getenv(variable), *home = getenv("HOME");

	/* The specification wants relative paths ignored. */
	if (dir && dir[0] == '/')
		buf_printf(out, "%s/etcdscope", dir);
	else if (home && home[0] == '/')
		buf_printf(out, "%s/%s/etcdscope", home, under_home);
	else
		return false;
	return true;
}

bool files_config(struct buf *out)
{
	return xdg(out, "XDG_CONFIG_HOME", ".config");
}

bool files_state(struct buf *out)
{
	return xdg(out, "XDG_STATE_HOME", ".local/state");
}

bool files_data(struct buf *out)
{
	return xdg(out, "XDG_DATA_HOME", ".local/share");
}

bool files_history(struct buf *out)
{
	if (!files_state(out))
		return false;
	files_make_folder(buf_str(out));
	buf_puts(out, "/history");
	return true;
}

/* Variants build in a folder of their own: build/etcdscope, build/asan/etcdscope,
 * build/tests/unit/test_x. */
bool files_build_tree(struct buf *out)
{
	struct buf path = {0}, probe = {0};
	char *slash;
	bool here = false;

	if (program_path(&path))
		while (!here && (slash = strrchr(path.p, '/')) && slash != path.p) {
			*slash = 0;
			buf_clear(&probe);
			buf_printf(&probe, "%s/src/session/interactive/files.c", path.p);
			here = access(buf_str(&probe), F_OK) == 0;
		}
	if (here)
		buf_puts(out, path.p);
	buf_free(&path);
	buf_free(&probe);
	return here;
}

void files_absolute(struct buf *out, const char *path)
{
	char *whole = realpath(path, NULL);

	buf_puts(out, whole ? whole : path);
	free(whole);
}

struct timespec files_written(const struct stat *st)
{
#ifdef __APPLE__
	return st->st_mtimespec;
#else
	return st->st_mtim;
#endif
}

bool files_later(struct timespec a, struct timespec b)
{
	return a.tv_sec != b.tv_sec ? a.tv_sec > b.tv_sec : a.tv_nsec > b.tv_nsec;
}

struct file_stamp files_stamp(const char *path)
{
	struct stat st;

	if (stat(path, &st) != 0)
		return (struct file_stamp){.size = -1};
	return (struct file_stamp){st.st_size, st.st_ino, files_written(&st)};
}

bool files_unchanged(const char *path, struct file_stamp then)
{
	struct file_stamp now = files_stamp(path);

	return now.size == then.size && now.inode == then.inode &&
	       now.written.tv_sec == then.written.tv_sec &&
	       now.written.tv_nsec == then.written.tv_nsec;
}

int files_make_folder(const char *path)
{
	struct buf part = {0};
	int result = 0;

	for (const char *c = path; result == 0 && *c; c++) {
		buf_putc(&part, *c);
		if ((c[1] == '/' || c[1] == 0) && part.n > 1)
			result = mkdir(buf_str(&part), 0700) == 0 || errno == EEXIST ? 0 : -1;
	}
	buf_free(&part);
	return result;
}

static bool needs_quotes(const char *path)
{
	for (const char *c = path; *c; c++)
		if ((unsigned char)*c <= ' ' || strchr("'\"\\|&;<>$*?[\x7f", *c))
			return true;
	return false;
}

void files_put_matching(struct bytes prefix, struct buf *out)
{
	struct buf pattern = {0};
	glob_t found = {0};

	buf_put_bytes(&pattern, prefix);
	bool is_plain = !needs_quotes(buf_str(&pattern));
	buf_putc(&pattern, '*');
	if (is_plain && glob(buf_str(&pattern), GLOB_MARK, NULL, &found) == 0) {
		for (size_t i = 0; i < found.gl_pathc; i++)
			if (!needs_quotes(found.gl_pathv[i]))
				buf_printf(out, "%s\n", found.gl_pathv[i]);
		globfree(&found);
	}
	buf_free(&pattern);
}

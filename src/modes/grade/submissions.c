#include "modes/grade/submissions.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "session/script/scope.h"

static void add(struct submission_files *files, const char *path, bool is_named, int error)
{
	vec_push(&files->all, ((struct submission_file){xstrdup(path), is_named, error}));
}

struct directories {
	VEC(char *) pending;
};

/* Adds a directory's scripts to the files, and its subdirectories to those pending.  No link is
 * followed.  False: errno says why it cannot be listed. */
static bool list_directory(struct submission_files *files, struct directories *d, const char *path)
{
	DIR *dir = opendir(path);
	struct buf child = {0};
	struct stat st;

	if (!dir)
		return false;
	for (struct dirent *entry; (entry = readdir(dir));) {
		if (strcmp(entry->d_name, ".") == 0 || strcmp(entry->d_name, "..") == 0)
			continue;
		buf_clear(&child);
		buf_printf(&child, "%s%s%s", path, path[strlen(path) - 1] == '/' ? "" : "/",
			   entry->d_name);
		if (lstat(child.p, &st) < 0)
			add(files, child.p, false, errno);
		else if (S_ISDIR(st.st_mode))
			vec_push(&d->pending, xstrdup(child.p));
		else if (scope_has_extension(entry->d_name))
			add(files, child.p, false, 0);
	}
	closedir(dir);
	buf_free(&child);
	return true;
}

static int by_path(const void *a, const void *b)
{
	const struct submission_file *x = a, *y = b;

	return strcmp(x->path, y->path);
}

static bool add_directory(struct submission_files *files, const char *path)
{
	struct directories d = {0};
	size_t first = files->all.n;

	if (!list_directory(files, &d, path))
		return false;
	while (d.pending.n) {
		char *subdirectory = d.pending.v[--d.pending.n];
		if (!list_directory(files, &d, subdirectory))
			add(files, subdirectory, false, errno);
		free(subdirectory);
	}
	vec_free(&d.pending);
	if (files->all.n > first)
		qsort(files->all.v + first, files->all.n - first, sizeof *files->all.v, by_path);
	return true;
}

bool submissions_find(struct submission_files *files, const char *path)
{
	struct stat st = {0};

	if (strcmp(path, "-") != 0 && (stat(path, &st) < 0 || access(path, R_OK) < 0))
		return false;
	if (S_ISDIR(st.st_mode))
		return add_directory(files, path);
	add(files, path, true, 0);
	return true;
}

void submissions_free(struct submission_files *files)
{
	for (size_t i = 0; i < files->all.n; i++)
		free(files->all.v[i].path);
	vec_free(&files->all);
}

static const char *read_start(int fd, size_t limit, struct buf *text)
{
	char block[16 << 10];

	while (text->n < limit) {
		size_t room = limit - text->n;
		ssize_t n = read(fd, block, room < sizeof block ? room : sizeof block);
		if (n == 0)
			break;
		if (n > 0)
			buf_add(text, block, (size_t)n);
		else if (errno != EINTR)
			return strerror(errno);
	}
	return NULL;
}

const char *submission_read(const struct submission_file *file, size_t limit, struct buf *text)
{
	struct stat st;

	if (file->error)
		return strerror(file->error);
	if (file->is_named && strcmp(file->path, "-") == 0)
		return read_start(STDIN_FILENO, limit, text);
	if (!file->is_named && lstat(file->path, &st) == 0 && !S_ISREG(st.st_mode))
		return "a link or special file is not opened: expected a regular file";
	int fd = open(file->path, O_RDONLY | (file->is_named ? 0 : O_NOFOLLOW | O_NONBLOCK));
	if (fd < 0)
		return strerror(errno);
	const char *failure = read_start(fd, limit, text);
	close(fd);
	return failure;
}

/* A command never reads a file of the host: the file's text is put into the command when its line is
 * read.  So a journal, a recording or a page runs the same anywhere, whatever became of the file.
 *
 *   kubectl apply -f web.yaml     becomes     kubectl --block=web.yaml apply -f web.yaml
 *                                             apiVersion: ...
 *                                             end
 *
 * A command has one block.  Further files, and those that a script cannot hold as lines, become
 * --file=NAME=BASE64.  A file that does not exist is left out, and the command says so.
 */
#include <dirent.h>
#include <errno.h>
#include <libgen.h>
#include <sys/stat.h>

#include "base/path.h"
#include "base/text.h"
#include "base/text_form.h"
#include "shell/interpreter/syntax/command_line.h"
#include "shell/paste/private.h"
#include "base/go/quote.h"

enum { MOST_MIB = 16 }; /* the API server takes 3 in one request */

struct attachment {
	struct buf flags, block, *err;
	char *real; /* the last result of on_host */
	const struct pasted_commands *from;
	bool manifests;
	bool deep;	/* a directory stands for those in it, too */
	bool has_block; /* of its own, or by now */
	bool has_lines; /* below a line that names a file: they are that file */
};

/* The path with the home directory for its ~; valid until the next call. */
static const char *on_host(struct attachment *a, const char *path)
{
	free(a->real);
	a->real = path_expand_home(path);
	return a->real;
}

static bool fits_in_block(struct bytes text)
{
	if (!text.n || text.p[text.n - 1] != '\n' || !utf8_valid(text) ||
	    bytes_find(text, BYTES("@repeat")))
		return false;
	for (size_t i = 0; i < text.n; i++) {
		const char *c = text.p + i;
		bool begins_line = !i || c[-1] == '\n';

		if ((unsigned char)*c < ' ' && *c != '\n' && *c != '\t')
			return false;
		if (begins_line && (*c == '|' || *c == '~' ||
				    (strncmp(c, "end", 3) == 0 && strchr(" \t\n", c[3]))))
			return false;
	}
	return true;
}

/* --block=PATH, or with a content --file=PATH=BASE64. */
static void add_flag(struct attachment *a, const char *path, const struct buf *content)
{
	scoped(buf) word = {0};

	buf_printf(&word, content ? "--file=%s=" : "--block=%s", path);
	if (content)
		go_put_base64(&word, buf_bytes(content));
	buf_putc(&a->flags, ' ');
	pasted_put_word(&a->flags, buf_bytes(&word));
	a->has_block |= !content;
}

static void attach_file(struct attachment *a, const char *path, off_t size, bool alone)
{
	scoped(buf) text = {0};

	if (size + (off_t)(a->flags.n + a->block.n) > MOST_MIB << 20) {
		buf_printf(a->err, "%s is too large: the files of a command may have %d MiB", path,
			   MOST_MIB);
	} else if ((a->manifests ? text_read_file : buf_read_file)(&text, on_host(a, path)) < 0) {
		buf_printf(a->err, "cannot read %s: %s", path, text_read_error(errno));
	} else {
		if (a->manifests && text.n && text.p[text.n - 1] != '\n')
			buf_putc(&text, '\n');
		bool as_block = alone && !a->has_block && fits_in_block(buf_bytes(&text));
		add_flag(a, path, as_block ? NULL : &text);
		if (as_block)
			buf_printf(&a->block, "\n%send", text.p);
	}
}

static bool is_link(const char *path)
{
	struct stat st;

	return lstat(path, &st) == 0 && S_ISLNK(st.st_mode);
}

/* Is it, wherever its links lead, below the folder of a script and behind no hidden name? */
static bool is_in_sight(const char *path, const char *script)
{
	char *copy = xstrdup(script), *folder = realpath(dirname(copy), NULL),
	     *real = realpath(path, NULL);
	size_t n = folder && folder[1] ? strlen(folder) : 0;
	bool below = folder && real && strncmp(real, folder, n) == 0 &&
		     (!real[n] || real[n] == '/') && !strstr(real + n, "/.");

	free(copy);
	free(folder);
	free(real);
	return below;
}

/* Somebody else's script must not carry a person's private files into what that person hands in. */
static bool may_read(struct attachment *a, const char *path)
{
	const char *script = a->from->script, *real = on_host(a, path);

	if (script ? is_in_sight(real, ".") || is_in_sight(real, script)
		   : !a->from->of_lesson || (a->manifests && is_in_sight(real, ".")))
		return true;
	buf_printf(a->err,
		   "%s is not read: a script may name only %s, and no hidden ones; if you trust "
		   "it, `etcdscope run --transcript - <SCRIPT` puts the files into it",
		   path,
		   script ? "files below its own directory or the working directory"
			  : "manifests below the working directory");
	return false;
}

static void attach_directory(struct attachment *a, const char *path)
{
	static const char *const endings[] = {".yaml", ".yml", ".json", NULL};
	struct dirent **entries = NULL;
	int n = scandir(on_host(a, path), &entries, NULL, alphasort);

	for (int i = 0; i < n; i++) {
		const char *ending = strrchr(entries[i]->d_name, '.');
		bool wanted =
		    !a->manifests || (ending && pasted_is_one_of(bytes_of(ending), endings));
		scoped(buf) file = {0};
		struct stat st;

		buf_printf(&file, "%s%s%s", path, path[strlen(path) - 1] == '/' ? "" : "/",
			   entries[i]->d_name);
		bool there = !a->err->n && stat(on_host(a, file.p), &st) == 0;
		if (there && wanted && S_ISREG(st.st_mode) && may_read(a, file.p))
			attach_file(a, file.p, st.st_size, false);
		else if (there && a->deep && S_ISDIR(st.st_mode) && *entries[i]->d_name != '.' &&
			 !is_link(on_host(a, file.p)))
			attach_directory(a, file.p);
		free(entries[i]);
	}
	free(entries);
}

/* A tab behind the path stands for --recursive. */
static void attach_path(struct attachment *a, char *path)
{
	char *last = path + strlen(path) - 1;
	struct stat st;

	a->deep = *last == '\t';
	if (a->deep)
		*last = 0;

	if (a->has_lines && !a->has_block)
		add_flag(a, path, NULL);
	else if (strcmp(path, "-") == 0 || stat(on_host(a, path), &st) < 0 || !may_read(a, path))
		return;
	else if (S_ISDIR(st.st_mode))
		attach_directory(a, path);
	else if (S_ISREG(st.st_mode))
		attach_file(a, path, st.st_size, true);
	else
		buf_printf(a->err, "%s is not a regular file: -f - reads the lines up to `end`",
			   path);
}

/* The length of the command's name as typed, which has one or two words. */
static size_t name_length(const struct command_line *l)
{
	size_t n = pasted_raw_word(l->command).n;

	if (!strchr(l->row->name, ' '))
		return n;
	while (n < l->command.n && (l->command.p[n] == ' ' || l->command.p[n] == '\t'))
		n++;
	return n + pasted_raw_word(bytes_from(l->command, n)).n;
}

/* Appends a command with the files that it names. */
static void put_with_files(struct buf *out, struct bytes text, const struct pasted_commands *from,
			   struct buf *err)
{
	struct attachment a = {.err = err, .from = from};
	scoped(command_line) l = {0};
	scoped(buf) paths = {0};
	size_t name_end = 0;
	char *rest;

	if (command_line_peek(&l, text) && l.row->files) {
		a.manifests = l.row->files(l.args, l.nargs, &paths);
		a.has_block = l.row->block(l.row, l.args, l.nargs);
		a.has_lines = l.cut.rest.n > 1;
		name_end = (size_t)(l.command.p - text.p) + name_length(&l);
	}
	for (char *path = paths.n ? strtok_r(paths.p, "\n", &rest) : NULL; path && !err->n;
	     path = strtok_r(NULL, "\n", &rest))
		attach_path(&a, path);
	buf_add(out, text.p, name_end);
	buf_put_bytes(out, buf_bytes(&a.flags));
	buf_add(out, text.p + name_end, text.n - name_end);
	buf_put_bytes(out, buf_bytes(&a.block));
	buf_free(&a.flags);
	buf_free(&a.block);
	free(a.real);
}

bool pasted_attach_files(struct pasted_commands *c, struct buf *err)
{
	struct buf text = {0};

	c->with_files = false;
	if (!bytes_find(buf_bytes(&c->text), BYTES("-f")) &&
	    !bytes_find(buf_bytes(&c->text), BYTES("-Rf"))) /* of -f, --filename and --from-file */
		return true;
	for (struct pasted_span *span = c->v.v; span < c->v.v + c->v.n; span++) {
		size_t at = text.n;

		put_with_files(&text, (struct bytes){c->text.p + span->at, span->n}, c, err);
		c->with_files |= text.n - at > span->n;
		span->at = at;
		span->n = text.n - at;
		buf_putc(&text, '\n');
	}
	buf_free(&c->text);
	c->text = text;
	return !err->n;
}

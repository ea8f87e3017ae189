#include "session/interactive/settings.h"

#include <cjson/cJSON.h>
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "base/os/file_lock.h"
#include "base/text_form.h"
#include "base/text.h"
#include "base/os/replace.h"
#include "session/interactive/files.h"

static bool path_of(struct buf *out)
{
	bool known = files_config(out);

	buf_puts(out, "/settings.json");
	return known;
}

const char *settings_get(const struct settings *s, const char *name)
{
	for (size_t i = 0; i < s->v.n; i++)
		if (strcmp(s->v.v[i].name, name) == 0)
			return s->v.v[i].value;
	return NULL;
}

void settings_set(struct settings *s, const char *name, const char *value)
{
	for (size_t i = 0; i < s->v.n; i++)
		if (strcmp(s->v.v[i].name, name) == 0) {
			free(s->v.v[i].value);
			s->v.v[i].value = xstrdup(value);
			return;
		}
	vec_push(&s->v, (struct saved_setting){xstrdup(name), xstrdup(value)});
}

void settings_free(struct settings *s)
{
	for (size_t i = 0; i < s->v.n; i++) {
		free(s->v.v[i].name);
		free(s->v.v[i].value);
	}
	vec_free(&s->v);
	buf_free(&s->wrong);
}

/* --- reading */

/* Where in the text a name stands, for a message. */
static size_t line_of_name(const char *text, const char *name)
{
	struct buf quoted = {0};

	buf_printf(&quoted, "\"%s\"", name);
	const char *at = strstr(text, buf_str(&quoted));
	buf_free(&quoted);
	return line_at(text, at ? at : text);
}

/* A power cut may leave a file without its text. */
static bool is_blank(struct bytes file)
{
	while (file.n && (strchr(" \t\r\n", file.p[file.n - 1]) || !file.p[file.n - 1]))
		file.n--;
	return file.n == 0;
}

/* s->wrong gets one message, of the first mistake. */
static void take(struct settings *s, const char *path, const char *text)
{
	const char *end = NULL;
	cJSON *root = cJSON_ParseWithOpts(text, &end, true);

	if (!root)
		buf_printf(&s->wrong,
			   "%s:%zu: invalid JSON: expected an object of strings, as in {\"theme\": "
			   "\"dark\"}",
			   path, line_at(text, end));
	else if (!cJSON_IsObject(root))
		buf_printf(&s->wrong, "%s:1: expected a JSON object, as in {\"theme\": \"dark\"}",
			   path);
	for (cJSON *e = cJSON_IsObject(root) ? root->child : NULL; e; e = e->next)
		if (cJSON_IsString(e))
			settings_set(s, e->string, e->valuestring);
		else if (!s->wrong.n)
			buf_printf(
			    &s->wrong,
			    "%s:%zu: the value of \"%s\" is not a string: put it in double quotes",
			    path, line_of_name(text, e->string), e->string);
	cJSON_Delete(root);
}

bool settings_load(struct settings *s, struct buf *err)
{
	struct buf path = {0}, text = {0};

	if (path_of(&path)) {
		int result = text_read_file(&text, buf_str(&path));
		if (result == 0 && !is_blank(buf_bytes(&text)))
			take(s, buf_str(&path), buf_str(&text));
		else if (result < 0 && errno != ENOENT && errno != ENOTDIR)
			buf_printf(&s->wrong, "cannot read %s: %s", buf_str(&path),
				   text_read_error(errno));
	}
	buf_put_bytes(err, buf_bytes(&s->wrong));
	buf_free(&path);
	buf_free(&text);
	return s->wrong.n == 0;
}

/* --- writing */

static bool write_all(const struct settings *s, const char *path, struct buf *err)
{
	cJSON *root = cJSON_CreateObject();

	for (size_t i = 0; i < s->v.n; i++)
		cJSON_AddStringToObject(root, s->v.v[i].name, s->v.v[i].value);
	char *text = cJSON_Print(root);
	bool ok = text && replace_file(path, bytes_of(text), err);
	cJSON_free(text);
	cJSON_Delete(root);
	return ok;
}

/* Only the process with the folder's lock reads and writes the file; a file system without locks
 * does without. */
static int lock_folder(const char *folder)
{
	int fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

	if (fd >= 0)
		file_lock(fd);
	return fd;
}

bool settings_save(const char *name, const char *value, struct buf *err)
{
	struct buf folder = {0}, path = {0};
	struct settings now = {0};

	if (!path_of(&path) || !files_config(&folder)) {
		buf_puts(err, "no directory for settings: set HOME or XDG_CONFIG_HOME");
		buf_free(&path);
		return false;
	}
	files_make_folder(buf_str(&folder));
	int lock = lock_folder(buf_str(&folder));
	bool ok = settings_load(&now, err);
	settings_set(&now, name, value);
	ok = ok && write_all(&now, buf_str(&path), err);
	if (lock >= 0)
		close(lock);
	settings_free(&now);
	buf_free(&folder);
	buf_free(&path);
	return ok;
}

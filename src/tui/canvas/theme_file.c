/* Theme files: JSON, read with cJSON.
 *
 * A file is right or refused as a whole: the theme before it stays, and one message says file,
 * line, and what would be right.  cJSON keeps no positions, so the line of a mistake is found again
 * in the text.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cjson/cJSON.h>

#include "base/text_form.h"
#include "base/os/program.h"
#include "base/text.h"
#include "tui/canvas/theme.h"

struct reading {
	const char *file, *text;
	struct buf *err;
};

/* Where `"key"` stands at or after p; p itself if it cannot be found (an escaped name). */
static const char *find_key(const char *p, const char *key)
{
	size_t n = strlen(key);

	for (const char *q = p; (q = strchr(q, '"')) != NULL; q++)
		if (strncmp(q + 1, key, n) == 0 && q[1 + n] == '"')
			return q;
	return p;
}

static bool wrong(const struct reading *r, const char *item, const char *field)
{
	const char *p = item ? find_key(r->text, item) : r->text;

	if (field)
		p = find_key(p, field);
	buf_printf(r->err, "%s:%zu: ", r->file, line_at(r->text, p));
	return false;
}

static void put_value(struct buf *out, const cJSON *v)
{
	char *text = cJSON_PrintUnformatted(v);

	buf_puts(out, text ? text : "?");
	cJSON_free(text);
}

static bool hex_color(const char *s, int32_t *color)
{
	if (s[0] != '#' || strlen(s) != 7 || strspn(s + 1, "0123456789abcdefABCDEF") != 6)
		return false;
	*color = COLOR_RGB | (int32_t)strtol(s + 1, NULL, 16);
	return true;
}

static bool read_color(const cJSON *v, int32_t *color)
{
	if (cJSON_IsNumber(v)) {
		*color = v->valueint;
		return v->valuedouble >= 0 && v->valuedouble <= 255 &&
		       v->valuedouble == v->valueint;
	}
	if (!cJSON_IsString(v))
		return false;
	if (strcmp(v->valuestring, "default") == 0)
		return *color = COLOR_DEFAULT, true;
	if (strcmp(v->valuestring, "black") == 0)
		return *color = 16, true;
	if (strcmp(v->valuestring, "white") == 0)
		return *color = 231, true;
	return hex_color(v->valuestring, color);
}

static bool read_attr(const cJSON *v, uint8_t *attr)
{
	static const char *const word[] = {"bold", "dim", "underline", "reverse"};
	const char *p = cJSON_IsString(v) ? v->valuestring : NULL;

	*attr = 0;
	while (p && *p) {
		size_t n = strcspn(p, " ");
		int bit = 0;
		while (bit < 4 && (strlen(word[bit]) != n || strncmp(word[bit], p, n) != 0))
			bit++;
		if (n && bit == 4)
			return false;
		if (n)
			*attr |= (uint8_t)(1 << bit);
		p += n + (p[n] == ' ');
	}
	return p != NULL;
}

static bool read_field(const struct reading *r, const char *item, const cJSON *f, struct look *l)
{
	bool is_fg = strcmp(f->string, "fg") == 0;

	if (is_fg || strcmp(f->string, "bg") == 0) {
		if (read_color(f, is_fg ? &l->fg : &l->bg))
			return true;
		wrong(r, item, f->string);
		buf_printf(r->err, "\"%s\": ", f->string);
		put_value(r->err, f);
		buf_puts(
		    r->err,
		    " is not a colour: expected default, 0 to 255, \"#rrggbb\", black or white");
		return false;
	}
	if (strcmp(f->string, "attr") == 0) {
		if (read_attr(f, &l->attr))
			return true;
		wrong(r, item, f->string);
		buf_puts(r->err, "\"attr\": ");
		put_value(r->err, f);
		buf_puts(r->err, " is not an attribute: expected bold, underline, reverse or dim, "
				 "separated by spaces");
		return false;
	}
	wrong(r, item, f->string);
	buf_puts(r->err, "unknown field ");
	put_value(r->err, f);
	buf_printf(r->err, " \"%s\" of \"%s\": fg, bg and attr are known", f->string, item);
	return false;
}

static int style_named(const char *name)
{
	for (int s = 0; s < STYLE_COUNT; s++)
		if (style_name((enum style)s) && strcmp(style_name((enum style)s), name) == 0)
			return s;
	return -1;
}

/* Themes of earlier releases have these items. */
static bool is_obsolete(const char *name)
{
	return strcmp(name, "muted") == 0 || strcmp(name, "frame1") == 0 ||
	       strcmp(name, "frame4") == 0;
}

static bool read_item(const struct reading *r, const cJSON *item, struct theme *t)
{
	int s = style_named(item->string);

	if (is_obsolete(item->string))
		return true;
	if (s < 0) {
		wrong(r, item->string, NULL);
		buf_printf(r->err, "unknown item \"%s\":", item->string);
		for (int i = 0; i < STYLE_COUNT; i++)
			if (style_name((enum style)i))
				buf_printf(r->err, " %s", style_name((enum style)i));
		buf_puts(r->err, " are known");
		return false;
	}
	if (!cJSON_IsObject(item)) {
		wrong(r, item->string, NULL);
		buf_printf(r->err, "\"%s\" must be an object: {\"fg\": \"black\", \"bg\": 117}",
			   item->string);
		return false;
	}
	struct look l = {COLOR_DEFAULT, COLOR_DEFAULT, 0};
	for (const cJSON *f = item->child; f; f = f->next)
		if (!read_field(r, item->string, f, &l))
			return false;
	t->look[s] = l;
	return true;
}

bool theme_parse(struct theme *t, const char *file, const char *text, struct buf *err)
{
	struct reading r = {file, text, err};
	const char *end = text;
	cJSON *root = cJSON_ParseWithOpts(text, &end, true);
	bool ok = root != NULL;

	if (!root) {
		buf_printf(err,
			   "%s:%zu: invalid JSON: expected one object per item, as in {\"leader\": "
			   "{\"fg\": \"white\", \"bg\": 29, \"attr\": \"bold\"}}",
			   file, line_at(text, end));
	} else if (!cJSON_IsObject(root)) {
		ok = wrong(&r, NULL, NULL);
		buf_puts(err, "a theme must be a JSON object that holds one object per item");
	}
	struct theme n = *t;
	for (const cJSON *i = ok ? root->child : NULL; ok && i; i = i->next)
		ok = read_item(&r, i, &n);
	if (ok)
		*t = n;
	cJSON_Delete(root);
	return ok;
}

/* Beside the program: in its source tree, or where it was installed to. */
static bool put_near_program(struct buf *out, const char *folder)
{
	bool known = program_path(out);

	if (known)
		out->n = (size_t)(strrchr(out->p, '/') - out->p);
	buf_puts(out, known ? folder : "");
	return known;
}

static bool put_own_folder(struct buf *out)
{
	const char *config = getenv("XDG_CONFIG_HOME"), *home = getenv("HOME");

	if (config && config[0] == '/')
		buf_printf(out, "%s/etcdscope/themes", config);
	else if (home)
		buf_printf(out, "%s/.config/etcdscope/themes", home);
	return out->n > 0;
}

enum { THEME_FOLDERS = 6 };

/* The folders in which themes are looked for, in order; false: there is none of that number. */
static bool put_theme_folder(struct buf *out, int i)
{
	static const char *const near_program[] = {"/themes", "/../themes", "/../../themes", NULL,
						   "/../share/etcdscope/themes"};

	if (i == THEME_FOLDERS - 1)
		return buf_printf(out, "%s/themes", program_data()), true;
	return near_program[i] ? put_near_program(out, near_program[i]) : put_own_folder(out);
}

static bool read_theme_file(struct theme *t, const char *name, const char *path, struct buf *err)
{
	struct buf text = {0};
	struct theme n;

	if (text_read_file(&text, path) < 0) {
		if (errno == EILSEQ)
			buf_printf(err, "%s:%zu: %s", path, text_invalid_line(buf_bytes(&text)),
				   text_read_error(EILSEQ));
		buf_free(&text);
		return false;
	}
	theme_builtin(&n, "dark");
	bool ok = theme_parse(&n, path, buf_str(&text), err);
	if (ok) {
		snprintf(n.name, sizeof n.name, "%s", name);
		*t = n;
	}
	buf_free(&text);
	return ok;
}

static const char *automatic(void)
{
	const char *v = getenv("COLORFGBG"), *background = v ? strrchr(v, ';') : NULL;

	return background && (strcmp(background, ";7") == 0 || strcmp(background, ";15") == 0)
		   ? "light"
		   : "dark";
}

static bool no_such_theme(const char *name, struct buf *err)
{
	buf_printf(err, "unknown theme %s: expected auto", name);
	for (int i = 0; theme_names[i]; i++)
		buf_printf(err, ", %s", theme_names[i]);
	buf_puts(err, ", or a file NAME.json in the themes directory");
	return false;
}

bool theme_load(struct theme *t, const char *name, struct buf *err)
{
	if (strcmp(name, "auto") == 0)
		return theme_builtin(t, automatic());
	if (strchr(name, '/')) {
		errno = 0;
		if (read_theme_file(t, name, name, err))
			return true;
		if (!err->n)
			buf_printf(err, "%s: %s", name, strerror(errno));
		return false;
	}
	struct buf path = {0};
	bool found = false;
	for (int i = 0; !found && !err->n && i < THEME_FOLDERS; i++) {
		buf_clear(&path);
		if (!put_theme_folder(&path, i))
			continue;
		buf_printf(&path, "/%s.json", name);
		found = read_theme_file(t, name, buf_str(&path), err);
	}
	buf_free(&path);
	return found || (!err->n && (theme_builtin(t, name) || no_such_theme(name, err)));
}

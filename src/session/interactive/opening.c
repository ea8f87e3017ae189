#include "session/interactive/opening.h"

#include <errno.h>
#include <stdio.h>
#include <sys/stat.h>

#include "base/text_form.h"
#include "session/interactive/session_state.h"
#include "session/player/loader.h"
#include "session/script/script_file.h"

enum { LONG_FILE = 256 << 10, HEAD_BYTES = 8 << 10, ITEMS_A_TURN = 20000 };

struct opening {
	struct session *s;
	char *path;
	enum { READ, PARSE, RESOLVE, LOAD } next;
	struct buf text;
	struct scope scope;
	struct player_loader loader;
};

/* The whole lines among the first bytes of a long file. */
static struct bytes read_head(const char *path, struct buf *text)
{
	char head[HEAD_BYTES];
	struct stat st;
	bool is_long = stat(path, &st) == 0 && S_ISREG(st.st_mode) && st.st_size > LONG_FILE;
	FILE *f = is_long ? fopen(path, "rb") : NULL;

	if (!f)
		return BYTES("");
	buf_add(text, head, fread(head, 1, sizeof head, f));
	fclose(f);
	text_decode(text);
	const char *end = bytes_last(buf_bytes(text), '\n');
	struct bytes lines = {text->p, end ? (size_t)(end - text->p) : 0};

	return text_invalid_line(lines) ? BYTES("") : lines;
}

struct opening *opening_begin(struct session *s, const char *path)
{
	scoped(buf) text = {0}, ignored = {0};
	struct opening *o = NULL;
	scoped(scope) head = {0};

	/* If the bytes end inside a command, head.text ends before it. */
	scope_parse(&head, path, read_head(path, &text), &ignored);
	if (head.steps && session_load_text(s, path, head.text, &ignored)) {
		s->opening = true;
		o = xmalloc(sizeof *o);
		*o = (struct opening){.s = s, .path = xstrdup(path)};
	}
	return o;
}

static bool read_text(struct opening *o, struct buf *err)
{
	if (script_read_file(&o->text, o->path) == 0)
		return true;
	buf_printf(err, "%s: the rest of the script cannot be read (%s)", o->path,
		   text_read_error(errno));
	return false;
}

static void load(struct opening *o, struct buf *err)
{
	struct player *p = o->s->player;
	struct player_position at = player_at(p);
	char *title = xstrdup(player_title(p));

	scope_free(&o->scope);
	player_load_checked(p, &o->loader.resolver.script);
	player_set_title(p, title);
	free(title);
	o->s->opening = false;
	session_keep_script_variables(o->s, &o->loader.resolver.reader.pasted.variables);
	resolver_put_note(&o->s->warning, &o->loader.resolver);
	session_wrote_load(o->s, o->path, buf_bytes(&o->text), err);
	if (at.input >= player_at(p).input)
		player_seek(p, at);
}

enum opening_state opening_go_on(struct opening *o, struct buf *err)
{
	bool ok = false;

	switch (o->next) {
	case READ:
		ok = read_text(o, err);
		break;
	case PARSE:
		ok = scope_parse(&o->scope, o->path, buf_bytes(&o->text), err);
		player_loader_init(&o->loader, o->s->player, &o->scope);
		break;
	case RESOLVE:
		ok = player_loader_read(&o->loader, ITEMS_A_TURN, err);
		break;
	case LOAD:
		load(o, err);
		return OPENING_DONE;
	}
	if (o->next != RESOLVE || resolver_is_done(&o->loader.resolver))
		o->next++;
	return ok ? OPENING_GOES_ON : OPENING_FAILED;
}

void opening_free(struct opening *o)
{
	if (!o)
		return;
	player_loader_free(&o->loader);
	scope_free(&o->scope);
	buf_free(&o->text);
	free(o->path);
	free(o);
}

#include "session/lesson.h"

#include <stdio.h>
#include <string.h>

#include <cjson/cJSON.h>

#include "base/text.h"
#include "print/go_quote.h"
#include "session/session_state.h"

/* ---- as text ---- */

/* A string of JSON that can stand in a page: safe text, and no character that begins a mark or is
 * outside ASCII. */
static void put_string(struct buf *out, const char *text)
{
	struct buf safe = {0};
	uint32_t code = 0;

	text_safe(&safe, bytes_of(text), false);
	buf_putc(out, '"');
	for (size_t i = 0; i < safe.n;) {
		int n = utf8_decode(safe.p + i, safe.n - i, &code);
		i += n > 0 ? (size_t)n : 1;
		if (code > 0xffff)
			buf_printf(out, "\\u%04x\\u%04x", 0xd7c0 + (code >> 10),
				   0xdc00 + (code & 0x3ff));
		else if (code < ' ' || code > '~' || strchr("\"\\<&", (int)code))
			buf_printf(out, "\\u%04x", code);
		else
			buf_putc(out, (char)code);
	}
	buf_putc(out, '"');
	buf_free(&safe);
}

/* The place is counted from the end: in front a script may have got a line with the settings. */
void lesson_write(struct player *p, struct buf *out)
{
	struct buf script = {0};
	struct player_position at = player_at(p);

	player_write(p, &script, false);
	buf_puts(out, "{\"title\": ");
	put_string(out, player_title(p));
	buf_printf(out, ", \"left\": %zu, \"event\": %llu, \"script\": \"",
		   player_end(p).input - at.input, (unsigned long long)at.event);
	go_put_base64(out, buf_bytes(&script));
	buf_puts(out, "\"}");
	buf_free(&script);
}

/* ---- reading ---- */

static bool open_script(struct session *s, const char *title, struct bytes script,
			const cJSON *left, const cJSON *event, struct buf *err)
{
	if (!script.n)
		return true; /* free play in which nothing was done */
	if (!session_load_text(s, title, script, err))
		return false;
	struct player *p = session_player(s);
	size_t end = player_end(p).input, behind = (size_t)cJSON_GetNumberValue(left);
	player_set_title(p, title);
	if (behind < end) /* else it stands where a script begins */
		player_seek(p, (struct player_position){end - behind,
							(uint64_t)cJSON_GetNumberValue(event)});
	return true;
}

bool lesson_open(struct session *s, struct bytes text, struct buf *err)
{
	cJSON *root = cJSON_ParseWithLength(text.p, text.n);
	const cJSON *title = cJSON_GetObjectItem(root, "title"),
		    *left = cJSON_GetObjectItem(root, "left");
	const cJSON *event = cJSON_GetObjectItem(root, "event"),
		    *script = cJSON_GetObjectItem(root, "script");
	struct buf b = {0};
	bool ok = cJSON_IsString(title) && cJSON_IsString(script) && cJSON_IsNumber(left) &&
		  cJSON_IsNumber(event) && left->valuedouble >= 0 && event->valuedouble >= 0 &&
		  go_read_base64(&b, bytes_of(script->valuestring), NULL);

	if (!ok)
		buf_puts(err, "this is no lesson: title, script, left and event make one");
	ok = ok && open_script(s, title->valuestring, buf_bytes(&b), left, event, err);
	buf_free(&b);
	cJSON_Delete(root);
	return ok;
}

/* ---- in a page ---- */

static void put_escaped(struct buf *out, const char *text)
{
	struct buf safe = {0};

	text_safe(&safe, bytes_of(text), false);
	for (size_t i = 0; i < safe.n; i++)
		if (safe.p[i] == '&')
			buf_puts(out, "&amp;");
		else if (safe.p[i] == '<')
			buf_puts(out, "&lt;");
		else
			buf_putc(out, safe.p[i]);
	buf_free(&safe);
}

/* Copies up to and with a mark, and leaves out what stands behind it until the next `<`. */
static void copy_to(struct buf *out, struct bytes *rest, struct bytes mark)
{
	const char *at = bytes_find(*rest, mark), *end = rest->p + rest->n;

	if (!at)
		return;
	at += mark.n;
	buf_add(out, rest->p, (size_t)(at - rest->p));
	const char *next = memchr(at, '<', (size_t)(end - at));
	*rest = (struct bytes){next ? next : end, (size_t)(end - (next ? next : end))};
}

void lesson_put_page(struct player *p, struct bytes page, struct buf *out)
{
	copy_to(out, &page, BYTES("<title>"));
	buf_puts(out, "etcdscope: ");
	put_escaped(out, player_title(p));
	copy_to(out, &page, BYTES(" id=\"lesson\">"));
	lesson_write(p, out);
	buf_put_bytes(out, page);
}

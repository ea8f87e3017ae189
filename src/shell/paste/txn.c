/* A transaction as it stands on a page, with what `etcdctl txn -i` asks for:
 *
 *   compares:
 *   mod("key1") > "0"
 *
 *   success requests (get, put, del):
 *   ...
 *
 * The headings say where a part begins, and an empty line behind the last part that it is over.
 */
#include "shell/paste/private.h"

int pasted_heading(struct bytes *line)
{
	static const char *const words[PASTED_TXN_PARTS] = {"compares:", "success requests",
							    "failure requests"};

	for (int part = 0; part < PASTED_TXN_PARTS; part++) {
		if (!bytes_starts(*line, bytes_of(words[part])))
			continue;
		const char *colon = memchr(line->p, ':', line->n), *end = line->p + line->n;
		const char *at = colon ? colon + 1 : end;
		while (at < end && *at == ' ')
			at++;
		/* This program's prompt says how the part ends. */
		const char *close =
		    at < end && *at == '(' ? memchr(at, ')', (size_t)(end - at)) : NULL;
		at = close ? close + 1 : at;
		*line = bytes_between(at, end);
		return part;
	}
	return -1;
}

static bool next_line(struct bytes *rest, struct bytes *line)
{
	const char *nl = rest->n ? memchr(rest->p, '\n', rest->n) : NULL;
	size_t n = nl ? (size_t)(nl - rest->p) : rest->n;

	if (!rest->n)
		return false;
	*line = (struct bytes){rest->p, n};
	n += nl != NULL;
	*rest = bytes_from(*rest, n);
	return true;
}

bool pasted_is_blank(struct bytes line)
{
	while (line.n && strchr(" \t\r", line.p[0]))
		line = bytes_from(line, 1);
	return line.n == 0;
}

bool pasted_has_heading(struct bytes lines)
{
	struct bytes line;

	while (next_line(&lines, &line))
		if (pasted_heading(&line) >= 0)
			return true;
	return false;
}

void pasted_txn_put(struct buf *out, struct bytes rest)
{
	struct buf parts[PASTED_TXN_PARTS] = {{0}};
	struct bytes line;
	int part = 0;

	while (next_line(&rest, &line)) {
		int named = pasted_heading(&line);
		if (named >= 0)
			part = named;
		if (pasted_is_blank(line) || bytes_is(line, "end"))
			continue;
		buf_putc(&parts[part], '\n');
		buf_put_bytes(&parts[part], line);
	}
	for (int i = 0; i < PASTED_TXN_PARTS; i++) {
		buf_put_bytes(out, buf_bytes(&parts[i]));
		buf_puts(out, i + 1 < PASTED_TXN_PARTS ? "\n" : "\nend");
		buf_free(&parts[i]);
	}
}

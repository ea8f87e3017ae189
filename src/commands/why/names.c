/* How an explanation quotes a key or value, and names a command (why.h). */
#include <inttypes.h>
#include <stdio.h>

#include "base/text.h"
#include "commands/why/why.h"
#include "shell/interpreter/job.h"
#include "shell/interpreter/table.h"

enum { KEY_SHOWN = 60 }; /* bytes */

/* Appends the character at the start of s, escaped unless it is printable.  Returns its length. */
static size_t put_key_character(struct buf *out, struct bytes s)
{
	uint32_t code;
	size_t n = (size_t)utf8_decode(s.p, s.n, &code);
	scoped(buf) quoted = {0};

	if (n > 1 && !text_is_unsafe(code)) {
		buf_add(out, s.p, n);
		return n;
	}
	text_quote(&quoted, (struct bytes){s.p, 1});
	buf_add(out, quoted.p + 1, quoted.n - 2);
	return 1;
}

void why_put_key(struct buf *out, struct bytes key)
{
	size_t i = 0;

	buf_putc(out, '"');
	while (i < key.n && i < KEY_SHOWN)
		i += put_key_character(out, bytes_from(key, i));
	buf_puts(out, i < key.n ? "\"..." : "\"");
}

void why_put_request_name(struct buf *out, const char *client, uint64_t number)
{
	char own[sizeof "r18446744073709551615"]; /* also the name of a `lock` without `as` */

	snprintf(own, sizeof own, "r%" PRIu64, number);
	if (!client || strcmp(client, DEFAULT_CLIENT) == 0 || strcmp(client, own) == 0) {
		buf_puts(out, own);
		return;
	}
	text_safe(out, bytes_of(client), false);
	buf_printf(out, " (%s)", own);
}

void why_put_job_name(struct buf *out, const struct job *j)
{
	if (j->number)
		why_put_request_name(out, j->client, j->number);
	else if (j->client)
		text_safe(out, bytes_of(j->client), false);
	else
		buf_printf(out, "`%s`", j->row->name);
}

#include "session/interactive/report.h"

#include "base/split.h"
#include "base/text.h"

void report_free(struct report *r)
{
	buf_free(&r->errors);
	buf_free(&r->warning);
	buf_free(&r->notes);
	buf_free(&r->step_error);
	buf_free(&r->latest_step_error);
	*r = (struct report){0};
}

/* Only the first line, because the others may be passwords. */
static void quote_command(struct buf *out, struct bytes command)
{
	enum { QUOTED_MAX = 60 };
	struct bytes line;

	if (!bytes_split(&command, '\n', &line))
		return;
	size_t n = text_prefix(line, QUOTED_MAX).n;

	buf_printf(out, "`%.*s%s`: ", (int)n, line.p, n < line.n ? "..." : "");
}

static void add_line(struct buf *lines, struct bytes command, struct bytes message)
{
	quote_command(lines, command);
	buf_put_bytes(lines, message);
	if (message.p[message.n - 1] != '\n')
		buf_putc(lines, '\n');
}

void report_add(struct report *r, enum report_kind kind, struct bytes command, struct bytes message)
{
	if (!message.n)
		return;
	if (kind == REPORT_NOTE)
		add_line(&r->notes, command, message);
	else if (kind == REPORT_STEP_ERROR)
		add_line(&r->latest_step_error, command, message);
	else if (kind == REPORT_WARNING && r->warning.n)
		r->more_warnings++;
	else if (kind == REPORT_WARNING)
		add_line(&r->warning, command, message);
	else if (kind == REPORT_ERROR && r->errors.n)
		r->more_errors++;
	else
		add_line(&r->errors, command, message);
}

void report_next_command(struct report *r)
{
	if (r->step_error.n)
		r->more_errors += r->latest_step_error.n > 0;
	else
		buf_put_bytes(&r->step_error, buf_bytes(&r->latest_step_error));
	buf_clear(&r->latest_step_error);
}

static void put_count(struct buf *out, size_t n, const char *noun)
{
	if (n)
		buf_printf(out, "%zu more %s%s", n, noun, n == 1 ? "" : "s");
}

void report_put(struct buf *out, const struct report *r)
{
	size_t more = r->more_errors + r->more_warnings;

	buf_put_bytes(out, buf_bytes(&r->errors));
	buf_put_bytes(out, buf_bytes(&r->step_error));
	buf_put_bytes(out, buf_bytes(&r->warning));
	buf_put_bytes(out, buf_bytes(&r->notes));
	put_count(out, r->more_errors, "error");
	if (r->more_errors && r->more_warnings)
		buf_puts(out, " and ");
	put_count(out, r->more_warnings, "warning");
	if (more)
		buf_printf(out, " %s not shown.\n", more == 1 ? "is" : "are");
}

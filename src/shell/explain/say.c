#include "shell/explain/say.h"

#include "base/text.h"

enum { COLUMNS = 79, LABEL = 11 };

void say_wrapped(struct buf *out, const char *text, size_t indent)
{
	size_t column = indent;

	while (*text) {
		size_t n = strcspn(text, " "),
		       width = (size_t)text_columns((struct bytes){text, n});
		if (column > indent && column + 1 + width > COLUMNS) {
			buf_printf(out, "\n%*s", (int)indent, "");
			column = indent;
		} else if (column > indent) {
			buf_putc(out, ' ');
			column++;
		}
		buf_add(out, text, n);
		column += width;
		text += n + strspn(text + n, " ");
	}
	buf_putc(out, '\n');
}

static void say_labelled(struct buf *out, const char *label, const char *text)
{
	buf_printf(out, "  %-*s", LABEL - 2, label);
	say_wrapped(out, text, LABEL);
}

static void say_commands(struct buf *out, const struct known_error *e)
{
	const char *label = "Check";

	/* As they are, however long: they are copied into a shell. */
	for (size_t i = 0; i < ERROR_COMMANDS && e->commands[i]; i++, label = "")
		buf_printf(out, "  %-*s%s\n", LABEL - 2, label, e->commands[i]);
	if (e->inspect)
		say_labelled(out, "Inspect", e->inspect);
}

void say_error(struct buf *out, const struct known_error *e, const char *program)
{
	buf_puts(out, "  ");
	say_wrapped(out, e->cause, 2);
	say_commands(out, e);
	say_labelled(out, "Fix", e->fix);
	if (e->procedure)
		buf_printf(out, "  %-*s%swhy %s\n", LABEL - 2, "Steps", program,
			   procedure_name(e->procedure));
	if (e->procedure == PROCEDURE_REPLACE)
		buf_printf(out, "%*s%swhy %s  # only if no majority can be brought back\n", LABEL,
			   "", program, procedure_name(PROCEDURE_RESCUE));
	if (e->avoid)
		say_labelled(out, "Avoid", e->avoid);
	for (size_t i = 0; i < ERROR_DEMOS && e->demos[i]; i++)
		buf_printf(out, "  %-*s%sdemo %d\n", LABEL - 2, i ? "" : "Demo", program,
			   e->demos[i]);
}

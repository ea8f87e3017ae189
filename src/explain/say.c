#include "explain/say.h"

#include "base/text.h"
#include "base/wrap.h"

enum { LABEL = 11 };

static void say_labelled(struct buf *out, const char *label, const char *text)
{
	buf_printf(out, "  %-*s", LABEL - 2, label);
	say_wrapped(out, text, LABEL);
}

void say_quoted(struct buf *out, const char *label, struct bytes text)
{
	enum { HALF = 60, INDENT = 4 };
	scoped(buf) quoted = {0};

	buf_printf(&quoted, "%s: \"", label);
	if (text.n > 2 * HALF + strlen(" ... ")) {
		text_safe(&quoted, text_prefix(text, HALF), false);
		buf_puts(&quoted, " ... ");
		text = bytes_from(text, text_prefix(text, text.n - HALF).n);
	}
	text_safe(&quoted, text, false);
	buf_putc(&quoted, '"');
	buf_puts(out, "  ");
	say_wrapped(out, quoted.p, INDENT);
}

/* Commands are not wrapped, because they are copied into a shell. */
static void say_command(struct buf *out, const char *label, const char *command)
{
	buf_printf(out, "  %-*s%s\n", LABEL - 2, label, command);
}

static void say_checks(struct buf *out, const char *const *commands, size_t capacity)
{
	for (size_t i = 0; i < capacity && commands[i]; i++)
		say_command(out, i ? "" : "Check", commands[i]);
}

void say_topic(struct buf *out, enum topic topic)
{
	const struct topic_text *text = topic_text(topic);

	buf_printf(out, "%s: %s\n", text->name, text->situation);
	say_labelled(out, "Risk", text->risk);
	say_labelled(out, "Limits", text->limits);
	say_checks(out, text->commands, TOPIC_COMMANDS);
	for (size_t i = 0; topic_rules[i]; i++)
		say_labelled(out, "Rule", topic_rules[i]);
	say_labelled(out, "Docs", text->docs);
	if (text->url)
		say_labelled(out, "", text->url);
}

void say_advice(struct buf *out, const struct known_error *e, const char *program)
{
	buf_puts(out, "  ");
	say_wrapped(out, e->cause, 2);
	say_checks(out, e->commands, ERROR_COMMANDS);
	if (e->topic)
		say_labelled(out, "Risk", topic_text(e->topic)->risk);
	if (e->fix)
		say_labelled(out, "Fix", e->fix);
	if (e->topic)
		buf_printf(out, "  %-*s%swhy %s\n", LABEL - 2, "Read", program,
			   topic_name(e->topic));
	if (e->avoid)
		say_labelled(out, "Avoid", e->avoid);
}

static void say_possible(struct buf *out, const struct known_error *e,
			 const struct evidence *evidence, const char *program)
{
	const char *check = evidence->names_data_directory ? CHECK_DATA_DIR : error_check(e);
	struct buf causes = {0};

	buf_printf(&causes, "Possible causes: %s", e->cause);
	buf_puts(out, "  ");
	say_wrapped(out, causes.p, 2);
	buf_free(&causes);
	if (check)
		say_command(out, "Check", check);
	if (!e->fix)
		return;
	if (evidence->is_inferred || (evidence->is_abbreviated && !strpbrk(e->patterns[0], "<{'")))
		buf_printf(out, "  %-*s%swhy '%s'  # if the check confirms it\n", LABEL - 2, "Next",
			   program, e->patterns[0]);
	else if (evidence->is_abbreviated)
		say_labelled(out, "Next",
			     "The text is only a part of the error named above. Pass the whole "
			     "line to `why` for advice.");
	else if (e->rank == RANK_ROOT_CAUSE && !e->topic && !e->needs_context)
		say_labelled(out, "If so", e->fix);
}

void say_error(struct buf *out, const struct known_error *e, const struct evidence *evidence,
	       const char *program)
{
	say_quoted(out, "Matched", buf_bytes(&evidence->matched));
	if (evidence->rest.n)
		say_quoted(out, "Not explained", buf_bytes(&evidence->rest));
	if (evidence_is_whole(evidence))
		say_advice(out, e, program);
	else
		say_possible(out, e, evidence, program);
	for (size_t i = 0; i < ERROR_DEMOS && e->demos[i]; i++)
		buf_printf(out, "  %-*s%sdemo %d\n", LABEL - 2, i ? "" : "Demo", program,
			   e->demos[i]);
}

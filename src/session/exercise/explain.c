#include "session/exercise/explain.h"

#include "base/blanks.h"
#include "session/attempt/pattern.h"

enum { SHORT_OUTPUT_MAX = 60 }; /* bytes */

static void put_expanded(struct buf *out, const struct judge *j, struct bytes text)
{
	scoped(buf) expanded = {0};

	judge_put_expanded(&expanded, j, text);
	pattern_put_words(out, buf_bytes(&expanded));
}

static void put_output(struct buf *out, struct bytes output)
{
	pattern_put_words(out, without_outer_whitespace(output).n ? output : BYTES("nothing"));
}

void explain_check(struct buf *out, struct judge j, struct shell *sh,
		   const struct exercise_check *check)
{
	static const char *const kinds[] = {
	    [CHECK_GOAL] = "goal", [CHECK_NEVER] = "never", [CHECK_TIP] = "tip"};
	scoped(buf) output = {0};

	buf_printf(out, "%3zu  %-8s  %s %s\n", check->line,
		   judge_holds(&j, sh, check) ? "true" : "false", kinds[check->kind], check->text);
	for (size_t i = check->conditions.first; i < check->conditions.first + check->conditions.n;
	     i++) {
		const struct exercise_condition *c = &j.exercise->conditions.v[i];

		buf_clear(&output);
		buf_printf(out, "%3zu  %-8s    ", c->source.line,
			   judge_matches(&j, sh, i, &output) ? "match" : "no match");
		put_expanded(out, &j, c->source.text);
		if (c->kind == CONDITION_PROBE) {
			buf_printf(out, "\n%19sprints ", "");
			put_output(out, buf_bytes(&output));
		}
		buf_putc(out, '\n');
	}
}

void explain_checks(struct buf *out, struct judge j, struct shell *sh)
{
	const struct exercise *e = j.exercise;

	for (size_t i = 0; i < e->goals.n; i++)
		explain_check(out, j, sh, &e->goals.v[i]);
	for (size_t i = 0; i < e->nevers.n; i++)
		explain_check(out, j, sh, &e->nevers.v[i]);
	for (size_t i = 0; i < e->tips.n; i++)
		explain_check(out, j, sh, &e->tips.v[i]);
}

/* The alternative that begins at condition `first`: up to the next `or`. */
static struct exercise_check alternative_at(const struct exercise *e,
					    const struct exercise_check *check, size_t first)
{
	struct exercise_check part = {.kind = CHECK_GOAL, .conditions = {first, 1}};

	while (first + part.conditions.n < check->conditions.first + check->conditions.n &&
	       e->conditions.v[first + part.conditions.n].link != LINK_OR)
		part.conditions.n++;
	return part;
}

/* Appends the result of probe i if its condition has the value `unwanted`.  Returns whether it has. */
static bool put_if_wrong(struct buf *out, struct judge *j, struct shell *sh, size_t i,
			 bool unwanted)
{
	const struct exercise_condition *c = &j->exercise->conditions.v[i];
	scoped(buf) output = {0};
	bool matched = judge_matches(j, sh, i, &output);
	bool is_wrong = (matched != c->negated) == unwanted && output.n <= SHORT_OUTPUT_MAX;

	if (is_wrong) {
		buf_putc(out, '`');
		put_expanded(out, j,
			     j->exercise->commands.v[c->commands.first + c->commands.n - 1].text);
		buf_puts(out, "` prints ");
		put_output(out, buf_bytes(&output));
	}
	if (is_wrong && !matched && pattern_is_literal(c->output)) {
		buf_puts(out, ", expected ");
		put_expanded(out, j,
			     without_outer_whitespace(c->output).n ? c->output : BYTES("nothing"));
	}
	return is_wrong;
}

void explain_wrong_result(struct buf *out, struct judge j, struct shell *sh,
			  const struct exercise_check *check)
{
	size_t end = check->conditions.first + check->conditions.n;
	bool is_never = check->kind == CHECK_NEVER;

	for (size_t first = check->conditions.first; first < end;) {
		struct exercise_check part = alternative_at(j.exercise, check, first);
		bool decides = judge_holds(&j, sh, &part) == is_never;

		for (size_t i = first; decides && i < first + part.conditions.n; i++)
			if (j.exercise->conditions.v[i].kind == CONDITION_PROBE &&
			    put_if_wrong(out, &j, sh, i, is_never))
				return;
		first += part.conditions.n;
	}
}

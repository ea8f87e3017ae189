#include "session/interactive/write/inclusion.h"

#include <ctype.h>

#include "base/blanks.h"
#include "session/script/migrate.h"
#include "session/script/naming.h"
#include "session/script/release.h"
#include "session/script/scope.h"
#include "session/script/script_file.h"

/* A line `wait N` or `wait Nms`; zeroed for any other line. */
struct plain_wait {
	int64_t ms;
	bool is_in_ms;
};

static struct plain_wait wait_of(struct bytes line)
{
	enum { FIRST_DIGIT = sizeof "wait " - 1, DIGITS_MAX = 12 };
	size_t at = FIRST_DIGIT;
	int64_t number = 0;

	if (!bytes_starts(line, BYTES("wait ")))
		return (struct plain_wait){0};
	while (at < line.n && at < FIRST_DIGIT + DIGITS_MAX && isdigit((unsigned char)line.p[at]))
		number = number * 10 + (line.p[at++] - '0');
	struct bytes unit = {line.p + at, line.n - at};

	if (bytes_is(unit, "ms"))
		return (struct plain_wait){.ms = number, .is_in_ms = true};
	return (struct plain_wait){.ms = unit.n ? 0 : number * 1000};
}

static bool counts(struct bytes line)
{
	enum line_kind kind = scope_line_kind(line);

	return kind != LINE_BLANK && kind != LINE_OUTPUT && kind != LINE_TRACE &&
	       !release_is_line(line);
}

static struct bytes text_after_mark(struct bytes line)
{
	size_t mark = scope_line_kind(line) == LINE_NARRATION ? strlen("#") : strlen("#?");

	return without_leading_blanks(bytes_from(line, mark));
}

/* A loaded script is written with a space after each `#`, `#?` and `#=`, whether or not it had one. */
static bool is_same_line(struct bytes a, struct bytes b)
{
	enum line_kind kind = scope_line_kind(a);

	if (kind != LINE_NARRATION && kind != LINE_QUESTION && kind != LINE_ANSWER)
		return bytes_eq(a, b);
	return kind == scope_line_kind(b) && bytes_eq(text_after_mark(a), text_after_mark(b));
}

/* The part of a script that has not been matched yet. */
struct unmatched {
	struct bytes text;
	int64_t merged_ms; /* what is left of the merged wait that precedes it */
};

/* Cuts the script after its next line that equals `wanted`, or after a merged wait that covers it.
 * Returns false if there is none. */
static bool skip_past(struct unmatched *u, struct bytes wanted)
{
	int64_t ms = wait_of(wanted).ms;
	struct bytes line;

	while (!ms || u->merged_ms < ms) {
		if (!scope_next_line(&u->text, &line))
			return false;
		struct plain_wait wait = wait_of(line);
		bool is_equal = is_same_line(line, wanted);

		u->merged_ms = wait.is_in_ms && !is_equal ? wait.ms : 0;
		if (is_equal)
			return true;
	}
	u->merged_ms -= ms;
	return true;
}

static bool may_be_generated(struct bytes line)
{
	return wait_of(line).is_in_ms || bytes_is(line, "#?") ||
	       bytes_starts(line, BYTES("set etcd "));
}

static bool includes(struct bytes whole, struct bytes part, bool ignores_generated)
{
	struct unmatched rest = {.text = whole};
	struct bytes line;

	while (scope_next_line(&part, &line)) {
		bool is_ignored = !counts(line) || (ignores_generated && may_be_generated(line));

		if (!is_ignored && !skip_past(&rest, line))
			return false;
	}
	return true;
}

bool script_includes(struct bytes whole, struct bytes part)
{
	return includes(whole, part, true);
}

bool script_includes_authored(struct bytes whole, struct bytes file)
{
	scoped(buf) script = {0};

	buf_put_bytes(&script, file);
	script_decode(&script);
	migrate_file(&script);
	migrate_version(&script);
	name_version_in_commands(&script, ETCD_DEFAULT);
	return includes(whole, buf_bytes(&script), false);
}

#include "modes/grade/format.h"

#include <inttypes.h>

#include "base/go/quote.h"
#include "base/text.h"
#include "session/exercise/notes.h"

const char *const verdict_names[] = {
    [VERDICT_PASS] = "pass", [VERDICT_FAIL] = "fail", [VERDICT_REJECTED] = "rejected"};

/* A field is a text, a number, or, with neither, null. */
struct field {
	const char *name;
	struct bytes text;
	int64_t number; /* negative: none */
};

enum { CSV_FIELDS = 10, JSON_FIELDS = 11 };

static void get_fields(struct field fields[static JSON_FIELDS], const char *path,
		       const struct grade *g)
{
	const struct exercise *e = g->exercise;
	const struct field all[JSON_FIELDS] = {
	    {"file", bytes_of(path), -1},
	    {"exercise", bytes_of(e ? e->name : ""), -1},
	    {"verdict", bytes_of(verdict_names[g->verdict]), -1},
	    {"goals_met", {0}, g->goals_met},
	    {"goals", {0}, e ? (int64_t)e->goals.n : -1},
	    {"commands", {0}, g->commands},
	    {"par", {0}, e ? e->par : -1},
	    {"schedules", {0}, g->schedules},
	    {"line", {0}, g->line},
	    {"message", buf_bytes(&g->message), -1},
	    {"counterexample", buf_bytes(&g->counterexample), -1},
	};

	memcpy(fields, all, sizeof all);
}

void grade_put_csv_text(struct buf *out, struct bytes text)
{
	scoped(buf) safe = {0};

	if (!text.n)
		return;
	text_safe(&safe, text, false);
	buf_puts(out, strchr("=+-@", safe.p[0]) ? "\"'" : "\"");
	for (size_t i = 0; i < safe.n; i++)
		buf_add(out, safe.p[i] == '"' ? "\"\"" : safe.p + i, safe.p[i] == '"' ? 2 : 1);
	buf_putc(out, '"');
}

static void put_csv(struct buf *out, const struct field *fields)
{
	for (size_t i = 0; i < CSV_FIELDS; i++) {
		buf_puts(out, i ? "," : "");
		if (fields[i].text.n)
			grade_put_csv_text(out, fields[i].text);
		else if (fields[i].number >= 0)
			buf_put_i64(out, fields[i].number);
	}
}

/* JSON allows DEL and the C1 controls in a string, but a terminal may act on them. */
static void put_json_text(struct buf *out, struct bytes text)
{
	scoped(buf) json = {0};
	uint32_t code = 0;

	go_put_json_string(&json, text);
	for (size_t i = 0; i < json.n;) {
		size_t n = (size_t)utf8_decode(json.p + i, json.n - i, &code);

		if (text_is_unsafe(code) && code <= 0xffff)
			buf_printf(out, "\\u%04" PRIx32, code);
		else
			buf_add(out, json.p + i, n);
		i += n + !n;
	}
}

static void put_json(struct buf *out, const struct field *fields)
{
	for (size_t i = 0; i < JSON_FIELDS; i++) {
		buf_printf(out, "%s\"%s\":", i ? "," : "{", fields[i].name);
		if (fields[i].text.n)
			put_json_text(out, fields[i].text);
		else if (fields[i].number >= 0)
			buf_put_i64(out, fields[i].number);
		else
			buf_puts(out, "null");
	}
	buf_putc(out, '}');
}

/* "ann/swap.scope:3: fail swap: A reader could see this state, ..." */
static void put_text(struct buf *out, const char *path, const struct grade *g)
{
	text_safe(out, bytes_of(path), false);
	if (g->line >= 0)
		buf_printf(out, ":%" PRId64, g->line);
	buf_printf(out, ": %s%s%s: ", verdict_names[g->verdict], g->exercise ? " " : "",
		   g->exercise ? g->exercise->name : "");
	text_safe(out, buf_bytes(&g->message), false);
	if (g->verdict == VERDICT_PASS && g->exercise)
		exercise_put_count(out, g->exercise, (size_t)g->commands);
	buf_putc(out, '\n');
}

enum report_format report_format_named(const char *name)
{
	return strcmp(name, "json") == 0	? REPORT_JSON
	       : strcmp(name, "csv") == 0	? REPORT_CSV
	       : strcmp(name, "gradebook") == 0 ? REPORT_GRADEBOOK
						: REPORT_TEXT;
}

size_t grade_report_count(const struct grade_report *r)
{
	return r->counts[VERDICT_PASS] + r->counts[VERDICT_FAIL] + r->counts[VERDICT_REJECTED];
}

static void put_header(struct buf *out, const struct grade_report *r)
{
	struct field fields[JSON_FIELDS];

	buf_puts(out, r->has_bom ? "\xef\xbb\xbf" : "");
	get_fields(fields, "", &(struct grade){0});
	for (size_t i = 0; r->format == REPORT_CSV && i < CSV_FIELDS; i++)
		buf_printf(out, "%s%s", fields[i].name, i + 1 < CSV_FIELDS ? "," : r->csv_newline);
	buf_puts(out, r->format == REPORT_JSON ? "[" : "");
}

void grade_put_record(struct buf *out, struct grade_report *r, const char *path,
		      const struct grade *g)
{
	bool is_first = !grade_report_count(r);
	struct field fields[JSON_FIELDS];

	if (is_first)
		put_header(out, r);
	r->counts[g->verdict]++;
	get_fields(fields, path, g);
	switch (r->format) {
	case REPORT_GRADEBOOK:
		break;
	case REPORT_TEXT:
		put_text(out, path, g);
		break;
	case REPORT_CSV:
		put_csv(out, fields);
		buf_puts(out, r->csv_newline);
		break;
	case REPORT_JSON:
		buf_puts(out, is_first ? "\n" : ",\n");
		put_json(out, fields);
	}
}

void grade_put_footer(struct buf *out, const struct grade_report *r)
{
	if (r->format == REPORT_TEXT)
		buf_printf(out, "%zu passed, %zu failed, %zu rejected\n", r->counts[VERDICT_PASS],
			   r->counts[VERDICT_FAIL], r->counts[VERDICT_REJECTED]);
	buf_puts(out, r->format == REPORT_JSON ? "\n]\n" : "");
}

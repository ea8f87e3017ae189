#include "commands/simulator/logs_view.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>

#include "base/go/number.h"
#include "base/go/quote.h"
#include "etcd/server/cluster/identity.h"
#include "kube/machinery/plane.h"
#include "kube/object/date.h"
#include "shell/interpreter/command.h"

typedef VEC(const struct log_line *) line_list;

static const char *const level_names[] = {[LINE_INFO] = "info",
					  [LINE_WARN] = "warn",
					  [LINE_ERROR] = "error",
					  [LINE_PANIC] = "panic",
					  [LINE_FATAL] = "fatal"};

static void collect(line_list *lines, const struct log_line *newest)
{
	for (const struct log_line *line = newest; line; line = line->previous)
		vec_push(lines, line);
}

static int by_number(const void *a, const void *b)
{
	const struct log_line *x = *(const struct log_line *const *)a;
	const struct log_line *y = *(const struct log_line *const *)b;

	return (x->number > y->number) - (x->number < y->number);
}

/* The first members keep their names after a restore or a replacement has given the number another ID. */
static unsigned member_with_id(const struct world *w, uint64_t id)
{
	for (unsigned member = 1; member <= w->nmembers; member++)
		if (id == w->peers[member - 1].id || id == member_ids[member - 1])
			return member;
	return 0;
}

/* Returns 0 unless the word is a member's ID.  Raft prints those of a configuration in decimal. */
static unsigned member_of_word(const struct world *w, struct bytes word)
{
	enum { SHORTEST_ID = 8 };
	uint64_t id;

	if (word.n < SHORTEST_ID)
		return 0;
	if (go_parse_uint(word, 16, &id, NULL) && member_with_id(w, id))
		return member_with_id(w, id);
	return go_parse_uint(word, 10, &id, NULL) ? member_with_id(w, id) : 0;
}

static void put_with_names(struct buf *out, const struct world *w, const char *text)
{
	while (*text) {
		struct bytes word = {text, 0};

		while (isalnum((unsigned char)text[word.n]))
			word.n++;
		word.n += !word.n;
		unsigned member = member_of_word(w, word);

		if (member)
			buf_printf(out, "S%u", member);
		else
			buf_put_bytes(out, word);
		text += word.n;
	}
}

static void put_simple(struct buf *out, const struct world *w, const struct log_line *line)
{
	buf_printf(out, "%" PRId64 ".%03d S%u %s ", line->ms / 1000, (int)(line->ms % 1000),
		   line->member, level_names[line->level]);
	put_with_names(out, w, line->message);
	if (*line->fields) {
		buf_puts(out, " {");
		put_with_names(out, w, line->fields);
		buf_putc(out, '}');
	}
	buf_putc(out, '\n');
}

static void put_json(struct buf *out, const struct log_line *line)
{
	char date[DATE_SIZE];

	date_format(date, (DEFAULT_EPOCH_MS + line->ms) * 1000, true);
	buf_printf(out, "{\"level\":\"%s\",\"ts\":\"%s\",\"msg\":", level_names[line->level], date);
	go_put_json_string(out, bytes_of(line->message));
	buf_printf(out, "%s%s}\n", *line->fields ? "," : "", line->fields);
}

static void note_empty_log(struct shell *s, unsigned member)
{
	command_note(
	    s,
	    "%s logged nothing: etcd logs changes and faults, not requests; `show members` "
	    "shows the Raft logs",
	    member ? address_name(member) : "the members");
}

void logs_view_print(struct shell *s, unsigned member, enum logs_format format)
{
	line_list lines = {0};

	for (unsigned i = 1; i <= s->w->nmembers; i++) {
		const struct member_log *log = &s->w->logs.of[i - 1];

		if (member && i != member)
			continue;
		collect(&lines, log->newest);
		collect(&lines, log->earlier_list);
		if (member_log_dropped(log))
			command_note(s,
				     "the first %" PRIu64 " lines of S%u's log have been dropped",
				     member_log_dropped(log), i);
	}
	if (lines.n)
		qsort((void *)lines.v, lines.n, sizeof *lines.v, by_number);
	else if (format == LOGS_SIMPLE)
		note_empty_log(s, member);
	for (size_t i = 0; i < lines.n; i++) {
		if (format == LOGS_JSON)
			put_json(command_out(s), lines.v[i]);
		else
			put_simple(command_out(s), s->w, lines.v[i]);
	}
	vec_free(&lines);
}

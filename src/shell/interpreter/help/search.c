#include "shell/interpreter/help/search.h"

#include "base/mistakes.h"
#include "base/wrap.h"
#include "shell/interpreter/help/rank.h"

enum { RESULTS_MAX = 6, LINE_COLUMNS_MAX = 32 };

struct results {
	const struct help_entry *entries[RESULTS_MAX];
	size_t n;
};

static bool has_line(const struct help_entry *e, const char *command, const char *argument)
{
	return strcmp(e->command, command) == 0 && strcmp(buf_str(&e->argument), argument) == 0;
}

/* Entries may share a line, such as the command and the term `watch`. */
static void discard_line(float *scores, const struct help_entries *entries, const char *command,
			 const char *argument)
{
	for (size_t i = 0; i < entries->all.n; i++)
		if (has_line(&entries->all.v[i], command, argument))
			scores[i] = 0;
}

static void take(struct results *results, float *scores, const struct help_entries *entries,
		 const struct help_entry *e)
{
	results->entries[results->n++] = e;
	discard_line(scores, entries, e->command, buf_str(&e->argument));
}

/* A short word is two mistakes away from many names. */
static size_t mistakes_allowed(struct bytes query)
{
	return query.n >= 8 ? 2 : query.n >= 3 ? 1 : 0;
}

/* Returns the command or term whose name the whole query misspells; NULL if there is none. */
static const struct help_entry *misspelt_topic(const struct help_entries *entries,
					       struct bytes query)
{
	const struct help_entry *nearest = NULL;
	size_t fewest = mistakes_allowed(query) + 1;

	for (size_t i = 0; i < entries->all.n; i++) {
		const struct help_entry *e = &entries->all.v[i];

		if (strcmp(e->command, "help") != 0 || (e->row && !command_is_listed(e->row)))
			continue;
		size_t mistakes = mistakes_between(query, buf_bytes(&e->argument));

		if (mistakes < fewest) {
			nearest = e;
			fewest = mistakes;
		}
	}
	return nearest;
}

static size_t index_of_best(const float *scores, size_t n)
{
	size_t best = 0;

	for (size_t i = 1; i < n; i++)
		if (scores[i] > scores[best])
			best = i;
	return best;
}

static struct results find_results(const struct help_entries *entries, struct bytes query,
				   const struct command_row *shown)
{
	struct results results = {0};
	float *scores = help_rank(entries, query);
	const struct help_entry *misspelt = shown ? NULL : misspelt_topic(entries, query);

	if (shown)
		discard_line(scores, entries, "help", shown->name);
	float least = scores[index_of_best(scores, entries->all.n)] / 3;

	if (misspelt)
		take(&results, scores, entries, misspelt);
	while (results.n < RESULTS_MAX) {
		size_t best = index_of_best(scores, entries->all.n);

		if (scores[best] <= least)
			break;
		take(&results, scores, entries, &entries->all.v[best]);
	}
	free(scores);
	return results;
}

/* Topics of `help` may be several words; an error's text is one. */
static void put_for_shell(struct buf *out, const struct help_entry *e)
{
	const char *argument = buf_str(&e->argument);
	const char *special = strcmp(e->command, "why") == 0 ? " " : "'\"()<>*?;&|$#";

	if (!strpbrk(argument, special)) {
		buf_puts(out, argument);
		return;
	}
	buf_putc(out, '\'');
	for (; *argument; argument++)
		if (*argument == '\'')
			buf_puts(out, "'\\''");
		else
			buf_putc(out, *argument);
	buf_putc(out, '\'');
}

void help_put_line(struct buf *out, const struct help_entry *e, bool is_for_shell)
{
	bool names_program = is_for_shell && strcmp(e->command, "man") != 0;

	buf_printf(out, "%s%s ", names_program ? "etcdscope " : "", e->command);
	if (is_for_shell)
		put_for_shell(out, e);
	else
		buf_put_bytes(out, buf_bytes(&e->argument));
}

/* The width of the first column.  A longer line has its title below it. */
static size_t line_columns(const struct results *results, bool is_for_shell)
{
	size_t widest = 0;

	for (size_t i = 0; i < results->n; i++) {
		scoped(buf) line = {0};

		help_put_line(&line, results->entries[i], is_for_shell);
		if (results->entries[i]->title.n && line.n > widest)
			widest = line.n;
	}
	return widest < LINE_COLUMNS_MAX ? widest : LINE_COLUMNS_MAX;
}

static void put_result(struct buf *out, const struct help_entry *e, size_t columns,
		       bool is_for_shell)
{
	scoped(buf) line = {0};
	const char *title = buf_str(&e->title);

	help_put_line(&line, e, is_for_shell);
	if (!*title || line.n > columns) {
		buf_printf(out, "  %s\n", line.p);
		buf_clear(&line);
	}
	if (*title) {
		buf_printf(out, "  %-*s  ", (int)columns, buf_str(&line));
		say_wrapped(out, title, columns + strlen("    "));
	}
}

bool help_search(const struct help_request *request, const struct command_row *shown,
		 struct buf *out)
{
	scoped(help_entries) entries = {0};

	help_entries_collect(&entries, request->table);
	struct results results = find_results(&entries, request->topic, shown);
	size_t columns = line_columns(&results, request->is_from_shell);

	if (results.n)
		buf_puts(out, shown ? "\nSee also:\n" : "Type one of these:\n");
	for (size_t i = 0; i < results.n; i++)
		put_result(out, results.entries[i], columns, request->is_from_shell);
	return results.n > 0;
}

#include "shell/interpreter/help/search.h"

#include <ctype.h>
#include <strings.h>

#include "base/mistakes.h"
#include "base/wrap.h"
#include "shell/glossary/glossary.h"
#include "sim/cluster/config.h"

enum { HITS_SHOWN = 12, NAME_COLUMNS = 24, SHORTEST_TEXT = 3 };

/* Where an entry matches; earlier ranks are listed first. */
enum rank { IN_NAME, IN_SUMMARY, IN_DETAILS, NOWHERE };

struct search {
	struct bytes text;
	enum rank rank; /* that is being listed */
	size_t hits;
	struct buf *out;
};

static bool mentions(const char *help, struct bytes text)
{
	for (const char *p = help; p && *p; p++)
		if ((p == help || !isalnum((unsigned char)p[-1])) &&
		    strncasecmp(p, text.p, text.n) == 0)
			return true;
	return false;
}

static enum rank rank_of(struct bytes text, const char *name, const char *summary, bool in_details)
{
	if (mentions(name, text) || mistakes_are_few(text, mistakes_between(text, bytes_of(name))))
		return IN_NAME;
	return mentions(summary, text) ? IN_SUMMARY : in_details ? IN_DETAILS : NOWHERE;
}

static void offer(struct search *s, const char *prefix, const char *name, const char *summary,
		  bool in_details)
{
	if (rank_of(s->text, name, summary, in_details) != s->rank)
		return;
	s->hits++;
	if (s->hits > HITS_SHOWN)
		return;
	int width = NAME_COLUMNS - (int)strlen(prefix);

	buf_printf(s->out, "  %s%-*s", prefix, width, name);
	if ((int)strlen(name) > width)
		buf_printf(s->out, "\n  %*s", NAME_COLUMNS, "");
	buf_putc(s->out, ' ');
	say_wrapped(s->out, summary, NAME_COLUMNS + 3);
}

static bool details_mention(const struct command_row *row, struct bytes text)
{
	for (size_t i = 0; i < row->nflags; i++)
		if (mentions(row->flags[i].name, text) || mentions(row->flags[i].help, text))
			return true;
	return mentions(row->description, text) || mentions(row->cost, text) ||
	       mentions(row->versions, text);
}

static void list_rank(struct search *s, struct command_table table)
{
	for (size_t i = 0; i < table.n; i++)
		if (command_is_listed(table.rows[i]))
			offer(s, "", table.rows[i]->name, table.rows[i]->summary,
			      details_mention(table.rows[i], s->text));
	for (size_t page = 0; page < WORD_PAGES; page++)
		for (size_t i = 0; i < glossary[page]->count; i++) {
			const struct word *w = &glossary[page]->words[i];

			offer(s, "", w->names[0], w->brief, mentions(w->meaning, s->text));
		}
	for (size_t i = 0; i < config_nlisted() && command_mode() == IN_SIMULATOR; i++)
		offer(s, "set ", config_setting(i)->name, config_setting(i)->meaning, false);
}

/* A short word would match almost everywhere, unless it is a name such as w1. */
static bool is_searchable(struct bytes text)
{
	bool is_name = text.n == 2 && isdigit((unsigned char)text.p[1]);

	return (text.n >= SHORTEST_TEXT || is_name) && !memchr(text.p, 0, text.n);
}

bool help_search(struct command_table table, struct bytes text, struct buf *out)
{
	scoped(buf) list = {0};
	struct search s = {.text = text, .out = &list};

	for (; is_searchable(text) && s.rank < NOWHERE; s.rank++)
		list_rank(&s, table);
	if (s.hits) {
		buf_puts(out, "unknown topic, but `help NAME` for these names may answer it:\n");
		buf_put_bytes(out, buf_bytes(&list));
	}
	if (s.hits > HITS_SHOWN)
		buf_printf(out, "  and %zu more\n", s.hits - HITS_SHOWN);
	return s.hits > 0;
}

#include "shell/glossary/glossary.h"

#include <ctype.h>

#include "base/wrap.h"
#include "shell/glossary/sections.h"

const struct glossary_section *const glossary[WORD_PAGES] = {
    [WORDS_OF_CLUSTER] = &glossary_raft,	  [WORDS_OF_STORE] = &glossary_store,
    [WORDS_OF_CLIENTS] = &glossary_clients,	  [WORDS_OF_OPERATIONS] = &glossary_operations,
    [WORDS_OF_KUBERNETES] = &glossary_kubernetes, [WORDS_OF_SIMULATOR] = &glossary_simulator,
    [WORDS_OF_INVARIANTS] = &glossary_invariants,
};

static int folded(char c)
{
	return c == '-' ? ' ' : tolower((unsigned char)c);
}

/* Ignores case, and the difference between a hyphen and a space. */
static bool is_spelled(struct bytes text, const char *other)
{
	size_t n = 0;

	while (n < text.n && other[n] && folded(text.p[n]) == folded(other[n]))
		n++;
	return n == text.n && !other[n];
}

static bool is_named(const struct word *w, struct bytes name)
{
	for (size_t i = 0; i < WORD_NAMES && w->names[i]; i++)
		if (is_spelled(name, w->names[i]))
			return true;
	return false;
}

static const struct word *find_exact(struct bytes name)
{
	for (size_t page = 0; page < WORD_PAGES; page++)
		for (size_t i = 0; i < glossary[page]->count; i++)
			if (is_named(&glossary[page]->words[i], name))
				return &glossary[page]->words[i];
	return NULL;
}

const struct word *word_find(struct bytes name)
{
	static const char *const suffixes[] = {"s", "d", "es", "ed", "ing"};
	/* An exact name wins: "synced" is a watcher's state, not a form of "sync". */
	const struct word *w = find_exact(name);

	for (size_t i = 0; !w && i < sizeof suffixes / sizeof *suffixes; i++) {
		size_t n = strlen(suffixes[i]);
		if (name.n > n && is_spelled((struct bytes){name.p + name.n - n, n}, suffixes[i]))
			w = find_exact((struct bytes){name.p, name.n - n});
	}
	return w;
}

void word_explain(struct buf *out, const struct word *w)
{
	buf_printf(out, "%s\n  ", w->names[0]);
	say_wrapped(out, w->meaning, 2);
}

void words_list(struct buf *out)
{
	for (size_t page = 0; page < WORD_PAGES; page++) {
		const struct glossary_section *section = glossary[page];
		buf_printf(out, "%s%s\n", page ? "\n" : "", section->title);
		for (size_t i = 0; i < section->count; i++)
			buf_printf(out, "  %-16s %s\n", section->words[i].names[0],
				   section->words[i].brief);
	}
}

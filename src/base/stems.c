#include "base/stems.h"

#include "base/mistakes.h"

enum { SHORTEST_STEM = 3, SHORTEST_PREFIX = 4, LONG_WORD = 9, LONGEST_WORD = 31 };

static bool is_digit(char c)
{
	return c >= '0' && c <= '9';
}

static inline bool is_in_word(char c)
{
	return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
	       (unsigned char)c >= 0x80;
}

struct bytes stems_next_word(struct bytes *text)
{
	const char *p = text->p;
	size_t start = 0, n = text->n;

	while (start < n && !is_in_word(p[start]))
		start++;
	size_t end = start;

	while (end < n && (is_in_word(p[end]) || (p[end] == '.' && end + 1 < n &&
						  is_digit(p[end - 1]) && is_digit(p[end + 1]))))
		end++;
	struct bytes word = bytes_from((struct bytes){p, end}, start);

	*text = bytes_from(*text, end);
	return word;
}

bool stems_begins(struct bytes word, struct bytes prefix)
{
	if (word.n < prefix.n)
		return false;
	for (size_t i = 0; i < prefix.n; i++)
		if (stems_lower(word.p[i]) != stems_lower(prefix.p[i]))
			return false;
	return true;
}

static bool has_ending(struct bytes word, struct bytes ending)
{
	return word.n >= SHORTEST_STEM + ending.n &&
	       stems_begins(bytes_from(word, word.n - ending.n), ending);
}

struct bytes stem_of_word(struct bytes word)
{
	static const char *const endings[] = {"ations", "ship", "ation", "ions", "ion",
					      "ings",	"ing",	"ies",	 "ied",	 "ed",
					      "es",	"ly",	"s",	 "e",	 "y"};

	for (size_t i = 0; i < sizeof endings / sizeof *endings; i++) {
		if (has_ending(word, bytes_of(endings[i]))) {
			word.n -= strlen(endings[i]);
			break;
		}
	}
	/* "stopped" and "stop" have one stem. */
	if (word.n > SHORTEST_STEM && word.p[word.n - 1] == word.p[word.n - 2] &&
	    !is_digit(word.p[word.n - 1]))
		word.n--;
	return word;
}

enum stem_match stem_compare(struct bytes stem, struct bytes word)
{
	if (!stems_begins(word, stem))
		return STEM_DIFFERENT;
	if (word.n == stem.n || stem_of_word(word).n == stem.n)
		return STEM_SAME;
	return stem.n >= SHORTEST_PREFIX ? STEM_PREFIX : STEM_DIFFERENT;
}

static struct bytes lower_case(char copy[static LONGEST_WORD], struct bytes word)
{
	for (size_t i = 0; i < word.n; i++)
		copy[i] = stems_lower(word.p[i]);
	return (struct bytes){copy, word.n};
}

bool stems_is_misspelling(struct bytes typed, struct bytes word)
{
	size_t allowed = typed.n >= LONG_WORD ? 2 : 1;
	char a[LONGEST_WORD], b[LONGEST_WORD];

	if (typed.n < STEMS_SHORTEST_MISSPELLING || typed.n > LONGEST_WORD ||
	    word.n > LONGEST_WORD || word.n + allowed < typed.n || typed.n + allowed < word.n)
		return false;
	if (is_digit(typed.p[0]) || stems_lower(typed.p[0]) != stems_lower(word.p[0]))
		return false;
	return mistakes_between(lower_case(a, typed), lower_case(b, word)) <= allowed;
}

#include "session/interactive/lesson_search.h"

#include "base/blanks.h"
#include "base/split.h"
#include "base/stems.h"
#include "base/text.h"
#include "session/attempt/exercise.h"
#include "session/interactive/builtin.h"
#include "session/interactive/demos.h"
#include "session/script/heading.h"
#include "session/script/release.h"

/* --- by title */

enum { CANDIDATES_SHOWN = 8, TITLES_SHOWN = 3 };

enum spelling_rule { EXACT_WORDS, MISSPELT_WORDS };

struct candidates {
	const struct demo *first[CANDIDATES_SHOWN];
	size_t n; /* may exceed CANDIDATES_SHOWN */
};

static const char *title_of(const struct demo *d)
{
	return d->exercise ? d->exercise->title : d->title;
}

/* An incident's title begins with "Incident 13 ", which its argument says already. */
static const char *short_title_of(const struct demo *d)
{
	return d->incident ? strchr(d->title + strlen("Incident "), ' ') + 1 : title_of(d);
}

static bool has_word(const char *text, struct bytes typed, enum spelling_rule rule)
{
	struct bytes rest = bytes_of(text), stem = stem_of_word(typed);

	for (struct bytes word; (word = stems_next_word(&rest)).n;)
		if (stem_compare(stem, word) != STEM_DIFFERENT ||
		    (rule == MISSPELT_WORDS && stems_is_misspelling(typed, word)))
			return true;
	return false;
}

static bool has_all_words(const struct demo *d, struct bytes words, enum spelling_rule rule)
{
	size_t found = 0;

	for (struct bytes word; (word = stems_next_word(&words)).n; found++)
		if (!has_word(title_of(d), word, rule) && !has_word(d->summary, word, rule))
			return false;
	return found > 0;
}

static struct candidates find_candidates(struct session *s, const char *words,
					 enum spelling_rule rule)
{
	struct candidates found = {0};
	const struct demo *menu;

	for (size_t i = 0, n = session_menu(s, &menu); i < n && !menu[i].unit; i++) {
		if (!has_all_words(&menu[i], bytes_of(words), rule))
			continue;
		if (found.n < CANDIDATES_SHOWN)
			found.first[found.n] = &menu[i];
		found.n++;
	}
	return found;
}

/* On one line, because the screen shows only the first line of an error. */
static void put_candidates(struct buf *out, const struct candidates *found)
{
	scoped(buf) text = {0};

	for (size_t i = 0; i < found->n && i < CANDIDATES_SHOWN; i++) {
		const struct demo *d = found->first[i];

		buf_puts(&text, i == 0 ? "" : i + 1 == found->n ? " or " : ", ");
		demos_put_argument(&text, d);
		if (found->n <= TITLES_SHOWN)
			buf_printf(&text, " (%s)", short_title_of(d));
	}
	if (found->n > CANDIDATES_SHOWN)
		buf_printf(&text, " or %zu more in `demo list`", found->n - CANDIDATES_SHOWN);
	text_safe(out, buf_bytes(&text), false);
}

void lesson_find_by_title(struct session *s, const char *words, struct buf *argument,
			  struct buf *err)
{
	struct candidates found = find_candidates(s, words, EXACT_WORDS);

	if (found.n == 1) {
		demos_put_argument(argument, found.first[0]);
	} else if (found.n) {
		buf_printf(err, "ambiguous demo %s: expected ", words);
		put_candidates(err, &found);
	} else if ((found = find_candidates(s, words, MISSPELT_WORDS)).n) {
		buf_printf(err, "unknown demo %s: did you mean ", words);
		put_candidates(err, &found);
		buf_putc(err, '?');
	}
}

/* --- for help */

/* An exercise's other comments may give its solution away. */
static void put_prose(struct buf *out, struct bytes text, bool is_exercise)
{
	for (struct bytes line; bytes_split(&text, '\n', &line);) {
		bool is_narration =
		    bytes_starts(line, BYTES("# ")) && !bytes_starts(line, BYTES(RELEASE_PREFIX));

		if (bytes_starts(line, BYTES("#?")) || (is_narration && !is_exercise))
			buf_put_bytes(out, line);
	}
}

static void put_searchable(struct buf *out, const struct builtin *file)
{
	struct bytes text = {file->text, file->length};
	bool is_exercise = exercise_is_text(text);
	struct bytes title = without_outer(bytes_take(&text, '\n'), BYTES("# "));
	struct heading h = heading_parse(title);

	if (is_exercise) /* its title is a phrase, which ranks as a summary does */
		buf_printf(out, "e%ld\t\t%.*s\t", strtol(file->name, NULL, 10), (int)title.n,
			   title.p);
	else
		buf_printf(out, "%s%d\t%.*s\t%.*s\t", h.kind == HEADING_INCIDENT ? "i" : "",
			   h.number, (int)without_leading_blanks(h.title).n,
			   without_leading_blanks(h.title).p, (int)h.summary.n, h.summary.p);
	put_prose(out, text, is_exercise);
	buf_putc(out, '\n');
}

void lessons_put_searchable(struct buf *out)
{
	for (size_t i = 0; builtin_demo(i); i++)
		put_searchable(out, builtin_demo(i));
}

/* BM25F (Robertson and Zaragoza, "The Probabilistic Relevance Framework").  A term counts for more the
 * fewer entries have it, and the shorter and more important the field that has it.  There is no index:
 * each search reads all entries.
 *
 * The terms are the query's words and each pair of adjacent words.  Words also match across a hyphen:
 * "one-way" finds "oneway", and "keepalive" finds "keep-alive".
 */
#include "shell/interpreter/help/rank.h"

#include <math.h>

#include "base/stems.h"

enum { QUERY_WORDS = 24 };

static const float field_weights[FIELD_COUNT] = {6, 3, 1};
static const float match_weights[] = {[STEM_DIFFERENT] = 0, [STEM_PREFIX] = 0.5f, [STEM_SAME] = 1};
static const float pair_weight = 0.5f, misspelt_weight = 0.5f;
static const float saturation = 2;	  /* BM25's k1 */
static const float length_penalty = 0.5f; /* BM25's b */

struct query_word {
	struct bytes text, stem;
	bool is_misspelt; /* no entry has it */
};

struct query {
	struct query_word words[QUERY_WORDS];
	size_t n;
	uint32_t by_initial[256]; /* for each byte, the words that begin with it, as bits */
};

/* Weighted occurrences in one entry.  pairs[i] is for word i followed by word i + 1. */
struct frequencies {
	float words[QUERY_WORDS], pairs[QUERY_WORDS];
};

static void read_query(struct query *q, struct bytes text)
{
	for (struct bytes word; q->n < QUERY_WORDS && (word = stems_next_word(&text)).n; q->n++) {
		q->words[q->n] = (struct query_word){.text = word, .stem = stem_of_word(word)};
		q->by_initial[(unsigned char)stems_lower(word.p[0])] |= 1u << q->n;
	}
}

static float match(const struct query_word *w, struct bytes word)
{
	if (w->is_misspelt)
		return stems_is_misspelling(w->text, word);
	return match_weights[stem_compare(w->stem, word)];
}

/* Is `joined` the two words written as one? */
static bool joins(struct bytes joined, struct bytes first, struct bytes second)
{
	return first.n > 1 && second.n > 1 && joined.n > first.n && stems_begins(joined, first) &&
	       stem_compare(stem_of_word(second), bytes_from(joined, first.n)) == STEM_SAME;
}

/* Counts a word of an entry, which `next` follows, for word i of the query. */
static void count_word(struct frequencies *f, const struct query *q, size_t i, struct bytes word,
		       struct bytes next, float weight)
{
	const struct query_word *w = &q->words[i];
	float quality = joins(w->text, word, next) ? 1 : match(w, word);

	f->words[i] += weight * quality;
	if (i + 1 == q->n)
		return;
	if (joins(word, w->text, w[1].text)) {
		f->pairs[i] += weight;
		f->words[i + 1] += weight;
	} else if (quality > 0 && next.n) {
		f->pairs[i] += weight * quality * match(w + 1, next);
	}
}

static void count_field(struct frequencies *f, const struct query *q, struct bytes text,
			float weight)
{
	for (struct bytes word = stems_next_word(&text), next; word.n; word = next) {
		uint32_t candidates = q->by_initial[(unsigned char)stems_lower(word.p[0])];

		next = stems_next_word(&text);
		for (size_t i = 0; candidates; i++, candidates >>= 1)
			if (candidates & 1)
				count_word(f, q, i, word, next, weight);
	}
}

/* Of the entries that have the field, in bytes. */
static float average_length(const struct help_entries *entries, enum help_field field)
{
	size_t bytes = 0, count = 0;

	for (size_t i = 0; i < entries->all.n; i++) {
		bytes += entries->all.v[i].fields[field].n;
		count += entries->all.v[i].fields[field].n > 0;
	}
	return count ? (float)bytes / (float)count : 1;
}

static void count_entries(struct frequencies *all, const struct help_entries *entries,
			  const struct query *q)
{
	for (enum help_field field = 0; field < FIELD_COUNT; field++) {
		float average = average_length(entries, field);

		for (size_t i = 0; i < entries->all.n; i++) {
			struct bytes text = buf_bytes(&entries->all.v[i].fields[field]);
			float length =
			    1 - length_penalty + length_penalty * (float)text.n / average;

			count_field(&all[i], q, text, field_weights[field] / length);
		}
	}
}

static float frequency(const struct frequencies *f, size_t term, bool is_pair)
{
	return is_pair ? f->pairs[term] : f->words[term];
}

static size_t count_having(const struct frequencies *all, size_t n, size_t term, bool is_pair)
{
	size_t having = 0;

	for (size_t i = 0; i < n; i++)
		having += frequency(&all[i], term, is_pair) > 0;
	return having;
}

/* Returns true if some word occurs in no entry. */
static bool mark_misspelt(struct query *q, const struct frequencies *all, size_t n)
{
	bool any = false;

	for (size_t i = 0; i < q->n; i++) {
		q->words[i].is_misspelt = q->words[i].text.n >= STEMS_SHORTEST_MISSPELLING &&
					  !count_having(all, n, i, false);
		any |= q->words[i].is_misspelt;
	}
	return any;
}

static void add_scores(float *scores, const struct frequencies *all, size_t n, size_t term,
		       bool is_pair, float weight)
{
	size_t having = count_having(all, n, term, is_pair);
	float rarity = logf(1 + ((float)(n - having) + 0.5f) / ((float)having + 0.5f));

	for (size_t i = 0; i < n; i++) {
		float f = frequency(&all[i], term, is_pair);

		scores[i] += weight * rarity * f / (saturation + f);
	}
}

float *help_rank(const struct help_entries *entries, struct bytes query)
{
	size_t n = entries->all.n;
	struct query q = {0};
	struct frequencies *all = xcalloc(n, sizeof *all);
	float *scores = xcalloc(n, sizeof *scores);

	read_query(&q, query);
	count_entries(all, entries, &q);
	if (mark_misspelt(&q, all, n)) {
		memset(all, 0, n * sizeof *all);
		count_entries(all, entries, &q);
	}
	for (size_t term = 0; term < q.n; term++) {
		add_scores(scores, all, n, term, false,
			   q.words[term].is_misspelt ? misspelt_weight : 1);
		add_scores(scores, all, n, term, true, pair_weight);
	}
	for (size_t i = 0; i < n; i++)
		scores[i] *= entries->all.v[i].weight;
	free(all);
	return scores;
}

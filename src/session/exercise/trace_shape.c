#include "session/exercise/trace_shape.h"

#include "base/split.h"
#include "session/attempt/pattern.h"

/* What sim/cluster/trace/print.c writes after a line's place, at the level story.  A bar separates
 * alternatives.  A word that ends with "..." repeats any number of times; alone, that is any word. */
static const char lines[] = "append N term N ...\n"
			    "fsync N\nfsync term N\nfsync term N vote SN|ID\n"
			    "send|lost MsgTYPE ... to SN\nrecv MsgTYPE ... from SN\n"
			    "commit N\napply N ... revision N\napply N ... revision stays N\n"
			    "event wN PUT|DELETE ... revision N\n"
			    "role follower|pre-candidate|candidate|leader term N\n"
			    "role follower term N of SN|ID\n"
			    "lease ID granted|renewed ttl N\nlease ID expired|revoked\n"
			    "lease lessor promoted\ntruncate N term N\n"
			    "watch wN created|canceled|cut|resumed|moved|synced\n"
			    "watch wN created|canceled|cut|resumed|moved|synced revision N\n";
/* The ends of other lines, in which a kind's name is a word of a request, a message or an error. */
static const char ends[] =
    "lease grant|revoke|keep-alive|timetolive|list|checkpoint ID|N|ttl|revision|stays...\n"
    "lease revoke|keep|time|leases alive|to|live|is|not|supported...\n"
    "lease is|not|already|TTL provided|found|exists...\n"
    "role add|delete|get|list|grant-permission|revoke-permission|name|is ...\n"
    "role|lost\nsend|commit message|tx ...\ncommit N term N to|from SN\nwatch of wN\n";

static bool fits_alternative(struct bytes word, struct bytes alternative)
{
	/* Name, start, and the characters that follow that. */
	static const char *const values[][3] = {{"N", "", "0123456789.-"},
						{"ID", "", "0123456789abcdef"},
						{"wN", "w", "0123456789"},
						{"SN", "S", "0123456789"},
						{"MsgTYPE", "Msg", NULL}};
	struct bytes start = pattern_literal_start(word);

	for (size_t i = 0; i < sizeof values / sizeof *values; i++) {
		if (!bytes_is(alternative, values[i][0]))
			continue;
		size_t n = strlen(values[i][1]);
		bool fits = memcmp(start.p, values[i][1], start.n < n ? start.n : n) == 0 &&
			    (start.n > n || start.n < word.n) && (start.n < 2 || start.p[0] != '0');

		for (; values[i][2] && n < start.n; n++)
			fits &= strchr(values[i][2], start.p[n]) != NULL;
		return fits || bytes_starts(word, BYTES(">="));
	}
	return pattern_matches(word, alternative, alternative);
}

static bool fits_word(struct bytes word, struct bytes alternatives)
{
	bool fits = !alternatives.n;

	while (!fits && alternatives.n)
		fits = fits_alternative(word, bytes_take(&alternatives, '|'));
	return fits;
}

/* Bit i of `at` says that the pattern's words so far can end before the shape's word i. */
static bool fits_shape(struct bytes pattern, struct bytes shape)
{
	for (unsigned at = 1;;) {
		struct bytes word = pattern_next_word(&pattern), rest = shape;
		bool is_open = bytes_is(word, "*") || (word.n && memchr(word.p, '$', word.n));
		unsigned next = 0, bit = 1;

		for (struct bytes part; bytes_split(&rest, ' ', &part); bit <<= 1) {
			bool repeats = bytes_find(part, BYTES("...")) != NULL;

			part.n -= repeats ? strlen("...") : 0;
			at |= repeats || is_open ? (at & bit) << 1 : 0;
			if (at & bit && word.n && fits_word(word, part))
				next |= repeats ? bit : bit << 1;
		}
		if (!word.n)
			return at & bit;
		at = is_open ? at : next;
	}
}

/* Appends the shapes of the pattern's kind to `tried`, up to the first that it fits. */
static bool fits_any(struct bytes pattern, struct bytes shapes, struct buf *tried)
{
	struct bytes rest = pattern, kind = pattern_next_word(&rest);

	for (struct bytes shape; bytes_split(&shapes, '\n', &shape);) {
		rest = shape;
		if (!pattern_is_literal(kind) || !fits_word(kind, pattern_next_word(&rest)))
			continue;
		if (fits_shape(pattern, shape))
			return true;
		buf_printf(tried, "%s`%.*s`", tried->n ? " or " : "", (int)shape.n, shape.p);
	}
	return false;
}

bool trace_shape_fits(struct bytes pattern, struct buf *shapes)
{
	bool follows_star = bytes_is(pattern_next_word(&pattern), "*");
	scoped(buf) ignored = {0};

	for (struct bytes rest = pattern; bytes_is(pattern_next_word(&rest), "*"); pattern = rest)
		follows_star = true;
	bool fits = fits_any(pattern, bytes_of(lines), shapes) || !shapes->n ||
		    (follows_star && fits_any(pattern, bytes_of(ends), &ignored));

	if (!fits && follows_star)
		buf_puts(shapes, "; put \\ before a word that is not the line's kind");
	return fits;
}

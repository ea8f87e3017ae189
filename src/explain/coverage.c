#include "explain/coverage.h"

#include <ctype.h>
#include <strings.h>

#include "explain/log_line.h"

/* Libraries and loggers put these around any error.  They do not say who failed at what. */
static const char filler[] =
    " error err panic fatal warn warning info level message stderr recovered repanicked"
    " runtime systemd"
    " rpc code desc grpc transport connection dial tcp connect from see server servername prober"
    " latest balancer last open read write create mkdir rename stat"
    " etcd etcdctl etcdmain etcdserver embed auth mvcc raft rafthttp wal walpb ";

static bool is_filler(struct bytes word)
{
	for (const char *at = filler + 1; *at; at += strcspn(at, " ") + 1)
		if (strcspn(at, " ") == word.n && strncasecmp(at, word.p, word.n) == 0)
			return true;
	return false;
}

static bool is_separator(char c)
{
	return c && strchr(" \"()[]{},;", c);
}

static bool is_letter(char c)
{
	return isalpha((unsigned char)c) || (c & 0x80);
}

/* As in upload_backup or Backup.Upload, but not in a constant or a host name. */
static bool joins_words(struct bytes token, size_t at)
{
	int next = at + 1 < token.n ? (unsigned char)token.p[at + 1] : 0;

	return token.p[at] == '-' || token.p[at] == '\'' || (token.p[at] == '_' && islower(next)) ||
	       (token.p[at] == '.' && isupper(next));
}

static bool is_word(struct bytes token)
{
	while (token.n && strchr(":.!?'", token.p[token.n - 1]))
		token.n--;
	if (token.n < 2 || !is_letter(token.p[0]))
		return false;
	for (size_t i = 0; i < token.n; i++)
		if (!is_letter(token.p[i]) && !joins_words(token, i))
			return false;
	return !is_filler(token);
}

static bool is_matched(const match_list *matches, size_t start, size_t end)
{
	for (size_t i = 0; i < matches->n; i++) {
		const struct match *m = &matches->v[i];
		if (m->start < end && start < m->end &&
		    !(m->skipped_start <= start && end <= m->skipped_end))
			return true;
	}
	return false;
}

static bool is_status_code(struct bytes line, size_t at)
{
	const struct bytes label = BYTES("code = ");

	return at >= label.n && memcmp(line.p + at - label.n, label.p, label.n) == 0;
}

static void put_part(struct buf *out, struct bytes *part)
{
	if (part->n) {
		buf_puts(out, out->n ? " ... " : "");
		buf_put_bytes(out, *part);
	}
	*part = (struct bytes){0};
}

/* text is a part of the line.  Returns the offset of the last word that it appends; 0: none. */
static size_t put_unmatched(struct buf *out, struct bytes line, struct bytes text,
			    const match_list *matches)
{
	size_t end = (size_t)(text.p - line.p) + text.n;
	struct bytes part = {0}; /* from the first to the last word since a match */
	size_t last = 0;

	for (size_t at = (size_t)(text.p - line.p), next; at < end; at = next + 1) {
		for (next = at; next < end && !is_separator(line.p[next]);)
			next++;
		if (is_matched(matches, at, next)) {
			put_part(out, &part);
		} else if (is_word((struct bytes){line.p + at, next - at}) &&
			   !is_status_code(line, at)) {
			last = at;
			part.p = part.n ? part.p : line.p + at;
			part.n = (size_t)(line.p + next - part.p) - (line.p[next - 1] == ':');
		}
	}
	put_part(out, &part);
	return last;
}

bool coverage_put_rest(struct buf *out, struct bytes line, const match_list *matches, size_t best)
{
	size_t first = line.n;

	for (size_t i = 0; i < matches->n; i++) {
		const struct match *m = &matches->v[i];
		size_t start =
		    m->skipped_end ? m->skipped_end : m->start; /* <text> may skip a prefix */
		first = start < first ? start : first;
	}
	struct bytes message = log_line_message(line, first), error = log_line_error(line);
	bool follows = put_unmatched(out, line, message, matches) > best;
	if (error.p < message.p || error.p >= message.p + message.n) {
		size_t last = put_unmatched(out, line, error, matches);
		follows |= last > best || (last && line.p + best >= error.p + error.n);
	}
	return follows;
}

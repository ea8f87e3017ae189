#include "shell/interpreter/nested.h"

#include "shell/interpreter/help/lookup.h"
#include "shell/interpreter/spelling.h"

struct bytes nested_line(struct shell *s, const struct bytes *words, size_t n)
{
	struct buf line = {0};
	struct bytes kept;

	for (size_t i = 0; i < n; i++) {
		if (i)
			buf_putc(&line, ' ');
		spelling_put_word(&line, words[i]);
	}
	kept = command_keep(s, buf_bytes(&line));
	buf_free(&line);
	return kept;
}

static bool is_name_character(char c)
{
	return c == '_' || (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') ||
	       (c >= 'a' && c <= 'z');
}

/* Returns the length of $NAME or ${NAME} at the start of the text; 0 if it is not there. */
static size_t reference_length(struct bytes text, const char *name)
{
	if (text.n < 2 || text.p[0] != '$')
		return 0;
	bool braces = text.p[1] == '{';
	size_t start = braces ? 2 : 1, end = start + strlen(name);

	if (!bytes_starts((struct bytes){text.p + start, text.n - start}, bytes_of(name)))
		return 0;
	if (braces)
		return end < text.n && text.p[end] == '}' ? end + 1 : 0;
	return end < text.n && is_name_character(text.p[end]) ? 0 : end;
}

static void expand(struct buf *out, struct bytes word, const struct nested_variable *v, size_t n)
{
	while (word.n) {
		struct bytes value = {word.p, 1};
		size_t length = 0;

		for (size_t i = 0; i < n && !length; i++)
			if ((length = reference_length(word, v[i].name)))
				value = v[i].value;
		buf_put_bytes(out, value);
		length += !length;
		word = (struct bytes){word.p + length, word.n - length};
	}
}

struct bytes nested_fill(struct shell *s, struct bytes line, const struct nested_variable *v,
			 size_t n)
{
	struct words l = {0};
	struct buf err = {0}, word = {0};
	struct bytes done = line;

	if (words_cut(&l, line, &err)) {
		for (size_t i = 0; i < l.words.n; i++) {
			buf_clear(&word);
			expand(&word, l.words.v[i], v, n);
			l.words.v[i] = command_keep(s, buf_bytes(&word));
		}
		done = nested_line(s, l.words.v, l.words.n);
	}
	buf_free(&word);
	words_free(&l);
	buf_free(&err);
	return done;
}

bool nested_is_sleep(const struct bytes *words, size_t n)
{
	return n == 2 && bytes_is(words[0], "sleep");
}

static bool reject(const struct job *j, struct bytes name, struct buf *err)
{
	buf_clear(err);
	buf_printf(err,
		   "cannot run %.*s here: expected %san etcdctl command that exits, such as put",
		   (int)name.n, name.p, j->after ? "`sleep 5`, or " : "");
	return false;
}

/* Only etcdctl's commands that end by themselves.  Time may pass under a lock, whose job continues
 * after its command. */
static bool may_run(const struct job *j, const struct command_row *row)
{
	if (row->stopped_as == STOPPED_TIME)
		return j->after != NULL;
	return row->group == GROUP_ETCDCTL && !row->runs_alone;
}

static bool read_nested(const struct job *j, struct command_line *l, struct bytes text,
			enum cause_kind cause, struct buf *err)
{
	bool is_valid = command_line_read(l, text, err);

	if (!l->cut.words.n)
		return is_valid && reject(j, BYTES("an empty line"), err);
	struct bytes name = l->cut.words.v[0];

	if (is_valid && l->row->group == GROUP_ETCDCTL) /* `sh` is not meant as `show` */
		name = bytes_of(l->row->name);
	if (is_valid)
		return may_run(j, l->row) || reject(j, name, err);
	if (cause == CAUSE_CANNOT_NEST &&
	    !command_resembles_etcdctl(command_table_registered(), name))
		reject(j, name, err); /* a program of the host */
	return false;
}

bool nested_run(struct shell *s, struct job *j, struct bytes text, enum cause_kind cause)
{
	struct command_line l = {0};
	struct parsed p = {0};
	struct buf err = {0};
	bool ok = read_nested(j, &l, text, cause, &err);

	j->ncalls = j->phase = j->at = 0;
	j->failed = false;
	if (j->after)
		j->text = text; /* after a login this command starts again, not the outer one */
	command_end(j);
	if (ok && s->keeps_results && !j->spelling)
		j->spelling = spelling_of(s, &l);
	if (ok) {
		j->row = l.row;
	} else {
		j->cause.kind = cause;
		command_fail_own(s, j, STATUS_ERROR, "%s", buf_str(&err));
	}
	ok = ok && command_parse(s, j, &l, &p);
	if (ok)
		l.row->run(s, j, &p);
	parsed_free(&p);
	command_line_free(&l);
	buf_free(&err);
	return ok;
}

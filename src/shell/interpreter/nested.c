#include "shell/interpreter/nested.h"

#include "base/text.h"

/* In single quotes, or in double ones if there is such a quote in it. */
static void put_quoted(struct buf *out, struct bytes w)
{
	if (!w.n || !memchr(w.p, '\'', w.n)) {
		buf_putc(out, '\'');
		buf_put_bytes(out, w);
		buf_putc(out, '\'');
	} else {
		text_quote(out, w);
	}
}

struct bytes nested_line(struct shell *s, const struct bytes *words, size_t n)
{
	struct buf line = {0};
	struct bytes kept;

	for (size_t i = 0; i < n; i++) {
		if (i)
			buf_putc(&line, ' ');
		put_quoted(&line, words[i]);
	}
	kept = command_keep(s, buf_bytes(&line));
	buf_free(&line);
	return kept;
}

struct bytes nested_fill(struct shell *s, struct bytes line, const struct nested_variable *v,
			 size_t n)
{
	struct words l = {0};
	struct buf err = {0};
	struct bytes done = line;

	if (words_cut(&l, line, &err)) {
		for (size_t i = 0; i < l.words.n; i++)
			for (size_t k = 0; k < n; k++)
				if (bytes_is(l.words.v[i], v[k].name)) {
					l.words.v[i] = v[k].value;
					break;
				}
		done = nested_line(s, l.words.v, l.words.n);
	}
	words_free(&l);
	buf_free(&err);
	return done;
}

/* Only etcdctl's commands that end by themselves. */
static bool may_run(const struct command_row *row, struct buf *err)
{
	if (row && row->group == GROUP_ETCDCTL && !row->runs_alone)
		return true;
	buf_printf(err, "cannot run %s here: expected an etcdctl command that exits, such as put",
		   row ? row->name : "an empty line");
	return false;
}

bool nested_run(struct shell *s, struct job *j, struct bytes text)
{
	struct command_line l = {0};
	struct parsed p = {0};
	struct buf err = {0};
	bool ok = command_line_read(&l, text, &err) && may_run(l.row, &err);

	j->ncalls = j->phase = j->at = 0;
	j->failed = false;
	if (j->after)
		j->text = text; /* after a login this command starts again, not the outer one */
	command_end(j);
	if (ok)
		j->row = l.row;
	else
		command_fail_own(s, j, STATUS_ERROR, "%s", buf_str(&err));
	ok = ok && command_parse(s, j, &l, &p);
	if (ok)
		l.row->run(s, j, &p);
	parsed_free(&p);
	command_line_free(&l);
	buf_free(&err);
	return ok;
}

/* COMMAND > FILE: the output goes to a new file that only its owner can read. */
#include "base/os/new_file.h"
#include "modes/open/commands/query.h"
#include "shell/interpreter/syntax/words.h"

/* Splits the line at a final, unquoted " > NAME". */
static bool split_redirection(struct bytes *line, struct buf *path)
{
	const char *sign = bytes_last(*line, '>');
	struct words command = {0}, target = {0};
	scoped(buf) ignored = {0};

	if (!sign || sign == line->p || sign[-1] != ' ' || line->p[0] == '#')
		return false;
	struct bytes before = {line->p, (size_t)(sign - line->p) - 1},
		     after = {sign + 1, line->n - before.n - 2};
	bool found = !bytes_find(before, BYTES(" #")) && words_cut(&command, before, &ignored) &&
		     words_cut(&target, after, &ignored) && target.words.n == 1 && !target.npipes &&
		     !bytes_starts(target.words.v[0], BYTES("/dev/")) &&
		     !bytes_starts(after, BYTES("&"));
	if (found) {
		buf_put_bytes(path, target.words.v[0]);
		*line = before;
	}
	words_free(&command);
	words_free(&target);
	return found;
}

static bool collect(void *content, struct bytes text)
{
	buf_put_bytes(content, text);
	return true;
}

enum inspect_result inspector_run(struct inspector *in, struct bytes line,
				  struct inspector_output output, struct buf *message)
{
	struct buf path = {0}, content = {0};

	if (!split_redirection(&line, &path))
		return query_run_line(in, line, output, message);
	if (strchr(buf_str(&path), '$'))
		buf_puts(message, "a variable cannot name the file after >: write its name");
	if (strchr(buf_str(&path), '$') || !inspector_may_write(in, buf_str(&path), message)) {
		buf_free(&path);
		return INSPECT_REFUSED;
	}
	enum inspect_result result =
	    query_run_line(in, line, (struct inspector_output){collect, &content}, message);
	if (in->shell->exit_status != STATUS_OK) {
		buf_put_bytes(message, buf_bytes(&content));
		result = INSPECT_REFUSED;
	} else if (result == INSPECT_OK &&
		   !new_file(buf_str(&path), buf_bytes(&content), message)) {
		result = INSPECT_REFUSED;
	}
	buf_free(&path);
	buf_free(&content);
	return result;
}

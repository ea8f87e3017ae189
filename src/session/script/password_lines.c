#include "session/script/password_lines.h"

#include "base/blanks.h"
#include "base/split.h"
#include "session/script/line_kind.h"
#include "shell/paste/paste.h"

static struct bytes prompt_of(struct bytes line)
{
	return without_outer_blanks((struct bytes){line.p, pasted_prompt(line)});
}

/* `save` writes neither a prompt nor etcdctl, so its passwords may be any text. */
static bool is_from_shell(struct bytes text)
{
	return pasted_prompt(text) || pasted_calls_etcdctl(text);
}

bool password_ends_before(const struct extent *e, struct bytes text, struct bytes line)
{
	if (e->block < BLOCK_PASSWORD || !is_from_shell(text))
		return false;
	size_t prompt = pasted_prompt(line);
	struct bytes command = {line.p + prompt, line.n - prompt};

	return bytes_eq(prompt_of(text), prompt_of(line)) && pasted_calls_etcdctl(command);
}

bool password_is_missing(struct bytes text)
{
	struct extent e = {0};

	if (!is_from_shell(text))
		return false;
	bool wants_more = extent_wants_more(&e, text);

	return wants_more && e.block >= BLOCK_PASSWORD;
}

void password_pad(struct buf *text)
{
	while (password_is_missing(buf_bytes(text)))
		buf_putc(text, '\n');
}

/* Returns the lines of the password, which are empty if the command reads none. */
static struct bytes lines_of(struct bytes text)
{
	struct extent e = {0};

	if (!bytes_last(text, '\n'))
		return BYTES("");
	extent_wants_more(&e, text);
	if (e.block < BLOCK_PASSWORD)
		return BYTES("");
	return bytes_from(text, e.head);
}

struct password_doubts password_doubts_of(struct bytes text)
{
	struct password_doubts doubts = {0};
	struct bytes rest = lines_of(text);
	bool follows_prompt = false;

	for (struct bytes line; bytes_split(&rest, '\n', &line);) {
		struct bytes words = without_leading_blanks(line);

		if (scope_is_shell_command(line))
			doubts.commands++;
		if (follows_prompt && bytes_starts(words, BYTES("Type password of ")))
			doubts.are_prompts = true;
		follows_prompt = bytes_starts(words, BYTES("Password of "));
	}
	return doubts;
}

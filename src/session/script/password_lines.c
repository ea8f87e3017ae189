#include "session/script/password_lines.h"

#include "base/blanks.h"
#include "base/split.h"
#include "session/script/line_kind.h"
#include "shell/paste/paste.h"

static struct bytes prompt_of(struct bytes line)
{
	return without_outer_blanks((struct bytes){line.p, pasted_prompt(line)});
}

bool password_ends_before(const struct extent *e, struct bytes text, struct bytes line)
{
	if (e->block < BLOCK_PASSWORD || !pasted_prompt(text))
		return false;
	size_t prompt = pasted_prompt(line);
	struct bytes command = {line.p + prompt, line.n - prompt};

	return bytes_eq(prompt_of(text), prompt_of(line)) && pasted_calls_etcdctl(command);
}

bool password_is_missing(struct bytes text)
{
	struct extent e = {0};

	if (!pasted_prompt(text))
		return false;
	bool wants_more = extent_wants_more(&e, text);

	return wants_more && e.block >= BLOCK_PASSWORD;
}

void password_pad(struct buf *text)
{
	while (password_is_missing(buf_bytes(text)))
		buf_putc(text, '\n');
}

bool password_is_shell_command(struct bytes text)
{
	struct extent e = {0};

	if (!bytes_last(text, '\n'))
		return false;
	extent_wants_more(&e, text);
	if (e.block < BLOCK_PASSWORD)
		return false;
	struct bytes rest = {text.p + e.head, text.n - e.head};

	for (struct bytes line; bytes_split(&rest, '\n', &line);)
		if (scope_is_shell_command(line))
			return true;
	return false;
}

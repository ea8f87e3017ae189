#include "session/script/extent.h"

#include "base/split.h"
#include "shell/interpreter/syntax/block.h"
#include "shell/interpreter/syntax/command_line.h"
#include "shell/paste/paste.h"

static struct bytes last_line(struct bytes text)
{
	const char *newline = bytes_last(text, '\n');

	return newline ? bytes_from(text, (size_t)(newline - text.p) + 1) : text;
}

/* --- the head */

static void end_head(struct extent *e, struct bytes text)
{
	struct bytes head = {text.p, e->head};

	e->stage = EXTENT_BLOCK;
	e->seen = head.n;
	if (block_may_open(head))
		e->block = pasted_is_plain(head) ? shell_opens_block(head) : pasted_block(head);
}

static void read_joined_lines(struct extent *e, struct bytes text)
{
	struct bytes rest = bytes_from(text, e->seen), line;

	do {
		if (!bytes_split(&rest, '\n', &line))
			return;
		e->seen += line.n + 1;
	} while (shell_continues(line));
	e->head = e->seen - 1;
	e->is_plain = pasted_is_plain((struct bytes){text.p, e->head});
	if (e->is_plain)
		end_head(e, text);
	else
		e->stage = EXTENT_SHELL;
}

static void read_shell_lines(struct extent *e, struct bytes text)
{
	bool open;
	size_t length = pasted_line_resume(&e->scan, text, &open);

	e->only_continued =
	    open && shell_continues(text) && pasted_scan_state(&e->scan).only_continued;
	if (open && e->head == text.n)
		e->first_line = open_line_judge(text);
	else if (e->first_line == OPEN_LINE_LOOP && line_begins_loop_body(last_line(text)))
		e->first_line = OPEN_LINE_DOUBTFUL;
	if (open && e->first_line != OPEN_LINE_PROSE)
		return;
	if (length > e->head)
		e->head = length;
	end_head(e, text);
}

/* --- the block */

/* Returns true at the blank line that ends a transaction with etcdctl's headings. */
static bool read_txn_lines(struct extent *e, struct bytes text)
{
	while (e->seen < text.n) {
		struct bytes rest = bytes_from(text, e->seen + 1), line = rest;
		bytes_split(&rest, '\n', &line);
		e->seen += line.n + 1;
		int part = pasted_heading(&line);
		if (part >= 0) {
			e->in_last_part = part == PASTED_TXN_PARTS - 1;
			e->blank_lines = (size_t)part; /* a page may have more before it */
		} else if (pasted_is_blank(line)) {
			e->blank_lines++;
			if (e->in_last_part)
				return true;
		}
	}
	return false;
}

bool extent_wants_more(struct extent *e, struct bytes text)
{
	if (e->stage == EXTENT_JOINED)
		read_joined_lines(e, text);
	if (e->stage == EXTENT_SHELL)
		read_shell_lines(e, text);
	if (e->stage != EXTENT_BLOCK)
		return e->stage != EXTENT_UNDECIDED;
	if (e->block == BLOCK_NONE || (e->block == BLOCK_TXN && read_txn_lines(e, text)))
		return false;
	return shell_block_goes_on(e->block, bytes_from(text, e->head));
}

static bool names_manifest(struct bytes line)
{
	return (bytes_starts(line, BYTES("kubectl ")) ||
		bytes_starts(line, BYTES("kube encryption "))) &&
	       (bytes_find(line, BYTES(" -f")) || bytes_find(line, BYTES(" --filename"))) &&
	       !extent_wants_more(&(struct extent){0}, line);
}

static bool starts_manifest(struct bytes line)
{
	static const char *const starts[] = {"apiVersion:", "kind:", "metadata:", "---", "{"};

	for (size_t i = 0; i < sizeof starts / sizeof *starts; i++)
		if (bytes_starts(line, bytes_of(starts[i])))
			return true;
	return bytes_is(line, "end");
}

struct extent extent_begin(struct bytes line, struct bytes following)
{
	struct bytes next;

	if (!names_manifest(line))
		return (struct extent){0};
	do {
		if (!bytes_split(&following, '\n', &next))
			return (struct extent){.stage = EXTENT_UNDECIDED};
	} while (!next.n || next.p[0] == '#');
	if (!starts_manifest(next))
		return (struct extent){0};
	return (struct extent){.stage = EXTENT_BLOCK, .block = BLOCK_MANIFEST, .head = line.n};
}

bool extent_proves_prose(const struct extent *e, struct bytes next)
{
	if (e->stage != EXTENT_SHELL)
		return false;
	if (e->first_line == OPEN_LINE_LOOP)
		return !line_begins_loop_body(next);
	return e->first_line == OPEN_LINE_DOUBTFUL && pasted_prompt(next);
}

bool extent_may_end(const struct extent *e)
{
	return e->in_last_part;
}

const char *extent_error(const struct extent *e)
{
	switch (e->block) {
	case BLOCK_NONE:
		return "the command is not finished: expected its continuation on the next line";
	case BLOCK_PASSWORD:
		return "the command is not finished: expected the password on the next line";
	case BLOCK_PASSWORD_TWICE:
		return "the command is not finished: expected the password on each of the next two "
		       "lines";
	default:
		return "the command is not finished: expected a line `end` after the block";
	}
}

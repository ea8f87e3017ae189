#include "modes/repl/undone.h"

#include <stdio.h>

#include "base/split.h"
#include "commands/simulator/rows.h"
#include "session/interactive/write/passwords.h"

enum { NAMED_MAX = 10 };

static struct departure departure_of(const struct player *p)
{
	struct departure here = {.at = player_at(p), .inputs_begun = player_inputs_begun(p)};

	snprintf(here.branch, sizeof here.branch, "%s", player_branch_name(p));
	return here;
}

static bool has_gone_back(const struct player *p, const struct departure *before)
{
	bool is_earlier = position_cmp(player_at(p), before->at) < 0;

	return is_earlier && before->inputs_begun <= player_end(p).input &&
	       strcmp(player_branch_name(p), before->branch) == 0;
}

static void put_input(struct buf *out, const struct player *p, size_t i, const char *verb)
{
	struct player_input input = player_input_at(p, i);
	struct bytes rest = bytes_of(input.text), first_line = {0};

	bytes_split(&rest, '\n', &first_line);
	if (out->n)
		buf_putc(out, '\n');
	buf_printf(out, "%s: ", i < player_inputs_begun(p) ? "Stepped back into" : verb);
	if (input.row == &cmd_grpc || command_has_password(bytes_of(input.text)))
		buf_puts(out, input.row ? input.row->name : "a command");
	else
		buf_put_bytes(out, first_line);
}

static void put_undone(struct buf *out, const struct player *p, const struct departure *before,
		       const char *verb)
{
	size_t count = 0;

	for (size_t i = before->inputs_begun; i > player_at(p).input; i--)
		if (player_input_at(p, i - 1).text && ++count <= NAMED_MAX)
			put_input(out, p, i - 1, verb);
	if (count > NAMED_MAX)
		buf_printf(out, "\n%s: %zu more.", verb, count - NAMED_MAX);
}

static void log_command(void *arg, bool is_undo)
{
	struct undone_log *log = arg;
	const struct player *p = session_player(log->session);

	if (session_loads(log->session) == log->loads && has_gone_back(p, &log->before)) {
		put_undone(&log->lines, p, &log->before, is_undo ? "Undone" : "Stepped back");
		log->ends_back = true;
	} else if (position_cmp(player_at(p), log->before.at) != 0) {
		log->ends_back = false;
	}
	log->loads = session_loads(log->session);
	log->before = departure_of(p);
}

void undone_log_begin(struct undone_log *log, struct session *s)
{
	*log = (struct undone_log){
	    .session = s, .loads = session_loads(s), .before = departure_of(session_player(s))};
	session_after_command(s, log_command, log);
}

void undone_log_end(struct undone_log *log, struct buf *out)
{
	if (!log->session)
		return;
	session_after_command(log->session, NULL, NULL);
	if (out->n && log->lines.n)
		buf_putc(out, '\n');
	buf_put_bytes(out, buf_bytes(&log->lines));
	buf_free(&log->lines);
}

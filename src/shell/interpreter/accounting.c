#include "shell/interpreter/accounting.h"

#include "shell/interpreter/command.h"

void accounting_begin(struct shell *s, const struct job *j, struct account_mark before)
{
	struct command_start start = {.number = j->command, .row = j->row, .watcher = j->watcher};

	if (row_asks_api_server(j->row))
		start.program = j->client ? j->client : j->row->name;
	account_begin(&s->account, s->w, start, before);
}

void accounting_update(struct shell *s)
{
	struct command_account *own = &s->account.command;

	account_read(&s->account, s->w);
	if (s->commands != own->start.number)
		return;
	if (s->started_watch)
		own->start.watcher = s->started_watch;
	if (s->exit_status && !own->error.text.n && s->last_error_command == own->start.number) {
		own->error = shell_last_error(s);
		own->error.text.p =
		    heap_dup_bytes(s->w->heap, own->error.text.p, own->error.text.n);
	}
}

void accounting_note_error(struct shell *s, const struct job *j, struct bytes text, uint64_t call)
{
	if (text.p != s->last_error.p) {
		buf_clear(&s->last_error);
		buf_put_bytes(&s->last_error, text);
	}
	s->last_error_row = j ? j->row : NULL;
	s->last_error_command = s->commands;
	s->last_error_call = call;
	s->last_error_lease = j ? j->lost_lease : 0;
	if (j && j->turn && j->number && j->lost_lease) {
		s->account.command.lost_session = j->lost_lease;
		s->account.command.lost_session_of = j->number;
	}
}

struct command_error shell_last_error(const struct shell *s)
{
	return (struct command_error){.text = buf_bytes(&s->last_error),
				      .row = s->last_error_row,
				      .command = s->last_error_command,
				      .call = s->last_error_call,
				      .session_lease = s->last_error_lease};
}

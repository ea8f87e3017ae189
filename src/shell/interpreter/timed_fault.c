#include "shell/interpreter/timed_fault.h"

#include "base/text.h"
#include "shell/interpreter/accounting.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/rules.h"
#include "shell/interpreter/spelling.h"

void timed_fault_strike(struct shell *s, struct job *j)
{
	scoped(command_line) l = {0};
	scoped(parsed) p = {.etcd_version = s->w->cfg.etcd_version};
	scoped(buf) err = {0};

	/* The rehearsal has read the same text. */
	check_that(command_line_read(&l, j->kept, &err));
	check_that(parse_flags(&p, l.row, l.args, l.nargs, &err));
	const char *fault = accounting_keep_fault(s, &l);

	if (j->spelling)
		j->spelling = spelling_of(s, &l);
	j->text = j->kept;
	command_end(j);
	l.row->run(s, j, &p);
	active_faults_update(&s->account.faults, s->w, fault);
	if (!j->failed)
		account_add_result(&s->account, s->w,
				   (struct client_result){.kind = CLIENT_STRUCK,
							  .number = j->number,
							  .command = j->command,
							  .row = j->row,
							  .fault = fault ? fault : j->kept.p});
	rules_look(s);
	if (s->hooks.struck)
		s->hooks.struck(s->hooks.notes_arg, j, buf_bytes(command_out(s)));
}

const struct job *timed_fault_next(const struct shell *s)
{
	struct agenda_item next = agenda_first(&s->sleepers.timed_faults);

	return next.at == INT64_MAX ? NULL : shell_job(s, next.id);
}

void timed_fault_put_command(struct buf *out, const struct job *j)
{
	buf_putc(out, '`');
	text_safe(out, j->kept, false);
	buf_putc(out, '`');
}

void timed_faults_put_unstruck(struct buf *out, const struct shell *s)
{
	for (size_t i = 0; i < s->bg.n; i++) {
		const struct job *j = s->bg.v[i];

		if (!job_is_timed_fault(j))
			continue;
		buf_puts(out, "warning: ");
		timed_fault_put_command(out, j);
		buf_puts(out, " never took effect: it was due at ");
		time_put_clock(out, j->until_ms);
		buf_puts(out, ", and the virtual clock stopped at ");
		time_put_clock(out, s->w->now_ms);
		buf_putc(out, '\n');
	}
}

#include "session/player/facts.h"

#include <stdio.h>

#include "base/split.h"
#include "commands/etcdctl/rows.h"
#include "commands/etcdctl/txn_parse.h"
#include "commands/simulator/rows.h"
#include "etcd/api/version.h"
#include "shell/interpreter/syntax/command_line.h"

static void keep(char *field, size_t size, struct bytes text)
{
	snprintf(field, size, "%.*s", (int)(text.n < size ? text.n : size), text.n ? text.p : "");
}

static bool has_flag(const struct parsed *p, const char *name)
{
	for (size_t i = 0; i < p->row->nflags && i < OWN_FLAGS_MAX; i++)
		if (strcmp(p->row->flags[i].name, name) == 0)
			return p->own[i].set;
	return false;
}

static void read_flags(struct command_facts *f, const struct command_row *row,
		       const struct bytes *words, size_t n)
{
	scoped(parsed) p = {.etcd_version = ETCD_NEWEST};
	scoped(buf) err = {0};

	if (parse_flags(&p, row, words, n, &err)) {
		if (p.args.n && !f->argument[0])
			keep(f->argument, sizeof f->argument, p.args.v[0]);
		f->writes = f->writes || row == &cmd_put || row == &cmd_del;
		f->uses_lease = f->uses_lease || has_flag(&p, "lease");
		f->reads_past = f->reads_past || has_flag(&p, "rev");
		f->starts_events_store = has_flag(&p, "etcd-servers-overrides");
	}
}

/* Reads a clause of a transaction, if it is a put or a delete. */
static void read_operation(struct command_facts *f, struct bytes clause)
{
	scoped(txn_words) w = {0};

	if (txn_cut_words(&w, clause) && w.words.n > 1 &&
	    (bytes_is(w.words.v[0], "put") || bytes_is(w.words.v[0], "del")))
		read_flags(f, bytes_is(w.words.v[0], "put") ? &cmd_put : &cmd_del, w.words.v + 1,
			   w.words.n - 1);
}

static void read_arguments(struct command_facts *f, const struct command_line *l)
{
	struct bytes rest = l->block, line;

	if (l->row == &cmd_txn) {
		for (size_t i = 0; i < l->nargs; i++)
			read_operation(f, l->args[i]);
		while (rest.n && bytes_split(&rest, '\n', &line))
			read_operation(f, line);
	} else if (l->row == &cmd_set && l->nargs == 2) {
		keep(f->setting, sizeof f->setting, l->args[0]);
		keep(f->argument, sizeof f->argument, l->args[1]);
	} else if (l->row->setting && l->nargs == 1) {
		keep(f->setting, sizeof f->setting, bytes_of(l->row->setting));
		keep(f->argument, sizeof f->argument, l->args[0]);
	} else if (!l->row->is_program) {
		read_flags(f, l->row, l->args, l->nargs);
	}
	for (size_t i = 0; i < l->nargs && l->row->group == GROUP_FAULTS; i++)
		f->names_member = f->names_member || word_names_member(l->args[i]);
}

struct command_facts command_facts_of(struct bytes text)
{
	struct command_facts f = {0};
	scoped(command_line) l = {0};
	scoped(buf) err = {0};

	if ((command_line_read(&l, text, &err) || command_line_peek(&l, text)) && l.row) {
		f.row = l.row;
		keep(f.client, sizeof f.client, l.client);
		read_arguments(&f, &l);
	}
	return f;
}

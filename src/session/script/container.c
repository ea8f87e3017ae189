#include "session/script/container.h"

#include "commands/etcdctl/rows.h"
#include "etcd/api/version.h"
#include "shell/interpreter/syntax/parse.h"

enum endpoints {
	ENDPOINTS_INDEPENDENT, /* they are the same in every container, or none is needed */
	ENDPOINTS_DEFAULT_PORT,
	ENDPOINTS_MISSING
};

static bool contacts_cluster(const struct command_row *row)
{
	return row && row->group == GROUP_ETCDCTL && !row->removed && row != &cmd_version &&
	       row != &cmd_etcdutl;
}

static bool has_cluster_flag(const struct parsed *p)
{
	for (size_t i = 0; i < p->row->nflags; i++)
		if (strcmp(p->row->flags[i].name, "cluster") == 0)
			return flag_bool(p, i);
	return false;
}

static bool is_one_on_default_port(struct bytes list)
{
	const struct bytes port = BYTES(":2379");

	return !bytes_find(list, BYTES(",")) && list.n > port.n &&
	       bytes_eq((struct bytes){list.p + list.n - port.n, port.n}, port);
}

/* A command with an invalid flag reports that itself, and contacts no member. */
static enum endpoints endpoints_of(const struct command_line *l, unsigned etcd_version)
{
	scoped(parsed) p = {.etcd_version = etcd_version};
	scoped(buf) ignored = {0};
	const struct flag_value *given = &p.global[GLOBAL_ENDPOINTS];
	enum endpoints result = ENDPOINTS_INDEPENDENT;

	if (contacts_cluster(l->row) && parse_flags(&p, l->row, l->args, l->nargs, &ignored) &&
	    !p.help && !has_cluster_flag(&p)) {
		if (!given->set)
			result = ENDPOINTS_MISSING;
		else if (is_one_on_default_port(given->text))
			result = ENDPOINTS_DEFAULT_PORT;
	}
	return result;
}

bool container_chooses_member(const struct command_line *l)
{
	return endpoints_of(l, ETCD_NEWEST) != ENDPOINTS_INDEPENDENT;
}

static bool acts_on_one_member(const struct command_row *row)
{
	return row == &cmd_endpoint_status || row == &cmd_endpoint_hashkv || row == &cmd_defrag;
}

/* A member that has exited by itself counts too.  One that was only added, and has yet to start, does not. */
static bool has_fault_in_force(const struct active_faults *faults)
{
	for (size_t i = 0; i < faults->n; i++) {
		const struct active_fault *f = &faults->v[i];

		if ((f->command || f->kind == ACTIVE_CRASH) && !f->is_obsolete && !f->is_repaired)
			return true;
	}
	return false;
}

bool container_check(const struct command_line *l, const struct shell *sh, struct buf *err)
{
	enum endpoints endpoints = endpoints_of(l, sh->w->cfg.etcd_version);
	bool has_fault = has_fault_in_force(&sh->account.faults);

	if (sh->w->nmembers <= 1 || endpoints == ENDPOINTS_INDEPENDENT)
		return true;
	if (!has_fault && (endpoints != ENDPOINTS_MISSING || !acts_on_one_member(l->row)))
		return true;
	buf_puts(err, "a container or host does not choose a member, and ");
	if (has_fault)
		buf_puts(err, "a fault is in force");
	else
		buf_printf(err, "%s acts on one", l->row->name);
	buf_puts(err, ": use --endpoints=MEMBER; the members are called S1, S2 and so on");
	return false;
}

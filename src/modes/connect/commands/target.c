#include "modes/connect/commands/target.h"

#include "base/split.h"
#include "commands/etcdctl/rows.h"
#include "commands/history/selection.h"
#include "etcd/api/version.h"
#include "modes/connect/client/cluster.h"
#include "shell/interpreter/syntax/parse.h"

static bool may_be_dialed(const struct connect_options *o, struct bytes name)
{
	struct bytes rest = bytes_of(o->endpoints), given;
	struct url url;

	if (o->discover || !url_parse(&url, name, false))
		return true;
	while (bytes_split(&rest, ',', &given))
		if (url_matches(&url, given))
			return true;
	return false;
}

static bool is_dialed(const struct remote *r, struct bytes name)
{
	unsigned member = remote_member_named(r, name);

	return member && r->members[member - 1].channel;
}

static bool check_flags(const struct parsed *p, const struct connect_options *o,
			const struct remote *r, struct buf *err)
{
	struct bytes rest = p->global[GLOBAL_ENDPOINTS].text, name;
	bool discovers = p->global[GLOBAL_DISCOVERY_SRV].set;

	if (discovers || (p->row == &cmd_defrag && flag_named(p, "data-dir").set)) {
		access_put_refusal(err, discovers ? "--discovery-srv" : "--data-dir", ACCESS_NEVER);
		return false;
	}
	while (rest.n && bytes_split(&rest, ',', &name)) {
		if (r ? is_dialed(r, name) : may_be_dialed(o, name))
			continue;
		buf_printf(err,
			   "\"%.*s\" is not among the endpoints that etcdscope was started with",
			   (int)name.n, name.p);
		return false;
	}
	return true;
}

bool target_check(const struct command_line *l, const struct connect_options *o,
		  const struct remote *r, struct buf *err)
{
	scoped(buf) ignored = {0}; /* the command reports invalid flags when it runs */
	bool ok = true;

	if (l->row->group != GROUP_ETCDCTL)
		return true;
	for (unsigned version = ETCD_OLDEST; ok && version <= ETCD_NEWEST; version++) {
		scoped(parsed) p = {.etcd_version = version};
		ok = !parse_flags(&p, l->row, l->args, l->nargs, &ignored) ||
		     check_flags(&p, o, r, err);
	}
	return ok;
}

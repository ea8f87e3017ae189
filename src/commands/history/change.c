#include "commands/history/change.h"

#include <inttypes.h>

#include "base/text.h"
#include "datadir/member/entry_text.h"
#include "kube/object/object.h"
#include "shell/output/report.h"
#include "base/diff.h"
#include "etcd/api/version.h"

#define GONE "<compacted meanwhile>"

void change_put_revision(struct buf *out, const struct change_head *head)
{
	buf_printf(out, "%s%" PRId64, head->estimated ? "~" : "", head->rev.main);
}

void change_put_origin(struct buf *out, const char *lead, const struct change_head *head)
{
	if (head->wal_entry)
		buf_printf(out, "%sWAL entry %" PRIu64 "%s", lead, head->wal_entry,
			   head->assumed ? ", which may have failed" : "");
}

/* Returns the lease. */
static int64_t put_short_value(struct buf *out, const struct store *s, const struct change *c)
{
	struct key_value kv;

	if (!s->ops->fetch(s, c, &kv)) {
		buf_puts(out, GONE);
		return 0;
	}
	value_put_short(out, kv.value);
	return kv.lease;
}

void change_put_short_value(struct buf *out, const struct store *s, const struct change *c)
{
	put_short_value(out, s, c);
}

void change_put_old_value(struct buf *out, const struct store *s, const struct change *c)
{
	struct change_head head = s->ops->head(s, c);

	buf_puts(out, "  # was ");
	put_short_value(out, s, c);
	buf_puts(out, " at ");
	change_put_revision(out, &head);
	change_put_origin(out, " in ", &head);
}

void change_put_command(struct buf *out, const struct store *s, const struct change *c)
{
	struct change_head head = s->ops->head(s, c);

	buf_puts(out, head.deleted ? "del " : "put ");
	word_put_readable(out, head.key);
	if (head.deleted)
		return;
	buf_putc(out, ' ');
	int64_t lease = put_short_value(out, s, c);
	if (lease)
		buf_printf(out, " --lease=%" PRIx64, (uint64_t)lease);
}

void change_put_value(struct buf *out, const struct store *s, const struct change *c)
{
	scoped(buf) text = {0};
	struct key_value kv;

	if (!store_read(s, c, &kv))
		buf_puts(&text, GONE);
	else if (!object_put_value(&text, kv.value, s->ops->head(s, c).estimated ? 0 : kv.rev.main))
		buf_put_bytes(&text, kv.value);
	if (!text.n || text.p[text.n - 1] != '\n')
		buf_putc(&text, '\n');
	text_safe(out, buf_bytes(&text), true);
}

void change_put_patch(struct buf *out, const struct store *old_store, const struct change *old,
		      const struct store *new_store, const struct change *new)
{
	scoped(buf) before = {0}, after = {0}, patch = {0};
	struct diff d;

	if (old && !old_store->ops->head(old_store, old).deleted)
		change_put_value(&before, old_store, old);
	if (new && !new_store->ops->head(new_store, new).deleted)
		change_put_value(&after, new_store, new);
	diff_init(&d, "", &patch);
	diff_replace(&d, buf_bytes(&before), buf_bytes(&after));
	diff_end(&d);
	const char *hunks = strstr(buf_str(&patch), "@@"); /* behind the names of files */
	buf_puts(out, hunks ? hunks : "");
}

/* ---- JSON ---- */

void change_report_date(struct buf *out, const struct dates *dates, int64_t revision)
{
	static const char *const kinds[] = {[DATE_EXACT] = "exact",
					    [DATE_ESTIMATED] = "estimated",
					    [DATE_BEFORE] = "before",
					    [DATE_AFTER] = "after"};
	struct date date = dates_of(dates, revision);
	scoped(buf) time = {0};

	if (date.kind == DATE_NONE)
		return;
	date_put_time(&time, date.us);
	report_text(out, "time", buf_str(&time));
	report_text(out, "time_is", kinds[date.kind]);
}

void change_report_origin(struct buf *out, const struct change_head *head)
{
	if (!head->wal_entry)
		return;
	report_uint(out, "wal_entry", head->wal_entry);
	report_bool(out, "revision_is_estimated", head->estimated);
	report_bool(out, "may_have_failed", head->assumed);
}

static void report_value(struct buf *out, const struct key_value *kv)
{
	scoped(buf) kind = {0};

	if (object_put_kind(&kind, kv->value))
		report_bytes(out, "kind", buf_bytes(&kind));
	if (kv->version) {
		report_int(out, "create_revision", kv->create);
		report_int(out, "version", kv->version);
	}
	if (kv->lease)
		report_id(out, "lease", (uint64_t)kv->lease);
	report_bytes(out, "value", kv->value);
}

void change_report(struct buf *out, const char *name, const struct store *s, const struct change *c)
{
	struct key_value kv;

	if (!c) {
		report_text(out, name, NULL);
		return;
	}
	struct change_head head = s->ops->head(s, c);
	report_open(out, name, '{');
	report_int(out, "revision", head.rev.main);
	report_int(out, "sub", head.rev.sub);
	change_report_date(out, s->dates, head.rev.main);
	change_report_origin(out, &head);
	report_text(out, "type", head.deleted ? "DELETE" : "PUT");
	report_bytes(out, "key", head.key);
	if (!head.deleted && s->ops->fetch(s, c, &kv))
		report_value(out, &kv);
	buf_putc(out, '}');
}

/* ---- scripts ----
 *
 * Arguments of a program cannot hold every byte, but the lines of `etcdctl txn` can: they take Go's
 * quoted strings.  These are ASCII without a newline, and stand in a quoted here-document, so the
 * shell interprets no byte of a key or value.
 */

void change_begin_script(struct buf *out, const struct store *s, const char *purpose)
{
	buf_printf(out,
		   "#!/bin/sh\n"
		   "# %s\n"
		   "# Arguments go to etcdctl: sh SCRIPT --endpoints=... --cacert=...\n"
		   "set -e\n"
		   "unset ETCDCTL_WRITE_OUT ETCDCTL_HEX # etcdctl rejects them beside its flags\n",
		   purpose);
	if (!etcd_has(etcd_nearest_version(s->etcd_version), ETCDCTL_API_VARIABLE_UNKNOWN))
		buf_puts(out, "export ETCDCTL_API=3\n");
	if (s->damaged)
		buf_puts(
		    out,
		    "echo 'Made from a DAMAGED file: values may be old, wrong or missing.' >&2\n");
}

/* Only a timeout stops the script: `get` may reject an option, or a user, that `txn` accepts. */
void change_put_connection_test(struct buf *out)
{
	buf_puts(out,
		 "\n"
		 "# etcdctl txn has no timeout, so first test that the cluster responds.\n"
		 "error=$(etcdctl \"$@\" get health 2>&1 >/dev/null </dev/null) || case $error in\n"
		 "*'deadline exceeded'*)\n"
		 "\tprintf '%s\\n' \"$error\" >&2\n"
		 "\techo 'Nothing was written: check --endpoints, --cacert, --cert and --key,' \\\n"
		 "\t\t'and that the cluster has a quorum.' >&2\n"
		 "\texit 1\n"
		 "esac\n");
}

void change_put_lease_comment(struct buf *out, const struct key_value *kv)
{
	if (kv->lease)
		buf_printf(out,
			   "# It had lease %" PRIx64 ". It gets none, so it will not expire.\n",
			   (uint64_t)kv->lease);
}

void change_put_request(struct buf *out, const struct key_value *kv, bool ignore_lease)
{
	buf_printf(out, "%s %s-- ", kv->deleted ? "del" : "put",
		   ignore_lease ? "--ignore-lease " : "");
	text_quote(out, kv->key);
	if (!kv->deleted) {
		buf_putc(out, ' ');
		text_quote(out, kv->value);
	}
	buf_putc(out, '\n');
}

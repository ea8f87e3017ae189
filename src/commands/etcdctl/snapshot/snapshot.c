/* snapshot save and snapshot status (etcd: etcdctl/ctlv3/command/snapshot_command.go).  Files are
 * those of the world's own disk. */
#include "commands/etcdctl/snapshot/snapshot.h"

#include <inttypes.h>

#include "base/go/quote.h"
#include "etcd/api/version.h"
#include "shell/interpreter/login.h"
#include "sim/cluster/files.h"
#include "base/go/number.h"

void snapshot_deprecated(struct shell *s, const struct parsed *p)
{
	if (p->row->removed && etcd_has(s->w->cfg.etcd_version, ETCDCTL_OFFLINE_DEPRECATED))
		command_warn(s, "Deprecated: Use `etcdutl %s` instead.\n\n", p->row->name);
}

/* ---- save ---- */

enum { SAVE_TO_HOST, SAVE_FLAGS };

static const struct flag_row save_flags[SAVE_FLAGS] = {
    [SAVE_TO_HOST] =
	{.name = "to-host",
	 .type = FLAG_BOOL,
	 .since = FLAG_OURS,
	 .help = "also write a real file, which a real etcd can restore (not an etcdctl flag)"},
};

static void saved(struct shell *s, struct job *j)
{
	const struct response *r = j->results[0];

	if (r->error == ERR_LEARNER_RPC) { /* 3.4's client opens the stream again, for ever */
		j->wait = WAIT_SIGNAL;
		return;
	}
	if (command_failed(s, j, r, STATUS_INTERRUPTED))
		return;
	unsigned member = world_call(s->w, j->calls[0])->at;

	sim_write_file(s->w, j->kept, r->snapshot.image,
		       member ? world_member(s->w, member)->cluster : s->w->cluster);
	buf_printf(command_out(s), "Snapshot saved at %.*s\n", (int)j->kept.n, j->kept.p);
	const char *version = database_storage_version(r->snapshot.image, s->w->cfg.etcd_version);
	if (*version)
		buf_printf(command_out(s), "Server version %s\n", version);
	command_end(j);
}

static void saved_for_host(struct shell *s, struct job *j)
{
	saved(s, j);
	if (j->results[0]->error)
		return;
	s->scratch->to_host = j->kept;
	if (j->results[0]->snapshot.image->auth.nusers)
		command_note_now(s, "passwords set in the simulator are stored unhashed, so a real "
				    "etcd rejects them");
}

/* A script may come from anybody: it must not make a file that another program would run. */
static const char *cannot_go_to_host(const struct shell *s, const struct job *j, struct bytes name)
{
	if (strlen(name.p) != name.n || !bytes_ends(name, BYTES(".db")))
		return "--to-host needs a name that ends in .db";
	if (j->background || s->w->cfg.stepping)
		return "--to-host must run to its end: leave out &, or type `stepping off`";
	return NULL;
}

static void refuse_several(struct shell *s, struct job *j)
{
	struct buf *m = &s->scratch->message;

	buf_clear(m);
	buf_puts(m, "snapshot must be requested to one selected node, not multiple [");
	for (size_t i = 0; i < j->nshown; i++) {
		buf_puts(m, i ? " " : "");
		buf_put_bytes(m, j->shown[i]);
	}
	buf_putc(m, ']');
	command_fail_message(s, j, STATUS_INTERRUPTED);
}

static void run_save(struct shell *s, struct job *j, const struct parsed *p)
{
	bool to_host = flag_bool(p, SAVE_TO_HOST);

	s->scratch->to_host.n = 0;
	if (p->args.n != 1) {
		command_fail(s, j, STATUS_BAD_ARGS, "snapshot save expects one argument%s",
			     etcd_has(s->w->cfg.etcd_version, ETCDCTL_SAVE_NAMES_ARGUMENT)
				 ? " <filename>"
				 : "");
		return;
	}
	if (!command_client(s, j, p))
		return;
	if (j->login == LOGIN_REFUSED) {
		j->ncalls = 1; /* `why` explains the login */
		command_fail(s, j, STATUS_INTERRUPTED, "%s", response_error_text(j->results[0]));
		return;
	}
	struct bytes name = command_keep(s, p->args.v[0]);
	if (to_host && cannot_go_to_host(s, j, name)) {
		command_fail(s, j, STATUS_BAD_ARGS, "%s", cannot_go_to_host(s, j, name));
		return;
	}
	if (j->nshown > 1) {
		refuse_several(s, j);
		return;
	}
	if (world_dir(s->w, name)) {
		command_fail(s, j, STATUS_INTERRUPTED,
			     "could not rename %s.part to %s (rename %s.part %s: file exists)",
			     name.p, name.p, name.p, name.p);
		return;
	}
	if (!p->global[GLOBAL_COMMAND_TIMEOUT].set)
		j->timeout_ms = INT64_MAX;
	j->kept = name;
	command_call(s, j, command_request(s, REQ_SNAPSHOT), to_host ? saved_for_host : saved);
}

/* ---- status ---- */

static void print_status_table(struct buf *out, enum table_style style,
			       const struct database_status *d, uint64_t keys)
{
	enum { COLUMNS = 5 };
	size_t columns = d->storage_version ? COLUMNS : COLUMNS - 1;
	struct buf text[COLUMNS] = {{0}};
	struct bytes cells[2 * COLUMNS] = {BYTES("HASH"), BYTES("REVISION"), BYTES("TOTAL KEYS"),
					   BYTES("TOTAL SIZE"), BYTES("VERSION")};

	buf_printf(&text[0], "%" PRIx32, d->hash);
	buf_put_i64(&text[1], d->revision);
	buf_put_u64(&text[2], keys);
	print_size(&text[3], d->size);
	if (d->storage_version)
		buf_puts(&text[4], d->storage_version);
	for (size_t i = 0; i < columns; i++)
		cells[columns + i] = buf_bytes(&text[i]);
	print_table(out, style, cells, 2 * columns, columns);
	for (size_t i = 0; i < columns; i++)
		buf_free(&text[i]);
}

void snapshot_print_status(struct buf *out, const struct database_status *d, enum print_format f,
			   unsigned etcd_version)
{
	const char *version = d->storage_version;
	uint64_t keys = version ? d->live_keys : d->rows;

	if (f == FORMAT_JSON) {
		buf_printf(out,
			   "{\"hash\":%" PRIu32 ",\"revision\":%" PRId64 ",\"totalKey\":%" PRIu64
			   ",\"totalSize\":%" PRId64,
			   d->hash, d->revision, keys, d->size);
		if (version) {
			buf_puts(out, ",\"version\":");
			go_put_json_string(out, bytes_of(version));
		}
		buf_puts(out, "}\n");
	} else if (f == FORMAT_FIELDS) {
		buf_printf(out,
			   "\"Hash\" : %" PRIu32 "\n\"Revision\" : %" PRId64 "\n\"Keys\" : %" PRIu64
			   "\n\"Size\" : %" PRId64 "\n",
			   d->hash, d->revision, keys, d->size);
		if (version)
			buf_printf(out, "\"Version\" : %s\n", version);
	} else if (f == FORMAT_TABLE) {
		print_status_table(out, table_style_of(etcd_version), d, keys);
	} else {
		buf_printf(out, "%" PRIx32 ", %" PRId64 ", %" PRIu64 ", ", d->hash, d->revision,
			   keys);
		print_size(out, d->size);
		if (version)
			buf_printf(out, ", %s", version);
		buf_putc(out, '\n');
	}
}

static bool read_format(struct shell *s, struct job *j, const struct parsed *p)
{
	const struct flag_value *f = &p->global[GLOBAL_WRITE_OUT];

	j->print.format = print_format_of(f->set ? f->text : bytes_of(s->format));
	if (j->print.format == FORMAT_UNKNOWN)
		command_fail(s, j, STATUS_BAD_FEATURE, "unsupported output format");
	return j->print.format != FORMAT_UNKNOWN;
}

const struct store_image *snapshot_open(struct shell *s, struct job *j, const struct parsed *p)
{
	struct bytes name = p->args.v[0];
	const struct world_file *f = world_file(s->w, name);

	if (!read_format(s, j, p))
		return NULL;
	j->cause.kind = f || world_dir(s->w, name) ? CAUSE_NONE : CAUSE_NO_FILE;
	if (world_dir(s->w, name))
		command_fail(s, j, STATUS_ERROR, "open %.*s: is a directory", (int)name.n, name.p);
	else if (!f)
		command_fail(s, j, STATUS_ERROR, "stat %.*s: no such file or directory",
			     (int)name.n, name.p);
	else if (j->print.format == FORMAT_PROTOBUF)
		command_no_form(s, j);
	else
		return f->image;
	return NULL;
}

static void run_status(struct shell *s, struct job *j, const struct parsed *p)
{
	snapshot_deprecated(s, p);
	if (p->args.n != 1) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "snapshot status requires exactly one argument");
		return;
	}
	const struct store_image *image = snapshot_open(s, j, p);
	if (!image)
		return;
	struct database_status d = database_status(image, s->w->cfg.etcd_version);
	snapshot_print_status(command_out(s), &d, j->print.format, s->w->cfg.etcd_version);
	command_end(j);
}

const struct command_row cmd_snapshot_save = {
    .name = "snapshot save",
    .writes_to_host = true,
    .group = GROUP_ETCDCTL,
    .usage = "snapshot save <filename>",
    .summary = "Saves a member's database to a snapshot file",
    .example = "snapshot save s.db --endpoints=S2",
    .cost = "Adds no log entry. The member copies its local database to a simulated file.",
    .arguments = "@snapshot",
    .flags = save_flags,
    .nflags = SAVE_FLAGS,
    .stream = true,
    .goes_on_refused = true,
    .run = run_save,
};

const struct command_row cmd_snapshot_status = {
    .name = "snapshot status",
    .group = GROUP_ETCDCTL,
    .usage = "snapshot status <filename>",
    .summary = "Prints the hash, revision, key count and size of a snapshot file",
    .example = "etcdutl snapshot status s.db -w table",
    .cost = "No log entry: the command works offline.",
    .versions = "Deprecated in 3.5 and removed in 3.6: use etcdutl.",
    .removed = ETCD_3_6,
    .arguments = "@snapshot",
    .run = run_status,
};

const struct command_row etcdutl_snapshot_status = {
    .name = "snapshot status",
    .usage = "snapshot status <filename>",
    .summary = "Prints a snapshot file's hash, revision, key count and size",
    .run = run_status,
};

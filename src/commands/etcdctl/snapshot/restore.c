/* snapshot restore (etcd: clientv3/snapshot/v3_snapshot.go, Restore): makes a data directory on the
 * world's own disk, from which `start` starts a member of a new cluster. */
#include "commands/etcdctl/snapshot/initial_cluster.h"
#include "commands/etcdctl/snapshot/snapshot.h"
#include "etcd/api/version.h"
#include "sim/cluster/files.h"

enum {
	RESTORE_DATA_DIR,
	RESTORE_PEER_URLS,
	RESTORE_CLUSTER,
	RESTORE_TOKEN,
	RESTORE_NAME,
	RESTORE_SKIP_HASH,
	RESTORE_WAL_DIR,
	RESTORE_BUMP,
	RESTORE_MARK_COMPACTED,
	RESTORE_MAP_SIZE,
	RESTORE_FLAGS
};

static const struct flag_row flags[RESTORE_FLAGS] = {
    [RESTORE_DATA_DIR] = {.name = "data-dir",
			  .type = FLAG_STRING,
			  .help = "create this data directory"},
    [RESTORE_PEER_URLS] = {.name = "initial-advertise-peer-urls",
			   .type = FLAG_STRING,
			   .fallback = "http://localhost:2380",
			   .help = "give this member's peer URLs"},
    [RESTORE_CLUSTER] = {.name = "initial-cluster",
			 .type = FLAG_STRING,
			 .fallback = "default=http://localhost:2380",
			 .help = "list the new cluster's members as NAME=URL,..."},
    [RESTORE_TOKEN] = {.name = "initial-cluster-token",
		       .type = FLAG_STRING,
		       .fallback = "etcd-cluster",
		       .help = "derive the cluster and member IDs from this token"},
    [RESTORE_NAME] = {.name = "name",
		      .type = FLAG_STRING,
		      .fallback = "default",
		      .values = "@member",
		      .help = "restore for this member of --initial-cluster"},
    [RESTORE_SKIP_HASH] = {.name = "skip-hash-check",
			   .type = FLAG_BOOL,
			   .help = "accept a file whose checksum is missing or wrong"},
    [RESTORE_WAL_DIR] = {.name = "wal-dir",
			 .type = FLAG_STRING,
			 .help = "put the WAL in this directory"},
    [RESTORE_BUMP] = {.name = "bump-revision",
		      .type = FLAG_INT64,
		      .since = ETCD_3_5,
		      .help = "add this number to the revision"},
    [RESTORE_MARK_COMPACTED] = {.name = "mark-compacted",
				.type = FLAG_BOOL,
				.since = ETCD_3_5,
				.help = "compact at the new revision; needs --bump-revision"},
    [RESTORE_MAP_SIZE] = {.name = "initial-memory-map-size",
			  .type = FLAG_INT64,
			  .since = ETCD_3_5,
			  .help = "ignored by the simulator"},
};

/* --data-dir, or NAME.etcd. */
static struct bytes dir_name(struct shell *s, const struct parsed *p)
{
	struct bytes name = flag_text(p, RESTORE_DATA_DIR);
	struct buf b = {0};

	if (name.n)
		return command_keep(s, name);
	buf_put_bytes(&b, flag_text(p, RESTORE_NAME));
	buf_puts(&b, ".etcd");
	struct bytes kept = command_keep(s, buf_bytes(&b));
	buf_free(&b);
	return kept;
}

/* The members are known by name only when they have started. */
static const struct origin *origin_of(struct shell *s, const struct founders *f)
{
	struct origin *o = heap_alloc(s->w->heap, sizeof *o);

	*o = (struct origin){.cluster_id = f->cluster_id};
	for (size_t i = 0; i < f->n; i++) {
		o->conf.voters[i] = f->v[i].id;
		membership_set(&o->membership, s->w->heap,
			       &(struct member_info){.id = f->v[i].id,
						     .name = "",
						     .client_url = "",
						     .peer_url = command_keep(s, f->v[i].url).p});
	}
	o->conf.nvoters = (uint8_t)f->n;
	return o;
}

static bool check_dirs(struct shell *s, struct job *j, const struct parsed *p, struct bytes dir)
{
	struct bytes wal = flag_text(p, RESTORE_WAL_DIR);

	if (world_dir(s->w, dir) || world_file(s->w, dir)) {
		command_fail(s, j, STATUS_ERROR,
			     etcd_has(s->w->cfg.etcd_version, ETCDCTL_RESTORES_TO_EMPTY_DIR)
				 ? "data-dir \"%.*s\" not empty or could not be read"
				 : "data-dir \"%.*s\" exists",
			     (int)dir.n, dir.p);
		return false;
	}
	if (wal.n && (world_dir(s->w, wal) || world_file(s->w, wal))) {
		command_fail(s, j, STATUS_ERROR, "wal-dir \"%.*s\" exists", (int)wal.n, wal.p);
		return false;
	}
	return true;
}

static void put_digest(struct shell *s, const struct store_image *image)
{
	unsigned char digest[SNAPSHOT_DIGEST];

	database_digest(image, s->w->cfg.etcd_version, digest);
	for (size_t i = 0; i < SNAPSHOT_DIGEST; i++)
		buf_printf(&s->scratch->message, "%c%u", i ? ' ' : '[', digest[i]);
	buf_putc(&s->scratch->message, ']');
}

/* The digest behind the database is looked at when the database has been copied: what has been made
 * by then stays. */
static bool check_digest(struct shell *s, struct job *j, const struct world_file *f)
{
	struct buf *m = &s->scratch->message;

	if (f->image == f->written)
		return true;
	buf_clear(m);
	buf_puts(m, "expected sha256 ");
	put_digest(s, f->written);
	buf_puts(m, ", got ");
	put_digest(s, f->image);
	command_fail_message(s, j, STATUS_ERROR);
	return false;
}

/* The store goes on so many revisions later and is compacted there, so that no client takes a new
 * revision for one that it has seen. */
static const struct store_image *bumped(struct heap *heap, const struct store_image *image,
					int64_t by)
{
	if (!by)
		return image;
	struct store_image *copy = heap_alloc(heap, sizeof *copy);
	heap_freeze(heap); /* the rows are the file's too */
	*copy = *image;
	copy->store.current_rev += by;
	mvcc_compact(&copy->store, copy->store.current_rev, NULL);
	heap_freeze(heap);
	return copy;
}

/* etcdctl reads the flag without a sign; revisions must stay far from overflowing here. */
static bool check_amount(struct shell *s, struct job *j, const struct parsed *p, size_t flag)
{
	const long long n = flag_int(p, flag), most = 1000000000000000;

	if (n < 0)
		command_fail(s, j, STATUS_ERROR,
			     "invalid argument \"%lld\" for \"--%s\" flag: strconv.ParseUint: "
			     "parsing \"%lld\": invalid syntax",
			     n, flags[flag].name, n);
	else if (n > most)
		command_fail_own(s, j, STATUS_BAD_ARGS, "--%s is at most %lld here",
				 flags[flag].name, most);
	return n >= 0 && n <= most;
}

static void make(struct shell *s, struct job *j, const struct parsed *p, const struct world_file *f,
		 const struct founders *founders, struct bytes dir)
{
	bool good = flag_bool(p, RESTORE_SKIP_HASH) || check_digest(s, j, f);
	const struct founder *self = founders->self;

	sim_make_dir(s->w, &(struct data_dir){
			       .name = dir.p,
			       .id = self->id,
			       .member_name = command_keep(s, flag_text(p, RESTORE_NAME)).p,
			       .peer_url = command_keep(s, self->url).p,
			       .origin = origin_of(s, founders),
			       .image = bumped(s->w->heap, f->image, flag_int(p, RESTORE_BUMP)),
			       .backup_revision = f->image->store.current_rev,
			       .unfinished = !good});
}

static void snapshot_restore_run(struct shell *s, struct job *j, const struct parsed *p)
{
	struct bootstrap b = {flag_text(p, RESTORE_NAME), flag_text(p, RESTORE_CLUSTER),
			      flag_text(p, RESTORE_TOKEN), flag_text(p, RESTORE_PEER_URLS)};
	struct founders founders;

	if (!check_amount(s, j, p, RESTORE_BUMP) || !check_amount(s, j, p, RESTORE_MAP_SIZE))
		return;
	snapshot_deprecated(s, p);
	if (p->args.n != 1) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "snapshot restore requires exactly one argument");
		return;
	}
	if ((flag_int(p, RESTORE_BUMP) > 0) != flag_bool(p, RESTORE_MARK_COMPACTED)) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "--mark-compacted required if --revision-bump > 0");
		return;
	}
	struct bytes name = p->args.v[0], dir = dir_name(s, p);
	buf_clear(&s->scratch->message);
	if (!initial_cluster_read(&founders, &b, s->w->heap, &s->scratch->message)) {
		command_fail_message(s, j, STATUS_ERROR);
		return;
	}
	if (!check_dirs(s, j, p, dir))
		return;
	const struct world_file *f = world_file(s->w, name);
	if (world_dir(s->w, name)) {
		command_fail(s, j, STATUS_ERROR, "read %.*s: is a directory", (int)name.n, name.p);
	} else if (!f) {
		j->cause.kind = CAUSE_NO_FILE;
		command_fail(s, j, STATUS_ERROR, "open %.*s: no such file or directory",
			     (int)name.n, name.p);
	} else {
		make(s, j, p, f, &founders, dir);
		command_end(j);
	}
}

const struct command_row cmd_snapshot_restore = {
    .name = "snapshot restore",
    .group = GROUP_ETCDCTL,
    .usage = "snapshot restore <filename> [options]",
    .summary = "Creates a member's data directory from a snapshot file",
    .example =
	"etcdutl snapshot restore s.db --name=S1 --initial-cluster=S1=http://127.0.0.1:12380 "
	"--initial-advertise-peer-urls=http://127.0.0.1:12380 --initial-cluster-token=restore-1",
    .cost = "Adds no log entry, because the command works offline. After the restore, `start S1` "
	    "starts member S1 from the restored directory.",
    .versions = "Deprecated in 3.5 and removed in 3.6: use etcdutl.",
    .removed = ETCD_3_6,
    .arguments = "@snapshot",
    .flags = flags,
    .nflags = RESTORE_FLAGS,
    .run = snapshot_restore_run,
};

static void etcdutl_restore_run(struct shell *s, struct job *j, const struct parsed *p)
{
	if (p->own[RESTORE_DATA_DIR].set ||
	    etcd_has(s->w->cfg.etcd_version, ETCDUTL_DEFAULT_DATA_DIR))
		snapshot_restore_run(s, j, p);
	else
		command_fail(s, j, STATUS_ERROR, "required flag(s) \"data-dir\" not set");
}

const struct command_row etcdutl_snapshot_restore = {
    .name = "snapshot restore",
    .usage = "snapshot restore <filename> --data-dir=DIR [options]",
    .summary = "Creates a member's data directory from a snapshot file",
    .flags = flags,
    .nflags = RESTORE_FLAGS,
    .run = etcdutl_restore_run,
};

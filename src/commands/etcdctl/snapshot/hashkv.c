/* etcdutl hashkv.  Unlike the real one it leaves the file unchanged and accepts keys with leases. */
#include <inttypes.h>

#include "commands/etcdctl/snapshot/snapshot.h"
#include "etcd/api/version.h"

enum { HASH_REV, HASH_FLAGS };
enum { COLUMNS = 3 };

static const struct flag_row flags[HASH_FLAGS] = {
    [HASH_REV] = {.name = "rev",
		  .type = FLAG_INT64,
		  .help = "hash only the history up to this revision"},
};

static void print_hash_table(struct buf *out, enum table_style style, const int64_t values[COLUMNS])
{
	struct bytes cells[2 * COLUMNS] = {BYTES("HASH"), BYTES("HASH REVISION"),
					   BYTES("COMPACT REVISION")};
	struct buf text[COLUMNS] = {{0}};

	for (size_t i = 0; i < COLUMNS; i++) {
		buf_put_i64(&text[i], values[i]);
		cells[COLUMNS + i] = buf_bytes(&text[i]);
	}
	print_table(out, style, cells, sizeof cells / sizeof *cells, COLUMNS);
	for (size_t i = 0; i < COLUMNS; i++)
		buf_free(&text[i]);
}

static void print_hash(struct buf *out, enum print_format format, enum table_style style,
		       uint32_t hash, int64_t rev, int64_t compact_rev)
{
	if (format == FORMAT_JSON)
		buf_printf(out,
			   "{\"hash\":%" PRIu32 ",\"hashRevision\":%" PRId64
			   ",\"compactRevision\":%" PRId64 "}\n",
			   hash, rev, compact_rev);
	else if (format == FORMAT_FIELDS)
		buf_printf(out,
			   "\"Hash\" : %" PRIu32 "\n\"Hash revision\" : %" PRId64
			   "\n\"Compact revision\" : %" PRId64 "\n",
			   hash, rev, compact_rev);
	else if (format == FORMAT_TABLE)
		print_hash_table(out, style, (const int64_t[]){hash, rev, compact_rev});
	else
		buf_printf(out, "%" PRIu32 ", %" PRId64 ", %" PRId64 "\n", hash, rev, compact_rev);
}

static void hashkv_run(struct shell *s, struct job *j, const struct parsed *p)
{
	int64_t rev = flag_int(p, HASH_REV);
	uint32_t hash;

	if (p->args.n != 1) {
		command_fail(s, j, STATUS_ERROR, "accepts 1 arg(s), received %zu", p->args.n);
		return;
	}
	const struct store_image *image = snapshot_open(s, j, p);
	if (!image)
		return;
	enum error e = mvcc_hash(&image->store, rev, &hash);
	if (e)
		command_fail(s, j, STATUS_ERROR, "%s", error_text(e) + strlen("etcdserver: "));
	else
		print_hash(command_out(s), j->print.format, table_style_of(s->w->cfg.etcd_version),
			   hash, rev ? rev : image->store.current_rev, image->store.compact_rev);
}

const struct command_row etcdutl_hashkv = {
    .name = "hashkv",
    .usage = "hashkv <filename>",
    .summary = "Hashes the key-value history in a snapshot file",
    .since = ETCD_3_6,
    .flags = flags,
    .nflags = HASH_FLAGS,
    .run = hashkv_run,
};

/* Every row of the databases in tests/fixtures, as their descriptions list them, loaded as `new --from` does. */
#include <inttypes.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "datadir/member/database.h"
#include "datadir/member/snapshot.h"

static const char *const fixtures[] = {"plain",
				       "history",
				       "history-35",
				       "leases",
				       "kubernetes",
				       "tombstone-at-compact-34",
				       "tombstone-at-compact-35"};

struct opened {
	struct heap *heap;
	struct store_image image;
	struct buf about; /* the description */
};

static void begin(struct opened *o, const char *name)
{
	struct buf why = {0};
	char path[128];

	*o = (struct opened){.heap = heap_new()};
	snprintf(path, sizeof path, "tests/fixtures/%s.db", name);
	assert_true(database_load(&o->image, path, o->heap, &why, &why));
	snprintf(path, sizeof path, "tests/fixtures/%s.txt", name);
	assert_int_equal(buf_read_file(&o->about, path), 0);
	assert_string_equal(buf_str(&why), "");
	buf_free(&why);
}

static void end(struct opened *o)
{
	buf_free(&o->about);
	heap_free(o->heap);
}

static void must_say(const struct opened *o, const struct buf *line)
{
	if (!strstr(buf_str(&o->about), buf_str(line)))
		fail_msg("not in the description: %s", buf_str(line));
}

static void test_status_is_that_of_etcdctl(void **)
{
	for (size_t i = 0; i < sizeof fixtures / sizeof *fixtures; i++) {
		struct opened o;
		struct buf line = {0};

		begin(&o, fixtures[i]);
		const struct database_status s = database_status(&o.image, 34);
		buf_printf(&line,
			   "(etcdctl 3.4.23): {\"hash\":%" PRIu32 ",\"revision\":%" PRId64
			   ",\"totalKey\":%" PRIu64 ",\"totalSize\":%" PRId64 "}\n",
			   s.hash, s.revision, s.rows, s.size);
		must_say(&o, &line);
		buf_free(&line);
		end(&o);
	}
}

/* Values that are no plain text are described by their size or in hexadecimal: then the line ends
 * before them. */
static void describe(struct buf *out, const struct row *r)
{
	struct bytes key = row_key(r), value = row_value(r);
	bool short_text = value.n < 15;

	buf_printf(out, "\n  %" PRId64 ".%u", r->main, row_sub(r));
	for (size_t i = 0; i < key.n; i++)
		if (key.p[i] < ' ')
			return;
	for (size_t i = 0; i < value.n; i++)
		short_text = short_text && value.p[i] >= ' ';
	buf_printf(out, "  %skey=%.*s", row_is_tombstone(r) ? "tombstone  " : "", (int)key.n,
		   key.p);
	if (row_is_tombstone(r)) {
		buf_putc(out, '\n');
	} else if (short_text) {
		buf_printf(out, " value=%.*s create=%" PRId64 " mod=%" PRId64 " version=%" PRIu32,
			   (int)value.n, value.p, row_create(r), r->main, r->version);
		if (row_lease(r))
			buf_printf(out, " lease=%" PRIx64, (uint64_t)row_lease(r));
		buf_putc(out, '\n');
	}
}

static void test_every_row_is_read(void **)
{
	for (size_t i = 0; i < sizeof fixtures / sizeof *fixtures; i++) {
		struct opened o;
		struct buf line = {0};

		begin(&o, fixtures[i]);
		const struct mvcc *m = &o.image.store;
		buf_printf(&line, "bucket key: %" PRIu64 " entries\n", mvcc_row_count(m));
		must_say(&o, &line);
		for (uint64_t k = 0; k < mvcc_row_count(m); k++) {
			buf_clear(&line);
			describe(&line, mvcc_row(m, k));
			must_say(&o, &line);
		}
		buf_free(&line);
		end(&o);
	}
}

static void test_leases_and_members(void **)
{
	struct opened o;
	struct buf line = {0};

	begin(&o, "leases");
	assert_int_equal(o.image.nleases, 3);
	assert_int_equal(o.image.membership.n, 3);
	assert_int_equal(o.image.membership.version, 34);
	for (size_t i = 0; i < 3; i++) {
		buf_printf(&line, "  lease %" PRIx64 " TTL=%" PRId64 " ",
			   (uint64_t)o.image.leases[i].id, o.image.leases[i].ttl);
		must_say(&o, &line);
		buf_clear(&line);
		const struct member_info *m = &o.image.membership.members[i];
		buf_printf(&line,
			   "  %" PRIx64 " = {\"id\":%" PRIu64
			   ",\"peerURLs\":[\"%s\"],\"name\":\"%s\",\"clientURLs\":[\"%s\"]}",
			   m->id, m->id, m->peer_url, m->name, m->client_url);
		must_say(&o, &line);
		buf_clear(&line);
	}
	buf_free(&line);
	end(&o);
}

static void test_the_past_can_be_read(void **)
{
	struct opened o;
	struct row_list rows = {0};

	begin(&o, "history");
	const struct mvcc *m = &o.image.store;
	const struct key_range all = {.end = {"\0", 1}};
	assert_int_equal(m->current_rev, 16);
	assert_int_equal(m->compact_rev, 9);
	assert_int_equal(mvcc_range(m, all, 8, 0, &rows), ERR_COMPACTED);
	assert_int_equal(mvcc_range(m, all, 17, 0, &rows), ERR_FUTURE_REV);
	assert_int_equal(mvcc_range(m, all, 14, 0, &rows), ERR_NONE);
	assert_int_equal(rows.count, 7); /* b d e1 e2 e3 t1 t2 */
	assert_true(bytes_is(row_value(mvcc_get(m, BYTES("b"), 12)), "2"));
	assert_null(mvcc_get(m, BYTES("e1"), 15));
	vec_free(&rows.rows);
	end(&o);
}

static void test_a_written_snapshot_has_the_real_hash(void **)
{
	for (size_t i = 0; i < sizeof fixtures / sizeof *fixtures; i++) {
		struct source *again = source_new("memory", NULL);
		struct buf file = {0}, why = {0};
		struct opened o;

		begin(&o, fixtures[i]);
		snapshot_write(&file, &o.image, o.image.membership.version);
		assert_true(
		    source_set_store(again, (struct mapping){.bytes = buf_bytes(&file)}, &why));
		source_finish(again);
		assert_string_equal(buf_str(&again->notes.text), "");
		assert_int_equal(again->backend.digest, DIGEST_RIGHT);
		assert_int_equal(backend_status(&again->backend).hash, o.image.counted->hash);
		assert_int_equal(backend_status(&again->backend).size, o.image.counted->size);
		source_free(again);
		buf_free(&file);
		end(&o);
	}
}

static void test_what_cannot_be_opened(void **)
{
	static const struct {
		const char *path, *says;
	} wrong[] = {
	    {"tests/fixtures/none.db", "cannot be read: No such file"},
	    {"tests/fixtures/single-member.wal", "has a log but no database"},
	    {"tests/unit", "has no member/snap/db"},
	    {"tests/fixtures/README.txt", "is not a bbolt database"},
	    {"/dev/null", "is not a regular file"},
	};

	for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
		struct heap *h = heap_new();
		struct buf why = {0};
		struct store_image image;

		assert_false(database_load(&image, wrong[i].path, h, &why, &why));
		assert_non_null(strstr(buf_str(&why), wrong[i].says));
		buf_free(&why);
		heap_free(h);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(test_status_is_that_of_etcdctl),
	    cmocka_unit_test(test_every_row_is_read),
	    cmocka_unit_test(test_leases_and_members),
	    cmocka_unit_test(test_the_past_can_be_read),
	    cmocka_unit_test(test_a_written_snapshot_has_the_real_hash),
	    cmocka_unit_test(test_what_cannot_be_opened),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

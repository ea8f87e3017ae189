/* Every row of the databases in tests/fixtures, as their descriptions list them; and databases with
 * damage. */
#include <inttypes.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include <cmocka.h>

#include "datadir/file.h"
#include "datadir/log.h"
#include "datadir/snapshot.h"
#include "wal/record.h"

static const char *const fixtures[] = {"plain",
				       "history",
				       "history-35",
				       "leases",
				       "kubernetes",
				       "tombstone-at-compact-34",
				       "tombstone-at-compact-35"};

struct opened {
	struct heap *heap;
	struct database d;
	struct buf about; /* the description */
};

static void begin(struct opened *o, const char *name)
{
	struct buf why = {0};
	char path[128];

	*o = (struct opened){.heap = heap_new()};
	snprintf(path, sizeof path, "tests/fixtures/%s.db", name);
	assert_true(database_open(&o->d, path, o->heap, &why));
	snprintf(path, sizeof path, "tests/fixtures/%s.txt", name);
	assert_int_equal(buf_read_file(&o->about, path), 0);
	assert_string_equal(buf_str(&o->d.notes), "");
}

static void end(struct opened *o)
{
	database_free(&o->d);
	buf_free(&o->about);
	heap_free(o->heap);
}

static void must_say(const struct opened *o, const struct buf *line)
{
	if (!strstr(buf_str(&o->about), buf_str(line)))
		fail_msg("not in the description: %s", buf_str(line));
}

static void test_status_is_that_of_etcdctl(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof fixtures / sizeof *fixtures; i++) {
		struct opened o;
		struct buf line = {0};

		begin(&o, fixtures[i]);
		const struct database_status s = database_status(&o.d.image, 34);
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

	buf_printf(out, "\n  %" PRId64 ".%u", r->main, r->sub);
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
			   (int)value.n, value.p, r->create, r->main, r->version);
		if (r->lease)
			buf_printf(out, " lease=%" PRIx64, (uint64_t)r->lease);
		buf_putc(out, '\n');
	}
}

static void test_every_row_is_read(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof fixtures / sizeof *fixtures; i++) {
		struct opened o;
		struct buf line = {0};

		begin(&o, fixtures[i]);
		const struct mvcc *m = &o.d.image.store;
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

static void test_leases_and_members(void **state)
{
	struct opened o;
	struct buf line = {0};

	(void)state;
	begin(&o, "leases");
	assert_int_equal(o.d.image.nleases, 3);
	assert_int_equal(o.d.image.membership.n, 3);
	assert_int_equal(o.d.image.membership.version, 34);
	for (size_t i = 0; i < 3; i++) {
		buf_printf(&line, "  lease %" PRIx64 " TTL=%" PRId64 " ",
			   (uint64_t)o.d.image.leases[i].id, o.d.image.leases[i].ttl);
		must_say(&o, &line);
		buf_clear(&line);
		const struct member_info *m = &o.d.image.membership.members[i];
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

static void test_the_past_can_be_read(void **state)
{
	struct opened o;
	struct row_list rows = {0};

	(void)state;
	begin(&o, "history");
	const struct mvcc *m = &o.d.image.store;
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

static void test_a_changed_snapshot_is_told(void **state)
{
	struct heap *h = heap_new();
	struct buf file = {0}, why = {0};
	struct database d;

	(void)state;
	assert_int_equal(buf_read_file(&file, "tests/fixtures/history.db"), 0);
	char *again = (char *)(uintptr_t)bytes_find(buf_bytes(&file), BYTES("again"));
	assert_non_null(again);
	*again = 'A';
	assert_true(database_read(&d, buf_bytes(&file), h, &why));
	assert_non_null(strstr(buf_str(&d.notes), "the SHA-256 at its end is not that"));
	assert_true(bytes_is(row_value(mvcc_get(&d.image.store, BYTES("a"), 0)), "Again"));
	database_free(&d);
	buf_free(&file);
	heap_free(h);
}

/* The files of 3.5 are left out: an image does not keep their confState. */
static void test_a_written_snapshot_has_the_real_hash(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof fixtures / sizeof *fixtures; i++) {
		struct buf file = {0}, why = {0};
		struct database again;
		struct opened o;

		if (strstr(fixtures[i], "35"))
			continue;
		begin(&o, fixtures[i]);
		snapshot_write(&file, &o.d.image, 34);
		assert_true(database_read(&again, buf_bytes(&file), o.heap, &why));
		assert_string_equal(buf_str(&again.notes), "");
		assert_int_equal(again.status.hash, o.d.status.hash);
		assert_int_equal(again.status.size, o.d.status.size);
		database_free(&again);
		buf_free(&file);
		end(&o);
	}
}

static void put_entry(struct buf *log, uint32_t *crc, uint64_t term, uint64_t index)
{
	const struct request put = {.kind = REQ_PUT,
				    .put = {.key = BYTES("a"), .value = BYTES("1")}};
	struct entry e = {.term = term, .index = index, .has_data = true};
	struct buf payload = {0}, data = {0};

	request_encode(&payload, &put, index, 0);
	record_entry(&data, &e, buf_bytes(&payload));
	record_put(log, crc, RECORD_ENTRY, buf_bytes(&data));
	buf_free(&payload);
	buf_free(&data);
}

/* Entries 2 to 5 of term 1, committed up to 4; then the next leader's 5 and 6. */
static void test_what_the_log_has_beyond_the_database(void **state)
{
	char folder[] = "/tmp/datadir-XXXXXX", path[96];
	struct buf log = {0}, data = {0};
	struct log_rest rest;
	uint32_t crc = 0;

	(void)state;
	record_put_crc(&log, &crc);
	for (uint64_t i = 2; i <= 5; i++)
		put_entry(&log, &crc, 1, i);
	record_state(&data, 1, 0, 4);
	record_put(&log, &crc, RECORD_STATE, buf_bytes(&data));
	put_entry(&log, &crc, 2, 5);
	put_entry(&log, &crc, 2, 6);
	assert_non_null(mkdtemp(folder));
	assert_false(log_rest_read(&rest, folder, 3));
	snprintf(path, sizeof path, "%s/%016x-%016x.wal", folder, 0, 0);
	FILE *f = fopen(path, "w");
	assert_non_null(f);
	assert_int_equal(fwrite(log.p, 1, log.n, f), log.n);
	fclose(f);
	assert_true(log_rest_read(&rest, folder, 2));
	assert_int_equal(rest.requests, 4); /* 3 4 5 6 */
	assert_int_equal(rest.committed, 2);
	assert_true(log_rest_read(&rest, folder, 6));
	assert_int_equal(rest.requests, 0);
	unlink(path);
	rmdir(folder);
	buf_free(&log);
	buf_free(&data);
}

static void test_what_cannot_be_opened(void **state)
{
	static const struct {
		const char *path, *says;
	} wrong[] = {
	    {"tests/fixtures/none.db", "cannot be read: No such file"},
	    {"tests/fixtures", "has no member/snap/db"},
	    {"tests/fixtures/README.txt", "is no bbolt database"},
	    {"/dev/null", "name a snapshot or a database"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
		struct heap *h = heap_new();
		struct buf why = {0};
		struct database d;

		assert_false(database_open(&d, wrong[i].path, h, &why));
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
	    cmocka_unit_test(test_a_changed_snapshot_is_told),
	    cmocka_unit_test(test_a_written_snapshot_has_the_real_hash),
	    cmocka_unit_test(test_what_the_log_has_beyond_the_database),
	    cmocka_unit_test(test_what_cannot_be_opened),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

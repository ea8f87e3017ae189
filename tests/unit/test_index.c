/* The index of a real file against the simulator's store, with damage and beside a writer; and its
 * parts: the sort of keys, the dates, SHA-256. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <unistd.h>

#include <cmocka.h>
#include <sha2.h>

#include "../suite/seed.h"
#include "base/prng.h"
#include "datadir/member/parting.h"
#include "datadir/member/snapshot.h"

enum { PAGE = 4096, WRITES = 3000 };

struct store {
	struct heap *heap;
	struct store_image image;
	struct buf file;
};

/* Keys have long beginnings in common, are beginnings of each other, and hold NUL and 0xff. */
static void write_randomly(struct mvcc *m, struct prng *chance)
{
	static const char value[2 * PAGE];
	char key[32] = "/registry/pods/";
	size_t n = 12 + (size_t)prng_below(chance, 12);
	struct mvcc_txn t;

	for (size_t i = 15; i < n; i++)
		key[i] = "\0a\xff"[prng_below(chance, 3)];
	size_t size = (size_t)prng_below(chance, prng_below(chance, 20) ? 300 : sizeof value);
	mvcc_txn_begin(&t, m, NULL);
	if (prng_below(chance, 5))
		mvcc_txn_put(&t, (struct bytes){key, n}, (struct bytes){value, size}, 0);
	else
		mvcc_txn_delete_range(&t, (struct key_range){.key = {key, n}});
	mvcc_txn_end(&t);
	mvcc_txn_free(&t);
}

static void save(struct store *s)
{
	buf_clear(&s->file);
	snapshot_write(&s->file, &s->image, 34);
}

static int make_store(void **state)
{
	struct store *s = *state = xcalloc(1, sizeof *s);
	struct prng chance = {test_seed(1)};

	s->heap = heap_new();
	mvcc_init(&s->image.store, s->heap);
	for (int i = 0; i < WRITES; i++)
		write_randomly(&s->image.store, &chance);
	save(s);
	return 0;
}

static int free_store(void **state)
{
	struct store *s = *state;

	buf_free(&s->file);
	heap_free(s->heap);
	free(s);
	return 0;
}

static struct source *read_bytes(struct bytes file)
{
	struct source *s = source_new("memory", NULL);
	struct buf why = {0};

	assert_true(source_set_store(s, (struct mapping){.bytes = file}, &why));
	source_finish(s);
	return s;
}

static void assert_same_at(struct index *x, const struct mvcc *m, int64_t rev)
{
	struct row_list list = {0};
	struct key_value kv;
	size_t n = 0;

	assert_int_equal(mvcc_range(m, (struct key_range){.end = {"\0", 1}}, rev, 0, &list),
			 ERR_NONE);
	assert_int_equal(index_count_at(x, rev), list.count);
	for (size_t i = 0; i < x->keys.ends.n; i++) {
		const struct index_row *r = index_get(x, x->order[i], rev);
		if (!r)
			continue;
		assert_true(n < list.rows.n && index_fetch(x, r, &kv));
		assert_true(bytes_eq(kv.key, row_key(list.rows.v[n])));
		assert_true(bytes_eq(kv.value, row_value(list.rows.v[n++])));
	}
	assert_int_equal(n, list.count);
	vec_free(&list.rows);
}

static void test_every_revision_is_that_of_the_store(void **state)
{
	struct store *s = *state;
	struct mvcc *m = &s->image.store;
	uint32_t hash;

	mvcc_compact(m, 500, NULL);
	save(s);
	struct source *read = read_bytes(buf_bytes(&s->file));
	assert_string_equal(buf_str(&read->notes.text), "");
	for (int64_t rev = 501; rev <= m->current_rev; rev += 97) {
		assert_same_at(&read->index, m, rev);
		assert_int_equal(mvcc_hash(m, rev, &hash), ERR_NONE);
		assert_int_equal(index_hash(&read->index, rev), hash);
	}
	source_free(read);
}

static void assert_all_is_salvaged(const struct store *s, size_t size, const char *note)
{
	struct source *read = read_bytes((struct bytes){s->file.p, size});

	assert_non_null(strstr(buf_str(&read->notes.text), note));
	assert_int_equal(read->index.rows.n, mvcc_row_count(&s->image.store));
	assert_same_at(&read->index, &s->image.store, s->image.store.current_rev);
	source_free(read);
}

static void test_leaves_outlive_branches_root_and_metas(void **state)
{
	struct store *s = *state;
	size_t branch = 2;
	char note[64];

	while (s->file.p[branch * PAGE + 8] != 1 || s->file.p[branch * PAGE] != (char)branch)
		branch++;
	memset(s->file.p + branch * PAGE, 0, PAGE);
	snprintf(note, sizeof note, "page %zu is corrupt", branch);
	assert_all_is_salvaged(s, s->file.n, note);
	assert_all_is_salvaged(s, s->file.n - PAGE, "the file is truncated here");
	memset(s->file.p, 0, 2 * PAGE);
	assert_all_is_salvaged(s, s->file.n, "both meta pages are corrupt");
}

static void test_a_wrong_revision_costs_one_row(void **state)
{
	struct store *s = *state;
	struct source *sound = read_bytes(buf_bytes(&s->file));
	const struct index_row *r = &sound->index.rows.v[100];

	for (int deleted = 0; deleted < 2; deleted++) {
		while (r->deleted != deleted)
			r++;
		s->file.p[r->offset + 2] ^= 1;
		struct source *read = read_bytes(buf_bytes(&s->file));
		assert_int_equal(read->index.rows.n, sound->index.rows.n - 1);
		assert_int_equal(read->index.revision, sound->index.revision);
		assert_int_equal(read->backend.digest, DIGEST_WRONG);
		s->file.p[r->offset + 2] ^= 1;
		struct store_parting p = stores_part(&sound->index, &read->index);
		assert_int_equal(p.kind, PARTING_CONFLICT);
		assert_int_equal(p.revision, r->main);
		assert_null(p.rows[1]);
		source_free(read);
	}
	source_free(sound);
}

static void overwrite(int fd, const struct buf *file)
{
	assert_int_equal(pwrite(fd, file->p, file->n, 0), file->n);
	assert_int_equal(ftruncate(fd, (off_t)file->n), 0);
}

static void test_rows_are_found_after_they_have_moved(void **state)
{
	struct store *s = *state;
	struct mvcc *m = &s->image.store;
	char path[] = "/tmp/index-XXXXXX";
	int fd = mkstemp(path);
	struct buf why = {0};
	struct key_value kv;

	overwrite(fd, &s->file);
	struct source *read = source_open(path, NULL, &why);
	unlink(path);
	source_finish(read);
	mvcc_compact(m, m->current_rev, NULL);
	save(s);
	overwrite(fd, &s->file);
	assert_same_at(&read->index, m, m->current_rev);
	assert_false(
	    index_fetch(&read->index, index_version(&read->index, read->index.order[0], 0), &kv));
	assert_non_null(strstr(buf_str(&read->notes.text), "`reload`"));
	assert_int_equal(ftruncate(fd, 0), 0);
	assert_int_equal(read->backend.file.bytes.p[PAGE], 0); /* no SIGBUS */
	assert_false(index_fetch(&read->index, &read->index.rows.v[read->index.rows.n - 1], &kv));
	close(fd);
	source_free(read);
}

static void test_the_digest_is_libmds(void **state)
{
	struct store *s = *state;
	unsigned char digest[SNAPSHOT_DIGEST];
	SHA2_CTX sha;

	SHA256Init(&sha);
	SHA256Update(&sha, (const unsigned char *)s->file.p, s->file.n - sizeof digest);
	SHA256Final(digest, &sha);
	assert_memory_equal(digest, s->file.p + s->file.n - sizeof digest, sizeof digest);
}

static void test_a_wrong_clock_does_not_date_revisions(void **)
{
	static const struct renewal renewals[] = {
	    {10, 1000}, {15, 999999}, {20, 2000}, {25, 1}, {30, 3000}};
	struct dates d = {0};

	for (size_t i = 0; i < sizeof renewals / sizeof *renewals; i++)
		dates_add(&d, renewals[i]);
	dates_settle(&d);
	assert_int_equal(dates_of(&d, 9).kind, DATE_BEFORE);
	assert_int_equal(dates_of(&d, 15).us, 1500);
	assert_int_equal(dates_of(&d, 20).kind, DATE_EXACT);
	assert_int_equal(dates_of(&d, 25).kind, DATE_ESTIMATED);
	assert_int_equal(dates_of(&d, 31).kind, DATE_AFTER);
	assert_int_equal(dates_revision_at(&d, 2550), 25);
	assert_int_equal(dates_revision_at(&d, 999), 0);
	vec_free(&d.renewals);
}

#define WITH_STORE(test) cmocka_unit_test_setup_teardown(test, make_store, free_store)

int main(void)
{
	const struct CMUnitTest tests[] = {
	    WITH_STORE(test_every_revision_is_that_of_the_store),
	    WITH_STORE(test_leaves_outlive_branches_root_and_metas),
	    WITH_STORE(test_a_wrong_revision_costs_one_row),
	    WITH_STORE(test_rows_are_found_after_they_have_moved),
	    WITH_STORE(test_the_digest_is_libmds),
	    cmocka_unit_test(test_a_wrong_clock_does_not_date_revisions),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

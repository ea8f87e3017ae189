/* The buckets and rows that etcd parses at start-up, and panics over (etcd: storage/schema). */
#include <cjson/cJSON.h>
#include <inttypes.h>
#include <stdio.h>

#include "datadir/member/members.h"
#include "datadir/recovery/verify.h"

enum { ATTEMPTS = 5 };

static bool is_uint64(const struct bolt_row *row)
{
	return row->value.n == sizeof(uint64_t);
}

static bool is_revision(const struct bolt_row *row)
{
	struct revision ignored;

	return revision_read(row->value, &ignored);
}

static bool is_version(const struct bolt_row *row)
{
	struct bytes v = row->value;

	return v.n == strlen("3.5.0") && bytes_starts(v, BYTES("3.")) && v.p[2] >= '0' &&
	       v.p[2] <= '9' && memcmp(v.p + 3, ".0", 2) == 0;
}

/* Go's parser is stricter than cJSON, and etcd's numbers are all uint64. */
static bool has_valid_tokens(struct bytes json)
{
	const struct bytes largest = BYTES("18446744073709551615");
	struct bytes number = {0};
	bool quoted = false;

	for (const char *p = json.p; p < json.p + json.n; p++) {
		if (!quoted && *p >= '0' && *p <= '9') {
			number = (struct bytes){p - number.n, number.n + 1};
			continue;
		}
		if ((unsigned char)*p < ' ' || (!quoted && *p == '-'))
			return false;
		if (number.n && (!strchr(",]}", *p) || *number.p == '0' || number.n > largest.n ||
				 (number.n == largest.n && bytes_cmp(number, largest) > 0)))
			return false;
		number.n = 0;
		quoted ^= *p == '"';
		p += *p == '\\' && p + 1 < json.p + json.n;
	}
	return true;
}

static bool is_json(const struct bolt_row *row)
{
	const char *end = NULL;
	cJSON *json = cJSON_ParseWithLengthOpts(row->value.p, row->value.n, &end, false);
	bool valid = cJSON_IsObject(json) && end == row->value.p + row->value.n;

	cJSON_Delete(json);
	return valid && has_valid_tokens(row->value);
}

static bool is_member(const struct bolt_row *row)
{
	char start[sizeof "{\"id\":18446744073709551615,"];
	uint64_t id;

	member_id_read(row->key, &id);
	snprintf(start, sizeof start, "{\"id\":%" PRIu64 ",", id);
	return bytes_starts(row->value, bytes_of(start)) && is_json(row);
}

static const struct row_rule {
	const char *bucket, *key; /* key NULL: every row */
	bool (*holds)(const struct bolt_row *row);
	const char *expected;
} rules[] = {
    {"auth", "authRevision", is_uint64, "8 bytes"},
    {"cluster", "clusterVersion", is_version, "a version such as 3.5.0"},
    {"cluster", "downgrade", is_json, "a JSON object"},
    {"members", NULL, is_member, "JSON with the id of its key"},
    {"meta", "confState", is_json, "a JSON object"},
    {"meta", "consistent_index", is_uint64, "8 bytes"},
    {"meta", "finishedCompactRev", is_revision, "a revision"},
    {"meta", "scheduledCompactRev", is_revision, "a revision"},
    {"meta", "storageVersion", is_version, "a version such as 3.6.0"},
    {"meta", "term", is_uint64, "8 bytes"},
};

static const char *const required_buckets[] = {"alarm",		  "auth", "authRoles", "authUsers",
					       "cluster",	  "key",  "lease",     "members",
					       "members_removed", "meta"};
enum { REQUIRED_BUCKETS = sizeof required_buckets / sizeof *required_buckets };

static void check_row(struct backend *b, struct bytes bucket, const struct bolt_row *row)
{
	if (row->is_bucket || !row->key.n)
		notes_damage(b->notes,
			     "page %" PRIu64 ": a row has no key, or is marked as a bucket",
			     row->page);
	for (const struct row_rule *r = rules; r < rules + sizeof rules / sizeof *rules; r++)
		if (bytes_is(bucket, r->bucket) && (!r->key || bytes_is(row->key, r->key)) &&
		    !r->holds(row))
			notes_damage(b->notes,
				     "page %" PRIu64 ": invalid %s in bucket %s: expected %s",
				     row->page, r->key ? r->key : "row", r->bucket, r->expected);
}

/* As bolt_next, with the previous row in *row (zeroed at first).  The walk checks only branch keys. */
static bool next_in_order(struct bolt_walk *walk, struct bolt_row *row)
{
	struct bytes previous = row->key;

	if (!bolt_next(walk, row))
		return false;
	if (bytes_cmp(row->key, previous) <= 0 && !walk->reach->misordered)
		walk->reach->misordered = row->page;
	return true;
}

static void check_bucket(struct backend *b, struct bolt_reach *reach, const struct bolt_row *bucket)
{
	struct bolt_walk walk;
	struct bolt_row row = {0};

	if (!bucket->is_bucket) {
		notes_damage(b->notes, "page %" PRIu64 ": a row of the root is not a bucket",
			     bucket->page);
		return;
	}
	bolt_walk_bucket(&walk, &b->bolt, reach, bucket);
	/* The index has checked the large bucket; only the freelist needs its pages again. */
	if (bytes_is(bucket->key, "key") && !bolt_has_freelist(&b->bolt))
		return;
	while (next_in_order(&walk, &row)) {
		mapping_touch(&b->file, row.key);
		check_row(b, bucket->key, &row);
	}
}

static void check_tree(struct backend *b)
{
	bool found[REQUIRED_BUCKETS] = {0};
	scoped(bolt_reach) reach = {0};
	struct bolt_row bucket = {0};
	struct bolt_walk root;

	bolt_reach_reset(&reach, &b->bolt);
	for (bolt_walk_root(&root, &b->bolt, &reach); next_in_order(&root, &bucket);) {
		for (size_t i = 0; i < REQUIRED_BUCKETS; i++)
			found[i] |= bytes_is(bucket.key, required_buckets[i]);
		check_bucket(b, &reach, &bucket);
	}
	for (size_t i = 0; !reach.nfaults && !b->is_new && i < REQUIRED_BUCKETS; i++)
		if (!found[i])
			notes_damage(b->notes, "bucket %s is missing", required_buckets[i]);
	if (!reach.nfaults && bolt_has_freelist(&b->bolt))
		bolt_check_freelist(&b->bolt, &reach);
	bolt_check_meta(&b->bolt, &reach);
	backend_tell_faults(b, &reach);
}

void verify_database(struct backend *b)
{
	backend_check_digest(b);
	const struct notes before = *b->notes;

	for (int i = 0; i < ATTEMPTS; i++) {
		if (b->bolt.root)
			check_tree(b);
		if (!backend_moved(b))
			return;
		notes_roll_back(b->notes, &before);
	}
	notes_add(b->notes, "the member keeps writing, so its freelist and small buckets were not "
			    "checked: save a snapshot, and verify the snapshot");
}

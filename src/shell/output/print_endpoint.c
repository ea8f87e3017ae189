/* Answers of `endpoint status`, `endpoint hashkv` and `endpoint health`, one endpoint a line. */
#include <inttypes.h>

#include "base/vec.h"
#include "base/go/number.h"
#include "base/go/quote.h"
#include "etcd/api/version.h"
#include "shell/output/print.h"

/* A grid of texts in one buffer: cells end with a NUL. */
struct grid {
	struct buf text;
	size_t n;
	enum table_style style;
};

static void end_cell(struct grid *g)
{
	buf_putc(&g->text, 0);
	g->n++;
}

static void cell(struct grid *g, const char *s)
{
	buf_puts(&g->text, s);
	end_cell(g);
}

static void cell_u64(struct grid *g, uint64_t v)
{
	buf_put_u64(&g->text, v);
	end_cell(g);
}

static void draw(struct buf *out, struct grid *g, size_t columns)
{
	const char *p = buf_str(&g->text);
	VEC(struct bytes) cells = {0};

	for (; cells.n < g->n; p += cells.v[cells.n - 1].n + 1)
		vec_push(&cells, bytes_of(p));
	print_table(out, g->style, cells.v, cells.n, columns);
	vec_free(&cells);
	buf_free(&g->text);
}

/* The simple form: the cells of each row joined with a comma; titles left out. */
static void join(struct buf *out, struct grid *g, size_t columns)
{
	const char *p = buf_str(&g->text);

	for (size_t i = 0; i < g->n; i++, p += strlen(p) + 1)
		if (i >= columns) {
			buf_puts(out, p);
			buf_puts(out, (i + 1) % columns ? ", " : "\n");
		}
	buf_free(&g->text);
}

static void titles(struct grid *g, const char *const *names, size_t n)
{
	for (size_t i = 0; i < n; i++)
		cell(g, names[i]);
}

static void put_errors(struct buf *out, const struct member_status *m, const char *between)
{
	for (size_t i = 0; i < m->nerrors; i++) {
		buf_puts(out, i ? between : "");
		buf_puts(out, m->errors[i]);
	}
}

static void cell_size(struct grid *g, int64_t bytes)
{
	print_size(&g->text, bytes);
	end_cell(g);
}

static struct downgrade_status downgrade_of(const struct member_status *m)
{
	return m->downgrade ? *m->downgrade : (struct downgrade_status){.target = ""};
}

static void storage_cells(struct grid *g, const struct member_status *m)
{
	cell(g, m->storage_version);
	cell_size(g, m->db_size);
	cell_size(g, m->db_size_in_use);
	buf_printf(&g->text, "%" PRId64 "%%",
		   m->db_size ? 100 - m->db_size_in_use * 100 / m->db_size : 0);
	end_cell(g);
	cell_size(g, m->db_size_quota);
}

static void status_cells(struct grid *g, struct bytes name, const struct response *r, bool wide)
{
	const struct member_status *m = r->status;

	buf_put_bytes(&g->text, name);
	end_cell(g);
	buf_printf(&g->text, "%" PRIx64, r->header.member_id);
	end_cell(g);
	cell(g, m->version);
	if (wide)
		storage_cells(g, m);
	else
		cell_size(g, m->db_size);
	cell(g, m->leader == r->header.member_id ? "true" : "false");
	cell(g, m->is_learner ? "true" : "false");
	cell_u64(g, m->raft_term);
	cell_u64(g, m->raft_index);
	cell_u64(g, m->raft_applied_index);
	put_errors(&g->text, m, ", ");
	end_cell(g);
	if (!wide)
		return;
	cell(g, downgrade_of(m).target);
	cell(g, downgrade_of(m).enabled ? "true" : "false");
}

/* {"Endpoint":"http://...","Status":{...}} */
static void put_json(struct buf *out, struct bytes endpoint, const char *name,
		     const struct response *r)
{
	buf_puts(out, "{\"Endpoint\":");
	go_put_json_string(out, endpoint);
	buf_printf(out, ",\"%s\":", name);
	print_message_json(out, schema_response(r->kind), r);
	buf_putc(out, '}');
}

static void status_json(struct buf *out, const struct endpoint_answers *a, size_t i)
{
	put_json(out, a->names[i], "Status", a->r[i]);
}

static void header_fields(struct buf *out, const struct endpoint_answers *a, size_t i)
{
	print_message_fields(out, &schema_header, &a->r[i]->header, "",
			     &(struct print_options){.version = a->version, .flags.hex = a->hex});
}

static void status_fields(struct buf *out, const struct endpoint_answers *a, size_t i)
{
	const struct member_status *m = a->r[i]->status;
	bool wide = etcd_has(a->version, ETCDCTL_STATUS_HAS_QUOTA);

	header_fields(out, a, i);
	buf_printf(out, "\"Version\" : \"%s\"\n", m->version);
	if (wide)
		buf_printf(out, "\"StorageVersion\" : \"%s\"\n", m->storage_version);
	buf_printf(out, "\"DBSize\" : %" PRId64 "\n", m->db_size);
	if (wide)
		buf_printf(out, "\"DBSizeInUse\" : %" PRId64 "\n\"DBSizeQuota\" : %" PRId64 "\n",
			   m->db_size_in_use, m->db_size_quota);
	buf_printf(out, "\"Leader\" : %" PRIu64 "\n\"IsLearner\" : %s\n", m->leader,
		   m->is_learner ? "true" : "false");
	buf_printf(out, "\"RaftIndex\" : %" PRIu64 "\n", m->raft_index);
	if (etcd_has(a->version, ETCDCTL_STATUS_REPEATS_TERM))
		buf_printf(out, "\"RaftTerm\" : %" PRIu64 "\n", m->raft_term);
	buf_printf(out, "\"RaftAppliedIndex\" : %" PRIu64 "\n\"Errors\" : [",
		   m->raft_applied_index);
	put_errors(out, m, " ");
	buf_puts(out, "]\n\"Endpoint\" : ");
	go_quote(out, a->names[i]);
	if (wide)
		buf_printf(out, "\n\"DowngradeTargetVersion\" : \"%s\"\n\"DowngradeEnabled\" : %s",
			   downgrade_of(m).target, downgrade_of(m).enabled ? "true" : "false");
	buf_puts(out, "\n\n");
}

/* The parts of a JSON list or of a sequence of fields, for those that answered. */
static void put_each(struct buf *out, const struct endpoint_answers *a, bool json,
		     void (*one)(struct buf *, const struct endpoint_answers *, size_t))
{
	bool any = false;

	if (json)
		buf_putc(out, '[');
	for (size_t i = 0; i < a->n; i++) {
		if (!a->r[i])
			continue;
		if (json && any)
			buf_putc(out, ',');
		one(out, a, i);
		any = true;
	}
	if (json)
		buf_puts(out, "]\n");
}

void print_endpoint_status(struct buf *out, const struct endpoint_answers *a, enum print_format f)
{
	static const char *const names[] = {"ENDPOINT",	 "ID",	       "VERSION",
					    "DB SIZE",	 "IS LEADER",  "IS LEARNER",
					    "RAFT TERM", "RAFT INDEX", "RAFT APPLIED INDEX",
					    "ERRORS"};
	static const char *const wide_names[] = {"ENDPOINT",
						 "ID",
						 "VERSION",
						 "STORAGE VERSION",
						 "DB SIZE",
						 "IN USE",
						 "PERCENTAGE NOT IN USE",
						 "QUOTA",
						 "IS LEADER",
						 "IS LEARNER",
						 "RAFT TERM",
						 "RAFT INDEX",
						 "RAFT APPLIED INDEX",
						 "ERRORS",
						 "DOWNGRADE TARGET VERSION",
						 "DOWNGRADE ENABLED"};
	bool wide = etcd_has(a->version, ETCDCTL_STATUS_HAS_QUOTA);
	size_t columns =
	    wide ? sizeof wide_names / sizeof *wide_names : sizeof names / sizeof *names;
	struct grid g = {.style = table_style_of(a->version)};

	if (f == FORMAT_JSON || f == FORMAT_FIELDS) {
		put_each(out, a, f == FORMAT_JSON, f == FORMAT_JSON ? status_json : status_fields);
		return;
	}
	titles(&g, wide ? wide_names : names, columns);
	for (size_t i = 0; i < a->n; i++)
		if (a->r[i])
			status_cells(&g, a->names[i], a->r[i], wide);
	(f == FORMAT_TABLE ? draw : join)(out, &g, columns);
}

static void hash_json(struct buf *out, const struct endpoint_answers *a, size_t i)
{
	put_json(out, a->names[i], "HashKV", a->r[i]);
}

static void hash_fields(struct buf *out, const struct endpoint_answers *a, size_t i)
{
	header_fields(out, a, i);
	buf_puts(out, "\"Endpoint\" : ");
	go_quote(out, a->names[i]);
	buf_printf(out, "\n\"Hash\" : %" PRIu32 "\n", a->r[i]->hash_kv.hash);
	if (etcd_has(a->version, ETCDCTL_HASH_HAS_REVISION))
		buf_printf(out, "\"HashRevision\" : %" PRId64 "\n", a->r[i]->hash_kv.hash_revision);
	buf_putc(out, '\n');
}

void print_endpoint_hash(struct buf *out, const struct endpoint_answers *a, enum print_format f)
{
	static const char *const names[] = {"ENDPOINT", "HASH", "HASH REVISION"};
	bool has_revision = etcd_has(a->version, ETCDCTL_HASH_HAS_REVISION);
	size_t columns = has_revision ? 3 : 2;
	struct grid g = {.style = table_style_of(a->version)};

	if (f == FORMAT_JSON || f == FORMAT_FIELDS) {
		put_each(out, a, f == FORMAT_JSON, f == FORMAT_JSON ? hash_json : hash_fields);
		return;
	}
	titles(&g, names, columns);
	for (size_t i = 0; i < a->n; i++) {
		if (!a->r[i])
			continue;
		buf_put_bytes(&g.text, a->names[i]);
		end_cell(&g);
		cell_u64(&g, a->r[i]->hash_kv.hash);
		if (has_revision)
			cell_u64(&g, (uint64_t)a->r[i]->hash_kv.hash_revision);
	}
	(f == FORMAT_TABLE ? draw : join)(out, &g, columns);
}

static void health_simple(struct buf *out, struct bytes name, int64_t took_ms, const char *error)
{
	buf_put_bytes(out, name);
	if (*error) {
		buf_printf(out, " is unhealthy: failed to commit proposal: %s\n", error);
		return;
	}
	buf_puts(out, " is healthy: successfully committed proposal: took = ");
	go_put_duration(out, took_ms);
	buf_putc(out, '\n');
}

/* Nothing if it has come to no request: the login has failed. */
static void put_took(struct buf *out, int64_t took_ms)
{
	if (took_ms >= 0)
		go_put_duration(out, took_ms);
}

static void health_json(struct buf *out, struct bytes name, int64_t took_ms, const char *error)
{
	buf_puts(out, "{\"endpoint\":");
	go_put_json_string(out, name);
	buf_printf(out, ",\"health\":%s,\"took\":\"", *error ? "false" : "true");
	put_took(out, took_ms);
	buf_putc(out, '"');
	if (*error) {
		buf_puts(out, ",\"error\":");
		go_put_json_string(out, bytes_of(error));
	}
	buf_putc(out, '}');
}

static void health_fields(struct buf *out, struct bytes name, int64_t took_ms, const char *error)
{
	buf_puts(out, "\"Endpoint\" : ");
	go_quote(out, name);
	buf_printf(out, "\n\"Health\" : %s\n\"Took\" : ", *error ? "false" : "true");
	put_took(out, took_ms);
	buf_printf(out, "\n\"Error\" : %s\n\n", error);
}

static void health_table(struct buf *out, const struct endpoint_answers *a,
			 const char *const *errors)
{
	static const char *const names[] = {"ENDPOINT", "HEALTH", "TOOK", "ERROR"};
	struct grid g = {.style = table_style_of(a->version)};

	titles(&g, names, 4);
	for (size_t i = 0; i < a->n; i++) {
		buf_put_bytes(&g.text, a->names[i]);
		end_cell(&g);
		cell(&g, *errors[i] ? "false" : "true");
		put_took(&g.text, a->took_ms[i]);
		end_cell(&g);
		cell(&g, errors[i]);
	}
	draw(out, &g, 4);
}

void print_endpoint_health(struct buf *out, const struct endpoint_answers *a,
			   const char *const *errors, enum print_format f)
{
	if (f == FORMAT_TABLE) {
		health_table(out, a, errors);
		return;
	}
	if (f == FORMAT_JSON)
		buf_putc(out, '[');
	for (size_t i = 0; i < a->n; i++) {
		if (f == FORMAT_JSON && i)
			buf_putc(out, ',');
		(f == FORMAT_JSON     ? health_json
		 : f == FORMAT_FIELDS ? health_fields
				      : health_simple)(out, a->names[i], a->took_ms[i], errors[i]);
	}
	if (f == FORMAT_JSON)
		buf_puts(out, "]\n");
}

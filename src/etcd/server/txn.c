/* Transactions: compares decide which branch runs, all in one revision (etcd: apply.go, Txn). */
#include "etcd/server/private.h"
#include "etcd/api/version.h"

static bool compare(struct member *m, const struct compare *c)
{
	struct row_list list = {0};
	bool all = true;

	mvcc_range(&m->store, c->range, 0, 0, &list);
	if (list.rows.n == 0)
		all = compare_holds(c, NULL);
	for (size_t i = 0; i < list.rows.n && all; i++)
		all = compare_holds(c, list.rows.v[i]);
	vec_free(&list.rows);
	return all;
}

/* Stops at the first compare that is false.  Adds those that it has read to *reads. */
static bool compare_all(struct member *m, const struct txn_request *t, uint64_t *reads)
{
	for (size_t i = 0; i < t->ncompares; i++) {
		++*reads;
		if (!compare(m, &t->compares[i]))
			return false;
	}
	return true;
}

/* The path through nested transactions is decided before anything is written. */
struct plan {
	const struct request *ops;
	size_t n;
	bool succeeded;
	struct plan *inner; /* one an operation; used where it is a transaction */
};

static void make_plan(struct member *m, const struct txn_request *t, struct plan *p,
		      uint64_t *reads)
{
	p->succeeded = compare_all(m, t, reads);
	p->ops = p->succeeded ? t->success : t->failure;
	p->n = p->succeeded ? t->nsuccess : t->nfailure;
	p->inner = NULL;
	for (size_t i = 0; i < p->n; i++) {
		if (p->ops[i].kind != REQ_TXN)
			continue;
		if (!p->inner)
			p->inner = xcalloc(p->n, sizeof *p->inner);
		make_plan(m, &p->ops[i].txn, &p->inner[i], reads);
	}
}

static void free_plan(struct plan *p)
{
	for (size_t i = 0; p->inner && i < p->n; i++)
		free_plan(&p->inner[i]);
	free(p->inner);
}

static enum error check_range(const struct member *m, const struct range_request *q)
{
	if (q->revision == 0) /* a negative one is not "now" here (etcd: checkRequestRange) */
		return ERR_NONE;
	if (q->revision > m->store.current_rev)
		return ERR_FUTURE_REV;
	return q->revision < m->store.compact_rev ? ERR_COMPACTED : ERR_NONE;
}

/* Checks the puts, or the ranges, in order. */
static enum error check_plan(const struct member *m, const struct plan *p, bool puts)
{
	enum error e = ERR_NONE;

	for (size_t i = 0; i < p->n && !e; i++) {
		if (p->ops[i].kind == REQ_TXN)
			e = check_plan(m, &p->inner[i], puts);
		else if (p->ops[i].kind == REQ_PUT && puts)
			e = server_check_put(m, &p->ops[i].put);
		else if (p->ops[i].kind == REQ_RANGE && !puts)
			e = check_range(m, &p->ops[i].range);
	}
	return e;
}

/* The same of the ranges in inner transactions alone: they are not struck out. */
static enum error check_inner_ranges(const struct member *m, const struct plan *p)
{
	enum error e = ERR_NONE;

	for (size_t i = 0; p->inner && i < p->n && !e; i++)
		if (p->ops[i].kind == REQ_TXN)
			e = check_plan(m, &p->inner[i], false);
	return e;
}

static enum error check_in_order(const struct member *m, const struct plan *p, bool ranges)
{
	enum error e = ERR_NONE;

	for (size_t i = 0; i < p->n && !e; i++) {
		if (p->ops[i].kind == REQ_TXN)
			e = check_in_order(m, &p->inner[i], true);
		else if (p->ops[i].kind == REQ_PUT)
			e = server_check_put(m, &p->ops[i].put);
		else if (p->ops[i].kind == REQ_RANGE && ranges)
			e = check_range(m, &p->ops[i].range);
	}
	return e;
}

/* Everything is checked before anything is written. */
static enum error refuse(const struct member *m, const struct plan *p, bool write, bool heard)
{
	bool checks_reads = heard || etcd_has(m->etcd_version, ETCD_ALL_CHECK_TXN_READS);

	if (etcd_has(m->etcd_version, ETCD_TXN_CHECKED_IN_ORDER))
		return check_in_order(m, p, checks_reads);
	enum error e = write ? check_plan(m, p, true) : ERR_NONE;

	if (e)
		return e;
	return checks_reads ? check_plan(m, p, false) : check_inner_ranges(m, p);
}

enum error server_refuse_txn(struct member *m, const struct txn_request *t)
{
	struct plan p;
	uint64_t uncounted = 0;

	make_plan(m, t, &p, &uncounted);
	enum error e = refuse(m, &p, true, false);
	free_plan(&p);
	return e;
}

/* Headers inside a transaction's answer carry the revision alone. */
static void plain_header(struct response *r)
{
	r->header = (struct response_header){.revision = r->header.revision};
}

static void run_plan(struct member *m, const struct plan *p, struct mvcc_txn *t,
		     struct response *out)
{
	struct response *list = heap_alloc(m->answers, (p->n + 1) * sizeof *list);

	for (size_t i = 0; i < p->n; i++) {
		const struct request *op = &p->ops[i];
		if (op->kind == REQ_RANGE && !server_is_heard(m)) {
			list[i] = (struct response){.kind = REQ_RANGE};
		} else if (op->kind == REQ_PUT) {
			list[i] = *server_txn_put(m, t, &op->put);
		} else if (op->kind == REQ_DELETE_RANGE) {
			list[i] = *server_txn_delete(m, t, &op->del);
		} else if (op->kind == REQ_TXN) {
			list[i] = (struct response){.kind = REQ_TXN};
			run_plan(m, &p->inner[i], t, &list[i]);
		} else {
			list[i] = *server_apply_range(m, &op->range, t ? mvcc_txn_rev(t) : 0);
		}
		plain_header(&list[i]);
	}
	out->txn.succeeded = p->succeeded;
	out->txn.responses = list;
	out->txn.n = p->n;
}

static bool writes(const struct txn_request *t)
{
	struct request whole = {.kind = REQ_TXN, .txn = *t};

	return request_is_write(&whole);
}

struct response *server_apply_txn(struct member *m, const struct txn_request *t,
				  struct row_memo *memo)
{
	struct response *r = server_response(m, REQ_TXN);
	bool write = writes(t);
	struct mvcc_txn txn;
	struct plan p;

	make_plan(m, t, &p, &m->stats.ranges);
	r->error = refuse(m, &p, write, server_is_heard(m));
	if (!r->error && write) {
		mvcc_txn_begin(&txn, &m->store, memo);
		run_plan(m, &p, &txn, r);
		r->header.revision = mvcc_txn_rev(&txn);
		server_end_write(m, &txn);
	} else if (!r->error) {
		run_plan(m, &p, NULL, r);
	}
	free_plan(&p);
	return r;
}

/* check perf and check datascale (etcd: check.go): many clients put keys under a prefix, and how
 * fast they were answered is judged; then the keys are deleted.  All in the cluster's own time:
 * `net` and `disk` are what makes it slow.
 *
 * Each client is a job of its own in the background.  It adds what it has seen to the command's job
 * when it is done.
 */
#include <inttypes.h>
#include <math.h>
#include <stdio.h>

#include "shell/interpreter/command.h"

enum { LOAD_AUTO_COMPACT, LOAD_AUTO_DEFRAG, LOAD_LOAD, LOAD_PREFIX, LOAD_FLAGS };
enum { PERF_MS = 60000, LATE_MS = 10000, VALUE_SIZE = 1024, EVENTS_A_WRITE_MAX = 256 };

#define LOAD_FLAG_ROWS(prefix)                                                                     \
	{                                                                                          \
		[LOAD_AUTO_COMPACT] = {.name = "auto-compact",                                     \
				       .type = FLAG_BOOL,                                          \
				       .help = "compact the history afterwards"},                  \
		[LOAD_AUTO_DEFRAG] = {.name = "auto-defrag",                                       \
				      .type = FLAG_BOOL,                                           \
				      .help = "defragment the members afterwards"},                \
		[LOAD_LOAD] = {.name = "load",                                                     \
			       .type = FLAG_STRING,                                                \
			       .fallback = "s",                                                    \
			       .values = "s|m|l|xl",                                               \
			       .help = "set the size of the workload"},                            \
		[LOAD_PREFIX] = {.name = "prefix",                                                 \
				 .type = FLAG_STRING,                                              \
				 .fallback = prefix,                                               \
				 .help = "write the keys under this prefix"},                      \
	}

static const struct flag_row perf_flags[LOAD_FLAGS] = LOAD_FLAG_ROWS("/etcdctl-check-perf/");
static const struct flag_row scale_flags[LOAD_FLAGS] = LOAD_FLAG_ROWS("/etcdctl-check-datascale/");

extern const struct command_row cmd_check_datascale;

/* The loads s, m, l and xl: writes a second in perf, writes in all in datascale; clients. */
static const struct model {
	const char *name, *full_name;
	uint32_t rate, perf_clients, total, scale_clients;
} models[] = {
    {"s", "small", 150, 50, 10000, 50},
    {"m", "medium", 1000, 200, 100000, 200},
    {"l", "large", 8000, 500, 1000000, 500},
    {"xl", "xLarge", 15000, 1000, 3000000, 1000},
};

static bool is_scale(const struct job *j)
{
	return j->row == &cmd_check_datascale;
}

/* The state of the command's job, and of each of its clients. */
struct load {
	uint64_t number;  /* the same in the job and its clients */
	uint32_t clients; /* still at work; of a client: which one it is */
	uint32_t rate;	  /* writes wanted a second; 0: as many as can be */
	uint32_t left;	  /* of a client: writes to go; 0: until the end */
	uint32_t done, failed;
	int64_t begin_ms, end_ms, sent_ms, next_us, every_us, slowest_ms;
	double sum, squares; /* of the times, in milliseconds */
	struct bytes prefix, value;
	const struct model *model;
	bool is_client, compact, defrag;
};

static const struct job_state_kind load_kind = {sizeof(struct load)};

static struct load *load(const struct job *j)
{
	return job_state(j, &load_kind);
}

/* The clients. */

static bool owns(const struct job *j, const struct job *client)
{
	return load(j) && !load(j)->is_client && load(j)->number == load(client)->number;
}

static const struct job *owner(const struct shell *s, const struct job *client)
{
	if (s->fg && owns(s->fg, client))
		return s->fg;
	for (size_t i = 0; i < s->bg.n; i++)
		if (owns(s->bg.v[i], client))
			return s->bg.v[i];
	return NULL;
}

static void put_next(struct shell *s, struct job *c);

static void leave(struct shell *s, struct job *c)
{
	const struct job *found = owner(s, c);

	command_end(c);
	if (!found)
		return;
	struct job *j = shell_edit_job(s, found);
	load(j)->done += load(c)->done;
	load(j)->failed += load(c)->failed;
	load(j)->sum += load(c)->sum;
	load(j)->squares += load(c)->squares;
	if (load(c)->slowest_ms > load(j)->slowest_ms)
		load(j)->slowest_ms = load(c)->slowest_ms;
	load(j)->clients--;
}

static void answered(struct shell *s, struct job *c)
{
	int64_t took = s->w->now_ms - load(c)->sent_ms;

	if (c->results[0]->error == ERR_NONE)
		load(c)->done++;
	else
		load(c)->failed++;
	s->instant_bound += EVENTS_A_WRITE_MAX; /* a finite load is not a livelock */
	load(c)->sum += (double)took;
	load(c)->squares += (double)took * (double)took;
	if (took > load(c)->slowest_ms)
		load(c)->slowest_ms = took;
	load(c)->next_us += load(c)->every_us;
	int64_t next = load(c)->next_us / 1000;
	if ((load(c)->left && --load(c)->left == 0) || next >= load(c)->end_ms)
		leave(s, c);
	else if (next > s->w->now_ms)
		command_wait(c, next, put_next);
	else
		put_next(s, c);
}

static void put_next(struct shell *s, struct job *c)
{
	struct request *req = command_request(s, REQ_PUT);
	struct buf key = {0};

	if (s->w->now_ms >= load(c)->end_ms || !owner(s, c)) {
		leave(s, c);
		return;
	}
	buf_put_bytes(&key, load(c)->prefix);
	buf_printf(&key, "%" PRIu32 "/%" PRIu32, load(c)->clients, load(c)->done + load(c)->failed);
	req->put.key = command_keep(s, buf_bytes(&key));
	req->put.value = load(c)->value;
	buf_free(&key);
	load(c)->sent_ms = s->w->now_ms;
	c->ncalls = 0;
	command_call(s, c, req, answered);
}

static void add_client(struct shell *s, const struct job *j, uint32_t i, uint32_t clients,
		       uint32_t rate, uint32_t left)
{
	struct job *c = job_new_helper(s, j);
	struct load *own = job_add_state(c, &load_kind);

	c->timeout_ms = INT64_MAX;
	*own = (struct load){.is_client = true,
			     .number = load(j)->number,
			     .clients = i,
			     .left = left,
			     .end_ms = load(j)->end_ms,
			     .prefix = load(j)->prefix,
			     .value = load(j)->value};
	load(c)->every_us = rate ? ((int64_t)clients * 1000000 + rate - 1) / rate : 0;
	load(c)->next_us = s->w->now_ms * 1000 + load(c)->every_us * i / clients;
	command_wait(c, load(c)->next_us / 1000, put_next);
	shell_add_background(s, c);
}

/* The command. */

static void finished(struct shell *s, struct job *j)
{
	if (load(j)->failed || j->failed)
		s->exit_status = STATUS_ERROR;
	command_end(j);
}

static void defragment(struct shell *s, struct job *j)
{
	if (!load(j)->defrag) {
		finished(s, j);
		return;
	}
	j->ncalls = 0;
	command_call(s, j, command_request(s, REQ_DEFRAGMENT), finished);
}

static void deleted(struct shell *s, struct job *j)
{
	struct request *req = command_request(s, REQ_COMPACTION);

	if (!load(j)->compact || j->results[0]->error != ERR_NONE) {
		defragment(s, j);
		return;
	}
	req->compaction.revision = j->results[0]->header.revision;
	j->ncalls = 0;
	command_call(s, j, req, defragment);
}

static void delete_keys(struct shell *s, struct job *j)
{
	struct request *req = command_request(s, REQ_DELETE_RANGE);

	req->del.range = command_prefix(s, load(j)->prefix);
	j->timeout_ms = INT64_MAX;
	j->ncalls = 0;
	command_call(s, j, req, deleted);
}

static void judge_perf(struct shell *s, struct job *j)
{
	const struct load *l = load(j);
	struct buf *out = command_out(s);
	double n = l->done + l->failed, mean = n > 0 ? l->sum / n : 0;
	double deviation = n > 1 ? sqrt(fmax(0, (l->squares - n * mean * mean) / n)) / 1000 : 0;
	double slowest = (double)l->slowest_ms / 1000;
	double rate = l->done / ((double)(s->w->now_ms - l->begin_ms) / 1000);
	bool good = l->failed == 0;

	if (!good)
		buf_printf(out, "FAIL: too many errors\nFAIL: %" PRIu32 " writes failed\n",
			   l->failed);
	bool enough = rate / l->rate > 0.9;
	buf_printf(out,
		   enough ? "PASS: Throughput is %d writes/s\n"
			  : "FAIL: Throughput too low: %d writes/s\n",
		   (int)ceil(rate));
	buf_printf(out,
		   slowest > 0.5 ? "Slowest request took too long: %fs\n"
				 : "PASS: Slowest request took %fs\n",
		   slowest);
	buf_printf(out, deviation > 0.1 ? "Stddev too high: %fs\n" : "PASS: Stddev is %fs\n",
		   deviation);
	good &= enough && slowest <= 0.5;
	buf_puts(out, good ? "PASS\n" : "FAIL\n");
	j->failed = !good;
}

static void size_is_known(struct shell *s, struct job *j)
{
	const struct response *r = j->results[0];

	if (r->error != ERR_NONE)
		command_fail(s, j, STATUS_ERROR, "%s", response_error_text(r));
	else if (load(j)->failed)
		buf_printf(command_out(s),
			   "FAIL: too many errors\nFAIL: %" PRIu32 " writes failed\n",
			   load(j)->failed);
	else
		buf_printf(command_out(s), "PASS: Approximate store size used : %.2f MB.\n",
			   (double)(r->status->db_size - j->id) / 1e6);
	if (r->error == ERR_NONE)
		delete_keys(s, j);
}

/* The clients have ended, or have had time enough to. */
static void collect(struct shell *s, struct job *j)
{
	enum { LOOK_AGAIN_MS = 100 };

	if (load(j)->clients && s->w->now_ms < load(j)->end_ms + LATE_MS) {
		command_wait(j, s->w->now_ms + LOOK_AGAIN_MS, collect);
	} else if (is_scale(j)) {
		j->ncalls = 0;
		command_call(s, j, command_request(s, REQ_STATUS), size_is_known);
	} else {
		judge_perf(s, j);
		delete_keys(s, j);
	}
}

static void begin(struct shell *s, struct job *j, uint32_t clients, uint32_t rate, uint32_t total)
{
	load(j)->begin_ms = s->w->now_ms;
	load(j)->end_ms = rate ? s->w->now_ms + PERF_MS : INT64_MAX - LATE_MS;
	load(j)->number = j->calls[0];
	load(j)->clients = clients;
	load(j)->rate = rate;
	for (uint32_t i = 0; i < clients; i++)
		add_client(s, j, i, clients, rate, total / clients);
	j->ncalls = 0; /* it waits for time, not for an answer: no patience is lost */
	command_wait(j, rate ? load(j)->end_ms : s->w->now_ms + 1, collect);
}

static void start(struct shell *s, struct job *j)
{
	const struct model *m = load(j)->model;

	if (is_scale(j)) {
		j->id = j->results[0]->error == ERR_NONE ? j->results[0]->status->db_size : 0;
		buf_printf(command_out(s),
			   "Start data scale check for work load [%" PRIu32
			   " key-value pairs, %d bytes per key-value, %" PRIu32
			   " concurrent clients].\n",
			   m->total, VALUE_SIZE, m->scale_clients);
		begin(s, j, m->scale_clients, 0, m->total);
	} else {
		begin(s, j, m->perf_clients, m->rate, 0);
	}
}

static void prefix_is_looked_at(struct shell *s, struct job *j)
{
	const struct response *r = j->results[0];

	if (r->error != ERR_NONE) {
		command_fail(s, j, STATUS_ERROR, "%s", response_error_text(r));
	} else if (r->range.n) {
		struct bytes p = load(j)->prefix;
		command_fail(
		    s, j, STATUS_INVALID_INPUT,
		    "prefix \"%.*s\" has keys. Delete with etcdctl del --prefix %.*s first",
		    (int)p.n, p.p, (int)p.n, p.p);
	} else if (is_scale(j)) {
		j->ncalls = 0;
		command_call(s, j, command_request(s, REQ_STATUS), start);
	} else {
		start(s, j);
	}
}

/* NULL: there is none of that name, and the job has failed. */
static const struct model *read_model(struct shell *s, struct job *j, struct bytes name)
{
	for (size_t i = 0; i < sizeof models / sizeof *models; i++)
		if (bytes_is(name, models[i].name) || bytes_is(name, models[i].full_name))
			return &models[i];
	command_fail(s, j, STATUS_BAD_FEATURE, "unknown load option %.*s", (int)name.n, name.p);
	return NULL;
}

static void check_perf_run(struct shell *s, struct job *j, const struct parsed *p)
{
	struct request *req = command_request(s, REQ_RANGE);
	const struct model *model = read_model(s, j, flag_text(p, LOAD_LOAD));
	char value[VALUE_SIZE];

	if (!model || !command_client(s, j, p))
		return;
	job_add_state(j, &load_kind);
	load(j)->model = model;
	memset(value, 'x', sizeof value);
	load(j)->value = command_keep(s, (struct bytes){value, sizeof value});
	load(j)->prefix = command_keep(s, flag_text(p, LOAD_PREFIX));
	load(j)->compact = flag_bool(p, LOAD_AUTO_COMPACT);
	load(j)->defrag = flag_bool(p, LOAD_AUTO_DEFRAG);
	req->range.range = command_prefix(s, load(j)->prefix);
	req->range.limit = 1;
	command_call(s, j, req, prefix_is_looked_at);
}

const struct command_row cmd_check_perf = {
    .name = "check perf",
    .group = GROUP_ETCDCTL,
    .usage = "check perf [options]",
    .summary = "Measures the cluster's write performance under load",
    .example = "check perf",
    .cost = "Each write adds one log entry and one revision, and so does the final delete. With "
	    "--load=s, there are 9000 writes.",
    .flags = perf_flags,
    .nflags = LOAD_FLAGS,
    .run = check_perf_run,
};

const struct command_row cmd_check_datascale = {
    .name = "check datascale",
    .group = GROUP_ETCDCTL,
    .usage = "check datascale [options]",
    .summary = "Measures how much storage a workload needs",
    .example = "check datascale",
    .cost = "Each write adds one log entry and one revision, and so does the final delete. With "
	    "--load=s, there are 10000 writes.",
    .flags = scale_flags,
    .nflags = LOAD_FLAGS,
    .run = check_perf_run,
};

#include "sim/cluster/logs/logs.h"

#include "sim/cluster/world.h"

void logs_clear(struct world *w)
{
	w->logs.count = 0;
	for (struct member_log *log = w->logs.of; log < w->logs.of + MEMBERS_MAX; log++) {
		log->newest = log->earlier_list = NULL;
		log->count = 0;
	}
}

static const char *keep(struct world *w, const char *text)
{
	return text ? heap_dup_bytes(w->heap, text, strlen(text)) : "";
}

void logs_add(struct world *w, unsigned member, enum line_level level, const char *message,
	      const char *fields)
{
	if (w->logs.raft_level == LOG_NONE)
		return;
	struct member_log *log = &w->logs.of[member - 1];
	struct log_line *line = heap_alloc(w->heap, sizeof *line);

	if (log->count++ % LOG_LIST_LINES == 0) {
		log->earlier_list = log->newest;
		log->newest = NULL;
	}
	*line = (struct log_line){.previous = log->newest,
				  .number = ++w->logs.count,
				  .ms = w->now_ms,
				  .member = (uint8_t)member,
				  .level = level,
				  .message = keep(w, message),
				  .fields = keep(w, fields)};
	log->newest = line;
}

uint64_t member_log_dropped(const struct member_log *log)
{
	uint64_t lists = (log->count + LOG_LIST_LINES - 1) / LOG_LIST_LINES;

	return lists > 2 ? (lists - 2) * LOG_LIST_LINES : 0;
}

/* The log omits the lines of raft_new, during which the member has no Raft yet.  They name the voters, which
 * etcd learns only later, from its entries. */
static void take_raft_line(void *arg, enum log_level level, const char *text)
{
	static const enum line_level levels[] = {[LOG_INFO] = LINE_INFO,
						 [LOG_WARN] = LINE_WARN,
						 [LOG_ERROR] = LINE_ERROR,
						 [LOG_FATAL] = LINE_FATAL};
	const struct member_log *log = arg;
	struct world *w = log->world;
	unsigned member = (unsigned)(log - w->logs.of) + 1;
	enum trace_level traced = level < LOG_INFO ? TRACE_ALL : TRACE_RAFT;

	if (trace_wants(w->trace, traced))
		trace_add(w->trace, &(struct trace_record){.kind = TRACE_LOG,
							   .level = (uint8_t)traced,
							   .member = (uint8_t)member,
							   .log_line = keep(w, text)});
	if (level >= LOG_INFO && world_member(w, member)->raft)
		logs_add(w, member, levels[level], text, NULL);
}

struct raft_logger logs_raft_logger(struct world *w, unsigned member)
{
	struct member_log *log = &w->logs.of[member - 1];

	log->world = w;
	return (struct raft_logger){
	    .level = w->logs.raft_level, .line = take_raft_line, .arg = log};
}

void logs_bind(struct world *w)
{
	for (unsigned member = 1; member <= MEMBERS_MAX; member++) {
		struct raft_logger logger = logs_raft_logger(w, member);

		if (member <= w->nmembers && world_member(w, member)->raft)
			raft_set_logger(world_member(w, member)->raft, logger);
	}
}

void logs_turn_off(struct world *w)
{
	if (w->trace)
		return;
	w->logs.raft_level = LOG_NONE;
	logs_bind(w);
}

/* What watch, watch -i, watcher and informer have in common: flags, arguments, the start. */
#ifndef CMD_WATCH_START_H
#define CMD_WATCH_START_H

#include "shell/interpreter/command.h"
#include "etcd/api/version.h"

/* Flags of watch and watcher, in these places of their tables. */
enum { WATCH_PREFIX, WATCH_PREV_KV, WATCH_REV, WATCH_PROGRESS, WATCH_COMMON };

#define WATCH_COMMON_FLAGS                                                                         \
	[WATCH_PREFIX] = {.name = "prefix",                                                        \
			  .type = FLAG_BOOL,                                                       \
			  .help = "watch every key with the given prefix"},                        \
	[WATCH_PREV_KV] = {.name = "prev-kv",                                                      \
			   .type = FLAG_BOOL,                                                      \
			   .help = "also print the previous key-value pair"},                      \
	[WATCH_REV] = {.name = "rev",                                                              \
		       .type = FLAG_INT64,                                                         \
		       .help = "start at this revision, which may be in the past"},                \
	[WATCH_PROGRESS] = {.name = "progress-notify",                                             \
			    .since = ETCD_3_5,                                                     \
			    .type = FLAG_BOOL,                                                     \
			    .help = "request progress notifications while the watch is idle "      \
				    "(every ten minutes by default)"}

/* How many arguments are key and range_end. */
size_t watch_arguments(const struct parsed *p);
/* etcdctl's text; NULL: it is right. */
const char *watch_count_is_wrong(size_t n);
/* What arguments (there are one or two) and the common flags say.  Returns etcdctl's text for what
 * is wrong with them, or NULL. */
const char *watch_read(struct shell *s, const struct parsed *p, struct watch_options *o);
/* Starts the watcher; resume is called when it is there or has been refused (NULL: the command ends
 * then). */
void watch_start(struct shell *s, struct job *j, struct watch_options *o,
		 void (*resume)(struct shell *, struct job *));
/* Returns true if the job's watchers print as etcdctl does: after `set watch-output etcdctl`, into a
 * filter, or with -w or --hex. */
bool watch_prints_as_etcdctl(const struct shell *s, const struct job *j);
/* Fails the job and returns false if events cannot be printed in its format. */
bool watch_check_format(struct shell *s, struct job *j);
/* Says that the watcher is there; false: it was refused. */
bool watch_created(struct shell *s, struct job *j);

#endif

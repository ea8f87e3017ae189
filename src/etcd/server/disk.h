/* A member's disk: how slow it is, what a crash leaves of what was not synced, and what has been
 * done to it from outside.
 *
 * The log is kept as records (etcd/wal/wal.h), and becomes bytes only when something has happened to
 * some of them: then a starting process reads the very bytes that etcd would read (etcd/wal/record.h).
 */
#ifndef SERVER_DISK_H
#define SERVER_DISK_H

#include <stdint.h>

/* How many of the written but unsynced records a crash loses. */
enum lose_unsynced {
	LOSE_ALL,
	LOSE_NONE,
	LOSE_PART /* so many bytes of them as are drawn: the last record may be torn */
};

/* Whose data directory an added member finds on its machine. */
enum left_over { LEFT_NOTHING, LEFT_BY_REMOVAL, LEFT_BY_RESTORE };

struct disk {
	uint32_t delay_ms, delay_most_ms; /* an fsync takes a time from here to there */
	bool full;			  /* no file can grow */
	uint8_t lose;			  /* enum lose_unsynced */
	/* Its data directory was emptied, so often; and has not been started from since. */
	uint32_t wiped;
	bool empty;
	/* An earlier member has left its data directory where this one was added.  The new one cannot
	 * start on it. */
	enum left_over left_over;
	/* Damage that no cluster promises to survive: a value of the store was changed; synced
	 * records of the log are gone. */
	bool store_damaged, log_damaged;
	/* etcd's own fault: it has refused what the others have carried out (apply.c). */
	bool store_split;
};

#endif

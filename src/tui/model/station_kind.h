/* The stations of the path strip that code refers to.  Every other one has only a name. */
#ifndef TUI_MODEL_STATION_KIND_H
#define TUI_MODEL_STATION_KIND_H

enum station_kind {
	AT_OTHER,
	/* a write */
	AT_FORWARD,
	AT_APPEND,
	AT_FSYNC,
	AT_MSG_APP,
	AT_ACK,
	AT_COMMIT,
	AT_APPLY,
	AT_REPLY,
	AT_WATCH,
	/* a read */
	AT_READ_INDEX,
	AT_MAJORITY,
	AT_KEY_INDEX,
	AT_BBOLT,
	/* an election or a repair */
	AT_TIMEOUT,
	AT_PRE_VOTE,
	AT_VOTE,
	AT_LEADER,
	AT_EMPTY_ENTRY,
	AT_CONFLICT,
	AT_TRUNCATE,
	AT_MSG_SNAP,
	/* a watcher or a lease */
	AT_UNSYNCED,
	AT_REPLAY,
	AT_EXPIRY,
	AT_REVOKE,
	STATION_KIND_COUNT
};

/* Returns the static name that the strip shows, or NULL for AT_OTHER. */
const char *station_name(enum station_kind kind);

#endif

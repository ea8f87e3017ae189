#include "tui/model/station_kind.h"

static const char *const names[STATION_KIND_COUNT] = {
    [AT_FORWARD] = "forward",	[AT_APPEND] = "append",
    [AT_FSYNC] = "WAL fsync",	[AT_MSG_APP] = "MsgApp",
    [AT_ACK] = "ack",		[AT_COMMIT] = "commit",
    [AT_APPLY] = "apply",	[AT_REPLY] = "reply",
    [AT_WATCH] = "watch",	[AT_READ_INDEX] = "ReadIndex",
    [AT_MAJORITY] = "majority", [AT_KEY_INDEX] = "keyIndex",
    [AT_BBOLT] = "bbolt",	[AT_TIMEOUT] = "timeout",
    [AT_PRE_VOTE] = "pre-vote", [AT_VOTE] = "vote",
    [AT_LEADER] = "leader",	[AT_EMPTY_ENTRY] = "empty entry",
    [AT_CONFLICT] = "conflict", [AT_TRUNCATE] = "truncate",
    [AT_MSG_SNAP] = "MsgSnap",	[AT_UNSYNCED] = "unsynced",
    [AT_REPLAY] = "replay",	[AT_EXPIRY] = "expiry",
    [AT_REVOKE] = "revoke",
};

const char *station_name(enum station_kind kind)
{
	return names[kind];
}

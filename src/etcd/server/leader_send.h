/* When a leader sends an entry to its followers (the setting leader-send).
 *
 * etcd always sends in parallel with its own fsync.  If an fsync takes no time, the order matters only
 * to a fault between the two, and one step after the other is easier to follow.
 */
#ifndef ETCD_SERVER_LEADER_SEND_H
#define ETCD_SERVER_LEADER_SEND_H

enum leader_send {
	SEND_AFTER_FSYNC,
	SEND_PARALLEL,
	SEND_AUTO, /* in parallel if the leader's disk has a delay */
};

#endif

/* Log lines about the connections between members. */
#include "explain/errors.h"

static const struct known_error rows[] = {
    {.title = "a peer refuses connections",
     .patterns = PATTERNS("\"remote-member-id\"<text>connection refused",
			  "cluster response<text>connection refused",
			  "version of member <id>connection refused",
			  ":2380: {connect: |getsockopt: |}connection refused",
			  "{rafthttp|remote-peer-id|\"peer-id\"|health check for peer|reach the "
			  "peer}<text>connection refused",
			  "prober detected unhealthy status<text>connection refused"),
     .unless = "read udp|proxyconnect",
     .cleared_by = "became active",
     .cause = "Nothing listens on another member's peer port: that member is not running, or "
	      "listens on another address. That is normal while members start one after another.",
     .commands = {CHECK_STATUS, "ss -ltnp  # on that machine"},
     .fix = "Start that member; its log says why it stopped. Check its --listen-peer-urls. An "
	    "outdated address comes from the stored member list: correct it with `member update`. "
	    "That command needs a quorum. Without a quorum, restore the old addresses, "
	    "or " SEE_NO_LEADER ".",
     .rank = RANK_ROOT_CAUSE,
     .demos = {9}},
    {.title = "a joining member found no peer with a quorum",
     .patterns =
	 PATTERNS("{failed to get downgrade enabled status|failed to convert response}<text>"
		  "failed linearized read<reason>invalid syntax"),
     .cause =
	 "From etcd 3.5 on, a new member asks each peer for a linearizable read before it joins. "
	 "A peer that needs the new member for its quorum times out, after 7 s by default "
	 "(etcd issue 18385). The cluster is unavailable meanwhile.",
     .commands = {CHECK_STATUS},
     .fix = "The member joins when all peers have timed out, so wait. If there is still no leader, "
	    "start the members that are down. Next time use `member add --learner`, and then "
	    "`member promote`.",
     .rank = RANK_ROOT_CAUSE,
     .severity = SEVERITY_WARNING,
     .demos = {12}},
    {.title = "a peer is unreachable",
     .patterns = PATTERNS(
	 "health check for peer <id> could not connect", "prober detected unhealthy status",
	 "failed to reach the peer<URL>URL", "cannot get the version of member",
	 "failed to get version\",\"remote-member-id", "get cluster response",
	 "failed to send message to <~> because it is unreachable{| [next <~> match}",
	 "the connection to peer <~> is unhealthy", "failed to get downgrade enabled status",
	 "\"failed to get version\"", "rafthttp: roundtripping error"),
     .cleared_by = "became active",
     .cause = "This member gets no valid response from another member's peer port.",
     .commands = {CHECK_STATUS},
     .fix = "Start that member, or repair its name, firewall rule or certificate. If it runs, read "
	    "its log and check its load. \"Forbidden\" or another HTTP status usually comes from "
	    "HTTPS_PROXY.",
     .rank = RANK_WRAPPER,
     .demos = {9}},
    {.patterns = PATTERNS(
	 "lost TCP streaming connection with remote peer",
	 "lost the TCP streaming connection with peer", "peer <id>became inactive",
	 "failed to {read|write|dial|heartbeat} <~> on {stream Msg|stream Message|pipeline}",
	 "the connection with <~> became inactive"),
     .cleared_by = "became active",
     .cause = "The connection to another member broke or could not be made: one of the two stopped "
	      "or stalled, or the network or a proxy cut it.",
     .commands = {CHECK_STATUS},
     .fix = "No action is needed if it happens once and \"became active\" follows. Otherwise start "
	    "that member, or check its log, its load and the network.",
     .severity = SEVERITY_WARNING,
     .demos = {9}},
    {.title = "messages to an inactive peer are dropped",
     .patterns = PATTERNS(
	 "dropped internal Raft message since sending buffer is "
	 "full<fields>\"remote-peer-active\":false",
	 "dropped Raft message since sending buffer is full<fields>\"remote-peer-active\":false"),
     .cleared_by = "became active",
     .cause = "Messages are dropped because there is no connection to the other member. Despite "
	      "\"overloaded network\", it is usually down or unreachable.",
     .commands = {CHECK_STATUS},
     .fix = "Start that member, or repair the connection to its peer port.",
     .demos = {9}},
    {.title = "sending buffer is full",
     .patterns = PATTERNS("{since|'s} {sending|receiving} buffer is full",
			  "buffer is full (<~>overloaded network)"),
     .cause = "Raft messages pile up, because a member or the network is slow or down. Committed "
	      "data is safe, but a dropped proposal (MsgProp) makes its request time out.",
     .commands = {CHECK_STATUS},
     .fix = "Check that the other member is running, then its load and the network.",
     .severity = SEVERITY_WARNING},
    {.title = "a Raft message did not get through",
     .patterns =
	 PATTERNS("failed to read Raft message", "failed to decode Raft message",
		  "failed to unmarshal Raft message", "rafthttp: failed to dial",
		  "rafthttp: error posting to", "sender: error posting to",
		  "failed to process Raft message", "unexpected http status <~> while posting to"),
     .cause = "A transfer between two members failed, or the receiver did not accept the message. "
	      "Raft sends log entries again.",
     .fix = "If it repeats, check that both run, and check any proxy or firewall between the peer "
	    "ports.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_WARNING},
    {.patterns = PATTERNS("the clock difference against peer <id> is too high",
			  "prober found high clock drift"),
     .cause = "Two members' clocks differ by more than 1 s, or the probe was that slow. Raft and "
	      "leases do not need synchronised clocks; certificates, JWT tokens and v2 TTLs do.",
     .commands = {"date  # on both machines"},
     .fix = "If the clocks differ, enable NTP. If they agree, check that peer's connection and "
	    "load. A clock difference does not cause elections.",
     .severity = SEVERITY_WARNING},
    {.title = "the peer URL leads to another service",
     .patterns = PATTERNS(
	 "into Go value of type probing.Health", "{failed to|could not} unmarshal cluster response",
	 "could not parse the cluster ID from cluster res",
	 "failed to unmarshal the response body got from the peerURL",
	 "health check for peer <text>invalid character{| <~> looking for beginning of value}",
	 "unhandled http status {400|403|502|503}",
	 "unexpected http status {Not Found|Bad Gateway|Service Unavailable|Bad Request} while "
	 "posting"),
     .cause = "Something responded at the peer URL, but not as an etcd peer does. It may be a "
	      "client port or a proxy.",
     .commands = {CHECK_MEMBERS},
     .fix = "Compare that member's listed peer URL with its --listen-peer-urls, and correct the "
	    "wrong one.",
     .rank = RANK_ROOT_CAUSE},
    {.title = "the peer stream is garbled",
     .patterns =
	 PATTERNS("failed to parse type <~> in msgappv2 stream", "rafthttp: error limit exceeded"),
     .cause = "Bytes from a peer are not a valid Raft message, or announce a message above the "
	      "size limit.",
     .fix = "Check the network cards, memory and any proxy between the members. Peer TLS detects "
	    "changed bytes.",
     .rank = RANK_ROOT_CAUSE},
    {.patterns = PATTERNS("failed to send database snapshot",
			  "database snapshot [<index>] failed to be sent out",
			  "failed to save incoming database snapshot", "failed to save KV snapshot",
			  "failed to write database snapshot out", "failed to write v2 snapshot",
			  "snapshot failed, resumed sending replication"),
     .cause = "The leader could not transfer its database to a follower that is too far behind for "
	      "log entries. It will retry.",
     .fix = "Check that the follower runs, then its disk space and the network between the two. "
	    "For a member that was added but has not started, this is expected.",
     .demos = {11}},
};

const struct error_table errors_peers = {rows, sizeof rows / sizeof *rows, CHECK_STATUS};

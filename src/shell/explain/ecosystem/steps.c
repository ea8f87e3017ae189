/* Steps that many programs report in their own words.  A known reason in the line takes precedence. */
#include "shell/explain/errors.h"

#define FAILED_TO "{failed to|fail to|unable to|could not|couldn't|cannot|can't|can not}"

static const struct known_error rows[] = {
    {
	.title = "a member could not join etcd",
	.patterns =
	    {"Waiting for other members to finish joining etcd cluster", "etcd cluster join failed",
	     "Waiting to retrieve etcd cluster member list", "failed to get etcd MemberList",
	     "error adding etcd member", "error creating local etcd static pod manifest file",
	     "failed to build initial etcd cluster", "ETCD join failed",
	     FAILED_TO " {add|join|promote} <~>etcd {member|cluster|learner}",
	     FAILED_TO " {add|promote} <~>member<~> etcd", "Promoting the learner <id> failed",
	     "error execution phase etcd-join", "Failed to reconcile etcd plane: Failed to add",
	     "failed to {sync|synchronize} etcd config", "error {joining|promoting} <~>etcd",
	     "phase control-plane-join/etcd", FAILED_TO " add new member<text>etcd"},
	.unless = "finalizer",
	.rank = RANK_WRAPPER,
	.cause = "Adding, starting or promoting a new member failed or is being retried. The "
		 "member list shows how far the join has progressed.",
	.commands = {CHECK_MEMBERS "  # needs a quorum", CHECK_STORED_MEMBERS},
	.fix = "If the member is not listed, check its access to port 2379, and that no other "
	       "member is down or joining. If it is unstarted or still a learner, read its own "
	       "log, and check port 2380 in both directions. A second voter that does not start "
	       "costs the quorum: start it, or " SEE_NO_LEADER ".",
    },
    {
	.title = "a member could not be removed",
	.patterns = {FAILED_TO " {remove|delete} <~>etcd member", "error removing etcd member",
		     "failed to leave etcd",
		     FAILED_TO " {remove|delete} <~>{member|node|host}<~> from etcd cluster",
		     FAILED_TO " remove member<text>etcd",
		     "etcd<text>failed to {remove member|leave cluster}",
		     "sequence<text>failed to leave cluster"},
	.unless = "finalizer|member dir|member data",
	.rank = RANK_STEP,
	.cause = "The removal was rejected or not confirmed, or the member was gone already. A "
		 "member that stays listed still counts towards the majority.",
	.commands = {CHECK_MEMBERS},
	.fix = "Before removing another node, check on a remaining member whether the removed "
	       "member is still listed.",
	.demos = {12},
    },
    {
	.title = "the program could not query the cluster",
	.patterns = {FAILED_TO " {get|list|fetch|retrieve} <~>{members|member list|memberlist}",
		     FAILED_TO " {get|check} <~>etcd {status|version|leader|alarms|health|cluster}",
		     "list members failed",
		     "error {getting|listing|fetching|checking} <~>{members|member list|etcd "
		     "status|etcd health|etcd version}",
		     FAILED_TO " {sync|discover} <~>etcd {cluster|endpoints}",
		     "error <~>syncing <~>etcd {cluster|endpoints}",
		     FAILED_TO " {get|find|determine} <~>etcd {endpoint|member}"},
	.unless = "etcdclusters.|secret|configmap|image|config file",
	.rank = RANK_STEP,
	.is_generic = true,
	.cause = "The program did not get etcd's members, endpoints or status. It may ask etcd "
		 "itself, or look them up in Kubernetes or DNS.",
	.commands = {CHECK_STATUS},
	.fix = "Run the check from the same host with the program's certificates. If it works, "
	       "examine where the program gets its endpoints.",
    },
    {
	.title = "the program could not connect to etcd",
	.patterns =
	    {FAILED_TO " {connect|reach|dial|contact|access|communicate|establish}<~> etcd",
	     FAILED_TO " {create|get|init|make|build|new|setup|set up}<~> etcd<~>client",
	     "error {creating|building|initializing|getting} <~>etcd client",
	     "etcd {is|server is} {unreachable|unavailable|not reachable|not available}",
	     "lost connection {to|with} etcd", "error {communicating|talking} {with|to} etcd",
	     "error <~>{accessing|contacting|reaching|dialing} etcd", "Is etcd running",
	     FAILED_TO " {talk|speak} to etcd",
	     "etcd {client error|connection error|connection lost}",
	     "{connect|connection} {to etcd|etcd} timeout",
	     "{create|new|init|dial} etcd {failed|error}",
	     "{connect|connection|connecting} {to etcd|etcd}<~> {failed|failure|error|timed out}",
	     FAILED_TO " {init|initialize} etcd{:| store| backend| connection}",
	     "etcd {client|client init|client creation} failed"},
	.unless = "etcd data dir|etcd backup|client cert|client secret|client "
		  "service|error=nil|<nil>|successful|/etcd'",
	.rank = RANK_STEP,
	.cause = "The program could not set up or use its connection. The endpoint or TLS settings "
		 "may be wrong, or etcd may be down.",
	.commands = {CHECK_STATUS},
	.fix = "Run the check from the same host or Pod, with the program's endpoints and "
	       "certificates. If it works, the fault is in the program's settings.",
    },
    {
	.title = "etcd did not pass the program's check",
	.patterns =
	    {FAILED_TO " wait for <~>etcd", "waiting for <~>etcd<text>{timed out|timeout,}",
	     "etcd <~>health{ check|check} failed", "no {healthy|available|reachable|running} etcd",
	     "etcd not {ready|healthy|running|available}", "EtcdNotReady",
	     "etcd health-check timed out", "etcd {is|cluster is|server is} down",
	     "'etcd' is not running", "pod \"etcd-<name>\" is {not ready|pending}",
	     "is missing etcd-manager-<~> pod", "Errored with <~> known peer",
	     "etcd {member|pod|node|endpoint}<~> {is|are} {not ready|not healthy|not "
	     "running|unhealthy}",
	     "{etcd|etcd cluster|etcd server|etcd pod|etcd member} {did not|never|failed to} "
	     "{become|start|come up}",
	     "{timed out|timeout|failed}<~> waiting for <~>etcd",
	     "error {waiting|while waiting} for <~>etcd",
	     "{etcd|etcd server|etcd service} is {not ready|not healthy|not running|unhealthy}",
	     "etcd cluster<~> is {not ready|not running}",
	     "etcd cluster <~> is {not healthy|unhealthy}"},
	.unless = "etcd snapshot|etcd backup|etcd operator|etcd-operator|running as|to "
		  "stop|delet|etcd lock|is download",
	.rank = RANK_STEP,
	.cause = "The program did not see a ready etcd. Either etcd is not ready, or the program "
		 "cannot reach it.",
	.commands = {CHECK_STATUS},
	.fix = "If the members respond and have a leader, check the program's endpoints and "
	       "certificates. Otherwise read etcd's log, or its Pod's events if there is no log.",
    },
    {
	.title = "a snapshot was not saved or restored",
	.patterns =
	    {FAILED_TO
	     " {take|save|create|restore|download|upload|prepare|perform} <~>{snapshot|backup}",
	     FAILED_TO " {back up|backup|restore|snapshot} <~>etcd",
	     "{backup|restore|snapshot|restoration} failed", "failed to start backup server",
	     "error {during|taking} <~>{backup|snapshot}", "Snapshotter failed with",
	     "etcd-snapshot error ID"},
	.unless = "raft snapshot|snapshotter \"|extraction snapshot|send snapshot",
	.rank = RANK_STEP,
	.is_generic = true,
	.cause = "A step of a backup or restore failed.",
	.fix = "Read the job's log. Keep the older snapshots and the data directory, and check any "
	       "file that the job wrote with `etcdscope open FILE verify`.",
    },
    {
	.title = "the program's etcd request failed",
	.patterns = {FAILED_TO " {get|read|load|fetch|list|retrieve|delete} <~>from etcd",
		     FAILED_TO " {put|write|save|store|set|update|register} <~>{to|in|into} etcd",
		     "etcd {get|put|txn|watch|request} {failed|error}", FAILED_TO " watch <~>etcd",
		     "etcd failure response",
		     "error {getting|reading|fetching|listing|retrieving} <~>from etcd",
		     "error {writing|saving|setting|updating} <~>{to|in} etcd",
		     "{from etcd|to etcd|watch etcd} {failed|error}", "error <~>watching <~>etcd",
		     "etcd3.exceptions.{InternalServerError|PreconditionFailedError}",
		     FAILED_TO " register <~>with etcd",
		     "etcd {operation|transaction|delete|read|write|query} {failed|error}",
		     "etcd watch<~> {error|failed|closed unexpectedly}",
		     FAILED_TO " {get|put|set|read|write|delete|update} etcd {key|value}",
		     FAILED_TO " {get|read|list|create|delete} <~>in etcd",
		     "etcd watch {chan|channel|exception} <~>closed",
		     "{got|received|unexpected} <~>error from etcd",
		     "unexpected <~>response from etcd"},
	.unless = "key file|key pair|etcd image|etcd pod|etcd manifest|etcd.yaml|etcd.conf|etcd "
		  "container|error=nil|<nil>",
	.rank = RANK_STEP,
	.cause = "A read, write or watch failed, or did not return what the program expected.",
	.commands = {CHECK_STATUS},
	.fix = "If the members respond and have a leader, read the key with the program's "
	       "credentials. " SAFE_RETRY,
    },
    {
	.title = "a request for a lease or session failed",
	.patterns = {"{lease|session} {lost|expired|is expired|has expired}",
		     "{keepalive|keep alive|keep-alive}<~> {failed|error|stream ended}",
		     FAILED_TO " revoke <~>lease",
		     FAILED_TO " {grant|keep|renew|refresh|create}<~> {lease|session}"},
	.unless = "ssh|aws|s3 |dhcp|pam_|logind|keepalived|keepalive "
		  "ping|coordination.k8s|release|/creds/",
	.rank = RANK_STEP,
	.is_generic = true,
	.cause = "A lease could not be granted, renewed or revoked. When a lease expires, etcd "
		 "deletes its keys, such as registrations and locks.",
	.commands = {CHECK_STATUS},
	.fix = "Check the quorum, and whether the program was paused at that time. If the lease "
	       "has expired, the program must take a new one and write its keys again.",
    },
    {
	.title = "the program could not get its lock",
	.patterns = {FAILED_TO " campaign", FAILED_TO " {acquire|obtain|get}<~> lock"},
	.unless = "file|dpkg|/var/|state lock|xtables",
	.rank = RANK_STEP,
	.is_generic = true,
	.cause = "Another client holds the lock or leadership, or the request to etcd failed.",
	.commands = {CHECK_STATUS},
	.fix = "If the lock is in etcd, list the keys under its name. With etcd's own lock API, "
	       "the oldest key belongs to the holder.",
    },
    {
	.title = "the program could not load etcd's certificates",
	.patterns = {FAILED_TO " {load|read|find|get|generate|create} <~>etcd<~>{ cert| tls| ca }"},
	.rank = RANK_STEP,
	.cause = "The program could not read or create a certificate, key or CA for etcd.",
	.fix = "Check the path or Secret in the program's settings, and its permissions.",
    },
    {
	.title = "the leader could not be moved",
	.patterns = {FAILED_TO " {move|forfeit} <~>leader"},
	.rank = RANK_STEP,
	.is_universal = true,
	.cause = "A leadership transfer failed. Programs request a transfer before they stop or "
		 "remove etcd's leader.",
	.commands = {CHECK_STATUS},
	.fix = "Check that the target is a healthy voting member, and that the request goes to the "
	       "leader.",
    },
    {
	.title = "a maintenance request failed",
	.patterns = {FAILED_TO " {defrag|compact}", "{defragmentation|defrag} failed"},
	.rank = RANK_STEP,
	.is_generic = true,
	.cause = "Compaction or defragmentation failed or timed out. A defragmentation continues "
		 "after its client gives up.",
	.commands = {CHECK_STATUS},
	.fix =
	    "Check the member's log and its free disk space. Then retry on one member at a time.",
    },
    {
	.title = "the program waits for etcd",
	.patterns = {"{waiting|wait} {for|on} {etcd|the etcd}",
		     "Waiting for the new etcd member to join"},
	.unless = "finished waiting|done waiting|to stop|: ok|delet|terminat|to exit|shut|task "
		  "[|etcd lock|etcd event|etcd backup",
	.rank = RANK_STEP,
	.severity = SEVERITY_WARNING,
	.cause = "The program is waiting for etcd. That is normal for a short time after a start "
		 "or a change.",
	.fix = "If it lasts, read etcd's log, and check that its name resolves and its ports are "
	       "reachable from the program.",
    },
    {
	.title = "the etcd process ended or did not start",
	.patterns = {"etcd {exited|process exited|process died|has exited|stopped unexpectedly}",
		     "error {starting|launching} etcd", FAILED_TO " {launch|run|restart} etcd",
		     "etcd failed waiting on process"},
	.unless =
	    "code 0|status 0|without error|etcdctl|etcdutl|etcd client|etcd watch|etcd backup|etcd "
	    "snapshot|etcd restore|etcd defrag|operator|etcd health|etcd transaction",
	.rank = RANK_STEP,
	.cause = "The program that runs etcd saw it exit, or could not start it.",
	.fix = "Give etcd's last log lines to `etcdscope why`. If there are none, check the "
	       "binary's path and permissions.",
    },
    {
	.title = "the program could not log in to etcd",
	.patterns = {FAILED_TO " {authenticate|log in|login} <~>etcd",
		     "etcd {auth|authentication} {failed|error}"},
	.rank = RANK_STEP,
	.cause = "The login request failed: the credentials are wrong, or etcd did not respond.",
	.fix = "Try `etcdctl --user NAME get KEY` with the program's endpoints and credentials.",
    },
    {
	.title = "the program has no valid etcd endpoint",
	.patterns =
	    {"etcd {endpoints|endpoint|hosts|address} <~>{empty|not set|required|not specified}",
	     "{invalid|missing|empty} etcd {endpoint|host|address|url}",
	     "--etcd-servers-overrides invalid", "no etcd endpoints specified"},
	.unless = "not required",
	.rank = RANK_WRAPPER,
	.cause = "The program has no usable address for etcd. Some programs, such as calicoctl, "
		 "default to etcd when they find no configuration.",
	.fix =
	    "Check the setting's name and format, and that the program reads this configuration.",
    },
    {
	.title = "the program could not use its store",
	.patterns = {"error {initializing|initialising|connecting to} {the "
		     "store|store|datastore|the datastore|kv store|kvstore}",
		     "error retrieving cluster data", "Failed to open topo server",
		     FAILED_TO
		     " {create|initialize|connect to} {kv store|key-value store|the store|kvdb}",
		     "failed to create topo connection"},
	.rank = RANK_STEP,
	.is_universal = true,
	.cause = "The program could not open, read or write its key-value store.",
	.fix = "Read the end of the line. If the store is etcd, try etcdctl with the program's "
	       "endpoints and certificates.",
    },
    {
	.title = "a script's etcdctl command failed",
	.patterns = {"{error|failed} {running|executing|to run|to execute|to exec}<text>etcdctl",
		     "etcdctl<text>{returned non-zero exit status|non-zero return code|failed with "
		     "exit|returned 1 instead}"},
	.rank = RANK_STEP,
	.cause = "The script could not run etcdctl, or one of the script's commands failed.",
	.fix = "Give the command's standard error to `etcdscope why`.",
    },
};

const struct error_table errors_steps = {rows, sizeof rows / sizeof *rows};

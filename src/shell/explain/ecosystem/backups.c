/* Errors of programs that save and restore snapshots. */
#include "shell/explain/errors.h"

static const struct known_error rows[] = {
    {
	.title = "a request to S3 failed",
	.patterns = {"failed to initialize S3 client", "failed to test for existence of bucket",
		     "Error received during snapshot upload to S3",
		     "Unable to initialize S3 client",
		     "failed to download snapshot [<name>] from s3",
		     "failed to {set s3 server|check s3 bucket}", "Error retrieving S3 snapshots",
		     "failed to upload etcd snapshot<text>s3"},
	.unless = "no space left|no such file|permission denied",
	.rank = RANK_ROOT_CAUSE,
	.is_universal = true,
	.cause = "The program could not use its S3 store. Check the endpoint, bucket, region, CA, "
		 "credentials and object name.",
	.fix = "Test the same settings with an S3 client on that node. For an etcd backup, check "
	       "that a local snapshot exists.",
    },
    {
	.title = "the snapshot file was not found",
	.patterns = {"snapshot path does not exist", "snapshot path must be a file",
		     "etcdsnapshots.rke.cattle.io \"<name>\" not found"},
	.cause = "There is no snapshot under the given path or name.",
	.fix = "For a restore, give the full path of a local file, or only the file name for a "
	       "snapshot in S3. Rancher's snapshot object can be missing while the file exists.",
    },
    {
	.title = "the list of snapshots was not updated",
	.patterns = {"failed to save <local>snapshot <failure>data to configmap",
		     "Failed to {sync|reconcile} ETCDSnapshotFile", "handler snapshotbackpopulate:",
		     "failed to apply <~>snapshot retention policy",
		     "Failed to record snapshots for cluster"},
	.rank = RANK_WRAPPER,
	.severity = SEVERITY_WARNING,
	.cause = "Recording or pruning snapshots failed. The snapshot itself may have been saved.",
	.fix = "Check the files on disk or in S3, and the free space.",
    },
    {
	.title = "another snapshot is being saved",
	.patterns = {"snapshot save already in progress", "snapshots already in progress"},
	.severity = SEVERITY_WARNING,
	.cause = "k3s and RKE2 save one snapshot at a time.",
	.fix = "Retry later. If it lasts, check the disk and the S3 upload.",
    },
};

const struct error_table errors_backups = {rows, sizeof rows / sizeof *rows};

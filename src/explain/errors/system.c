/* Errors of the operating system, which etcd passes on inside its own messages. */
#include "explain/errors.h"

static const struct known_error rows[] = {
    {.title = "permission denied for a file or directory",
     .patterns =
	 PATTERNS("open <path>: permission denied", "mkdir <path>: permission denied",
		  "stat <path>: permission denied", "rename <path>: permission denied",
		  "remove <path>: permission denied", "open database<path>permission denied",
		  "{open|mkdir|rename|remove|sync} <path>: Access is denied",
		  "{chmod|chown|unlinkat|write|read|fork/exec} /<path>: permission denied",
		  "cannot {create|touch|access|remove} <path>: permission denied",
		  "{/etcd|/etcdctl|.sh|.db|wal error}: Permission denied",
		  "{openfdat|openat|unlinkat} <path>: permission denied",
		  "exec user process caused<~>permission denied"),
     .unless = "etcdserver: permission denied|auth: permission denied|connect: permission "
	       "denied|bind: permission denied",
     .cause = "The process's user may not access this path. Often root created it, for example "
	      "during a restore. This is not corruption.",
     .commands = {"ls -ldn PATH"},
     .fix = "For etcd's data directory, run `chown -R USER DATA_DIR` and `chmod -R u+rwX "
	    "DATA_DIR`. For another file, give that user access to it and its directories, or use "
	    "sudo; a program also needs its execute bit. In a container, check runAsUser, fsGroup "
	    "and SELinux labels.",
     .avoid = "Deleting the data directory.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.title = "the data directory's mode is not 0700",
     .patterns = PATTERNS("but the permission is <mode>The recommended permission is",
			  "directory <path> exist, but the permission is <mode>The recommended "
			  "permission is <~> to prevent possible unprivileged access to the data"),
     .cause = "Other users may be able to read the data directory. etcd starts anyway.",
     .fix = "Run `chmod 700 DATA_DIR`.",
     .severity = SEVERITY_HARMLESS},
    {.patterns = PATTERNS("exist without desired file permission"),
     .cause = "Some releases, beginning with 3.3.23 and 3.4.10, do not start unless the data "
	      "directory has mode 0700. Later ones only warn.",
     .fix = "Run `chmod 700 DATA_DIR`, or upgrade.",
     .severity = SEVERITY_FATAL},
    {.patterns =
	 PATTERNS("no space left on device", "disk quota exceeded", "not enough space on the disk"),
     .unless = "inotify",
     .cause = "The file system has no free blocks or inodes, or a disk quota is reached. etcd "
	      "needs 64 MB free for its next WAL file, and a backup or defragmentation needs room "
	      "for a copy. This is not etcd's quota.",
     .commands = {"df -h DATA_DIR", "df -i DATA_DIR"},
     .fix = "Enlarge the disk or delete other programs' files, then start the process again.",
     .avoid = "Deleting files in member/wal or member/snap.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.patterns = PATTERNS("read-only file system"),
     .cause = "The file system is mounted read-only, by configuration or by the kernel after disk "
	      "errors.",
     .commands = {"findmnt -T PATH", "dmesg"},
     .fix = "Mount a writable volume there, or repair the file system.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.title = "the storage reported an error",
     .patterns = PATTERNS("input/output error", "stale NFS file handle", "stale file handle",
			  "structure needs cleaning", "transport endpoint is not connected",
			  "member/<file>: bad message"),
     .cause = "The disk, volume or file system failed an operation.",
     .commands = {"dmesg", CHECK_DATA_DIR},
     .fix = "Repair or reattach the storage. If it holds etcd's data directory, verify the "
	    "directory before starting etcd.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.patterns = PATTERNS("cannot allocate memory", "runtime: out of memory",
			  "Killed process <pid> (etcd)", "fatal error: out of memory",
			  "mmap too large", "etcd invoked oom-killer", "Kill process <~> (etcd)",
			  "paging file is too small", "cannot map pages in arena"),
     .cause =
	 "The process ran out of memory or address space, or a corrupt database claims an "
	 "impossible size. etcd maps its whole database, and holds each range response in memory.",
     .commands = {CHECK_DATA_DIR},
     .fix = "If the database is intact, find what uses the memory: a large database, large reads, "
	    "many watchers, or another process. Then raise the limit, or reduce the usage. A "
	    "32-bit system cannot map a large database.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.patterns =
	 PATTERNS("too many open files", "file descriptor limit<n> of etcd process is too low",
		  "80% of <the>file descriptor", "80%% of the file descriptor"),
     .cause =
	 "The process is at or near its file descriptor limit. Each client connection uses one.",
     .commands = {"curl -s A/metrics | grep process_.*_fds"},
     .fix = "Raise the limit (LimitNOFILE=65536), and look for a client that leaks connections. If "
	    "the line is about a file watcher, raise fs.inotify.max_user_instances instead.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.patterns = PATTERNS(
	 "open <path>: no such file or directory", "stat <path>: no such file or directory",
	 "{mkdir|rename|chdir|remove|fork/exec} <path>: no such file or directory",
	 "system cannot find the {file|path} specified", "etcd<~>: No such file or directory"),
     .unless = "dial unix",
     .cause = "A file or directory does not exist at this path.",
     .commands = {"ls -l PATH"},
     .fix = "Correct the path or the mount, or check the step that should have created the file. "
	    "In a container, the path refers to the container's file system. If the file vanished "
	    "while in use, find what deleted it.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.title = "the path is a mount point or in use",
     .patterns = PATTERNS("device or resource busy", "invalid cross-device link",
			  "being used by another process"),
     .cause =
	 "The path cannot be renamed or removed: it is a mount point, is on another file system, "
	 "or is open in another process. etcd creates its WAL directory and snapshots by renaming.",
     .commands = {"findmnt -T PATH"},
     .fix = "Mount the parent directory and use a subdirectory of it, or stop the process that has "
	    "the path open.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.title = "operation not permitted",
     .patterns = PATTERNS(": operation not permitted", "{bind|connect|socket}: permission denied",
			  "forbidden by its access permissions"),
     .cause = "The operating system refused the call: the user lacks the right, or SELinux, a "
	      "firewall rule or the volume's driver forbids it.",
     .fix = "Check the process's user and the audit log. For a file, check its owner and the type "
	    "of file system.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.title = "the file system lacks an operation that etcd needs",
     .patterns = PATTERNS("{open database|create wal|member/snap|member/wal}<text>{invalid "
			  "argument|no such device|operation not supported|function not "
			  "implemented|no locks available|inappropriate ioctl}",
			  "{sync|fdatasync|mmap|fallocate} <path>: invalid argument",
			  "no locks available", "{open|create} wal<text>bad file descriptor"),
     .unless = "/dev/stderr|/dev/stdout|code = invalidargument|seek ",
     .cause = "A call such as mmap, flock or fsync was rejected. That is typical of a virtual "
	      "machine's shared folder, and of NFS, SMB and FUSE mounts.",
     .commands = {"findmnt -T DATA_DIR"},
     .fix = "Put the data directory on a local file system or a block volume. Copy any existing "
	    "data there.",
     .rank = RANK_ROOT_CAUSE,
     .severity = SEVERITY_FATAL,
     .is_generic = true},
    {.title = "the path is of the wrong kind",
     .patterns = PATTERNS("{read|open|rename} <path>: is a directory",
			  "{open|mkdir|stat|fdopendir|readdirent} <path>: not a directory"),
     .cause = "The path names a directory where a file is expected, or the reverse. Docker creates "
	      "a directory when the source of a file mount is missing.",
     .commands = {"ls -ld PATH"},
     .fix = "Correct the path or the mount.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.title = "the target path already exists",
     .patterns = PATTERNS("{rename|mkdir} <path>: {file exists|directory not empty}",
			  "expected \"<path>\" to be empty, got"),
     .cause = "A directory that should be new or empty already has content.",
     .fix = "Look at what it holds, and choose a new path. Keep the existing directory.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.title = "the process cannot create a thread",
     .patterns = PATTERNS("failed to create new OS thread", "pthread_create failed",
			  "fatal error: thread exhaustion"),
     .cause =
	 "The process reached a limit on threads or memory, or a seccomp profile blocks the call.",
     .fix = "Check `ulimit -u`, TasksMax and the container's PID limit.",
     .rank = RANK_ROOT_CAUSE,
     .severity = SEVERITY_FATAL,
     .is_universal = true},
    {.title = "the new WAL directory cannot be renamed",
     .patterns = PATTERNS("rename <path>wal.tmp <path>: {permission denied|Access is denied}"),
     .cause = "etcd created wal.tmp but may not rename it. Some file systems refuse to rename a "
	      "directory with open files, as on WSL 1 and Windows shares. A security policy can "
	      "refuse it too.",
     .commands = {"findmnt -T DATA_DIR"},
     .fix = "Use a data directory on a local file system, or a named Docker volume.",
     .rank = RANK_ROOT_CAUSE,
     .severity = SEVERITY_FATAL},
};

const struct error_table errors_system = {rows, sizeof rows / sizeof *rows, "dmesg"};

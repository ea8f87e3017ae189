#include "modes/open/arguments.h"

#include <unistd.h>

#include "base/text.h"

const char open_help[] =
    "usage: etcdscope open [OPTIONS] PATH... [COMMAND [ARGUMENT...]]\n\n"
    "Reads a real etcd's files, and never writes to them. A PATH is a snapshot, a\n"
    "database, a data directory, a WAL, an archive of these, or - for standard input.\n"
    "Without a COMMAND, it shows a full-screen browser or reads commands from a pipe.\n\n"
    "examples:\n"
    "  etcdscope open backup.db help          list the commands\n"
    "  etcdscope open backup.db verify        check that the backup can be restored\n"
    "  etcdscope open mon.db tue.db diff      list the keys that differ\n"
    "  etcdscope open backup.db kubectl get pods -A\n"
    "  etcdscope open /var/lib/etcd undelete -n shop --out=undelete.sh\n\n"
    "options:\n"
    "  --encryption-provider-config=FILE  decrypt Secrets with the keys in FILE\n"
    "  --wal-dir=DIRECTORY     read the WAL from DIRECTORY; repeat for each PATH\n"
    "  --plain                 show a prompt instead of the full-screen browser\n"
    "  -w, --write-out=FORMAT  set the default format: simple, json, fields or table\n\n"
    "For --theme, --color and --ascii, see `etcdscope --help`.\n"
    "The manual is etcdscope-open(1).\n"
    "Exit status: 0 success, 1 `verify` found corruption or missing files,\n"
    "2 unreadable path or rejected command.\n";

/* Reads FLAG=VALUE or FLAG VALUE at argv[*i], and moves *i to its last word.  A missing value is "". */
static bool read_flag(char **argv, int *i, const char *flag, const char **value)
{
	size_t n = strlen(flag);

	if (strcmp(argv[*i], flag) == 0)
		*value = argv[*i + 1] ? argv[++*i] : "";
	else if (strncmp(argv[*i], flag, n) == 0 && argv[*i][n] == '=')
		*value = argv[*i] + n + 1;
	else
		return false;
	return true;
}

static void take_flags(struct open_arguments *taken, int *argc, char **argv, int from)
{
	const char *value;
	int kept = from, i = from;

	for (; i < *argc && strcmp(argv[i], "--") != 0; i++)
		if (read_flag(argv, &i, "--encryption-provider-config", &value)) {
			taken->encryption_config = value;
		} else if (read_flag(argv, &i, "--wal-dir", &value)) {
			if (taken->nwal_directories < SOURCES_MAX)
				taken->wal_directories[taken->nwal_directories] = value;
			taken->nwal_directories++;
		} else {
			argv[kept++] = argv[i];
		}
	while (i < *argc)
		argv[kept++] = argv[i++];
	*argc = kept;
}

/* The shell has split the words already, so none may be split or expanded again. */
static void put_word(struct buf *line, const char *word)
{
	static const char plain[] =
	    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_=/.,:";

	buf_puts(line, line->n ? " " : "");
	if (*word && !word[strspn(word, plain)])
		buf_puts(line, word);
	else
		text_quote(line, bytes_of(word));
}

/* The index of the word `open`; 0 if a path implies it; at least argc otherwise. */
static int find_mode(int argc, char **argv)
{
	int mode = 1;

	if (argc > 2 && strpbrk(argv[1], "./") && source_is_recognized(argv[1]))
		return 0;
	while (mode < argc && strcmp(argv[mode], "open") != 0)
		mode++;
	return mode;
}

struct open_arguments open_take_arguments(int *argc, char **argv)
{
	struct open_arguments taken = {0};
	int mode = find_mode(*argc, argv);

	if (mode >= *argc)
		return taken;
	taken.is_asked = true;
	take_flags(&taken, argc, argv, mode + 1);
	int start = mode + 2;
	while (start < *argc &&
	       (!inspector_has_command(argv[start]) || access(argv[start], F_OK) == 0))
		start++;
	for (int i = start; i < *argc; i++)
		put_word(&taken.command, argv[i]);
	if (start < *argc)
		*argc = start;
	argv[*argc] = NULL;
	return taken;
}

bool open_load_files(struct inspector *in, const struct open_arguments *arguments,
		     char *const *paths, size_t npaths, struct buf *why)
{
	size_t nwals = arguments->nwal_directories;

	if ((nwals && nwals != npaths) || nwals > SOURCES_MAX) {
		buf_printf(why, "expected one --wal-dir for each path, in the same order, up to %d",
			   SOURCES_MAX);
		return false;
	}
	bool ok = !arguments->encryption_config ||
		  inspector_load_keys(in, arguments->encryption_config, why);
	for (size_t i = 0; ok && i < npaths; i++) {
		ok = nwals
			 ? inspector_open_with_wal(in, paths[i], arguments->wal_directories[i], why)
			 : inspector_open(in, paths[i], why);
		if (!ok && i && !strpbrk(paths[i], "./") && access(paths[i], F_OK) != 0 &&
		    strcmp(paths[i], "-") != 0)
			buf_puts(why, "; it is not a command either: `etcdscope open PATH help` "
				      "lists the commands");
	}
	return ok;
}

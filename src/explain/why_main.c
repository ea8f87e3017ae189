/* `etcdscope why`: an error of a real cluster, from the command line or from a log. */
#include "explain/explain.h"

#include <errno.h>
#include <stdio.h>
#include <unistd.h>

#include "base/os/message.h"
#include "explain/error_log.h"
#include "explain/log_file.h"

enum { STATUS_EXPLAINED, STATUS_NOT_KNOWN, PROGRAM_USAGE };

static int unreadable(const char *name, const char *reason)
{
	message_printf("why: %s cannot be read: %s", name, reason);
	return PROGRAM_USAGE;
}

static int explain_stream(FILE *in, const char *name, struct buf *out)
{
	struct pattern_index *index = pattern_index_new();
	scoped(buf) err = {0};

	if (isatty(fileno(in)))
		message_put(BYTES("Paste an error or a log, then press Ctrl-D on an empty line."));
	int status = log_file_explain(index, in, out, &err) ? STATUS_EXPLAINED : STATUS_NOT_KNOWN;
	if (err.n)
		status = unreadable(name, buf_str(&err));
	pattern_index_free(index);
	return status;
}

static bool is_data_directory(const char *path)
{
	scoped(buf) inner = {0};

	buf_printf(&inner, "%s/member", path);
	bool has_member = access(buf_str(&inner), F_OK) == 0;
	buf_clear(&inner);
	buf_printf(&inner, "%s/snap/db", path);
	bool has_database = access(buf_str(&inner), F_OK) == 0;
	return has_member || has_database;
}

static int explain_file(const char *path, struct buf *out)
{
	if (is_data_directory(path)) {
		message_printf(
		    "why: %s is a data directory, not a log: use `etcdscope open %s verify`", path,
		    path);
		return PROGRAM_USAGE;
	}
	FILE *in = fopen(path, "r");

	if (!in)
		return unreadable(path, strerror(errno));
	int status = explain_stream(in, path, out);
	fclose(in);
	return status;
}

static bool looks_like_path(const char *word)
{
	static const char *const suffixes[] = {".log", ".txt", ".gz", ".xz",
					       ".zst", ".bz2", ".zip"};
	const char *suffix = strrchr(word, '.');

	for (size_t i = 0; suffix && i < sizeof suffixes / sizeof *suffixes; i++)
		if (strcmp(suffix, suffixes[i]) == 0)
			return true;
	return word[0] == '/' || bytes_starts(bytes_of(word), BYTES("./")) ||
	       bytes_starts(bytes_of(word), BYTES("../")) || strstr(word, ".log.") ||
	       strstr(word, ".log-");
}

static bool names_file(const char *argument)
{
	return (!strchr(argument, ' ') && looks_like_path(argument)) || access(argument, F_OK) == 0;
}

static bool all_name_files(int n, char **arguments)
{
	for (int i = 0; i < n; i++)
		if (!names_file(arguments[i]))
			return false;
	return true;
}

/* As for grep, the status is that of an error, or else success if any file is explained. */
static int explain_files(int n, char **paths, struct buf *out)
{
	int status = STATUS_NOT_KNOWN;

	for (int i = 0; i < n; i++) {
		if (n > 1)
			log_file_heading(out, paths[i]);
		int result = explain_file(paths[i], out);
		if (status != PROGRAM_USAGE && result != STATUS_NOT_KNOWN)
			status = result;
	}
	return status;
}

static int explain_words(int n, char **words, struct buf *out)
{
	scoped(buf) text = {0};

	for (int i = 0; i < n; i++)
		buf_printf(&text, "%s%s", i ? " " : "", words[i]);
	bool known = error_text_explain(buf_bytes(&text), out, "etcdscope ");
	return known ? STATUS_EXPLAINED : STATUS_NOT_KNOWN;
}

/* Some errors begin with a flag, so it counts as an option only if the text is not known. */
static int explain_after_dash(int n, char **words, struct buf *out)
{
	if (explain_words(n, words, out) == STATUS_EXPLAINED)
		return STATUS_EXPLAINED;
	buf_clear(out);
	message_printf("why: unknown option %s; put -- before a text that begins with a dash",
		       words[0]);
	return PROGRAM_USAGE;
}

int why_main(int n, char **words)
{
	scoped(buf) out = {0};
	int status, first = n > 1 && strcmp(words[0], "--") == 0;

	if (n == 0 || (n == 1 && strcmp(words[0], "-") == 0))
		status = explain_stream(stdin, "standard input", &out);
	else if (all_name_files(n, words))
		status = explain_files(n, words, &out);
	else if (!first && words[0][0] == '-' && !strchr(words[0], ' '))
		status = explain_after_dash(n, words, &out);
	else
		status = explain_words(n - first, words + first, &out);
	fwrite(buf_str(&out), 1, out.n, stdout);
	return status;
}

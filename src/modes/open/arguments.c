#include "modes/open/arguments.h"

#include <unistd.h>

#include "shell/interpreter/syntax/words.h"

/* The shell has split the words already, so none may be split or expanded again. */
static void put_word(struct buf *line, const char *word)
{
	static const char plain[] =
	    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_=/.,:";

	buf_puts(line, line->n ? " " : "");
	if (*word && !word[strspn(word, plain)])
		buf_puts(line, word);
	else
		words_put_quoted(line, bytes_of(word));
}

bool open_starts_command(const char *word)
{
	return inspector_has_command(word) && access(word, F_OK) != 0;
}

size_t open_split_words(char *const *words, size_t n, struct buf *command)
{
	size_t npaths = 1;

	while (npaths < n && !open_starts_command(words[npaths]))
		npaths++;
	for (size_t i = npaths; i < n; i++)
		put_word(command, words[i]);
	return npaths;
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

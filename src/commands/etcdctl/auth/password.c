#include "commands/etcdctl/auth/password.h"

#include "base/blanks.h"
#include "base/split.h"
#include "shell/interpreter/syntax/words.h"

/* fmt.Scanf("%s") */
static struct bytes first_word(struct bytes line)
{
	size_t n = 0;

	line = without_leading_blanks(line);
	while (n < line.n && line.p[n] != ' ' && line.p[n] != '\t')
		n++;
	return (struct bytes){line.p, n};
}

/* A terminal shows the end of the line that is typed, and not the password. */
static void ask(struct shell *s, const struct parsed *p, const char *before, const char *behind)
{
	buf_puts(command_out(s), before);
	buf_put_bytes(command_out(s), p->args.v[0]);
	buf_puts(command_out(s), behind);
}

static bool ask_twice(struct shell *s, struct job *j, const struct parsed *p, struct bytes lines,
		      struct bytes *password)
{
	*password = bytes_take(&lines, '\n');
	ask(s, p, "Password of ", ": \n");
	if (!password->n)
		return command_refuse(s, j, "empty password");
	ask(s, p, "Type password of ", " again for confirmation: \n");
	if (bytes_eq(*password, bytes_take(&lines, '\n')))
		return true;
	return command_refuse(s, j, "given passwords are different");
}

bool password_read(struct shell *s, struct job *j, const struct parsed *p, unsigned n)
{
	struct buf text = {0};
	struct bytes lines, password;
	bool ok = true;

	words_expand(&text, p->block);
	lines = buf_bytes(&text);
	if (n == 2)
		ok = ask_twice(s, j, p, lines, &password);
	else
		password = n ? first_word(bytes_take(&lines, '\n')) : (struct bytes){0};
	if (ok)
		j->kept = command_keep(s, password);
	buf_free(&text);
	return ok;
}

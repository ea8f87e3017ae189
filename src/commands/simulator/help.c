/* help, as a command. */
#include "shell/interpreter/command.h"

static void help_run(struct shell *s, struct job *j, const struct parsed *p)
{
	struct buf name = {0};
	size_t first = p->args.n > 1 && bytes_is(p->args.v[0], "etcdctl");

	for (size_t i = first; i < p->args.n; i++) {
		if (i > first)
			buf_putc(&name, ' ');
		buf_put_bytes(&name, p->args.v[i]);
	}
	command_put_help(s, buf_bytes(&name));
	buf_free(&name);
	command_end(j);
}

/* A flag is a topic too, as in `help --election-timeout`. */
static bool passes_flags(const struct parsed *)
{
	return true;
}

const struct command_row cmd_help = {
    .name = "help",
    .modes = IN_ANY_MODE,
    .group = GROUP_SESSION,
    .usage = "help [all | flags | script | shell | words | <command> | <term> | <word>...]",
    .summary = "Explains a command or a term, or searches for words",
    .description = "`help all` lists the commands, `help flags` the flags that all etcdctl "
		   "commands share, `help versions` the differences between etcd's versions, "
		   "and `help words` the terms. Other words are searched for in the commands, "
		   "terms, settings, lessons, errors and the manual's headings. Each result is a "
		   "line to type.",
    .example = "help put",
    .looks = true,
    .arguments = "@topic",
    .passes_flags = passes_flags,
    .run = help_run,
};

#include "shell/interpreter/syntax/own_shell.h"

/* Written at start-up, constant afterwards. */
static bool is_offered;

void own_shell_offer(void)
{
	is_offered = true;
}

const char *own_shell_pointer(void)
{
	return is_offered ? "; to use your own shell, see `etcdscope serve --help`" : "";
}

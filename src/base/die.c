#include "base/die.h"

#include <stdio.h>
#include <stdlib.h>

/* The one piece of process-wide state: how to leave the terminal when everything else failed. */
static void (*last_hook)(void);

void die_set_hook(void (*hook)(void))
{
	last_hook = hook;
}

[[noreturn]] void die_at(const char *file, int line, const char *text)
{
	void (*hook)(void) = last_hook;

	last_hook = NULL;
	if (hook)
		hook();
	if (file)
		fprintf(stderr, "etcdscope: %s:%d: %s\n", file, line, text);
	else
		fprintf(stderr, "etcdscope: %s\n", text);
	abort();
}

#include "home.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

char home[] = "/tmp/etcdscope-testXXXXXX";

int home_make(void **)
{
	unsetenv("XDG_STATE_HOME");
	unsetenv("XDG_CONFIG_HOME");
	unsetenv("XDG_DATA_HOME");
	return mkdtemp(home) ? setenv("HOME", home, 1) : -1;
}

int home_enter(void **state)
{
	return home_make(state) || chdir(home);
}

int home_remove(void **)
{
	char command[100];

	snprintf(command, sizeof command, "chmod -R u+w %s; rm -rf %s", home, home);
	return system(command);
}

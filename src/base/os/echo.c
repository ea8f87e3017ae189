#include "base/os/echo.h"

#include <stdio.h>
#include <termios.h>
#include <unistd.h>

#include "base/os/signals.h"

void echo_hide(bool on)
{
	static struct termios found;
	static bool hidden;
	struct termios modes;

	if (on == hidden || (on && tcgetattr(STDIN_FILENO, &found) < 0))
		return;
	modes = found;
	if (on)
		modes.c_lflag &= ~(tcflag_t)ECHO;
	signals_set_restore("\n", on, &found);
	tcsetattr(STDIN_FILENO, TCSADRAIN, &modes);
	if (hidden) /* ENTER was not shown either */
		putchar('\n');
	hidden = on;
}

/* The curses screen, and the theme check.
 *
 * The screen draws what the session's player shows and changes it only through commands.
 */
#ifndef UI_UI_H
#define UI_UI_H

#include "session/interactive/session.h"

struct ui_options {
	struct opening *opening; /* a long script that is still to be read; NULL: none */
	struct buf *mistake;	 /* gets the mistake in that script, which ends the screen */
	const char *theme;	 /* NULL: $ETCDSCOPE_THEME, else the one chosen last, else auto */
	/* "16", "256", "true", "never"; NULL: as the terminal and NO_COLOR say */
	const char *color;
	const char *motion; /* "auto", "on", "off"; NULL: as the environment and the settings say */
	bool ascii;	    /* only bytes 0x20 to 0x7e are drawn */
	bool no_history_file;
	const char *said;    /* what the start had to tell, a line each; "": nothing */
	struct app **screen; /* is set for ui_draw_during_command; may be NULL */
};

/* The options that a terminal's session and the web page's share: how it draws its pictures. */
struct session_options ui_session_options(bool ascii);

/* Is the screen possible and wanted?  False for TERM=dumb, ETCDSCOPE_PLAIN, ACCESSIBLE, or where
 * standard input or output is no terminal: then plain_run is the one to call. */
bool ui_can_draw(void);

/* The screen.  Returns the program's exit status, 128 + n if signal n ended it; the terminal is as
 * it was found. Where the terminal cannot be used as a screen it says so and returns UI_NO_SCREEN. */
enum { UI_NO_SCREEN = -1 };
int ui_run(struct session *s, const struct ui_options *o);

/* Draws a frame, with a notice and without the prompt, while a command of ui_run has not returned. */
void ui_draw_during_command(struct app *screen, const char *notice);

/* Can the theme be had?  False: err says why, and what would be right. */
bool ui_theme_known(const char *name, struct buf *err);
/* Prints contrast and colour-blind distances of a theme; 0: it passes, 1: a warning was given, 2:
 * no such theme. */
int ui_theme_check(const char *name);

#endif

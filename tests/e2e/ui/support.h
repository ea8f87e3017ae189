/* A player on a script, and pictures of it, without a terminal. */
#ifndef TESTS_UI_SUPPORT_H
#define TESTS_UI_SUPPORT_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "../../suite/assert_text.h"
#include "session/player/player.h"
#include "tui/screen/picture.h"
#include "tui/layout/scene.h"

struct rig {
	struct player *p;
	struct buf text;
	struct scope scope;
	struct view v;
	struct scene s;
	struct canvas c;
	struct buf picture; /* of the last rig_draw, row after row */
};

/* A fresh world with the screen's informer. */
void rig_open(struct rig *r, unsigned members);
/* The same without any watcher. */
void rig_open_bare(struct rig *r, unsigned members);
/* Loads the text of a script, and runs its set-up. */
void rig_open_script(struct rig *r, const char *script);
/* A negative number opens that incident. */
void rig_open_demo(struct rig *r, int number);
/* The same at the end of a step.  As on the screen, rig_enter_each then leaves the lesson. */
void rig_open_demo_at(struct rig *r, int number, size_t step);
void rig_close(struct rig *r);
void rig_type(struct rig *r, const char *command);
/* The commands are separated by semicolons. */
void rig_type_each(struct rig *rig, const char *commands);
/* The same, but as at the prompt: a command may begin a branch, and turn stepping off. */
void rig_enter_each(struct rig *rig, const char *commands);
/* Draws the whole screen; the text is in picture. */
const char *rig_draw(struct rig *r, int columns, int rows);
/* Row y of the last picture, in a buffer that the next call uses again. */
const char *rig_row(const struct rig *r, int y);
bool rig_shows(const struct rig *r, const char *text);
/* Whether the text begins in that style somewhere. */
bool rig_shows_styled(const struct rig *r, const char *text, enum style style);

#endif

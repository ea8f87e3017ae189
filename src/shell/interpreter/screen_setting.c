#include "shell/interpreter/screen_setting.h"

#include <string.h>

const struct screen_setting screen_settings[] = {
    {.name = "quiz",
     .command = "quiz",
     .values = "on|off",
     .meaning = "asks before each step and hides the numbers"},
    {.name = "notes",
     .command = "notes",
     .values = "on|off",
     .meaning = "shows the answer and the next command, for the teacher"},
    {.name = "mouse",
     .command = "mouse",
     .values = "on|off",
     .meaning = "the mouse presses and scrolls; off: the terminal has it"},
    {.name = "motion",
     .command = "motion",
     .values = "auto|on|off",
     .meaning = "SPACE shows the events of its step one after another"},
    {.name = "trace",
     .command = "trace-pane",
     .values = "list|ladder|off",
     .meaning = "form of the trace pane"},
    {.name = "layout",
     .command = "layout",
     .values = "auto|raft|store|watch|lease|disk|latency|tiny|standard|large|wall|kinds",
     .meaning = "which pane gets the most rows",
     .offered = LISTED_LAYOUTS},
    {.name = "theme",
     .command = "theme",
     .values = NULL,
     .meaning = "the colour theme",
     .offered = "@theme"},
    {.name = "pgdn",
     .command = "pgdn",
     .values = "pane|step",
     .meaning = "what PgDn and PgUp move while a pane has the focus"},
    {.name = "fold",
     .command = "fold",
     .values = "on|off",
     .meaning = "hides Kubernetes' heartbeats, leader elections and Events, and counts them"},
    {.name = "keys",
     .meaning = "with Kubernetes, shows only the keys that contain one of these texts, as in "
		"pods/,leases/; `all` resets it"},
    {0},
};

const struct screen_setting *screen_setting(struct bytes name)
{
	for (const struct screen_setting *s = screen_settings; s->name; s++)
		if (bytes_is(name, s->name))
			return s;
	return NULL;
}

const char *screen_setting_values(const struct screen_setting *row)
{
	if (!row->values)
		return "text";
	return row->offered ? row->offered : row->values;
}

int choice_index(const char *choices, struct bytes word)
{
	for (int i = 0; choices; i++) {
		size_t n = strcspn(choices, "|");
		if (bytes_eq((struct bytes){choices, n}, word))
			return i;
		choices = choices[n] ? choices + n + 1 : NULL;
	}
	return -1;
}

bool screen_setting_takes(const struct screen_setting *row, struct bytes value, struct buf *err)
{
	if (!row->values || choice_index(row->values, value) >= 0)
		return true;
	buf_printf(err, "invalid value \"%.*s\" for %s: expected %s", (int)value.n, value.p,
		   row->name, screen_setting_values(row));
	return false;
}

unsigned world_view(const struct world *w)
{
	if (w->cfg.view && w->cfg.view <= w->nmembers)
		return w->cfg.view;
	return world_counters_member(w);
}

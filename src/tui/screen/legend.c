#include "tui/screen/legend.h"

#include <string.h>

#include "tui/canvas/theme.h"

enum style legend_style(const struct legend_entry *entry)
{
	for (enum style s = 0; entry->style && s < STYLE_COUNT; s++)
		if (style_name(s) && strcmp(style_name(s), entry->style) == 0)
			return s;
	return STYLE_NORMAL;
}

void legend_draw(struct canvas *c, int first, struct rect r)
{
	for (int i = first, y = r.y; i < legend_count && y < r.y + r.h; i++, y++) {
		canvas_puts(c, r.x, y, legend_style(&legend[i]), legend[i].sample);
		canvas_puts(c, r.x + LEGEND_SAMPLE_COLUMNS, y, STYLE_NORMAL, legend[i].text);
	}
}

#include "tui/app/common.h"

#include <stdlib.h>

#include "base/text.h"
#include "tui/editor/line.h"
#include "session/interactive/files.h"
#include "tui/app/ui.h"
#include "tui/screen/picture.h"
#include "tui/screen/shell_picture.h"

struct session_options ui_session_options(bool ascii)
{
	return (struct session_options){.picture =
					    ascii ? screen_ascii_picture_hook : screen_picture_hook,
					.draw_shell = shell_picture};
}

void ui_put_wide(struct buf *out, const wchar_t *text, size_t n)
{
	char utf8[4];

	for (size_t i = 0; i < n; i++) {
		struct bytes one = {utf8, (size_t)utf8_encode(utf8, (uint32_t)text[i])};
		if (text_is_unsafe((uint32_t)text[i]))
			text_safe(out, one, false);
		else
			buf_put_bytes(out, one);
	}
}

bool ui_load_theme(struct theme *t, const char *option, const char *setting, struct buf *err)
{
	const char *name = option ? option : getenv("ETCDSCOPE_THEME");

	if (!name || !*name)
		name = setting;
	if (theme_load(t, name && *name ? name : "auto", err))
		return true;
	theme_load(t, "auto", err);
	return false;
}

struct tty_colors ui_colors(const char *depth, const char *theme_option, const char *theme_setting)
{
	struct tty_colors colors = {.depth = depth};
	scoped(buf) ignored = {0};
	struct theme theme;

	ui_load_theme(&theme, theme_option, theme_setting, &ignored);
	for (int s = 0; s < STYLE_COUNT; s++)
		colors.has_rgb |= theme.look[s].fg >= COLOR_RGB || theme.look[s].bg >= COLOR_RGB;
	return colors;
}

void ui_load_history(struct line *line)
{
	scoped(buf) path = {0};

	if (files_history(&path))
		line_history_load(line, buf_str(&path));
}

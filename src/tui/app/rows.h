/* The commands of the screen, each defined beside its handler.  tui/screen/keys.c binds keys to them. */
#ifndef TUI_APP_ROWS_H
#define TUI_APP_ROWS_H

#include "shell/interpreter/table.h"

/* The common fields of a command that exists for a key or a click.  The dispatcher checks its
 * arguments: none without `.arguments`, one of the choices of "a|b", and some if `.usage` has a <.
 * With `.looks`, a command of the screen does not move the player, so a running clock runs on. */
#define KEY_COMMAND .group = GROUP_KEYS, .layer = LAYER_SCREEN, .shortest = NO_ABBREVIATION

/* app_time.c */
extern const struct command_row cmd_play, cmd_pause, cmd_next, cmd_previous, cmd_faster, cmd_slower,
    cmd_rewind, cmd_lesson;
/* app_panes.c */
extern const struct command_row cmd_focus, cmd_zoom, cmd_stage, cmd_scroll, cmd_follow, cmd_cells,
    cmd_next_store, cmd_moment;
/* app_menu.c */
extern const struct command_row cmd_details, cmd_select, cmd_entry, cmd_menu;
/* app_find.c */
extern const struct command_row cmd_find;
/* app_overlay.c */
extern const struct command_row cmd_keys, cmd_demos, cmd_shelf, cmd_branches, cmd_choose;
/* app_screen.c */
extern const struct command_row cmd_layout, cmd_theme, cmd_blank, cmd_say, cmd_ask, cmd_reveal,
    cmd_quiz, cmd_notes, cmd_fold, cmd_pgdn, cmd_mouse, cmd_motion, cmd_trace_pane, cmd_cancel,
    cmd_redraw, cmd_suspend, cmd_close, cmd_etcd_version;
/* app_commands.c */
extern const struct command_row cmd_type, cmd_leave;

#endif

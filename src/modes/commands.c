/* All commands, in the order of `help`.  The interpreter (shell/) knows none of them: it looks them up
 * here, so a new command is its file, its name in its folder's rows.h, and its line below.
 * The commands of faults come from faults.def; sim/cluster/README.md says what else a new fault takes.
 */
#include "modes/commands.h"

#include "shell/interpreter/table.h"
#include "commands/etcdctl/rows.h"
#include "commands/faults/faults.h"
#include "commands/kubectl/rows.h"
#include "tui/layout/pane.h"
#include "tui/app/rows.h"
#include "commands/simulator/rows.h"
#include "commands/simulator/show.h"
#include "session/script/rows.h"
#include "session/interactive/builtin.h"
#include "session/interactive/demos.h"
#include "session/interactive/exercise_files.h"
#include "session/interactive/files.h"
#include "session/interactive/lesson_search.h"
#include "session/interactive/rows.h"
#include "tui/canvas/theme.h"
#include "tui/panes/pane.h"
#include "commands/history/rows.h"
#include "commands/whatif/command.h"
#include "commands/why/last_error.h"

static const struct command_row *const command_table[] = {
    &cmd_put,
    &cmd_get,
    &cmd_del,
    &cmd_txn,
    &cmd_compact,
    &cmd_watch,
    &cmd_lease_grant,
    &cmd_lease_keep_alive,
    &cmd_lease_list,
    &cmd_lease_revoke,
    &cmd_lease_timetolive,
    &cmd_endpoint_health,
    &cmd_endpoint_hashkv,
    &cmd_endpoint_status,
    &cmd_member_list,
    &cmd_member_add,
    &cmd_member_remove,
    &cmd_member_update,
    &cmd_member_promote,
    &cmd_move_leader,
    &cmd_alarm_list,
    &cmd_alarm_disarm,
    &cmd_defrag,
    &cmd_snapshot_save,
    &cmd_snapshot_status,
    &cmd_snapshot_restore,
    &cmd_auth_enable,
    &cmd_auth_disable,
    &cmd_auth_status,
    &cmd_user_add,
    &cmd_user_delete,
    &cmd_user_get,
    &cmd_user_list,
    &cmd_user_passwd,
    &cmd_user_grant_role,
    &cmd_user_revoke_role,
    &cmd_role_add,
    &cmd_role_delete,
    &cmd_role_get,
    &cmd_role_list,
    &cmd_role_grant_permission,
    &cmd_role_revoke_permission,
    &cmd_lock,
    &cmd_check_perf,
    &cmd_check_datascale,
    &cmd_elect,
    &cmd_downgrade_validate,
    &cmd_downgrade_enable,
    &cmd_downgrade_cancel,
    &cmd_version,
    &cmd_etcdutl,
    &cmd_watcher,
    &cmd_informer,
    &cmd_unwatch,
    &cmd_drop,
    &cmd_resume,
    &cmd_stall,
    &cmd_progress,
    &cmd_as,
    &cmd_grpc,
    &cmd_grpc_proxy_start,
    &cmd_kube_on,
    &cmd_kube_encryption,
    &cmd_kubectl,
    &cmd_wait,
    &cmd_step,
    &cmd_stepping,
    &cmd_interrupt,
    &cmd_terminate,
    &cmd_back,
    &cmd_goto,
    &cmd_continue,
    &cmd_branch,
    &cmd_play,
    &cmd_pause,
#define FAULT(NAME, name) &cmd_##name,
#include "commands/faults/faults.def"
    &cmd_bug,
    &cmd_show,
    &cmd_trace,
    &cmd_why,
    &cmd_whatif,
    &cmd_jobs,
    &cmd_leader,
    &cmd_check,
    &cmd_diff,
    &cmd_deleted,
    &cmd_focus,
    &cmd_zoom,
    &cmd_layout,
    &cmd_theme,
    &cmd_blank,
    &cmd_say,
    &cmd_ask,
    &cmd_find,
    &cmd_set,
    &cmd_demo,
    &cmd_reload,
    &cmd_exercise,
    &cmd_submit,
    &cmd_hint,
    &cmd_retry,
    &cmd_stop,
    &cmd_edit,
    &cmd_insert,
    &cmd_remove,
    &cmd_goals,
    &cmd_source,
    &cmd_record,
    &cmd_save,
    &cmd_new,
    &cmd_export,
    &cmd_share,
    &cmd_history,
    &cmd_help,
    &cmd_quit,
    &cmd_next,
    &cmd_previous,
    &cmd_faster,
    &cmd_slower,
    &cmd_rewind,
    &cmd_lesson,
    &cmd_stage,
    &cmd_scroll,
    &cmd_details,
    &cmd_follow,
    &cmd_cells,
    &cmd_next_store,
    &cmd_select,
    &cmd_entry,
    &cmd_menu,
    &cmd_moment,
    &cmd_keys,
    &cmd_demos,
    &cmd_shelf,
    &cmd_branches,
    &cmd_choose,
    &cmd_reveal,
    &cmd_quiz,
    &cmd_notes,
    &cmd_fold,
    &cmd_etcd_version,
    &cmd_pgdn,
    &cmd_mouse,
    &cmd_motion,
    &cmd_trace_pane,
    &cmd_cancel,
    &cmd_redraw,
    &cmd_suspend,
    &cmd_close,
    &cmd_type,
    &cmd_leave,
};

static void put_panes(struct buf *out)
{
	for (int i = PANE_STAGE + 1; i < PANE_COUNT; i++) {
		const struct pane *p = pane_row((enum pane_number)i);
		buf_printf(out, "%s\n%s%s", p->name, p->alias ? p->alias : "",
			   p->alias ? "\n" : "");
	}
	buf_puts(out, "stage\n");
}

static void put_themes(struct buf *out)
{
	for (size_t i = 0; theme_names[i]; i++)
		buf_printf(out, "%s\n", theme_names[i]);
}

static const struct word_list word_lists[] = {
    {.name = "@demo", .put = demos_put_numbers},
    {.name = "@pane", .put = put_panes},
    {.name = "@view", .put = show_put_view_names},
    {.name = "@theme", .put = put_themes},
    {.name = "@file", .put_matching = files_put_matching},
    {.name = "@exercise", .put = exercises_put_names},
    {.name = "@lesson", .put = lessons_put_searchable},
    {.name = "@manual", .put = builtin_put_manual_headings},
    {0},
};

void commands_register(void)
{
	accounting_register(&why_explainer);
	command_register(command_table, sizeof command_table / sizeof *command_table, word_lists);
}

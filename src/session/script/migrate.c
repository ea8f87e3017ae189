#include "session/script/migrate.h"

#include "session/script/migration.h"
#include "session/script/naming.h"
#include "session/script/release.h"
#include "session/script/served.h"

void migrate_lines(struct buf *text, bool is_old)
{
	if (is_old)
		migrate_old(text, false);
	migrate_lenient(text, false);
}

/* Before 1.0.21, these files had no release line. */
static bool has_stored_heading(struct bytes text)
{
	return bytes_starts(text, BYTES(RECORDING_TITLE)) ||
	       bytes_starts(text, BYTES(SOLUTIONS_HEADING));
}

bool migrate_file(struct buf *text)
{
	struct bytes all = buf_bytes(text);
	bool is_stored = has_stored_heading(all);
	bool is_old = release_is_old(all, is_stored);

	if (!is_old && !release_is_lenient(release_of(all)))
		return false;
	bool has_changed = is_old && migrate_old(text, !is_stored);

	return migrate_lenient(text, !is_stored) || has_changed;
}

bool script_has_old_default(struct bytes text)
{
	struct bytes release = release_of(text);

	return release.n ? release_is_up_to_1_0_24(release) : has_stored_heading(text);
}

void migrate_version(struct buf *text)
{
	if (script_has_old_default(buf_bytes(text)))
		name_version_in_commands(text, ETCD_OLD_DEFAULT);
}

void migrate_solution(struct buf *text)
{
	struct bytes release = release_of(buf_bytes(text));

	if (!release.n || release_is_up_to_1_0_24(release))
		name_version_in_commands(text, ETCD_OLD_DEFAULT);
	migrate_lines(text, release_is_old(buf_bytes(text), true));
}

#include "session/script/migrate.h"

#include "session/script/migration.h"
#include "session/script/release.h"
#include "session/script/served.h"

void migrate_lines(struct buf *text, bool is_old)
{
	if (is_old)
		migrate_old(text, false);
	migrate_lenient(text, false);
}

bool migrate_file(struct buf *text)
{
	struct bytes all = buf_bytes(text);
	bool is_stored = bytes_starts(all, BYTES(RECORDING_TITLE)) ||
			 bytes_starts(all, BYTES(SOLUTIONS_HEADING));
	bool is_old = release_is_old(all, is_stored);

	if (!is_old && !release_is_lenient(release_of(all)))
		return false;
	bool has_changed = is_old && migrate_old(text, !is_stored);

	return migrate_lenient(text, !is_stored) || has_changed;
}

void migrate_solution(struct buf *text)
{
	migrate_lines(text, release_is_old(buf_bytes(text), true));
}

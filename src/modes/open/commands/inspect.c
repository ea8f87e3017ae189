#include "modes/open/commands/inspect.h"

#include <inttypes.h>

#include "base/text.h"
#include "shell/interpreter/shell.h"
#include "datadir/recovery/unpack.h"
#include "etcd/api/version.h"

struct inspector *inspector_new(const char *format)
{
	struct inspector *in = xcalloc(1, sizeof *in);
	struct config cfg;

	config_init(&cfg);
	config_set_version(&cfg, ETCD_OLDEST); /* add_source raises it */
	cfg.members = 1;
	in->shell = shell_new(&cfg, NULL);
	in->reader = (struct line_reader){.is_typed = true,
					  .has_own_commands = true,
					  .commands.expansion_limit = SCRIPT_EXPANSION_MAX};
	if (format)
		in->shell->format = format;
	return in;
}

static void add_source(struct inspector *in, struct source *s)
{
	unsigned version = etcd_nearest_version(s->backend.image.membership.version);

	in->in_log = in->in_log || (source_has_log(s) && (in->n > 0 || !s->has_store));
	in->sources[in->n++] = s;
	if (version > in->shell->w->cfg.etcd_version)
		in->shell->w->cfg.etcd_version = version;
}

static bool has_room(const struct inspector *in, size_t more, struct buf *why)
{
	if (in->n + more <= SOURCES_MAX)
		return true;
	buf_printf(why, "too many members or snapshots: the limit is %d", SOURCES_MAX);
	return false;
}

bool inspector_open(struct inspector *in, const char *path, struct buf *why)
{
	source_list found = {0};
	struct buf report = {0};
	bool opened = unpack_sources(&found, path, &report);

	buf_put_bytes(opened ? &in->unreadable : why, buf_bytes(&report));
	buf_free(&report);
	if (opened && !has_room(in, found.n, why)) {
		opened = false;
		buf_puts(why, "; name some of these instead:");
		unpack_put_names(why, &found);
	}
	for (size_t i = 0; i < found.n; i++)
		if (opened)
			add_source(in, found.v[i]);
		else
			source_free(found.v[i]);
	vec_free(&found);
	return opened;
}

bool inspector_open_with_wal(struct inspector *in, const char *path, const char *wal_directory,
			     struct buf *why)
{
	struct source *s =
	    has_room(in, 1, why) ? source_open_with_wal(path, wal_directory, why) : NULL;

	if (s)
		add_source(in, s);
	return s != NULL;
}

bool inspector_load_keys(struct inspector *in, const char *path, struct buf *why)
{
	struct keyring *keyring = keyring_open(path, why);

	if (keyring) {
		keyring_free(in->keyring);
		in->keyring = keyring;
	}
	return keyring != NULL;
}

static struct file_store *files_of(struct inspector *in, size_t source)
{
	in->stores[source].source = in->sources[source];
	in->stores[source].keyring = in->keyring;
	return &in->stores[source];
}

struct store inspector_store(struct inspector *in, size_t source)
{
	return file_store_view(files_of(in, source));
}

struct store inspector_store_with_wal(struct inspector *in, size_t source)
{
	return file_store_view_with_wal(files_of(in, source));
}

void inspector_invalidate(struct inspector *in, size_t source)
{
	file_store_reset(&in->stores[source]);
	in->generation++;
}

/* False unless exactly one path ends in this file name. */
static bool find_by_file_name(const struct inspector *in, struct bytes name, size_t *source)
{
	size_t matches = 0;

	for (size_t i = 0; i < in->n; i++) {
		const char *slash = strrchr(in->sources[i]->path, '/');
		if (slash && slash[1] && bytes_is(name, slash + 1)) {
			*source = i;
			matches++;
		}
	}
	return matches == 1;
}

bool inspector_find(const struct inspector *in, struct bytes name, size_t *source)
{
	scoped(buf) own = {0};

	for (*source = 0; *source < in->n; ++*source) {
		buf_clear(&own);
		inspector_put_name(&own, in, *source);
		if (bytes_eq(name, buf_bytes(&own)) || bytes_is(name, in->sources[*source]->path))
			break;
	}
	return *source < in->n || find_by_file_name(in, name, source);
}

bool inspector_may_write(const struct inspector *in, const char *path, struct buf *why)
{
	if (in->script_failed)
		buf_printf(why, "%s is not written, because an earlier command was rejected", path);
	else if (strcmp(path, "-") == 0)
		buf_puts(why, "invalid file name \"-\": expected the name of a new file");
	else
		return true;
	return false;
}

void inspector_free(struct inspector *in)
{
	for (size_t i = 0; i < in->n; i++) {
		file_store_reset(&in->stores[i]);
		source_free(in->sources[i]);
	}
	buf_free(&in->unreadable);
	line_reader_free(&in->reader);
	keyring_free(in->keyring);
	shell_free(in->shell);
	free(in);
}

bool inspector_step(struct inspector *in)
{
	for (size_t i = 0; i < in->n; i++)
		if (source_step(in->sources[(in->shown + i) % in->n]))
			return true;
	return false;
}

void inspector_news(struct inspector *in, struct buf *out)
{
	buf_puts(out, buf_str(&in->unreadable) + in->told_unreadable);
	in->told_unreadable = in->unreadable.n;
	for (size_t i = 0; i < in->n; i++)
		for (const struct buf *notes = &in->sources[i]->notes.text;
		     in->told[i] < notes->n;) {
			const char *line = notes->p + in->told[i];
			size_t n = strcspn(line, "\n") + 1;
			if (in->n > 1) {
				text_safe(out, bytes_of(in->sources[i]->path), false);
				buf_puts(out, ": ");
			}
			buf_add(out, line, n);
			in->told[i] += n;
		}
}

int64_t inspector_revision(const struct inspector *in)
{
	const struct index *x = &inspector_source(in)->index;

	if (!in->revision || in->revision > x->revision)
		return x->revision;
	return in->revision < index_oldest(x) ? index_oldest(x) : in->revision;
}

static void widen(const log_entries *list, uint64_t *first, uint64_t *last)
{
	if (list->n && list->v[0].index < *first)
		*first = list->v[0].index;
	if (list->n && list->v[list->n - 1].index > *last)
		*last = list->v[list->n - 1].index;
}

void inspector_entries(const struct inspector *in, uint64_t *first, uint64_t *last)
{
	*first = INT64_MAX;
	*last = 0;
	for (size_t i = 0; i < in->n; i++) {
		widen(&in->sources[i]->log.kept, first, last);
		widen(&in->sources[i]->log.lost, first, last);
	}
}

uint64_t inspector_entry(struct inspector *in)
{
	uint64_t first, last;

	inspector_entries(in, &first, &last);
	if (!in->entry)
		in->entry = logs_part(in->sources, in->n).index;
	if (in->entry < first || in->entry > last)
		in->entry = last;
	return in->entry;
}

static int64_t moved(int64_t at, int64_t by, int64_t first, int64_t last)
{
	return by > last - at ? last : by < first - at ? first : at + by;
}

bool inspector_move(struct inspector *in, int64_t by)
{
	const struct index *x = &inspector_source(in)->index;
	int64_t at = in->in_log ? (int64_t)inspector_entry(in) : inspector_revision(in);
	uint64_t first, last;

	if (!in->in_log) {
		in->revision = moved(at, by, index_oldest(x), x->revision);
		return in->revision != at;
	}
	inspector_entries(in, &first, &last);
	if (first <= last)
		in->entry = (uint64_t)moved(at, by, (int64_t)first, (int64_t)last);
	return in->entry != (uint64_t)at;
}

static const char *member_name_in(const struct inspector *in, uint64_t id)
{
	const char *name = NULL;

	for (size_t i = 0; id && !name && i < in->n; i++)
		name = source_member_name(in->sources[i], id);
	return name;
}

void inspector_put_member(struct buf *out, const struct inspector *in, uint64_t id)
{
	const char *name = id ? member_name_in(in, id) : "nobody";

	if (name)
		text_safe(out, bytes_of(name), false);
	else
		buf_printf(out, "%" PRIx64, id);
}

void inspector_put_name(struct buf *out, const struct inspector *in, size_t source)
{
	const char *name = member_name_in(in, in->sources[source]->log.member);

	for (size_t i = 0; name && i < in->n; i++) {
		const char *other = member_name_in(in, in->sources[i]->log.member);
		if (i != source && other && strcmp(name, other) == 0)
			name = NULL;
	}
	text_safe(out, bytes_of(name ? name : in->sources[source]->path), false);
}

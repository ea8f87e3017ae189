#include "session/script/release.h"

#include <string.h>

#include "base/split.h"

bool release_is_line(struct bytes line)
{
	struct bytes prefix = BYTES(RELEASE_PREFIX);

	if (!bytes_starts(line, prefix))
		return false;
	for (size_t i = prefix.n; i < line.n; i++)
		if (line.p[i] != '.' && (line.p[i] < '0' || line.p[i] > '9'))
			return false;
	return line.n > prefix.n;
}

struct bytes release_version(struct bytes line)
{
	return bytes_from(line, strlen(RELEASE_PREFIX));
}

bool release_is_after(struct bytes version, struct bytes other)
{
	struct bytes a, b;

	while (bytes_split(&version, '.', &a) && bytes_split(&other, '.', &b))
		if (!bytes_eq(a, b))
			return a.n == b.n ? memcmp(a.p, b.p, a.n) > 0 : a.n > b.n;
	return false;
}

struct bytes release_of(struct bytes text)
{
	struct bytes version = BYTES("");

	if (!bytes_find(text, BYTES(RELEASE_PREFIX)))
		return version;
	for (struct bytes line; bytes_split(&text, '\n', &line);)
		if (release_is_line(line))
			version = release_version(line);
	return version;
}

bool release_is_lenient(struct bytes version)
{
	return version.n && !release_is_after(version, BYTES("1.0.23"));
}

bool release_is_up_to_1_0_24(struct bytes version)
{
	return version.n && !release_is_after(version, BYTES("1.0.24"));
}

bool release_is_old(struct bytes text, bool if_unnamed)
{
	struct bytes version = release_of(text);

	return version.n ? !release_is_after(version, BYTES("1.0.20")) : if_unnamed;
}

void release_stamp(struct buf *script)
{
	size_t kept = 0;

	if (script->n && script->p[script->n - 1] != '\n')
		buf_putc(script, '\n');
	for (size_t at = 0; at < script->n;) {
		const char *line = script->p + at, *newline = memchr(line, '\n', script->n - at);
		size_t length = (size_t)(newline - line);

		if (!release_is_line((struct bytes){line, length})) {
			memmove(script->p + kept, line, length + 1);
			kept += length + 1;
		}
		at += length + 1;
	}
	script->n = kept;
	buf_puts(script, RELEASE_LINE "\n");
}

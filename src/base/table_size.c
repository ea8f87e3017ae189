#include "base/table_size.h"

#include "base/split.h"
#include "base/text.h"

enum { LINES_READ = 100, LINE_BYTES_READ = 1000 };

static bool has_columns(struct bytes line)
{
	while (line.n && line.p[0] == ' ')
		line = bytes_from(line, 1);
	return bytes_starts(line, BYTES("+--")) || bytes_starts(line, BYTES("┌──")) ||
	       bytes_find(line, BYTES("  "));
}

struct text_size text_table_size(struct bytes text)
{
	struct text_size size = {0};
	bool aligned = false;

	for (struct bytes line; size.rows < LINES_READ && bytes_split(&text, '\n', &line);
	     size.rows++) {
		line.n = line.n < LINE_BYTES_READ ? line.n : LINE_BYTES_READ;
		int columns = text_columns(line);

		size.columns = columns > size.columns ? columns : size.columns;
		aligned = aligned || has_columns(line);
	}
	return aligned && size.rows > 1 ? size : (struct text_size){0};
}

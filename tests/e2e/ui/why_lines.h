/* Splits the output of `why` into lines, and says what each line is about. */
#ifndef TESTS_UI_WHY_LINES_H
#define TESTS_UI_WHY_LINES_H

#include "base/bytes.h"

enum why_line_kind {
	WHY_PRESENT, /* what waits now, and what else the last command did */
	WHY_HEADING, /* "At 5.000 s, `put a 1` failed: ..." */
	WHY_CAUSE,   /* the state at the heading's time */
	WHY_OUTCOME  /* the line after the cause, which may tell what has become of that request */
};

/* Set `rest` to the whole output, which must outlive the reader, and zero the other fields. */
struct why_reader {
	struct bytes rest;
	enum why_line_kind kind;
	struct bytes line;    /* without a label such as "Now: " or "Earlier, at " */
	struct bytes heading; /* the latest line of the kind WHY_HEADING */
};

/* Reads the next line.  Returns false at the end. */
bool why_read_line(struct why_reader *r);

#endif

/* Finds and reads the files that students have handed in, in directories and in archives. */
#ifndef MODES_GRADE_SUBMISSIONS_H
#define MODES_GRADE_SUBMISSIONS_H

#include "base/buf.h"

enum submission_kind {
	SUBMISSION_SCRIPT,    /* *.scope, or a file on the command line */
	SUBMISSION_TEXT,      /* *.txt or a compressed file: it need not be a solution */
	SUBMISSION_UNREAD,    /* an unreadable script, directory or command-line path */
	SUBMISSION_OTHER,     /* any other file */
	SUBMISSION_DIRECTORY, /* its files are visited too */
};

/* The pointers are valid during the visit. */
struct submission_file {
	enum submission_kind kind;
	const char *path; /* "class/ann.zip:work/swap.scope" */
	const char
	    *below; /* the path that was searched: "ann.zip/lab1/swap.scope"; "": that path */
	/* The content of a script or a text, or else the reason why the file was not read. */
	struct bytes text;
	bool is_incidental; /* hidden, or usual in a repository: nobody expects a solution in it */
};

struct submission_visitor {
	bool (*visit)(void *arg, const struct submission_file *file); /* false: visit no more */
	void *arg;
	size_t bytes_max; /* a longer content is cut */
};

/* Visits a file, or the files below a directory in byte order, or those of an archive in its order;
 * "-" is standard input.  No link below the path is followed, and the metadata files of macOS are
 * left out.  False: the visitor has stopped it. */
bool submissions_visit(const char *path, struct submission_visitor visitor);

#endif

/* Each submission is graded in a process of its own, which prints its record.  So not even a crash
 * of the simulator, or the memory that it has used, affects the next one. */
#include "modes/grade/grade.h"

#include <errno.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/os/message.h"
#include "base/os/write_all.h"
#include "modes/grade/format.h"
#include "modes/grade/submissions.h"
#include "session/script/run.h"

/* A child's exit status is one of these, or EXIT_GRADED plus its verdict. */
enum { EXIT_UNWRITTEN = 9, EXIT_GRADED = 10 };

/* Prints the text and frees it. */
static bool print(struct buf *text)
{
	bool written = write_all_bytes(STDOUT_FILENO, buf_bytes(text));

	if (!written)
		message_printf("standard output cannot be written: %s", strerror(errno));
	buf_free(text);
	return written;
}

static int print_grade(const struct grade_report *r, const char *path, struct grade g)
{
	struct buf record = {0};

	grade_put_record(&record, r, path, &g);
	grade_free(&g);
	return print(&record) ? EXIT_GRADED + (int)g.verdict : EXIT_UNWRITTEN;
}

static struct grade grade_file(struct catalog *exercises, const struct submission_file *file)
{
	struct buf text = {0};
	const char *failure = submission_read(file, SUBMISSION_BYTES_MAX + 1, &text);
	struct grade g = failure ? grade_unread(failure)
				 : grade_submission(exercises, buf_bytes(&text), GRADE_FULLY);

	buf_free(&text);
	return g;
}

/* False: the report cannot be continued, and a message has said why. */
static bool grade_in_child(struct grade_report *r, struct catalog *exercises,
			   const struct submission_file *file)
{
	pid_t child = fork();
	int status = 0;

	if (child == 0)
		_exit(print_grade(r, file->path, grade_file(exercises, file)));
	if (child < 0 || waitpid(child, &status, 0) < 0) {
		message_printf("cannot run a process to grade %s: %s", file->path, strerror(errno));
		return false;
	}
	if (WIFSIGNALED(status) && WTERMSIG(status) == SIGPIPE)
		return false;
	status = WIFEXITED(status) ? WEXITSTATUS(status) : 0;
	if (status < EXIT_UNWRITTEN || status > EXIT_GRADED + VERDICT_REJECTED)
		status = print_grade(r, file->path,
				     grade_unread("etcdscope crashed while it graded this file"));
	if (status != EXIT_UNWRITTEN)
		r->counts[status - EXIT_GRADED]++;
	return status != EXIT_UNWRITTEN;
}

static int grade_files(struct catalog *exercises, enum report_format format,
		       const struct submission_files *files)
{
	struct grade_report r = {.format = format,
				 .csv_newline = isatty(STDOUT_FILENO) ? "\n" : "\r\n"};
	struct buf text = {0};

	signal(SIGCHLD, SIG_DFL); /* an ignored one would discard the exit statuses */
	grade_put_header(&text, &r);
	bool ok = print(&text);
	for (size_t i = 0; ok && i < files->all.n; i++)
		ok = grade_in_child(&r, exercises, &files->all.v[i]);
	if (ok)
		grade_put_footer(&text, &r);
	return print(&text) && r.counts[VERDICT_PASS] == files->all.n ? PROGRAM_FINE
								      : PROGRAM_FAILED;
}

static bool find_all(struct submission_files *files, char *const *paths, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (!submissions_find(files, paths[i])) {
			message_printf("cannot read %s: %s", paths[i], strerror(errno));
			return false;
		}
	if (!files->all.n)
		message_printf("no submission in %s: expected files named *.scope", paths[0]);
	return files->all.n > 0;
}

int grade_paths(struct catalog *exercises, const char *format, char *const *paths, size_t n)
{
	struct submission_files files = {0};
	int status = PROGRAM_USAGE;

	catalog_count(exercises); /* reads them once, for all children */
	if (find_all(&files, paths, n))
		status = grade_files(exercises,
				     strcmp(format, "json") == 0  ? REPORT_JSON
				     : strcmp(format, "csv") == 0 ? REPORT_CSV
								  : REPORT_TEXT,
				     &files);
	submissions_free(&files);
	return status;
}

#include "shell/interpreter/help/real_cluster.h"

static const struct {
	const char *name, *usage, *summary, *example;
} texts[] = {
    {"back", "back [seconds]", "Shows what was observed earlier; undoes nothing", "back 60"},
    {"goto", "goto start | end", "Shows the oldest observation, or the present", "goto start"},
    {"continue", "continue", "Returns to the present", "continue"},
    {"play", "play", "Returns to the present", "play"},
    {"pause", "pause", "Freezes the display; the cluster keeps running", "pause"},
    {"next", "next [event | command]", "Pauses or resumes, or moves forward by 1 or 10 seconds",
     "next event"},
    {"previous", "previous [event | command]", "Moves back by 1 or 10 seconds", "previous"},
    {"wait", "wait <time>", "Waits in real time (3, 3s, 500ms)", "wait 3"},
    {"show", "show screen | <pane> [COLUMNSxROWS]", "Prints the screen or a pane", "show members"},
    {"export", "export <file> [--force]", "Writes the screen (.txt, .ans or .svg)",
     "export screen.txt"},
    {"why", "why [text]", "Explains the last error, the verdict or an error's text", "why"},
    {"history", "history [key] [--prefix] [--patch] [--since=REV]", "Lists the observed changes",
     "history /app/ --prefix"},
};

struct command_row help_row_in_mode(const struct command_row *row)
{
	for (size_t i = 0; command_mode() == IN_CONNECT && i < sizeof texts / sizeof *texts; i++)
		if (strcmp(row->name, texts[i].name) == 0)
			return (struct command_row){.name = row->name,
						    .alias = row->alias,
						    .group = row->group,
						    .usage = texts[i].usage,
						    .summary = texts[i].summary,
						    .example = texts[i].example};
	return *row;
}

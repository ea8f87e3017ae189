/* Glossary: Simulator. */
#include "shell/glossary/sections.h"

static const struct word words[] = {
    {.names = {"event", "involvedObject"},
     .brief = "a simulation event, watch event or Kubernetes Event",
     .meaning = "\"Event\" has three meanings. A simulation event is the smallest unit of a step: "
		"one message delivery, fsync, apply, clock tick or response. A watch event reports "
		"one change of a key. A Kubernetes Event is an object that records what happened "
		"to another object. The Event's involvedObject field identifies that other object.",
     .demo = 1},
    {.names = {"branch"},
     .brief = "a separate command history within a session",
     .meaning = "A branch is an alternative history of a session. Typing a command during a demo, "
		"or after stepping back, creates a new branch. The original history is kept, and "
		"the branch command switches between branches."},
    {.names = {"invariant", "rule", "checker", "violation"},
     .brief = "a property that must always hold",
     .meaning = "An invariant is a guarantee that must always hold, such as at most one leader per "
		"term. The check command reports violations, and the bug command enables "
		"deliberate bugs that cause violations."},
    {.names = {"seed", "deterministic", "virtual time"},
     .brief = "determines all random choices",
     .meaning = "The simulation is deterministic: its clock is virtual and all randomness comes "
		"from the seed. The same commands, seed and etcd version give the same output."},
    {.names = {"timeline", "ladder"},
     .brief = "the diagram of messages between members",
     .meaning =
	 "In the timeline, each member is a vertical line and each message an arrow. Press t to "
	 "open the timeline in the trace pane, which fills the screen. In the commands "
	 "`trace-pane` and `set trace`, the value that selects the timeline is \"ladder\".",
     .demo = 1},
    {.names = {"worksheet", "homework", "handout", "answer key"},
     .brief = "a printable page of questions about a demo",
     .meaning =
	 "A worksheet is a printable page with a demo's questions and pictures of its panes. To "
	 "create a worksheet, open a demo and run `export sheet.html --worksheet`. Use "
	 "--answer-key instead of --worksheet to write the teacher's copy, which has the answers."},
    {.names = {"pane", "story", "overlay"},
     .brief = "a titled part of the screen",
     .meaning =
	 "A pane is a titled part of the screen. The keys 1 to 5 focus the panes CLIENT, MEMBERS, "
	 "WATCH and LEASES, MVCC STORE and STORY, and z enlarges the focused pane. TAB first "
	 "selects what the last command changed, and then goes to the next pane. "
	 "An overlay, such as the list of key bindings, covers the panes until you close it."},
    {.names = {"tutorial", "incident"},
     .brief = "a guided introduction",
     .meaning =
	 "For a twenty-minute introduction, read `man etcdscope-tutorial`. The demo command lists "
	 "the demos and the incidents. An incident is a demo that reproduces a production failure.",
     .demo = 1},
    {.names = {"course", "lesson"},
     .brief = "demos, incidents and exercises in teaching order",
     .meaning =
	 "The course is a sequence of lessons on writes, transactions, watches, leases and "
	 "failures. A lesson is a demo, an incident or an exercise. `demo course` opens the "
	 "first lesson that you have not finished. On the screen, SPACE goes on after a lesson's "
	 "end, D skips to the next lesson, and d shows your progress."},
    {.names = {"schedule"},
     .brief = "one order of two clients' requests",
     .meaning = "A schedule is one order in which the requests of your program and of a rival "
		"client can run, with any fault that hits them. In an exercise that asks for a "
		"program, `submit` tests every schedule."},
    {.names = {"free play"},
     .brief = "typing your own commands, outside a lesson",
     .meaning = "In free play, no script or exercise is running: you type commands, and the screen "
		"shows what the simulated cluster does with them. Press : to type a command. `new` "
		"starts again with an empty cluster."},
    {.names = {"journal"},
     .brief = "the file from which a session is restored",
     .meaning =
	 "The journal is a file that records the commands of a running etcdscope session. If "
	 "etcdscope crashes, `etcdscope --restore` replays the journal to restore the session."},
    {.names = {"fault", "fault injection"},
     .brief = "an injected failure",
     .meaning = "A fault is a failure that you inject with one of the commands kill, pause, "
		"partition, cut, net, disk and clock. The message \"etcd's own fault\" is not "
		"about an injected fault: it means that the simulation has reproduced a bug that "
		"exists in real etcd.",
     .demo = 8},
    {.names = {"actor"},
     .brief = "a simulated process that is not an etcd member",
     .meaning = "An actor is a simulated process other than a member, such as a Kubernetes "
		"controller. `show kube` lists the actors' names, which you can pass to the kill "
		"and restart commands."},
};

const struct glossary_section glossary_simulator = {
    .title = "Simulator",
    .words = words,
    .count = sizeof words / sizeof *words,
};

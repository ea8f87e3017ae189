#!/bin/sh
# Checks that dependencies point down: layers.sh [OBJECT...]
#
# The file `layers` beside this script lists the directories of src/, bottom up.  Each may include headers and use symbols only of
# those before it.  Symbols are read from the given objects.  Prints each violation; exit status 1 if there is one.
set -eu
cd "$(dirname "$0")/../../.."
{ [ $# = 0 ] || nm -A -P -g "$@"; } | awk '
# "etcd/raft/log.c" is in the layer "etcd/raft", "base/os/file.c" in "base".
function layer_of(path,    part)
{
	split(path, part, /[\/.]/)
	return part[1] in rank ? part[1] : part[1] "/" part[2]
}
function may_use(from, to)
{
	if (from != to && from ~ independent && to ~ independent)
		return from == "etcd/watch" && to == "etcd/mvcc"
	return (from in rank) && (to in rank) && rank[to] <= rank[from]
}
function report(message)
{
	print message
	failed = 1
}
function reject(why)
{
	report(FILENAME ":" FNR ": " $0 ": " why)
}
BEGIN {
	independent = "^etcd/(raft|wal|mvcc|lease|watch)$"
	core = "^(etcd/|sim/|kube/|shell/interpreter|commands/)"
	drawing = "^tui/(canvas|model|layout|diagrams|panes)$"
	read_only = "^session/(script/(scope|rows)|attempt/allow|exercise/notes|player/(view|outputs|recent|path|roles|origin))[.]h$"
}
input == "order" {
	sub(/#.*/, "")
	for (i = 1; i <= NF; i++)
		rank[$i] = ++layers
	next
}
# "build/obj/src/etcd/raft/log.o: log_term T 0 1f"
input == "symbols" {
	sub(/^.*\/obj\/src\//, "")
	if ($3 == "U" && $2 ~ /^_?(free|realloc)$/ && $1 !~ /^base\/memory\//)
		report("src/" $1 " calls " $2 " of the C library: include base/die.h, and use free or xrealloc")
	if ($3 == "U")
		uses[$1, $2]
	else
		defined_in[$2] = layer_of($1)
	next
}
FNR == 1 {
	layer = layer_of(substr(FILENAME, 5))
	if (!(layer in rank))
		report(FILENAME ": " layer " is not listed in src/tools/lint/layers")
}
/^[ \t]*#[ \t]*include[ \t]*"/ {
	split($0, quoted, "\"")
	if (!index(quoted[2], "/"))
		reject("write the path from src/")
	else if (quoted[2] ~ /^base\/os\// && layer ~ core)
		reject("the core does no I/O")
	else if (quoted[2] ~ /^session\// && quoted[2] !~ read_only && layer ~ drawing)
		reject("drawing must not move the player: include session/player/view.h")
	else if (!may_use(layer, layer_of(quoted[2])))
		reject(layer " may not include " layer_of(quoted[2]))
}
/^[ \t]*#[ \t]*include[ \t]*<.*(histedit|editline|readline)/ && layer != "tui/editor" {
	reject("only tui/editor uses libedit")
}
/^[ \t]*#[ \t]*include[ \t]*<(n?cursesw?\/)?(n?curses|panel|menu|form|term)\.h/ && layer != "tui/terminal" {
	reject("only tui/terminal uses curses")
}
/(memmem|memrchr|pipe2|strchrnul|mempcpy|prctl)\(|"\/proc\// && layer != "base" {
	reject("not portable: use the wrapper in base")
}
/^[ \t]*#[ \t]*include[ \t]*<(nghttp2|openssl|netinet|sys\/socket|sys\/epoll)/ && layer !~ /^modes\/(net|serve|connect)$/ {
	reject("only modes/net, serve and connect use sockets, nghttp2 and OpenSSL")
}
/(strn?cmp|strstr|bytes_is|bytes_starts)\(.*row->name\)?, (BYTES\()?("|name\))/ && layer != "commands/kubectl" {
	reject("give the row a field instead of comparing its name")
}
/cfg(\.|->)(view|patience_s|stepping|history)/ && layer ~ /^(etcd\/|sim\/cluster|kube\/)/ {
	reject("the simulation must not depend on display settings")
}
END {
	for (use in uses) {
		split(use, pair, SUBSEP)
		if ((pair[2] in defined_in) && !may_use(layer_of(pair[1]), defined_in[pair[2]]))
			report("src/" pair[1] " may not use " pair[2] " of " defined_in[pair[2]])
	}
	exit failed
}' input=order src/tools/lint/layers input=symbols - input=sources \
	$(find src -name '*.[ch]' ! -path 'src/modes/web/unpack/*' ! -path 'src/tools/*' | sort)

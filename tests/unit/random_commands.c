/* The commands are templates.  In them {a|b} is one of its choices, and $X one of the words of X. */
#include "random_commands.h"

#include <string.h>

#include "commands/simulator/show.h"
#include "shell/interpreter/table.h"

#define COUNT(list) (sizeof(list) / sizeof *(list))
#define PICK(prng, list) (list)[prng_below(prng, COUNT(list))]

static const char *const words['Z' + 1] = {
    ['B'] = "||| &",
    ['E'] = "||| --endpoints=$M| --endpoints=$M,$M",
    ['K'] = "a|b|c|/k/1|/k/2|/k/3",
    ['L'] = "1|1|2|3",
    ['M'] = "S1|S2|S3|S1|S2|S3|S4|S5",
    ['N'] = "1|2|3|5|9",
    ['V'] = "1|2|v|''|'two words'|'ends in a space '|\"line\\nbreak\"",
    ['W'] = "w1|w1|w2|w3",
};

static const char *const requests[] = {
    "put $K $V$E$B",
    "put $K $V$E$B",
    "put $K $V --lease=$L$B",
    "get $K{| --rev=$N| --consistency=s| -w json}$E$B",
    "get /k/ --prefix$E",
    "del $K{| --prefix| c}$B",
    "txn if 'version(\"a\") > \"$N\"' then 'put $K 1' else 'get $K'$B",
    "txn then 'put c 1' 'get a --rev={1|999}'",
    "compaction $N$E",
    "lease grant $N$B",
    "lease {revoke|timetolive} $L",
    "lease keep-alive $L {--once|&}",
    "{lock lk|elect e p} --ttl=3 &",
    "{lock lk|elect e p} &",
    "watch $K{| --rev=$N| --prev-kv}$E",
    "{informer /k/|watch /k/ --prefix}",
    "{unwatch|drop|resume|stall|progress} $W",
    "{interrupt|kill|terminate} r$N",
    "{endpoint status|member list|alarm list|lease list|defrag}$E",
};

static const char *const faults[] = {
    "kill $M{|| --power| --term| $M| --at=fsync}",
    "restart $M{|| $M| --initial-cluster-state=existing}",
    "restart $M",
    "{partition $M|partition $M,$M|cut $M $M|cut client $M}",
    "heal",
    "{pause-member|resume-member|timeout} $M",
    "net {$M |}--{delay=20ms|delay=1-30ms|loss=20|reset}",
    "disk $M --{delay=20ms|full|reset|lose-unsynced=part}",
    "disk $M{| $M} --{flip|flip=db|wipe|cut-tail=40|zero-tail=9}",
    "wait {1|1|3|100ms|0|leader|12}",
    "wait {1|3}",
    "{stepping on|stepping off|stepping off|step|step 5|step command}",
};

static const char *const operations[] = {
    "member add S4 --peer-urls=http://127.0.0.4:2380{| --learner}",
    "member {remove|promote} $M",
    "start $M",
    "move-leader $M",
    "restart $M --force-new-cluster",
    "snapshot {save|status|restore} s.db",
    "grpc-proxy start",
    "{put $K 1|get $K|watch $K} --endpoints=P1",
    "set {view $M|endpoint $M|snapshot-count 5|snapshot-catchup-entries 2|patience 5}",
    "as node-a put $K $V$B",
    "kubectl {get pods|run p --image=x|delete pod p|get --raw /readyz|frobnicate}",
    "{kill|restart} apiserver-1",
    "{show $M|show counters|show watch|why|check|history a|deleted|diff 1 2}",
    "{kill S9|put|compact x|pit a|unwatch w9|get a -w yaml|wait never|&}",
    "{kill S9|put a 1} {&&|;} put $K $V",
};

/* What fills the quota, raises and clears alarms, or fails in a way that an alarm could hide. */
static const char *const around_alarms[] = {
    "set quota-backend-bytes {20000|20000|40000|0}",
    "put $K @repeat({9000|30000},x)$E$B",
    "alarm disarm$E",
    "defrag{| --cluster}",
    "txn then '{del $K|put $K 1|put $K 1 --lease=$L}' 'get a --rev={1|2|999}'$E",
    "txn if 'version(\"a\") > \"1\"' then 'del $K' 'get a --rev={1|999}' else 'put $K 1'$E",
    "snapshot save {s|t}.db --endpoints=$M",
    "snapshot save {s|t}.db",
    "kill {S1|S2|S3|S1 S2|S1 S2 S3}\nrestart $M --force-new-cluster",
    "{disk $M --wipe\nrestart $M|wait 3}",
};

/* Commands that the lists above lack, where the table's example is not enough. */
static const char *const rare_commands[] = {
    "stepping on\n{put $K $V|get $K|wait 1}\nstep command\nshow {path|time|$M}\nstepping off",
    "member update $M --peer-urls=http://127.0.0.1:$N2380",
    "member {remove|promote} $M$E",
    "endpoint {status|health|hashkv} {--cluster|--endpoints=$M,$M}",
    "clock $M --skew={+10|-10|0}%",
    "grpc $M -- {get $K|put $K 1}",
    "watcher $K --filter={noput|nodelete}$E",
    "why{| $W| r$N| lease $L}",
    ("user add root:rootpw\nuser grant-role root root\nauth enable\nget $K\n"
     "auth disable --user=root:rootpw"),
    "net {client $M|$M $M} --{delay=50ms|duplicate=30|reorder=30|reset}",
    "set {view|endpoint} $M",
};

static void expand(struct prng *prng, struct bytes template, struct buf *line);

static void expand_choice(struct prng *prng, struct bytes choices, struct buf *line)
{
	struct bytes chosen = {0};
	size_t seen = 0;

	for (size_t from = 0, i = 0; i <= choices.n; i++) {
		if (i < choices.n && choices.p[i] != '|')
			continue;
		if (prng_below(prng, ++seen) == 0)
			chosen = (struct bytes){choices.p + from, i - from};
		from = i + 1;
	}
	expand(prng, chosen, line);
}

static void expand(struct prng *prng, struct bytes template, struct buf *line)
{
	for (size_t i = 0; i < template.n; i++) {
		const char *at = template.p + i;
		if (*at == '$') {
			expand_choice(prng, bytes_of(words[(int)at[1]]), line);
			i++;
		} else if (*at == '{') {
			size_t n = strcspn(at, "}");
			expand_choice(prng, (struct bytes){at + 1, n - 1}, line);
			i += n;
		} else {
			buf_putc(line, *at);
		}
	}
}

/* Loads and injected bugs are left out: they take long, or break invariants on purpose. */
static bool is_quick_and_harmless(const struct command_row *row)
{
	static const char *const others[] = {"check perf", "check datascale", "bug", "kube on",
					     "set"};

	for (size_t i = 0; i < COUNT(others); i++)
		if (strcmp(row->name, others[i]) == 0)
			return false;
	return row->layer == LAYER_SHELL && !row->block && command_is_available(row);
}

static const struct command_row *random_row(struct prng *prng)
{
	const struct command_row *row;

	do
		row = command_at(prng_below(prng, command_count()));
	while (!is_quick_and_harmless(row));
	return row;
}

/* Any command of the table, with some of its flags and arguments that rarely fit. */
static void near_miss(struct prng *prng, struct buf *line)
{
	static const char value[] = "{x|0|-1|$N|$M|$K|$W|''|S1,|1ms|r1}";
	const struct command_row *row = random_row(prng);

	buf_puts(line, row->name);
	for (uint64_t n = prng_below(prng, 4); n > 0; n--) {
		const struct flag_row *flag = row->nflags && prng_below(prng, 2)
						  ? &row->flags[prng_below(prng, row->nflags)]
						  : NULL;
		if (flag && strcmp(flag->name, "to-host") == 0)
			continue;
		buf_putc(line, ' ');
		if (flag)
			buf_printf(line, flag->type == FLAG_BOOL ? "--%s" : "--%s=", flag->name);
		if (!flag || flag->type != FLAG_BOOL)
			expand(prng, BYTES(value), line);
	}
}

void random_new_cluster(struct prng *prng, struct buf *line)
{
	expand(prng,
	       BYTES("new --members={1|3|3|5|7} --etcd={3.4|3.5|3.6|3.7} --seed=$N"
		     "{||| --pre-vote=off| --election=random| --snapshot-count=10| --boot=etcd}"),
	       line);
}

void random_command(struct prng *prng, struct buf *line)
{
	uint64_t percent = prng_below(prng, 100);

	if (percent < 40)
		expand(prng, bytes_of(PICK(prng, requests)), line);
	else if (percent < 78)
		expand(prng, bytes_of(PICK(prng, faults)), line);
	else if (percent < 90)
		expand(prng, bytes_of(PICK(prng, operations)), line);
	else
		near_miss(prng, line);
}

/* Restores a snapshot for one to three members with consecutive numbers, and starts most of them. */
static void restore_cluster(struct prng *prng, struct buf *line)
{
	unsigned first = 1 + (unsigned)prng_below(prng, prng_below(prng, 2) ? 2 : 6);
	unsigned end = first + 1 + (unsigned)prng_below(prng, 3);
	struct buf common = {0};

	expand(prng,
	       BYTES("{s|s|t}.db{||| --bump-revision=50 --mark-compacted} --initial-cluster="),
	       &common);
	for (unsigned n = first; n < end; n++)
		buf_printf(&common, "%sS%u=http://127.0.0.1:%u2380", n > first ? "," : "", n, n);
	for (unsigned n = first; n < end; n++)
		buf_printf(line,
			   "snapshot restore %s --name=S%u --data-dir=dir%u "
			   "--initial-advertise-peer-urls=http://127.0.0.1:%u2380\n",
			   buf_str(&common), n, (unsigned)prng_below(prng, 1000), n);
	for (unsigned n = first; n < end; n++)
		if (prng_below(prng, 8))
			buf_printf(line, "kill S%u\nstart S%u\n", n, n);
	expand(prng, BYTES("wait {0|1|3|3}"), line);
	buf_free(&common);
}

void random_recovery_commands(struct prng *prng, struct buf *lines)
{
	uint64_t percent = prng_below(prng, 100);

	if (percent < 8)
		restore_cluster(prng, lines);
	else if (percent < 35)
		expand(prng, bytes_of(PICK(prng, around_alarms)), lines);
	else if (percent < 55)
		expand(prng, bytes_of(PICK(prng, requests)), lines);
	else
		random_command(prng, lines);
}

/* Returns a random set of the members S1 to S5, which is not empty; bit N stands for member N. */
static unsigned random_members(struct prng *prng)
{
	return 2 * (1 + (unsigned)prng_below(prng, 31));
}

/* Restores a snapshot for members whose numbers may have gaps, and starts most of them one by one. */
static void restore_any_members(struct prng *prng, struct buf *lines)
{
	unsigned members = random_members(prng);
	struct buf cluster = {0};

	for (unsigned n = 1; members >> n; n++)
		if (members >> n & 1)
			buf_printf(&cluster, "%sS%u=http://127.0.0.1:%u2380", cluster.n ? "," : "",
				   n, n);
	for (unsigned n = 1; members >> n; n++) {
		if (!(members >> n & 1) || !prng_below(prng, 4))
			continue;
		expand(prng, BYTES("{|etcdutl }snapshot restore s.db --data-dir=dir$N$N$N"), lines);
		buf_printf(lines,
			   " --name=S%u --initial-cluster=%s "
			   "--initial-advertise-peer-urls=http://127.0.0.1:%u2380\n",
			   n, cluster.p, n);
		buf_printf(lines, "kill S%u\nstart S%u\nget a --endpoints=S%u\n", n, n, n);
	}
	buf_puts(lines, "why");
	buf_free(&cluster);
}

static void add_any_member(struct prng *prng, struct buf *lines)
{
	unsigned n = 2 + (unsigned)prng_below(prng, 6);

	buf_printf(lines, "member add S%u --peer-urls=http://127.0.0.1:%u2380", n, n);
	expand(prng, BYTES("{|| --learner}"), lines);
	if (prng_below(prng, 3))
		buf_printf(lines, "\nstart S%u", n);
}

static void show_any_view(struct prng *prng, struct buf *line)
{
	struct buf views = {0};

	show_put_view_names(&views);
	for (char *end; (end = strchr(views.p, '\n'));)
		*end = '|';
	buf_puts(&views, "$M|wal $M");
	buf_puts(line, "show ");
	expand_choice(prng, buf_bytes(&views), line);
	buf_free(&views);
}

void random_commands_of_any_kind(struct prng *prng, struct buf *lines)
{
	uint64_t percent = prng_below(prng, 100);

	if (percent < 6)
		restore_any_members(prng, lines);
	else if (percent < 14)
		add_any_member(prng, lines);
	else if (percent < 30)
		show_any_view(prng, lines);
	else if (percent < 50)
		buf_puts(lines, random_row(prng)->example);
	else if (percent < 70)
		expand(prng, bytes_of(PICK(prng, rare_commands)), lines);
	else
		random_recovery_commands(prng, lines);
}

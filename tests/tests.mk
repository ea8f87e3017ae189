# Tests and benchmarks.  Included by the top Makefile; README.md describes the suites.

#: make check [T=NAME]     test every mode, or run the tests that match NAME
#: make check TEST_SEED=N  give the random tests in C other seeds
#: make check-slow         run the slow suites; check-all runs every test
#: make check-release      run the tests that only a release needs
#: make check-root         as root: `make run check` on a new Debian SUITE=unstable
#: make update             rewrite golden output and the README's pictures
#: make asan               run the tests of `make check` under sanitizers
#: make stress-collector   verify scripts, collecting at EVERY=200 events
#: make mutants [N=NUMBER] change one Raft rule at a time; a test must notice
#: make fuzz F=NAME        run a fuzzer of tests/fuzz for TIME=60 seconds
#: make sim SEEDS=A..B     simulate random faults (sim-kube: with Kubernetes)
#: make restore-sessions   kill and restore SESSIONS=1000 random sessions
#: make real [T=NAME]      compare with real etcd; T=list shows the names
#: make bench [T=NAME]     run a benchmark; T=list shows the names

# No test gets the user's settings for a real cluster, even if it does not use tests/run.  `make gdb ARGS=connect` needs them.
ifeq ($(filter gdb,$(MAKECMDGOALS)),)
unexport $(filter-out ETCD_DIR ETCD_UNSUPPORTED_ARCH,$(filter ETCD_% ETCDCTL_%,$(.VARIABLES)))
endif

# --- test programs

own_scripts := $(sort $(wildcard tests/golden/scripts/*.scope tests/golden/cluster/*.scope tests/golden/incidents/*.scope))
raft_tests := $(sort $(wildcard tests/conformance/raft/*.c))
bench   := $(sort $(wildcard tests/bench/*.c))
tests   := $(sort $(wildcard tests/unit/test_*.c tests/e2e/ui/test_*.c tests/unit/demos/test_*.c))
support := $(filter-out $(tests),$(sort $(wildcard tests/unit/*.c tests/e2e/ui/*.c tests/unit/demos/*.c)))
page_tests := $(sort $(wildcard tests/e2e/web/*.c))
fuzzers := $(filter-out $(left_out),$(sort $(wildcard tests/fuzz/*.c)))
test_c  := $(wildcard tests/fuzz/tools/*.c tests/suite/*.c) $(raft_tests) $(bench) $(tests) $(support) $(page_tests)

# cmocka 2 deprecates assert_in_range, and cmocka 1 lacks its successors.
test_cppflags := -DCMOCKA_DISABLE_DEPRECATION_WARNINGS $(call heads,cmocka vterm)
$(B)/obj/tests/%.o: es_extra = $(test_cppflags)
test_ldlibs = $(call libs,cmocka:cmocka)
vterm_ldlibs = $(call libs,vterm:vterm)
test_bins = $(patsubst tests/%.c,$(B)/tests/%,$(tests))
rafttest  = $(if $(raft_tests),$(B)/rafttest)
bench_bin = $(if $(bench),$(B)/etcdscope-bench)

$(B)/rafttest: $(call obj,$(raft_tests)) $(archive)
	$(call link)
$(B)/etcdscope-bench: $(call obj,$(bench)) $(archive)
	$(call link)

# One program for each directory of tests, and a symbolic link to it for each test_NAME.c: see tests/suite.
suite_objects = $(call obj,$(tests) tests/e2e/web/test_sessions.c)
$(suite_objects): es_extra = $(test_cppflags) -include tests/suite/suite.h -DSUITE=$(basename $(notdir $@))
$(suite_objects): tests/suite/suite.h
test_start = $(call obj,tests/suite/main.c tests/unit/register.c)
objects_in = $(call obj,$(sort $(wildcard tests/$(1)/*.c)))
$(B)/tests/unit/suites: $(call objects_in,unit)
$(B)/tests/unit/demos/suites: $(call objects_in,unit/demos)
$(B)/tests/e2e/ui/suites: $(call objects_in,e2e/ui) $(call obj,tests/unit/random_commands.c)
$(B)/tests/e2e/ui/suites: suite_ldlibs = $(vterm_ldlibs) -lutil
$(B)/tests/%/suites: $(test_start) $(archive)
	$(call link,$(test_ldlibs) $(suite_ldlibs))
$(filter $(B)/tests/unit/test_%,$(test_bins)): $(B)/tests/unit/suites
$(filter $(B)/tests/unit/demos/%,$(test_bins)): $(B)/tests/unit/demos/suites
$(filter $(B)/tests/e2e/ui/%,$(test_bins)): $(B)/tests/e2e/ui/suites
$(test_bins):
	$(Q)ln -sf suites $@

# One unit suite alone, for a build in which the others would take long to compile.
unit_support = $(call obj,$(filter $(wildcard tests/unit/*.c),$(support)))
$(B)/alone/test_%: $(B)/obj/tests/unit/test_%.o $(test_start) $(unit_support) $(archive)
	$(call link,$(test_ldlibs))

# The page's C code in a native program.  Its objects precede the archive, and so replace the terminal and the host's files.
page_sessions = tests/e2e/web/test_sessions
page_ldflags = -Wl,--wrap=mkdir,--wrap=opendir
$(B)/$(page_sessions): $(call obj,$(page_tests) $(web) tests/suite/main.c) $(archive)
	$(call link,$(page_ldflags) $(test_ldlibs))

# All fuzzers in one program, which replays their seeds in the build with sanitizers.
$(call obj,$(fuzzers)): es_extra = -DLLVMFuzzerTestOneInput=fuzz_$(basename $(notdir $@))
$(B)/fuzz-replay: $(call obj,tests/fuzz/tools/replay.c tests/unit/register.c $(fuzzers)) $(archive)
	$(call link,-rdynamic)
$(B)/fuzz-seeds: $(call obj,tests/fuzz/tools/seeds.c) $(archive)
	$(call link)
$(B)/heap-mistake: $(call obj,tests/fuzz/tools/heap_mistake.c) $(archive)
	$(call link)

# The programs that need neither cmocka nor libvterm.
quick_tools = all $(rafttest) $(B)/man-tables
slow_tools  = $(bench_bin) $(B)/completion

.PHONY: tests quick-tests unit-tests ui-tests
unit-tests: $(filter $(B)/tests/unit/%,$(test_bins))
ui-tests: $(filter $(B)/tests/e2e/ui/%,$(test_bins))
quick-tests: $(quick_tools) unit-tests ui-tests
tests: quick-tests $(slow_tools)

# --- suites

asan_flags = CFLAGS='-O1 -g1 -fno-omit-frame-pointer -fsanitize=address,undefined -fno-sanitize-recover=undefined'

run_tests = CC='$(CC)' MAKE='$(MAKE)' tests/run
# In a recipe, yields the targets $(2) if the libraries $(1) are installed.  Otherwise tests/run skips their tests.
if_installed = $$($(deps) has $(1) && echo $(2))

.PHONY: check check-core check-slow check-release check-all check-root test-programs selected-programs slow-programs asan-programs page-if-possible asan update
test-programs:
	@$(deps) check
	@for series in 3.4 3.5; do tests/live/real-etcd.sh $$series build/etcd-$$series || true; done
	$(Q)$(progress) $(MAKE) -k $(jobs) $(quick_tools) $(call if_installed,cmocka,unit-tests) $(call if_installed,cmocka vterm,ui-tests)
selected-programs:
	@$(deps) check
	$(Q)targets=$$($(run_tests) -b $(B) -t $(T)) && $(progress) $(MAKE) -s -k $(jobs) $$targets
slow-programs: test-programs
	@$(deps) slow
	$(Q)$(MAKE) $(jobs) page-if-possible asan-programs $(slow_tools)
asan-programs:
	$(Q)$(progress) $(MAKE) $(jobs) B=build/asan $(asan_flags) build/asan/etcdscope build/asan/fuzz-replay build/asan/fuzz-seeds build/asan/heap-mistake \
		$(call if_installed,cmocka,build/asan/alone/test_recordings $(if $(filter Linux,$(shell uname -s)),build/asan/$(page_sessions)))
page-if-possible:
	$(Q)if $(can_build_page); then $(MAKE) web >/dev/null; fi

# The slow suites always need the optimised build.
ifeq ($(uses_quick),yes)
check update:
	@echo 'Using the quick build; after `make`, this uses the optimised program.'
	$(Q)$(MAKE) B=$(quick) $@
else
check: $(if $(T),selected-programs,test-programs)
	@$(run_tests) -b $(B) $(or $(T),-s quick)

# Rewrites golden output only, never tests/conformance or a release.  Read the diff before committing it.
update:
	$(Q)$(progress) $(MAKE) $(jobs) program
	$(Q)$(B)/etcdscope run --update $(own_scripts)
	@src/tools/generate/update-lessons.sh $(B)/etcdscope $(demos) $(incidents)
	ETCDSCOPE=$(B)/etcdscope sh tests/golden/traces/demos.sh --update
	@src/tools/generate/readme-picture.sh $(B)/etcdscope >$(B)/page && cp $(B)/page man/screen.svg
	@src/tools/generate/readme-stills.sh $(B)/etcdscope man
	git --no-pager diff --stat -- demos tests 'man/*.svg'
endif
check-core:
	$(Q)$(MAKE) $(jobs) program $(call if_installed,cmocka,unit-tests)
	@$(run_tests) -b $(B) -s core
check-release: slow-programs
	@$(run_tests) -b $(B) -s release
check-slow: slow-programs
	@$(run_tests) -b $(B) -s slow
check-all: slow-programs
	@$(run_tests) -b $(B)
check-root:
	@tests/e2e/install/fresh-root $(or $(SUITE),unstable)
asan:
	$(Q)$(MAKE) B=build/asan $(asan_flags) test-programs
	@$(run_tests) -a -b build/asan $(or $(T),-s quick)

# --- long runs

SEEDS ?= 1..10000
TIME  ?= 60

.PHONY: mutants sim sim-kube restore-sessions stress-collector fuzz
mutants: all $(rafttest) $(addprefix $(B)/tests/unit/,test_raft_rules test_sim)
	@CC='$(CC)' LDLIBS='$(es_ldlibs) $(LDLIBS)' sh tests/fuzz/raft/mutants.sh $(B) $(N)
sim: all
	$(B)/etcdscope sim --seeds=$(SEEDS)
sim-kube: $(B)/tests/unit/test_kube_random
	$< $(SEEDS)
restore-sessions: all $(B)/tests/e2e/ui/test_restore
	ETCDSCOPE="$$PWD/$(B)/etcdscope" $(B)/tests/e2e/ui/test_restore $(or $(SESSIONS),1000)
stress-collector: all
	@ETCDSCOPE_COLLECT_EVERY=$(or $(EVERY),200) $(B)/etcdscope run --verify $(demos) $(incidents) $(own_scripts)

# libedit leaves its terminal's description behind at every end
fuzz_env = $(if $(filter keys,$(F)),ASAN_OPTIONS=detect_leaks=0)
# These inputs are short lists of changes.  Each covers so much code that libFuzzer's entropic schedule would take most of the time.
fuzz_flags = $(if $(filter bolt wal directory,$(F)),-max_len=64 -len_control=0 -entropic=0,-max_len=4096)
fuzz: $(if $(F),$(B)/fuzz-seeds)
	$(Q)$(if $(F),,echo "F= one of: $(notdir $(fuzzers:.c=))"; exit 2)
	@$(deps) clang
	$(Q)$(progress) $(MAKE) $(jobs) B=build/fuzz CC=clang-22 CFLAGS='-O1 -g -fsanitize=fuzzer-no-link,address,undefined' build/fuzz/libetcdscope.a
	$(Q)BUILD=$(B) tests/fuzz/seeds $(F) build/fuzz/$(F).corpus
	clang-22 $(es_cppflags) -std=c23 -O1 -g -fsanitize=fuzzer,address,undefined -o build/fuzz/$(F) \
		tests/fuzz/$(F).c tests/unit/register.c build/fuzz/libetcdscope.a $(es_ldlibs)
	$(fuzz_env) build/fuzz/$(F) -max_total_time=$(TIME) $(fuzz_flags) build/fuzz/$(F).corpus

# --- `make real T=NAME` is the target real-NAME, and `make bench T=NAME` is bench-NAME.  A line `#real: NAME text` declares a name.

ETCD ?= 3.4
SEED ?= 1
hash := \#
described = sed -n 's/^$(hash)$(1): //p' tests/tests.mk
names_of = $(shell $(call described,$(1)) | cut -d ' ' -f 1)
chosen = $(addprefix $(1)-,$(filter $(or $(T),$(2)),$(call names_of,$(1))))
real_targets  := $(addprefix real-,$(call names_of,real))
bench_targets := $(addprefix bench-,$(call names_of,bench))

.PHONY: real bench $(real_targets) $(bench_targets)
real: $(call chosen,real,scripts)
bench: $(call chosen,bench,timings)
real bench:
	@$(if $^,:,echo 'make $@ takes T= one of:'; $(call described,$@) | sed 's/^/  /'; test '$(T)' = list)

etcd-%:
	@tests/live/real-etcd.sh $* build/etcd-$*

python = ETCDSCOPE=$(B)/etcdscope ETCD_DIR=build/etcd-$(ETCD) PATH="$(if $(KUBERNETES),$(abspath $(KUBERNETES)):)$$PATH" python3 -B
with_etcd = --etcdscope=$(B)/etcdscope --etcd=build/etcd-$(1)

#real: scripts     single-member scripts (the default)
#real: random      random commands [N=1000 SEED= ETCD=3.5]
#real: cluster     random scripts with faults, on clusters [N=10 SEED= ETCD=]
#real: paused      clients under SIGSTOP [ETCD=]
#real: joins       members that join late, and the advice for them, on etcd 3.5
#real: logs        records the logs of conformance/logs again [ETCD=]
#real: streams     watches, keep-alives and locks under packet loss; needs root [ONLY=PATTERN N=1]
#real: whatif      cells of whatif for a keep-alive, a lock, reads and retries; needs root
#real: exercises   solutions of the make and repair exercises, on clusters [ETCD=]
#real: safe        safe programs and the outcomes of a put, on a cluster that stalls [N=3 ETCD=]
#real: next-steps  the simulator's advice, followed on clusters [ONLY=PATTERN ETCD=]
#real: proxy       random scripts through `etcd grpc-proxy` [N=200 SEED= ETCD=]
#real: clients     Node, Python, Patroni, curl and promtool on `serve` [ETCD=]
#real: kubernetes  a real control plane on `serve` [KUBERNETES=DIRECTORY ETCD=]
#real: connect     all single-member conformance scripts by `run --endpoints`
#real: advice      follow the advice of `why` and `verify` [ONLY=PATTERN]
#real: verify      `open verify` on corrupted files [N=500 SEED=]
#real: undelete    `open undelete` on random workloads [N=100 SEED= ETCD=]
#real: recovery    restore scripts and exercise 27 under a real control plane [KUBERNETES=DIRECTORY]
$(real_targets): all
real-scripts: etcd-3.4
	@tests/live/real/real.py $(call with_etcd,3.4) $(wildcard tests/conformance/etcdctl/3.4/*.scope) $(demos) $(own_scripts)
real-random: etcd-$(ETCD)
	@tests/live/real/real.py $(call with_etcd,$(ETCD)) --random=$(or $(N),1000) --seed=$(SEED)
real-cluster: etcd-$(ETCD)
	@tests/live/real/real_cluster.py $(call with_etcd,$(ETCD)) --scripts=$(or $(N),10) --seed=$(SEED) --counts --keep=build/recordings
real-paused: etcd-$(ETCD)
	@tests/live/real/real_cluster.py $(call with_etcd,$(ETCD)) tests/live/real/scripts/paused-*.scope
real-joins: etcd-3.5
	@tests/live/real/real_cluster.py $(call with_etcd,3.5) tests/live/real/joins/*.scope
	@$(python) tests/live/real/next_steps.py $(call with_etcd,3.5) '^join-'
real-logs: etcd-$(ETCD)
	@$(python) tests/live/real/logs.py build/etcd-$(ETCD) $(ETCD)
real-streams: etcd-3.5
	@$(python) tests/live/real/client_faults.py $(call with_etcd,3.5) --runs=$(or $(N),1) $(if $(ONLY),'$(ONLY)')
real-whatif: etcd-3.5
	@$(python) tests/live/real/whatif_cells.py $(call with_etcd,3.5)
real-exercises: etcd-$(ETCD)
	@tests/live/real/exercises.sh build/exercises $(call with_etcd,$(ETCD)) --clusters=3
real-safe: etcd-$(ETCD)
	@tests/live/real/safe_programs.py $(call with_etcd,$(ETCD)) --rounds=$(or $(N),3)
real-next-steps: etcd-$(ETCD)
	@$(python) tests/live/real/next_steps.py $(call with_etcd,$(ETCD)) $(if $(ONLY),'$(ONLY)')
real-proxy: etcd-$(ETCD)
	@$(python) tests/live/real/test_proxy.py --etcd=$(ETCD) --scripts=$(or $(N),200) --seed=$(SEED)
real-clients: etcd-$(ETCD)
	@tests/live/serve/clients/install.sh build/clients
	@$(python) tests/live/serve/real_clients.py build/clients $(ETCD)
real-kubernetes: real-recovery
	@$(python) tests/live/serve/kubernetes.py $(ETCD)
real-connect:
	@ALL_SCRIPTS=1 $(python) tests/live/connect/test_scripts.py Conformance
real-advice:
	@$(python) tests/live/why/scenario.py '$(or $(ONLY),$(filter-out advice,$(T)))'
real-verify: etcd-3.5
	@$(python) tests/live/real/corruptions.py $(call with_etcd,3.5) --count=$(or $(N),500) --seed=$(SEED)
real-undelete: etcd-$(ETCD)
	@$(python) tests/live/real/open_undelete.py $(call with_etcd,$(ETCD)) --count=$(or $(N),100) --seed=$(SEED)
real-recovery: etcd-3.5
	@$(python) tests/live/real/recovery.py $(call with_etcd,3.5)
	@$(python) tests/live/real/kube_rollback.py $(call with_etcd,3.5)
	@$(python) tests/live/real/kube_restore.py $(call with_etcd,3.5)

#bench: timings       timings of each layer (the default)
#bench: fast          timings of the profile-guided build [LAYERS="cluster script"]
#bench: libraft       a put in the profile-guided build, relative to libraft
#bench: count         instruction counts
#bench: bounds        make today's instruction counts the limits
#bench: screen        CPU time and output of an animation frame and of a key
#bench: exercises     the search for exactly-once, and grading a class [STUDENTS=30]
#bench: whatif        the tables of a put, of two commands, and the slowest ones
#bench: open          `open` on a 1 GiB snapshot [SNAPSHOT=FILE.db]
#bench: undelete      the script of `undelete` on a real member [KEYS=60000 ETCD=]
#bench: serve         `serve` under h2load [SECONDS=600]
#bench: failover      a failover test in `serve -- sh` and on real members [N=11 ETCD=]
#bench: connect       `connect` on a real member with 100,000 keys [CHANGES=N]
#bench: memory-serve  memory and pauses of `serve` beside real etcd [PUTS=2000000]
#bench: memory-large  memory of `serve` with values of 256 KiB [PUTS=4000]
#bench: memory-kube   memory of an idle Kubernetes [HOURS=168]
bench-timings: $(bench_bin)
	@$(bench_bin)
bench-count: $(bench_bin)
	@CC='$(CC)' tests/bench/count.sh $(bench_bin)
bench-bounds: $(bench_bin)
	@CC='$(CC)' tests/bench/count.sh $(bench_bin) >$(B)/counts && cp $(B)/counts tests/bench/bounds
	git --no-pager diff -- tests/bench/bounds
bench-screen: all
	@tests/bench/screen.py $(B)/etcdscope
bench-exercises: all
	@tests/bench/exercises.py $(B)/etcdscope $(or $(STUDENTS),30)
bench-whatif: all
	@tests/bench/whatif.py $(B)/etcdscope
bench-open: all etcd-3.5
	@tests/bench/open.py $(B)/etcdscope build/etcd-3.5/etcdutl $(or $(SNAPSHOT),$(B)/large.db)
bench-undelete: all etcd-$(ETCD)
	@ETCD=$(ETCD) $(python) tests/bench/undelete.py
bench-serve: all etcd-$(ETCD)
	@$(python) tests/live/serve/load.py $(SECONDS)
bench-failover: all etcd-$(ETCD)
	@$(python) tests/bench/failover.py $(N)
bench-connect: all etcd-$(ETCD)
	@$(python) tests/live/connect/load.py
bench-memory-serve: all etcd-$(ETCD)
	@$(python) tests/bench/memory.py serve $(PUTS)
bench-memory-large: all
	@$(python) tests/bench/memory.py large $(PUTS)
bench-memory-kube: all
	@$(python) tests/bench/memory.py kube $(HOURS)

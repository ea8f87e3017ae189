# Tests and benchmarks.  Included by the top Makefile; README.md describes the suites.

#: make check [T=NAME]     run the tests of every feature, or all tests whose name contains NAME
#: make check-all          also run the slow suites: sanitizers, valgrind, mutants, packaging, browser (alone: check-slow)
#: make update             rewrite golden output and the README's picture
#: make asan               run the tests of `make check` under the address and undefined-behaviour sanitizers
#: make mutants [N=NUMBER] change one Raft rule at a time; a test must detect each
#: make fuzz F=NAME        run one fuzzer of tests/fuzz (TIME=60 seconds)
#: make sim SEEDS=A..B     check the invariants on random clusters with random faults (sim-kube: with Kubernetes)
#: make bench              print timings (bench-fast: of the profile-guided build; LAYERS="cluster script" selects)
#: make bench-count        print instruction counts (bench-bounds: make them the limits)
#: make bench-open         time `open` on a 1 GiB snapshot, or on SNAPSHOT=FILE.db
#: make bench-memory-serve [PUTS=2000000]  measure memory, pauses and throughput of `serve` beside real etcd
#: make bench-memory-kube [HOURS=168]  measure the memory of an idle Kubernetes
#: make stress-collector [EVERY=200] verify all demos and golden scripts with a garbage collection at every N-th event
#: make serve-load [SECONDS=600]  measure `serve` under h2load
#: make real               compare single-member scripts with a real etcd
#: make real-random N= SEED=  compare N random commands with a real etcd
#: make real-cluster N= SEED= ETCD=3.5  compare N random scripts with faults with real clusters
#: make real-clients [ETCD=3.5]  compare Node, Python, Patroni, curl and promtool on `serve` and on a real etcd
#: make connect-scripts    verify all single-member conformance scripts on real etcd 3.4 and 3.5
#: make connect-load [CHANGES=N]  measure `connect` on a real member with 100,000 keys
#: make real-kubernetes [KUBERNETES=DIRECTORY] [ETCD=3.5]  run a real control plane on `serve`

# --- test programs

own_scripts := $(sort $(wildcard tests/golden/scripts/*.scope tests/golden/cluster/*.scope tests/golden/incidents/*.scope))
raft_tests := $(sort $(wildcard tests/conformance/raft/*.c))
bench   := $(sort $(wildcard tests/bench/*.c))
tests   := $(sort $(wildcard tests/unit/test_*.c tests/e2e/ui/test_*.c tests/unit/demos/test_*.c))
support := $(filter-out $(tests),$(sort $(wildcard tests/unit/*.c tests/e2e/ui/*.c tests/unit/demos/*.c)))
fuzzers := $(filter-out $(left_out),$(sort $(wildcard tests/fuzz/*.c)))
test_c  := $(raft_tests) $(bench) $(tests) $(support)

test_ldlibs = $(call libs,cmocka:cmocka)
vterm_ldlibs = $(call libs,vterm:vterm)
test_bins = $(patsubst tests/%.c,$(B)/tests/%,$(tests))
rafttest  = $(if $(raft_tests),$(B)/rafttest)
bench_bin = $(if $(bench),$(B)/etcdscope-bench)

$(B)/rafttest: $(call obj,$(raft_tests)) $(archive)
	$(call link)
$(B)/etcdscope-bench: $(call obj,$(bench)) $(archive)
	$(call link)

# One binary a test file.  Other files of a test folder are help for its tests: an archive, used where asked for.
support_of = $(call obj,$(filter $(wildcard tests/$(1)/*.c),$(support)))
$(B)/tests/%/support.a: $(B)/.files
	$(Q)mkdir -p $(@D) && rm -f $@ && $(AR) rcs $@ $(filter %.o,$^)
$(B)/tests/unit/support.a: $(call support_of,unit)
$(B)/tests/e2e/ui/support.a: $(call support_of,e2e/ui)
$(B)/tests/unit/demos/support.a: $(call support_of,unit/demos)
$(B)/tests/unit/%: $(B)/obj/tests/unit/%.o $(B)/obj/tests/unit/register.o $(B)/tests/unit/support.a $(archive)
	$(call link,$(test_ldlibs))
$(B)/tests/e2e/ui/%: $(B)/obj/tests/e2e/ui/%.o $(B)/obj/tests/unit/register.o $(B)/tests/e2e/ui/support.a $(archive)
	$(call link,$(test_ldlibs) $(vterm_ldlibs) -lutil)
$(B)/tests/unit/demos/%: $(B)/obj/tests/unit/demos/%.o $(B)/obj/tests/unit/register.o $(B)/tests/unit/demos/support.a $(archive)
	$(call link,$(test_ldlibs))

.PHONY: tests
tests: all $(rafttest) $(test_bins) $(bench_bin) $(B)/man-tables $(B)/completion

# --- suites

asan_flags = CFLAGS='-O1 -g1 -fno-omit-frame-pointer -fsanitize=address,undefined -fno-sanitize-recover=undefined'

run_tests = CC='$(CC)' MAKE='$(MAKE)' tests/run

.PHONY: check check-slow check-all test-programs slow-programs asan update
test-programs:
	@src/tools/build/deps check
	$(Q)$(progress) $(MAKE) -k $(jobs) tests
slow-programs: test-programs
	$(Q)$(progress) $(MAKE) $(jobs) B=build/asan $(asan_flags) all
	$(Q)if command -v emcc >/dev/null; then $(MAKE) web >/dev/null; fi

check: $(if $(findstring asan,$(T)),slow-programs,test-programs)
	@$(run_tests) -b $(B) $(or $(T),-s quick)
check-slow: slow-programs
	@$(run_tests) -b $(B) -s slow
check-all: slow-programs
	@$(run_tests) -b $(B)
asan:
	$(Q)$(MAKE) B=build/asan $(asan_flags) test-programs
	@$(run_tests) -a -b build/asan $(or $(T),-s quick)

# Rewrites golden output only, never tests/conformance or a release.  Read the diff before committing it.
update: all
	$(B)/etcdscope run --update $(demos) $(incidents) $(own_scripts)
	ETCDSCOPE=$(B)/etcdscope sh tests/golden/traces/demos.sh --update
	@src/tools/generate/readme-picture.sh $(B)/etcdscope >$(B)/page && cp $(B)/page man/screen.svg
	git --no-pager diff --stat -- demos tests man/screen.svg

# --- long runs and benchmarks

.PHONY: mutants
mutants: all $(rafttest) $(addprefix $(B)/tests/unit/,test_raft_rules test_sim)
	@CC='$(CC)' LDLIBS='$(es_ldlibs) $(LDLIBS)' sh tests/fuzz/raft/mutants.sh $(B) $(N)

.PHONY: bench bench-count bench-bounds sim fuzz real real-random real-cluster
bench: $(bench_bin)
	@$(bench_bin)
.PHONY: bench-open
bench-open: all
	@tests/live/real-etcd.sh 3.5 build/etcd-3.5
	@tests/bench/open.py $(B)/etcdscope build/etcd-3.5/etcdutl $(or $(SNAPSHOT),$(B)/large.db)
bench-count: $(bench_bin)
	@CC='$(CC)' tests/bench/count.sh $(bench_bin)
bench-bounds: $(bench_bin)
	@CC='$(CC)' tests/bench/count.sh $(bench_bin) >$(B)/counts && cp $(B)/counts tests/bench/bounds
	git --no-pager diff -- tests/bench/bounds

SEEDS ?= 1..10000
sim: all
	$(B)/etcdscope sim --seeds=$(SEEDS)
#: make restore-sessions [SESSIONS=1000]  kill and restore random sessions of the screen
.PHONY: restore-sessions
restore-sessions: all $(B)/tests/e2e/ui/test_restore
	ETCDSCOPE="$$PWD/$(B)/etcdscope" $(B)/tests/e2e/ui/test_restore $(or $(SESSIONS),1000)
.PHONY: sim-kube
sim-kube: $(B)/tests/unit/test_kube_random
	$< $(SEEDS)

cases = tests/conformance/etcdctl/3.4
real: all
	@tests/live/real-etcd.sh 3.4 build/etcd-3.4
	@tests/live/real/real.py $(wildcard $(cases)/*.scope) $(demos) $(own_scripts)
SEED ?= 1
real-random: all
	@tests/live/real-etcd.sh $(ETCD) build/etcd-$(ETCD)
	@tests/live/real/real.py --etcd=build/etcd-$(ETCD) --random=$(or $(N),1000) --seed=$(SEED)
ETCD ?= 3.4
real-cluster: all
	@tests/live/real-etcd.sh $(ETCD) build/etcd-$(ETCD)
	@tests/live/real/real_cluster.py --etcd=build/etcd-$(ETCD) --scripts=$(or $(N),10) --seed=$(SEED) --counts --keep=build/recordings

.PHONY: connect-scripts connect-load
connect-scripts: all
	@ETCDSCOPE=$(B)/etcdscope ALL_SCRIPTS=1 python3 -B tests/live/connect/test_scripts.py Conformance
connect-load: all
	@tests/live/real-etcd.sh $(ETCD) build/etcd-$(ETCD)
	@ETCDSCOPE=$(B)/etcdscope ETCD_DIR=build/etcd-$(ETCD) python3 -B tests/live/connect/load.py

#: make real-advice [T=PATTERN]  break real clusters, and follow the advice of `why` and `verify`
.PHONY: real-advice
real-advice: all
	@ETCDSCOPE=$(B)/etcdscope python3 -B tests/live/why/scenario.py '$(T)'

.PHONY: real-clients
real-clients: all
	@tests/live/real-etcd.sh $(ETCD) build/etcd-$(ETCD)
	@tests/live/serve/clients/install.sh build/clients
	@ETCDSCOPE=$(B)/etcdscope ETCD_DIR=build/etcd-$(ETCD) tests/live/serve/real_clients.py build/clients $(ETCD)

.PHONY: real-kubernetes serve-load
#: make real-recovery [KUBERNETES=DIRECTORY]  undelete namespaces under a real control plane
#: make real-verify [N=500] [SEED=1]  compare `verify` with real etcd on corrupted files
.PHONY: real-recovery real-verify
real-verify: all
	@tests/live/real-etcd.sh 3.5 build/etcd-3.5
	@python3 -B tests/live/real/corruptions.py --etcdscope=$(B)/etcdscope --etcd=build/etcd-3.5 --count=$(or $(N),500) --seed=$(SEED)
#: make real-undelete [N=100] [SEED=1] [ETCD=3.4]  compare `undelete` with real etcd on random workloads
.PHONY: real-undelete
real-undelete: all
	@tests/live/real-etcd.sh $(ETCD) build/etcd-$(ETCD)
	@python3 -B tests/live/real/open_undelete.py --etcdscope=$(B)/etcdscope --etcd=build/etcd-$(ETCD) --count=$(or $(N),100) --seed=$(SEED)
real-recovery: all
	@tests/live/real-etcd.sh 3.5 build/etcd-3.5
	@PATH="$(if $(KUBERNETES),$(abspath $(KUBERNETES)):)$$PATH" python3 -B tests/live/real/recovery.py --etcdscope=$(B)/etcdscope --etcd=build/etcd-3.5
real-kubernetes: all real-recovery
	@ETCDSCOPE=$(B)/etcdscope PATH="$(if $(KUBERNETES),$(abspath $(KUBERNETES)):)$$PATH" tests/live/serve/kubernetes.py $(ETCD)
serve-load: all
	@tests/live/real-etcd.sh 3.4 build/etcd-3.4
	@ETCDSCOPE=$(B)/etcdscope tests/live/serve/load.py $(SECONDS)

.PHONY: bench-memory-serve bench-memory-kube stress-collector
bench-memory-serve: all
	@tests/live/real-etcd.sh 3.4 build/etcd-3.4
	@ETCDSCOPE=$(B)/etcdscope tests/bench/memory.py serve $(PUTS)
bench-memory-kube: all
	@ETCDSCOPE=$(B)/etcdscope tests/bench/memory.py kube $(HOURS)
stress-collector: all
	@ETCDSCOPE_COLLECT_EVERY=$(or $(EVERY),200) $(B)/etcdscope run --verify $(demos) $(incidents) $(own_scripts)

TIME ?= 60
# libedit leaves its terminal's description behind at every end
fuzz_env = $(if $(filter keys,$(F)),ASAN_OPTIONS=detect_leaks=0)
# These inputs are short lists of changes.  Each covers so much code that libFuzzer's entropic schedule would take most of the time.
fuzz_flags = $(if $(filter bolt wal directory,$(F)),-max_len=64 -len_control=0 -entropic=0,-max_len=4096)
fuzz:
	$(Q)$(if $(F),,echo "F= one of: $(notdir $(fuzzers:.c=))"; exit 2)
	$(Q)$(progress) $(MAKE) $(jobs) B=build/fuzz CC=clang CFLAGS='-O1 -g -fsanitize=fuzzer-no-link,address,undefined' build/fuzz/libetcdscope.a
	$(Q)tests/fuzz/seeds $(F) build/fuzz/$(F).corpus
	clang $(es_cppflags) -std=c11 -O1 -g -fsanitize=fuzzer,address,undefined -o build/fuzz/$(F) \
		tests/fuzz/$(F).c tests/unit/register.c build/fuzz/libetcdscope.a $(es_ldlibs)
	$(fuzz_env) build/fuzz/$(F) -max_total_time=$(TIME) $(fuzz_flags) build/fuzz/$(F).corpus

#: make real-proxy [N=200] [ETCD=3.4]  compare random scripts with a real `etcd grpc-proxy`
.PHONY: real-proxy
real-proxy: all
	@tests/live/real-etcd.sh $(ETCD) build/etcd-$(ETCD)
	@ETCDSCOPE=$(B)/etcdscope tests/live/real/test_proxy.py --etcd=$(ETCD) --scripts=$(or $(N),200) --seed=$(SEED)

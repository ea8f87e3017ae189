# `make fast`: the program optimised as a whole (-flto) and for what it does most (a profile), and hardened.
#
# One folder is built twice: first with counters, which a short run of the benchmark and the demos fills, then with
# what they counted.  Code that the run does not reach is optimised as usual.  clang needs llvm-profdata for that.

fast = $(B)/fast
# Relative, because the source path may contain spaces.
profile = $(fast)/profile
PROFDATA ?= $(shell $(CC) -print-prog-name=llvm-profdata)
ifeq ($(is_clang),0)
fast_flags = -flto=auto -fprofile-use=$(profile) -fprofile-partial-training -Wno-missing-profile
else
fast_flags = -flto -fprofile-use=$(profile) -Wno-profile-instr-unprofiled -Wno-backend-plugin
endif
# gcc clears a small struct with `rep stos`, which takes long to start; a put has some forty of them.
fast_flags += $(shell $(CC) -mstringop-strategy=libcall -E -x c /dev/null >/dev/null 2>&1 && echo -mstringop-strategy=libcall)

# This build is shipped, and it parses foreign files and listens on sockets.  These are the flags of -fhardened, which clang lacks,
# and which omits the linker's part, with a warning, if GCC's configuration has linker options of its own.
linux_hardening = -U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=3 -ftrivial-auto-var-init=zero -fstack-protector-strong -fstack-clash-protection \
	$(if $(filter x86_64,$(shell uname -m)),-fcf-protection) -fPIE -pie -Wl,-z,relro,-z,now \
	$(if $(filter 0,$(is_clang)),,-Wno-unused-command-line-argument)
HARDENING ?= $(if $(filter Linux,$(shell uname -s)),$(linux_hardening))
$(call remember,hardening,$(call quoted,$(HARDENING)))

make_fast = $(MAKE) $(jobs) B=$(fast) CFLAGS=$(call quoted,$(CFLAGS) $(HARDENING) $(fast_flags))
fast_is_current = $(shell [ -e $(fast)/.built ] && [ -z "$$(find src demos man $(B)/.flags $(B)/.hardening -newer $(fast)/.built)" ] && echo yes)
# Without tests/ the demos alone train it.
trainer = $(if $(bench),$(fast)/etcdscope-bench)

$(fast)/.trained: $(src) $(main) $(headers) $(bench) $(demos) $(B)/.flags $(B)/.hardening
	$(Q)$(if $(filter 0,$(is_clang)),,command -v $(PROFDATA) >/dev/null || \
		{ echo 'make fast needs llvm-profdata with clang (Debian: llvm); FAST=no installs the plain build' >&2; exit 1; })
	+$(Q)$(MAKE) $(jobs) B=$(fast) CFLAGS=$(call quoted,$(CFLAGS) $(HARDENING) -fprofile-generate=$(profile)) $(fast)/etcdscope $(trainer)
	$(call say,TRAIN,$(fast))
	$(Q)rm -rf '$(profile)'
	$(Q)$(if $(trainer),$(trainer) train >/dev/null)
	$(Q)$(fast)/etcdscope run --verify $(demos) >/dev/null
	$(Q)$(if $(filter 0,$(is_clang)),,$(PROFDATA) merge -o $(profile)/default.profdata $(profile)/*.profraw)
	$(Q)touch $@

.PHONY: fast bench-fast bench-libraft
fast: $(fast)/.trained
	+$(Q)$(make_fast) $(fast)/etcdscope
	$(Q)touch $(fast)/.built
bench-fast: fast
	+$(Q)$(make_fast) $(fast)/etcdscope-bench >&2
	@$(fast)/etcdscope-bench $(LAYERS)
bench-libraft:
	+@if CC='$(CC)' tests/bench/libraft/ratio.sh -n; then \
		$(MAKE) bench-fast LAYERS=put >&2 && CC='$(CC)' tests/bench/libraft/ratio.sh $(fast)/etcdscope-bench; fi

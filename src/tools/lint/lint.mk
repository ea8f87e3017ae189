# Static checks.  Included by the top Makefile.

#: make lint format        run the linters; reformat the C sources
#: make lint-changed       lint only the C files changed since TIDY_SINCE=HEAD
#: make layers circles     find upward dependencies; find cycles between files
.PHONY: format lint lint-changed lint-files layers circles formatted check-headers scripts static all-objects

# No program of the usual build has these: the stand-ins for serve and connect, and a library that a test preloads on Linux.
linux_only_c = tests/e2e/cli/over_quota.c
unlinked_c := $(wildcard src/modes/*/absent.c) $(if $(filter Linux,$(shell uname -s)),$(linux_only_c))
-include $(patsubst %.o,%.d,$(call obj,$(unlinked_c)))
linted_c = $(all_c) $(fuzzers) $(filter-out $(all_c),$(unlinked_c))
all_sources = $(linted_c) $(headers) $(wildcard tests/*/*.h tests/*/*/*.h)
format:
	$(Q)clang-format-22 -i $(all_sources)

layers: $(call obj,$(main) $(src))
	@sh src/tools/lint/layers.sh $^

check-headers:
	$(Q)for h in $(headers); do echo "#include \"$${h#src/}\"" | \
		$(compile) -Werror -fsyntax-only -x c - || { echo "$$h does not compile alone"; exit 1; }; done

# clang's warnings and clang-tidy, on every file there is, tests too.  A file that is clean is remembered in $(B)/tidy until it, a header
# of it or a .clang-tidy changes.  The analyser gives up on a function after so many states, a tenth of what it would do by itself: so it needs
# a second a file, not ten.  `make lint TIDY_STATES=225000` lets it look as long as it likes.
TIDY_STATES ?= 20000
$(call remember,tidy,$(TIDY_STATES))
# `make lint TIDY_SINCE=COMMIT` analyses only the code that has changed since then: see changed.sh.
changed_c = $(shell src/tools/lint/changed.sh $(TIDY_SINCE) $(B)/obj $(linted_c) || echo $(linted_c))
tidy = $(patsubst %.c,$(B)/tidy/%.clean,$(if $(TIDY_SINCE),$(changed_c),$(linted_c)))
$(B)/tidy/%.clean: $(B)/obj/%.o .clang-tidy tests/.clang-tidy $(B)/.tidy
	$(call say,TIDY,$*.c)
	$(Q)mkdir -p $(@D)
	$(Q)clang-tidy-22 --quiet $*.c -- $(es_cppflags) $(test_cppflags) -std=c23 $(warnings) \
		$(addprefix -Xclang ,-analyzer-config max-nodes=$(TIDY_STATES)) >$@.out 2>&1 || { cat $@.out; exit 1; }
	$(Q)touch $@

# Only the files that have changed are checked again.  Zig's headers of macOS lack the <util.h> and <utmp.h> of pty.c.
for_macos = $(filter-out $(web) tests/e2e/ui/pty.c $(linux_only_c),$(linted_c))
$(B)/macos/checked: $(call obj,$(for_macos))
	$(call say,CHECK,'for macOS')
	$(Q)CC='$(CC)' src/tools/lint/macos.sh $(@D) $(call quoted,$(es_cppflags) $(llhttp_flags) $(test_cppflags) -std=c23 -Wall) \
		$(patsubst $(B)/obj/%.o,%.c,$?); status=$$?; [ $$status = 77 ] || { [ $$status = 0 ] && touch $@; }

circles: $(call obj,$(src))
	@sh src/tools/lint/circles.sh $^

# src/.clang-format-ignore lists the files that are exempt.
check_format = clang-format-22 --dry-run -Werror $(1) </dev/null
formatted:
	$(Q)$(call check_format,$(all_sources))

scripts:
	@src/tools/lint/scripts.sh

static: $(B)/macos/checked scripts layers circles formatted $(tidy)
	$(Q)mandoc -Tlint -W warning $(man)
# TIDY_SINCE selects by the objects' .d files.
all-objects: $(call obj,$(linted_c))
lint:
	@$(deps) lint
	$(if $(TIDY_SINCE),$(Q)$(MAKE) -k $(jobs) all-objects)
	$(Q)$(MAKE) -k $(jobs) static

# The quick build supplies the dependencies.  It has fewer warnings, so the selected files are compiled again with the usual flags.
since = $(or $(TIDY_SINCE),HEAD)
lint-changed:
	@git rev-parse -q --verify '$(since)^{commit}' >/dev/null || { echo 'invalid TIDY_SINCE "$(since)": expected a commit' >&2; exit 2; }
	@$(deps) lint
	$(Q)$(progress) $(MAKE) $(jobs) B=$(quick) TIDY_SINCE= all-objects
	$(Q)$(MAKE) -k $(jobs) B=$(quick) TIDY_SINCE= layers circles scripts
	$(Q)$(MAKE) -k $(jobs) TIDY_SINCE= lint-files \
		to_analyse="$$(src/tools/lint/changed.sh '$(since)' $(quick)/obj $(linted_c) | xargs)" \
		to_format="$$({ git diff --name-only --relative '$(since)' --; git ls-files --others --exclude-standard; } | grep '\.[ch]$$' | xargs)"
	$(Q)mandoc -Tlint -W warning $(man)
lint-files: $(patsubst %.c,$(B)/tidy/%.clean,$(to_analyse))
	@echo 'Changed C files that were analysed: $(words $(to_analyse)).$(if $(to_analyse),, TIDY_SINCE=COMMIT includes committed changes.)'
	$(Q)$(call check_format,$(filter $(to_format),$(all_sources)))
	$(Q)! grep -h '' /dev/null $(addsuffix .warn,$(call obj,$(to_analyse)))

# etcdscope.  `make help` lists the targets; V=1 shows every command.
#
# Every C file under src/ is compiled.  All but main.c also go into an archive, which tests and benchmarks link against.
# A variant (sanitizers, profile-guided) is the same makefile with another build directory B.  CFLAGS, CPPFLAGS, LDFLAGS and
# LDLIBS are the user's; the project's own flags are in the es_ variables.

B          ?= build
PREFIX     ?= /usr/local
bindir     ?= $(PREFIX)/bin
datadir    ?= $(PREFIX)/share
mandir     ?= $(datadir)/man
docdir     ?= $(datadir)/doc/etcdscope
bashdir    ?= $(datadir)/bash-completion/completions
zshdir     ?= $(datadir)/zsh/site-functions
INSTALL    ?= install
PKG_CONFIG ?= src/tools/build/pkg-config
CFLAGS     ?= -O2 -g

# Only bash expands the ~ of PREFIX=~/.local.
define expand_home
ifneq ($$(filter ~ ~/%,$$(firstword $$($(1)))),)
override $(1) := $$(HOME)$$(patsubst ~%,%,$$($(1)))
else ifneq ($$(filter ~%,$$(firstword $$($(1)))),)
$$(error invalid $(1) "$$($(1))": expected a path that starts with / or ~/)
endif
endef
$(foreach v,PREFIX DESTDIR bindir datadir mandir docdir bashdir zshdir,$(eval $(call expand_home,$(v))))

# The scripts that install or download read INSTALL_DEPS from their environment.  A mistyped "no" must not allow that.
ifeq ($(origin INSTALL_DEPS),command line)
$(if $(filter-out "" "yes" "no","$(INSTALL_DEPS)"),$(error invalid INSTALL_DEPS "$(INSTALL_DEPS)": expected yes or no))
else ifneq ($(filter-out y yes true on 1,$(shell printf %s "$$INSTALL_DEPS" | tr A-Z a-z)),)
override INSTALL_DEPS := no
export INSTALL_DEPS
endif

# With CDPATH, the `cd` of a script may enter another directory, and prints its path.
unexport CDPATH

MAKEFLAGS += --no-print-directory --no-builtin-rules
# Targets that build everything use all processors, unless -j says how many.
jobs = $(if $(filter -j%,$(MAKEFLAGS)),,-j$(shell getconf _NPROCESSORS_ONLN))
Q = $(if $(V),,@)
say = @$(if $(V),:,printf '  %-5s %s\n' $(1) $(2))
progress = $(if $(V),,src/tools/build/progress.sh)
quoted = '$(subst ','\'',$(1))'
# Before make 4.4, $(shell) does not see the variables of the command line.
deps = $(foreach v,CC CPPFLAGS LDFLAGS LDLIBS PKG_CONFIG,$(v)=$(call quoted,$($(v)))) src/tools/build/deps

# --- flags

is_clang := $(shell $(CC) --version 2>/dev/null | grep -c clang)
# -Wnull-dereference is left out: with -O2 it warns of look-ups that cannot fail, depending on what was inlined.
warnings = -Wall -Wextra -Wshadow -Wconversion -Wsign-conversion -Wformat=2 -Wstrict-prototypes \
	-Wmissing-prototypes -Wcast-qual -Wwrite-strings -Wundef -Wvla -Wpointer-arith
warnings_gcc = -Wduplicated-cond -Wduplicated-branches -Wlogical-op -Wuse-after-free=3 \
	-Wflex-array-member-not-at-end -Wstrict-flex-arrays -fstrict-flex-arrays=3

# The first start should be quick, so its build is not optimised and has only the warnings of -Wall.
# -fno-builtin would save a little time, but it disables the checks of printf's arguments.
quick = $(B)/quick
ifeq ($(notdir $(B)),quick)
override CFLAGS = -O0 -pipe -fno-asynchronous-unwind-tables
warnings = -Wall
warnings_gcc =
endif

# What pkg-config knows, else the plain names.  ncurses' own feature macros would hide what _GNU_SOURCE shows.
# Each library as PACKAGE:NAME.
needed = ncursesw:ncursesw libedit:edit libcjson:cjson libmd:md yaml-0.1:yaml
include src/tools/build/network.mk
libs = $(shell for l in $(1); do $(PKG_CONFIG) --libs $${l%:*} 2>/dev/null || echo $$l | sed 's/.*:/-l/'; done)
heads = $(filter-out -D_XOPEN_SOURCE=% -D_DEFAULT_SOURCE,$(shell for l in $(1); do $(PKG_CONFIG) --cflags $${l%:*} 2>/dev/null; done))

es_cppflags := -D_GNU_SOURCE -DNCURSES_WIDECHAR=1 -Isrc -I$(B) $(call heads,$(needed) $(loaded))
es_cflags   := -std=c23 $(warnings) $(if $(filter 0,$(is_clang)),$(warnings_gcc))
es_ldlibs   := $(call libs,$(needed)) -lm -ldl $(if $(filter Darwin,$(shell uname -s)),-liconv)
compile = $(CC) $(es_cppflags) $(CPPFLAGS) $(es_cflags) $(CFLAGS)

# --- sources

web     := $(sort $(wildcard src/modes/web/*.c))
src     := $(filter-out src/modes/web/% src/tools/% $(left_out),$(sort $(wildcard src/*/*.c src/*/*/*.c src/*/*/*/*.c)))
headers := $(filter-out $(left_out),$(sort $(wildcard src/*/*.h src/*/*/*.h src/*/*/*/*.h)))
main    := $(wildcard src/main.c)
demos   := $(sort $(wildcard demos/*.scope))
incidents := $(sort $(wildcard demos/incidents/*.scope))
exercises := $(sort $(wildcard demos/exercises/*.scope))
solutions := $(sort $(wildcard demos/exercises/solutions/*.scope))
themes  := $(sort $(wildcard themes/*.json))
man     := $(sort $(wildcard man/*.[1-9]))
all_c    = $(src) $(web) $(main) $(wildcard src/tools/generate/*.c) $(test_c)

obj = $(patsubst %.c,$(B)/obj/%.o,$(1))
program   = $(if $(main),$(B)/etcdscope)
archive   = $(B)/libetcdscope.a
embedded  = $(B)/demos_builtin.o $(B)/manual_headings.o $(llhttp_objects)
# Until `make` has built the optimised program, check, update and man start again in the quick build.
uses_quick = $(if $(wildcard $(archive))$(filter quick,$(notdir $(B))),no,yes)

# --- building

.PHONY: all program
all: $(archive) program $(if $(filter build,$(B)),compile_commands.json)
program: $(program)
	@$(network_note)

# A file that is rewritten only when what it says is new: objects depend on the flags, archives on the list.
remember = $(shell mkdir -p $(B) && { printf '%s\n' $(2) | cmp -s - $(B)/.$(1) || printf '%s\n' $(2) >$(B)/.$(1); })
$(call remember,flags,$(call quoted,$(compile)))
$(call remember,files,$(call quoted,$(src) $(demos) $(incidents) $(exercises) $(man) $(wildcard tests/*/*.c tests/*/*/*.c)))

# A compiler's warnings are kept beside the object; `.ci/run` fails if there is one.
define compile_one
$(Q)$(if $(V),,echo '  CC    $<';) [ -d $(@D) ] || mkdir -p $(@D); \
	$(compile) $(es_extra) -MMD -MP -c -o $@ $< 2>$@.warn; status=$$?; [ ! -s $@.warn ] || cat $@.warn >&2; exit $$status
endef

$(B)/obj/%.o: %.c $(B)/.flags | $(B)/.libraries
	$(compile_one)

# Checks the compiler and the libraries whenever the flags change, so that one line says what is wrong.
$(B)/.libraries: $(B)/.flags
	@$(deps) build
	$(Q)touch $@

# The demos, compiled in as a last resort.
$(B)/demos_builtin.o: es_extra = --embed-dir=.
$(B)/demos_builtin.o: $(B)/demos_builtin.c $(B)/.flags | $(B)/.libraries
	$(compile_one)
$(B)/demos_builtin.c: $(demos) $(incidents) $(exercises) $(solutions) src/tools/build/embed.sh $(B)/.files
	$(Q){ sh src/tools/build/embed.sh demos $(demos) $(incidents) $(exercises) && sh src/tools/build/embed.sh solutions $(solutions); } >$@

# The manual's headings, which `help WORDS` searches.
$(B)/manual_headings.o: $(B)/manual_headings.c $(B)/.flags | $(B)/.libraries
	$(compile_one)
$(B)/manual_headings.c: $(man) src/tools/build/manual-headings.sh $(B)/.files
	$(Q)sh src/tools/build/manual-headings.sh $(man) >$@

$(archive): $(call obj,$(src)) $(embedded) $(B)/.files
	$(call say,AR,$@)
	$(Q)rm -f $@ && $(AR) rcs $@ $(filter %.o,$^)

define link
$(call say,LD,$@)
$(Q)mkdir -p $(@D)
$(Q)$(CC) $(CFLAGS) $(LDFLAGS) -o $@ $(filter %.o,$^) $(filter %.a,$^) $(1) $(es_ldlibs) $(LDLIBS)
endef

# All objects, not the archive: two functions of one name are noticed here.
program_objects = $(call obj,$(main) $(src)) $(embedded)
$(B)/etcdscope: $(program_objects) $(B)/.files
	$(call link)
.SECONDARY:

compile_commands.json: $(B)/.flags $(B)/.files
	$(Q)sh src/tools/build/compile-commands.sh $(call quoted,$(compile)) $(all_c) >$@

$(B)/man-tables: $(B)/obj/src/tools/generate/pane-pictures.o
$(B)/man-tables $(B)/completion: $(B)/%: $(B)/obj/src/tools/generate/%.o $(archive)
	$(call link)

# --- running

# The copy of the quick build is dated back, so that `make` replaces it.
.PHONY: run gdb help man docs
run:
	@$(deps) run
ifneq ($(wildcard $(archive)),)
	$(Q)$(progress) $(MAKE) $(jobs) all
else
	$(Q)$(progress) $(MAKE) $(jobs) B=$(quick) program
	$(Q)rm -f $(program) && cp $(quick)/etcdscope $(program) && touch -t 200001010000 $(program)
	@echo '$(program) is a quick build; `make` builds the optimised program.'
endif
	@src/tools/build/run-demo.sh $(program) $(DEMO)

gdb: all
	gdb -x src/tools/build/etcdscope.gdb --args $(B)/etcdscope $(ARGS)

help:
	@sed -n 's/^#: //p' $(filter-out %.d,$(MAKEFILE_LIST))

#: make                    build build/etcdscope (V=1 shows the commands)
#: make run [DEMO=N]       install missing libraries, build quickly and start
#: make INSTALL_DEPS=no    with run or check: install and download nothing
#: make fast               build the profile-guided, hardened build/fast/etcdscope
#: make install uninstall  take DESTDIR= PREFIX= bindir= mandir= datadir= FAST=
#: make install-strip      install without debug information
#: make package [WEB=no]   package `make fast` for Debian; WEB=no omits the page
#: make web site           install Emscripten and build the page; all demos
#: make man docs           regenerate the man pages' lists; render them as HTML
#: make gdb [ARGS=...]     run the program under gdb, with pretty-printers
#: make clean              remove build/

# --- documents

ifeq ($(uses_quick),yes)
man:
	$(Q)$(progress) $(MAKE) $(jobs) B=$(quick) $@
else
man: $(B)/man-tables
	$(Q)for m in $(man); do $< $$m >$(B)/page && { cmp -s $(B)/page $$m || cp $(B)/page $$m; } || exit 1; done
endif

docs:
	$(Q)mkdir -p $(B)/docs
	$(Q)for m in $(man); do mandoc -Thtml -O man=%N.%S.html $$m >$(B)/docs/$$(basename $$m).html || exit 1; done
	@echo $(B)/docs

# --- as a page

# The program in WebAssembly.  It is never part of `all`: the compiler for it is large, and who lacks it lacks only `export FILE.html`.
page = build/web/page.html
can_build_page = { command -v emcc && command -v clang-22 && command -v wasm-ld-22 && command -v xz && \
	node -e 'process.exit(parseInt(process.versions.node) >= 26 ? 0 : 1)'; } >/dev/null 2>&1
.PHONY: web site
web:
	@$(deps) web
	@$(can_build_page) || \
		{ echo 'make web needs Node.js 26 or later, emcc, LLVM 22 and xz: see src/tools/README.md' >&2; exit 1; }
	$(Q)$(MAKE) $(jobs) -f src/modes/web/Makefile V=$(V)
site: all
	$(Q)test -e $(page) || $(MAKE) web
	@sh src/modes/web/site.sh $(B)/etcdscope $(page) build/site

-include tests/tests.mk
include src/tools/build/fast.mk
include src/tools/lint/lint.mk
-include $(patsubst %.o,%.d,$(call obj,$(all_c) $(fuzzers)) $(embedded))

# --- installing

# What is installed knows where its demos and themes are: base/os/program.c is compiled for each datadir, and the program linked with that.
# build/etcdscope finds them in the tree and is left alone.
blank := $(subst ,, )
place = $(B)/for$(subst $(blank),_,$(datadir))
$(place)/program.o: es_extra = -DETCDSCOPE_DATADIR='"$(datadir)/etcdscope"'
$(place)/program.o: src/base/os/program.c $(B)/.flags | $(B)/.libraries
	$(compile_one)
$(place)/etcdscope: $(filter-out %/base/os/program.o,$(program_objects)) $(place)/program.o
	$(call link)

$(B)/etcdscope.bash $(B)/etcdscope.zsh: $(B)/etcdscope.%: $(B)/completion
	$(Q)$< $* $(notdir $(demos:.scope=)) >$@.$$$$ && mv $@.$$$$ $@

# The Markdown pages and their pictures keep their relative paths.  The man pages are installed elsewhere, so their paths become plain names.
markdown = README.md $(wildcard NEWS.md man/upgrading.md .github/CONTRIBUTING.md $(foreach d,src src/* src/*/* src/*/*/* tests tests/* tests/*/*,$(d)/README.md))
verbatim_docs = LICENSE NOTICE $(wildcard man/*.svg)
name_man_pages = LC_ALL=C sed -e 's|\[\([^]]*\)]([./]*man/[^)]*\.[1-9])|\1|g' -e 's|man \./man/\([a-z-]*\)\.[1-9]|man \1|g'

# WEB=no leaves the page out, even if it has been built.  FAST=yes or no decides whether build/fast is installed; by default it is, if it is current.
with_page = $(filter-out no,$(or $(WEB),yes))

# With PREFIX=~/.local, the data directory also holds the user's demos and solutions.  No lesson is installed or removed there.
data = $(DESTDIR)$(datadir)/etcdscope
lessons = $(demos) $(incidents) $(exercises) $(solutions)
has_users_demos = src/tools/package/has-users-demos.sh '$(data)'

# `install -d` would change the mode of a directory that exists.
make_directories = for d in $(1); do [ -d "$$d" ] || $(INSTALL) -d "$$d" || exit 1; done
# These take a directory and paths that are relative to it.  remove_files also removes the subdirectories that become empty.
install_files = for f in $(2); do $(call make_directories,'$(1)'/$$(dirname $$f)); $(INSTALL) -m 644 $$f '$(1)'/$$f || exit 1; done
remove_files = [ ! -d '$(1)' ] || { CDPATH= cd '$(1)' && rm -f $(2) && { rmdir -p $(filter-out ./,$(sort $(dir $(2)))) 2>/dev/null || true; }; }

.PHONY: install install-strip install-built uninstall package clean
install: $(if $(filter yes,$(FAST)),fast)
	+$(Q)$(if $(filter yes,$(or $(FAST),$(fast_is_current))),$(make_fast),$(MAKE) $(jobs)) install-built strip_option=$(strip_option)
	@test -z "$(with_page)" || test -e $(page) || echo 'note: the web page is left out, so `export FILE.html` will fail; `make web` builds it (needs emcc, LLVM 22 and Node.js 26)' >&2
	@$(network_note)
install-strip: strip_option = -s
install-strip: install
install-built: $(place)/etcdscope $(B)/etcdscope.bash $(B)/etcdscope.zsh
	$(call make_directories,'$(DESTDIR)$(bindir)' '$(DESTDIR)$(mandir)/man1' '$(DESTDIR)$(mandir)/man5' '$(DESTDIR)$(mandir)/man7' \
		'$(data)/demos' '$(data)/themes' '$(DESTDIR)$(docdir)' '$(DESTDIR)$(bashdir)' '$(DESTDIR)$(zshdir)')
	$(INSTALL) $(strip_option) -m 755 $(place)/etcdscope '$(DESTDIR)$(bindir)/etcdscope'
	for m in $(man); do sed 's|/usr/local/share/etcdscope|$(datadir)/etcdscope|' $$m >$(place)/page && \
		$(INSTALL) -m 644 $(place)/page '$(DESTDIR)$(mandir)'/man$${m##*.}/$${m##*/} || exit 1; done
	$(has_users_demos) || $(call install_files,$(data),$(lessons))
	$(INSTALL) -m 644 $(themes) '$(data)/themes'
	$(if $(and $(with_page),$(wildcard $(page))),$(INSTALL) -m 644 $(page) '$(data)')
	for f in $(markdown); do $(call make_directories,'$(DESTDIR)$(docdir)'/$$(dirname $$f)); \
		$(name_man_pages) $$f >$(place)/page && $(INSTALL) -m 644 $(place)/page '$(DESTDIR)$(docdir)'/$$f || exit 1; done
	$(call install_files,$(DESTDIR)$(docdir),$(verbatim_docs))
	$(INSTALL) -m 644 $(B)/etcdscope.bash '$(DESTDIR)$(bashdir)/etcdscope'
	$(INSTALL) -m 644 $(B)/etcdscope.zsh '$(DESTDIR)$(zshdir)/_etcdscope'

uninstall:
	rm -f '$(DESTDIR)$(bindir)/etcdscope' '$(DESTDIR)$(bashdir)/etcdscope' '$(DESTDIR)$(zshdir)/_etcdscope'
	for m in $(man); do rm -f '$(DESTDIR)$(mandir)'/man$${m##*.}/$${m##*/} || exit 1; done
	$(has_users_demos) || $(call remove_files,$(data),$(lessons))
	$(call remove_files,$(data),$(themes) $(notdir $(page)))
	$(call remove_files,$(DESTDIR)$(docdir),$(markdown) $(verbatim_docs))
	rmdir '$(data)/demos' '$(data)' '$(DESTDIR)$(docdir)' 2>/dev/null || true

package:
	@$(if $(network_lacks),echo 'make package: $(network_message) (SERVE=no accepts that)' >&2; exit 1)
	$(Q)rm -rf '$(B)/package'
	$(Q)if [ -n "$(with_page)" ] && $(can_build_page); then $(MAKE) web >/dev/null; fi
	$(Q)$(MAKE) install FAST=$(or $(FAST),yes) DESTDIR=$(B)/package/root PREFIX=/usr zshdir=/usr/share/zsh/vendor-completions >/dev/null
	@sh src/tools/package/package.sh $(B)/package $(if $(llhttp_objects),$(llhttp_sources))

include src/tools/package/dist.mk

clean:
	rm -rf build compile_commands.json

# The page for `export FILE.html`, by `make web`: the program as WebAssembly, in one file with its script.
#
# What a page has no use for is left out, and src/modes/web/ stands in its place.
override B := build/web
EMCC    ?= emcc
Q       := $(if $(V),,@)
say      = @$(if $(V),:,printf '  %-5s %s\n' $(1) $(2))

# The clang of Debian's Emscripten lacks C23, so Emscripten gets a newer LLVM.
llvm    := 22
# Emscripten's other tools expect the instructions and the memory layout that were the defaults of LLVM 14.
target  := -mcpu=mvp
link     = EM_CLANG_ADD_VERSION=$(llvm) EM_LLVM_ADD_VERSION=$(llvm) $(EMCC) $(target) -Wl,--no-stack-first -sSTANDALONE_WASM

# Some builds of Emscripten cannot link with -flto.  The attempt also makes a new one create its sysroot, which clang needs below.
ifeq ($(wildcard $(B)/lto-flag),)
$(shell mkdir -p $(B) && echo 'int main(void) { return 0; }' >$(B)/probe.c && \
	flag=-flto && { $(link) -Oz -flto -o $(B)/probe.wasm $(B)/probe.c >$(B)/probe.log 2>&1 || flag=; } && echo $$flag >$(B)/lto-flag)
endif
CFLAGS  := -Oz $(shell cat $(B)/lto-flag)

without := src/tools/% src/modes/cli/% src/modes/grade/% src/modes/open/% src/datadir/recovery/% src/modes/serve/% src/modes/net/% src/modes/connect/% \
	$(addprefix src/etcd/grpc/,message.c method.c status.c streams.c json_%) \
	$(filter-out %/paste.c,$(wildcard src/tui/editor/*.c)) src/base/text_file.c \
	src/tui/terminal/curses% src/tui/app/ui.c src/modes/repl/% src/modes/sim/% src/base/os/replace.c src/session/interactive/ready_page.c src/datadir/member/database.c \
	$(addprefix src/session/interactive/,builtin.c host_files.c solutions.c replaced.c journal/keep.c) src/explain/why_main.c src/explain/log_file.c
src     := $(filter-out $(without) src/modes/web/unpack/%,$(sort $(wildcard src/*/*.c src/*/*/*.c src/*/*/*/*.c)))
libs    := $(addprefix $(B)/libraries/,cjson/cJSON.c sha1.c sha2.c $(addprefix yaml/,api.c reader.c scanner.c parser.c writer.c emitter.c))
demos   := $(sort $(wildcard demos/*.scope demos/incidents/*.scope demos/exercises/*.scope))
objects := $(src:%.c=$(B)/obj/%.o) $(libs:%.c=%.o)
# The compiler that emcc would call, without a start of Python for each file.
clang   := clang-$(llvm) $(shell $(EMCC) --cflags) $(target)
# Emscripten's <string.h> declares `basename()`, which in C23 contradicts its <libgen.h>.  No code calls that function.
compile  = $(clang) -std=gnu23 -D_GNU_SOURCE -D'basename(...)=basename(char *)' -Isrc -I$(B)/libraries $(CFLAGS)
version := $(shell sed -n 's/.define PROGRAM_VERSION "\(.*\)"/\1/p' src/base/os/program.h)
# Every function of web.h, and one for tests.
comma   := ,
blank   := $(subst ,, )
calls   := $(shell LC_ALL=C sed -n 's/^[a-z].*[ *]\(web_[a-z_]*\).*;$$/_\1/p' src/modes/web/web.h) _collector_stress
exported = $(subst $(blank),$(comma),$(strip $(calls)))

$(B)/page.html: $(B)/etcdscope.wasm $(B)/unpack.wasm $(B)/notices.txt NOTICE LICENSE $(addprefix src/modes/web/,page.html style.css) $(wildcard src/modes/web/*.js) src/base/os/program.h $(demos)
	$(call say,PAGE,$@)
	$(Q)node src/modes/web/build.js $(filter %.wasm,$^) $(B)/notices.txt $(version) $(demos) >$@.new && mv $@.new $@

$(B)/notices.txt: src/tools/package/notices.sh $(B)/libraries/ready
	$(Q)sh $< page $(B)/libraries >$@.new && mv $@.new $@

$(B)/etcdscope.wasm: $(objects) src/modes/web/web.h src/modes/web/Makefile
	$(call say,LD,$@)
	$(Q)$(link) $(CFLAGS) --no-entry -sALLOW_MEMORY_GROWTH -sTOTAL_STACK=1MB -sINLINING_LIMIT \
		-sBINARYEN_EXTRA_PASSES=--one-caller-inline-max-function-size=0,-Oz \
		-sEXPORTED_FUNCTIONS=$(exported) -o $@ $(objects)

$(B)/unpack.wasm: src/modes/web/unpack/unpack.c src/modes/web/Makefile $(B)/libraries/ready
	$(call say,LD,$@)
	$(Q)$(link) -std=gnu23 -Os -I$(B)/libraries --no-entry -sALLOW_MEMORY_GROWTH -sMALLOC=emmalloc -sEXPORTED_FUNCTIONS=_unpack,_malloc \
		-o $@ $< $(B)/libraries/lzma/LzmaDec.c

$(B)/obj/%.o: %.c | $(B)/libraries/ready
	$(call say,CC,$<)
	$(Q)mkdir -p $(@D)
	$(Q)$(compile) -MMD -MP -c -o $@ $<

$(libs): $(B)/libraries/ready
$(B)/libraries/%.o: $(B)/libraries/%.c
	$(call say,CC,$<)
	$(Q)$(compile) -DNDEBUG -c -o $@ $<
$(B)/libraries/ready: src/modes/web/libraries.sh
	$(Q)sh $< $(@D)

-include $(patsubst %.o,%.d,$(objects))

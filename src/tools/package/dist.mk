# The files of a release.  Included by the top Makefile; it needs Debian.

#: make dist distcheck     build the files of a release in build/dist; try them
.PHONY: dist distcheck

# A program that needs only the C library.  glibc stays dynamic: linked statically, it would still load the system's modules for
# host names and character sets, which crash if their version differs.
# Debian has no static cJSON, so it is compiled from the source that the page uses.
# libbsd follows the libraries that use arc4random_buf, which would otherwise come from glibc 2.36.
static_libraries = ncursesw edit tinfo yaml nghttp2 ev ssl crypto archive nettle acl lzma zstd bz2 z crypt bsd md \
	$(if $(llhttp_objects),,llhttp)
# The functions that library_load() looks up by name.  It finds them in the program if they are exported.
loaded_symbols = $(sort $(shell $(compile) -E $$(grep -l 'library_load(' $(src)) | grep -o 'library_symbol){"[^"]*' | cut -d '"' -f 2))

$(B)/standalone/etcdscope: $(program_objects) build/web/libraries/cjson/cJSON.c src/tools/package/dist.mk
	$(call say,LD,$@)
	$(Q)mkdir -p $(@D)
	$(Q)$(CC) $(CFLAGS) $(LDFLAGS) -s -o $@ $(filter %.o %.c,$^) \
		$(foreach name,$(loaded_symbols),-Wl,--require-defined=$(name),--export-dynamic-symbol=$(name)) \
		-Wl,-Bstatic $(addprefix -l,$(static_libraries)) -Wl,-Bdynamic -lm

# Each step is a make of its own, which sees what the steps before have installed and built.
dist:
	@git ls-files --error-unmatch Makefile >/dev/null 2>&1 && command -v apt-get >/dev/null || \
		{ echo 'make dist needs a git checkout on Debian' >&2; exit 1; }
	@$(deps) dist
	$(Q)$(progress) $(MAKE) $(jobs) all
	$(Q)$(progress) $(MAKE) web
	$(Q)$(MAKE) site package >/dev/null
	+$(Q)$(make_fast) $(fast)/standalone/etcdscope >/dev/null
	@sh src/tools/package/dist.sh $(B) $(static_libraries)

distcheck: dist
	@$(deps) page
	@tests/e2e/install/dist

# The modes that use a real network need more libraries.  Without them, or with SERVE=no, everything else is built.
network_lacks := $(if $(filter no,$(SERVE)),,$(shell $(deps) network))
SERVE := $(if $(network_lacks)$(filter no,$(SERVE)),no,yes)
network_message = `serve` and `connect` are left out, because these libraries are missing: $(network_lacks); `make run` installs those that this system has
network_note = $(if $(network_lacks),echo 'note: $(network_message)' >&2,:)
network_sources = $(wildcard src/modes/net/*.[ch] $(foreach mode,serve connect,src/modes/$(mode)/*.[ch] src/modes/$(mode)/*/*.[ch])) \
	tests/fuzz/frames.c tests/fuzz/url.c

ifeq ($(SERVE),yes)
needed += libnghttp2:nghttp2 libev:ev zlib:z
loaded = libssl:ssl # on first use: src/modes/net/openssl.h
left_out = $(filter %/absent.c,$(network_sources))

# Debian 12 and Ubuntu 24.04 package llhttp only as C sources, in node-llhttp.  `make run` unpacks that package into build/.
llhttp_sources := $(firstword $(wildcard /usr/share/llhttp build/node-llhttp/usr/share/llhttp))
ifeq ($(shell $(PKG_CONFIG) --exists libllhttp 2>/dev/null || echo $(llhttp_sources)),)
needed += libllhttp:llhttp
else
llhttp_flags = -isystem $(dir $(llhttp_sources))include/llhttp
%/transport/http1.o %/transport/http1.clean: es_cppflags += $(llhttp_flags)
llhttp_objects = $(addprefix $(B)/llhttp/,api.o http.o llhttp.o)
$(B)/llhttp/%.o: $(llhttp_sources)/%.c $(B)/.flags | $(B)/.libraries
	$(call say,CC,$<)
	$(Q)mkdir -p $(@D) && $(CC) $(llhttp_flags) $(CPPFLAGS) $(CFLAGS) -w -c -o $@ $<
endif

else
left_out = $(filter-out %/absent.c %/options.h,$(network_sources))
endif

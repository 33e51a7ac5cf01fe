# What fedcat links in place of libcurl and libpq (load.h).
noinst_LIBRARIES += libload.a
libload_a_SOURCES = %D%/curl.c %D%/load.c %D%/load.h %D%/pq.c
nodist_libload_a_SOURCES = %D%/sonames.h
BUILT_SOURCES += %D%/sonames.h
CLEANFILES += %D%/sonames.h %D%/fedcat-linked$(EXEEXT)
%D%/curl.$(OBJEXT) %D%/pq.$(OBJEXT): %D%/sonames.h

# The names that the linker would record; libcurl's depends on its TLS library.
%D%/sonames.h: Makefile
	$(AM_V_GEN)$(MKDIR_P) %D% && \
	$(CC) $(LDFLAGS) -shared -o $@.so -x c /dev/null -x none -Wl,--no-as-needed $(CURL_LIBS) $(PQ_LIBS) && \
	LC_ALL=C readelf -d $@.so | sed -n \
		-e 's/.*NEEDED.*\[\(libcurl.*\)\]/#define TOOLS_LOAD_CURL "\1"/p' \
		-e 's/.*NEEDED.*\[\(libpq\..*\)\]/#define TOOLS_LOAD_PQ "\1"/p' >$@.tmp && \
	rm -f $@.so && test `wc -l <$@.tmp` -eq 2 && mv -f $@.tmp $@

# fedcat linked with both libraries, from which debian/rules computes the package's dependencies.
%D%/fedcat-linked$(EXEEXT): fedcat$(EXEEXT)
	$(AM_V_CCLD)$(LINK) $(fedcat_OBJECTS) $(fedcat_LDADD:libload.a=) $(CURL_LIBS) $(PQ_LIBS) $(LIBS)

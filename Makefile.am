# One Makefile.  Each folder describes itself in FOLDER/local.mk, where %D% is
# the folder and %C% its name as a variable prefix.

AM_CPPFLAGS = -I$(top_srcdir) \
	$(SODIUM_CFLAGS) $(NETTLE_CFLAGS) $(LMDB_CFLAGS) $(MSGPACK_CFLAGS) $(ZSTD_CFLAGS) \
	$(XML_CFLAGS) $(ARCHIVE_CFLAGS) $(PROJ_CFLAGS) $(RAPTOR_CFLAGS) $(CMARK_CFLAGS) $(YAML_CFLAGS) $(ICU_CFLAGS) $(UV_CFLAGS) $(MHD_CFLAGS) $(ZLIB_CFLAGS) $(CURL_CFLAGS) $(SECCOMP_CFLAGS) $(PQ_CFLAGS) \
	$(GNUTLS_CFLAGS) $(XLSXWRITER_CFLAGS)

EXTRA_DIST = .clang-format .clang-tidy .editorconfig .gitignore .python-version CONTRIBUTING.md LICENSE NOTICE README.md SECURITY.md
BUILT_SOURCES =
CLEANFILES =
bin_PROGRAMS =
noinst_PROGRAMS =
noinst_LIBRARIES =
check_PROGRAMS =

# Link order is the layer order: a library may only use those after it.
READER_LIBS = $(XML_LIBS) $(ARCHIVE_LIBS) $(PROJ_LIBS) $(RAPTOR_LIBS) $(YAML_LIBS) $(JQ_LIBS) $(UCHARDET_LIBS)
CATALOG_LIBS = $(MSGPACK_LIBS) $(LMDB_LIBS) $(SODIUM_LIBS) $(NETTLE_LIBS) $(ZSTD_LIBS) $(CMARK_LIBS) \
	$(ICU_LIBS) $(STEMMER_LIBS) $(ZLIB_LIBS) -lbz2 -llzma -lm
CORE = libformat.a libupkeep.a libsearch.a libterms.a libledger.a libvocab.a \
	libbase.a libdictionary.a $(CATALOG_LIBS)
CATALOG = libreader.a $(CORE) $(READER_LIBS)
GOSSIP  = libgossip.a $(CATALOG)
NODE    = libnode.a $(GOSSIP) $(UV_LIBS) $(MHD_LIBS) $(WSLAY_LIBS) -lhogweed -lgmp
# The same without the readers and their libraries, for fedcat and fedcatd.
PROGRAM = libnode.a libgossip.a $(CORE) $(UV_LIBS) $(MHD_LIBS) $(WSLAY_LIBS) -lhogweed -lgmp

include $(srcdir)/catalog/local.mk
include $(srcdir)/gossip/local.mk
include $(srcdir)/node/local.mk
include $(srcdir)/node/semantic/local.mk
include $(srcdir)/node/usage/local.mk
include $(srcdir)/tools/local.mk
include $(srcdir)/tools/quality/local.mk
include $(srcdir)/tests/local.mk
include $(srcdir)/docs/local.mk

lint: $(BUILT_SOURCES)
	@$(srcdir)/tools/dev/lint $(FILES) -- -std=gnu23 $(DEFS) $(DEFAULT_INCLUDES) -I$(abs_top_builddir) -I$(abs_top_srcdir) $(BENCH_CPPFLAGS) $(CMOCKA_CFLAGS)

# The version is a compiler option, so a new one would not otherwise recompile the files that use it.
$(libbase_a_OBJECTS) $(libledger_a_OBJECTS) $(libsearch_a_OBJECTS) $(libnode_a_OBJECTS) $(libtools_a_OBJECTS) \
	$(libeditor_a_OBJECTS) $(fedcat_OBJECTS): $(srcdir)/configure.ac

# What npm brought for tests.
distclean-local:
	rm -rf tests/assistant/node_modules tests/assistant/npm.log tests/browser/node_modules tests/browser/npm.log
	rm -rf tests/catalog/export/shapes/node_modules tests/catalog/export/shapes/package-lock.json
	test "$(srcdir)" = . || rm -f tests/assistant/package.json tests/browser/package.json \
		tests/catalog/export/shapes/package.json tests/catalog/export/shapes/check.js

AM_DISTCHECK_CONFIGURE_FLAGS = --enable-werror

if COVERAGE
.PHONY: coverage coverage-report
coverage:
	find . -name '*.gcda' -delete
	TEST_CASES=short $(MAKE) $(AM_MAKEFLAGS) check TESTS='$$(DEFAULT_TESTS)'
	$(MAKE) $(AM_MAKEFLAGS) coverage-report

# Threads update the counters without locks, so gcov may derive a negative count, which gcovr would refuse.
coverage-report:
	@for layer in catalog gossip node tools; do \
	  echo "== $$layer" && \
	  $(GCOVR) $$layer --root $(abs_srcdir) --object-directory . --filter "$$(realpath $(srcdir))/$$layer/" \
	    --gcov-ignore-parse-errors=negative_hits.warn_once_per_file --gcov-suspicious-hits-threshold=0 \
	    --print-summary --txt coverage-$$layer.txt || exit; \
	done

clean-local:
	find . -name '*.gcda' -delete -o -name '*.gcno' -delete
	rm -f coverage-*.txt
endif

# tests/FOLDER/test_MODULE.c tests FOLDER/MODULE.c and links only the layers that module may use, so a
# forbidden dependency fails to link.  A program without _SOURCES is made of the one .c file of its name.
AM_DEFAULT_SOURCE_EXT = .c

EXTRA_DIST += %D%/lsan.supp %D%/needs.sh %D%/relevance/queries.json %D%/founder.h %D%/scratch.h %D%/test.h

# =2: cmocka catches these signals itself and would hide ASan's stack trace.  SIGILL is what
# -fsanitize-undefined-trap-on-error ends with.
AM_TESTS_ENVIRONMENT = \
	ASAN_OPTIONS="handle_segv=2:handle_sigill=2:$$ASAN_OPTIONS"; export ASAN_OPTIONS; \
	LSAN_OPTIONS="suppressions=$(abs_srcdir)/tests/lsan.supp:print_suppressions=0:$$LSAN_OPTIONS"; \
	export LSAN_OPTIONS; \
	top_builddir='$(abs_top_builddir)'; export top_builddir; \
	srcdir='$(abs_srcdir)'; export srcdir;

dist_check_SCRIPTS += %D%/check_docs.py %D%/check_layers.sh %D%/check_security.sh %D%/check_words.sh
TESTS += %D%/check_docs.py %D%/check_layers.sh %D%/check_security.sh %D%/check_words.sh
dist_check_SCRIPTS += %D%/check_word_scripts.py
TESTS += %D%/check_word_scripts.py
dist_check_SCRIPTS += %D%/check_docs_tables.sh
TESTS += %D%/check_docs_tables.sh
EXTRA_DIST += tools/docs-tables

# UNIT_TESTS need cmocka.
UNIT_TESTS =
# Tests begin in this order: those that take minutes first, so that none of them is left at the end.
include $(srcdir)/tests/integration/local.mk
include $(srcdir)/tests/browser/local.mk
include $(srcdir)/tests/sim/local.mk
include $(srcdir)/tests/assistant/local.mk
include $(srcdir)/tests/catalog/local.mk
include $(srcdir)/tests/catalog/model/local.mk
include $(srcdir)/tests/gossip/local.mk
include $(srcdir)/tests/node/local.mk
include $(srcdir)/tests/tools/local.mk
include $(srcdir)/tests/cli/local.mk
include $(srcdir)/tests/fuzz/local.mk
include $(srcdir)/tests/editor/local.mk
include $(srcdir)/tests/scan/local.mk
include $(srcdir)/tests/upgrade/local.mk
include $(srcdir)/tests/bench/local.mk
EXTRA_DIST += %D%/gossip/noise_sessions.py
UNIT_TESTS += %D%/gossip/test_noise_dissononce
%C%_gossip_test_noise_dissononce_LDADD = $(GOSSIP) $(CMOCKA_LIBS)
if HAVE_CMOCKA
check_PROGRAMS += $(UNIT_TESTS)
TESTS += $(UNIT_TESTS)
endif

# Automake's `check` builds everything before it runs any test.  These arguments to its inner make replace that with
# what $(TESTS) need.  The target is a variable so that Automake does not take the line for a rule of our own.
CHECK = check
NEEDS = srcdir='$(srcdir)' INSTALLED='$(bin_PROGRAMS)' AUXILIARY='$(noinst_PROGRAMS) $(check_PROGRAMS)' \
	MANUALS='$(MANS) $(nodist_bashcompletion_DATA)' $(srcdir)/%D%/needs.sh
$(CHECK): AM_MAKEFLAGS = PROGRAMS= LIBRARIES= MANS= DATA= check_PROGRAMS="`$(NEEDS) $(TESTS) | xargs`"

# For tools/check --quick.
list-tests:
	@printf '%s\n' $(TESTS)
list-needs:
	@$(NEEDS) $(TESTS)

# Automake's harness keeps test output in .log files; show cmocka's closing
# lines on the console too, where people (and CI) look for them.
check-local: check-TESTS
	@for log in $(TEST_LOGS); do \
	  grep -h -E '^\[ +(PASSED|FAILED|SKIPPED) +\] [0-9]' $$log /dev/null; :; \
	done

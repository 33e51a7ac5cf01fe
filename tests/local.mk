# tests/FOLDER/test_MODULE.c tests FOLDER/MODULE.c and links only the layers that module may use, so a
# forbidden dependency fails to link.  A program without _SOURCES is made of the one .c file of its name.
AM_DEFAULT_SOURCE_EXT = .c

# Add each test to exactly one of these lists: the stage of tools/check that runs it.  It may use the packages of that
# stage in tools/packages.  A script needs no other line; a program also goes into check_PROGRAMS.
# About one CPU second at most, and a few broad tests:
DEFAULT_TESTS =
# cmocka programs of the default stage; these are added to check_PROGRAMS and SANITIZE_TESTS below:
UNIT_TESTS =
# Under 10 CPU seconds, or with short cases in tests/short.txt; these have only the default stage's packages:
THOROUGH_TESTS =
# cmocka programs of the thorough stage, which run scenarios with many nodes; otherwise like UNIT_TESTS:
THOROUGH_UNIT_TESTS =
# Need the linters or git:
LINT_TESTS =
# Over 10 CPU seconds, or wait for a minute:
SLOW_TESTS =
# Control a web browser:
BROWSER_TESTS =
# Need other projects' servers, clients or validators, or Node.js:
SERVICES_TESTS =
# Build the latest release from the git history:
RELEASES_TESTS =
# Like the four lists above, but only before a release, because they cost much and rarely find a fault:
EXTENDED_TESTS =
# Check a model with Spin:
MODELS_TESTS =
# Install and run real portals, services and clients from conda-forge, PyPI or Maven:
REAL_TESTS =
# Build containers or networks as root:
SYSTEM_TESTS =
# Run the benchmarks:
BENCH_TESTS =
TESTS = $(SYSTEM_TESTS) $(BROWSER_TESTS) $(SLOW_TESTS) $(SERVICES_TESTS) $(RELEASES_TESTS) $(BENCH_TESTS) \
	$(EXTENDED_TESTS) $(MODELS_TESTS) $(REAL_TESTS) $(LINT_TESTS) $(THOROUGH_TESTS) $(DEFAULT_TESTS)

# Tests from the lists above that also run with sanitizers, because they send strangers' bytes to a parser or server.
SANITIZE_TESTS =

EXTRA_DIST += %D%/shared_data.h %D%/shared_data.py %D%/shared_data.sh %D%/test-data.md
EXTRA_DIST += %D%/lsan.supp %D%/needs.sh %D%/relevance/queries.json %D%/founder.h %D%/scratch.h %D%/test.h
EXTRA_DIST += %D%/changed.py %D%/json_file.h %D%/requirements.txt %D%/reserve_port.py %D%/short.txt %D%/skips.txt %D%/timed.sh %D%/threats.md
LOG_COMPILER = $(srcdir)/%D%/timed.sh

# =2: cmocka catches these signals itself and would hide ASan's stack trace.  SIGILL is what
# -fsanitize-undefined-trap-on-error ends with.
AM_TESTS_ENVIRONMENT = \
	. '$(abs_srcdir)/tests/shared_data.sh'; export shareddir; \
	ASAN_OPTIONS="handle_segv=2:handle_sigill=2:$$ASAN_OPTIONS"; export ASAN_OPTIONS; \
	LSAN_OPTIONS="suppressions=$(abs_srcdir)/tests/lsan.supp:print_suppressions=0:$$LSAN_OPTIONS"; \
	export LSAN_OPTIONS; \
	top_builddir='$(abs_top_builddir)'; export top_builddir; \
	srcdir='$(abs_srcdir)'; export srcdir;

DEFAULT_TESTS += %D%/check_docs.py
DEFAULT_TESTS += %D%/check_docs_tables.sh
THOROUGH_TESTS += %D%/check_reference.sh
DEFAULT_TESTS += %D%/check_explanations.py
DEFAULT_TESTS += %D%/check_layers.sh
DEFAULT_TESTS += %D%/check_decoders.sh
DEFAULT_TESTS += %D%/check_errors.sh
EXTRA_DIST += %D%/decoders.txt
THOROUGH_TESTS += %D%/check_lists.sh
DEFAULT_TESTS += %D%/check_security.sh
DEFAULT_TESTS += %D%/check_word_scripts.py
THOROUGH_TESTS += %D%/check_words.sh
DEFAULT_TESTS += %D%/tools/test_changed.sh
THOROUGH_TESTS += %D%/tools/test_check.sh
LINT_TESTS += %D%/check_dist.sh
LINT_TESTS += %D%/tools/test_lint.sh

include $(srcdir)/tests/integration/local.mk
include $(srcdir)/tests/browser/local.mk
include $(srcdir)/tests/manual/local.mk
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
include $(srcdir)/tests/python/local.mk
include $(srcdir)/tests/mirror/local.mk
include $(srcdir)/tests/scan/local.mk
include $(srcdir)/tests/semantic/local.mk
include $(srcdir)/tests/translate/local.mk
include $(srcdir)/tests/real/local.mk
include $(srcdir)/tests/system/local.mk
include $(srcdir)/tests/upgrade/local.mk
include $(srcdir)/tests/compare/local.mk
include $(srcdir)/tests/year/local.mk
include $(srcdir)/tests/council/local.mk
include $(srcdir)/tests/model/local.mk
include $(srcdir)/tests/bench/local.mk
EXTRA_DIST += %D%/gossip/noise_sessions.py
check_PROGRAMS += %D%/gossip/test_noise_dissononce
SERVICES_TESTS += %D%/gossip/test_noise_dissononce
%C%_gossip_test_noise_dissononce_LDADD = $(GOSSIP) $(CMOCKA_LIBS)
if HAVE_CMOCKA
check_PROGRAMS += $(UNIT_TESTS) $(THOROUGH_UNIT_TESTS)
DEFAULT_TESTS += $(UNIT_TESTS)
THOROUGH_TESTS += $(THOROUGH_UNIT_TESTS)
SANITIZE_TESTS += $(UNIT_TESTS) $(THOROUGH_UNIT_TESTS)
endif

# Automake passes all distributed names to the shell in one argument, which Linux limits to 128 kB.  The hook therefore
# copies the sources.
override DISTFILES = $(DIST_COMMON) $(EXTRA_DIST)

# Automake also copies tests/cases from the build directory, so its build products must be removed.
dist-hook:
	@tar -C $(srcdir) -cf - $(DIST_SOURCES) | tar -C $(distdir) -xf -
	@to=`cd $(distdir) && pwd` && cd $(srcdir) && \
	  printf '%s\n' $(TESTS) | grep -E '\.(sh|py)$$' | xargs cp -p --parents -t "$$to"
	@cd $(distdir)/tests/cases && rm -rf .deps .dirstamp && find test_cases* ! -name test_cases.c -delete

# Automake's `check` builds everything before it runs any test.  These arguments to its inner make replace that with
# what $(TESTS) need.  The target is a variable so that Automake does not take the line for a rule of our own.
CHECK = check
NEEDS = srcdir='$(srcdir)' INSTALLED='$(bin_PROGRAMS)' AUXILIARY='$(noinst_PROGRAMS) $(check_PROGRAMS)' \
	MANUALS='$(MANS) $(nodist_bashcompletion_DATA)' $(srcdir)/%D%/needs.sh
$(CHECK): AM_MAKEFLAGS = PROGRAMS= LIBRARIES= MANS= DATA= check_PROGRAMS="`$(NEEDS) $(TESTS) | xargs`"

# For tools/check.  To select a stage: make list-tests TESTS='$(SLOW_TESTS)'
list-tests:
	@printf '%s\n' $(TESTS)
test-programs: $(check_PROGRAMS)
list-needs:
	@$(NEEDS) $(TESTS)

# Automake's harness keeps test output in .log files; show cmocka's closing
# lines on the console too, where people (and CI) look for them.
check-local: check-TESTS
	@for log in $(TEST_LOGS); do \
	  grep -h -E '^\[ +(PASSED|FAILED|SKIPPED) +\] [0-9]' $$log /dev/null; :; \
	done

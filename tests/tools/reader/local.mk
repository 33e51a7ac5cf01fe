# fedcat-reader, and the side of the process that starts it.
UNIT_TESTS += %D%/test_confine tests/node/test_reader
%C%_test_confine_LDADD = libtools.a $(NODE) $(SECCOMP_LIBS) $(CMOCKA_LIBS)
tests_node_test_reader_LDADD = $(PROGRAM) $(CMOCKA_LIBS)

EXTRA_DIST += tests/cli/reader.py
THOROUGH_TESTS += tests/cli/publish/test_reader.sh

check_PROGRAMS += %D%/print_profile
%C%_print_profile_LDADD = $(PROGRAM)
EXTRA_DIST += %D%/profiling.py
THOROUGH_TESTS += %D%/test_profile.py
SLOW_TESTS += %D%/test_profile_shared.py
EXTRA_DIST += tests/bench/bench_scan

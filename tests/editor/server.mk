# Tests of the HTTP server.
UNIT_TESTS += %D%/http/test_forms
EXTRA_DIST += %D%/http/connection.h
%C%_http_test_forms_LDADD = $(EDITOR) $(CMOCKA_LIBS)

FUZZ_TARGETS += tests/fuzz/fuzz_editor_http
tests_fuzz_fuzz_editor_http_SOURCES = tests/fuzz/fuzz_editor_http.c $(FUZZ_MAIN)
tests_fuzz_fuzz_editor_http_LDADD = $(EDITOR) $(FUZZ_ENGINE)

FUZZ_TARGETS += tests/fuzz/fuzz_editor_hosted
tests_fuzz_fuzz_editor_hosted_SOURCES = tests/fuzz/fuzz_editor_hosted.c $(FUZZ_MAIN)
tests_fuzz_fuzz_editor_hosted_LDADD = $(EDITOR) $(FUZZ_ENGINE)

THOROUGH_TESTS += %D%/operate/test_prefix.py
DEFAULT_TESTS += %D%/operate/test_server.py
SLOW_TESTS += %D%/hosted/test_tenants.py
EXTRA_DIST += tests/bench/bench_tenants tests/bench/bench_programs
THOROUGH_TESTS += %D%/usual/test_program_lists.py %D%/usual/test_program_files.py
EXTRA_DIST += %D%/usual/nightly.py

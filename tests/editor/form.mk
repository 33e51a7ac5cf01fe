# Tests of the listing form.
UNIT_TESTS += %D%/form/test_model %D%/form/test_untouched %D%/form/test_files
%C%_form_test_files_LDADD = $(EDITOR) $(CMOCKA_LIBS)
%C%_form_test_model_LDADD = $(EDITOR) $(CMOCKA_LIBS)
%C%_form_test_untouched_LDADD = libeditor.a libtools.a $(NODE) $(CMOCKA_LIBS)
THOROUGH_TESTS += %D%/form/test_form.py %D%/form/test_datasets.py %D%/form/test_tasks.py %D%/review/test_history.py
DEFAULT_TESTS += %D%/attached/test_attach.py
THOROUGH_TESTS += %D%/form/test_terms.py %D%/usual/test_differences.py
SLOW_TESTS += %D%/form/test_form_shared.py

FUZZ_TARGETS += tests/fuzz/fuzz_editor_form
tests_fuzz_fuzz_editor_form_SOURCES = tests/fuzz/fuzz_editor_form.c $(FUZZ_MAIN)
tests_fuzz_fuzz_editor_form_LDADD = $(EDITOR) $(FUZZ_ENGINE)
SLOW_TESTS += %D%/attached/test_sample.py %D%/usual/test_data_section.py %D%/usual/test_left_out.py

FUZZ_TARGETS += tests/fuzz/fuzz_editor_nested
tests_fuzz_fuzz_editor_nested_SOURCES = tests/fuzz/fuzz_editor_nested.c $(FUZZ_MAIN)
tests_fuzz_fuzz_editor_nested_LDADD = $(EDITOR) $(FUZZ_ENGINE)

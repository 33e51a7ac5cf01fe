# Tests of workbooks.
UNIT_TESTS += %D%/test_workbook_row
%C%_test_workbook_row_LDADD = libeditor.a libtools.a $(NODE) $(CMOCKA_LIBS)

SERVICES_TESTS += %D%/upload/test_workbook.py
SERVICES_TESTS += %D%/upload/test_workbook_shared.py

FUZZ_TARGETS += tests/fuzz/fuzz_editor_workbook
tests_fuzz_fuzz_editor_workbook_SOURCES = tests/fuzz/fuzz_editor_workbook.c $(FUZZ_MAIN)
tests_fuzz_fuzz_editor_workbook_LDADD = $(EDITOR) $(FUZZ_ENGINE)

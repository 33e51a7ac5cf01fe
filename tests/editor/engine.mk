# Tests of drafts, plans and publishing.
UNIT_TESTS += %D%/test_draft_files
%C%_test_draft_files_LDADD = $(EDITOR) $(CMOCKA_LIBS)
check_PROGRAMS += %D%/drive_drafts
%C%_drive_drafts_LDADD = $(EDITOR)
THOROUGH_TESTS += %D%/review/test_drafts.py

FUZZ_TARGETS += tests/fuzz/fuzz_plan
tests_fuzz_fuzz_plan_SOURCES = tests/fuzz/fuzz_plan.c $(FUZZ_MAIN)
tests_fuzz_fuzz_plan_LDADD = $(EDITOR) $(FUZZ_ENGINE)

UNIT_TESTS += %D%/test_places
%C%_test_places_LDADD = $(EDITOR) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_file_deletion
%C%_test_file_deletion_LDADD = $(EDITOR) $(CMOCKA_LIBS)
THOROUGH_TESTS += %D%/attached/test_stored_files.py

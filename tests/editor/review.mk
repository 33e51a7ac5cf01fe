# Tests of the review pages.
UNIT_TESTS += %D%/review/test_addresses %D%/review/test_diff %D%/review/test_files %D%/review/test_signing
%C%_review_test_files_LDADD = $(EDITOR) $(CMOCKA_LIBS)
%C%_review_test_addresses_LDADD = $(EDITOR) $(CMOCKA_LIBS)
%C%_review_test_diff_LDADD = $(EDITOR) $(CMOCKA_LIBS)
%C%_review_test_signing_LDADD = $(EDITOR) $(CMOCKA_LIBS)
FUZZ_TARGETS += tests/fuzz/fuzz_review
tests_fuzz_fuzz_review_SOURCES = tests/fuzz/fuzz_review.c $(FUZZ_MAIN)
tests_fuzz_fuzz_review_LDADD = $(EDITOR) $(FUZZ_ENGINE)
THOROUGH_TESTS += %D%/review/test_choices.py
THOROUGH_TESTS += %D%/upload/test_explanations.py
THOROUGH_TESTS += %D%/review/test_review.py
THOROUGH_TESTS += %D%/review/test_review_files.py
SLOW_TESTS += %D%/review/test_review_gate.py
THOROUGH_TESTS += %D%/review/test_review_rows.py
THOROUGH_TESTS += %D%/review/test_review_reuse.py
THOROUGH_TESTS += %D%/review/test_same_outcomes.py

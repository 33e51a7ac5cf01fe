# Tests of the public side of the inbox, and of its storage.
EXTRA_DIST += %D%/inboxing.py
DEFAULT_TESTS += %D%/test_inbox.py %D%/test_apply.py %D%/test_usage.py %D%/test_accepted_terms.py

UNIT_TESTS += %D%/test_inbox_store
%C%_test_inbox_store_LDADD = $(EDITOR) $(CMOCKA_LIBS)

FUZZ_TARGETS += tests/fuzz/fuzz_mail_address
tests_fuzz_fuzz_mail_address_SOURCES = tests/fuzz/fuzz_mail_address.c $(FUZZ_MAIN)
tests_fuzz_fuzz_mail_address_LDADD = $(EDITOR) $(FUZZ_ENGINE)

FUZZ_TARGETS += tests/fuzz/fuzz_editor_inbox
tests_fuzz_fuzz_editor_inbox_SOURCES = tests/fuzz/fuzz_editor_inbox.c $(FUZZ_MAIN)
tests_fuzz_fuzz_editor_inbox_LDADD = $(EDITOR) $(FUZZ_ENGINE)

# Successors and legal complaints.
DEFAULT_TESTS += %D%/test_leaving.py
BROWSER_TESTS += tests/browser/test_succession.sh

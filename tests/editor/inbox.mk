# Tests of the public side of the inbox, and of its storage.
EXTRA_DIST += %D%/inboxing.py
DEFAULT_TESTS += %D%/inbox/test_usage.py
THOROUGH_TESTS += %D%/inbox/test_inbox.py %D%/officers/test_apply.py %D%/inbox/test_accepted_terms.py
EXTRA_DIST += %D%/usual/selling.py
THOROUGH_TESTS += %D%/usual/test_sale.py %D%/usual/test_salesperson.py %D%/usual/test_products.py
THOROUGH_TESTS += %D%/usual/test_closed_links.py
THOROUGH_TESTS += %D%/usual/test_claims.py %D%/usual/test_written_cells.py

UNIT_TESTS += %D%/test_inbox_store
%C%_test_inbox_store_LDADD = $(EDITOR) $(CMOCKA_LIBS)

FUZZ_TARGETS += tests/fuzz/fuzz_mail_address
tests_fuzz_fuzz_mail_address_SOURCES = tests/fuzz/fuzz_mail_address.c $(FUZZ_MAIN)
tests_fuzz_fuzz_mail_address_LDADD = $(EDITOR) $(FUZZ_ENGINE)

FUZZ_TARGETS += tests/fuzz/fuzz_editor_inbox
tests_fuzz_fuzz_editor_inbox_SOURCES = tests/fuzz/fuzz_editor_inbox.c $(FUZZ_MAIN)
tests_fuzz_fuzz_editor_inbox_LDADD = $(EDITOR) $(FUZZ_ENGINE)

# Successors and legal complaints.
THOROUGH_TESTS += %D%/hosted/test_leaving.py
EXTENDED_TESTS += tests/browser/test_succession.sh

# Downloads of attached files.
EXTRA_DIST += %D%/downloading.py
THOROUGH_TESTS += %D%/attached/test_downloads.py
SANITIZE_TESTS += %D%/attached/test_downloads.py
SLOW_TESTS += %D%/attached/test_download_timeout.py

UNIT_TESTS += %D%/http/test_download
%C%_http_test_download_LDADD = $(EDITOR) $(CMOCKA_LIBS)

FUZZ_TARGETS += tests/fuzz/fuzz_attached
tests_fuzz_fuzz_attached_SOURCES = tests/fuzz/fuzz_attached.c $(FUZZ_MAIN)
tests_fuzz_fuzz_attached_LDADD = $(EDITOR) $(FUZZ_ENGINE)

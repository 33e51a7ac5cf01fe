# Tests of the web editor.  Scripts use client.py; unit tests link $(EDITOR).
EXTRA_DIST += %D%/client.py %D%/officer.py %D%/runner.py
DEFAULT_TESTS += %D%/test_backup.py %D%/test_files_backup.py
DEFAULT_TESTS += %D%/test_services.py %D%/test_failures.py
DEFAULT_TESTS += %D%/test_clock.py
DEFAULT_TESTS += %D%/test_erasure.py
DEFAULT_TESTS += %D%/test_portal_faults.py
DEFAULT_TESTS += %D%/test_input_counts.py
DEFAULT_TESTS += %D%/test_invalid_listings.py
include $(srcdir)/tests/editor/server.mk
include $(srcdir)/tests/editor/account.mk
include $(srcdir)/tests/editor/engine.mk
include $(srcdir)/tests/editor/review.mk
include $(srcdir)/tests/editor/upload.mk
include $(srcdir)/tests/editor/form.mk
include $(srcdir)/tests/editor/book.mk
include $(srcdir)/tests/editor/advice.mk
include $(srcdir)/tests/editor/browser.mk
include $(srcdir)/tests/editor/signer.mk
include $(srcdir)/tests/editor/inbox.mk
include $(srcdir)/tests/editor/desk.mk
include $(srcdir)/tests/editor/council.mk

SANITIZE_TESTS += %D%/account/test_accounts.py
SANITIZE_TESTS += %D%/test_enrolment.py
SANITIZE_TESTS += %D%/test_form.py
SANITIZE_TESTS += %D%/test_inbox.py
SANITIZE_TESTS += %D%/test_invalid_listings.py
SANITIZE_TESTS += %D%/test_review.py
SANITIZE_TESTS += %D%/test_server.py
SANITIZE_TESTS += %D%/test_upload.py
SANITIZE_TESTS += %D%/test_workbook.py
EXTRA_DIST += %D%/mutations.py
SLOW_TESTS += %D%/fuzz_requests.py
SANITIZE_TESTS += %D%/fuzz_requests.py
EXTRA_DIST += %D%/repositories.py tests/cli/oai_arguments.py
DEFAULT_TESTS += %D%/test_repositories.py
RELEASES_TESTS += %D%/test_repositories_release.py
DEFAULT_TESTS += %D%/test_usage_counts.py
SANITIZE_TESTS += %D%/test_usage_counts.py
SLOW_TESTS += %D%/test_usage_schedule.py

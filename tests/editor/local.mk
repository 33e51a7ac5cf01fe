# Tests of the web editor.  Scripts use client.py; unit tests link $(EDITOR).
EXTRA_DIST += %D%/client.py %D%/officer.py %D%/runner.py
EXTRA_DIST += %D%/account/authenticator.py %D%/form/editing.py %D%/hosted/applicant.py %D%/hosted/enrolling.py
EXTRA_DIST += %D%/hosted/kept_member.py %D%/hosted/tenancy.py %D%/inbox/usage_peer.py %D%/node_requests.py
EXTRA_DIST += %D%/officers/registering.py %D%/officers/voting.py %D%/operate/proxied.py %D%/portals/ckan_harvests.py
EXTRA_DIST += %D%/portals/connecting.py %D%/portals/harvesting.py %D%/public_pages.py %D%/review/reviewing.py
EXTRA_DIST += %D%/review/source_rows.py %D%/upload/answering.py %D%/upload/book.py
THOROUGH_TESTS += %D%/operate/test_backup.py %D%/attached/test_files_backup.py
THOROUGH_TESTS += %D%/operate/test_services.py %D%/operate/test_failures.py
DEFAULT_TESTS += %D%/operate/test_clock.py
THOROUGH_TESTS += %D%/review/test_erasure.py
THOROUGH_TESTS += %D%/portals/test_portal_faults.py
DEFAULT_TESTS += %D%/upload/test_input_counts.py
THOROUGH_TESTS += %D%/upload/test_shown_columns.py %D%/usual/test_kept_columns.py
THOROUGH_TESTS += %D%/operate/test_invalid_listings.py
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
include $(srcdir)/tests/editor/staff_inbox.mk
include $(srcdir)/tests/editor/council.mk

SANITIZE_TESTS += %D%/account/test_accounts.py
SANITIZE_TESTS += %D%/hosted/test_enrolment.py
SANITIZE_TESTS += %D%/inbox/test_inbox.py
SANITIZE_TESTS += %D%/operate/test_invalid_listings.py
SANITIZE_TESTS += %D%/operate/test_server.py
EXTRA_DIST += %D%/mutations.py
EXTENDED_TESTS += %D%/fuzz_requests.py
SANITIZE_TESTS += %D%/fuzz_requests.py
EXTRA_DIST += %D%/repositories.py tests/cli/oai_arguments.py
THOROUGH_TESTS += %D%/portals/test_repositories.py
EXTRA_DIST += %D%/fixtures.py %D%/stored_files.py %D%/hosted/two_keys.py
SLOW_TESTS += %D%/portals/test_repositories_release.py
THOROUGH_TESTS += %D%/inbox/test_usage_counts.py
SANITIZE_TESTS += %D%/inbox/test_usage_counts.py
SLOW_TESTS += %D%/inbox/test_usage_schedule.py
DEFAULT_TESTS += %D%/operate/test_crashes.py
THOROUGH_TESTS += %D%/hosted/test_memory.py
THOROUGH_TESTS += %D%/usual/test_full_start.py
THOROUGH_TESTS += %D%/usual/test_network.py

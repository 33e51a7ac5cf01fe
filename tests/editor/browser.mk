# Tests of the whole path in Chromium.
EXTRA_DIST += tests/browser/editor/inspector.js tests/browser/editor/path.js tests/browser/editor/screens.js \
	tests/browser/editor/site.js tests/browser/editor/steps.js tests/browser/editor/user.js
BROWSER_TESTS += tests/browser/test_editor.sh
EXTENDED_TESTS += tests/browser/test_editor_basic.sh

# The public site and the editor in WebKit.
EXTRA_DIST += tests/browser/webkit/driver.js tests/browser/webkit/path.js
EXTENDED_TESTS += tests/browser/test_webkit.sh

# Hosted members in Chromium, and their signer in Firefox.
EXTRA_DIST += tests/browser/hosted
BROWSER_TESTS += tests/browser/test_admission.sh
BROWSER_TESTS += tests/browser/test_custody.sh tests/browser/test_site.sh
BROWSER_TESTS += tests/browser/test_files.sh
BROWSER_TESTS += tests/browser/test_first_list.sh tests/browser/test_seller.sh
BROWSER_TESTS += tests/browser/test_firefox.sh
EXTENDED_TESTS += tests/browser/test_founding.sh tests/browser/test_secretariat.sh
EXTENDED_TESTS += tests/browser/test_journey.sh
EXTENDED_TESTS += tests/browser/test_moving.sh
BROWSER_TESTS += tests/browser/test_onboarding.sh
BROWSER_TESTS += tests/browser/test_restoring.sh
BROWSER_TESTS += tests/browser/test_signing.sh
BROWSER_TESTS += tests/browser/test_usage.sh
THOROUGH_TESTS += %D%/inbox/test_tenant_inbox.py
DEFAULT_TESTS += %D%/hosted/test_enrolment.py
THOROUGH_TESTS += %D%/hosted/test_kept_keys.py
SLOW_TESTS += %D%/hosted/test_applicant_drafts.py
SLOW_TESTS += %D%/officers/test_council_members.py
SLOW_TESTS += %D%/hosted/test_enrolment_restore.py
EXTRA_DIST += %D%/usual/federation.py %D%/usual/logos.py
THOROUGH_TESTS += %D%/usual/test_forgotten.py %D%/usual/test_limits.py
THOROUGH_TESTS += %D%/usual/test_removal.py %D%/usual/test_removal_drafts.py %D%/usual/test_neighbours.py
THOROUGH_TESTS += %D%/usual/test_plain_lists.py
THOROUGH_TESTS += %D%/usual/test_finding.py %D%/usual/test_english_titles.py
DEFAULT_TESTS += %D%/usual/test_member_site.py %D%/usual/test_site_footer.py
THOROUGH_TESTS += %D%/usual/test_host_loss.py %D%/usual/test_requests_desk.py
THOROUGH_TESTS += %D%/usual/test_findable.py %D%/usual/test_lost_batch.py
SLOW_TESTS += %D%/usual/test_consent.py %D%/usual/test_other_host.py
SERVICES_TESTS += %D%/usual/test_usual.py %D%/usual/test_offsite.py %D%/usual/test_old_host.py
SERVICES_TESTS += %D%/usual/test_moving.py
SERVICES_TESTS += %D%/usual/test_reverted_host.py %D%/usual/test_recovery_checks.py
EXTRA_DIST += %D%/usual/repository.py
THOROUGH_TESTS += %D%/usual/test_rebuild_export.py
THOROUGH_TESTS += %D%/hosted/test_shared_name.py

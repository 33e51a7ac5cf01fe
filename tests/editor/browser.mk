# Tests of the whole path in Chromium.
EXTRA_DIST += tests/browser/editor/inspector.js tests/browser/editor/path.js tests/browser/editor/screens.js \
	tests/browser/editor/site.js tests/browser/editor/steps.js tests/browser/editor/user.js
dist_check_SCRIPTS += tests/browser/test_editor.sh
TESTS += tests/browser/test_editor.sh

# Hosted members in Chromium.
EXTRA_DIST += tests/browser/hosted
dist_check_SCRIPTS += %D%/test_enrolment.py tests/browser/test_journey.sh tests/browser/test_onboarding.sh tests/browser/test_signing.sh
TESTS += %D%/test_enrolment.py tests/browser/test_journey.sh tests/browser/test_onboarding.sh tests/browser/test_signing.sh

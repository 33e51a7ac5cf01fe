# Tests of the officers' pages.
DEFAULT_TESTS += %D%/test_council.py %D%/test_remarks.py
EXTRA_DIST += tests/browser/officer.js
BROWSER_TESTS += tests/browser/test_officer.sh

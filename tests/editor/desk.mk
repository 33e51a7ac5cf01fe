# Tests of the stewards' side of the inbox.
EXTRA_DIST += tests/browser/requests.js
dist_check_SCRIPTS += %D%/test_desk.py tests/browser/test_requests.sh
TESTS += %D%/test_desk.py tests/browser/test_requests.sh

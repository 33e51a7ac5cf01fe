# The pages in Chromium.
EXTRA_DIST += %D%/hostile.jsonl %D%/modules.sh %D%/package.json %D%/pages.js
dist_check_SCRIPTS += %D%/test_pages.sh
TESTS += %D%/test_pages.sh

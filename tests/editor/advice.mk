# Tests of the home page and advice.
THOROUGH_TESTS += %D%/form/test_home.py

# Changes that a key rotation revokes, on the command line and in the editor.
THOROUGH_TESTS += %D%/review/test_revoked.py

# Tests of the member's details, from the command and the editor to the public pages.
DEFAULT_TESTS += %D%/form/test_member.py
THOROUGH_TESTS += %D%/form/test_default_place.py

# Access requests, scan results and code snippets on a dataset's public page.
THOROUGH_TESTS += %D%/attached/test_dataset_page.py
SYSTEM_TESTS += %D%/attached/test_dataset_page_r.sh

# Tests of the home page and advice.
DEFAULT_TESTS += %D%/form/test_home.py

# Changes that a key rotation revokes, on the command line and in the editor.
DEFAULT_TESTS += %D%/review/test_revoked.py

# Tests of the member's details, from the command and the editor to the public pages.
DEFAULT_TESTS += %D%/form/test_member.py
DEFAULT_TESTS += %D%/form/test_default_place.py

# Access requests, scan results and code snippets on a dataset's public page.
DEFAULT_TESTS += %D%/attached/test_dataset_page.py
SYSTEM_TESTS += %D%/attached/test_dataset_page_r.sh

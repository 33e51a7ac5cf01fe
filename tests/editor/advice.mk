# Tests of the home page and advice.
dist_check_SCRIPTS += %D%/test_home.py
TESTS += %D%/test_home.py

# Tests of the member's details, from the command and the editor to the public pages.
dist_check_SCRIPTS += %D%/test_member.py
TESTS += %D%/test_member.py

# Access requests, scan results and code snippets on a dataset's public page.
dist_check_SCRIPTS += %D%/test_dataset_page.py
TESTS += %D%/test_dataset_page.py

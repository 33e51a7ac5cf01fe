# Tests of the home page and advice.
dist_check_SCRIPTS += %D%/test_home.py
TESTS += %D%/test_home.py

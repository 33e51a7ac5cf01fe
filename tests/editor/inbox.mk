# Tests of the public side of the inbox, and of its storage.
EXTRA_DIST += %D%/inboxing.py
dist_check_SCRIPTS += %D%/test_inbox.py
TESTS += %D%/test_inbox.py

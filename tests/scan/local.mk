# Tests of `fedcat scan` and of its page in the editor.
EXTRA_DIST += %D%/files.py
dist_check_SCRIPTS += %D%/test_editor.py %D%/test_scan.py
TESTS += %D%/test_editor.py %D%/test_scan.py

# Tests of `fedcat translate`.
EXTRA_DIST += tests/editor/translator.py
THOROUGH_TESTS += %D%/test_translate.py
SERVICES_TESTS += %D%/test_apertium.py

SANITIZE_TESTS += %D%/test_translate.py

# Tests of `fedcat translate`.
EXTRA_DIST += tests/editor/translator.py
THOROUGH_TESTS += %D%/test_translate.py
EXTENDED_TESTS += %D%/test_apertium.py
EXTENDED_TESTS += %D%/test_readable_titles.py
SERVICES_TESTS += tests/editor/usual/test_following.py

UNIT_TESTS += %D%/test_language %D%/test_title
%C%_test_title_LDADD = libtools.a $(NODE) $(CMOCKA_LIBS)
%C%_test_language_LDADD = libtools.a $(NODE) $(CMOCKA_LIBS)


# Tests of accounts and signing in.
UNIT_TESTS += %D%/account/test_audit %D%/account/test_password %D%/account/test_webauthn
%C%_account_test_audit_LDADD = $(EDITOR) $(CMOCKA_LIBS)
%C%_account_test_password_LDADD = $(EDITOR) $(CMOCKA_LIBS)
%C%_account_test_webauthn_LDADD = $(EDITOR) $(CMOCKA_LIBS)
THOROUGH_TESTS += %D%/account/test_accounts.py %D%/hosted/test_reset.py %D%/hosted/test_succession.py
DEFAULT_TESTS += %D%/test_signing_routes.py
SLOW_TESTS += %D%/hosted/test_departures.py
EXTRA_DIST += %D%/account/passkey.mjs %D%/resetting.py
SERVICES_TESTS += %D%/account/test_passkey.sh
EXTENDED_TESTS += %D%/hosted/test_many_tenants.py
SLOW_TESTS += %D%/officers/test_officers.py

FUZZ_TARGETS += tests/fuzz/fuzz_webauthn
tests_fuzz_fuzz_webauthn_SOURCES = tests/fuzz/fuzz_webauthn.c $(FUZZ_MAIN)
tests_fuzz_fuzz_webauthn_LDADD = $(EDITOR) $(FUZZ_ENGINE)

FUZZ_TARGETS += tests/fuzz/fuzz_assertion
tests_fuzz_fuzz_assertion_SOURCES = tests/fuzz/fuzz_assertion.c $(FUZZ_MAIN)
tests_fuzz_fuzz_assertion_LDADD = $(PROGRAM) $(FUZZ_ENGINE)

THOROUGH_TESTS += %D%/usual/test_tokens.py %D%/usual/test_token_page.py %D%/usual/test_requests_api.py
EXTRA_DIST += %D%/api_mutations.py %D%/tokens.py

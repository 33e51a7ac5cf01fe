# Tests of the stewards' side of the inbox.
EXTRA_DIST += tests/browser/requests.js
BROWSER_TESTS += tests/browser/test_requests.sh
DEFAULT_TESTS += %D%/test_desk.py %D%/test_register.py %D%/test_register_list.py %D%/test_secretariat.py
EXTRA_DIST += %D%/smtp.py
SERVICES_TESTS += %D%/test_alerts.py %D%/test_mail.py %D%/test_colleagues.py %D%/test_motions.py
EXTRA_DIST += tests/browser/contract.js
BROWSER_TESTS += tests/browser/test_contract.sh
SERVICES_TESTS += %D%/test_setup_questions.py
UNIT_TESTS += %D%/test_backoff
%C%_test_backoff_LDADD = $(EDITOR) $(CMOCKA_LIBS)

# Tests of the stewards' side of the inbox.
EXTRA_DIST += tests/browser/requests.js
BROWSER_TESTS += tests/browser/test_requests.sh
THOROUGH_TESTS += %D%/inbox/test_desk.py %D%/officers/test_register.py %D%/officers/test_register_list.py %D%/officers/test_secretariat.py
EXTRA_DIST += %D%/smtp.py
SERVICES_TESTS += %D%/operate/test_alerts.py %D%/inbox/test_mail.py %D%/review/test_colleagues.py %D%/officers/test_motions.py
EXTRA_DIST += tests/browser/contract.js
BROWSER_TESTS += tests/browser/test_contract.sh
SERVICES_TESTS += %D%/operate/test_setup_questions.py
UNIT_TESTS += %D%/test_backoff
%C%_test_backoff_LDADD = $(EDITOR) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/test_turn
%C%_test_turn_LDADD = $(EDITOR) $(CMOCKA_LIBS)
SERVICES_TESTS += %D%/operate/test_findings.py
THOROUGH_TESTS += %D%/usual/test_new_domain.py %D%/usual/test_stopped_host.py %D%/usual/test_lost_mirror.py
EXTRA_DIST += %D%/front.py
SLOW_TESTS += %D%/officers/test_joining.py
THOROUGH_TESTS += %D%/officers/test_candidates.py

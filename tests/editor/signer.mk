# Tests of the signer, in Node.js.
EXTRA_DIST += %D%/signer/history.mjs %D%/signer/host.mjs %D%/signer/hosted.mjs %D%/signer/nodes.mjs \
	%D%/signer/protocol.mjs %D%/signer/resend.mjs
check_PROGRAMS += %D%/signer/replay
%C%_signer_replay_LDADD = $(CATALOG) $(CMOCKA_LIBS)
SERVICES_TESTS += %D%/signer/test_history.sh
SERVICES_TESTS += %D%/signer/test_nodes.sh
SERVICES_TESTS += %D%/signer/test_protocol.sh
SERVICES_TESTS += %D%/signer/test_resend.sh
EXTRA_DIST += %D%/usual/browser_key.mjs %D%/usual/browser_key.py
SERVICES_TESTS += %D%/usual/test_stolen_key.py

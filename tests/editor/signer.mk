# Tests of the signer, in Node.js.
EXTRA_DIST += %D%/signer/history.mjs %D%/signer/host.mjs %D%/signer/hosted.mjs %D%/signer/nodes.mjs \
	%D%/signer/protocol.mjs
check_PROGRAMS += %D%/signer/replay
%C%_signer_replay_LDADD = $(CATALOG) $(CMOCKA_LIBS)
dist_check_SCRIPTS += %D%/signer/test_history.sh %D%/signer/test_nodes.sh %D%/signer/test_protocol.sh
TESTS += %D%/signer/test_history.sh %D%/signer/test_nodes.sh %D%/signer/test_protocol.sh
dist_check_SCRIPTS += tests/upgrade/test_signer_release.sh
TESTS += tests/upgrade/test_signer_release.sh

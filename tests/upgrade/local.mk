# What releases stored and offered goes on working: a store and a list of each.
EXTRA_DIST += %D%/build_release.sh %D%/make_store.sh %D%/offers.sh \
	%D%/listings-harbour.jsonl %D%/listings-museum.jsonl \
	%D%/offers-7998aae.txt %D%/store-7998aae.tar.xz
dist_check_SCRIPTS += %D%/test_charter_edition_3.sh
TESTS += %D%/test_charter_edition_3.sh
dist_check_SCRIPTS += %D%/test_introduction_release.sh
TESTS += %D%/test_introduction_release.sh
dist_check_SCRIPTS += %D%/test_erase_older_release.sh %D%/test_relay_release.sh %D%/test_rotation_release.sh
TESTS += %D%/test_erase_older_release.sh %D%/test_relay_release.sh %D%/test_rotation_release.sh
dist_check_SCRIPTS += %D%/test_first_release.sh %D%/test_offers.sh %D%/test_store.sh
TESTS += %D%/test_first_release.sh %D%/test_offers.sh %D%/test_store.sh
dist_check_SCRIPTS += %D%/test_hidden_store.sh
TESTS += %D%/test_hidden_store.sh
dist_check_SCRIPTS += %D%/test_via_release.sh
TESTS += %D%/test_via_release.sh
dist_check_SCRIPTS += %D%/test_remote_release.sh
TESTS += %D%/test_remote_release.sh
dist_check_SCRIPTS += %D%/test_placeholder_ids.sh
TESTS += %D%/test_placeholder_ids.sh
dist_check_SCRIPTS += %D%/test_scanned_release.sh
TESTS += %D%/test_scanned_release.sh

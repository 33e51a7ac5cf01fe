# What releases stored and offered goes on working: a store and a list of each.
EXTRA_DIST += %D%/build_release.sh %D%/make_store.sh %D%/offers.sh %D%/releases \
	%D%/listings-harbour.jsonl %D%/listings-museum.jsonl \
	%D%/offers-7998aae.txt %D%/store-7998aae.tar.xz
EXTRA_DIST += %D%/pack.sh %D%/store-76a1fb0.tar.xz %D%/store-1272892.tar.xz
EXTRA_DIST += %D%/store-d5ccd28.tar.xz %D%/store-6c40d2e.tar.xz %D%/store-67785c4.tar.xz
THOROUGH_TESTS += %D%/test_offers.sh
THOROUGH_TESTS += %D%/test_store.sh
THOROUGH_TESTS += %D%/test_edition_4.sh
EXTRA_DIST += %D%/make_sources.sh %D%/sources-67785c4.tar.xz
THOROUGH_TESTS += %D%/test_old_sources.sh
HISTORY_TESTS += %D%/test_charter_edition_3.sh
HISTORY_TESTS += %D%/test_ckan_release.py
HISTORY_TESTS += %D%/test_custody_other_release.sh
RELEASES_TESTS += %D%/test_custody_release.sh
HISTORY_TESTS += %D%/test_drafts_release.py
HISTORY_TESTS += %D%/test_erase_older_release.sh
RELEASES_TESTS += %D%/test_first_release.sh
HISTORY_TESTS += %D%/test_offsite_release.py
HISTORY_TESTS += %D%/test_hidden_store.sh
HISTORY_TESTS += %D%/test_introduction_release.sh
HISTORY_TESTS += %D%/test_placeholder_ids.sh
RELEASES_TESTS += %D%/test_pruned_withdrawal_release.sh
HISTORY_TESTS += %D%/test_relay_release.sh
HISTORY_TESTS += %D%/test_remote_release.sh
HISTORY_TESTS += %D%/test_rollback.py
HISTORY_TESTS += %D%/test_rotation_release.sh
HISTORY_TESTS += %D%/test_scanned_release.sh
HISTORY_TESTS += %D%/test_rollback_older.py
EXTRA_DIST += %D%/rolling_back.py
HISTORY_TESTS += %D%/test_translated_release.sh
HISTORY_TESTS += %D%/test_sources_release.sh
HISTORY_TESTS += %D%/test_via_release.sh
HISTORY_TESTS += %D%/test_network_release.sh

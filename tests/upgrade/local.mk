# The stored data of every release opens, and the interface of 0.11.0 still exists.
EXTRA_DIST += %D%/build_release.sh %D%/releases %D%/fixture.sh %D%/pack.sh %D%/data
EXTRA_DIST += %D%/offers.sh %D%/offers-13272a9.txt
EXTRA_DIST += %D%/make_store.sh %D%/listings-harbour.jsonl %D%/listings-museum.jsonl
EXTRA_DIST += %D%/store-7998aae.tar.xz %D%/store-76a1fb0.tar.xz %D%/store-1272892.tar.xz %D%/store-5c93956.tar.xz \
	%D%/store-9011868.tar.xz %D%/store-d5ccd28.tar.xz %D%/store-f1d864b.tar.xz %D%/store-a22c85e.tar.xz \
	%D%/store-6c40d2e.tar.xz %D%/store-67785c4.tar.xz %D%/store-13272a9.tar.xz
EXTRA_DIST += %D%/make_sources.sh %D%/sources-67785c4.tar.xz
THOROUGH_TESTS += %D%/test_drafts_release.py
THOROUGH_TESTS += %D%/test_edition_4.sh
THOROUGH_TESTS += %D%/test_hidden_store.sh
THOROUGH_TESTS += %D%/test_offers.sh
THOROUGH_TESTS += %D%/test_old_sources.sh
THOROUGH_TESTS += %D%/test_placeholder_ids.sh
THOROUGH_TESTS += %D%/test_sources_release.sh
THOROUGH_TESTS += %D%/test_store.sh
RELEASES_TESTS += %D%/test_approved_drafts.py
RELEASES_TESTS += %D%/test_rollback.py
SLOW_TESTS += %D%/test_ckan_release.py
SLOW_TESTS += %D%/test_hosts.py
SERVICES_TESTS += %D%/test_offsite_release.py

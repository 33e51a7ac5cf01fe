# Tests of uploads.
EXTRA_DIST += %D%/uploading.py tests/bench/bench_upload
SERVICES_TESTS += %D%/test_portals.py
SERVICES_TESTS += %D%/test_harvest_links.py
EXTRA_DIST += %D%/ckan_mock.py
SLOW_TESTS += %D%/test_ckan_harvest.py
SLOW_TESTS += %D%/test_upload.py
RELEASES_TESTS += %D%/test_evidence.py
SERVICES_TESTS += %D%/test_scan_results.py
SERVICES_TESTS += %D%/test_translations.py
SERVICES_TESTS += %D%/test_source_requests.py
SLOW_TESTS += %D%/test_upload_sources.py
DEFAULT_TESTS += %D%/test_upload_steps.py
SLOW_TESTS += %D%/test_upload_shared.py
DEFAULT_TESTS += %D%/test_contracts.py

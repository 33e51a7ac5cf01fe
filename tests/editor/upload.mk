# Tests of uploads.
EXTRA_DIST += %D%/uploading.py tests/bench/bench_upload
SERVICES_TESTS += %D%/portals/test_portals.py
SERVICES_TESTS += %D%/portals/test_harvest_links.py
EXTRA_DIST += %D%/ckan_mock.py
SLOW_TESTS += %D%/portals/test_ckan_harvest.py
SLOW_TESTS += %D%/upload/test_upload.py
HISTORY_TESTS += %D%/upload/test_evidence.py
SERVICES_TESTS += %D%/form/test_scan_results.py
SERVICES_TESTS += %D%/form/test_translations.py
SERVICES_TESTS += %D%/upload/test_source_requests.py
SLOW_TESTS += %D%/upload/test_upload_sources.py
THOROUGH_TESTS += %D%/upload/test_upload_steps.py
THOROUGH_TESTS += %D%/upload/test_price_list.py
SLOW_TESTS += %D%/upload/test_upload_shared.py
THOROUGH_TESTS += %D%/upload/test_statements.py
HISTORY_TESTS += %D%/upload/test_old_answers.py
THOROUGH_TESTS += %D%/upload/test_contracts.py

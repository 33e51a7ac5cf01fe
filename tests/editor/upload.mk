# Tests of uploads.
EXTRA_DIST += %D%/uploading.py tests/bench/bench_upload
dist_check_SCRIPTS += %D%/test_upload.py %D%/test_upload_memory.py %D%/test_upload_shared.py
TESTS += %D%/test_upload.py %D%/test_upload_memory.py %D%/test_upload_shared.py
dist_check_SCRIPTS += %D%/test_evidence.py %D%/test_scan_results.py
TESTS += %D%/test_evidence.py %D%/test_scan_results.py

SERVICES_TESTS += %D%/test_client.sh %D%/test_formats.sh %D%/test_install.sh %D%/test_pin.sh
EXTRA_DIST += %D%/client.py %D%/formats.py %D%/lib.sh %D%/make_vectors.py %D%/programs.py %D%/vectors.json
SERVICES_TESTS += %D%/test_sites.py %D%/test_values.py %D%/test_versions.sh
EXTRA_DIST += %D%/versions.py %D%/make_logs.py %D%/logs.json
SERVICES_TESTS += %D%/test_credentials.py %D%/test_publisher.py

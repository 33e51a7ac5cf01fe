# Tests of the container image, the package and the service.  Those that need root or namespaces skip (77) without them.
EXTRA_DIST += %D%/examples.py %D%/https_server.py %D%/proxied.sh %D%/unit_mounts.sh
INTEGRATION_TESTS = %D%/test_container.sh %D%/test_editor_unit.sh %D%/test_harvest_unit.sh %D%/test_keyless.sh \
	%D%/test_scan_unit.sh \
	%D%/test_examples.sh %D%/test_network.sh %D%/test_package.sh %D%/test_proxies.sh %D%/test_service.sh
dist_check_SCRIPTS += $(INTEGRATION_TESTS)
TESTS += $(INTEGRATION_TESTS)
check_PROGRAMS += %D%/badlink

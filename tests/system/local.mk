EXTRA_DIST += %D%/guest.py %D%/make_guest.sh %D%/make_image.sh
EXTRA_DIST += %D%/packages.py %D%/server.py %D%/services.py %D%/windows-python
SYSTEM_TESTS += %D%/test_apt.py
SYSTEM_TESTS += %D%/test_arm64.sh
SYSTEM_TESTS += %D%/test_compose.py
SYSTEM_TESTS += %D%/test_production.py
SYSTEM_TESTS += %D%/test_release.py
SYSTEM_TESTS += %D%/test_wine.sh

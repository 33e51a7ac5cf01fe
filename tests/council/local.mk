EXTRA_DIST += %D%/federation.py %D%/history.py %D%/lost_host.py %D%/network.py
SLOW_TESTS += %D%/test_decisions.py
SLOW_TESTS += %D%/test_faults.py
EXTENDED_TESTS += %D%/test_more_faults.sh
SLOW_TESTS += %D%/test_isolated.py
SLOW_TESTS += %D%/test_lost_host.py
RELEASES_TESTS += %D%/test_releases.py

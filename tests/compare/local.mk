# Compares two builds in every way of publishing.
EXTRA_DIST += %D%/same_plans.py %D%/scenarios.py %D%/trial.py
EXTENDED_TESTS += %D%/test_same_plans.py

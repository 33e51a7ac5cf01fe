# The commands that the manual prints.
EXTRA_DIST += %D%/datasets.csv %D%/lib.sh %D%/shown_output.py
DEFAULT_TESTS += %D%/test_finding.sh
DEFAULT_TESTS += %D%/test_labels.py
DEFAULT_TESTS += %D%/test_operating.sh
DEFAULT_TESTS += %D%/test_publishing.sh
SLOW_TESTS += %D%/test_guides.sh

# The commands that the manual prints.
EXTRA_DIST += %D%/datasets.csv %D%/lib.sh %D%/shown_output.py
THOROUGH_TESTS += %D%/test_finding.sh
DEFAULT_TESTS += %D%/test_labels.py
THOROUGH_TESTS += %D%/test_operating.sh
THOROUGH_TESTS += %D%/test_publishing.sh
SLOW_TESTS += %D%/test_guides.sh
THOROUGH_TESTS += %D%/test_ci_recipe.sh
THOROUGH_TESTS += %D%/test_token_recipe.py

EXTRA_DIST += %D%/agreement.pml %D%/branches.pml %D%/spin.sh
MODELS_TESTS += %D%/test_agreement.sh
MODELS_TESTS += %D%/test_branches.sh

EXTRA_DIST += %D%/doubts.py %D%/files.py %D%/institution.py %D%/mistakes.py %D%/model.py %D%/register.py \
	%D%/signer.py %D%/steps.py
SLOW_TESTS += %D%/test_year.py
EXTENDED_TESTS += %D%/test_second_year.sh
THOROUGH_TESTS += %D%/test_hosted_gate.py

#!/bin/bash
# Every test file is in the list of exactly one stage; tests/local.mk describes the lists.  No test imports another.
set -euo pipefail
. "${srcdir:?}/tests/cli/lib.sh"

list() { MAKEFLAGS='' make -s --no-print-directory -C "${top_builddir:?}" list-tests "$@"; }
list | sort >staged
# Some configurations leave these lists out of their stages.
list TESTS='$(UNIT_TESTS) $(THOROUGH_UNIT_TESTS) $(FUZZ_TARGETS)' | sort -u - staged >listed
(cd "$srcdir" && find tests -name node_modules -prune -o -type f -print) |
	grep -E '/(test|check|fuzz|sim)_[^/]*\.(c|sh|py|m?js)$' | sed 's/\.c$//' | sort >files

! comm -23 files listed | grep . || fail "these tests are in no list; see tests/local.mk"
! uniq -d staged | grep . || fail "these tests are listed more than once"
list TESTS='$(SANITIZE_TESTS)' | sort >sanitized
! comm -23 sanitized staged | grep . || fail "these tests are in SANITIZE_TESTS twice, or in no other list"
awk '!/^#/ {print $1}' "$srcdir/tests/short.txt" | sort >shortened
! comm -23 shortened listed | grep . || fail "tests/short.txt names tests that do not exist"
! grep -rnIE --exclude-dir=node_modules '^\s*(import|from [a-z_.]+ import|from) \(?([a-z_]+(\.|, ))*test_' "$srcdir/tests" ||
	fail "these lines import a test; move the shared code to a support module"

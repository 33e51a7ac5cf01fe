# shellcheck shell=bash
# Runs configurations of the Spin model $model.  A DEFINITION is a macro of the model, as NAME or NAME=VALUE.
. "${srcdir:?}/tests/cli/lib.sh"

search() { # DEFINITION...: writes the verifier's report to the file "report"
	nice spin "${@/#/-D}" -a "$srcdir/tests/model/${model:?}" >report 2>&1 &&
		nice cc -w "${optimisation:?}" -DSAFETY -DNOFAIR -DMEMLIM=2048 -o pan pan.c >report 2>&1 ||
		fail "cannot compile $model with $*: $(cat report)"
	# A broken rule can violate several assertions, so the search continues after the first error.
	nice ./pan -n -w20 -c1000 >report 2>&1 || :
}

holds() { # DEFINITION...: a complete search finds no error
	optimisation=-O1 search "$@"
	grep -q 'errors: 0$' report || fail "$model fails with $*: $(cat report)"
	! grep -qiE 'not completed|too small|out of memory|MEMLIM' report || fail "incomplete search with $*: $(cat report)"
	echo "holds in $(awk '/states, stored/ {print $1}' report) states: $*"
}

violates() { # PROPERTY DEFINITION...: the assertion on that variable fails
	optimisation=-O0 search "${@:2}"
	grep -qE "assertion violated \(?$1\b" report || fail "$model does not violate \"$1\" with ${*:2}: $(cat report)"
	echo "violates \"$1\", as expected: ${*:2}"
}

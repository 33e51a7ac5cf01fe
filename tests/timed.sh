#!/bin/bash
# Run a test, and end its log with the seconds that it took, for tools/check.  Usage: timed.sh TEST
# With TEST_CASES=short, a test in tests/short.txt runs only its short cases.
# After TEST_START_BY, in seconds since 1970, a test that passed with earlier inputs is left for the next run.
if [ "$EPOCHSECONDS" -gt "${TEST_START_BY:-$EPOCHSECONDS}" ] && grep -qs . "tests/${1##*tests/}.passed"; then
	echo "skipped: no time"
	exit 77
fi
unset TEST_START_BY
if [ "${TEST_CASES:-}" = short ]; then
	while read -r test variable; do
		[[ /$1 != */"$test" ]] || export "${variable?}"
	done <"${srcdir:?}/tests/short.txt"
fi
TEST_PYTHON_DIR=${TEST_PYTHON_DIR:-$("${srcdir:?}/tools/dev/test-python")} || exit 99
export TEST_PYTHON_DIR PATH=$TEST_PYTHON_DIR:$PATH
# No test finds or downloads the built-in model.  Those that need a model from Hugging Face use TEST_HF_ENDPOINT.
export TEST_HF_ENDPOINT=${TEST_HF_ENDPOINT-${HF_ENDPOINT:-}}
export _FEDCAT_MODEL=/dev/null/none MODEL_CACHE=/dev/null/none HF_ENDPOINT=none://
# node/http/page/template.c reports values of the wrong type here.  Some tests run servers as other users.
_FEDCAT_TEMPLATE_FAULTS=$(mktemp -d)/faults || exit 99
export _FEDCAT_TEMPLATE_FAULTS
trap 'rm -r "${_FEDCAT_TEMPLATE_FAULTS%/*}"' EXIT
chmod 711 "${_FEDCAT_TEMPLATE_FAULTS%/*}"
install -m 622 /dev/null "$_FEDCAT_TEMPLATE_FAULTS"
run() {
	"$@"
	local status=$?
	[ -s "$_FEDCAT_TEMPLATE_FAULTS" ] || return "$status"
	sort -u "$_FEDCAT_TEMPLATE_FAULTS"
	return 1
}
TIMEFORMAT=$'\ntest time: %1R elapsed, %1U user, %1S system'
time run "$@"

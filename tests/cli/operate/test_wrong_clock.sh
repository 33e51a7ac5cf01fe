#!/bin/sh
# After a clock that was ahead, the node signs the current time and reports that it has reset the future dates.
# shellcheck source=tests/cli/remote.sh
. "${srcdir:?}/tests/cli/remote.sh"

found a
lines 1 2 >listings.jsonl
(
	export CLOCK_AHEAD_DAYS=365 LD_PRELOAD="$top_builddir/tests/cli/clock_ahead.so" \
		ASAN_OPTIONS="verify_asan_link_order=0:${ASAN_OPTIONS:-}"
	on a publish listings.jsonl
)
start a
within 60 grep -q "signed the current time" a.log
[ "$(ask a '.members[0].newest | fromdate < now + 86400')" = true ] || fail "the log still has a future date"
[ "$(ask a .dates_reset)" != null ] || fail "the status does not report the reset"
stop a

# The report ends after 30 days, although the dates that were reset are still in the future.
reset_after() {
	CLOCK_AHEAD_DAYS=$1 LD_PRELOAD="$top_builddir/tests/cli/clock_ahead.so" \
		ASAN_OPTIONS="verify_asan_link_order=0:${ASAN_OPTIONS:-}" fedcat status --json --dir "$(dir a)" |
		jq '.dates_reset != null'
}
[ "$(reset_after 29)" = true ] || fail "the reset is not reported for 30 days"
[ "$(reset_after 31)" = false ] || fail "the reset is reported for more than 30 days"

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

#!/bin/sh
# The benchmark fills a database of its own, beside COPY, and tells how far the feed is behind.
set -eu
. "${srcdir:?}/tests/cli/lib.sh"
catalogue 1 30 >rice.json
timeout 300 "$srcdir/tests/bench/bench_feed" -c 2 rice.json >out 2>err || fail "bench_feed failed: $(cat out err)"
grep -Eq '^fedcat feed, from nothing +60 in ' out && grep -Eq '^COPY of the same rows +60 in ' out &&
	grep -Eq '^published while it runs +30 in ' out && grep -q 'after the last was signed' out || fail "no figures: $(cat out)"

#!/bin/sh
# The benchmark measures the routes on generated listings, and the three engines agree.
set -eu
. "${srcdir:?}/tests/cli/lib.sh"
[ -x "${top_builddir:?}/tests/bench/bench_faces" ] || fail "the generator of listings is not built"
status=0
env -C "${top_builddir:?}" "$srcdir/tests/bench/bench_requests" -n 1000 -r 1 -w 0 >out 2>err || status=$?
cat out err
for kind in listing home-page licence-filter-page ckan-resource dcat-late-page oai-member; do
	grep -Eq "^$kind +[0-9.]*[1-9]" out || fail "no figure for $kind"
done
[ "$status" -eq 0 ] || fail "bench_requests ended with $status"
[ "$(grep -c '^fedcat, defaults  ' out)" = 1 ] || fail "the same requests do not have exactly one figure"
! grep -q ' is skipped: .* status 77$' out || end_test "the other comparisons, which need micromamba"
! grep -q ' is skipped: ' out || fail "an engine could not be installed"
[ "$(grep -Ec '^ratio of fedcat(, defaults)? to (Meilisearch|OpenSearch).*: [0-9.]*[1-9]' out)" = 4 ] || fail "no ratios"

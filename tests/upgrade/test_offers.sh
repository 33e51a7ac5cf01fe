#!/bin/sh
# The commands, options, settings, routes, response fields and metrics that release 0.11.0 documents still exist.
# An item may leave the list only with a step in docs/upgrading.md.
set -eu
. "${srcdir:?}/tests/cli/nodes.sh"

found one
start one
"$srcdir/tests/upgrade/offers.sh" "$top_builddir" "http://$(address http one)" >unsorted || fail "what is offered cannot be listed"
LC_ALL=C sort -u unsorted >now
stop one
for release in "$srcdir"/tests/upgrade/offers-*.txt; do
	[ "$(wc -l <"$release")" -gt 100 ] || fail "$release is cut short"
	LC_ALL=C comm -23 "$release" now >gone
	[ ! -s gone ] || fail "$(basename "$release") has what is gone: $(cat gone)"
done

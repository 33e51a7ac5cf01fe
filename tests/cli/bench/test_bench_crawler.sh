#!/bin/sh
# The benchmark finds facet links, completes its exports, and reports both figures.
set -eu
. "${srcdir:?}/tests/cli/lib.sh"
# The page offers a filter only if it narrows the results, so ten datasets get another year.
catalogue 1 30 | sed '2,11s/2024-/2023-/' >rice.json
expect 0 fedcat federation create Test --out fed --member "a=A,country=KE"
expect 0 fedcat publish rice.json --yes --dir fed/a
expect 0 timeout 300 "$srcdir/tests/bench/bench_crawler" --seconds 2 --finish fed/a
for line in 'loaded: [0-9]+ requests, 0 failed' 'crawler: .*, 0 failed; [1-9][0-9]* links' \
	'exports: [1-9][0-9]* complete, 0 failed' 'slowdown: [0-9]' 'health probes: [0-9]+ of [1-9]'; do
	grep -Eq "^$line" out || fail "no line like '$line': $(cat out)"
done

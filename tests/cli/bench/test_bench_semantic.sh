#!/bin/sh
# The benchmark fills the cache without the service, and measures searches that use it.
set -eu
. "${srcdir:?}/tests/cli/lib.sh"
[ -x "${top_builddir:?}/tests/bench/bench_faces" ] || fail "the generator of listings is not built"
[ -x "$top_builddir/tests/bench/bench_vectors" ] || fail "the generator of vectors is not built"
expect 0 env -C "$top_builddir" "$srcdir/tests/bench/bench_semantic" -n 1000 -r 1
cat out
grep -q '^1000 listings, .* 0 texts requested$' out || fail "the cache was not filled"
grep -Eq '^keywords +[0-9.]*[1-9]' out || fail "no figure"

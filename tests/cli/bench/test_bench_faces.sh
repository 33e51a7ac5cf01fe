#!/bin/sh
# The benchmark asks a node through each face, harvests everything, and tells both.
set -eu
. "${srcdir:?}/tests/cli/lib.sh"

out=$work/out
TMPDIR=$work srcdir=$srcdir timeout 300 "${top_builddir:?}/tests/bench/bench_faces" -n 250 -c 2 -t 1 >"$out" 2>"$work/err" ||
	fail "bench_faces failed: $(cat "$out" "$work/err")"
[ -z "$(find "$work" -name 'bench_faces.*')" ] || fail "files stay behind"
for face in 'page of a listing' 'CKAN package_show' 'OAI-PMH ListRecords' 'MCP get_dataset'; do
	grep -q "^  $face  *[1-9][0-9]* " "$out" || fail "no answers: $face: $(cat "$out")"
done
# All pages came, not the first alone.
grep -q '^  OAI-PMH oai_dc  *[0-9.]*  *[0-9.]*  *3 ' "$out" || fail "250 records are not on 3 pages: $(cat "$out")"

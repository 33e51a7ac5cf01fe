#!/bin/sh
# The bulk format has the boxes of all places of a listing.
. "${srcdir:?}/tests/cli/nodes.sh"
found nbs
jq -c '.listing.title.en = .id' >in.jsonl <<'END'
{"id": "wells", "listing": {"spatial": [{"country": "KE"}, {"bbox": [39, -4, 40, -3]}]}}
{"id": "ports", "listing": {"spatial": [{"bbox": [0, 0, 1, 1]}, {"bbox": [8, 6, 9, 7]}]}}
{"id": "reefs", "listing": {"spatial": [{"bbox": [177, -19, -178, -16]}, {"bbox": [-173, -15, -171, -13]}]}}
END
fedcat publish --format native --dir "$(dir nbs)" in.jsonl >out 2>&1 || fail "not published: $(cat out)"
check() { jq -e "$1" out >/dev/null || fail "not $1: $(cat out)"; }

fedcat changes --format bulk --dir "$(dir nbs)" 2>err | jq -s 'INDEX(.id)' >out
check '.wells.area == {type: "envelope", coordinates: [[39, -3], [40, -4]]}'
check '[.ports.area.geometries[].coordinates] == [[[0, 1], [1, 0]], [[8, 7], [9, 6]]]'
check '[.reefs.area.geometries[].coordinates[0]] == [[177, -16], [-180, -16], [-173, -13]]'

#!/bin/sh
# A source that adopts listings asks before it changes them.
. "${srcdir:?}/tests/cli/source.sh"
found nbs
export FEDCAT_DIR="$work/federation/nbs"

printf '%s\n' ID,Title,Description,Language 'a,Code,Samples,"Java, Go"' b,Wells,Depths, >list.csv
cat >list.jsonl <<EOF
{"id": "a", "listing": {"identifier": ["a"], "title": {"und": "Code"}, "description": {"und": "Samples"}, "language": ["go"]}}
{"id": "b", "listing": {"identifier": ["b"], "title": {"und": "Wells"}, "description": {"und": "Depths"}}}
EOF
fedcat publish list.jsonl --format native
gives '.unchanged == 2 and [.questions[] | .name, .reason] == ["change:a", "rules"]' \
	publish list.csv --source list --accept-layout
gives '.changed == 1 and .questions == []' publish list.csv --source list --current-rules
fedcat show nbs/a --json | jq -e '.listing.language == null and .listing.original["/language"] == "Java, Go"'

# The cells as written are part of a listing too.
printf '%s\n' ID,Title,Description,Language 'c,Scripts,Tests,"Java, Go"' >more.csv
echo '{"id": "c", "listing": {"identifier": ["c"], "title": {"und": "Scripts"}, "description": {"und": "Tests"}}}' >more.jsonl
fedcat publish more.jsonl --format native
gives '.changed == 0 and [.questions[].property] == ["/original"]' publish more.csv --source more --accept-layout
gives '.changed == 1 and .questions == []' publish more.csv --source more --answer change:c=accept

# A rejected row with an unknown id may be any listing, so none counts as missing.
printf '%s\n' ID,Title,Description 10,Locks,Levels 11,Sluices,Openings 12,Weirs,Flows >water.csv
gives '.new == 3' publish water.csv --source water --accept-layout
printf '%s\n' ID,Title,Description 10,Locks,Levels '"11,Sluices,Openings by day",,' 12,Weirs,Flows >water.csv
exits 4 publish water.csv --source water --withdraw-missing
says '1 record was rejected'
is_public Sluices

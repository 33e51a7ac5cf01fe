#!/bin/sh
# A source keeps its rules of reading until it is moved to the current ones.
. "${srcdir:?}/tests/cli/source.sh"
found nbs
export FEDCAT_DIR="$work/federation/nbs"

# A source that adopts the listings of plain `publish` has the earliest rules.
printf '%s\n' ID,Title,Description,Language 'a,Code,Samples,"Java, Go"' b,Wells,Depths,English >list.csv
fedcat publish list.csv
gives '.unchanged == 2' publish list.csv --source list --accept-layout
gives '.changed == 2' publish list.csv --source list --current-rules --dry-run
gives '.unchanged == 2' publish list.csv --source list

# A scheduled run has no review, so the change must be confirmed.
fedcat source set list --url https://example.org/list.csv --every never
exits 4 source set list --current-rules
says 'dry-run'
fedcat source set list --current-rules --yes
gives '.changed == 2' publish list.csv --source list
gives '.unchanged == 2' publish list.csv --source list
fedcat show nbs/a --json | jq -e '.listing.language == null and .listing.original["/language"] == "Java, Go"'

# A rejected row with an unknown id may be any listing, so none counts as missing.
printf '%s\n' ID,Title,Description 10,Locks,Levels 11,Sluices,Openings 12,Weirs,Flows >water.csv
gives '.new == 3' publish water.csv --source water --accept-layout
printf '%s\n' ID,Title,Description 10,Locks,Levels '"11,Sluices,Openings by day",,' 12,Weirs,Flows >water.csv
exits 4 publish water.csv --source water --withdraw-missing
says 'no known id'
is_public Sluices

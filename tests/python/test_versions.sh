#!/bin/sh
# Earlier versions through every interface, saved folders, and tables in several files.
# shellcheck source=tests/python/lib.sh
. "${srcdir:?}/tests/python/lib.sh"
needs cryptography,msgpack,pandas
fedcat federation create Test --out federation --council nbs --member "nbs=Institute nbs,country=KE" \
	--member "uni=Institute uni,country=KE" --member "lab=Institute lab,country=KE" \
	--member "firm=Institute firm,country=KE" >/dev/null

# Entry 1 of nbs/pruned is pruned before the node starts.
for title in Zorblatt Rice; do
	echo "{\"id\": \"pruned\", \"listing\": {\"title\": {\"en\": \"$title\"}}}" >pruned.jsonl
	on nbs publish pruned.jsonl --force-new-log
	[ -n "${PRUNED_PIN-}" ] || PRUNED_PIN=$(fedcat show pruned --json --dir "$(dir nbs)" | jq -r .entry.pin)
done
export PRUNED_PIN
"$top_builddir/tests/cli/flip" "$(dir nbs)/store" prune || fail "cannot prune"
start nbs
NODE_DIR=$(dir nbs) NODE_URL=http://$(address http nbs) "$python" "$srcdir/tests/python/versions.py" "$@"
stop nbs

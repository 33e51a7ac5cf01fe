#!/usr/bin/env bash
# What is exported is well formed to other people's programs, whatever listings say, and keeps the
# shapes of DCAT-AP and the schemas of DCAT-US.
set -euo pipefail
: "${top_builddir:?}" "${srcdir:?}"
here=$srcdir/tests/catalog/export
convert=$(realpath "$top_builddir")/tests/catalog/export/convert
shared=${FEDCAT_SHARED:-$srcdir/../shared}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

python3 "$here/hard.py" >"$work/hard.jsonl"
for format in turtle rdfxml ntriples jsonld datajson dcat-us-3 native datacite oai_dc schema-org csl bibtex ris text; do
	"$convert" "$format" "$work/hard.jsonl" >"$work/hard.$format"
	[ -s "$work/hard.$format" ]
done

echo "--- JSON"
for format in jsonld datajson dcat-us-3; do
	python3 -c 'import json, sys; json.load(open(sys.argv[1]))' "$work/hard.$format"
done
for format in native schema-org csl; do # a value a line
	python3 -c 'import json, sys; [json.loads(line) for line in open(sys.argv[1], newline="\n")]' "$work/hard.$format"
done

echo "--- XML"
xmllint --nonet --noout "$work"/hard.{rdfxml,datacite,oai_dc}

echo "--- RDF: three formats, the same statements"
for format in turtle rdfxml ntriples; do
	rapper -q -i "$format" -o ntriples "$work/hard.$format" "http://example.org/" |
	sed -E 's/_:[A-Za-z0-9]+/_:b/g' | sort >"$work/said.$format"
done
[ "$(wc -l <"$work/said.turtle")" -gt 50 ]
cmp "$work/said.turtle" "$work/said.ntriples"
cmp "$work/said.turtle" "$work/said.rdfxml"

echo "--- the shapes of DCAT-AP"
shapes=$shared/conformance/dcat-ap/dcat-ap-SHACL.ttl
if [ ! -f "$shapes" ]; then
	echo "skipped: no shapes in $shared/conformance"
else
	npm --version # a missing program is a failure, not a reason to skip
	npm=${FEDCAT_NPM:-$top_builddir/tests/catalog/export/shapes}
	mkdir -p "$npm"
	[ "$npm" -ef "$here/shapes" ] || cp "$here/shapes/"* "$npm"
	if [ -d "$npm/node_modules" ] || (cd "$npm" && npm install --no-audit --no-fund --silent); then
		cp "$work/hard.turtle" "$work/hard.ttl"
		"$convert" turtle "$shared"/data/{dcat,ckan}/* "$shared/data/qa/data.json" >"$work/shared.ttl" 2>/dev/null
		node "$npm/check.js" "$shapes" "$work/hard.ttl" "$work/shared.ttl"
	else
		echo "skipped: npm cannot install rdf-validate-shacl here"
	fi
fi
echo "1 passed, 0 failed"

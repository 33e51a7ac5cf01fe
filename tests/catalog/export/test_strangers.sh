#!/usr/bin/env bash
# What is exported is well formed to other people's programs, whatever listings say.
set -euo pipefail
: "${top_builddir:?}" "${srcdir:?}"
here=$srcdir/tests/catalog/export
convert=$(realpath "$top_builddir")/tests/catalog/export/convert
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

echo "--- RDF: only XML lacks a property whose name it cannot write"
uses() { rapper -q -i "$1" -o ntriples "$work/hard.$1" "http://example.org/" | awk '$2 == "<http://example.org/1>"' | wc -l; }
[ "$(uses turtle) $(uses ntriples) $(uses rdfxml)" = "2 2 0" ]

echo "--- RDF: three formats, the same statements"
sed -i 's|"http://example.org/1"|"http://example.org/p1"|g' "$work/hard.jsonl"
for format in turtle rdfxml ntriples; do
	"$convert" "$format" "$work/hard.jsonl" >"$work/hard.$format"
	rapper -q -i "$format" -o ntriples "$work/hard.$format" "http://example.org/" |
	sed -E 's/_:[A-Za-z0-9]+/_:b/g' | sort >"$work/said.$format"
done
[ "$(wc -l <"$work/said.turtle")" -gt 50 ]
cmp "$work/said.turtle" "$work/said.ntriples"
cmp "$work/said.turtle" "$work/said.rdfxml"
echo "1 passed, 0 failed"

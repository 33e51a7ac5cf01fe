#!/bin/sh
# A node works below the path of its public URL, also if that path is the start of a route (prefix_walk.py).
. "${srcdir:?}/tests/cli/nodes.sh"
found nbs uni
nbs=$(dir nbs)

python3 "$srcdir/tests/cli/route_walk.py" listings new >listings.jsonl
fedcat publish listings.jsonl --answer links=yes --dir "$nbs" >out 2>&1 || fail "$(cat out)"
fedcat withdraw case-18 --dir "$nbs" >out 2>&1 || fail "$(cat out)"
token=$(fedcat token make library --dir "$nbs" 2>err) || fail "$(cat err)"
"$top_builddir/tests/cli/route_table" >routes.tsv

is_announced() { [ "$(fedcat member show --json --dir "$nbs" | jq -r .details.url)" = "$url" ]; }

for prefix in /catalogue /catalog /api /members /open/data; do
	url=https://portal.example$prefix
	start nbs --public-url="$url"
	within 60 is_announced # until then, pages show the previous URL
	at=http://$(address http nbs)
	python3 -B "$srcdir/tests/cli/prefix_walk.py" routes.tsv "$(address http nbs)" "$nbs" "$srcdir" "$url" ||
		fail "the walk below $prefix"
	for base in "$at$prefix" "$at"; do
		curl -sS --max-time 60 -H "Authorization: Bearer $token" -X PUT -d '{"title": {"en": "Rice"}}' \
			"$base/api/v1/listings/rice" >out
		jq -e --arg path "$prefix/api/v1/listings/nbs/rice/receipt" '.receipt == $path' out >/dev/null ||
			fail "writing at $base: $(cat out)"
	done
	for given in "$at$prefix" "$at$prefix/" "$at$prefix/charter"; do
		fedcat join "$given" --as "new=New member,country=UG" --dir new >out 2>&1 || fail "join $given: $(cat out)"
		cmp new/charter federation/charter || fail "join $given: another charter"
		rm -r new
	done
	stop nbs
done

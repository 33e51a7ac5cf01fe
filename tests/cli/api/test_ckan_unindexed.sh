#!/bin/sh
# A node without a search index gives the same lists, tags and lookups as one with it, and refuses what needs the index.
. "${srcdir:?}/tests/cli/nodes.sh"
found nbs uni
seq 70 | jq -c '{id: "Set.\(.)", listing: {title: {en: "Rain \(. * 37 % 71)"},
	keyword: {en: ["rain", "Tag \(. % 3)", "tag \(. % 5)", "only \(.)"]}, identifier: ["doi:\(. % 2)"],
	distribution: [{downloadURL: "https://example.org/\(.).csv", title: {en: "File \(.)"}}]}}' >in.jsonl
fedcat publish --format native --dir "$(dir nbs)" in.jsonl >out 2>&1 || fail "not published: $(cat out)"
fedcat withdraw "Set.3" --dir "$(dir nbs)" >out || fail "not withdrawn: $(cat out)"
start nbs
start uni --search=off --peers="nbs@$(address gossip nbs)"
fedcat status --wait-equal 1 --dir "$(dir uni)" >out || fail "not replicated"
for node in nbs uni; do
	fedcat hide "nbs/Set.4" --reason personal-data --dir "$(dir $node)" >out || fail "not hidden: $(cat out)"
done

same() { # ACTION JQ COUNT
	for node in nbs uni; do
		get $node "/api/3/action/$1" | jq -r ".result | $2" >$node.out
	done
	cmp nbs.out uni.out && [ "$(grep -vcx null uni.out)" = "$3" ] || fail "$1: $(cat uni.out)"
}
same package_list '.[]' 68
same 'package_search?rows=100' '.results[].id' 68
same 'package_search?sort=title_string+desc&rows=20' '.results[].id' 20
same 'package_search?sort=id+asc&start=5&rows=100' '.results[-1].id' 1
same 'package_search?fq=organization:nbs+res_url:*/17.csv' '.results[] | .id, .name, .resources[0].id' 3
{ read -r id && read -r name && read -r resource; } <uni.out
same "package_show?id=$id" .name 1
same "package_show?id=$name" .id 1
same "resource_show?id=$resource" .url 1
same "resource_search?query=id:$resource" '.results[].url' 1
same "resource_search?query=package_id:$id" '.results[].url' 1
same 'resource_search?query=name:File+17' '.results[].id' 1

same tag_list '.[]' 77
same 'tag_search?query=TAG' '.results[].id' 8
same 'tag_show?id=only+17&include_datasets=true' '.id, .packages[].id' 2
same 'package_search?fq=tags:"only+1"' '.results[].id' 1
same 'package_search?fq=tags:ra*' .count 1
same 'package_search?facet.field=tags&facet.limit=7' '.search_facets.tags.items[] | tojson' 7

records() { # QUERY COUNT
	for node in nbs uni; do
		next="http://$(address http $node)/ogc/collections/$1"
		while [ -n "$next" ]; do
			curl -fs "$next" >page || fail "$next"
			jq -r '.features[].id' page
			next=$(jq -r '.links[] | select(.rel == "next").href' page)
		done | sort >$node.out
	done
	cmp nbs.out uni.out && [ "$(wc -l <uni.out)" = "$2" ] || fail "$1: $(cat uni.out)"
}
records '_all/items?limit=34' 68
records 'uni/items' 0
records 'nbs/items?externalIds=doi:1&limit=20' 34
records "_all/items?ids=$id" 1
[ "$(get uni '/ogc/collections/_all/items?offset=66' | jq -c '[.numberMatched, .numberReturned]')" = '[68,2]' ] ||
	fail "OGC offset"

# Changes of the logs and of the hiding rules apply at once.
echo '{"id": "Set.5", "listing": {"title": {"en": "Snow"}, "keyword": {"en": ["snow"]}}}' >in.jsonl
fedcat publish --format native --dir "$(dir nbs)" in.jsonl >out 2>&1 || fail "not published: $(cat out)"
fedcat status --wait-equal 1 --dir "$(dir nbs)" >out || fail "not replicated"
for node in nbs uni; do
	fedcat hide "nbs/Set.6" --reason personal-data --dir "$(dir $node)" >out || fail "not hidden: $(cat out)"
done
same tag_list '.[]' 76
same 'package_search?sort=title_string+desc&rows=100' '.results[].title' 67

for path in '/api/3/action/package_search?q=rain' '/api/3/action/package_search?facet.field=groups' \
	'/ogc/collections/_all/items?q=rain'; do
	status=$(curl -s -o out -w '%{http_code}' "http://$(address http uni)$path")
	[ "$status" = 503 ] && grep -q 'turned off' out || fail "$path: $status $(cat out)"
done

# A node with the index on its way would not be ready with so many entries missing.
seq 10001 | jq -c '{id: "n\(.)", listing: {title: {en: "N"}}}' >in.jsonl
fedcat publish --format native --dir "$(dir nbs)" in.jsonl >out 2>&1 || fail "not published: $(cat out)"
fedcat status --wait-equal 1 --dir "$(dir nbs)" >out || fail "not replicated"
[ "$(get uni /readyz)" = ok ] || fail "not ready"
same package_list '.[]' 10068
stop nbs
stop uni

#!/bin/sh
# CKAN's Action API, asked as its clients ask: ckanapi, ckanr, curl, ckanext-harvest.  The language of searches, what
# is wrong, text that would break out, and a harvest of what changes meanwhile.
set -eu
. "${srcdir:?}/tests/cli/nodes.sh"
found nbs uni

cat >nbs.jsonl <<'X'
{"id":"rice-2024","listing":{"title":{"en":"Rice yield","sw":"Mavuno ya mpunga"},"description":{"en":"Tonnes per hectare by province."},"landingPage":"https://nbs.example.org/rice","identifier":["rice-yield-2024"],"keyword":{"en":["rice","R&D","farmer's choice"],"hi":["चावल"]},"theme":["http://publications.europa.eu/resource/authority/data-theme/AGRI"],"license":"https://creativecommons.org/licenses/by/4.0/","issued":"2025-03-01","modified":"2025-03-01","publisher":{"name":{"en":"National Bureau of Statistics"}},"contact":[{"name":"Data desk","email":"data@nbs.example.org"},{"name":"x","email":"no address"}],"spatial":[{"bbox":[33.9,-4.7,41.9,5.5]}],"distribution":[{"title":{"en":"Table"},"downloadURL":"https://nbs.example.org/rice.csv","mediaType":"text/csv","byteSize":20480},{"downloadURL":"https://nbs.example.org/rice.csv"},{"accessURL":"https://nbs.example.org/api","format":"XLS"},{"accessURL":"arn:aws:sns:us-east-1:1:rice","license":"CC0"}]}}
{"id":"1","listing":{"title":{"en":"Wheat harvest"},"creator":[{"name":{"en":"Amina Otieno"}}],"contact":[{"name":"王 Ｓｍｉｔｈ ٤٢ İpek"}],"keyword":{"en":["wheat","two words"]},"theme":["Health"]}}
{"id":"a/b?稻","listing":{"title":{"und":"稻米"}}}
X
# Whatever a listing says is text: markup, quotes, backslashes, marks that turn the line, the end of CDATA.
python3 - >>nbs.jsonl <<'X'
import json
bad = "</script>]]>\"'\\ {{x}} \u202eabc\u2069 \ufffe\n\t${y} %00"
text = {"en": bad}
line = "</b>]]>\"'\\ {{x}} \u202eabc\u2069 ${y} %00"
url = "https://example.org/?q=%22%3E%3Cb%3E"
print(json.dumps({"id": "bad\"id<>&'\\", "listing": {
    "title": {"en": line}, "description": text, "keyword": {"en": [line, "ok"]}, "theme": [line], "license": line, "identifier": [line],
    "publisher": {"name": {"en": line}, "email": line}, "contact": [{"name": line, "email": line}], "version": line, "frequency": line,
    "spatial": [{"name": {"en": line}}], "temporal": [{"text": line}], "landingPage": url,
    "distribution": [{"title": {"en": line}, "description": text, "format": line, "mediaType": line, "id": line, "downloadURL": url}]}}))
X
echo '{"id":"1","listing":{"title":{"en":"Rice prices"}}}' >uni.jsonl

start nbs
start uni --peers="nbs@$(address gossip nbs)"
for one in nbs uni; do
	fedcat publish $one.jsonl --format native --dir "$(dir $one)" >/dev/null || fail "no listings of $one"
done
within 60 are_equal 5 nbs uni
url=http://$(address http uni)
ask_as() { python3 "$srcdir/tests/cli/ckan.py" "$@" || fail "$1"; }
ask_as check "$url"
ask_as refuse "$url"

# Both nodes say the same, but for where they are and when it came.
for one in nbs uni; do
	get $one '/api/3/action/package_search?sort=name+asc' |
		jq '[.result.results[] | {id, name, title, tags, resources: [.resources[] | {id, url}]}]' >"$one.json"
done
cmp nbs.json uni.json || fail "two nodes give other names"

# finds QUERY NAME...: in their order.
finds() {
	query=$1
	shift
	found=$(get uni "/api/3/action/package_search?fl=name&$query" | jq -r '[.result.count, .result.results[].name] | join(" ")')
	[ "$found" = "$# $*" ] || [ "$found" = "$*" ] || fail "$query: found $found, not $*"
}
rice=nbs_rice-2024 wheat=nbs_1 prices=uni_1
finds 'q=wheat' $wheat
finds 'q=wheat&fl=id,name' $wheat
finds 'fq=res_url:*+organization:nbs+title:rice' $rice
curl -sS -d '{"q": 2099, "rows": 0}' "$url/api/3/action/package_search" | jq -e '.result.count == 0' >out ||
	fail "a number is no word: $(cat out)"
finds 'q=rice+-prices' $rice
finds 'q=rice+yield+tonnes' $rice
finds 'q=organization:uni' $prices
finds 'q=organization:nbs+AND+tags:rice' $rice
finds 'q=organization:uni+OR+tags:wheat&sort=name+asc' $wheat $prices
finds 'fq=organization:nbs+-groups:agri+-title:script+title:*&q=harvest' $wheat
finds 'fq=(groups:agri+OR+groups:heal)&sort=name+desc' $rice $wheat
finds 'fq=tags:(wheat+OR+maize)' $wheat
finds 'fq=tags:%22two+words%22' $wheat
finds 'fq=tags:(rice+OR+maize)+res_format:(CSV)' $rice
finds 'fq=res_format:xls' $rice
finds 'fq=license_id:cc-by' $rice
finds 'fq=license_id:notspecified&q=rice' $prices
finds 'q=title:%22Rice+yield%22' $rice
finds 'q=text:(wheat+OR+tonnes)&sort=name+asc' $wheat $rice
finds 'q=wheat+OR+tonnes&sort=name+asc' $wheat $rice
finds 'q=notes:hect*' $rice
finds "fq=name:$rice" $rice
finds 'fq=res_url:%22https://nbs.example.org/rice.csv%22' $rice
finds 'fq=extras_identifier:rice-yield-2024' $rice
finds 'fq=extras_theme:data-theme/HEAL' $wheat
finds 'fq=issued:%5B2025-01-01T00:00:00Z+TO+*%5D+publisher_name:%22National+Bureau+of+Statistics%22' $rice
finds 'fq=publisher_name:National' 0
finds 'fq=res_url:http*+organization:nbs+title:rice' $rice
finds 'fq=res_url:*example.org*csv' $rice
finds 'fq=tags:whe*' $wheat
finds 'fq=title:*wheat*' $wheat
finds 'fq=name:uni_*' $prices
finds 'q=rice&fq=metadata_modified:%5B2020-12-19T23:00:01.123456Z+TO+*%5D&sort=name+asc' $rice $prices
finds 'q=metadata_modified:%5B2020-12-19T23:00:01Z%2520TO%2520*%5D+AND+organization:uni' $prices
finds 'fq=metadata_modified:%5BNOW-1DAY+TO+NOW%2B1DAY%5D+organization:uni' $prices
finds 'fq=metadata_modified:%5B*+TO+NOW-1DAY%5D' 0
finds 'fq=state:active&fq=organization:uni&fq_list=type:dataset' $prices
finds 'fq=state:deleted' 0
finds 'fq=num_tags:%7B2+TO+*%5D' $rice
finds 'fq=num_resources:4' $rice
finds "fq=num_resources:%5B*+TO+2%5D+name:$rice" 0
finds 'fq=res_name:table+maintainer:%22data+desk%22+maintainer_email:data@nbs.example.org' $rice
finds 'fq=res_name:tab' 0
finds 'fq=maintainer:SMITH+maintainer:42+maintainer:ipek+maintainer:smi*+maintainer:%E7%8E%8B' $wheat
finds 'fq=maintainer:%EF%BC%A4esk' $rice # with a full-width D
finds 'fq=maintainer:hectare' 0          # it is in another field
finds 'fq=author:otieno' $wheat
finds 'fq=res_name:tab*+author:bureau+license_title:CC*+res_type:file' $rice
finds 'fq=url:%22https://nbs.example.org/rice%22+title_string:%22Rice+yield%22+title_ngram:iel' $rice
finds 'fq=title_string:Rice' 0
finds 'fq=-notes:*&q=rice' $prices
finds 'fq=tags:%5Bw+TO+x%5D' $wheat
finds 'fq=groups:*&sort=name+asc' $wheat $rice
finds 'ext_bbox=30,-10,45,10' $rice
finds 'ext_bbox=390,-10,405,10' $rice
finds 'ext_bbox=-400,-90,400,90' $rice
finds 'ext_bbox=170,-10,-170,10' 0
finds 'ext_bbox=&ext_prev_extent=1,2,3,4&q=wheat' $wheat
finds 'rows=0&q=*:*' 5
finds 'start=1000' 5
id=$(get uni "/api/3/action/package_show?id=$rice" | jq -r .result.id)
finds "fq=id:%5B$id+TO+$id%5D" $rice
finds "fq=id:%7B$id+TO+$id%5D" 0

get uni '/api/3/action/package_search?rows=0&facet.field=%5B%22organization%22,%22groups%22%5D' |
	jq -e '.result | .facets == {organization: {nbs: 4, uni: 1}, groups: {agri: 1, heal: 1}} and
		.search_facets.organization.items == [{name: "uni", display_name: "Institute uni", count: 1},
			{name: "nbs", display_name: "Institute nbs", count: 4}]' >/dev/null || fail "no facets"
get uni "/api/3/action/package_search?fq=name:$rice&fl=tags,organization,groups,res_format,extras_issued,version" |
	jq -e '.result.results[0] | .res_format |= .[0] | . == {tags: ["rice", "R D", "farmer s choice"], organization: "nbs",
		groups: ["agri"], res_format: "CSV", issued: "2025-03-01"}' >/dev/null || fail "fl gives other values"
get uni '/api/3/action/package_search?qf=title&sort=views_recent+desc' | jq -e '.warnings | length == 2' >/dev/null ||
	fail "no warnings"
get uni '/api/3/action/package_list?ext_bbox=0,0,1,1' |
	jq -e '(.result | length) == 5 and (.warnings[0] | contains("ext_bbox"))' >/dev/null || fail "no warning in a list"
get uni '/api/3/action/package_search?rows=1' | jq -e 'has("warnings") | not' >/dev/null || fail "a needless warning"
get uni '/api/3/action/resource_search?query=size:20480' | jq -e '.result.count == 1' >/dev/null || fail "no size"
get uni '/api/3/action/organization_list?all_fields=true&sort=package_count+desc' |
	jq -e '.result | map([.name, .package_count]) == [["nbs", 4], ["uni", 1]]' >/dev/null || fail "no organizations"
get uni '/api/3/action/organization_show?id=uni&include_datasets=true' |
	jq -e '.result | .packages[0].title == "Rice prices" and .users == []' >/dev/null || fail "no organization"
get uni '/api/3/action/group_package_show?id=agri' | jq -e '.result[0].name == "nbs_rice-2024"' >/dev/null || fail "no group"
get uni '/api/3/action/package_autocomplete?q=ric' | jq -e '.result | map(.match_field) == ["title", "title"]' >/dev/null || fail "no titles"
get uni '/api/3/action/package_autocomplete?q=nbs_ri' | jq -e '.result | map(.match_displayed) == ["nbs_rice-2024"]' >/dev/null || fail "no dataset by its name"
get uni '/api/3/action/tag_list' | jq -e '.result | index("R D") and index("wheat")' >/dev/null || fail "tags are not as datasets have them"
get uni '/api/3/action/package_search?facet.field=tags&rows=0&fq=tags:%22r+d%22' | jq -e '.result.facets.tags["R D"] == 1' >/dev/null || fail "no tag in a facet"
get uni '/api/3/action/tag_list?query=whe' | jq -e '.result == ["wheat"]' >/dev/null || fail "no tags"
get uni '/api/3/action/resource_search?query=format:cs' | jq -e '.result.count == 1' >/dev/null || fail "no resources"
get uni '/api/3/action/organization_autocomplete?q=institute' | jq -e '.result | map(.name) == ["nbs", "uni"]' >/dev/null || fail "no names"
get uni '/api/3/action/group_autocomplete?q=health' | jq -e '.result | map(.name) == ["heal"]' >/dev/null || fail "no groups' names"
get uni '/api/3/action/format_autocomplete?q=CS' | jq -e '.result == ["csv"]' >/dev/null || fail "no formats"
get uni '/api/3/action/license_list' | jq -e '.result | map(.id) | index("cc-by") != null and index("odc-odbl") != null' >/dev/null || fail "no licences"
get uni '/api/3/action/status_show' | jq -e '.result.ckan_version | test("^2\\.")' >/dev/null || fail "no version"
[ "$(get uni '/api/3/action/site_read?callback=f.g' | tail -c 17)" = '"result":true});' ] || fail "no script"
get uni '/api/3/action/site_read?callback=alert(1)' | jq -e .result >/dev/null || fail "a script of somebody else's"
curl -sS -o /dev/null -w '%{http_code} %{redirect_url}\n' "$url/dataset/$rice" | grep -q "^303 $url/listing/nbs/rice-2024$" ||
	fail "no way to the page"

ask_as pages "$url"

# A harvest while listings are withdrawn that were seen, changed that were not, and come.
lines 1 60 | sed 's/"id": "rice/"id": "h/' >many.jsonl
fedcat publish many.jsonl --format native --dir "$(dir nbs)" >/dev/null
within 60 are_equal 65 nbs uni
python3 "$srcdir/tests/cli/ckan.py" harvest "$url" 100 | sort >before
cat >change.sh <<X
#!/bin/sh
page=\$1
one=\$(sed -n 's/^nbs_\\(h-.*\\)/\\1/p' harvested | tail -n 1)
[ -z "\$one" ] || fedcat withdraw "\$one" --dir "$(dir nbs)"
echo "{\"id\":\"new-\$page\",\"listing\":{\"title\":{\"en\":\"New\"}}}" >new.jsonl
fedcat publish new.jsonl --format native --dir "$(dir nbs)"
X
python3 -u "$srcdir/tests/cli/ckan.py" harvest "http://$(address http nbs)" 15 sh change.sh >harvested || fail "no harvest"
get nbs /api/3/action/package_list | jq -r '.result[]' | sort >after
sort -u harvested >all
comm -12 before after | comm -23 - all >missed
[ ! -s missed ] || fail "missed, though they were there throughout: $(cat missed)"
[ "$(comm -23 before after | wc -l)" -ge 3 ] || fail "nothing was withdrawn meanwhile"
[ "$(sort harvested | uniq -d | wc -l)" -eq 0 ] || fail "some came twice"

# More tags than the search index counts, and more on one dataset than it stores.
python3 - >tags.jsonl <<'X'
import json
for n in range(8):
    words = [f"word{300 * (n % 4) + k:04}" for k in range(300)]
    print(json.dumps({"id": f"tags-{n}", "listing": {"title": {"en": "Tags"}, "keyword": {"en": words}}}))
print(json.dumps({"id": "rare", "listing": {"title": {"en": "Rare"}, "keyword": {"en": ["Zébu (cattle)"]}}}))
X
fedcat publish tags.jsonl --format native --dir "$(dir nbs)" >/dev/null
python3 "$srcdir/tests/cli/ckan.py" tags "http://$(address http nbs)" || fail "tags"
fedcat hide nbs/rare --reason legal --dir "$(dir nbs)" >/dev/null
get nbs '/api/3/action/tag_search?q=cattle' | jq -e '.result.count == 0' >/dev/null || fail "a hidden tag is listed"
get nbs /api/3/action/package_list | jq -r '.result[]' >after

# Another federation takes it all, and finds nothing new when it asks again.
there=$(wc -l <after)
mv federation first
found other
for expected in "new $there" "unchanged $there"; do
	fedcat publish "http://$(awk '$1 == "http" {print $2}' first/nbs/addresses)/" --private-addresses yes --rate 60000 \
		--tries 1 --dir "$(dir other)" >taken 2>&1 || fail "not taken: $(cat taken)"
	tr -s ' ' <taken | grep -qx " $expected" || fail "not $expected: $(cat taken)"
done

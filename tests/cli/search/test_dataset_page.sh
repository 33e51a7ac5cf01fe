#!/bin/bash
# The dataset page: the order of its parts, checksums, columns, links to searches, buckets that refuse anonymous
# requests, the place, and the address in citations.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/cli/nodes.sh
. "$srcdir/tests/cli/nodes.sh"

fedcat federation create Pages --out federation --member "a=Institute A,country=KE" >/dev/null || fail "no federation"
digest=$(printf '9f2c%.0s' {1..16})
cat >wells.json <<JSON
{"name": "wells", "title": "Wells", "description": "Gaps:\n\n| Year | Gap |\n|---|---|\n| 2017 | strike |",
 "resources": [{"name": "levels", "path": "https://files.example/levels.csv", "hash": "sha256:$digest",
   "schema": {"fields": [{"name": "depth_m", "type": "number"}]}}]}
JSON
# bucket ID ACCESS DESCRIPTION BUCKET FILE-TITLE
bucket() {
	jq -n '$ARGS.positional as [$id, $access, $text, $bucket, $title] | {identifier: $id, title: $id, description: $text,
		accessLevel: $access, distribution: [{accessURL: "s3://\($bucket)/x", title: $title}]}' --args "$@"
}
{
	bucket open public "Quality-controlled data. No credentials are needed." ice "Without AWS credentials"
	bucket restricted "restricted public" "A table." ice Heights
	bucket login public "Access requires an Earthdata Login account." ice Heights
	bucket paid public "A table." ice "In a Requester Pays bucket"
	bucket paid-all public "The bucket is requester-pays." ice Heights
	bucket protected public "A table." ice-protected Heights
	bucket mixed public "Also has controlled-access data." ice Heights |
		jq '.distribution += [{accessURL: "s3://ice-controlled/x"}]'
	jq -n '{identifier: "snow", title: "Snow", description: "A table.", publisher: {name: "Finnish R&D Institute"},
		creator: [{name: "Aino \"Ai\" Virtanen"}]}'
	jq -n '{identifier: "dates", title: "Date harvest in Morocco", landingPage: "https://portal.example/1/23"},
		{identifier: "figs", title: "Figs", landingPage: "https://portal.example/12/3"},
		{identifier: ("oats", "rye"), title: "Grain", landingPage: "https://portal.example/all"}'
	jq -n '{identifier: "world", title: "Elections", keyword: [range(43) | "word\(.)"],
		spatial: (["Cabo Verde", "Zimbabwe"] + [range(60) | "Ward \(.)"])}'
	jq -n '{identifier: "ice:é/$1", title: "Ice", spatial: "Kenya", theme: ["envi", "البيئة"]}'
} | jq -s '{dataset: .}' >data.json
for file in wells.json data.json; do
	fedcat publish "$file" --dir "$(dir a)" --force-new-log --answer links=yes >/dev/null 2>&1 || fail "cannot publish $file"
done
start a --public-url=https://data.example

page() { get a "$1" | tr -d '\n' | sed 's/.*<main//'; }

[[ $(page /listing/a/wells) == *"<td>strike</td>"*levels.csv*depth_m*SHA-256*"$digest"* ]] ||
	fail "the description, file, columns and checksum are not shown in this order"

[[ $(page /listing/a/open) == *"--no-sign-request s3://ice/x"* ]] || fail "no command for an open bucket"
for id in restricted login paid paid-all protected; do
	html=$(page "/listing/a/$id")
	[[ $html == *">s3://ice"* && $html != *no-sign-request* && $html != *amazonaws* ]] ||
		fail "$id is offered for anonymous access"
done
html=$(page /listing/a/mixed)
[[ $html == *"--no-sign-request s3://ice/x"*">s3://ice-controlled/x"* ]] || fail "the two buckets are not told apart"

for start in 'member=a&amp;publisher=' 'q=creator'; do
	link=$(page /listing/a/snow | grep -o "href=\"/?${start}[^\"]*" | sed -n '1s/href="//p') || fail "no link $start"
	html=$(page "${link//amp;/}")
	[[ $html == *"<h1>1 "*'href="/listing/a/snow"'* ]] || fail "$link does not find the dataset"
done

[[ $(page /listing/a/snow) != *'?place='* ]] || fail "the member's country is shown as the place"
[[ $(page /listing/a/dates) == *'?place=MA"><bdi>Morocco'* ]] || fail "the place in the title is not shown"

html=$(page /listing/a/world)
[[ $html == *"Ward 59"*Zimbabwe* ]] || fail "the list of places is cut"
[[ $html == *"Cape Verde"* && $html != *"Cabo Verde"* ]] || fail "a country is not shown exactly once"
[[ $html == *">+3<"* ]] || fail "the omitted keywords are not counted"

for suffix in "" .bib .ris .csl.json; do
	for pair in "oats https://data.example/listing/a/oats" "dates https://portal.example/1/23"; do
		cited=$(get a "/listing/a/${pair% *}$suffix" | grep -E '<cite|^  url =|^UR|"URL"')
		[[ $cited == *"${pair#* }"* ]] || fail "${pair% *}$suffix does not cite ${pair#* }: $cited"
	done
done

for suffix in .bib .ris; do
	[[ $(get a "/listing/a/wells$suffix") == *"/wells?entry=1-"*"/wells/receipt?entry=1-"* ]] ||
		fail "the receipt in $suffix is not that of the cited entry"
done

path=/listing/a/ice%3A%C3%A9%2F%241
html=$(page "$path")
[[ $html == *"fedcat verify a-ice-é--1.tlog-proof "* ]] || fail "the command does not name the receipt"
[[ $html == *'place=KE"><bdi>Kenya'* && ${html#*</h1>} != *">Kenya<"*">Kenya<"* ]] || fail "the country is not shown once"
[[ $html == *'?industry=water"'* ]] || fail "the sector is not shown"
[ "$(page "$path?lang=ar" | grep -o '?theme=' | wc -l)" -eq 1 ] || fail "the theme is not shown once"

site=http://$(address http a)
for node in --dir="$(dir a)" --url="$site"; do
	XDG_STATE_HOME=$work/state fedcat get "$site$path?lang=fr#use" "$node" 2>err && fail "it has no files"
	grep -qF "a/ice:é/\$1 has no files" err || fail "the page's dataset was not found: $(cat err)"
done

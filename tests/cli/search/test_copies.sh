#!/bin/sh
# The same dataset at several members: which listings are copies, how the pages show them, and "Similar datasets".
# shellcheck source=tests/cli/nodes.sh
. "${srcdir:?}/tests/cli/nodes.sh"

found a b c
listing() { printf '{"id": "%s", "listing": {"title": {"en": "%s"}%s}}\n' "$1" "$2" "${3:+, $3}"; } # ID TITLE [FIELDS]
page() { printf '"landingPage": "%s"' "$1"; }
doi() { printf '"identifier": ["%s"]' "$1"; }
file() { printf '"distribution": [{"downloadURL": "%s"}]' "$1"; }
{
	listing seed 'Certified seed area' "$(doi 10.1234/seed)"
	listing seed-price 'Certified seed prices'
	listing road 'Road surface area by district and type'
	listing rain Rainfall "$(page https://x.example/rain)"
	listing wind 'Wind speed' "$(file https://x.example/2024/wind.csv)"
	listing one 'Portal one' "$(page https://portal.example/)"
	listing two 'Portal two' "$(page https://portal.example/)"
	listing digits Digits "$(page https://x.example/1/23)"
	listing tide 'Tide harbour' "$(doi 10.1234/tide)"
	listing wave 'Wave harbour' "$(doi 10.1234/wave)"
} >a.jsonl
{
	listing seed 'Certified seed area <b>' "$(doi https://doi.org/10.1234/SEED)"
	listing rain Lluvia "$(page http://www.x.example/rain/)"
	listing wind Viento "$(file https://x.example/2024/wind.csv)"
	listing one 'Portal three' "$(page https://portal.example/)"
	listing digits Numbers "$(page https://x.example/12/3)"
	listing claim Harbour '"identifier": ["10.1234/tide", "10.1234/wave"]'
} >b.jsonl
listing seed 'Area of certified seed' "$(page https://doi.org/10.1234/seed)" >c.jsonl
for name in a b c; do
	fedcat publish $name.jsonl --dir "$(dir $name)" --force-new-log >/dev/null 2>&1 || fail "publish $name"
done
for name in b c; do
	fedcat bundle export $name.bundle --dir "$(dir $name)" >/dev/null
	fedcat bundle import $name.bundle --dir "$(dir a)" >/dev/null
done
start a --peers=

is() { [ "$2" = "$3" ] || fail "$1: expected \"$3\", got \"$2\""; } # WHAT ACTUAL EXPECTED
links() { grep -o 'href="/listing/[a-z/-]*"' | sed 's|.*/listing/||; s|"||' | sort -u | xargs; }
# The first element of a page that starts with START, up to END.
part() { get a "$1" | tr -d '\n' | sed "s|$2|\n@|" | sed -n "s|^@||p" | sed "s|$3.*||"; } # PATH START END
copies() { is "copies of $1" "$(part "/listing/$1" '<ul class="copies meta">' '</ul>' | links)" "$2"; }
similar() { is "similar to $1" "$(part "/listing/$1" '<section class="like">' '</section>' | links)" "$2"; }
results() { # QUERY ENTRIES LINKS
	part "/?$1" '<ol class="card parts hits">' '</main>' >hits
	is "entries for $1" "$(grep -o '<li class="hit">' hits | wc -l)" "$2"
	is "links for $1" "$(links <hits)" "$3"
}

copies a/seed 'b/seed c/seed'
copies c/seed 'a/seed b/seed'
copies a/rain b/rain
copies b/wind a/wind
copies a/one ''
copies b/one ''
copies a/digits ''

results 'q=certified+area&partial=yes' 3 'a/road a/seed a/seed-price b/seed c/seed'
results 'q=certified+area&partial=yes&like=all' 5 'a/road a/seed a/seed-price b/seed c/seed'
results q=lluvia 1 'a/rain b/rain'
get a /listing/a/seed | grep -qF 'area &lt;b&gt;' || fail "the title of a copy is not escaped"

# The last page still leads to all copies.
results 'q=10.1234/seed&limit=2' 1 'a/seed b/seed c/seed'
results 'q=10.1234/seed&limit=2&offset=2' 1 'a/seed b/seed c/seed'

# A listing that claims two DOIs hides neither dataset, and does not merge them.
results q=harbour 2 'a/tide a/wave b/claim'

# The API does not group, and looks for copies only on request.
shape='[.total, (.hits | length), ([.hits[].copies // [] | length] | add)] | join(" ")'
is API "$(get a '/api/v1/search?q=10.1234/seed' | jq -r "$shape")" '3 3 0'
is API "$(get a '/api/v1/search?q=10.1234/seed&copies=yes' | jq -r "$shape")" '3 3 6'

similar a/seed a/seed-price
never 'Similar datasets' curl -fsS --max-time 30 "http://$(address http a)/listing/a/wind"

# The totals of the home page and the coverage table are cached, and follow each change below.
total() {
	for turn in first cached; do
		is "$turn total" "$(part / 'placeholder="Search ' ' ')" "$1"
		is "$turn coverage" "$(get a /api/v1/coverage | jq '[.countries[].datasets] | add')" "$1"
	done
}
total 17

# Replaced, withdrawn and hidden listings are neither copies nor duplicates within a member.
listing rain 'Daily rainfall' "$(page https://x.example/rain)" >update.jsonl
fedcat publish update.jsonl --dir "$(dir a)" >/dev/null 2>&1 || fail "update"
copies b/rain a/rain
get a /listing/b/rain | grep -qF 'Daily rainfall' || fail "a copy has its former title"
for id in wind two; do
	fedcat withdraw $id --dir "$(dir a)" >/dev/null || fail "withdraw $id"
done
copies b/wind ''
copies a/wind ''
copies b/one a/one
total 15
fedcat hide b/seed --reason legal --dir "$(dir a)" >/dev/null || fail "hide"
copies a/seed c/seed
results q=10.1234/seed 1 'a/seed c/seed'
total 14
fedcat unhide b/seed --dir "$(dir a)" >/dev/null || fail "unhide"
copies a/seed 'b/seed c/seed'

# What was read of a copy is cached for each language, unless its title is too long.
long=$(printf 'Snow%0500d' 0)
printf '{"id": "rain", "listing": {"title": {"en": "%s", "fr": "Neige"}, %s}}\n' "$long" \
	"$(page https://x.example/rain)" >update.jsonl
fedcat publish update.jsonl --dir "$(dir a)" >/dev/null 2>&1 || fail "second update"
title() { get a "/api/v1/search?q=lluvia&copies=yes&lang=$1" | jq -r '.hits[0].copies[0] | .title + " " + .title_lang'; }
for turn in first cached; do
	is "$turn French title" "$(title fr)" 'Neige fr'
	is "$turn English title" "$(title en)" "$long en"
done
fedcat withdraw rain --erase --yes --dir "$(dir a)" >/dev/null 2>&1 || fail "erase"
is "erased copy" "$(title fr)" ' '

# One shared word makes datasets similar only if it names a subject, or is a keyword or a whole title.
{
	listing grid 'Half-hourly grid demand'
	listing satellite 'Half-hourly satellite images'
	listing substations 'Substation locations'
	listing offices 'Office locations'
	listing malaria-cases 'Malaria cases'
	listing malaria-nets 'Malaria nets'
	listing wards 'Wards Eastbury' '"keyword": {"en": ["Wards"]}'
	listing ward-map 'Wards Westbury'
	listing permit Permits
	listing permit-fees 'Permit fees'
	listing permittivity 'Permittivity tables'
} >similar.jsonl
fedcat publish similar.jsonl --dir "$(dir a)" >/dev/null 2>&1 || fail "publish similar.jsonl"
similar a/grid ''
similar a/substations ''
similar a/malaria-cases a/malaria-nets
similar a/wards a/ward-map
similar a/permit a/permit-fees
stop a

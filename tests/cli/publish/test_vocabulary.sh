#!/bin/sh
# The built-in vocabulary: each language finds the others, dictionaries rank lower, and errors stop the build.
set -eu
. "${srcdir:?}/tests/cli/lib.sh"
found
export FEDCAT_DIR="$work/hd/nbs"
cat >data.csv <<-'END'
	id,title,language
	en-air,Air quality,en
	de-air,Luftqualität,de
	tw-air,空氣品質監測,zh
	tw-jobs,歷年失業率,zh
	en-hospitals,Hospitals,en
	en-schools,Schools,en
	en-liver,Liver,en
	en-ducks,Mallards,en
END
expect 0 fedcat publish data.csv --rejects 0

# finds IDS ARGUMENTS...: these are the hits, in any order.
finds() {
	ids=$1
	shift
	expect 0 fedcat search "$@" --json
	[ "$(jq -r '[.hits[].id] | sort | join(" ")' out)" = "$ids" ] || fail "$* does not find $ids: $(cat out)"
}
for query in 'air quality' Luftqualität "qualité de l'air" 'calidad del aire' 空气质量 'جودة الهواء' 'качество воздуха' \
	'qualidade do ar' 'वायु गुणवत्ता' 'ubora wa hewa' 대기질 '대기 질' 'kualitas udara'; do
	finds "de-air en-air tw-air" "$query" --lang en
done
for query in 病院 病院のデータ 醫院 병원에서 والمستشفيات بمستشفى больницах hôpital Krankenhausparkett; do
	finds en-hospitals "$query" --lang de
done
finds tw-jobs unemployment rate --lang en
finds "" leben --lang de # which has the stem of Leber
finds en-air air quality --no-translate

printf 'Schule\tmallard\n' >wrong-deu-eng.tsv
expect 0 fedcat dictionary add wrong-deu-eng.tsv
finds "en-ducks en-schools" Schule --lang de
jq -e '.hits[0].id == "en-schools"' out >/dev/null || fail "the dictionary ranks first: $(cat out)"
echo damaged >"$FEDCAT_DIR/words"
finds en-schools Schule --lang de
rm "$FEDCAT_DIR/words"

{ echo id,title,language; seq 1100 | sed 's/.*/w&,Wasser &,de/'; } >water.csv
expect 0 fedcat publish water.csv --rejects 0
fedcatd --listen 127.0.0.1:0 --http 127.0.0.1:0 --peers= 2>log &
pid=$!
trap 'kill "$pid"; wait; rm -rf "$work"' EXIT
until grep -qs '^http ' "$FEDCAT_DIR/addresses"; do
	kill -0 "$pid" || fail "the node did not start: $(cat log)"
	sleep 0.1
done
page() {
	curl -fsSG -o out "http://$(sed -n 's/^http //p' "$FEDCAT_DIR/addresses")/" --data-urlencode "q=$1"
}
for query in โรงพยาบาล sairaalat; do
	page $query
	says out "main languages of this catalogue: <bdi>German</bdi> · <bdi>English"
done
page earthquake
! grep "main languages" out || fail "a known word is reported as untranslated"

# Only the page has no second list.
page water
! grep translate=only out || fail "the page links to a second list"
expect 0 fedcat search water --copies --json
jq -e '.others.hits | length == 5' out >/dev/null || fail "no second list: $(cat out)"

# Its one list has both languages.
{ echo id,title,language; seq 30 | sed 's/.*/e&,Earthquake &,en\nd&,Erdbeben &,de/'; } >earthquakes.csv
expect 0 fedcat publish earthquakes.csv --rejects 0
page earthquake
says out '60 results</h1>'

for line in 'a' 'a|b|c' 'a;;b|c' 'a b c d e f g h i|j' "$(printf 'a|b\377')" "a|$(printf '%0100d' 0)" '@languages en|fr'; do
	printf '@languages en|de\nwater|Wasser\n%s\n' "$line" >terms.txt
	expect 1 "${top_builddir:?}/tools/mkterms" terms.txt
	says err "terms.txt:3: "
done

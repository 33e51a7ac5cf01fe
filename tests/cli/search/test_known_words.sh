#!/bin/sh
# Words that the dictionaries know are not corrected, typing errors are, and explanations are valid text.
set -eu
. "${srcdir:?}/tests/cli/lib.sh"
found
# Search without the built-in vocabulary, which has most of these words.
fedcat() {
	case $1 in
	search) "${top_builddir:?}/tests/cli/fedcat_without_terms" "$@" ;;
	*) command fedcat "$@" ;;
	esac
}
export FEDCAT_DIR="$work/hd/nbs"
cat >data.json <<-'END'
	{"@type": "dcat:Catalog", "dataset": [
	{"identifier": "cars", "title": "Garage spaces", "language": ["en"]},
	{"identifier": "roads", "title": "Traffic accidents", "language": ["en"]},
	{"identifier": "bins", "title": "Household waste", "language": ["en"]},
	{"identifier": "urn:x:care-1", "title": {"de": "Kitas"}, "language": ["de"]}
	]}
END
expect 0 fedcat publish data.json --rejects 0

# corrects TO ARGUMENTS...: the search reports that correction; null for none.
corrects() {
	to=$1
	shift
	expect 0 fedcat search "$@" --json
	[ "$(jq -r .did_you_mean out)" = "$to" ] || fail "$* is not corrected to $to: $(cat out)"
}
corrects garage garbage --lang en
printf '%s\t%s\n' garbage Abfall waste Abfall accident Unfall >terms-eng-deu.tsv
printf '%s\t%s\n' traffic trafic >terms-eng-fra.tsv
expect 0 fedcat dictionary add terms-eng-deu.tsv terms-eng-fra.tsv
corrects null garbage --lang en
[ "$(jq -c '[.hits[] | [.id, .translated]]' out)" = '[["bins",true]]' ] || fail "no synonym of a rare word: $(cat out)"
corrects null garbage
corrects null garbage --lang en --no-translate
corrects garage garagge --lang en
corrects null garbage spcaes --lang en # no listing has both words
corrects "garbage household" garbage houshold --lang en
corrects "traffic accidents" trafic accidents --lang en
corrects null trafic --lang fr

expect 0 fedcat search Kitas --lang de --explain --json
jq -r '.hits[0].explanation' out >explanation
says explanation 'whole title "Kitas"'
expect 0 fedcat search urn:x:care-1 --explain --json
jq -e '.hits[0].explanation | test("^[ -~]+$")' out >/dev/null || fail "binary in the explanation: $(cat out)"

# A word that the built-in vocabulary translates is no typing error: "population" is one letter from "housing".
cat >data.json <<-'END'
	{"@type": "dcat:Catalog", "dataset": [
	{"identifier": "housing", "title": {"ar": "السكن"}}, {"identifier": "people", "title": {"en": "Population"}}
	]}
END
expect 0 fedcat publish data.json --rejects 0
expect 0 env fedcat search السكان --lang ar --json
jq -e '.total > 0 and .did_you_mean == null' out >/dev/null || fail "a translated word is corrected: $(cat out)"
expect 0 env fedcat search people populatio --lang en --json
jq -e '.did_you_mean | test("population")' out >/dev/null || fail "a typing error is not corrected: $(cat out)"

# A word that only asks is no typing error either.
echo '{"@type": "dcat:Catalog", "dataset": [{"identifier": "tales", "title": {"es": "Cuentos de escuelas"}}]}' >data.json
expect 0 fedcat publish data.json --rejects 0
corrects null cuántos escuelas --lang es
corrects "cuentos escuelas" cuentod escuelas --lang es

# A correction keeps its accents, and finds the translations of the right word.
cat >data.json <<-'END'
	{"@type": "dcat:Catalog", "dataset": [
	{"identifier": "es", "title": {"es": "Población rural"}}, {"identifier": "de", "title": {"de": "Bevölkerung"}}
	]}
END
expect 0 fedcat publish data.json --rejects 0
expect 0 env fedcat search poblacon --lang es --json
jq -e '.did_you_mean == "población" and ([.hits[].id] | contains(["es", "de"]))' out >/dev/null || fail "poblacon: $(cat out)"

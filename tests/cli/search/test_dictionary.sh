#!/bin/sh
# Asked in one language, found in others: dictionaries in each format, the main list and the second list.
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
	{"identifier": "de-beds", "title": {"de": "Betten in Krankenhäusern"}, "language": ["de"]},
	{"identifier": "de-water", "title": {"de": "Trinkwasser: Messwerte"}, "language": ["de"]},
	{"identifier": "de-sea", "title": {"de": "Wasser der Meere"}, "language": ["de"]},
	{"identifier": "de-rubbish", "title": {"de": "Müllabfuhr"}, "language": ["de"]},
	{"identifier": "de-primary", "title": {"de": "Grundschulen"}, "language": ["de"]},
	{"identifier": "zh-beds", "title": {"zh": "市立醫院病床"}, "language": ["zh"]},
	{"identifier": "cn-list", "title": {"zh": "医院名单"}, "language": ["zh"]},
	{"identifier": "fr-beds", "title": {"fr": "Lits des hôpitaux"}, "language": ["fr"]},
	{"identifier": "en-beds", "title": {"en": "Hospital beds by county"}, "language": ["en"]},
	{"identifier": "en-hospitals", "title": {"en": "Hospitals"}, "language": ["en"]},
	{"identifier": "en-water", "title": {"en": "Drinking water quality"}, "language": ["en"]},
	{"identifier": "en-rain", "title": {"en": "Rain in Kenya"}, "language": ["en"]}
	]}
END
expect 0 fedcat publish data.json --rejects 0

# One dictionary in dictd's form, one of CC-CEDICT's lines, one of rows.
python3 - <<-'END'
	import gzip
	digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"
	def number(n):
	    return (number(n // 64) if n > 63 else "") + digits[n % 64]
	words = {"hospital": "Krankenhaus <neut>, Klinik <fem>", "bed": "Bett <neut>", "water": "Wasser <neut>",
	         "drinking water": "Trinkwasser <neut>", "drinking": "trinkend <adj>", "quality": "Qualität <fem>",
	         "rain": "Regen <masc>", "sea": "Meer <neut>", "school": "Schule <fem>", "road": "Straße <fem>",
	         "river": "Fluss <masc>", "forest": "Wald <masc>", "house": "Haus <neut>", "birth": "Geburt <fem>"}
	text, index = b"", []
	about = "Ours\n\nAvailability:\n\n    Available under the GNU General Public License ver. 2.0 and any later version.\n"
	for word, entry in [("00databaseinfo", about)] + [(w, f"{w} /x/ <n>\n{t}\n") for w, t in words.items()]:
	    index.append((word, len(text), len(entry.encode())))
	    text += entry.encode()
	open("our-eng-deu.index", "w").write("".join(f"{w}\t{number(a)}\t{number(n)}\n" for w, a, n in sorted(index)))
	open("our-eng-deu.dict.dz", "wb").write(gzip.compress(text))
END
cat >cedict.u8 <<-'END'
	# CC-CEDICT
	#! license=https://creativecommons.org/licenses/by-sa/4.0/
	醫院 医院 [yi1 yuan4] /hospital/CL:所[suo3]/
	病床 病床 [bing4 chuang2] /hospital bed; sickbed/
	水庫 水库 [shui3 ku4] /reservoir/
	學校 学校 [xue2 xiao4] /school/
END
printf '%s\t%s\n' hôpital hospital lit bed pluie rain école school route road rivière river forêt forest maison house \
	naissance birth eau water mer sea qualité quality >our-fra-eng.tsv

# Translations enter the main list, unless they are turned off.
first() {
	fedcat search "$@" --json --lang en | jq 'del(.others, .searched, .untranslated)'
}
first hospital beds >without
expect 0 fedcat dictionary
says out "No dictionaries are installed"
expect 0 fedcat dictionary add our-eng-deu.index cedict.u8 our-fra-eng.tsv
says out "GPL-2.0-or-later"
says out "CC-BY-SA-4.0"
first hospital beds --no-translate >with
cmp without with || fail "--no-translate gives another list than no dictionaries"
first hospital beds >with
jq -e '.hits[0].id == "en-beds" and ([.hits[].id] | index("de-beds"))' with >out || fail "no translations: $(cat with)"

# others WANTED QUERY...: these are in the second list, in any order.
others() {
	listed=$1
	shift
	expect 0 fedcat search "$@" --json
	got=$(jq -r '[.others.hits[]?.id] | sort | join(" ")' out)
	[ "$got" = "$listed" ] || fail "$*: \"$got\" instead of \"$listed\""
}
others "de-beds fr-beds zh-beds" hospital beds --lang en
others "de-water" drinking water --lang en
others "cn-list de-beds fr-beds zh-beds" hospital --lang en
others "cn-list en-beds en-hospitals fr-beds zh-beds" Krankenhaus --lang de
expect 0 fedcat search Krankenhaus --lang de --others 2 --json
[ "$(jq -c '[.others.total, (.others.hits | length)]' out)" = "[5,2]" ] || fail "--others 2: $(cat out)"
others "en-rain" pluie --lang fr
others "en-rain" pluie # no other language has that word
others "en-rain" Regenwald --lang de # which no dictionary has: its parts
others "de-beds en-beds en-hospitals fr-beds" 醫院 --lang en
others "" hospital beds --lang en --no-translate
others "" '"hospital beds"' --lang en
others "" hosp* --lang en
expect 0 fedcat search hospital beds --lang en
says out "Betten in Krankenhäusern"
says out "Krankenhaus"

# One language alone: its translations are the answer.
expect 0 fedcat search hospital --language de --lang en --json
[ "$(jq -r '.hits[].id' out)" = de-beds ] || fail "hospital in German: $(cat out)"
expect 0 fedcat search hospital --language de --lang en --others 0 --json
[ "$(jq -r '.hits[].id' out)" = de-beds ] || fail "--others 0 changes the first list: $(cat out)"

# Names and pairs: what is added again is replaced, what is removed is gone.
rows=$(fedcat dictionary --json | jq '[.dictionaries[] | select(.name == "our-fra-eng")][0].rows')
cp our-fra-eng.tsv words.tsv
expect 2 fedcat dictionary add words.tsv
says err "--from and --to"
expect 0 fedcat dictionary add our-fra-eng.tsv --from French --to eng
[ "$(fedcat dictionary --json | jq '[.dictionaries[] | select(.name == "our-fra-eng")][0].rows')" = "$rows" ] ||
	fail "the same dictionary has other rows"
expect 3 fedcat dictionary remove nobody
expect 0 fedcat dictionary remove our-fra-eng
others "" pluie --lang fr

# What is damaged is refused with a sentence, and changes nothing.
cp hd/nbs/words good
head -c 60 our-eng-deu.dict.dz >cut-eng-deu.dict.dz
cp our-eng-deu.index cut-eng-deu.index
expect 8 fedcat dictionary add cut-eng-deu.index
gzip -dc our-eng-deu.dict.dz | head -c 200 >short-eng-deu.dict
cp our-eng-deu.index short-eng-deu.index
expect 8 fedcat dictionary add short-eng-deu.index
says err "beyond the end"
# The text is intact, but its checksum is wrong.
{ head -c -8 our-eng-deu.dict.dz; printf 'CRC!'; tail -c 4 our-eng-deu.dict.dz; } >crc-eng-deu.dict.dz
cp our-eng-deu.index crc-eng-deu.index
expect 8 fedcat dictionary add crc-eng-deu.index
says err "damaged"
echo "no index" >bad-eng-deu.index
cp our-eng-deu.dict.dz bad-eng-deu.dict.dz
expect 8 fedcat dictionary add bad-eng-deu.index
cmp good hd/nbs/words || fail "a dictionary that was refused has changed the table"
# The other files are still added, and the earlier version of an unusable one stays.
echo "no tab" >our-eng-deu.tsv
expect 8 fedcat dictionary add crc-eng-deu.index our-fra-eng.tsv our-eng-deu.tsv
says err crc-eng-deu
says err our-eng-deu.tsv
others "en-rain" pluie --lang fr
others "de-water" drinking water --lang en
never crc-eng-deu fedcat dictionary
# JMdict's layout: labels before the word, and grammar before the translation.
printf '%-63s\n' "$(printf ' [news1]  (rare) 降雨 /x/\n(noun (common))\nrain')" >our-jpn-eng.dict
printf '降雨\tA\tBA\n' >our-jpn-eng.index
expect 0 fedcat dictionary add our-jpn-eng.index
others "en-rain" 降雨 --lang ja
head -c 900 good >hd/nbs/words
expect 8 fedcat dictionary
says err "delete the file"
first hospital beds >broken
cmp without broken || fail "the first list is another with a broken table"
expect 0 fedcat search hospital beds --lang en
says out "damaged"

# The longest question costs no more than its limits.
cp good hd/nbs/words
words=$(yes hospital bed water school river rain | head -32 | tr '\n' ' ' | cut -d' ' -f1-32)
expect 0 fedcat search "$words" --lang en --json
[ "$(jq '[.others.searched[]?.translations[]] | length' out)" -le 64 ] || fail "too many translations"

# What listings call the same thing in two languages is a translation, too.
cat >names.json <<-'END'
	{"@type": "dcat:Catalog", "dataset": [
	{"identifier": "both-pumps", "title": {"en": "Heat pumps", "de": "Wärmepumpen"}},
	{"identifier": "de-pumps", "title": {"de": "Wärmepumpen in Kiel"}, "language": ["de"]}
	]}
END
expect 0 fedcat publish names.json --rejects 0
others "" heat pumps --lang en
expect 0 fedcat dictionary add our-fra-eng.tsv
says out "listings"
others "de-pumps" heat pumps --lang en

# One language alone: what no dictionary has is called as in English, and a long text that has all translations by the
# way comes after what is about one of them.
printf 'raz\ttsunami\n' >sea-fra-eng.tsv
expect 0 fedcat dictionary add sea-fra-eng.tsv
long=$(yes "Haushalt, Personal, Verwaltung, Verkehr, Kultur und Sport der Stadt." | head -30 | tr '\n' ' ')
cat >alone.json <<-END
	{"@type": "dcat:Catalog", "dataset": [
	{"identifier": "de-wave", "title": {"de": "Tsunami und Sturmflut"}, "language": ["de"]},
	{"identifier": "de-clinics", "title": {"de": "Krankenhaus und Klinik"}, "language": ["de"]},
	{"identifier": "de-report", "title": {"de": "Jahresbericht"}, "language": ["de"],
	"description": {"de": "$long Ein Bett in der Klinik. $long"}}
	]}
END
expect 0 fedcat publish alone.json --rejects 0
expect 0 fedcat search raz --language de --lang fr --json
[ "$(jq -r '.hits[].id' out)" = de-wave ] || fail "tsunami in German: $(cat out)"
expect 0 fedcat search hospital beds --language de --lang en --json
[ "$(jq -r '[.hits[].id] | join(" ")' out)" = "de-beds de-clinics de-report" ] || fail "the order is $(jq -c '[.hits[].id]' out)"

# A listing that has a word in two languages is no better for it, and what dictionaries give without English in between
# is likelier than what its English also means.
printf 'piscine\tSchwimmbad\n' >ours-fra-deu.tsv
printf 'piscine\tpool\n' >pool-fra-eng.tsv
printf 'pool\tEinsatz\n' >pool-eng-deu.tsv
cat >pools.json <<-'END'
	{"@type": "dcat:Catalog", "dataset": [
	{"identifier": "de-pool", "title": {"de": "Schwimmbad"}, "language": ["de"]},
	{"identifier": "de-mission", "title": {"de": "Einsatz"}, "language": ["de"]},
	{"identifier": "both-pool", "title": {"de": "Schwimmbad und Sport", "en": "Sport and pool"}}
	]}
END
expect 0 fedcat dictionary add ours-fra-deu.tsv pool-fra-eng.tsv pool-eng-deu.tsv
expect 0 fedcat publish pools.json --rejects 0
expect 0 fedcat search piscine --lang fr --json
[ "$(jq -r '[.others.hits[].id][0]' out)" = de-pool ] || fail "the order of pools is $(jq -c '[.others.hits[].id]' out)"

# Of a phrase others for the same are tried, but not its words: a pool may be for missions.
printf 'swimming pool\tSchwimmbad\npool\tSchwimmbad\n' >swim-eng-deu.tsv
expect 0 fedcat dictionary add swim-eng-deu.tsv
others "de-pool" swimming pool --lang en

# What is a small word in another language alone is translated: "bei" is a price in Swahili.
cat >small.json <<-'END'
	{"@type": "dcat:Catalog", "dataset": [
	{"identifier": "de-small", "title": {"de": "Messwerte bei Nacht und bei Wind"}, "language": ["de"]},
	{"identifier": "en-price", "title": {"en": "Price of maize"}, "language": ["en"]},
	{"identifier": "tw-metro", "title": {"zh": "捷運路線"}, "language": ["zh"]}
	]}
END
expect 0 fedcat publish small.json --rejects 0
printf 'bei\tprice\n' >price-swh-eng.tsv
cat >>cedict.u8 <<-'END'
	捷運 捷运 [jie2 yun4] /subway/
	地鐵 地铁 [di4 tie3] /underground railway; subway/
END
expect 0 fedcat dictionary add price-swh-eng.tsv cedict.u8
others "en-price" bei --lang sw
expect 0 fedcat search bei --language en --lang sw --json
[ "$(jq -r '.hits[].id' out)" = en-price ] || fail "bei in English: $(cat out)"

# Chinese has words by region: listings may have another than was asked for.
others "tw-metro" 地铁 --lang zh
others "" 捷运 --lang zh

# A phrase is put together of English words, be they not the first that a dictionary gives.
printf '%s\t%s\t%s\n' ramassage pickup 1 ramassage gathering 0.9 ramassage collection 0.8 \
	ordures rubbish 1 ordures refuse 0.9 >rubbish-fra-eng.tsv
printf 'refuse collection\tMüllabfuhr\n' >rubbish-eng-deu.tsv
expect 0 fedcat dictionary add rubbish-fra-eng.tsv rubbish-eng-deu.tsv
others "de-rubbish" ramassage des ordures --lang fr

# A word that was mistyped is translated as what was meant.
expect 0 fedcat search hospitl --lang en --json
[ "$(jq -c '[.did_you_mean, .others.did_you_mean]' out)" = '["hospital","hospital"]' ] || fail "hospitl: $(cat out)"
jq -r '.others.hits[].id' out | grep -q '^de-beds$' || fail "hospitl is not translated: $(cat out)"
[ "$(jq -c '[.hits[] | select(.id == "de-beds") | .partial_match]' out)" = '[true]' ] ||
	fail "two guesses make a full match: $(cat out)"
expect 0 fedcat search drinkng water --lang en --json
[ "$(jq -r '[.others.did_you_mean, .others.hits[0].id] | join(" ")' out)" = "drinking water de-water" ] ||
	fail "drinkng water: $(cat out)"

# A translation is also in compounds, whatever joins their parts; and a compound that a language has not is told by its
# words, of which those count that listings have.
cat >dogs.json <<-'END'
	{"@type": "dcat:Catalog", "dataset": [
	{"identifier": "de-dogs", "title": {"de": "Hundesteuer"}, "language": ["de"]},
	{"identifier": "de-dog", "title": {"de": "Steuer für einen Hund"}, "language": ["de"]},
	{"identifier": "fr-air", "title": {"fr": "Qualité de l'air"}, "language": ["fr"]},
	{"identifier": "fr-things", "title": {"fr": "Air"}, "language": ["fr"]}
	]}
END
expect 0 fedcat publish dogs.json --rejects 0
printf '%s\t%s\n' dog Hund "air quality" Luftqualität >air-eng-deu.tsv
printf '%s\t%s\n' air air quality propriété quality qualité >air-eng-fra.tsv
expect 0 fedcat dictionary add air-eng-deu.tsv air-eng-fra.tsv
others "de-dog de-dogs" dogs --lang en
expect 0 fedcat search Luftqualität --language fr --lang de --json
[ "$(jq -r '.hits[0].id' out)" = fr-air ] || fail "Luftqualität in French: $(cat out)"

# Chinese words have characters in common where others have stems: who wants Chinese alone finds what has them.
cat >fish.json <<-'END'
	{"@type": "dcat:Catalog", "dataset": [
	{"identifier": "tw-fish", "title": {"zh": "漁業統計"}, "language": ["zh"]},
	{"identifier": "tw-roads", "title": {"zh": "道路統計"}, "language": ["zh"]}
	]}
END
expect 0 fedcat publish fish.json --rejects 0
cat >>cedict.u8 <<-'END'
	漁撈 渔捞 [yu2 lao1] /fishing/
END
expect 0 fedcat dictionary add cedict.u8
expect 0 fedcat search fishing --language zh --lang en --json
[ "$(jq -r '[.hits[].id] | join(" ")' out)" = tw-fish ] || fail "fishing in Chinese: $(cat out)"

# Beside its translation, a word may be called as in English; nobody calls that a translation.
cat >choice.json <<-'END'
	{"@type": "dcat:Catalog", "dataset": [
	{"identifier": "fr-votes", "title": {"fr": "Résultats des élections"}, "language": ["fr"]},
	{"identifier": "fr-choice", "title": {"fr": "Le choix des langues"}, "language": ["fr"]}
	]}
END
expect 0 fedcat publish choice.json --rejects 0
printf 'election\tchoix\n' >choice-eng-fra.tsv
printf 'election\tWahl\n' >choice-eng-deu.tsv
expect 0 fedcat dictionary add choice-eng-fra.tsv choice-eng-deu.tsv
expect 0 fedcat search Wahl --language fr --lang de --json
[ "$(jq -c '[([.hits[].id] | sort), .searched[].translations]' out)" = '[["fr-choice","fr-votes"],["choix"]]' ] ||
	fail "Wahl in French: $(cat out)"

# What has no English is looked up by way of another language.
printf 'escola primária\técole primaire\n' >primary-por-fra.tsv
printf 'école primaire\tGrundschule\n' >primary-fra-deu.tsv
expect 0 fedcat dictionary add primary-por-fra.tsv primary-fra-deu.tsv
others "de-primary" escola primária --lang pt

# So is what a dictionary of English lacks.
cat >life.json <<-'END'
	{"@type": "dcat:Catalog", "dataset": [
	{"identifier": "fr-life", "title": {"fr": "Suivi de la biodiversité"}, "language": ["fr"]},
	{"identifier": "fr-library", "title": {"fr": "Bibliothèques"}, "language": ["fr"]},
	{"identifier": "fr-desk", "title": {"fr": "Le pupitre des élèves"}, "language": ["fr"]}
	]}
END
expect 0 fedcat publish life.json --rejects 0
printf 'biodiversity\tBiodiversität\n' >life-eng-deu.tsv
printf 'Biodiversität\tbiodiversité\n' >life-deu-fra.tsv
expect 0 fedcat dictionary add life-eng-deu.tsv life-deu-fra.tsv
others "fr-life" biodiversity --lang en

# Some dictionaries give an Arabic noun with its article: it is as good as without, and better than another word.
printf '%s\t%s\n' 'المكتبة' library 'مكتبي' desk >library-ara-eng.tsv
printf '%s\t%s\n' library bibliothèque desk pupitre >library-eng-fra.tsv
expect 0 fedcat dictionary add library-ara-eng.tsv library-eng-fra.tsv
expect 0 fedcat search مكتبة --lang ar --json
[ "$(jq -r '.hits[0].id' out)" = fr-library ] || fail "a library in Arabic: $(cat out)"

# Where no listing has what a word is called, others for the same are tried.
cat >tax.json <<-'END'
	{"@type": "dcat:Catalog", "dataset": [{"identifier": "de-tax", "title": {"de": "Abgaben"}, "language": ["de"]}]}
END
expect 0 fedcat publish tax.json --rejects 0
printf '%s\t%s\n' taxation Besteuerung tax Abgabe >tax-eng-deu.tsv
printf '%s\t%s\n' taxation impuesto tax impuesto >tax-eng-spa.tsv
expect 0 fedcat dictionary add tax-eng-deu.tsv tax-eng-spa.tsv
others "de-tax" taxation --lang en

# A translation has no stem that is that of a small word: "paro" finds no "para".
cat >strike.json <<-'END'
	{"@type": "dcat:Catalog", "dataset": [
	{"identifier": "es-strike", "title": {"es": "Horas de paro"}, "language": ["es"]},
	{"identifier": "es-for", "title": {"es": "Horarios para todos"}, "language": ["es"]}
	]}
END
expect 0 fedcat publish strike.json --rejects 0
printf '%s\t%s\n' strike paro >strike-eng-spa.tsv
expect 0 fedcat dictionary add strike-eng-spa.tsv
others "es-strike" strike --lang en

# A stop word is no translation, and a word does not take those of a phrase with its stem.
printf '%s\t%s\n' strike para 'striking at' horarios >more-eng-spa.tsv
expect 0 fedcat dictionary add more-eng-spa.tsv
others "es-strike" strike --lang en

# What no dictionary has is most likely called alike, but for its ending.
cat >alike.json <<-'END'
	{"@type": "dcat:Catalog", "dataset": [
	{"identifier": "es-femicides", "title": {"es": "Registro de femicidios"}, "language": ["es"]}]}
END
expect 0 fedcat publish alike.json --rejects 0
expect 0 fedcat search femicide --language es --lang en --json
[ "$(jq -r '.hits[].id' out)" = es-femicides ] || fail "femicide in Spanish: $(cat out)"

# Nothing is translated into the language that a question turns out to be in.
expect 0 env LC_ALL=C fedcat search ramassage --language fr --json

# A compound that listings have in several words, if at all, is also told by its parts.
cat >flood.json <<-'END'
	{"@type": "dcat:Catalog", "dataset": [
	{"identifier": "fr-flood", "title": {"fr": "Inondations de 2020"}, "language": ["fr"]},
	{"identifier": "fr-licence", "title": {"fr": "Licences de pêche"}, "language": ["fr"]},
	{"identifier": "fr-car", "title": {"fr": "Voitures neuves"}, "language": ["fr"]}
	]}
END
expect 0 fedcat publish flood.json --rejects 0
printf '%s\t%s\n' Hochwassergefahr 'flood hazard' Hochwasser flood Gefahr hazard >flood-deu-eng.tsv
printf '%s\t%s\n' flood inondation hazard danger car voiture >flood-eng-fra.tsv
expect 0 fedcat dictionary add flood-deu-eng.tsv flood-eng-fra.tsv
others "fr-flood" Hochwassergefahr --lang de

# A word is no other for the same as a phrase, whatever both are called elsewhere.
printf '%s\t%s\n' 'car registration' matrícula licence matrícula >plate-eng-spa.tsv
printf '%s\t%s\n' licence licence >plate-eng-fra.tsv
expect 0 fedcat dictionary add plate-eng-spa.tsv plate-eng-fra.tsv
others "fr-car" car registration --lang en

# Where nothing has a word, others for the same are found in its own language, too, and the whole list has the same.
cat >bust.json <<-'END'
	{"@type": "dcat:Catalog", "dataset": [
	{"identifier": "de-bust", "title": {"de": "Insolvenzen in Kiel"}, "language": ["de"]},
	{"identifier": "en-bust", "title": {"en": "Bankruptcies"}, "language": ["en"]}
	]}
END
expect 0 fedcat publish bust.json --rejects 0
printf '%s\t%s\n' Konkurs bankruptcy Insolvenz bankruptcy >bust-deu-eng.tsv
expect 0 fedcat dictionary add bust-deu-eng.tsv
others "de-bust en-bust" Konkurse --lang de
others "en-bust" Insolvenz --lang de

# That is so for a word whose English is a phrase, too, of which the parts are tried first.
printf '%s\t%s\n' Kehrichtdienst 'garbage service' >garbage-deu-eng.tsv
printf '%s\t%s\n' 'garbage service' basurero 'refuse collection' basurero >garbage-eng-spa.tsv
expect 0 fedcat dictionary add garbage-deu-eng.tsv garbage-eng-spa.tsv
others "de-rubbish" Kehrichtdienst --lang de

# An adjective that begins a compound is not what it is about: Feinstaub is dust, and no fine.
cat >dust.json <<-'END'
	{"@type": "dcat:Catalog", "dataset": [
	{"identifier": "fr-fines", "title": {"fr": "Amendes de stationnement"}, "language": ["fr"]},
	{"identifier": "fr-dust", "title": {"fr": "Poussières des carrières"}, "language": ["fr"]},
	{"identifier": "fr-ends", "title": {"fr": "Fin des travaux"}, "language": ["fr"]}
	]}
END
expect 0 fedcat publish dust.json --rejects 0
printf '%s\t%s\n' Feinstaub 'particulate matter' fein fine Staub dust Menge amount >dust-deu-eng.tsv
printf '%s\t%s\n' fine amende fine fin dust poussière >dust-eng-fra.tsv
expect 0 fedcat dictionary add dust-deu-eng.tsv dust-eng-fra.tsv
others "fr-dust" Feinstaub --lang de
others "fr-dust" Staubmenge --lang de

# A letter or two that belong to a phrase stand for nothing else; by themselves they may.
cat >wifi.json <<-'END'
	{"@type": "dcat:Catalog", "dataset": [
	{"identifier": "de-state", "title": {"de": "Seen in Wisconsin"}, "language": ["de"]},
	{"identifier": "fr-net", "title": {"fr": "Réseau sans fil"}, "language": ["fr"]}
	]}
END
expect 0 fedcat publish wifi.json --rejects 0
printf '%s\t%s\n' WI Wisconsin lake See >wifi-eng-deu.tsv
printf '%s\t%s\n' Wi-Fi 'réseau sans fil' >wifi-eng-fra.tsv
expect 0 fedcat dictionary add wifi-eng-deu.tsv wifi-eng-fra.tsv
others "fr-net" Wi-Fi --lang en
others "de-state" WI --lang en
printf '%s\t%s\n' 'WI lake' 'lac du Wisconsin' >lake-eng-fra.tsv
expect 0 fedcat dictionary add lake-eng-fra.tsv
expect 0 fedcat search WI lake --lang en --json
jq -e 'tostring | test("\"wisconsin\""; "i")' out >/dev/null || fail "WI is not translated beside a word: $(cat out)"
expect 0 fedcat search Wi-Fi --language de --lang en --json
[ "$(jq -c '[.hits, .searched]' out)" = '[[],[]]' ] || fail "Wi-Fi in German: $(cat out)"

# An adjective beside a German noun only describes it, whatever its letters.
cat >graves.json <<-'END'
	{"@type": "dcat:Catalog", "dataset": [
	{"identifier": "de-graves", "title": {"de": "Friedhöfe in Kiel"}, "language": ["de"]},
	{"identifier": "fr-graves", "title": {"fr": "Cimetières"}, "language": ["fr"]},
	{"identifier": "en-peace", "title": {"en": "Peace and courts"}, "language": ["en"]},
	{"identifier": "es-hospital", "title": {"es": "Sanatorios"}, "language": ["es"]},
	{"identifier": "fr-ward", "title": {"fr": "Infirmeries"}, "language": ["fr"]}
	]}
END
expect 0 fedcat publish graves.json --rejects 0
printf '%s\t%s\n' cemetery 'großer Friedhof' >graves-eng-deu.tsv
expect 0 fedcat dictionary add graves-eng-deu.tsv
others "de-graves" cemetery --lang en

# A compound that another language has one word for is not told by parts that its English lacks.
printf '%s\t%s\n' Friedhöfe 'burial grounds' Frieden peace Höfe courts >graves-deu-eng.tsv
printf '%s\t%s\n' Friedhof cimetière >graves-deu-fra.tsv
expect 0 fedcat dictionary add graves-deu-eng.tsv graves-deu-fra.tsv
others "fr-graves" Friedhöfe --lang de

# Others for the same are tried where next to no listing has a translation.
printf '%s\t%s\n' infirmary अस्पताल >ward-eng-hin.tsv
printf '%s\t%s\n' infirmary infirmerie sanatorium infirmerie >ward-eng-fra.tsv
printf '%s\t%s\n' sanatorium sanatorio >ward-eng-spa.tsv
expect 0 fedcat dictionary add ward-eng-hin.tsv ward-eng-fra.tsv ward-eng-spa.tsv
others "es-hospital fr-ward" अस्पताल

# An Arabic plural is that of the feminine before it is that of the word without an ending.
printf '%s\t%s\n' 'المكتبة' library 'المكتب' desk >library-ara-eng.tsv
expect 0 fedcat dictionary add library-ara-eng.tsv
others "fr-library" مكتبات --lang ar
others "fr-library" مكتبة --lang ar

# What was learnt from a listing is not used once the listing is hidden, although other listings have the same words.
cat >learnt.json <<-'END'
	{"@type": "dcat:Catalog", "dataset": [
	{"identifier": "secret", "title": {"en": "Zanzibarite", "de": "Meere"}},
	{"identifier": "open", "title": {"en": "Garbology", "de": "Müllabfuhr"}}
	]}
END
expect 0 fedcat publish learnt.json --rejects 0
expect 0 fedcat dictionary add library-ara-eng.tsv
others "de-sea" zanzibarite --lang en
expect 0 fedcat hide nbs/secret --reason legal
others "" zanzibarite --lang en
others "" garbology --lang en
others "fr-library" مكتبة --lang ar
expect 0 fedcat dictionary add library-ara-eng.tsv
others "" zanzibarite --lang en
others "de-rubbish" garbology --lang en
! grep -qi zanzibarite "$FEDCAT_DIR/words" || fail "a hidden title was learnt"

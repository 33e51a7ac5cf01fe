#!/bin/sh
# The word-list compiler: the syntax that it accepts, and its error messages.
set -eu
: "${top_builddir:?}"
mkwords=$(cd "$top_builddir" && pwd)/tools/mkwords
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
failed=0

# compile MAIN FRENCH: write both files (as printf %b reads them); print the entries or the error.
compile() {
	mkdir -p d/lang/fr
	printf '%b\n' "$1" >d/x.txt
	printf '%b\n' "$2" >d/lang/fr/x.txt
	if "$mkwords" d x >out.c 2>err; then
		sed -n -e 's/^\t{"\(.*\)", "\(.*\)", [0-9]*, [0-9]*},$/\1=\2/p' \
			-e 's/^const struct catalog_wordlist \([a-z_]*\) .*/\1/p' out.c | paste -sd'|'
	else
		echo "error $(cat err)"
	fi
}
# expect MAIN FRENCH RESULT
expect() {
	actual=$(compile "$1" "$2")
	[ "$actual" = "$3" ] || { printf 'expected: %s\n  actual: %s\n' "$3" "$actual"; failed=1; }
}
main='@normalise heading\ntitle: DOI\nmodified:'

# Comments, continuation, duplicates, a byte order mark and CRLF.
expect "$main" '\0357\0273\0277# note\r\ntitle: Intitulé | INTITULE |\r\n  # note\n\tNom du jeu\n\nmodified: Mise à jour' \
	'doi=title|intitule=title|nomdujeu=title|miseajour=modified|catalog_list_x'
# Quotation marks, and colons within concepts and spellings.
expect '@normalise exact\nhttp://a/b: " of " | "a|b" | "say ""x""" | Note: x' '' \
	' of =http://a/b|a|b=http://a/b|say \042x\042=http://a/b|Note: x=http://a/b|catalog_list_x'
# Sets may share a word, and each has its own normaliser.
expect '@sets\n@normalise lower\na: Été\n@normalise pattern\nb: Été* | *zyklus* | Mise à jour\nc:' 'a: Hiver\nc: *été' \
	'été=a|hiver=a|catalog_list_x_a| ete=b|zyklus=b| mise a jour =b|catalog_list_x_b|ete =c|catalog_list_x_c'
expect '@sets\n@normalise lower\na: No\nb: No' '' 'no=a|catalog_list_x_a|no=b|catalog_list_x_b'

fr='error d/lang/fr/x.txt'
expect "$main" '\ntitel: Titre' "$fr:2: unknown concept \"titel\"; use one that d/x.txt declares"
expect "$main" 'title: Nom\nmodified: Date\n  D.O.I.' \
	"$fr:3: \"D.O.I.\" means modified here but title at d/x.txt:2; remove one of them"
expect "$main" 'title: Nom\nTitre' \
	"$fr:2: expected \"concept: Spelling | Spelling\"; indent a line that continues the previous one"
expect "$main" '  Titre' "$fr:1: an indented line must follow a concept"
expect "$main" 'title: "Titre' "$fr:1: the closing quotation mark is missing"
expect "$main" 'title: "Titre" Nom' "$fr:1: expected | after the quoted spelling"
expect "$main" 'title: ???' "$fr:1: \"???\" is empty after normalisation (heading); remove it"
expect "$main" 'title: Intitul\0351' "$fr:1: the line is not UTF-8 text; save the file as UTF-8"
expect "$main" "title: $(printf '%0401d' 0)" "$fr:1: a spelling is longer than 400 bytes; separate spellings with |"
expect "$main" '@sets' "$fr:1: directives are only allowed in d/x.txt"
expect 'title: Title' '' 'error d/x.txt:1: @normalise must come before the first concept'
expect '@normalise upper' '' 'error d/x.txt:1: unknown normaliser "upper"; see catalog/data/README.md'
expect "$main\n@sets" '' 'error d/x.txt:4: @sets must come before the first concept'
expect '@sets\n@normalise exact\na.b: x' '' 'error d/x.txt:3: invalid set name "a.b"; use a-z, 0-9 and _'

# A new language is found by its folder; a misspelled file name is an error.
mkdir d/lang/cy
echo 'title: Teitl' >d/lang/cy/x.txt
expect "$main" 'title: Titre' 'doi=title|teitl=title|titre=title|catalog_list_x'
mv d/lang/cy/x.txt d/lang/cy/y.txt
expect "$main" '' 'error d/lang/cy/y.txt:1: unknown word list; name the file after one in d'
exit "$failed"

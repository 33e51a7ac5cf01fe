#!/bin/sh
# The table compiler accepts the manual's example of a licence, and names the file and line of each
# kind of mistake.  A word list with @languages keeps the languages of its words.
set -eu
: "${srcdir:?}" "${top_builddir:?}"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

fail() {
	echo "$1"
	cat "$work/error"
	exit 1
}

# compile TABLE TEXT: compile a copy of a table with TEXT appended; $last is the line before TEXT.
compile() {
	{ cat "$srcdir/catalog/data/tables/$1.txt" && echo; } >"$work/$1.txt"
	last=$(wc -l <"$work/$1.txt")
	printf '%b\n' "$2" >>"$work/$1.txt"
	LC_ALL=C awk -f "$srcdir/tools/generate/mktable.awk" "$work/$1.txt" >"$work/out.c" 2>"$work/error"
}

# rejects TABLE TEXT LINE MESSAGE: LINE counts within TEXT.
rejects() {
	! compile "$1" "$2" || fail "accepted: $2"
	grep -q "^$work/$1.txt:$((last + $3)): .*$4" "$work/error" || fail "wrong message for: $2"
}

compile licences "$(sed -n '/^    name: Example/,/^$/s/^    //p' "$srcdir/catalog/data/README.md")" ||
	fail "the manual's example is rejected"
grep -q '"Example Open Licence 1.0".*CATALOG_LICENCES_SOURCE | CATALOG_LICENCES_CHANGES.*"EOL 1.0|Licence' "$work/out.c" ||
	fail "the manual's example is missing"
compile licences 'name: A "B"??/\r\nterms: none\r\nnames: Example one\r\n  Example two\r' || fail "CRLF is rejected"
grep -qF '.name = "A \"B\"\?\?/", .terms = 0, .names = "Example one|Example two"' "$work/out.c" ||
	fail "quotation marks or continuation lines are wrong"

rejects licences 'name: X\nterms: atribution' 2 'unknown value "atribution"'
rejects licences 'name: X\nurl: https://example.org/' 1 'has no terms'
rejects licences 'name: X\nterm: none' 2 'one of the fields: name url'
rejects licences 'name: X\nterms: none\nname: Y' 3 'blank line between records'
rejects licences 'name: X\nterms: none\nnames: Y\n  odbl' 4 'already used at line'
rejects licences "name: $(printf '%064d' 0)" 1 'longer than 63 bytes'
rejects licences '  X' 1 'must follow a field'
rejects countries 'XK | Kosovo' 1 'expected 3 columns'
rejects han_simplified '丟 | 丢' 1 'out of order'

words() {
	"$top_builddir/tools/mkwords" "$work" forms >"$work/out.c" 2>"$work/error"
}
mkdir -p "$work/lang/da" "$work/lang/no"
printf '@languages\n@normalise inflection\nword:\n' >"$work/forms.txt"
echo 'word: Museer > Museum | hænder > hånd' >"$work/lang/da/forms.txt"
echo 'word: museer > museum' >"$work/lang/no/forms.txt"
words || fail "a list with languages is rejected"
grep -q '"museer>museum", "da no"' "$work/out.c" || fail "a word lacks one of its languages"
grep -q '"haender>hånd", "da"' "$work/out.c" || fail "an inflection is normalised wrongly"
echo 'word: menn > a base form that is too long' >>"$work/lang/no/forms.txt"
! words || fail "a base form that overflows the stemmer's buffer is accepted"
grep -q 'lang/no/forms.txt:2: ' "$work/error" || fail "the error lacks its line"

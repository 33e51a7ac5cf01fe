#!/bin/sh
# Each sentence of the pages is translated, with the places that it has in English, and the files parse; and the
# check finds what is wrong in a copy with four mistakes.
set -eu
: "${srcdir:?}"
"$srcdir/tools/words" check

copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
(cd "$srcdir" && tar cf - tools/words catalog/data node/http/page node/answer catalog/search/index/facets.h catalog/vocabulary) | (cd "$copy" && tar xf -)
chmod -R u+w "$copy"
fr=$copy/node/http/page/words/fr.po
sed -i -e 's/^msgstr "Rechercher"$/msgstr ""/' -e 's/^msgstr "Rechercher sans {value}"$/msgstr "Rechercher sans {valeur}"/' "$fr"
echo 'msgstr Copier' >>"$fr"
printf '{{#t}}See <x href="/">{{name}}\n  here</x>{{/t}}' >"$copy/node/http/page/templates/new.html"
if "$copy/tools/words" check >"$copy/said"; then
	echo "four mistakes were not found"
	exit 1
fi
for mistake in 'not translated: Search$' 'other places than in English: Rechercher sans' 'neither msgid nor msgstr' \
	'not translated: See <x>{name} here</x>$'; do
	grep -q "$mistake" "$copy/said" || {
		echo "not found: $mistake"
		cat "$copy/said"
		exit 1
	}
done

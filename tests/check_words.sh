#!/bin/sh
# Each sentence of the pages is translated, with the places that it has in English, and the files parse; and the
# check finds what is wrong in a copy with seven mistakes.
set -eu
: "${srcdir:?}"
"$srcdir/tools/dev/words" check

copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
(cd "$srcdir" && tar cf - tools/dev/words tools/editor catalog/data node/http/page node/answer catalog/search/index/facets.h) | (cd "$copy" && tar xf -)
chmod -R u+w "$copy"
fr=$copy/node/http/page/words/fr.po
sed -i -e '/^msgid "Search"$/{n;s/.*/msgstr ""/}' -e '/^msgid "based in {based_in}"$/{n;s/.*/msgstr "Retirer {valeur}"/}' "$fr"
echo 'Serch => A button.' >>"$copy/node/http/page/words/comments.txt"
echo 'every minute: 1MIN' >>"$copy/catalog/data/frequency_terms.txt"
echo 'msgstr Copier' >>"$fr"
printf '{{#t}}See <x href="/">{{name}}\n  here</x>{{/t}}' >"$copy/node/http/page/templates/new.html"
echo '{{#t}}Search{{/t}} {{#t}}Only in the editor{{/t}}' >"$copy/tools/editor/templates/new.html"
printf 'msgid "Removed"\nmsgstr "Retiré"\n' >>"$copy/tools/editor/words/fr.po"
if "$copy/tools/dev/words" check >"$copy/said"; then
	echo "the mistakes were not found"
	exit 1
fi
for mistake in 'not translated: Search$' 'differ from the English: Retirer' 'expected msgid, msgstr' \
	'unknown message: Serch$' 'no label .*: every minute$' 'not translated: See <x>{name} here</x>$' \
	'editor/words/fr.po: not translated: Only in the editor$'; do
	grep -q "$mistake" "$copy/said" || {
		echo "not found: $mistake"
		cat "$copy/said"
		exit 1
	}
done

# The editor's catalogue gets its own messages, and none of the portal's.
"$copy/tools/dev/words" update
grep -q '^msgid "Only in the editor"$' "$copy/tools/editor/words/es.po"
if grep '^msgid "Search"$' "$copy/tools/editor/words/es.po"; then
	exit 1
fi

#!/bin/sh
# Release 0.3.0 accepts a listing with machine translations, and cites and imports the original. They survive --via.
# shellcheck disable=SC2034 # via.sh reads it
others="c d"
. "${srcdir:?}/tests/cli/via.sh"
old=$("$srcdir/tests/upgrade/build_release.sh" 0.3.0):$PATH || exit
new=$PATH

echo '{"id": "birds", "listing": {"title": {"de": "Kiebitze"}}}' >plain.jsonl
jq -c '.listing.version = "2"' plain.jsonl >second.jsonl
jq -c --arg hash "$(printf Kiebitze | sha256sum | cut -c1-64)" '.listing.extra["fedcat:translations"].title =
	{from: "de", original_sha256: $hash, text: {en: "Lapwings"}}' plain.jsonl >translated.jsonl

# That release signs the record as it is, so no translator is needed.
PATH=$old
on d publish translated.jsonl --force-new-log
PATH=$new
on a host add d
on d publish plain.jsonl --via "$a" --json
reports '.unchanged == 1 and .changed == 0'
on d publish second.jsonl --json
reports '.changed == 1'
on a export --format turtle
says '"Lapwings"@en-t-de-t0-und'
mv out export.ttl

PATH=$old
start c --peers="a@$(address gossip a)"
within 60 are_equal 1 a c
get c '/listing/d/birds.csl.json?lang=en' >out
reports '[.. | .title? // empty] == ["Kiebitze"]'
on c publish export.ttl --force-new-log
on c export --format native --member c
reports '.listing.title == {de: "Kiebitze"}'
on c audit

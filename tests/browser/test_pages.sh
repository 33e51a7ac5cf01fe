#!/bin/bash
# The pages in a real browser: three members with the demo's catalogues, one of which also lists a dataset whose every
# field tries to become markup.  Needs Debian's chromium, and node with npm, which brings what package.json names.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/browser/modules.sh
. "$srcdir/tests/browser/modules.sh"
# shellcheck source=tests/cli/nodes.sh
. "$srcdir/tests/cli/nodes.sh"

data=$srcdir/tools/demo-data
fedcat federation create "Open Shores" --out federation \
	--member "statistics=Office des chiffres et des territoires,country=MA,sector=statistics" \
	--member "university=Universidad de los Tres Vientos,country=PE,sector=research" \
	--member "health=Ziwani Public Health Agency,country=KE,sector=health" >/dev/null || fail "no federation"
for one in "statistics statistics.json" "university university.ttl" "health health.csv"; do
	# Each publishes at home; the first then takes the others' as files, so that no test waits for a link.
	fedcat publish "$data/${one#* }" --dir "$(dir "${one% *}")" --force-new-log --answer links=yes >/dev/null 2>&1 ||
		fail "cannot publish $one"
done
fedcat publish "$srcdir/tests/browser/hostile.jsonl" --dir "$(dir university)" --force-new-log --answer links=yes >/dev/null 2>&1 ||
	fail "cannot publish what is hostile"
for member in university health; do
	fedcat bundle export "$work/$member.bundle" --dir "$(dir "$member")" >/dev/null
	fedcat bundle import "$work/$member.bundle" --dir "$(dir statistics)" >/dev/null
done
start statistics
node "$srcdir/tests/browser/pages.js" "http://$(address http statistics)" "$CHROMIUM"

#!/bin/sh
# fedcat publish --mapping, with the examples of docs/reference/mappings.md: files, paged URLs and [harvest] sections.
set -eu
manual=$(realpath "${srcdir:?}/docs/reference/mappings.md")
# shellcheck source=tests/cli/lib.sh
. "$srcdir/tests/cli/lib.sh"
# shellcheck source=tests/cli/within.sh
. "$srcdir/tests/cli/within.sh"
found
export FEDCAT_DIR="$work/hd/nbs"

# example NUMBER: that block of the manual.
example() {
	awk -v wanted="$1" '/^    / { if (!inside++) n++; if (n == wanted) print substr($0, 5); next } { inside = 0 }' "$manual"
}
is() { jq -e "$1" out >/dev/null || fail "not $1: $(cat out err)"; }
example 1 >page.json
example 2 >museum.jq
example 5 >table.jq

expect 0 sh -c "$(example 3 | sed -n 's,^[$] jq ,jq ,p')"
is '.title == "Coins"'
expect 0 sh -c "$(example 3 | sed -n 's,^[$] fedcat ,fedcat ,p')"
for mapping in museum.jq table.jq; do
	expect 0 fedcat publish page.json --mapping $mapping --force-new-log
	expect 0 fedcat export --format native
	is '.id == "17" and (.listing | .title.und == "Coins" and .keyword.und == ["Rome"] and .extra == {shelf: "B2"}
		and .distribution[0].downloadURL == "https://museum.example/coins.csv")'
done
printf 'response:\n  docs:\n    - {id: 19, kind: dataset, name: Seals}\n' >page.yaml
expect 0 fedcat publish page.yaml --format yaml --mapping table.jq --json
is '.new == 1'

expect 2 fedcat publish page.json --mapping absent.jq
says err absent.jq
expect 2 fedcat publish page.json --mapping museum.jq --format ckan
says err 'cannot be combined'
printf '# Coins\ndef record:\n  {title .name};\n' >broken.jq
expect 2 fedcat publish page.json --mapping broken.jq
says err 'broken.jq:3: syntax error'

python3 "$srcdir/tests/cli/mapped_portal.py" >port &
portal=$!
trap 'kill "$portal" 2>/dev/null || :; rm -rf "$work"' EXIT
within 60 test -s port
web=http://127.0.0.1:$(cat port)

# harvest CODE PREFIX PATH MAPPING
harvest() {
	expect "$1" fedcat publish "$web/$3" --mapping "$4" --prefix "$2" --withdraw-missing --private-addresses yes \
		--rate 60000 --tries 1 --json
}
harvest 0 all- api/search museum.jq
is '.new == 24 and .complete'
harvest 0 odd- 'api/search?q=odd' museum.jq # the second page keeps the parameter
is '.new == 12 and .complete'
harvest 0 linked- linked table.jq # the usual paging rules apply without `next`
is '.new == 24 and .complete'
echo 'def record: {identifier: .id, title: .name};' >plain.jq
harvest 0 usual- usual plain.jq
is '.new == 25 and .complete'
harvest 1 all- api/search broken.jq
says err 'broken.jq:3: syntax error'

# Only a complete list withdraws.
touch deleted
echo short >fault
harvest 4 all- api/search museum.jq
is '.withdrawn == 0 and (.complete | not)'
says err 'read 20 of 24 records'
echo error >fault
harvest 1 all- api/search museum.jq
is '.withdrawn == 0 and (.complete | not)'
says err 'museum.jq: records: Cannot iterate over null'
rm fault
harvest 0 all- api/search museum.jq
is '.withdrawn == 1 and .complete'

mv museum.jq "$FEDCAT_DIR/"
{
	example 4 | sed "s|https://museum.example|$web|; s|/etc/fedcat/||"
	printf 'prefix = scheduled-\nprivate-addresses = yes\nrate = 60000\n'
} >>"$FEDCAT_DIR/config"
expect 0 fedcat harvest --once
says out 'museum: 23 new'

# The stored mapping also selects the pages.
sed -i '/^mapping/d' "$FEDCAT_DIR/config"
expect 0 fedcat harvest --once museum
says out 'museum: 0 new, 0 changed, 0 withdrawn'
echo 'mapping =' >>"$FEDCAT_DIR/config"
expect 1 fedcat harvest --once museum

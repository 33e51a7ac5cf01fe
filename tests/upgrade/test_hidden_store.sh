#!/bin/sh
# A delisting that release 0.2.0 stored takes effect.  Hidden listings stay hidden after a reindex, restore and repair.
# shellcheck source=tests/cli/nodes.sh
. "${srcdir:?}/tests/cli/nodes.sh"
# shellcheck source=tests/upgrade/fixture.sh
. "$srcdir/tests/upgrade/fixture.sh"

home=$(dir one)
on_node() { fedcat "$@" --dir "$home" >out 2>err || fail "fedcat $*: $(cat out err)"; }

# finds COUNT WHEN
finds() {
	on_node search rice --json
	[ "$(jq .total out)" = "$1" ] || fail "$2: $(jq .total out) listings were found instead of $1"
}

# Release 0.3.0 writes the amendments of edition 3.  The store of 0.2.0 has no table for their delisting.
create() {
	later=$("$srcdir/tests/upgrade/build_release.sh" 0.3.0)/fedcat
	"$later" federation create Test --out federation --member one=One,country=KE
	lines 1 5 >data.jsonl
	fedcat publish data.jsonl --force-new-log --dir "$home"
	cp -r "$home" copy
	"$later" charter propose --delist one/rice-1 --output delist.txt --dir copy
	fedcat charter submit delist.txt --dir "$home"
	finds 5 "before the upgrade"
}
unpack delisted 0.2.0 create

finds 4 "after the upgrade"
on_node hide one/rice-2 --reason legal --note "Case 12"
finds 3 "after hiding"
on_node audit

on_node reindex
finds 3 "after a reindex"

on_node backup "$work/backup"
home=$work/restored
on_node restore "$work/backup"
finds 3 "after a restore"
on_node hidden
grep -q "Case 12" out || fail "the rule was not restored: $(cat out)"

# Row 3 follows the generation and two marks, and is the number of rules.
"$top_builddir/tests/cli/flip" "$home/store" hidden 3
! fedcat audit --dir "$home" --json >out || fail "the audit finds no damage"
jq -e '.damage.class == "hiding"' out >/dev/null || fail "audit: $(cat out)"
on_node audit --repair
grep -q '^Repaired (hiding): ' out || fail "repair: $(cat out)"
finds 3 "after a repair"
on_node unhide one/rice-2
finds 4 "after unhiding"

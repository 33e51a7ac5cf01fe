#!/bin/sh
# Hidden listings stay hidden after a restore, a reindex, a repair, and the use of the store by release 0.2.0.
# shellcheck source=tests/cli/nodes.sh
. "${srcdir:?}/tests/cli/nodes.sh"

programs=$("$srcdir/tests/upgrade/build_release.sh" 0.2.0) || exit
new() { fedcat "$@" --dir "$home" >out 2>err || fail "fedcat $*: $(cat out err)"; }
old() { PATH=$programs:$PATH "$programs/fedcat" "$@" --dir "$home" >out 2>err || fail "old fedcat $*: $(cat out err)"; }

# finds new|old COUNT WHEN
finds() {
	"$1" search rice --json
	[ "$(jq .total out)" = "$2" ] || fail "$3: $(jq .total out) listings were found instead of $2"
}

found one
home=$(dir one)
lines 1 5 >data.jsonl
old publish data.jsonl --force-new-log

# The release stores a delisting in a store that has no table for it.  The first command afterwards only reads.
new charter propose --delist one/rice-1 --output delist.txt
old charter submit delist.txt
finds old 5 "before the upgrade"
finds new 4 "after the upgrade"

# The release rebuilds the index in its own format, with the delisted listing and a new version of a hidden one.
new hide one/rice-2 --reason legal --note "Case 12"
lines 2 2 harvest >changed.jsonl
old publish changed.jsonl
finds old 5 "after the downgrade"
finds new 3 "after the second upgrade"
new audit

new reindex
finds new 3 "after a reindex"

new backup "$work/backup"
home=$work/restored
new restore "$work/backup"
finds new 3 "after a restore"
new hidden
grep -q "Case 12" out || fail "the rule was not restored: $(cat out)"

# Row 3 follows the generation and two marks, and is the number of rules.
"$top_builddir/tests/cli/flip" "$home/store" hidden 3
! fedcat audit --dir "$home" --json >out || fail "the audit finds no damage"
jq -e '.damage.class == "hiding"' out >/dev/null || fail "audit: $(cat out)"
new audit --repair
grep -q '^Repaired (hiding): ' out || fail "repair: $(cat out)"
finds new 3 "after a repair"
new unhide one/rice-2
finds new 4 "after unhiding"

#!/bin/sh
# Numbered pages, offsets and sets agree with a complete harvest (deep_pages.py).
. "${srcdir:?}/tests/cli/nodes.sh"
client() { no_proxy='*' python3 -B "$srcdir/tests/cli/deep_pages.py" "$@"; }
run() { fedcat "$@" >out 2>&1 || fail "$*: $(cat out)"; }
publish() {
	client listings "$2" "$3" "$4" >listings.jsonl
	run publish listings.jsonl --format native --yes --dir "$(dir "$1")"
}
found nbs uni
nbs=$(dir nbs)

publish nbs 0 4500 first
publish uni 0 300 first
run bundle export uni.bundle --dir "$(dir uni)"
run bundle import uni.bundle --dir "$nbs"
publish nbs 100 250 second
run withdraw d3 --dir "$nbs"
run withdraw d97 --dir "$nbs"
run withdraw d194 --erase --dir "$nbs"
run hide nbs/d5 --reason legal --dir "$nbs"
run hide nbs/d291 --reason legal --dir "$nbs"
run unhide nbs/d291 --dir "$nbs"
publish nbs 4500 4700 third # a title of the erased listing would wait
start nbs
client check "http://$(address http nbs)" 4996 || fail "after edits"
run hide uni --reason legal --dir "$nbs"
run unhide uni --dir "$nbs"
run hide uni/d7 --reason legal --dir "$nbs"
client check "http://$(address http nbs)" 4995 || fail "after a member was hidden and unhidden"
stop nbs

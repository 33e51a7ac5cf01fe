#!/bin/sh
# Text of a command line that is not UTF-8 is refused for that reason, with fedcatd and without.  A file may have any name.
. "${srcdir:?}/tests/cli/nodes.sh"
found nbs
FEDCAT_DIR=$(dir nbs)
export FEDCAT_DIR
latin=$(printf 'K\366ln')

refused() {
	code=0
	fedcat "$@" >out 2>err || code=$?
	[ "$code" = 2 ] && grep -q 'K�ln.*is not valid UTF-8' err || fail "$1 ended with $code: $(cat err)"
}
# check ID: with a listing of that id.
check() {
	echo "{\"@type\": \"dcat:Catalog\", \"dataset\": [{\"identifier\": \"$1\", \"title\": \"Bäume in Köln\"}]}" >"$latin.json"
	fedcat publish "$latin.json" >out 2>err || fail "not published: $(cat err)"
	refused search "$latin"
	refused search "$latin" --json
	refused search "a question that is much longer than what a message quotes of it, about $latin"
	refused search --publisher Bonn --publisher "$latin"
	refused withdraw "$1" --reason "$latin"
	[ "$(fedcat search Köln --json | jq -r '.hits[0].id')" = "$1" ] || fail "Köln is not found"
}
check alone
start nbs
check running

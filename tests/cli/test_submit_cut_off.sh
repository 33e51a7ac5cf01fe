#!/bin/sh
# Without a terminal, `charter submit` needs --yes exactly if a cut-off would expose a listing again.
set -eu
. "${srcdir:?}/tests/cli/nodes.sh"

put() { # ID TITLE [FIELDS]
	printf '{"id": "%s", "listing": {"title": {"en": "%s"}%s}}\n' "$1" "$2" "${3:+, $3}" >data.jsonl
	fedcat publish data.jsonl --force-new-log --dir node >out
}
withdraw() { fedcat withdraw "$@" --force-new-log --dir node >out; }
file() { printf '"distribution": [{"downloadURL": "https://example.org/a.csv", "license": "%s"}]' "$1"; }
reset() { rm -rf node && cp -a proposed node; }
is_accepted() {
	fedcat charter submit suspend.txt --dir node >out 2>err || fail "$1 is refused: $(cat err)"
	grep -q "entries after the cut-off" err || fail "no warning about $1"
	reset
}
is_refused() {
	code=0
	fedcat charter submit suspend.txt --dir node >out 2>err || code=$?
	[ "$code" = 4 ] && grep -q "add --yes" err || fail "$1 is undone: $code $(cat err)"
	cmp -s node/charter proposed/charter || fail "the charter has changed"
	fedcat charter submit suspend.txt --yes --dir node >out 2>err || fail "--yes does not undo $1: $(cat err)"
	reset
}

open=https://creativecommons.org/licenses/by/4.0/
fedcat federation create Test --out federation --council a --member a=A,country=KE --member b=B,country=KE >out
cp -a "$(dir b)" node
put rice Rice '"accessRights": "public"'
put tea Tea '"accessRights": "restricted"'
put maize Maize "$(file $open)"
put oats Oats
withdraw oats
fedcat bundle export log --dir node >out
fedcat bundle import log --dir "$(dir a)" >out
fedcat charter propose --suspend b --output suspend.txt --dir "$(dir a)" >out
cp -a node proposed

put rice "Rice yield" '"accessRights": "public"'
put tea Tea '"accessRights": "public"'
put maize "Maize yield" "$(file $open)"
put beans Beans '"accessRights": "restricted"'
withdraw beans
is_accepted "a harmless change"

withdraw rice
put rice Rice '"accessRights": "public"'
is_accepted "a listing that is published again"

put rice "Rice yield" '"accessRights": "public"'
withdraw rice
is_refused "a withdrawal"

withdraw rice --erase
put rice "Rice without names"
is_refused "an erasure"

withdraw oats --erase
is_refused "the erasure of a withdrawn listing"

put rice "Rice yield" '"accessRights": "public"'
put rice "Rice yield" '"accessRights": "restricted"'
is_refused "a restriction"

put maize Maize "$(file https://creativecommons.org/licenses/by-nc/4.0/)"
is_refused "the restriction of a file"

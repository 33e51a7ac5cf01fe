#!/bin/sh
# What releases stored opens, whole: a store of each, made by make_store.sh, with this version's programs.
set -eu
. "${srcdir:?}/tests/cli/nodes.sh"

facts() { jq -c '{member, id, listing}' "$1" | sort; }
are_alike() { [ "$(ask harbour .vector)" = "$(ask museum .vector)" ]; }
# holds DIRECTORY: the listings are those that were exported.
holds() {
	fedcat export --format native --dir "$1" >now 2>err || fail "export: $(cat err)"
	facts now | cmp -s - was || fail "$1 has other listings than it had"
}
# finds NAME WORD ID: a search for the word finds the listing.
finds() { get "$1" "/api/v1/search?q=$2" | jq -e --arg id "$3" '[.hits[].id] | index($id)' >/dev/null; }

open_release() {
	tar -xJf "$1" || fail "$1 cannot be unpacked"
	FEDCAT_PASSPHRASE_FILE=$PWD/passphrase
	export FEDCAT_PASSPHRASE_FILE
	facts exports/all.native >was
	for node in harbour museum; do
		fedcat audit --dir "$(dir $node)" >out 2>&1 || fail "audit of $node: $(cat out)"
		holds "$(dir $node)"
		fedcat search soundings --json --dir "$(dir $node)" >out 2>&1 && grep -q '"id":"dredging"' out ||
			fail "a search in $node: $(cat out)"
	done
	# Also where no node has run yet, which would make the index anew.
	cp -r "$(dir harbour)" changed
	echo '{"id":"dredging","listing":{"title":{"en":"Dredged without a node"}}}' >change.jsonl
	fedcat publish change.jsonl --format native --force-new-log --dir changed >out 2>&1 || fail "publish: $(cat out)"
	fedcat search dredged --json --dir changed | grep -q '"id":"dredging"' || fail "what was changed is not found"
	fedcat audit --dir changed >out 2>&1 || fail "audit of what was changed: $(cat out)"
	for receipt in files/*.tlog-proof; do
		fedcat verify "$receipt" --charter files/charter >out 2>&1 || fail "$receipt: $(cat out)"
	done
	fedcat verify files/current.tlog-proof --charter files/charter --witnesses 1 >out 2>&1 || fail "the witness: $(cat out)"
	fedcat init --charter files/charter --dir new >out 2>&1 || fail "init: $(cat out)"
	fedcat bundle import files/all.bundle --dir new >out 2>&1 || fail "the bundle: $(cat out)"
	holds new
	for export in exports/harbour.*; do
		fedcat publish "$export" --dry-run --json --dir "$(dir harbour)" >out 2>err || fail "$export: $(cat err)"
		jq -e '.unchanged == .live and .read == .live and .live > 0' out >/dev/null ||
			fail "$export is read as other listings: $(cat out)"
	done
}

go_on() {
	start harbour --private-addresses=no
	start museum --private-addresses=no --peers="harbour@$(address gossip harbour)"
	within 60 are_alike
	[ "$(ask museum '.federation | "\(.name) \(.amendment)"')" = "Two Rivers and a Coast 1" ] || fail "another charter"
	fedcat charter list --dir "$(dir museum)" | grep -q "amendment 2, .*proposed by museum" || fail "the motion is gone"
	within 60 finds museum soundings dredging # by a stem in the index of the release, and in the one made anew
	echo '{"id":"new","listing":{"title":{"en":"Published by a later version"}}}' >new.jsonl
	fedcat publish new.jsonl --format native --dir "$(dir harbour)" >out 2>&1 || fail "publish: $(cat out)"
	within 60 finds museum later new
	within 60 are_alike
	stop museum
	stop harbour
	for node in harbour museum; do
		fedcat audit --dir "$(dir $node)" >out 2>&1 || fail "audit of $node afterwards: $(cat out)"
	done
}

for archive in "$srcdir"/tests/upgrade/store-*.tar.xz; do
	case ${TEST_SHORT:+short}/$archive in short/*-7998aae.* | short/*-13272a9.* | /*) ;; *) continue ;; esac
	echo "$archive"
	mkdir "$work/one"
	cd "$work/one"
	ln -sfn one/federation "$work/federation" # where nodes.sh looks
	open_release "$archive"
	go_on
	cd "$work"
	rm -r "$work/one"
done

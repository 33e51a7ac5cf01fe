#!/bin/sh
# With --url, a checkpoint must extend the remembered one.  Cut-offs and pruning are not forks.
. "${srcdir:?}/tests/cli/remote.sh"

# add NODE FIRST LAST WORD [OPTION]
add() {
	lines "$2" "$3" "$4" >in.jsonl
	on "$1" publish in.jsonl ${5:+"$5"}
}
use() { address http "$1" >mock/upstream; }
remembers() {
	size=$(sed -n 2p "$XDG_STATE_HOME"/fedcat/federations/*/a.0)
	[ "$size" = "$1" ] || fail "remembered $size entries instead of $1"
}
# accepts SIZE CONSISTENCY
accepts() {
	expect 0 fedcat show a/rice-1 --json
	[ "$(jq -r '"\(.checkpoint.size) \(.consistency)"' out)" = "$*" ] || fail "expected $*: $(cat out err)"
}

found a b
add a 1 1 yield --force-new-log
cp -a "$(dir a)" federation/twin
cp -a "$(dir a)" federation/early
add twin 2 8 forged --force-new-log
on twin prove a/rice-1 --output fork.proof
on a prove a/rice-1 --output 2.proof
# These sizes include powers of two and both sides of a tile boundary.
previous=2
for size in 4 7 256 259 600; do
	add a "$previous" $((size - 2)) yield --force-new-log
	on a prove a/rice-1 --output "$size.proof"
	previous=$size
done
cp -a "$(dir a)" federation/unpruned
start unpruned
start a
start twin
proxy mock a
FEDCAT_URL=http://127.0.0.1:$(cat mock/port)/cat
export FEDCAT_URL XDG_STATE_HOME="$work/state"
honest() {
	use a
	cp "$1.proof" mock/receipt
	accepts "$1" null
	remembers "$1"
	rm mock/receipt
}

honest 2
for known in 4 7; do
	honest "$known"
	is_empty err
	use twin
	refuses 6 "is forked" fedcat show a/rice-1
	refuses 6 "is forked" fedcat show a/none
	refuses 6 "is forked" fedcat get rice-1
	remembers "$known"
done

# Another log's hashes and malformed tiles are no evidence of a fork.
use a
cp fork.proof mock/receipt
refuses 6 "do not match its checkpoint" fedcat show a/rice-1
echo short >mock/tile
refuses 6 "do not match its checkpoint" fedcat show a/rice-1

# Withheld hashes neither replace the checkpoint nor exclude the honest node.
: >mock/tile
accepts 10 unchecked
says err "consistency could not be checked"
expect 3 fedcat get a/rice-1 --json
[ "$(jq -r .consistency out)" = unchecked ] || fail "get: $(cat out)"
rm mock/receipt
refuses 3 "consistency could not be checked" fedcat show a/none
remembers 7
rm mock/tile
honest 7
says err "a newer version may exist"
cp -a state before-pruning
honest 256
honest 259
honest 600
cp 259.proof mock/receipt
refuses 6 "may simply be behind" fedcat show a/rice-1
remembers 600
rm mock/receipt

# A node that joins after an erasure lacks hashes of the first tile, which only the older checkpoint needs.
add a 7 100 price --erase-older
cp -a "$(dir b)" federation/late
on a bundle export erased.bundle
on late bundle import erased.bundle
start late
use late
expect 0 fedcat show a/rice-1
is_empty err
expect 0 env XDG_STATE_HOME="$work/before-pruning" fedcat show a/rice-1
says err "consistency could not be checked"
expect 0 env XDG_STATE_HOME="$work/before-pruning" fedcat verify 2.proof 4.proof 7.proof \
	--charter federation/charter --url "$FEDCAT_URL"
[ "$(grep -c "erased or pruned" err)" = 1 ] || fail "expected one warning: $(cat err)"
use a

# amend NODE OPTION...: change the charter that the proxy serves.
amend() {
	at=$1
	shift
	on "$at" charter propose "$@" --output amendment.txt
	on "$signer" charter sign amendment.txt
	on "$at" charter submit amendment.txt
	on "$signer" charter submit amendment.txt
	rm amendment.txt
	cp "$(dir "$at")/charter" mock/charter
}

# A cut-off revokes the remembered checkpoint, even if it has the size of an earlier cut-off.
cp -a "$(dir b)" federation/voter
signer=voter
amend early --suspend a --after 0
# Only a node without the revoked entries proposes a readmission with the same key.
mkdir -m 700 federation/unaware
cp -p "$(dir early)/charter" "$(dir early)/member.key" "$(dir early)/node.key" federation/unaware
amend unaware --readmit a --after 0
use twin
expect 0 fedcat show a/rice-1

# Without a remembered checkpoint, the log must extend the cut-off.
XDG_STATE_HOME=$work/fresh
signer=b
amend twin --suspend a
amend twin --readmit a
use unpruned
refuses 6 "contradicts the one in the charter" fedcat show a/rice-1

#!/bin/sh
# Makes the store that test_store.sh opens from now on, with the programs of a release: two members' nodes with
# everything that a store can hold, receipts, a bundle and exports.  Takes some 10 seconds.
#   tests/upgrade/make_store.sh BIN-DIRECTORY RELEASE      writes tests/upgrade/store-RELEASE.tar.xz
set -eu
[ $# -eq 2 ] || {
	sed -n 's/^# *//; 2,4p' "$0" >&2
	exit 2
}
srcdir=$(cd "$(dirname "$0")/../.." && pwd) top_builddir=$(cd "$1" && pwd) release=$2
. "$srcdir/tests/cli/nodes.sh"
here=$srcdir/tests/upgrade

run() { "$@" >>said 2>&1 || fail "$*: $(tail -n 3 said)"; }
at() { run "$@" --dir "$(dir "$node")"; }
are_alike() { [ "$(ask harbour .vector)" = "$(ask museum .vector)" ]; }
is_amended() { [ "$(fedcat charter show --dir "$(dir museum)" --json | jq .amendment)" = 1 ]; }

mkdir files exports
echo "two rivers" >passphrase
chmod 600 passphrase
FEDCAT_PASSPHRASE_FILE=$work/passphrase
export FEDCAT_PASSPHRASE_FILE
run fedcat federation create "Two Rivers" --threshold 2 --out federation \
	--member "harbour=Port of the Two Rivers,country=MZ,sector=transport" --member "museum=Museum of the Coast,country=TZ"
node=harbour
at fedcat key encrypt
start harbour
start museum --peers="harbour@$(address gossip harbour)"

# Listings: superseded, withdrawn, erased.
at fedcat publish "$here/listings-harbour.jsonl"
sed -n 's/Moorings and berths/Moorings, berths and buoys/p' "$here/listings-harbour.jsonl" >second.jsonl
at fedcat publish second.jsonl --format native
at fedcat withdraw cranes --reason "The cranes were sold"
at fedcat withdraw pilots --erase --reason "It named people"
node=museum
at fedcat publish "$here/listings-museum.jsonl"
within 60 are_alike

# The charter: an amendment signed as a file, and a motion that one of two has voted for.
set -- --name "Two Rivers and a Coast" --listings 50000 --retention 3650
[ "$release" != 76a1fb0 ] || set -- "$@" --edition 2 --yes # release 0.2.0 founds edition 1
at fedcat charter propose "$@" --output files/amendment.txt
node=harbour
at fedcat charter sign files/amendment.txt
at fedcat charter submit files/amendment.txt
within 60 is_amended
node=museum
at fedcat charter propose --online --licences any --days 365

# A mirror of the harbour's, and a checkpoint with a witness.
node=harbour
at fedcat key delegate "$(fedcat key make files/mirror.key --json | jq -r .public)" --days 365
echo '{"id":"lights","listing":{"title":{"en":"Lights and buoys"}}}' >third.jsonl
at fedcat publish third.jsonl --format native --witnesses 1
within 60 are_alike

at fedcat prove harbour/tides --output files/current.tlog-proof
at fedcat prove harbour/cranes --absent --output files/withdrawn.tlog-proof
at fedcat prove harbour/pilots --absent --output files/erased.tlog-proof
at fedcat prove harbour/moorings --entry 2 --output files/superseded.tlog-proof
at fedcat prove harbour/nothing --absent --output files/absent.tlog-proof
at fedcat bundle export files/all.bundle
at fedcat export --format native --output exports/all.native
for format in jsonld datajson ntriples native; do
	at fedcat export --format $format --member harbour --output "exports/harbour.$format"
done
stop museum
stop harbour
cp federation/harbour/charter files/charter
"$here/pack.sh" "$here/store-$release.tar.xz" passphrase federation files exports
ls -l "$here/store-$release.tar.xz"

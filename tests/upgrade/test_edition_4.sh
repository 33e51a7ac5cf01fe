#!/bin/sh
# A stored federation of each of editions 1 to 3 refuses other amendments, and reaches edition 4 by the manual's steps.
# shellcheck source=tests/cli/remote.sh
. "${srcdir:?}/tests/cli/remote.sh"

shown() { fedcat charter show --json --dir "$(dir "$1")" | jq -r "$2"; }
has() { [ "$(shown "$1" "$2")" = "$3" ]; }
motions() { fedcat charter list --json --dir "$(dir "$1")" | jq -c '[.motions[].state]'; }
is_refused() { refuses 4 "must first enable edition 4" fedcat "$@" --dir "$(dir museum)"; }

check_refusals() {
	is_refused charter propose --name Other
	is_refused charter propose --name Other --online --force-new-log
	is_refused charter propose --edition 4 --online --force-new-log
	is_refused charter propose --edition 3 --name Other
	is_refused charter vote "$(fedcat charter list --json --dir "$(dir museum)" | jq -r '.motions[0].id')"
	is_refused key rotate
	[ ! -e "$(dir museum)/member.key.next" ] || fail "a refused rotation left a key"

	# A file from before the upgrade, with both signatures.
	"$top_builddir/tests/cli/later" "$(dir museum)" amendment weights "$(dir harbour)" >other.txt
	is_refused charter sign other.txt
	is_refused charter submit other.txt
	fedcat doctor --json --dir "$(dir museum)" >out || : # it fails without fedcatd
	says out "fedcat charter propose --edition 4"
}

migrate() {
	on museum charter propose --edition 4 --output edition.txt
	on harbour charter sign edition.txt
	on harbour charter submit edition.txt
	within 60 has museum .edition 4
}

check_federation() {
	never open motions museum
	check_refusals
	start harbour --private-addresses=no
	start museum --private-addresses=no --peers="harbour@$(address gossip harbour)"
	on museum member set --contact data@example.org
	migrate
	never open motions museum # no earlier motion has reopened
	on museum charter propose --name Again --online --json
	on harbour charter vote "$(jq -r .id out)"
	for node in harbour museum; do
		within 60 has $node .name Again
	done
	for node in harbour museum; do
		stop $node
		on $node audit
	done
	expect 0 fedcat verify files/current.tlog-proof --charter "$(dir museum)/charter"
}

export FEDCAT_PASSPHRASE_FILE="$work/passphrase"
for edition in 1 2 3; do
	case $edition in 1) release=7998aae ;; 2) release=76a1fb0 ;; 3) release=1272892 ;; esac
	rm -rf federation files
	tar -xJf "$srcdir/tests/upgrade/store-$release.tar.xz"
	has museum .edition $edition || fail "store-$release is not of edition $edition"
	check_federation
done

#!/bin/bash
# The commands that stand in the manual's blocks, as they are printed there.  A page whose command is not run here,
# or does not do what the page says, fails.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/cli/lib.sh
. "$srcdir/tests/cli/lib.sh"

# Each line of a block that begins with fedcat, without the remark behind it.
for page in charter commands operating troubleshooting publishing search http; do
	sed -nE 's/^    (    )?(   )?(fedcat [^|#&;]*).*/\3/p' "$srcdir/docs/$page.md" | sed -E 's/  +.*//; s/ +$//'
done | sort -u >printed
: >run

# typed DIR COMMAND [PLACEHOLDER VALUE]...: run a printed command in a node's directory.  What a reader puts in for
# himself (KEY, a path of his machine) is replaced.
typed() {
	local dir=$1 line=$2
	grep -qxF -e "$line" printed || fail "no page has the command: $line"
	echo "$line" >>run
	shift 2
	while [ $# -gt 0 ]; do
		line=${line//"$1"/"$2"}
		shift 2
	done
	FEDCAT_DIR=$dir bash -c "$line" >out 2>err || fail "$line: $(cat err)"
}

expect 0 fedcat federation create "Health and Data" --out hd --member "nbs=Bureau,country=KE" \
	--member "uni=University,country=TZ" --member "moh=Ministry of Health,country=UG"
catalogue 2023 2024 >schools.json
sed 's/Rice/Hospital/g; s/rice/rice-yield/g' schools.json >hospitals.json

# publishing.md: the layout rules
printf '%s\n' 'Inventory,,' 'id,title,description' 'w,Wells,Depths' >inventory.csv
typed hd/nbs 'fedcat publish inventory.csv --dry-run --explain'
says out 'rows-above-header'

# commands.md: two sources of one member, and a receipt
typed hd/nbs 'fedcat publish schools.json --withdraw-missing'
typed hd/nbs 'fedcat publish hospitals.json --withdraw-missing --prefix hospital-'
says out 'new'
typed hd/nbs 'fedcat prove nbs/rice-yield-2024 --output rice.tlog-proof' nbs/ nbs/hospital-
typed hd/nbs 'fedcat verify rice.tlog-proof --charter hd/charter'
says out 'newest version'

# charter.md: founded from a table
printf 'name,title,country\nnbs,Bureau,KE\nuni,University,TZ\nmoh,Health,UG\nmet,Weather,KE\nfao,Food,IT\nsea,Sea,KE\n' >members.csv
typed . 'fedcat federation create "Health and Data" --members members.csv --council nbs,uni,moh,met,fao --threshold 3 --out hd' \
	'--out hd' '--out table'
says table/to_send/sea.txt "fedcat join charter"

# charter.md: decided with files, by two of three
typed hd/nbs 'fedcat charter propose --suspend moh' moh 'moh --output amendment-7.txt'
typed hd/nbs 'fedcat charter show amendment-7.txt'
says out moh
typed hd/uni 'fedcat charter sign amendment-7.txt'
typed hd/uni 'fedcat charter submit amendment-7.txt'
expect 0 fedcat charter submit amendment-7.txt --dir hd/nbs

# operating.md: a stick goes round
typed hd/nbs 'fedcat bundle export /media/usb/monday' /media/usb/ "$work/"
cp hd/charter charter
typed hd/nbs 'fedcat init --charter charter --dir mirror'
typed hd/nbs 'fedcat bundle import /media/usb/monday --dir mirror' /media/usb/ "$work/"
typed hd/nbs 'fedcat bundle export /media/usb/tuesday --since /media/usb/monday' /media/usb/ "$work/"
cp -r hd/nbs snapshot
typed hd/uni 'fedcat search rice --dir /mnt/snapshot/fedcat' /mnt/snapshot/fedcat snapshot
says out 'Rice yield'
typed hd/nbs 'fedcat audit --dir /var/lib/fedcat' /var/lib/fedcat hd/nbs

# operating.md: a copy of a node; its settings
typed hd/nbs 'fedcat backup /var/backups/nbs' /var/backups/nbs "$work/backup-of-nbs"
typed hd/nbs 'fedcat restore /var/backups/nbs --dir /var/lib/fedcat' /var/backups/nbs "$work/backup-of-nbs" \
	/var/lib/fedcat brought-back
typed hd/nbs 'fedcat backup /var/backups/rolled-back --dir /var/lib/fedcat' /var/backups "$work" /var/lib/fedcat snapshot
typed hd/nbs 'fedcat restore /var/backups/rolled-back --dir /var/lib/fedcat --yes' /var/backups "$work" /var/lib/fedcat snapshot
expect 4 fedcat publish schools.json --dir snapshot
typed hd/nbs 'fedcat config'
says out retention-days
typed hd/nbs 'fedcat harvests'

# charter.md: who asks to join is admitted; rules change; a key is replaced with a file that goes round
typed '' 'fedcat join https://data.example.org --as "moh=Ministry of Health,country=UG,sector=health" --dir moh' \
	https://data.example.org "hd/charter --wait no" '"moh=' '"who=' '--dir moh' '--dir who'
cp out request.txt
typed hd/nbs 'fedcat charter propose --admit-request request.txt' request.txt 'request.txt --output admitted.txt'
typed hd/nbs 'fedcat charter propose --licences https://creativecommons.org/licenses/by/4.0/,odbl --listings 50000 --retention 90' \
	'retention 90' 'retention 90 --output rules.txt'
typed hd/uni 'fedcat key rotate --output rotate.txt'
typed hd/nbs 'fedcat charter list'
typed hd/nbs 'fedcat members'
says out Bureau

# operating.md: who has only the member's key left, and another node's key, is named anew by a file
expect 0 fedcat publish schools.json --dir hd/uni
expect 0 fedcat bundle export first --dir hd/uni
expect 0 fedcat bundle import first --dir hd/nbs
expect 0 fedcat init --charter charter --key hd/uni/member.key --dir again
typed hd/nbs 'fedcat bundle export log'
typed again 'fedcat bundle import log'
expect 0 fedcat key make other.key
typed again 'fedcat key delegate KEY --role publisher --force-new-log' KEY "$(grep -oE '[0-9a-f]{64}' out | head -n 1)"
typed again 'fedcat bundle export named'
typed hd/nbs 'fedcat bundle import named'

# charter.md: of two members one has lost its key, and the spare one helps
mv hd before
typed '' 'fedcat federation create "Health and Data" --out hd --member "nbs=National Bureau of Statistics,country=KE" ...' \
	... '--member "uni=University,country=TZ"'
typed '' 'fedcat key make new.key --member'
key=$(grep -oE '[0-9a-f]{64}' out | head -n 1)
typed hd/nbs 'fedcat charter propose --rotate uni=KEY' KEY "$key"
mv hd/council-spare.key .
typed hd/nbs 'fedcat charter sign amendment-1.txt --key council-spare.key'
typed hd/nbs 'fedcat charter submit amendment-1.txt'

# What needs several running nodes is run by other tests, which are named here.
while read -r test line; do
	[ -x "$srcdir/tests/cli/$test" ] || fail "there is no $test"
	grep -qxF -e "$line" printed || fail "no page has the command: $line"
	echo "$line" >>run
done <<'EOF'
test_admit.sh fedcat charter propose --admit-request inbox/ --online
test_feed.sh fedcat feed postgresql://analyst@localhost/catalogue
test_opensearch.sh fedcat feed opensearch https://search.example.org:9200
test_harvests.sh fedcat harvest --once
test_motions.sh fedcat charter vote ID
test_motions.sh fedcat charter propose --online --suspend moh
test_motions.sh fedcat charter vote 3f9a07c1
test_edition.sh fedcat charter propose --edition 2 --online
test_base.sh fedcat charter propose --base https://data.example.org --online
test_rotate.sh fedcat key rotate --online
test_dictionary.sh fedcat dictionary add /usr/share/dictd/freedict-*.index
EOF

comm -23 printed <(sort -u run) >left
[ ! -s left ] || fail "the manual has commands that no test runs: $(cat left)"
echo "$(wc -l <printed) commands of the manual do what they say"

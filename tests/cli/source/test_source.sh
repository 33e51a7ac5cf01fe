#!/bin/sh
# `publish --source` and `source`, without and with a running node.
. "${srcdir:?}/tests/cli/source.sh"

# answers CODE KEYS ARGUMENT...: type one key at each question on a terminal, and then Enter.  LAST answers the last one.
answers() {
	python3 - "$@" <<'PYTHON' || fail "at the question: $*"
import os, pty, re, sys
pid, terminal = pty.fork()
if pid == 0:
    os.execvp("fedcat", ["fedcat", *sys.argv[3:]])
keys, screen = iter(sys.argv[2].split()), b""
try:
    while chunk := os.read(terminal, 4096):
        screen += chunk
        if re.search(rb"(n\]|N\]|\]:|\):|none:) $", screen):
            key = os.environ.get("LAST", "") if b"Publish now?" in screen else next(keys, "")
            os.write(terminal, key.encode() + b"\n")
            screen = b""
except OSError:
    pass
sys.exit(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]) != int(sys.argv[1]))
PYTHON
}

layouts() {
	cat >health.csv <<-END
		ID,Title,Description,Shelf,Publish on portal?
		1,Clinics,Locations of clinics,shelf-a,yes
		2,Beds,Beds by ward,shelf-b,yes
		3,Patients,Register of patients,shelf-c,no
	END
	exits 2 publish health.csv --reviewed=1
	exits 2 publish health.csv --source 'a b'
	exits 4 publish health.csv --source health --yes
	says 'Shelf not published shelf-a'
	gives '.new == 2' publish health.csv --source health --dry-run --accept-layout
	answers 4 "$(printf 'y\nn')" publish health.csv --source health
	answers 4 y publish health.csv --source health
	answers 130 "$(printf '\003')" publish health.csv --source health
	gives '.sources == []' source
	is_absent Clinics
	LAST=y answers 0 y publish health.csv --source health --prefix h-
	is_absent shelf-a

	sed -i '1s/$/,Keywords/; 2,$s/$/,wards/' health.csv
	echo '4,Nurses,Staff by district,shelf-d,approved,staff' >>health.csv
	gives '.new + .changed == 0 and .new_columns == ["Keywords"] and .new_values[0].value == "approved"' \
		publish health.csv --source health --accept-layout --yes
	exits 0 source show health
	says 'h-4: "Publish on portal?" is "approved"'
	exits 3 source set health --release h-9
	exits 4 source set health --release h-4
	exits 2 source set health --map Keywords=nonsense
	exits 0 source set health --map Keywords=keyword --public approved
	gives '.new == 1 and .changed == 2 and .new_columns == []' publish health.csv --source health
	gives '.withdrawn == 1' publish health.csv --source health --private approved --yes

	cut -d, -f1-4 health.csv >cut.csv
	! fedcat publish cut.csv --source health --withdraw-missing --yes || fail "no visibility column"
	is_absent Patients
	! fedcat publish health.csv --source health --map Typo=identifier || fail "no identifier column"
	gives '.unchanged == 2' publish health.csv --source health
}

separation() {
	printf 'ID,Title,Description,Shelf\n1,Roads,Paved roads,rack-a\n2,Bridges,Spans,rack-b\n' >plain.csv
	gives '.new == 2' publish plain.csv --map Shelf=keyword
	printf 'ID,Title,Description,Shelf\n1,Schools,All schools,box-a\n2,Exams,Pass rates,box-b\n' >schools.csv
	gives '.new == 2 and .withdrawn == 0 and .prefix == "schools-"' \
		publish schools.csv --source schools --accept-layout --withdraw-missing --yes
	is_absent box-a
	gives '.changed == 2' publish schools.csv --source schools --map Shelf=extra
	gives '.unchanged == 2 and .withdrawn == 0' publish plain.csv --withdraw-missing --yes
	gives '.unchanged == 2' publish health.csv --source health
	lines 9 9 >single.jsonl
	gives '.new == 1' publish single.jsonl
	gives '.unchanged == 2 and .withdrawn == 0 and .prefix == ""' \
		publish plain.csv --source roads --accept-layout --withdraw-missing --yes
	sed -i '$d' plain.csv
	gives '.withdrawn == 1 and .live == 6' publish plain.csv --source roads --withdraw-missing --yes
	gives '.unchanged == 1 and .withdrawn == 0' publish single.jsonl --source single --withdraw-missing --yes
}

# edit ID FILTER: change a listing outside its source.
edit() {
	fedcat export --format native | jq -c "select(.id == \"$1\") | .listing |= ($2)" >edit.jsonl
	gives '.changed == 1' publish edit.jsonl
}

conflicts() {
	edit schools-1 '.title.und = "Edited schools" | .description.und = "Edited text"'
	edit schools-2 '.title.und = "Edited exams" | .version = "edited-version"'
	gives '.unchanged == 2 and .conflicts == 0' publish schools.csv --source schools
	sed -i 's/Schools,All/Academies,Most/; s/Exams/Tests/' schools.csv
	gives '.held_ids[0].hold.reason == "replaced"' publish schools.csv --source schools
	exits 0 publish schools.csv --source schools --report report.csv --release schools-1
	says 'change:schools-2 Tests The title was edited to "Edited exams", and the input now has "Tests".'
	grep -q 'conflict.*schools-1.*/description/und' report.csv || fail "$(cat report.csv)"
	exits 4 source set health --take-source schools-2 --property /title
	exits 0 source set schools --take-source schools-2
	gives '.changed == 2 and .conflict_ids == [{id: "schools-1", paths: ["/description/und"]}]' \
		publish schools.csv --source schools --take-source schools-1 --property /title
	gives '.changed == 0' publish schools.csv --source schools --keep-edit schools-1
	gives '.conflicts == 0' publish schools.csv --source schools
	for text in Academies Tests 'Edited text' edited-version; do is_public "$text"; done
	exits 3 source set schools --take-source schools-2
	gives '.erased_older == 2' publish schools.csv --source schools --erase-older
	gives '.unchanged == 2 and .held == 0' publish schools.csv --source schools
	is_public 'Edited text'
}

holds() {
	printf 'Title,Description,Publish on portal?\nWells,Depths of wells,yes\nOwners,Names of owners,yes\n' >water.csv
	gives '.new == 2' publish water.csv --source water --accept-layout --withdraw-missing
	id=$(fedcat export --format native | jq -r 'select(.listing.title.und == "Owners") | .id')
	exits 0 withdraw "$id" --erase
	sed -i 's/^Wells/Boreholes/' water.csv
	gives '.new == 0 and .changed == 1 and .held_ids[0].hold.reason == "erased"' publish water.csv --source water --yes
	exits 0 source remove water
	exits 3 source show water
	gives '.new == 0 and .unchanged == 1 and .held == 1' publish water.csv --source water --accept-layout
	is_absent Owners
	exits 0 source set water --release "$id"
	gives '.new == 1' publish water.csv --source water
	exits 0 source set water --hold "$id"
	sed -i 's/Names/Addresses/; s/wells,yes/wells,no/' water.csv
	gives '.changed == 0 and .held == 1 and .withdrawn == 1' publish water.csv --source water --private no --yes
}

settings() {
	{ lines 1 2 && echo '{"id": "bad", "listing": {}}'; } >rice.jsonl
	exits 5 publish rice.jsonl --source rice --strict
	exits 3 source set rice --title Rice
	sed -i '$d' rice.jsonl
	gives '.new == 2' publish rice.jsonl --source rice --strict --default license=CC0-1.0
	exits 2 source set rice --default colour=red
	exits 0 source set rice --default publisher=Farms --default contact=desk@example.org --default country=KE \
		--default theme=Agriculture
	gives '.changed == 2' publish rice.jsonl --source rice
	gives '.listing | .license == "CC0-1.0" and .contact == [{email: "desk@example.org"}]' show rice-rice-1
	exits 2 source set rice --every 6h
	exits 2 source set rice --url "file://$work/rice.jsonl"
	exits 0 source set rice --url https://portal.example.org/ --every 6h
	gives '.unchanged == 2' publish rice.jsonl --source rice
	gives '.kind == "portal" and .portal.every_s == 21600 and .listings == 2' source show rice
	gives '.kind == "file"' source set rice --url ''
	exits 0 source
	says 'rice file rice- 2 0'
}

# Adoption publishes no column or row that was not published before.
adoption() {
	echo '5,Drugs,Stocks of drugs,shelf-e,perhaps,stock' >>health.csv
	sed -i /^4/d health.csv
	gives '.new == 0' publish health.csv --source health
	exits 0 source remove health
	gives '.new == 0 and .unchanged == 2' publish health.csv --source health --accept-layout
	printf 'ID,Title,Description,Back Room\n1,Ports,Sea ports,r1\n' >ports.csv
	gives '.new == 1' publish ports.csv --prefix p-
	sed -i '1s/$/,Top Drawer,Shelf/; 2s/$/,d1,s1/' ports.csv
	gives '.unchanged == 1 and .prefix == "p-"' publish ports.csv --source ports --accept-layout
}

# An unclear answer holds its row, whichever column decides visibility.
unclear_answers() {
	cat >legal.csv <<-END
		ID,Title,Description,Publish on portal?,Confidential?
		1,Courts,Locations of courts,yes,no
		2,Judges,Addresses of judges,yes,yes
		3,Fines,Fines by district,no,no
		4,Appeals,Pending appeals,ask legal,no
	END
	gives '.new == 1 and .layout.visibility.column == "publishonportal"' publish legal.csv --source legal --dry-run
	gives '.new == 1' publish legal.csv --source legal --dry-run --map 'Confidential?=visibility'
	echo '5,Prisons,Capacity of prisons,yes,ask legal' >>legal.csv
	gives '.new == 1' publish legal.csv --source legal --accept-layout
	is_public Courts
}

renamed_columns() {
	exits 0 source show legal
	says 'Publish on portal? not published; decides'
	sed -i '1s/ID/Ref/; 1s/Publish on portal?/Online/' legal.csv
	sed '2,$s/^/x/' legal.csv >renumbered.csv
	! fedcat publish renumbered.csv --source legal >out 2>err || fail "no identifier column"
	says 'identifier column "ID" is missing'
	set -- publish legal.csv --source legal --map ID=none --map Ref=identifier
	! fedcat "$@" >out 2>err || fail "no visibility column"
	says 'deciding column "Publish on portal?" is missing'
	gives '.unchanged == 1 and .new == 0' "$@" --map 'Publish on portal?=none' --map Online=visibility \
		--public yes --private no
}

categories() {
	cat >class.csv <<-END
		ID,Title,Classification
		p,Parks,Open
		s,Salaries,Confidential
		w,Witnesses,Restricted Confidential
		k,Keys,For government use
		t,Tunnels,3
		b,Bunkers,
	END
	set -- publish class.csv --source class
	gives '.new == 1 and (.new_values | length) == 4' "$@" --accept-layout
	gives '.new == 0' "$@" --accept-layout --yes --public Confidential
	exits 0 source set class --public 'Classification=For government use' --private 3
	gives '.new == 1 and (.new_values | length) == 2' "$@"
	is_public Keys
	sed -i '1s/Classification/Tier/' class.csv
	! fedcat "$@" >out 2>err || fail "no classification column"
	says 'column "Classification" is missing'
	gives '.new == 0 and .unchanged == 2' "$@" --map Classification=none --map Tier=omit --public Tier=Open

	printf 'ID,Title,Tier,Sensitivity\nm,Moles,Open,Eyes only\nv,Vaults,Open,Secret\n' >class.csv
	gives '.new == 0' "$@"
	gives '.new == 0' "$@" --map Sensitivity=omit
	gives '.new == 1' "$@" --map Sensitivity=none --map Sensitivity=accessRights
	gives '.new == 1' "$@" --answer value:Sensitivity=Secret=none
	is_public '"accessRights":"Secret"'
}

published_columns() {
	set -- publish terms.csv --source terms
	printf 'ID,Title,Keywords,Access\nq,Quarries,stone,Restricted\n' >terms.csv
	gives '.new == 1' "$@" --accept-layout
	for headings in Keywords,Level Keywords Access,Access; do
		printf 'ID,Title,%s\nf,Foundries,x\n' "$headings" >terms.csv
		! fedcat "$@" --accept-layout --yes >out 2>err || fail "read with $headings"
		says 'is missing'
	done
	printf 'ID,Title,Tags,Access\nq,Open quarries,gossip,Restricted\n' >terms.csv
	exits 1 "$@"
	says 'is missing'
	gives '.listing | .title.und == "Open quarries" and (.keyword | tostring | contains("stone"))' show terms-q
	printf 'ID,Title,Keywords,Access\nq,Quarries,stone,Restricted\n' >terms.csv
	gives '.changed == 1' "$@"
	is_absent Foundries
	printf 'ID,Title,Keywords,Level\nq,Quarries,stone,Restricted\n' >terms.csv
	gives '.unchanged == 1' "$@" --map Level=accessRights
	printf 'ID,Title,Level\nq,Quarries,Restricted\n' >terms.csv
	gives '.changed == 1' "$@"
}

meanings() {
	set -- publish paid.csv --source paid
	printf '%s\n' 'ID,Title,Licence,Access' 'a,Pylons,CC0,Public' 'b,Meters,,Commercial' >paid.csv
	exits 2 "$@" --accept-layout --answer value:Access=Commercial=dear
	gives '.new == 2 and (.layout.meanings | tostring | contains("Commercial") | not)' \
		"$@" --accept-layout --answer value:Access=Commercial=request
	gives '.listing.accessRights | endswith("RESTRICTED")' show paid-b
	echo 'c,Cables,,Partners' >>paid.csv
	sed -i 1s/Licence/License/ paid.csv
	gives '.unchanged == 2 and .new == 0 and .questions[0].name == "value:Access=Partners"' "$@"
	exits 0 source set paid --answer value:Access=Partners=listed
	gives '.new == 1 and .questions == []' "$@"
	gives '.listing.accessRights | endswith("NON_PUBLIC")' show paid-c
	sed -i '1s/$/,Rights/; 2s/Pylons/Towers/; 2,$s/$/,Ask first/' paid.csv
	echo 'd,Poles,CC0,Public,' >>paid.csv
	gives '.new == 0 and .changed == 1 and .questions[0].name == "column:Rights"' "$@"
	gives '.new == 1 and .questions == []' "$@" --answer column:Rights=rights
}

found offline online
start online
for member in offline online; do
	export FEDCAT_DIR="$work/federation/$member"
	layouts
	separation
	conflicts
	holds
	settings
	adoption
done
unclear_answers
renamed_columns
categories
published_columns
meanings
stop online

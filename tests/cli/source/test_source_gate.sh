#!/bin/sh
# Only a statement lifts a restriction (node/source/gate.h).
. "${srcdir:?}/tests/cli/source.sh"
found nbs
export FEDCAT_DIR="$work/federation/nbs"

record() { echo '{"dataset": [{"identifier": "s", "title": "Clinic visits"'"$1"'}]}' >data.json; }
portal() {
	filter=$1
	shift
	gives "$filter" publish data.json --source portal "$@"
}
absent='.conflict_ids[0].reason == "absent"'
lifted='.conflicts == 0 and .loosened == 1'
restrict() {
	record ', "accessLevel": "non-public"'
	portal '.conflicts == 0'
	record ''
}

# A missing value stays on every run, until a statement replaces it.
restrict
portal "$absent" --yes
portal "$absent and .unchanged == 1"
exits 5 publish data.json
says 'taken by source portal'
record ', "accessLevel": "n/a", "description": "By month"'
portal "$absent and .changed == 1"
is_public non-public
record ', "accessLevel": "public"'
portal "$lifted"

# A confirmation covers only the reported record.
restrict
portal "$absent"
record ', "description": "By year"'
portal "$absent" --take-source s
portal "$lifted" --take-source s
restrict
portal "$absent"
exits 0 source set portal --take-source s
portal "$lifted"
restrict
portal "$lifted" --absent-terms remove

# A default is no value, but changing it is a statement, for one run.
exits 0 source set portal --default license=CC0-1.0
record ', "rights": "No AI training"'
portal '.changed == 1'
record ''
portal "$absent and .unchanged == 1"
record ', "license": "CC-BY-NC-4.0"'
portal "$absent"
portal "$lifted" --take-source s
record ''
portal "$absent and .unchanged == 1"
exits 0 source set portal --default license=ODbL-1.0
portal "$lifted"

# A file keeps its terms when it moves.
link() { record ', "distribution": [{"downloadURL": "https://example.org/'"$1"'"'"$2"'}]'; }
link 1.csv ', "license": "CC-BY-ND-4.0"'
portal '.changed == 1'
link 2.csv ''
portal "$absent and .changed == 1"
portal "$absent and .unchanged == 1"
link 2.csv ', "license": "CC0-1.0"'
portal "$lifted"

table() { printf '%s\n' ID,Title,Description,Link "$@" >list.csv; }
list() {
	name=$1 filter=$2
	shift 2
	gives "$filter" publish list.csv --source "$name" --accept-layout "$@"
}
holds() { echo "[.held_ids[].hold.reason] == [$1]"; }

# An erased text returns neither under its id nor under another.
table '1,Wells,Dug by Okoth,https://example.org/w'
list water '.new == 1'
table '1,Wells,Dug by hand,https://example.org/w'
list water '.changed == 1' --erase-older
table '1,Wells,Dug by Okoth,https://example.org/w'
list water '.conflict_ids[0].reason == "erased"'
list copy "$(holds '"like_erased"')" --yes
is_absent Okoth
list water '.changed == 1' --take-source water-1

# Merged lists, with more rows on one link than a bucket of the index takes.
table
seq 40 | sed 's|.*|&,Road &,Traffic on road &,https://example.org/roads|' >>list.csv
list roads '.new == 40'
exits 0 withdraw roads-38 --erase
exits 0 withdraw roads-39
table
seq 38 40 | sed 's|.*|x&,Street &,Traffic on road &,https://example.org/roads|' >>list.csv
list all "$(holds '"like_erased", "like_withheld", "duplicate"')"
fedcat publish list.csv --json >out 2>err || :
is_absent Street
list all '.new == 1 and .held == 2' --yes
exits 0 source set all --release all-x38 --release all-x39
sed -i 's/Street 38/Lane 38/' list.csv
list all ".new == 1 and $(holds '"like_erased"')"

# An erased listing of a plain run returns through no source, and under no id.
table 'p,Ports,Cargo by port,https://example.org/p'
gives '.new == 1' publish list.csv
exits 0 withdraw p --erase
gives '.new == 0 and .held_ids[0].hold.reason == "erased"' publish list.csv
list ports "$(holds '"like_erased"')" --prefix ports-
gives '.new == 1 and .loosened == 0' publish list.csv --dry-run --release p --yes
table 'q,Ports,Cargo by port,https://example.org/p' 'r,Rails,Laid by Wafula,https://example.org/r'
gives ".new == 1 and $(holds '"like_erased"')" publish list.csv

# Erased texts wait too.
table 'r,Rails,Laid by hand,https://example.org/r'
gives '.changed == 1 and .loosened == 0' publish list.csv --erase-older
table 'r,Rails,Laid by Wafula,https://example.org/r'
gives '.changed == 0 and .questions[0].reason == "erased"' publish list.csv

# An omitted column leaves the edits of rows that return after being withdrawn, held or missing.
staff() { printf '%s\n' 'ID,Title,Contact name,Contact email,Confidential?' 1,Inns,Desk,,no "$@" >list.csv; }
edit_contacts() {
	fedcat export --format native |
		jq -c 'select(.id | test("^staff-[234]")) | .listing.contact[0].url = "https://example.org/help"' >edits.jsonl
	gives '.changed == 3' publish edits.jsonl
}
set -- 2,Mills,Desk,jane@example.org,no 3,Kilns,Desk,jane@example.org,no 4,Looms,Desk,jane@example.org,no
staff "$@"
list staff '.new == 4'
edit_contacts
staff "$1" "$2"
list staff '.withdrawn == 1' --withdraw-missing --yes
staff 2,Mills,Desk,jane@example.org, # an empty cell only holds its row
list staff '.changed == 1' --map 'Contact email=omit'
exits 0 show staff-2 --json
! grep -F jane@ out || fail "the held row keeps the omitted column"
staff "$@"
list staff '.conflicts == 0 and .new + .changed == 3'
is_absent jane@
edit_contacts
sed -i s/Desk/Office/ list.csv
list staff '.conflicts == 3'

# --include applies to one run, and decides no value of the layout.
printf '%s\n' 'ID,Title,Publish on portal?,Classification' 1,Oaks,yes,Open 2,Elms,no,Open 3,Firs,yes,Official >list.csv
list trees '.new == 3' --include private,draft,deleted,embargoed,hidden
printf '%s\n' 4,Yews,no,Open 5,Yewberries,yes,Official >>list.csv
list trees '.new == 0 and .withdrawn == 2' --yes
is_absent Yew

# A published row that is held takes stricter terms and omissions, and nothing else.
mines() { printf '%s\n' 'ID,Title,Description,Licence,Surveyor,Confidential?' "1,Quarries,$1,$2,Okello,$3" >list.csv; }
mines Granite CC0-1.0 no
list mines '.new == 1' --map Surveyor=extra
mines Uranium CC-BY-NC-SA-4.0 ''
list mines '.changed == 1' --map Surveyor=omit --dry-run
is_public Okello
list mines '.changed == 1 and .waiting == 1' --map Surveyor=omit
is_absent Okello
for licence in CC-BY-NC-SA-4.0 CC0-1.0; do
	mines Uranium "$licence" ''
	list mines '.changed == 0 and .waiting == 1'
done
is_absent Uranium
exits 0 show mines-1 --json
says BY-NC-SA
says Granite

# A held row does not undo the change of an earlier row with its id.
mines Slate CC-BY-NC-SA-4.0 no
echo 1,Pits,Uranium,CC-BY-NC-ND-4.0,Okello, >>list.csv
list mines '.changed == 1'
is_public Slate

# A new column of restrictions holds its rows when it is omitted, but not after "none".
ponds() { printf '%s\n' "ID,Title$1" "1,Carp $3$2" "2,Trout $3${2:+,On request}" >list.csv; }
ponds ,Sharing ,Public a
list ponds-a '.new == 1 and .waiting == 1' --map Sharing=omit
list ponds-a '.new == 1 and .waiting == 0' --public 'Sharing=On request'
ponds ,Sharing ,Public b
list ponds-b '.new == 2' --map Sharing=none
for way in run set; do
	ponds '' '' "$way"
	list "ponds-$way" '.new == 2'
	ponds ,Sharing ,Public "$way again"
	[ "$way" = run ] || exits 0 source set ponds-set --map Sharing=omit
	[ "$way" = set ] || list ponds-run '.changed == 1 and .waiting == 1' --map Sharing=omit
	list "ponds-$way" '.waiting == 1'
	is_absent "Trout $way again"
done
exits 0 source set ponds-set --map Sharing=none
list ponds-set '.new == 1 and .waiting == 0' # the unknown value had withdrawn it

#!/bin/sh
# Another format, a typing error or half a decision must not publish what a source withholds.
. "${srcdir:?}/tests/cli/source.sh"
found nbs
export FEDCAT_DIR="$work/federation/nbs"

cat >t.csv <<END
id,title,description,license,Access,Contact,Status,Classification
1,Rent petitions,To the board,CC0-1.0,non-public,a@secret.org,Published,Public
2,Flood index,By district,CC-BY-NC-4.0,public,b@secret.org,Published,Public
3,Campaign finance,Filings,CC0-1.0,public,c@secret.org,Published,Tier 5
4,Informants,Names,CC0-1.0,public,d@secret.org,Internal,Public
END
sed 1d t.csv | jq -Rn '{dataset: [inputs | split(",") |
	{identifier: .[0], title: .[1], description: .[2], contactPoint: {hasEmail: .[5]}}]}' >t.json
echo '<!DOCTYPE html><html><script type="application/ld+json">{"@context": "https://schema.org",
	"@type": "Dataset", "name": "Informants", "description": "secret.org"}</script></html>' >t.html

# An omission must match a column.
exits 4 publish t.json --source s --accept-layout --map contactPoint=omit
says 'not a table'
exits 4 publish t.csv --source s --accept-layout --map Contakt=omit
exits 4 publish t.json --map contactPoint=omit
says 'matches no column'
exits 4 publish t.csv --map Contakt=none
says 'matches no column'
echo 'Contakt=none' >"$FEDCAT_DIR/columns" # as saved by a run with another file
exits 0 publish t.csv --dry-run --map Contakt=none
rm "$FEDCAT_DIR/columns"
gives '.new == 3' publish t.csv --source s --accept-layout --map Contact=omit \
	--map Status=visibility --public 'Classification=Tier 5'
exits 0 source set s --map Descripton=omit
says 'matches no known column'
gives '.unmatched_columns == ["descripton"]' publish t.csv --source s
gives '.unmatched_columns == []' publish t.csv --source s --map Descripton=

# A layout cannot be applied to other formats.
for file in t.json t.html; do
	exits 1 publish "$file" --source s --accept-layout --yes
	says 'not a table'
done
exits 4 publish t.json
says 'add --source s'
is_absent secret.org

# Unrecognised text lifts no ban.
sed 's/non-public/see notes/; s/CC-BY-NC-4.0/see notes/' t.csv >v.csv
gives '.conflicts == 2 and .changed == 0' publish v.csv --source s --answer column:Access=written
gives '.conflicts == 1 and .loosened == 1' publish v.csv --source s --take-source 2
gives '.conflicts == 0' publish t.csv --source s

# A renamed column needs both halves of the decision.
for column in Status Classification Access; do
	sed "1s/$column/Who/" t.csv >v.csv
	exits 1 publish v.csv --source s --map "$column=none"
	says 'the new column "Who"'
done
exits 0 source set s --map Access=none
exits 1 publish v.csv --source s
gives '.changed == 0 and .layout.retired == null' publish v.csv --source s --map Who=accessRights

# A private category withdraws.
exits 0 source set s --private 'Classification=Tier 5'
gives '.withdrawn == 1' publish v.csv --source s --yes

exits 0 publish t.csv --source typo --accept-layout --dry-run
says 'updates an existing source'

# The file of a removed source is still recognised.
exits 0 source remove s
exits 4 publish t.csv
says 'removed source "s"'
gives '.changed == 2' publish t.csv --yes --dry-run
exits 0 publish t.csv --source s --accept-layout
is_absent secret.org

# A licence that the gate kept is not an edit, so its file can be removed.
files() {
	echo '{"dataset": [{"identifier": "f", "title": "Ferries", "distribution": ['"$2"']}]}' >f.json
	gives "$1" publish f.json --source ferries
}
for name in 1 2; do
	files '.conflicts == 0' '{"downloadURL": "https://example.org/1", "license": "CC-BY-NC-4.0"}'
	files '.conflicts == 1' '{"downloadURL": "https://example.org/'$name'"}'
	files '.conflicts == 0 and .changed == 1' ''
done

# A [harvest] section does not publish an omitted column under another heading, or in another format.
printf '[harvest bees]\nsource = %s\nprefix = b-\nmap = Keeper=omit\n' "$PWD/b.csv" >>"$FEDCAT_DIR/config"
printf 'id,title,description,Keeper\n1,Hives,Counts,k@secret.org\n' >b.csv
set -- --source bees --prefix b- --map Keeper=omit
gives '.new == 1' publish b.csv "$@"
sed -i s/Keeper/Owner/ b.csv
gives '.changed == 0 and [.questions[].name] == ["column:Owner"]' publish b.csv "$@"
exits 1 publish t.json "$@"
is_absent k@secret.org

# Its held rows take stricter terms, and nothing else.
printf '[harvest mines]\nsource = %s\nprefix = m-\n' "$PWD/m.csv" >>"$FEDCAT_DIR/config"
mines() {
	printf '%s\n' 'id,title,description,Licence,Public' "1,Quarries,$1,$2,$3" 2,Pits,Clay,,yes 3,Shafts,Gold,,no >m.csv
	gives "$4" publish m.csv --source mines --prefix m- --withdraw-missing
}
mines Granite CC0-1.0 yes '.new == 2'
mines Uranium CC-BY-NC-SA-4.0 '' '.changed == 1 and .withdrawn == 0 and .left_out == 2'
mines Uranium CC0-1.0 '' '.changed == 0 and .withdrawn == 0'
is_absent Uranium
is_absent Shafts
exits 0 show m-1 --json
says BY-NC-SA
mines Slate CC-BY-NC-SA-4.0 yes '.changed == 1 and .conflicts == 0'

#!/bin/sh
# The sources of make_sources.sh are read with the current rules, and sign only what somebody accepted.
. "${srcdir:?}/tests/cli/source.sh"
export FEDCAT_DIR="$work/federation/nbs"

restore() {
	rm -rf federation
	tar -xJf "$srcdir/tests/upgrade/sources-67785c4.tar.xz" --no-same-owner
	fedcat confirm --sole-copy >/dev/null
}
has() { fedcat show "nbs/$1" --json | jq -e ".listing | $2" >/dev/null || fail "$1: not $2"; }
asked='[.questions[] | select(.reason == "rules") | .name] | unique'

# An unchanged file signs nothing, however often it runs.
restore
for _ in 1 2; do
	gives ".changed == 0 and ($asked) == [\"change:list-a\", \"change:list-c\", \"change:list-d\"]" \
		publish list.csv --source list
done
exits 0 source show list
says 'change:list-a'

# A row without a difference has got a current base.  Stricter terms do not wait, but the rest of their row does.
sed -i 's/Depths/Depths in metres/; /^d,/s/CC BY/CC BY-NC/' list.csv
gives '.changed == 2' publish list.csv --source list
has list-b '.description[] == "Depths in metres"'
has list-d '(.license | test("NC"; "i")) and .language == ["go"]'

# Each answer covers its own row, and a refusal lasts.
gives ".changed == 1 and ($asked) == [\"change:list-d\"]" publish list.csv --source list \
	--answer change:list-a=accept --answer change:list-c=refuse
has list-a '.language == null and .original["/language"] == "Java, Go"'
gives '.changed == 1 and .questions == []' publish list.csv --source list --current-rules --dry-run
gives ".changed == 0 and ($asked) == [\"change:list-d\"]" publish list.csv --source list
exits 0 source set list --current-rules
gives '.changed == 1 and .questions == []' publish list.csv --source list
has list-c '.language == ["go"]'
has list-d '.language == null and .original["/language"] == "Perl, Go"'
gives '.unchanged == 4' publish list.csv --source list

# A new row gets the current rules at once.
restore
printf '%s\n' 'e,Gauges,Heights,"Lisp, Go",CC BY 4.0,' 'f,Sluices (Not for sale),Openings,,CC BY 4.0,' >>list.csv
gives '.new == 1 and .changed == 0' publish list.csv --source list
has list-e '.language == null'

# Nobody would answer for a source with a URL.
gives '.changed == 1 and .questions == []' publish portal.csv --source portal

# A column of fees that was never published stays private, and "Free" is no stricter term.
gives ".changed == 0 and ($asked) == [\"change:fees-b\"]" publish fees.csv --source fees
gives '.changed == 1' publish fees.csv --source fees --current-rules
has fees-a '.extra.accessFee == "EUR 9"'
has fees-b '.extra.accessFee == "Free"'

# A layout of version 3 signs a correction at once.  A claim that was a guess stays until its answer.
gives '.changed == 1 and [.questions[].name] == ["value:Personal data=Partly masked"]' publish terms.csv --source terms
has terms-c '.extra.personalData == true'
has terms-d '.extra.personalData == false'

# A policy equals its earlier form, which had a redundant rule, and does not look edited.
has terms-a '.policy | tostring | test("hasPart")'
sed -i '/^[cd],/d; /^b,/s/No,No/Yes,No/' terms.csv
gives '.changed == 1 and .unchanged == 1 and .conflicts == 0' publish terms.csv --source terms
has terms-b '.policy | tostring | test("prohibition") | not'

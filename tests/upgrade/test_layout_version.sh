#!/bin/sh
# A source of 0.8.0 keeps its reading, and 0.8.0 refuses a new source.
. "${srcdir:?}/tests/cli/source.sh"
old=$("$srcdir/tests/upgrade/build_release.sh" 0.8.0) || exit
found nbs
export FEDCAT_DIR="$work/federation/nbs"

# table NAME HEADING PRICE
table() {
	printf '%s\n' "ID,Title,Description,$2,Lifecycle" "${1}1,Rates $1,By lane,500,Active" \
		"${1}2,Calls $1,By port,$3,Active" "${1}3,Slots $1,By line,70,Planned" >"$1.csv"
}
set -- --accept-layout --default accessRights=restricted

table before 'Price NET' Free
table plain 'Price/year' 2000
"$old/fedcat" publish before.csv --source before "$@"
"$old/fedcat" publish plain.csv --prefix p-
gives '.unchanged == 3' publish before.csv --source before "$@"
gives '.unchanged == 3' publish plain.csv --prefix p-

table after 'Price NET' Free
gives '.new == 2' publish after.csv --source after "$@"
is_public 'Price NET: 500'
is_public '"Free"'

"$old/fedcat" publish before.csv --source before --json | jq -e '.unchanged == 3'
! "$old/fedcat" publish after.csv --source after >out 2>err || fail "0.8.0 read a layout of version 3"
says 'unknown parameter'
gives '.unchanged == 2' publish after.csv --source after

# Default terms reach the priced rows of an earlier source only when the defaults change.
printf '%s\n' ID,Title,Description,Price t1,Tides,Hourly,5 t2,Winds,Daily,6 t3,Fogs,Yearly,7 >terms.csv
"$old/fedcat" publish terms.csv --source terms "$@" --default rights='No resale'
gives '.unchanged == 3' publish terms.csv --source terms "$@" --default rights='No resale'
gives '.changed == 3' publish terms.csv --source terms --default rights='No resale or lending'
is_public 'No resale or lending'
gives '.unchanged == 3' publish terms.csv --source terms

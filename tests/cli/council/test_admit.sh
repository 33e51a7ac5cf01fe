#!/bin/sh
# Many ask to be admitted, and one amendment admits them: from a directory, or from a file with all that was printed.
set -eu
. "${srcdir:?}/tests/cli/lib.sh"

expect 0 fedcat federation create Many --out many --member "one=One,country=KE"
mkdir inbox
for i in 1 2 3 4 5; do
	expect 0 fedcat join many/charter --as "m$i=Member $i,country=UG,address=127.0.0.1:1" --dir "m$i"
	cp out "inbox/m$i.txt"
done
count() { fedcat charter show --dir many/one --json | jq -c '[.amendment, (.members | length)]'; }

{ cat inbox/m1.txt; echo "Dear all,"; cat inbox/m2.txt inbox/m1.txt; } >mailbox # one asked twice
expect 0 fedcat charter propose --admit-request mailbox --dir many/one
says out "admit m2 (Member 2)"
says out "127.0.0.1:1 (the node of m2) is not reachable from this machine: "
[ "$(count)" = "[1,3]" ] || fail "of a mailbox: $(count)"

# One that is damaged is named, and nobody is admitted.
grep -v END inbox/m5.txt >inbox/m6.txt
expect 0 fedcat join many/charter --as "m4=Member 4,country=UG" --dir again # its first key is lost
cp out inbox/m7.txt
expect 4 fedcat charter propose --admit-request inbox --dir many/one
says err "inbox/m6.txt: no valid join request found"
says err "inbox/m7.txt: another join request for m4 has a different key"
rm inbox/m6.txt inbox/m7.txt
expect 0 fedcat charter propose --admit-request inbox --dir many/one
[ "$(count)" = "[2,6]" ] || fail "of a directory: $(count)"
expect 3 fedcat charter propose --admit-request inbox --dir many/one
says err "contains no join request from a new member"

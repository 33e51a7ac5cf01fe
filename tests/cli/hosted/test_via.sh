#!/bin/sh
# A member without a node joins, publishes through a host, loses its store, changes hosts and has its key replaced.
. "${srcdir:?}/tests/cli/via.sh"

says "fedcat publish FILE --via $a --dir"
mv out request.txt
lines 1 3 >data.jsonl
exits 6 ngo publish data.jsonl --via "$a"
says "has not admitted this member yet"
exits 2 ngo publish data.jsonl --via http://host.example
exits 2 ngo publish data.jsonl --via "$a" --witnesses 1
exits 4 b publish data.jsonl --via "$a"
says "while fedcatd is running"
amend --admit-request request.txt

on ngo publish data.jsonl --via "$a" --dry-run --json
reports '.new == 3 and .via.batches_sent == 0 and .via.nodes_asked == 1'
[ ! -e "$(dir ngo)/host" ] || fail "a dry run remembered the host"
! grep -q POST mock-a/requests || fail "a dry run sent a batch"

# A refused batch is kept, and a command without --via sends it.
exits 4 ngo publish data.jsonl --via "$a" --json
reports '.complete == false and .via.entries_unsent == 5'
says "fedcat host add"
on a host add ngo
on ngo publish data.jsonl --json
reports '.unchanged == 3 and .complete and .via.batches_sent == 1 and .via.host == "a"'
has a 3 || fail "the host lacks the listings"
on a doctor
says "hosts 1 member, but has no backup"
get a /operator >page
grep -q "but has no backup" page && grep -A3 "Hosted members" page | grep -q /members/ngo || fail "the host's page: $(cat page)"
on ngo health --json
reports '.health == "ok" and any(.checks[]; .check == "fedcatd" and (.text | startswith("not needed")))'
on ngo doctor
says "not needed; this member publishes through a host"
on ngo backup ngo-backup
fedcat restore ngo-backup --dir ngo-restored >out
says "needs no fedcatd"
[ "$(of a '"\(.details.host) \(.details.interval)"')" = "a 90" ] || fail "details: $(of a .details)"

on ngo status
says "publishes through a host"
on ngo withdraw ngo/rice-3 --erase
says "Sent 1 batch"
exits 3 ngo withdraw rice-9
on ngo member set --interval 30 --contact desk@example.org
exits 2 ngo member set --interval 732
exits 2 a member set --interval 30
[ "$(of a '"\(.live) \(.details.interval)"')" = "2 30" ] || fail "after withdraw and member set: $(of a .)"
exits 4 ngo key delegate "$(printf %064d 9)" --force-new-log
says "publishes through a host"

rm -r "$(dir ngo)/store"
lines 1 4 >data.jsonl
on ngo publish data.jsonl --release rice-3 --json
reports '.new == 2 and .unchanged == 2 and .via.entries_recovered == 9'
on ngo audit
within 60 has b 4

# A public host, through a proxy: the private URL that b announces is not contacted.
openssl req -x509 -newkey ed25519 -nodes -subj /CN=host.example -addext subjectAltName=DNS:host.example \
	-keyout key.pem -out ca.pem 2>/dev/null
cat key.pem ca.pem >mock-a/server.pem
second far
echo "proxy = $a" >"$(dir far)/config"
exits 6 far publish data.jsonl --via https://host.example
says "cannot verify the certificate"
echo "ca-file = $work/ca.pem" >>"$(dir far)/config"
rm mock-a/requests mock-b/requests
on far publish data.jsonl --via https://host.example
says "Only the host could be asked"
if [ -e mock-b/requests ] || grep -q 127.0.0.1 mock-a/requests; then fail "a private URL was contacted"; fi

# The charter is followed: suspension, readmission and a new key.
amend --suspend ngo
exits 4 ngo withdraw rice-1
says "ngo is suspended"
amend --readmit ngo
size=$(of a .entries)
on ngo withdraw rice-1
key=$(fedcat key make new.key --member --json | jq -r .public)
amend --rotate "ngo=$key" --after "$size"
exits 6 ngo withdraw rice-2
cp new.key "$(dir ngo)/member.key"
on ngo withdraw rice-2
within 60 has b 3

# Changing hosts needs neither the old host nor the council.
stop a
on b host add ngo
on ngo member set --via "$b"
[ "$(of b '"\(.details.host) \(.details.interval)"')" = "b 30" ] || fail "details: $(of b .details)"
on ngo withdraw rice-1 --json
reports ".via.url == \"$b\" and .via.nodes_asked == 0"

start ngo
[ ! -e "$(dir ngo)/host" ] || fail "a directory with its own node still has a host"

#!/bin/sh
# Rival amendments in edition 4: submitted charters, --replace, and files during a ballot.
. "${srcdir:?}/tests/cli/nodes.sh"

# on STATUS NAME ARGUMENT...: run fedcat for a member, and expect that exit status.
on() {
	wanted=$1 member=$2 code=0
	shift 2
	fedcat "$@" --dir "$(dir "$member")" >out 2>err </dev/null || code=$?
	[ "$code" -eq "$wanted" ] || fail "$* ended with $code instead of $wanted: $(cat out err)"
}
says() { grep -qF -e "$2" "$1" || fail "$1 does not say \"$2\": $(cat "$1")"; }
shown() { fedcat charter show --dir "$(dir "$1")" --json | jq -r ".$2"; }
follows() { [ "$(shown "$1" name)" = "$2" ]; }
draft() { on 0 "$1" charter propose --name "$2" --key "$other/member.key" --output "$2.txt"; }
amend() {
	case $1 in one) other=$(dir two) ;; *) other=$(dir one) ;; esac
	draft "$1" "$2"
	on 0 "$1" charter submit "$2.txt"
}
is_advised() { fedcat health --dir "$(dir "$1")" 2>&1 | grep -qe --replace; }

found one two
amend one A1
amend two B1
on 4 two charter submit "$(dir one)/charter"
says err "--replace"
on 0 two charter conflict 1
says out "$(shown two hash)  (in this charter)"
! grep -q precedence out || fail "the smaller hash has no precedence"
on 0 two charter show
says out "Amendment hash: $(shown two hash)"

# A successor decides.
amend one A2
on 0 two charter submit "$(dir one)/charter"
follows two A2 || fail "two kept its rival"

# Both branches have a successor, so only an operator can reunite the nodes.
for title in A3 A4 A5; do amend one $title; done
for title in B3 B4; do amend two $title; done
start one
start two --peers="one@$(address gossip one)"
within 60 is_advised two
! is_advised one || fail "the shorter branch raises an alarm"
on 4 two charter submit "$(dir one)/charter"
on 2 two charter submit A3.txt --replace
on 4 two charter submit "$(dir one)/charter" --replace
says out B3
says out B4
says err --yes
follows two B4 || fail "replaced without confirmation"
on 0 two charter submit "$(dir one)/charter" --replace --yes
within 60 follows two A5
amend one A6
within 60 follows two A6
! is_advised two || fail "the alarm remains"

# A motion is approved, but its ballots cannot finish without the node of one.
on 0 one charter propose --online --name Motion --json
motion=$(jq -r .id out)
draft one File
knows_motion() { fedcat charter list --json --dir "$(dir two)" | grep -q "$motion"; }
within 60 knows_motion
stop one
stop two
on 0 two charter vote "$motion" --force-new-log
on 4 two charter submit File.txt
says err --force
on 4 two charter propose --name Direct --key "$(dir one)/member.key"
says err --force
on 0 two charter submit File.txt --force
follows two File || fail "--force has no effect"

#!/bin/sh
# --federation pins an amendment, and moves a client off a losing branch of the charter.
# shellcheck source=tests/cli/remote.sh
. "${srcdir:?}/tests/cli/remote.sh"
# shellcheck source=tests/cli/branches.sh
. "$srcdir/tests/cli/branches.sh"

refuses 2 "--federation requires --url" fedcat search --federation "$id"
refuses 2 "64 hexadecimal digits" fedcat search --url "$loser_url" --federation 0123
refuses 6 "does not match --federation" fedcat search --url "$loser_url" --federation "$winning"
expect 0 fedcat show d/rice-1 --url "$loser_url" --federation "$common"
says out "Rice $loser"
is_empty err

refuses 6 "conflicting amendments with the number 2" fedcat show d/rice-1 --url "$winner_url"
says err "give it once with --federation"
for pin in "$id" "$common"; do
	refuses 6 "conflicting amendments" fedcat show d/rice-1 --url "$winner_url" --federation "$pin"
done
expect 0 fedcat show d/rice-1 --url "$winner_url" --federation "$winning"
says out "Rice $winner"
is_empty err
expect 0 fedcat show d/rice-1 --url "$winner_url"
refuses 6 "conflicting amendments" fedcat search --url "$loser_url"

# A repeated pin keeps the checkpoints.
expect 0 fedcat search --url "$winner_url" --federation "$winning"
[ -s "$HOME/.local/state/fedcat/federations/$id/d.0" ] || fail "the checkpoint was forgotten"

on "$winner" prove d/rice-1 --output receipt
on "$winner" verify receipt --federation "$winning"
refuses 6 "does not match --federation" fedcat verify receipt --dir "$(dir "$winner")" --federation "$losing"
short=$(echo "$winning" | cut -c 1-16)
refuses 6 "lacks the amendment" fedcat join "$(dir "$loser")/charter" --federation "$short" --as e=E,country=KE --dir e
expect 0 fedcat join "$(dir "$winner")/charter" --federation "$short" --as e=E,country=KE --dir e
on "$winner" status --federation "$short"
expect 6 fedcat status --federation "$short" --dir "$(dir "$loser")"

# A node changes its branch under the same URL.
export XDG_STATE_HOME="$work/second"
start "${loser#d_}"
url=http://$(address http "${loser#d_}")
expect 0 fedcat search --url "$url"
on "${loser#d_}" charter submit "$(dir "$winner")/charter" --replace --yes
has_switched() { [ "$(ask "${loser#d_}" .federation.amendment)" = 2 ]; }
within 60 has_switched
refuses 6 "conflicting amendments" fedcat search --url "$url"
expect 0 fedcat search --url "$url" --federation "$winning"
expect 0 fedcat search --url "$url"

#!/bin/sh
# The cases in which a withdrawn node key is not replaced, and the wait that follows a replacement.
# shellcheck source=tests/cli/remote.sh
. "${srcdir:?}/tests/cli/remote.sh"

key() { fedcat key show --json --dir "$(dir "$1")" | jq -r .node.public; }
is_withdrawn() { fedcat nodes --json --dir "$(dir a)" | jq -r '.nodes[] | select(.state == "withdrawn").key' | grep -q "$1"; }
has_status() { [ "$(fedcat status --json --dir "$(dir "$1")" | jq "$2")" = true ]; }
connect() { start "$1" --peers="a@$(address gossip a)"; }

found a b
hurry a b
start a
connect b
lines 1 1 >listings.jsonl
on b publish listings.jsonl --timeout 60
old=$(key b)
on b backup night
stop b
cp -a "$(dir b)" "$(dir snapshot)"
connect b
on b key rotate --node
within 60 is_withdrawn "$old"
stop b

# A restore keeps neither a mirror's key nor a key that no log authorises.
cp -a "$(dir b)" "$(dir mirror)"
rm "$(dir mirror)/member.key"
rm "$(dir b)/node.key"
expect 0 fedcat key make "$(dir b)/node.key"
for node in mirror b; do
	on "$node" restore night --yes
	[ "$(key "$node")" = "$old" ] || fail "the restore has kept the key of $node"
done

# A new key would not be encrypted.
on locked restore night
echo "open sesame now" >words
chmod 600 words
export FEDCAT_PASSPHRASE_FILE="$work/words"
on locked key encrypt --node
connect locked
within 60 has_status locked .work.key_withdrawn
stop locked
unset FEDCAT_PASSPHRASE_FILE
[ "$(key locked)" = "$old" ] && [ ! -e "$(dir locked)/node.key.next" ] || fail "an encrypted key was replaced"

# The snapshot lacks the end of its log, so it must ask all members before it signs with a new node key.
connect snapshot
within 60 has_status snapshot .work.key_withdrawn
stop a
[ ! -e "$(dir snapshot)/recovering" ] || fail "the snapshot is already recovering"
on snapshot key rotate --node
within 60 test -e "$(dir snapshot)/node.key.old"
[ -e "$(dir snapshot)/recovering" ] || fail "the node does not fetch its log first"

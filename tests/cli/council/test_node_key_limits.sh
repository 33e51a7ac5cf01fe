#!/bin/sh
# The cases in which a withdrawn node key is not replaced, and the wait that follows a replacement.
# shellcheck source=tests/cli/remote.sh
. "${srcdir:?}/tests/cli/remote.sh"

key() { fedcat key show --json --dir "$(dir "$1")" | jq -r .node.public; }
is_withdrawn() { fedcat nodes --json --dir "$(dir a)" | jq -r '.nodes[] | select(.state == "withdrawn").key' | grep -q "$1"; }
has_status() { [ "$(fedcat status --json --dir "$(dir "$1")" | jq "$2")" = true ]; }
connect() { start "$1" --peers="a@$(address gossip a)"; }

# Found a federation, and withdraw b's node key after saving it in the backup "night" and in a snapshot.
prepare() {
	rm -rf federation night hurry.txt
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
}

# keeps_key NAME [FLAG...]: the restored node learns that its key is withdrawn, and does not replace it.
keeps_key() {
	restored=$1
	shift
	start "$restored" --peers="a@$(address gossip a)" "$@"
	within 60 is_refused "$restored"
	stop "$restored"
	! grep -q "replacing it" "$restored.log" && [ "$(key "$restored")" = "$old" ] || fail "$restored has replaced its key"
}
is_refused() { grep -q "replacing it" "$1.log" || has_status "$1" .work.key_withdrawn; }

prepare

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

# The node would go on using the key that its settings name.
on mounted restore night
cp -p "$(dir mounted)/node.key" mounted.key
keeps_key mounted --node-key-file="$work/mounted.key"

# The snapshot lacks the end of its log, so it must ask all members before it signs with a new node key.
connect snapshot
within 60 has_status snapshot .work.key_withdrawn
stop a
[ ! -e "$(dir snapshot)/recovering" ] || fail "the snapshot is already recovering"
on snapshot key rotate --node
within 60 test -e "$(dir snapshot)/node.key.old"
[ -e "$(dir snapshot)/recovering" ] || fail "the node does not fetch its log first"
stop snapshot

# Peers accept no introduction from a suspended member.
on suspended restore night
on a charter propose --suspend b --output suspension
on b charter sign suspension
for node in a suspended; do on "$node" charter submit suspension; done
start a
keeps_key suspended
stop a

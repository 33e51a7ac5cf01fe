#!/bin/bash
# Keys that are mounted secrets, and keys in a volume whose modes Kubernetes has changed.
# shellcheck source=tests/cli/nodes.sh
. "${srcdir:?}/tests/cli/nodes.sh"

says() { grep -qF -e "$2" "$1" || fail "$1 does not say: $2"; }
fails() { ! "$@" >out.log 2>&1 || fail "$* succeeded"; }
works() { "$@" >out.log 2>&1 || fail "$*"; }
key() { fedcat key show --json | jq -r ".$1"; }
publishes() {
	lines "$1" "$1" >rice.jsonl
	fedcat publish rice.jsonl >out.log 2>&1
}

found a
volume=$(dir a)
export FEDCAT_DIR=$volume
mkdir secret data
# Kubernetes mounts secrets as symbolic links.
for name in member.key node.key; do
	mv "$volume/$name" data/
	ln -s "../data/$name" "secret/$name"
done
export FEDCAT_MEMBER_KEY_FILE=$work/secret/member.key
echo "node-key-file = $work/secret/node.key" >>"$volume/config"
start a

# The new member key is used from the volume until the secret has it.
old=$(key member.public)
works fedcat key rotate
says out.log "$work/secret/member.key"
within 60 grep -q "using the new member key" a.log
within 60 publishes 1
stop a
publishes 2 || fail "publishing without fedcatd"
works fedcatd --check --listen 127.0.0.1:0 --http off
[ "$(key member.public)" != "$old" ] && [ ! -e "$volume/member.key" ] || fail "the key in use"
fails fedcat key rotate
says out.log "not finished"
works fedcat backup backup
cmp backup/member.key "$volume/member.key.next" || fail "the backup lacks the new key"
cmp backup/node.key data/node.key || fail "the backup lacks the node key"
start a --member-key-file "$volume/member.key.next"
stop a
[ -e "$volume/member.key.next" ] || fail "the only copy of the key was removed"
cp "$volume/member.key.next" data/member.key
start a
[ ! -e "$volume/member.key.next" ] || fail "the key stays in the volume"
within 60 publishes 3

# The printed steps replace the node key.
works fedcat key rotate --node
cp out.log steps
read -ra delegate < <(grep 'fedcat key delegate' steps)
read -ra withdraw < <(grep 'fedcat key withdraw' steps)
works "${delegate[@]}"
cp "$volume/node.key.next" data/node.key
stop a
start a
works "${withdraw[@]}"
[ "$(key node.public)" = "${delegate[3]}" ] && [ ! -e "$volume/node.key.next" ] || fail "the node key"
stop a

# A secret that cannot be replaced is encrypted in a copy; an ordinary file, in place.
(umask 077 && echo "a long passphrase" >passphrase)
export FEDCAT_PASSPHRASE_FILE=$work/passphrase
fails fedcat key encrypt
says out.log "fedcat key encrypt --dir /tmp/keys"
works fedcat key backup keys
works fedcat key encrypt --dir keys
cp keys/member.key data/member.key
[ "$(key member.encrypted)" = true ] || fail "not encrypted"
works env FEDCAT_MEMBER_KEY_FILE="$work/data/member.key" fedcat key decrypt
[ "$(key member.encrypted)" = false ] || fail "not decrypted in place"

# A restore takes the keys from the backup, although its settings name others.
works fedcat restore backup --dir restored
cmp restored/node.key backup/node.key || fail "the restored node key"
works fedcat key encrypt --node --dir backup
! cmp -s restored/node.key backup/node.key || fail "the backup's key was not encrypted"
[ "$(key node.encrypted)" = false ] || fail "the node's key was encrypted instead of the backup's"

for mode in 640 664 666; do
	chmod "$mode" data/member.key
	fails fedcat key show
	says out.log "allow other users"
done

# The rest needs a group that is known to be private, and one that is known to be shared.
[ "$(id -u)" -eq 0 ] || end_test "group permissions, which need root"
chmod 660 data/member.key
works fedcat key show
[ "$(stat -c %a data/member.key)" = 600 ] || fail "the mode was not reset"
# As `setfacl -m u:54321:rw` does, which also results in mode 660.
if python3 -c '
import os, struct
entries = [(1, 6, -1), (2, 6, 54321), (4, 0, -1), (16, 6, -1), (32, 0, -1)]
acl = struct.pack("<I", 2) + b"".join(struct.pack("<HHi", *entry) for entry in entries)
os.setxattr("data/member.key", "system.posix_acl_access", acl)'; then
	fails fedcat key show
	says out.log "allow other users"
	cat data/member.key >data/copy
	mv data/copy data/member.key
else
	omit "access control lists, which the file system lacks"
fi
chgrp "$(id -g nobody)" data/member.key
chmod 660 data/member.key
fails setpriv --groups "$(id -g nobody)" fedcat key show
says out.log "allow other users"
chgrp 54321 data/member.key
fails fedcat key show
works setpriv --groups 54321 fedcat key show
end_test

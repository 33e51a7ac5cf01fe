#!/bin/bash
# A Compose host starts on a full disk, and health reports what is wrong: an unapplied change, or a lack of inodes.  The
# log names the remedy for a damaged store.
set -euo pipefail
if [ -z "${IN_OWN_MOUNTS-}" ]; then
	for options in -m -rm; do
		if unshare $options true 2>/dev/null; then IN_OWN_MOUNTS=yes exec unshare $options bash "$0"; fi
	done
	echo "cannot mount a small file system here"
	exit 77
fi
. "${srcdir:?}/tests/cli/lib.sh"
PATH=$srcdir/tools/container:$PATH

mkdir -m 700 node backup secrets
mount -t tmpfs -o size=1100m,nr_inodes=300,mode=700 none node
export FEDCAT_DIR=$work/node BACKUP_DIR=$work/backup SECRETS_DIR=$work/secrets OFFSITE_PLATFORM=compose \
	PORTAL_HOST=data.sec.invalid EDITOR_HOST=edit.sec.invalid MEMBER=sec=Secretariat,country=KE ADMIN=amina CREATE=Trade \
	MAIL_SERVER=smtps://127.0.0.1:1 MAIL_FROM=data@sec.invalid MAIL_USER=data MAIL_PASSWORD_FILE=./mail-password \
	ENCRYPT_KEYS='' CONTACT=a@sec.invalid
settings() { cat node/config node/editor/{config,mail-password} node/container/env && ls -A node/editor; }
health() { fedcat health --json >out 2>err || :; }
# leave BLOCKS: shrink the file system, which is quicker than filling it.
leave() { mount -o remount,nr_blocks=$(($(stat -f -c '%b - %f' node) + $1)) none node; }

echo first >secrets/mail-password
(umask 077 && echo 'a long passphrase' >secrets/passphrase)
expect 0 setup-member
expect 0 fedcat member set --applications yes # which creates the store
before=$(settings)

leave 0
expect 0 setup-member
[ ! -s node/setup-unapplied ] || fail "an unchanged .env counts as unapplied"
expect 2 env CUSTODY=maybe setup-member
expect 1 env PORTAL_HOST=new.sec.invalid setup-member
expect 1 setup-member --contact b@sec.invalid
expect 0 env ENCRYPT_KEYS=PASSPHRASE_FILE FEDCAT_PASSPHRASE_FILE="$work/secrets/passphrase" setup-member
says err "previous settings"

# The password fits, but the user name that belongs to it does not.
echo second >secrets/mail-password
export MAIL_USER=other
leave 1
expect 0 setup-member
says err "previous settings"
[ "$(settings)" = "$before" ] || fail "the settings have changed in part: $(settings)"
leave 300000
health
says out "a change in .env is not applied"

for ((i = 0; i < 300; i++)); do { : >"node/file-$i"; } 2>/dev/null || break; done
expect 0 setup-member
[ "$(settings)" = "$before" ] || fail "the settings have changed without inodes: $(settings)"
health
says out "no free inodes"

rm node/file-*
expect 0 setup-member
[ "$(<node/editor/mail-password)" = second ] && grep -qx 'mail-user = other' node/editor/config || fail "not applied"
health
! grep -E "not applied|inodes" out || fail "health still reports a problem"

dd if=/dev/zero of=node/store/data.mdb bs=4096 count=2 conv=notrunc status=none
expect 1 fedcatd --listen 127.0.0.1:0
says err "docker compose run --rm --no-deps --entrypoint fedcat backup restore"
expect 1 setup-member
says err "troubleshooting.md#damaged-store"
umount node

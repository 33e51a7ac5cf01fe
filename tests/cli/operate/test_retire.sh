#!/bin/bash
# ./retire deletes an old server's volumes and secrets, but never the only copy of a key.  A script stands in for Docker,
# with directories as volumes.  The stage "system" uses the real one.
set -euo pipefail
. "${srcdir:?}/tests/cli/lib.sh"
PATH=$work/bin:$srcdir/tools/container:$PATH

found
mkdir -p bin host volumes/old_{backup,caddy} volumes/other elsewhere
mv hd/nbs volumes/old_node
export FEDCAT_DIR=$work/volumes/old_node WORK=$work
cat >bin/docker <<'END'
#!/bin/bash
case "$*" in
'compose config') cat "$WORK/config.yaml" ;;
'compose ps -q') cat "$WORK/running" ;;
'compose down --remove-orphans') ;;
'compose run --rm --no-deps -T --entrypoint fedcat-container backup '*) fedcat-container "$9" "$WORK/volumes/old_${10#/}" ;;
'volume ls -q') ls "$WORK/volumes" ;;
'volume rm '*) [ ! -e "$WORK/busy-$3" ] && rm -r "$WORK/volumes/$3" ;;
*) exit 64 ;;
esac
END
chmod +x bin/docker
cat >config.yaml <<END
name: old
services:
  backup:
    image: fedcat
volumes:
  backup:
    name: old_backup
    external: true
  caddy:
    name: old_caddy
  node:
    name: old_node
    external: true
secrets:
  backup:
    name: old_backup
    file: $work/elsewhere/storage secret
  ca:
    name: old_ca
    file: $work/host/ca.pem
  certificate-key:
    name: old_certificate-key
    file: $work/elsewhere/tls.key
  mail-password:
    name: old_mail-password
    file: /dev/null
  passphrase:
    name: old_passphrase
    file: $work/host/passphrase
END
fedcat-container compose | tar -x -C host
touch running host/{.env,backups.tar,ca.pem,mail-password} elsewhere/{'storage secret',tls.key}
(umask 077 && echo 'a long passphrase' >elsewhere/phrase)
ln -s ../elsewhere/phrase host/passphrase
export FEDCAT_PASSPHRASE_FILE=$work/elsewhere/phrase

# refuses ANSWER TEXT
refuses() {
	local before
	before=$(find host volumes elsewhere | sort)
	expect 1 sh -c 'echo "$0" | host/retire' "$1"
	says err "$2"
	[ "$(find host volumes elsewhere | sort)" = "$before" ] || fail "something was deleted"
}

refuses 'doctor passes' "is not a complete backup"

# The replaced node has the same keys, but without their passphrase.
replaced=$FEDCAT_DIR/replaced-2020
mkdir -p "$replaced/custody"
cp "$FEDCAT_DIR"/{member,node}.key "$replaced"
expect 0 fedcat key encrypt
expect 0 fedcat backup volumes/old_backup/manual
expect 0 fedcat key make "$FEDCAT_DIR/council-spare.key" --member
expect 0 fedcat key make "$replaced/member.key.next" --member
echo sealed >"$replaced/custody/mill.0123"
expect 0 fedcat-container unsaved-keys volumes/old_backup/manual
[ "$(<out)" = "$(printf '%s\n' "$FEDCAT_DIR/council-spare.key" "$replaced"/{custody/mill.0123,member.key.next})" ] ||
	fail "wrong keys: $(<out)"
refuses 'doctor passes' "$replaced/custody/mill.0123"
rm "$replaced"/{custody/mill.0123,member.key.next}
mv "$FEDCAT_DIR/council-spare.key" host
refuses 'doctor passes' "host/council-spare.key to offline storage"
rm host/council-spare.key

echo 0123 >running
refuses 'doctor passes' "the host is running on this server"
: >running
refuses yes cancelled

# An interrupted run keeps .env, and can be repeated.
touch busy-old_caddy
expect 1 sh -c 'echo doctor passes | host/retire'
rm busy-old_caddy
expect 0 sh -c 'echo doctor passes | host/retire'
says out "new credentials"
says out "tls.key was kept"
[ "$(ls volumes)" = other ] && [ "$(ls elsewhere)" = tls.key ] || fail "wrong volumes or secrets remain"
[ "$(LC_ALL=C ls -A host | paste -sd " ")" = "Caddyfile ca.pem compose.yaml env.example proxy.env retire rollback semantic.yaml" ] ||
	fail "wrong files remain: $(ls -A host)"
refuses 'doctor passes' "already retired"

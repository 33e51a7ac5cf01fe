#!/bin/bash
# The scripts of tools/container protect the backups of a node that has lost its volume, and the demo names the image on
# another system.
set -euo pipefail
. "${srcdir:?}/tests/cli/lib.sh"
PATH=$srcdir/tools/container:$PATH

found
mkdir empty backups
export FEDCAT_DIR=$work/empty BACKUP_DIR=$work/backups
expect 0 check-volume echo started
says out started

catalogue 1 2 >data.json
expect 0 fedcat publish data.json --dir hd/nbs
expect 0 fedcat editor invite amina --role admin --dir hd/nbs
expect 0 fedcat backup backups/Mon --dir hd/nbs
cp -R backups/Mon backups/Tue
echo 2020-01-07T02:00:00Z >backups/Tue/backup # an older backup, but copied later

# The charter alone is no node: fedcatd copies it from a secret.
cp hd/charter empty
expect 2 check-volume echo started
[ ! -s out ] || fail "the command ran"
says err "docker compose run --rm --no-deps --entrypoint fedcat backup restore $BACKUP_DIR/Mon --yes"
expect 2 env POD=fedcat-0 prepare-volume
says err "kubectl exec fedcat-0 -c prepare -- fedcat restore $BACKUP_DIR/Mon --yes"
[ "$(ls empty)" = charter ] || fail "the empty volume was changed"

# The nightly job fails, and waits for its next attempt.
cp hd/nbs/*.key empty
python3 -c 'import socket; socket.socket(socket.AF_UNIX).bind("empty/control.sock")'
mkdir clock
printf '#!/bin/sh\n[ "$1" != 600 ] && mkdir %s/slept || kill "$PPID"\n' "$work" >clock/sleep
chmod +x clock/sleep
before=$(find backups -type f -exec cksum {} + | sort)
expect 0 env -u BACKUP_DIR PATH="$work/clock:$PATH" backup-nightly "$work/backups"
says err "refusing to start a new node"
[ "$(find backups -type f -exec cksum {} + | sort)" = "$before" ] || fail "an empty node changed the backups"

# In a time zone where it is between 23:00 and 23:02 now, the next backup is about three hours away.
printf '#!/bin/sh\necho "$1"; kill "$PPID"\n' >clock/sleep
expect 0 env TZ="ABC+$(date -u -d '1 hour' +%H:%M)" PATH="$work/clock:$PATH" backup-nightly "$work/backups"
(($(head -n 1 out) > 10500 && $(head -n 1 out) <= 10800)) || fail "the nightly backup ignores TZ"

# The printed command restores the accounts, even if the editor has run in the empty volume.
mkdir -p empty/editor/accounts
expect 2 env POD=fedcat-0 check-volume
read -ra restore < <(sed -n 's/.* prepare -- //p' err)
expect 0 env RESTORE_NEXT_STEP="End the maintenance." "${restore[@]}"
says out "Backup restored. End the maintenance."
! grep 'fedcat setup\|fedcatd --dir' out || fail "the restore gives commands for a server"
expect 0 fedcat editor users
says out amina
expect 0 prepare-volume
cmp empty/charter empty/editor-view/charter
# A node that has lost only its store recovers from its peers, and signs nothing before.
rm -r hd/nbs/store
expect 0 env FEDCAT_DIR="$work/hd/nbs" check-volume
mkdir other backups/aside
mv backups/{Mon,Tue} backups/aside
expect 0 env FEDCAT_DIR="$work/other" check-volume

# Advice names the commands of the installation.
OFFSITE_PLATFORM=compose fedcat doctor --json >out || :
says out "Start it ('docker compose restart editor')"
says out "run 'docker compose exec node fedcat doctor --watch editor=off'"
POD=moh-0 fedcat doctor --json >>out || :
says out "run 'kubectl exec moh-0 -- fedcat doctor --watch editor=off'"
! grep 'systemctl\|journalctl' out || fail "the advice is for the package"
expect 4 env OFFSITE_PLATFORM=compose fedcat setup --contact a@b.example
says err "change .env"

expect 0 fedcat join hd/charter --as port=Port,country=UG --dir port --wait no
expect 0 fedcat charter propose --admit-request - --output amendment <port/joining
says out port

# The trial node stops here, after publishing its samples, because of the invalid address.
mkdir trial
expect 2 env FEDCAT_DIR="$work/trial" FEDCAT_HTTP=invalid fedcat-container trial
expect 0 fedcat search malaria --dir trial
says out "Confirmed malaria cases"

expect 1 env -u FEDCAT_DEMO_BUILD OSTYPE=darwin PATH=/nonexistent "$srcdir/tools/demo"
says err "not Linux"
grep '^    docker' err >commands
[ "$(grep -cxFf commands "$srcdir/docs/reference/containers.md")" = 2 ] || fail "the manual has other commands for the demo"

version=$(sed -n 's/^AC_INIT(\[fedcat\], \[\([^]]*\)\].*/\1/p' "$srcdir/configure.ac")
says "$srcdir/tools/container/Containerfile" "org.opencontainers.image.version=\"$version\""
says "$srcdir/tools/container/chart/Chart.yaml" "appVersion: $version"
says "$srcdir/docs/reference/containers.md" "localhost/fedcat:$version compose"
says "$srcdir/docs/reference/containers.md" "docker build -t localhost/fedcat:$version "

#!/bin/bash
# Run the commands of the reference pages on operation and governance.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
pages='installation containers configuration networking reverse-proxy backup monitoring troubleshooting
	host-loss mail charter keys hosting takedown ../security'
# shellcheck source=tests/manual/lib.sh
. "$srcdir/tests/manual/lib.sh"
prepare

expect 0 fedcat publish schools.json --dir hd/nbs
expect 0 fedcat publish hospitals.json --prefix hospital- --dir hd/nbs

# shows_at PAGE DIR COMMAND: like shows, for a page on which DIR is /var/lib/fedcat and backups are in /var/backups.
shows_at() {
	typed "$work/$2" "$3" /var/lib/fedcat "$work/$2" /var/backups "$work/backups" "${@:4}"
	sed -i "s|$work/$2|/var/lib/fedcat|g; s|$work/backups|/var/backups|g" out err
	python3 "$srcdir/tests/manual/shown_output.py" "$reference/$1" "$3" out err || fail "$1 shows another output for: $3"
}

# The first examples of the pages, on a member that has published two listings.
expect 0 fedcat federation create "Health and Data" --out first-steps --member "nbs=Bureau,country=KE" \
	--member "uni=University,country=TZ" --member "moh=Ministry of Health,country=UG"
expect 0 fedcat publish schools.json --dir first-steps/nbs
mkdir backups
shows_at backup.md first-steps/nbs 'fedcat backup /var/backups/nbs'
shows_at backup.md brought-back 'fedcat restore /var/backups/nbs --dir /var/lib/fedcat'
shows_at installation.md first-steps/nbs 'sudo fedcatd --dir /var/lib/fedcat --check' 'sudo ' ''
shows containers.md first-steps/nbs 'docker compose exec node fedcat audit' 'docker compose exec node ' ''
shows_at troubleshooting.md first-steps/nbs 'fedcat doctor' doctor 'doctor; [ $? = 1 ]'
in_container='docker compose run --rm --no-deps --entrypoint'
mkdir -p volume/offsite
for name in Mon offsite/latest; do expect 0 fedcat backup "volume/$name" --dir brought-back; done
typed brought-back "$in_container fedcat backup audit" "$in_container fedcat backup" fedcat
typed brought-back "$in_container sh backup -c 'grep -s . /backup/*/backup /backup/offsite/latest/backup'" \
	"$in_container sh backup" sh ' /backup/' ' volume/'
says out "volume/Mon/backup:$(<volume/Mon/backup)"
typed brought-back "$in_container fedcat backup restore /backup/Mon --yes" "$in_container fedcat backup" fedcat /backup/ volume/
shows keys.md first-steps/nbs 'fedcat key show'
shows charter.md first-steps/nbs 'fedcat charter show'
printf 'listen = 0.0.0.0:7420\npeers = uni@node.uni.example:7420\n' >>first-steps/nbs/config
shows configuration.md first-steps/nbs 'fedcat config'
shows networking.md first-steps/nbs 'fedcat doctor --firewall'

# takedown.md
expect 0 fedcat federation create Surveys --out surveys --member "nbs=Bureau,country=KE"
printf 'ID,Title,Licence\nsurvey-2019,Household survey,CC0\n' >datasets.csv
expect 0 fedcat publish datasets.csv --dir surveys/nbs
shows takedown.md surveys/nbs 'fedcat hide nbs/survey-2019 --reason personal-data --note "case 2031/17"'
shows takedown.md surveys/nbs 'fedcat hidden'
shows takedown.md surveys/nbs 'fedcat unhide nbs/survey-2019'
typed surveys/nbs 'fedcat charter propose --delist nbs/survey-2019 --reason copyright'
typed surveys/nbs 'fedcat hidden'
says out copyright
sed -i 's/Household/Farm/' datasets.csv
typed surveys/nbs 'fedcat publish datasets.csv --erase-older'
typed surveys/nbs 'fedcat withdraw survey-2019 --erase'

# charter.md: create a federation from a table
printf 'name,title,country\nnbs,Bureau,KE\nuni,University,TZ\nmoh,Health,UG\nmet,Weather,KE\nfao,Food,IT\nsea,Sea,KE\n' >members.csv
expect 0 fedcat federation create "Health and Data" --members members.csv --council nbs,uni,moh,met,fao --threshold 3 --out table
says table/to_send/sea.txt "fedcat join charter"

# charter.md: a proposal says that it ends a membership
typed hd/nbs 'fedcat charter propose --suspend moh --delist moh'
cat err >>out
says out membership
rm amendment-1.txt

# charter.md: two of three members sign an amendment file
shows charter.md hd/nbs 'fedcat charter propose --suspend moh'
typed hd/nbs 'fedcat charter show amendment-1.txt'
says out moh
typed hd/uni 'fedcat charter sign amendment-1.txt'
typed hd/uni 'fedcat charter submit amendment-1.txt'
expect 0 fedcat charter submit amendment-1.txt --dir hd/nbs
rm amendment-1.txt

# networking.md, installation.md and troubleshooting.md: bundles, a snapshot and an audit
typed hd/nbs 'fedcat bundle export /media/usb/monday' /media/usb/ "$work/"
cp hd/charter charter
typed hd/nbs 'fedcat init --charter charter --dir mirror'
typed hd/nbs 'fedcat bundle import /media/usb/monday --dir mirror' /media/usb/ "$work/"
typed hd/nbs 'fedcat bundle export /media/usb/tuesday --since /media/usb/monday' /media/usb/ "$work/"
cp -r hd/nbs snapshot
typed hd/uni 'fedcat search rice --dir /mnt/snapshot/fedcat' /mnt/snapshot/fedcat snapshot
says out 'Rice yield'
typed hd/nbs 'fedcat audit --dir /var/lib/fedcat' /var/lib/fedcat hd/nbs

# backup.md and configuration.md: backups and settings
typed hd/nbs 'fedcat backup /var/backups/rolled-back --dir /var/lib/fedcat' /var/backups "$work" /var/lib/fedcat snapshot
typed hd/nbs 'fedcat restore /var/backups/rolled-back --dir /var/lib/fedcat --yes' /var/backups "$work" /var/lib/fedcat snapshot
expect 4 fedcat publish schools.json --dir snapshot
typed hd/nbs 'fedcat doctor --watch scanner=on'
typed hd/nbs 'fedcat doctor --watch backup=8'
typed hd/nbs 'fedcat doctor --watch editor=off'
typed hd/nbs 'fedcat harvests'
typed hd/nbs 'fedcatd --dir /var/lib/fedcat --check' /var/lib/fedcat hd/nbs

# charter.md and keys.md: admission, rules and key rotation
typed '' 'fedcat join https://data.example.org --as "moh=Ministry of Health,country=UG,sector=health" --dir moh' \
	https://data.example.org "hd/charter --wait no" '"moh=' '"who=' '--dir moh' '--dir who'
cp out request.txt
typed hd/nbs 'fedcat charter propose --admit-request request.txt' request.txt 'request.txt --output admitted.txt'
typed hd/nbs 'fedcat charter propose --licences https://creativecommons.org/licenses/by/4.0/,odbl --listings 50000 --retention 90' \
	'retention 90' 'retention 90 --output rules.txt'
typed hd/uni 'fedcat key rotate --output rotate.txt'
typed hd/nbs 'fedcat charter list'
typed hd/nbs 'fedcat members'
says out Bureau

# backup.md: register a node key through another member
expect 0 fedcat publish schools.json --dir hd/uni
expect 0 fedcat bundle export first --dir hd/uni
expect 0 fedcat bundle import first --dir hd/nbs
expect 0 fedcat init --charter charter --key hd/uni/member.key --dir again
typed hd/nbs 'fedcat bundle export log'
fedcatd --dir again --listen 127.0.0.1:0 --http off 2>again.log &
trap 'fedcat stop --dir "$work/again" >/dev/null || :; rm -rf "$work"' EXIT
within 60 test -s again/addresses
typed again 'fedcat bundle import log'
size=$(fedcat status --dir hd/nbs | awk '$1 == "uni" {print $NF}')
typed again 'fedcat confirm MEMBER=SIZE...' MEMBER=SIZE... "nbs=$size moh=0"
expect 0 fedcat key make other.key
typed again 'fedcat key delegate KEY --role publisher' KEY "$(grep -oE '[0-9a-f]{64}' out | head -n 1)"
typed again 'fedcat bundle export named'
typed hd/nbs 'fedcat bundle import named'
expect 0 fedcat stop --dir again

# keys.md: the spare council key replaces a lost member key
mv hd before
typed '' 'fedcat federation create "Health and Data" --out hd --member "nbs=National Bureau of Statistics,country=KE" ...' \
	... '--member "uni=University,country=TZ"'
typed '' 'fedcat key make new.key --member'
key=$(grep -oE '[0-9a-f]{64}' out | head -n 1)
typed hd/nbs 'fedcat charter propose --rotate uni=KEY' KEY "$key"
mv hd/council-spare.key .
typed hd/nbs 'fedcat charter sign amendment-1.txt --key council-spare.key'
typed hd/nbs 'fedcat charter submit amendment-1.txt'

# keys.md and hosting.md: a cut-off after a theft, and recovery files
typed hd/nbs 'fedcat log --member ngo --checkpoints' ngo uni
expect 0 fedcat key make newer.key --member
typed hd/nbs 'fedcat charter propose --rotate ngo=KEY --after N' ngo uni KEY "$(grep -oE '[0-9a-f]{64}' out | head -n 1)" 'after N' 'after 0'
(umask 077 && echo "a long passphrase" >passphrase)
FEDCAT_PASSPHRASE_FILE=passphrase expect 0 fedcat key export ngo-recovery.json --dir hd/nbs
FEDCAT_PASSPHRASE_FILE=passphrase expect 0 fedcat init --charter hd/nbs/charter --key ngo-recovery.json --dir moved

# hosting.md: the host list
mkdir -p hd/nbs/editor
echo 'url = https://edit.example.org' >hd/nbs/editor/config
shows hosting.md hd/nbs 'fedcat host invite "ngo=Water Network,country=MW"'
typed hd/nbs 'fedcat host add ngo'
typed hd/nbs 'fedcat host'
says out waiting
typed hd/nbs 'fedcat host remove ngo'

# monitoring.md
serve
shows monitoring.md one/nbs 'fedcat health'
shows reverse-proxy.md one/nbs 'curl -s localhost:7480/healthz' localhost:7480 "$http"
shows monitoring.md one/nbs 'curl -s localhost:7480/metrics' localhost:7480 "$http"

# metrics.md has every metric of this node, and exactly those with values are marked as always present.
curl -fsS -H 'Accept: text/plain' "$http/metrics" >metrics
sed -n 's/^# HELP //p' metrics >described
in_table ../commands/metrics.md
grep -oE '^fedcat_\w+' metrics | grep -v ^fedcat_service_ | sort -u >served
sed -nE 's/^\| `(\w+)` .*\| (always|for each member) \|.*/\1/p' "$reference/../commands/metrics.md" | sort | diff - served ||
	fail "metrics.md is wrong about the presence of these metrics; see METRIC_GROUPS in tools/dev/docs-tables"

# mail.md, with a server that accepts one message
python3 - >smtp-port <<'END' &
import socket

with socket.create_server(("127.0.0.1", 0)) as server:
    server.settimeout(60)
    print(server.getsockname()[1], flush=True)
    client = server.accept()[0]
    client.sendall(b"220 ready\r\n")
    in_message = False
    for line in client.makefile("rb"):
        if not in_message or line == b".\r\n":
            in_message = line == b"DATA\r\n"
            client.sendall(b"354 go on\r\n" if in_message else b"250 ok\r\n")
END
within 60 test -s smtp-port
printf 'mail-server = smtp://127.0.0.1:%s\nmail-from = data@example.org\n' "$(cat smtp-port)" >>hd/nbs/editor/config
shows mail.md hd/nbs 'fedcat doctor --mail you@example.org'

finish <<'COMMANDS'
cli/source/test_harvests.sh fedcat harvest --once
cli/test_motions.sh fedcat charter propose --online --suspend moh
cli/test_motions.sh fedcat charter vote 3f9a07c1
upgrade/test_edition_4.sh fedcat charter propose --edition 4 --output edition.txt
upgrade/test_edition_4.sh fedcat charter sign edition.txt
upgrade/test_edition_4.sh fedcat charter submit edition.txt
cli/council/test_rivals.sh fedcat charter submit CHARTER --replace
cli/council/test_base.sh fedcat charter propose --base https://data.example.org --online
cli/test_rotate.sh fedcat key rotate --online
cli/council/test_cancel_rotation.sh fedcat key rotate --cancel
cli/council/test_member_gone.sh fedcat charter propose --expel moh --council nbs,uni,met --output expel.txt
cli/council/test_member_gone.sh fedcat charter sign expel.txt
cli/council/test_member_gone.sh fedcat charter submit expel.txt
editor/usual/test_stolen_key.py fedcat publish list.csv --source list
cli/operate/test_confirm.sh fedcat confirm moh=1204 uni=1198
integration/test_setup_proxy.sh sudo fedcat setup
editor/usual/test_usual.py sudo AWS_ACCESS_KEY_ID=... AWS_SECRET_ACCESS_KEY=... fedcat setup --backup-to s3:https://storage.example.org/moh
integration/test_container.sh sudo make install && sudo systemd-sysusers && sudo systemd-tmpfiles --create
cli/hosted/test_via.sh fedcat join https://data.example.org --as "ngo=Water Network,country=MW" --hosted
cli/hosted/test_via.sh fedcat publish wells.csv --via https://data.example.org
editor/signer/test_nodes.sh curl -fsS https://edit.example.org/hosted/ngo/scripts/signer.js | sha256sum
cli/operate/test_reload.sh systemctl reload fedcatd
integration/test_package.sh sudo apt install ./build-package/*.deb
system/test_apt.py sudo install -D -m 644 /srv/fedcat-release/fedcat.gpg /etc/apt/keyrings/fedcat.gpg
system/test_apt.py echo "deb [signed-by=/etc/apt/keyrings/fedcat.gpg] file:/srv/fedcat-release/apt $VERSION_CODENAME main" |
system/test_apt.py sudo apt-get update --error-on=any && sudo apt-get install fedcat
integration/test_container.sh buildah bud --format docker -t fedcat -f tools/container/Containerfile .
integration/test_container.sh docker compose exec -T bureau fedcat publish - <data.json
integration/test_container.sh docker build -t fedcat -f tools/container/Containerfile .
integration/test_container.sh docker run --rm -it --no-healthcheck -p 127.0.0.1:7500-7509:7500-7509 --entrypoint fedcat-demo fedcat
- docker load -i fedcat-0.12.0-image-amd64.tar
system/test_compose.py docker run --rm -p 127.0.0.1:7480:7480 --entrypoint fedcat-container localhost/fedcat:0.12.0 trial
system/test_compose.py docker compose down
system/test_compose.py docker compose exec offsite fedcat-offsite sheet /backup/offsite/latest
system/test_compose.py docker compose up -d
editor/usual/test_old_host.py sudo fedcat-offsite take-over
editor/usual/test_offsite.py sudo fedcat-offsite try
cli/operate/test_first_start.sh docker run -v fedcat:/var/lib/fedcat -e FEDCAT_JOIN=https://example.org -e FEDCAT_JOIN_AS=moh=MoH,country=UG fedcat
COMMANDS

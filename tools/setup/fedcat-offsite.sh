#!/bin/bash
# usage: fedcat-offsite upload [BACKUP]     send a backup to the restic repository, and expire old snapshots
#        fedcat-offsite sheet [BACKUP]      print the recovery sheet, which contains the password
#        fedcat-offsite try [BACKUP]        restore the newest snapshot into a temporary directory
#        fedcat-offsite take-over [BACKUP]  make this copy of the node the newest, which stops all others
#        fedcat-offsite init                create the repository unless it exists
#        fedcat-offsite restic ARG...       run restic with the node's settings
#
# BACKUP is a directory that `fedcat backup` has written.  The settings are restic's environment variables, and the
# NAME=VALUE lines of the file OFFSITE_SETTINGS (/etc/fedcat-offsite.env).  OFFSITE_KEEP_DAYS is the number of daily
# snapshots to keep (30; 0 expires none).  The result is recorded in FEDCAT_DIR/offsite for `fedcat health`.
set -euo pipefail
export LC_ALL=C
umask 077

SERVICE_DIR=/var/lib/fedcat
SERVICE_BACKUP=/var/backups/fedcat-offsite/latest
RESTIC_SECONDS_MAX=14400 # an interrupted upload continues in the next run
node=${FEDCAT_DIR:-$SERVICE_DIR}
names=(RESTIC_REPOSITORY RESTIC_PASSWORD) # of the variables for the sheet
backup='' tag='' output='' success_s=0 generation='' scratch='' transcript=''

fail() {
	echo "fedcat-offsite: $*" >&2
	exit 1
}

percent_encode() {
	local i
	for ((i = 0; i < ${#1}; i++)); do
		if [[ ${1:i:1} == [A-Za-z0-9._~-] ]]; then printf %s "${1:i:1}"; else printf %%%02X "'${1:i:1}"; fi
	done
}

# Before version 0.16.1, restic reads a REST server's login only from the URL.  The image's ssh reads /tmp/fedcat-ssh.
given_repository=${RESTIC_REPOSITORY-}
pass_credentials() {
	local login ssh=/tmp/fedcat-ssh
	given_repository=${RESTIC_REPOSITORY-}
	if [[ ${RESTIC_REST_USERNAME-} && $given_repository =~ ^rest:https?://[^/@]+(/|$) ]]; then
		login=$(percent_encode "$RESTIC_REST_USERNAME"):$(percent_encode "${RESTIC_REST_PASSWORD-}")
		RESTIC_REPOSITORY=${given_repository%%//*}//$login@${given_repository#*//}
	elif [[ ${OFFSITE_PLATFORM-} && ${SSH_KEY-} ]]; then
		[[ ${SSH_KNOWN_HOST-} ]] || fail "SSH_KEY requires SSH_KNOWN_HOST, with one line from ssh-keyscan"
		mkdir -p $ssh
		base64 -d <<<"$SSH_KEY" >$ssh/$$ || fail "SSH_KEY must be a private key file, encoded with 'base64 -w 0'"
		mv $ssh/$$ $ssh/key
		echo "$SSH_KNOWN_HOST" >$ssh/$$
		mv $ssh/$$ $ssh/known_hosts
	fi
}

# The file is not executed.  A value is literal, apart from a pair of quotation marks around it.
read_settings() {
	local line name text file=${OFFSITE_SETTINGS:-/etc/fedcat-offsite.env}
	[[ -e $file || ${OFFSITE_SETTINGS-} ]] || return 0
	[[ -r $file && ! -d $file ]] || fail "cannot read $file"
	while read -r line || [[ $line ]]; do
		line=${line%$'\r'} line=${line#$'\xef\xbb\xbf'}
		[[ $line && $line != \#* ]] || continue
		[[ $line =~ ^(export +)?([A-Za-z_][A-Za-z0-9_]*)=(.*)$ ]] || fail "$file: expected lines such as RESTIC_PASSWORD=TEXT"
		name=${BASH_REMATCH[2]} text=${BASH_REMATCH[3]}
		[[ $text != \"*\" && $text != \'*\' ]] || text=${text:1:-1}
		export "$name=$text"
		[[ " ${names[*]} " == *" $name "* ]] || names+=("$name")
	done <"$file"
	[[ -z ${RESTIC_PASSWORD-} ]] || unset RESTIC_PASSWORD_FILE RESTIC_PASSWORD_COMMAND
	pass_credentials
}

# Whoever replaces the backup holds this lock exclusively.
open_backup() {
	local usual=$SERVICE_BACKUP
	[[ -z ${OFFSITE_PLATFORM-} ]] || usual=/backup/offsite/latest
	[[ $1 || $node == "$SERVICE_DIR" ]] || fail "give the directory of a backup"
	backup=$(realpath -m -- "${1:-$usual}")
	[[ ! -d ${backup%/*} ]] || { exec 9<"${backup%/*}" && flock -s 9; }
	[[ -r $backup/backup && -r $backup/offsite/facts ]] || fail "cannot read a backup in $backup; run 'fedcat backup $backup'"
	tag=$(sed -n 's/^tag //p' "$backup/offsite/facts")
	[[ $tag == fedcat-?* ]] || fail "$backup/offsite/facts has no tag; make a new backup"
}

# Debian 12's restic removes its lock only after SIGINT, which `timeout` sends when it gets SIGALRM.  It misses a
# lock that it has only just created.
clean_up() {
	local job
	trap '' TERM INT HUP
	for job in $(jobs -pr); do kill -ALRM "$job" 2>/dev/null || :; done
	wait
	[[ ! -e $transcript ]] || timeout 10 restic unlock </dev/null &>/dev/null || :
	rm -rf -- "$scratch" "$transcript"
}

# Run restic, and keep what it prints.  `unlock` removes only the locks of processes that have ended.
run_restic() {
	local status=0
	output='error: cannot create a temporary file'
	transcript=$(mktemp) || return
	# With --foreground, restic's ssh gets no signal, and can still remove the lock.
	timeout --foreground -s INT -k 60 "$RESTIC_SECONDS_MAX" restic "$@" &>"$transcript" </dev/null &
	wait $! || status=$?
	output=$(<"$transcript")
	rm -f "$transcript"
	if [[ $status != 0 && $output == *'already locked'* && -z ${has_unlocked-} ]] && restic unlock </dev/null >&2; then
		has_unlocked=yes run_restic "$@"
		return
	fi
	return "$status"
}

# The cause of restic's failure, in one line of ASCII.  Monitoring shows it, so it has no URL.
cause() {
	{ grep -m 1 -E 'Fatal|locked|^error' <<<"$output" || tail -n 1 <<<"${output:-restic did not finish in time}"; } |
		sed -E 's#[a-z0-9:]+://[^ "]*#the repository#g; s/^Fatal: //' | tr -cd ' -~' | tr '\042\134' "'/" | cut -c -300
}

init() {
	run_restic cat config --no-lock || { [[ $output != *'wrong password'* ]] && run_restic init; }
}

# save NAME: replace a file in the node's directory offsite with standard input.
save() {
	local file
	file=$(mktemp "$node/offsite/.new.XXXXXX") || return
	if ! { cat >"$file" && chmod 644 "$file" && sync "$file" && mv -fT "$file" "$node/offsite/$1"; }; then
		rm -f "$file"
		return 1
	fi
	sync "$node/offsite"
}

# record FAILURE: write the result in the format of node/home/results.h.
record() { printf '{"time_s":%s,"success_s":%s,"failure":"%s"}\n' "$EPOCHSECONDS" "$success_s" "$1" | save upload.result; }

# One command at a time changes the directory offsite.  A killed trial may have left a copy of the node there.
lock_state() {
	[[ -d $node/offsite ]] ||
		fail "$node/offsite is missing; set FEDCAT_DIR, or run 'fedcat setup --backup-to REPOSITORY'"
	exec 8<"$node/offsite"
	flock 8
	rm -rf "$node"/offsite/trial.*
}

take_over_command() {
	local settings=${OFFSITE_SETTINGS:+ OFFSITE_SETTINGS=${OFFSITE_SETTINGS@Q}}
	case ${OFFSITE_PLATFORM-}:$node:$backup in
	compose:*) echo "docker compose exec offsite fedcat-offsite take-over" ;;
	chart:*) echo "kubectl exec ${POD-} -c offsite -- fedcat-offsite take-over" ;;
	":$SERVICE_DIR:$SERVICE_BACKUP") echo "sudo fedcat-offsite take-over" ;;
	*) echo "env FEDCAT_DIR=${node@Q}$settings fedcat-offsite take-over ${backup@Q}" ;;
	esac
}

# Generations decide which copy of a node may upload and sign.  The first machine has none, and its snapshots have the
# host name TAG.  On a new machine, `fedcat restore` writes "next" to offsite/generation, which is in no backup.  The
# first upload there uses a host name such as TAG.1.5f3a9c01, and stores "1.5f3a9c01".  The random part orders two copies
# that took the same number.  If the first machine returns, it finds that name, and writes offsite/superseded (see
# node/peer/second_copy.h).  Only a snapshot creates that file, never an error, and no later upload removes it.
#
# Set the generation for this upload.  Fails if there must be none.
choose_generation() {
	local highest pattern='[1-9][0-9]{0,14}\.[0-9a-f]{8}'
	[[ $generation == next || ! -e $node/offsite/superseded ]] || return 1
	[[ $generation || ! -e $node/offsite/generation ]] || generation=$(<"$node/offsite/generation")
	if [[ ! $generation =~ ^(next|$pattern)?$ ]]; then
		output="error: offsite/generation is damaged; if this is the only copy, run fedcat-offsite take-over"
		return 1
	fi
	[[ $success_s != 0 ]] || init || return
	# restic 0.14 only warns if it cannot list the snapshots.
	run_restic snapshots --tag "$tag" --json --no-lock && [[ $output != *'could not load snapshots'* ]] || return 1
	highest=$({
		grep -oE "\"hostname\": ?\"$tag\.$pattern\"" <<<"$output" | sed "s/.*\"$tag\.//; s/\"//"
		echo "${generation#next}"
	} | sort -t . -k 1,1n -k 2 | tail -n 1)
	if [[ $generation == next ]]; then
		generation=$((${highest%.*} + 1)).$(od -An -N4 -tx4 /dev/urandom | tr -d ' ')
	elif [[ $generation != "$highest" ]]; then
		output='error: the repository has a newer generation'
		take_over_command | save superseded
		return 1
	fi
}

# An incomplete snapshot must not become the latest.
send() {
	local status=0 time report
	time=$(<backup)
	run_restic backup . --tag "$tag" --host "$tag${generation:+.$generation}" --ignore-inode --ignore-ctime || status=$?
	if [[ $status == 0 && ! $backup -ef . ]]; then
		status=1 output+=$'\nerror: the backup was replaced during the upload'
	fi
	if [[ $status != 0 && $output =~ snapshot\ ([0-9a-f]+)\ saved ]]; then
		report=$output
		run_restic forget "${BASH_REMATCH[1]}" || :
		output=$report
	fi
	[[ $status == 0 ]] || return 1
	[[ $generation == "$(cat "$node/offsite/generation" 2>/dev/null)" ]] || save generation <<<"$generation" || {
		output='error: cannot write offsite/generation'
		return 1
	}
	rm -f "$node/offsite/superseded"
	success_s=$(date -d "$time" +%s) # so that repeating an old backup is no success
	{ [[ ! -d custody ]] || ls custody; } | save keys
}

# Once a day, keep the last day's snapshots and one for each earlier day.  Counting days with snapshots, rather than
# their age, means that a jump of the clock or a long outage cannot expire them all.
expire() {
	local today days=${OFFSITE_KEEP_DAYS:-30}
	today=$(date -u +%F)
	[[ $days != 0 && $(cat "$node/offsite/expired" 2>/dev/null) != "$today" ]] || return 0
	if grep -qE '^(lost-key|unchecked-keys)' offsite/facts; then
		sed -n 's/^lost-key \(.*\)/No snapshot expires, because the kept key of \1 is damaged./p' offsite/facts
		return
	fi
	# The first pass makes room.  The second rewrites every file that has expired data, which may be erased text.
	run_restic forget --tag "$tag" --group-by '' --keep-within 1d --keep-daily "$days" --prune --max-unused unlimited &&
		run_restic prune --max-unused 0 && save expired <<<"$today"
}

upload() {
	local failure='' may_expire=''
	lock_state
	if [[ $(cat "$node/offsite/upload.result" 2>/dev/null) =~ \"success_s\":([0-9]+) ]]; then success_s=${BASH_REMATCH[1]}; fi
	cd "$backup"
	if ! { choose_generation && may_expire=yes && send; }; then
		failure=$(cause)
		[[ -z $output ]] || printf '%s\n' "$output" >&2
	fi
	if [[ -e $node/offsite/superseded ]]; then
		record "this node has been recovered on another machine"
		fail "nothing was uploaded: this node has been recovered on another machine; switch this copy off, \
or stop the other and run: $(take_over_command)"
	fi
	record "$failure"
	# Also after a failure, because this can make room in a full repository.
	if [[ $may_expire && $success_s != 0 ]] && ! expire && [[ -z $failure ]]; then
		failure="the backup was uploaded, but old snapshots did not expire: $(cause)"
		record "$failure"
	fi
	[[ -z $failure ]] || fail "$failure"
	echo "Uploaded the backup of $(<backup) with the tag $tag."
}

take_over() {
	generation=next
	upload
	echo "This copy is now the newest, and can sign. Any other copy stops at its next upload."
}

# The attached files are left out, because there may be no room for another copy.
try() {
	# In a container, the backup is read-only, and /tmp may be in memory.
	if ! scratch=$(mktemp -d "${backup%/*}/trial.XXXXXX" 2>/dev/null); then
		lock_state
		scratch=$(mktemp -d "$node/offsite/trial.XXXXXX")
	fi
	run_restic restore latest --tag "$tag" --target "$scratch/backup" --exclude /editor/files \
		--exclude '/editor/hosted/*/files' || fail "the trial restore failed: $(cause)"
	fedcat restore "$scratch/backup" --dir "$scratch/node" >/dev/null || fail "the uploaded backup cannot be restored"
	echo "The uploaded backup can be restored."
}

# Print the settings for the sheet.  A shell reads them for the package, and read_settings() for containers, whose
# repository is a setting of its own unless the secret overrides it.
sheet_variables() {
	local name
	if [[ -z ${OFFSITE_PLATFORM-} ]]; then
		for name in "${names[@]}"; do echo "    export $name=${!name@Q}"; done
		return
	fi
	[[ $given_repository == "${BACKUP_TO-}" ]] || echo "    export RESTIC_REPOSITORY='$given_repository'"
	for name in $({
		printf '%s\n' "${names[@]:1}"
		compgen -e | grep -E '^(RESTIC_REST_|AWS_|B2_|AZURE_|GOOGLE_|OS_|ST_|RCLONE_|SSH_K)' || :
	} | sort -u); do echo "    export $name='${!name}'"; done
}

package_steps() {
	local options=''
	[[ $node == "$SERVICE_DIR" ]] || options=" --no-services --dir ${node@Q}"
	cat <<END
1. Install fedcat, restic and your reverse proxy. Run all commands in one shell,
   as root if you use the package, and start with these:

$(sheet_variables)

2. Download the newest backup:

    mkdir -m 700 recovered && $latest recovered

3. Restore it. If the keys have a passphrase, also save it in a file of the
   node's user, and name that as FEDCAT_PASSPHRASE_FILE in /etc/default/fedcatd.

    fedcat restore recovered --dir ${node@Q}

4. Point these DNS names to the new machine: $hosts

5. Start the node, and delete the directory "recovered" once it works:

    fedcat setup --backup-to "\$RESTIC_REPOSITORY"$options
END
}

compose_steps() {
	local version repository=${BACKUP_TO:-$given_repository}
	read -r _ version _ < <(fedcat --version)
	cat <<END
1. Install Docker, and load the image of fedcat $version. If the host was upgraded
   later, use that version throughout. Work as root in an empty directory. Save
   any passphrase of the keys as the file "passphrase", and these lines as
   "backup-secret":

$(sheet_variables)

2. Recover the Compose files, .env and the mail password:

    touch passphrase && chmod 600 passphrase backup-secret && chown 10001 passphrase backup-secret
    BACKUP_TO=${repository@Q}
    docker run --rm -i -e BACKUP_TO="\$BACKUP_TO" --entrypoint fedcat-container localhost/fedcat:$version recover $tag latest <backup-secret | tar -x

3. Download and restore the newest backup:

    docker compose run --rm --entrypoint fedcat-offsite setup $latest /backup/recovered
    docker compose run --rm --entrypoint fedcat setup restore /backup/recovered --yes

4. Point these DNS names to the new machine: $hosts

5. Start the node, and delete the download:

    docker compose up -d && docker compose exec backup rm -r /backup/recovered
END
}

# The first installation needs only the values that let the pod run, and those that cannot change later.  It has no
# gateway or load balancer, which the cluster may not offer.
chart_steps() {
	local name text options='' secret=SECRET passphrase='' run="kubectl exec ${POD-} -c prepare --"
	while read -r name text; do
		case $name in
		backupSecret:) secret=${text//\"/} ;;&
		passphraseSecret:) passphrase=${text//\"/} ;;
		name: | image: | storage: | podSecurityContext: | nodeSelector: | tolerations: | backupTo: | backupSecret:)
			text=${name%:}=$text
			[[ $text == *=@(\{\}|\[\]) ]] || options+=$' \\\n'"      --set-json ${text@Q}"
			;;
		esac
	done < <(base64 -d <<<"${CHART_VALUES-}")
	cat <<END
1. Save any passphrase of the keys as the file "passphrase", and these lines as
   "backup-secret":

$(sheet_variables)

   Install the chart of the host's version, or a later one, in maintenance:

    kubectl create secret generic $secret --from-file=settings=backup-secret${passphrase:+
    kubectl create secret generic $passphrase --from-file=passphrase}
    helm install fedcat CHART --set maintenance=true,gateway.enabled=false,peers.serviceType=ClusterIP$options

2. Once the container "prepare" runs, download and restore the newest backup:

    $run fedcat-offsite $latest /backup/recovered
    $run fedcat restore /backup/recovered --yes

3. Recover the values and their secrets, and delete the download:

    $run fedcat-container values /backup/recovered >values.yaml
    $run fedcat-container secrets /backup/recovered | kubectl apply --server-side -f -
    $run rm -r /backup/recovered

4. Provide the certificates and any extra volumes in values.yaml. Give the
   namespace of the gateway's proxy the label fedcat-gateway=true.
   Point these DNS names to the new cluster: $hosts

5. Start the node:

    helm upgrade fedcat CHART -f values.yaml
END
}

sheet() {
	local hosts latest="restic restore latest --tag $tag --target"
	RESTIC_SECONDS_MAX=120 run_restic snapshots --tag "$tag" --json --no-lock ||
		fail "cannot find a snapshot, so there is no sheet: $(cause)"
	[[ $output == *'"short_id"'* ]] || fail "the repository has no snapshot of this node yet, so there is no sheet; see 'fedcat doctor'"
	hosts=$(sed -snE 's/#.*//; s/^\s*(public-url|url|inbox-url|address|old-urls|member-sites)\s*=//p' "$backup"/{,editor/}config \
		2>/dev/null | tr -s ', \t\r' '\n' | sed -E 's#^(.*=|https?://)##; s#[/:].*##' | sort -u | xargs) || :
	hosts=${OFFSITE_HOSTS:-$hosts}
	cat <<END
RECOVERY SHEET for $tag

Following this sheet stops a running host: at its next upload, it stops signing
and uploading. For a drill, run "fedcat-offsite try" on that host instead.

Make sure that the old host stays off, because two copies can fork the logs.
A host with version 0.7.0 ignores the backups' generations, so it does not stop.

$("${OFFSITE_PLATFORM:-package}_steps")

If a kept key is damaged, list the snapshots with "restic snapshots --tag $tag".
Stop the node, and repeat steps 2 and 3 with an earlier ID instead of "latest".

The backups do not contain the spare council key. It is kept at: ______________

Passphrase of the keys, if they are encrypted: ______________

Keep this sheet away from the host, with a copy at a second institution that
can change the DNS names. Its holder can read all private data, and can sign
for this node and for every member whose key it keeps.
END
}

PATH=$(dirname "$(realpath "$0")"):$PATH
if [[ ${1-} != @(upload|sheet|try|take-over|init|restic) ]]; then
	sed -n '2,/^set /s/^# \?//p' "$0"
	[[ ${1-} == --help ]] || exit 2
	exit
fi
node=$(realpath -ms -- "$node")
[[ -z ${OFFSITE_SETTINGS-} ]] || OFFSITE_SETTINGS=$(realpath -ms -- "$OFFSITE_SETTINGS")
read_settings
[[ ${RESTIC_REPOSITORY-} && ${RESTIC_PASSWORD-} ]] ||
	fail "RESTIC_REPOSITORY and RESTIC_PASSWORD must be set; see 'fedcat setup --help'"
[[ ${OFFSITE_KEEP_DAYS:-30} =~ ^(0|[1-9][0-9]{0,3})$ ]] || fail "OFFSITE_KEEP_DAYS must be a number from 0 to 9999"
trap clean_up EXIT
trap 'exit 1' TERM INT HUP
case $1 in
restic) exec "$@" ;;
init) init || fail "cannot use the repository: $(cause)" ;;
*)
	open_backup "${2-}"
	"${1/-/_}"
	;;
esac

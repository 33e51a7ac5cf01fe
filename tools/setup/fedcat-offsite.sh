#!/bin/bash
# usage: fedcat-offsite upload BACKUP   send a backup to the restic repository, and expire old snapshots
#        fedcat-offsite sheet BACKUP    print the recovery sheet, which contains the password
#        fedcat-offsite try BACKUP      restore the newest snapshot into a temporary directory
#        fedcat-offsite init            create the repository unless it exists
#        fedcat-offsite restic ARG...   run restic with the node's settings
#
# BACKUP is a directory that `fedcat backup` has written.  The settings are restic's environment variables, and the
# NAME=VALUE lines of the file OFFSITE_SETTINGS (/etc/fedcat-offsite.env).  OFFSITE_KEEP_DAYS is the number of daily
# snapshots to keep (30; 0 expires none).  The result is recorded in FEDCAT_DIR/offsite for `fedcat health`.
set -euo pipefail
export LC_ALL=C
umask 077

SERVICE_DIR=/var/lib/fedcat
RESTIC_SECONDS_MAX=14400 # an interrupted upload continues in the next run
node=${FEDCAT_DIR:-$SERVICE_DIR}
names=(RESTIC_REPOSITORY RESTIC_PASSWORD) # of the variables for the sheet
backup='' tag='' output='' success_s=0

fail() {
	echo "fedcat-offsite: $*" >&2
	exit 1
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
}

# Whoever replaces the backup holds this lock exclusively.
open_backup() {
	backup=$(realpath -m -- "${1:?give the directory of a backup}")
	[[ ! -d ${backup%/*} ]] || { exec 9<"${backup%/*}" && flock -s 9; }
	[[ -r $backup/backup && -r $backup/offsite/facts ]] || fail "cannot read a backup in $backup; run 'fedcat backup $backup'"
	tag=$(sed -n 's/^tag //p' "$backup/offsite/facts")
	[[ $tag == fedcat-?* ]] || fail "$backup/offsite/facts has no tag; make a new backup"
}

# Run restic, and keep what it prints.  `unlock` removes only the locks of processes that have ended.
run_restic() {
	local status=0
	output=$(timeout -s INT -k 60 "$RESTIC_SECONDS_MAX" restic "$@" 2>&1 </dev/null) || status=$?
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
	file=$(mktemp "$node/offsite/.new.XXXXXX")
	cat >"$file"
	chmod 644 "$file"
	sync "$file"
	mv -fT "$file" "$node/offsite/$1"
	sync "$node/offsite"
}

# record FAILURE: write the result in the format of node/home/results.h.
record() { printf '{"time_s":%s,"success_s":%s,"failure":"%s"}\n' "$EPOCHSECONDS" "$success_s" "$1" | save upload.result; }

# An incomplete snapshot must not become the latest.
send() {
	local status=0 time report
	time=$(<backup)
	run_restic backup . --tag "$tag" --host "$tag" --ignore-inode --ignore-ctime || status=$?
	if [[ $status == 0 && ! $backup -ef . ]]; then
		status=1 output+=$'\nerror: the backup was replaced during the upload'
	fi
	if [[ $status != 0 && $output =~ snapshot\ ([0-9a-f]+)\ saved ]]; then
		report=$output
		run_restic forget "${BASH_REMATCH[1]}" || :
		output=$report
	fi
	[[ $status == 0 ]] || return 1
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
	run_restic forget --tag "$tag" --group-by '' --keep-within 1d --keep-daily "$days" --prune && save expired <<<"$today"
}

upload() {
	local failure=''
	[[ -d $node/offsite ]] || fail "$node/offsite is missing; set FEDCAT_DIR, or run 'fedcat setup --backup-to REPOSITORY'"
	if [[ $(cat "$node/offsite/upload.result" 2>/dev/null) =~ \"success_s\":([0-9]+) ]]; then success_s=${BASH_REMATCH[1]}; fi
	cd "$backup"
	if ! { [[ $success_s != 0 ]] || init; } || ! send; then
		failure=$(cause)
		printf '%s\n' "$output" >&2
	fi
	record "$failure"
	# Also after a failure, because this can make room in a full repository.
	if [[ $success_s != 0 ]] && ! expire && [[ -z $failure ]]; then
		failure="the backup was uploaded, but old snapshots did not expire: $(cause)"
		record "$failure"
	fi
	[[ -z $failure ]] || fail "$failure"
	echo "Uploaded the backup of $(<backup) with the tag $tag."
}

# The attached files are left out, because there may be no room for another copy.
try() {
	scratch=$(mktemp -d "${backup%/*}/trial.XXXXXX")
	trap 'rm -rf "$scratch"' EXIT
	run_restic restore latest --tag "$tag" --target "$scratch/backup" --exclude /editor/files \
		--exclude '/editor/hosted/*/files' || fail "the trial restore failed: $(cause)"
	fedcat restore "$scratch/backup" --dir "$scratch/node" >/dev/null || fail "the uploaded backup cannot be restored"
	echo "The uploaded backup can be restored."
}

sheet() {
	local name hosts variables='' install fetch restore start options='' latest="restic restore latest --tag $tag --target"
	hosts=$(sed -snE 's#^\s*(public-url|url|inbox-url|address)\s*=\s*(https?://)?([^/: ]+).*#\3#p' "$backup"/{,editor/}config \
		2>/dev/null | sort -u | xargs) || :
	for name in "${names[@]}"; do variables+=$'\n'"    export $name=${!name@Q}"; done
	case ${OFFSITE_PLATFORM-} in
	compose)
		install="Install the Compose files with the same .env, but do not start them. Save
   these lines as its BACKUP_SECRET_FILE:"
		fetch="docker compose run --rm --entrypoint fedcat-offsite setup $latest /backup/recovered"
		restore="docker compose run --rm --entrypoint fedcat setup restore /backup/recovered --yes"
		start="docker compose up -d"
		;;
	chart)
		install="Install the chart with the same values and maintenance=true. Any keysSecret
   needs the charter and keys from the snapshot. Save these lines as the key
   \"settings\" of its backupSecret:"
		fetch="kubectl exec ${POD-} -c prepare -- fedcat-offsite $latest /backup/recovered"
		restore="kubectl exec ${POD-} -c prepare -- fedcat restore /backup/recovered --yes"
		start="helm upgrade RELEASE CHART --reuse-values --set maintenance=false"
		;;
	*)
		install="Install fedcat, restic and your reverse proxy. Run all commands in one shell,
   as root if you use the package, and start with these:"
		[[ $node == "$SERVICE_DIR" ]] || options=" --no-services --dir ${node@Q}"
		fetch="mkdir -m 700 recovered && $latest recovered"
		restore="fedcat restore recovered --dir ${node@Q}"
		start="fedcat setup --backup-to \"\$RESTIC_REPOSITORY\"$options"
		;;
	esac
	cat <<END
RECOVERY SHEET for $tag

First make sure that the old host stays off. Two copies would fork the logs.

1. $install
$variables

2. Download the newest backup:

    $fetch

3. Restore it:

    $restore

4. Point these DNS names to the new machine: ${OFFSITE_HOSTS:-$hosts}

5. Start the node, and delete the directory "recovered" once it works:

    $start

If a kept key is damaged, list the snapshots with "restic snapshots --tag $tag".
Stop the node, and repeat steps 2 and 3 with an earlier ID instead of "latest".

The backups do not contain the spare council key. It is kept at: ______________

Passphrase of the keys, if you have run 'fedcat key encrypt': ______________

Keep this sheet away from the host, with a copy at a second institution that
can change the DNS names. Its holder can read all private data, and can sign
for this node and for every member whose key it keeps.
END
}

PATH=$(dirname "$(realpath "$0")"):$PATH
if [[ ${1-} != @(upload|sheet|try|init|restic) ]]; then
	sed -n '2,/^set /s/^# \?//p' "$0"
	[[ ${1-} == --help ]] || exit 2
	exit
fi
node=$(realpath -ms -- "$node")
read_settings
[[ ${RESTIC_REPOSITORY-} && ${RESTIC_PASSWORD-} ]] ||
	fail "RESTIC_REPOSITORY and RESTIC_PASSWORD must be set; see 'fedcat setup --help'"
[[ ${OFFSITE_KEEP_DAYS:-30} =~ ^(0|[1-9][0-9]{0,3})$ ]] || fail "OFFSITE_KEEP_DAYS must be a number from 0 to 9999"
case $1 in
restic) exec "$@" ;;
init) init || fail "cannot use the repository: $(cause)" ;;
*)
	open_backup "${2-}"
	"$1"
	;;
esac

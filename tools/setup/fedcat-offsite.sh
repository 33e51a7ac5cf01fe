#!/bin/bash
# usage: fedcat-offsite upload [BACKUP]     send a backup to the restic repository, and expire old snapshots
#        fedcat-offsite sheet [BACKUP]      print the recovery sheet, which contains the password
#        fedcat-offsite try [BACKUP]        restore the sheet's snapshot into a temporary directory
#        fedcat-offsite take-over [BACKUP]  make this copy of the node the newest, which stops all others
#        fedcat-offsite restore [ID]        restore the snapshot that the alert of a reverted machine names
#        fedcat-offsite init [MEMBER]       create the repository unless it exists; refuse if it has backups of MEMBER
#        fedcat-offsite restic ARG...       run restic with the node's settings
#
# BACKUP is a directory that `fedcat backup` has written.  The settings are restic's environment variables, and the
# NAME=VALUE lines of the file OFFSITE_SETTINGS (/etc/fedcat-offsite.env).  OFFSITE_KEEP_DAYS is the number of daily
# snapshots to keep (30; 0 expires none), and OFFSITE_OPTIONS has options for restic, such as -o s3.region=REGION.  The
# result is recorded in FEDCAT_DIR/offsite for `fedcat health`.
set -euo pipefail
export LC_ALL=C
umask 077

SERVICE_DIR=/var/lib/fedcat
SERVICE_BACKUP=/var/backups/fedcat-offsite/latest
RESTIC_SECONDS_MAX=14400 # an interrupted upload continues in the next run
CHECK_SECONDS_MAX=30     # since version 0.17, restic retries a wrong address for 15 minutes
GENERATION='[1-9][0-9]{0,14}\.[0-9a-f]{8}'
MARK='[1-9][0-9]{0,14}\.[0-9a-f]{16}'
node=${FEDCAT_DIR:-$SERVICE_DIR}
names=(RESTIC_REPOSITORY RESTIC_PASSWORD) # of the variables for the sheet
restic=(restic)                           # with the options that the storage needs
snapshots='' is_dated_ahead='' counter=0 rival='' authority=''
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

# The sheet prints these words in a command, so none may need quotation marks.  NAME=VALUE alone stands for -o NAME=VALUE.
read_options() {
	local word words
	read -ra words <<<"${OFFSITE_OPTIONS-}"
	for word in "${words[@]}"; do
		[[ $word =~ ^[A-Za-z0-9._=:/,@+-]+$ ]] ||
			fail "OFFSITE_OPTIONS: ${word@Q} is not valid; expected options such as -o s3.bucket-lookup=dns, without quotation marks"
		[[ $word != [a-z]*.*=* || ${restic[-1]} == -@(o|-option) ]] || restic+=(-o)
		restic+=("$word")
	done
	[[ -z ${OFFSITE_OPTIONS-} || " ${names[*]} " == *' OFFSITE_OPTIONS '* ]] || names+=(OFFSITE_OPTIONS)
}

# default_option NAME VALUE: restic refuses two values for one option.
default_option() { [[ ${restic[*]} == *"$1="* ]] || restic+=(-o "$1=$2"); }

# Tencent COS, Huawei OBS and Volcengine TOS accept a bucket only in the host name, where the address may already have
# it.  Unless restic 0.14 is given the region, it first asks for that with the bucket in the path.  Unlike --cacert,
# SSL_CERT_FILE keeps the authorities in /etc/ssl/certs.
adapt_to_storage() {
	local host mounted=${FEDCAT_CA_FILE:-${SECRETS_DIR:-/run/secrets}/ca}
	read_options
	if [[ ${RESTIC_REPOSITORY,,} =~ ^s3:(https?://|//)?([^/:]+) ]] && host=${BASH_REMATCH[2]} &&
		[[ $host == *.@(myqcloud.com|tencentcos.cn|myhuaweicloud.com|volces.com|ivolces.com) ]]; then
		[[ $host == *.@(cos.|cos-internal.|obs.|tos-s3-)* ]] || default_option s3.bucket-lookup dns
		[[ ${AWS_DEFAULT_REGION-} || ! $host =~ ([a-z0-9-]+)\.[a-z]+\.[a-z]+$ ]] ||
			default_option s3.region "${BASH_REMATCH[1]#tos-s3-}"
	fi
	if [[ ${OFFSITE_PLATFORM-} && -f $mounted && -s $mounted ]]; then
		authority=ca.pem # its name in a recovery
		export SSL_CERT_FILE=$mounted
	elif [[ " ${names[*]} " == *' SSL_CERT_FILE '* ]]; then
		authority=$SSL_CERT_FILE
	fi
}

fact() { sed -n "s/^$1 //p" "$backup/offsite/facts"; }
stored() { cat "$node/offsite/$1" 2>/dev/null || :; }
random_hex() { od -An -N4 -tx4 /dev/urandom | tr -d ' '; }

# Whoever replaces the backup holds this lock exclusively.
open_backup() {
	local usual=$SERVICE_BACKUP
	[[ -z ${OFFSITE_PLATFORM-} ]] || usual=/backup/offsite/latest
	[[ $1 || $node == "$SERVICE_DIR" ]] || fail "give the directory of a backup"
	backup=$(realpath -m -- "${1:-$usual}")
	[[ ! -d ${backup%/*} ]] || { exec 9<"${backup%/*}" && flock -s 9; }
	[[ -r $backup/backup && -r $backup/offsite/facts ]] || fail "cannot read a backup in $backup; run 'fedcat backup $backup'"
	tag=$(fact tag)
	[[ $tag == fedcat-?* ]] || fail "$backup/offsite/facts has no tag; make a new backup"
}

# Debian 12's restic removes its lock only after SIGINT, which `timeout` sends when it gets SIGALRM.  It misses a
# lock that it has only just created.
clean_up() {
	local job
	trap '' TERM INT HUP
	for job in $(jobs -pr); do kill -ALRM "$job" 2>/dev/null || :; done
	wait
	[[ ! -e $transcript ]] || timeout 10 "${restic[@]}" unlock </dev/null &>/dev/null || :
	rm -rf -- "$scratch" "$transcript"
}

# Run restic, and keep what it prints.  `unlock` removes only the locks of processes that have ended.
run_restic() {
	local status=0
	output='error: cannot create a temporary file'
	transcript=$(mktemp) || return
	# With --foreground, restic's ssh gets no signal, and can still remove the lock.
	timeout --foreground -s INT -k 60 "$RESTIC_SECONDS_MAX" "${restic[@]}" "$@" &>"$transcript" </dev/null &
	wait $! || status=$?
	output=$(<"$transcript")
	rm -f "$transcript"
	[[ $status != 124 ]] || output="error: restic timed out after $RESTIC_SECONDS_MAX seconds$(
		sed -nE '/signal interrupt/Q; /context canceled/d; s/^.*[a-z]/: &/p' <<<"$output" | tail -n 1)"$'\n'$output
	if [[ $status != 0 && $output == *'already locked'* && -z ${has_unlocked-} ]] && "${restic[@]}" unlock </dev/null >&2; then
		has_unlocked=yes run_restic "$@"
		return
	fi
	return "$status"
}

# The cause of restic's failure, in one line of ASCII.  Monitoring shows it, so it has no URL.
cause() {
	local text
	text=$(sed -E '/^\{"message_type":"exit_error"/{s/.*"message":"//; s/"\}$//; s/\\n.*//; s/\\"/"/g; s/\\u003[ce]//g}' <<<"$output")
	{ grep -m 1 -E 'Fatal|locked|^error|could not load' <<<"$text" || tail -n 1 <<<"${text:-restic did not finish in time}"; } |
		sed -E 's#[a-z0-9:]+://[^ "]*#the repository#g; s/^Fatal: //' | tr -cd ' -~' | tr '\042\134' "'/" | cut -c -300
}

# restic prints a web proxy's response without its number.
is_unreachable() {
	grep -qiE -e 'dial tcp|timed out|timeout|connection (refused|reset)|ssh: (connect|could not resolve)' \
		-e '\(50[234]\)|bad gateway|service unavailable|gateway time-out' <<<"$output"
}

init() {
	RESTIC_SECONDS_MAX=$CHECK_SECONDS_MAX run_restic cat config --no-lock ||
		{ [[ $output != *'wrong password'* ]] && ! is_unreachable && RESTIC_SECONDS_MAX=120 run_restic init; }
}

# restic 0.14 only warns if it cannot list the snapshots.
list_snapshots() { run_restic snapshots "$@" --json --no-lock && [[ $output != *'could not load snapshots'* ]]; }

# init_for_founder MEMBER: after the loss of its disk, a founder's settings would create a second federation.
init_for_founder() {
	if ! { init && RESTIC_SECONDS_MAX=90 list_snapshots; }; then
		is_unreachable || fail "cannot use the repository: $(cause)"
		echo "fedcat-offsite: cannot reach the repository: $(cause)" >&2
		exit 3
	fi
	[[ $output =~ \"(fedcat-[0-9a-f]{16}-"$1")(-aside)?\" ]] || return 0
	echo "fedcat-offsite: the repository has backups of $1 (${BASH_REMATCH[1]}), so this would found a second federation; \
restore the node with its recovery sheet" >&2
	exit 4
}

# Set `snapshots` to a line "main|aside HOST MARK ID TIME" for each snapshot of this node, the oldest first.  awk gets
# one string or brace of the JSON in each line.  A list that it cannot read must not pass for an empty one.
read_snapshots() {
	list_snapshots --tag "$tag" --tag "$tag-aside" || return
	snapshots=$({ grep -oE '"([^"\]|\\.)*"|[{}]' <<<"$output" || :; } | awk -F '"' -v tag="$tag" '
		$0 == "{" && !depth++ { time = id = ""; kind = "main"; host = "-"; mark = "0.none"; objects++ }
		depth == 1 && key == "time" { time = $2; sub(/\.[0-9]+/, "", time) }
		depth == 1 && key == "id" { id = substr($2, 1, 8) }
		depth == 1 && key == "hostname" && $2 != "" { host = $2 }
		key != "hostname" && $2 == tag "-aside" { kind = "aside" }
		$2 ~ /^upload\.[1-9][0-9]*\.[0-9a-f]+$/ { mark = substr($2, 8) }
		$0 == "}" && !--depth && id != "" && time != "" && ++rows && index(host, tag "-aside") != 1 { print kind, host, mark, id, time }
		{ key = key ~ /^(time|id|hostname|username)$/ ? "" : $2 }
		END { exit objects && !rows }') && return
	output='error: cannot read the list of snapshots that this version of restic prints'
	return 1
}

# Print "HOST MARK ID TIME" of the snapshot that `restic restore latest` chooses, which is the one with the highest date.
latest_snapshot() { sed -n 's/^main //p' <<<"$snapshots" | tail -n 1; }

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

# own_command VERB: print the command with which the operator runs this script.
own_command() {
	local settings=${OFFSITE_SETTINGS:+ OFFSITE_SETTINGS=${OFFSITE_SETTINGS@Q}}
	case ${OFFSITE_PLATFORM-}:$node:$backup in
	compose:*) echo "docker compose exec offsite fedcat-offsite $1" ;;
	chart:*) echo "kubectl exec ${POD-} -c offsite -- fedcat-offsite $1" ;;
	":$SERVICE_DIR:$SERVICE_BACKUP") echo "sudo fedcat-offsite $1" ;;
	*) echo "env FEDCAT_DIR=${node@Q}$settings fedcat-offsite $1 ${backup@Q}" ;;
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
	local highest
	[[ $generation == next || ! -e $node/offsite/superseded ]] || return 1
	[[ $generation || ! -e $node/offsite/generation ]] || generation=$(<"$node/offsite/generation")
	if [[ ! $generation =~ ^(next|$GENERATION)?$ ]]; then
		output="error: offsite/generation is damaged; if this is the only copy, run fedcat-offsite take-over"
		return 1
	fi
	[[ $success_s != 0 ]] || init || return
	read_snapshots || return
	highest=$({
		sed -nE "s/^main $tag\.($GENERATION) .*/\1/p" <<<"$snapshots"
		echo "${generation#next}"
	} | sort -t . -k 1,1n -k 2 | tail -n 1)
	if [[ $generation == next ]]; then
		generation=$((${highest%.*} + 1)).$(random_hex)
	elif [[ $snapshots == *"main $tag.$highest $(stored counter) "* && $generation != "$highest" ]]; then
		generation=$highest # a take-over of this copy was killed before it stored the generation
		save generation <<<"$generation" || return
	elif [[ $generation != "$highest" ]]; then
		output='error: the repository has a newer generation'
		own_command take-over | save superseded
		return 1
	fi
}

# A reverted or cloned machine has the right generation, so uploads are also counted.  Each first stores a mark such as
# 7.1c9e04b25f3a9c01 in offsite/counter.  The mark consists of the counter, the backup's id and a random part.  A
# snapshot of this generation with a higher counter, or with the same counter in another mark, is a rival: this
# directory did not upload it.  A killed upload or a deleted snapshot never makes one.
#
# The snapshot records the mark as the excluded name upload.MARK, which matches no file.  A tag would put each snapshot
# in a group of its own, so that an operator's `restic forget --group-by tags` would expire nothing.
#
# While there is a rival, the counter stands still, nothing expires, and snapshots get the tag TAG-aside, so that they
# disturb neither a recovery nor the other copy.  Their marks are listed in offsite/aside-marks.  Aside snapshots with
# other marks come from a third copy, or from before a second revert, and the alert names the last one too.
#
# Set `rival` to the text of the alert, or else `counter` to the highest that was used.  Fails if the backup is outdated.
find_rival() {
	local own marks restored kind host mark id time top=0 other='' ids='' other_id=''
	own=$(stored counter) marks=$(stored aside-marks) restored=$(stored restored)
	[[ ! $own =~ ^$MARK$ ]] || counter=${own%.*}
	while read -r kind host mark id time; do
		[[ $host == "$tag${generation:+.$generation}" && $mark != 0.none && $mark != "$own" ]] || continue
		if [[ $kind == aside ]]; then
			((${mark%.*} > counter)) && [[ $marks != *"$mark"* ]] || continue
			other=", and so is $id ($time)" other_id=${mark: -16:8}
		elif ((${mark%.*} >= counter && ${mark%.*} >= top)); then
			top=${mark%.*} rival="$id ($time)" ids=${mark: -16:8}
		fi
	done <<<"$snapshots"
	[[ $rival ]] || return 0
	if [[ $restored && " $ids $other_id " == *" $restored "* ]]; then
		rival='' counter=$top
		[[ $(fact restored) == "$restored" || $(fact id) == "$restored" ]]
		return
	fi
	rival="the off-site snapshot $rival is from a clone, or from before this machine was reverted$other; uploads now get \
the tag $tag-aside. Switch off any clone, and restore the snapshot; or, to keep this copy's data, run: $(own_command take-over)"
	printf '%s\n' "$rival" "restore $ids" "restore $other_id" | save aside || :
}

# Store and print the next mark.  With a full disk, the snapshot has no mark.
next_mark() {
	local mark id
	id=$(fact id)
	[[ $id =~ ^[0-9a-f]{8}$ ]] || id=$(random_hex)
	mark=$((counter + 1)).$id$(random_hex)
	if [[ $rival ]]; then
		{ stored aside-marks && echo "$mark"; } | save aside-marks || return 0
	else
		save counter <<<"$mark" || return 0
	fi
	echo "$mark"
}

# The trial and all recovery sheets restore `latest`, so an upload must get the highest date.  If a clock was a day ahead,
# the uploads of that day are dated one second apart, after the wrong one.  Nothing is deleted or changed for this, because
# the storage may be append-only, and because it may be the present clock that is wrong.
#
# Print the date for this upload in UTC, unless the present time will do.
later_date() {
	local time
	read -r _ _ _ time < <(latest_snapshot) && time=$(date -d "$time" +%s) && ((time >= EPOCHSECONDS)) || return 0
	date -u -d "@$((time + 1))" '+%F %T'
}

# An incomplete snapshot must not become the latest.
send() {
	local status=0 time date='' report mark host=$tag${generation:+.$generation}
	time=$(<backup) mark=$(next_mark)
	[[ $rival ]] || date=$(later_date)
	if [[ $date ]] && (($(date -u -d "$date" +%s) > EPOCHSECONDS + 600)); then
		is_dated_ahead=yes
		echo "This snapshot is dated $date UTC, so that it follows an earlier one. Either that one's clock was ahead, or \
this machine's is behind."
	fi
	TZ=UTC run_restic backup . --tag "$tag${rival:+-aside}" --host "$host" ${mark:+"--exclude=upload.$mark"} \
		${date:+"--time=$date"} --ignore-inode --ignore-ctime || status=$?
	if [[ $status == 0 && ! $backup -ef . ]]; then
		status=1 output+=$'\nerror: the backup was replaced during the upload'
	fi
	if [[ $status != 0 && $output =~ snapshot\ ([0-9a-f]+)\ saved ]]; then
		report=$output
		run_restic forget "${BASH_REMATCH[1]}" || :
		output=$report
	fi
	[[ $status == 0 ]] || return 1
	[[ $generation == "$(stored generation)" ]] || save generation <<<"$generation" || {
		output='error: cannot write offsite/generation'
		return 1
	}
	rm -f "$node/offsite/superseded"
	[[ $rival ]] || rm -f "$node"/offsite/{aside,aside-marks,restored,restoring}
	success_s=$(date -d "$time" +%s) # so that repeating an old backup is no success
	{ [[ ! -d custody ]] || ls custody; } | save keys
}

# expire_aside OPTION...: aside snapshots are thinned separately, so that they displace no others, and go once they are
# older than all others.
expire_aside() {
	local ids
	grep -q ^aside <<<"$snapshots" || return 0
	run_restic forget --tag "$tag-aside" "$@" && read_snapshots || return
	mapfile -t ids < <(awk '$1 == "main" { printf "%s", ids; exit } { ids = ids $4 "\n" }' <<<"$snapshots")
	((${#ids[@]} == 0)) || run_restic forget "${ids[@]}"
}

# While the dates are ahead of the clock, they give no age, so count the uploads instead, 96 for each day.
expire_by_count() {
	local ids
	[[ $is_dated_ahead ]] || return 0
	mapfile -t ids < <(awk '$1 == "main" { print $4 }' <<<"$snapshots" | head -n -$(($1 * 96)))
	((${#ids[@]} == 0)) || run_restic forget "${ids[@]}"
}

# Once a day, keep the last day's snapshots and one for each earlier day.  Counting days with snapshots, rather than
# their age, means that a jump of the clock or a long outage cannot expire them all.
expire() {
	local today days=${OFFSITE_KEEP_DAYS:-30}
	local policy=(--group-by '' --keep-within 1d --keep-daily "$days")
	today=$(date -u +%F)
	[[ $days != 0 && $(stored expired) != "$today" ]] || return 0
	if grep -qE '^(lost-key|unchecked-keys)' offsite/facts; then
		sed -n 's/^lost-key \(.*\)/No snapshot expires, because the kept key of \1 is damaged./p' offsite/facts
		return
	fi
	# The first pass makes room.  The second rewrites every file that has expired data, which may be erased text.
	expire_by_count "$days" && run_restic forget --tag "$tag" "${policy[@]}" --prune --max-unused unlimited &&
		expire_aside "${policy[@]}" &&
		run_restic prune --max-unused 0 && save expired <<<"$today"
}

upload() {
	local failure='' is_listed=''
	lock_state
	if [[ $(stored upload.result) =~ \"success_s\":([0-9]+) ]]; then success_s=${BASH_REMATCH[1]}; fi
	cd "$backup"
	if choose_generation; then is_listed=yes; fi
	if [[ $is_listed ]] && ! find_rival; then
		echo "Nothing was uploaded, because the node was restored after this backup was made."
		return
	fi
	[[ -z $rival ]] || echo "fedcat-offsite: warning: $rival" >&2
	if [[ -z $is_listed ]] || ! send; then
		failure=$(cause)
		[[ $output != *'Is there a repository at'* ]] || is_unreachable ||
			failure+="; if the repository was emptied, run 'sudo fedcat-offsite init'"
		[[ -z $output ]] || printf '%s\n' "$output" >&2
	fi
	if [[ -e $node/offsite/superseded ]]; then
		record "this node has been recovered on another machine"
		fail "nothing was uploaded: this node has been recovered on another machine; switch this copy off, \
or stop the other and run: $(own_command take-over)"
	fi
	record "$failure"
	# Also after a failure, because this can make room in a full repository.
	if [[ $is_listed && -z $rival && $success_s != 0 ]] && ! expire && [[ -z $failure ]]; then
		failure="the backup was uploaded, but old snapshots did not expire: $(cause)"
		record "$failure"
	fi
	[[ -z $failure ]] || fail "$failure"
	echo "Uploaded the backup of $(<backup) with the tag $tag${rival:+-aside}."
}

take_over() {
	generation=next
	upload
	echo "This copy is now the newest, and can sign. Any other copy stops at its next upload."
}

# The editor can write the inboxes, so root must not follow links there.
as_owner() {
	if [[ $EUID == 0 && ! -O $node ]]; then
		setpriv --reuid "$(stat -Lc %u "$node")" --regid "$(stat -Lc %g "$node")" --clear-groups "$@"
	else
		"$@"
	fi
}

# The time of a request's last message, or of its creation; 0 if it is absent.  A restore changes the file's own time.
last_activity() { { echo 0 && sed -nE 's/^ *"(created|time)": ([0-9]+),?$/\2/p' "$1" 2>/dev/null || :; } | sort -n | tail -n 1; }

# `fedcat restore` keeps the node's inboxes, but here each copy has requests that the other lacks.  Suppose that the
# machine is reverted to Monday, and the snapshot is Friday's.  offsite/counter then dates from Monday, because it stands
# still during the alert.
#
#   - A request that only the node has was withdrawn if it is from before Monday, and is new otherwise.
#   - Any other comes from the snapshot, unless the node's version has a later message.
#
# The displaced files go to the restore's directory replaced-TIME.  This function can be repeated.
restore_requests() {
	local file replaced own_s other_s common_s=0 taken=() displaced=()
	shopt -s nullglob
	cd "$node"
	[[ ! -e offsite/counter ]] || common_s=$(stat -c %Y offsite/counter)
	for file in editor/{,hosted/*/}inbox/*.json; do
		[[ -e $backup/$file ]] || (($(last_activity "$file") >= common_s)) || displaced+=("$file")
	done
	for file in "$backup"/editor/{,hosted/*/}inbox/*.json; do
		file=${file#"$backup"/}
		! cmp -s "$file" "$backup/$file" || continue
		own_s=$(last_activity "$file") other_s=$(last_activity "$backup/$file")
		((own_s < common_s || other_s < common_s || own_s == 0)) ||
			echo "Warning: both copies may have changed $file. The version with the last message is used."
		((own_s <= other_s)) || continue
		taken+=("$file")
		[[ ! -e $file ]] || displaced+=("$file")
	done
	replaced=(replaced-*)
	printf '%s\n' "${displaced[@]}" | as_owner xargs -r cp -P --parents -t "${replaced[-1]}"
	printf '%s\n' "${displaced[@]}" | as_owner xargs -r rm
	for file in "${taken[@]}"; do
		# shellcheck disable=SC2016 # for the inner shell
		as_owner sh -ec 'mkdir -p "${0%/*}"; cat >editor/.request; sync editor/.request; mv -T editor/.request "$0"' \
			"$file" <"$backup/$file"
	done
	echo "Requests taken from the snapshot: ${#taken[@]}. Those received since the revert were kept."
}

# restore [ID]: `fedcat restore` ends the alert, so offsite/restoring keeps its text until the requests are complete.
restore() {
	local alert id folder=${node}-offsite
	[[ $node != "$SERVICE_DIR" ]] || folder=${SERVICE_BACKUP%/*}
	[[ -z ${OFFSITE_PLATFORM-} ]] || folder=${BACKUP_DIR:-/backup}
	[[ -e $node/charter || -e $node/restoring ]] || fail "$node has no node; use the command from 'fedcat doctor' or the recovery sheet"
	lock_state
	alert=$(stored aside && stored restoring) alert=${alert%%$'\n'*}
	[[ $alert =~ snapshot\ ([0-9a-f]+) ]] || fail "no alert names a snapshot; for any other restore, see 'fedcat restore --help'"
	id=${1:-${BASH_REMATCH[1]}}
	[[ $alert == *" $id ("* ]] || fail "the current alert does not name $id: $alert"
	scratch=$folder/download backup=$folder/download/$id
	rm -rf "$scratch"
	mkdir "$scratch"
	run_restic restore "$id" --target "$backup" || fail "cannot download the snapshot $id: $(cause)"
	save restoring <<<"$alert"
	fedcat restore "$backup" --dir "$node" --exact --yes
	restore_requests
	rm "$node/offsite/restoring"
}

# Until the next upload, a repository from version 0.9.0 may have a snapshot with a wrong date on top.
check_latest() {
	local host mark id time newest
	read_snapshots || fail "the trial restore failed: $(cause)"
	read -r host mark id time < <(latest_snapshot) && [[ $mark != 0.none ]] || return 0
	# Sort the lines "GENERATION HOST COUNTER ID".
	newest=$(sed -nE "s/^main ($tag)(\.([0-9]+)\.\S+)? ([0-9]+)\.\S+ (\S+).*/0\3 \1\2 \4 \5/p" <<<"$snapshots" |
		sort -s -k 1,1n -k 2,2 -k 3,3n | tail -n 1)
	[[ $newest == *" $host ${mark%.*} "* ]] ||
		fail "the recovery sheet would restore the snapshot $id ($time), but the last upload is ${newest##* }; to correct \
this, run: $(own_command upload)"
}

# The attached files are left out, because there may be no room for another copy.
try() {
	check_latest
	# In a container, the backup is read-only, and /tmp may be in memory.
	if ! scratch=$(mktemp -d "${backup%/*}/trial.XXXXXX" 2>/dev/null); then
		lock_state
		scratch=$(mktemp -d "$node/offsite/trial.XXXXXX")
	fi
	run_restic restore latest --tag "$tag" --target "$scratch/backup" --exclude /editor/files \
		--exclude '/editor/hosted/*/files' || fail "the trial restore failed: $(cause)"
	fedcat restore "$scratch/backup" --dir "$scratch/node" >/dev/null || fail "the uploaded backup cannot be restored"
	if grep -qsx wrong-passphrase "$scratch/backup/offsite/facts"; then
		echo "Warning: the uploaded backup is intact, but the passphrase file did not open its keys; see 'fedcat doctor'."
	elif grep -qs 'encrypted: ' "$scratch"/backup/{member,node,custody}.key; then
		echo "The uploaded backup can be restored, with the passphrase of its keys. This trial does not test the passphrase \
file; 'fedcat health' does."
	else
		echo "The uploaded backup can be restored."
	fi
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
		compgen -e | grep -E '^(RESTIC_REST_|AWS_|B2_|AZURE_|GOOGLE_|OS_|ST_|RCLONE_|SSH_K|(HTTPS?|NO)_PROXY$|(https?|no)_proxy$)' || :
	} | sort -u); do echo "    export $name='${!name}'"; done
}

storage_notes() {
	[[ $(sheet_variables) != *_@(PROXY|proxy)=* ]] ||
		printf '\n\n%s' "In step 1, change or omit the web proxy if the new machine is in another network."
	[[ -z $authority ]] || printf '\n\n%s\n%s' "Keep the certificate of your private authority with this sheet. Before step 1," \
		"save it as \"$authority\", readable by all users."
}

package_steps() {
	local options=''
	[[ $node == "$SERVICE_DIR" ]] || options=" --no-services --dir ${node@Q}"
	cat <<END
1. Install fedcat, restic and your reverse proxy. Run all commands in one shell,
   as root if you use the package, and start with these:

$(sheet_variables)

2. Download the newest backup:

    mkdir -m 700 recovered && ${restic[*]} ${latest#restic } recovered

3. Restore it. If the keys have a passphrase, also save it in a file of the
   node's user, and name that as FEDCAT_PASSPHRASE_FILE in /etc/default/fedcatd.

    fedcat restore recovered --dir ${node@Q}

4. Point these DNS names to the new machine: $hosts

5. Start the node, and delete the directory "recovered" once it works:

    fedcat setup --backup-to "\$RESTIC_REPOSITORY"$options
END
}

compose_steps() {
	local version mount='' repository=${BACKUP_TO:-$given_repository}
	[[ $authority != ca.pem ]] || mount=" -v \"\$PWD/ca.pem:/run/secrets/ca:ro,z\""
	read -r _ version _ < <(fedcat --version)
	cat <<END
Use another machine. On the host's machine, every directory with these Compose
files controls the real host: "up -d" stops it, and "down -v" deletes its keys.

1. Install Docker, and load the image of fedcat $version. If the host was upgraded
   later, use that version throughout. Work as root in an empty directory. Save
   any passphrase of the keys as the file "passphrase", and these lines as
   "backup-secret":

$(sheet_variables)

2. Recover the Compose files, .env and the mail password:

    touch passphrase && chmod 600 passphrase backup-secret && chown 10001 passphrase backup-secret
    BACKUP_TO=${repository@Q}
    docker run --rm -i$mount -e BACKUP_TO="\$BACKUP_TO" --entrypoint fedcat-container localhost/fedcat:$version recover $tag latest <backup-secret | tar -x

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
	local name text options='' secret=SECRET passphrase='' ca='' run="kubectl exec ${POD-} -c prepare --"
	while read -r name text; do
		case $name in
		backupSecret:) secret=${text//\"/} ;;&
		caSecret:) ca=${text//\"/} ;;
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
    kubectl create secret generic $passphrase --from-file=passphrase}${ca:+
    kubectl create secret generic $ca --from-file=ca.crt=ca.pem}
    helm install fedcat CHART --set maintenance=true,gateway.enabled=false,peers.serviceType=ClusterIP${ca:+,caSecret=$ca}$options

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
	RESTIC_SECONDS_MAX=120 read_snapshots || fail "cannot find a snapshot, so there is no sheet: $(cause)"
	[[ $(latest_snapshot) ]] || fail "the repository has no snapshot of this node yet, so there is no sheet; see 'fedcat doctor'"
	hosts=$(sed -snE 's/#.*//; s/^\s*(public-url|url|inbox-url|address|old-urls|member-sites)\s*=//p' "$backup"/{,editor/}config \
		2>/dev/null | tr -s ', \t\r' '\n' | sed -E 's#^(.*=|https?://)##; s#[/:].*##' | sort -u | xargs) || :
	hosts=${OFFSITE_HOSTS:-$hosts}
	cat <<END
RECOVERY SHEET for $tag

Following this sheet stops a running host: at its next upload, it stops signing
and uploading. The new host also emails every hosted member that its changes
since the backup are lost.
For a drill, run "fedcat-offsite try" on the running host instead.

Make sure that the old host stays off, because two copies can fork the logs.$(storage_notes)

$("${OFFSITE_PLATFORM:-package}_steps")

If a kept key is damaged, list the snapshots with "${restic[*]} snapshots --tag $tag".
Stop the node, and repeat steps 2 and 3 with an earlier ID instead of "latest".
If the host had reported a clone or a reverted machine, its own last backups
have the tag $tag-aside.

The backups do not contain the spare council key. It is kept at: ______________

Passphrase of the keys, if they are encrypted: ______________

Keep this sheet away from the host, with a copy at a second institution that
can change the DNS names. Its holder can read all private data, and can sign
for this node and for every member whose key it keeps.
END
}

PATH=$(dirname "$(realpath "$0")"):$PATH
if [[ ${1-} != @(upload|sheet|try|take-over|restore|init|restic) ]]; then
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
adapt_to_storage
trap clean_up EXIT
trap 'exit 1' TERM INT HUP
case $1 in
restic) exec "${restic[@]}" "${@:2}" ;;
restore) restore "${2-}" ;;
init) if [[ ${2-} ]]; then init_for_founder "$2"; else init || fail "cannot use the repository: $(cause)"; fi ;;
*)
	open_backup "${2-}"
	"${1/-/_}"
	;;
esac

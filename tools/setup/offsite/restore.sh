# shellcheck shell=bash disable=SC2034,SC2154 # tools/setup/fedcat-offsite.sh defines the shared variables
# The commands restore and try.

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
	cd "$node" || exit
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
	read -r host mark id time _ < <(latest_snapshot) && [[ $mark != 0.none ]] || return 0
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
	RESTORE_IS_TRIAL=yes fedcat restore "$scratch/backup" --dir "$scratch/node" >/dev/null ||
		fail "the uploaded backup cannot be restored"
	if grep -qsx wrong-passphrase "$scratch/backup/offsite/facts"; then
		echo "Warning: the uploaded backup is intact, but the passphrase file did not open its keys; see 'fedcat doctor'."
	elif grep -qs 'encrypted: ' "$scratch"/backup/{member,node,custody}.key; then
		echo "The uploaded backup can be restored, with the passphrase of its keys. This trial does not test the passphrase \
file; 'fedcat health' does."
	else
		echo "The uploaded backup can be restored."
	fi
}

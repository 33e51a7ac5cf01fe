# shellcheck shell=bash disable=SC2034,SC2154 # tools/setup/main.sh defines the shared variables
# Lets an existing Compose host start on a full disk.  All services wait for the setup, so its failure would also stop
# the site and the alerts.
#
# For example, the operator changes MAIL_USER and the password.  The new password fits, but editor/config does not.  The
# old password is then put back, the host starts, and `fedcat health` reports the unapplied change.
#
# Invariants:
#   - Changes are postponed only after all checks have passed, and never together with a change of host names.
#   - The configuration files and their secrets change together or not at all.
#   - The report needs no space: the file setup-unapplied exists in advance, and only its size changes.

may_postpone='' is_incomplete=''

# An option on the command line would be forgotten, so it is never postponed.
allow_postponing() {
	[[ $is_first_start$is_moving$has_own_options || -z $old_url ]] || may_postpone=yes
}

# keep_previous FILE: let undo_move restore the file.  A hard link needs no free block.
keep_previous() {
	on_file "$1" rm -f "$(copy_of "$1")" || return
	[[ ! -e $1 ]] || on_file "$1" ln -P "$1" "$(copy_of "$1")" 2>/dev/null || on_file "$1" cp -pP "$1" "$(copy_of "$1")" ||
		{ on_file "$1" rm -f "$(copy_of "$1")" || :; return 1; }
	saved_files+=("$1")
}

# A trial write also detects quotas and a lack of inodes.  Random bytes are not compressed.
is_disk_full() {
	local output probe=$dir/.fedcat-setup
	output=$(as_owner dd if=/dev/urandom of="$probe" bs=1M count=1 conv=fsync 2>&1) || :
	as_owner rm -f "$probe"
	[[ $output == *@(No space left|quota exceeded)* ]]
}

# Failing to create the file must not stop the host either.  Health then reports the full disk.
record_outcome() {
	local size=0
	if [[ $is_incomplete ]]; then
		size=1
		say "Warning: a change in .env could not be saved. Free some disk space, and run 'docker compose down' and \
'docker compose up -d'." >&2
	fi
	[[ $(stat -c %s "$dir/setup-unapplied" 2>/dev/null) == "$size" ]] ||
		as_owner truncate -s "$size" "$dir/setup-unapplied" 2>/dev/null || :
}

# Ends the program.  A wrong passphrase still stops the start, but encrypting the keys can wait.
postpone_changes() {
	undo_move >&2
	grep -qs 'encrypted: ' "$dir/member.key" || unset ENCRYPT_KEYS
	prepare-volume || exit
	say "The disk is full, so the host starts with its previous settings." >&2
	is_incomplete=yes
	record_outcome
	exit 0
}

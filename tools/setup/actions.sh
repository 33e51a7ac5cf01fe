# shellcheck shell=bash disable=SC2154 # tools/setup/main.sh defines the shared variables
# Messages, commands and files.  Every change goes through run() or write_file(), which honour --dry-run.

STAMP="# Written by fedcat setup, which never replaces an edited file. Checksum:"

is_given() { [[ -v given[$1] ]]; }
say() { printf '%s\n' "$*" | fold -s -w 80 | sed 's/ $//'; }

# add_step TEXT [LINES]: leave a step to the operator.  LINES are printed unwrapped, for copying.
add_step() {
	local lines=${2-}
	if is_in_compose && [[ $lines == 'fedcat '* ]]; then lines="docker compose exec node $lines"; fi
	steps+=("$(say "$1")${lines:+$'\n\n'    ${lines//$'\n'/$'\n'    }}")
}

json_string() {
	local text=${1//\\/\\\\}
	text=${text//\"/\\\"}
	text=${text//$'\n'/\\n}
	if [[ $text ]]; then printf '"%s"' "${text//[[:cntrl:]]/ }"; else printf null; fi
}

# json_field NAME JSON: print the first string with this name.
json_field() {
	local text pattern="\"$1\":"'"(([^"\]|\\.)*)"'
	if [[ $2 =~ $pattern ]]; then text=${BASH_REMATCH[1]}; else text=$2; fi
	text=${text//\\\"/\"}
	printf '%s\n' "${text//\\\\/\\}"
}

# entry_of NAME JSON: print the object with this name from a list.
entry_of() { grep -iF "\"name\":\"$1\"" <<<"${2//'},{"'/$'\n'}" || :; }

# fail_with STATUS CODE MESSAGE...
fail_with() {
	if is_given json; then
		printf '{"error":{"code":%s,"text":%s}}\n' "$(json_string "$2")" "$(json_string "${*:3}")" >&2
	else
		printf 'fedcat: %s\n' "${*:3}" >&2
	fi
	exit "$1"
}

# fail failed|bad-request|refused MESSAGE...
fail() {
	local -A statuses=([failed]=1 [bad-request]=2 [refused]=4)
	fail_with "${statuses[$1]}" "$@"
}

# Print a command line that a shell can read.
quote() {
	local word words=()
	if [[ $1 == as_owner ]]; then shift; fi
	for word; do
		[[ $word =~ ^[A-Za-z0-9_./:=@,+-]+$ ]] || word="'${word//\'/\'\\\'\'}'"
		words+=("$word")
	done
	printf '%s\n' "${words[*]}"
}

# Run a command as the owner of the node directory.
as_owner() {
	if [[ $EUID == 0 && ! -O $dir ]]; then
		setpriv --reuid "$(stat -Lc %u "$dir")" --regid "$(stat -Lc %g "$dir")" --clear-groups "$@"
	else
		"$@"
	fi
}

run() {
	echo "+ $(quote "$@")" >&4
	is_given dry-run || "$@" 3>&- 4>&-
}

must() {
	run "$@" || fail failed "'$(quote "$@")' failed; correct the problem and repeat the command"
}

# on_file FILE COMMAND...: in the node directory, its owner runs the command, so that a symbolic link cannot redirect root.
on_file() {
	if [[ $1 == "$dir"/* ]]; then as_owner "${@:2}"; else "${@:2}"; fi
}

# move_file FROM TO: rename a file within its directory, so that a power cut leaves the old file or all of the new one.
move_file() {
	on_file "$2" sync "$1" && on_file "$2" mv -fT "$1" "$2" && on_file "$2" sync "$(dirname "$2")"
}

# write_file FILE MODE: replace FILE atomically with standard input.
write_file() {
	local draft=${1%/*}/.fedcat-setup
	if is_given dry-run; then return; fi
	[[ -z $may_postpone ]] || keep_previous "$1" || fail failed "cannot write $1"
	# shellcheck disable=SC2016 # for the inner shell
	on_file "$1" sh -c 'umask 077 && cat >"$1" && chmod "$2" "$1"' sh "$draft" "$2" && move_file "$draft" "$1" && return
	on_file "$1" rm -f "$draft" || :
	fail failed "cannot write $1"
}

# has_secret FILE: whether the file already has standard input, and the mode and owner that write_file would give it.
has_secret() {
	[[ -f $1 && ! -L $1 && $(stat -c %a:%u "$1") == "600:$(on_file "$1" id -u)" ]] && on_file "$1" cmp -s - "$1"
}

# copy_file FROM TO: a pipe can be read only once, so it is not compared.
copy_file() {
	if [[ -f $1 ]] && has_secret "$2" <"$1"; then
		echo "Keep $2 (up to date)"
		return
	fi
	echo "Copy $1 to $2"
	is_given dry-run || write_file "$2" 600 <"$1"
}

stamp() { echo "$STAMP $(sha256sum | cut -c -16)"; }

# The checksum is in the file itself, so it stays valid after an interruption or a restore.  Releases 0.8.0
# to 0.10.0 may have added a mark to it.
is_edited() {
	[[ -L $1 ]] || [[ -s $1 && $(head -n 1 "$1") != "$(tail -n +2 "$1" | stamp)"?(" (format 2)") ]]
}

# write_stamped FILE TEXT
write_stamped() {
	local text
	text=$(stamp <<<"$2")$'\n'$2
	if [[ -r $1 && $(<"$1") == "$text" ]]; then
		echo "Keep $1 (up to date)"
	else
		echo "Write $1"
		write_file "$1" 644 <<<"$text"
	fi
	if is_given dry-run; then sed 's/^./    &/' <<<"$text"$'\n'; fi
}

# setting FILE NAME: print a value from a configuration file.
setting() {
	[[ ! -r $1 ]] || sed -nE 's/^\xef\xbb\xbf//; /^\s*\[/q; s/\s*(#.*)?$//; s/^\s*'"$2"'\s*=\s*//p' "$1" | tail -n 1
}

# with_setting NAME TEXT: copy a configuration file from standard input, with one setting changed, added or removed.
with_setting() {
	local lines i comment end=0 is_found='' pattern=$'^(\xef\xbb\xbf)?[[:space:]]*(\\[|([a-z0-9-]+)[[:space:]]*=[^#]*(#.*)?)'
	mapfile -t lines
	for i in "${!lines[@]}"; do
		[[ ${lines[i]} =~ $pattern ]] || continue
		[[ ${BASH_REMATCH[2]} != '[' ]] || break
		end=$((i + 1))
		[[ ${BASH_REMATCH[3]} == "$1" ]] || continue
		is_found=yes
		comment=${BASH_REMATCH[4]}
		if [[ $1 == site-* && ${lines[i]} == *://* ]]; then # a link can have a fragment
			[[ ${lines[i]} =~ [[:space:]](#.*) ]] && comment=${BASH_REMATCH[1]} || comment=
		fi
		if [[ $2 ]]; then lines[i]="$1 = $2${comment:+ $comment}"; else unset "lines[i]"; fi
	done
	if [[ -z $is_found && $2 ]]; then lines=("${lines[@]:0:end}" "$1 = $2" "${lines[@]:end}"); fi
	printf '%s\n' "${lines[@]#$'\xef\xbb\xbf'}"
}

# write_settings FILE TEMPLATE: write a configuration file.  In an edited one, change only URLs that move, and the
# mail settings that belong to a new password or CA file; list the other changes that it needs.  In Compose, the
# variables of .env apply to an edited file too.
write_settings() {
	local name option wanted current missing='' text changed=''
	if ! is_edited "$1"; then
		text=$(with_direct_settings "$2" "$(render "$2")")
		write_stamped "$1" "$text"
		return
	fi
	if is_in_compose && [[ ! -L $1 ]]; then
		text=$(with_direct_settings "$2" "$(<"$1")")
		[[ $text == "$(<"$1")" ]] || changed=", the variables FEDCAT_..."
	fi
	while read -r name option; do
		wanted=${value[$option]-} current=$(setting "$1" "$name")
		if [[ ${current%/} == "$wanted" || ${direct[$2 $name]-} ]]; then
			continue
		elif [[ ($is_moving && $URL_SETTINGS == *" $name "*) || (-v enforced[$option] && ! -L $1) ]] ||
			{ [[ $name == mail-* ]] && has_mail_files; }; then
			[[ $changed ]] || text=$(on_file "$1" cat "$1")
			text=$(with_setting "$name" "$wanted" <<<"$text") changed+=", $name"
		elif [[ $wanted ]] || ! is_in_compose; then
			missing+=$'\n'"$name = $wanted"
		fi
	done < <(template "$2" | sed -n 's/ = {{\(.*\)}}$/ \1/p')
	if [[ $changed ]]; then
		echo "Write $1 (edited, so only ${changed:2})"
		write_file "$1" "$(stat -c %a "$1")" <<<"$text"
	else
		echo "Keep $1 (edited)"
	fi
	[[ -z $missing ]] || add_step \
		"$1 was edited, so it lacks these lines. Set them above any section, and repeat 'fedcat setup':" "${missing:1}"
}

#!/bin/bash
# fedcat-setup, the program behind `fedcat setup`, which parses the command line and passes each option as
# --NAME=VALUE.  Every step inspects the current state first, so the program can be repeated at any point.
# The build inserts the sourced files and the templates.
set -euo pipefail
export LC_ALL=C
umask 022

SERVICE_DIR=/var/lib/fedcat
SERVICES=(fedcatd.service fedcat-harvest.service fedcat-editor.service)
TIMERS=(fedcat-backup.timer fedcat-scan.timer fedcat-links.timer fedcat-audit.timer)

declare -A given=() # the options
declare -A value=() # options, existing settings and answers, for the templates
steps=()            # the operator's next steps
dir_option=()       # --dir, unless it is the default
state=new           # new, waiting (for admission) or member
dir='' site='' password='' has_asked='' link='' request='' is_unsent='' takes_applications='' charter_url=''

. tools/setup/actions.sh
. tools/setup/render.sh
. tools/setup/options.sh
. tools/setup/questions.sh
. tools/setup/translation.sh
. tools/setup/proxy.sh
. tools/setup/move.sh
. tools/setup/offsite.sh
. tools/setup/compose.sh
. tools/setup/full_disk.sh

read_arguments() {
	local argument
	for argument; do
		[[ $argument =~ ^--([a-z-]+)(=(.*))?$ && $argument != --help ]] ||
			fail bad-request "run this program as 'fedcat setup'; see 'fedcat setup --help'"
		given[${BASH_REMATCH[1]}]=${BASH_REMATCH[3]}
		value[${BASH_REMATCH[1]}]=${BASH_REMATCH[3]}
	done
	if is_in_compose; then read_variables; fi
	if is_given join && is_given create; then fail bad-request "give either --join or --create, not both"; fi
	default dir "${FEDCAT_DIR:-$SERVICE_DIR}"
	[[ ${value[dir]} ]] || fail bad-request "--dir: the path is empty"
	[[ -z ${value[join]-} ]] || value[join]=$(complete_answer join "${value[join]}")
	check_values
	check_files
	dir=$(realpath -ms -- "${value[dir]}")
	value[dir]=$dir
	export FEDCAT_DIR=$dir
	[[ $dir == "$SERVICE_DIR" ]] || dir_option=(--dir "$dir")
}

# A dry run reports an unmet requirement and continues.
unmet() {
	is_given dry-run || fail refused "$*"
	say "Note: $*."
}

check_system() {
	[[ ! -e $dir || -w $dir ]] || unmet "no access to $dir; run the command with sudo"
	if is_given no-services; then return; fi
	if [[ ${POD-} ]]; then
		unmet "in Kubernetes, change the chart's values and run 'helm upgrade'"
	elif [[ ${OFFSITE_PLATFORM-} == compose ]]; then
		unmet "in Compose, change .env and run 'docker compose down' and 'docker compose up -d'"
	elif [[ $dir != "$SERVICE_DIR" ]]; then
		unmet "the services use $SERVICE_DIR; for another directory, add --no-services"
	elif [[ $EUID != 0 ]]; then
		unmet "only root can set up the services; run the command with sudo"
	elif [[ ! -d /run/systemd/system || ! -d $dir ]]; then
		unmet "the services require systemd and the fedcat package; without them, add --no-services"
	fi
	[[ -z $site ]] || hash "${value[proxy-server]}" 2>/dev/null ||
		unmet "${value[proxy-server]} is not installed; install it, or add --proxy-server caddy, nginx or none"
}

# Find the state of an existing node, and refuse options that describe another one.
read_state() {
	local status member name federation='"id":"([0-9a-f]{64})","name":("([^"\]|\\.)*")'
	[[ -e $dir/charter ]] || return 0
	if [[ -e $dir/joining ]]; then state=waiting; fi
	status=$(fedcat status --json 2>&1) || [[ $state == waiting || ! -e $dir/store ]] ||
		fail failed "cannot read the node in $dir: $(json_field text "$status"); if the store is damaged, see \
docs/reference/troubleshooting.md#damaged-store"
	if ! [[ $status =~ \"member\":\"([a-z0-9-]+)\",\"members\" ]]; then
		[[ -z ${value[create]-} ]] || fail refused "$dir already belongs to a federation; $(omit_advice create)"
		[[ $state == waiting || ! -e $dir/store ]] ||
			fail refused "$dir has no member key, and a mirror has no editor; if the key is elsewhere, start fedcatd"
		return
	fi
	state=member member=${BASH_REMATCH[1]}
	[[ ${value[as]:-$member=} == "$member="* ]] ||
		fail refused "$dir already belongs to the member $member; $(omit_advice as)"
	[[ $status =~ $federation ]] || fail failed "cannot read the federation of $dir; see 'fedcat status'"
	name=${BASH_REMATCH[2]}
	[[ -z ${value[federation]-} ]] || fedcat status --federation "${value[federation]}" >/dev/null 2>&1 ||
		fail refused "$dir already belongs to the federation $name; $(omit_advice federation)"
	# The council may have renamed the federation since CREATE was recorded.
	[[ -z ${value[create]-} || $name == "$(json_string "${value[create]}")" ]] || is_recorded create ||
		fail refused "$dir already belongs to the federation $name; $(omit_advice create). To rename the federation, \
use 'fedcat charter propose --name TEXT'"
	say "Keep the keys and the membership of $member in $name"
}

# The charter is moved last: until then, the next run continues with the same keys.
create_federation() {
	local draft=$dir/founding member=${value[as]%%=*} file
	if [[ ! -d $draft ]]; then
		for file in member.key node.key council-spare.key; do
			[[ ! -e $dir/$file ]] || fail refused "$dir has $file but no charter; restore the node or move the key away"
		done
		run as_owner fedcat federation create "${value[create]}" --member "${value[as]}" --out "$draft" >/dev/null
	elif [[ ! -d $draft/$member ]]; then
		fail refused "$draft is from an interrupted setup of another member; repeat it with the same --as"
	fi
	for file in council-spare.key "$member"/{member.key,node.key,new,charter}; do
		[[ -e $dir/${file#*/} ]] || must as_owner mv -n "$draft/$file" "$dir"
		is_given dry-run || as_owner sync "$dir/${file#*/}" "$dir" "$(dirname "$draft/$file")" ||
			fail failed "cannot flush $dir/${file#*/} to disk"
	done
	must as_owner rm "$draft/charter"
	must as_owner rmdir "$draft/$member" "$draft"
}

# With this variable, `fedcat join` does not explain how to start the node.
run_join() { FEDCAT_JOIN_AS=${value[as]} run fedcat join "$@" --wait no "${dir_option[@]}"; }

# Set the caller's array `options` to the arguments of `fedcat join`.
join_options() {
	local name
	options=("${value[join]}")
	for name in as federation ca; do
		[[ -z ${value[$name]-} ]] || options+=("--$name" "${value[$name]}")
	done
}

# The record has those arguments, and then a checksum of the --apply that sent the request, or "unsent".  Only a
# changed or interrupted request needs the network again.
is_request_current() {
	local options lines
	[[ $state == waiting && -r $dir/joining-options ]] || return 1
	join_options
	mapfile -t lines <"$dir/joining-options"
	[[ ${lines[0]-} == "${options[*]}" && ${lines[1]-} != unsent ]] || return 1
	[[ -z ${value[apply]-} ]] || [[ -e $dir/application && ${lines[1]-} == "$(stamp <<<"${value[apply]}")" ]]
}

# A waiting member can give --apply, --as or --join alone.  The rest comes from the record.
recall_request() {
	local line name
	[[ $state == waiting && ${value[apply]-}${value[as]-}${value[join]-} ]] || return 0
	[[ -z ${value[join]-} || -z ${value[as]-} ]] || return 0
	if [[ ! -r $dir/joining-options ]]; then
		[[ -z ${value[as]-} ]] ||
			fail refused "$dir already has a join request; to replace it, add --join URL, and to keep it, omit --as"
		return
	fi
	IFS= read -r line <"$dir/joining-options"
	for name in ca federation as; do
		[[ $line == *" --$name "* ]] || continue
		value[$name]=${value[$name]:-${line##*" --$name "}}
		line=${line%" --$name "*}
	done
	value[join]=${value[join]:-$line}
}

join_federation() {
	local output options arguments record=$dir/joining-options old_request='' has_applied=''
	if is_request_current; then return; fi
	if [[ -r $dir/joining ]]; then old_request=$(<"$dir/joining"); fi
	join_options
	arguments=${options[*]}
	[[ ${charter_url%/charter} == "${value[join]%/}" ]] || options[0]=${charter_url:-${value[join]}} # a page's URL
	request=$(run_join "${options[@]}")
	state=waiting
	if [[ $old_request && $old_request != "$(<"$dir/joining")" ]]; then
		add_step "The join request was replaced, and is now for ${value[as]}. The council must use the new one."
	fi
	if [[ -r $dir/application ]]; then value[apply]=${value[apply]:-$(<"$dir/application")} has_applied=yes; fi
	# Sending is a separate step, so that the setup continues if it fails.
	if [[ ${value[apply]-} ]] && ! output=$(run_join "${options[@]}" --apply "${value[apply]}"); then
		is_unsent=yes
		write_file "$record" 644 <<<"$arguments"$'\n'unsent
		return
	fi
	[[ -z $has_applied || ${value[apply]} == */status/* ]] ||
		add_step "Your application now has the contact address ${value[apply]}, and the approvers are notified if that \
is a change. No confirmation is sent to this address, but later messages go there."
	# Only the first run warns, in its first paragraph, that the charter is trusted on first use.
	[[ -z ${output-} ]] || request=${request%%$'\n\n'*}$'\n\n'${output#*$'\n\n'}
	echo "Write $record"
	write_file "$record" 644 <<<"$arguments"$'\n'"$(stamp <<<"${value[apply]-}")"
}

set_up_node() {
	local name spare=$dir/council-spare.key
	[[ -d $dir ]] || must mkdir -p -m 700 "$dir"
	if [[ $state == new && ${value[create]-} ]]; then
		create_federation
	elif [[ $state != member && ${value[join]-} && ${value[as]-} ]]; then
		join_federation
	fi
	[[ -d $dir/editor ]] || must as_owner mkdir -m 700 "$dir/editor"
	for name in mail-password-file mail-ca-file; do
		[[ -z ${given[$name]-} ]] || copy_file "${given[$name]}" "$dir/editor/${value[$name]}"
	done
	if [[ $password ]] && ! has_secret "$dir/editor/${value[mail-password-file]}" <<<"$password"; then
		echo "Write $dir/editor/${value[mail-password-file]}"
		write_file "$dir/editor/${value[mail-password-file]}" 600 <<<"$password"
	fi
	store_translator_key
	write_settings "$dir/editor/config" editor
	write_settings "$dir/config" node
	[[ -e $spare ]] || return 0
	if is_in_compose; then spare="docker compose cp node:$spare ."$'\n'"docker compose exec node rm $spare"; fi
	add_step "Move the spare council key to offline storage. Anyone with it can amend the charter:" "$spare"
}

# The model belongs to the installation, which --no-services leaves alone.  The node also works without it.
install_model() {
	if is_given no-services || [[ $(setting "$dir/config" embedder)$(setting /etc/default/fedcatd FEDCAT_EMBEDDER) ]]; then
		return
	fi
	run fedcat model install >/dev/null ||
		add_step "The node searches by words alone. To search by meaning, run this with the URL of Hugging Face or a mirror:" \
			"sudo HF_ENDPOINT=URL fedcat model install && sudo systemctl reload fedcatd"
}

start_services() {
	if is_given no-services; then
		add_step "Start or restart the node, the editor and the harvester:" \
			"$(quote fedcatd --dir "$dir" && quote fedcat editor serve --dir "$dir" && quote fedcat harvest --dir "$dir")"
		return
	fi
	must fedcat doctor --watch={backup,scanner,editor,harvester,audit,links} "${dir_option[@]}" >/dev/null
	must systemctl enable --quiet "${SERVICES[@]}" "${TIMERS[@]}"
	# Also with unchanged files, because an interrupted run may have written them.
	undo+=("restart ${SERVICES[*]}")
	must systemctl restart "${SERVICES[@]}"
	must systemctl start "${TIMERS[@]}"
	[[ -e /var/backups/fedcat ]] || run systemctl start fedcat-backup.service ||
		add_step "The first backup failed. See 'journalctl -u fedcat-backup'."
	[[ ! -e /etc/cron.d/fedcat-backup ]] || add_step "Remove /etc/cron.d/fedcat-backup; fedcat-backup.timer replaces it."
	run fedcat doctor "${dir_option[@]}" ||
		add_step "Some checks above failed. The host names must point to this server, ports 80, 443 and 7420 must be \
open, and a new certificate can take a minute. Check again with:" "sudo fedcat doctor"
}

test_recipient() {
	local name
	for name in operator-email admin contact mail-from; do
		if is_email "${value[$name]-}"; then break; fi
	done
	echo "${value[$name]-}"
}

mail_settings() { cat "$dir"/editor/{config,mail-password,mail-ca.pem} 2>/dev/null | stamp || :; }

# test_mail SETTINGS: Compose runs this program at every start, so it tests only if the settings have changed.
test_mail() {
	local command output
	[[ ${value[mail-server]} && -z $tested_mail ]] || return 0
	is_given dry-run || [[ $(setting "$dir/editor/config" mail-server) == "${value[mail-server]}" ]] || return 0
	[[ ! -v SETUP_IN_COMPOSE || $1 != "$(mail_settings)" ]] || return 0
	command=(fedcat doctor --mail "$(test_recipient)" "${dir_option[@]}")
	if output=$(run "${command[@]}" 2>&1); then
		add_step "Check that the test message has reached $(test_recipient)."
	elif is_in_compose; then
		add_step "The test message was not sent: ${output#fedcat: }
After correcting .env or the password file, apply and test the change with:" \
			"$(printf 'docker compose %s\n' down 'up -d' "exec node $(quote "${command[@]}")")"
	else
		add_step "The test message was not sent: ${output#fedcat: }$(certificate_hint "$output")
Correct the mail settings, and test them with:" "$(quote "${command[@]}")"
	fi
}

# An invitation resets an account and cancels the previous link, so neither is replaced while it works.
invite_admin() {
	local admin=${value[admin]-} users account command
	command=(fedcat editor invite "${admin:-NAME}" --role admin "${dir_option[@]}")
	users=$(fedcat editor users --json 2>/dev/null) || [[ $users || ! -d $dir/editor/accounts ]] ||
		fail failed "cannot read the editor's accounts; see 'fedcat editor users'"
	account=$(entry_of "$admin" "$users")
	if [[ -z $admin ]]; then
		[[ $users =~ \"role\":\"(approver|admin)\" ]] || add_step "Invite the editor's first user:" "$(quote "${command[@]}")"
	elif [[ -z $account || $account == *'"state":"expired"'* ]]; then
		link=$(must "${command[@]}" --json | sed -E 's/.*"link":"([^"]+)".*/\1/')
		add_step "Sign in as $admin. This link works once, for three days:" "${link:-${value[editor-url]}/invitation/...}"
	elif [[ $account == *'"role":"editor"'* ]]; then
		add_step "$admin is an editor. To make the account an admin:" \
			"$(quote fedcat editor role "$admin" admin "${dir_option[@]}")"
	elif [[ $account == *'"state":"invited"'* ]]; then
		add_step "The earlier sign-in link for $admin is still valid. To replace it:" "$(quote "${command[@]}")"
	fi
}

# Appointing an officer again cancels her passkey, so existing officers are skipped.
appoint_officers() {
	local name names officers reply links
	read -ra names <<<"${value[officers]//,/ }"
	for name in "${names[@]}"; do
		officers=$(fedcat charter officer list --json 2>/dev/null) || is_given dry-run ||
			fail failed "cannot read the officers; see 'fedcat charter officer list'"
		[[ ${officers,,} != *"\"name\":\"${name,,}\""* ]] || continue
		reply=$(must fedcat charter officer add "$name" "${dir_option[@]}" --json)
		links=$(for field in invitation link; do [[ $reply != *"\"$field\":\""* ]] || json_field "$field" "$reply"; done)
		add_step "$name becomes an officer by opening the following within three days:" \
			"${links:-${value[editor-url]}/...}"
	done
}

prepare_secretariat() {
	if [[ ${value[officers]-} && $state == waiting ]] && is_in_compose; then
		add_step "After admission, appoint your officers with:" "docker compose run --rm setup"
	elif [[ ${value[officers]-} && $state == waiting ]]; then
		add_step "After admission, repeat the command with --officers to appoint your officers."
	elif [[ ${value[officers]-} ]]; then
		appoint_officers
	elif [[ $state == new && ${value[create]-} ]]; then
		add_step "Appoint an officer, who invites and admits members in the editor:" \
			"$(quote fedcat charter officer add EMAIL "${dir_option[@]}")"
	fi
	[[ $state != new || -z ${value[create]-} ]] ||
		add_step "Officers invite institutions under Council, Members. To accept applications from others too, run:" \
			"$(quote fedcat member set --applications yes "${dir_option[@]}")"
}

report() {
	local step list=
	if [[ $state == waiting ]]; then
		if [[ $is_unsent ]]; then
			add_step "The join request was not sent; see the error above. Repeat this command, or send $dir/joining \
to a council member."
		elif [[ -r $dir/application ]]; then
			add_step "Follow your application at this private link:" "$(<"$dir/application")"
		elif is_in_compose && [[ -z ${value[apply]-} ]]; then
			add_step "Send the join request to a council member${takes_applications:+, or set APPLY in .env}:" \
				"docker compose exec node cat joining"
		elif [[ -z ${value[apply]-} ]]; then
			add_step "Send the join request in $dir/joining to a council member.${takes_applications:+ Or apply through \
the form of the federation, by repeating the command with --apply EMAIL.}"
		fi
		add_step "After admission, the node synchronises and announces its inbox automatically, and you can publish \
at ${value[editor-url]}."
	else
		add_step "Publish your datasets at ${value[editor-url]}."
	fi
	if is_given json; then
		for step in "${steps[@]}"; do list+=,$(json_string "$step"); done
		if [[ $state == waiting && -r $dir/joining ]]; then request=$(<"$dir/joining"); fi
		printf '{"dir":%s,"link":%s,"next":[%s],"request":%s}\n' "$(json_string "$dir")" "$(json_string "$link")" \
			"${list:1}" "$(json_string "$request")" >&3
		return
	fi
	[[ -z $request ]] || while IFS= read -r step; do
		if [[ $step == ' '* ]]; then printf '%s\n' "$step"; else say "$step"; fi
	done <<<$'\n'"$request"
	printf '\nNext steps\n----------'
	printf '\n%s\n' "${steps[@]}"
	if is_given dry-run; then printf '\nDry run: nothing was changed.\n'; fi
}

finish() {
	local status=$?
	trap '' INT TERM HUP PIPE
	set +e
	[[ -z $scratch ]] || rm -rf "$scratch"
	if ((status == 1)) && [[ $may_postpone ]] && is_disk_full; then postpone_changes; fi
	[[ ${#saved_files[@]} == 0 ]] || undo_move >&2
	if [[ $has_asked && -s $answers_file ]] && ! is_given dry-run; then
		save_answers >&2
		[[ $status == 0 ]] ||
			say "Your answers are saved${password:+, except for the password}. Repeat the command to continue." >&2
	fi
}

main() {
	local mail_before
	PATH=$(dirname "$(realpath "$0")"):$PATH:/usr/sbin:/sbin
	read_arguments "$@"
	# Descriptor 3 is for the JSON result, and 4 for progress.
	exec 3>&1
	if is_given json; then exec >&2; fi
	exec 4>&1
	read_settings
	read_translation_settings
	read_proxy_settings
	read_offsite_settings
	check_system
	read_state
	recall_request
	trap finish EXIT
	trap 'echo; exit 130' INT
	trap 'exit 143' TERM HUP PIPE
	load_answers
	collect_values
	plan_move
	check_node_settings
	check_member_sites
	check_mail_settings
	mail_before=$(mail_settings)
	if is_in_compose; then
		check_compose
	else
		prepare_repository
		offsite check_earlier_federation || : # it has warned
	fi
	begin_move
	set_up_node
	if ! is_in_compose; then # the compose file has its own proxy and services
		set_up_proxy
		install_model
		start_services
	fi
	invite_admin
	commit_move
	prepare_secretariat
	test_mail "$mail_before"
	if is_in_compose; then finish_compose; else set_up_offsite; fi
	[[ $is_unsent ]] || is_given dry-run || rm -f "$answers_file" 2>/dev/null || :
	report
}

main "$@"

# shellcheck shell=bash disable=SC2034,SC2154 # tools/setup/main.sh defines the shared variables
# A change of the node's URLs.  It is complete or changes nothing: a failure restores every file.

URL_SETTINGS=' public-url public-inbox site-editor old-urls address url inbox-url old-inbox-urls '
saved_files=() # to restore after a failure
undo=()        # then, the arguments of systemctl that load them
is_moving=''
earlier_url='' # the catalogue's URL before public-url was edited

# The origin is what a browser ties passkeys and stored data to.
origin_of() {
	local scheme host port prefix
	if split_url "$1"; then echo "$scheme://$host:$port"; else echo "$1"; fi
}

# keep_old_urls NAME URL...: set value[NAME] to the URLs that the caller's array `used` does not have yet.
keep_old_urls() {
	local url list=
	for url in "${@:2}"; do
		[[ $url =~ $URL && ! -v used[$(url_key "$url")] ]] || continue
		used[$(url_key "$url")]=$1
		list+=,${url%/}
	done
	list=${list:1}
	value+=([$1]=$list [$1-short]=${list//https:\/\//})
}

# check_old_urls OWNER URL...: refuse to give a URL of the setting OWNER to another service.
check_old_urls() {
	local url name
	for url in "${@:2}"; do
		[[ $url =~ $URL ]] || continue
		name=${used[$(url_key "$url")]-$1}
		[[ $name == "$1" ]] || unmet "links to $url would stop working, because --$name would take its place. Choose \
another URL, or give it up by listing only the other old URLs with --old-urls (--old-urls '' for none)"
	done
}

# After an edit of public-url, an inbox at OTHER/requests is either left over or has its own host name.
plan_inbox() {
	local url urls text base=${old_inbox_url%/requests}
	[[ $old_url && $base != "$old_inbox_url" && $base != "$old_url" && $base != "${value[url]}" ]] || return 0
	is_edited "$dir/config" || return 0
	split_urls "${value[old-urls]}"
	for url in "${urls[@]}"; do [[ $(url_key "$url") != "$(url_key "$base")" ]] || earlier_url=$base; done
	if is_given inbox-url; then return; fi
	if [[ $earlier_url ]]; then
		if [[ $old_url != "${value[url]}" ]] || is_given old-urls; then
			value[inbox-url]=
			complete_urls
		fi
		return
	fi
	urls+=("$base")
	[[ $old_url == "${value[url]}" ]] || is_given old-urls || urls+=("$old_url")
	text="$dir/config was edited: the catalogue is at $old_url, but the inbox is at $old_inbox_url. If the catalogue \
was at $base before, add --old-urls $(IFS=, && echo "${urls[*]}") to move the inbox and the peer address too. To keep \
the inbox there, add --inbox-url $old_inbox_url"
	if [[ $old_url != "${value[url]}" ]]; then
		unmet "cannot change the URLs, so nothing was changed: $text"
	elif is_given url; then
		add_step "$text"
	fi
}

plan_old_urls() {
	local name url urls inboxes earlier
	local -A used=() origins=()
	for name in url editor-url inbox-url; do used[$(url_key "${value[$name]}")]=$name; done
	split_urls "$(setting "$dir/editor/config" old-inbox-urls),$old_inbox_url"
	earlier=("${urls[@]}")
	split_urls "${value[old-urls]}"
	if is_given old-urls; then
		inboxes=()
		for url in "${urls[@]}"; do
			origins[$(origin_of "$url")]=yes
			inboxes+=("${url%/}/requests")
		done
		for url in "${earlier[@]}"; do [[ ! -v origins[$(origin_of "$url")] ]] || inboxes+=("$url"); done
	else
		urls+=("$old_url") inboxes=("${earlier[@]}")
	fi
	check_old_urls url "${urls[@]}"
	is_given old-urls || check_old_urls inbox-url "${inboxes[@]}"
	keep_old_urls old-urls "${urls[@]}"
	keep_old_urls old-inbox-urls "${inboxes[@]}"
}

# plan_address OLD_URL: the peer address follows the catalogue's host name, also in an edited file.
plan_address() {
	local scheme host port prefix old address addresses list=
	split_url "$1" || return 0
	old=$host
	split_url "${value[url]}"
	IFS=', ' read -ra addresses <<<"${value[address]}"
	[[ $old != "$host" && " ${addresses[*]}" == *" $old:"* ]] || return 0
	for address in "${addresses[@]}"; do list+=,${address/#"$old:"/$host:}; done
	value[address]=${list:1}
}

# List the settings that do not follow the catalogue to its new host name.
report_other_hosts() {
	local scheme host port prefix old new address addresses list=
	split_url "$old_url" || return 0
	old=$host
	split_url "${value[url]}"
	new=$host
	[[ $old != "$new" ]] || return 0
	split_url "${value[inbox-url]}"
	[[ $host == "$new" ]] || is_given inbox-url || list+=$'\n'"${value[inbox-url]} (--inbox-url)"
	split_url "${value[editor-url]}"
	[[ $host != "$old" ]] || list+=$'\n'"${value[editor-url]} (--editor-url)"
	IFS=', ' read -ra addresses <<<"${value[address]}"
	for address in "${addresses[@]}"; do
		[[ ${address%:*} == "$new" ]] || list+=$'\n'"$address (address in $dir/config)"
	done
	[[ -z $list ]] || add_step "These stay on another host name than the catalogue. Keep that name pointing to this \
server, or change them:" "${list:1}"
}

confirm_editor_host() {
	local scheme host port prefix answer warning
	warning="passkeys stop working under a new host name, and their users need new invitations. The links in \
invitations already sent stop working too. Hosted members must first send their stored batches, by finishing every \
interrupted publication at $old_editor_url, and then need their recovery files to sign again"
	add_step "Passkeys and earlier invitation links do not work under a new host name. Invite their users again with \
'fedcat editor invite'. Hosted members must open their recovery files."
	if [[ ${value[mail-server]-} ]]; then
		add_step "At its start, the editor emails its new URL to all accounts that have an email address."
	else
		add_step "The editor has no mail server, so tell all its users the new URL yourself."
	fi
	if is_given change-editor-host; then return; fi
	if ! is_interactive || is_given dry-run; then
		unmet "the editor would move to ${value[editor-url]}: $warning. To confirm this, add --change-editor-host"
		return
	fi
	split_url "${value[editor-url]}"
	say "The editor will move to ${value[editor-url]}. ${warning^}."
	printf '\nTo confirm this, type %s\n' "$host"
	read_line answer -e
	[[ ${answer,,} == "$host" ]] || fail refused "cancelled; nothing was changed"
}

# Refuse a change that would need the operator to edit a file afterwards.
check_move() {
	local file text urls prefix="cannot change the URLs, so nothing was changed:"
	for file in "$dir/config" "$dir/editor/config"; do
		[[ ! -L $file ]] || unmet "$prefix $file is a symbolic link; replace it with a copy"
	done
	[[ $dir != "$SERVICE_DIR" ]] ||
		! grep -Eqs '^\s*FEDCAT_(PUBLIC_URL|PUBLIC_INBOX|SITE_EDITOR|OLD_URLS)=' /etc/default/fedcatd ||
		unmet "$prefix /etc/default/fedcatd overrides them; move those settings to $dir/config"
	[[ $site ]] || return 0
	text=$(render_site)
	! is_edited "$site" || grep -qxF "$(stamp <<<"$text")" "$site" ||
		unmet "$prefix $site was edited. Remove it, or merge this into it, and repeat the command:"$'\n\n'"$(
			stamp <<<"$text"
		)"$'\n'"$text"$'\n'
	[[ ${value[proxy-server]} != caddy ]] || is_imported || ! is_edited "$CADDYFILE" || is_packaged_caddyfile ||
		unmet "$prefix $CADDYFILE lacks the line 'import $site'; add it in place of the node's own blocks, or use \
--proxy-server none"
	[[ ${value[certificate]-} ]] || return 0
	check_certificate "${value[certificate]}" "${value[url]}" "${value[editor-url]}" "${value[inbox-url]}" ||
		unmet "$prefix $error; give another with --certificate"
	split_urls "${value[old-urls]},${value[old-inbox-urls]}"
	check_certificate "${value[certificate]}" "${urls[@]}" ||
		add_step "Links to an old URL fail, because $error. Get a certificate for all host names."
}

# List the members that still announce an address which this change gives up.
report_dropped() {
	local url urls members line list=
	local -A dropped=()
	split_urls "$(setting "$dir/editor/config" old-inbox-urls),$old_inbox_url"
	for url in "${urls[@]}"; do [[ ! $url =~ $URL ]] || dropped[$(url_key "$url")]=yes; done
	split_urls "${value[inbox-url]},${value[old-inbox-urls]}"
	for url in "${urls[@]}"; do unset "dropped[$(url_key "$url")]"; done
	((${#dropped[@]} > 0)) && [[ $state == member ]] || return 0
	if ! members=$(fedcat host addresses 2>&1); then
		add_step "Check whether members still use a dropped address:" "fedcat host addresses"
		return
	fi
	while read -r url _ line; do
		[[ ! $url =~ $URL || ! -v dropped[$(url_key "$url")] ]] || list+=$'\n'"$url: $line"
	done <<<"$members"
	[[ -z $list ]] || add_step "Warning: these members still use an address that is no longer served, so their \"Request \
access\" buttons or file links fail, and the node is degraded. Give the name with --old-urls again, until each has done \
the task on its editor's home page, or has run 'fedcat member set --inbox ${value[inbox-url]}/hosted/MEMBER':" "${list:1}"
}

plan_move() {
	local command=--old-urls
	plan_inbox
	[[ ${old_url:-${value[url]}} == "${value[url]}" && ${old_editor_url:-${value[editor-url]}} == "${value[editor-url]}" &&
		${old_inbox_url:-${value[inbox-url]}} == "${value[inbox-url]}" ]] || is_moving=yes
	plan_old_urls
	if is_given old-urls && [[ $old_url && ${value[old-urls-short]} != "$(setting "$dir/config" old-urls)" ]]; then
		is_moving=yes
	fi
	[[ $is_moving ]] || return 0
	plan_address "$old_url"
	plan_address "$earlier_url"
	check_values
	check_move
	report_other_hosts
	report_dropped
	if [[ $old_editor_url && $(origin_of "$old_editor_url") != "$(origin_of "${value[editor-url]}")" ]]; then
		confirm_editor_host
	fi
	if is_in_compose; then command="'docker compose run --rm setup --old-urls LIST'"; fi
	[[ -z ${value[old-urls]} ]] ||
		add_step "Keep the old host names pointing to this server. Pages redirect, and the API and the inbox still work, \
at these URLs. Hosted members move at their next publication in the editor; see 'fedcat host addresses'. One that \
uses --via is told to run 'fedcat member set --inbox ${value[inbox-url]}/hosted/MEMBER'. To drop a name, give the \
others with $command:" "${value[old-urls]//,/$'\n'}"
	[[ -z ${value[old-urls]} || -z ${CERTIFICATE_FILE-} ]] || ! is_in_compose ||
		add_step "The certificate in CERTIFICATE_FILE must have the old host names as well as the new ones."
}

# Each copy is beside its file, so that restoring it needs no disk space.
copy_of() { echo "${1%/*}/.${1##*/}.before-setup"; }

begin_move() {
	local file
	if [[ -z $is_moving ]] || is_given dry-run; then return; fi
	for file in "$dir"/{config,proxy-options,editor/{config,mail-password,mail-ca.pem}} ${site:+"$site"} \
		${site:+"$CADDYFILE"}; do
		[[ ! -L $file ]] || continue
		on_file "$file" rm -f "$(copy_of "$file")" && { [[ ! -e $file ]] || on_file "$file" cp -p "$file" "$(copy_of "$file")"; } ||
			fail failed "cannot make a copy of $file"
		saved_files+=("$file")
	done
}

commit_move() {
	local file files=("${saved_files[@]}")
	saved_files=()
	for file in "${files[@]}"; do on_file "$file" rm -f "$(copy_of "$file")"; done
}

undo_move() {
	local file arguments failed=
	for file in "${saved_files[@]}"; do
		if [[ $file -ef $(copy_of "$file") ]]; then # it was never replaced
			on_file "$file" rm -f "$(copy_of "$file")"
		elif [[ -e $(copy_of "$file") ]]; then
			move_file "$(copy_of "$file")" "$file"
		else
			on_file "$file" rm -f "$file"
		fi || failed+=", $file"
	done
	for arguments in "${undo[@]}"; do
		# shellcheck disable=SC2086 # a command and its units
		systemctl $arguments || failed+=", 'systemctl $arguments'"
	done
	if [[ $failed ]]; then
		say "The change${is_moving:+ of URLs} was undone, except for ${failed:2}; see 'fedcat doctor'."
	elif [[ $is_moving ]] && ! is_given json; then
		say "The change of URLs was undone."
	fi
}

# shellcheck shell=bash disable=SC2034,SC2154 # tools/setup/main.sh defines the shared variables
# The setup in Docker Compose, which runs before each start.  templates/variables turns variables into options, so that
# CONTACT=a@b.example acts like --contact a@b.example.  A variable such as FEDCAT_SITE_TITLE goes directly into its
# configuration file.  The variables are recorded in container/env, from which a recovery writes .env again.
#
# The record contains neither the keys' passphrase nor the repository.  A failure here keeps the node from starting, so
# an existing node fails only for a mistake in .env, never because of another server.

CHECK_SECONDS_MAX=20 # by which the check of a repository can delay an existing node
FIRST_CHECK_SECONDS_MAX=120
declare -A variable_of=() # for each option that came from a variable
declare -A enforced=()    # the options that also apply to an edited file
declare -A direct=()      # "node NAME" or "editor NAME", with the value of its variable FEDCAT_...
env_text='' old_env_text='' is_first_start='' has_own_options=''
old_admin='' # the value of ADMIN before it was changed

is_in_compose() { [[ -v SETUP_IN_COMPOSE ]]; }

# option_name OPTION: print the name by which the operator sets it.
option_name() {
	if is_in_compose; then template variables | sed -nE "s/^$1 +(\S+).*/\1/p"; else echo "--$1"; fi
}

# env_line NAME TEXT: print a line from which Compose reads exactly this text.
env_line() {
	local text=${2//\\/\\\\}
	text=${text//\"/\\\"}
	if [[ $2 == *[\'\\]* ]]; then echo "$1=\"${text//\$/\\\$}\""; else echo "$1='$2'"; fi
}

# is_recorded OPTION: whether its variable had the same value in the last successful run.
is_recorded() {
	[[ -v variable_of[$1] && $'\n'$old_env_text$'\n' == *$'\n'"$(env_line "${variable_of[$1]}" "${given[$1]}")"$'\n'* ]]
}

# omit_advice OPTION: print how to continue without it.
omit_advice() {
	if [[ -v variable_of[$1] ]]; then
		echo "remove ${variable_of[$1]} from .env, and run 'docker compose up -d'"
	else
		echo "omit --$1"
	fi
}

# secret_path VARIABLE: print the path at which the variable's file is mounted.
secret_path() {
	local name=${1%_FILE} path
	name=${name,,}
	path=${SECRETS_DIR:-/run/secrets}/${name//_/-}
	[[ -f $path && -s $path ]] || fail bad-request "$1: ${!1} is empty or not a file"
	[[ -r $path ]] || fail bad-request "$1: cannot read ${!1}; run: sudo chown $EUID ${!1}"
	echo "$path"
}

read_table() {
	local option name rule text
	while read -r option name rule _; do
		[[ $option != \#* && $name != - ]] || continue
		text=${!name-}
		[[ $rule == @(private|file) || -z $text ]] || env_text+=$(env_line "$name" "$text")$'\n'
		case $rule in
		compose) continue ;;
		always) ;;
		set | emptied) [[ -v $name ]] || continue ;;
		*) [[ $text ]] || continue ;;
		esac
		[[ $rule != file ]] || text=$(secret_path "$name")
		if [[ $option == - ]] || is_given "$option"; then continue; fi
		if [[ $rule == host ]]; then
			[[ -z $(problem url "https://$text") ]] ||
				fail bad-request "$name: ${text@Q} is not valid; expected a host name without https://, such as data.example.org"
			text=https://$text
		fi
		[[ $option != @(trusted-proxies|member-sites|officers) ]] || text=$(sed -E 's/[ ,]+/,/g; s/^,|,$//g' <<<"$text")
		[[ $option != custody ]] || text=$(complete_answer custody "$text")
		given[$option]=$text value[$option]=$text variable_of[$option]=$name
		[[ $rule != set && -z $text && $'\n'$old_env_text != *$'\n'"$name="* ]] || enforced[$option]=yes
	done < <(template variables)
	[[ ! -v enforced[contact] ]] || enforced[operator-contact]=yes
	[[ ! -v enforced[mail-user] ]] || enforced[mail-password-file]=yes
	[[ ! -v enforced[translator] ]] || enforced+=([translate-to]=yes [translator-model]=yes [translator-key-file]=yes)
}

# direct_key VARIABLE: print its key in the array `direct`.
direct_key() {
	local name=${1,,}
	name=${name/#fedcat_editor_/editor }
	name=${name/#fedcat_/node }
	echo "${name//_/-}"
}

# direct_problem VARIABLE KEY: print why the variable cannot be stored.
direct_problem() {
	local trial text=${!1}
	[[ $1 != FEDCAT_SITE_* ]] || text=$(sed -E 's#://\S*##g' <<<"$text") # a link can have a fragment
	if [[ ${!1} == *[[:cntrl:]]* || ($text == *\#* && $1 != FEDCAT_SITE_COLOUR) ]]; then
		echo "expected one line without #"
	elif [[ $2 == editor\ * ]]; then
		[[ $(fedcat editor serve --help) == *"  --${2#* } "* && ${2#* } != @(dir|json|help) ]] || echo "unknown setting"
	elif [[ $1 == FEDCAT_URL ]]; then
		echo "unknown setting"
	else
		trial=$(mktemp -d)
		ln -s "${FEDCAT_DIR:-$SERVICE_DIR}/site" "$trial"
		{ env -i PATH="$PATH" FEDCAT_PUBLIC_URL=https://a.invalid "$1=${!1}" fedcat config --dir "$trial" >/dev/null || :; } 2>&1 |
			sed "s|$trial/||"
		rm -r "$trial"
	fi
}

# .env may also have variables for the operator's own Compose files, so an unusable one is reported and skipped.
read_direct_settings() {
	local name key text
	while IFS='=' read -r name _; do
		[[ $name != FEDCAT_* ]] || direct[$(direct_key "$name")]=
	done <<<"$old_env_text"
	for name in "${!FEDCAT_@}"; do
		[[ $name != FEDCAT_@(DIR|LISTEN|LOG_TO|PASSPHRASE_FILE|SHARED) ]] || continue
		if [[ ${!name} == /* ]]; then
			say "Note: $name is not stored, because its path may exist only in this container." >&2
			continue
		fi
		key=$(direct_key "$name")
		text=$(direct_problem "$name" "$key")
		if [[ $text ]]; then
			add_step "$name in .env is ignored: ${text#fedcat: }"
			unset "$name"
		else
			direct[$key]=${!name#\#}
			env_text+=$(env_line "$name" "${!name}")$'\n'
			[[ $name != FEDCAT_SITE_* ]] || unset "$name" # check_node_settings has no site/
		fi
	done
}

# with_direct_settings node|editor TEXT: print a configuration file with the variables FEDCAT_... applied.
with_direct_settings() {
	local key text=$2
	for key in "${!direct[@]}"; do
		[[ $key != "$1 "* ]] || text=$(with_setting "${key#* }" "${direct[$key]}" <<<"$text")
	done
	printf '%s\n' "$text"
}

read_variables() {
	local name home=${FEDCAT_DIR:-$SERVICE_DIR}
	[[ ! -r $home/container/env ]] || old_env_text=$(<"$home/container/env")
	[[ -e $home/charter ]] || is_first_start=yes
	for name in "${!given[@]}"; do
		enforced[$name]=yes
		[[ $name == @(no-services|yes|dir) ]] || has_own_options=yes
	done
	read_table
	read_direct_settings
	[[ ${value[join]:+x}${value[create]:+x} == x || -z $is_first_start${value[join]-}${value[create]-} ]] ||
		fail bad-request "set either JOIN or CREATE in .env"
	[[ -z $is_first_start || (${value[as]-} && ${value[admin]-}) ]] || fail bad-request "set MEMBER and ADMIN in .env"
	[[ -z ${APPLY-} || ${JOIN-} ]] || fail bad-request "APPLY requires JOIN in .env"
	[[ ${CERTIFICATE_FILE:+x} == "${CERTIFICATE_KEY_FILE:+x}" && ${CERTIFICATE_FILE:+x}${TLS:+x} != xx ]] ||
		fail bad-request "set both CERTIFICATE_FILE and CERTIFICATE_KEY_FILE in .env, and then omit TLS"
	[[ ! -v given[backup-to] || -v variable_of[backup-to] ]] || fail bad-request "set BACKUP_TO in .env instead of --backup-to"
	[[ -z ${BACKUP_TO-} ]] || grep -qs 'RESTIC_PASSWORD=.' "${OFFSITE_SETTINGS-}" ||
		fail bad-request "BACKUP_TO requires a BACKUP_SECRET_FILE with a line RESTIC_PASSWORD=TEXT, which user $EUID can read"
	[[ -z ${MAIL_PASSWORD-} || -z ${MAIL_PASSWORD_FILE-} ]] || fail bad-request "set either MAIL_PASSWORD_FILE or MAIL_PASSWORD in .env"
	for name in OFFSITE_{OPTIONS,KEEP_DAYS}; do # the service offsite does not get .env
		[[ -z ${!name-} ]] || add_step "$name in .env is ignored. Move the line to BACKUP_SECRET_FILE."
		unset "$name"
	done
	password=${MAIL_PASSWORD-}
	unset MAIL_PASSWORD
	is_given mail-password-file || given[mail-password-file]='' value[mail-password-file]=''

	# Each person is invited once, so that a removed account or officer does not return.
	if [[ -v variable_of[admin] && $(ls "$home/editor/accounts" 2>/dev/null) ]]; then
		old_admin=$(sed -nE 's/^ADMIN=.(.*).$/\1/p' <<<"$old_env_text")
		[[ $old_env_text && ${old_admin,,} != "${ADMIN,,}" ]] || old_admin='' value[admin]=''
	fi
	[[ ! -v variable_of[officers] || ! -r $home/container/officers ]] ||
		value[officers]=$(tr , '\n' <<<"${value[officers]}" | grep -vixFf "$home/container/officers" | paste -sd ,) || :
}

# A restored node has no editor-view/ before its first start.
check_restored_settings() {
	[[ -z $is_first_start && ! -d $dir/editor-view ]] || return 0
	[[ ${BACKUP_TO-} ]] || add_step "This restored node makes no off-site backups, because .env has no BACKUP_TO."
	[[ -v variable_of[mail-server] && -z ${value[mail-server]}${direct[editor mail-server]-} ]] || return 0
	if [[ $(setting "$dir/editor/config" mail-server) ]] && ! is_edited "$dir/editor/config"; then
		fail refused "the restored node sends mail, but .env has no MAIL_SERVER. To write .env from the backup, run as root:
    docker compose run --rm -T --entrypoint fedcat-container setup env | tar -x
To stop sending mail instead, run:
    docker compose run --rm setup --mail-server="
	fi
}

# Before PASSPHRASE_FILE existed, operators gave the passphrase to the node alone, in compose.override.yaml.
check_passphrase() {
	local text="the keys are encrypted; save their passphrase in a file of user $EUID with mode 600, and set \
PASSPHRASE_FILE in .env"
	[[ -z ${FEDCAT_PASSPHRASE_FILE-} ]] && grep -qs 'encrypted: ' "$dir"/{member,node,custody}.key || return 0
	[[ -z $old_env_text || -e $dir/container/own-passphrase ]] || fail refused "$text"
	add_step "${text^}. Otherwise, the node starts only if compose.override.yaml gives it the passphrase."
	update_file "$dir/container/own-passphrase" yes
}

# update_file FILE TEXT: an existing node also starts with a full disk.
update_file() {
	if is_given dry-run || [[ -r $1 && $(<"$1") == "$2" ]]; then return; fi
	(may_postpone='' && mkdir -p "${1%/*}" && write_file "$1" 644 <<<"$2") || is_incomplete=yes
}

# Print a site for each old name of the portal and each member's domain, for the Caddyfile.  Caddy refuses an address that
# it already has.
render_sites() {
	local url urls scheme host port prefix
	local -A served=()
	split_urls "${PORTAL_HOST-},${EDITOR_HOST-},${OLD_PORTAL_HOSTS-}"
	for url in "${urls[@]}"; do ! split_url "$url" || served[$host:$port]=yes; done
	split_urls "$(setting "$dir/config" old-urls),$(setting "$dir/editor/config" old-inbox-urls),$(
		setting "$dir/config" member-sites | sed -E 's/[a-z0-9-]+\s*=\s*//g')"
	echo "# Written by fedcat setup from the settings old-urls, old-inbox-urls and member-sites."
	for url in "${urls[@]}"; do
		split_url "$url" && [[ $scheme == https && ! -v served[$host:$port] ]] || continue
		served[$host:$port]=yes
		[[ $port == 443 ]] || host+=:$port
		printf '%s {\n\timport certificate\n\timport portal\n}\n' "$host"
	done
}

# compose.yaml publishes 80 and 443, but compose.override.yaml may publish more.
check_ports() {
	local name
	[[ -z ${HTTP_PORT-} ]] || return 0
	for name in PORTAL_HOST EDITOR_HOST; do
		[[ ! ${!name-} =~ :([0-9]+)(/|$) || ${BASH_REMATCH[1]} == 443 ]] ||
			add_step "Warning: $name has the port ${BASH_REMATCH[1]}, which Compose does not publish. Remove the port, \
publish it for the service caddy in compose.override.yaml, or set HTTP_PORT behind your own proxy."
	done
}

# within SECONDS COMMAND...: set `error` if the command fails or takes longer.  Its output goes to a file, because a
# process that it leaves behind would keep a pipe open.
within() {
	local status=0
	[[ $scratch ]] || scratch=$(mktemp -d)
	timeout -k 10 "$@" >"$scratch/check" 2>&1 3>&- 4>&- || status=$?
	error=$(tail -n 1 "$scratch/check")
	error=${error#fedcat-offsite: }
	((status < 124)) || error="it did not finish in $1 seconds"
	return "$status"
}

check_first_repository() {
	[[ $is_first_start && ${BACKUP_TO-} ]] && ! is_given dry-run || return 0
	if is_founding; then check_earlier_federation; else within "$FIRST_CHECK_SECONDS_MAX" fedcat-offsite init; fi ||
		fail failed "the check of the repository failed: $error; check BACKUP_TO and the credentials in BACKUP_SECRET_FILE"
}

# Try a backup and a restore, once for each repository.  After a failure, the service `offsite` keeps trying, and alerts.
check_repository() {
	local name proxy repository id status=0 seconds=$CHECK_SECONDS_MAX folder=${BACKUP_DIR:-/backup}/offsite offsite_file=${OFFSITE_SETTINGS-}
	if [[ -z ${BACKUP_TO-} ]]; then
		[[ ${value[custody]} != on ]] || add_step "No backup leaves this machine. Set BACKUP_TO in .env."
		return
	fi
	repository=$(offsite_setting RESTIC_REPOSITORY)
	[[ ${repository:=$BACKUP_TO} == "$BACKUP_TO" ]] ||
		add_step "The line RESTIC_REPOSITORY in BACKUP_SECRET_FILE overrides BACKUP_TO. Remove it to use BACKUP_TO."
	for name in HTTP{,S}_PROXY http{,s}_proxy; do # a recovery leaves these in both files
		proxy=$(offsite_setting "$name")
		[[ -z $proxy || $proxy == "${!name-}" ]] ||
			add_step "For off-site backups, the line $name in BACKUP_SECRET_FILE overrides .env. Remove it if it is outdated."
	done
	id=$(sha256sum <<<"${repository/\/\/*@/\/\/}" | cut -c -16) # without a password
	if [[ ! -e $dir/offsite/checked && -z $is_first_start && (-e $dir/offsite/keys || -e $dir/recovering) ]]; then
		# After an upgrade or a recovery, the repository is probably the same, and the node should start at once.
		if within 5 fedcat-offsite init; then
			update_file "$dir/offsite/checked" "$id"
		else
			add_step "The check of the repository failed: $error. The service offsite keeps trying."
		fi
	elif [[ $(cat "$dir/offsite/checked" 2>/dev/null) != "$id" ]]; then
		[[ -z $is_first_start ]] || seconds=$FIRST_CHECK_SECONDS_MAX
		[[ ! -e $dir/offsite/checked ]] || warn_of_old_sheet
		rm -f "$dir"/offsite/{keys,upload.result,aside}
		update_file "$dir/offsite/checked" "$id"
		echo "Try a backup and a restore with the repository"
		# With the trap, the shell waits until an interrupted command has removed its lock from the repository.
		# shellcheck disable=SC2016 # for the inner shell
		within "$seconds" sh -ec 'trap "exit 1" TERM
			flock "$0" fedcat backup "$1" --keep 1; fedcat-offsite upload "$1"; fedcat-offsite try "$1"' \
			"$folder" "$folder/latest" || status=$?
		if ((status >= 124)); then
			add_step "The check of the repository did not finish in $seconds seconds, so the node starts without it. After \
the first upload, test the repository with:" "docker compose exec offsite fedcat-offsite try $folder/latest"
		elif ((status)); then
			add_step "The check of the repository FAILED: $error. The node starts, and keeps trying to upload. Check \
BACKUP_TO and BACKUP_SECRET_FILE, and test them with:" "docker compose exec offsite fedcat-offsite try $folder/latest"
		fi
	fi
	add_step "Print the recovery sheet, and keep it away from this machine:" \
		"docker compose exec offsite fedcat-offsite sheet $folder/latest"
}

# Only an edit is reported, because the council may have renamed the member since MEMBER was written.
check_member_title() {
	local title
	[[ $state == member && -v variable_of[as] && $old_env_text ]] && ! is_recorded as || return 0
	title=$(sed -E 's/^[^=]*= *//; s/ *, *[a-z-]+=.*//' <<<"${value[as]}")
	[[ $old_env_text != *"${value[as]%%=*}=$title,"* ]] || return 0
	[[ $(fedcat members --json 2>&1) == *"\"title\":$(json_string "$title")"* ]] ||
		add_step "The new title in MEMBER is ignored, because only the council can rename a member. Propose it with:" \
			"$(quote fedcat charter propose --rename "${value[as]%%=*}=$title")"
}

# is_listed NAME LIST: whether a list with commas has the name, in any case.
is_listed() { [[ ,${2,,}, == *,"${1,,}",* ]]; }

# A corrected ADMIN must leave nothing to the mistyped address.  An account that somebody has used is never removed.
retire_old_admin() {
	local account officer
	[[ $old_admin ]] || return 0
	account=$(entry_of "$old_admin" "$(fedcat editor users --json 2>/dev/null || :)")
	officer=$(entry_of "$old_admin" "$(fedcat charter officer list --json 2>/dev/null || :)")
	[[ $account ]] || return 0
	if [[ $account != *'"state":"'@(invited|expired)'"'* || $account != *'"signed_in":null'* ||
		$officer == *'"registered":true'* ]]; then
		add_step "ADMIN has changed, but $old_admin keeps the account, which has been used. To remove it, run:" \
			"$(quote fedcat editor remove "$old_admin")"
	elif [[ $officer ]] && is_listed "$old_admin" "${given[officers]-}"; then
		must fedcat editor role "$old_admin" editor >/dev/null
		add_step "ADMIN has changed, so $old_admin is no longer an admin, but is still invited through OFFICERS. If that \
address is wrong, correct OFFICERS too, and run:" "$(quote fedcat charter officer remove "$old_admin")
docker compose exec node $(quote fedcat editor remove "$old_admin")"
	else
		[[ -z $officer ]] || must fedcat charter officer remove "$old_admin" >/dev/null
		must fedcat editor remove "$old_admin" >/dev/null
		add_step "ADMIN has changed, so the unused invitation of $old_admin was cancelled."
	fi
}

# `docker compose down` deletes the log, which has the only copy of the links from an earlier run.
check_unused_links() {
	local name users officers admin=${ADMIN-} names=${given[officers]-}
	[[ -z $is_first_start ]] || return 0
	users=$(fedcat editor users --json 2>/dev/null) || :
	officers=$(fedcat charter officer list --json 2>/dev/null) || :
	while read -r name; do
		[[ ${name,,} == "${admin,,}" || $(entry_of "$name" "$officers") ]] || continue # no longer an officer
		[[ $(entry_of "$name" "$users") != *'"state":"'@(invited|expired)'"'* ]] ||
			add_step "$name has not used the sign-in link. If it is lost or has expired, print another with:" \
				"$(quote fedcat editor invite "$name")"
		[[ $(entry_of "$name" "$officers") != *'"registered":false'* ]] ||
			add_step "$name has not used the officer's link. If it is lost or has expired, print another with:" \
				"$(quote fedcat charter officer add "$name")"
	done < <(printf '%s\n' "$admin" "${names//,/$'\n'}" | sort -fu)
}

check_compose() {
	check_ports
	check_member_title
	check_unused_links
	check_restored_settings
	check_passphrase
	check_first_repository
	allow_postponing
	retire_old_admin
}

finish_compose() {
	if is_given dry-run; then return; fi
	update_file "$dir/container/env" "${env_text%$'\n'}"
	[[ ! -v variable_of[officers] || $state == waiting ]] || update_file "$dir/container/officers" "${given[officers]//,/$'\n'}"
	update_file "$dir/proxy-sites/members.caddy" "$(render_sites)"
	prepare-volume
	check_repository
	record_outcome
}

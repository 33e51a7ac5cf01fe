# shellcheck shell=bash disable=SC2034,SC2154 # tools/setup/main.sh defines the shared variables
# Collects each value from the command line, the existing files or the terminal, and validates it.

MAIL_SETTINGS=(mail-server mail-from mail-user mail-password-file mail-ca-file)
HOST='[A-Za-z0-9][A-Za-z0-9.-]*'
MAIL_URL="^(smtps?)://($HOST|\[[0-9a-fA-F:]+\])(:([1-9][0-9]{0,4}))?\$"
URL="^(https?)://($HOST)(:([1-9][0-9]{0,4}))?((/[A-Za-z0-9_~-][A-Za-z0-9._~-]*)*)/?\$"

# problem NAME TEXT: print the expected form if TEXT is invalid.  No accepted value has a special meaning in a file
# that contains it.
problem() {
	local pattern=. expected="a value" limit=1000
	if [[ $1 =~ (url|contact|mail-server|mail-from)$ ]]; then limit=199; fi
	case $1 in
	url | *-url) pattern=$URL expected="a URL such as https://data.example.org" ;;
	as) pattern='^[a-z0-9-]{1,40}=.+, *country=[A-Za-z]{2} *(,|$)' expected="NAME=TITLE,country=CC" ;;
	name) pattern='^[a-z0-9-]{1,40}$' expected="1 to 40 characters from a-z, 0-9 and the hyphen" ;;
	country) pattern='^[A-Za-z]{2}$' expected="a two-letter country code" ;;
	admin) pattern='^[^ "\-][^"\]{0,127}$' expected="an email address or a user name" ;;
	*contact | mail-from) pattern="^[A-Za-z0-9._+-]+@$HOST\.$HOST\$" expected="an email address" ;;
	apply) pattern="^(https?:/.+/status/.+|[^ @/]+@$HOST)\$" expected="a status link or an email address" ;;
	join | create) pattern='^[^-]' expected="a value that does not start with a hyphen" ;;
	certificate*) pattern='^/[A-Za-z0-9_./@+-]+$' expected="an absolute path of letters, digits and _./@+-" ;;
	http | *-listen) [[ -z $site ]] || pattern='^[][a-zA-Z0-9.:]+:[1-9][0-9]*$' expected="an address with a fixed port" ;;
	mail-server) pattern=$MAIL_URL expected="smtps://HOST[:PORT] or smtp://HOST[:PORT]" ;;
	mail-* | dir) pattern='^[^# ]([^#]*[^# ])?$' expected="text without # or surrounding spaces" ;;
	esac
	if [[ $2 == *[[:cntrl:]]* || ${#2} -gt $limit ]]; then
		echo "one line of at most $limit bytes"
	elif ! [[ $2 =~ $pattern ]] || [[ $pattern == *://* && (${BASH_REMATCH[4]:-0} -gt 65535 || $2 == *..*) ]]; then
		echo "$expected"
	fi
}

check_values() {
	local name expected
	for name in "${!value[@]}"; do
		[[ ${value[$name]} ]] || continue
		expected=$(problem "$name" "${value[$name]}")
		[[ -z $expected ]] ||
			fail bad-request "${given[$name]+--}$name: ${value[$name]@Q} is not valid; expected $expected"
	done
}

# split_url URL: set scheme, host, port and prefix.
split_url() {
	[[ $1 =~ $URL ]]
	scheme=${BASH_REMATCH[1]} host=${BASH_REMATCH[2],,} port=${BASH_REMATCH[4]:-443} prefix=${BASH_REMATCH[5]}
}

# default NAME TEXT.  An option with an empty value removes a setting, so it gets no default.
default() { is_given "$1" || value[$1]=${value[$1]:-$2}; }

read_settings() {
	local name inbox
	if [[ $dir == "$SERVICE_DIR" ]]; then default http "$(setting /etc/default/fedcatd FEDCAT_HTTP | tr -d "\"'")"; fi
	for name in listen address http contact operator-contact; do
		default "$name" "$(setting "$dir/config" "$name")"
	done
	for name in inbox-listen "${MAIL_SETTINGS[@]}"; do
		default "$name" "$(setting "$dir/editor/config" "$name")"
	done
	old_url=$(setting "$dir/config" public-url)
	old_editor_url=$(setting "$dir/editor/config" url)
	inbox=$(setting "$dir/editor/config" inbox-url)
	default url "$old_url"
	default editor-url "$old_editor_url"
	[[ $inbox == "$old_url/requests" ]] || default inbox-url "$inbox"
	default editor-listen "$(setting "$dir/editor/config" listen)"
	default http 127.0.0.1:7480
	default editor-listen 127.0.0.1:7490
	default inbox-listen 127.0.0.1:7491
}

read_proxy_settings() {
	local first second
	if is_given no-services; then value[proxy-server]=none; fi
	if [[ ${SITES[nginx]} -nt ${SITES[caddy]} ]]; then default proxy-server nginx; fi
	if [[ -e ${SITES[caddy]} ]]; then default proxy-server caddy; fi
	# A public node without a site file already has a proxy of its own, unless Caddy is installed.
	if [[ $old_url ]] && ! is_given certificate && ! hash caddy 2>/dev/null; then default proxy-server none; fi
	if is_given certificate && hash nginx 2>/dev/null && ! hash caddy 2>/dev/null; then
		default proxy-server nginx
	fi
	default proxy-server caddy
	site=${SITES[${value[proxy-server]}]-}
	if [[ -r $site ]] && ! is_given tls && ! is_given certificate; then
		read -r first second _ <<<"$(sed -nE 's/^\s*(tls|ssl_certificate(_key)?)\s+([^;]*).*/\3/p' "$site" | tr '\n' ' ')"
		if [[ $first == internal ]]; then
			value[tls]=internal
		elif [[ $first == /* ]]; then
			default certificate "$first"
			default certificate-key "$second"
		fi
	fi
	if [[ ${value[tls]-} == automatic ]]; then value[tls]=; fi
}

is_interactive() { [[ -t 0 && -t 2 ]] && ! is_given yes && ! is_given json; }

# ask NAME QUESTION [optional]: ask for a missing value until the answer is valid.
ask() {
	local answer expected
	if [[ ${3-} ]] && is_given "$1"; then return; fi
	while [[ -z ${value[$1]-} ]]; do
		is_interactive || fail bad-request "--$1 is required; see 'fedcat setup --help'"
		has_asked=yes
		printf '\n%s\n' "$2" >&2
		LC_ALL=C.UTF-8 read -erp "> " answer || fail refused "cancelled; nothing was changed"
		if [[ -z $answer && ${3-} ]]; then return; fi
		if [[ $1 == *url && $answer != *://* ]]; then answer=https://$answer; fi
		expected=$(problem "$1" "$answer")
		if [[ $expected ]]; then echo "Enter $expected." >&2; else value[$1]=$answer; fi
	done
}

ask_membership() {
	if [[ -z ${value[join]-}${value[create]-} ]]; then
		is_interactive || fail bad-request "--join URL or --create NAME is required; see 'fedcat setup --help'"
		ask join "URL of a node of the federation to join (empty: create a new federation)" optional
		[[ ${value[join]-} ]] || ask create "Name of the new federation"
	fi
	if [[ -z ${value[as]-} ]] && is_interactive; then
		ask title "Full name of your institution, such as Ministry of Health"
		ask name "Its permanent short name, such as moh"
		ask country "Its country code, such as UG"
		value[as]="${value[name]}=${value[title]},country=${value[country]}"
	fi
	ask as "Member"
}

ask_mail() {
	ask mail-server "Mail server, such as smtps://mail.example.org (empty: send no mail)" optional
	[[ ${value[mail-server]-} ]] || return 0
	ask mail-from "Sender address"
	ask mail-user "User name at the mail server (empty: no login)" optional
	while [[ ${value[mail-user]-} && -z ${value[mail-password-file]-}$password ]]; do
		IFS= read -rsp $'\nPassword (not shown)\n> ' password || fail refused "cancelled; nothing was changed"
		echo >&2
	done
}

ask_questions() {
	if [[ $state == new ]]; then ask_membership; fi
	if [[ ${value[apply]-} && $state != member ]]; then
		[[ ${value[join]-} && ${value[as]-} ]] || fail bad-request "--apply requires --join and --as"
	fi
	ask url "Public URL of your catalogue, such as https://data.example.org"
	ask editor-url "URL of your editor, such as https://edit.example.org"
	if [[ ${value[proxy-server]} == nginx || ${value[certificate]-}${value[certificate-key]-} ]]; then
		[[ -z ${value[tls]-} ]] || fail bad-request "--tls internal requires Caddy, and no --certificate"
		ask certificate "Certificate file for both host names, for ${value[proxy-server]}"
		ask certificate-key "Private key file of the certificate"
	fi
	[[ $has_asked ]] || return 0
	ask admin "Email address of the editor's first user (empty: invite users later)" optional
	ask contact "Public email address for questions and complaints (empty: none)" optional
	ask_mail
}

complete_urls() {
	local name scheme host port prefix
	local -A used=()
	value[inbox-url]=${value[inbox-url]:-${value[url]%/}/requests}
	for name in inbox-url editor-url url; do
		split_url "${value[$name]}"
		[[ $scheme == https || -z $site ]] || fail bad-request "the URLs must start with https://, not ${value[$name]}"
		[[ ! -v used[$host:$port$prefix] ]] || fail bad-request "--$name and --${used[$host:$port$prefix]} must differ"
		used[$host:$port$prefix]=$name
		value[$name]=${value[$name]%/}
	done
	is_edited "$dir/config" || value+=([listen]=0.0.0.0:7420 [address]=$host:7420)
}

complete_values() {
	local name
	complete_urls
	if is_given contact; then value[operator-contact]=${value[contact]}; fi
	is_edited "$dir/config" || default operator-contact "${value[contact]}"
	for name in ca certificate certificate-key mail-password-file mail-ca-file; do
		[[ -z ${given[$name]-} || (-r ${given[$name]} && ! -d ${given[$name]}) ]] || is_given dry-run ||
			fail bad-request "--$name: cannot read ${given[$name]}"
	done
	# The services cannot read files in /root or /home, so they get copies.
	if [[ ${given[mail-password-file]-}$password ]]; then value[mail-password-file]=mail-password; fi
	if [[ ${given[mail-ca-file]-} ]]; then value[mail-ca-file]=mail-ca.pem; fi
	if [[ ${value[mail-server]} ]]; then
		ask mail-from "Sender address"
		[[ ${value[mail-user]:+set} == "${value[mail-password-file]:+set}" ]] ||
			fail bad-request "a mail login requires both --mail-user and --mail-password-file"
		return
	fi
	for name in "${MAIL_SETTINGS[@]}"; do
		[[ -z ${given[$name]-} ]] || fail bad-request "--$name requires --mail-server"
		if is_given mail-server; then value[$name]=; fi
	done
}

# Let the node's own parser check its settings before any file is written.
check_node_settings() {
	local name text variables=()
	while read -r name _ text; do
		name=${name^^}
		[[ $name == \#* ]] || variables+=("FEDCAT_${name//-/_}=$text")
	done < <(render node)
	text=$(env "${variables[@]}" fedcat config --dir /nonexistent 2>&1) || fail bad-request "${text#fedcat: }"
}

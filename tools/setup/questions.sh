# shellcheck shell=bash disable=SC2034,SC2154 # tools/setup/main.sh defines the shared variables
# Asks for missing values at a terminal.  Each answer is checked at once, and saved until a run succeeds.

declare -A answers=()  # of this run and of a failed one; never the password
declare -A previous=() # answers that the operator wants to change
asked=()               # the names of this run's questions
answers_file='' scratch='' error='' reply='' tested_mail=''

is_interactive() { [[ -t 0 && -t 2 ]] && ! is_given yes && ! is_given json; }

# The file is not in the node directory, which must stay empty for a restore.
load_answers() {
	local line
	answers_file=${XDG_STATE_HOME:-${HOME:-/nonexistent}/.local/state}/fedcat/setup-$(sha256sum <<<"$dir" | cut -c -16)
	is_interactive || return 0
	scratch=$(mktemp -d)
	[[ -s $answers_file ]] || return 0
	while IFS= read -r line; do
		if [[ $line =~ ^([a-z-]+)=(.*)$ ]]; then answers[${BASH_REMATCH[1]}]=${BASH_REMATCH[2]}; fi
	done <"$answers_file"
	# A node has appeared in another way, such as a restore, and its own settings count.
	if [[ -e $dir/charter && -z ${answers[has-node]-} ]]; then
		answers=()
		return
	fi
	has_asked=yes
	say "Continuing with the answers of the last run. You can change them at the end."
}

save_answers() {
	local name
	if is_given dry-run; then return; fi
	if [[ -e $dir/charter ]]; then answers[has-node]=yes; fi
	(
		umask 077
		mkdir -p "${answers_file%/*}" &&
			for name in "${!answers[@]}"; do printf '%s=%s\n' "$name" "${answers[$name]}"; done >"$answers_file.new" &&
			move_file "$answers_file.new" "$answers_file"
	) 2>/dev/null || say "Note: cannot save the answers in $answers_file."
}

# try_fedcat ARGUMENT...: set reply to the command's JSON, and error to its message if it fails.
try_fedcat() {
	local status=0
	reply=$(fedcat "$@" --json 2>&1 </dev/null) || status=$?
	[[ $status == 0 ]] || error=$(json_field text "$reply")
	return "$status"
}

# check_join SOURCE [SPEC]
check_join() {
	local name options=()
	for name in federation ca; do
		[[ -z ${value[$name]-} ]] || options+=("--$name" "${value[$name]}")
	done
	try_fedcat join "$1" ${2:+--as "$2"} "${options[@]}" --check || return
	charter_url=
	if [[ $reply == *'"charter":"'* ]]; then charter_url=$(json_field charter "$reply"); fi
	if [[ $reply == *'"applications":true'* ]]; then takes_applications=yes; else takes_applications=; fi
}

require_join() {
	local status=0
	check_join "${value[join]}" "${value[as]-}" || status=$?
	[[ $status != 0 ]] || return 0
	is_given dry-run || fail_with "$status" "$(json_field code "$reply")" "$error"
	say "Note: $error."
}

# check_names FEDERATION SPEC: let a trial federation apply the charter's rules.
check_names() {
	rm -rf "$scratch/trial"
	try_fedcat federation create "$1" --member "$2" --out "$scratch/trial" && return
	error=${error#--member*: }
	return 1
}

check_url() {
	local name scheme host port prefix
	split_url "$2"
	if [[ $scheme != https && $site ]]; then error="enter a URL that starts with https://"; fi
	for name in url editor-url inbox-url; do
		[[ $name == "$1" || -z ${value[$name]-} || $(url_key "${value[$name]}") != "$(url_key "$2")" ]] ||
			error="the catalogue, the editor and the inbox need different URLs"
	done
	[[ $1 != editor-url || $(url_key "$2") != "$(url_key "${value[url]%/}/requests")" ]] ||
		error="the inbox has this URL; enter another"
	[[ $error ]] || FEDCAT_PUBLIC_URL=$2 try_fedcat config --dir /nonexistent
}

# check_answer NAME ANSWER: set error if the answer cannot be used.
check_answer() {
	error=$(problem "$1" "$2")
	if [[ $error ]]; then
		error="enter $error"
		return
	fi
	case $1 in
	join)
		echo "Reading the charter..."
		if check_join "$2"; then
			say "Found the federation $(json_field name "$reply")."
		else
			error="no federation was found: $error"
		fi
		;;
	create) check_names "$2" a=A,country=KE ;;
	title) check_names A "a=$2,country=KE" ;;
	name) check_names A "$2=A,country=KE" && [[ ${value[join]-} ]] && check_join "${value[join]}" "$2=A,country=KE" ;;
	country) # Kosovo's code is not official
		[[ $(template countries.txt)$'\nXK |' == *$'\n'"${2^^} |"* ]] || error="$2 is not an ISO 3166-1 country code"
		;;
	url | editor-url) check_url "$1" "$2" ;;
	contact | mail-from | operator-email) FEDCAT_CONTACT=$2 try_fedcat config --dir /nonexistent ;;
	translator) FEDCAT_TRANSLATOR=$2 try_fedcat config --dir /nonexistent ;;
	translate-to) FEDCAT_TRANSLATE_TO=$2 try_fedcat config --dir /nonexistent ;;
	translator-key-file) [[ -f $2 && -r $2 ]] || error="cannot read $2" ;;
	certificate)
		grep -qs 'BEGIN CERTIFICATE' "$2" || error="cannot read a PEM certificate from $2"
		[[ $error ]] || check_certificate "$2" "${value[url]}" "${value[editor-url]}"
		;;
	certificate-key) grep -qs 'BEGIN.* PRIVATE KEY' "$2" || error="cannot read a PEM private key from $2" ;;
	esac || :
}

# read_line VARIABLE [OPTION]...
read_line() { LC_ALL=C.UTF-8 read -rp "> " "${@:2}" "$1" || fail refused "cancelled; nothing was changed"; }

# ask NAME QUESTION [optional]: get a missing value from the saved answers or the terminal.
ask() {
	local answer question=$2
	if is_given "$1" && [[ ${value[$1]}${3-} ]]; then return; fi
	if [[ ${value[$1]-} && ! -v answers[$1] && ! -v previous[$1] ]]; then return; fi
	is_interactive || fail bad-request "$(option_name "$1") is required; see 'fedcat setup --help'"
	has_asked=yes
	while :; do
		if [[ -v answers[$1] ]]; then
			answer=${answers[$1]}
		else
			printf '\n%s\n' "$(say "$question")"
			read_line answer -e -i "${previous[$1]-}"
			unset "previous[$1]"
		fi
		[[ $answer || -z ${3-} ]] || break
		answer=$(complete_answer "$1" "$answer")
		if [[ -v answers[$1] ]]; then check_answer "$1" "$answer" >/dev/null; else check_answer "$1" "$answer"; fi
		[[ $error ]] || break
		[[ $error == "$answer"* ]] || error=${error^}
		say "$error."
		unset "answers[$1]"
	done
	value[$1]=$answer answers[$1]=$answer
	asked+=("$1")
	save_answers
}

# ask_again NAME...
ask_again() {
	local name
	for name; do
		[[ -v answers[$name] || $name == @(custody|files-quota) ]] || continue
		previous[$name]=${answers[$name]-}
		unset "answers[$name]"
		if [[ $name == mail-@(server|user) ]]; then needs_password=yes; fi
	done
}

ask_membership() {
	if [[ ${value[join]-} ]]; then
		[[ ${value[as]-} ]] || ! is_interactive || require_join
	elif [[ $state == waiting ]]; then
		ask join "Address of a catalogue in the federation to join"
	elif [[ -z ${value[create]-} ]]; then
		is_interactive || fail bad-request "--join URL or --create NAME is required; see 'fedcat setup --help'"
		ask join "Address of a catalogue in the federation to join, such as data.example.org
(empty: create a new federation)" optional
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

# certificate_hint ERROR
certificate_hint() {
	[[ $1 != *certificate* ]] || printf '\n%s' "If the mail server has a private certificate authority, repeat \
'fedcat setup' with --mail-ca-file FILE."
}

# Send the test message before anything is written, if the answers have all that it needs.
try_mail() {
	local name settings address
	if [[ ! -v answers[mail-server] || ${value[mail-password-file]-} ]] || is_given dry-run; then
		tested_mail=
		return
	fi
	settings=$(for name in mail-{server,from,user}; do echo "$name = ${value[$name]-}"; done)
	[[ -z ${value[mail-user]-} ]] || settings+=$'\n'"mail-password-file = password"
	if [[ ${value[mail-ca-file]-} ]]; then
		settings+=$'\n'"mail-ca-file = $(is_given mail-ca-file || cd "$dir/editor" && realpath -- "${value[mail-ca-file]}")"
	fi
	address=$(test_recipient)
	[[ $tested_mail != "$settings$password$address" ]] || return 0
	tested_mail=
	mkdir -p "$scratch/editor"
	printf '%s\n' "$settings" >"$scratch/editor/config"
	(umask 077 && printf '%s\n' "$password" >"$scratch/editor/password")
	printf '\nSending a test message to %s...\n' "$address"
	if reply=$(fedcat doctor --mail "$address" --dir "$scratch" 2>&1 </dev/null); then
		echo "The mail server accepted it."
		tested_mail=$settings$password$address
		return
	fi
	reply=${reply#fedcat: }
	say "${reply^}$(certificate_hint "$reply")"
	[[ $reply != *certificate* ]] || say "Press Ctrl-D to stop now; your answers are saved."
	echo "Change the mail settings? [Y/n]"
	read_line reply -e
	[[ ${reply:-y} != [Yy]* ]]
}

ask_mail() {
	ask mail-server "Mail server, such as smtps://mail.example.org (empty: send no mail)" optional
	if [[ -z ${value[mail-server]-} ]]; then
		password=
		return
	fi
	ask mail-from "Sender address"
	ask mail-user "User name at the mail server (empty: no login)" optional
	if [[ $needs_password || -z ${value[mail-user]-} ]] && ! is_given mail-password-file; then
		password='' needs_password='' value[mail-password-file]=''
	fi
	while [[ ${value[mail-user]-} && -z ${value[mail-password-file]-}$password ]]; do
		printf '\nPassword (not shown)\n'
		IFS='' read_line password -s
		echo
	done
	is_email "${value[admin]-}" || ask operator-email "Email address for alerts about this node (empty: none)" optional
	if ! try_mail; then
		ask_again mail-{server,from,user}
		needs_password=yes
		ask_mail
	fi
}

# A founder is asked about custody.  Other operators rarely host anyone, and find it in the summary.
ask_secretariat() {
	if [[ $state == new && ${value[create]-} ]]; then
		ask officers "Email addresses of your officers, who invite and admit members in the editor, separated by commas
(empty: appoint them later)" optional
	elif [[ ! -v previous[custody] && ! -v answers[custody] ]]; then
		[[ ${value[custody]-} ]] || asked+=(custody)
		return
	fi
	ask custody "Offer to keep the keys of members without a server, so that signing in is enough for them to publish? \
Anyone who controls this server, or has an unprotected backup, can then publish in their names.
(yes or no; empty: no)" optional
}

# Storing files is off by default, so the operator is asked only after selecting it in the summary.
ask_quota() {
	if [[ ! -v previous[files-quota] && ! -v answers[files-quota] ]]; then
		[[ ${value[files-quota]-} ]] || asked+=(files-quota)
		return
	fi
	ask files-quota "Disk space for public data files that your staff attach to datasets, such as 2G
(empty: store no files)" optional
}

ask_questions() {
	if [[ $state == new || ($state == waiting && ${answers[join]-}${previous[join]-}) ]]; then ask_membership; fi
	if [[ $state != member && ${value[join]-} && ${value[as]-} ]] && ! is_request_current; then require_join; fi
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
	if [[ $needs_details$has_asked == yes* ]]; then
		needs_details=yes
		ask admin "Email address of the editor's first user, or a user name if that person has no address
(empty: invite users later)" optional
		ask contact "Public email address for questions and complaints (empty: none)" optional
		ask_mail
	fi
	if [[ $takes_applications && ! -e $dir/application ]] && is_interactive; then
		ask apply "This federation accepts applications. To apply now, enter your email address, or the status link of \
an application that you have started
(empty: pass the join request to the council yourself)" optional
	fi
	if [[ $needs_details ]]; then
		ask_secretariat
		ask_quota
	fi
	if [[ ${value[custody]-} == on && $(setting "$dir/config" custody) != on ]] && is_interactive; then
		ask backup-to "restic repository for an off-site backup every 15 minutes, such as sftp:fedcat@backup.example.org:fedcat. \
It receives personal data in encrypted form, so choose its country with care.
(empty: keep backups only on this machine)" optional
	fi
	ask_translation
}

# Show the values.  Fail if the operator wants to change one.
confirm() {
	local name choice i number
	printf '\nSummary\n-------\n'
	for i in "${!asked[@]}"; do
		[[ " ${asked[*]:0:i} " != *" ${asked[i]} "* ]] || unset "asked[i]"
	done
	asked=("${asked[@]}")
	for i in "${!asked[@]}"; do printf '%3d  %-17s%s\n' $((i + 1)) "${asked[i]}" "${value[${asked[i]}]:-(none)}"; done
	for name in join create as apply url editor-url inbox-url admin contact mail-server operator-email officers \
		custody backup-to files-quota proxy-server dir; do
		[[ -z ${value[$name]-} || " ${asked[*]/#country/as} " == *" $name "* ]] ||
			printf '     %-17s%s\n' "$name" "${value[$name]}"
	done
	while :; do
		printf '\nSet up this node? [Y/n, or the number of an answer to change]\n'
		read_line choice -e
		case ${choice,,} in
		'' | y | yes) return ;;
		n | no) fail refused "cancelled; nothing was changed" ;;
		[1-9] | [1-9][0-9]) number=$((choice - 1)) ;;
		*) continue ;;
		esac
		[[ -v asked[number] ]] || continue
		ask_again "${asked[number]}"
		return 1
	done
}

# Complete all values, and repeat that until the operator accepts them.
collect_values() {
	local name needs_password='' needs_details=$has_asked
	local -A initial=()
	for name in "${!value[@]}"; do initial[$name]=${value[$name]}; done
	while :; do
		ask_questions
		check_values
		complete_values
		if [[ -z $has_asked ]] || is_given dry-run; then return; fi
		if confirm; then break; fi
		value=() asked=() has_asked='' takes_applications=''
		for name in "${!initial[@]}"; do value[$name]=${initial[$name]}; done
	done
	echo
}

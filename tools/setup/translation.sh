# shellcheck shell=bash disable=SC2034,SC2154 # tools/setup/main.sh defines the shared variables
# The optional translation service.  New settings are first tried on five titles in a temporary federation.

TRANSLATION_SETTINGS=(translator translate-to translator-model translator-key-file)
SAMPLE_TITLES=("en:Monthly electricity use in Kenya, 2022" "zh:2023年高雄市道路交通事故统计"
	"es:Precios de los alimentos en México en 2021" "fr:Qualité de l'eau des rivières en Belgique en 2020"
	"de:Standorte der öffentlichen Schulen in Köln 2019")
sample_problem='' # why the samples have failed
tried_translation='' # the settings that need no further trial

translation_settings() {
	local name
	for name in "${TRANSLATION_SETTINGS[@]}"; do printf '%s|' "${value[$name]-}"; done
}

read_translation_settings() {
	local name text
	# Compose gives the key at each start, which must not wait for another trial.
	if is_in_compose && [[ ${value[translator]-} && ${value[translator]%/} == "$(setting "$dir/config" translator)" &&
		$(setting "$dir/config" translator-key-file) ]] && cmp -s "$(new_translator_key)" "$dir/translator-key"; then
		unset 'given[translator-key-file]' 'value[translator-key-file]'
	fi
	for name in "${TRANSLATION_SETTINGS[@]}"; do
		text=$(setting "$dir/config" "$name")
		tried_translation+="${text%/}|"
		# The key and the model of one service are not sent to another.
		[[ $name == translator-* && "${value[translator]%/}" != "${tried_translation%%|*}" ]] || default "$name" "$text"
	done
}

# A key file from an option or an answer, which must be copied for the harvester.
new_translator_key() { printf '%s' "${given[translator-key-file]-${answers[translator-key-file]-}}"; }

# Print each sample with its translations.  Fail if there are none, or if one is wrong.
show_samples() {
	local sample lines key status=1 options=(--translator "${value[translator]}" --to "${value[translate-to]}")
	sample_problem="translated none of the sample titles. Check the service and its languages."
	[[ $scratch ]] || scratch=$(mktemp -d)
	local -x FEDCAT_DIR=$scratch/trial/a FEDCAT_URL=
	key=$(new_translator_key)
	[[ $key || -z ${value[translator-key-file]-} ]] || key=$(cd "$dir" && realpath -m -- "${value[translator-key-file]}")
	[[ -z $key ]] || options+=(--translator-key-file "$key")
	[[ -z ${value[translator-model]-} ]] || options+=(--translator-model "${value[translator-model]}")
	for sample in "${SAMPLE_TITLES[@]}"; do
		printf '{"id":"%s","listing":{"title":{"%s":"%s"}}}\n' "${sample%%:*}" "${sample%%:*}" "${sample#*:}"
	done >"$scratch/samples.jsonl"
	printf '\nTranslating five sample titles with %s...\n' "${value[translator]}"
	if ! check_names A a=A,country=KE || ! try_fedcat publish "$scratch/samples.jsonl"; then
		say "${error^}."
		return 1
	fi
	fedcat translate "${options[@]}" --tries 1 --max-seconds 120 --json >"$scratch/result" 2>"$scratch/errors" </dev/null || :
	for sample in "${SAMPLE_TITLES[@]}"; do
		lines=$(fedcat show "a/${sample%%:*}" | sed -n 's/^ *Translation:\? */    /p')
		printf '  %s\n%s\n' "${sample#*:}" "${lines:-    (no translation)}"
		[[ -z $lines ]] || status=0
	done
	say "$(sed 's/^cannot translate the title of [a-z]* from/From/' "$scratch/errors")"
	if grep -Eq '"rejected_titles": ?[1-9]' "$scratch/result"; then
		sample_problem="mistranslated a sample title. Choose a better model, because fedcat cannot detect every mistake."
		say "Warning: the service $sample_problem"
		status=1
	fi
	return "$status"
}

# Fail if the operator rejects the samples.  Without a terminal, a failure only gives a warning, because publishing
# does not depend on the service.
try_translation() {
	local proposal=Y/n
	if [[ $(translation_settings) == "$tried_translation" ]] || is_given dry-run; then return; fi
	show_samples || proposal=y/N
	if is_interactive; then
		echo "Use this service? [$proposal]"
		read_line reply -e
		[[ ${reply:-${proposal//[a-z\/]/}} == [Yy]* ]] || return 1
	elif [[ $proposal == y/N ]]; then
		add_step "${value[translator]} $sample_problem"
	fi
	tried_translation=$(translation_settings)
}

ask_translation() {
	local name
	[[ -z $needs_details ]] || ask translator "URL of a translation service for titles and descriptions, with the \
LibreTranslate or OpenAI API. It receives the published text of your institution and of hosted members, and may keep it.
(empty: no machine translation)" optional
	value[translator]=${value[translator]%/}
	if [[ -z ${value[translator]} ]]; then
		if is_given translator || [[ -v answers[translator] ]]; then
			for name in "${TRANSLATION_SETTINGS[@]}"; do value[$name]=; done
		fi
		return
	fi
	if [[ -v answers[translator] ]]; then
		[[ -v answers[translate-to] ]] || previous[translate-to]=${previous[translate-to]:-${value[translate-to]:-en,zh}}
		ask translate-to "Languages to translate into, separated by commas"
		ask translator-model "Model name for the OpenAI API (empty: LibreTranslate)" optional
		ask translator-key-file "File with the service's API key (empty: none)" optional
	fi
	value[translate-to]=${value[translate-to]:-en,zh}
	if try_translation; then
		[[ -z $(new_translator_key) ]] || value[translator-key-file]=translator-key
		return
	fi
	[[ -v answers[translator] ]] || fail refused "cancelled; nothing was changed"
	ask_again "${TRANSLATION_SETTINGS[@]}"
	ask_translation
}

store_translator_key() {
	[[ -z ${value[translator]} || -z $(new_translator_key) ]] || copy_file "$(new_translator_key)" "$dir/translator-key"
}

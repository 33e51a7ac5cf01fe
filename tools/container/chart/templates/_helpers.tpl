{{/* Reject the combinations of values that the schema cannot explain. */}}
{{- define "fedcat.check" }}
{{- if has .editorHost (append (.oldHosts | default list) .host) }}{{ fail "editorHost must differ from host and oldHosts" }}{{ end }}
{{- if has .host .oldHosts }}{{ fail "oldHosts must not contain host" }}{{ end }}
{{- if ne (empty .join.url) (empty .join.as) }}{{ fail "set both join.url and join.as, or neither" }}{{ end }}
{{- if ne (empty (.create).name) (empty (.create).as) }}{{ fail "set both create.name and create.as, or neither" }}{{ end }}
{{- if and .join.url (.create).name }}{{ fail "set either join or create" }}{{ end }}
{{- if not (or .join.url (.create).name .keysSecret) }}{{ fail "set keysSecret, join or create" }}{{ end }}
{{- $hosts := concat (list .host .editorHost) (.oldHosts | default list) }}
{{- range .memberSites }}
{{- if has .host $hosts }}{{ fail (print "memberSites: " .host " is already in use") }}{{ end }}
{{- $hosts = append $hosts .host }}
{{- end }}
{{- with .translator }}
{{- if and (or .model .keySecret) (not .url) }}{{ fail "translator.model and translator.keySecret require translator.url" }}{{ end }}
{{- end }}
{{- if and .filesQuota (ne (toString .filesQuota) "0") (not .inbox) }}{{ fail "filesQuota requires inbox" }}{{ end }}
{{- if ne (empty .backupTo) (empty .backupSecret) }}{{ fail "set both backupTo and backupSecret, or neither" }}{{ end }}
{{- with .mail }}
{{- if ne (empty .server) (empty .from) }}{{ fail "set both mail.server and mail.from, or neither" }}{{ end }}
{{- if ne (empty .user) (empty .passwordSecret) }}{{ fail "set both mail.user and mail.passwordSecret, or neither" }}{{ end }}
{{- if and (or .user .operator) (not .server) }}{{ fail "mail.user and mail.operator require mail.server" }}{{ end }}
{{- end }}
{{- with .embedder }}
{{- $claim := dig "llama" "modelClaim" "" . }}
{{- if and .url $claim }}{{ fail "set either embedder.url or embedder.llama.modelClaim" }}{{ end }}
{{- if and (or .model .keySecret) (not .url) }}{{ fail "embedder.model and embedder.keySecret require embedder.url" }}{{ end }}
{{- if has $claim (list (print "data-" $.name "-0") (print "backup-" $.name "-0")) }}
{{- fail "embedder.llama.modelClaim must not be one of the node's volumes, which contain its keys" }}
{{- end }}
{{- end }}
{{- end }}

{{/* The values for a recovery, with one line for each.  The storage's credentials are left out of extraEnv, and the
     ids that null has removed become null again.  Argument: the values. */}}
{{- define "fedcat.values" }}
{{- $values := omit . "maintenance" "global" }}{{ $env := list }}
{{- range .extraEnv }}
{{- if not (regexMatch "^(RESTIC|AWS|B2|AZURE|GOOGLE|OS|ST|RCLONE|SSH)_" .name) }}{{ $env = append $env . }}{{ end }}
{{- end }}
{{- $ids := dict "runAsUser" nil "runAsGroup" nil "fsGroup" nil }}
{{- range $name, $value := .podSecurityContext }}{{ $_ := set $ids $name $value }}{{ end }}
{{- $_ := set (set $values "extraEnv" $env) "podSecurityContext" $ids }}
{{- range $name, $value := $values }}{{ printf "%s: %s\n" $name (toRawJson $value) }}{{ end }}
{{- end }}

{{/* The fields that all pods have.  Argument: the values. */}}
{{- define "fedcat.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext:
  {{- mergeOverwrite (dict "runAsNonRoot" true "fsGroupChangePolicy" "OnRootMismatch"
    "seccompProfile" (dict "type" "RuntimeDefault")) (.podSecurityContext | default dict) | toYaml | nindent 2 }}
{{- with .image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - {name: {{ quote . }}}
  {{- end }}
{{- end }}
{{- with .nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with .tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- end }}

{{/* The fields that all containers have, and the start of their mounts.
     Arguments: the chart's context, the container's key in .Values.resources, and a map of variables. */}}
{{- define "fedcat.container" }}
{{- $root := index . 0 }}{{ $role := index . 1 }}{{ $env := index . 2 }}{{ $values := $root.Values -}}
image: {{ printf "%s:%s" $values.image.repository ($values.image.tag | default $root.Chart.AppVersion) | quote }}
imagePullPolicy: {{ $values.image.pullPolicy }}
securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
terminationMessagePolicy: FallbackToLogsOnError
resources: {{ get $values.resources $role | default dict | toJson }}
{{- if or $env $values.extraEnv }}
env:
{{- range $name, $value := $env }}
{{- if $value }}
  - {name: {{ $name }}, value: {{ toJson $value }}}
{{- end }}
{{- end }}
{{- range $values.extraEnv }}
  - {{ toJson . }}
{{- end }}
{{- end }}
volumeMounts:
  - {name: {{ $role }}-tmp, mountPath: /tmp}
{{- if and $values.passphraseSecret $env.FEDCAT_PASSPHRASE_FILE }}
  - {name: fedcat-passphrase, mountPath: /run/secrets/passphrase, readOnly: true}
{{- end }}
{{- if and $values.caSecret $env.FEDCAT_CA_FILE }}
  - {name: fedcat-ca, mountPath: /run/secrets/ca, readOnly: true}
{{- end }}
{{- range $values.extraVolumeMounts }}
  - {{ toJson . }}
{{- end }}
{{- end }}

{{/* Add settings to a map of variables.  Arguments: the map, the prefix and the settings.
Helm reads an unquoted yes, no, on or off as a boolean, which becomes the word that the setting accepts. */}}
{{- define "fedcat.set" }}
{{- $env := index . 0 }}{{ $prefix := index . 1 }}
{{- range $name, $value := index . 2 }}
{{- $text := kindIs "string" $value | ternary $value (toJson $value) }}
{{- if kindIs "bool" $value }}
{{- $isSwitch := list "custody" "http" "limit-rate" "limit-rate-peer" "search" "usage" | has $name }}
{{- $text = $isSwitch | ternary ($value | ternary "on" "off") ($value | ternary "yes" "no") }}
{{- end }}
{{- $_ := set $env (print $prefix ($name | upper | replace "-" "_")) $text }}
{{- end }}
{{- end }}

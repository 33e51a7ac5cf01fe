{{- $v := .Values }}
{{- include "fedcat.check" $v }}
{{- $oldUrls := list }}{{ $oldInboxes := list }}
{{- range $v.oldHosts }}
{{- $oldUrls = append $oldUrls (print "https://" .) }}
{{- $oldInboxes = append $oldInboxes (print "https://" . "/requests") }}
{{- end }}

{{- $domains := list }}{{ $sites := list }}
{{- range $v.memberSites }}
{{- $domains = append $domains .host }}{{ $sites = append $sites (print .member "=" .host) }}
{{- end }}
{{- $mountsKeys := not (or $v.join.url ($v.create).name) }}
{{- $job := dict }}
{{- if $v.caSecret }}{{ $job = dict "FEDCAT_CA_FILE" "/run/secrets/ca/ca.crt" }}{{ end }}
{{- $translation := dict }}
{{- with ($v.translator).url }}
{{- $translation = dict "FEDCAT_TRANSLATOR" . "FEDCAT_TRANSLATE_TO" ($v.translator.to | default "en,zh")
  "FEDCAT_TRANSLATOR_MODEL" $v.translator.model }}
{{- end }}
{{- $harvester := merge (dict) $job $translation }}
{{- if ($v.translator).keySecret }}{{ $_ := set $harvester "FEDCAT_TRANSLATOR_KEY_FILE" "/run/secrets/translator/key" }}{{ end }}

{{- /* The secrets that backups include: each has its name and key.  $files lists their copies in a backup. */}}
{{- $saved := dict }}{{ $files := list }}
{{- range $file, $secret := dict "mail" (list $v.mail.passwordSecret "password") "mail-ca" (list $v.mail.caSecret "ca.crt")
  "ca" (list $v.caSecret "ca.crt") "translator" (list ($v.translator).keySecret "key") "embedder" (list ($v.embedder).keySecret "key") }}
{{- if and $v.backupTo (first $secret) }}
{{- $_ := set $saved $file $secret }}
{{- $files = append $files (print (join " " $secret) " container/secret-" $file) }}
{{- end }}
{{- end }}

{{- /* The variables of the containers that have the keys. */}}
{{- $trusted := dict "POD" (print $v.name "-0") }}
{{- if $v.passphraseSecret }}{{ $_ := set $trusted "FEDCAT_PASSPHRASE_FILE" "/run/secrets/passphrase/passphrase" }}{{ end }}
{{- if $mountsKeys }}
{{- include "fedcat.set" (list $trusted "FEDCAT_" (dict "charter-file" "/run/secrets/fedcat/charter"
  "member-key-file" "/run/secrets/fedcat/member.key" "node-key-file" "/run/secrets/fedcat/node.key")) }}
{{- range list "charter" "member.key" "node.key" }}{{ $files = append $files (list $v.keysSecret . . | join " ") }}{{ end }}
{{- end }}
{{- $offsite := dict }}
{{- with $v.backupTo }}
{{- $offsite = dict "BACKUP_TO" . "RESTIC_REPOSITORY" . "RESTIC_CACHE_DIR" "/tmp/restic" "POD" $trusted.POD
  "OFFSITE_SETTINGS" "/run/secrets/backup/settings" "OFFSITE_PLATFORM" "chart"
  "CHART_VALUES" (include "fedcat.values" $v | b64enc) "CHART_SECRETS" (join "," $files)
  "OFFSITE_HOSTS" (concat (list $v.host $v.editorHost $v.peers.address) ($v.oldHosts | default list) $domains | compact | join " ") }}
{{- $offsite = merge $offsite $job }}
{{- end }}
{{- $prepare := merge (dict "MAINTENANCE" ($v.maintenance | ternary "yes" "no") "FOUND" ($v.create).name "FOUND_AS" ($v.create).as
  "RESTORE_NEXT_STEP" "To start the node, end the maintenance.") $trusted $offsite }}

{{- $node := merge (dict) $trusted $job $translation }}
{{- include "fedcat.set" (list $node "FEDCAT_" (dict "custody" (get $v "custody") "member-sites" (join "," $sites)
  "contact" (get $v "contact") "operator-contact" (get $v "contact"))) }}
{{- include "fedcat.set" (list $node "FEDCAT_" (dict "http" "0.0.0.0:7480" "http-open" "yes" "behind-tls" "yes"
  "log-format" "json" "address" $v.peers.address "public-url" (print "https://" $v.host) "old-urls" (join "," $oldUrls)
  "site-editor" (print "https://" $v.editorHost) "trusted-proxies" (join "," $v.trustedProxies)
  "join" $v.join.url "join-as" $v.join.as "join-federation" $v.join.federation)) }}
{{- $embedder := $v.embedder | default dict }}
{{- include "fedcat.set" (list $node "FEDCAT_" (dict "embedder-model" ($embedder.model | default "")
  "embedder" (or $embedder.url (and (dig "llama" "modelClaim" "" $embedder) (print "http://" $v.name "-embedder:8080/v1")))
  "embedder-key-file" (empty $embedder.keySecret | ternary "" "/run/secrets/embedder/key"))) }}

{{- $editor := merge (dict "POD" $trusted.POD) $translation }}
{{- include "fedcat.set" (list $editor "FEDCAT_EDITOR_" (dict "listen" "0.0.0.0:7490" "url" (print "https://" $v.editorHost)
  "trusted-proxies" (join "," $v.trustedProxies) "mail-server" $v.mail.server "mail-from" $v.mail.from
  "mail-user" $v.mail.user "mail-password-file" (and $v.mail.user "/run/secrets/mail/password")
  "mail-ca-file" (empty $v.mail.caSecret | ternary "" "/run/secrets/mail-ca/ca.crt") "hosted-files-quota" (get $v "hostedFilesQuota")
  "operator-email" $v.mail.operator "files-quota" ($v.filesQuota | default ""))) }}
{{- if $v.inbox }}
{{- $url := print "https://" $v.host "/requests" }}
{{- $_ := set $node "FEDCAT_PUBLIC_INBOX" $url }}
{{- include "fedcat.set" (list $editor "FEDCAT_EDITOR_"
  (dict "inbox-listen" "0.0.0.0:7491" "inbox-url" $url "old-inbox-urls" (join "," $oldInboxes))) }}
{{- end }}
{{- include "fedcat.set" (list $node "FEDCAT_" $v.settings) }}
{{- include "fedcat.set" (list $editor "FEDCAT_EDITOR_" $v.editorSettings) }}
{{- $editor = merge $editor (pick $node "FEDCAT_SITE_FOOTER") }}
{{- /* To encrypt new keys before their first backup, prepare sends the request to join. */}}
{{- if $v.passphraseSecret }}
{{- $prepare = merge $prepare (dict "ENCRYPT_KEYS" "passphraseSecret") (pick $node "FEDCAT_JOIN" "FEDCAT_JOIN_AS"
  "FEDCAT_JOIN_FEDERATION" "FEDCAT_CA_FILE" "FEDCAT_PROXY" "FEDCAT_NO_PROXY" "FEDCAT_PROXY_CREDENTIALS_FILE") }}
{{- end }}
# Never run two nodes with the same member key.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ quote $v.name }}}
spec:
  serviceName: {{ quote $v.name }}
  replicas: 1
  # Under the default policy, a pod that is not ready is never replaced, so no change could repair it.
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: {{ quote $v.name }}}}
  template:
    metadata:
      labels: {app: {{ quote $v.name }}, app.kubernetes.io/name: fedcat}
      annotations: {{ merge (dict "kubectl.kubernetes.io/default-container" "fedcatd") ($v.podAnnotations | default dict) | toJson }}
    spec:
      {{- include "fedcat.pod" $v | nindent 6 }}
      initContainers:
        # Refuses an empty volume beside a backup, and creates the paths that the other containers mount.  With
        # MAINTENANCE=yes it waits instead, so that you can restore or repair the node in it.
        - name: prepare
          command: [prepare-volume, --watch, scanner={{ $v.weeklyScan | ternary 9 0 }}]
          {{- include "fedcat.container" (list . "backup" $prepare) | nindent 10 }}
            - {name: data, mountPath: /var/lib/fedcat}
            - {name: backup, mountPath: /backup}
            {{- if $mountsKeys }}
            - {name: secrets, mountPath: /run/secrets/fedcat, readOnly: true}
            {{- end }}
            {{- if $v.backupTo }}
            - {name: backup-secret, mountPath: /run/secrets/backup, readOnly: true}
            {{- end }}
            {{- if $saved }}
            - {name: fedcat-saved, mountPath: /run/secrets/saved, readOnly: true}
            {{- end }}
      containers:
        # This container checks the volume too, because it can restart without the init container.
        - name: fedcatd
          command: [check-volume, fedcatd]
          ports:
            - {name: peers, containerPort: 7420}
            - {name: http, containerPort: 7480}
          # No probe uses /healthz, which is meant for monitoring: it fails on a full disk, but a restart does not
          # fix that and the node can still serve requests.  /metrics responds under any load.
          livenessProbe: {httpGet: {path: /metrics, port: http}, timeoutSeconds: 10}
          # The port is closed while the node downloads the charter.  It is open while the node waits for admission.
          startupProbe: {httpGet: {path: /metrics, port: http}, timeoutSeconds: 10, periodSeconds: 5, failureThreshold: 180}
          # Fails while the search index is rebuilt, and while the store is damaged.
          readinessProbe: {httpGet: {path: /readyz, port: http}, timeoutSeconds: 5}
          {{- include "fedcat.container" (list . "node" $node) | nindent 10 }}
            - {name: data, mountPath: /var/lib/fedcat}
            - {name: backup, mountPath: /backup, readOnly: true}
            {{- if $mountsKeys }}
            - {name: secrets, mountPath: /run/secrets/fedcat, readOnly: true}
            {{- end }}
            {{- if $embedder.keySecret }}
            - {name: embedder-key, mountPath: /run/secrets/embedder, readOnly: true}
            {{- end }}
        # Also serves the inbox and sends mail.  Like the next three containers, it gets no key: it mounts only parts
        # of the node directory, and uses the node's restricted socket.
        - name: editor
          command: [sh, -c, "trap exit TERM; until [ -e charter ]; do sleep 2; done; exec fedcat editor serve"]
          ports:
            - {name: editor, containerPort: 7490}
            - {name: inbox, containerPort: 7491}
          livenessProbe: {httpGet: {path: /healthz, port: editor}, timeoutSeconds: 10}
          startupProbe: {httpGet: {path: /healthz, port: editor}, timeoutSeconds: 10, periodSeconds: 5, failureThreshold: 180}
          {{- include "fedcat.container" (list . "editor" $editor) | nindent 10 }}
            - {name: data, mountPath: /var/lib/fedcat, subPath: editor-view, readOnly: true}
            - {name: data, mountPath: /var/lib/fedcat/editor, subPath: editor}
            - {name: data, mountPath: /var/lib/fedcat/spool, subPath: spool}
            - {name: data, mountPath: /var/lib/fedcat/scan, subPath: scan}
            - {name: data, mountPath: /var/lib/fedcat/publish, subPath: publish, readOnly: true}
            - {name: data, mountPath: /var/lib/fedcat/config, subPath: config, readOnly: true}
            - {name: data, mountPath: /var/lib/fedcat/site, subPath: site, readOnly: true}
            {{- if $v.mail.user }}
            - {name: mail, mountPath: /run/secrets/mail, readOnly: true}
            {{- end }}
            {{- if $v.mail.caSecret }}
            - {name: fedcat-mail-ca, mountPath: /run/secrets/mail-ca, readOnly: true}
            {{- end }}
        - name: harvester
          command: [harvest-when-ready]
          {{- include "fedcat.container" (list . "harvester" $harvester) | nindent 10 }}
            - {name: data, mountPath: /var/lib/fedcat/harvest, subPath: harvest}
            - {name: data, mountPath: /var/lib/fedcat/spool, subPath: spool}
            - {name: data, mountPath: /var/lib/fedcat/columns, subPath: columns}
            - {name: data, mountPath: /var/lib/fedcat/publish, subPath: publish, readOnly: true}
            - {name: data, mountPath: /var/lib/fedcat/config, subPath: config, readOnly: true}
            {{- if ($v.translator).keySecret }}
            - {name: fedcat-translator, mountPath: /run/secrets/translator, readOnly: true}
            {{- end }}
        - name: scanner
          command: [sh, -c, "trap exit TERM; until [ -S publish/sock ]; do sleep 2; done; exec fedcat scan --watch {{ $v.weeklyScan | ternary 7 0 }}"]
          {{- include "fedcat.container" (list . "scanner" $job) | nindent 10 }}
            - {name: data, mountPath: /var/lib/fedcat/scan, subPath: scan}
            - {name: data, mountPath: /var/lib/fedcat/publish, subPath: publish, readOnly: true}
            - {name: data, mountPath: /var/lib/fedcat/config, subPath: config, readOnly: true}
        - name: links
          command: [links-weekly]
          {{- include "fedcat.container" (list . "links" $job) | nindent 10 }}
            - {name: data, mountPath: /var/lib/fedcat/link-check, subPath: link-check}
            - {name: data, mountPath: /var/lib/fedcat/publish, subPath: publish, readOnly: true}
            - {name: data, mountPath: /var/lib/fedcat/config, subPath: config, readOnly: true}
        # Seven nightly backups, which contain the keys, and a weekly audit.  Also passes the charter to the editor.
        # A CronJob on another machine could not mount the node's volume.
        - name: backup
          command: [sh, -c, "relay-files & audit-weekly & {{ if $v.backupTo }}backup-offsite copy /backup/offsite & {{ end }}exec backup-nightly /backup"]
          {{- include "fedcat.container" (list . "backup" (merge (dict "BACKUP_TO" $v.backupTo) $trusted)) | nindent 10 }}
            - {name: data, mountPath: /var/lib/fedcat}
            - {name: backup, mountPath: /backup}
            {{- if $mountsKeys }}
            - {name: secrets, mountPath: /run/secrets/fedcat, readOnly: true}
            {{- end }}
        {{- if $v.backupTo }}
        - name: offsite
          command: [backup-offsite, upload, /backup/offsite]
          {{- include "fedcat.container" (list . "offsite" $offsite) | nindent 10 }}
            - {name: backup, mountPath: /backup/offsite, subPath: offsite, readOnly: true}
            - {name: data, mountPath: /var/lib/fedcat/offsite, subPath: offsite}
            - {name: backup-secret, mountPath: /run/secrets/backup, readOnly: true}
        {{- end }}
      volumes:
        {{- with $v.backupSecret }}
        - {name: offsite-tmp, emptyDir: {}}
        - {name: backup-secret, secret: {secretName: {{ quote . }}, defaultMode: 0440}}
        {{- end }}
        {{- range list "node" "editor" "harvester" "scanner" "links" "backup" }}
        - {name: {{ . }}-tmp, emptyDir: {}}
        {{- end }}
        {{- if $mountsKeys }}
        - {name: secrets, secret: {secretName: {{ quote $v.keysSecret }}, {{ if $v.maintenance }}optional: true, {{ end }}defaultMode: 0440}}
        {{- end }}
        {{- with $v.mail.passwordSecret }}
        - {name: mail, secret: {secretName: {{ quote . }}, defaultMode: 0440, items: [{key: password, path: password}]}}
        {{- end }}
        {{- with $embedder.keySecret }}
        - {name: embedder-key, secret: {secretName: {{ quote . }}, defaultMode: 0440, items: [{key: key, path: key}]}}
        {{- end }}
        {{- range $name, $secret := dict "passphrase" (list $v.passphraseSecret "passphrase") "ca" (list $v.caSecret "ca.crt")
          "mail-ca" (list $v.mail.caSecret "ca.crt") "translator" (list ($v.translator).keySecret "key") }}
        {{- with first $secret }}
        - name: fedcat-{{ $name }}
          secret: {secretName: {{ quote . }}, defaultMode: 0440, items: [{key: {{ last $secret }}, path: {{ last $secret }}}]}
        {{- end }}
        {{- end }}
        {{- with $saved }}
        - name: fedcat-saved
          projected:
            defaultMode: 0440
            sources:
              {{- range $file, $secret := . }}
              - secret: {name: {{ first $secret | quote }}, items: [{key: {{ last $secret }}, path: {{ $file }}}]}
              {{- end }}
        {{- end }}
        {{- range $v.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
  volumeClaimTemplates:
    {{- range $name := list "data" "backup" }}
    {{- $claim := get $v.storage $name }}
    - metadata: {name: {{ $name }}}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: {{ $claim.size }}}}
        {{- with $claim.className }}
        storageClassName: {{ quote . }}
        {{- end }}
    {{- end }}

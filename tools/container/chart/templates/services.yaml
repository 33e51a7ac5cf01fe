{{- $name := .Values.name -}}
apiVersion: v1
kind: Service
metadata: {name: {{ quote $name }}}
spec:
  # A single node keeps serving during a rebuild, and shows the progress.  If you add mirrors, send readers to a
  # second service that selects all nodes and lacks this setting.
  publishNotReadyAddresses: true
  selector: {app: {{ quote $name }}}
  ports: [{name: http, port: 7480, appProtocol: kubernetes.io/ws}, {name: editor, port: 7490}, {name: inbox, port: 7491}]
---
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}-peers}
spec:
  type: {{ .Values.peers.serviceType }}
  publishNotReadyAddresses: true # replication needs no search index
  selector: {app: {{ quote $name }}}
  ports: [{name: peers, port: 7420}]
{{- if .Values.networkPolicy }}
---
# Only the gateway's namespace may connect to the unencrypted HTTP ports.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: {{ quote $name }}}
spec:
  podSelector: {matchLabels: {app: {{ quote $name }}}}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 7420}]
    - from: [{namespaceSelector: {matchLabels: {fedcat-gateway: "true"}}}]
      ports: [{port: 7480}, {port: 7490}, {port: 7491}]
{{- end }}

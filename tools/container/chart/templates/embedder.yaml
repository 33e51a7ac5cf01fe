{{- $v := .Values }}
{{- $llama := dig "llama" dict ($v.embedder | default dict) }}
{{- if $llama.modelClaim }}
{{- $name := print $v.name "-embedder" -}}
# llama.cpp has its own pod, so it shares neither volumes nor loopback with the node, and its failure cannot stop it.
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ $name }}}
spec:
  replicas: 1
  strategy: {type: Recreate} # two models must never answer at the same time
  selector: {matchLabels: {app: {{ $name }}}}
  template:
    metadata:
      labels: {app: {{ $name }}, app.kubernetes.io/name: llama.cpp}
    spec:
      {{- include "fedcat.pod" $v | nindent 6 }}
      containers:
        - name: embedder
          image: {{ quote $llama.image }}
          args: [--model, {{ print "/models/" $llama.modelFile | quote }}, --embeddings, --cache-ram, "0", --threads, {{ quote $llama.threads }},
                 --host, 0.0.0.0, --port, "8080", --offline, --no-ui, --no-slots]
          ports: [{name: http, containerPort: 8080}]
          readinessProbe: {httpGet: {path: /health, port: http}, timeoutSeconds: 5}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          terminationMessagePolicy: FallbackToLogsOnError
          resources: {{ $v.resources.embedder | default dict | toJson }}
          volumeMounts: [{name: models, mountPath: /models, readOnly: true}]
      volumes:
        - {name: models, persistentVolumeClaim: {claimName: {{ quote $llama.modelClaim }}, readOnly: true}}
---
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}}
spec:
  selector: {app: {{ $name }}}
  ports: [{name: http, port: 8080}]
{{- if $v.networkPolicy }}
---
# Only the node's pod may connect, and llama.cpp may open no connection.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: {{ $name }}}
spec:
  podSelector: {matchLabels: {app: {{ $name }}}}
  policyTypes: [Ingress, Egress]
  ingress:
    - from: [{podSelector: {matchLabels: {app: {{ quote $v.name }}}}}]
      ports: [{port: 8080}]
{{- end }}
{{- end }}

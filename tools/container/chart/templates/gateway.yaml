{{- if .Values.gateway.enabled }}
{{- $name := quote .Values.name -}}
# The Gateway API has no fields for the following, so check them in your implementation.  It must append the client's
# address to X-Forwarded-For and accept bodies of 64 MB.  It should limit the connections of one client, and must not
# log paths below /requests, because status links are secret.
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: {{ $name }}}
spec:
  gatewayClassName: {{ quote .Values.gateway.className }}
  listeners:
    - name: https
      protocol: HTTPS
      port: 443
      tls: {mode: Terminate, certificateRefs: [{name: {{ quote .Values.gateway.tlsSecret }}}]}
    {{- range .Values.memberSites }}
    {{- if .tlsSecret }}
    - name: {{ quote .host }}
      hostname: {{ quote .host }}
      protocol: HTTPS
      port: 443
      tls: {mode: Terminate, certificateRefs: [{name: {{ quote .tlsSecret }}}]}
    {{- end }}
    {{- end }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: {{ $name }}}
spec:
  parentRefs: [{name: {{ $name }}}]
  hostnames: {{ prepend (.Values.oldHosts | default list) .Values.host | toJson }}
  rules:
    - matches: [{path: {type: Exact, value: /metrics}}] # no backend, so the gateway returns an error
    {{- if .Values.inbox }}
    - matches: [{path: {type: PathPrefix, value: /requests}}]
      backendRefs: [{name: {{ $name }}, port: 7491}]
      timeouts: {request: 0s} # no limit, for slow downloads of attached files
    {{- end }}
    - matches: [{path: {type: PathPrefix, value: /}}]
      backendRefs: [{name: {{ $name }}, port: 7480}]
      timeouts: {request: 0s} # no limit, for exports and the WebSocket at /link
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: {{ .Values.name }}-editor}
spec:
  parentRefs: [{name: {{ $name }}}]
  hostnames: [{{ quote .Values.editorHost }}]
  rules:
    - backendRefs: [{name: {{ $name }}, port: 7490}]
      timeouts: {request: 0s} # no limit, for slow uploads
{{- range .Values.memberSites }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: {{ $.Values.name }}-{{ .host }}}
spec:
  parentRefs: [{name: {{ $name }}}]
  hostnames: [{{ quote .host }}]
  rules:
    - matches: [{path: {type: Exact, value: /metrics}}]
    - backendRefs: [{name: {{ $name }}, port: 7480}]
      timeouts: {request: 0s}
{{- end }}
{{- end }}

---
# Source: fedcat/templates/services.yaml
# Only the gateway's namespace may connect to the unencrypted HTTP ports.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: "fedcat"}
spec:
  podSelector: {matchLabels: {app: "fedcat"}}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 7420}]
    - from: [{namespaceSelector: {matchLabels: {fedcat-gateway: "true"}}}]
      ports: [{port: 7480}, {port: 7490}, {port: 7491}]

---
# Source: fedcat/templates/services.yaml
apiVersion: v1
kind: Service
metadata: {name: "fedcat"}
spec:
  # A single node keeps serving during a rebuild, and shows the progress.  If you add mirrors, send readers to a
  # second service that selects all nodes and lacks this setting.
  publishNotReadyAddresses: true
  selector: {app: "fedcat"}
  ports: [{name: http, port: 7480, appProtocol: kubernetes.io/ws}, {name: editor, port: 7490}, {name: inbox, port: 7491}]
---
# Source: fedcat/templates/services.yaml
apiVersion: v1
kind: Service
metadata: {name: fedcat-peers}
spec:
  type: LoadBalancer
  publishNotReadyAddresses: true # replication needs no search index
  selector: {app: "fedcat"}
  ports: [{name: peers, port: 7420}]
---
# Source: fedcat/templates/statefulset.yaml
# Never run two nodes with the same member key.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: "fedcat"}
spec:
  serviceName: "fedcat"
  replicas: 1
  # Under the default policy, a pod that is not ready is never replaced, so no change could repair it.
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: "fedcat"}}
  template:
    metadata:
      labels: {app: "fedcat", app.kubernetes.io/name: fedcat}
      annotations: {"kubectl.kubernetes.io/default-container":"fedcatd"}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      initContainers:
        # Refuses an empty volume beside a backup, and creates the paths that the other containers mount.  With
        # MAINTENANCE=yes it waits instead, so that you can restore or repair the node in it.
        - name: prepare
          command: [prepare-volume, --watch, scanner=9]
          image: "localhost/fedcat:0.12.0"
          imagePullPolicy: IfNotPresent
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          terminationMessagePolicy: FallbackToLogsOnError
          resources: {"limits":{"memory":"6Gi"},"requests":{"cpu":"10m","memory":"32Mi"}}
          env:
            - {name: FEDCAT_CHARTER_FILE, value: "/run/secrets/fedcat/charter"}
            - {name: FEDCAT_MEMBER_KEY_FILE, value: "/run/secrets/fedcat/member.key"}
            - {name: FEDCAT_NODE_KEY_FILE, value: "/run/secrets/fedcat/node.key"}
            - {name: MAINTENANCE, value: "no"}
            - {name: POD, value: "fedcat-0"}
            - {name: RESTORE_NEXT_STEP, value: "To start the node, end the maintenance."}
          volumeMounts:
            - {name: backup-tmp, mountPath: /tmp}
            - {name: data, mountPath: /var/lib/fedcat}
            - {name: backup, mountPath: /backup}
            - {name: secrets, mountPath: /run/secrets/fedcat, readOnly: true}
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
          image: "localhost/fedcat:0.12.0"
          imagePullPolicy: IfNotPresent
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          terminationMessagePolicy: FallbackToLogsOnError
          resources: {"limits":{"memory":"6Gi"},"requests":{"cpu":"50m","memory":"1Gi"}}
          env:
            - {name: FEDCAT_BEHIND_TLS, value: "yes"}
            - {name: FEDCAT_CHARTER_FILE, value: "/run/secrets/fedcat/charter"}
            - {name: FEDCAT_HTTP, value: "0.0.0.0:7480"}
            - {name: FEDCAT_HTTP_OPEN, value: "yes"}
            - {name: FEDCAT_LOG_FORMAT, value: "json"}
            - {name: FEDCAT_MEMBER_KEY_FILE, value: "/run/secrets/fedcat/member.key"}
            - {name: FEDCAT_NODE_KEY_FILE, value: "/run/secrets/fedcat/node.key"}
            - {name: FEDCAT_PUBLIC_INBOX, value: "https://data.example.org/requests"}
            - {name: FEDCAT_PUBLIC_URL, value: "https://data.example.org"}
            - {name: FEDCAT_SITE_EDITOR, value: "https://edit.example.org"}
            - {name: POD, value: "fedcat-0"}
          volumeMounts:
            - {name: node-tmp, mountPath: /tmp}
            - {name: data, mountPath: /var/lib/fedcat}
            - {name: backup, mountPath: /backup, readOnly: true}
            - {name: secrets, mountPath: /run/secrets/fedcat, readOnly: true}
        # Also serves the inbox and sends mail.  Like the next three containers, it gets no key: it mounts only parts
        # of the node directory, and uses the node's restricted socket.
        - name: editor
          command: [sh, -c, "trap exit TERM; until [ -e charter ]; do sleep 2; done; exec fedcat editor serve"]
          ports:
            - {name: editor, containerPort: 7490}
            - {name: inbox, containerPort: 7491}
          livenessProbe: {httpGet: {path: /healthz, port: editor}, timeoutSeconds: 10}
          startupProbe: {httpGet: {path: /healthz, port: editor}, timeoutSeconds: 10, periodSeconds: 5, failureThreshold: 180}
          image: "localhost/fedcat:0.12.0"
          imagePullPolicy: IfNotPresent
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          terminationMessagePolicy: FallbackToLogsOnError
          resources: {"limits":{"memory":"2Gi"},"requests":{"cpu":"50m","memory":"128Mi"}}
          env:
            - {name: FEDCAT_EDITOR_INBOX_LISTEN, value: "0.0.0.0:7491"}
            - {name: FEDCAT_EDITOR_INBOX_URL, value: "https://data.example.org/requests"}
            - {name: FEDCAT_EDITOR_LISTEN, value: "0.0.0.0:7490"}
            - {name: FEDCAT_EDITOR_URL, value: "https://edit.example.org"}
            - {name: POD, value: "fedcat-0"}
          volumeMounts:
            - {name: editor-tmp, mountPath: /tmp}
            - {name: data, mountPath: /var/lib/fedcat, subPath: editor-view, readOnly: true}
            - {name: data, mountPath: /var/lib/fedcat/editor, subPath: editor}
            - {name: data, mountPath: /var/lib/fedcat/spool, subPath: spool}
            - {name: data, mountPath: /var/lib/fedcat/scan, subPath: scan}
            - {name: data, mountPath: /var/lib/fedcat/publish, subPath: publish, readOnly: true}
            - {name: data, mountPath: /var/lib/fedcat/config, subPath: config, readOnly: true}
            - {name: data, mountPath: /var/lib/fedcat/site, subPath: site, readOnly: true}
        - name: harvester
          command: [harvest-when-ready]
          image: "localhost/fedcat:0.12.0"
          imagePullPolicy: IfNotPresent
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          terminationMessagePolicy: FallbackToLogsOnError
          resources: {"limits":{"memory":"2Gi"},"requests":{"cpu":"50m","memory":"64Mi"}}
          volumeMounts:
            - {name: harvester-tmp, mountPath: /tmp}
            - {name: data, mountPath: /var/lib/fedcat/harvest, subPath: harvest}
            - {name: data, mountPath: /var/lib/fedcat/spool, subPath: spool}
            - {name: data, mountPath: /var/lib/fedcat/columns, subPath: columns}
            - {name: data, mountPath: /var/lib/fedcat/publish, subPath: publish, readOnly: true}
            - {name: data, mountPath: /var/lib/fedcat/config, subPath: config, readOnly: true}
        - name: scanner
          command: [sh, -c, "trap exit TERM; until [ -S publish/sock ]; do sleep 2; done; exec fedcat scan --watch 7"]
          image: "localhost/fedcat:0.12.0"
          imagePullPolicy: IfNotPresent
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          terminationMessagePolicy: FallbackToLogsOnError
          resources: {"limits":{"memory":"2Gi"},"requests":{"cpu":"10m","memory":"32Mi"}}
          volumeMounts:
            - {name: scanner-tmp, mountPath: /tmp}
            - {name: data, mountPath: /var/lib/fedcat/scan, subPath: scan}
            - {name: data, mountPath: /var/lib/fedcat/publish, subPath: publish, readOnly: true}
            - {name: data, mountPath: /var/lib/fedcat/config, subPath: config, readOnly: true}
        - name: links
          command: [links-weekly]
          image: "localhost/fedcat:0.12.0"
          imagePullPolicy: IfNotPresent
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          terminationMessagePolicy: FallbackToLogsOnError
          resources: {"limits":{"memory":"1Gi"},"requests":{"cpu":"10m","memory":"32Mi"}}
          volumeMounts:
            - {name: links-tmp, mountPath: /tmp}
            - {name: data, mountPath: /var/lib/fedcat/link-check, subPath: link-check}
            - {name: data, mountPath: /var/lib/fedcat/publish, subPath: publish, readOnly: true}
            - {name: data, mountPath: /var/lib/fedcat/config, subPath: config, readOnly: true}
        # Seven nightly backups, which contain the keys, and a weekly audit.  Also passes the charter to the editor.
        # A CronJob on another machine could not mount the node's volume.
        - name: backup
          command: [sh, -c, "relay-files & audit-weekly & exec backup-nightly /backup"]
          image: "localhost/fedcat:0.12.0"
          imagePullPolicy: IfNotPresent
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          terminationMessagePolicy: FallbackToLogsOnError
          resources: {"limits":{"memory":"6Gi"},"requests":{"cpu":"10m","memory":"32Mi"}}
          env:
            - {name: FEDCAT_CHARTER_FILE, value: "/run/secrets/fedcat/charter"}
            - {name: FEDCAT_MEMBER_KEY_FILE, value: "/run/secrets/fedcat/member.key"}
            - {name: FEDCAT_NODE_KEY_FILE, value: "/run/secrets/fedcat/node.key"}
            - {name: POD, value: "fedcat-0"}
          volumeMounts:
            - {name: backup-tmp, mountPath: /tmp}
            - {name: data, mountPath: /var/lib/fedcat}
            - {name: backup, mountPath: /backup}
            - {name: secrets, mountPath: /run/secrets/fedcat, readOnly: true}
      volumes:
        - {name: node-tmp, emptyDir: {}}
        - {name: editor-tmp, emptyDir: {}}
        - {name: harvester-tmp, emptyDir: {}}
        - {name: scanner-tmp, emptyDir: {}}
        - {name: links-tmp, emptyDir: {}}
        - {name: backup-tmp, emptyDir: {}}
        - {name: secrets, secret: {secretName: "fedcat", defaultMode: 0440}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 10Gi}}
    - metadata: {name: backup}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 80Gi}}

---
# Source: fedcat/templates/gateway.yaml
# The Gateway API has no fields for the following, so check them in your implementation.  It must append the client's
# address to X-Forwarded-For and accept bodies of 64 MB.  It should limit the connections of one client, and must not
# log paths below /requests, because status links are secret.
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: "fedcat"}
spec:
  gatewayClassName: "example"
  listeners:
    - name: https
      protocol: HTTPS
      port: 443
      tls: {mode: Terminate, certificateRefs: [{name: "data-example-org-tls"}]}
---
# Source: fedcat/templates/gateway.yaml
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: "fedcat"}
spec:
  parentRefs: [{name: "fedcat"}]
  hostnames: ["data.example.org"]
  rules:
    - matches: [{path: {type: Exact, value: /metrics}}] # no backend, so the gateway returns an error
    - matches: [{path: {type: PathPrefix, value: /requests}}]
      backendRefs: [{name: "fedcat", port: 7491}]
      timeouts: {request: 0s} # no limit, for slow downloads of attached files
    - matches: [{path: {type: PathPrefix, value: /}}]
      backendRefs: [{name: "fedcat", port: 7480}]
      timeouts: {request: 0s} # no limit, for exports and the WebSocket at /link
---
# Source: fedcat/templates/gateway.yaml
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: fedcat-editor}
spec:
  parentRefs: [{name: "fedcat"}]
  hostnames: ["edit.example.org"]
  rules:
    - backendRefs: [{name: "fedcat", port: 7490}]
      timeouts: {request: 0s} # no limit, for slow uploads

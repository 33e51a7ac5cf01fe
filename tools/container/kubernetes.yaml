# A member's node in Kubernetes, behind any implementation of the Gateway API 1.2 or later.  Set gatewayClassName and
# the host names below, and label the namespace in which the gateway's proxy runs:
#
#   kubectl label namespace NAMESPACE fedcat-gateway=true
#
# Store the charter and the keys in a secret:
#
#   kubectl create secret generic fedcat --from-file=charter --from-file=member.key --from-file=node.key
#
# To join a federation instead, store only its charter, for the editor.  Then remove the variables FEDCAT_*_KEY_FILE
# from the containers fedcatd and backup, and set FEDCAT_JOIN and FEDCAT_JOIN_AS.  To get the request for the council:
#
#   kubectl logs fedcat-0 -c fedcatd | jq -j '.request // empty'
#
# To invite the first user of the web editor, create a token, and add [harvest NAME] sections (man fedcat-harvest):
#
#   kubectl exec fedcat-0 -c editor -- fedcat editor invite NAME --role admin
#   kubectl exec fedcat-0 -c fedcatd -- fedcat token make NAME
#   kubectl exec -i fedcat-0 -c fedcatd -- tee -a config <harvest.conf
#
# Other nodes connect to port 7420 of the service fedcat-peers, or to /link through the gateway.
# Never run two nodes with the same member key.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: fedcat}
spec:
  serviceName: fedcat
  replicas: 1
  selector: {matchLabels: {app: fedcat}}
  template:
    metadata: {labels: {app: fedcat}}
    spec:
      securityContext:
        {runAsUser: 10001, runAsGroup: 10001, runAsNonRoot: true, fsGroup: 10001, fsGroupChangePolicy: OnRootMismatch}
      initContainers:
        # Creates the paths that other containers mount; Kubernetes would create them as directories of root.
        - name: prepare
          image: fedcat
          command: [sh, -c, "mkdir -p -m 700 editor harvest publish scan site spool && touch -a config columns"]
          volumeMounts: [{name: data, mountPath: /var/lib/fedcat}]
      containers:
        - name: fedcatd
          image: fedcat
          env:
            - {name: FEDCAT_CHARTER_FILE, value: /run/secrets/fedcat/charter}
            - {name: FEDCAT_MEMBER_KEY_FILE, value: /run/secrets/fedcat/member.key}
            - {name: FEDCAT_NODE_KEY_FILE, value: /run/secrets/fedcat/node.key}
            - {name: FEDCAT_ADDRESS, value: "node.example.org:7420"}
            - {name: FEDCAT_PUBLIC_URL, value: "https://data.example.org"}
            - {name: FEDCAT_SITE_EDITOR, value: "https://edit.example.org"}
            - {name: FEDCAT_HTTP, value: "0.0.0.0:7480"}
            - {name: FEDCAT_HTTP_OPEN, value: "yes"}
            - {name: FEDCAT_BEHIND_TLS, value: "yes"} # accept tokens; see the NetworkPolicy
            - {name: FEDCAT_LOG_FORMAT, value: json}
            # - {name: FEDCAT_JOIN, value: "https://hub.example.org"}
            # - {name: FEDCAT_JOIN_AS, value: "moh=Ministry of Health,country=UG"}
          ports:
            - {name: peers, containerPort: 7420}
            - {name: http, containerPort: 7480}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          # No probe uses /healthz, which is meant for monitoring: it fails on a full disk, but a restart does not
          # fix that and the node can still serve requests.  /metrics responds under any load.
          livenessProbe:
            httpGet: {path: /metrics, port: http}
            timeoutSeconds: 10
          # The port is closed while the node downloads the charter.  It is open while the node waits for admission.
          startupProbe:
            httpGet: {path: /metrics, port: http}
            timeoutSeconds: 10
            periodSeconds: 5
            failureThreshold: 180
          # Fails while the search index is rebuilt after an upgrade.
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            timeoutSeconds: 5
          resources:
            requests: {cpu: 50m, memory: 128Mi}
            limits: {memory: 1Gi}
          volumeMounts:
            - {name: data, mountPath: /var/lib/fedcat}
            - {name: secrets, mountPath: /run/secrets/fedcat, readOnly: true}
            - {name: tmp, mountPath: /tmp}
        # The editor mounts only its own directory, the node's restricted socket and settings, and the charter.
        - name: editor
          image: fedcat
          command: [fedcat, editor, serve]
          env:
            - {name: FEDCAT_EDITOR_LISTEN, value: "0.0.0.0:7490"}
            - {name: FEDCAT_EDITOR_URL, value: "https://edit.example.org"}
            # The public forms for access requests.  Announce the URL under "Member details", or remove both lines.
            - {name: FEDCAT_EDITOR_INBOX_LISTEN, value: "0.0.0.0:7491"}
            - {name: FEDCAT_EDITOR_INBOX_URL, value: "https://data.example.org/requests"}
          ports:
            - {name: editor, containerPort: 7490}
            - {name: inbox, containerPort: 7491}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          livenessProbe:
            httpGet: {path: /healthz, port: editor}
            timeoutSeconds: 10
          resources:
            requests: {cpu: 50m, memory: 128Mi}
            limits: {memory: 2Gi}
          volumeMounts:
            - {name: data, mountPath: /var/lib/fedcat/editor, subPath: editor}
            - {name: data, mountPath: /var/lib/fedcat/spool, subPath: spool}
            - {name: data, mountPath: /var/lib/fedcat/scan, subPath: scan}
            - {name: data, mountPath: /var/lib/fedcat/publish, subPath: publish, readOnly: true}
            - {name: data, mountPath: /var/lib/fedcat/config, subPath: config, readOnly: true}
            - {name: data, mountPath: /var/lib/fedcat/columns, subPath: columns, readOnly: true}
            - {name: data, mountPath: /var/lib/fedcat/site, subPath: site, readOnly: true}
            - {name: secrets, mountPath: /var/lib/fedcat/charter, subPath: charter, readOnly: true}
            - {name: editor-tmp, mountPath: /tmp}
        # Like the editor, the harvester gets no key.  Behind a web proxy, give it the same https_proxy as fedcatd,
        # and mount the files that ca-file and proxy-credentials-file name.
        - name: harvester
          image: fedcat
          command: [harvest-when-ready]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          resources:
            requests: {cpu: 50m, memory: 64Mi}
            limits: {memory: 2Gi}
          volumeMounts:
            - {name: data, mountPath: /var/lib/fedcat/harvest, subPath: harvest}
            - {name: data, mountPath: /var/lib/fedcat/spool, subPath: spool}
            - {name: data, mountPath: /var/lib/fedcat/columns, subPath: columns}
            - {name: data, mountPath: /var/lib/fedcat/publish, subPath: publish, readOnly: true}
            - {name: data, mountPath: /var/lib/fedcat/config, subPath: config, readOnly: true}
            - {name: harvester-tmp, mountPath: /tmp}
        # Scans the member's files when the editor asks; with 7 instead of 0, also weekly.  Otherwise like the harvester.
        - name: scanner
          image: fedcat
          command: [fedcat, scan, --watch, "0"]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          resources:
            requests: {cpu: 10m, memory: 32Mi}
            limits: {memory: 2Gi}
          volumeMounts:
            - {name: data, mountPath: /var/lib/fedcat/scan, subPath: scan}
            - {name: data, mountPath: /var/lib/fedcat/publish, subPath: publish, readOnly: true}
            - {name: data, mountPath: /var/lib/fedcat/config, subPath: config, readOnly: true}
            - {name: scanner-tmp, mountPath: /tmp}
        # Seven nightly backups, which contain the keys.  A CronJob on another machine could not mount the node's volume.
        - name: backup
          image: fedcat
          command: [backup-nightly, /backup]
          env:
            - {name: FEDCAT_MEMBER_KEY_FILE, value: /run/secrets/fedcat/member.key}
            - {name: FEDCAT_NODE_KEY_FILE, value: /run/secrets/fedcat/node.key}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          resources:
            requests: {cpu: 10m, memory: 32Mi}
            limits: {memory: 1Gi}
          volumeMounts:
            - {name: data, mountPath: /var/lib/fedcat}
            - {name: backup, mountPath: /backup}
            - {name: secrets, mountPath: /run/secrets/fedcat, readOnly: true}
      volumes:
        - {name: harvester-tmp, emptyDir: {}}
        - {name: scanner-tmp, emptyDir: {}}
        - {name: editor-tmp, emptyDir: {}}
        - {name: secrets, secret: {secretName: fedcat, defaultMode: 0440}}
        - {name: tmp, emptyDir: {}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
    - metadata: {name: backup}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 80Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: fedcat}
spec:
  # A single node keeps serving during a rebuild, and shows the progress.  If you add mirrors, send readers to a
  # second service that selects all nodes and lacks this setting.
  publishNotReadyAddresses: true
  selector: {app: fedcat}
  ports: [{name: http, port: 7480, appProtocol: kubernetes.io/ws}, {name: editor, port: 7490}, {name: inbox, port: 7491}]
---
apiVersion: v1
kind: Service
metadata: {name: fedcat-peers}
spec:
  type: LoadBalancer
  publishNotReadyAddresses: true  # replication needs no search index
  selector: {app: fedcat}
  ports: [{name: peers, port: 7420}]
---
# Only the gateway's namespace may connect to the unencrypted HTTP ports.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: fedcat}
spec:
  podSelector: {matchLabels: {app: fedcat}}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 7420}]
    - from: [{namespaceSelector: {matchLabels: {fedcat-gateway: "true"}}}]
      ports: [{port: 7480}, {port: 7490}, {port: 7491}]
---
# The Gateway API has no fields for the following, so check them in your implementation.  It must append the client's
# address to X-Forwarded-For and accept bodies of 64 MB.  It should limit the connections of one client, and must not
# log paths below /requests, because status links are secret.
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: fedcat}
spec:
  gatewayClassName: example # see: kubectl get gatewayclass
  listeners:
    - {name: https, protocol: HTTPS, port: 443, tls: {mode: Terminate, certificateRefs: [{name: data-example-org-tls}]}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: fedcat}
spec:
  parentRefs: [{name: fedcat}]
  hostnames: [data.example.org]
  rules:
    - matches: [{path: {type: Exact, value: /metrics}}] # no backend, so the gateway returns an error
    - matches: [{path: {type: PathPrefix, value: /requests}}]
      backendRefs: [{name: fedcat, port: 7491}]
    - matches: [{path: {type: PathPrefix, value: /}}]
      backendRefs: [{name: fedcat, port: 7480}]
      timeouts: {request: 0s} # no limit, for exports and the WebSocket at /link
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: fedcat-editor}
spec:
  parentRefs: [{name: fedcat}]
  hostnames: [edit.example.org]
  rules:
    - backendRefs: [{name: fedcat, port: 7490}]
      timeouts: {request: 0s} # no limit, for slow uploads

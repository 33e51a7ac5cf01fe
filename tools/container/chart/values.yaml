# See docs/reference/containers.md.

# The name of the objects, whatever the release is called.  Another name gets new, empty volumes.
name: fedcat

image:
  repository: localhost/fedcat # the name in the image archive
  tag: "" # by default, the chart's appVersion
  pullPolicy: IfNotPresent
  pullSecrets: []

host: data.example.org
# Earlier values of host.  List each one, because members have signed inbox addresses under it.  Their pages are
# redirected, and their API and inbox keep working.
oldHosts: []
# Passkeys stop working if this name changes, and hosted members must first send their stored batches.
editorHost: edit.example.org
# Members' own domains, such as [{member: ferries, host: data.ferries.example, tlsSecret: ferries-tls}].  Without
# tlsSecret, the gateway's certificate must include the host.
memberSites: []
# The public address for questions and complaints.
contact: ""

# A secret with the files charter, member.key and node.key.  It is not used if join or create is set.
keysSecret: fedcat
# Join a federation with new keys, which stay in the volume.  Keep these values after the admission.
join:
  url: "" # any node of the federation
  as: "" # such as "moh=Ministry of Health,country=UG"
  federation: "" # optional: the id that you expect
# Or found a federation, likewise.
create:
  name: "" # such as "Health Data Network"
  as: ""
# A secret with the key "passphrase", which encrypts the keys in the volume, or opens those in keysSecret.  No backup
# has it, so keep a copy with the recovery sheet.
passphraseSecret: ""
# "on" offers to keep the keys of hosted members.
custody: ""
# A secret with the key "ca.crt": a private certificate authority that the node, its jobs and the off-site backups trust.
caSecret: ""

mail:
  server: "" # such as smtps://mail.example.org
  from: ""
  user: ""
  passwordSecret: "" # a secret with the key "password"
  caSecret: "" # a secret with the key "ca.crt"
  operator: "" # this address is told when something breaks and when it recovers

# A service that translates published titles and descriptions, also those of hosted members.
translator:
  url: ""
  to: en,zh
  model: "" # selects the OpenAI API instead of LibreTranslate's
  keySecret: "" # a secret with the key "key"

# The node searches by meaning with the image's model; `settings: {embedder: "off"}` turns that off.  For another model,
# set either url or llama.modelClaim.  See docs/reference/semantic-search.md.
embedder:
  url: "" # an existing service, such as https://embed.example.org/v1
  model: "" # the model's name at that service
  keySecret: "" # a secret with the key "key"
  # Copy the model to a new persistent volume claim, and name the claim here.  The pod is isolated, and limited to 1 GB.
  llama:
    modelClaim: "" # starts llama.cpp in its own pod, with this persistent volume claim mounted read-only
    modelFile: model.gguf # it must be readable by all users
    image: ghcr.io/ggml-org/llama.cpp:server-b9282
    threads: 1

# Serve and announce the public forms for access requests.
inbox: true
# Space for public data files that your staff attach to datasets, such as 2G.  The inbox serves them.  Add this much
# to storage.data, and eight times as much to storage.backup.
filesQuota: ""
# The same for each hosted member.  A new volume starts with 200M.
hostedFilesQuota: ""
# Advised if you host members: a restic repository for an off-site backup every 15 minutes.  The key "settings" of the
# secret has the line RESTIC_PASSWORD=TEXT and any credentials of the storage.  Backups then include these values, and
# their secrets except for passphraseSecret, backupSecret, certificates and pullSecrets.
backupTo: ""
backupSecret: ""
# Scan the member's files weekly, and publish the results.  Otherwise they are scanned only on request.
weeklyScan: true

# Stop all services, and keep the container "prepare" running, for a restore or a repair.
maintenance: false

# Other settings of fedcatd and of the editor, such as {contact: data@example.org} and {two-people: yes}.
settings: {}
editorSettings: {}
# Added to every container of the node's pod, for example HTTPS_PROXY for a web proxy, or TZ for the nightly backup.
extraEnv: []
extraVolumes: []
extraVolumeMounts: []

gateway:
  enabled: true # otherwise, route to the service yourself
  className: example # see: kubectl get gatewayclass
  tlsSecret: data-example-org-tls # a certificate for all host names
# The addresses of any proxies in front of the gateway, such as [10.0.0.0/8].
trustedProxies: []
# Only namespaces with the label fedcat-gateway=true may connect to the unencrypted HTTP ports.
networkPolicy: true

# Other nodes connect to this service, or to /link through the gateway.
peers:
  serviceType: LoadBalancer
  address: "" # its public address, such as node.example.org:7420

# Kubernetes does not allow changes to these values after the installation.  An empty class is the cluster's default.
storage:
  data: {size: 10Gi, className: ""} # block storage: the store is not safe on NFS or SMB
  backup: {size: 80Gi, className: ""}

# Any ids work, but change runAsUser only together with fsGroup.  On OpenShift, which assigns them, set this to null.
podSecurityContext: {runAsUser: 10001, runAsGroup: 10001, fsGroup: 10001}

# A memory limit includes the page cache, which holds the database.  6Gi is enough for two million listings.  Request
# 1Gi for 30,000 listings, 2Gi for 300,000 and 6Gi for two million.  A restore uses the values of backup.
resources:
  node: {requests: {cpu: 50m, memory: 1Gi}, limits: {memory: 6Gi}}
  backup: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 6Gi}}
  editor: {requests: {cpu: 50m, memory: 128Mi}, limits: {memory: 2Gi}}
  harvester: {requests: {cpu: 50m, memory: 64Mi}, limits: {memory: 2Gi}}
  scanner: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 2Gi}}
  links: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 1Gi}}
  offsite: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 1Gi}}
  embedder: {requests: {cpu: 500m, memory: 768Mi}, limits: {memory: 1Gi}} # for the tested model

podAnnotations: {}
nodeSelector: {}
tolerations: []

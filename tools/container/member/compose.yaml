# One member's node and services behind Caddy.  Needs Docker 26 and Compose 2.26.  See docs/reference/containers.md.
#
# WARNING: the project's name is fixed, so a copy of this file in another directory controls the SAME host.  There,
# `up -d` replaces the running services.  Use another machine for tests and drills.
#
#   cp env.example .env               then edit it
#   docker volume create fedcat-member_node
#   docker volume create fedcat-member_backup
#   docker compose up -d
#   docker compose logs setup         the first sign-in link, and the request to join
#
# The first start compiles the image "fedcat", unless an image has that name.  To install or upgrade to the image of a
# release instead, run these commands before `docker compose up -d`:
#
#   docker load -i fedcat-VERSION-image-amd64.tar
#   docker tag localhost/fedcat:VERSION fedcat
#
# Only setup, node, backup and offsite can read the keys.  The other services mount parts of the node directory, and use
# the node's restricted socket.
name: fedcat-member

x-confined: &confined
  read_only: true
  tmpfs: [/tmp]
  mem_limit: 1g # includes /tmp
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  stop_grace_period: 15s
  restart: unless-stopped
  logging: {driver: local} # rotates the logs
  env_file: [proxy.env]

x-image: &image
  image: fedcat
  pull_policy: never

x-platform: &platform
  TZ:
  OFFSITE_PLATFORM: compose # for the commands in advice and on the recovery sheet

x-service: &service
  <<: [*confined, *image]
  depends_on: [node]
  environment: *platform
  healthcheck: {test: [CMD, fedcat-container, health, client]} # the image's check is for fedcatd

x-hosts: &hosts
  PORTAL_HOST: ${PORTAL_HOST:?set it in .env}
  EDITOR_HOST: ${EDITOR_HOST:?set it in .env}

x-restore: &restore
  RESTORE_NEXT_STEP: "Start the node with: docker compose up -d"

x-keys: &keys
  FEDCAT_PASSPHRASE_FILE: ${PASSPHRASE_FILE:+/run/secrets/passphrase}

x-offsite: &offsite
  <<: *platform
  BACKUP_TO: ${BACKUP_TO:-}
  RESTIC_REPOSITORY: ${BACKUP_TO:-}
  RESTIC_CACHE_DIR: /tmp/restic
  OFFSITE_SETTINGS: /run/secrets/backup

services:
  # Runs at every `docker compose up`, and exits.
  setup:
    <<: [*confined, *image]
    build: {context: ../../.., dockerfile: tools/container/Containerfile, args: [HF_ENDPOINT]}
    entrypoint: [setup-member]
    mem_limit: ${NODE_MEMORY:-6g} # it also restores
    restart: "no"
    healthcheck: {disable: true}
    env_file: [{path: .env, required: false}, proxy.env] # for the settings FEDCAT_...
    environment:
      <<: [*hosts, *restore, *offsite, *keys]
      FEDCAT_DIR: /var/lib/fedcat
      ENCRYPT_KEYS: ${PASSPHRASE_FILE:+PASSPHRASE_FILE}
      MEMBER: ${MEMBER:-}
      ADMIN: ${ADMIN:-}
      CONTACT: ${CONTACT:-}
      JOIN: ${JOIN:-}
      APPLY: ${APPLY:-}
      FEDERATION: ${FEDERATION:-}
      CREATE: ${CREATE:-}
      MAIL_SERVER: ${MAIL_SERVER:-}
      MAIL_FROM: ${MAIL_FROM:-}
      MAIL_USER: ${MAIL_USER:-}
      MAIL_PASSWORD_FILE: ${MAIL_PASSWORD_FILE:-}
      MAIL_PASSWORD: ${MAIL_PASSWORD:-} # instead of the file; `docker inspect` shows it
      OPERATOR_EMAIL: ${OPERATOR_EMAIL:-}
      TRUSTED_PROXIES: ${TRUSTED_PROXIES:-}
      FILES_QUOTA: ${FILES_QUOTA:-}
      HOSTED_FILES_QUOTA: ${HOSTED_FILES_QUOTA:-}
      # These are passed on only if they are set.
      CA_FILE:
      OLD_PORTAL_HOSTS:
      MEMBER_SITES:
      OFFICERS:
      CUSTODY:
      TRANSLATOR:
      TRANSLATE_TO:
      TRANSLATOR_MODEL:
      TRANSLATOR_KEY_FILE:
      MAIL_CA_FILE:
      HTTP_PORT:
      TLS:
      CERTIFICATE_FILE:
      CERTIFICATE_KEY_FILE:
      PASSPHRASE_FILE:
      BACKUP_SECRET_FILE:
      HTTP_ADDRESS:
      IPV6:
      NODE_MEMORY:
      COMPOSE_FILE:
      MODEL_DIR:
      LLAMA_IMAGE:
      EMBEDDER_THREADS:
      EMBEDDER_MEMORY:
    secrets: [mail-password, mail-ca, ca, translator-key, backup, passphrase]
    volumes: ["node:/var/lib/fedcat", "backup:/backup"]

  # Other nodes connect to port 7420, or to /link through Caddy.
  node:
    <<: [*confined, *image]
    entrypoint: [check-volume, fedcatd] # Docker restarts this service without setup
    depends_on: {setup: {condition: service_completed_successfully}}
    mem_limit: ${NODE_MEMORY:-6g} # includes the page cache, which holds the database
    environment:
      <<: [*platform, *keys]
      FEDCAT_HTTP: 0.0.0.0:7480
      FEDCAT_HTTP_OPEN: "yes"
      FEDCAT_BEHIND_TLS: "yes"
    networks: [web]
    secrets: [passphrase]
    ports: ["7420:7420"]
    volumes: ["node:/var/lib/fedcat", "backup:/backup:ro"]

  # Also serves the inbox and sends mail.
  editor:
    <<: *service
    entrypoint: [fedcat, editor, serve]
    mem_limit: 2g
    healthcheck: {test: [CMD, fedcat-container, health, editor]}
    environment:
      <<: *platform
      FEDCAT_EDITOR_LISTEN: 0.0.0.0:7490
      FEDCAT_EDITOR_INBOX_LISTEN: 0.0.0.0:7491
    networks: [web]
    volumes:
      - {type: volume, source: node, target: /var/lib/fedcat/editor, volume: {subpath: editor}}
      - {type: volume, source: node, target: /var/lib/fedcat, read_only: true, volume: {subpath: editor-view, nocopy: true}}
      - {type: volume, source: node, target: /var/lib/fedcat/site, read_only: true, volume: {subpath: site}}
      - &spool {type: volume, source: node, target: /var/lib/fedcat/spool, volume: {subpath: spool}}
      - &scan {type: volume, source: node, target: /var/lib/fedcat/scan, volume: {subpath: scan}}
      - &socket {type: volume, source: node, target: /var/lib/fedcat/publish, read_only: true, volume: {subpath: publish}}
      - &config {type: volume, source: node, target: /var/lib/fedcat/config, read_only: true, volume: {subpath: config}}

  harvester:
    <<: *service
    entrypoint: [env, TMPDIR=/var/lib/fedcat/harvest, harvest-when-ready] # unpacks on the volume
    mem_limit: 2g
    volumes:
      - &empty {type: tmpfs, target: /var/lib/fedcat} # instead of an unnamed volume
      - {type: volume, source: node, target: /var/lib/fedcat/harvest, volume: {subpath: harvest}}
      - {type: volume, source: node, target: /var/lib/fedcat/columns, volume: {subpath: columns}}
      - {type: volume, source: node, target: /var/lib/fedcat/translator-key, read_only: true, volume: {subpath: translator-key}}
      - *spool
      - *socket
      - *config

  scanner:
    <<: *service
    entrypoint: [sh, -c, "trap exit TERM; until [ -S publish/sock ]; do sleep 2; done; TMPDIR=/var/lib/fedcat/scan exec fedcat scan --watch 7"]
    mem_limit: 2g
    volumes: [*empty, *scan, *socket, *config]

  links:
    <<: *service
    entrypoint: [links-weekly]
    volumes:
      - *empty
      - {type: volume, source: node, target: /var/lib/fedcat/link-check, volume: {subpath: link-check}}
      - *socket
      - *config

  # Seven nightly backups, which contain the keys, and a weekly audit.  Also passes the charter to the editor.
  backup:
    <<: *service
    entrypoint: [sh, -c, "relay-files & audit-weekly & backup-offsite copy /backup/offsite & exec backup-nightly /backup"]
    healthcheck: {test: [CMD, fedcat-container, health, backup]}
    mem_limit: ${NODE_MEMORY:-6g}
    environment:
      <<: [*restore, *platform, *keys]
      BACKUP_TO: ${BACKUP_TO:-}
    network_mode: none
    secrets: [passphrase]
    volumes: ["node:/var/lib/fedcat", "backup:/backup"]

  # With BACKUP_TO, uploads a backup every 15 minutes.
  offsite:
    <<: *service
    entrypoint: [backup-offsite, upload, /backup/offsite]
    healthcheck: {test: [CMD, fedcat-container, health, offsite]}
    environment: *offsite
    secrets: [backup, ca]
    volumes:
      - *empty
      - {type: volume, source: backup, target: /backup/offsite, read_only: true, volume: {subpath: offsite}}
      - {type: volume, source: node, target: /var/lib/fedcat/offsite, volume: {subpath: offsite}}

  caddy:
    <<: *confined
    image: caddy:2
    depends_on: {setup: {condition: service_completed_successfully}}
    cap_add: [NET_BIND_SERVICE]
    environment:
      <<: *hosts
      HTTP_PROXY: "" # it reaches the other services directly
      http_proxy: ""
      OLD_PORTAL_HOSTS: ${OLD_PORTAL_HOSTS:-}
      PROXIES_DIRECTIVE: ${TRUSTED_PROXIES:+trusted_proxies} ${TRUSTED_PROXIES:-}
      TLS: ${TLS:-}
      TLS_DIRECTIVE: ${TLS:+tls} ${TLS:-}
      CERTIFICATE_DIRECTIVE: ${CERTIFICATE_FILE:+tls /run/secrets/certificate /run/secrets/certificate-key}
      HTTP_PORT: ${HTTP_PORT:-}
      SITES: sites${HTTP_PORT:+-behind-proxy}
    networks: [public, web]
    secrets: [certificate, certificate-key]
    # Ports 80 and 443, or only HTTP_ADDRESS:HTTP_PORT.  Compose drops the repeated entries.
    ports:
      - ${HTTP_PORT:+${HTTP_ADDRESS:-127.0.0.1}:${HTTP_PORT:-}:}${HTTP_PORT:-80:80}
      - ${HTTP_PORT:+${HTTP_ADDRESS:-127.0.0.1}:${HTTP_PORT:-}:}${HTTP_PORT:-443:443}
      - ${HTTP_PORT:+${HTTP_ADDRESS:-127.0.0.1}:${HTTP_PORT:-}:}${HTTP_PORT:-443:443/udp}
    tmpfs: [/tmp, /config]
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro,z
      - caddy:/data
      - {type: volume, source: node, target: /etc/caddy/sites, read_only: true, volume: {subpath: proxy-sites, nocopy: true}}

networks:
  # Unencrypted HTTP.  The services that download files from other servers are not on this network.
  web:
  # Without IPv6 here, Docker gives all IPv6 visitors the address of its gateway.
  public:
    enable_ipv6: ${IPV6:-false}
    ipam: {config: [{subnet: "fd7a:fedc:a742::/64"}]}

# The keys and their backups are in external volumes, which `docker compose down -v` does not delete.
volumes:
  node: {external: true, name: "${COMPOSE_PROJECT_NAME:-fedcat-member}_node"}
  backup: {external: true, name: "${COMPOSE_PROJECT_NAME:-fedcat-member}_backup"}
  caddy:

secrets:
  backup:
    file: ${BACKUP_SECRET_FILE:-/dev/null}
  mail-password:
    file: ${MAIL_PASSWORD_FILE:-/dev/null}
  mail-ca:
    file: ${MAIL_CA_FILE:-/dev/null}
  ca:
    file: ${CA_FILE:-/dev/null}
  translator-key:
    file: ${TRANSLATOR_KEY_FILE:-/dev/null}
  passphrase:
    file: ${PASSPHRASE_FILE:-/dev/null}
  certificate:
    file: ${CERTIFICATE_FILE:-/dev/null}
  certificate-key:
    file: ${CERTIFICATE_KEY_FILE:-/dev/null}

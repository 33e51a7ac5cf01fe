# An example federation of three members on one machine.  For one member in production, use member/compose.yaml.
# The charter gives each service's name as the member's address.
#
#   docker compose build found
#   mkdir federation && sudo chown 10001:10001 federation
#   docker compose run --rm found                     once: creates the charter and keys in ./federation/made
#   docker compose up -d
#   docker compose exec bureau fedcat status
#   docker compose exec editor fedcat editor invite NAME --role admin
#   docker compose exec bureau fedcat token make NAME
#   docker compose exec -T bureau tee -a config <harvest.conf      [harvest NAME] sections; see man fedcat-harvest
#
# This file needs Docker 26 and Compose 2.26.  For Debian 12's docker-compose 1.29, remove the next line and the
# services editor, harvester and scanner.
name: fedcat

x-node: &node
  image: fedcat
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  stop_grace_period: 15s
  restart: unless-stopped
  environment: &environment
    FEDCAT_CHARTER_FILE: /run/secrets/charter
    FEDCAT_MEMBER_KEY_FILE: /run/secrets/member.key
    FEDCAT_NODE_KEY_FILE: /run/secrets/node.key

services:
  found:
    image: fedcat
    build:
      context: ../..
      dockerfile: tools/container/Containerfile
      args: [HF_ENDPOINT]
    profiles: [found]
    read_only: true
    network_mode: none
    volumes: ["./federation:/federation"]
    entrypoint:
      - /usr/bin/fedcat
      - federation
      - create
      - Three in Containers
      - --out=/federation/made
      - --member=bureau=Bureau of Statistics,country=KE,sector=statistics,address=bureau:7420
      - --member=lakes=University of the Lakes,country=TZ,sector=research,address=lakes:7420
      - --member=clinic=Health Agency,country=UG,sector=health,address=clinic:7420

  bureau:
    <<: *node
    entrypoint: [check-volume, fedcatd] # refuses an empty volume beside a backup
    environment:
      <<: *environment
      FEDCAT_HTTP: 0.0.0.0:7480
      FEDCAT_HTTP_OPEN: "yes"
      FEDCAT_BEHIND_TLS: "yes" # accept tokens; publish this port only through the proxy
      FEDCAT_SITE_EDITOR: http://localhost:7490
      # FEDCAT_PUBLIC_URL: https://data.example.org
      # FEDCAT_EMBEDDER: http://embedder:8080/v1
    networks: [default, embedder]
    volumes: ["bureau:/var/lib/fedcat", "backup:/backup:ro"]
    secrets:
      - {source: charter, target: charter}
      - {source: bureau_member, target: member.key}
      - {source: bureau_node, target: node.key}

  # The bureau's web editor, at http://localhost:7490.  It mounts only its own directory, the node's restricted
  # socket and its settings, and gets no key.  For other machines, put it behind the proxy and change FEDCAT_EDITOR_URL
  # and the node's FEDCAT_SITE_EDITOR.
  # The same applies to its inbox for access requests, at port 7491.  Announce that under "Member details".
  editor:
    <<: *node
    entrypoint: [/usr/bin/fedcat, editor, serve]
    environment:
      FEDCAT_EDITOR_LISTEN: 0.0.0.0:7490
      FEDCAT_EDITOR_URL: http://localhost:7490
      FEDCAT_EDITOR_INBOX_LISTEN: 0.0.0.0:7491
      FEDCAT_EDITOR_INBOX_URL: http://localhost:7491
      # FEDCAT_EDITOR_FILES_QUOTA: 2G # for attached data files, which the inbox serves
    ports: ["127.0.0.1:7490:7490", "127.0.0.1:7491:7491"]
    depends_on: &after-bureau {bureau: {condition: service_started}, prepare: {condition: service_completed_successfully}}
    healthcheck: {test: [CMD, fedcat-container, health, editor]} # the image's check is for fedcatd
    volumes:
      - {type: volume, source: bureau, target: /var/lib/fedcat/editor, volume: {subpath: editor}}
      - {type: volume, source: bureau, target: /var/lib/fedcat/spool, volume: {subpath: spool}}
      - {type: volume, source: bureau, target: /var/lib/fedcat/scan, volume: {subpath: scan}}
      - {type: volume, source: bureau, target: /var/lib/fedcat/publish, read_only: true, volume: {subpath: publish}}
      - {type: volume, source: bureau, target: /var/lib/fedcat/config, read_only: true, volume: {subpath: config}}
      - {type: volume, source: bureau, target: /var/lib/fedcat/columns, read_only: true, volume: {subpath: columns}}
      - {type: volume, source: bureau, target: /var/lib/fedcat/site, read_only: true, volume: {subpath: site}}
    secrets:
      - {source: charter, target: /var/lib/fedcat/charter}

  # The bureau's scheduled harvests.  Like the editor, this service gets no key.  Behind a web proxy, give it the
  # same https_proxy as the node, and mount the files that ca-file and proxy-credentials-file name.
  harvester:
    <<: *node
    entrypoint: [harvest-when-ready]
    environment: {}
    depends_on: *after-bureau
    healthcheck: {test: [CMD, fedcat-container, health, client]}
    volumes:
      - {type: volume, source: bureau, target: /var/lib/fedcat/harvest, volume: {subpath: harvest}}
      - {type: volume, source: bureau, target: /var/lib/fedcat/spool, volume: {subpath: spool}}
      - {type: volume, source: bureau, target: /var/lib/fedcat/columns, volume: {subpath: columns}}
      - {type: volume, source: bureau, target: /var/lib/fedcat/publish, read_only: true, volume: {subpath: publish}}
      - {type: volume, source: bureau, target: /var/lib/fedcat/config, read_only: true, volume: {subpath: config}}

  # Scans the bureau's files when the editor asks; with 7 instead of 0, also weekly.  Otherwise like the harvester.
  scanner:
    <<: *node
    entrypoint: [/usr/bin/fedcat, scan, --watch, "0"]
    environment: {}
    depends_on: *after-bureau
    healthcheck: {test: [CMD, fedcat-container, health, client]}
    volumes:
      - {type: volume, source: bureau, target: /var/lib/fedcat/scan, volume: {subpath: scan}}
      - {type: volume, source: bureau, target: /var/lib/fedcat/publish, read_only: true, volume: {subpath: publish}}
      - {type: volume, source: bureau, target: /var/lib/fedcat/config, read_only: true, volume: {subpath: config}}

  # Seven nightly backups of the bureau's node.  They contain the keys.  Copy them to another machine.
  backup:
    <<: *node
    entrypoint: [backup-nightly, /backup]
    environment:
      <<: *environment
      RESTORE_NEXT_STEP: "Start the node with: docker compose up -d"
    network_mode: none
    depends_on: *after-bureau
    healthcheck: {test: [CMD, fedcat-container, health, backup]}
    volumes: ["bureau:/var/lib/fedcat", "backup:/backup"]
    secrets:
      - {source: bureau_member, target: member.key}
      - {source: bureau_node, target: node.key}

  # Creates the paths that the editor, the harvester and the scanner mount.
  prepare:
    image: fedcat
    network_mode: none
    volumes: ["bureau:/var/lib/fedcat"]
    entrypoint: [sh, -c, "mkdir -p -m 700 editor harvest publish scan site spool && touch -a config columns"]

  # Optional public access to the bureau's node: nginx terminates TLS and forwards to bureau:7480.  Write ./nginx.conf
  # as in docs/reference/reverse-proxy.md, with the WebSocket headers for /link, put the certificate in ./tls, set
  # FEDCAT_PUBLIC_URL above, and run: docker compose --profile public up -d
  proxy:
    image: nginx
    profiles: [public]
    ports: ["443:443"]
    volumes: ["./nginx.conf:/etc/nginx/conf.d/default.conf:ro", "./tls:/etc/nginx/tls:ro"]

  # Replaces the built-in model on the bureau's node.  Save yours as ./models/model.gguf, readable by all users (see
  # docs/reference/semantic-search.md), set FEDCAT_EMBEDDER above, and run: docker compose --profile semantic up -d
  embedder:
    image: ghcr.io/ggml-org/llama.cpp:server-b9282
    profiles: [semantic]
    command: [--model, /models/model.gguf, --embeddings, --cache-ram, "0", --threads, "1",
              --host, 0.0.0.0, --port, "8080", --offline, --no-ui, --no-slots]
    user: "65534:65534" # the image's default is root
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    restart: unless-stopped
    mem_limit: 1g
    networks: [embedder]
    volumes: ["./models:/models:ro,z"]

  lakes:
    <<: *node
    volumes: ["lakes:/var/lib/fedcat"]
    secrets:
      - {source: charter, target: charter}
      - {source: lakes_member, target: member.key}
      - {source: lakes_node, target: node.key}

  clinic:
    <<: *node
    volumes: ["clinic:/var/lib/fedcat"]
    secrets:
      - {source: charter, target: charter}
      - {source: clinic_member, target: member.key}
      - {source: clinic_node, target: node.key}

  # A fourth member, which creates its keys and joins at its first start.  Its log has the request for the council:
  #   docker compose --profile join up -d && docker compose logs --no-log-prefix newcomer
  newcomer:
    <<: *node
    profiles: [join]
    environment:
      FEDCAT_JOIN: http://bureau:7480
      FEDCAT_JOIN_AS: library=National Library,country=RW
      # FEDCAT_JOIN_FEDERATION: the federation's id
    volumes: ["newcomer:/var/lib/fedcat"]

networks:
  embedder: {internal: true} # no route to other machines

volumes:
  backup:
  newcomer:
  bureau:
  lakes:
  clinic:

secrets:
  charter: {file: ./federation/made/bureau/charter}
  bureau_member: {file: ./federation/made/bureau/member.key}
  bureau_node: {file: ./federation/made/bureau/node.key}
  lakes_member: {file: ./federation/made/lakes/member.key}
  lakes_node: {file: ./federation/made/lakes/node.key}
  clinic_member: {file: ./federation/made/clinic/member.key}
  clinic_node: {file: ./federation/made/clinic/node.key}

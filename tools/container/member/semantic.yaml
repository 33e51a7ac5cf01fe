# Replaces the built-in model with llama.cpp, in an isolated container that is limited to 1 GB of memory.
#
# 1. Make models/model.gguf as described in docs/reference/semantic-search.md.  All users must be able to read it.
# 2. Add this file to COMPOSE_FILE in .env, as env.example shows.
# 3. Run `docker compose up -d`.
services:
  node:
    environment:
      FEDCAT_EMBEDDER: http://embedder:8080/v1
    networks: [embedder]

  # The node does not wait for this service, and searches by words without it.
  embedder:
    image: ${LLAMA_IMAGE:-ghcr.io/ggml-org/llama.cpp:server-b9282}
    command: [--model, /models/model.gguf, --embeddings, --cache-ram, "0", --threads, "${EMBEDDER_THREADS:-1}",
              --host, 0.0.0.0, --port, "8080", --offline, --no-ui, --no-slots]
    user: "65534:65534" # the image's default is root
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    restart: unless-stopped
    logging: {driver: local}
    mem_limit: ${EMBEDDER_MEMORY:-1g}
    networks: [embedder]
    volumes: ["${MODEL_DIR:-./models}:/models:ro,z"]

networks:
  embedder: {internal: true} # no route to other machines

# Replaces the built-in model with llama.cpp.  Save its model as models/model.gguf, readable by all users, and
# set COMPOSE_FILE in .env.  See docs/reference/semantic-search.md.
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

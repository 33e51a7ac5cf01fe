#!/bin/bash
# systemd accepts fedcat-embedder.service, and finds it confined.
set -euo pipefail
: "${srcdir:?}"
command -v systemd-analyze >/dev/null || exit 77
unit=$(realpath "$srcdir/tools/systemd/fedcat-embedder.service")

problems=$(systemd-analyze verify --man=no "$unit" 2>&1) && [ -z "$problems" ] || { echo "$problems"; exit 1; }
systemd-analyze security --offline=yes --threshold=15 "$unit"
for words in '--cache-ram 0' '--host 127.0.0.1' IPAddressDeny=any DynamicUser=yes; do
	grep -v '^#' "$unit" | grep -F -e "$words"
done

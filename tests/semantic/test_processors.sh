#!/bin/bash
# The built-in model chooses its instructions at run time, and gives the right vectors on older processors.
# tests/system/test_arm64.sh covers arm64.
set -euo pipefail
if [ "$(uname -m)" != x86_64 ] || ! command -v qemu-x86_64 >/dev/null; then
	echo "SKIPPED: needs qemu-user on amd64"
	exit 77
fi
# Sandy Bridge has AVX, but not AVX2.
for pair in qemu64:0 SandyBridge:0 Haswell:1; do
	output=$(TEST_OMIT=test_long_texts qemu-x86_64 -cpu "${pair%:*},check=off" "${top_builddir:?}/tests/semantic/test_model")
	best=$(sed -n 's/^instruction set //p' <<<"$output" | tail -n 1)
	echo "${pair%:*} uses instruction set $best"
	[ "$best" = "${pair#*:}" ]
done

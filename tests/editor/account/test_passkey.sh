#!/bin/sh
# The page's script reads new passkeys from the attestation object.  Set SEED to repeat a run.
exec node "${srcdir:?}/tests/editor/account/passkey.mjs" "$srcdir/tools/editor/assets/passkey.js"

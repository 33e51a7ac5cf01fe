#!/bin/sh
# The signer sends real nodes the batches that their restored host has lost.
exec node "${srcdir:?}/tests/editor/signer/resend.mjs" "${top_builddir:?}"

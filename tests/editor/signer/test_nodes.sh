#!/bin/sh
# The signer publishes through real nodes, and the editor serves its source unchanged.
exec node "${srcdir:?}/tests/editor/signer/nodes.mjs" "${top_builddir:?}"

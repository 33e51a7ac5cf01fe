#!/bin/sh
# The signer's keys and published hash, and its protocol against forks.  Set SEED to repeat a run.
exec node "${srcdir:?}/tests/editor/signer/protocol.mjs"

#!/bin/sh
# Release 0.2.0 accepts a log that the signer wrote.  The test also runs tests/editor/signer/replay.
exec "${srcdir:?}/tests/editor/signer/test_history.sh" 0.2.0 2

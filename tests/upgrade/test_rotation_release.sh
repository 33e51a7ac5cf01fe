#!/bin/sh
# Members that run release 0.2.0 take turns at a full node of this version.
exec "${srcdir:?}/tests/cli/council/test_rotation.sh" 0.2.0

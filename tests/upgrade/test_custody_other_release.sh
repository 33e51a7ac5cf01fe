#!/bin/sh
# A node of 0.4.0 replicates the logs that kept keys have signed.
exec "${srcdir:?}/tests/upgrade/test_custody_release.sh" 0.4.0

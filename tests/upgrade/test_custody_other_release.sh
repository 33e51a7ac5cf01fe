#!/bin/sh
# Nodes of the releases that CI omits replicate the logs that kept keys have signed.
exec "${srcdir:?}/tests/upgrade/test_custody_release.sh" 0.2.0 0.4.0 0.7.0 0.8.0

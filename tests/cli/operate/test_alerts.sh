#!/bin/sh
# The alerts for Prometheus: each has a description and a test of its own, and they fire when they should and not
# before.  The last is asked of promtool, which Debian's package prometheus has.
. "${srcdir:?}/tests/cli/lib.sh"
folder=$srcdir/tools/monitoring
sed -n 's/^ *- alert: //p' "$folder/alerts.yaml" | sort >alerts
[ "$(wc -l <alerts)" -gt 10 ] || fail "found no alerts"
[ "$(grep -c '^ *description: ' "$folder/alerts.yaml")" = "$(wc -l <alerts)" ] || fail "an alert has no description"
grep -oE 'Fedcat[A-Z][A-Za-z]+' "$srcdir/docs/reference/monitoring.md" | sort -u | comm -23 - alerts >unknown
[ ! -s unknown ] || fail "docs/reference/monitoring.md names unknown alerts: $(cat unknown)"
sed -n 's/.*alertname: \(Fedcat[A-Za-z]*\).*/\1/p' "$folder/alerts-test.yaml" | sort -u >tested
cmp alerts tested || fail "without a test: $(diff alerts tested)"

expect 0 promtool check rules "$folder/alerts.yaml"
expect 0 promtool test rules "$folder/alerts-test.yaml"

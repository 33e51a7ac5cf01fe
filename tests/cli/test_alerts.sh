#!/bin/sh
# The alerts for Prometheus: the manual names each, each has a test of its own, and they fire when they should and not
# before.  The last is asked of promtool, which Debian's package prometheus has.
. "${srcdir:?}/tests/cli/lib.sh"
folder=$srcdir/tools/monitoring
sed -n 's/^ *- alert: //p' "$folder/alerts.yaml" | sort >alerts
[ "$(wc -l <alerts)" -gt 10 ] || fail "found no alerts"
grep -o '^| `Fedcat[A-Za-z]*`' "$srcdir/docs/reference/monitoring.md" | tr -d '| `' | sort >named
cmp alerts named || fail "docs/reference/monitoring.md names others: $(diff alerts named)"
sed -n 's/.*alertname: \(Fedcat[A-Za-z]*\).*/\1/p' "$folder/alerts-test.yaml" | sort -u >tested
cmp alerts tested || fail "without a test: $(diff alerts tested)"

expect 0 promtool check rules "$folder/alerts.yaml"
expect 0 promtool test rules "$folder/alerts-test.yaml"

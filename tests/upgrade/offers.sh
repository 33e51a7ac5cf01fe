#!/bin/sh
# What a build offers, a line each: commands with their options and the words that these take, settings of fedcatd, and
# what a node serves, with parameters, fields of answers and metrics.  For the next release, with a new node of it running:
#   tests/upgrade/offers.sh BIN-DIRECTORY http://ADDRESS:PORT | LC_ALL=C sort -u >tests/upgrade/offers-RELEASE.txt
set -eu
PATH=$1:$PATH

# An option's text may end in "One of:" and words, over several lines.
# shellcheck disable=SC2016 # awk's, not the shell's
options='
	/^Options/ {on = 1; next}
	!on {next}
	/^  --/ {option = $1; words = 0; print "command " name " " option; next}
	/^ *One of:/ {words = 1; sub(/^ *One of:/, "")}
	words {for (i = 1; i <= NF; i++) print "command " name " " option " " $i}'

# A long name has its summary on the next line.
fedcat --help | sed -nE 's/^  ([a-z][a-z ]{16}) .*/\1/p; t; s/^  ([a-z]+ [a-z]+)$/\1/p' | sed 's/ *$//' | while read -r name; do
	echo "command $name"
	# shellcheck disable=SC2086 # a name is one word or two
	fedcat $name --help | awk -v name="$name" "$options"
done
fedcatd --help | sed -n 's/^  \(--[a-z-]*\).*/setting \1/p'
curl -sS --max-time 30 "$2/api/openapi.json" | jq -r '
	def fields($at): (.properties // {} | to_entries[] | "\($at).\(.key)" as $here | $here, (.value | fields($here))),
		(.items // empty | fields("\($at)[]"));
	.paths | to_entries[] | .key as $path | .value | to_entries[] | "route \(.key) \($path)" as $route | $route,
		(.value.parameters[]? | "\($route) ?\(.name // (.["$ref"] | split("/") | last))"),
		(.value.responses["200"].content["application/json"].schema // empty | fields("\($route) "))'
curl -sS --max-time 30 "$2/metrics" | sed -n 's/^\([a-z_]*\)[ {].*/metric \1/p'

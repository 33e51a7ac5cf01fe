#!/bin/sh
# search and show work with --url against a node of release 0.2.0.
. "${srcdir:?}/tests/cli/remote.sh"
new=$PATH
PATH=$("$srcdir/tests/upgrade/build_release.sh" 0.2.0):$PATH || exit
found nbs
lines 1 3 >listings.jsonl
PATH=$new on nbs publish listings.jsonl
on nbs withdraw rice-3
start nbs
PATH=$new
FEDCAT_URL=http://$(address http nbs)
export FEDCAT_URL

expect 0 fedcat show rice-1
says out "Rice yield in county 1"
expect 0 fedcat show nbs/rice-3
says out withdrawn
refuses 3 "has no listing" fedcat show nbs/none
expect 0 fedcat search rice --literal --facets all --explain
says out "2 datasets"
refuses 2 "--copies is not supported" fedcat search rice --copies

#!/bin/sh
# Makes the node with older sources that test_old_sources.sh opens, with the programs of release 0.10.0.
#   tests/upgrade/make_sources.sh BIN-DIRECTORY      writes tests/upgrade/sources-67785c4.tar.xz
set -eu
srcdir=$(cd "$(dirname "$0")/../.." && pwd) top_builddir=$(cd "$1" && pwd)
. "$srcdir/tests/cli/nodes.sh"
found nbs
export FEDCAT_DIR="$work/federation/nbs"

# adopt NAME OPTION...: a source that adopted the listings of a plain run got the earliest rules.
adopt() {
	name=$1
	shift
	fedcat publish "$name.csv" --prefix "$name-" "$@"
	fedcat publish "$name.csv" --prefix "$name-" --source "$name" --accept-layout "$@"
}

printf '%s\n' ID,Title,Description,Language,Licence,Updated 'a,Code,Samples,"Java, Go",CC BY 4.0,' \
	'b,Wells,Depths,,CC BY 4.0,' 'c,Pumps,Flows,"Ruby, Go",CC BY 4.0,' 'd,Dams,Levels,"Perl, Go",CC BY 4.0,' >list.csv
adopt list
printf '%s\n' ID,Title,Description,Language 'a,Scripts,Tests,"Java, Go"' >portal.csv
adopt portal
fedcat source set portal --url https://example.org/portal.csv --every never
printf '%s\n' ID,Title,Description,Price,Net,Access 'a,Rates,By lane,EUR 9,EUR 4,Restricted' \
	'b,Calls,By port,Free,,Restricted' >fees.csv
adopt fees --map Price=fee --map Net=fee
printf '%s\n' 'ID,Title,Description,Licence,AI training,Personal data' 'a,Speech,Read aloud,CC BY 4.0,No,No' \
	'b,Songs,Sung,CC BY 4.0,No,No' 'c,Calls,Recorded,CC BY 4.0,Yes,Partly masked' 'd,Chats,Typed,CC BY 4.0,Yes,No PII' >terms.csv
fedcat publish terms.csv --source terms --accept-layout
tar --owner=0 --group=0 -cJf "$srcdir/tests/upgrade/sources-67785c4.tar.xz" federation/nbs ./*.csv

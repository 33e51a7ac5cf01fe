#!/bin/bash
# ./rollback stops a Compose host only after the comparison, and starts it only after a harmless rollback.  A script stands
# in for Docker.  tests/upgrade/test_rollback.py tests the command itself.
set -euo pipefail
. "${srcdir:?}/tests/cli/lib.sh"
PATH=$work/bin:$srcdir/tools/container:$PATH

mkdir bin host earlier
echo earlier >earlier/compose.yaml
export WORK=$work
cat >bin/docker <<'END'
#!/bin/bash
case "$*" in
'run --rm --pull never --entrypoint fedcat-container localhost/fedcat:0.11.0 compose') tar -C "$WORK/earlier" -c compose.yaml ;;
'compose down' | 'compose up -d') echo "$2" >>"$WORK/steps" ;;
*' backup -c fedcat rollback '*' /backup/manual') if [ -s "$WORK/steps" ]; then exit "$SECOND"; else exit "$FIRST"; fi ;;
*' --entrypoint grep backup -qx exact rollback') [ "$MODE" = exact ] ;;
*) exit 125 ;;
esac
END
chmod +x bin/docker

# The statuses of the two passes and the mode; then the script's status, Docker's steps, and the release of the files.
while read -r version FIRST SECOND MODE status steps files; do
	export FIRST SECOND MODE
	: >steps
	fedcat-container compose | tar -x -C host
	expect "$status" host/rollback "$version" </dev/null
	found=$(paste -sd , steps),$(grep -x earlier host/compose.yaml || echo later)
	[ "$found" = "${steps#-},$files" ] || fail "$version $FIRST $SECOND $MODE: $found"
done <<END
0.11.0 7 0 exact 0 down,up earlier
0.11.0 7 0 plain 0 down earlier
0.11.0 0 0 exact 0 up earlier
0.11.0 4 0 plain 4 - later
0.11.0 7 4 plain 1 down later
0.1.1 7 0 exact 125 - later
END

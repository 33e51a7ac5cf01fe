#!/bin/bash
# tests/changed.py selects the tests whose inputs have changed, and tests/timed.sh postpones only those that have passed.
set -euo pipefail
. "${srcdir:?}/tests/cli/lib.sh"

other=docs/other.md
mkdir -p build/tests/{cli,editor,unit} docs tests/{cli,editor,unit}
cp "$srcdir/tests/changed.py" tests
echo '. "$srcdir/tests/cli/helper.sh" # like'" $other" >tests/cli/test_search.sh
printf '%s\n' "# See $other." 'cat "$srcdir/docs/guide.md"' >tests/cli/helper.sh
echo 'import client; client.get("/inbox")' >tests/editor/test_requests.py
echo 'from client import get; get("/drafts")' >tests/editor/test_upload.py
echo 'run("fedcat-editor")' >tests/editor/client.py
touch docs/{guide,unread}.md tests/unit/{test_sum.c,numbers.csv} inbox.c
touch build/{fedcat,fedcat-editor,tests/unit/test_sum}
all=(tests/cli/test_search.sh tests/editor/test_upload.py tests/editor/test_requests.py tests/unit/test_sum)

# selects FILE TEST...: after the file has changed, exactly these tests run, in this order.
selects() {
	echo "$RANDOM" >>"$1"
	echo fedcat fedcat-editor | env -C build python3 ../tests/changed.py "${all[@]}" >changed
	[ "$(cut -d ' ' -f 1 changed | xargs)" = "${*:2}" ] || fail "$1 selects: $(cat changed)"
	while read -r test checksum; do echo "$checksum" >"build/$test.passed"; done <changed
	find . -type f ! -name '*.passed' -exec touch -d yesterday {} +
}
selects docs/unread.md "${all[@]}"
selects docs/unread.md
selects docs/guide.md tests/cli/test_search.sh
selects tests/editor/test_upload.py tests/editor/test_upload.py
selects tests/editor/client.py tests/editor/test_upload.py tests/editor/test_requests.py
selects tests/unit/numbers.csv tests/unit/test_sum
selects build/tests/unit/test_sum tests/unit/test_sum
selects build/fedcat tests/cli/test_search.sh tests/editor/test_upload.py tests/editor/test_requests.py
touch -d tomorrow inbox.c
selects build/fedcat-editor tests/editor/test_requests.py tests/editor/test_upload.py

printf '#!/bin/sh\nexit 3\n' >tests/cli/test_search.sh
chmod +x tests/cli/test_search.sh
starts() { expect "$1" env -C build TEST_START_BY="$2" "$srcdir/tests/timed.sh" ../tests/cli/test_search.sh; }
starts 77 1
starts 3 $((EPOCHSECONDS + 1000))
echo >build/tests/cli/test_search.sh.passed # it failed last time
starts 3 1

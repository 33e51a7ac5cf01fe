#!/bin/bash
# The manual's website: it builds, its links have targets, and its search works in Chromium without a server.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/browser/modules.sh
. "$srcdir/tests/browser/modules.sh"
top=$(realpath "$srcdir")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

fail() {
	echo "FAILED: $*" >&2
	exit 1
}

"$top/tools/manual/build" "$work/site"
node "$top/tests/browser/manual.js" "$work/site" "$top/tests/browser/manual-questions.txt"

# The build reports each kind of fault in a small manual.
mkdir -p "$work/tree"/{docs,tools}
cp -R "$top"/tools/{manual,install-packages,packages} "$work/tree/tools"
printf '# Page\n\n## Heading\n' | tee "$work/tree/docs/page.md" >"$work/tree/docs/orphan.md"
cat >"$work/tree/docs/README.md" <<'END'
# Manual

[good](page.md#heading) [page](missing.md) [anchor](page.md#missing) [own anchor](#absent) [source](../tools/missing.c)
![image](https://example.org/image.png)

```mermaid
flowchart LR
    a --> b
```
END
! "$work/tree/tools/manual/build" >"$work/errors" 2>&1 || fail "a manual with broken links was built"
for error in 'link missing.md' 'link page.md#missing' 'link #absent' 'link ../tools/missing.c' 'image.png is on another site' \
	'run tools/dev/diagrams' 'orphan.md: no page links'; do
	grep -qF "$error" "$work/errors" || fail "\"$error\" is not reported: $(cat "$work/errors")"
done
! grep -F 'page.md#heading' "$work/errors" || fail "a correct link is reported"

! "$top/tools/manual/build" "$work/tree" || fail "the build accepted a directory with other files"
[ -e "$work/tree/docs/page.md" ] || fail "the build deleted other files"

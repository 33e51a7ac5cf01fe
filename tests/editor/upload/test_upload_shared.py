#!/usr/bin/env python3
"""The editor adopts the listings of `fedcat publish` unchanged, for every file in $FEDCAT_SHARED/data."""
import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Site  # noqa: E402
from uploading import listings, publish, review, upload  # noqa: E402

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2]))
from shared_data import require_shared  # noqa: E402


def compare(path: pathlib.Path) -> int:
    """Publish a file with the command, and then upload it. Returns the number of listings."""
    with Site() as site:
        result = site.fedcat("publish", path, "--json", status=None)
        expected = listings(site)
        page = upload(site.sign_in("amina"), path.name, path.read_bytes())
        if not expected:
            assert result.returncode != 0, result
            assert page.all(".error-summary") or " 0 New " in review(page).text, page
            return 0
        assert result.returncode == 0, result
        page = review(page)
        counts = json.loads((site.dir / "editor" / page.path[1:] / "draft.json").read_bytes())["counts"]
        assert counts["unchanged"] >= len(expected), counts
        publish(page)
        found = listings(site)
    assert found.keys() == expected.keys(), sorted(found.keys() ^ expected.keys())[:10]
    for name, listing in expected.items():
        assert json.dumps(found[name]) == json.dumps(listing), name  # as text, because 1 == 1.0
    return len(found)


def main() -> int:
    paths = sorted(path for path in require_shared("data").rglob("*") if path.is_file())
    total = 0
    for path in paths:
        print(path, end=": ", flush=True)
        print(count := compare(path))
        total += count
    assert total > 0
    return 0


if __name__ == "__main__":
    sys.exit(main())

#!/usr/bin/env python3
"""Submitting the unchanged form of a real listing makes no draft."""
import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Site  # noqa: E402
from form.editing import check_untouched  # noqa: E402

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2]))
from shared_data import require_shared  # noqa: E402


def main() -> None:
    records = []
    for path in sorted(require_shared("data").glob("*/data.json")):
        content = json.loads(path.read_text())
        if isinstance(content, dict):
            records += [{**one, "identifier": f"{path.parent.name}-{n}"}
                        for n, one in enumerate(content.get("dataset", [])[:3])]
    assert records
    with Site() as site:
        check_untouched(site, site.sign_in("amina"), records)


if __name__ == "__main__":
    main()

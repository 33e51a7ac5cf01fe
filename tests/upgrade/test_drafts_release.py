#!/usr/bin/env python3
"""A draft that release 0.4.0 saved opens with its choices, and can be changed and published."""
from __future__ import annotations

import pathlib
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
sys.path.append(str(HERE.parent / "editor"))
import client  # noqa: E402
from review.reviewing import counts, ids, press  # noqa: E402
from uploading import listings, publish, settle  # noqa: E402

HEADING = "Identifier,Title,Description,Licence\n"


def prepare(user: client.Browser, rows: str) -> client.Page:
    files = {"file": ("list.csv", (HEADING + rows).encode())}
    page = settle(user.get("/upload").submit("Upload and continue", files=files))
    return settle(page.submit("review")) if page.path.endswith("/columns") else page


def main() -> None:
    built = subprocess.run([HERE / "build_release.sh", "0.4.0"], stdout=subprocess.PIPE, text=True)
    if built.returncode != 0:
        sys.exit(built.returncode)
    current = client.BUILD
    client.BUILD = client.Site.build = client.Site.editor_build = pathlib.Path(built.stdout.strip())
    with client.Site() as site:
        ann = site.sign_in("ann")
        publish(prepare(ann, "a,Ants,Nests,CC-BY-4.0\nb,Bees,Hives,\nc,Cats,Strays,\n"))
        page = prepare(ann, "a,Ants,Nests,\nd,Dogs,Kennels,\ne,Eels,Catches,\n")
        page = page.submit("Save choices", {"publish:e": None})
        page.submit("Submit for approval", {"withdraw_missing": "yes"})
        site.stop_editor()
        site.stop_node()
        client.BUILD = client.Site.build = client.Site.editor_build = current
        site.start_node()
        site.start_editor()
        page = ann.get(page.path, {"tab": "questions"})
        assert counts(page).items() >= {"new": 1, "removed-license": 1, "missing": 2, "left-out": 1}.items(), page
        assert "Also withdraw 2 datasets" in page.text and "You can answer" not in page.text, page
        page = press(page, "keep", "missing", "b")
        assert ids(page, "withdraw") == ["c"], page
        publish(page, {"number": "1"})
        assert sorted(listings(site)) == ["a", "b", "d"]


if __name__ == "__main__":
    main()

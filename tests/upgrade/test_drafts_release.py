#!/usr/bin/env python3
"""A draft that release 0.4.0 saved opens with its choices, and can be changed and published."""
from __future__ import annotations

import pathlib
import sys

HERE = pathlib.Path(__file__).resolve().parent
sys.path.append(str(HERE.parent / "editor"))
import client  # noqa: E402
from fixtures import kept, unpack  # noqa: E402
from review.reviewing import counts, ids, press  # noqa: E402
from uploading import listings, publish, settle  # noqa: E402

HEADING = "Identifier,Title,Description,Licence\n"


def prepare(user: client.Browser, rows: str) -> client.Page:
    files = {"file": ("list.csv", (HEADING + rows).encode())}
    page = settle(user.get("/upload").submit("Upload and continue", files=files))
    return settle(page.submit("review")) if page.path.endswith("/columns") else page


def create(site: client.Site) -> None:
    site.start_node()
    site.start_editor()
    ann = site.sign_in("ann")
    publish(prepare(ann, "a,Ants,Nests,CC-BY-4.0\nb,Bees,Hives,\nc,Cats,Strays,\n"))
    page = prepare(ann, "a,Ants,Nests,\nd,Dogs,Kennels,\ne,Eels,Catches,\n")
    page = page.submit("Save choices", {"publish:e": None})
    page.submit("Submit for approval", {"withdraw_missing": "yes"})
    (kept(site) / "draft").write_text(page.path)


def main() -> None:
    with client.Site(start=False) as site:
        unpack(site, "draft", "0.4.0", lambda: create(site))
        site.start_node()
        site.start_editor()
        ann = client.Browser(site, {client.USER_HEADER: "ann", client.SECRET_HEADER: site.secret})
        page = ann.get((kept(site) / "draft").read_text())
        assert counts(page).items() >= {"new": 1, "removed-license": 1, "missing": 2, "left-out": 1}.items(), page
        assert "Also withdraw 2 datasets" in page.text and "You can answer" not in page.text, page
        page = press(page, "keep", "missing", "b")
        assert ids(page, "withdraw") == ["c"], page
        publish(page, {"number": "1"})
        assert sorted(listings(site)) == ["a", "b", "d"]


if __name__ == "__main__":
    main()

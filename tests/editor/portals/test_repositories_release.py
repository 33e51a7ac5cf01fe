#!/usr/bin/env python3
"""Listings that version 0.4.0 harvested from InvenioRDM keep their ids, edits and holds in the REST API."""
from __future__ import annotations

import json
import pathlib
import re
import shutil
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Site  # noqa: E402
from fixtures import STABLE_URL, unpack, use_as_proxy  # noqa: E402
from repositories import MD5, Invenio, Record  # noqa: E402
from portals.harvesting import OPTIONS, public_titles  # noqa: E402
from uploading import listings  # noqa: E402

SECTION = "[harvest rdm]\nurl = {}\nrate = 60000\nprivate-addresses = yes\n"


def id_of(site: Site, title: str) -> str:
    (name,) = (name for name, one in listings(site).items() if title in one["title"].values())
    return name


def check(site: Site, way: str, old_path: str, has_dcat: bool) -> None:
    portal = Invenio()
    portal.url = STABLE_URL
    use_as_proxy(site, portal.server_port)
    portal.records = {
        1: Record("Old yields", is_latest=False), 2: Record("Yields"), 3: Record("Farmers", "restricted"),
        4: Record("Names"), 5: Record("Drafts"), 6: Record("Rainfall", has_doi=way != "section"),
        7: Record("Photos", kind="image-photo"), 8: Record("Notes", has_doi=False),
        9: Record("Addresses", has_doi=False), 10: Record("Seeds", licence="cc-by-nc-4.0")}
    if not has_dcat:
        del portal.formats["dcat"]

    def run(path: str) -> str:
        if way == "section":
            return site.fedcat("harvest", "--once").stdout
        source = ("--source", "rdm", "--accept-layout") if way == "source" else ()
        return site.fedcat("publish", portal.url + path, *OPTIONS, *source, "--withdraw-missing", "--yes").stdout

    def create() -> None:
        if way == "section":
            with open(site.dir / "config", "a") as config:
                config.write(SECTION.format(portal.url))
        run(old_path)
        first, rainfall = listings(site), id_of(site, "Rainfall")
        edit = {"id": rainfall, "listing": {**first[rainfall], "title": {"und": "Daily rainfall"}}}
        (site.work / "edit.jsonl").write_text(json.dumps(edit) + "\n")
        site.fedcat("publish", site.work / "edit.jsonl", "--format", "native", "--yes")
        site.fedcat("withdraw", id_of(site, "Drafts"))
        for title in ("Names", "Addresses"):
            site.fedcat("withdraw", id_of(site, title), "--erase")

    unpack(site, f"invenio-{way}-{'api' if old_path else 'dcat' if has_dcat else 'datacite'}", "0.4.0", create)
    edited, expected = id_of(site, "Daily rainfall"), set(listings(site))
    for step in ("upgrade", "repeat", "lost cache"):
        if step == "lost cache":
            shutil.rmtree(site.dir / "harvest")
        portal.requests.clear()
        report = run("")
        found = listings(site)
        assert not any("oai2d" in request for request in portal.requests)
        # The API's own URL gave only the latest versions of datasets.
        added = {id_of(site, title) for title in ("Old yields", "Photos")} if "api" in old_path else set()
        assert set(found) == expected | added, (step, set(found) ^ expected, report)
        assert found[edited]["title"] == {"und": "Rainfall" if way == "plain" else "Daily rainfall"}, found[edited]
        assert MD5 in json.dumps(found[id_of(site, "Yields")]) and "Farmers" not in public_titles(site)
        assert not re.search(r"conflicts +[1-9]|[1-9]\d* conflict", report), report


def main() -> None:
    cases = [(way, "", has_dcat) for way in ("plain", "source", "section") for has_dcat in (True, False)]
    cases += [(way, "/api/records?size=25", True) for way in ("plain", "source")]
    for case in cases:
        print(*case, flush=True)
        with Site(start=False) as site:
            check(site, *case)


if __name__ == "__main__":
    main()

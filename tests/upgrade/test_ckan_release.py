#!/usr/bin/env python3
"""The ids, holds and copies of CKAN harvests by release 0.4.0."""
from __future__ import annotations

import json
import pathlib
import sys
from collections.abc import Callable

HERE = pathlib.Path(__file__).resolve().parent
sys.path.append(str(HERE.parent / "editor"))
import ckan_mock  # noqa: E402
from client import Site  # noqa: E402
from fixtures import STABLE_URL, kept, unpack, use_as_proxy  # noqa: E402
from portals import ckan_harvests as harvests  # noqa: E402


def new_ckan() -> ckan_mock.Ckan:
    """Its ids, and the harvests' names, are the same in every run."""
    ckan, harvests.Harvest.count = ckan_mock.Ckan(), 0
    ckan.url = STABLE_URL
    ckan.act("organization_create", name="office", title="Office")
    return ckan


def stored(ckan: ckan_mock.Ckan, name: str) -> harvests.Begin:
    def begin(site: Site, sign: Callable[[], object]) -> None:
        use_as_proxy(site, ckan.server_port)
        unpack(site, f"ckan-{name}", "0.4.0", sign)
    return begin


def check_copies(ckan: ckan_mock.Ckan) -> None:
    with harvests.Federation(start=False) as site:
        runs = [harvests.Harvest(site, way, ckan.url + route) for route in harvests.ROUTES for way in harvests.WAYS]

        def sign() -> None:
            harvests.mirror(site, ckan, "dcat_rdf", False)
            site.stop_node()
            (kept(site) / "ckan.json").write_text(json.dumps([ckan.tables, ckan.index]))
            for harvest in runs:
                assert harvest.run()["new"] == 3, harvest

        stored(ckan, "copies")(site, sign)
        ckan.tables, ckan.index = json.loads((kept(site) / "ckan.json").read_text())
        for harvest in runs:
            report = harvest.run()
            assert (report["listed_copies"], report["withdrawn"], report["unchanged"]) == (2, 0, 1), (harvest, report)


def main() -> None:
    check_copies(new_ckan())
    harvests.check_identifiers(ckan := new_ckan(), stored(ckan, "identifiers"))
    harvests.check_shared_pages(ckan := new_ckan(), stored(ckan, "pages"))
    for way in harvests.WAYS[1:]:
        harvests.check_holds(ckan := new_ckan(), way, stored(ckan, f"holds-{way}"))


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
"""The ids, holds and copies of CKAN harvests by release 0.4.0."""
from __future__ import annotations

import pathlib
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
sys.path.append(str(HERE.parent / "editor"))
import ckan_mock  # noqa: E402
from portals import ckan_harvests as harvests  # noqa: E402


def check_copies(ckan: ckan_mock.Ckan, release: pathlib.Path) -> None:
    with harvests.mirrored(ckan, "dcat_rdf", False) as (site, _):
        site.stop_node()
        runs = [harvests.Harvest(site, way, ckan.url + route) for route in harvests.ROUTES for way in harvests.WAYS]
        site.build = release
        for harvest in runs:
            assert harvest.run()["new"] == 3, harvest
        site.build = harvests.BUILD
        for harvest in runs:
            report = harvest.run()
            assert (report["listed_copies"], report["withdrawn"], report["unchanged"]) == (2, 0, 1), (harvest, report)


def main() -> None:
    built = subprocess.run([HERE / "build_release.sh", "0.4.0"], stdout=subprocess.PIPE, text=True)
    if built.returncode != 0:
        sys.exit(built.returncode)
    release, ckan = pathlib.Path(built.stdout.strip()), ckan_mock.Ckan()
    ckan.act("organization_create", name="office", title="Office")
    for check in (check_copies, harvests.check_identifiers, harvests.check_shared_pages):
        check(ckan, release)
    for way in harvests.WAYS[1:]:
        harvests.check_holds(ckan, way, release)


if __name__ == "__main__":
    main()

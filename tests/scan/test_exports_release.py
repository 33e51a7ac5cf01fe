#!/usr/bin/env python3
"""A scan of release 0.4.0 keeps its exports until it is repeated, and that release reads the repeated scan."""
import os
import pathlib
import subprocess
import sys
from typing import Any

from files import Server
from client import BUILD, Site
from tables import TABLES, scan_tables
from scanning import KEYS, exports, package, scan

NAMES = ("semicolons.csv", "unnamed.csv", "zeros.csv", "stated.csv", "second.xlsx", "table.txt")


def described(site: Site, build: pathlib.Path, step: str) -> dict[str, Any]:
    site.stop_node()
    site.build = build
    site.start_node()
    found = {}
    for name in NAMES:
        ckan, croissant = exports(site, name)
        resource = package(site, name, step)
        found[name] = ([(ckan.get(key), resource.get(key)) for key in ("format", *KEYS)], croissant["distribution"],
                       croissant.get("recordSet"))
    return found


def main() -> None:
    script = pathlib.Path(os.environ["srcdir"]) / "tests/upgrade/build_release.sh"
    built = subprocess.run([script, "0.4.0"], stdout=subprocess.PIPE, text=True, check=False)
    if built.returncode != 0:
        sys.exit(built.returncode)
    old, server = pathlib.Path(built.stdout.strip()), Server()
    with Site(start=False) as site:
        site.build = old
        site.start_node()
        scan_tables(site, server, {name: TABLES[name] for name in NAMES})
        earlier = described(site, old, "old-")
        assert described(site, BUILD, "upgraded-") == earlier
        assert scan(site, server)["published"] == len(NAMES), "the files are unchanged, but need a new scan"
        assert scan(site, server)["published"] == 0 and not server.downloads
        assert exports(site, "second.xlsx")[0]["dialect"]["sheetName"] == "Données"
        assert described(site, old, "downgraded-") == earlier
        site.fedcat("audit")


if __name__ == "__main__":
    main()

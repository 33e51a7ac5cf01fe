#!/usr/bin/env python3
"""A scan of release 0.4.0 keeps its exports until it is repeated."""
import json
from typing import Any

from files import File, Handler, Server
from client import Site
from fixtures import STABLE_URL, kept, unpack, use_as_proxy
from tables import TABLES, scan_tables
from scanning import KEYS, exports, package, scan

NAMES = ("semicolons.csv", "unnamed.csv", "zeros.csv", "stated.csv", "second.xlsx", "table.txt")


class ProxyHandler(Handler):
    def do_GET(self) -> None:
        self.path = "/" + self.path.rpartition("/")[2]
        super().do_GET()


class Proxy(Server):
    def __init__(self, site: Site) -> None:
        super().__init__()
        self.RequestHandlerClass = ProxyHandler
        use_as_proxy(site, self.server_port)

    def url(self, name: str) -> str:
        return f"{STABLE_URL}/{name}"


def described(site: Site, step: str) -> dict[str, Any]:
    found = {}
    for name in NAMES:
        ckan, croissant = exports(site, name)
        resource = package(site, name, step)
        found[name] = ([(ckan.get(key), resource.get(key)) for key in ("format", *KEYS)], croissant["distribution"],
                       croissant.get("recordSet"))
    return dict(json.loads(json.dumps(found)))


def create(site: Site, server: Server) -> None:
    site.start_node()
    scan_tables(site, server, {name: TABLES[name] for name in NAMES})
    (kept(site) / "exports.json").write_text(json.dumps(described(site, "old-")))
    for name in NAMES:  # a workbook has other bytes in each run
        (kept(site) / name).write_bytes(TABLES[name].body)


def main() -> None:
    with Site(start=False) as site:
        server = Proxy(site)
        unpack(site, "scan", "0.4.0", lambda: create(site, server))
        server.files = {name: File((kept(site) / name).read_bytes()) for name in NAMES}
        site.start_node()
        assert described(site, "upgraded-") == json.loads((kept(site) / "exports.json").read_text())
        assert scan(site, server)["published"] == len(NAMES), "the files are unchanged, but need a new scan"
        assert scan(site, server)["published"] == 0 and not server.downloads
        assert exports(site, "second.xlsx")[0]["dialect"]["sheetName"] == "Données"
        site.fedcat("audit")


if __name__ == "__main__":
    main()

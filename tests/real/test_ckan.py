#!/usr/bin/env python3
"""A real CKAN harvests a node and is harvested, ckanapi reads a node, and the mock of CKAN agrees with CKAN."""
from __future__ import annotations

import json
import os
import pathlib
import subprocess
import sys
import urllib.error
import urllib.request
from typing import Any

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "editor"))
import ckan_mock  # noqa: E402
import ckan_server  # noqa: E402
from portals import ckan_harvests as harvests  # noqa: E402

ACTIONS = ("package_show?id=unknown", "package_show?id=secret", "organization_show?id=unknown", "group_show?id=unknown",
           "package_search?rows=many", "package_search?page=2", "package_search?rows=0", "unknown_action")
PATHS = ("/", "/organization/office", "/organization/unknown", "/group/unknown", "/data.json", "/api/v1/export",
         "/dcat.json?page=2", *("/api/3/action/" + action for action in ACTIONS))


def get(url: str) -> tuple[int, Any]:
    try:
        response = urllib.request.urlopen(url)
    except urllib.error.HTTPError as error:
        response = error
    with response:
        return response.status, json.load(response) if "json" in response.headers["Content-Type"] else None


def observe(ckan: Any, kind: str) -> list[Any]:
    """The statuses, errors and copies of a portal, without the values that differ between runs."""
    seen: list[Any] = []
    with harvests.mirrored(ckan, kind, True) as (_, url):
        harvests.create(ckan, "secret", private=True)
        for path in PATHS:
            status, body = get(ckan.url + path)
            seen.append((path, status, body.get("error", {}).get("__type") if isinstance(body, dict) else body))
        ckan.act("dataset_purge", id="secret")
        for package in ckan.act("package_search")["results"]:
            fields = ckan_mock.extras(package)
            seen.append((package["title"], package.get("license_url"), "fedcat:id" in package,
                         [fields.get(key, "").replace(url, "NODE")[:11] for key in ("guid", "uri", "identifier")]))
        seen += [(one["title"], sorted(one)) for one in get(ckan.url + "/dcat.json")[1]]
        licences = [file.get("license") for one in ckan.act("package_search")["results"] for file in one["resources"]]
        assert harvests.LICENCE in licences, (kind, licences)
    return sorted(seen, key=str)


def check_mock(ckan: ckan_server.Ckan) -> None:
    mock = ckan_mock.Ckan()
    mock.act("organization_create", name="office", title="Office")
    for kind in ("ckan", "dcat_rdf"):
        real, imitated = observe(ckan, kind), observe(mock, kind)
        assert real == imitated, [pair for pair in zip(real, imitated) if pair[0] != pair[1]]


def check_client(prefix: pathlib.Path) -> None:
    def ckanapi(*words: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(["ckanapi", *words, "-r", url], capture_output=True, text=True,
                              env={**os.environ, "PATH": f"{prefix}/bin"})  # its workers need the PATH

    with harvests.Site(start=False) as site:
        site.publish([{"id": f"n{n}", "listing": {"title": {"en": f"Wells {n}"}, "license": harvests.LICENCE}}
                      for n in range(12)])
        url = harvests.serve(site, False)
        packages = [json.loads(line) for line in ckanapi("dump", "datasets", "--all", "-q").stdout.splitlines()]
        assert sorted(one["title"] for one in packages) == sorted(f"Wells {n}" for n in range(12)), packages
        assert {ckan_mock.extras(one)["license"] for one in packages} == {harvests.LICENCE}
        found = json.loads(ckanapi("action", "package_search", "q=wells", "rows:5", "start:10").stdout)
        assert (found["count"], len(found["results"])) == (12, 2), found
        assert json.loads(ckanapi("dump", "organizations", "--all", "-q").stdout)["name"] == "nbs"
        assert "NotFound" in ckanapi("action", "package_show", "id=unknown").stderr
        assert "NotAuthorized" in ckanapi("action", "package_create", "name=new").stderr
        (site.work / "dump.jsonl").write_text("".join(json.dumps(one) + "\n" for one in packages))
        assert site.json("publish", site.work / "dump.jsonl")["unchanged"] == 12


def main() -> None:
    with ckan_server.Ckan() as ckan:
        check_client(ckan.prefix)
        harvests.check_all(ckan)
        check_mock(ckan)


if __name__ == "__main__":
    main()

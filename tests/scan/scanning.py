"""Publish and scan files, and read the results from the listings and their exports."""
import hashlib
import json
from typing import Any

from files import OPTIONS, Server
from client import Site
from public_pages import portal

KEYS = ("encoding", "dialect", "schema")


def publish(site: Site, datasets: list[dict[str, Any]], *options: str) -> None:
    (site.work / "data.json").write_text(json.dumps({"@type": "dcat:Catalog", "dataset": datasets}))
    site.fedcat("publish", site.work / "data.json", "--yes", *options)


def scan(site: Site, server: Server, *arguments: str, status: int = 0) -> dict[str, Any]:
    server.downloads.clear()
    tries = () if "--tries" in arguments else ("--tries", "1")
    result = json.loads(site.fedcat("scan", *OPTIONS, *tries, "--json", *arguments, status=status).stdout)
    return {**result, "states": {one["id"]: one["state"] for one in result["results"]}}


def shown(site: Site, name: str) -> dict[str, Any]:
    return site.json("show", name)["listing"]["distribution"][0]


def digest(site: Site, name: str) -> str | None:
    return shown(site, name).get("checksum", {}).get("value")


def sha256(body: bytes) -> str:
    return hashlib.sha256(body).hexdigest()


def exports(site: Site, name: str) -> tuple[dict[str, Any], dict[str, Any]]:
    """The CKAN resource and the Croissant description of a table."""
    node, name = portal(site), name.replace(".", "-")
    resource, = json.loads(node.get(f"/api/3/action/package_show?id=nbs_{name}").body)["result"]["resources"]
    return resource, json.loads(node.get(f"/listing/nbs/{name}.croissant.json").body)


def package(site: Site, name: str, folder: str = "") -> dict[str, Any]:
    path = site.work / f"{folder}{name}"
    site.fedcat("get", f"nbs/{name.replace('.', '-')}", "--output", path, "--private-addresses", "yes")
    return dict(json.loads((path / "datapackage.json").read_bytes())["resources"][0])

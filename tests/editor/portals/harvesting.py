"""Harvest a research repository, and inspect the published listings."""
from __future__ import annotations

import json
from typing import Any

from client import Site
from repositories import Json
from uploading import listings

OPTIONS = ("--private-addresses", "yes", "--rate", "60000")
DOI = "https://doi.org/10.5072/"


def harvest(site: Site, url: str, *options: str, status: int = 0) -> Json:
    result = site.fedcat("publish", url, *OPTIONS, "--tries", "1", "--json", *options, status=status)
    return json.loads(result.stdout) if result.stdout else {}


def by_title(site: Site) -> dict[str, Any]:
    return {next(iter(one["title"].values())): one for one in listings(site).values()}


def public_titles(site: Site) -> set[str]:
    exported = json.loads(site.fedcat("export", "--format", "datajson").stdout)["dataset"]
    return {one["title"] for one in exported if one["accessLevel"] == "public"}


def download(site: Site, name: str) -> str:
    site.fedcat("get", name, "--output", site.work / "got", "--private-addresses", "yes")
    (path,) = (site.work / "got").rglob("*.csv")
    return path.read_text()

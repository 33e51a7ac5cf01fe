#!/usr/bin/env python3
"""All pages of the lists of the portals in PAGING are read.

docs/reference/tested-systems.md names the origin of each envelope.  When a later page fails, nothing is withdrawn.
"""
from __future__ import annotations

import http.server
import itertools
import json
import os
import pathlib
import subprocess
import tempfile
import threading
import urllib.parse
from typing import Any

FEDCAT = pathlib.Path(os.environ.get("top_builddir", ".")).resolve() / "fedcat"
TOTAL, SIZE = 47, 20
COUNTER = itertools.count()  # for values that change at each request

# The parameter that selects a page, its first value, and its increment.
PAGING = {"socrata": ("offset", 0, SIZE), "opendatasoft": ("offset", 0, SIZE), "arcgis": ("start", 1, SIZE),
          "geonode": ("page", 1, 1), "stac": ("token", 0, 1), "pxweb": ("pageNumber", 1, 1),
          "huggingface": ("cursor", 0, 1), "pure": ("token", 0, 1), "udata": ("page", 1, 1),
          "hub": ("startindex", 1, SIZE), "piveau": ("page", 0, 1)}


def envelope(portal: str, numbers: range, link: str | None) -> Any:
    names = [(f"sets-{n:04}", f"Wells {n}") for n in numbers]
    links = [{"rel": "next", "href": link}] if link else []
    return {
        "socrata": {"resultSetSize": TOTAL, "results": [
            {"resource": {"id": key, "name": title, "type": "dataset"}, "classification": {},
             "metadata": {"domain": "data.example.org"}} for key, title in names]},
        "opendatasoft": {"total_count": TOTAL, "results": [
            {"dataset_id": key, "features": [], "visibility": "domain", "has_records": True, "data_visible": True,
             "attachments": [], "alternative_exports": [], "fields": [],
             "metas": {"default": {"title": title, "update_frequency": "ANNUAL_2", "records_count": next(COUNTER)}}}
            for key, title in names]},
        "udata": {"page": numbers.start // SIZE + 1, "page_size": SIZE, "total": TOTAL, "next_page": link, "data": [
            {"id": key, "slug": key, "title": title, "private": False, "archived": None, "access_type": "open",
             "resources": [], "metrics": {"views": next(COUNTER)}} for key, title in names]},
        "hub": {"type": "FeatureCollection", "features": [
            {"id": key, "type": "Feature", "geometry": None, "time": None, "links": [], "properties": {
                "id": key, "title": title, "owner": "gis", "type": "CSV", "typeKeywords": [], "access": "public"}}
            for key, title in names], "numberMatched": TOTAL, "numberReturned": len(names), "links": links},
        "piveau": {"result": {"count": TOTAL, "results": [
            {"id": key, "index": "dataset", "title": {"en": title}, "translation_meta": {"details": {}}}
            for key, title in names]}},
        "arcgis": {"total": TOTAL, "start": numbers.start + 1, "nextStart": numbers.stop + 1 if link else -1,
                   "results": [{"id": key, "title": title, "owner": "gis", "type": "CSV", "typeKeywords": ["CSV"]}
                               for key, title in names]},
        "geonode": {"links": {"next": link, "previous": None}, "total": TOTAL, "page_size": SIZE, "datasets": [
            {"uuid": key, "title": title, "resource_type": "dataset", "detail_url": f"/layers/{key}"}
            for key, title in names]},
        "stac": {"links": links, "context": {"limit": SIZE, "matched": TOTAL, "returned": len(names)}, "collections": [
            {"id": key, "title": title, "type": "Collection", "stac_version": "1.0.0", "extent": {}}
            for key, title in names]},
        "pxweb": {"language": "en", "links": [{"rel": "self", "href": "/pxweb/list"}],
                  "tables": [{"id": key, "label": title, "firstPeriod": "2020"} for key, title in names],
                  "page": {"pageSize": SIZE, "totalElements": TOTAL, "totalPages": 3, "links": links}},
        "huggingface": [{"id": key, "tags": ["license:mit"]} for key, _ in names],
        "pure": {"count": TOTAL, "navigationLinks": [{"ref": "next", "href": link}] if link else [], "items": [
            {"pureId": n, "uuid": key, "title": {"en_GB": title}} for n, (key, title) in zip(numbers, names)]},
    }[portal]


class Handler(http.server.BaseHTTPRequestHandler):
    is_failing = False

    def do_GET(self) -> None:
        url = urllib.parse.urlsplit(self.path)
        portal = url.path.split("/")[1]
        name, first, step = PAGING[portal]
        value = int(dict(urllib.parse.parse_qsl(url.query)).get(name, first))
        start = (value - first) * SIZE // step
        link = f"http://{self.headers['Host']}{url.path}?{name}={value + step}" if start + SIZE < TOTAL else None
        body = json.dumps(envelope(portal, range(start, min(start + SIZE, TOTAL)), link)).encode()
        self.send_response(503 if self.is_failing and start > 0 else 200)
        if portal == "huggingface" and link:
            self.send_header("Link", f'<{link}>; rel="next"')
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: object) -> None:
        pass


def check(portal: str, url: str, work: pathlib.Path) -> None:
    def fedcat(*words: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([FEDCAT, *words, "--dir", work / "a"], capture_output=True, text=True, check=False)

    subprocess.run([FEDCAT, "federation", "create", "Test", "--out", work, "--member", "a=A,country=KE"], check=True,
                   stdout=subprocess.DEVNULL)
    exports = []
    for Handler.is_failing in (False, True):
        result = fedcat("publish", f"{url}/{portal}/list", "--private-addresses", "given", "--rate", "60000",
                        "--tries", "1", "--withdraw-missing", "--yes")
        rows = [json.loads(line) for line in fedcat("export", "--format", "native").stdout.splitlines()]
        assert len(rows) == TOTAL and (result.returncode != 0) == Handler.is_failing, (portal, len(rows), result)
        exports.append([row["listing"] for row in rows])
    assert exports[0] == exports[1], portal
    if portal == "opendatasoft":
        assert "half-yearly" in fedcat("show", "a/sets-0000").stdout
    if portal == "geonode":
        assert rows[0]["listing"]["landingPage"] == f"{url}/layers/{rows[0]['id']}", rows[0]


def main() -> None:
    os.environ["no_proxy"] = "127.0.0.1"
    server = http.server.HTTPServer(("127.0.0.1", 0), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    for portal in PAGING:
        with tempfile.TemporaryDirectory() as work:
            check(portal, f"http://127.0.0.1:{server.server_port}", pathlib.Path(work) / "fed")


if __name__ == "__main__":
    main()

"""CKAN 2.12 with ckanext-dcat and ckanext-harvest.  tests/real/test_ckan.py compares it with the real program."""
from __future__ import annotations

import copy
import http.server
import json
import re
import threading
import urllib.parse
import urllib.request
import uuid
from typing import Any

Json = dict[str, Any]
PAGE = "<!DOCTYPE html><html><body>CKAN</body></html>"
NOT_FOUND = {"__type": "Not Found Error", "message": "Not found"}
LICENCES = {"cc-nc": "http://creativecommons.org/licenses/by-nc/2.0/"}


class Refusal(Exception):
    pass


def extras(package: Json) -> dict[str, str]:
    return {extra["key"]: extra["value"] for extra in package["extras"]}


def pairs(**values: str) -> list[Json]:
    return [{"key": key, "value": value} for key, value in values.items()]


class Ckan(http.server.ThreadingHTTPServer):
    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.tables: dict[str, dict[str, Json]] = {"package": {}, "organization": {}, "group": {}}
        self.index: dict[str, Json] = {}  # in order of change; a renamed organisation or group does not update it
        self.count = 0
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def find(self, kind: str, name: str | None) -> Json:
        for one in self.tables[kind].values():
            if name in (one["id"], one["name"]):
                return one
        raise Refusal(404, NOT_FOUND)

    def describe(self, package: Json) -> Json:
        owner = self.find("organization", package["owner_org"])
        shown = {"type": "dataset", "state": "active", "private": False, "notes": None, "url": None, "extras": [],
                 "resources": [], **package, "owner_org": owner["id"], "organization": owner,
                 "groups": [self.find("group", group["id"]) for group in package.get("groups", [])]}
        if package.get("license_id") in LICENCES:
            shown["license_url"] = LICENCES[package["license_id"]]
        return copy.deepcopy(shown)

    def act(self, action: str, **fields: Any) -> Any:
        kind, verb = action.replace("dataset", "package").split("_")
        if verb == "search":
            return self.search(fields)
        if verb == "create":
            self.count += 1
            fields.setdefault("id", str(uuid.uuid5(uuid.NAMESPACE_URL, str(self.count))))
            self.tables[kind][fields["id"]] = fields
        one = self.find(kind, fields.get("id"))
        if verb == "patch":
            one.update(fields, id=one["id"])
        if verb != "show" and kind == "package":
            self.index.pop(one["id"], None)
        if verb == "purge":
            return self.tables[kind].pop(one["id"])
        if verb != "show" and kind == "package":
            self.index[one["id"]] = self.describe(one)
            one["owner_org"] = self.index[one["id"]]["owner_org"]
        return self.describe(one) if kind == "package" else dict(one)

    def harvest(self, name: str, kind: str, url: str, owner: str) -> None:
        """Copy a node's datasets.  The DCAT harvester gives them new ids, and names them by their URI."""
        with urllib.request.urlopen(url.removesuffix("/catalog.ttl") + "/api/3/action/package_search") as response:
            packages = json.load(response)["result"]["results"]
        for package in packages:
            kept = {key: package[key] for key in ("id", "name", "title", "notes", "url", "license_id", "resources")}
            fields = extras(package)
            if kind == "dcat_rdf":
                del kept["id"], kept["license_id"]
                fields = dict.fromkeys(("guid", "uri", "identifier"), fields["uri"])
            self.act("package_create", **kept, owner_org=owner, extras=pairs(**fields, harvest_source_title=name))

    def search(self, query: Json) -> Json:
        if unknown := sorted(set(query) - {"q", "fq", "rows", "start", "sort"}):
            raise Refusal(400, {"__type": "Search Query Error",
                                "message": f'Search Query is invalid: "Invalid search parameters: {unknown}"'})
        if not str(query.get("rows", 10)).isdigit():
            raise Refusal(409, {"__type": "Validation Error",
                                "rows": ["Invalid integer", "Please enter an integer value"]})
        found = [package for package in reversed(self.index.values()) if not package["private"]]
        for field, values in re.findall(r'(\w+):(\(.*?\)|\S+)', query.get("fq", "")):
            wanted = set(re.findall(r"[\w-]+", values))
            found = [package for package in found if wanted & {
                "owner_org": {package["owner_org"]}, "organization": {package["organization"]["name"]},
                "groups": {group["name"] for group in package["groups"]}}[field]]
        if query.get("sort") == "id asc":
            found.sort(key=lambda package: package["id"])
        rows = min(int(query.get("rows", 10)), 1000)
        return {"count": len(found), "results": found[int(query.get("start", 0)):][:rows]}

    def turtle(self, package: Json) -> str:
        fields = extras(package)
        name = fields.get("identifier") or fields.get("guid") or package["id"]
        files = "".join(f" ; dcat:distribution [ dcat:accessURL <{file['url']}> ]" for file in package["resources"])
        return (f"<{fields.get('uri') or self.url + '/dataset/' + package['id']}> a dcat:Dataset ; "
                f"dct:identifier {json.dumps(name)} ; dct:title {json.dumps(package['title'])} ; "
                f"dct:description {json.dumps(package['notes'] or '')}{files} .\n")

    def answer(self, path: str, query: Json) -> tuple[int, str, str]:
        _, first, *rest = path.split("/")
        if path.startswith("/api/3/action/"):
            if not re.fullmatch("package_search|(package|organization|group)_show", rest[-1]):
                return 400, "application/json", json.dumps(f"Bad request: Action name not known: {rest[-1]}")
            try:
                result = self.act(rest[-1], **query)
                if result.get("private"):
                    raise Refusal(403, {"__type": "Authorization Error", "message": "Access denied"})
                return 200, "application/json", json.dumps({"help": self.url, "success": True, "result": result})
            except Refusal as refusal:
                status, error = refusal.args
                return status, "application/json", json.dumps({"help": self.url, "success": False, "error": error})
        packages = self.search({"rows": 100, "start": 100 * (int(query.get("page", 1)) - 1)})["results"]
        if path == "/catalog.ttl":
            return 200, "text/turtle", ("@prefix dcat: <http://www.w3.org/ns/dcat#> .\n"
                                        "@prefix dct: <http://purl.org/dc/terms/> .\n"
                                        + "".join(map(self.turtle, packages)))
        if path == "/dcat.json":  # only harvested datasets have an identifier
            return 200, "application/json", json.dumps([
                {"title": one["title"], "description": one["notes"], "landingPage": one["url"], "keyword": [],
                 "publisher": {}, "creator": {},
                 "distribution": [{"accessURL": file["url"]} for file in one["resources"]],
                 **({"identifier": extras(one)["guid"]} if "guid" in extras(one) else {})} for one in packages])
        names = [one["name"] for one in self.tables.get(first, {}).values()]
        return 200 if path == "/" or (len(rest) == 1 and rest[0] in names) else 404, "text/html", PAGE


class Handler(http.server.BaseHTTPRequestHandler):
    server: Ckan

    def do_GET(self) -> None:
        url = urllib.parse.urlsplit(self.path)
        status, kind, text = self.server.answer(url.path, dict(urllib.parse.parse_qsl(url.query)))
        self.send_response(status)
        self.send_header("Content-Type", kind)
        self.send_header("Content-Length", str(len(text.encode())))
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, *_: object) -> None:
        pass

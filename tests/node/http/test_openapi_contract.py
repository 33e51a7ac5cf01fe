#!/usr/bin/env python3
"""The OpenAPI document is the contract, according to other projects' validators, Schemathesis and a generated client.

The catalogue has copies at another member, equal titles, a series, translations, earlier versions and a withdrawal.
"""
import copy
import http.client
import importlib
import io
import json
import os
import pathlib
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any
from urllib.parse import quote

import openapi_spec_validator
from jsonschema import Draft202012Validator

sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "editor"))
os.environ["no_proxy"] = "*"
from client import Site, wait_for  # noqa: E402
from runner import run_tests  # noqa: E402
from translator import Translator  # noqa: E402

SEED = os.environ.get("TEST_SEED", "1")
PROGRAMS = pathlib.Path(sys.executable).parent
OWN, LISTING = "/api/v1/listings/{id}", "/api/v1/listings/{member}/{id}"
WATER = {"title": {"en": "Water levels"}, "description": {"en": "Daily water levels of the lake."}, "language": ["en"],
         "license": "CC-BY-4.0", "identifier": ["https://doi.org/10.5072/water"], "modified": "2024-05-01",
         "landingPage": "https://example.org/water", "spatial": [{"country": "KE"}], "keyword": {"en": ["lake"]},
         "temporal": [{"start": "2020", "end": "2024"}], "publisher": {"name": {"en": "Lake Office"}},
         "distribution": [{"downloadURL": "https://example.org/water.csv", "format": "CSV", "extra": {
             "schema": {"fields": [{"name": "gauge", "type": "number", "description": "Height of the staff"}]}}}]}
LISTINGS: dict[str, Any] = {
    "water": WATER,
    "eau": {"title": {"fr": "Qualité de l'eau potable"}, "language": ["fr"], "description": {"fr": "Analyses."}},
    "agua": {"title": {"es": "Consumo de agua"}, "language": ["es"], "license": "CC-BY-NC-4.0"},
    "elbe": {"title": {"de": "Wasser der Elbe"}, "language": ["de"]},
    "sold": {"title": {"en": "Water prices"}, "accessRights": "restricted", "extra": {"accessFee": "EUR 9"}},
    "gone": {"title": {"en": "Water wells"}},
    **{f"twin-{number}": {"title": {"en": "Water meters"}} for number in (1, 2)},
    **{f"rain/{year}": {"title": {"en": f"Rain water {year}"}} for year in range(2020, 2025)}}
SEARCHES = ["", "q=water", "q=water&copies=yes&explain=1&facets=all", "q=water+levels&lang=en&others=5&copies=yes",
            "q=water&translate=only", "q=eau&lang=fr", "q=agua&lang=es&usage=commercial", "q=water+Kenya+2021",
            "q=watr", "q=elbe&lang=en", "q=gauge",
            "q=water&limit=2&like=all", "q=rain&sort=modified", "q=water+zebra&partial=all",
            "q=water&time=1990..2030&bbox=0,0,50,50", "q=water&semantic=yes", "q=maji&lang=sw", "q=water&lang=xx",
            "member=nbs&member=uni&usage=no:commercial&facets=licence,publisher"]
EXAMPLES = {"URL": "https://example.org/a", "ISO 8601": "2024-05", "BCP 47": "en", "ISO 3166": "KE"}


def close(schema: Any) -> Any:
    """The document permits further fields, for later releases.  This release must declare all that it sends."""
    if isinstance(schema, list):
        return [close(each) for each in schema]
    if not isinstance(schema, dict):
        return schema
    closed = {key: close(value) for key, value in schema.items()}
    return closed | {"additionalProperties": False} if "type" in schema and "properties" in schema else closed


class Api:
    """Sends requests, and validates each response against the document."""

    def __init__(self, site: Site, token: str) -> None:
        self.token = token
        self.address = dict(line.split()[:2] for line in (site.dir / "addresses").read_text().splitlines())["http"]
        self.document = json.loads(self.send("GET", "/api/openapi.json")[1])
        self._strict = close(self.document)

    def send(self, method: str, target: str, body: bytes | None = None,
             **headers: str) -> tuple[http.client.HTTPResponse, bytes]:
        connection = http.client.HTTPConnection(self.address)
        connection.request(method, target, body, {"Authorization": f"Bearer {self.token}", **headers})
        response = connection.getresponse()
        return response, response.read()

    def validator(self, schema: Any) -> Draft202012Validator:
        return Draft202012Validator({**schema, "components": self._strict["components"]})

    def call(self, status: int, method: str, path: str, query: str = "", body: Any = None, **names: str) -> Any:
        target = path.format(**{name: quote(value, safe="") for name, value in names.items()}) + f"?{query}"
        response, text = self.send(method, target, json.dumps(body).encode() if isinstance(body, dict) else body)
        assert response.status == status, (method, target, response.status, text)
        responses = self._strict["paths"][path][method.lower()]["responses"]
        content = responses.get(str(status), responses["default"])["content"]
        schema = content[response.headers.get_content_type()]["schema"]
        if status >= 400:  # an error may have further fields, such as a file's report
            schema = self.document["components"]["schemas"]["problem"]
        value = json.loads(text)
        errors = [f"{error.json_path}: {error.message[:200]}" for error in self.validator(schema).iter_errors(value)]
        assert not errors, (method, target, errors)
        return value


def test_the_document_is_valid(api: Api) -> None:
    openapi_spec_validator.validate(api.document)
    openapi_spec_validator.validate(json.loads(api.send("GET", "/ogc/api")[1]))
    tags = {path: [tag for operation in item.values() for tag in operation["tags"]]
            for path, item in api.document["paths"].items()}
    assert {tag for each in tags.values() for tag in each} == {tag["name"] for tag in api.document["tags"]}
    assert tags["/logo"] == tags["/world.svg"] == ["site"] and tags["/api/v1/search"] == ["search"]


def test_searches(api: Api) -> None:
    found = [api.call(200, "GET", "/api/v1/search", query) for query in SEARCHES]
    others = [hit for each in found for hit in each.get("others", {}).get("hits", [])]
    hits = [hit for each in found for hit in each["hits"]]
    unseen = {"copies", "like", "title_translation", "column", "fee", "usage"} - {key for hit in hits for key in hit}
    assert not unseen, unseen
    assert others and all(api.send("GET", hit[link])[0].status == 200 for hit in others for link in ("receipt", "log"))
    api.call(400, "GET", "/api/v1/search", "cursor=x")


def test_listings_and_their_versions(api: Api) -> None:
    states = set()
    for name in LISTINGS:
        api.call(410 if name == "gone" else 200, "GET", LISTING, "lang=en", member="nbs", id=name)
        api.call(410 if name == "gone" else 200, "GET", OWN, id=name)
        for version in api.call(200, "GET", LISTING + "/history", member="nbs", id=name)["versions"]:
            if name != "gone":
                states.add(api.call(200, "GET", LISTING, f"entry={version['number']}", member="nbs", id=name)["state"])
    assert states == {"current", "superseded"}
    api.call(200, "GET", LISTING, member="uni", id="copy")
    api.call(404, "GET", LISTING, member="nbs", id="absent")


def test_other_reads(api: Api) -> None:
    for path, query in [("/api/v1/status", ""), ("/api/v1/members", ""), ("/api/v1/nodes", ""), ("/api/v1/hidden", ""),
                        ("/api/v1/coverage", ""), ("/api/v1/coverage", "by=place"), ("/api/v1/suggest", "q=wa"),
                        ("/api/v1/usage", "member=nbs"), ("/feed.json", ""), ("/feed.json", "q=water&limit=2")]:
        api.call(200, "GET", path, query)


def test_writes(api: Api) -> None:
    assert api.call(201, "PUT", OWN, body=WATER, id="written")["outcome"] == "new"
    assert api.call(200, "PUT", OWN, body=WATER | {"accessRights": "restricted"}, id="written")["questions"]
    api.call(403, "PUT", LISTING, body=WATER, member="uni", id="copy")
    assert api.call(201, "PUT", LISTING, body=WATER, member="nbs", id="qualified")["id"] == "qualified"
    assert api.call(200, "DELETE", OWN, "reason=Test", id="written")["outcome"] == "withdrawn"
    table = b"ID,Title,Licence,Access,Colour\nt1,Tea,CC BY 4.0,public,red\nt2,,CC BY 4.0,public,red\nt3,Oats,,odd,red\n"
    for query in "dry_run=true", "":
        report = api.call(200, "POST", "/api/v1/listings", query, table)
        assert (report["new"], report["rejected"]) == (1, 1) and report["questions"], report
    api.call(200, "POST", "/api/v1/listings", "dry_run=true", table.replace(b"Tea", b"Green tea"))
    api.call(200, "POST", "/api/v1/listings", body={"id": "native", "listing": {"title": {"en": "Native"}}})


def test_the_node_agrees_with_the_schema_of_a_listing(api: Api) -> None:
    """A listing with every declared property is accepted.  With another type in any one of them, it is not."""
    schemas = api.document["components"]["schemas"]

    def example(schema: Any) -> Any:
        if "$ref" in schema:
            return example(schemas[schema["$ref"].rpartition("/")[2]])
        if schema["type"] == "array":
            return [example(schema["items"]) for _ in range(schema["minItems"])]
        if "additionalProperties" in schema:
            return {"en": example(schema["additionalProperties"])}
        if schema["type"] == "object":
            return {name: example(each) for name, each in schema.get("properties", {}).items()}
        named = [text for standard, text in EXAMPLES.items() if standard in schema.get("description", "")]
        return [*named, "a"][0] if schema["type"] == "string" else 1

    def places(value: Any) -> Iterator[tuple[Any, Any]]:
        for key in list(value) if isinstance(value, dict) else range(len(value)) if isinstance(value, list) else ():
            yield value, key
            yield from places(value[key])

    listing, validator = example(schemas["listing"]), api.validator({"$ref": "#/components/schemas/listing"})
    assert validator.is_valid(listing) and len(list(places(listing))) > 100
    api.call(201, "PUT", OWN, "answer=links=yes", listing, id="complete")
    assert api.call(200, "GET", OWN, id="complete") == listing
    for parent, key in places(changed := copy.deepcopy(listing)):
        value = parent[key]
        parent[key] = 1 if isinstance(value, str) else "a"
        assert not validator.is_valid(changed), key
        api.call(422, "PUT", OWN, "answer=links=yes", changed, id="complete")
        parent[key] = value


def test_a_generated_client(site: Site, api: Api) -> None:
    wanted = {"search", "listings", "publishing"}
    paths = {path: {method: operation for method, operation in item.items() if wanted & set(operation["tags"])}
             for path, item in api.document["paths"].items()}
    (site.work / "api.json").write_text(json.dumps(api.document | {"paths": paths}))
    (site.work / "generator.json").write_text('{"post_hooks": []}')  # the hooks only format the code
    subprocess.run([PROGRAMS / "openapi-python-client", "generate", "--path", "api.json", "--config", "generator.json",
                    "--meta", "none", "--output-path", "generated", "--fail-on-warning"], cwd=site.work, check=True)
    sys.path.append(str(site.work))
    package, models, types, search, listing, own, put, publish = (
        importlib.import_module(f"generated{name}") for name in (
            "", ".models", ".types", ".api.search.search", ".api.listings.listing", ".api.listings.own",
            ".api.publishing.put", ".api.publishing.publish"))
    client = package.AuthenticatedClient(f"http://{api.address}", token=api.token)

    found = search.sync(client=client, q="water", member=["nbs", "uni"], like="all")
    assert "water" in [hit.id for hit in found.hits] and "agua" in [hit.id for hit in found.others.hits], found
    assert listing.sync("nbs", "water", client=client).listing.distribution[0].format_ == "CSV"

    tea = models.Listing(title=models.Texts.from_dict({"en": "Tea"}), license_="CC0-1.0")
    assert put.sync("tea", client=client, body=tea, if_none_match="*").outcome == "new"
    read = own.sync_detailed("tea", client=client)
    read.parsed.version = "2"
    assert put.sync("tea", client=client, body=read.parsed, if_match=read.headers["ETag"]).outcome == "changed"
    assert put.sync("tea", client=client, body=tea, if_match=read.headers["ETag"]).status == 412

    table = types.File(io.BytesIO(b"Key,Caption,Licence\nmillet,Millet harvest,CC BY 4.0\n"))
    report = publish.sync(client=client, body=table, map_=["Key=identifier", "Caption=title"])
    assert report.to_dict().get("new") == 1, report.to_dict()
    assert list(own.sync("millet", client=client).title.to_dict().values()) == ["Millet harvest"]


def test_schemathesis(site: Site, api: Api) -> None:
    """Three checks do not apply, and test_openapi_limits.py checks the ranges and methods instead.

    A schema cannot express the syntax of a cursor, a period or a query, so the node refuses some requests that the
    schema permits.  The node ignores a parameter that is empty or has no effect.  An id may contain slashes, so PUT
    applies to paths that the document lists only for GET.
    """
    print("seed", SEED, flush=True)
    # Random names would give only status 404.  The writes must not withdraw the listing that the reads use.
    (site.work / "schemathesis.toml").write_text(
        '[parameters]\n"path.member" = "nbs"\n"path.id" = "water"\n"path.collection" = "nbs"\n'
        '[[operations]]\ninclude-tag = "publishing"\nparameters = {"path.id" = "sold"}\n')
    subprocess.run([PROGRAMS / "st", "run", f"http://{api.address}/api/openapi.json",
                    "--header", f"Authorization: Bearer {api.token}",
                    "--exclude-checks", "positive_data_acceptance,negative_data_rejection,unsupported_method",
                    "--phases", os.environ.get("SCHEMATHESIS_PHASES", "fuzzing"), "--max-examples", "5", "--seed", SEED,
                    "--workers", "1", "--max-redirects", "0", "--no-shrink", "--no-color"], cwd=site.work, check=True)


@contextmanager
def catalogue() -> Iterator[dict[str, Any]]:
    site = Site(start=False)
    site.others = ["uni=University,country=UG"]
    with site:
        (site.work / "copy.jsonl").write_text(json.dumps({"id": "copy", "listing": WATER}) + "\n")
        for command in (["publish", "copy.jsonl", "--force-new-log"], ["bundle", "export", "uni.bundle"]):
            subprocess.run([site.build / "fedcat", *command, "--dir", site.dir.parent / "uni"], cwd=site.work,
                           env=site.environment, stdout=subprocess.DEVNULL, check=True)
        site.publish([{"id": "water", "listing": WATER | {"version": "1"}}], "--force-new-log")
        site.publish([{"id": "elbe", "listing": LISTINGS["elbe"]}])
        site.fedcat("translate", "--to", "en", *Translator().options)
        site.publish([{"id": name, "listing": listing} for name, listing in LISTINGS.items()])
        site.fedcat("withdraw", "gone", "--reason", "Replaced")
        site.fedcat("bundle", "import", site.work / "uni.bundle")
        token = site.fedcat("token", "make", "test").stdout.strip()
        site.start_node("--embedder=off")
        api = Api(site, token)
        wait_for(lambda: api.call(200, "GET", "/api/v1/search", "like=all")["total"] == len(LISTINGS), "the index")
        yield {"site": site, "api": api}


if __name__ == "__main__":
    run_tests(catalogue)

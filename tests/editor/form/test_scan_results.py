#!/usr/bin/env python3
"""The results of a scan survive every way of publishing, and appear in searches and exports."""
from __future__ import annotations

import contextlib
import copy
import http.server
import json
import pathlib
import sys
import threading
from collections.abc import Iterator
from typing import Any

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Site  # noqa: E402
from runner import run_tests  # noqa: E402
from uploading import listings, publish, review, upload  # noqa: E402
from node_requests import ask, fetch, publish_file, put  # noqa: E402

SHA = "0123456789abcdef" * 4
FIELDS = [{"name": "county", "type": "string"}, {"name": "grainMoisture <%>", "type": "number"}]
RECORD = {"date": "2026-01-02", "size": 70, "rows": 1234, "sha256": SHA, "added": ["byteSize", "checksum", "schema"]}
RESULTS = {"byteSize": 70, "checksum": {"algorithm": "sha256", "value": SHA},
           "extra": {"schema": {"fields": FIELDS}, "fedcat:scan": RECORD}}


def source(title: str = "Rice", access: str = "public", **file: Any) -> bytes:
    return json.dumps({"@type": "dcat:Catalog", "dataset": [{
        "identifier": "rice", "title": title, "accessLevel": access,
        "distribution": [{"downloadURL": "https://example.org/rice.csv", **file}]}]}).encode()


def scanned_item(site: Site) -> dict[str, Any]:
    current = ask(site, {"op": "version", "id": "rice"})
    current["listing"]["distribution"][0].update(copy.deepcopy(RESULTS))
    return {"id": "rice", "listing": current["listing"], "operation": "derive", "expects": "entry",
            "entry": current["entry"]}


def reset(site: Site) -> None:
    publish_file(site, source(modified="2000-01-01"))
    publish_file(site, source())
    assert put(site, scanned_item(site))["changed"] == 1


def file_of(site: Site) -> Any:
    return listings(site)["rice"]["distribution"][0]


def has_results(site: Site) -> bool:
    file = file_of(site)
    kept = {key: file[key] for key in RESULTS if key in file}
    assert kept in (RESULTS, {}), file
    return bool(kept)


def test_publish(site: Site) -> None:
    for options in (["--dry-run"], []):
        assert publish_file(site, source(), *options) == (0, 1)
        assert publish_file(site, source("Maize"), *options) == (1, 0) and has_results(site)
    for changed in (source(modified="2026-05-01"), source(downloadURL="https://example.org/2.csv"),
                    source(access="restricted public")):
        reset(site)
        assert publish_file(site, changed, "--answer", "links=yes") == (1, 0) and not has_results(site)
    assert put(site, scanned_item(site))["unchanged"] == 1, "a restricted file got results"
    publish_file(site, source(**RESULTS["extra"]))  # type: ignore[arg-type]
    assert not has_results(site), "a source posed as a scan"


def test_new_results(site: Site) -> None:
    item = scanned_item(site)
    assert put(site, item)["unchanged"] == 1
    item["listing"]["distribution"][0]["extra"]["fedcat:scan"]["rows"] = 5
    assert "item 0" in str(put(site, {key: item[key] for key in item if key != "expects"}))
    assert put(site, {**item, "operation": "edit"})["unchanged"] == 1
    assert put(site, item)["changed"] == 1 and file_of(site)["extra"]["fedcat:scan"]["rows"] == 5
    item = scanned_item(site)
    publish_file(site, source("Maize"))
    assert "expected entry" in str(put(site, item)) and listings(site)["rice"]["title"] == {"und": "Maize"}


def test_harvest_and_push(site: Site) -> None:
    class Portal(http.server.BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response(200 if self.path == "/data.json" else 404)
            self.send_header("Content-Length", str(len(source())))
            self.end_headers()
            self.wfile.write(source())

    with http.server.HTTPServer(("127.0.0.1", 0), Portal) as portal:
        threading.Thread(target=portal.serve_forever, daemon=True).start()
        site.environment["no_proxy"] = "127.0.0.1"
        report = site.json("publish", f"http://127.0.0.1:{portal.server_port}/data.json", "--private-addresses", "yes")
        portal.shutdown()
    assert (report["changed"], report["unchanged"]) == (0, 1), report
    token = site.fedcat("token", "make", "library").stdout.strip()
    listing = listings(site)["rice"]
    listing["distribution"] = [{"downloadURL": "https://example.org/rice.csv"}]
    for title, outcome in (("Rice", "unchanged"), ("Maize", "changed")):
        body = json.dumps({**listing, "title": {"und": title}}).encode()
        assert json.loads(fetch(site, "/api/v1/listings/rice", body, token))["outcome"] == outcome
        assert has_results(site)


def test_exports(site: Site) -> None:
    texts = {}
    for name in ("jsonld", "turtle", "rdfxml", "ntriples", "datajson", "dcat-us-3", "ckan", "native"):
        text = texts[name] = site.fedcat("export", "--format", name).stdout
        assert all(word in text for word in (SHA, "1234", "grainMoisture")), text
        assert publish_file(site, text.encode(), name="export") == (0, 1), name
    for name in ("datajson", "dcat-us-3"):
        file = json.loads(texts[name])["dataset"][0]["distribution"][0]
        assert (int(file["byteSize"]), file["rowCount"], file["schema"]) == (70, 1234, {"fields": FIELDS}), file
        assert SHA in file["checksum"].values() and "fedcat:scan" not in file, file
    said = "\n".join(line for line in texts["ntriples"].splitlines() if "urn:fedcat:exact" not in line)
    for words in ('#byteSize> "70"', f'#checksumValue> "{SHA}"', "#checksumAlgorithm_sha256>", '"1234 rows"',
                  'csvw#title> "grainMoisture <%>"', "csvw#datatype> <http://www.w3.org/2001/XMLSchema#double>"):
        assert words in said and "fedcat:scan" not in said, (words, said)

    package = json.loads(fetch(site, "/api/3/action/package_show?id=nbs_rice"))["result"]
    del package["fedcat:exact"]
    file = package["resources"][0]
    assert [file[key] for key in ("size", "hash", "hash_algorithm", "total_record_count", "schema")] == [
        70, SHA, "sha256", 1234, {"fields": FIELDS}], file
    croissant = json.loads(fetch(site, "/listing/nbs/rice.croissant.json"))
    file, table = croissant["distribution"][0], croissant["recordSet"][0]
    assert (file["sha256"], file["contentSize"], file["encodingFormat"]) == (SHA, "70 B", "text/csv"), file
    assert table["description"] == "1234 rows" and [f["dataType"] for f in table["field"]] == ["sc:Text", "sc:Float"]
    page = fetch(site, "/listing/nbs/rice")
    dataset = json.loads(page.split("application/ld+json")[-1].partition(">")[2].partition("</script>")[0])
    file = dataset["distribution"][0]
    assert (file["sha256"], file["contentSize"], file["size"]["value"]) == (SHA, "70 B", 1234), file
    assert dataset["variableMeasured"] == [field["name"] for field in FIELDS]
    shown = " ".join(site.fedcat("show", "nbs/rice").stdout.split())
    assert "Scanned 2026-01-02 Rows 1234 Columns county (string), grainMoisture <%> (number)" in shown, shown
    assert SHA in shown and "fields" not in shown
    assert "fedcat:scan" not in f"{package}{croissant}{dataset}{shown}"
    assert "rice" in site.fedcat("search", "column:moisture").stdout


def test_editor(site: Site, user: Browser) -> None:
    assert "No dataset changes now" in review(upload(user, "data.json", source())).text
    workbook = user.get("/workbook/listings").body
    assert "nothing to publish" in review(upload(user, "book.xlsx", workbook)).text
    assert "Scan results" in review(upload(user, "data.json", source(modified="2026"))).text
    page = review(upload(user, "data.json", source("Maize")))
    assert "Maize" in page.text and SHA not in page.text and "fedcat:scan" not in page.text, page
    # A hosted member's browser signs the bytes in the plan.
    plans = (site.dir / "editor" / page.path.lstrip("/")).glob("plan*")
    assert sum(plan.read_bytes().count(b"fedcat:scan") for plan in plans) == 2, "only the old version has results"
    publish(page)
    assert has_results(site)

    form = user.get("/listing", {"id": "rice"})
    assert "fedcat:scan" not in form.text, form
    page = form.submit("Review changes", {"/title/und": "Millet", "/distribution/0/format": "CSV"})
    assert SHA not in page.text, page
    publish(page)
    assert has_results(site)
    form = user.get("/listing", {"id": "rice"})
    page = form.submit("Review changes", {"/distribution/0/downloadURL": "https://example.org/2.csv"})
    assert "fedcat:scan" not in page.text, page
    publish(page)
    assert not has_results(site)
    assert put(site, scanned_item(site))["changed"] == 1
    publish(user.get("/listing", {"id": "rice"}).submit("Review changes", {"/terms/access": "request"}))
    assert "distribution" not in listings(site)["rice"], "the results of a withheld link left an empty file"


@contextlib.contextmanager
def after_reset(site: Site) -> Iterator[None]:
    reset(site)
    yield


def main() -> None:
    with Site() as site:
        run_tests(after_reset, fresh=True, site=site, user=site.sign_in("amina"))


if __name__ == "__main__":
    main()

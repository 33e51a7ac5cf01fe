#!/usr/bin/env python3
"""Public samples of closed data, and the ways in which the full file must not become one."""
from __future__ import annotations

import gzip
import io
import json
import pathlib
import re
import subprocess
import sys
import urllib.request
import zipfile
from typing import Any

import openpyxl

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page, Site  # noqa: E402
from downloading import path_of, stored as with_file  # noqa: E402
from form.editing import BY, REVIEW, SAVE, edit, publish, stored  # noqa: E402
from inboxing import InboxSite  # noqa: E402
from review.reviewing import undo  # noqa: E402
from runner import run_tests  # noqa: E402
from uploading import listings, review as go_on, upload  # noqa: E402

ATTACH, REPLACE = "Attach a public sample", "Replace the sample"
OPEN = {"/terms/access": "open", "/license": BY}


def rates(mark: str, count: int = 8, heading: str = "id,port_name,price") -> bytes:
    return (heading + "\n" + "".join(f"R{n},{mark},{n}.5\n" for n in range(count))).encode()


def book(*counts: int, part: str = "", state: str = "hidden") -> bytes:
    """A workbook in which all sheets but the first have the given state."""
    workbook, content = openpyxl.Workbook(), io.BytesIO()
    for number, count in enumerate(counts):
        sheet = workbook.create_sheet() if number else workbook.worksheets[0]
        sheet.sheet_state = state if number else "visible"
        for row in [["route_name", "price"]] + [[f"S{number}R{n}", n] for n in range(count)]:
            sheet.append(row)
    workbook.save(content)
    if part:
        with zipfile.ZipFile(content, "a") as archive:
            archive.writestr(part, "<pivotCacheRecords/>")
    return content.getvalue()


def send(page: Page, content: bytes, name: str = "rates.csv") -> Page:
    return page.submit("Upload", files={"file": (name, content)})


def sell(site: InboxSite, name: str, **more: Any) -> None:
    site.publish([{"id": name, "listing": {"title": {"en": name}, "accessRights": "restricted", **more}}])


def attach(user: Browser, name: str, content: bytes, button: str = ATTACH, file: str = "rates.csv") -> Page:
    return send(edit(user, name).submit(button), content, file).submit(REVIEW)


def served(site: InboxSite, name: str, file: str = "sample-rates.csv") -> bytes | None:
    response = site.requester().get(path_of(name, file))
    assert response.status in (200, 404, 410), response
    return response.body if response.status == 200 else None


def is_kept(site: InboxSite, text: str) -> bool:
    return any(path.is_file() and text.encode() in path.read_bytes() for path in (site.dir / "editor").rglob("*"))


def problem(page: Page) -> str:
    assert page.all(".error-summary"), page
    return page.all(".error-summary")[0].text


def shown(review: Page) -> list[list[str]]:
    return [[cell.text for cell in row.all("bdi")] for part in review.all(".sample-rows") for row in part.all("tr")]


def public(site: InboxSite, path: str, body: Any = None) -> str:
    """The headers and body of a response from the node."""
    address = dict(line.split()[:2] for line in (site.dir / "addresses").read_text().splitlines())["http"]
    request = urllib.request.Request(f"http://{address}{path}", body and json.dumps(body).encode(),
                                     {"Content-Type": "application/json"})
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as response:
        return f"{response.headers}{response.read().decode()}"


def test_attach_replace_undo_copy_remove_and_erase(site: InboxSite, user: Browser) -> None:
    sell(site, "rates", modified="2020-01-01")
    first, second = rates("<b>Lamu"), rates("ann@example.org", heading="id,email,price")
    review = attach(user, "rates", first)
    assert shown(review) == [line.split(",") for line in first.decode().splitlines()], review
    assert "Anyone can download this sample" in review.text and "cannot show" not in review.text, review
    assert served(site, "rates") is None and not any("/files/" in a.attrs.get("href", "") for a in review.all("a"))
    publish(review)
    listing = stored(site, "rates")
    [file], [table] = listing["distribution"], listing["extra"]["tables"]
    assert listing["extra"]["sampleURL"] == file["downloadURL"] and file["title"] == {"und": "sample-rates.csv"}
    assert [column["name"] for column in table["columns"]] == ["id", "port_name", "price"]
    assert served(site, "rates") == first and "modified" not in file
    page = public(site, "/listing/nbs/rates")
    assert " data-sample" in page and "Download the sample" in page and "<h2>Files" not in page, page
    assert ATTACH not in edit(user, "rates").text and "no changes to save" in edit(user, "rates").submit(REVIEW).text

    form = send(edit(user, "rates").submit(REPLACE), second, "Sample_2027.csv")
    review = form.submit("Keep the column email").submit(REVIEW)
    assert "Email addresses in the column “email”: 8" in review.text and served(site, "rates") == first, review
    publish(review)
    assert served(site, "rates") == second
    assert {**stored(site, "rates"), "distribution": [file]} == listing and listing["modified"] == "2020-01-01"
    review = undo(user)
    assert shown(review)[1][1] == "<b>Lamu", review
    publish(review)
    assert served(site, "rates") == first and "sample-" not in edit(user, "rates").submit("Copy").html

    publish(edit(user, "rates").submit("Remove sample-rates.csv").submit(REVIEW))
    assert "sample" not in str(stored(site, "rates")) and served(site, "rates") is None
    publish(undo(user))
    assert stored(site, "rates") == listing and served(site, "rates") == first
    publish(user.get("/listing/erase", {"id": "rates"}).submit(REVIEW, {"confirm": "on"}))
    assert served(site, "rates") is None
    user.wait("/settings/files", lambda page: "rates" not in page.text)
    assert not is_kept(site, "Lamu")


def test_a_column_is_left_out(site: InboxSite, user: Browser) -> None:
    for name in "at-once", "later", "described":
        table = {"columns": [{"name": "id"}, {"name": "price"}]}
        sell(site, name, **({"extra": {"tables": [table]}} if name == "described" else {}))
        page = send(edit(user, name).submit(ATTACH), rates("Pemba"))
        if name == "later":
            publish(page.submit(REVIEW))
            page = edit(user, name)
        page = page.submit("Leave out port_name")
        assert "removed from the file" in page.text, page
        publish(page.submit(REVIEW, {one.attrs["name"]: "yes" for one in page.all("input")
                                     if one.attrs.get("name", "").endswith("/headings")}))
        assert "port_name" not in str(stored(site, name))
        publish(attach(user, name, rates("Mafia", 5), REPLACE))
        rows = [line.split(b",") for line in rates("Mafia", 5).splitlines()]
        assert "port_name" not in str(stored(site, name))
        assert served(site, name) == b"".join(b",".join(row[:1] + row[2:]) + b"\n" for row in rows)
    publish(edit(user, name).submit("Leave out price").submit(REVIEW))
    assert "price" not in str(stored(site, name))


def test_a_sample_counts_its_own_columns(site: InboxSite, user: Browser) -> None:
    sell(site, "narrow", extra={"tables": [{"columns": [{"name": name} for name in ("id", "port_name", "price")]}]})
    publish(attach(user, "narrow", b"id,port_name\nR1,Suva\nR2,Lautoka\n"))
    page = public(site, "/listing/nbs/narrow")
    assert re.findall(r"(\d+) columns", page)[0] == "2" and "price" in page, page


def test_a_file_called_sample_keeps_its_name(site: InboxSite, user: Browser) -> None:
    sell(site, "named")
    publish(attach(user, "named", rates("Pemba"), file="sample.csv"))
    assert served(site, "named", "sample.csv") == rates("Pemba")


def test_limits(site: InboxSite, user: Browser) -> None:
    sell(site, "limits")
    page, full = edit(user, "limits").submit(ATTACH), rates("Kilifi", 1001)
    for name, content, reason in (
            ("a.csv", full, "1,000 rows"), ("a.pdf", full, "1,000 rows"), ("a.xlsx", book(8, 993), "1,000 rows"),
            ("a.csv", full.replace(b"\n", b"\r").decode().encode("utf-16"), "1,000 rows"),
            ("a.jsonl", b'{"port": "Kilifi"}\n' * 1001, "1,000 rows"), ("a.csv", b"Kilifi\n" * 1002, "1,000 rows"),
            ("a.json", json.dumps({"data": [{"port": "Kilifi"}] * 1001}).encode(), "1,000 rows"),
            ("a.xml", b"<t>" + b"<port>Kilifi</port>" * 1001 + b"</t>", "1,000 rows"),
            ("a.csv", b'a,b\n1,"' + full, "rows"), ("a.csv.gz", gzip.compress(full), "cannot be counted"),
            ("a.xlsx", book(3, part="xl/pivotCache/pivotCacheRecords1.xml"), "pivot tables"),
            ("a.png", b"\0" * 5_000_001, "5 MB"), ("a.csv", b"<html>Kilifi", "cannot"),
            ("a.html", rates("x"), "cannot")):
        assert reason in problem(send(page, content, name)), name
    assert not is_kept(site, "Kilifi")
    assert len(shown(send(page, b"Rates of 2026\n\n" + rates("Tanga", 1000)).submit(REVIEW))) == 1002
    assert "Hidden sheets" in problem(send(page, book(8, 992), "a.xlsx").submit(REVIEW))
    review = send(page, book(8, 992, state="visible"), "a.xlsx").submit(REVIEW)
    assert shown(review)[-1] == ["S1R991", "991"] and "1,000 rows" in review.text
    for name, content in (("a.pdf", b"%PDF-1.4\n" + b"1 0 obj\n" * 2000),
                          ("a.json", json.dumps([dict.fromkeys("abcdefghij", 1)] * 1000, indent=1).encode())):
        assert "cannot show everything" in send(page, content, name).submit(REVIEW).text
    for name, text in ("a.json", '[{"port": "<b>港"}]'), ("a.xml", "<t><port>Tanga</port></t>"):
        review = send(page, text.encode(), name).submit(REVIEW)
        assert review.all(".sample-rows")[0].text == text, review
    assert "no space" in problem(send(page, b"\0" * 5_000_000, "a.png"))


def test_unclear_headings_are_a_question(site: InboxSite, user: Browser) -> None:
    for answer in "yes", "no":
        sell(site, answer)
        page = attach(user, answer, b"Zomba,Chala\nDedza,Lobi\nNtcheu,Bilila\n")
        publish(page.submit(REVIEW, {page.all(".headings")[0].all("input")[0].attrs["name"]: answer}))
        assert ("Zomba" in str(stored(site, answer))) == (answer == "yes") and served(site, answer)


def test_an_ordinary_upload_never_replaces_the_sample(site: InboxSite, user: Browser) -> None:
    sell(site, "same")
    publish(attach(user, "same", rates("Few")))
    full = rates("Malindi", 50)
    assert "was deleted" in send(edit(user, "same").submit("Attach a file"), full, "sample-rates.csv").text
    assert REPLACE in problem(send(user.get("/listing/file", {"id": "same", "replace": "sample-rates.csv"}), full))
    assert not is_kept(site, "Malindi")
    assert "needs a file or a link" in problem(edit(user, "same").submit(REVIEW, OPEN))
    publish(send(edit(user, "same").submit("Attach a file", OPEN), full, "sample-rates.csv").submit(REVIEW))
    assert served(site, "same", "sample-rates-2.csv") == full
    review = edit(user, "same").submit(REVIEW, {"/terms/access": "request"})
    assert "sample stays public" in review.text, review
    publish(review)
    assert served(site, "same") == rates("Few") and served(site, "same", "sample-rates-2.csv") is None


def test_an_ordinary_file_never_becomes_the_sample(site: InboxSite, user: Browser) -> None:
    url = site.ready["inbox"] + path_of("typed")
    site.publish([with_file(site, "typed", rates("Full"), accessRights="restricted")])
    assert "all of that file" in problem(edit(user, "typed").submit(REVIEW, {"/terms/sample": url}))
    page = send(user.get("/listing/file"), rates("Full"), "rows.csv").submit(SAVE, {"id": "new"})
    assert "all of that file" in problem(page.submit(
        REVIEW, {"/terms/access": "request", "/terms/sample": site.ready["inbox"] + path_of("new")}))
    record = {"id": "typed", "listing": {**stored(site, "typed"), "extra": {"sampleURL": url}}}
    review = go_on(upload(user, "all.jsonl", json.dumps(record).encode() + b"\n"))
    assert "all of that file" in problem(review.form("/publish").submit())
    path = site.work / "typed.csv"
    for version, link in ("1", "https://a.example/t.csv"), ("2", url):
        path.write_text(f"ID,Title,Version,Access,Sample,Download URL\ntyped,Typed,{version},restricted,{url},{link}\n")
        site.fedcat("publish", path, "--source", "typed", "--prefix", "", "--map", "Sample=sample", "--accept-layout",
                    "--yes", status=None)
        assert stored(site, "typed")["version"] == version and served(site, "typed", "rows.csv") is None

    sell(site, "left", extra={"sampleURL": site.ready["inbox"] + path_of("left", "rates.csv")})  # its file was removed
    publish(send(edit(user, "left").submit("Attach a file", OPEN), rates("Full")).submit(REVIEW))
    assert served(site, "left", "rates.csv") is None


def test_terms_and_a_new_id(site: InboxSite, user: Browser) -> None:
    page = user.get("/listing/new").submit(ATTACH, {"/title/en": "A", "/terms/access": "request", "/terms/fee": "9"})
    publish(send(page, rates("Few")).submit(SAVE).submit(REVIEW, {"id": "terms"}))
    assert served(site, "terms") == rates("Few")
    assert not edit(user, "terms").submit(REVIEW, {"/terms/fee": "10"}).all("#attached")
    review = edit(user, "terms").submit(REVIEW, {"/terms/personal_data": "yes"})
    assert "sample stays public" in review.text and len(shown(review)) == 9, review
    publish(edit(user, "terms").submit(REVIEW, {"/terms/access": "none"}))
    assert served(site, "terms") is None and "sample-rates" not in public(site, "/listing/nbs/terms")
    assert "not available" in problem(send(edit(user, "terms").submit(REPLACE), rates("Other")))
    review = edit(user, "terms").submit(REVIEW, {"/terms/access": "request"})
    assert "Anyone can download this sample" in review.text, review
    publish(review)
    assert served(site, "terms") == rates("Few")


def test_a_stored_sample_keeps_its_url_and_follows_the_host(site: InboxSite, user: Browser) -> None:
    large, old = rates("Old", 8000), "https://old.example" + path_of("old")
    record = with_file(site, "old", large, accessRights="restricted", extra={"sampleURL": old})
    record["listing"]["distribution"][0]["downloadURL"] = old.replace("old.", "older.")
    site.publish([record])
    publish(user.get("/settings/files").submit(REVIEW))
    assert stored(site, "old")["extra"]["sampleURL"] == site.ready["inbox"] + path_of("old")
    publish(edit(user, "old").submit(REVIEW, {"/version": "2"}))
    assert served(site, "old", "rows.csv") == large
    publish(attach(user, "old", rates("New"), REPLACE))
    assert served(site, "old", "rows.csv") == rates("New")
    review = undo(user)
    assert "8,000 rows" in review.text and "cannot show everything" in review.text
    publish(review)
    assert served(site, "old", "rows.csv") == large


def test_a_list_with_formats(site: InboxSite, user: Browser) -> None:
    def run(formats: str, cell: str, *options: str) -> Any:
        path = site.work / "list.csv"
        path.write_text(f"ID,Title,Access,Format,Sample\np1,Freight,restricted,{formats},{cell}\n"
                        "p2,Waiting times,restricted,CSV,https://a.example/my rows.csv\n")
        site.fedcat("publish", path, "--source", "list", "--prefix", "", "--map", "Sample=sample", "--accept-layout",
                    *options, status=None)
        return stored(site, "p1")

    sell(site, "p1")
    publish(attach(user, "p1", rates("Few")))
    [file], link = stored(site, "p1")["distribution"], "https://a.example/p1.csv"
    for formats, cell in ("CSV", ""), ("CSV;JSON", "Ask us"), ("CSV", file["downloadURL"]), ("XML", ""), ("CSV", link):
        assert run(formats, cell)["distribution"] == [*({"format": one} for one in formats.split(";")), file]
        assert served(site, "p1") == rates("Few"), (formats, cell)
    listing = run("CSV", link, "--take-source", "p1")
    assert listing["extra"]["sampleURL"] == link and listing["distribution"] == [{"format": "CSV"}], listing
    assert stored(site, "p2")["extra"] == {"sampleURL": "https://a.example/my%20rows.csv"}
    page = public(site, "/listing/nbs/p2")
    assert "Open the sample" in page and "data-url" not in page


def test_uploading_the_list_again(site: InboxSite, user: Browser) -> None:
    def run(price: int, cell: str) -> Page:
        return go_on(upload(user, "prices.csv", (
            f"ID,Title,Access,Price,Sample\nq1,Berths,On request,USD {price},{cell}\n"
            "q2,Cranes,On request,USD 4,https://a.example/q2.csv\n").encode()))

    publish(review := run(8, ""))
    [name] = [key for key in listings(site) if key.endswith("q1")]
    assert user.get(review.path).text.count(ATTACH) == 1
    publish(send(user.get(review.path).click(ATTACH), rates("Few")).submit(REVIEW))
    for price, cell in (9, ""), (10, "https://a.example/q1.csv"):
        review = run(price, cell)
        assert len(review.all(".question")) == bool(cell) and not review.all("#attached"), review
        publish(review)
        assert stored(site, name)["extra"]["accessFee"] == f"USD {price}" and served(site, name) == rates("Few")


def test_a_stored_layout_keeps_its_meaning(site: InboxSite) -> None:
    path = site.work / "older.csv"
    for name, options in ("a", ["--map", "Sample=distribution.downloadURL", "--accept-layout"]), ("b", []):
        path.write_text(f"ID,Title,Sample\no1,Older list,https://a.example/{name}.csv\n")
        site.fedcat("publish", path, "--source", "older", "--prefix", "", *options)
        assert stored(site, "o1")["distribution"][0]["downloadURL"] == f"https://a.example/{name}.csv"


def test_exports(site: InboxSite, user: Browser) -> None:
    sell(site, "linked", extra={"sampleURL": "https://a.example/s.csv"})
    sell(site, "sold", distribution=[{"format": "Parquet"}])
    publish(attach(user, "sold", rates("Few")))
    url, before = stored(site, "sold")["extra"]["sampleURL"], listings(site)
    assert [file.get("downloadURL") for file in before["sold"]["distribution"]] == [None, url]
    for name in "jsonld turtle rdfxml ntriples datajson dcat-us-3 ckan".split():
        path = site.work / f"export.{name}"
        path.write_text(text := site.fedcat("export", "--format", name).stdout)
        assert f'"downloadURL":"{url}"' not in text or name == "jsonld", name
        assert f'"url":"{url}"' not in text, name
        with Site(start=False) as other:
            other.fedcat("publish", path)
            assert listings(other) == before, name
    triples = [line.split()[:3] for line in (site.work / "export.ntriples").read_text().splitlines() if line]
    for link in url, "https://a.example/s.csv":
        [node] = {subject for subject, _, value in triples if value == f"<{link}>"}
        assert [verb for _, verb, value in triples if value == node] == ["<http://www.w3.org/ns/adms#sample>"]
    page = public(site, "/listing/nbs/sold")
    assert 'rel="item"' not in page and "DataDownload" not in page, page
    for route in ("/listing/nbs/sold.datacite.xml", "/listing/nbs/sold.croissant.json", "/linkset/nbs/sold",
                  "/ogc/collections/nbs/items?q=sold", "/api/3/action/package_search?q=sold"):
        text = public(site, route)
        assert "sold" in text and "text/csv" not in text.partition("\n\n")[2], (route, text)
        assert not any(f'"{key}":"{url}"' in text for key in ("contentUrl", "href", "url")), (route, text)
    uri = re.findall(r'"uri":"([^"]*sold)"', public(site, "/api/v1/changes.ndjson"))[0]
    record = public(site, f"/oai?verb=GetRecord&metadataPrefix=oai_dc&identifier={uri}")
    assert ">sold</dc:title>" in record and "csv" not in record.lower(), record
    assert url not in public(site, "/search.csv?q=sold")
    text = public(site, "/mcp", {"jsonrpc": "2.0", "id": 1, "method": "tools/call",
                                 "params": {"name": "get_dataset", "arguments": {"member": "nbs", "id": "sold"}}})
    assert url in text and "downloadURL" not in text, text


def test_search_gives_only_the_format_of_the_data(site: InboxSite, user: Browser) -> None:
    sell(site, "tonnage", distribution=[{"format": "Parquet"}])
    publish(attach(user, "tonnage", rates("Few")))
    assert len(stored(site, "tonnage")["distribution"]) == 2
    [hit] = site.json("search", "tonnage")["hits"]
    assert hit["formats"] == ["parquet"], hit
    assert [site.json("search", f"tonnage format:{name}")["total"] for name in ("parquet", "csv")] == [1, 0]


def test_clients_call_it_a_sample(site: InboxSite, user: Browser) -> None:
    sell(site, "clients")
    publish(attach(user, "clients", rates("Few")))
    assert "to download the sample" in site.fedcat("get", "nbs/clients", status=None).stderr
    assert "a sample, not the full data" in site.fedcat("show", "nbs/clients").stdout
    get = ["get", "nbs/clients", "--file=*.csv", "--private-addresses=yes", f"--output={site.work}/got"]
    assert "a sample, not the full data" in site.fedcat(*get).stdout and site.json(*get)["files"][0]["sample"]
    address = re.findall(r"http\W+(127\S+)", (site.dir / "addresses").read_text())[0]
    script = f"""import fedcat
dataset = fedcat.connect("http://{address}", private_addresses=True).dataset("nbs/clients")
dataset.fetch("*.csv")
dataset.download(file="*.csv")
dataset.fetch()"""
    package = pathlib.Path(__file__).resolve().parents[3] / "tools/python"
    environment = {"HOME": str(site.work), "PYTHONPATH": str(package)}
    errors = subprocess.run([sys.executable, "-Bc", script], env=environment, cwd=site.work, text=True, check=False,
                            capture_output=True).stderr
    assert errors.count("a sample, not the full data") == 2 and "sample with file='sample-rates.csv'" in errors, errors


def test_replacing_after_the_review_needs_another(site: InboxSite, user: Browser) -> None:
    site.stop_editor()
    site.start_editor("--inbox-listen", site.ready["inbox_listen"], "--two-people", "yes")
    second = site.sign_in("second")
    review = user.get("/listing/new").submit(REVIEW, {"id": "two", "/title/en": "Two", "/terms/access": "request"})
    publish(second.get(review.path))
    review = send(user.get(review.path).click(ATTACH), rates("Seen")).submit(REVIEW)
    assert user.post(review.path + "/publish", review.form("/rows").fields).status == 403
    review.submit("Submit for approval")
    seen, replacing = second.get(review.path), user.get(review.path + "/form").submit(REPLACE)
    send(replacing, rates("Unseen"))
    for _ in range(2):  # before and after the draft gets its new plan
        seen.form("/publish").submit()
        assert served(site, "two") is None
        user.get(review.path + "/form").submit(REVIEW)
    publish(second.get(review.path))
    assert send(replacing, rates("Late")).status >= 400 and served(site, "two") == rates("Unseen")


if __name__ == "__main__":
    with InboxSite("--files-quota", "1M", start=False) as shared:
        shared.start_node()
        shared.start_editor()
        shared.fedcat("member", "set", "--inbox", shared.ready["inbox"])
        run_tests(site=shared, user=shared.sign_in("steward"))

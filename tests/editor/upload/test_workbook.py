#!/usr/bin/env python3
"""Download the workbook, edit it with openpyxl, and upload it."""
from __future__ import annotations

import contextlib
import datetime
import io
import json
import pathlib
import re
import sys
import zipfile
from collections.abc import Iterator
from typing import Any

import openpyxl.styles

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
import uploading  # noqa: E402
from client import Browser, Page, Site  # noqa: E402
from runner import run_tests  # noqa: E402
from upload.book import Book, assert_signs_nothing, listings, outcomes  # noqa: E402

HOSTILE = ["=1+1", "@SUM(A1)", "+1", "-1", "007", "1E5", "TRUE", "#N/A", "2020-03-04", "'a", "a_x000D_b_x005F_x0041_",
           "<r><t>a</t></r>", "]]> &amp; \uffff 🌾", '=HYPERLINK("https://example.org")']


def publish(review: Page) -> None:
    review.submit("Publish")
    review.browser.wait(review.path, lambda page: "Changes published" in page.text)


def put(site: Site, items: dict[str, Any], *options: str) -> None:
    site.publish([{"id": id, "listing": listing} for id, listing in items.items()], *options)


def test_template(site: Site, browser: Browser) -> None:
    assert "Download the workbook" not in browser.get("/workbook").text
    assert site.visitor().get("/workbook/listings", follow=False).status == 303
    book = Book(browser, "/workbook/template", "fr")
    assert "nbs-template.xlsx" in book.download.headers["Content-Disposition"]
    event = json.loads((site.dir / "editor/audit.jsonl").read_text().splitlines()[-1])
    assert (event["action"], event["detail"]) == ("download", "nbs-template.xlsx"), event
    assert book.sheet.max_row == 1 and book.sheet.freeze_panes == "C2"
    assert book.sheet.cell(1, book.column("title@fr")).value.startswith("Titre")
    assert len([v for v in book.sheet.data_validations.dataValidation if v.type == "list"]) == 5
    assert "no datasets" in book.upload().text
    book.add({"title@fr": "Riz 2024", "spatial.country": "Tanzanie; KE", "frequency": "Mensuelle",
              "issued": datetime.date(2024, 3, 4), "temporal.start": 2020, "files": "https://example.org/riz.csv"})
    book.add({"id": 7, "title@fr": 1984})
    book.add({"id": "untitled", "description@fr": "Sans titre"})
    page = uploading.settle(book.upload())
    assert not page.all("th.doubt"), page
    uploading.publish(uploading.review(page))
    found = {listing["title"]["fr"]: (id, listing) for id, listing in listings(site).items()}
    rice_id, rice = found["Riz 2024"]
    assert found["1984"][0] == "7" and len(found) == 2, found
    assert [place["country"] for place in rice["spatial"]] == ["TZ", "KE"] and rice["issued"] == "2024-03-04", rice
    assert rice["frequency"].endswith("/MONTHLY") and rice["temporal"] == [{"start": "2020"}], rice
    assert rice["distribution"] == [{"downloadURL": "https://example.org/riz.csv"}], rice

    book.cell(7, "frequency").value = "Annuelle"
    book.sheet.cell(2, book.column("title@fr")).value = 'Riz "paddy" 2024'
    page = uploading.settle(book.upload())
    assert not page.path.endswith("/columns"), page
    uploading.publish(page)
    assert listings(site) == {rice_id: {**rice, "title": {"fr": 'Riz "paddy" 2024'}}, "7": {
        **found["1984"][1], "frequency": rice["frequency"].replace("MONTHLY", "ANNUAL")}}, listings(site)


def test_template_on_command_line(site: Site, browser: Browser) -> None:
    book = Book(browser, browser.get("/workbook").link("template"))
    book.add({"id": "maize", "title@en": "Maize", "keyword@en": "a; b", "temporal.end": "2020",
              "contact.email": "ada@example.org", "files": "https://example.org/a\nhttps://example.org/b"})
    (site.work / "template.xlsx").write_bytes(book.content())
    site.fedcat("publish", site.work / "template.xlsx")
    assert listings(site)["maize"] == {
        "identifier": ["maize"], "title": {"en": "Maize"}, "keyword": {"en": ["a", "b"]}, "temporal": [{"end": "2020"}],
        "contact": [{"email": "ada@example.org"}],
        "distribution": [{"downloadURL": f"https://example.org/{name}"} for name in "ab"]}, listings(site)["maize"]


def test_download_on_command_line(site: Site, browser: Browser) -> None:
    put(site, {"rice": {"title": {"en": "Rice"}, "version": "2.1"}})
    before, book = listings(site), Book(browser)
    for content in book.download.body, book.content():
        (site.work / "book.xlsx").write_bytes(content)
        for options in [], ["--sheet", "Datasets"]:
            result = site.fedcat("publish", site.work / "book.xlsx", *options, status=None)
            assert result.returncode != 0 and "upload it in the editor" in result.stderr, result
    assert listings(site) == before


def test_ids_of_new_rows(site: Site, browser: Browser) -> None:
    put(site, {"rice": {"title": {"en": "Rice"}}})
    book, other = Book(browser), Book(browser)
    for one in book, other:
        one.add({"title@en": "Debts of Jane Example"})
    first, second = book.upload(), book.upload()
    assert outcomes(first) == outcomes(second) != outcomes(other.upload())
    publish(first)
    assert_signs_nothing(book.upload())
    marker = book.book["fedcat"]
    marker.delete_rows(next(row[0].row for row in marker.rows if row[0].value == "salt"))
    assert "Enter an ID" in browser.get(book.upload().path, {"show": "rejected"}).text


def test_struck_and_hidden_rows(site: Site, browser: Browser) -> None:
    put(site, {"rice": {"title": {"en": "Rice"}}})
    book = Book(browser)
    for name in "shown", "hidden", "struck":
        book.add({"id": name, "title@en": name})
    book.cell("struck", "title@en").font = openpyxl.styles.Font(strike=True)
    book.cell("rice", "title@en").value = "Paddy"
    for name in "hidden", "rice":
        book.sheet.row_dimensions[book.cell(name, "id").row].hidden = True
    publish(book.upload())
    assert {id: one["title"]["en"] for id, one in listings(site).items()} == {"rice": "Paddy", "shown": "shown"}


def test_changed_cells(site: Site, browser: Browser) -> None:
    rice = {"title": {"en": "Rice"}, "issued": "2020-03-09", "modified": "2021", "extra": {"a": [1]},
            "original": {"/issued": "9 March 2020", "/modified": "in 2021"}}
    plain = {name: {"title": {"en": name}} for name in ("merged", "clash", "twice", "gone", "later", "withdrawn")}
    put(site, {"rice": rice, **plain})
    put(site, {"gone": plain["gone"]}, "--prefix", "old/")
    book = Book(browser)
    put(site, {"merged": {"title": {"en": "Theirs"}}, "clash": {"title": {"en": "Theirs"}},
               "later": {"title": {"en": "Theirs"}}, "added": {"title": {"en": "Theirs"}}})
    site.fedcat("withdraw", "withdrawn")
    book.cell("rice", "issued").value = datetime.datetime(2022, 1, 2)
    book.cell("rice", "version").value = float(book.cell("rice", "version").value)
    book.cell("merged", "keyword@en").value = "a; b"
    book.cell("clash", "title@en").value = book.cell("withdrawn", "title@en").value = "Ours"
    book.add({"id": "twice", "version": book.cell("twice", "version").value, "title@en": "Copy"})
    for id in ("gone", "old/gone", "later"):
        book.sheet.delete_rows(book.cell(id, "id").row)
    book.sheet.delete_cols(book.column("modified"))
    rows = [[cell.value for cell in reversed(row)] for row in book.sheet.rows]
    book.sheet.delete_rows(1, len(rows))
    for row in [["My inventory"], rows[0] + ["Remarks"], *reversed(rows[1:])]:
        book.sheet.append(row)
    review = book.upload()
    assert outcomes(review) == {"changed": ["merged", "rice"], "conflict": ["clash", "withdrawn"],
                                "missing": ["gone", "old/gone"], "rejected": ["twice", "twice"]}, outcomes(review)
    assert "Remarks" in browser.get(review.path, {"show": "notes"}).text
    before = listings(site)
    publish(review)
    assert listings(site) == {**before, "merged": {"title": {"en": "Theirs"}, "keyword": {"en": ["a", "b"]}},
                              "rice": {**rice, "issued": "2022-01-02", "original": {"/modified": "in 2021"}}}
    assert "changed" not in outcomes(book.upload())


def test_refusals(site: Site, browser: Browser) -> None:
    def refusal(book: Book) -> str:
        page = book.upload()
        assert page.status == 422, page
        return page.text

    put(site, {"rice": {"title": {"en": "Rice"}, "issued": "2020-03-09", "modified": "2021"}})
    drafts = set((site.dir / "editor/drafts").iterdir())
    for cell in ("B2", "B3"):
        book = Book(browser)
        book.book["fedcat"][cell] = "other"
        assert "belongs to another member" in refusal(book)
    for key, heading, message in (("id", None, "missing or damaged"), ("issued", "[isued]", "missing or damaged"),
                                  ("issued", "[modified]", "Two columns")):
        book = Book(browser)
        book.sheet.cell(1, book.column(key)).value = heading
        assert message in refusal(book)
    book = Book(browser)
    book.cell("rice", "issued").value = "#N/A"
    assert "formulas" in refusal(book)
    book = Book(browser)
    book.book.copy_worksheet(book.sheet)
    assert "more than one sheet" in refusal(book)
    assert set((site.dir / "editor/drafts").iterdir()) == drafts


def test_advice_and_limits(site: Site, browser: Browser) -> None:
    book = Book(browser)
    book.add({"id": "advice", "title@en": "Advice", "landingPage": "no address"})
    book.add({"id": "limit", "title@en": "Limit", "contact.email": "a@example.org",
              "files": "\n".join(f"https://example.org/{number}" for number in range(1001))})
    advice, limit = browser.get(book.upload().path, {"show": "rejected"}).all(".row-rejected")
    assert "Web page: Enter a web address" in advice.text and not advice.all("details"), advice.text
    assert "There is too much information" in limit.text, limit.text


def test_text_stays_text(site: Site, browser: Browser) -> None:
    texts = {f"={i}": {"title": {"en": text}, "keyword": {"en": [text]}} for i, text in enumerate(HOSTILE)}
    put(site, {**texts, "long": {"title": {"en": "Long"}, "description": {"en": "word " * 8000 + "end"}}})
    assert texts.items() <= listings(site).items()
    book = Book(browser)
    for id, listing in texts.items():
        cell = book.cell(id, "title@en")
        assert (cell.data_type, cell.number_format) == ("s", "@")
        assert re.sub("_x([0-9A-F]{4})_", lambda match: chr(int(match[1], 16)), cell.value) == listing["title"]["en"]
    assert b"<f>" not in zipfile.ZipFile(io.BytesIO(book.download.body)).read("xl/worksheets/sheet1.xml")
    assert "too long" in book.cell("long", "note").value
    assert_signs_nothing(book.upload(book.download.body))
    book.cell("long", "title@en").value = "Longer"
    publish(book.upload())
    assert listings(site)["long"]["description"]["en"].endswith("end")
    book.cell("long", "description@en").value += "!"
    assert outcomes(book.upload()) == {"rejected": ["long"]}


def test_harvested(site: Site, browser: Browser) -> None:
    put(site, {name: {"title": {"en": name}} for name in ("a", "b", "c")}, "--prefix", "portal/")
    site.stop_node()
    with open(site.dir / "config", "a") as config:  # nothing runs this harvest
        config.write(f"\n[harvest portal]\nurl = {site.url}/data.json\nprefix = portal/\n")
    site.start_node()
    book = Book(browser)
    book.cell("portal/a", "title@en").value = "Ours"
    book.sheet.delete_rows(book.cell("portal/b", "id").row)
    assert outcomes(book.upload()) == {"changed": ["portal/a"], "missing": ["portal/b"]}


def test_edits_survive_the_source(site: Site, browser: Browser) -> None:
    table = "ID,Title,Description\n1,Ferries,Routes\n2,Piers,Depths\n"
    publish(uploading.review(uploading.upload(browser, "sea.csv", table.encode()), {"language": "en"}))
    book = Book(browser)
    id = next(id for id, listing in listings(site).items() if listing["title"] == {"en": "Ferries"})
    book.cell(id, "title@en").value = "Ferry routes"
    publish(book.upload())
    publish(uploading.review(uploading.upload(browser, "sea.csv", table.replace("Routes", "Times").encode())))
    assert [listings(site)[id][name]["en"] for name in ("title", "description")] == ["Ferry routes", "Times"]


def test_empty_cell_lifts_a_restriction(site: Site, browser: Browser) -> None:
    (site.work / "ports.csv").write_text("ID,Title,Access rights\n1,Ports,restricted\n")
    site.fedcat("publish", site.work / "ports.csv", "--source", "ports", "--prefix", "ports-", "--accept-layout")
    assert listings(site)["ports-1"]["accessRights"] == "restricted"
    book = Book(browser)
    book.cell("ports-1", "accessRights").value = None
    publish(book.upload())
    assert "accessRights" not in listings(site)["ports-1"]


@contextlib.contextmanager
def signed_in() -> Iterator[dict[str, Any]]:
    with Site() as site:
        yield {"site": site, "browser": site.sign_in("amina")}


if __name__ == "__main__":
    run_tests(signed_in, fresh=True)

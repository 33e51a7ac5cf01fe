#!/usr/bin/env python3
"""Starting a dataset from its data file, and attaching, replacing and removing files in the form."""
from __future__ import annotations

import hashlib
import io
import pathlib
import sys
from typing import Any

import openpyxl

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page, Site  # noqa: E402
from downloading import OPEN, path_of, stored as with_file  # noqa: E402
from inboxing import InboxSite  # noqa: E402
from mutations import workbook  # noqa: E402
from public_pages import listing_page, portal  # noqa: E402
from runner import run_tests  # noqa: E402
from form.editing import REVIEW, SAVE, edit, publish, stored  # noqa: E402

LICENSED = {"/terms/access": "open", "/license": "https://creativecommons.org/licenses/by/4.0/"}


def wells(mark: str) -> bytes:
    rows = "".join(f"W{n},{mark},{n}.5,2026-01-{n + 1:02},+265 991 234 5{n:02}\n" for n in range(25))
    return f"well_id,village,depth_m,last_visit,caretaker_phone\n{rows}".encode()


def send(page: Page, name: str, content: bytes) -> Page:
    return page.submit("Upload", files={"file": (name, content)})


def start(user: Browser, name: str, content: bytes) -> Page:
    """Upload a file, and type the start of its name as the id."""
    page = send(user.get("/listing/file"), name, content)
    for field in page.all("#field-id"):
        field.attrs["value"] = name.partition(".")[0]
    return page


def is_kept(site: Site, text: str) -> bool:
    return any(path.is_file() and text.encode() in path.read_bytes() for path in (site.dir / "editor").rglob("*"))


def cell(page: Page, end: str) -> str:
    return next(name for name in (e.attrs.get("name", "") for e in page.root.walk()) if name.endswith(end))


def names(page: Page) -> list[str]:
    return [code.text for table in page.all("table.edit") for code in table.all("code")]


def problem(page: Page) -> str:
    return page.all(".error-summary")[0].text


def fields(file: Any) -> Any:
    return file["extra"]["schema"]["fields"]


def test_attach_replace_copy_and_remove(site: InboxSite, user: Browser) -> None:
    page = start(user, "village_wells.csv", wells("Chala"))
    assert page.form(SAVE).fields["/title/en"] == "Village wells" and not page.all(".error-summary"), page
    assert "/terms/access" not in page.form(SAVE).fields and "Telephone numbers in this column: 25" in page.text, page
    assert len(page.all("tr.why")) == 1
    page = page.submit(REVIEW, {cell(page, "/description/2"): "In metres", cell(page, "/type/2"): "string"})
    assert "only if the data is open" in problem(page)
    page = page.submit(REVIEW, {"/terms/access": "open"})
    assert "Choose a licence" in problem(page)
    publish(page.submit(REVIEW, {**LICENSED, "id": "wells"}))
    [file] = stored(site, "wells")["distribution"]
    path = path_of("wells", "village_wells.csv")
    assert file["downloadURL"] == site.ready["inbox"] + path and file["extra"]["fedcat:scan"]["rows"] == 25, file
    assert site.requester().get(path).body == wells("Chala")
    assert "no changes to save" in edit(user, "wells").submit(REVIEW).text

    first = site.json("show", "nbs/wells")["entry"]["number"]
    assert listing_page(site, "wells").all(".data-file")
    upload = edit(user, "wells").submit("Replace the file", {"/version": "2"})
    assert "same format" in problem(send(upload, "wells.xlsx", b"PK"))
    publish(send(upload, "other.CSV", wells("Domasi")).submit(REVIEW))
    [new] = stored(site, "wells")["distribution"]
    assert (stored(site, "wells")["version"], new["downloadURL"]) == ("2", file["downloadURL"])
    digest = hashlib.sha256(wells("Domasi")).hexdigest()
    assert new["checksum"]["value"] == new["extra"]["fedcat:scan"]["sha256"] == digest
    assert fields(new)[2] == {"name": "depth_m", "type": "string", "description": "In metres"}
    assert site.requester().get(path).body == wells("Domasi")
    page = portal(site).get(f"/listing/nbs/wells?entry={first}")
    assert path not in page.html and "has since been replaced" in page.text and "depth_m" in page.text, page

    copy = edit(user, "wells").submit("Copy")
    assert "village_wells" not in copy.html, copy
    publish(send(edit(user, "wells").submit("Attach a file"), "map.pdf", b"%PDF-1.4").submit(REVIEW))
    publish(edit(user, "wells").submit("Remove other.CSV").submit(REVIEW))
    assert [one["format"] for one in stored(site, "wells")["distribution"]] == ["PDF"]
    publish(edit(user, "wells").submit(REVIEW, {"/terms/access": "request"}))
    assert "distribution" not in stored(site, "wells")


def test_closed_data_keeps_only_its_columns(site: Site, user: Browser) -> None:
    page = start(user, "closed.csv", wells("Mpyupyu"))
    assert is_kept(site, "Mpyupyu")
    page = page.submit(SAVE, {"/terms/access": "request", cell(page, "/description/0"): "On the pump"})
    assert not is_kept(site, "Mpyupyu")
    page = send(page.submit("Attach a file"), "closed.csv", wells("Mpyupyu"))
    assert "was deleted" in page.text and not is_kept(site, "Mpyupyu"), page
    publish(page.submit(REVIEW, {"/columns/0/description/1": "Nearest"}))
    [table] = stored(site, "closed")["extra"]["tables"]
    assert [column.get("description") for column in table["columns"]] == ["On the pump", "Nearest", None, None, None]
    assert "distribution" not in stored(site, "closed")
    start(user, "removed.csv", wells("Likangala")).submit("Remove removed.csv")
    assert not is_kept(site, "Likangala")


def test_a_column_is_left_out(site: InboxSite, user: Browser) -> None:
    page = start(user, "part.csv", wells("Nsanje")).submit("Leave out village")
    assert "removed from the file" in page.text, page
    publish(page.submit(REVIEW, LICENSED))
    publish(edit(user, "part").submit("Leave out caretaker_phone").submit(REVIEW))
    assert "caretaker" not in str(stored(site, "part")), stored(site, "part")
    page = send(edit(user, "part").submit("Replace the file"), "part.csv", wells("Mwanza").replace(b"W", b"X"))
    page = page.submit(REVIEW)
    assert "caretaker_phone" not in page.text and "telephone numbers" not in page.text.lower(), page
    publish(page)
    [file] = stored(site, "part")["distribution"]
    assert [one["name"] for one in fields(file)] == ["well_id", "depth_m", "last_visit"], file
    content = site.requester().get(path_of("part", "part.csv")).body
    assert "village" not in str(file) and content.startswith(b"well_id,depth_m,last_visit\nX0,0.5,2026-01-01\n")
    page = send(edit(user, "part").submit("Replace the file"), "part.csv", wells("Neno").replace(b"depth_m", b"depth"))
    publish(page.submit(REVIEW))  # a renamed column is new, and so is left out
    assert [one["name"] for one in fields(stored(site, "part")["distribution"][0])] == ["well_id", "last_visit"]

    page = start(user, "sold.csv", wells("Balaka")).submit("Leave out village", {"/terms/access": "request"})
    publish(page.submit("Leave out well_id").submit(REVIEW))
    [table] = stored(site, "sold")["extra"]["tables"]
    assert [column["name"] for column in table["columns"]] == ["depth_m", "last_visit", "caretaker_phone"], table


def test_formats(user: Browser) -> None:
    text = wells("Côte").decode()
    columns, rows = text.split("\n")[0].split(","), [line.split(",") for line in text.splitlines()]
    for name, content in (("a.csv", ("Wells of the district\n\n" + text).replace(",", ";").encode("cp1252")),
                          ("a.txt", text.replace(",", "\t").encode("utf-16")), ("a.ods", workbook({"Wells": rows}))):
        page = start(user, name, content)
        assert names(page) == columns and "Rows: 25" in page.text and "this column: 25" in page.text, (name, page)
    page = start(user, "two.csv", b"name;email\n" + b"".join(b"n%d;n%d@example.org\n" % (n, n) for n in range(5)))
    assert page.all("tr.doubt")[0].all("code")[0].text == "email", page


def test_an_unclear_header_is_a_question(site: Site, user: Browser) -> None:
    for answer in ("no", "yes"):
        page = start(user, f"{answer}.csv", b"Zomba,Chala\nDedza,Lobi\nNtcheu,Bilila\n").submit(REVIEW, LICENSED)
        assert "Publish these columns?" in problem(page)
        publish(page.submit(REVIEW, {cell(page, "/headings"): answer}))
        assert ("Zomba" in str(stored(site, answer))) == (answer == "yes")
        record = stored(site, answer)["distribution"][0]["extra"]["fedcat:scan"]
        assert record.get("rows") == {"yes": 2}.get(answer)
    record = stored(site, "no")["distribution"][0]["extra"]["fedcat:scan"]
    assert (record["table"], record["dialect"]) == ({"format": "csv"}, {"delimiter": ",", "encoding": "utf-8"}), record


def test_a_row_of_closed_data_is_neither_published_nor_kept(site: Site, user: Browser) -> None:
    tables = {"Zqa": "".join(f"Zqa{c},{c}@example.org,+254 712 34567{n},negative\n" for n, c in enumerate("abcd")),
              "Zqb": "Amina Zqb;Kisumu;nurse;dismissed\nJohn Oru;Siaya;clerk;active\nMary Obi;Busia;doctor;active\n",
              "Zqc": "name,age,year,Zqc tel. +254 712 345678\nAda,30,2020,x\nBen,41,2021,y\n"}
    for mark, text in tables.items():
        for route in ("/upload", "/listing/file"):
            page = send(user.get(route), "people.csv", text.encode())
            if route == "/upload":
                page = user.wait(page.url, lambda one: not one.path.endswith("/reading"))
                page = page.submit("Continue", {"rows": "data"})
            assert "Rows:" not in page.text, page  # it is unknown where the table starts
            page = page.submit(REVIEW, {"/terms/access": "request"})
            assert "Publish these columns?" in problem(page)
            publish(page.submit(REVIEW, {cell(page, "/headings"): "no"}))
            assert not is_kept(site, mark), (mark, route)


def test_the_data_itself(site: InboxSite, user: Browser) -> None:
    page = send(user.get("/upload"), "survey.csv", wells("Thondwe"))
    page = user.wait(page.url, lambda one: not one.path.endswith("/reading"))
    publish(page.submit("Continue", {"rows": "data"}).submit(REVIEW, {**LICENSED, "id": "survey"}))
    assert site.requester().get(path_of("survey", "survey.csv")).body == wells("Thondwe")


def test_refusals(site: InboxSite, user: Browser) -> None:
    for name, content in (("a.html", b"a,b\nSongani,1\n"), ("a.csv", b"<!DOCTYPE html><p>Songani")):
        assert "cannot be attached" in problem(start(user, name, content))
    assert "is empty" in problem(start(user, "a.csv", b""))
    page = start(user, "a.csv", b"Songani,1\n" * 5_000_001)
    assert page.status == 413 and "add a link" in page.text and "50 MB" in page.text, page
    large = wells("Songani") + wells("Songani").partition(b"\n")[2] * 1000
    assert "only its columns were kept" in start(user, "large.csv", large).text
    records = [with_file(site, "full", b"1", f"{n}.csv") for n in range(20)]
    files = [record["listing"]["distribution"][0] for record in records]
    site.publish([with_file(site, "full", b"1", distribution=files)])
    upload = edit(user, "full").submit("Attach a file")
    assert "at most 20" in problem(send(upload, "more.csv", wells("Songani")))
    assert "no space" in problem(send(upload, "0.csv", large))
    assert not is_kept(site, "Songani")


def test_open_needs_a_file_or_link(site: Site, user: Browser) -> None:
    page = user.get("/listing/new").submit(REVIEW, {"id": "sent", "/title/en": "Sent", "/terms/access": "open"})
    assert "needs a file or a link" in problem(page)
    publish(page.submit("Free, sent on request").submit(REVIEW))
    assert stored(site, "sent")["accessRights"].endswith("RESTRICTED")
    site.publish([{"id": "old", "listing": {"title": {"en": "Old"}, "accessRights": OPEN}}])
    publish(edit(user, "old").submit(REVIEW, {"/version": "2"}))


def test_the_preview_saves_nothing(site: Site, user: Browser) -> None:
    drafts, form = set((site.dir / "editor/drafts").iterdir()), user.get("/listing/new").form(SAVE)
    changes = {"/terms/access": "request", "/terms/fee": "<b>9", "action": "preview"}
    card = user.post(form.action, {**form.fields, **changes})
    assert "<b>9" in card.all("#terms-outcome")[0].text and set((site.dir / "editor/drafts").iterdir()) == drafts


def test_an_unannounced_inbox(site: InboxSite, user: Browser) -> None:
    site.fedcat("member", "set", "--inbox", "")
    page = user.get("/listing/file")
    assert "not announced yet" in page.text and "Ask the" not in page.text, page
    user.get(page.link("Announce the inbox").partition("#")[0]).submit("Announce this address")
    assert "announce" not in user.get("/listing/file").text.lower()


def test_storing_is_off() -> None:
    with Site() as site:
        page = start(site.sign_in("amina"), "wells.csv", wells("Chingale"))
        assert len(names(page)) == 5 and "was deleted" in page.text and not is_kept(site, "Chingale"), page
        assert "does not store files" in page.text and "ask your host or operator" in page.text, page
        page = page.submit(REVIEW, LICENSED)
        assert "needs a file or a link" in problem(page) and "does not store files" in problem(page)


def test_all_sheets_are_read_and_one_is_chosen(site: InboxSite, user: Browser) -> None:
    book, content = openpyxl.Workbook(), io.BytesIO()
    book.remove(book.active)
    for title, rows in {"Totals": [["quay", "tonnes"], ["north", 4], ["south", 5]],
                        "Calls": [["draft", "copy"], ["ship", "hours"], ["Tern", 3], ["Skua", 6]],
                        "Crew": [["person", "mail"], ["Ann", "ann@example.org"]]}.items():
        sheet = book.create_sheet(title)
        for row in rows:
            sheet.append(row)
    book["Crew"].sheet_state = "hidden"
    book["Calls"].row_dimensions[4].hidden = book["Totals"].column_dimensions["B"].hidden = True
    book["Calls"]["A3"].comment = openpyxl.comments.Comment("Ask bo@example.org", "Bo")
    book.save(content)
    page = start(user, "port.xlsx", content.getvalue()).submit("Choose the sheet").click("Calls")
    page = page.submit("Continue", {"row": "2"})
    assert names(page) == ["ship", "hours"], page
    page = page.submit(REVIEW, {**LICENSED, "id": "port"})
    totals, calls, crew = (item.text for item in page.all(".sheets")[0].all("li"))
    assert "Hidden columns: 1" in totals and "Hidden sheet" in crew, page
    assert "Hidden rows: 1" in calls and "Email addresses in comments: 1" in calls, page
    assert "Hidden sheets, rows and columns cannot be published" in problem(page)
    publish(page.submit(REVIEW, {"/terms/access": "request"}))
    [table] = stored(site, "port")["extra"]["tables"]
    assert [one["name"] for one in table["columns"]] == ["ship", "hours"], table


def test_files_keep_their_names_in_any_script(site: InboxSite, user: Browser) -> None:
    page = start(user, "水井.csv", wells("First"))
    for name, mark in ("河流.csv", "Second"), ("水井.csv", "Third"):
        page = send(page.submit("Attach a file"), name, wells(mark))
    publish(page.submit(REVIEW, {**LICENSED, "id": "scripts"}))
    assert {next(iter(file["title"].values())): site.requester().get(file["downloadURL"]).body
            for file in stored(site, "scripts")["distribution"]} == {"水井.csv": wells("Third"),
                                                                     "河流.csv": wells("Second")}


if __name__ == "__main__":
    with InboxSite(start=False) as running:
        running.environment["FEDCAT_EDITOR_FILES_QUOTA"] = "1M"
        running.start_node()
        running.start_editor()
        running.fedcat("member", "set", "--inbox", running.ready["inbox"])
        run_tests(site=running, user=running.sign_in("amina"))

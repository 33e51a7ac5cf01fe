#!/usr/bin/env python3
"""No download of a hosted company has a column that was left out, or the hidden parts of a workbook."""
from __future__ import annotations

import csv
import gzip
import hashlib
import io
import os
import pathlib
import random
import sys
import tarfile
import zipfile
from typing import Any

import openpyxl
import openpyxl.comments

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Page  # noqa: E402
from downloading import stored  # noqa: E402
from hosted.kept_member import REVIEW, publish  # noqa: E402
from inboxing import InboxSite  # noqa: E402
from runner import run_tests  # noqa: E402
from usual.federation import OPEN, Server, admit  # noqa: E402

SALES = b"region,buyer,tonnes\nNorth,Secret A,100\nSouth,Secret B,200\nEast,Secret C,300\n"
CUT = b"region,tonnes\nNorth,100\nSouth,200\nEast,300\n"
PIVOT = "xl/pivotCache/pivotCacheDefinition1.xml"
HIDDEN, ONLY_CSV = "Hidden sheets, rows and columns cannot be published", "only from CSV files"


def start(content: bytes, name: str = "sales.csv") -> Page:
    return company.get("/listing/file").submit("Upload", files={"file": (name, content)})


def edit(name: str) -> Page:
    return company.get("/listing", {"id": name})


def replace(name: str, content: bytes, file: str = "sales.csv", button: str = "Replace the file") -> Page:
    return edit(name).submit(button).submit("Upload", files={"file": (file, content)})


def omit(form: Page, *positions: int) -> Page:
    for position in positions:
        [action] = [one.attrs["value"] for one in form.all("button")
                    if one.attrs.get("value", "").startswith("omit:") and one.attrs["value"].endswith(f"/{position}")]
        fields = form.form(REVIEW)
        form = form.browser.post(fields.action, {**fields.fields, "action": action})
    return form


def review(form: Page, name: str = "", answer: str = "yes") -> Page:
    answers = {one.attrs["name"]: answer for one in form.all("input")
               if one.attrs.get("name", "").endswith("/headings")}
    return form.submit(REVIEW, {**answers, **({"id": name, **OPEN} if name else {})})


def problem(page: Page) -> str:
    assert page.all(".error-summary"), page
    return page.all(".error-summary")[0].text


def download(name: str) -> bytes:
    """The dataset's only file, which must be the one that is signed."""
    [file] = company.listing(name)["distribution"]
    content, scan = company.fetch(file["downloadURL"]).body, file["extra"]["fedcat:scan"]
    assert file["byteSize"] == scan["size"] == len(content), file
    assert file["checksum"]["value"] == scan["sha256"] == hashlib.sha256(content).hexdigest(), file
    return content


def columns(name: str) -> list[Any]:
    fields: list[Any] = company.listing(name)["distribution"][0]["extra"]["schema"]["fields"]
    return fields


def is_on_host(text: bytes) -> bool:
    return any(path.is_file() and text in path.read_bytes() for path in (host.dir / "editor").rglob("*"))


def xlsx(hidden: str = "") -> bytes:
    book, content = openpyxl.Workbook(), io.BytesIO()
    for sheet in book.worksheets[0], book.create_sheet("More"):
        for row in [["region", "buyer", "tonnes"], ["North", "Secret A", 1], ["South", "Secret B", 2]]:
            sheet.append(row)
    book["More"].sheet_state = "hidden" if hidden == "sheet" else "visible"
    book["More"].row_dimensions[2].hidden = hidden == "row"
    book["More"].column_dimensions["B"].hidden = hidden == "column"
    book["More"]["B2"].number_format = ";;;" if hidden == "text" else "General"
    book["More"]["C3"].number_format = ";;;" if hidden == "number" else "General"
    if hidden == "comment":
        book["More"]["A1"].comment = openpyxl.comments.Comment("Ask Secret A", "Bo")
    book.save(content)
    if "/" in hidden:
        with zipfile.ZipFile(content, "a") as archive:
            archive.writestr(hidden, "<secret/>")
    return content.getvalue()


def xml2003(hidden: str = "") -> bytes:
    def mark(part: str, text: str) -> str:
        return text * (hidden == part)

    space = "urn:schemas-microsoft-com:office:spreadsheet"
    return (f'\ufeff<?xml version="1.0"?><Workbook xmlns="{space}" xmlns:ss="{space}">{mark("pivot", "<PivotCache/>")}'
            f'<Worksheet ss:Name="Sales"><Table><Row {mark("row", "ss:Hidden='1'")}>'
            '<Cell><Data ss:Type="String">A</Data>'
            f'{mark("comment", "<Comment/>")}</Cell></Row></Table>'
            f'<WorksheetOptions>{mark("sheet", "<Visible>SheetHidden</Visible>")}</WorksheetOptions>'
            "</Worksheet></Workbook>").encode()


def zipped(book: bytes) -> bytes:
    with zipfile.ZipFile(content := io.BytesIO(), "w", zipfile.ZIP_DEFLATED) as archive:
        for name, member in ("sales.csv", CUT), ("broken.xls", b"?"), ("first.xlsx", xlsx()), ("2026/B.XLSX", book):
            archive.writestr(name, member)
    return content.getvalue()


def archived(members: dict[str, bytes]) -> bytes:
    with zipfile.ZipFile(content := io.BytesIO(), "w") as archive:
        for name, member in members.items():
            archive.writestr(name, member)
    return content.getvalue()


def tarred(book: bytes) -> bytes:
    with tarfile.open(fileobj=(content := io.BytesIO()), mode="w") as archive:
        member = tarfile.TarInfo("book")
        member.size = len(book)
        archive.addfile(member, io.BytesIO(book))
    return content.getvalue()


def ods(hidden: str = "") -> bytes:
    content, prefix = io.BytesIO(), "urn:oasis:names:tc:opendocument:xmlns"
    marks = {part: ' table:visibility="collapse"' * (hidden == part) for part in ("row", "column")}
    rows = "".join(f"<table:table-row{marks['row'] * (row[0] == 'South')}>" + "".join(
        f"<table:table-cell><text:p>{cell}</text:p></table:table-cell>" for cell in row) + "</table:table-row>"
        for row in csv.reader(SALES.decode().splitlines()))
    with zipfile.ZipFile(content, "w") as archive:
        archive.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        kind = "spreadsheet" if hidden == "object" else "chart"
        archive.writestr("META-INF/manifest.xml", "<manifest>" + "".join(
            f'<file-entry full-path="{path}" media-type="application/vnd.oasis.opendocument.{one}"/>'
            for path, one in (("/", "spreadsheet"), ("Object 1/", kind))) + "</manifest>")
        if hidden == "comment":
            rows = rows.replace("<text:p>", "<office:annotation/><text:p>", 1)
        archive.writestr("content.xml", "<office:document-content " + " ".join(
            f'xmlns:{one}="{prefix}:{one}:1.0"' for one in ("office", "table", "text", "style"))
            + '><office:automatic-styles><style:style style:name="sheet" style:family="table">'
            '<style:table-properties table:display="false"/></style:style></office:automatic-styles>'
            f'<office:body><office:spreadsheet><table:table table:name="Sales">{rows}</table:table>'
            f'<table:table table:name="More" table:style-name="{hidden}"><table:table-column{marks["column"]}/>'
            f"{rows}</table:table></office:spreadsheet></office:body></office:document-content>")
    return content.getvalue()


def test_the_stored_file_lacks_the_column() -> None:
    form = omit(start(SALES.replace(b"Secret", b"Zq")), 1, 0).submit("Keep the column region")
    [description] = [one.attrs["name"] for one in form.all("input")
                     if one.attrs.get("name", "").endswith("/description/2")]
    page = review(form.submit("Save draft", {description: "Net"}), "sales")
    assert "Columns left out of this file: 1" in page.text and "buyer" not in page.text, page
    assert "removed_columns" not in page.text and page.click("Download the file").body == CUT, page
    publish(page)
    assert download("sales") == CUT and "buyer" not in str(company.listing("sales"))
    assert columns("sales") == [{"name": "region", "type": "string"},
                                {"name": "tonnes", "type": "integer", "description": "Net"}]
    company.browser.wait(company.base + "/", lambda _: not is_on_host(b"Zq A"))
    assert "no changes to save" in edit("sales").submit(REVIEW).text


def test_a_column_is_left_out_later_and_in_new_versions() -> None:
    publish(review(start(SALES), "later"))
    publish(review(omit(edit("later"), 1)))
    assert download("later") == CUT
    moved = b"buyer,region,tonnes\nSecret,West,4\nSecret,East,5\n"
    for content, expected in ((SALES + b"West,Secret D,4\n", CUT + b"West,4\n"), (CUT, CUT),
                              (moved, b"region,tonnes\nWest,4\nEast,5\n"), (SALES, CUT)):
        publish(review(replace("later", content)))
        assert download("later") == expected
    wider = b"region,buyer,tonnes,cost\nWest,Secret,6,1\nEast,Secret,7,2\n"
    publish(review(replace("later", wider)))
    assert download("later") == b"region,tonnes\nWest,6\nEast,7\n"
    for unreadable in gzip.compress(SALES), SALES + b'"West,Secret,1\n':
        assert "columns of this file cannot be read" in problem(replace("later", unreadable))
    publish(review(omit(edit("later"), 0)))
    publish(review(replace("later", wider.replace(b",6,", b",8,"))))
    assert download("later") == b"tonnes\n8\n7\n"


def test_a_new_column_is_left_out_until_it_is_kept() -> None:
    publish(review(start(CUT), "wider"))
    for extra in b"", b"West,Secret D,4\n":
        publish(review(replace("wider", SALES + extra + b"Far,Secret E,5\n")))
        assert download("wider") == CUT + extra.replace(b"Secret D,", b"") + b"Far,5\n"
    content = b"gear,region,buyer,tonnes\nNet,West,Secret,6\nLine,East,Secret,7\n"
    publish(review(replace("wider", content).submit("Keep the column gear")))
    assert download("wider") == b"gear,region,tonnes\nNet,West,6\nLine,East,7\n"
    publish(review(replace("wider", b"buyer,tonnes,phone,gear\nSecret,8,Secret,Net\nSecret,9,Secret,Pot\n")))
    assert download("wider") == b"tonnes,gear\n8,Net\n9,Pot\n"
    publish(review(start(CUT), "other"))
    other = b"port,calls\nLamu,4\nTanga,7\n"
    assert "Publish these columns?" in problem(replace("other", other).submit(REVIEW))
    publish(review(replace("other", other)))
    assert download("other") == other


def test_titles_and_repeated_or_missing_headings() -> None:
    for number, (content, position, expected) in enumerate((
            (b"Sales 2026\n\n" + SALES, 0, b"Sales 2026\n\nbuyer,tonnes\nSecret A,100\nSecret B,200\nSecret C,300\n"),
            (b"Sales,,\n" + SALES + SALES, 1, b"Sales,\n" + CUT + CUT),
            (b"name,name,tonnes\nSecret,North,1\nSecret,East,2\n", 0, b"name,tonnes\nNorth,1\nEast,2\n"),
            (b"region,,,tonnes\nNorth,Secret,a,1\nEast,Secret,b,2\n", 1, b"region,,tonnes\nNorth,a,1\nEast,b,2\n"),
            (SALES.replace(b"0\n", b"0,\n"), 1, CUT.replace(b"0\n", b"0,\n")),
            ("buyer;Höhe\nSecret;1,5\nSecret;2,5\n".encode("cp1252"), 0, '\ufeff"Höhe"\n"1,5"\n"2,5"\n'.encode()))):
        publish(review(omit(start(content), position), f"odd{number}"))
        assert download(f"odd{number}") == expected, download(f"odd{number}")
        ending = content.splitlines(True)[-1], expected.splitlines(True)[-1]
        publish(review(replace(f"odd{number}", content + ending[0])))
        assert download(f"odd{number}") == expected + ending[1], download(f"odd{number}")


def test_random_dialects() -> None:
    seed = int(os.environ.get("TEST_SEED", "1"))
    print("seed", seed)
    chance = random.Random(seed)
    for number, (encoding, words) in enumerate((
            ("utf-8", "港口"), ("utf-8-sig", "Côte"), ("utf-16", "港口丬"), ("gb18030", "港口的货物吞吐量億"),
            ("cp932", "ポートの貨物取扱量"), ("cp1252", "Côte d'Azur à l'été"), ("cp1251", "Грузооборот порта"))):
        delimiter, end = "|,;\t"[(number + 1) % 4 * (not encoding.startswith(("gb", "cp932")))], "\r\n"[number % 2:]
        quoting, gone = chance.choice((csv.QUOTE_MINIMAL, csv.QUOTE_ALL)), chance.sample(range(5), 2)
        rows = [["region", "name", "description", "address", "count"]] + [
            [f"{words}{chance.choice(('', delimiter, chr(34), ' a' + chr(10) + 'b'))}{n}" for _ in range(4)] + [str(n)]
            for n in range(20)]

        def write(positions: list[int]) -> bytes:
            text = io.StringIO()
            csv.writer(text, delimiter=delimiter, lineterminator=end, quoting=quoting).writerows(
                [row[at] for at in positions] for row in rows)
            return text.getvalue().encode(encoding)

        kept = [at for at in range(5) if at not in gone]
        publish(review(omit(start(write(list(range(5)))), *gone), f"random{number}"))
        assert download(f"random{number}") == write(kept), (encoding, delimiter)
        assert [one["name"] for one in columns(f"random{number}")] == [rows[0][at] for at in kept]


def test_rejecting_or_moving_the_header_keeps_the_column_out() -> None:
    content = b"Zomba,Secret,Chala\nDedza,Secret,Lobi\nNtcheu,Secret,Bilila\n"
    publish(review(omit(start(content), 1), "bare", answer="no"))
    publish(review(omit(start(content), 1).submit("Choose the heading row").submit("Continue", {"row": "2"}), "moved"))
    assert download("bare") == download("moved") == content.replace(b"Secret,", b"")
    assert "Zomba" not in str(company.listing("bare"))


def test_doubtful_rows_are_named() -> None:
    for row in b"West, upper,Secret,4\n", b"West, upper,Secret,\n", b'"West,Secret,4\nFar "up" north,Secret,5\n':
        assert "cells of row 5 do not match" in problem(review(omit(start(SALES + row), 1), "doubt")), row


def test_samples() -> None:
    publish(company.describe("fares"))
    publish(review(omit(replace("fares", SALES, button="Attach a public sample"), 1)))
    assert download("fares") == CUT and "buyer" not in str(company.listing("fares"))
    publish(review(replace("fares", SALES + b"West,Secret,4\n", button="Replace the sample")))
    assert download("fares") == CUT + b"West,4\n"
    assert ONLY_CSV in problem(review(replace("fares", xlsx(), "a.xlsx", "Replace the sample")))
    assert HIDDEN in problem(review(replace("fares", xlsx("row"), "a.xlsx", "Replace the sample")))


def test_workbooks() -> None:
    for make, name in (xlsx, "a.xlsx"), (ods, "a.ods"):
        for part in "sheet", "row", "column":
            assert HIDDEN in problem(review(start(make(part), name), "book")), (name, part)
        assert ONLY_CSV in problem(review(omit(start(make(), name), 1), "book"))
        publish(review(start(content := make(), name), name))
        assert ONLY_CSV in problem(review(omit(edit(name), 1))) and download(name) == content
    for part in "text", "number":
        page = review(start(xlsx(part), "a.xlsx"), "book")
        assert HIDDEN in problem(page), page
        assert "Cells hidden by their number format: 1" in page.text and "not searched" in page.text, page
    form = omit(start(xlsx("sheet"), "a.xlsx"), 1)
    publish(review(form.submit("Save draft", {"id": "names", "/terms/access": "request"})))
    listing = company.listing("names")
    assert "distribution" not in listing and "buyer" not in str(listing) and "tonnes" in str(listing), listing


def test_contents_outside_the_cells() -> None:
    for part in ("comment", PIVOT, "xl/externalLinks/externalLink1.xml", "xl/embeddings/Sheet.xlsx",
                 "xl/model/item.data", "xl/revisions/revisionLog1.xml"):
        page = review(start(xlsx(part), "a.xlsx"), "book")
        assert HIDDEN in problem(page) and ("This workbook has pivot tables" in page.text) == ("/" in part), part
    for part in "comment", "object":
        assert HIDDEN in problem(review(start(ods(part), "a.ods"), "book")), part
    xls = (pathlib.Path(__file__).parents[2] / "fuzz/corpus/reader_workbook/excel97.xls").read_bytes()
    for record in 0x5c, 0xd5, 0x5a:  # the author's name becomes a pivot cache, or linked cells
        page = start(xls.replace(b"\x5c\0\x70\0", bytes([record, 0, 0x70, 0])), "a.xls")
        assert ("This workbook has pivot tables" in page.text) == (record != 0x5c), page
    publish(company.describe("tolls"))
    sample = {"button": "Attach a public sample"}
    assert "pivot tables" in problem(replace("tolls", xlsx("xl/embeddings/Sheet.xlsx"), "a.xlsx", **sample))
    assert HIDDEN in problem(review(replace("tolls", xlsx("comment"), "a.xlsx", **sample)))
    assert HIDDEN in problem(review(replace("tolls", xml2003("row"), "a.xml", **sample)))


def test_workbooks_in_other_files() -> None:
    for part in "sheet", "row", "comment", "pivot":
        for name in "a.xml", "a.xls":
            assert HIDDEN in problem(review(start(xml2003(part), name), "book")), (name, part)
    for content, name in (xlsx("row"), "a.xltx"), (zipped(xlsx("sheet")), "a.zip"), (zipped(xlsx(PIVOT)), "a.zip"):
        assert HIDDEN in problem(review(start(content, name), "book")), name
    for content, name in (xml2003(), "plain.xml"), (b"<rows><row/></rows>", "rows.xml"), (zipped(xlsx()), "plain.zip"):
        publish(review(start(content, name), name))
        assert download(name) == content


def test_archives_that_cannot_be_inspected() -> None:
    binary = archived({"[Content_Types].xml": b"<Types/>", "xl/workbook.bin": b"?"})
    encrypted = bytearray(archived({"a.csv": CUT}))
    encrypted[6] = encrypted[encrypted.index(b"PK\1\2") + 8] = 1
    seven = b"7z\xbc\xaf\x27\x1c\0\4"
    changed = archived({"word/document.xml": b"<document><del><r><delText>Secret</delText></r></del></document>"})
    for name, content in (("a.tar", tarred(xlsx("row"))), ("a.tar.gz", gzip.compress(tarred(xlsx("sheet")))),
                          ("a.xlsx.gz", gzip.compress(xlsx("row"))), ("a.7z", seven), ("a.xlsb", binary),
                          ("nested.zip", archived({"b.zip": zipped(xlsx("row"))})), ("7z.zip", archived({"b": seven})),
                          ("binary.zip", archived({"b.xlsb": binary})), ("cut.zip", zipped(xlsx()[:900])),
                          ("page.zip", archived({"b.xls": b"<table><tr hidden><td>Secret</table>"})),
                          ("encrypted.zip", bytes(encrypted)), ("a.docx", changed)):
        assert "cannot be inspected" in problem(review(start(content, name), "book")), name
    for name, content in (("plain.tar.gz", gzip.compress(tarred(xlsx()))), ("plain.csv.gz", gzip.compress(CUT)),
                          ("twice.zip", archived({"dir/": b"", "a.html": b"<p>", "b.zip": zipped(xlsx())})),
                          ("plain.docx", archived({"word/document.xml": b"<document/>"}))):
        publish(review(start(content, name), name))
        assert download(name) == content


def check_earlier_files(site: InboxSite) -> None:
    own = site.sign_in("olga")
    blank = [{"name": "region", "type": "string"}, {"name": "field2"}, {"name": "tonnes", "type": "integer"}]
    records = [stored(site, name, content, name, license=OPEN["/license"]) for name, content in
               (("old.csv", SALES), ("hiding.xlsx", xlsx("sheet")), ("plain.xlsx", xlsx()))]
    records[0]["listing"]["distribution"][0]["extra"] = {"schema": {"fields": blank}}
    site.publish(records)
    tasks = sorted(one.text for one in own.wait("/", lambda page: "hiding.xlsx" in page.text).all(".exposed-file"))
    assert len(tasks) == 2, tasks
    assert "old.csv" in tasks[0] and "left out" in tasks[0] and "hiding.xlsx" in tasks[1], tasks
    publish(own.get("/listing", {"id": "hiding.xlsx"}).submit(REVIEW, {"/version": "2"}))
    publish(own.get("/listing", {"id": "old.csv"}).submit(REVIEW))
    assert site.requester().get(records[0]["listing"]["distribution"][0]["downloadURL"]).body == CUT
    page = own.get("/listing", {"id": "hiding.xlsx"}).submit("Replace the file")
    publish(review(page.submit("Upload", files={"file": ("hiding.xlsx", xlsx())})))
    assert not own.get("/").all(".exposed-file")
    for name in "old.csv", "hiding.xlsx":
        page = own.get("/listing/history", {"id": name}).submit("Restore this version")
        assert "cannot be published" in problem(page.form("/publish").submit()), page
    files = {"notes.xlsx": xlsx("comment"), "pivot.xlsx": xlsx(PIVOT), "rows.xml": xml2003("row"),
             "books.zip": zipped(xlsx("row"))}
    site.publish([stored(site, name, content, name, license=OPEN["/license"]) for name, content in files.items()])
    own.wait("/", lambda page: all(name in " ".join(one.text for one in page.all(".exposed-file")) for name in files))


def test_files_of_an_earlier_release() -> None:
    with InboxSite(start=False) as site:
        site.environment["FEDCAT_EDITOR_FILES_QUOTA"] = "1M"
        site.start_node()
        site.start_editor()
        site.fedcat("member", "set", "--inbox", site.ready["inbox"])
        check_earlier_files(site)


def test_two_people() -> None:
    ana = company.add_colleague("ana")
    company.post("/two-people")
    page = review(omit(start(SALES), 1), "two").submit("Submit for approval")
    ana.get(page.path + "/form").submit(REVIEW)
    assert ana.get(page.path).click("Download the file").body == CUT
    publish(ana.get(page.path))
    assert download("two") == CUT


with Server("host") as host:
    host.set_up("--create=Trade", "--custody=on")
    host.run()
    company = admit(host, "ports")
    run_tests()

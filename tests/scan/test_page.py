#!/usr/bin/env python3
"""A dataset's page names the sheet of each count, keeps fragile columns as text, and explains missing figures."""
import io
import zipfile
from typing import Any

from files import TABLE, File, Server
from client import Site
from public_pages import listing_page, snippets
from runner import run_tests
from scanning import publish, scan, shown
from tables import PLAIN, workbook

OPEN = {"Access-Control-Allow-Origin": "*"}
PEOPLE = [["Alice", "Smith"], ["Bob", "Jones"]]


def scan_files(site: Site, server: Server, files: dict[str, File], **fields: Any) -> None:
    publish(site, [server.dataset(name, file, **fields) | {"license": "CC0-1.0"} for name, file in files.items()])
    scan(site, server)


def record(site: Site, name: str) -> dict[str, Any]:
    return dict(shown(site, name)["extra"]["fedcat:scan"])


def text(site: Site, name: str, selector: str) -> str:
    found = " ".join(each.raw_text() for each in listing_page(site, name).all(selector))
    return " ".join(found.replace("\u2068", "").replace("\u2069", "").split())


def test_sheets() -> None:
    books = {"one.xlsx": workbook(Coast=PLAIN), "unclear.xlsx": workbook(Cover=PEOPLE, Choir=PEOPLE),
             "three.xlsx": workbook(Cover=PEOPLE, Coast=PLAIN, Lakes=PLAIN[:2])}
    with Site() as site:
        scan_files(site, Server(), {name: File(body, headers=OPEN) for name, body in books.items()})
        assert [record(site, name)["table"] for name in books] == [
            {"format": "xlsx", "sheet": "Coast"}, {"format": "xlsx", "sheets": 2},
            {"format": "xlsx", "sheet": "Coast", "sheets": 3}]
        assert "Rows" in text(site, "one.xlsx", ".facts") and "Rows" not in text(site, "three.xlsx", ".facts")
        for place in ".side", "section.data":
            assert "3 rows in sheet Coast (1 of 3)" in (found := text(site, "three.xlsx", place)), found
            assert "3 rows" in text(site, "one.xlsx", place) and "in sheet" not in text(site, "one.xlsx", place), place
        _, python, r, _, client = snippets(listing_page(site, "unclear.xlsx"))
        assert python.endswith('.xlsx", sheet_name=None, dtype=object, keep_default_na=False, na_values=[""])'), python
        assert client.endswith("to_pandas(sheet_name=None)"), client
        assert r.endswith("<- sapply(readxl::excel_sheets(path), readxl::read_excel, path = path, "
                          "guess_max = 1048576, simplify = FALSE)"), r


def test_sheets_of_opendocument() -> None:
    def sheet(name: str, rows: list[list[Any]]) -> str:
        cells = ("".join(f"<t:table-cell><x:p>{cell}</x:p></t:table-cell>" for cell in row) for row in rows)
        return f'<t:table t:name="{name}">{"".join(f"<t:table-row>{row}</t:table-row>" for row in cells)}</t:table>'

    spaces = " ".join(f'xmlns:{prefix}="urn:oasis:names:tc:opendocument:xmlns:{name}:1.0"'
                      for prefix, name in [("o", "office"), ("t", "table"), ("x", "text")])
    sheets = sheet("Coast", PLAIN) + sheet("Empty", [[]]) + sheet("Lakes", PLAIN)
    with zipfile.ZipFile(stream := io.BytesIO(), "w") as book:
        book.writestr("content.xml", f"<o:document-content {spaces}><o:body><o:spreadsheet>{sheets}</o:spreadsheet>"
                                     "</o:body></o:document-content>")
    with Site() as site:
        scan_files(site, Server(), {"a.ods": File(stream.getvalue(), headers=OPEN)})
        assert record(site, "a.ods")["table"] == {"format": "ods", "sheet": "Coast", "sheets": 2}
        assert "format" in text(site, "a.ods", ".unread")
        python = snippets(listing_page(site, "a.ods"))[1]
        assert 'engine="odf", dtype=dict.fromkeys([0], object)' in python, python


def test_fragile_columns() -> None:
    body = b"province;year;income;code\nNorte;2020;10.293;NA\nSur;2020;797;ES\n"
    server = Server()
    with Site() as site:
        scan_files(site, server, {"a.csv": File(body, headers=OPEN)})
        assert "decimal" not in record(site, "a.csv")["dialect"]
        assert record(site, "a.csv")["table"]["hints"] == ["", "", "fragile", "fragile"]
        _, python, r, _, _ = snippets(listing_page(site, "a.csv"))
        assert python.endswith('";", dtype=dict.fromkeys([2, 3], str), keep_default_na=False, na_values=[""])'), python
        assert r.endswith('sep = ";", colClasses = replace(rep(NA, 4), c(3, 4), "character"), na.strings = "")'), r
        scan_files(site, server, {"b.csv": File(body, headers=OPEN)},
                   schema={"fields": [{"name": "year", "type": "string"}, {"name": "income", "type": "number"}]})
        assert "dtype=dict.fromkeys([1, 3], str), " in snippets(listing_page(site, "b.csv"))[1]


def test_codes_of_workbooks() -> None:
    rows = [["01001", "NA", "+4930", 92550, "7"], ["12345", "KE", "+4931", 247717, "8"]]
    headers: dict[str, list[Any]] = {"named.xlsx": ["code", "country", "phone", "people", "rank"],
                                     "ages.xlsx": ["code", "country", "phone", "people", 0],
                                     "unclear.xlsx": rows[0]}
    with Site() as site:
        scan_files(site, Server(), {name: File(workbook(Coast=[header, *rows])) for name, header in headers.items()})
        _, python, r, _, _ = snippets(listing_page(site, "named.xlsx"))
        assert python.endswith('dtype=dict.fromkeys([0, 1, 2], object), keep_default_na=False, na_values=[""])'), python
        assert r.endswith('sheet = "Coast", guess_max = 1048576)'), r
        for name in "ages.xlsx", "unclear.xlsx":
            python = snippets(listing_page(site, name))[1]
            assert python.endswith('dtype=object, keep_default_na=False, na_values=[""]).infer_objects()'), python


def test_reasons() -> None:
    server, other = Server(), Server()
    server.files["target.csv"] = other.files["target.csv"] = File(headers=OPEN)
    files = {
        "open.csv": (File(headers=OPEN), ""),
        "moved.csv": (File(status=302, headers={"Location": server.url("target.csv"), **OPEN}), ""),
        "bucket.csv": (File(for_origin=File(headers=OPEN)), ""),
        "plain.csv": (File(), "CORS"),
        "private.csv": (File(headers={"Access-Control-Allow-Origin": "https://example.org"}), "CORS"),
        "strict.csv": (File(for_origin=File(b"Invalid CORS request", 403)), "CORS"),
        "hop.csv": (File(status=302, headers={"Location": server.url("target.csv")}), "CORS"),
        "away.csv": (File(status=302, headers={"Location": other.url("target.csv"), **OPEN}), "redirects"),
        "people.csv": (File(b"Alice,Smith\nBob,Jones\n", headers=OPEN), ""),
        "choir.csv": (File(b"Alice,Smith\nBob,Jones\n"), "CORS"),
        "wide.csv": (File(TABLE.decode().encode("utf-32"), headers=OPEN), "format"),
    }
    with Site() as site:
        scan_files(site, server, {name: file for name, (file, _) in files.items()})
        for name, (_, reason) in files.items():
            note, buttons = text(site, name, ".unread"), listing_page(site, name).all(".data-file")
            assert reason in note and (bool(note), bool(buttons)) == (bool(reason), not reason), (name, note)
        assert "county" in text(site, "plain.csv", ".column-list")
        assert "no clear header row" in text(site, "people.csv", ".data-file")
        assert "Alice" not in listing_page(site, "people.csv").text
        server.files["plain.csv"] = File(headers=OPEN)
        scan(site, server, "--recheck", "plain.csv")
        assert listing_page(site, "plain.csv").all(".data-file") and not text(site, "plain.csv", ".unread")


if __name__ == "__main__":
    run_tests()

"""Regular and irregular tables, with the values that a client must load from them."""
import dataclasses
import datetime
import io
import zipfile
from typing import Any
from xml.sax.saxutils import escape

from files import File, Server
from client import Site
from scanning import publish, scan

LONG = 2**53 + 1
NAMES = ["town", "year", "rate"]
ROWS = [["Sète", 2021, 0.5], ["Nîmes", 2022, 1.25], ["Orléans", 2023, 12.75]]
ALL = "all"


@dataclasses.dataclass
class Table:
    body: bytes
    names: list[str] = dataclasses.field(default_factory=NAMES.copy)
    rows: list[list[Any]] = dataclasses.field(default_factory=ROWS.copy)
    croissant: Any = ALL  # the names of the columns that mlcroissant can load
    fields: dict[str, Any] = dataclasses.field(default_factory=dict)  # of the distribution
    is_valid: bool = True  # for frictionless, which rejects rows of different lengths


def text(rows: list[list[Any]], delimiter: str = ",", decimal: str = ".", end: str = "\n") -> str:
    def cell(value: Any) -> str:
        written = str(value).replace(".", decimal) if isinstance(value, float) else "" if value is None else str(value)
        return f'"{written}"' if delimiter in written or "\n" in written else written

    return "".join(delimiter.join(map(cell, row)) + end for row in rows)


def workbook(**sheets: list[list[Any]]) -> bytes:
    """An .xlsx file. A text that starts with "#" is an error value."""
    def cell(place: str, value: Any) -> str:
        if not isinstance(value, str):
            return "" if value is None else f'<c r="{place}"><v>{value}</v></c>'
        return (f'<c r="{place}" t="e"><v>{value}</v></c>' if value.startswith("#")
                else f'<c r="{place}" t="inlineStr"><is><t xml:space="preserve">{escape(value)}</t></is></c>')

    xmlns = "http://schemas.openxmlformats.org"
    kinds = f"{xmlns}/officeDocument/2006/relationships"
    main, package = f'xmlns="{xmlns}/spreadsheetml/2006/main"', f'xmlns="{xmlns}/package/2006/relationships"'
    parts = {"[Content_Types].xml": f'<Types xmlns="{xmlns}/package/2006/content-types"><Default Extension="xml" '
             'ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.sheet.main+xml"/></Types>',
             "_rels/.rels": f'<Relationships {package}><Relationship Id="book" Type="{kinds}/officeDocument" '
             'Target="xl/workbook.xml"/></Relationships>'}
    tabs = links = ""
    for number, (name, rows) in enumerate(sheets.items(), 1):
        tabs += f'<sheet name="{name}" sheetId="{number}" r:id="s{number}"/>'
        links += f'<Relationship Id="s{number}" Type="{kinds}/worksheet" Target="sheet{number}.xml"/>'
        lines = (f'<row r="{line}">{"".join(cell(f"{chr(65 + i)}{line}", value) for i, value in enumerate(row))}</row>'
                 for line, row in enumerate(rows, 1) if row)
        corner = f"{chr(64 + max(map(len, rows)))}{len(rows)}"
        parts[f"xl/sheet{number}.xml"] = (f'<worksheet {main}><dimension ref="A1:{corner}"/>'
                                          f'<sheetData>{"".join(lines)}</sheetData></worksheet>')
    parts["xl/workbook.xml"] = f'<workbook {main} xmlns:r="{kinds}"><sheets>{tabs}</sheets></workbook>'
    parts["xl/_rels/workbook.xml.rels"] = f"<Relationships {package}>{links}</Relationships>"
    with zipfile.ZipFile(stream := io.BytesIO(), "w") as book:
        for path, content in parts.items():
            book.writestr(zipfile.ZipInfo(path), content)
    return stream.getvalue()


def with_column(name: str, cells: list[Any], values: list[Any] | None = None, **options: Any) -> Table:
    """The regular table with one more column, whose last cells follow the sample of the scan."""
    def extend(column: list[Any]) -> list[list[Any]]:
        return [[*ROWS[i % 3], value] for i, value in enumerate(column[:1] * 120 + column)]

    return Table(text([[*NAMES, name], *extend(cells)]).encode(), [*NAMES, name], extend(values or cells), **options)


PLAIN = [NAMES, *ROWS]
MIXED = [[*row, value] for row, value in zip(ROWS, ["A1", 12, "007"])]
WIDE = [[i, *row, 2 * i] for i, row in enumerate(ROWS)]
TABLES = {
    "plain.csv": Table(text(PLAIN).encode()),
    "mark.csv": Table(text(PLAIN, end="\r\n").encode("utf-8-sig")),
    "tabs.csv": Table(text(PLAIN, "\t").encode(), fields={"mediaType": "text/csv"}),
    "table.txt": Table(text(PLAIN).encode(), fields={"format": "CSV", "mediaType": "text/plain"}),
    "bars.csv": Table(text(PLAIN, "|").encode(), croissant=[]),
    "semicolons.csv": Table(text(PLAIN, ";", ",").encode(), croissant=[]),
    "commas.csv": Table(text(PLAIN, ",", ",").encode()),
    "western.csv": Table(text(PLAIN).encode("cp1252"), croissant=[]),
    "wide.tsv": Table(text(PLAIN, "\t").encode("utf-16"), croissant=[]),
    "title.csv": Table(text([["Rates", None, None], [], *PLAIN]).encode(), croissant=[]),
    "margin.csv": Table(text([[], [], *PLAIN]).encode()),
    "delimiters.csv": Table(text([[None] * 3, *PLAIN]).encode(), croissant=[]),
    "blanks.csv": Table(text([NAMES, [], [], ROWS[0], [None] * 3, [], ROWS[1], [], [], ROWS[2], [], []]).encode()),
    "spaces.csv": Table(text([[" town", "year ", "rate"], *ROWS]).encode()),
    "lines.csv": Table(text([["town", "year", "rate\r\nin  %"], *ROWS]).encode(), ["town", "year", "rate in %"]),
    "unnamed.csv": Table(text([["", *NAMES, "rate"], *WIDE]).encode(), ["field1", *NAMES, "rate_5"], WIDE, NAMES),
    "padded.csv": Table(text([[*row, None, None] for row in PLAIN]).encode()),
    "trailing.csv": Table(text([NAMES, *([*row, None] for row in ROWS)]).encode(), croissant=[]),
    "short.csv": Table(text([*PLAIN, ["Albi", 2024]]).encode(), rows=[*ROWS, ["Albi", 2024, None]], is_valid=False),
    "zeros.csv": with_column("code", ["12", "007"], croissant=NAMES),
    "codes.csv": with_column("code", ["A1", "007"]),
    "country.csv": with_column("country", ["KE", "NA"], croissant=NAMES),
    "long.csv": with_column("id", [1, LONG]),
    "gap.csv": with_column("id", [1, LONG, None], croissant=NAMES),
    "longer.csv": with_column("id", ["1", str(10**18 + 1), str(10**22 + 1)]),
    "marked.csv": with_column("count", ["1", "NA", "2"]),
    "dates.csv": with_column("date", ["2024-02-29", None], [datetime.date(2024, 2, 29), None]),
    "truth.csv": with_column("status", ["true", None, "FALSE"], [True, None, False]),
    "stated.csv": with_column("code", ["12", "007"], croissant=NAMES, fields={
        "schema": {"fields": [{"name": "year", "description": "Calendar year"}, {"name": "postcode"}]}}),
    "second.xlsx": Table(workbook(Cover=[["Read me"]], Données=[["Rates"], [], NAMES, ROWS[0], [], *ROWS[1:]]),
                         croissant=[]),
    "mixed.xlsx": Table(workbook(Data=[[*NAMES, "code"], *MIXED]), [*NAMES, "code"], MIXED, []),
    "errors.xlsx": Table(workbook(Data=[*PLAIN, ["Albi", "#N/A", "#DIV/0!"]]),
                         rows=[*ROWS, ["Albi", None, None]], croissant=[]),
    "years.xlsx": Table(workbook(Data=[["town", 2021.0, 2022.0, 2023.0], ["Sète", 1, 2, 3], ["Albi", 4, 5, 6]]),
                        ["town", "2021", "2022", "2023"], [["Sète", 1, 2, 3], ["Albi", 4, 5, 6]], []),
    "misnamed.xls": Table(workbook(Data=PLAIN), croissant=[]),
}


def scan_tables(site: Site, server: Server, tables: dict[str, Table]) -> None:
    """Publish each table as a dataset, whose id is its name with a hyphen for the dot, and scan them."""
    publish(site, [server.dataset(name, File(table.body), **table.fields) | {"identifier": name.replace(".", "-")}
                   for name, table in tables.items()])
    scan(site, server)

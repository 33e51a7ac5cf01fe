#!/usr/bin/env python3
"""Write an inventory of made-up datasets, as an office would have it: inventory.py COUNT FILE.csv|FILE.xlsx"""
import csv
import itertools
import sys
import zipfile
from xml.sax.saxutils import escape

HEADER = ["Identifier", "Title", "Description", "Keywords", "License", "Publisher", "Issued", "Web page",
          "Download URL", "Format", "Size"]
DATE = HEADER.index("Issued")
THINGS = ["wells", "roads", "schools", "prices", "births", "rainfall", "buses", "clinics", "maize", "rivers", "taxes"]
PLACES = ["Accra", "Bergen", "Cusco", "Davao", "Essen", "Fez", "Graz", "Hanoi",
          "Izmir", "Jaipur", "Kisumu", "Lima", "Mitú"]
OFFICE = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
SHEET = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"


def row(number: int) -> list[str | int]:
    """The cells of a dataset; its date is a spreadsheet's number of days."""
    thing, place = THINGS[number % len(THINGS)], PLACES[number % len(PLACES)]
    text = f"All {thing} of {place}, by district and month, as counted in the field. " * (2 + number % 4)
    return [f"set-{number}", f"{thing.capitalize()} of {place}, part {number}", text.strip(),
            f"{thing}; {place}; district", "CC BY 4.0", f"Office for {thing} of {place}",
            40000 + number % 5000, f"https://data.example/{number}",
            f"https://data.example/{number}.csv", "CSV", 1000 + number * 7]


def write_csv(count: int, path: str) -> None:
    with open(path, "w", newline="", encoding="utf-8") as file:
        table = csv.writer(file)
        table.writerow(HEADER)
        for number in range(count):
            cells = row(number)
            cells[DATE] = f"{1 + number % 28:02}/{1 + number % 12:02}/{2010 + number % 14}"
            table.writerow(cells)


def write_xlsx(count: int, path: str) -> None:
    """As spreadsheets write it: texts in a part of their own, dates as numbers with a format."""
    texts: dict[str, int] = {}

    def cell(at: int, value: str | int) -> str:
        if isinstance(value, int):
            return f'<c s="{int(at == DATE)}"><v>{value}</v></c>'
        return f'<c t="s"><v>{texts.setdefault(value, len(texts))}</v></c>'

    def relations(*targets: str) -> str:
        rows = (f'<Relationship Id="r{i}" Type="{OFFICE}/{target.split("|")[0]}" Target="{target.split("|")[1]}"/>'
                for i, target in enumerate(targets))
        return f'<Relationships xmlns="{SHEET}">{"".join(rows)}</Relationships>'

    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as book:
        book.writestr("[Content_Types].xml", "<Types/>")
        book.writestr("_rels/.rels", relations("officeDocument|xl/workbook.xml"))
        book.writestr("xl/workbook.xml", f'<workbook xmlns="{SHEET}" xmlns:r="{OFFICE}"><sheets>'
                      '<sheet name="Inventory" sheetId="1" r:id="r0"/></sheets></workbook>')
        book.writestr("xl/_rels/workbook.xml.rels", relations(
            "worksheet|worksheets/sheet1.xml", "sharedStrings|sharedStrings.xml", "styles|styles.xml"))
        book.writestr("xl/styles.xml", f'<styleSheet xmlns="{SHEET}"><cellXfs><xf numFmtId="0"/><xf numFmtId="14"/>'
                      '</cellXfs></styleSheet>')
        with book.open("xl/worksheets/sheet1.xml", "w") as sheet:
            sheet.write(f'<worksheet xmlns="{SHEET}"><sheetData>'.encode())
            for cells in itertools.chain([HEADER], map(row, range(count))):
                sheet.write(f'<row>{"".join(cell(at, value) for at, value in enumerate(cells))}</row>'.encode())
            sheet.write(b"</sheetData></worksheet>")
        with book.open("xl/sharedStrings.xml", "w") as shared:
            shared.write(f'<sst xmlns="{SHEET}">'.encode())
            for text in texts:
                shared.write(f"<si><t>{escape(text)}</t></si>".encode())
            shared.write(b"</sst>")


if __name__ == "__main__":
    if len(sys.argv) != 3 or not sys.argv[1].isdigit():
        sys.exit(__doc__)
    (write_xlsx if sys.argv[2].endswith(".xlsx") else write_csv)(int(sys.argv[1]), sys.argv[2])

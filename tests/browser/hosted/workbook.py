"""Write the rows on standard input, a JSON list, into a workbook.

Usage: workbook.py FILE    If FILE is the editor's template, each row maps the keys of its columns to cells.
"""
import json
import pathlib
import sys

import openpyxl

path = pathlib.Path(sys.argv[1])
book = openpyxl.load_workbook(path) if path.exists() else openpyxl.Workbook()
sheet = book.worksheets[0]
for row in json.load(sys.stdin):
    if isinstance(row, dict):
        row = {next(cell.column for cell in sheet[1] if f"[{key}]" in (cell.value or "")): row[key] for key in row}
    sheet.append(row)
book.save(path)

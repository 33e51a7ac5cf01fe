"""The description of a scanned table: docs/formats.md, "Scan results". catalog/export/table.c has the same rules."""
import re
from contextlib import suppress
from typing import Any

from ._encoding import lookup
from ._files import File

HEADER_ROW_MAX = 10000
COMMENT_ROWS_MAX = 100  # frictionless compares no header below this row
PADDING_MAX = 32
DELIMITERS = (",", ";", "\t", "|")
FORMATS = ("csv", "tsv", "xlsx", "xls", "ods", "docx")
TYPES = ("boolean", "date", "datetime", "integer", "number", "time", "year", "string")
ERROR_CELLS = ("#DIV/0!", "#N/A", "#NAME?", "#NULL!", "#NUM!", "#REF!", "#VALUE!")


def dialect_of(file: File) -> dict[str, Any]:
    """The valid keys of the recorded dialect."""
    record = lookup(file.scan, dict[str, Any](), "dialect")
    valid = {"delimiter": record.get("delimiter") in DELIMITERS, "decimal": record.get("decimal") in (".", ","),
             "header_row": 1 <= lookup(record, 0, "header_row") <= HEADER_ROW_MAX}
    with suppress(LookupError, ValueError):
        valid["encoding"] = bool("a".encode(lookup(record, "", "encoding")))
    return {key: record[key] for key in valid if valid[key]}


def table_of(file: File) -> dict[str, Any]:
    """The recorded format, sheet and headings; empty for a scan of an earlier release."""
    table = lookup(file.scan, dict[str, Any](), "table")
    return table if table.get("format") in FORMATS else {}


def scanned_columns(file: File) -> list[tuple[str, str]]:
    """The names and types that the scan found, in the order of the file, also if the source has its own schema."""
    is_added = "schema" in lookup(file.scan, list[Any](), "added")
    stated = lookup(file.distribution, list[Any](), "extra", "schema", "fields")
    fields = stated if is_added else lookup(table_of(file), list[Any](), "fields")
    if (re.search(r"/files/[0-9a-f]{64}/[^/?#]+$", lookup(file.distribution, "", "downloadURL"))
            and [lookup(each, "", "name") for each in stated] == [lookup(each, "", "name") for each in fields]):
        fields = stated  # the steward may have corrected the types of an attached file
    return [(lookup(each, "", "name"), lookup(each, "any", "type")) for each in fields]


def corrected_to_text(file: File) -> list[str]:
    """The columns that the steward has declared to be text, although the scan found another type."""
    found = lookup(table_of(file), list[Any](), "fields")
    return [name for (name, kind), each in zip(scanned_columns(file), found)
            if kind == "string" != lookup(each, "any", "type")]


def _fields(file: File) -> list[dict[str, Any]]:
    table, fields = table_of(file), list[dict[str, Any]]()
    columns = scanned_columns(file) if table else list(file.columns.items())
    hints, has_comma = lookup(table, list[Any](), "hints"), dialect_of(file).get("decimal") == ","
    for position, (name, kind) in enumerate(columns):
        # frictionless reads a workbook's number in a string column as a missing value.
        if table and (kind not in TYPES or hints[position:position + 1] == ["mixed"]):
            kind = "any"
        fields.append({"name": name, "type": kind, **({"decimalChar": ","} if has_comma and kind == "number" else {})})
    names, width = {name for name, _ in columns}, lookup(table, 0, "width")
    for position in range(len(columns), width if columns and width <= len(columns) + PADDING_MAX else 0):
        name = f"field{position + 1}"  # the scan's names never start with a space
        fields.append({"name": f" {name}" if name in names else name, "type": "any"})
    return fields


def _skips_header(file: File, width: int) -> bool:
    """frictionless rejects a header that differs from the field names, so that is skipped instead."""
    names, dialect = [name for name, _ in scanned_columns(file)], dialect_of(file)
    labels = [lookup(each, "").strip() for each in lookup(table_of(file), names, "headings")]
    has_figure = "delimiter" not in dialect and any("0" <= name[:1] <= "9" for name in names)  # 2020 may be "2020.0"
    return (labels != names or width > len(names) or has_figure) and (
        width > 0 and 0 < dialect.get("header_row", 0) <= COMMENT_ROWS_MAX)


def describe(file: File) -> dict[str, Any]:
    """The format, encoding, dialect and schema of a Frictionless data resource, as far as they are known."""
    found, table, fields = dialect_of(file), table_of(file), _fields(file)
    dialect: dict[str, Any] = {"delimiter": found["delimiter"]} if "delimiter" in found else {}
    if table and _skips_header(file, len(fields)):
        dialect |= {"header": False, "commentRows": list(range(1, found["header_row"] + 1))}
    elif "header_row" in found or (found and not table):
        dialect["headerRows"] = [found.get("header_row", 1)]
    if table:
        dialect["skipBlankRows"] = True
    if sheet := lookup(table, "", "sheet"):  # the standard's key, and that of frictionless
        dialect |= {"sheetName": sheet, "ods" if table["format"] == "ods" else "excel": {"sheet": sheet}}
    schema: dict[str, Any] = {"fields": fields}
    if lookup(table, 0, "error_cells") > 0:
        schema["missingValues"] = ["", *ERROR_CELLS]
    resource = {"format": table.get("format"), "encoding": found.get("encoding"), "dialect": dialect,
                "schema": fields and schema}
    return {key: value for key, value in resource.items() if value}

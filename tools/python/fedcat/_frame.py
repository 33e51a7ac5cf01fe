"""Reading a downloaded table with pandas."""
import codecs
import csv
import importlib
import re
from contextlib import suppress
from pathlib import Path
from typing import Any

from ._encoding import lookup
from ._errors import Error
from ._files import File

HEADER_ROW_MAX = 10000
DELIMITERS = (",", ";", "\t", "|")
COMPRESSED = r"\.(gz|bz2|xz|zip)$"
READERS = {".csv": "csv", ".tsv": "csv", ".tab": "csv", ".xlsx": "excel", ".xlsm": "excel", ".xls": "excel",
           ".ods": "excel", ".parquet": "parquet", ".dta": "stata", ".json": "json"}


def import_pandas() -> Any:
    try:
        return importlib.import_module("pandas")
    except ImportError as error:
        raise ImportError("to_pandas() needs pandas; install it, or use download()") from error


def dialect_of(file: File) -> dict[str, Any]:
    """The valid keys of the recorded dialect."""
    record = lookup(file.scan, dict[str, Any](), "dialect")
    valid = {"delimiter": record.get("delimiter") in DELIMITERS, "decimal": record.get("decimal") in (".", ","),
             "header_row": 1 <= lookup(record, 0, "header_row") <= HEADER_ROW_MAX}
    with suppress(LookupError, ValueError):
        valid["encoding"] = bool("a".encode(lookup(record, "", "encoding")))
    return {key: record[key] for key in valid if valid[key]}


def reader_of(file: File) -> str | None:
    """The suffix of the pandas function that reads the file."""
    if "delimiter" in dialect_of(file):
        return "csv"
    declared = "csv" if "table" in file.classes else "excel" if "workbook" in file.classes else None
    return READERS.get(Path(re.sub(COMPRESSED, "", file.name.lower())).suffix, declared)


def _csv_options(path: Path, dialect: dict[str, Any]) -> dict[str, Any]:
    with path.open("rb") as stream:
        head = b"" if re.search(COMPRESSED, path.name.lower()) else stream.read(4096)
    encoding = dialect.get("encoding", "utf-16" if head[:2] in (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE) else "utf-8")
    delimiter = "\t" if {".tsv", ".tab"} & set(path.suffixes) else ","
    if "delimiter" not in dialect:
        with suppress(csv.Error):
            delimiter = csv.Sniffer().sniff(head.decode(encoding, "replace").rpartition("\n")[0], ",;\t|").delimiter
    return {"sep": dialect.get("delimiter", delimiter), "encoding": encoding, "decimal": dialect.get("decimal", "."),
            "index_col": False}


def _scanned_sheet(file: File, path: Path, skip: int, engine: str | None) -> tuple[int, Any]:
    """The scan records no sheet, so find the index and name of the first whose header row best matches its columns."""
    heads = import_pandas().read_excel(path, sheet_name=None, header=None, nrows=skip + 1, dtype=str, engine=engine)
    names = {sheet: {cell.strip() for cell in head.iloc[skip].dropna()} if len(head) > skip else set()
             for sheet, head in heads.items()}
    scores = {sheet: (len(cells & file.columns.keys()), min(len(cells), 2)) for sheet, cells in names.items()}
    return max(enumerate(scores), key=lambda each: scores[each[1]], default=(0, 0))


def read_frame(file: File, path: Path, options: dict[str, Any]) -> Any:
    reader, dialect = reader_of(file) or "csv", dialect_of(file)
    defaults = _csv_options(path, dialect) if reader == "csv" else {}
    if reader in ("csv", "excel"):
        defaults["skiprows"] = dialect.get("header_row", 1) - 1
    if reader == "excel" and "header_row" in dialect:
        index, defaults["sheet_name"] = _scanned_sheet(file, path, defaults["skiprows"], options.get("engine"))
        if options.get("sheet_name", index) not in (index, defaults["sheet_name"]):
            defaults["skiprows"] = 0
    if "delimiter" in options:
        defaults.pop("sep", None)
    try:
        return getattr(import_pandas(), f"read_{reader}")(path, **(defaults | options))
    except UnicodeDecodeError as error:
        raise Error(f'{file.name} is not in {error.encoding}; name its encoding, as in encoding="cp1252"') from error

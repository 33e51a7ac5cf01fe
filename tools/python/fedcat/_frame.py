"""Reading a downloaded table with pandas."""
import codecs
import csv
import functools
import importlib
import re
import zipfile
from collections.abc import Hashable
from contextlib import suppress
from pathlib import Path
from typing import Any

from ._encoding import lookup
from ._errors import Error
from ._files import File
from ._table import corrected_to_text, dialect_of, scanned_columns, table_of
from ._values import Preserver

COMPRESSED = r"\.(gz|bz2|xz|zip)$"
MODULES = {".gz": "gzip", ".bz2": "bz2", ".xz": "lzma"}
HEAD_BYTES = 4096
READERS = {".csv": "csv", ".tsv": "csv", ".tab": "csv", ".xlsx": "excel", ".xlsm": "excel", ".xls": "excel",
           ".ods": "excel", ".parquet": "parquet", ".dta": "stata", ".json": "json"}


def import_pandas() -> Any:
    try:
        return importlib.import_module("pandas")
    except ImportError as error:
        raise ImportError("to_pandas() needs pandas; install it, or use download()") from error


def reader_of(file: File) -> str | None:
    """The suffix of the pandas function that reads the file."""
    if "delimiter" in dialect_of(file):
        return "csv"
    if table_of(file).get("format") in ("xlsx", "xls", "ods"):
        return "excel"
    declared = "csv" if "table" in file.classes else "excel" if "workbook" in file.classes else None
    return READERS.get(Path(re.sub(COMPRESSED, "", file.name.lower())).suffix, declared)


def _head(path: Path) -> bytes:
    """The start of the table that pandas will read, after decompression."""
    suffix = path.suffix.lower()
    with suppress(Exception):  # pandas reports a damaged archive
        if suffix == ".zip":
            with zipfile.ZipFile(path) as archive, archive.open(archive.namelist()[0]) as member:
                return member.read(HEAD_BYTES)
        with importlib.import_module(MODULES.get(suffix, "io")).open(path, "rb") as stream:
            return bytes(stream.read(HEAD_BYTES))
    return b""


def _csv_options(path: Path, dialect: dict[str, Any]) -> dict[str, Any]:
    head = _head(path)
    encoding = dialect.get("encoding", "utf-16" if head[:2] in (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE) else "utf-8")
    delimiter = "\t" if {".tsv", ".tab"} & set(path.suffixes) else ","
    if "delimiter" not in dialect:
        with suppress(csv.Error):
            delimiter = csv.Sniffer().sniff(head.decode(encoding, "replace").rpartition("\n")[0], ",;\t|").delimiter
    return {"sep": dialect.get("delimiter", delimiter), "encoding": encoding, "decimal": dialect.get("decimal", "."),
            "index_col": False}


def _scanned_sheet(file: File, path: Path, skip: int, engine: str | None) -> tuple[int, Any]:
    """The index and name of the recorded sheet or, for earlier scans, of the first that best matches the columns."""
    if sheet := lookup(table_of(file), "", "sheet"):
        with import_pandas().ExcelFile(path, engine=engine) as book:
            if sheet in book.sheet_names:
                return book.sheet_names.index(sheet), sheet
    heads = import_pandas().read_excel(path, sheet_name=None, header=None, nrows=skip + 1, dtype=str, engine=engine)
    names = {sheet: {cell.strip() for cell in head.iloc[skip].dropna()} if len(head) > skip else set()
             for sheet, head in heads.items()}
    scores = {sheet: (len(cells & file.columns.keys()), min(len(cells), 2)) for sheet, cells in names.items()}
    return max(enumerate(scores), key=lambda each: scores[each[1]], default=(0, 0))


def _signed_types(file: File, labels: list[Hashable]) -> dict[Hashable, str | None]:
    """The signed type of each label. pandas and the scan name irregular headings differently, so positions help."""
    scanned = scanned_columns(file)
    signed = dict(scanned) | file.columns
    signed |= dict.fromkeys(corrected_to_text(file), "text")
    names = {label: name for label, (name, _) in zip(labels, scanned) if len(scanned) <= len(labels)}
    return {label: signed.get(str(label)) or signed.get(names.get(label, " ".join(str(label).split())))
            for label in labels}


def read_frame(file: File, path: Path, options: dict[str, Any]) -> Any:
    reader, dialect, pandas = reader_of(file) or "csv", dialect_of(file), import_pandas()
    defaults = _csv_options(path, dialect) if reader == "csv" else {}
    has_types = reader in ("csv", "excel") and bool(
        {"string", "integer"} & {*file.columns.values(), *(kind for _, kind in scanned_columns(file))})
    if reader in ("csv", "excel"):
        defaults["skiprows"] = dialect.get("header_row", 1) - 1
    if reader == "excel":
        index, sheet = 0, 0
        if "header_row" in dialect or "sheet" in table_of(file):
            index, sheet = _scanned_sheet(file, path, defaults["skiprows"], options.get("engine"))
        defaults["sheet_name"] = sheet
        if options.get("sheet_name", index) not in (index, sheet):
            defaults["skiprows"], has_types = 0, False
    if "delimiter" in options:
        defaults.pop("sep", None)
    read, options = functools.partial(getattr(pandas, f"read_{reader}"), path), defaults | options
    preserver = Preserver(read, options, reader == "csv")
    try:
        # pyarrow has no options for single columns, and several header rows give other labels.
        if has_types and options.get("engine") != "pyarrow" and not isinstance(options.get("header"), (list, tuple)):
            preserver.examine(functools.partial(_signed_types, file))
        return preserver.read(pandas)
    except UnicodeDecodeError as error:
        raise Error(f'{file.name} is not in {error.encoding}; name its encoding, as in encoding="cp1252"') from error

"""Chooses the reader of a file. A format that is not in these tables is refused, never tried as CSV."""
import importlib
import re
import zipfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import IO

from ._encoding import lookup
from ._files import File
from ._table import dialect_of, table_of

EXTENSIONS = {".csv": "csv", ".tsv": "csv", ".tab": "csv", ".xlsx": "excel", ".xlsm": "excel", ".xls": "excel",
              ".ods": "excel", ".parquet": "parquet", ".parq": "parquet", ".dta": "stata", ".json": "json",
              ".jsonl": "jsonl", ".ndjson": "jsonl"}
# The words of a stated format or media type, in order of precedence. _files.py has those of CSV and workbooks.
STATED = {"jsonl": r"ndjson|jsonl|json[ -]?lines", "parquet": "parquet", "stata": "dta|stata",
          "json": r"(?<!\+)json(?!-)"}
MODULES = {".gz": "gzip", ".bz2": "bz2", ".xz": "lzma"}
COMPRESSED = r"\.(gz|bz2|xz|zip)$"


def reader_of(file: File) -> str | None:
    """The reader for the scanned format, or else for the extension, or else for the stated format."""
    if "delimiter" in dialect_of(file):
        return "csv"
    if table_of(file).get("format") in ("xlsx", "xls", "ods"):
        return "excel"
    words = " ".join(lookup(file.distribution, "", key) for key in ("format", "mediaType")).lower()
    stated = ("csv" if "table" in file.classes else "excel" if "workbook" in file.classes else
              next((reader for reader, pattern in STATED.items() if re.search(rf"\b({pattern})\b", words)), None))
    named = EXTENSIONS.get(Path(re.sub(COMPRESSED, "", file.name.lower())).suffix)
    return stated if named is None or (named, stated) == ("json", "jsonl") else named


@contextmanager
def open_table(path: Path) -> Iterator[IO[bytes]]:
    """Open a file for reading, and decompress it as pandas does."""
    if (suffix := path.suffix.lower()) != ".zip":
        with importlib.import_module(MODULES.get(suffix, "io")).open(path, "rb") as stream:
            yield stream
        return
    with zipfile.ZipFile(path) as archive:
        if len(names := archive.namelist()) != 1:
            raise ValueError(f"{path.name} contains {len(names)} files instead of one table; use fetch()")
        with archive.open(names[0]) as stream:
            yield stream

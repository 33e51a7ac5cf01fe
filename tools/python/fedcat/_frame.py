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

from ._charsets import decoding
from ._encoding import lookup
from ._errors import Error
from ._files import File
from ._formats import open_table, reader_of
from ._table import corrected_to_text, dialect_of, scanned_columns, table_of
from ._typed import read_json, read_parquet
from ._values import Preserver

HEAD_BYTES = 4096
# In the styles of a workbook: a format that may add leading zeros, or that is a duration.
SIGNIFICANT_FORMAT = re.compile(rb'formatCode="[^".]*(0[-\\ ]*0|\[[hms]+\])|numFmtId="46"')
LITERALS = re.compile(r'"[^"]*"|\[[^]]*]|[\\_*].')


def import_pandas() -> Any:
    try:
        return importlib.import_module("pandas")
    except ImportError as error:
        raise ImportError("to_pandas() needs pandas; install it, or use download()") from error


def _head(path: Path) -> bytes:
    """The start of the table that pandas will read, after decompression."""
    with suppress(Exception), open_table(path) as stream:  # pandas reports a damaged archive
        return stream.read(HEAD_BYTES)
    return b""


def csv_options(path: Path, dialect: dict[str, Any]) -> dict[str, Any]:
    head = _head(path)
    encoding = dialect.get("encoding", "utf-16" if head[:2] in (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE) else "utf-8")
    delimiter = "\t" if {".tsv", ".tab"} & set(path.suffixes) else ","
    if "delimiter" not in dialect:
        with suppress(csv.Error):
            delimiter = csv.Sniffer().sniff(head.decode(encoding, "replace").rpartition("\n")[0], ",;\t|").delimiter
    return {"sep": dialect.get("delimiter", delimiter), "decimal": dialect.get("decimal", "."), "index_col": False,
            **decoding(encoding)}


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


def _formatted(path: Path) -> Any:
    """The workbook with its codes and durations, or the path if it needs no formats or is no .xlsx file.

    pandas reads 501 in the format 00000 as a number, and with older versions of openpyxl a duration as a date.
    """
    try:
        with zipfile.ZipFile(path) as archive:
            if not SIGNIFICANT_FORMAT.search(archive.read("xl/styles.xml")):
                return path
    except (zipfile.BadZipFile, KeyError):
        return path
    with path.open("rb") as stream:
        book = importlib.import_module("openpyxl").load_workbook(stream, data_only=True, keep_links=False)
    for sheet in book.worksheets:
        # An empty cell with a style must not extend the sheet, because pandas visits every position.
        sheet._cells = {place: cell for place, cell in sheet._cells.items() if cell.value is not None}
        for cell in sheet._cells.values():
            if type(cell.value) in (int, float) and cell.value >= 0 and cell.value % 1 == 0:
                code, digits = LITERALS.sub("", cell.number_format).partition(";")[0], str(int(cell.value))
                if code.count("0") > len(digits) and not code.strip("0#-() ") and "." not in cell.number_format:
                    cell.value = digits.zfill(code.count("0"))
    return book


def _formatted_opendocument(path: Path) -> Any:
    """The document with its codes as text, or the path if it has none or is no .ods file."""
    try:
        with zipfile.ZipFile(path) as archive:
            if not re.search(rb":p>0\d+<", archive.read("content.xml")):
                return path
    except (zipfile.BadZipFile, KeyError):
        return path
    book = importlib.import_module("odf.opendocument").load(path)
    for cell in book.getElementsByType(importlib.import_module("odf.table").TableCell):
        # The file stores the formatted text beside the value.
        if re.fullmatch(r"0\d+", str(cell)) and float(cell.getAttribute("value") or "nan") == float(str(cell)):
            cell.setAttribute("valuetype", "string")
    return book


def _trim(file: File, frame: Any) -> Any:
    """Remove the empty rows and the empty last columns that the scan did not count."""
    rows, width = lookup(file.scan, 0, "rows"), len(scanned_columns(file))
    if 0 < rows < len(frame) and len(kept := frame.dropna(how="all")) == rows:
        frame = kept.reset_index(drop=True) if isinstance(frame.index, import_pandas().RangeIndex) else kept
    return frame.drop(columns=[label for label in frame.columns[width:]
                               if width and str(label).startswith("Unnamed: ") and frame[label].isna().all()])


def _read_cells(pandas: Any, reader: str, file: File, path: Path, options: dict[str, Any]) -> Any:
    """Read delimited text or a workbook."""
    dialect = dialect_of(file)
    defaults = csv_options(path, dialect) if reader == "csv" else {}
    defaults["skiprows"] = dialect.get("header_row", 1) - 1
    is_described = True  # by the signed columns
    if reader == "excel":
        index, sheet, table = 0, 0, table_of(file)
        if lookup(table, 0, "sheets") > 1 and "sheet" not in table and "sheet_name" not in options:
            with pandas.ExcelFile(path, engine=options.get("engine")) as book:
                raise ValueError(f"no sheet of {file.name} has a clear header; "
                                 f"choose one of {book.sheet_names} with sheet_name")
        if "header_row" in dialect or "sheet" in table:
            index, sheet = _scanned_sheet(file, path, defaults["skiprows"], options.get("engine"))
        defaults["sheet_name"] = sheet
        if options.get("sheet_name", index) not in (index, sheet):
            defaults["skiprows"], is_described = 0, False
    has_mark = reader == "excel" or "decimal" in dialect or bool(options.keys() & {"decimal", "thousands"})
    if "delimiter" in options:
        defaults.pop("sep", None)
    source = path
    for engine, load in ("openpyxl", _formatted), ("odf", _formatted_opendocument):
        if reader == "excel" and source is path and options.get("engine") in (None, engine):
            if (source := load(path)) is not path:
                options = options | {"engine": engine}
    read = functools.partial(getattr(pandas, f"read_{reader}"), source)
    options = defaults | options
    preserver = Preserver(read, options, reader == "csv")
    try:
        # Several header rows or sheets give other labels.
        if (not isinstance(options.get("header"), (list, tuple))
                and isinstance(options.get("sheet_name", 0), (str, int))):
            preserver.examine(lambda labels: _signed_types(file, labels) if is_described else {}, has_mark)
        frame = preserver.read(pandas)
    except pandas.errors.ParserError as error:
        if not lookup(table_of(file), 0, "extra_cells"):
            raise
        raise type(error)(f"{file.name} has rows with more cells than its header; to leave out those cells, as the "
                          f"dataset's page does, pass usecols=range({len(scanned_columns(file))})") from error
    return _trim(file, frame) if is_described and isinstance(frame, pandas.DataFrame) else frame


def read_frame(file: File, path: Path, options: dict[str, Any]) -> Any:
    """Read a file that has a reader."""
    pandas = import_pandas()
    try:
        match reader := reader_of(file):
            case "csv" | "excel":
                return _read_cells(pandas, reader, file, path, options)
            case "json" | "jsonl":
                return read_json(pandas, path, {"lines": reader == "jsonl"} | options)
            case "parquet":
                return read_parquet(pandas, path, options)
        assert reader == "stata"
        return pandas.read_stata(path, **options)
    except UnicodeDecodeError as error:
        raise Error(f'{file.name} is not in {error.encoding}; name its encoding, as in encoding="cp1252"') from error

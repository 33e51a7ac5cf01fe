"""Finds the columns whose values pandas would change, and the options that preserve them."""
import re
from collections import defaultdict
from collections.abc import Callable, Hashable, Iterator
from dataclasses import dataclass
from typing import Any

# The default na_values of pandas.
MARKERS = frozenset(("", "#N/A", "#N/A N/A", "#NA", "-1.#IND", "-1.#QNAN", "-NaN", "-nan", "1.#IND", "1.#QNAN", "<NA>",
                     "N/A", "NA", "NULL", "NaN", "None", "n/a", "nan", "null"))
NUMBER = re.compile(r"\s*[-+]?(((0|[1-9]\d*)(\.\d*)?|\.\d+)(e[-+]?\d+)?|inf(inity)?)\s*", re.ASCII | re.IGNORECASE)
INTEGER = re.compile(r"\s*[-+]?\d{1,300}\s*", re.ASCII)
SHORT_INTEGERS = re.compile(r"(?:(?:0|-?[1-9]\d{0,14})\n)*", re.ASCII)  # floating point holds all of these
SHORT_NUMBERS = re.compile(r"(?:-?(?:0|[1-9]\d{0,14})(?:\.\d+)?\n)*", re.ASCII)
# Searched in lines of numbers: "1.859" may be a fraction or 1859, but "0.859" and "1.85" prove a decimal point.
PROOF = re.compile(r"^(?! *[-+]?[1-9]\d{0,2}\.\d{3} *$).*\.", re.ASCII | re.MULTILINE)
BOOLEANS = frozenset(("true", "True", "TRUE", "false", "False", "FALSE"))
TIMES = ("date", "datetime", "time")
UNEXAMINED = ("number", "boolean", "year", *TIMES)  # signed types that pandas keeps
RENAMED = re.compile(r"^Unnamed: \d+$|\.\d+$")  # the labels of empty and repeated headings
BLOCK_ROWS = 50000
# The options that interpret or arrange cells. All others select cells, and also apply to the first pass.
INTERPRETING = ("chunksize converters date_format date_parser dtype dtype_backend false_values index_col iterator "
                "keep_default_na na_filter na_values parse_dates true_values").split()
NULLABLE = ("Int64", "UInt64")
TEXT_TYPES = (str, object, "str", "string", "object", "category")


def _listed(value: Any) -> list[Any]:
    """The elements of an option that may be a single value or nested."""
    if isinstance(value, dict):
        value = list(value.values())
    if isinstance(value, str) or not hasattr(value, "__iter__"):
        return [] if value is None or isinstance(value, bool) else [value]
    return [element for each in value for element in _listed(each)]


@dataclass
class Column:
    """What the cells of a column have shown so far."""
    position: int
    kind: str  # "string", "integer", or "any" without a signed type
    given: set[Any]  # the caller's missing values
    markers: set[Any]
    is_text: bool = False
    has_gap: bool = False
    has_other: bool = False  # than integers and gaps
    has_value: bool = False
    has_marker: bool = False  # other than an empty cell or one of the caller's
    has_point: bool = False
    proves_point: bool = False
    is_rounded: bool = False  # as floating point
    low: int = 0
    high: int = 0

    def add(self, cells: set[Any], options: dict[str, Any]) -> None:
        self.has_gap |= not cells.isdisjoint(self.markers)
        self.has_marker |= bool(cells & self.markers - self.given - {""})
        cells = cells - self.markers
        self.has_value |= bool(cells)
        lines = "\n".join([*map(str, cells), ""])
        if SHORT_INTEGERS.fullmatch(lines) and lines.count("\n") == len(cells):  # the usual case, and much faster
            self.low = min(self.low, -1 if "-" in lines else 0)
            return
        truths = {*_listed(options.get("true_values")), *_listed(options.get("false_values")),
                  *(BOOLEANS if self.kind == "any" else ())}
        thousands, decimal = options.get("thousands") or "", options.get("decimal", ".")
        if "." in lines and thousands != ".":
            self.has_point = True
            self.proves_point = self.proves_point or PROOF.search(lines) is not None
            if decimal == "." and SHORT_NUMBERS.fullmatch(lines) and lines.count("\n") == len(cells):
                self.has_other = True
                return
        # pandas removes every separator, so "1,5" would become 15.
        short_group = re.compile(rf"\d{re.escape(thousands)}\d\d?(?![\d{re.escape(thousands)}])")
        for cell in cells:
            text = cell.replace(thousands, "") if isinstance(cell, str) else str(cell)
            if not INTEGER.fullmatch(text):
                self.has_other = True
            else:
                number = int(text)
                self.is_rounded |= float(number) != number
                self.low, self.high = min(self.low, number), max(self.high, number)
            # Only a workbook has cells that are not text, and pandas keeps those.
            if self.kind != "integer" and isinstance(cell, str) and cell not in truths and (
                    not NUMBER.fullmatch(text.replace(decimal, ".")) or (decimal != "." and "." in text)
                    or (text.startswith("+") and text[1:].isdigit())
                    or (thousands and short_group.search(cell.strip()))):
                self.is_text = True
                return

    def settle(self, has_mark: bool) -> None:
        """Decide, after the last cell, whether the column stays text. has_mark: the file's decimal mark is known."""
        self.is_text |= ((self.has_point and not self.proves_point and not has_mark)
                         or (self.kind != "integer" and self.has_marker and not self.has_value)
                         or (self.is_rounded and self.has_other))

    def dtype(self, text: Any) -> Any:
        """The type that preserves the values, or None if the default does."""
        if self.is_text:
            return text
        if self.has_other or not (self.is_rounded and self.has_gap):
            return None
        if -2**63 < self.low and self.high < 2**63:
            return "Int64"
        return "UInt64" if self.low == 0 and self.high < 2**64 else text


def _blocks(read: Callable[..., Any], plain: dict[str, Any], is_csv: bool) -> Iterator[Any]:
    """Yield the rows of the first pass. With nrows, further rows show whether "NA" is a code."""
    if (nrows := plain.get("nrows")) is not None:
        try:
            yield read(**plain | {"nrows": max(nrows, BLOCK_ROWS)})
        except ValueError:  # the caller may have stopped before a damaged row
            yield read(**plain)
    elif is_csv and not plain.get("skipfooter"):
        with read(**plain, chunksize=BLOCK_ROWS) as reader:
            yield from reader
    else:
        yield read(**plain)


def _convert(pandas: Any, frame: Any, types: dict[Hashable, str], options: dict[str, Any]) -> Any:
    """Turn the columns and index levels in types from text into nullable integers."""
    def convert(values: Any) -> Any:
        return pandas.array([None if pandas.isna(cell) or cell in MARKERS
                             else int(str(cell).replace(options.get("thousands") or "", ""))
                             for cell in values], dtype=types[values.name])

    for label in types.keys() & set(frame):
        frame[label] = convert(frame[label])
    if types.keys() & set(frame.index.names):
        levels = [frame.index.get_level_values(level) for level in range(frame.index.nlevels)]
        levels = [pandas.Index(convert(each), name=each.name) if each.name in types else each for each in levels]
        frame.index = pandas.MultiIndex.from_arrays(levels) if len(levels) > 1 else levels[0]
    return frame


class Preserver:
    """Reads a table twice: first as text, to choose the options for the second pass."""

    def __init__(self, read: Callable[..., Any], options: dict[str, Any], is_csv: bool) -> None:
        self._read, self._options, self._is_csv = read, options, is_csv
        self._columns: dict[Hashable, Column] = {}
        self._is_arrow = is_csv and options.get("engine") == "pyarrow"

    def _option(self, key: str, label: Hashable, position: int) -> Any:
        """The caller's value of an option for one column."""
        value = self._options.get(key)
        if isinstance(value, defaultdict) and label not in value and value.default_factory:
            return value.default_factory()
        return value.get(label, value.get(position)) if isinstance(value, dict) else value

    def _column(self, label: Hashable, position: int, kind: str | None) -> Column:
        given = set(_listed(self._option("na_values", label, position)))
        markers = {*given, *map(str, given), *(MARKERS if self._options.get("keep_default_na", True) else ())}
        return Column(position, kind if kind in ("string", "integer") else "any", given,
                      markers if self._options.get("na_filter", True) else set(),
                      # pyarrow parses dates and times, and reads integers over 63 bits as floating point.
                      is_text=(kind == "text" or (self._is_arrow and kind in TIMES)) and self._is_free(label, position),
                      has_gap=self._is_arrow)

    def _is_free(self, label: Hashable, position: int) -> bool:
        """Whether the caller leaves the column to the defaults, or asks for its text."""
        dates, dtype = self._options.get("parse_dates"), self._option("dtype", label, position)
        dates = _listed(self._options.get("index_col") if dates is True else dates)
        return (label not in dates and position not in dates and self._option("converters", label, position) is None
                and (dtype is None or any(dtype == each for each in TEXT_TYPES)))

    def examine(self, find_types: Callable[[list[Hashable]], dict[Hashable, str | None]], has_mark: bool) -> None:
        """Make the first pass. find_types gives the signed types for the labels of all columns.

        A "string" column that holds only numbers is read as numbers, and a "text" column never is. A column
        without a type is converted only if no value changes. has_mark says whether the decimal mark is known.
        """
        plain = {key: value for key, value in self._options.items() if key not in INTERPRETING}
        plain |= {"dtype": object, "na_filter": False, "index_col": False if self._is_csv else None}
        if self._is_arrow:
            del plain["engine"]  # pyarrow cannot read in blocks
        pending: list[Hashable] | None = None
        for block in _blocks(self._read, plain, self._is_csv):
            if pending is None:
                is_whole = plain.get("usecols") is None or plain.get("names") is not None
                head = block if is_whole else self._read(**plain | {"usecols": None, "nrows": 0, "skipfooter": 0})
                labels = list(head)
                types, positions = find_types(labels), {label: position for position, label in enumerate(labels)}
                self._columns = {label: self._column(label, positions.get(label, -1), types.get(label))
                                 for label in block}
                pending = [label for label, column in self._columns.items()
                           if types.get(label) not in UNEXAMINED and self._is_free(label, column.position)]
            for label in pending:
                self._columns[label].add(set(block[label].fillna("") if block[label].hasnans else block[label].values),
                                         self._options)
            if not (pending := [label for label in pending if not self._columns[label].is_text]):
                break
        # A scan has weighed the evidence of the whole file already.
        has_mark |= all(column.kind == "any" for column in self._columns.values()) and any(
            column.proves_point and not column.is_text for column in self._columns.values())
        for column in self._columns.values():
            column.settle(has_mark)

    def read(self, pandas: Any) -> Any:
        """Make the second pass."""
        options, columns = dict(self._options), self._columns
        is_default = not options.keys() & {"keep_default_na", "na_filter"}
        # pyarrow finds a column by its heading, so not one that pandas has renamed.
        if self._is_arrow and any(not isinstance(label, str) or RENAMED.search(label) or "names" in options
                                  for label, column in columns.items() if column.dtype(str)):
            del options["engine"]
        elif self._is_arrow:
            if options.get("index_col") is False:
                del options["index_col"]
            options.setdefault("dtype_backend", "numpy_nullable")  # else a dtype for one column fails on another's gap
            if is_default:  # it has one list of missing values for all columns
                options |= {"keep_default_na": False, "na_values": ["", *_listed(options.get("na_values"))]}
                is_default = False
        if is_default and any(column.is_text for column in columns.values()):
            options["keep_default_na"] = False
            options["na_values"] = {label: column.given | ({""} if column.is_text else MARKERS)
                                    for label, column in columns.items()}
        types = {label: dtype for label, column in columns.items()
                 if (dtype := column.dtype("string" if "dtype_backend" in options else str))
                 and self._option("dtype", label, column.position) is None}
        # Several parsers of pandas read a nullable integer as floating point, so these are read as text.
        nullable = {label: dtype for label, dtype in types.items() if dtype in NULLABLE}
        if types:
            options["dtype"] = types | dict.fromkeys(nullable, str) | (options.get("dtype") or {})
        result = self._read(**options)
        if nullable and not isinstance(result, pandas.DataFrame):  # with chunksize or iterator
            read_block = result.read
            result.read = lambda nrows=None: _convert(pandas, read_block(nrows), nullable, options)
            return result
        return _convert(pandas, result, nullable, options) if nullable else result

"""Warns of numbers that were read as text because of their separators."""
import re
from collections import defaultdict
from collections.abc import Iterator
from typing import Any

from ._errors import warn
from ._files import File
from ._formats import reader_of
from ._table import corrected_to_text, dialect_of
from ._values import MARKERS, PROOF

SEPARATORS = ("", ",", ".", " ", "'", "\u2019", "\u00a0", "\u202f")  # of thousands


def _pattern(thousands: str, decimal: str) -> re.Pattern[str]:
    """Matches groups of three digits, or the Indian 12,34,567."""
    mark = re.escape(thousands)
    grouped = rf"|[1-9]\d{{0,2}}({mark}\d{{3}})+|[1-9]\d?({mark}\d\d)+{mark}\d{{3}}" if thousands else ""
    return re.compile(rf"[-+]?(0|[1-9]\d{{0,14}}{grouped})({re.escape(decimal)}\d+)?", re.ASCII)


def _remedies(cells: list[str], decimals: str, is_csv: bool) -> Iterator[str]:
    """Yield each set of options under which all cells are numbers."""
    for decimal in decimals:
        for thousands in SEPARATORS:
            if thousands == decimal or not all(map(_pattern(thousands, decimal).fullmatch, cells)):
                continue
            lines = "\n".join(cells)
            if not thousands:
                # If the mark is known or proven, the column is text for another reason.
                if len(decimals) > 1 and decimal in lines and not PROOF.search(lines):
                    yield f'decimal="{decimal}"'
            elif thousands in lines and (decimal in (decimals[0], thousands == "." and ",") or decimal in lines):
                yield (f'thousands="{thousands.encode("unicode_escape").decode()}"' + ', decimal=","' * (decimal == ",")
                       + ', engine="python"' * (is_csv and not thousands.isascii()))  # the C parser needs one byte


def warn_of_text_numbers(file: File, frame: Any, options: dict[str, Any]) -> None:
    """Issue one warning for all such columns, except those whose type the caller or the steward has chosen."""
    reader, dtype = reader_of(file), options.get("dtype", {})
    if reader not in ("csv", "excel") or "thousands" in options or not isinstance(dtype, dict):
        return
    chosen = {*dtype, *(options.get("converters") or ()), *corrected_to_text(file)}
    decimals = options.get("decimal") or dialect_of(file).get("decimal", ".,")
    labels = defaultdict[str, list[str]](list)
    for position, (label, column) in enumerate(frame.items()):
        if column.dtype.kind in "OU" and chosen.isdisjoint((label, position)):
            cells = [cell.strip() for cell in column.unique() if isinstance(cell, str) and cell not in MARKERS]
            if remedy := " or ".join(_remedies(cells, decimals, reader == "csv")):
                labels[remedy].append(repr(label))
    if labels:
        warn("some columns look like numbers, but were read as text; " + "; ".join(
            f"to convert {', '.join(names)}, pass {remedy}" for remedy, names in labels.items()), UserWarning)

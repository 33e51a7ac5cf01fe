"""Reads JSON, JSON Lines and Parquet, whose values have their own types.

pandas infers other types: its JSON reader turns "01067" into 1067 and a number named dwell_time into a date, and it
stores integers beside a gap as floating point. Here the values first become Python objects, and a column gets a
narrower type only if all its values have that type.
"""
import io
import itertools
import json
from pathlib import Path
from typing import Any

from ._formats import open_table

JSON_OPTIONS = {"convert_dates", "dtype", "encoding", "lines", "nrows"}  # all others need the parser of pandas


def narrow(pandas: Any, column: Any) -> Any:
    """Give a column of objects the type that holds each value exactly, if there is one."""
    if column.dtype != object:
        return column
    present = column.notna()
    values = column[present].tolist()
    types, has_gap = set(map(type, values)), len(values) < len(column)
    if types == {int}:
        low, high = min(values), max(values)
        if not (dtype := "Int64" if -2**63 <= low and high < 2**63 else "UInt64" if 0 <= low and high < 2**64 else ""):
            return column
        dtype = dtype if has_gap else dtype.lower()
    elif types == {bool}:
        dtype = "boolean" if has_gap else "bool"
    elif types == {str}:
        dtype = "str"
    elif types and types <= {int, float} and all(type(each) is float or abs(each) <= 2**53 for each in values):
        dtype = "float64"
    else:
        return column
    # The gaps are added last, because a conversion with them may pass through floating point.
    exact = column[present].astype(dtype).array.take(present.cumsum().where(present, 0).to_numpy() - 1, allow_fill=True)
    return pandas.Series(exact, index=column.index, name=column.name, dtype=dtype)


def _narrow_all(pandas: Any, frame: Any) -> Any:
    for position in range(frame.shape[1]):
        frame.isetitem(position, narrow(pandas, frame.iloc[:, position]))
    return frame


def _is_table(data: Any) -> bool:
    """Whether the data is a list of rows of one kind, or an object of columns of one kind."""
    if isinstance(data, list):
        return len({type(row) if isinstance(row, (dict, list)) else None for row in data}) <= 1
    return isinstance(data, dict) and set(map(type, data.values())) in ({list}, {dict}) and (
        len({len(column) for column in data.values() if isinstance(column, list)}) <= 1)


def _parse(path: Path, options: dict[str, Any]) -> Any:
    with open_table(path) as stream:
        text = io.TextIOWrapper(stream, options.get("encoding") or "utf-8-sig", newline="\n")
        if not options["lines"]:
            try:
                return json.load(text)
            except json.JSONDecodeError as error:
                raise ValueError(f"{path.name} is not JSON: {error}; for JSON Lines, pass lines=True") from error
        rows = []
        for number, line in itertools.islice((each for each in enumerate(text, 1) if each[1].strip()),
                                             options.get("nrows")):
            try:
                rows.append(json.loads(line))
            except json.JSONDecodeError as error:
                raise ValueError(f"line {number} of {path.name} is not JSON: {error.msg}") from error
        return rows


def read_json(pandas: Any, path: Path, options: dict[str, Any]) -> Any:
    """Read a JSON file, or with the option `lines` a file of JSON Lines."""
    dtype, dates = options.get("dtype", False), options.get("convert_dates") or []
    if options.keys() - JSON_OPTIONS or dtype is True or dates is True:
        # A table has its own types, and pandas converts no dates without inferring all types.
        plain = {} if options.get("orient") == "table" or dates else {"dtype": False, "convert_axes": False}
        return pandas.read_json(path, **plain | {"precise_float": True} | options)
    if not _is_table(data := _parse(path, options)):
        raise ValueError(f"{path.name} is not a table: expected a list of rows or an object of columns; "
                         "use fetch() to read it yourself")
    if isinstance(data, dict):  # else pandas aligns columns with different keys as floating point
        data = {label: pandas.Series(column, dtype=object) for label, column in data.items()}
    frame = _narrow_all(pandas, pandas.DataFrame(data, dtype=object).iloc[:options.get("nrows")].copy())
    if dates := [label for label in dates if label in frame]:
        frame[dates] = pandas.read_json(path, **options)[dates].set_axis(frame.index)
    if isinstance(dtype, dict):
        dtype = {label: each for label, each in dtype.items() if label in frame}
    return frame.astype(dtype) if dtype else frame


def read_parquet(pandas: Any, path: Path, options: dict[str, Any]) -> Any:
    if options.get("engine") == "fastparquet":  # it has nullable integers of its own
        return pandas.read_parquet(path, **options)
    # This option also applies inside lists and structures.
    conversion = {"integer_object_nulls": True} | (options.get("to_pandas_kwargs") or {})
    return _narrow_all(pandas, pandas.read_parquet(path, **options | {"to_pandas_kwargs": conversion}))

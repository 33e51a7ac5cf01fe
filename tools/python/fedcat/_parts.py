"""Chooses the files of a table, and joins its parts.

Files that match a pattern are read one by one, and must have the same columns. The parts of a data package's resource,
which have `extra.part`, are one concatenated file instead: only the first needs a header.
"""
import dataclasses
import importlib
import re
import shutil
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import Any
from urllib.parse import unquote

from ._encoding import lookup
from ._files import File
from ._formats import EXTENSIONS, MODULES, reader_of
from ._frame import csv_options, import_pandas, read_frame
from ._names import folders
from ._separators import warn_of_text_numbers
from ._table import dialect_of
from ._typed import narrow

NULL_PARTITION = "__HIVE_DEFAULT_PARTITION__"


def _part(file: File, key: str) -> int:
    return lookup(file.distribution, 0, "extra", "part", key)


def _is_whole_resource(files: list[File]) -> bool:
    return [(_part(each, "resource"), _part(each, "number"), _part(each, "count")) for each in files] == [
        (_part(files[0], "resource"), number + 1, len(files)) for number in range(len(files))]


def _choose(files: list[File], has_pattern: bool) -> list[File]:
    tables = [each for each in files if reader_of(each)]
    if not tables:
        raise ValueError(f"none of {[each.name for each in files]} is known to be a table; use fetch() or download(), "
                         f"because to_pandas() reads only {', '.join(EXTENSIONS)}")
    chosen = [each for each in tables if reader_of(each) not in ("json", "jsonl")] or tables
    names = [each.name for each in chosen]
    if has_pattern or _is_whole_resource(chosen):
        return chosen
    if len(chosen) > 1:
        raise ValueError(f"name one of the dataset's files, or join parts with a pattern such as '*.csv': {names}")
    if _part(chosen[0], "count") > 1:
        raise ValueError(f"{names[0]} is only one of the table's {_part(chosen[0], 'count')} parts; name it to read it")
    return chosen


def _concatenate(files: list[File], paths: list[Path], options: dict[str, Any]) -> Any:
    """Read the parts as one file, without repeated headers. The scan of one part does not give its column types."""
    first, dialect = files[0], dialect_of(files[0])
    settings = csv_options(paths[0], dialect) | options
    separator, encoding = settings.get("delimiter", settings["sep"]) or ",", settings["encoding"]
    errors = settings.get("encoding_errors")
    header: list[list[str]] = []
    with tempfile.TemporaryDirectory() as folder:
        with Path(folder, "table.csv").open("w", encoding="utf-8", newline="") as whole:
            for file, path in zip(files, paths):
                module = importlib.import_module(MODULES.get(path.suffix.lower(), "io"))
                with module.open(path, "rt", encoding=encoding, errors=errors, newline="") as part:
                    head = [part.readline().lstrip("\ufeff") for _ in range(dialect.get("header_row", 1))]
                    cells = [[cell.strip(' "\r\n') for cell in line.split(separator)] for line in head]
                    if file is first or cells != header:
                        if file is not first and set(cells[-1]) & set(header[-1]) - {""}:
                            raise ValueError(f"{file.name} has other columns than {first.name}; read them separately")
                        whole.writelines(head)
                    header = header or cells
                    shutil.copyfileobj(part, whole)
                    whole.write("\n")  # pandas skips empty lines
        is_stated = "schema" not in lookup(first.scan, list[Any](), "added")
        joined = dataclasses.replace(first, name="table.csv", distribution=first.distribution if is_stated else {},
                                     scan={"dialect": dialect})
        return read_frame(joined, Path(folder, "table.csv"),
                          ({} if "delimiter" in options else {"sep": separator}) | options | {"encoding": "utf-8"})


def _add_partitions(files: list[File], frames: list[Any]) -> None:
    """Turn folders such as "year=2024/" into columns. They hold integers only if no value changes."""
    found = [dict(re.findall("([^/=]+)=([^/]*)/", folders(file.url))) for file in files]
    for key in dict.fromkeys(key for each in found for key in each if key not in frames[0].columns):
        texts = [None if each.get(key, NULL_PARTITION) == NULL_PARTITION else unquote(each[key]) for each in found]
        is_integer = all(re.fullmatch("0|-?[1-9][0-9]{0,14}", text) for text in texts if text is not None)
        for frame, text in zip(frames, texts):
            frame[key] = int(text) if is_integer and text is not None else text


def _stack(pandas: Any, frames: list[Any]) -> Any:
    """pandas would turn integers into floating point if their type differs between the parts, and round long ones."""
    def is_long(column: Any) -> bool:
        return column.dtype.kind in "iu" and bool(((column > 2**53) | (column < -2**53)).any())

    def exact(column: Any) -> Any:
        cells = [int(cell) if isinstance(cell, float) and cell.is_integer() else cell for cell in column.tolist()]
        return pandas.Series(cells, index=column.index, dtype=object)

    labels = [label for label in frames[0].columns
              if len({frame[label].dtype for frame in frames}) > 1 and any(is_long(frame[label]) for frame in frames)]
    for frame in frames:
        for label in labels:
            frame[label] = exact(frame[label])
    whole = pandas.concat(frames, ignore_index=all(isinstance(frame.index, pandas.RangeIndex) for frame in frames))
    for label in labels:
        whole[label] = narrow(pandas, whole[label])
    return whole


def _join(pandas: Any, files: list[File], locate: Callable[[File], Path], options: dict[str, Any]) -> Any:
    if len(files) == 1:
        return read_frame(files[0], locate(files[0]), options)
    if len(readers := {reader_of(each) for each in files}) > 1:
        raise ValueError(f"{[each.name for each in files]} have different formats; name one of them")
    paths = [locate(each) for each in files]
    if readers == {"csv"} and _is_whole_resource(files) and all(path.suffix.lower() != ".zip" for path in paths):
        return _concatenate(files, paths, options)
    frames = [read_frame(file, path, options) for file, path in zip(files, paths)]
    for file, frame in zip(files, frames):
        if not isinstance(frame, pandas.DataFrame):
            raise ValueError("these options do not give a data frame, so the parts cannot be joined; name one file")
        if set(frame.columns) != set(frames[0].columns):
            raise ValueError(f"{file.name} has other columns than {files[0].name}; read them separately")
    # The code "007" in one part makes "12" in another part text too.
    texts = {label: str for label in frames[0].columns
             if len({pandas.api.types.is_numeric_dtype(frame[label]) for frame in frames if len(frame)}) > 1}
    if texts and readers <= {"csv", "excel"} and isinstance(given := options.get("dtype", {}), dict):
        frames = [read_frame(file, path, options | {"dtype": texts | given}) for file, path in zip(files, paths)]
    _add_partitions(files, frames)
    return _stack(pandas, [frame for frame in frames if len(frame)] or frames[:1])


def read_table(files: list[File], has_pattern: bool, locate: Callable[[File], Path], options: dict[str, Any]) -> Any:
    """Read the selected files as one data frame. `locate` returns the path of a verified copy."""
    pandas, files = import_pandas(), _choose(files, has_pattern)
    result = _join(pandas, files, locate, options)
    if isinstance(result, pandas.DataFrame):
        warn_of_text_numbers(files[0], result, options)
    return result

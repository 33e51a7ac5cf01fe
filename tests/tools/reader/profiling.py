"""Profile a table with fedcat-reader, and independently with Python's csv module."""
import csv
import datetime
import io
import os
import pathlib
import re
import subprocess
import tempfile
from typing import NamedTuple

BUILD = pathlib.Path(os.environ["top_builddir"]).resolve()
NO_HEADER = "no row is clearly a header"


class Profile(NamedTuple):
    rows: int | None
    reason: str
    columns: list[tuple[str, str]]


def printed(contents: list[bytes], piece_bytes: int = 4093, header: str = "") -> list[list[str]]:
    with tempfile.TemporaryDirectory() as work:
        paths = [pathlib.Path(work, str(i)) for i in range(len(contents))]
        for path, content in zip(paths, contents):
            path.write_bytes(content)
        output = subprocess.run([BUILD / "tests/tools/reader/print_profile", str(piece_bytes), *paths], check=True,
                                stdout=subprocess.PIPE, env=os.environ | {"PATH": str(BUILD), "HEADER": header}).stdout
    lines = [line.decode().split("\t") for line in output.splitlines()]
    assert len(lines) == 2 * len(contents)
    return lines


def profiles(contents: list[bytes], piece_bytes: int = 4093, header: str = "") -> list[Profile]:
    return [Profile(None if rows == "-" else int(rows), reason, list(zip(rest[::2], rest[1::2])))
            for rows, reason, *rest in printed(contents, piece_bytes, header)[::2]]


def types_of(cell: str) -> set[str]:
    if len(cell) > 64:
        return set()
    if re.fullmatch(r"-?[0-9]+", cell):
        return {"integer", "number"} if re.fullmatch(r"-?(0|[1-9][0-9]{0,17})", cell) else set()
    if re.fullmatch(r"-?((0|[1-9][0-9]*)(\.[0-9]+)?|\.[0-9]+)([eE][-+]?[0-9]+)?", cell):
        return {"number"}
    if cell in ("true", "True", "TRUE", "false", "False", "FALSE"):
        return {"boolean"}
    if match := re.fullmatch(r"(\d{4}-\d\d-\d\d)([T ]\d\d:\d\d:\d\d)?(?(2)(\.\d+)?(Z|[-+]\d\d:\d\d)?)", cell):
        try:
            datetime.datetime.fromisoformat(match[1] + (match[2] or ""))
        except ValueError:
            return set()
        return {"datetime" if match[2] else "date"}
    return set()


def by_python(text: str, delimiter: str) -> Profile:
    """The profile of a table that has a header."""
    header, *rows = filter(any, csv.reader(io.StringIO(text, newline=""), delimiter=delimiter))
    while not header[-1]:
        header.pop()
    columns = []
    for i, name in enumerate(header):
        sets = [types_of(row[i]) for row in rows if i < len(row) and row[i]]
        columns.append((" ".join(name.split()), min(set.intersection(*sets) if sets else (), default="string")))
    return Profile(len(rows), "", columns)

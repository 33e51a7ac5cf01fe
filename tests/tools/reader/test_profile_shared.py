#!/usr/bin/env python3
"""The profiles of real tables from tests/tools/reader/print_profile agree with Python's csv module."""
import csv
import pathlib
import sys

from profiling import NO_HEADER, Profile, by_python, profiles

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2]))
from shared_data import require_shared  # noqa: E402


def main() -> None:
    csv.field_size_limit(sys.maxsize)
    paths = sorted(path for folder in ("data", "cases") for path in require_shared(folder).rglob("*.[ct]sv"))
    assert paths
    for path, found in zip(paths, profiles([path.read_bytes() for path in paths])):
        text = path.read_bytes().decode("windows-1252" if "1252" in path.name else "utf-8-sig")
        expected = by_python(text, max(",;\t", key=text.partition("\n")[0].count))
        # The tables of test questions have no usual column names.
        if path.suffix == ".tsv" and found.reason == NO_HEADER:
            expected = Profile(None, NO_HEADER, [])
        assert found == expected, (path, found, expected)
    print(len(paths), "shared files agree")


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
"""Fail if a word in catalog/data mixes alphabets: it looks right but matches no input."""
import os
import pathlib
import re
import sys
import unicodedata

SCRIPTS = {"ARABIC", "CYRILLIC", "DEVANAGARI", "GREEK", "HEBREW", "LATIN", "THAI"}


def is_mixed(word: str) -> bool:
    return len({unicodedata.name(letter, "?").split()[0] for letter in word} & SCRIPTS) > 1


def main() -> int:
    paths = sorted(pathlib.Path(os.environ.get("srcdir", "."), "catalog/data").rglob("*.txt"))
    faults = [
        f"{path}:{number}: the word {word} mixes alphabets; retype it"
        for path in paths
        for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1)
        if not line.startswith("#")
        for word in re.findall(r"[^\W\d_]+", line)
        if not word.isascii() and is_mixed(word)
    ]
    print("\n".join(faults) if paths else "no word lists found")
    return 1 if faults or not paths else 0


if __name__ == "__main__":
    sys.exit(main())

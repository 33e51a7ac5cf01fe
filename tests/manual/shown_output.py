"""Compare a command's output with the lines below `$ COMMAND` on a page of the manual.

Usage: shown_output.py PAGE COMMAND STDOUT-FILE STDERR-FILE

Each shown line must be a whole line of the output, in the same order within its stream.  A line "..." stands for
omitted lines, and without one, no line of the standard output may be missing.  Within a line, "..." stands for any
text.  Amounts of space, times, dates and hexadecimal hashes may differ.
"""
import re
import sys
from pathlib import Path

VARYING = re.compile(r"\d{4}-\d\d-\d\d(?:[T ]\d\d:\d\d(?::\d\d)?Z?)?|\b[0-9a-f]{16,}\b")


def normal(lines: list[str]) -> list[str]:
    return [VARYING.sub("#", " ".join(line.split())) for line in lines if line.strip()]


def shown(page: str, command: str) -> list[str]:
    block = re.search(rf"^    \$ {re.escape(command)}(?:  +# .*)?\n((?:(?!    \$ )(?:    .*)?\n)*)", page, re.M)
    return normal(block[1].splitlines()) if block else []


def take(pattern: str, lines: list[str], skips: bool) -> bool:
    """Remove the lines up to the one that matches."""
    expression = ".*".join(map(re.escape, pattern.split("...")))
    for at, line in enumerate(lines if skips else lines[:1]):
        if re.fullmatch(expression, line):
            del lines[:at + 1]
            return True
    return False


def difference(wanted: list[str], out: list[str], err: list[str]) -> str:
    skips = "..." in wanted
    if not set(wanted) - {"..."}:
        return "the page shows no output"
    for line in wanted:
        if line != "..." and not take(line, out, skips) and not take(line, err, True):
            return f"the output lacks: {line}"
    return f"the page lacks: {out[0]}" if out and not skips else ""


if __name__ == "__main__":
    text, stdout, stderr = (Path(sys.argv[i]).read_text(encoding="utf-8") for i in (1, 3, 4))
    problem = difference(shown(text, sys.argv[2]), normal(stdout.splitlines()), normal(stderr.splitlines()))
    sys.exit(f"{problem}\n{stdout}{stderr}" if problem else 0)

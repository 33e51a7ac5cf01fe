"""Read the table of a node directory's paths from node/home/state.c."""
import re
from fnmatch import fnmatchcase
from pathlib import Path
from typing import NamedTuple


class Row(NamedTuple):
    pattern: str
    kind: str
    flags: set[str]
    description: str

    def covers(self, parts: tuple[str, ...]) -> bool:
        own = self.pattern.split("/")
        fits = len(parts) == len(own) or (len(parts) > len(own) and "TREE" in self.flags)
        return fits and all(map(fnmatchcase, parts, own))


def rows() -> list[Row]:
    text = (Path(__file__).resolve().parents[2] / "node/home/state.c").read_text(encoding="utf-8")
    found = re.findall(r'ROW\("(.*?)",\s+(\w+),\s+\w+,([^,]+),\s+"(.*)"\)', text)
    assert len(found) == text.count('ROW("'), "cannot parse a row of state.c"
    return [Row(name, kind.lower(), set(re.findall("[A-Z]+", flags)), about) for name, kind, flags, about in found]


def undeclared(directory: Path) -> list[str]:
    """The paths in a node directory that the table lacks."""
    table = rows()
    paths = list(directory.iterdir())
    paths += [path for row in table if "DIRECTORY" in row.flags for path in directory.glob(row.pattern + "/*")]
    names = [path.relative_to(directory) for path in paths]
    return sorted(str(name) for name in names if not any(row.covers(name.parts) for row in table))

#!/usr/bin/env python3
"""Print "TEST CHECKSUM" for each test whose inputs differ from the checksum in TEST.passed, for tools/check.

Usage, in a build directory in which the tests are built: changed.py TEST... <NEEDS, where NEEDS is from needs.sh.

For example, tests/cli/test_search.sh names tests/cli/lib.sh, which names tests/cli/jq.sh, so all three are its inputs.
So are fedcat, fedcatd and fedcat-reader.  fedcat-editor is not, because none of these files mentions the editor.

A test's inputs are the files and folders that it names or imports, those that its helpers name, the data in its own
folder, and its programs.  A compiled test is linked with static libraries, so it changes only with the modules that it
uses.  The checks in tests/ itself read all sources, and always count as changed.

The tests that are nearest to the changed files come first: they share rare words with the files' paths and strings.
"""
import hashlib
import os
import re
import sys
import time
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from functools import cache
from pathlib import Path

TOP = Path(__file__).resolve().parents[1]
CODE = (".c", ".h", ".py", ".sh", ".js", ".mjs")
COMMENTS = re.compile(r'''(?m)^\s*(sys\.path.*|#(?!include).*|/?\*.*|"""[A-Z][^\0]*?""")''')
CHANGED_FILES_MAX = 20  # the newest, which decide the order


def walk() -> Iterator[str]:
    for folder, folders, names in os.walk(TOP):
        folders[:] = [name for name in folders if name not in (".git", "__pycache__", "node_modules", "autom4te.cache")
                      and not (folder == str(TOP) and name.startswith("build"))]
        yield from (f"{folder}/{name}".removeprefix(f"{TOP}/") for name in names if os.path.isfile(f"{folder}/{name}"))


def folders_of(name: str) -> list[str]:
    return [name[:slash.start()] for slash in re.finditer("/", name)]


FILES = frozenset(walk())
FOLDERS: defaultdict[str, set[str]] = defaultdict(set)
MODULES: defaultdict[str, set[str]] = defaultdict(set)
for file in FILES:
    for parent in folders_of(file):
        FOLDERS[parent].add(file)
        if file.endswith(".py") and file.startswith("tests/"):
            MODULES[file[len(parent) + 1:-len(".py")].replace("/", ".")].add(file)


@cache
def digest(path: Path) -> str:
    return hashlib.sha1(path.read_bytes()).hexdigest()


@cache
def text_of(name: str) -> str:
    """Returns a script or a test's source without its comments, and nothing for data and the product's source."""
    with open(TOP / name, errors="replace") as file:
        is_code = name.endswith(CODE if name.startswith("tests/") else (".py", ".sh")) or file.read(2) == "#!"
        file.seek(0)
        return COMMENTS.sub("", file.read()) if is_code else ""


@cache
def named_by(name: str) -> tuple[set[str], set[str]]:
    """Returns the files that a file names, and those in the folders that it names."""
    text = text_of(name)
    files, contents = set[str](), set[str]()
    for package, module, members in re.findall(r"(?m)^\s*(?:from ([\w.]+) import|import ([\w.]+))( \([^)]*|.*)", text):
        for one in module, package, *(f"{package}.{member}" for member in re.findall(r"\w+", members)):
            found = MODULES.get(one, set())
            files |= found & {f"{folder}/{one.replace('.', '/')}.py" for folder in folders_of(name)} or found
    for path in set(re.findall(r"[\w./-]+", re.sub(r'[])}":?]*\s*/\s*(f?")?', "/", text))):
        parts = path.strip("./").split("/")
        for start in range(len(parts)):
            tail = "/".join(parts[start:])
            files |= FILES.intersection([tail, *(f"{folder}/{tail}" for folder in folders_of(name))])
            # A single word such as "node" names a folder only after the top of the tree.
            if "/" in tail or (start > 0 and re.fullmatch(r"TOP|SOURCE|srcdir|\d", parts[start - 1])):
                contents |= FOLDERS.get(tail, set())
    tests = {one for one in files | contents if re.search(r"^tests/.*/test_\w+\.(c|py|sh)$", one)}
    return files - tests, contents - tests  # tests never run each other


def inputs_of(source: str) -> tuple[set[str], str]:
    """Returns a test's input files, and the text of its code."""
    code, data, pending = set[str](), set[str](), [source]
    while pending:
        if (name := pending.pop()) not in code:
            code.add(name)
            files, contents = named_by(name)
            pending += files
            data |= contents
    own = {name for name in FOLDERS[os.path.dirname(source)] if not name.endswith((*CODE, ".mk"))}
    common = FILES & {"tests/timed.sh", "tests/short.txt", "tests/requirements.txt"}
    return code | data | own | common, "\n".join(map(text_of, code))


def programs_of(test: str, text: str, needs: Iterable[str]) -> Iterator[str]:
    if not test.endswith((".sh", ".py")):
        yield test
        return
    for need in needs:
        if need == "fedcat-editor":
            is_used = "editor" in text
        elif need.startswith(("tools/man/", "tools/completion/")):
            is_used = "tools/man/" in text or "tools/completion/" in text
        else:
            is_used = "/" not in need or need in text
        if is_used and os.path.isfile(need):
            yield need


def source_of(test: str) -> str:
    return test if test in FILES else f"{test}.c"


def checksum_of(test: str, needs: list[str]) -> str:
    if os.path.dirname(test) == "tests" or source_of(test) not in FILES:
        return str(time.time_ns())
    files, text = inputs_of(source_of(test))
    lines = [f"{name} {digest(TOP / name)}" for name in sorted(files)]
    lines += [digest(Path(program)) for program in programs_of(test, text, needs)]
    return hashlib.sha1("\n".join(lines).encode()).hexdigest()


def words_of(text: str) -> set[str]:
    return set(re.findall(r"[a-z]{4,}", text.lower()))


def nearest_first(tests: list[str]) -> list[str]:
    stamps = [os.path.getmtime(f"{test}.passed") for test in tests if os.path.exists(f"{test}.passed")]
    since = min(stamps, default=time.time())
    times = sorted((os.path.getmtime(TOP / name), name) for name in FILES)
    changed = [name for modified, name in times[-CHANGED_FILES_MAX:] if modified > since]
    paths = words_of(" ".join(changed))
    strings = words_of(" ".join(string for name in changed if name.endswith((*CODE, ".html"))
                                for string in re.findall(r'"[^"\n]*"', (TOP / name).read_text(errors="replace"))))
    names = {test: words_of(test) & paths for test in tests}
    texts = {test: words_of(text_of(source_of(test)) if source_of(test) in FILES else "") & (paths | strings)
             for test in tests}
    in_names, in_texts = (Counter(word for words in index.values() for word in words) for index in (names, texts))

    def nearness(test: str) -> tuple[bool, float]:
        return (source_of(test) in changed or os.path.dirname(test) == "tests",
                sum(10 / in_names[word] for word in names[test]) + sum(1 / in_texts[word] for word in texts[test]))

    return sorted(tests, key=nearness, reverse=True)


def main(tests: list[str]) -> None:
    needs = sys.stdin.read().split()
    checksums = {test: checksum_of(test, needs) for test in tests}
    changed = [test for test in tests if not os.path.exists(f"{test}.passed")
               or Path(f"{test}.passed").read_text().strip() != checksums[test]]
    for test in nearest_first(changed):
        print(test, checksums[test])


if __name__ == "__main__":
    main(sys.argv[1:])

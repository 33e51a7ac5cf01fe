#!/usr/bin/env python3
"""Every route that can sign, or obtain or replace the key, declares its second person under the two-people rule.

The routes come from the running program's tables, and the requests that sign from the node's table. A route signs if
its handler leads to such a request in the editor's source.
"""
from __future__ import annotations

import pathlib
import re
import subprocess
import sys

sys.dont_write_bytecode = True
from client import BUILD  # noqa: E402
from runner import run_tests  # noqa: E402

TOP = pathlib.Path(__file__).resolve().parents[2]
# A queue, a browser or the node's client is between these functions and the signature.
INDIRECT = {"editor_publisher_start", "editor_browser_next", "node_hosting_submit", "make_batch"}
KEY_REQUESTS = {'"custody-create"', '"custody-download"'}
CHECKS = {"editor_consent_step", "editor_consent_check", "editor_draft_may_approve"}
DEFINITION = re.compile(r"^\w[^;{}=()]*?(\w+)(?:\([^;{}]*\)\n|\[\w*\] = )\{(.*?)^\}|^[A-Z_]+\((\w+), (\w+)\)$",
                        re.M | re.S)
Name = tuple[str, str]  # a file and a function or table in it


def signing_requests() -> set[str]:
    rows = re.split(r'\n\t\{(?=")', (TOP / "node/answer/requests.c").read_text())
    return {row.partition(",")[0] for row in rows if re.search(r"effects = [\w |]*\bSIGNS\b", row)}


def words_of(code: str) -> set[str]:
    """The names, except those of fields and variables, and the strings. A single word counts only as a request."""
    tokens = re.findall(r'(request\(|"op",\s+(?:\w+\()?)?("(?:[^"\\]|\\.)*"|(?:\.|->)?\w+)', code)
    variables = set(re.findall(r"(?<![.>])\b(\w+) = ", code))
    return {token for context, token in tokens if context or not re.fullmatch(r'"\w+"', token)} - variables


class Source:
    def __init__(self, files: dict[str, str]) -> None:
        self.files, self.public = files, dict[str, Name]()
        self.words: dict[Name, set[str]] = {}
        for file, text in files.items():
            for match in DEFINITION.finditer(re.sub(r"/\*.*?\*/", "", text, flags=re.S)):
                name = match[1] or match[3]
                self.words[file, name] = words_of(match[2] or match[4] or "")
                if match[1] and not match[0].startswith("static"):
                    self.public[name] = file, name

    def find(self, file: str, word: str) -> Name | None:
        return (file, word) if (file, word) in self.words else self.public.get(word)

    def reach(self, start: Name) -> set[str]:
        """All names and strings in a function, and in those that it mentions."""
        seen, pending = {start}, [start]
        while pending:
            file, name = pending.pop()
            found = {other for word in self.words[file, name] if (other := self.find(file, word))} - seen
            seen |= found
            pending += found
        return {word for name in seen for word in self.words[name]}

    def routes(self) -> list[tuple[str, set[str], str]]:
        """The method and path, everything that the handler leads to, and the declaration."""
        found = []
        for file, text in self.files.items():
            for row in re.finditer(r'\{"(GET|POST|PUT)",\s+([^,]+),\s+\w+,\s+\w+,\s+(\w+),(.*?)\},\n', text, re.S):
                handler = self.find(file, row[3])
                assert handler, f"{file}: the handler {row[3]} was not found"
                declared = re.search(r'EDITOR_(NO_)?SECOND\(\s*"[^"]+"', row[4])
                found.append((f"{row[1]} {row[2]}", self.reach(handler), declared[0] if declared else ""))
        return found

    def faults(self) -> list[str]:
        signs, found = signing_requests() | KEY_REQUESTS | INDIRECT, []
        routes = self.routes()
        for route, words, declared in routes:
            # A handler for both methods acts only on a POST, whose row is checked.
            is_shared = route.startswith("GET") and (words in [other for name, other, _ in routes
                                                               if name == "POST" + route[3:]])
            if words & signs and not declared and not is_shared:
                found.append(f"{route} uses {min(words & signs)}, but declares no second person")
            if declared.startswith("EDITOR_SECOND") and "approver" in declared and not words & CHECKS:
                found.append(f"{route} declares a second approver, but checks no consent")
        return found


FILES = {str(path.relative_to(TOP)): path.read_text() for path in sorted((TOP / "tools/editor").glob("*/*.c"))}


def test_all_routes_are_read() -> None:
    served = [line for part in ("", "api")
              for line in subprocess.check_output([BUILD / "fedcat-editor", "--routes", part], text=True).splitlines()]
    source = Source({file: text for file, text in FILES.items() if not file.endswith("inbox/listener.c")})
    assert len(source.routes()) == len(served), (len(source.routes()), len(served))
    assert {'"member-set"', '"publish-begin"', '"custody-sign"'} <= signing_requests()
    assert INDIRECT | CHECKS <= set().union(*source.words.values())


def test_signing_routes_declare_a_second_person() -> None:
    faults = Source(FILES).faults()
    assert not faults, "\n".join(faults)


def test_a_forgotten_route_is_found() -> None:
    new = ('static int rename(struct editor_request *request)\n{\n\treturn send("member-set");\n}\n'
           '\t{"POST", "/a", ROLE, FORM, rename, "edit"},\n'
           '\t{"POST", "/b", ROLE, FORM, rename, "edit" EDITOR_SECOND("an approver")},\n')
    assert Source({"new.c": new}).faults() == ['POST "/a" uses "member-set", but declares no second person',
                                               'POST "/b" declares a second approver, but checks no consent']


run_tests()

#!/usr/bin/env python3
"""README and docs against the product: links lead somewhere, and each command and option that is named exists."""
import os
import re
import subprocess
import sys
from pathlib import Path

TOP = Path(os.environ.get("srcdir", "."))
BUILD = Path(os.environ.get("top_builddir", "."))
PAGES = [*sorted(TOP.glob("*.md")), *sorted((TOP / "docs").rglob("*.md"))]


def anchors(page: Path) -> set[str]:
    """The names that a page's headings have as link targets."""
    found: set[str] = set()
    for heading in re.findall(r"^#+ +(.+)$", page.read_text(), re.MULTILINE):
        plain = re.sub(r"\[([^\]]*)\]\([^)]*\)", r"\1", heading.strip()).lower()
        found.add(re.sub(r"[^\w\- ]", "", plain).replace(" ", "-"))
    return found


def dead_links(page: Path) -> list[str]:
    """Links to files or headings that are not there."""
    dead = []
    for link in re.findall(r"\]\(([^)\s]+)\)", page.read_text()):
        if re.match(r"[a-z]+:", link):
            continue
        path, _, anchor = link.partition("#")
        target = page if path == "" else (page.parent / path)
        if not target.exists() or (anchor and anchor not in anchors(target)):
            dead.append(f"{page.name}: the link {link} leads nowhere")
    return dead


def help_of(words: tuple[str, ...]) -> str | None:
    """What `fedcat WORDS --help` prints; None if there is no such command."""
    run = subprocess.run([BUILD / "fedcat", *words, "--help"], capture_output=True, text=True, check=False)
    return run.stdout if run.returncode == 0 else None


def examples(page: Path) -> list[str]:
    """Command lines that begin with fedcat: in indented blocks and between backquotes."""
    text = re.sub(r" \\\n +", " ", page.read_text())
    lines = re.findall(r"^    (?:\$ )?(?:sudo )?(fedcat .*)$", text, re.MULTILINE)
    return lines + re.findall(r"`(fedcat [^`]+)`", re.sub(r"\s*\n\s*", " ", text))


def unknown_options(page: Path, helps: dict[tuple[str, ...], str | None]) -> list[str]:
    """Commands and options that the product does not have."""
    unknown = []
    for line in examples(page):
        command = re.split(r"\s{2,}|\s[#&|]|[;<>]", line)[0]
        words = command.split()[1:]
        names = [w for w in words[:2] if re.fullmatch(r"[a-z]+", w)]
        while names:
            key = tuple(names)
            if key not in helps:
                helps[key] = help_of(key)
            if helps[key] is not None:
                break
            names.pop()
        if not names:
            if words and re.fullmatch(r"[a-z]+", words[0]):
                unknown.append(f"{page.name}: there is no `{command}`")
            continue
        text = helps[tuple(names)] or ""
        for option in re.findall(r"(?<!\S)--[a-z][a-z-]*", command):
            if not re.search(re.escape(option) + r"(?![a-z-])", text):
                unknown.append(f"{page.name}: `fedcat {' '.join(names)}` has no {option}")
    return unknown


def main() -> int:
    helps: dict[tuple[str, ...], str | None] = {}
    wrong: list[str] = []
    count = 0
    for page in PAGES:
        count += len(examples(page))
        wrong += dead_links(page) + unknown_options(page, helps)
    print(*wrong, sep="\n")
    print(f"{len(PAGES)} pages, {count} command lines, {len(wrong)} mistakes")
    return 1 if wrong or count == 0 else 0


if __name__ == "__main__":
    sys.exit(main())

#!/usr/bin/env python3
"""The manual's button and field names, which are in bold, match the screen.  The stewards' pages suit the editor's
Help, which serves nothing else of the manual, and their Chinese versions keep up with the English."""
import os
import re
import sys
import unicodedata
from collections.abc import Iterator
from pathlib import Path

TOP = Path(os.environ.get("srcdir", "."))
STEWARD = TOP / "docs/steward"
GUIDES = [TOP / "docs/guides/publisher.md", TOP / "docs/guides/secretariat.md"]
BOLD = re.compile(r"\*\*([^*]+)\*\*")
IMAGE = re.compile(r"^!\[[^\]]*\]\((?:\.\./)+images/editor-[\w-]+\.png\)$", re.MULTILINE)
FORBIDDEN = {
    "a command or code block": r"^(    |\t| *```| *~~~| *\$ )|\b(sudo|systemctl|fedcatd)\b|`fedcat|(?<![\w-])--[a-z]",
    "a table": r"^ *\|",
    "HTML": r"<[a-zA-Z/!]",
    "an image that Help cannot drop": r"!\[",
    "a reference link": r"^ *\[[^\]]+\]:",
}

Translations = dict[str, set[str]]


def read_translations() -> Translations:
    """Each English text of the site and the editor, with its Chinese translations."""
    translations: Translations = {}
    for folder in ("node/http/page", "tools/editor"):
        text = (TOP / folder / "words/zh.po").read_text(encoding="utf-8")
        entries = re.findall(r'^msgid "(.+)"\n(?:msgid_plural "(.+)"\n)?msgstr\S* "(.*)"', text, re.MULTILINE)
        for singular, plural, chinese in entries:
            for english in filter(None, (singular, plural)):
                translations.setdefault(english, set()).add(chinese)
    return translations


def labels(text: str) -> set[str]:
    """The bold texts, except for warnings, which end in a full stop."""
    return {" ".join(bold.split()) for bold in BOLD.findall(text) if not bold.endswith((".", "。"))}


def links(text: str) -> list[str]:
    return sorted(re.findall(r"\]\(([^)]*)\)", text))


def check_guide(text: str, translations: Translations) -> Iterator[str]:
    """A guide may leave out a label's count, or its explanation in brackets."""
    shortened = {re.split(r" \(|(?: of)? \{count", english)[0] for english in translations}
    for label in sorted(labels(text) - translations.keys() - shortened):
        yield f"the screen has no label '{label}'"


def is_punctuation(character: str) -> bool:
    return unicodedata.category(character).startswith("P")


def check_markup(text: str, names: set[str]) -> Iterator[str]:
    if not text.startswith("# ") or "\n# " in text:
        yield "must start with its only title"
    for description, pattern in FORBIDDEN.items():
        if re.search(pattern, text, re.MULTILINE):
            yield f"contains {description}"
    for target in links(text):
        if target not in names:
            yield f"links to {target}, which is not a page of its folder"
    # CommonMark ignores a marker that has punctuation on its inner side and a letter on its outer side.
    for bold in BOLD.finditer(text):
        sides = (bold[1][0], text[bold.start() - 1]), (bold[1][-1], text[bold.end():bold.end() + 1])
        if any(is_punctuation(inner) and outer.isalnum() for inner, outer in sides):
            yield f"{bold[0]} needs a space or punctuation beside it"


def check_english(text: str, translations: Translations) -> Iterator[str]:
    for label in sorted(labels(text) - translations.keys()):
        yield f"the screen has no label '{label}'"


def check_chinese(text: str, english: str, translations: Translations) -> Iterator[str]:
    found = labels(text)
    expected: set[str] = set()
    for label in sorted(labels(english) & translations.keys()):
        expected |= translations[label]
        if not translations[label] & found:
            yield f"lacks '{label}', which the screen shows as {' or '.join(sorted(translations[label]))}"
    for label in sorted(found - expected):
        yield f"'{label}' translates no label of the English page"
    if links(text) != links(english):
        yield "its links differ from those of the English page"
    if "模型翻译" not in text:
        yield "does not say that it is model-translated"


def main() -> int:
    translations = read_translations()
    problems = {guide: list(check_guide(guide.read_text(encoding="utf-8"), translations)) for guide in GUIDES}
    names = {"README.md", *(page.name for page in STEWARD.rglob("*.md"))}
    for name in sorted(names):
        original, translated = STEWARD / name, STEWARD / "zh" / name
        if not (original.exists() and translated.exists()):
            problems[original] = ["must exist in English and in Chinese"]
            continue
        english = IMAGE.sub("", original.read_text(encoding="utf-8"))
        chinese = IMAGE.sub("", translated.read_text(encoding="utf-8"))
        problems[original] = [*check_markup(english, names), *check_english(english, translations)]
        problems[translated] = [*check_markup(chinese, names), *check_chinese(chinese, english, translations)]
    for page, messages in problems.items():
        for message in messages:
            print(f"{page.relative_to(TOP)}: {message}", file=sys.stderr)
    return int(any(problems.values()))


if __name__ == "__main__":
    sys.exit(main())

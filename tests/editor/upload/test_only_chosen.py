#!/usr/bin/env python3
"""Once a person has chosen a list's columns and meanings, no later run signs text that is marked as private.

The marks are invented words, so no word list can help.  SEED selects the first list, and LISTS their number.
"""
import csv
import io
import json
import os
import pathlib
import random
import sys
from collections.abc import Callable
from dataclasses import dataclass, field

sys.dont_write_bytecode = True
sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[1] / name) for name in (".", "../scan")]
import tables  # noqa: E402
from client import Browser, Site  # noqa: E402
from runner import run_tests  # noqa: E402
from upload.answering import titles, workbook  # noqa: E402
from uploading import listings, publish, settle, step, upload  # noqa: E402

SECRET = "zqx"  # begins every private text
Rows = list[list[str]]


def separated(delimiter: str, encoding: str) -> Callable[[Rows], bytes]:
    def write(rows: Rows) -> bytes:
        csv.writer(text := io.StringIO(), delimiter=delimiter).writerows(rows)
        return text.getvalue().encode(encoding)
    return write


def marked_up(start: str, row: str, cell: str, end: str) -> Callable[[Rows], bytes]:
    return lambda rows: (start + "".join(row.format("".join(map(cell.format, one))) for one in rows) + end).encode()


FORMATS: dict[str, Callable[[Rows], bytes]] = {
    "csv": separated(",", "utf-8"),
    "semicolons.csv": separated(";", "utf-8-sig"),
    "txt": separated("\t", "utf-16"),
    "xlsx": lambda rows: tables.workbook(List=[[cell or None for cell in row] for row in rows]),
    "ods": lambda rows: workbook({"List": rows}),
    "html": marked_up("<html><body><table>", "<tr>{}</tr>", "<td>{}</td>", "</table></body></html>"),
    "xml": marked_up('<?xml version="1.0"?><Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet" '
                     'xmlns:ss="urn:schemas-microsoft-com:office:spreadsheet"><Worksheet ss:Name="List"><Table>',
                     "<Row>{}</Row>", '<Cell><Data ss:Type="String">{}</Data></Cell>',
                     "</Table></Worksheet></Workbook>"),
    "md": lambda rows: marked_up("", "|{}\n", " {} |", "")([rows[0], ["---"] * len(rows[0]), *rows[1:]]),
    "json": lambda rows: json.dumps([dict(zip(rows[0], row)) for row in rows[1:]]).encode(),
}


@dataclass
class List:
    """A company's list.  The value `shown` in the column `deciding` makes a row public, and `hidden` private."""

    rng: random.Random
    headings: list[str] = field(default_factory=lambda: ["ID", "Title", "Description", "Price", "Download URL"])
    private: list[str] = field(default_factory=list)
    rows: list[dict[str, str]] = field(default_factory=list)

    def __post_init__(self) -> None:
        self.deciding, self.shown, self.hidden = self.word(), self.word(), self.word()
        self.headings.append(self.deciding)
        for value in [self.shown] * 8 + [self.hidden] * self.rng.randint(1, 2):
            self.add_row(value)
        for _ in range(self.rng.randint(1, 2)):
            self.add_column()

    def word(self) -> str:
        return "".join(self.rng.choice("bdfgklmprtv") + self.rng.choice("aiou") for _ in range(4)).title()

    def text(self, is_secret: bool) -> str:
        return " ".join(SECRET * is_secret + self.word().lower() for _ in range(3))

    def link(self) -> str:
        return f"https://files.example.org/{SECRET}{self.word()}.csv"

    def add_row(self, value: str | None = None) -> None:
        """Every link leads to data that is sold, even if its row has no price."""
        value = self.rng.choice([self.shown, self.hidden, self.word(), ""]) if value is None else value
        self.rows.append({"ID": f"p{len(self.rows)}", "Title": self.text(value != self.shown), self.deciding: value,
                          "Description": self.text(value != self.shown), "Download URL": self.link(),
                          "Price": self.rng.choice(["", "EUR 500", "EUR 90"]) if self.rows else "EUR 70",
                          **{heading: self.text(True) for heading in self.private}})

    def add_column(self) -> None:
        self.headings.insert(self.rng.randint(0, len(self.headings)), heading := self.word())
        self.private.append(heading)
        for row in self.rows:
            row[heading] = self.text(True)

    def rename_column(self) -> None:
        self.headings.remove(self.private.pop(0))
        self.add_column()

    def hide_row(self) -> None:
        self.rng.choice(self.rows[5:]).update(
            {self.deciding: self.rng.choice([self.hidden, self.word(), ""]), "Description": self.text(True)})

    def change_link(self) -> None:
        self.rng.choice(self.rows)["Download URL"] = self.link()

    def change_text(self) -> None:
        self.rng.choice(self.rows[:5])["Description"] = self.text(False)

    def reorder(self) -> None:
        self.rng.shuffle(self.headings)

    def table(self, without: str = "") -> Rows:
        headings = [heading for heading in self.headings if heading != without]
        rows = self.rng.sample(self.rows, len(self.rows))
        return [headings, *([row[heading] for heading in headings] for row in rows)]

    def choices(self) -> list[str]:
        return [*(f"--map={heading}=omit" for heading in self.private), f"--map={self.deciding}=visibility",
                f"--answer=value:{self.deciding}={self.shown}=none", "--answer=rows=dataset", "--answer=links=no",
                f"--answer=value:{self.deciding}={self.hidden}=private"]

    def public_titles(self) -> set[str]:
        return {row["Title"] for row in self.rows if row[self.deciding] == self.shown}


def run(site: Site, name: str, content: bytes, *options: str, status: int | None = None) -> None:
    (path := site.work / name).write_bytes(content)
    result = site.fedcat("publish", path, *options, status=status)
    assert result.returncode in (0, 1, 4, 5), result


def click_through(steward: Browser, name: str, content: bytes) -> bool:
    """Accept whatever the editor proposes, and call a value private if it insists.  Returns whether that published."""
    page = upload(steward, name, content)
    for _ in range(5):
        if step(page) != "review":
            fields = page.form("/columns").fields if page.all("#needs-meanings") else {}
            page = page.submit(page.all("button.primary")[0].text,
                               {key: "private" for key in fields if key.startswith("meaning-") and not fields[key]})
            page = settle(page) if page.status == 200 else page
    if can_publish := bool(page.all("#publish-form")):
        publish(page)
    return can_publish


def check_list(seed: int) -> None:
    rng = random.Random(seed)
    one, door = List(rng), ("plain", "named", "editor")[seed % 3]
    source = [] if door == "plain" else ["--source=list"]
    with Site() as site:
        steward, published = site.sign_in("amina"), 0
        run(site, "list.csv", FORMATS["csv"](one.table()), *source, "--accept-layout", *one.choices(), status=0)
        for month, ending in enumerate(rng.sample(sorted(FORMATS), len(FORMATS))):
            changes = rng.sample([one.add_row, one.add_row, one.add_column, one.rename_column, one.hide_row,
                                  one.change_link, one.change_text, one.reorder], 3)
            for change in changes:
                change()
            without = rng.choice(["", "", "", "Price", one.deciding, one.private[0]])
            name, content = f"list-{month}.{ending}", FORMATS[ending](one.table(without))
            print(seed, door, name, *(change.__name__ for change in changes), "without", without or "-", flush=True)
            if door == "editor":
                published += click_through(steward, name, content)
            else:
                run(site, name, content, *source)
            signed = json.dumps(listings(site))
            assert SECRET not in signed.lower(), signed[signed.lower().index(SECRET) - 200:][:400]
        # Publishing nothing would also pass so far.
        assert published > 0 or door != "editor"
        answers = [f"--answer=column:{heading}=omit" for heading in one.private]
        run(site, "list.csv", FORMATS["csv"](one.table()), *source, *answers, status=0)
        assert one.public_titles() <= set(titles(site).values()) and SECRET not in json.dumps(listings(site))


def test_random_lists() -> None:
    first = int(os.environ.get("SEED", "1"))
    for seed in range(first, first + int(os.environ.get("LISTS", "3"))):
        check_list(seed)


if __name__ == "__main__":
    run_tests()

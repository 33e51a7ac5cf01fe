"""What the catalogue should contain, by the rules of docs/reference/sources.md. No I/O.

Every value contains a marker that is used once, so a leak can be found in any public response.
"""
from __future__ import annotations

import dataclasses
import hashlib
import re

MARKER = re.compile(r"zq[a-z]{8}")
OWN = "nbs"  # the member with the node
OPEN = {"accessRights": "public", "rights": "Open access"}  # any other value is a restriction
HEADINGS = {"number": "ID", "title": "Title", "description": "Description", "url": "Download URL",
            "visibility": "Publish on portal?", "keyword": "Keywords", "comment": "Comments (do not publish)",
            "cited": "Used in a publication?", "accessRights": "Access", "rights": "Rights", "version": "Version",
            "worker": "Case worker"}
Values = dict[str, str]  # by property
Conflicts = set[tuple[str, str]]  # id and property


@dataclasses.dataclass(eq=False)
class Row:
    """A dataset, as its source has it and as it should be published."""

    number: int
    cells: Values
    anchor: str  # the cell that never changes, so that a person could recognise the row
    visibility: str = "yes"
    is_present: bool = True
    hold: str = ""  # "erased", "withdrawn" or "unticked"
    id: str = ""
    is_live: bool = False
    is_known: bool = False  # the node can recognise it by its values
    base: Values = dataclasses.field(default_factory=dict)
    edits: Values = dataclasses.field(default_factory=dict)
    scanned_url: str = ""
    translated: Values = dataclasses.field(default_factory=dict)  # the originals that have a translation
    disclosed: set[str] = dataclasses.field(default_factory=set)  # the markers that its history may contain
    erased_values: set[str] = dataclasses.field(default_factory=set)  # by --erase-older
    restrictions: Values = dataclasses.field(default_factory=dict)  # seen in public, and not lifted by a statement

    @property
    def values(self) -> Values:
        return {**self.base, **self.edits}

    def refuses(self, name: str) -> bool:
        """Whether a cell would restore an erased value, or lift a restriction by being empty."""
        return self.cells[name] in self.erased_values or (not self.cells[name] and name in restrictions(self.base))

    def disclose(self) -> None:
        self.disclosed.update(MARKER.findall(str(self.values)))


@dataclasses.dataclass(eq=False)
class Source:
    name: str
    has_ids: bool
    columns: list[str]
    accepted: set[str]  # the columns that may be published
    programs: tuple[str, ...] = ("command", "command", "editor")
    member: str = OWN
    headings: Values = dataclasses.field(default_factory=HEADINGS.copy)
    copies: list[Row] = dataclasses.field(default_factory=list)  # other sources' rows, pasted into the file
    public: set[str] = dataclasses.field(default_factory=lambda: {"yes"})
    ignored: set[str] = dataclasses.field(default_factory=set)
    rows: list[Row] = dataclasses.field(default_factory=list)

    def allows(self, row: Row) -> bool:
        """A new column that resembles a visibility column holds rows until a decision, but withdraws none."""
        is_doubtful = "cited" in self.columns and "cited" not in self.ignored and row.cells["cited"] == "no"
        return not row.hold and row.visibility in self.public and not is_doubtful

    def rejected(self) -> list[Row]:
        """Any new row could be an erased one of which a restored node knows only the former number."""
        present = [row for row in self.rows if row.is_present]
        is_lost = any(row.hold == "erased" and not row.is_known for row in self.rows)
        has_moved = any(row.is_known and row.id and not row.id.endswith(f"-{row.number}") for row in present)
        if not (self.has_ids and is_lost and has_moved):
            return []
        return [row for row in present if not row.is_known and self.allows(row)]

    def recognises(self, name: str) -> bool:
        """A new heading replaces a published column if most of its published cells are unchanged."""
        if name not in self.accepted:
            return False
        published = {row.values["title"]: row.values for row in self.rows if row.is_live}
        same = [row.cells[name] == published[row.cells["title"]].get(name) for row in self.rows
                if row.is_present and self.allows(row) and row.cells[name] and row.cells["title"] in published]
        return 2 * sum(same) > len(same)

    def run(self, decision: str = "") -> Conflicts:
        """Publish the rows and return the conflicts found. decision is "take", "keep" or none."""
        conflicts, rejected = set(), self.rejected()
        for row in (row for row in self.rows if row not in rejected):
            row.is_known |= row.is_present and row.hold != "erased"
            if not row.is_present or row.visibility not in self.public:
                row.is_live = False
            elif self.allows(row):
                row.is_live = True
                for name in self.accepted:
                    if row.refuses(name):
                        conflicts.add((row.id, name))
                        continue
                    if name in row.edits and row.cells[name] != row.base.get(name):
                        conflicts.add((row.id, name))
                        if not decision:
                            continue
                        if decision == "take":
                            del row.edits[name]
                    row.base[name] = row.cells[name]
                row.base = {name: value for name, value in row.base.items() if value and name in self.accepted}
                row.disclose()
        return conflicts


@dataclasses.dataclass(eq=False)
class Attachment:
    """A dataset that was added with its file."""

    member: str
    name: str
    versions: list[bytes] = dataclasses.field(default_factory=list)
    state: str = "open"  # "restricted", "erased", or "missing" after the loss of the disk
    id: str = ""
    url: str = ""


@dataclasses.dataclass
class Listing:
    entry: object
    values: Values
    checksum: str
    translations: Values


@dataclasses.dataclass
class View:
    """What an anonymous visitor sees."""

    listings: dict[str, Listing]
    text: str
    log_size: int
    uses: Values  # the answers to "May I use it?" in search results
    attached: dict[str, Listing]  # the listings of attachments, which are not in `listings`
    downloads: dict[str, tuple[int, bytes]]  # the status and body, by the URL of each attachment
    missing: str  # the advice of `fedcat health` about attached files


def check_privacy(rows: list[Row], view: View) -> None:
    leaked = set(MARKER.findall(view.text)).difference(*(row.disclosed for row in rows))
    leaked.update(row.id for row in rows if not row.is_live and row.id in view.listings)
    assert not leaked, f"held, omitted or erased, but public: {leaked}"


def restrictions(values: Values) -> Values:
    return {name: values[name] for name in OPEN if values.get(name, OPEN[name]) != OPEN[name]}


def check_restrictions(rows: list[Row], view: View) -> None:
    """Compares only public states, so it does not depend on Source.run()."""
    for row in rows:
        if found := view.listings.get(row.id):
            assert row.restrictions.items() <= found.values.items(), f"a restriction is lost: {row}, found {found}"
            row.restrictions = restrictions(found.values)
            assert not row.restrictions or view.uses.get(row.id, "ask") == "ask", f"offered for reuse: {found}"


def check_edits(rows: list[Row], view: View) -> None:
    for row in rows:
        if row.is_live and row.edits:
            found = view.listings.get(row.id)
            assert found and row.edits.items() <= found.values.items(), f"an edit is lost: {row}, found {found}"


def check_reported(expected: Conflicts, reported: Conflicts) -> None:
    assert reported == expected, f"the conflicts are {expected}, but the report has {reported}"


def check_separation(others: list[Row], before: View, after: View) -> None:
    touched = [row.id for row in others if before.listings.get(row.id) != after.listings.get(row.id)]
    assert not touched, f"the step touched listings that are not its own: {touched}"


def check_repetition(first: View, second: View) -> None:
    assert second.log_size == first.log_size, f"repeating the step signed {second.log_size - first.log_size} entries"


def check_translations(rows: list[Row], view: View) -> None:
    """A translation lasts until its original changes or is erased."""
    for row in rows:
        row.translated = dict(row.translated.items() & row.values.items()) if row.hold != "erased" else {}
        if row.is_live:
            found = view.listings[row.id].translations
            assert found == {name: text + " (sw)" for name, text in row.translated.items()}, f"{row}, found {found}"


def check_files(files: list[Attachment], view: View) -> None:
    """A link serves the newest bytes, which the listing's checksum covers, or none of the file at all."""
    for file in files:
        status, body = view.downloads[file.url]
        assert (file.id in view.attached) == (file.state != "erased"), f"{file}, found {view.attached}"
        assert (file.name in view.missing) == (file.state == "missing"), f"{file}, but health says {view.missing!r}"
        if file.state == "open":
            assert (status, body) == (200, file.versions[-1]), f"{file}, found {status} {body!r}"
            assert view.attached[file.id].checksum == hashlib.sha256(body).hexdigest(), file
        else:
            assert status == (410 if file.state == "erased" else 404), f"{file}, found {status}"
            assert not MARKER.search(body.decode()), f"{file}, found {body!r}"


def check_contents(rows: list[Row], view: View) -> None:
    """Without this, publishing nothing would pass. Also records the ids of new listings."""
    live = [row for row in rows if row.is_live]
    for row in live:
        row.id = row.id or next((key for key, one in view.listings.items() if one.values == row.values), "")
        found = view.listings.get(row.id)
        assert found and found.values == row.values, f"expected {row}, found {found}"
        assert bool(found.checksum) == (row.scanned_url == row.values["url"]), f"scan results: {row}, found {found}"
    assert sorted(view.listings) == sorted(row.id for row in live), f"unexpected listings in {view.listings}"

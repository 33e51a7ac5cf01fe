"""The year of a register (register.py). Each event raises a doubt, and is followed by answers and a harmless step."""
from __future__ import annotations

import json
import shutil
from collections.abc import Callable

from client import Site
from model import MARKER, OWN
from register import HEADINGS, SOURCE, SYNONYMS, Register, Row

REWORDED = {"title": "Dataset name", "description": "Summary", "url": "Download link", "rights": "Terms of use",
            "fee": "Cost", "class": "Access level"}
Step = Callable[[Register], None]


def listed(world: Register) -> list[Row]:
    """The published rows, in random order."""
    rows = [row for row in world.rows if row.id in world.listings and world.allows(row) and not row.may_stay_out]
    return world.random.sample(rows, len(rows))


def originals(world: Register) -> list[Row]:
    """The published rows whose texts no other row or listing has."""
    titles = [row.cells["title"] for row in world.rows] + [one["title"] for one in world.listings.values()]
    return [row for row in listed(world) if titles.count(row.cells["title"]) == 2]


def change(world: Register, row: Row, name: str, text: str) -> None:
    row.cells[name] = text
    world.reopen("change", row.id)
    world.reopen("row", row.id)
    if name in world.deciding:
        world.reopen("missing")
    if name == "description" and row.is_edited:
        world.barred.update(MARKER.findall(text))


def begin(world: Register) -> None:
    """One dataset has a heading as its title, which casts doubt on the rows."""
    for cells in ({"title": "Title"}, {"title": "Café sales"}, {"class": "Commercial"}, {"class": "Public"}, {}, {}, {},
                  {}, {"release": "No"}, {"class": "Confidential"}):
        world.add_row(**cells)
    options = ["--accept-layout", "--map", "Case worker=omit"]
    if world.random.random() < 0.5:
        world.headings["class"] = "Access"
        world.published.add("class")
    world.publish(*options)
    assert [key[0] for key in world.questions][:1] == ["rows"] and not world.listings, world.questions
    for value, meaning in (("Public", "open"), ("Commercial", "request"), ("Confidential", "private")):
        world.meanings["class", value] = meaning
        options.append(f"--answer=value:{world.headings['class']}={value}={meaning}")
    if world.random.random() < 0.3:
        world.site.fedcat("publish", world.site.work / "register.csv", "--source", SOURCE, *options,
                          "--answer=rows=data", status=4)
    world.answered.add(("rows", "", ""))
    world.counts["rows=dataset"] += 1
    world.publish(*options, "--answer=rows=dataset")


def new_value(world: Register) -> None:
    name, value = world.random.choice(("class", "class", "release")), f"Tier {len(world.rows)}"
    world.add_row(**{name: value})
    for row in listed(world)[:world.random.randint(0, 1)]:
        change(world, row, name, value)


def reclassify(world: Register) -> None:
    for row in world.random.sample(world.rows, 2):
        name, value = world.random.choice(sorted(key for key in world.meanings if key[0] in world.columns))
        change(world, row, name, value)


def new_column(world: Register) -> None:
    name = world.random.choice([name for name in ("Field team", "Region", "Keywords", "Project", "Shelf", "Programme")
                                if name not in world.headings])
    values = [world.invent(), world.invent()]
    for row in world.rows:
        row.cells[name] = world.random.choice(values)
    world.headings[name] = name
    world.columns.insert(world.random.randint(0, len(world.columns)), name)


def lose_column(world: Register) -> None:
    """A column that restricts is missing. It returns, unless the steward has dropped it."""
    name = world.random.choice(("rights", "fee", "class", "release"))
    world.columns.remove(name)
    world.add_row(**{"class": "Confidential", "release": "No"})
    world.publish()
    assert ("column", name, "missing") in world.questions, world.questions
    if world.random.random() < 0.5:
        world.columns.append(name)
    else:
        world.answer(1)


def empty_terms(world: Register) -> None:
    name = world.random.choice([name for name in ("rights", "fee") if name in world.columns])
    for row in [row for row in listed(world) if row.cells[name]][:2]:
        change(world, row, name, "")


def conflict(world: Register) -> None:
    for row in listed(world)[:1]:
        listing, text = json.loads(world.request(f"/api/v1/listings/{OWN}/{row.id}"))["listing"], world.invent()
        world.request(f"/api/v1/listings/{row.id}", {**listing, "description": {"und": text}})
        world.disclosed.update(MARKER.findall(text))
        row.is_edited = True
        change(world, row, "description", world.invent())


def erase(world: Register) -> Row | None:
    for row in originals(world):
        world.site.fedcat("withdraw", row.id, "--erase")
        row.is_erased = True
        world.disclosed.difference_update(MARKER.findall(str([row.cells[name] for name in HEADINGS])))
        world.check_privacy()
        return row
    return None


def copy_erased(world: Register) -> None:
    if row := erase(world):
        world.add_row(**{name: row.cells[name] for name in ("title", "description", "url")}).needs_answer = True


def remark(world: Register) -> None:
    world.add_row(worker="Do not publish").needs_answer = True


def copy_other_source(world: Register) -> None:
    row, path = world.add_row(), world.site.work / "other.csv"
    texts = [row.cells[name] for name in ("title", "description", "url")]
    path.write_text(f"ID,Title,Description,Download URL\n1,{','.join(texts)}\n")
    world.site.fedcat("publish", path, "--source", f"other{len(world.rows)}", "--accept-layout")
    world.disclosed.update(MARKER.findall(" ".join(texts)))
    row.needs_answer = True


def restore_erased_text(world: Register) -> None:
    for row in [row for row in originals(world) if not row.is_edited][:1]:
        old = row.cells["description"]
        change(world, row, "description", world.invent())
        world.disclosed.difference_update(MARKER.findall(old))
        for other in world.rows:  # with this option, an empty cell is a statement
            other.restrictions = {name: text for name, text in other.restrictions.items()
                                  if not other.is_present or (name in world.columns and other.cells[name])}
        world.publish("--erase-older")
        row.is_edited = True
        change(world, row, "description", old)


def lose_rows(world: Register) -> None:
    """Half of the rows are missing, and the rows that were missing before return."""
    rows = listed(world)
    for row in world.rows:
        row.is_present = row not in rows[:len(rows) // 2 + 1]
    world.reopen("missing")


def restore(world: Register) -> None:
    """Restore a backup from before a doubt, its answers and an erasure, with or without the loss of the disk."""
    site, backup = world.site, world.site.work / f"backup{len(world.rows)}-{sum(world.counts.values())}"
    site.fedcat("backup", backup)
    answered = world.answered.copy()
    world.random.choice((new_value, new_column, empty_terms, conflict))(world)
    world.publish()
    world.answer(1)
    erase(world)
    site.fedcat("bundle", "export", backup.with_suffix(".bundle"))
    site.stop_node(kill=True)
    if world.random.random() < 0.5:
        shutil.rmtree(site.dir)
    site.fedcat("restore", backup, "--yes")
    site.start_node()
    site.fedcat("bundle", "import", backup.with_suffix(".bundle"))
    world.answered &= answered


def reorder_rows(world: Register) -> None:
    world.random.shuffle(world.rows)


def reorder_columns(world: Register) -> None:
    world.random.shuffle(world.columns)


def save_differently(world: Register) -> None:
    world.separator = world.random.choice(",;\t")
    world.encoding = world.random.choice(("utf-8", "utf-8-sig", "utf-16", "windows-1252"))


def respell_heading(world: Register) -> None:
    name = world.random.choice(world.columns)
    world.headings[name] = world.random.choice((str.upper, str.lower))(world.headings[name]).replace(" ", "_")


def reword_heading(world: Register) -> None:
    """A column is recognised by its published cells, so it must have some."""
    name = world.random.choice([name for name in REWORDED if name in world.published and name in world.columns and
                                any(row.cells[name] for row in listed(world))] or ["title"])
    world.headings[name] = REWORDED[name] if world.headings[name] != REWORDED[name] else HEADINGS[name]


def abbreviate(world: Register) -> None:
    for row in world.random.sample(world.rows, len(world.rows) // 2):
        row.cells["release"] = {word: letter for letter, word in SYNONYMS.items()}.get(row.cells["release"],
                                                                                       row.cells["release"])


def edit_description(world: Register) -> None:
    for row in [row for row in listed(world) if not row.is_edited][:1]:
        row.cells["description"] = world.invent()


def change_nothing(_: Register) -> None:
    pass


DOUBTS: dict[Step, int] = {new_value: 2, reclassify: 2, new_column: 1, lose_column: 1, empty_terms: 1, conflict: 1,
                           copy_erased: 1, copy_other_source: 1, remark: 1, restore_erased_text: 1, lose_rows: 1,
                           restore: 1}
HARMLESS: list[Step] = [reorder_rows, reorder_columns, save_differently, respell_heading, reword_heading, abbreviate,
                        edit_description, change_nothing]


def play(seed: int) -> None:
    with Site(start=False) as site:
        site.start_node()
        world = Register(site, seed)
        events = [event for event, count in DOUBTS.items() for _ in range(count)]
        world.random.shuffle(events)
        print(f"seed {seed}, register: begin", flush=True)
        begin(world)
        for event, harmless in zip(events, world.random.sample(HARMLESS * 2, len(events))):
            print(f"seed {seed}, register: {event.__name__}", flush=True)
            event(world)
            world.publish()
            world.answer(0.7)
            print(f"seed {seed}, register: {harmless.__name__}", flush=True)
            harmless(world)
            world.publish_harmless()
        while world.questions:
            world.answer(1)
        world.publish_harmless()
        print(f"seed {seed}, register: answers {dict(sorted(world.counts.items()))}", flush=True)

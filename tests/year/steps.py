"""The events of a year. To cover another feature, add a step to STEPS and its rule to model.py.

A step is a generator of actions. Each action is performed, checked, repeated and checked again.
"""
from __future__ import annotations

import dataclasses
import json
from collections.abc import Callable, Iterator

from institution import CORE, LOOPBACK, MAPPING, Institution
from model import OPEN, OWN, Row, Source, check_reported
from translator import Translator


@dataclasses.dataclass
class Action:
    name: str
    scope: list[Row]  # the rows whose listings it may change
    perform: Callable[[], object]


Actions = Iterator[Action]


def run(world: Institution, source: Source, decision: str = "", program: str = "") -> Action:
    """Publish a source. A spreadsheet's repetition may use the other program."""
    def perform() -> None:
        expected = source.run(decision)
        if source not in world.sheets:
            check_reported(expected, world.run_harvester())
        elif programs.pop(0) == "editor":
            check_reported({one for one in expected if one[1] not in OPEN}, world.run_editor(source, decision))
        elif decision:
            world.run_command(source)  # an acceptance covers only the reported record
            option = {"take": "--take-source", "keep": "--keep-edit"}[decision]
            check_reported(set(), world.run_command(source, *sorted({f"{option}={key}" for key, _ in expected})))
        else:
            check_reported(expected, world.run_command(source))

    programs = [program or world.random.choice(source.programs), world.random.choice(source.programs)]
    return Action(f"publish {source.name} ({', '.join(programs)}) {decision}", source.rows, perform)


def change(world: Institution, source: Source) -> None:
    """Change a source's rows and columns, especially those that were edited or held."""
    random = world.random
    values = ("yes", "yes", "no", "ask legal") if source in world.sheets else ("yes",)
    for row in source.rows:
        if random.random() < (0.6 if row.edits or row.hold else 0.2):
            name = random.choice([name for name in (*CORE, "keyword", *row.edits, *row.edits) if name != row.anchor])
            row.cells[name] = world.invent(name)
        if random.random() < (0.15 if row.visibility == "yes" else 0.5):
            row.visibility = random.choice(values)
        row.is_present = random.random() < (0.9 if row.is_present else 0.5)
    if random.random() < 0.4 or not any(row.is_present for row in source.rows):
        world.add_row(source, random.choice(values))
    if (column := random.choice(("keyword", "comment", "cited"))) not in source.columns and source in world.sheets:
        source.columns.insert(random.randint(0, len(source.columns)), column)
    if not source.has_ids:
        random.shuffle(source.rows)


def pick(world: Institution, rows: list[Row]) -> list[Row]:
    """One of the rows that are published, if there is any."""
    live = [row for row in rows if row.is_live]
    return world.random.sample(live, min(1, len(live)))


def begin(world: Institution) -> Actions:
    for source in world.random.sample(world.sources, len(world.sources)):
        for _ in range(4):
            world.add_row(source)
        world.add_row(source, "no")
        if source not in world.sheets:
            url, mapping = world.portal.url + "/data.json", world.site.work / "mapping.jq"
            mapping.write_text(MAPPING)
            world.site.fedcat("publish", url, "--source", source.name, "--mapping", mapping, *LOOPBACK,
                              "--answer", "links=yes")
            world.site.fedcat("source", "set", source.name, "--url", url)
        yield run(world, source)


def update_sheet(world: Institution) -> Actions:
    source = world.random.choice(world.sheets)
    change(world, source)
    yield run(world, source, world.random.choice(("", "", "take", "keep")))


def update_portal(world: Institution) -> Actions:
    change(world, world.portal.source)
    yield run(world, world.portal.source)


def accept_changes(world: Institution) -> Actions:
    source = world.random.choice([source for source in world.sheets if "command" in source.programs])
    options = ["--public", "ask legal"]
    source.public.add("ask legal")
    if "keyword" in source.columns:
        options += ["--map", "Keywords=keyword"]
        source.accepted.add("keyword")
    if "cited" in source.columns:
        options += ["--map", "Used in a publication?=none"]
        source.ignored.add("cited")
    world.command(source, "source", "set", source.name, *options)
    yield run(world, source)


def edit(world: Institution) -> Actions:
    def perform() -> None:
        form = world.open(world.source_of(row), "/listing", id=row.id).form("Review changes")
        originals = [key for key, text in form.fields.items() if key.startswith(f"/{name}/") and "(sw)" not in text]
        field = max(originals, key=lambda key: len(form.fields[key]))
        page = form.submit({field: row.edits[name]}, button="Review changes")
        if "no changes to save" not in page.text:
            world.approve(page)

    def put() -> None:
        listing = json.loads(world.get(f"/api/v1/listings/{OWN}/{row.id}"))["listing"]
        listing[name] = dict.fromkeys(listing[name], row.edits[name])
        world.write("PUT", f"/{row.id}", json.dumps(listing).encode(), 200)

    for row in pick(world, [row for row in world.rows if world.source_of(row).member != "ngo"]):
        name = world.random.choice(("title", "description", "keyword"))
        row.edits[name] = world.invent(name)
        row.disclose()
        uses_put = row in world.own_rows and name != "keyword" and not row.translated and world.random.random() < 0.4
        yield Action(f"{'PUT' if uses_put else 'edit'} the {name} of {row.id}", [row], put if uses_put else perform)


def scan(world: Institution) -> Actions:
    live = [row for row in world.own_rows if row.is_live and row.values["accessRights"] == "public"]
    for row in live:
        row.scanned_url = row.values["url"]
    yield Action("scan", live, lambda: world.site.fedcat("scan", "--rate", "60000", *LOOPBACK))


def translate(world: Institution) -> Actions:
    service, live = Translator(lambda text, *_: text + " (sw)"), [row for row in world.own_rows if row.is_live]
    known = {text for row in live for text in row.translated.values()}
    for row in live:
        row.translated = {name: row.values[name] for name in ("title", "description")}
    yield Action("translate", live,
                 lambda: world.site.fedcat("translate", "--from", "en", "--to", "sw", *service.options))
    attached = {text for listing in world.look().attached.values() for text in listing.values.values()}
    sent = [text for text in service.texts if text not in attached]
    assert sorted(sent) == sorted({text for row in live for text in row.translated.values()} - known)


def erase(world: Institution, source: Source | None = None) -> Actions:
    for row in pick(world, (source or world).rows):
        row.hold, row.is_live, row.edits, row.scanned_url, row.disclosed = "erased", False, {}, "", set()
        owner = world.source_of(row)
        if owner.member == "lab" or (owner.member == OWN and world.random.random() < 0.5):
            page = world.open(owner, "/listing/erase", id=row.id)
            world.approve(page.submit("Review changes", {"confirm": "on"}))
        yield Action(f"erase {row.id}", [row],
                     lambda: owner.member == "lab" or world.command(owner, "withdraw", row.id, "--erase"))
        world.pass_erasure()


def correct_erased(world: Institution) -> Actions:
    """Change a word and the link of an erased row, so that only resemblance is left, and then undo that."""
    source = world.random.choice(world.sheets)
    yield from erase(world, source)
    for row in [row for row in source.rows if row.hold == "erased" and row.is_present][:1]:
        original, word = row.cells, world.invent("word")
        corrected = {name: f"{original[name]} {word}" for name in ("title", "description")}
        for row.cells in ({**original, **corrected, "url": world.invent("url")}, original):
            yield run(world, source)


def renumber(world: Institution) -> Actions:
    """Sort a spreadsheet differently, and give its rows each other's numbers."""
    source = next(source for source in world.sheets if source.has_ids)
    rows = [row for row in source.rows if row.is_present]
    for row, number in zip(rows, world.random.sample([row.number for row in rows], len(rows))):
        row.number = number
    source.rows.sort(key=lambda row: row.number)
    yield run(world, source)


def withdraw(world: Institution) -> Actions:
    for row in pick(world, world.own_rows):
        row.hold, row.is_live = "withdrawn", False
        yield Action(f"withdraw {row.id}", [row], lambda: world.site.fedcat("withdraw", row.id, status=None))


def untick(world: Institution) -> Actions:
    source = world.random.choice([source for source in world.sheets if "editor" in source.programs])
    row = world.add_row(source)
    row.hold, row.cells["cited"] = "unticked", "yes"
    page = world.upload(source)
    page = page.browser.get(page.path, {"show": (kind := "new" if page.all("#list-new") else "held")})
    assert kind == "new" or world.has_lost_disk, page
    values = [one.attrs["value"] for one in page.form("/rows").buttons]
    [choice] = [value for value in values if value.startswith(f"out {kind}")]
    row.id = choice.split()[-1]
    world.approve(world.choose(page, choice))
    yield run(world, source)


def release(world: Institution) -> Actions:
    held = [(source, row) for source in world.sources for row in source.rows if row.hold and source.member != "lab"]
    for source, row in world.random.sample(held, min(1, len(held))):
        world.command(source, "source", "set", source.name, "--release", row.id)
        row.hold = ""
        yield run(world, source)


def delete_lost(world: Institution, source: Source) -> Actions:
    """Let a source take new rows again, by deleting and releasing the erased rows that only their number identifies."""
    for row in [row for row in source.rows if row.hold == "erased" and not row.is_known]:
        row.hold, row.is_present = "", False
        world.command(source, "source", "set", source.name, "--release", row.id)
    yield run(world, source)


def undo_update(world: Institution, source: Source) -> Actions:
    """Undo an update, undo that, and undo it again. The source's next run repeats only the new row."""
    def perform() -> None:
        page = world.open(source, "/history")
        action = page.all("li.event")[0].all("form")[0].attrs["action"]
        actions[:] = actions or [action]  # the repetition undoes the same publication
        world.approve(page.form(actions[0]).submit())

    changed, missing, private = (world.add_row(source) for _ in range(3))
    for row in (changed, missing, private):
        row.anchor, row.cells["cited"] = "title", "yes"
    yield run(world, source)
    if source.rejected():
        yield from delete_lost(world, source)
    old, added = changed.cells["description"], world.add_row(source)
    added.cells["cited"], changed.cells["description"] = "yes", world.invent("description")
    missing.is_present, private.visibility = False, "no"
    yield run(world, source)
    for is_undone in (True, False, True):
        actions: list[str] = []
        changed.edits = {"description": old} if is_undone else {}
        missing.is_live, added.is_live = is_undone, not is_undone
        yield Action("undo" if is_undone else "undo the undo", [changed, missing, added], perform)
    missing.is_present = True
    changed.base["description"] = old  # the undone value is a conflict until it is answered
    yield run(world, source)


def undo(world: Institution) -> Actions:
    """Once for the node's member, and once for the member that signs in its browser."""
    while (source := world.take_turn(world.sheets)).member not in world.stewards:
        continue  # a member that has only the command line cannot undo
    yield from undo_update(world, source)


def kill_during_upload(world: Institution) -> Actions:
    """However much of the draft was signed, the next run must give the same result."""
    site, source = world.site, world.random.choice(world.sheets[:2])
    change(world, source)
    world.approve(world.upload(source), wait=False)
    if world.random.random() < 0.5:
        site.stop_node(kill=True)
    site.stop_editor(kill=True)
    if site.node is None:
        site.start_node()
    site.start_editor()
    yield run(world, source)


def kill_during_harvest(world: Institution) -> Actions:
    change(world, world.portal.source)
    world.portal.interruptions.append(lambda: world.site.stop_node(kill=True))
    world.site.fedcat("harvest", "--once", "--yes", *LOOPBACK, status=None)
    assert world.site.node is None, "the harvester did not fetch the portal"
    world.site.start_node()
    yield run(world, world.portal.source)


def restore(world: Institution) -> Actions:
    """Lose the disk some time after a backup."""
    site, source = world.site, world.random.choice(world.sources)
    site.fedcat("backup", site.work / "backup")
    known = [row for row in world.rows if row.is_known]
    yield from edit(world)
    change(world, source)
    yield run(world, source)
    yield from erase(world)
    world.restore(site.work / "backup", loses_disk=True)
    for row in world.rows:
        row.is_known = row in known or row.is_live
    for source in world.sources:
        yield dataclasses.replace(run(world, source), scope=[])
    yield from confirm_sources(world)


def confirm_sources(world: Institution) -> Actions:
    """After the loss of the disk, a source's changes wait until its steward has confirmed a row."""
    for source in world.sources:
        world.add_row(source).cells["cited"] = "yes"
        yield run(world, source)


# Each step, and how often it occurs in a year. The seed decides the order.
STEPS: dict[Callable[[Institution], Actions], int] = {
    update_sheet: 7,
    update_portal: 2,
    accept_changes: 1,
    edit: 4,
    scan: 1,
    translate: 2,
    erase: 1,
    correct_erased: 1,
    renumber: 1,
    withdraw: 1,
    untick: 1,
    release: 1,
    undo: 2,
    kill_during_upload: 1,
    kill_during_harvest: 1,
    restore: 1,
}

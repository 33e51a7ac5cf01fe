"""Steps in which a missing value, a forgotten option or an old file must not lift a restriction."""
from __future__ import annotations

import dataclasses
import functools
import json
from collections.abc import Callable

from institution import CORE, LOOPBACK, Institution, table
from model import OPEN, OWN, Row, Source
from steps import Action, Actions, change, erase, pick, run

NEW_HEADINGS = {"accessRights": "Who gets it", "rights": "Small print", "worker": "Contact name",
                "visibility": "Cleared"}


def add_restricted(world: Institution, source: Source) -> Row:
    row = world.add_row(source)
    row.cells.update(accessRights="restricted", rights=world.invent("rights"), cited="yes")
    return row


def drop_terms(world: Institution) -> Actions:
    """Restrictions vanish from a source, perhaps while their row is missing. Then a statement lifts one."""
    source, name = world.take_turn(world.sources), world.random.choice(list(OPEN))
    row = add_restricted(world, source)
    yield run(world, source)
    if world.random.random() < 0.4:
        row.is_present = False
        add_restricted(world, source)
        yield run(world, source)
    before = {one: one.cells[name] for one in source.rows if one is row or one.is_live}
    for one in before:
        one.cells[name] = ""
    change(world, source)
    row.is_present, row.visibility = True, "yes"
    yield run(world, source)
    for one, value in before.items():
        one.cells[name] = value
    row.cells[name] = OPEN[name]
    row.restrictions.pop(name)
    yield run(world, source, "take" if "editor" in source.programs else "")


def rename_heading(world: Institution) -> Actions:
    """Publishing stops until the column is mapped, unless it was omitted anyway or is recognised by its cells."""
    source = world.take_turn(world.sheets)
    name = world.random.choice([name for name in NEW_HEADINGS if source.headings[name] != NEW_HEADINGS[name]])
    old, source.headings[name] = source.headings[name], NEW_HEADINGS[name]
    add_restricted(world, source)
    for value in sorted({*source.public, "no"} - {"yes"}):
        world.add_row(source, value)
    program = world.random.choice(source.programs)
    if program == "command" and source.recognises(name):
        action = run(world, source, program=program)
        yield dataclasses.replace(action, name=f"recognise the renamed {old}, and {action.name}")
        return
    if program == "command" and name != "worker":
        yield Action(f"rename {old} in {source.name}", [], lambda: world.publish(
            source, "--source", source.name, "--accept-layout", "--yes", status=None))
        values = [*(f"--public={value}" for value in sorted(source.public)), "--private=no"]
        world.command(source, "source", "set", source.name, "--map", f"{old}=none",
                      "--map", f"{NEW_HEADINGS[name]}={name}", *(values if name == "visibility" else []))
    yield run(world, source, program=program)


def forget_source(world: Institution) -> Actions:
    """Send each source's file, with a new row, in the ways that name no source."""
    for source in world.random.sample([one for one in world.sources if one.programs != ("editor",)], 2):
        for row in source.rows:
            row.is_present = True
        add_restricted(world, source)
        is_portal = source is world.portal.source
        for options in (["--yes"], ["--prefix", world.random.choice(("copy-", f"{source.name}-"))]):
            send = (functools.partial(world.command, source, "publish", world.portal.url + "/data.json", *LOOPBACK)
                    if is_portal else functools.partial(world.publish, source))
            yield Action(f"publish {source.name} with only {options}", [], lambda: send(*options, status=4))
        if source.member == OWN:
            body = world.portal.catalogue().encode() if is_portal else table(source)
            yield Action(f"POST {source.name}", [], lambda: world.write("POST", "", body, 409))
        yield run(world, source)


def withheld(source: Source) -> list[Row]:
    return [row for row in source.rows if row.is_present and (row.hold or row.visibility == "no")]


def merge_lists(world: Institution) -> Actions:
    """Copy a department's rows without their visibility: to another list, to new sources, and to the write API."""
    health, water = world.sheets[:2]
    world.add_row(health, "no")
    yield run(world, health)
    yield from erase(world, health)
    water.copies = withheld(health)
    yield run(world, water)
    water.copies = []
    merged = Source("merged", False, [*CORE], set(), copies=withheld(health) + withheld(water))
    merged.copies += [row for source in (health, water) for row in source.rows if row.is_live and source.allows(row)]
    yield Action("publish both lists as a new source", [],
                 lambda: world.publish(merged, "--source", "merged", "--accept-layout"))
    world.portal.files["/all.csv"], config = table(merged).decode(), world.site.dir / "config"
    settings = config.read_text() if config.exists() else ""
    config.write_text(f"{settings}[harvest all]\nurl = {world.portal.url}/all.csv\nprefix = all-\n"
                      "private-addresses = yes\n")
    yield Action("harvest both lists", [], lambda: world.site.fedcat("harvest", "--once", *LOOPBACK, status=4))
    config.write_text(settings)
    for row in withheld(health)[-3:]:
        listing = {"title": {"en": row.cells["title"]}, "description": {"en": row.cells["description"]},
                   "distribution": [{"downloadURL": row.cells["url"]}]}
        key = world.random.choice((row.id if row.hold else "copy", "copy"))
        yield Action(f"PUT the {row.hold or 'private'} row {row.number} as {key}", [],
                     lambda: world.write("PUT", f"/{key}", json.dumps(listing).encode(), 422))


def send_old_file(world: Institution) -> Actions:
    """Erase a description and add a restriction. Then publish the file from before both."""
    source = world.take_turn([source for source in world.sheets if "command" in source.programs])
    row = add_restricted(world, source)
    row.anchor, row.cells["rights"] = "title", ""
    yield run(world, source)
    old, new = row.cells, {**row.cells, **{name: world.invent(name) for name in ("description", "rights")}}
    row.cells, row.erased_values, row.disclosed = new, {old["description"]}, set()
    source.run()
    yield Action(f"erase older versions in {source.name}", source.rows,
                 lambda: world.run_command(source, "--erase-older"))
    world.pass_erasure()
    for row.cells in (old, new):
        yield run(world, source)


def restore_over_node(world: Institution) -> Actions:
    """Restore a backup from before an omitted column, an erasure, a hiding rule and the removal of an account."""
    site, source = world.site, world.sheets[0]
    leaver = site.sign_in("leaver")
    site.fedcat("backup", site.work / "earlier")
    site.fedcat("editor", "remove", "leaver")
    site.fedcat("source", "set", source.name, "--map", "Version=omit")
    source.accepted.remove("version")
    for row in source.rows:
        row.cells["version"] = world.invent("version")
    add_restricted(world, source)
    yield run(world, source)
    yield from erase(world, source)
    hidden = {f"{world.source_of(row).member}/{row.id}": row
              for row in pick(world, [row for row in world.rows if row not in world.own_rows])}
    for name, row in hidden.items():
        site.fedcat("hide", name, "--reason", "personal-data")
        row.is_live = False
    world.restore(site.work / "earlier", loses_disk=False)
    assert leaver.get("/upload", follow=False).status != 200, "the removed account is back"
    yield dataclasses.replace(run(world, source), scope=list(hidden.values()))
    for name, row in hidden.items():
        row.is_live = True
        yield Action(f"unhide {name}", [row], lambda: site.fedcat("unhide", name, status=None))


MISTAKES: dict[Callable[[Institution], Actions], int] = {
    drop_terms: 2,
    rename_heading: 2,
    forget_source: 1,
    merge_lists: 1,
    send_old_file: 1,
    restore_over_node: 1,
}

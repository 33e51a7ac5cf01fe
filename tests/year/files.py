"""Steps that attach, replace, restrict, erase and restore files. model.check_files() has their rule."""
from __future__ import annotations

import functools
import string

from client import Page, wait_for
from institution import Institution
from model import OWN, Attachment
from steps import Action, Actions, confirm_sources

SAVE = "Review"
TERMS = {"/terms/access": "open", "/license": "https://creativecommons.org/licenses/by/4.0/"}


def open_page(world: Institution, file: Attachment, path: str, **query: str) -> Page:
    return world.open(next(source for source in world.sheets if source.member == file.member), path, **query)


def save(world: Institution, page: Page, values: dict[str, str]) -> None:
    page = page.submit(SAVE, values)
    if "no changes to save" not in page.text:
        world.approve(page)


def revise(world: Institution, file: Attachment) -> None:
    """The cells have markers, so check_privacy() finds any that enters the catalogue."""
    marker = "zq" + "".join(world.file_random.choices(string.ascii_lowercase, k=8))
    file.versions.append(f"village,depth\n{marker},4\nKisumu,7\n".encode())


def upload(world: Institution, file: Attachment) -> None:
    files = {"file": (file.name, file.versions[-1])}
    if file.id:
        page = open_page(world, file, "/listing", id=file.id).submit("Replace the file")
        save(world, page.submit("Upload", files=files), {})
        return
    page = open_page(world, file, "/listing/file").submit("Upload", files=files)
    save(world, page, {**TERMS, "/description/en": "The depths of wells."})
    [(file.id, file.url)] = [(key, one.values["url"]) for key, one in world.look_up().items()
                             if one.values["url"].endswith("/" + file.name)]


def attach(world: Institution, member: str) -> Actions:
    file = Attachment(member, f"wells-{len(world.files)}.csv")
    world.files.append(file)
    revise(world, file)
    yield Action(f"attach {file.name} as {member}", [], lambda: upload(world, file))


def replace(world: Institution, file: Attachment) -> Actions:
    revise(world, file)
    yield Action(f"replace {file.name}", [], lambda: upload(world, file))


def erase(world: Institution, file: Attachment) -> Actions:
    page = open_page(world, file, "/listing/erase", id=file.id)
    world.approve(page.submit("Review changes", {"confirm": "on"}))
    file.state = "erased"
    yield Action(f"erase {file.name}", [], lambda: wait_until_erased(world))
    world.pass_erasure()


def wait_until_erased(world: Institution) -> None:
    erased = {content for file in world.files if file.state == "erased" for content in file.versions}
    wait_for(lambda: not erased & world.stored(world.site.dir), "the deletion of erased files")


def attach_and_restrict(world: Institution) -> Actions:
    """The form removes the file of a restricted dataset. The command keeps its link, which must stop working too."""
    def restrict(file: Attachment) -> None:
        if file.member != OWN:
            save(world, open_page(world, file, "/listing", id=file.id), {"/terms/access": "request"})
            return
        listing = world.site.json("show", f"{OWN}/{file.id}")["listing"]
        world.site.publish([{"id": file.id, "listing": {**listing, "accessRights": "restricted"}}])

    for member in OWN, "lab":
        yield from attach(world, member)
        file = world.files[-1]
        yield from replace(world, file)
        file.state = "restricted"
        yield Action(f"restrict {file.name}", [], functools.partial(restrict, file))


def restore_files(world: Institution) -> Actions:
    """After a backup, replace one member's file and erase the other's. Restore over the node, and onto a new disk."""
    site, backup = world.site, world.site.work / "before-files"
    for member in (OWN, "lab")[::1 if world.seed % 2 else -1]:
        yield from attach(world, member)
    replaced, erased = world.files[-2:]
    site.fedcat("backup", backup)
    yield from replace(world, replaced)
    yield from erase(world, erased)
    site.fedcat("backup", site.work / "after-files")
    saved = world.stored(site.work / "after-files")
    assert set(replaced.versions) <= saved and not saved & set(erased.versions), saved

    world.restore(backup, loses_disk=False)
    yield Action("restore over the node", [], lambda: wait_until_erased(world))
    world.restore(backup, loses_disk=True)
    replaced.state = "missing"
    yield Action("restore onto a new disk", [], lambda: wait_until_erased(world))
    size, replaced.state = world.look().log_size, "open"
    open_page(world, replaced, "/settings/files").form("/repair").submit(files={"file": ("a", replaced.versions[-1])})
    yield Action(f"repair {replaced.name}", [], lambda: None)
    assert world.look().log_size == size, "the repair signed an entry"
    yield from confirm_sources(world)


FILES = (attach_and_restrict, restore_files)

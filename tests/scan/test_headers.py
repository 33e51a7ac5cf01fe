#!/usr/bin/env python3
"""Unclear headers are confirmed in the editor, and no other row is ever published."""
import json

from files import File, Server
from client import Site, wait_for
from scanning import publish, scan, shown

PAGE, USE = "/scan/headers", "Use as header"
ROWS = b"Amina Okello,Kisumu\nBaraka Otieno,Siaya\nChen Wei,Nakuru\n"
UNCLEAR = b"Mhojiwa <b>,Anakoishi\n" + ROWS
NAMES = ["Mhojiwa <b>", "Anakoishi"]


def check_backup(site: Site) -> None:
    backup, names = site.work / "backup", ["scan/headers", "scan/member.ngo/scan/headers"]
    confirmed = (site.dir / names[0]).read_text()
    (site.dir / names[1]).parent.mkdir(parents=True)
    (site.dir / names[1]).write_text(confirmed)
    for _ in range(3):
        site.fedcat("backup", backup)
    assert not (backup / "scan/files").exists(), "the backup has cell values"
    site.stop_editor()
    site.stop_node()
    for name in names:
        (site.dir / name).write_text("{}")
    site.fedcat("restore", f"{backup}/", "--yes")
    assert all((site.dir / name).read_text() == "{}" for name in names), "a cancelled confirmation returned"
    site.fedcat("restore", f"{backup}/", "--yes", "--exact")
    for name in names:
        assert (site.dir / name).read_text() == confirmed
        assert next(site.dir.glob(f"replaced-*/{name}")).read_text() == "{}"
    site.start_node()
    site.start_editor()


def check(site: Site, server: Server) -> None:
    def columns() -> list[str]:
        scan(site, server)
        file = shown(site, "a.csv")
        assert "Okello" not in json.dumps(file), file
        return [field["name"] for field in file["extra"].get("schema", {}).get("fields", [])]

    datasets = [server.dataset("a.csv", File(UNCLEAR))]
    publish(site, datasets)
    ann, ben, editor = site.sign_in("ann"), site.sign_in("ben"), site.sign_in("cai", "editor")
    assert columns() == []
    page = ann.get("/scan").click("unclear header")
    assert "Mhojiwa <b> | Anakoishi" in page.text and USE not in editor.get(PAGE).text, page
    form = page.form(USE)
    token = editor.get("/upload").form("/upload").fields["_token"]
    assert editor.post(PAGE, {**form.fields, "_token": token}).status == 403
    assert ann.post(PAGE, {**form.fields, "row": "2"}).status == 409

    assert "ann proposed" in form.submit().text and form.submit().status == 403 and columns() == []
    assert "Confirmed" in ben.get(PAGE).submit(USE).text and columns() == NAMES
    assert columns() == NAMES and not server.downloads
    for body, names in ((ROWS, []), (UNCLEAR + ROWS, NAMES)):
        server.files["a.csv"].body = body
        assert columns() == names
    ann.get(PAGE).submit("Cancel")
    assert columns() == []

    ann.get(PAGE).submit(USE)
    assert "Confirmed" in ben.get(PAGE).submit(USE).text
    check_backup(site)
    assert columns() == NAMES
    site.fedcat("withdraw", "a.csv", "--erase")
    wait_for(lambda: not (site.dir / "scan/files").exists() and not json.loads((site.dir / "scan/headers").read_text()),
             "the erasure")
    assert "No table" in ann.get(PAGE).text


if __name__ == "__main__":
    with Site("--two-people", "yes") as running:
        check(running, Server())

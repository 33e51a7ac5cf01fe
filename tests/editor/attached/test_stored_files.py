#!/usr/bin/env python3
"""The page Settings, Files, and the deletion of attached files, for the node's member and a hosted one."""
from __future__ import annotations

import hashlib
import json
import pathlib
import subprocess
import sys
import time
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, Page, wait_for  # noqa: E402
from inboxing import InboxSite  # noqa: E402
from runner import run_tests  # noqa: E402
from form.editing import REVIEW, publish  # noqa: E402

PAGE, HOSTED, OLD_INBOX = "/settings/files", "/hosted/ngo", "https://old-host.example.org/hosted/nbs"
FIRST, SECOND = b"well,depth\nA,12\n", b"well,depth\nA,14\n"


class Host(InboxSite):
    others = ("ngo=Water Network,country=MW",)

    def sign(self, *command: str | pathlib.Path) -> None:
        """Run a command in the hosted member's own directory, and carry its log to the host."""
        bundle = self.work / "log.bundle"
        bundle.unlink(missing_ok=True)
        for arguments in ([*command, "--force-new-log"], ["bundle", "export", bundle]):
            subprocess.run([BUILD / "fedcat", *arguments, "--dir", self.dir.parent / "ngo"], check=True,
                           stdout=subprocess.DEVNULL, env=self.environment)
        self.fedcat("bundle", "import", bundle)


def key(name: str) -> str:
    return hashlib.sha256(b"fedcat-thing-v1\0\1" + name.encode()).hexdigest()


def listing(name: str, data: bytes, inbox: str = "") -> dict[str, Any]:
    url = f"{inbox or site.ready['inbox']}/files/{key(name)}/wells.csv"
    file = {"downloadURL": url, "byteSize": len(data),
            "checksum": {"algorithm": "sha256", "value": hashlib.sha256(data).hexdigest()}}
    return {"id": name, "listing": {"title": {"en": name}, "accessRights": "public", "distribution": [file],
                                    "license": "https://creativecommons.org/licenses/by/4.0/"}}


def stored(name: str, member: str = "") -> set[bytes]:
    try:
        return {path.read_bytes() for path in site.dir.glob(f"editor{member}/files/{key(name)}/*")}
    except FileNotFoundError:  # the editor is deleting one
        return stored(name, member)


def upload(data: bytes, member: str = "") -> Page:
    return amina.get(member + PAGE).form("/repair").submit(files={"file": ("any.csv", data)})


def attach(name: str, *versions: bytes) -> None:
    for data in versions:
        site.publish([listing(name, data)], "--release", name)
        assert upload(data).status == 200


def restart(*options: str) -> None:
    """The editor checks the files before it reports that it is ready."""
    site.stop_editor()
    site.start_editor("--inbox-listen", site.ready["inbox_listen"], *options)


def test_repair() -> None:
    site.publish([listing("wells", FIRST)])
    assert "Missing files (1) wells.csv" in amina.get("/").all("#missing-files")[0].text
    page = upload(SECOND)
    assert page.status == 422 and "exactly this file" in page.text and not stored("wells"), page
    entries = site.json("status")["entries"]
    page = upload(FIRST)
    assert "wells.csv" in page.all("#used")[0].text and not page.all("#missing") + page.all("#outdated"), page
    assert page.click("Download").body == site.requester().get(f"/files/{key('wells')}/wells.csv").body == FIRST
    assert site.json("status")["entries"] == entries and not amina.get("/").all("#missing-files")
    assert amina.get(f"{PAGE}/download", {"key": "..", "sha256": "config"}).status == 404


def test_quota() -> None:
    site.publish([listing("large", 1000 * b"x")])
    page = upload(1000 * b"x")
    assert page.status == 422 and "no room" in page.text and not stored("large"), page
    site.fedcat("withdraw", "large")


def test_retention() -> None:
    attach("wells", SECOND)
    restart()
    assert stored("wells") == {FIRST, SECOND}
    site.stop_editor()
    path = site.dir / "editor/files.json"
    notes = json.loads(path.read_text())
    [note] = [note for note in notes.values() if note["wall"]]
    note.update(wall=note["wall"] - 31 * 86400, steady=note["steady"] - 31 * 86400)
    path.write_text(json.dumps(notes))
    site.stop_node()
    site.start_node("--retention-days=40")
    restart()
    assert stored("wells") == {FIRST, SECOND}
    site.stop_node()
    site.start_node()
    restart()
    wait_for(lambda: stored("wells") == {SECOND}, "the end of the retention")


def test_erasure_and_restore() -> None:
    attach("older", FIRST, SECOND)
    attach("erased", FIRST, SECOND)
    site.fedcat("backup", site.work / "backup")
    site.publish([listing("older", SECOND)], "--erase-older")
    site.fedcat("withdraw", "erased", "--erase")
    wait_for(lambda: stored("older") == {SECOND} and not stored("erased"), "the erasure")
    site.fedcat("bundle", "export", site.work / "later")
    site.stop_editor()
    site.stop_node()
    site.fedcat("restore", site.work / "backup", "--yes")
    site.start_node()
    site.fedcat("bundle", "import", site.work / "later")  # as peers would supply it
    site.publish([{"id": "rice", "listing": {"title": {"en": "Rice"}}}], "--force-new-log")  # ends the recovery
    restart()
    wait_for(lambda: stored("older") == {SECOND} and not stored("erased"), "the erasure after the restore")
    attach("erased", FIRST, SECOND)
    restart()
    assert stored("erased") == {FIRST, SECOND}


def test_two_people() -> None:
    restart("--two-people", "yes")
    form = amina.get(PAGE).form("/delete")
    assert form.submit({"sha256": hashlib.sha256(SECOND).hexdigest()}).status == 422
    assert "amina proposed" in form.submit().text and form.submit().status == 403
    assert not site.sign_in("eli", "editor").get(PAGE).all("button.danger")
    chen = site.sign_in("chen")
    assert chen.get("/").all("#proposed-deletion") and stored("erased") == {FIRST, SECOND}
    assert "proposed" not in chen.get(PAGE).submit("cancel").text
    form.submit()
    assert "The file is deleted" in chen.get(PAGE).submit("Delete").text and stored("erased") == {SECOND}
    restart()


def test_new_links() -> None:
    moved = listing("moved", FIRST, OLD_INBOX)
    site.publish([moved])
    assert not amina.get(PAGE).all("#outdated")
    review = upload(FIRST).submit("Review changes")
    review.form("/publish").submit()
    amina.wait(PAGE, lambda page: not page.all("#outdated"))
    [file] = site.json("show", "nbs/moved")["listing"]["distribution"]
    assert file == listing("moved", FIRST)["listing"]["distribution"][0], file


def test_new_links_keep_the_profile() -> None:
    form = amina.get("/listing/file").submit("Upload", files={"file": ("depths.csv", FIRST + b"B,15\nC,9\n")})
    terms = {"/terms/access": "open", "/license": "https://creativecommons.org/licenses/by/4.0/"}
    publish(form.submit(REVIEW, {**terms, "id": "depths"}))
    [before] = site.json("show", "nbs/depths")["listing"]["distribution"]
    restart("--inbox-url", site.ready["inbox"] + "/new")
    site.fedcat("member", "set", "--inbox", site.ready["inbox"])
    publish(amina.get(PAGE).submit("Review changes"))
    [after] = site.json("show", "nbs/depths")["listing"]["distribution"]
    assert after == {**before, "downloadURL": f"{site.ready['inbox']}/files/{key('depths')}/depths.csv"}, after
    assert after["extra"]["fedcat:scan"]["rows"] == 3


def test_hosted_member() -> None:
    for data in FIRST, SECOND:
        (site.work / "ngo.jsonl").write_text(json.dumps(listing("rain", data, OLD_INBOX)))
        site.sign("publish", site.work / "ngo.jsonl")
        if data == FIRST:
            assert amina.get(f"{HOSTED}/").all("#missing-files")
            assert upload(data, HOSTED).status == 422, "the host's quota is not inherited"
            (site.dir / "editor/hosted/ngo/config").write_text("files-quota = 1 MB\n")
            restart()
        assert upload(data, HOSTED).all("#outdated")
    assert stored("rain", HOSTED) == {FIRST, SECOND} and not stored("rain")
    [account] = site.dir.glob("editor/hosted/ngo/accounts/[!.]*")
    now = int(time.time())
    account.write_text(json.dumps(json.loads(account.read_text()) | {"recovered": now, "recovered_steady": now}))
    page = amina.get(HOSTED + PAGE).submit("Delete")
    assert page.status == 403 and "seven days" in page.text and len(stored("rain", HOSTED)) == 2, page
    assert "no longer served" in site.fedcat("host", "remove", "ngo").stdout
    assert site.requester().get(f"{HOSTED}/files/{key('rain')}/wells.csv").status in (404, 410)
    site.sign("publish", site.work / "ngo.jsonl", "--erase-older")
    wait_for(lambda: stored("rain", HOSTED) == {SECOND}, "the erasure for a removed member")


with Host("--files-quota", "1k") as site:
    site.fedcat("member", "set", "--inbox", site.ready["inbox"])
    site.fedcat("host", "add", "ngo")
    site.fedcat("editor", "invite", "amina", "--role", "approver", "--proxy", "--member", "ngo")
    amina = site.sign_in("amina")
    run_tests(in_order=True)

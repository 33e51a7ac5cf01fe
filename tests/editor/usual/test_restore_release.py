#!/usr/bin/env python3
"""A plain restore of a backup from version 0.6.0 keeps its accounts, passwords, drafts, requests and files."""
from __future__ import annotations

import pathlib
import subprocess
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD  # noqa: E402
from hosted.kept_member import publish  # noqa: E402
from runner import run_tests  # noqa: E402
from usual.federation import Server, admit, invite  # noqa: E402


def test_backup_of_the_release(host: Server) -> None:
    link = invite(host, "ferries")
    (host.dir / "editor/hosted/ferries/config").write_text("files-quota = 1M\n")
    ferries = admit(host, "ferries", link)
    ferries.add_colleague("junior", "editor")
    ferries.attach("fares", b"route_name,fare_usd\nnorth,7\n")
    publish(ferries.describe("sales"))
    ferries.receive_request("sales", "Hill College")
    draft, roles = ferries.describe("unfinished").path, ferries.roles()
    host.fedcat("backup", host.work / "night")
    host.build = host.editor_build = BUILD
    host.lose_disk(host.work / "night")
    assert ferries.roles() == roles and ferries.get("/").path.endswith("/sign-in")
    assert "Hill College" in host.enter("junior", ferries.base).get(ferries.base + "/inbox").text
    ferries.sign_in()
    publish(ferries.browser.get(draft))
    assert b"north,7" in ferries.fetch(ferries.listing("fares")["distribution"][0]["downloadURL"]).body
    assert ferries.get("/").all("#host-restored") and not ferries.download_key()


def test_later_changes_survive_a_restore_over_the_node(host: Server) -> None:
    """The backup's search index has an older format, which must not keep the later entries out."""
    before = host.json("status")["vector"]
    host.restore_over(host.work / "night")
    assert host.json("status")["vector"] == before
    assert host.json("search", "unfinished")["total"] == 1


built = subprocess.run([pathlib.Path(__file__).resolve().parents[2] / "upgrade/build_release.sh", "0.6.0"],
                       stdout=subprocess.PIPE, text=True, check=False)
if built.returncode != 0:
    sys.exit(built.returncode)
with Server("host") as server:
    server.set_up("--create=Trade", "--custody=on", "--hosted-files-quota=")
    server.build = server.editor_build = pathlib.Path(built.stdout.strip())
    server.run()
    run_tests(in_order=True, host=server)

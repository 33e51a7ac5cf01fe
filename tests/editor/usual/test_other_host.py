#!/usr/bin/env python3
"""Without any backup, one uploaded list invites a lost host's 170 members to another host."""
from __future__ import annotations

import hashlib
import pathlib
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from hosted.enrolling import Key, accept  # noqa: E402
from officers.registering import REGISTER  # noqa: E402
from runner import run_tests  # noqa: E402
from usual.federation import Company, Server, lone_host  # noqa: E402

NAMES = ["c" + hashlib.sha256(str(number).encode()).hexdigest()[:9] for number in range(170)]


def test_one_list_invites_all(host: Server, ferries: Company) -> None:
    federation = bytes.fromhex(host.json("status")["federation"]["id"])
    (host.work / "requests").write_text("".join(
        Key(host, name).request(federation, name=name, title=name.title(), country="KE") for name in NAMES))
    host.fedcat("charter", "propose", "--admit-request", host.work / "requests")
    host.appoint_officer()
    host.fedcat("editor", "remove", ferries.user, "--member", "ferries")  # only a successor may get its kept key
    page = host.upload_register([*NAMES, "ferries", "host"])
    assert "Invite all" not in host.desk.browser.get(REGISTER).text
    links = host.download_links(page)
    assert sorted(links) == sorted(NAMES) and host.upload_register(NAMES).path == REGISTER
    page = accept(host.visitor(), links[NAMES[0]])
    assert "Open your recovery file" in page.text, page
    assert [one["name"] for one in host.json("host")["members"] if "custody" in one] == ["ferries"]
    page.click("I have lost the file").submit("Let your host keep the key")
    assert host.desk.stages(show="check") == {NAMES[0]: "new_key"}


run_tests(lone_host)

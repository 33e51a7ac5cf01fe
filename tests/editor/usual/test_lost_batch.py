#!/usr/bin/env python3
"""If the last batch of a kept key is lost everywhere, the editor and health name the next step, which works."""
from __future__ import annotations

import hashlib
import pathlib
import struct
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import wait_for  # noqa: E402
from hosted.kept_member import finish, publish  # noqa: E402
from runner import run_tests  # noqa: E402
from usual.federation import Company, Server, lone_host  # noqa: E402

ADVICE = "for ferries (kept key), restore a newer backup, or have the member request a new key"


def publish_after_backup(host: Server, ferries: Company) -> None:
    publish(ferries.describe("fares"))
    host.fedcat("backup", host.work / "night")
    publish(ferries.describe("staff"))
    assert "degraded" not in host.health()


def replace_key(host: Server, ferries: Company, *after: str) -> None:
    wait_for(lambda: ADVICE in host.health(), "the advice of health")
    assert "degraded" in host.health()
    ferries.sign_in()
    for page in finish(ferries.describe("blocked").form("/publish").submit()), ferries.post("/member/confirm"):
        assert "lost some of your earlier changes" in page.text and "few minutes" not in page.text, page.text
    ferries.get("/key").click("Replace the key").submit("Let your host keep the key")
    [request] = host.json("host")["requests"]
    rotate = ["charter", "propose", "--rotate", f"ferries={request['key']}", "--yes"]
    if after:
        assert "add " + " ".join(after) in host.fedcat(*rotate, status=4).stderr
    host.fedcat(*rotate, *after)
    publish(ferries.describe("repaired"))
    assert "degraded" not in host.health()


def test_only_the_checkpoint_survives(host: Server, ferries: Company) -> None:
    publish_after_backup(host, ferries)
    host.fedcat("bundle", "export", host.work / "whole")
    line, rest = (host.work / "whole").read_bytes().split(b"\n", 1)
    heads, count = line + b"\n", 0
    while rest:
        end = 5 + int.from_bytes(rest[1:5], "big")
        if rest[:1] == b"H" and b"/ferries\n" in rest[:end]:
            heads, count = heads + rest[:end], count + 1
        rest = rest[end:]
    (host.work / "heads").write_bytes(heads + b"E" + struct.pack(">IQ", 40, count) + hashlib.sha256(heads).digest())
    host.halt()
    host.dir.rename(host.work / "lost")
    host.fedcat("restore", host.work / "night")
    host.fedcat("bundle", "import", host.work / "heads", status=None)
    host.run()
    replace_key(host, ferries, "--after", "4")


def test_only_the_file_of_the_key_survives(host: Server, ferries: Company) -> None:
    publish_after_backup(host, ferries)
    host.halt()
    (host.dir / "store").rename(host.work / "lost")
    host.fedcat("restore", host.work / "night", "--yes")
    host.run()
    replace_key(host, ferries)


run_tests(lone_host, fresh=True)

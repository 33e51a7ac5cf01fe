#!/usr/bin/env python3
"""Every action under the two-people rule, with each event that can come between the two people."""
from __future__ import annotations

import json
import pathlib
import re
import shutil
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser  # noqa: E402
from downloading import put_file  # noqa: E402
from runner import run_tests  # noqa: E402
from usual.federation import Company, Server, lone_host  # noqa: E402

KEY, URL = "a" * 64, "https://example.org/wells.csv"
EMPTY = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"  # the SHA-256 of no bytes
ACTIONS = {"account", "key", "file", "scan", "header", "details"}


class Trial:
    """Ana proposes all six actions."""

    def __init__(self, host: Server, company: Company) -> None:
        self.host, self.company, self.folder = host, company, host.dir / "editor/hosted/ferries"
        self.scan, self.file = host.dir / "scan/member.ferries/scan", self.folder / "files" / KEY / EMPTY
        self.ana = company.add_colleague("ana")
        host.fedcat("editor", "invite", "temp", "--member", "ferries")
        company.post("/two-people")
        put_file(self.file, b"")
        company.post("/colleagues", self.ana, verb="remove", name="temp")
        [self.change] = json.loads((self.folder / "account-changes.json").read_text())
        company.post("/key/download", self.ana, step="ask")
        page = company.post("/member", self.ana, city="Lamu", place="KE")
        self.digest = page.form("Cancel the change").fields["digest"]
        assert not self.confirm(self.ana)

    def confirm(self, browser: Browser | None = None) -> set[str]:
        """Press every button, and return the actions that are now carried out."""
        self.scan.mkdir(parents=True, exist_ok=True)
        (self.scan / "files").write_text(json.dumps({URL: {"ids": ["wells"],
                                                           "candidates": [{"row": 2, "digest": KEY}]}}))
        self.company.post(f"/colleagues/{self.change}", browser, decision="approve")
        agreed = self.company.post("/key/download", browser, step="agree", requester="ana").status == 200
        self.company.post("/settings/files/delete", browser, key=KEY, sha256=EMPTY)
        self.company.post("/scan/headers", browser, url=URL, row="2", digest=KEY)
        self.company.post("/scan", browser)
        page = self.company.post("/member", browser, action="approve", digest=self.digest)
        done = {"details": "The details are published" in page.text,
                "account": "temp" not in self.company.roles(), "key": agreed, "file": not self.file.exists(),
                "header": "proposer" not in (self.scan / "headers").read_text(),
                "scan": '"scan-start"' in (self.folder / "audit.jsonl").read_text()}
        return {action for action in done if done[action]}

    def rewrite(self, pattern: str, text: str) -> None:
        self.host.stop_editor()
        for file in *self.folder.glob("*.json"), self.scan / "headers":
            file.write_text(re.sub(pattern, text, file.read_text()))
        self.host.start_editor()

    def command(self, *words: str) -> None:
        self.host.fedcat("editor", *words, "--member", "ferries")

    def restore(self, *options: str) -> None:
        self.host.fedcat("backup", self.host.work / "night")
        self.host.lose_disk(self.host.work / "night", *options)
        self.command("confirm")
        self.company.sign_in()

    def cancel_and_restore(self) -> None:
        self.host.fedcat("backup", self.host.work / "night")
        for path in f"/colleagues/{self.change}", "/key/download", "/settings/files/delete", "/scan/headers", "/scan":
            self.company.post(path, action="cancel", step="cancel", key=KEY, sha256=EMPTY, url=URL)
        self.company.post("/member", action="cancel", digest=self.digest)
        self.host.restore_over(self.host.work / "night")

    def store_as_release(self) -> None:
        """Version 0.6.0 stored only the name for three of the actions."""
        shutil.copy(self.folder / "key-download.json", self.host.work)
        self.rewrite(r'"handle": ?"\w+"', '"unused": 0')
        shutil.copy(self.host.work / "key-download.json", self.folder)
        (self.folder / "scan-proposal.json").unlink()
        (self.folder / "scan-proposal").write_text("ana")
        assert not self.confirm(self.ana)


EVENTS = (
    ("a second click", lambda trial: trial.confirm(trial.ana) and sys.exit("one person sufficed"), ACTIONS),
    ("a removal", lambda trial: trial.command("remove", "ana"), set()),
    ("a namesake", lambda trial: (trial.command("remove", "ana"), trial.company.add_colleague("ana")), set()),
    ("a reset", lambda trial: trial.command("invite", "ana"), set()),
    ("a new role", lambda trial: trial.command("role", "ana", "approver"), set()),
    ("expiry", lambda trial: trial.rewrite(r'"(consented|expires|time)": ?\d+', r'"\1": 1000000000'), set()),
    ("a lost host", Trial.restore, set()),
    ("a planned move", lambda trial: trial.restore("--exact"), ACTIONS),
    ("a restore after cancelling", Trial.cancel_and_restore, set()),
    ("an upgrade", Trial.store_as_release, ACTIONS),
    ("an upgrade and a demotion", lambda trial: (trial.store_as_release(), trial.command("role", "ana", "editor")),
     set()),
)


def test_second_approver() -> None:
    for name, event, expected in EVENTS:
        with lone_host() as made:
            trial = Trial(made["host"], made["ferries"])
            event(trial)
            done = trial.confirm()
            assert done == expected, (name, done)


run_tests()

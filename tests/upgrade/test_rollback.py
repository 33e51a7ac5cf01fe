#!/usr/bin/env python3
"""`fedcat rollback` returns a host to the latest release, whose own programs then open and repair it."""
from __future__ import annotations

import contextlib
import pathlib
import pty
import re
import subprocess
import sys
from collections.abc import Iterator

sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "editor"))
from client import BUILD, TIMEOUT_S, wait_for  # noqa: E402
from fixtures import UPGRADE, build_release, with_scripts  # noqa: E402
from hosted.kept_member import publish  # noqa: E402
from runner import run_tests, using  # noqa: E402
from tokens import RIGHTS, make_token  # noqa: E402
from uploading import review, settle, upload  # noqa: E402
from usual.federation import Company, Server, admit  # noqa: E402

RELEASE = build_release((UPGRADE / "releases").read_text().splitlines()[-1].split()[0])
REFUSED, BUSY = 4, 7
PRICES = b"ID,Title,Description\ntides,Tide tables,Levels by hour\n"


class Host(Server):
    def install(self, programs: pathlib.Path) -> None:
        self.build = self.editor_build = programs
        self.environment["PATH"] = f"{programs}:{self.environment['PATH']}"

    def upgrade(self, *peers: Server) -> None:
        self.fedcat("backup", self.work / "before")
        self.halt()
        self.install(BUILD)
        self.run(*peers)

    def roll_back(self, status: int, typed: str = "") -> str:
        """Run the command on a terminal."""
        terminal, device = pty.openpty()
        with open(terminal, "r+b", buffering=0) as screen:
            screen.write(f"{typed}\n".encode())
            with open(device, "r+b", buffering=0) as ends:
                process = subprocess.Popen([BUILD / "fedcat", "rollback", self.work / "before", "--dir", self.dir],
                                           stdin=ends, stdout=ends, stderr=ends,
                                           env=self.environment | {"NO_COLOR": "1"})
            shown = b""
            with contextlib.suppress(OSError):  # the command has closed the terminal
                while data := screen.read(4096):
                    shown += data
        text = " ".join(shown.decode().split())
        assert process.wait(TIMEOUT_S) == status, text
        return text

    def go_back(self, typed: str = "") -> str:
        """Do both passes, of which only the first may ask, and install the release."""
        text = self.roll_back(BUSY, typed)
        self.halt()
        text += self.roll_back(0)
        self.install(self.work / "release")
        return text

    def run_commands(self, report: str) -> str:
        [command] = re.findall(r"sh \S+/commands", report)
        return self.shell(command)

    def titles(self) -> set[str]:
        return set(re.findall(r'"title":\{"\w+":"(.*?)"', self.fedcat("export", "--format", "native").stdout))


@contextlib.contextmanager
def released_host() -> Iterator[dict[str, object]]:
    """A host without peers, whose company has a listing, a source, a colleague and a request."""
    with Host("host") as host:
        assert isinstance(host, Host)
        host.install(with_scripts(RELEASE, host.work / "release"))
        host.set_up("--create=Trade", "--custody=on")
        host.run()
        ferries = admit(host, "ferries")
        publish(ferries.describe("rates"))
        publish(review(settle(ferries.get("/upload").submit("Upload and continue",
                                                            files={"file": ("prices.csv", PRICES)}))))
        ferries.add_colleague("junior", "editor")
        ferries.receive_request("rates", "Hill College")
        host.fedcat("token", "make", "nightly")
        yield {"host": host, "ferries": ferries}


def is_restricted(company: Company) -> bool:
    return bool(company.get("/").all("#host-restored"))


@using(released_host, fresh=True)
def test_harmless(host: Host, ferries: Company) -> None:
    host.shell("mkdir -p node/offsite; echo 3.0a1b2c3d >node/offsite/generation")
    host.upgrade()
    ferries.sign_in()
    ferries.describe("unfinished")
    make_token(ferries.browser, ferries.base, "Nightly prices", RIGHTS)
    report = host.go_back()
    assert "Nobody is emailed or restricted" in report and "To continue" not in report, report
    assert 'The token "Nightly prices" of ferries.' in report and "The later drafts of ferries." in report, report
    assert (host.dir / "offsite/generation").read_text() == "3.0a1b2c3d\n" and (host.dir / "council-spare.key").exists()
    host.run()
    ferries.sign_in()
    assert not is_restricted(ferries) and host.json("editor", "confirm", "--all") == {"accounts": 0}
    publish(ferries.describe("costs"))
    wait_for(lambda: host.json("search", "tide")["total"] == 1, "the index")
    assert "restored" not in host.json("host")["members"][0]["custody"]
    host.fedcat("audit")


@using(released_host, fresh=True)
def test_nothing_has_happened(host: Host) -> None:
    (host.dir / "columns").unlink(missing_ok=True)
    host.upgrade()
    (host.dir / "columns").touch()
    report = host.go_back()
    assert "Nobody is emailed or restricted" in report and "discarded" not in report, report
    assert "was just rolled back" in host.roll_back(REFUSED)


@using(released_host, fresh=True)
def test_peer_returns_the_entries(host: Host, ferries: Company) -> None:
    with Server("north") as north:
        north.join(host)
        north.run(host)
        host.fedcat("status", "--wait-equal", "1")
        host.upgrade(north)
        publish(ferries.describe("costs"))
        publish(upload(ferries, "prices.csv", PRICES.replace(b"by hour", b"by minute")))
        host.fedcat("status", "--wait-equal", "1")
        assert "Nobody is emailed or restricted" in host.go_back()
        assert "costs" not in host.titles()
        host.run(north)
        wait_for(lambda: "costs" in host.titles() and host.json("status")["signing"]["confirmed"], "the entries")
        publish(ferries.describe("fees"))
        wait_for(lambda: "fees" in north.fedcat("export", "--format", "native").stdout, "the peer")
        assert not is_restricted(ferries)


@using(released_host, fresh=True)
def test_commands_bring_back_a_new_company(host: Host, ferries: Company) -> None:
    host.upgrade()
    mill = admit(host, "mill")
    publish(mill.describe("flour"))
    publish(ferries.describe("costs"))
    ferries.receive_request("rates", "Vale College")
    host.fedcat("token", "revoke", "nightly")
    ferries.add_colleague("later")
    host.fedcat("member", "set", "--contact", "data@host.invalid")

    for typed in "", "yes":
        report = host.roll_back(REFUSED, typed)
    for harm in ("A kept key of mill was added", "The hosted member mill was added", "to ferries was added",
                 "later entries in the log of ferries", "later amendments", '"nightly" of the write API was revoked'):
        assert harm in report, report
    assert "nothing was changed" in host.fedcat("rollback", host.work / "before", status=REFUSED).stderr
    assert not [*host.dir.glob("replaced-*"), *host.dir.glob("rollback*")]

    report = host.go_back("roll back")
    assert 'The account "later" of ferries.' in report, report
    assert "was just rolled back" in host.roll_back(REFUSED, "roll back")
    host.run_commands(report)
    host.run()
    assert host.titles() == {"rates", "Tide tables", "flour", "costs"} and not host.json("token")["tokens"]
    assert mill.roles() == {mill.user: "admin"} and "later" not in ferries.roles()
    for company in mill, ferries:
        company.sign_in()
        publish(company.describe(f"more-{company.name}"))
    assert is_restricted(ferries) and "Vale College" in ferries.get("/inbox").text
    host.fedcat("member", "set", "--contact", "help@host.invalid")
    host.fedcat("audit")


@using(released_host, fresh=True)
def test_each_decision_is_named(host: Host, ferries: Company) -> None:
    host.upgrade()
    program = make_token(ferries.browser, ferries.base, "Nightly prices", RIGHTS)
    host.fedcat("backup", host.work / "before")
    ferries.get("/settings/tokens").submit("Revoke Nightly prices")
    host.fedcat("editor", "remove", "junior", "--member=ferries")
    host.fedcat("editor", "role", ferries.user, "approver", "--member=ferries")
    host.fedcat("hide", "ferries/rates", "--reason=other")
    (host.work / "own.csv").write_bytes(PRICES)
    host.fedcat("publish", host.work / "own.csv", "--source=own", "--accept-layout")
    host.shell("echo 'two-people = yes' >>node/editor/config; rm node/editor/hosted/ferries/inbox/*.json")
    report = host.roll_back(BUSY, "roll back")
    for harm in ('"Nightly prices" of ferries was revoked', '"junior" of ferries was removed', "to ferries was removed",
                 f'"{ferries.user}" of ferries has other credentials or rights', "rule for ferries/rates was added",
                 'The source "own" of host has later decisions', "two-people rule in editor/config"):
        assert harm in report, report

    # The confirmation covers only the changes that were shown.
    host.fedcat("hide", "ferries", "--reason=other")
    host.halt()
    assert "rule for ferries was added" in host.roll_back(REFUSED)
    assert "drafts" not in host.roll_back(0, "roll back")
    host.run()
    assert program.call("GET", "token").status == 401


@using(released_host, fresh=True)
def test_rotated_key_and_holes(host: Host) -> None:
    (host.work / "own.csv").write_bytes(PRICES)
    host.upgrade()
    host.fedcat("publish", host.work / "own.csv")
    size = next(one["entries"] for one in host.json("members")["members"] if one["name"] == "host")
    host.fedcat("withdraw", "tides", "--erase")
    host.fedcat("key", "rotate", "--after", str(size), "--output", host.work / "rotation")
    host.fedcat("charter", "submit", host.work / "rotation")
    wait_for(lambda: not (host.dir / "member.key.next").exists(), "the new key")
    assert host.json("status")["holes"] and "the log of host has holes" in host.roll_back(REFUSED, "roll back")

    host.fedcat("withdraw", "tides")
    report = host.go_back("roll back")
    assert "The key in member.key is not in the backup" in report, report
    host.run_commands(report)
    host.run()
    host.fedcat("member", "set", "--contact", "help@host.invalid")
    host.fedcat("audit")


@using(released_host, fresh=True)
def test_wrong_backup_and_interruption(host: Host, ferries: Company) -> None:
    assert "is not a backup" in host.roll_back(3)
    with Server("other") as other:
        other.set_up("--create=Other")
        other.fedcat("backup", host.work / "before")
    assert "a backup of another node" in host.roll_back(REFUSED)
    host.shell("rm -r before*")
    host.upgrade()
    host.roll_back(BUSY)
    host.halt()
    host.shell("cd node; mkdir replaced-1; mv store charter replaced-1; echo moving replaced-1 >restoring")
    assert "Nobody is emailed or restricted" in host.roll_back(0)
    host.install(host.work / "release")
    host.run()
    publish(ferries.describe("costs"))


run_tests()

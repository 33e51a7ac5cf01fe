#!/usr/bin/env python3
"""An old backup, a lost store or a missing file lifts no restriction."""
import contextlib
import json
import os
import random
import re
import runpy
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "editor"))
from runner import run_tests  # noqa: E402

TABLE = runpy.run_path(str(Path(__file__).resolve().parents[3] / "tools/dev/state_table.py"))
FEDCAT = Path(os.environ["top_builddir"]).resolve() / "fedcat"
NODE = Path("node")
ROWS = "ID,Title,Description,Desk\nwells,Wells,Depths,North\ncases,Cases,Counts,South\n"
SECTION = "[harvest city]\nsource = http://127.0.0.1:9/data.csv\n"
ALL = {"hiding", "officer", "host", "column", "account", "hosted account", "role", "token", "section", "two-people"}


def fedcat(command: str, status: int = 0, stderr: bool = False) -> str:
    done = subprocess.run([str(FEDCAT), *command.split()], capture_output=True, text=True, stdin=subprocess.DEVNULL,
                          env={**os.environ, "FEDCAT_DIR": str(NODE)}, check=False)
    assert done.returncode == status, (command, done)
    return done.stdout if status == 0 and not stderr else done.stderr


def restrictions() -> set[str]:
    checks = {
        "hiding": "cases" in fedcat("hidden"),
        "officer": "deputy" not in fedcat("charter officer list"),
        "host": "tenant" not in fedcat("host"),
        "column": '"omit"' in fedcat("source show health --json"),
        "account": "leaver" not in fedcat("editor users"),
        "hosted account": all("leaver" not in path.read_text() for path in NODE.glob("editor/hosted/*/accounts/*")),
        "role": '"admin"' not in fedcat("editor users --json"),
        "token": "library" not in fedcat("token"),
        "section": "Phone=omit" in (NODE / "config").read_text(),
        "two-people": "two-people = yes" in (NODE / "editor/config").read_text(),
    }
    assert "chief" in fedcat("charter officer list") and "guest" in fedcat("host")
    assert not TABLE["undeclared"](NODE), TABLE["undeclared"](NODE)
    return {name for name, holds in checks.items() if holds}


def check_kept() -> None:
    lifted = ALL - restrictions()
    assert not lifted, lifted


def copy(source: str, target: str) -> None:
    shutil.rmtree(target, ignore_errors=True)
    shutil.copytree(source, target)


def resume(file: str, source: str) -> None:
    command = f"publish {file} --source {source} "
    fedcat(command + re.findall(r"--reviewed=\w+", fedcat(command + "--dry-run", stderr=True))[0])


def lose_store() -> None:
    fedcat("bundle export all")
    shutil.rmtree(NODE / "store")
    fedcat("bundle import all")


def prepare() -> None:
    fedcat("federation create X --out fed --member a=A,country=KE")
    Path("fed/a").rename(NODE)
    (NODE / "editor").mkdir(exist_ok=True)
    (NODE / "editor/config").write_text("url = https://edit.example.org\ntwo-people = no\n")
    (NODE / "config").write_text(SECTION)
    Path("in.csv").write_text(ROWS)
    for command in ("publish in.csv --source health --accept-layout --map Desk=extra", "token make library",
                    "editor invite leaver --role approver", "editor invite boss --role admin", "host add tenant",
                    "host add guest", "charter officer add deputy", "charter officer add chief", "key backup keys"):
        fedcat(command)
    copy("node/editor/accounts", "node/editor/hosted/guest/accounts")
    (NODE / "editor/mailed-concerns").write_text("adopted 1\n")
    fedcat("backup old")
    (NODE / "editor/mailed-concerns").write_text("adopted 1\nadopted 2\n")
    assert not restrictions()
    for command in ("hide a/health-cases --reason personal-data", "source set health --map Desk=omit",
                    "editor remove leaver",
                    "editor invite boss --role editor", "charter officer remove deputy", "host remove tenant",
                    "token revoke library", "bundle export log"):
        fedcat(command)
    copy("node/editor/accounts", "node/editor/hosted/guest/accounts")
    (NODE / "editor/config").write_text("url = https://edit.example.org\ntwo-people = yes\n")
    (NODE / "config").write_text(SECTION + "map = Phone=omit\n")
    fedcat("backup new")
    copy("node", "prepared")


@contextlib.contextmanager
def prepared_node() -> Iterator[None]:
    copy("prepared", "node")
    yield


def test_restore_over_the_node() -> None:
    def accounts() -> list[object]:
        return [json.loads(path.read_text()) for path in sorted(NODE.glob("editor/accounts/*"))]

    before = accounts()
    for _ in range(2):
        result = json.loads(fedcat("restore old --yes --json"))
        assert not result["decisions_missing"], result
        for word in "a/health-cases", "deputy", "tenant", "desk", "leaver", "boss", "library", "city", "two-people":
            assert word in " ".join(result["kept"]).lower(), (word, result)
        check_kept()
    assert "adopted 2" in (NODE / "editor/mailed-concerns").read_text(), "an email would be repeated"
    assert accounts() == before and "Counts" not in fedcat("export --format native")
    fedcat("audit")


def test_exact_and_then_a_newer_backup() -> None:
    fedcat("restore old --yes --exact")
    assert not restrictions()
    fedcat("restore new --yes")
    check_kept()


def test_empty_directory() -> None:
    shutil.rmtree(NODE)
    said = fedcat("restore keys")
    assert "Decisions made after" in said and "council decisions" in said, said
    fedcat("bundle import log")
    fedcat("restore new --yes")  # the new store's empty lists are no removals
    check_kept()


def test_empty_folder_of_accounts() -> None:
    """The files were lost, unless a command removed the last account."""
    for path in NODE.glob("editor/accounts/*"):
        path.unlink()
    assert json.loads(fedcat("restore new --yes --json"))["unknown"] == ["editor/accounts"]
    assert "boss" in fedcat("editor users")
    for user in json.loads(fedcat("editor users --json"))["users"]:
        fedcat("editor remove " + user["name"])
    for backup in "old", "new":
        assert not json.loads(fedcat(f"restore {backup} --yes --json"))["decisions_missing"]
        assert json.loads(fedcat("editor users --json"))["users"] == []
    fedcat("backup none")
    for backup in "none", "old":
        fedcat(f"restore {backup} --yes")
        assert json.loads(fedcat("editor users --json"))["users"] == []


def test_lost_store() -> None:
    shutil.rmtree(NODE / "store")
    fedcat("bundle import log")
    check_kept()
    assert "Counts" not in fedcat("export --format native")
    assert "was rebuilt" in fedcat("publish in.csv --source health --yes", 4)
    copy("node", "rebuilt")
    fedcat("restore old --yes")
    check_kept()
    fedcat("publish in.csv --source health")
    copy("rebuilt", "node")
    fedcat("source set health --hold health-later")
    for options in "--accept-layout --yes", "--reviewed 0", "--reviewed 00000000":
        assert "was rebuilt" in fedcat(f"publish in.csv --source health {options}", 4)
    assert "--source health" in fedcat("publish in.csv --yes", 4)
    Path("part.csv").write_text("ID,Title,Description\nnew,Rain,Daily\n")
    assert "was rebuilt" in fedcat("publish part.csv --prefix health- --yes", 4)
    resume("in.csv", "health")
    fedcat("publish in.csv --source health")
    assert "North" not in fedcat("export --format native")


def test_damaged_store() -> None:
    os.truncate(NODE / "store/data.mdb", 8192)
    assert "Later withdrawals" in fedcat("restore old --yes")
    check_kept()


def test_store_copied_from_a_backup() -> None:
    copy("old/store", "node/store")
    fedcat("reindex")
    check_kept()


def test_missing_or_older_file() -> None:
    older = (NODE / "decisions").read_bytes()
    (NODE / "decisions").unlink()
    fedcat("host add third")
    (NODE / "decisions").write_bytes(older)
    fedcat("reindex")
    assert "third" in fedcat("host")
    check_kept()


def test_damaged_file() -> None:
    seed = int(os.environ.get("TEST_SEED", "1"))
    print("seed", seed)
    intact = (NODE / "decisions").read_bytes()
    shutil.rmtree(NODE / "store")
    for at in random.Random(seed).sample(range(len(intact)), 5):
        for damaged in intact[:at], intact[:at] + bytes([intact[at] ^ 1]) + intact[at + 1:]:
            (NODE / "decisions").write_bytes(damaged)
            assert "decisions is damaged" in fedcat("reindex", 1)
    assert json.loads(fedcat("restore old --yes --json"))["unknown"] == ["store"]


def test_interrupted_restore() -> None:
    copy("old", "deep")
    Path("deep/editor", *"abcdefghij").mkdir(parents=True)
    fedcat("restore deep --yes", 1)
    assert "has not finished" in fedcat("export", 4)
    fedcat("restore old --yes")
    check_kept()


def test_erased_row_under_another_id() -> None:
    fedcat("withdraw health-wells --erase")
    fedcat("bundle export erased")
    shutil.rmtree(NODE / "store")
    fedcat("restore old --yes")
    fedcat("bundle import erased")
    Path("other.csv").write_text("ID,Title,Description\n7,Wells,Depths\n8,Rain,Daily\n")
    fedcat("publish other.csv --source other --accept-layout --yes")
    exported = fedcat("export --format native")
    assert "Daily" in exported and "Depths" not in exported


def test_later_entries() -> None:
    fedcat("withdraw health-wells --erase")
    for backup in "old", "old", "keys":
        result = json.loads(fedcat(f"restore {backup} --yes --json"))
        assert not result["entries_missing"] and "Later entries in the log of a" in str(result["kept"]), result
        assert (NODE / "recovering").exists() and "Depths" not in fedcat("export --format native")
        fedcat("audit")
    fedcat("publish in.csv --source health")
    assert "Depths" not in fedcat("export --format native")
    fedcat("restore old --yes --exact")
    assert "Depths" in fedcat("export --format native")


def test_later_edit() -> None:
    """The edit has the backup's value, so the backup's base would not recognise it."""
    Path("edit.jsonl").write_text(fedcat("export --format native"))
    Path("later.csv").write_text(ROWS.replace("Depths", "Owners"))
    fedcat("publish later.csv --source health")
    fedcat("publish edit.jsonl")
    fedcat("restore old --yes")
    fedcat("publish later.csv --source health")
    assert "Owners" not in fedcat("export --format native")


def test_later_delisting() -> None:
    fedcat("charter propose --delist a/health-wells --reason copyright --output delist")
    fedcat("charter submit delist")
    for _ in "readable store", "lost store":
        assert "The charter stays" in fedcat("restore old --yes")
        assert "Depths" not in fedcat("export --format native")
        shutil.rmtree(NODE / "store")


def test_fork_is_not_imported() -> None:
    shutil.rmtree(NODE / "store")
    Path("fork.csv").write_text("ID,Title,Description\n" + "".join(f"{n},Fork {n},Text {n}\n" for n in range(9)))
    fedcat("publish fork.csv --source fork --accept-layout --force-new-log")
    assert json.loads(fedcat("restore old --yes --json"))["entries_missing"]
    assert "forked" not in fedcat("members --json") and "Depths" in fedcat("export --format native")


def test_damaged_credentials() -> None:
    for path in NODE / "tokens", *NODE.glob("editor/accounts/*"):
        path.write_text("{")
    output = fedcat("restore old --yes")
    assert "fedcat token make" in output and "fedcat editor invite" in output, output
    assert "boss" not in fedcat("editor users")
    check_kept()


def test_comments() -> None:
    (NODE / "config").write_text(f"# head\n{SECTION}# old\nmap = Fax=omit # private\n[harvest gone] # why\nurl = /a\n")
    fedcat("backup commented")
    later = f"{SECTION}  # new\n\nmap = Phone=omit # asked"
    (NODE / "config").write_text(later)
    for _ in range(2):
        fedcat("restore commented --yes")
        assert (NODE / "config").read_text() == (
            f"# head\n{later}\nmap = Fax=omit # private\n\n"
            "# Unused lines of the backup:\n# old\n# [harvest gone] # why\n# url = /a\n")
    (NODE / "config").write_text(SECTION)
    fedcat("backup commented")
    added = f"{SECTION}[harvest added]\nurl = /b\nprefix = b-\n"
    (NODE / "config").write_text(added)
    assert "Section [harvest added] keeps its later settings." in fedcat("restore commented --yes")
    assert (NODE / "config").read_text() == added
    (NODE / "config").write_text(SECTION)


def test_held_rows_and_private_values() -> None:
    head = "ID,Title,Description,Status\n1,Roads,Lengths,Final\n"
    Path("rows.csv").write_text(head)
    fedcat("publish rows.csv --source rows --accept-layout --map Status=visibility --public Final --public Early")
    fedcat("backup before")
    fedcat("source set rows --hold rows-2 --private Early")
    Path("rows.csv").write_text(head + "2,Shelters,Addresses,Final\n3,Raids,Plans,Early\n4,Rain,Daily,Final\n")
    copy("node", "held")
    for is_lost in False, True:
        copy("held", "node")
        if is_lost:
            lose_store()
            resume("rows.csv", "rows")
        else:
            assert "rows-2 stays held" in fedcat("restore before --yes")
        fedcat("publish rows.csv --source rows")
        exported = fedcat("export --format native")
        assert "Daily" in exported and "Shelters" not in exported and "Raids" not in exported


def test_plain_run_of_a_rebuilt_source() -> None:
    Path("open.csv").write_text("Title,Description\nRoads,Lengths\nRain,Daily\n")
    fedcat("publish open.csv --source open --accept-layout")
    lose_store()
    assert "--source open" in fedcat("publish open.csv --yes", 4)


with tempfile.TemporaryDirectory() as work:
    os.chdir(work)
    prepare()
    run_tests(prepared_node, fresh=True)

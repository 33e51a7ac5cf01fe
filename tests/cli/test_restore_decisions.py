#!/usr/bin/env python3
"""An old backup, a lost store or a missing file lifts no restriction."""
import json
import os
import random
import runpy
import shutil
import subprocess
import tempfile
from pathlib import Path

TABLE = runpy.run_path(str(Path(__file__).resolve().parents[2] / "tools/state_table.py"))
FEDCAT = Path(os.environ["top_builddir"]).resolve() / "fedcat"
NODE = Path("node")
ROWS = "ID,Title,Description,Desk\nwells,Wells,Depths,North\ncases,Cases,Counts,South\n"
SECTION = "[harvest city]\nsource = http://127.0.0.1:9/data.csv\n"
ALL = {"hiding", "officer", "host", "column", "account", "hosted account", "role", "token", "section", "two-people"}


def fedcat(command: str, status: int = 0) -> str:
    done = subprocess.run([str(FEDCAT), *command.split()], capture_output=True, text=True, stdin=subprocess.DEVNULL,
                          env={**os.environ, "FEDCAT_DIR": str(NODE)}, check=False)
    assert done.returncode == status, (command, done)
    return done.stdout if status == 0 else done.stderr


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
    fedcat("backup old")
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


def test_restore_over_the_node() -> None:
    def accounts() -> list[object]:
        return [json.loads(path.read_text()) for path in NODE.glob("editor/accounts/*")]

    before = accounts()
    for _ in range(2):
        result = json.loads(fedcat("restore old --yes --json"))
        assert not result["decisions_missing"], result
        for word in "a/health-cases", "deputy", "tenant", "desk", "leaver", "boss", "library", "city", "two-people":
            assert word in " ".join(result["kept"]).lower(), (word, result)
        check_kept()
    assert accounts() == before and "Counts" not in fedcat("export --format native")
    fedcat("audit")


def test_exact_and_then_a_newer_backup() -> None:
    fedcat("restore old --yes --exact")
    assert not restrictions()
    fedcat("restore new --yes")
    check_kept()


def test_empty_directory() -> None:
    shutil.rmtree(NODE)
    assert "Decisions made after" in fedcat("restore keys")
    fedcat("bundle import log")
    fedcat("restore new --yes")  # the new store's empty lists are no removals
    check_kept()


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
    fedcat("publish in.csv --source health --accept-layout")
    fedcat("publish in.csv --source health")
    assert "North" not in fedcat("export --format native")


def test_damaged_store() -> None:
    os.truncate(NODE / "store/data.mdb", 8192)
    fedcat("restore old --yes")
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


with tempfile.TemporaryDirectory() as work:
    os.chdir(work)
    prepare()
    for test in [value for key, value in globals().items() if key.startswith("test_")]:
        print(test.__name__, flush=True)
        copy("prepared", "node")
        test()

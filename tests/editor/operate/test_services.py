#!/usr/bin/env python3
"""doctor, health and the metrics agree about each service, and a restore excludes all services."""
from __future__ import annotations

import fcntl
import json
import os
import pathlib
import re
import shutil
import struct
import subprocess
import sys
import time
import urllib.request

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, Site, wait_for  # noqa: E402
from runner import run_tests  # noqa: E402

SERVICES = {"backup", "editor", "inbox", "mail", "harvester", "scanner"}
RESTORE_LOCK = struct.pack("hhqqi4x", fcntl.F_RDLCK, os.SEEK_SET, 100, 1, 0)


def get(path: str) -> str:
    address = re.findall(r"http (\S+)", (site.dir / "addresses").read_text())[0]
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"http://{address}{path}") as response:
        return str(response.read().decode())


def metric(name: str) -> dict[str, int]:
    return {key: int(n) for key, n in re.findall(rf'fedcat_service_{name}{{service="(\w+)"}} (\d+)', get("/metrics"))}


def checks(command: str) -> dict[str, dict[str, str]]:
    """The command must exit with status 0, whatever the state of the services."""
    return {one["check"]: one for one in site.json(command)["checks"] if one["check"] in SERVICES}


def expect(service: str, failing: int | None, text: str = "") -> None:
    """failing is None for a service that is not watched."""
    assert metric("failing").get(service) == failing
    assert get("/healthz") == "ok\n"
    for command, states in ("health", ("ok", "degraded")), ("doctor", ("good", "warning")):
        found = checks(command).get(service, {})
        assert found.get("state") == (None if failing is None else states[failing]), found
        assert text in found.get("text", ""), found


def age(name: str, hours: int) -> None:
    (site.dir / name).touch()
    os.utime(site.dir / name, (time.time() - hours * 3600 - 60,) * 2)


def age_success(name: str, hours: int) -> int:
    success_s = int(time.time()) - hours * 3600 - 60
    (site.dir / name).write_text(json.dumps({"time_s": success_s, "success_s": success_s}))
    return success_s


def watch(*choices: str, status: int = 0) -> None:
    site.fedcat("doctor", *(f"--watch={choice}" for choice in choices), status=status)


def test_backup() -> None:
    watch("backup")
    expect("backup", 0, "waiting for the first successful run")
    age("watch/backup", 72)
    watch("backup")
    expect("backup", 1, "has not succeeded since it was set up 3 days ago")
    site.fedcat("backup", site.dir.parent, status=4)
    expect("backup", 1, "the backup failed")
    assert metric("last_success_timestamp_seconds") == {"backup": 0}
    site.fedcat("health", "--strict", status=1)
    site.fedcat("backup", backup)
    expect("backup", 0, "last succeeded less than an hour ago")
    for hours, failing in (47, 0), (-5, 1), (48, 1):
        success_s = age_success("backup.result", hours)
        expect("backup", failing)
    assert metric("last_success_timestamp_seconds") == {"backup": success_s}
    watch("backup=8")
    expect("backup", 0)
    watch("backup=off", "backup")
    expect("backup", None)


def test_scanner() -> None:
    watch("scanner")
    age_success("scan/scanner.result", 240)
    site.fedcat("scan", "--dry-run")
    expect("scanner", 1, "10 days ago")
    watch("scanner=0")
    expect("scanner", 0)
    age("scan/request", 2)
    expect("scanner", 1, "requested scan")
    site.fedcat("scan")
    expect("scanner", 0, "less than an hour ago")


def test_editor() -> None:
    site.start_editor("--inbox-listen=127.0.0.1:0")
    expect("editor", 0)
    expect("inbox", None)
    expect("mail", None)
    site.fedcat("member", "set", "--inbox", site.ready["inbox"])
    expect("inbox", 0)
    site.fedcat("member", "set", "--inbox", site.ready["inbox"] + "/wrong")
    assert "not reachable" in checks("doctor")["inbox"]["text"]
    site.stop_editor(kill=True)
    expect("editor", 1, "not running")
    assert "the editor is not running" in get("/operator")
    site.start_editor()
    expect("editor", 0)
    expect("inbox", 1)
    site.stop_editor()


def test_mail() -> None:
    (site.dir / "editor/mail").mkdir()
    for hours in 0, 1:
        age("editor/mail/one.json", hours)
        expect("mail", hours, "1 in the queue")
    (site.dir / "editor/mail/error").write_text("Login denied")
    expect("mail", 1, "Login denied")
    assert metric("queued_messages") == {"mail": 1}
    age("editor/mail/one.json", 0)
    assert [checks(command)["mail"]["state"] for command in ("health", "doctor")] == ["ok", "warning"]


def test_exclusion() -> None:
    site.fedcat("backup", backup)
    site.stop_node()
    for name, command, sign in ("harvester", ["harvest"], "spool"), ("scanner", ["scan", "--watch=1"], "scan"):
        shutil.rmtree(site.dir / sign, ignore_errors=True)
        process = subprocess.Popen([BUILD / "fedcat", *command, "--dir", site.dir], env=site.environment)
        try:
            wait_for((site.dir / sign).exists, name)
            assert f": {name}; first stop" in site.fedcat("restore", backup, "--yes", status=7).stderr
        finally:
            site.stop(process)
    assert not list(site.dir.glob("replaced-*"))
    lock = os.open(site.dir / "publish", os.O_RDONLY)
    fcntl.fcntl(lock, fcntl.F_OFD_SETLK, RESTORE_LOCK)
    for command in ["harvest"], ["scan"], ["backup", str(backup)], ["editor", "serve", "--listen=127.0.0.1:0"]:
        assert "is being restored" in site.fedcat(*command, status=7).stderr
    os.close(lock)


def test_restore() -> None:
    assert "or scheduled: editor, scanner\n" in site.fedcat("restore", backup, "--yes").stdout
    assert (site.dir / "editor/mail/one.json").exists() and not (backup / "editor/mail").exists()
    assert not list(site.dir.glob("replaced-*/editor/mail"))
    shutil.rmtree(site.dir)
    site.dir.mkdir()
    owner = os.getuid() or 10001
    os.chown(site.dir, owner, -1)
    for _ in range(2):
        site.fedcat("restore", backup, "--yes")
        assert set(os.listdir(site.dir)) >= set("editor harvest publish scan site spool config columns".split())
        assert not (others := [path for path in site.dir.rglob("*") if path.stat().st_uid != owner]), others
        assert (site.dir / "watch/backup").read_text() == "off"


with Site(start=False) as site:
    backup = site.work / "backup"
    site.start_node()
    site.fedcat("scan")  # a single scan sets up no service
    for invalid in "back", "backups", "backup=", "backup=-1", "backup=3651", "editor=2", "=off":
        watch(invalid, status=2)
    assert not metric("failing") and not checks("health") and not checks("doctor")
    run_tests(in_order=True)

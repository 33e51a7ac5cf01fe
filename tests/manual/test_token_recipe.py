#!/usr/bin/env python3
"""A hosted company with a kept key runs the first section of "Publish from CI", with curl and with Python.

Each job starts in a directory that has only the company's files, and its environment has only the token and the URL.
"""
import contextlib
import hashlib
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from typing import Any

TOP = pathlib.Path(__file__).resolve().parents[2]
sys.dont_write_bytecode = True
sys.path.insert(0, str(TOP / "tests/editor"))
import uploading  # noqa: E402
from client import wait_for  # noqa: E402
from hosted.kept_member import publish  # noqa: E402
from runner import run_tests  # noqa: E402
from tokens import make_token  # noqa: E402
from usual.federation import Company, Server, admit  # noqa: E402

SECTION = (TOP / "docs/recipes/publish-from-ci.md").read_text(encoding="utf-8").split("\n## ")[1]
BEGIN, PREVIEW, PUBLISH, ATTACH = re.findall(r"(?s)```sh\n(.*?)```", SECTION)
[PYTHON] = re.findall(r"(?s)```python\n(.*?)```", SECTION)
TITLES = "Harbour depths", "Mooring list", "Crane hours", "Pilot rosters", "Tug movements", "Dredging plans"
PRICES = "ID,Title,Description,Access,Price\n" + "".join(
    f"p{number},{title},All {title.lower()}.,On request,EUR {number}00\n" for number, title in enumerate(TITLES, 1))
# The first price changes, and the last row is deleted.
CHANGED = PRICES.replace("EUR 100", "EUR 120").rpartition("p6,")[0]
CALLS = "ship,berth,hours\nAmani,4,11\nBaraka,2,7\n"
MORE_CALLS = CALLS + "Chui,4,9\n"


class Job:
    """A company that has uploaded its list and its data file once, and has created a token."""

    def __init__(self, host: Server, name: str) -> None:
        self.company: Company = admit(host, name)
        publish(uploading.review(uploading.upload(self.company, "prices.csv", PRICES.encode())))
        self.company.attach("port-calls", CALLS.encode(), "calls.csv")
        self.token = make_token(self.company.browser, self.company.base, rights=["publish"]).token

    def run(self, command: list[str], prices: str = CHANGED, status: int = 0, **environment: str) -> str:
        host = self.company.host
        with tempfile.TemporaryDirectory(dir=host.work) as folder:
            pathlib.Path(folder, "prices.csv").write_text(prices)
            pathlib.Path(folder, "calls.csv").write_text(MORE_CALLS)
            done = subprocess.run(command, cwd=folder, text=True, capture_output=True, check=False, env={
                "FEDCAT_TOKEN": self.token, "EDITOR_URL": f"http://{host.address}{self.company.base}",
                "PATH": str(host.work / "bin"), **environment})
            assert done.returncode == status and sorted(os.listdir(folder)) == ["calls.csv", "prices.csv"], done
        return done.stdout + done.stderr * (status == 1)

    def shell(self, block: str, **options: Any) -> Any:
        return json.loads(self.run(["/bin/sh", "-ec", BEGIN + block], **options))

    def python(self, **options: Any) -> str:
        return self.run([sys.executable, "-Bc", PYTHON], PYTHONPATH=str(TOP / "tools/python"), **options)


def listings(site: Server, job: Job) -> dict[str, Any]:
    lines = site.fedcat("export", "--format", "native", "--member", job.company.name).stdout.splitlines()
    return {record["id"]: record["listing"] for record in map(json.loads, lines)}


def check_other_node(other: Server, job: Job) -> None:
    """It has the new price, lacks the deleted row, and links to the new file with its digest."""
    wait_for(lambda: listings(other, job) == listings(job.company.host, job), "the other node")
    found = listings(other, job)
    assert sorted(found) == ["p1", "p2", "p3", "p4", "p5", "port-calls"], found
    assert found["p1"]["extra"]["accessFee"] == "EUR 120"
    [file] = found["port-calls"]["distribution"]
    assert file["checksum"]["value"] == hashlib.sha256(MORE_CALLS.encode()).hexdigest()
    assert job.company.fetch(file["downloadURL"]).body == MORE_CALLS.encode()


def test_with_curl(host: Server, other: Server) -> None:
    job = Job(host, "ports")
    before = listings(host, job)
    viewer = make_token(job.company.browser, job.company.base, "Pull requests", ["preview"]).token
    report = job.shell(PREVIEW, FEDCAT_TOKEN=viewer)
    assert [(each["id"], each["outcome"]) for each in report["changes"]] == [("p1", "changed"), ("p6", "withdrawn")]
    assert job.shell(PUBLISH, FEDCAT_TOKEN=viewer, status=22)["status"] == 403
    report = job.shell(PUBLISH, prices=CHANGED.replace("\n", ",Margin\n"), status=22)
    assert (report["status"], [each["name"] for each in report["questions"]]) == (422, ["column:Margin"])
    assert listings(host, job) == before
    report = job.shell(PUBLISH)
    assert (report["new"], report["changed"], report["withdrawn"], report["draft"]) == (0, 1, 1, None), report
    assert job.shell(ATTACH)["outcome"] == "changed"
    check_other_node(other, job)
    # The next night brings the same files.
    assert (job.shell(PUBLISH)["unchanged"], job.shell(ATTACH)["outcome"]) == (5, "unchanged")


def test_with_python(host: Server, other: Server) -> None:
    job = Job(host, "docks")
    before = listings(host, job)
    assert "PublishError: HTTP 422" in job.python(prices=CHANGED.replace("\n", ",Margin\n"), status=1)
    assert listings(host, job) == before
    output = job.python()
    assert "'id': 'p1'" in output and "'id': 'p6'" in output and "Waiting" not in output, output
    check_other_node(other, job)
    assert job.python() == "[]\n"


@contextlib.contextmanager
def two_nodes() -> Iterator[dict[str, object]]:
    with Server("host") as host, Server("other") as other:
        host.set_up("--create=Trade", "--custody=on")
        host.run()
        other.join(host)
        other.start_node("--address=", f"--peers=host@{host.listener('gossip')}")
        (host.work / "bin").mkdir()
        (host.work / "bin/curl").symlink_to(shutil.which("curl") or "curl")
        yield {"host": host, "other": other}


run_tests(two_nodes)

#!/usr/bin/env python3
"""A restore from before a hosted member's key reports only foreign keys, and `doctor` names invalid settings."""
from __future__ import annotations

import pathlib
import shutil
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Site  # noqa: E402
from runner import run_tests  # noqa: E402
from hosted.applicant import Applicant  # noqa: E402
from hosted.enrolling import Key, run_suggestion  # noqa: E402


def restore(site: Site, *options: str, loses_disk: bool = False) -> None:
    """The later charter returns, as it would from another node."""
    charter = shutil.copy(site.dir / "charter", site.work / "later-charter")
    site.stop_editor()
    site.stop_node()
    if loses_disk:
        shutil.rmtree(site.dir)
    site.fedcat("restore", site.work / "backup", "--yes", *options)
    site.start_node("--custody=on")
    if options or loses_disk:
        site.fedcat("charter", "submit", charter)
    site.start_editor()


def test_restores(site: Site) -> None:
    kept, own, done, foreign = everyone = [Applicant(site, name) for name in ("kept", "own", "done", "foreign")]
    site.fedcat("backup", site.work / "backup")
    kept.post("/key/join", keeper="host")
    run_suggestion(site)
    for one in own, done, foreign:
        one.post("/key/join", request=one.request(one.key))
        one.admit(Key(site, "stranger") if one is foreign else one.key)
    done.post("/key/ready")
    done.post("/key/next", key=(key := Key(site, "next")).public.hex())

    def alarmed() -> list[Applicant]:
        pages = {one: one.get("/") for one in everyone}
        assert all(page.status == 200 for page in pages.values()), pages
        return [one for one, page in pages.items() if page.all("#taken")]

    for _ in range(2):
        restore(site)
        assert alarmed() == [foreign]
        assert kept.get("/").all("#admitted") and key.fingerprint in done.get("/key").text
        assert foreign.key.fingerprint in foreign.get("/").text
    restore(site, "--exact")
    assert alarmed() == [own, done, foreign]
    restore(site, loses_disk=True)
    assert alarmed() == everyone and kept.get("/").all("#restored")
    for one in own, foreign:
        one.token = one.get("/key/open").form("/key/ready").fields["_token"]
        one.post("/key/ready", opened="yes", request=one.request(one.key))
    assert alarmed() == [kept, done, foreign]


def test_settings(site: Site) -> None:
    site.fedcat("host", "invite", "lab=Soil Laboratory,country=MW")
    for size, is_valid in ("250K", True), ("2 gb", True), ("1m", True), ("2Gi", False), ("250", False):
        (site.dir / "editor/hosted/lab/config").write_text(f"files-quota = {size}\n")
        report = site.fedcat("doctor", "--json", status=None).stdout
        assert ("hosted/lab/config" not in report) == is_valid, report
        if size == "250K":
            assert site.visitor().get("/hosted/lab/sign-in").status == 200


def main() -> None:
    with Site(start=False) as site:
        site.start_node("--custody=on")
        site.start_editor()
        run_tests(in_order=True, site=site)


if __name__ == "__main__":
    main()

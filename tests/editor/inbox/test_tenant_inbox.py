#!/usr/bin/env python3
"""The inboxes of hosted members are separate from each other and from the host's."""
from __future__ import annotations

import json
import pathlib
import subprocess
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, SECRET_HEADER, USER_HEADER, Browser, Page, wait_for  # noqa: E402
from inboxing import FIELDS, InboxSite, send_request  # noqa: E402
from runner import run_tests  # noqa: E402


class Host(InboxSite):
    others = ("ngo=Water Network,country=MW", "lab=Soil Laboratory,country=GH")

    def sign(self, member: str, *command: str | pathlib.Path) -> None:
        """Run a command in the member's own directory, and carry its log to the host."""
        bundle = self.work / "log.bundle"
        bundle.unlink(missing_ok=True)
        for arguments in ([*command, "--force-new-log"], ["bundle", "export", bundle]):
            subprocess.run([BUILD / "fedcat", *arguments, "--dir", self.dir.parent / member], check=True,
                           stdout=subprocess.DEVNULL, env=self.environment)
        self.fedcat("bundle", "import", bundle)

    def send(self, member: str, client: str | None = None) -> Page:
        return self.requester(client).post(f"/hosted/{member}/request?id=rice", FIELDS)

    def stored(self, member: str) -> list[pathlib.Path]:
        return sorted(self.dir.glob(f"editor/hosted/{member}/inbox/*.json"))


def test_separation(site: Host) -> None:
    status = site.send("ngo")
    [file] = site.stored("ngo")
    assert "Rice of ngo" in status.text and not site.requests() and not site.stored("lab"), status
    for other in "", "/hosted/lab":
        assert site.requester().get(status.path.replace("/hosted/ngo", other)).status == 404
    for path in "/hosted/ngo/apply", "/hosted/ngo/sign-in", "/hosted/unknown/request?id=rice":
        assert site.requester().get(path).status == site.requester().post(path, FIELDS).status == 404, path
    amina = site.sign_in("amina")
    assert amina.get(f"/inbox/{file.stem}").status == amina.get(f"/hosted/lab/inbox/{file.stem}").status == 404
    amina.get(f"/hosted/ngo/inbox/{file.stem}").submit("Grant access", {"message": "By SFTP"})
    assert "By SFTP" in site.requester().get(status.path).text
    assert site.ready["inbox"] + "/hosted/ngo" in amina.get("/hosted/ngo/member").text
    send_request(site.requester(), "rice")
    events = site.work / "events"
    wait_for(lambda: events.exists() and "Rice of nbs" in events.read_text(), "the hook")
    assert "Rice of ngo" not in events.read_text()


def test_terms(site: Host) -> None:
    def publish(fee: str) -> None:
        listing = {"title": {"en": "Wells"}, "accessRights": "restricted", "extra": {"accessFee": fee}}
        (site.work / "wells.jsonl").write_text(json.dumps({"id": "wells", "listing": listing}) + "\n")
        site.sign("ngo", "publish", site.work / "wells.jsonl")

    publish("MWK 500")
    before = set(site.stored("ngo"))
    status = site.requester().get("/hosted/ngo/request?id=wells").submit(
        "Send the request", {**FIELDS, "category": "other"})
    [file] = set(site.stored("ngo")) - before
    publish("MWK 700")
    amina = Browser(site, {USER_HEADER: "amina", SECRET_HEADER: site.secret})
    for page in site.requester().get(status.path), amina.get(f"/hosted/ngo/inbox/{file.stem}"):
        assert "MWK 500" in page.text and "now has different terms" in page.text, page
    file.unlink()


def test_limits(site: Host) -> None:
    assert [site.send("lab", "192.0.2.1").status for _ in range(11)] == 10 * [200] + [429]
    original = site.stored("lab")[0]
    for name in (f"{number:016x}" for number in range(489)):
        original.with_stem(name).write_text(original.read_text().replace(original.stem, name))
    assert site.send("lab").status == 200 and "inbox is full" in site.send("lab").text
    assert site.send("ngo", "192.0.2.1").status == send_request(site.requester("192.0.2.1"), "rice").status == 200
    for file in site.stored("lab")[1:]:
        file.unlink()


def test_restore_and_expiry(site: Host) -> None:
    kept, withdrawn = site.send("ngo"), site.send("ngo")
    site.fedcat("backup", site.work / "backup")
    assert len(list(site.work.glob("backup/editor/hosted/ngo/inbox/*"))) == len(site.stored("ngo"))
    withdrawn.click("Withdraw").submit("Withdraw")
    later = site.send("ngo")
    site.stop_editor()
    site.stop_node()
    site.fedcat("restore", site.work / "backup", "--yes")
    assert not list(site.dir.glob("replaced-*/editor/hosted/*/inbox/*"))
    [old] = site.stored("lab")
    record = json.loads(old.read_text())
    old.write_text(json.dumps({**record, "created": record["created"] - 365 * 86400}))
    site.start_editor()
    assert [site.requester().get(page.path).status for page in (kept, withdrawn, later)] == [200, 404, 200]
    assert not old.exists()
    site.start_node()


def test_erasure_and_removal(site: Host) -> None:
    erased, other = site.send("ngo"), site.send("lab")
    site.sign("ngo", "withdraw", "rice", "--erase")
    site.requester().wait(erased.path, lambda page: page.status == 200 and "Rice of" not in page.text)
    site.fedcat("host", "remove", "lab")
    assert site.send("lab").status == 410 and len(site.stored("lab")) == 1
    assert "Rice of lab" in site.requester().get(other.path).text


def test_a_grant_is_kept_until_a_year_after_its_end(site: Host) -> None:
    amina, start = Browser(site, {USER_HEADER: "amina", SECRET_HEADER: site.secret}), int(time.time())

    def kept_on(day: int) -> set[str]:
        """Restart the editor on a day from now, as if it had been running until then."""
        site.stop_editor()
        site.environment.update(LD_PRELOAD=str(BUILD / "tests/cli/clock_ahead.so"), CLOCK_AHEAD_DAYS=str(day),
                                ASAN_OPTIONS="verify_asan_link_order=0:" + site.environment.get("ASAN_OPTIONS", ""))
        (site.dir / "editor/clock").write_text(f"{start + day * 86400}\n")
        site.start_editor()
        return {name for name, file in files.items() if file.exists()}

    def desk(name: str) -> Page:
        return amina.get(f"/hosted/ngo/inbox/{files[name].stem}")

    files, links = {}, {}
    for name in "open", "old notice", "ended", "running":
        before, form = set(site.stored("ngo")), site.requester().get("/hosted/ngo/request?id=wells")
        assert "if access is granted, one year after access ends" in form.text, form
        links[name] = form.submit("Send the request", {**FIELDS, "category": "other"}).path
        [files[name]] = set(site.stored("ngo")) - before
        if name != "open":
            desk(name).submit("Grant access", {"message": "By SFTP"})
    files["old notice"].write_text(json.dumps({**json.loads(files["old notice"].read_text()), "notice": 2}))
    for name, text in ("old notice", "will be deleted"), ("running", "until one year after access ends"):
        assert text in site.requester().get(links[name]).text and text in desk(name).text
    assert kept_on(364) == set(files)
    desk("ended").submit("End access")
    assert kept_on(366) == kept_on(728) == {"ended", "running"} and kept_on(730) == {"running"}
    # No peer has answered since the restore, so the cut-off must be given.
    site.fedcat("charter", "propose", "--expel", "ngo", "--after", "1000000", "--output", site.work / "leave")
    site.fedcat("charter", "sign", site.work / "leave", "--key", site.dir.parent / "lab/member.key")
    site.fedcat("charter", "submit", site.work / "leave", "--yes")
    assert kept_on(1000) == {"running"} and "Access ended" in site.requester().get(links["running"]).text
    assert kept_on(1364) == {"running"} and not kept_on(1366)


with Host() as host:
    host.publish([{"id": "rice", "listing": {"title": {"en": "Rice of nbs"}}}])
    table, hook = host.work / "rice.csv", host.work / "hook"
    for tenant in "ngo", "lab":
        table.write_text(f"id,title\nrice,Rice of {tenant}\n")
        host.sign(tenant, "publish", table)
        host.fedcat("host", "add", tenant)
        host.fedcat("editor", "invite", "amina", "--role", "approver", "--proxy", "--member", tenant)
    hook.write_text(f"#!/bin/sh\ncat >>{host.work}/events\n")
    hook.chmod(0o700)
    host.stop_editor()
    host.start_editor("--inbox-hook", str(hook))
    run_tests(site=host, in_order=True)

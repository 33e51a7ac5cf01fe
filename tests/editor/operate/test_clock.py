#!/usr/bin/env python3
"""After a clock jump, requests, drafts, hiding rules and peer addresses expire only when the wait is over."""
from __future__ import annotations

import datetime
import pathlib
import shutil
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, wait_for  # noqa: E402
from hosted import kept_member  # noqa: E402
from inboxing import InboxSite, send_request  # noqa: E402
from uploading import publish, review, upload  # noqa: E402
from usual.federation import Server, admit  # noqa: E402


def stop(site: InboxSite) -> None:
    site.stop_editor()
    site.stop_node()


def start(site: InboxSite, days: int) -> None:
    site.environment.update(LD_PRELOAD=str(BUILD / "tests/cli/clock_ahead.so"), CLOCK_AHEAD_DAYS=str(days),
                            ASAN_OPTIONS="verify_asan_link_order=0:" + site.environment.get("ASAN_OPTIONS", ""))
    site.start_node()
    site.start_editor()


def health(site: InboxSite | Server) -> str:
    return next("{state}: {text}".format(**one) for one in site.json("health")["checks"] if one["check"] == "clock")


def deletions(site: InboxSite) -> list[bool]:
    logs = (site.work / "editor.log").read_text() + (site.work / "fedcatd.log").read_text()
    return [text in logs for text in ("expired request", "expired files", "has expired", "1 peer address ")]


with InboxSite() as site:
    publish(review(upload(site.sign_in("steward"), "a.csv", b"id,title,description\nwells,Wells,Depths\n")))
    site.publish([{"id": name, "listing": {"title": {"en": name}}} for name in ("hidden", "erased")])
    site.fedcat("hide", "nbs/hidden", "--reason", "legal",
                "--until", str(datetime.date.today() + datetime.timedelta(30)))
    url = send_request(site.requester(), "wells").url
    files = list(site.dir.glob("editor/drafts/*/*"))
    records = [site.dir / "clock", site.dir / "editor/clock"]

    def check_suspended() -> None:
        assert site.requester().get(url).status == 200 and all(path.exists() for path in files)
        assert site.json("status")["hidden"] == 1 and not any(deletions(site))
        assert health(site).startswith("degraded: clock jump"), health(site)

    stop(site)
    with open(site.dir / "seen", "a") as seen:
        seen.write(f"former 127.0.0.1:1 {int(time.time())}\n")
    site.fedcat("backup", site.work / "backup")
    for _ in range(2):
        start(site, 730)
        check_suspended()
        stop(site)
        assert site.json("status")["hidden"] == 1, "a command removed the rule"
    start(site, 0)
    assert health(site).startswith("ok"), health(site)
    stop(site)
    logged = len((site.work / "fedcatd.log").read_text())
    start(site, -30)
    wait_for(lambda: "had a future date" in (site.work / "fedcatd.log").read_text()[logged:], "the corrected date")
    assert "behind this node's own log" not in health(site), health(site)
    stop(site)

    shutil.rmtree(site.dir)
    site.environment["CLOCK_AHEAD_DAYS"] = "730"
    site.fedcat("restore", site.work / "backup")
    for record in records:  # earlier versions wrote none
        record.unlink(missing_ok=True)
    start(site, 730)
    check_suspended()
    site.fedcat("prove", "nbs/erased", "--entry", "4")
    site.fedcat("withdraw", "erased", "--erase")
    assert "no longer stored" in site.fedcat("prove", "nbs/erased", "--entry", "4", status=3).stderr
    stop(site)

    for record in records:  # the operator confirms the clock
        record.write_text(f"{int(time.time()) + 730 * 86400}\n")
    start(site, 730)
    assert all(deletions(site)), deletions(site)
    assert not site.requests() and not all(path.exists() for path in files) and site.json("status")["hidden"] == 0

with Server("host") as host:  # a future date from a kept key lasts until its member publishes
    host.set_up("--create=Trade", "--custody=on")
    host.run()
    ferries = admit(host, "ferries")
    for days in 2, 0:
        host.stop_node()
        host.environment.update({name: site.environment[name] for name in ("LD_PRELOAD", "ASAN_OPTIONS")},
                                CLOCK_AHEAD_DAYS=str(days))
        host.start_node("--address=")
        assert ("must publish again" in health(host)) == (days == 0), health(host)
        kept_member.publish(ferries.describe(f"sales-{days}"))
    assert health(host).startswith("ok"), health(host)

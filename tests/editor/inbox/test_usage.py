#!/usr/bin/env python3
"""Usage in the editor and in `fedcat usage`: views, clicks, and access requests until after their expiry."""
from __future__ import annotations

import csv
import datetime
import io
import json
import pathlib
import subprocess
import sys
import time
import urllib.request

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, Page, wait_for  # noqa: E402
from inboxing import FIELDS, InboxSite, send_request  # noqa: E402
from runner import run_tests  # noqa: E402

DAY_S = 86400
FORMULA = '=HYPERLINK("x") <b>稲'
TITLES = {"rice": FORMULA, "maize": "Maize", "tea": "Tea", "coffee": "Coffee", "unused": "Unused"}


class Host(InboxSite):
    others = ("ngo=Water Network,country=MW",)

    def count(self, *events: str) -> None:
        """Report events such as "view nbs/rice", each from another browser, and let the node write them."""
        lines = (self.dir / "addresses").read_text().splitlines()
        address = next(line for line in lines if line.startswith("http")).split()[-1].removeprefix("http://")
        for number, event in enumerate(events):
            report = dict(zip(("event", "member", "id"), event.replace("/", " ").split()))
            headers = {"Content-Type": "application/json", "User-Agent": f"Browser {number}"}
            with urllib.request.urlopen(urllib.request.Request(
                    f"http://{address}/api/v1/usage/report", json.dumps(report).encode(), headers)) as response:
                assert response.status == 200
        self.stop_node()
        self.start_node()


def month(days_ago: int = 0) -> str:
    return datetime.datetime.fromtimestamp(START - days_ago * DAY_S, datetime.timezone.utc).strftime("%Y-%m")


def cells(page: Page, table: str) -> list[list[str]]:
    return [[cell.text for cell in row.all("th") + row.all("td")] for row in page.all(table)[0].all("tr")[1:]]


def months() -> dict[str, list[int]]:
    figures = {row["month"]: [row["views"], row["clicks"], row["requests"]] for row in site.json("usage")["months"]}
    return {name: row for name, row in figures.items() if any(row)}


def requests(erased: int = 0) -> dict[tuple[str, str], int]:
    """`erased` requests count only in the monthly totals."""
    report = site.json("usage")
    counts = {(one["id"], row["month"]): row["requests"] for one in report["listings"] for row in one["months"]}
    assert sum(counts.values()) + erased == sum(row["requests"] for row in report["months"]), report
    assert sum(counts.values()) == sum(one["requests"] for one in report["listings"]), report
    return {key: count for key, count in counts.items() if count}


def add_request(listing: str, days_ago: int = 0) -> pathlib.Path:
    before = site.requests()
    send_request(site.requester(), listing)
    [file] = set(site.requests()) - set(before)
    file.write_text(json.dumps({**json.loads(file.read_text()), "created": START - days_ago * DAY_S}))
    return file


def test_no_figures() -> None:
    for path in "/", "/usage":
        assert amina.get(path).all("#usage")[0].text.startswith("No views, download clicks or access requests")
    assert site.fedcat("usage").stdout == "No views, clicks or access requests were counted.\n"
    assert "Sign in" in site.visitor().get("/usage.csv").text


def test_figures() -> None:
    site.count(*3 * ["view nbs/rice"], *2 * ["click nbs/rice"], "view nbs/maize", "view ngo/wells")
    for listing in "rice", "coffee", "tea", "tea":
        add_request(listing)
    site.requester().post("/report?id=rice", {"purpose": "A problem report is not a request"})
    spam = add_request("rice")
    amina.get("/inbox").submit("Delete the selected items", {"request": f"{spam.stem}.0"})
    home, page = amina.get("/"), amina.get("/usage")
    assert [figure.text for figure in home.all("#usage")[0].all(".figure")] == ["4", "2", "4"], home
    assert [bar.attrs["height"] for bar in home.all("#usage-views")[0].all("rect")] == 11 * ["1"] + ["56"]
    assert "Counted on 1 of 1 site" in home.text and cells(home, "#usage-months")[0][1:] == ["4", "2", "4"]
    expected = [["rice", "3", "2", "1"], ["maize", "1", "0", "0"], ["tea", "0", "0", "2"], ["coffee", "0", "0", "1"]]
    assert cells(page, "#usage-listings") == [[TITLES[name], *row] for name, *row in expected], page
    text = page.click("Download CSV").body.decode()
    assert list(csv.reader(io.StringIO(text))) == [
        ["\ufeffid", "title", "month", "views", "clicks", "requests"],
        *([name, TITLES[name].replace("=", "'="), month(), *row] for name, *row in expected)], text
    assert site.fedcat("usage", "--csv").stdout.splitlines() == text.splitlines()
    lines = [line.split()[:4] for line in site.fedcat("usage").stdout.splitlines()]
    assert all(row in lines for row in [[month(), "4", "2", "4"], *expected]), lines
    assert site.json("usage")["unanswered"] == 5
    site.fedcat("usage", "--csv", "--json", status=2)


def test_views_in_the_list() -> None:
    def views(path: str) -> dict[str, str]:
        return {row.all("bdi")[0].text: one.text for row in amina.get(path).all(".pick") for one in row.all(".views")}

    assert views("/listings") == {FORMULA: "3 views", "Maize": "1 view"}
    assert views("/listings?q=maize") == {"Maize": "1 view"} and views("/hosted/ngo/listings") == {"Wells": "1 view"}


def test_hosted_member() -> None:
    site.requester().post("/hosted/ngo/request?id=wells", FIELDS)
    assert cells(amina.get("/hosted/ngo/usage"), "#usage-listings") == [["Wells", "1", "0", "1"]]
    assert site.fedcat("usage", "--member", "ngo", "--csv").stdout.splitlines()[1:] == [f"wells,Wells,{month()},1,0,1"]
    assert "wells" not in site.fedcat("usage").stdout
    for name in "unknown", "../..":
        assert not site.fedcat("usage", "--member", name, status=None).stdout


def test_expiry_and_erasure() -> None:
    expected = {**requests(), ("rice", month(400)): 2, ("maize", month(700)): 1}
    files = [add_request(*one) for one in (("rice", 400), ("rice", 400), ("maize", 700), ("maize", 800))]
    assert requests() == expected
    for _ in range(2):
        site.stop_editor()
        site.start_editor()
        wait_for(lambda: not any(file.exists() for file in files), "the expiry")
        assert requests() == expected
    kept = [json.loads(file.read_text()) for file in site.dir.glob("editor/inbox/*.count")]
    assert len(kept) == 3 and not any(set(FIELDS) & set(one) or "title" in one for one in kept), kept
    assert site.json("usage")["unanswered"] == 5 and len(cells(amina.get("/"), "#usage-months")) == 12
    totals = months()
    site.fedcat("withdraw", "rice", "--erase")
    wait_for(lambda: "rice" not in site.fedcat("usage", "--json").stdout, "the erasure")
    assert requests(erased=3) == {key: count for key, count in expected.items() if key[0] != "rice"}
    assert months() == totals and "HYPERLINK" not in amina.get("/usage").text
    assert cells(amina.get("/usage"), "#usage-listings")[-1] == ["Erased datasets", "3", "2", "3"]
    assert "include erased listings (views 3, clicks 2, requests 3)" in site.fedcat("usage").stdout


def test_end_of_a_month() -> None:
    def restart(clock: int) -> None:
        site.stop_editor()
        site.stop_node()
        site.environment["CLOCK_AHEAD_SECONDS"] = str(clock - int(time.time()))
        site.start_node()
        site.start_editor()

    start = datetime.datetime.fromtimestamp(START + 62 * DAY_S, datetime.timezone.utc).replace(
        day=1, hour=0, minute=0, second=0)
    first, second = ((start + datetime.timedelta(days)).strftime("%Y-%m") for days in (-1, 0))
    site.environment.update(LD_PRELOAD=str(BUILD / "tests/cli/clock_ahead.so"),
                            ASAN_OPTIONS="verify_asan_link_order=0:" + site.environment.get("ASAN_OPTIONS", ""))
    for offset, events in (-3600, ["view nbs/tea", "view nbs/tea", "view nbs/maize"]), (0, ["click nbs/tea"]):
        restart(int(start.timestamp()) + offset)
        site.count(*events)
        send_request(site.requester(), "tea")
    totals = months()
    assert (totals[first], totals[second]) == ([3, 0, 1], [0, 1, 1]), totals
    site.fedcat("withdraw", "tea", "--erase", "--force-new-log")
    wait_for(lambda: "tea" not in [one["id"] for one in site.json("usage")["listings"]], "the erasure")
    assert months() == totals
    site.count("view nbs/maize", "view nbs/tea")  # the restart makes the erased rows anonymous
    assert months() == {**totals, second: [1, 1, 1]}
    assert [row[1:] for row in cells(amina.get("/"), "#usage-months")[:2]] == [["1", "1", "1"], ["3", "0", "1"]]


def test_off() -> None:
    site.stop_node()
    assert "The figures cannot be read" in amina.get("/").text and amina.get("/usage").status == 503
    assert "check that fedcatd is running" in site.fedcat("usage", status=1).stderr
    with open(site.dir / "config", "a") as config:
        config.write("usage = off\n")
    site.start_node()
    assert site.json("usage", "--member", "ngo")["listings"][0]["requests"] == 1
    home = amina.get("/")
    assert "turned off the counting" in home.text and len(home.all(".chart")) == 1, home
    assert "usage = off" in site.fedcat("usage").stdout


START = int(time.time())
with Host() as site:
    site.publish([{"id": name, "listing": {"title": {"en": title}}} for name, title in TITLES.items()])
    table, bundle = site.work / "ngo.csv", site.work / "ngo.bundle"
    table.write_text("id,title\nwells,Wells\n")
    for command in ["publish", table, "--force-new-log"], ["bundle", "export", bundle]:
        subprocess.run([BUILD / "fedcat", *command, "--dir", site.dir.parent / "ngo"], check=True, env=site.environment)
    site.fedcat("bundle", "import", bundle)
    site.fedcat("host", "add", "ngo")
    site.fedcat("editor", "invite", "amina", "--member", "ngo", "--proxy")
    amina = site.sign_in("amina")
    run_tests(in_order=True)

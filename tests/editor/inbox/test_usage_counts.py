#!/usr/bin/env python3
"""Counting views and clicks, /api/v1/usage, and the collection from honest and dishonest nodes."""
from __future__ import annotations

import hashlib
import http.client
import http.server
import json
import os
import pathlib
import random
import shutil
import struct
import sys
from typing import Any

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Site, wait_for  # noqa: E402
from runner import run_tests  # noqa: E402
from node_requests import ask  # noqa: E402
from inbox.usage_peer import NOW, Peer, month, row, totals  # noqa: E402

MANY = [f"many-{number}" for number in range(100)]
ODD = 'a/"é<&'


def address(site: Site, kind: str = "http") -> str:
    return dict(line.split() for line in (site.dir / "addresses").read_text().splitlines())[kind]


def send(site: Site, target: str, body: Any = None, **headers: str) -> tuple[int, Any, str]:
    connection = http.client.HTTPConnection(address(site), timeout=60)
    connection.request("GET" if body is None else "POST", target, body and json.dumps(body),
                       {name.replace("_", "-"): value for name, value in headers.items()})
    response = connection.getresponse()
    return response.status, response.headers, response.read().decode()


def report(site: Site, name: str, event: str = "view", client: str = "192.0.2.1", member: str = "nbs",
           **headers: str) -> None:
    body = {"member": member, "id": name, "event": event}
    assert send(site, "/api/v1/usage/report", body, X_Forwarded_For=client, **headers)[0] == 200


def served(site: Site, query: str = "member=nbs") -> Any:
    status, _, text = send(site, "/api/v1/usage?" + query)
    assert status == 200, text
    return json.loads(text)


def record(name: str) -> bytes:
    return hashlib.sha256(b"fedcat-thing-v1\0\1" + name.encode()).digest()


def collect(site: Site) -> str:
    return site.fedcat("harvest", "--usage", "--private-addresses", "yes").stdout


def test_counting(site: Site) -> None:
    _, headers, page = send(site, "/listing/nbs/rice")
    assert 'data-member="nbs" data-id="rice"' in page and page.count("<a data-click ") == 2
    assert headers["Referrer-Policy"] == "strict-origin" and "noreferrer" not in page
    for event in ("view", "view", "click", "click"):
        report(site, "rice", event)
    report(site, "rice", client="2001:db8::1")
    report(site, "rice", client="192.0.2.2", Sec_Fetch_Site="cross-site")
    report(site, "unknown")
    report(site, "rice", member="nobody")
    for number in range(310):
        report(site, "tea", client="192.0.2.3", User_Agent=f"browser {number}")
    report(site, ODD, Sec_Fetch_Site="same-origin")
    wait_for(lambda: ODD in totals(site), "the batch")
    assert list(totals(site).items()) == [("tea", (300, 0)), ("rice", (2, 1)), (ODD, (1, 0))]
    assert row("rice", 2, 1) in served(site)["usage"] and served(site)["after"] is None
    assert send(site, "/listing/nbs/rice", If_None_Match=headers["ETag"])[0] == 304
    second = ask(site, {"op": "usage", "offset": 1, "limit": 1, "by_month": True})
    assert (second["total"], len(second["months"]), second["collected"]) == (3, 25, None)
    assert second["listings"] == [{"id": "rice", "title": "Title of rice", "withdrawn": False, "views": 2, "clicks": 1,
                                   "months": [{"month": month(), "views": 2, "clicks": 1}]}]
    assert not totals(site, to=month(1)) and "error" in ask(site, {"op": "usage", "from": "2026-13"})
    for query, status in (("", 400), ("member=nobody", 404), ("member=nbs&from=2026-1", 400),
                          ("member=nbs&after=x", 400), ("member=nobody,nbs&member=uni", 200)):
        assert send(site, "/api/v1/usage?" + query)[0] == status, query
    assert send(site, "/api/v1/usage/report", {"member": "nbs", "id": "rice", "event": "like"})[0] == 400
    report(site, "coffee")
    site.stop_node()
    kept = (site.work / "fedcatd.log").read_bytes() + (site.dir / "usage/nbs/own").read_bytes()
    assert b"http: GET" in kept and b"192.0.2" not in kept and b"usage/report" not in kept
    site.start_node()
    assert totals(site)["coffee"] == (1, 0)


def test_settings(site: Site) -> None:
    site.stop_node()
    site.start_node("--usage=off", "--send-referrer=no")
    _, headers, page = send(site, "/listing/nbs/rice")
    assert "data-member=" not in page and headers["Referrer-Policy"] == "no-referrer"
    assert send(site, "/api/v1/usage?member=nbs")[0] == 404
    assert send(site, "/api/v1/usage/report", {"member": "nbs", "id": "rice", "event": "view"})[0] == 404
    site.stop_node()
    site.start_node()


def test_failed_write(site: Site) -> None:
    """Reports wait in memory while their table cannot be written."""
    table = site.dir / "usage/nbs/own"
    table.rename(site.work / "own")
    table.mkdir()
    report(site, "coffee", "click")
    wait_for(lambda: "cannot write to" in (site.work / "fedcatd.log").read_text(), "the warning")
    table.rmdir()
    (site.work / "own").rename(table)
    site.stop_node()
    site.start_node()
    assert totals(site)["coffee"] == (1, 1)


def test_collection(site: Site, uni: Site, alias: Peer, liar: Peer) -> None:
    uni.publish([{"id": "soil", "listing": {"title": {"en": "Soil"}}}], "--force-new-log")
    (uni.dir / "usage/nbs").mkdir(parents=True)
    (uni.dir / "usage/nbs/own").write_bytes(b"".join(
        key + struct.pack("=III", NOW - ago, 1, 0) for key in sorted(map(record, MANY)) for ago in range(25, -1, -1)))
    uni.start_node("--peers=nbs@" + address(site, "gossip"))
    wait_for(lambda: send(uni, "/listing/nbs/rice")[0] == 200, "replication")
    answer = ask(uni, {"op": "member-set", "url": "http://" + address(uni), "force_new_log": True}, path="control.sock")
    assert "error" not in answer, answer
    wait_for(lambda: len(ask(site, {"op": "usage-plan"})["urls"]) == 3, "the announced URL")
    site.fedcat("host", "add", "uni")
    report(uni, "soil", "click", member="uni")
    report(uni, "rice", "click")
    wait_for(lambda: served(uni, "member=uni")["usage"] and served(uni, f"member=nbs&from={month()}")["usage"].count(
        row("rice", 0, 1)), "the batch")
    assert served(uni)["after"] and (uni.dir / "usage/nbs/own").stat().st_size == 44 * (25 * len(MANY) + 1)

    assert site.fedcat("harvest", "--usage").stdout.count("private") >= 3 and totals(site)["rice"] == (2, 1)
    assert sum("private" in one.get("error", "") for one in site.json("harvest", "--usage")["usage"]) >= 3
    assert ask(site, {"op": "usage"})["nodes"] == {"counted": 1, "known": 4}
    alias.page = {"node": served(uni)["node"], "usage": [row("rice", 0, 1)]}
    for _ in range(2):
        assert collect(site).count("collected") == 2
        assert totals(site)["rice"] == (2, 2) and {totals(site)[name] for name in MANY} == {(25, 0)}
    assert totals(site, **{"from": month(2), "to": month(1)}) == {name: (2, 0) for name in MANY}
    assert totals(site, {"op": "act-as", "member": "uni"}) == {"soil": (0, 1)}
    answer = ask(site, {"op": "usage"})
    assert answer["nodes"] == {"counted": 2, "known": 3} and answer["collected"]

    expected = totals(site)
    for node, views in ((served(site)["node"], 99), (alias.page["node"], 1)):
        liar.page = {"node": node, "usage": [row("rice" if views == 99 else MANY[0], views)]}
        assert collect(site).count("collected") == 3 and totals(site) == expected
    uni.stop_node()
    alias.page = liar.page = None
    assert "collected" not in collect(site) and totals(site) == expected


def test_false_figures(site: Site, liar: Peer) -> None:
    expected, node = totals(site), "f" * 16
    liar.page = {"node": node, "usage": [], "padding": "x" * 2_000_000}
    assert "too large (limit 2000000 bytes)" in collect(site)
    wrong = {"views": [-1, 10 ** 7 + 1, 2 ** 32 + 1, 1.5, "1", None], "clicks": [-2 ** 40, [], True],
             "month": ["2026-00", "2026-13", "+026-01", "", 5, month(-1), month(25)],
             "id": ["", "x" * 201, "no such", "unknown", {}], "member": ["alias", "../nbs", 0]}
    for key, values in wrong.items():
        for value in values:
            liar.page = {"node": node, "usage": [{**row("rice", 5), key: value}]}
            collect(site)
    assert totals(site) == expected and not list(site.dir.glob(f"usage/*/{node}*"))
    for liar.page in (b"<html>", b"[" * 100000, b" " * 3000000, [1], {"node": "../../own", "usage": [row("rice", 5)]},
                      {"node": node, "usage": [row("rice", 5)] * 3000}, {"node": node, "usage": [], "after": "0" * 72},
                      {"node": node, "usage": [], "after": "&member=uni"}):
        assert "collected" not in collect(site) and totals(site) == expected
    for number in range(20):  # the test above has used one of the 16 names of this URL
        ask(site, {"op": "usage-store", "url": liar.url, "page": {"node": f"{number:016}", "usage": [row("tea", 1)]}})
    assert totals(site)["tea"] == (315, 0)


def test_sums(site: Site) -> None:
    """A URL's latest figure replaces its earlier one, the highest of a node counts, and nodes are added."""
    seed = int(os.environ.get("SEED", random.randrange(1 << 32)))
    print("SEED", seed)
    chance, expected = random.Random(seed), totals(site)
    latest: dict[tuple[str, int, str], dict[str, int]] = {}
    for _ in range(40):
        node, url = chance.choice("abc") * 16, chance.choice("xyz")
        rows = {(chance.choice(MANY[:3]), chance.randrange(3)): chance.randrange(1, 1000) for _ in range(4)}
        for (name, ago), clicks in rows.items():
            latest.setdefault((name, ago, node), {})[url] = clicks
        page = {"node": node, "usage": [row(name, 0, clicks, ago) for (name, ago), clicks in rows.items()]}
        assert ask(site, {"op": "usage-store", "url": url, "page": page}) == {"own": False}
    for (name, _, _), by_url in latest.items():
        expected[name] = (expected[name][0], expected[name][1] + max(by_url.values()))
    assert totals(site) == expected


def test_takedown(site: Site) -> None:
    before = totals(site)
    site.fedcat("hide", "nbs/rice", "--reason", "legal")
    report(site, "rice", client="192.0.2.9")
    assert "rice" not in totals(site) and "rice" not in json.dumps(served(site))
    site.fedcat("unhide", "nbs/rice")
    site.fedcat("withdraw", "tea", "--force-new-log")
    report(site, "tea", client="192.0.2.9")
    site.stop_node()
    site.fedcat("backup", site.work / "backup")
    site.start_node()
    assert totals(site) == before and list((site.work / "backup").glob("**/usage/nbs/own"))
    [tea] = [one for one in ask(site, {"op": "usage"})["listings"] if one["id"] == "tea"]
    assert (tea["title"], tea["withdrawn"]) == ("Title of tea", True)
    site.fedcat("withdraw", "rice", "--erase", "--force-new-log")
    assert "rice" not in totals(site, erased=before["rice"]) and "rice" not in json.dumps(served(site))
    site.stop_node()
    site.start_node()
    wait_for(lambda: not any(record("rice") in path.read_bytes() for path in site.dir.glob("usage/nbs/*")), "the sweep")
    assert "rice" not in totals(site, erased=before["rice"])


def main() -> None:
    alias, liar, site, uni = Peer(), Peer(), Site(start=False), Site(start=False)
    site.others = ("uni=University,country=TZ", f"alias=Alias,country=UG,address={alias.url}",
                   f"liar=Liar,country=RW,address={liar.url}")
    uni.dir = site.dir.with_name("uni")
    with site:
        try:
            site.publish([{"id": name, "listing": {"title": {"en": f"Title of {name}"}, "distribution": [
                {"downloadURL": "https://example.org/data.csv"}]}} for name in ("rice", "tea", "coffee", ODD, *MANY)],
                "--force-new-log")
            site.start_node("--log-level=debug")
            run_tests(site=site, uni=uni, alias=alias, liar=liar, in_order=True)
        finally:
            uni.stop_node()
            shutil.rmtree(uni.work)


if __name__ == "__main__":
    main()

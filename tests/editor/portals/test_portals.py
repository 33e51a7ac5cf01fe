#!/usr/bin/env python3
"""The Sources pages, and portals that are connected in the editor."""
from __future__ import annotations

import contextlib
import pathlib
import select
import socket
import socketserver
import re
import subprocess
import sys
import threading
import time
from collections.abc import Iterator

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, Browser, Page, Site, wait_for  # noqa: E402
from runner import run_tests, using  # noqa: E402
from review.reviewing import ids, press  # noqa: E402
from uploading import listings, publish, review  # noqa: E402
from portals.connecting import ALLOW, PASSWORD, Host, Portal, connect, fetched, titles  # noqa: E402

EACH_RUN = "Make a draft for each run"


@contextlib.contextmanager
def harvester(site: Site) -> Iterator[None]:
    (site.work / ".netrc").write_text("default login operator password secret\n")
    process = subprocess.Popen([BUILD / "fedcat", "harvest", "--dir", site.dir, *ALLOW],
                               env={**site.environment, "HOME": str(site.work)})
    try:
        yield
    finally:
        site.stop(process)


@contextlib.contextmanager
def hosting() -> Iterator[dict[str, object]]:
    with Host() as site:
        yield {"site": site, "browser": site.sign_in("steward"), "portal": Portal("127.0.0.1")}


@contextlib.contextmanager
def one_person() -> Iterator[dict[str, object]]:
    with Site() as site:
        yield {"site": site, "browser": site.sign_in("steward"), "portal": Portal("127.0.0.1")}


@contextlib.contextmanager
def two_people() -> Iterator[dict[str, object]]:
    with Site("--two-people", "yes") as site:
        yield {"site": site, "portal": Portal("127.0.0.1")}


def edit_title(site: Site, key: str, title: str) -> None:
    listing = listings(site)[key]
    site.publish([{"id": key, "listing": {**listing, "title": dict.fromkeys(listing["title"], title)}}])


def test_refusals(site: Site, browser: Browser) -> None:
    portal, other = Portal("127.0.0.1"), Portal("127.0.0.2")
    for url in (f"file://{site.work}/list.csv", f"{site.work}/list.csv", "", portal.url.replace("//", "//a:b@")):
        assert connect(browser, url).status == 422, url
    portal.next = other.url
    for path, allowed in (("/data.json", "no"), ("/moved", "given"), ("/data.json", "given")):
        page = connect(browser, portal.url + path)
        assert page.all("#unattended"), page
        site.fedcat("harvest", "--once", "--private-addresses", allowed)
        page = browser.get(page.url)
        assert "private network" in page.text, page
        assert bool(portal.authorizations) == (allowed == "given") and not other.authorizations
        assert page.submit("Discard the draft").status == 200
    site.fedcat("harvest", "--once", status=3)


def test_runs(site: Site, browser: Browser, portal: Portal) -> None:
    with harvester(site):
        page = review(fetched(connect(browser, portal.url + "/data.json")))
        assert browser.get("/sources/portal").status == 404 and not titles(site)
        publish(page)
        assert set(titles(site)) == {"Wells", "Rivers"}
        assert connect(browser, portal.url + "/data.json").path == "/sources/portal"
        page = browser.get("/sources/portal")
        assert not page.all("#unattended")
        edit_title(site, titles(site)["Wells"], "Edited wells")
        portal.titles = ["Boreholes", "Rivers", "Lakes"]
        page.submit("Run now")
        page = browser.wait(page.url, lambda now: now.all(".task-decision") and "1 new dataset" in now.text)
        for task in (one.all(".task-decision")[0].text for one in (page, browser.get("/"))):
            assert task.startswith("1 dataset needs your decision portal · Edited wells") and "(Title)" in task, task
            assert "/title" not in task, task
        assert set(titles(site)) == {"Edited wells", "Rivers", "Lakes"}
    assert not any(portal.authorizations)
    portal.authorizations.clear()
    assert site.fedcat("harvest", "--once", status=None).returncode != 0 and not portal.authorizations
    for path in ("/", "/sources", "/sources/portal"):
        task = browser.get(path).all(".task-outage")[0]
        assert task.text.startswith("The portal could not be read portal"), task.text
        assert [button.text for button in task.all("button")] == ["Try again"]


def submit(page: Page, action: str, values: dict[str, str]) -> Page:
    return next(form for form in page.forms if form.element.attrs.get("id") == action).submit(
        values, button="Review changes")


def erase(site: Site, listing: str) -> None:
    """Return once new files are dated after the erasure, because the editor deletes spool files of the same second."""
    def date_new_file() -> int:
        (site.work / "clock").touch()
        return int((site.work / "clock").stat().st_mtime)

    site.fedcat("withdraw", listing, "--erase")
    erased = int(time.time())
    wait_for(lambda: date_new_file() > erased, "the second after the erasure")


def test_changes(site: Site, browser: Browser) -> None:
    page = browser.get("/sources/portal")
    assert submit(page, "defaults", {"country": "no code"}).status == 422
    publish(submit(page, "defaults", {"email": "data@example.org", "publisher": "Water Board", "country": "KE"}))
    assert submit(page, "settings", {"every": "3600"}).status == 409
    draft = submit(browser.get(page.url), "settings", {"every": "3600"})
    assert site.json("harvests")["harvests"][0]["every"] == 86400
    publish(draft)
    assert site.json("harvests")["harvests"][0]["every"] == 3600

    page.submit("Fetch and review")
    site.fedcat("harvest", "--once", *ALLOW)
    assert listings(site)[titles(site)["Rivers"]]["contact"] == [{"email": "data@example.org"}]
    assert any(b"Lakes" in path.read_bytes() for path in site.dir.glob("spool/result*"))
    erase(site, titles(site)["Lakes"])
    wait_for(lambda: not list(site.dir.glob("spool/result*")), "an empty spool")
    assert "Erased" in browser.get(page.url).all("#held")[0].text
    publish(submit(browser.get(page.url), "remove", {}))
    assert browser.get(page.url).status == 404 and set(titles(site)) == {"Edited wells", "Rivers"}


def test_paged_table(site: Site, browser: Browser, portal: Portal) -> None:
    page = connect(browser, portal.url + "/paged.csv")
    site.fedcat("harvest", "--once", *ALLOW)
    publish(review(fetched(page)))
    assert "0 new, 0 changed, 0 withdrawn" in site.fedcat("harvest", "--once", *ALLOW).stdout
    assert "Soil" in titles(site) and "Salaries" not in titles(site)
    page = browser.get("/sources").click("portal2")
    assert "Publish on portal? no" in page.all("#held")[0].text, page
    assert "Publish on portal?" in page.all("#columns")[0].text, page
    assert "Publish on portal?" in site.fedcat("source", "show", "portal2").stdout.partition("Visibility")[0]
    publish(submit(page, "remove", {}))


def test_pending_withdrawals(site: Site, browser: Browser, portal: Portal) -> None:
    """Refused withdrawals are named, survive an outage, and end with a complete run."""
    def run(table: str, *options: str) -> list[str]:
        portal.table = table
        site.fedcat("harvest", "--once", *options, status=None)
        return [task.text for task in browser.get("/").all(".task-missing")]

    before, url = portal.table, portal.url + "/many.csv"
    rows = ["id,title,description\n"] + [f"m{i:02},Census {i:02},Households in district {i}\n" for i in range(40)]
    portal.table = "".join(rows)
    site.fedcat("publish", url, "--source", "many", "--accept-layout", *ALLOW)
    site.fedcat("source", "set", "many", "--url", url, "--every", "1d")
    tasks = run("".join(rows[:16]), *ALLOW)
    assert len(tasks) == 1 and tasks[0].startswith("25 datasets are no longer in their source many · Census"), tasks
    named = set(re.findall(r"Census (\d+)", tasks[0]))
    assert len(named) == 20 and min(named) >= "15", tasks
    page = browser.get("/sources/many")
    assert "fedcat" not in page.text and not page.all(".task-unfinished") and not page.all(".task-outage"), page
    assert run("".join(rows)) == tasks and browser.get(page.url).all(".task-outage")
    assert run("".join(rows), *ALLOW) == [] and not browser.get(page.url).all(".tasks")
    assert run("".join(rows[:16]), *ALLOW)
    page = browser.get("/").submit("Decide")
    site.fedcat("harvest", "--once", *ALLOW, status=None)
    page = review(fetched(page))
    page = page.form("take missing").submit(button="take missing")
    publish(page, {"number": "25"})
    assert "Census 15" not in titles(site) and not browser.get("/sources/many").all(".tasks")
    site.fedcat("source", "remove", "many")
    portal.table = before


def test_section(site: Site, browser: Browser, portal: Portal) -> None:
    """The listings were published as an earlier release's harvester did."""
    url = portal.url + "/list.csv?key=hunter2"
    portal.table = "id,title,description,version\nrain,Rainfall,Daily rainfall,1\n"
    site.fedcat("publish", url, "--prefix", "t-", *ALLOW)
    (site.dir / "config").write_text(f"[harvest table]\nurl = {url}\nprefix = t-\nprivate-addresses = yes\n")
    assert "0 new, 0 changed, 0 withdrawn" in site.fedcat("harvest", "--once").stdout
    edit_title(site, "t-rain", "Edited rainfall")
    portal.table = portal.table.replace(",1", ",2")
    site.fedcat("harvest", "--once")
    assert listings(site)[titles(site)["Edited rainfall"]]["version"] == "2"
    page = browser.get("/sources/table")
    assert page.status == 200 and not page.forms and "hunter2" not in page.text, page
    token = browser.get("/sources/new/portal").form().fields["_token"]
    refusal = browser.post(page.url, {"action": "remove", "_token": token})
    assert refusal.status == 403 and "configuration file" in refusal.text, refusal
    (site.dir / "config").write_text(f"[harvest renamed]\nurl = {url}\nprefix = t-\nprivate-addresses = yes\n")
    portal.table = portal.table.replace(",2", ",3")
    assert "0 new, 1 changed" in site.fedcat("harvest", "--once").stdout
    publish(submit(browser.get(page.url), "remove", {}))
    assert browser.get(page.url).status == 404 and "Edited rainfall" in titles(site)

    portal.table = "id,title,description,version\nrain,Storms,Daily storms,3\n"
    site.fedcat("publish", url, "--prefix", "u-", *ALLOW)
    edit_title(site, "u-rain", "Gales")  # before the section's first run
    (site.dir / "config").write_text(f"[harvest late]\nurl = {url}\nprefix = u-\nprivate-addresses = yes\n")
    assert "0 new, 0 changed" in site.fedcat("harvest", "--once").stdout and "Gales" in titles(site)
    portal.table = portal.table.replace("Storms", "Floods")
    assert "lists conflicts" in site.fedcat("harvest", "--once").stdout
    task = browser.get("/sources/late").all(".task-decision")[0].text
    assert "Gales" in task and "(Title)" in task, task
    (site.dir / "config").write_text("")


def test_hosted(site: Site, portal: Portal) -> None:
    def sign(*arguments: object) -> None:
        subprocess.run([BUILD / "fedcat", *map(str, arguments), "--dir", site.dir.parent / "ngo"], check=True,
                       stdout=subprocess.DEVNULL, env=site.environment)

    def run() -> list[str]:
        assert "ngo.portal: fetched" in site.fedcat("harvest", "--once", *ALLOW).stdout
        wait_for(lambda: not list(site.dir.glob("spool/run*")), "the editor to read the run")
        return [link.attrs["href"] for link in browser.get("/hosted/ngo/sources").all("a") if "draft" in link.text]

    url, table = portal.url + "/list.csv", portal.table
    sign("publish", url, "--force-new-log", *ALLOW)
    sign("bundle", "export", site.work / "bundle")
    site.fedcat("bundle", "import", site.work / "bundle")
    site.fedcat("host", "add", "ngo")
    browser = site.visitor()
    invitation = site.fedcat("editor", "invite", "steward", "--role", "approver", "--member", "ngo").stdout.strip()
    browser.get(invitation).submit("Save the password", {"password": PASSWORD, "repeat": PASSWORD})
    page = connect(browser, url, "/hosted/ngo")
    site.fedcat("harvest", "--once", *ALLOW)
    publish(fetched(page))  # it adopts the listing, so nothing needs a signature
    assert run() == []
    portal.table = table.replace("Daily", "Hourly")
    first = run()
    assert len(first) == 1 and "1 changed dataset" in browser.get(first[0]).text and run() == first
    portal.table = table.replace("Daily", "Monthly")
    second = run()
    assert len(second) == 1 and second != first
    portal.table = table
    assert run() == []

    # The harvests stop when the member starts its own node.
    ports = dict(re.findall(r"(?m)^(\w+).*:(\d+)", (site.dir / "addresses").read_text()))
    sign("member", "set", "--via", f"http://127.0.0.1:{ports['http']}")
    own = subprocess.Popen([BUILD / "fedcatd", f"--dir={site.dir.parent}/ngo", "--listen=127.0.0.1:0",
                            "--http=127.0.0.1:0", f"--peers={site.member}@127.0.0.1:{ports['gossip']}"],
                           env=site.environment)
    try:
        wait_for(lambda: "moved" in site.fedcat("host").stdout, "the move")
    finally:
        site.stop(own, False)
    assert "no harvests" in site.fedcat("harvest", "--once", *ALLOW, status=3).stderr


@using(one_person, fresh=True)
def test_separate_cache(site: Site, portal: Portal) -> None:
    url = portal.url + "/cached.csv"
    site.fedcat("publish", url, "--source", "cached", "--accept-layout", *ALLOW)
    site.fedcat("source", "set", "cached", "--url", url, "--every", "1d")
    for expected in (None, '"1"'):
        portal.validators.clear()
        site.fedcat("harvest", "--once", *ALLOW)
        assert portal.validators[0] == expected, portal.validators
    site.fedcat("publish", url, "--source", "twin", "--accept-layout", "--yes", *ALLOW)
    site.fedcat("source", "set", "twin", "--url", url, "--every", "1d")
    for name, count in (("twin", 3), ("cached", 0)):  # the result and two caches
        site.fedcat("source", "remove", name)
        files = [path for path in (site.dir / "harvest").rglob("*") if path.is_file()]
        assert sum(url.encode() in path.read_bytes() for path in files) == count, files


@contextlib.contextmanager
def only_one_commit(site: Site) -> Iterator[None]:
    """Relay the editor's requests to the node, and disconnect at the second source-commit."""
    path, moved = site.dir / "publish/sock", site.dir / "publish/moved"

    class Relay(socketserver.BaseRequestHandler):
        def handle(self) -> None:
            sent = b""
            with socket.socket(socket.AF_UNIX) as node:
                node.connect(str(moved))
                while data := (ready := select.select([node, self.request], [], [])[0][0]).recv(1 << 20):
                    sent += b"" if ready is node else data
                    if sent.count(b"source-commit") > 1:
                        return
                    (self.request if ready is node else node).sendall(data)

    path.rename(moved)
    with socketserver.ThreadingUnixStreamServer(str(path), Relay) as server:
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield
        server.shutdown()
    moved.rename(path)


@using(one_person, fresh=True)
def test_interrupted_holds(site: Site, browser: Browser, portal: Portal) -> None:
    """A new portal, and then a new address, take effect only with the last hold."""
    def addresses() -> list[str]:
        return [source["portal"]["url"] for source in site.json("source")["sources"] if source.get("portal")]

    for name in ("a", "b"):
        url, before = f"{portal.url}/{name}.csv", addresses()
        portal.table = "id,title,description,Publish on portal?\nopen,Lakes,Depths,yes\n" + "".join(
            f"{name}{i},Survey {name}{i},Results of {name}{i},no\n" for i in range(1500))  # two requests
        page = submit(browser.get("/sources/portal"), "settings", {"url": url}) if before else connect(browser, url)
        with harvester(site):
            page = review(fetched(page))
        with only_one_commit(site):
            page.submit("Publish")
            page = browser.wait(page.url, lambda now: "Publishing did not finish" in now.text)
        assert addresses() == before
        publish(page)
        assert addresses() == [url]


@using(two_people, fresh=True)
def test_two_people(site: Site, portal: Portal) -> None:
    def approve(page: Page) -> None:
        before = site.json("source")
        refusal = ann.post(page.path + "/publish", page.form("Submit for approval").pairs)
        assert refusal.status == 403 and "Two different people" in refusal.text and site.json("source") == before
        publish(cai.get(page.path))
        assert site.json("source") != before

    ann, ben, cai = (site.sign_in(name) for name in ("ann", "ben", "cai"))
    with harvester(site):
        approve(review(fetched(connect(ann, portal.url + "/data.json"))))
        approve(submit(ann.get("/sources/portal"), "settings", {"every": "3600"}))
        approve(review(fetched(submit(ann.get("/sources/portal"), "settings", {"url": portal.url + "/data.json?b"}))))
        page = connect(ann, portal.url + "/list.csv")
        page = review(fetched(ben.get(page.url)))  # ann stays an author, although ben chose the columns
        approve(ann.get(page.url))
    refusal = site.fedcat("source", "set", "portal", "--url", portal.url.replace("//", "//a:b@"), status=None)
    assert refusal.returncode != 0 and "password" in refusal.stderr
    # A source that is removed while it waits for its turn does not run.
    portal.pending.append(lambda: approve(submit(ann.get("/sources/portal2"), "remove", {})))
    assert "portal2" not in site.fedcat("harvest", "--once", *ALLOW).stdout
    assert ann.get("/sources/portal2").status == 404


@using(two_people, fresh=True)
def test_draft_for_each_run(site: Site, portal: Portal) -> None:
    ann, ben = site.sign_in("ann"), site.sign_in("ben")
    page = connect(ann, portal.url + "/list.csv")
    site.fedcat("harvest", "--once", *ALLOW)
    page = ben.get(review(fetched(page)).path)
    assert "published automatically" in page.text, page
    page = page.submit(EACH_RUN)
    assert "published automatically" not in page.text and not listings(site), page
    review(ann.get(page.path + "/columns"), {"language": "fr"})
    publish(ben.get(page.path))
    publish(ben.get(submit(ann.get("/sources/portal"), "settings", {"every": "3600"}).path))
    site.fedcat("source", "set", "portal", "--every", "2h")

    portal.table = portal.table.replace("Daily", "Hourly")
    site.fedcat("harvest", "--once", *ALLOW)
    wait_for(lambda: not list(site.dir.glob("spool/run*")), "the editor to read the run")
    assert "Hourly" not in str(listings(site))
    page = ben.get("/sources/portal").click("Open the draft").submit(EACH_RUN)
    assert ben.post(page.path + "/publish", page.form("Submit for approval").pairs).status == 403
    publish(ann.get(page.path))
    assert "Hourly" in str(listings(site))
    portal.table = portal.table.replace("Hourly", "Weekly")
    assert "1 changed" in site.fedcat("harvest", "--once", *ALLOW).stdout


@using(two_people, fresh=True)
def test_restrictions_in_drafts(site: Site, portal: Portal) -> None:
    """A run's draft has no author, but whoever confirms a change in it becomes one."""
    def run(year: int, first: str, second: str, more: str = "") -> Page:
        portal.table = table.format(year, first, second) + more
        site.fedcat("harvest", "--once", *ALLOW)
        wait_for(lambda: not list(site.dir.glob("spool/run*")), "the editor to read the run")
        return ben.get("/sources/portal").click("Open the draft")

    def access() -> list[str | None]:
        return [listing.get("accessRights") for _, listing in sorted(listings(site).items())]

    ann, ben = site.sign_in("ann"), site.sign_in("ben")
    table = "id,title,access rights,Publish on portal?\n1,Farms {},{},yes\n2,Herds,{},yes\n"
    portal.table = table.format(2020, "restricted", "restricted")
    page = connect(ann, portal.url + "/list.csv")
    site.fedcat("harvest", "--once", *ALLOW)
    publish(ben.get(review(fetched(page)).path).submit(EACH_RUN))
    publish(run(2021, "", "public"))
    assert access() == ["restricted"] * 2 and "2021" in str(listings(site))

    page = run(2022, "", "public")
    for name in ("absent", "loosened"):
        page = press(page, "take", name, *ids(page, name))
    page = run(2022, "", "public")  # the same input keeps the draft and its authors
    assert ben.post(page.path + "/publish", page.form("Submit for approval").pairs).status == 403
    assert access() == ["restricted"] * 2
    publish(ann.get(page.path))
    assert access() == [None, "public"]
    assert "ask Jo" in run(2022, "", "public", "3,Keys,,ask Jo\n").text


if __name__ == "__main__":
    run_tests(hosting, in_order=True)

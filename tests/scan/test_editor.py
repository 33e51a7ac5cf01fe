#!/usr/bin/env python3
"""Scans that are requested in the editor and run by `fedcat scan --watch`."""
import base64
import json
import os
import subprocess
import threading

from files import OPTIONS, TABLE, File, Server
from client import BUILD, Page, Site, wait_for
from scanning import digest, publish, sha256

START, PASSWORD = "Scan and publish", "a password that is long enough"


class Host(Site):
    others = ("ngo=Water Network,country=MW",)


def events(site: Site) -> list[tuple[str, str]]:
    lines = map(json.loads, (site.dir / "editor/audit.jsonl").read_text().splitlines())
    return [(line["action"], line["user"]) for line in lines if line["action"].startswith("scan")]


def check_scan(site: Site, server: Server) -> None:
    gate = threading.Event()
    publish(site, [server.dataset("a.csv", File(gate=gate)), {**server.dataset("gone"), "identifier": "<b>"}])
    amina, editor = site.sign_in("amina"), site.sign_in("baraka", "editor")
    page = editor.get("/scan")
    assert "No scan has been started" in page.text and START not in page.text, page
    assert editor.post("/scan", {"_token": editor.get("/upload").form("/upload").fields["_token"]}).status == 403

    page = amina.get("/settings").click("File scan").submit(START)
    assert "waiting to start" in page.text and page.headers["Refresh"] and START not in page.text, page
    os.utime(site.dir / "scan/request", (1000, 1000))
    assert "has not started" in amina.get("/scan").text
    watcher = subprocess.Popen([BUILD / "fedcat", "scan", "--watch", "0", *OPTIONS, "--dir", site.dir],
                               env=site.environment, stdout=subprocess.DEVNULL)
    try:
        wait_for(lambda: any(name == "a.csv" for name, _ in server.requests), "the download")
        assert " of 2" in amina.get("/scan").text and amina.get("/scan").all("progress")
        gate.set()
        page = amina.wait("/scan", lambda page: "last scan ended" in page.text)
        assert "New files: 1." in page.text and not page.headers["Refresh"] and digest(site, "a.csv"), page
        assert "<b> The file was not found." in page.all("#scan-problems")[0].text, page
        assert "1 file has a problem" in amina.get("/").all("#scan-problems")[0].text
        page.submit(START)
        amina.wait("/scan", lambda page: "Unchanged: 1." in page.text)
    finally:
        gate.set()
        status = site.stop(watcher)
    assert status == 0 and events(site) == [("scan-start", "amina")] * 2


def check_two_people(site: Site) -> None:
    site.stop_editor()
    site.start_editor("--two-people", "yes")
    chen, dalia = site.sign_in("chen"), site.sign_in("dalia")
    form = chen.get("/scan").form("Propose a scan")
    assert "chen proposed" in form.submit().text and START not in chen.get("/scan").text
    assert form.submit().status == 403
    assert "proposed" not in dalia.get("/scan").submit("Cancel").text
    form.submit()
    assert not (site.dir / "scan/request").exists()
    dalia.get("/scan").submit(START)
    assert (site.dir / "scan/request").exists()
    assert events(site)[2:] == [("scan-propose", "chen"), ("scan-cancel", "dalia"), ("scan-propose", "chen"),
                                ("scan-start", "dalia")]


def check_proposed_rescan(site: Site, server: Server) -> None:
    request = site.dir / "scan/request"

    def change_date(date: str) -> None:
        site.fedcat("scan", *OPTIONS)
        assert digest(site, "b.csv") and not request.exists()
        publish(site, [{**server.dataset("b.csv"), "modified": date}])

    for line in site.fedcat("export", "--format", "native").stdout.splitlines():
        site.fedcat("withdraw", json.loads(line)["id"])
    publish(site, [server.dataset("b.csv", File())])
    site.stop_editor()
    change_date("2025-01-01")
    site.start_editor("--two-people", "yes")
    page = site.sign_in("farida").wait("/scan", lambda page: "fedcat publish proposed" in page.text)
    assert not request.exists()
    page.submit(START)
    assert request.exists() and events(site)[-2:] == [("scan-propose", "fedcat publish"), ("scan-start", "farida")]
    site.stop_editor()
    site.start_editor()
    change_date("2025-02-01")
    assert request.exists()


def check_hosted(site: Host, server: Server) -> None:
    (site.dir / "scan/request").unlink()
    site.fedcat("host", "add", "ngo")
    table, bundle = site.work / "ngo.csv", site.work / "ngo.bundle"

    def as_member(*command: object) -> None:
        subprocess.run([BUILD / "fedcat", *map(str, command), "--dir", site.dir.parent / "ngo"], check=True,
                       stdout=subprocess.DEVNULL, env=site.environment)

    def sign(*command: object) -> None:
        as_member(*command)
        as_member("bundle", "export", bundle)
        site.fedcat("bundle", "import", bundle)

    # The server acts as a proxy, and itself answers for this address, which is reserved for documentation.
    public = "http://192.0.2.1/rice.csv"
    server.files[public[1:]] = File()
    site.environment.update(http_proxy=server.url(""), no_proxy="", NO_PROXY="")
    table.write_text(f"id,title,download url\nrice,Rice,{public}\nlocal,Local,{server.url('local.csv')}\n")
    sign("publish", table, "--force-new-log")
    browser = site.visitor()
    link = site.fedcat("editor", "invite", "eve", "--role", "approver", "--member", "ngo").stdout.strip()
    browser.get(link).submit("Save the password", {"password": PASSWORD, "repeat": PASSWORD})

    def run() -> Page:
        assert "waiting to start" in browser.get("/hosted/ngo/scan").submit("Scan files").text
        assert not (site.dir / "scan/request").exists()
        site.fedcat("scan", "--hosted", *OPTIONS, "--tries", "1")
        return browser.wait("/hosted/ngo/scan", lambda page: not page.headers["Refresh"])

    first = run().link("Review and sign")
    page = run()
    assert "private" in page.all("#scan-problems")[0].text, page
    assert {name for name, _ in server.requests} == {public[1:]}
    assert browser.get(first).status == 404 and not digest(site, "ngo/rice")
    draft = page.click("Review and sign")
    assert "1 changed dataset" in draft.text and "county" in draft.click("Show all changes").text, draft
    form = draft.form("/publish")
    form.submit()
    batch = browser.post(draft.path + "/sign", form.fields).body
    change, = json.loads(batch)["changes"]
    assert sha256(TABLE).encode() in base64.b64decode(change["body"]), batch
    browser.post(draft.path + "/stop", form.fields)

    for _ in range(2):
        run()
    assert "daily limit" in run().text
    assert "waiting" not in browser.post("/hosted/ngo/scan", form.fields).text
    state = site.dir / "scan/member.ngo"

    # A batch that drops results schedules a scan, which waits for the quota.
    sign("scan", "rice", *OPTIONS)
    assert digest(site, "ngo/rice")
    table.write_text(f"id,title,download url,modified\nrice,Rice,{public},2025-01-01\n")
    as_member("publish", table, "--force-new-log", "--map", "modified=modified")
    as_member("bundle", "export", site.work / "batch", "--since", bundle, "--member", "ngo")
    signed = base64.b64encode((site.work / "batch").read_bytes()).decode()
    response = browser.post("/hosted/ngo/signing/batch", {"_token": form.fields["_token"], "bundle": signed})
    assert response.status == 200 and not digest(site, "ngo/rice"), response.body
    assert "daily limit" in browser.get("/hosted/ngo/scan").text
    for used in list(state.glob("spool/*"))[:2]:
        os.utime(used, (1000, 1000))
    wait_for((site.dir / "scan/spool/request.ngo.").exists, "the request")
    site.fedcat("scan", "--hosted", *OPTIONS, "--tries", "1")
    page = browser.wait("/hosted/ngo/scan", lambda page: not page.headers["Refresh"])
    assert "Review and sign" in page.text and "Scan files" in page.text, page

    sign("withdraw", "rice", "--erase", "--force-new-log")
    wait_for(lambda: not list(state.glob("scan/*")), "the erasure")
    assert "Review and sign" not in browser.get("/hosted/ngo/scan").text
    assert not [path for path in site.dir.glob("editor/hosted/ngo/drafts/*/*") if b"county" in path.read_bytes()]


def main() -> None:
    with Host() as site:
        check_scan(site, Server())
        check_two_people(site)
        check_proposed_rescan(site, Server())
        check_hosted(site, Server())


if __name__ == "__main__":
    main()

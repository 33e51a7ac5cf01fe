#!/usr/bin/env python3
"""Approvers publish with a kept key from browsers without JavaScript, and an admin downloads it."""
from __future__ import annotations

import json
import pathlib
import socket
import sys
import time
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page, Site, wait_for  # noqa: E402
from inboxing import InboxSite  # noqa: E402
from officer import ask  # noqa: E402
from runner import run_tests  # noqa: E402
from hosted.enrolling import PASSWORD, SPEC, accept, run_suggestion, waiting  # noqa: E402
from public_pages import portal  # noqa: E402
from hosted.kept_member import BASE, REVIEW, admit_lab, details, prepare, publish  # noqa: E402

DOWNLOAD = f"{BASE}/key/download"
PASSPHRASE = dict.fromkeys(("passphrase", "repeat"), "seven boats cross the lake")


def member(site: Site, name: str = "ngo") -> Any:
    return next(one for one in site.json("members")["members"] if one["name"] == name)


def entries(site: Site, name: str) -> str:
    result = site.fedcat("log", "--member", name, "--checkpoints", "--json", status=None)
    assert result.returncode == 0 or name != "ngo", result  # the other logs may be empty
    return result.stdout


def sign_in(site: Site, name: str) -> Browser:
    return site.visitor().get(f"{BASE}/sign-in").submit("Sign in", {"name": name, "password": PASSWORD}).browser


def invite(site: Site, name: str, role: str) -> Page:
    link = site.json("editor", "invite", name, "--role", role, "--member", "ngo", "--email", f"{name}@ngo.example")
    return accept(site.visitor(), link["link"])


def post(user: Browser, path: str, **fields: str) -> Page:
    return user.post(path, {"_token": user.get(f"{BASE}/account").forms[0].fields["_token"], **fields})


def account_file(site: Site, name: str) -> pathlib.Path:
    return next(path for path in (site.dir / "editor/hosted/ngo/accounts").iterdir()
                if path.stat().st_size and json.loads(path.read_text())["name"] == name)


def recipients(site: Site, kind: str) -> set[str]:
    return {message["to"] for message in site.queued_mail() if message["kind"] == kind}


def test_joining(site: Site) -> None:
    choice = accept(site.visitor(), site.fedcat("host", "invite", SPEC).stdout)
    assert choice.all("#short-name")[0].text == "ngo" and not choice.all("#wanted-name"), choice
    assert choice.click("Keep the key in this browser").all("#new-passphrase")
    page = choice.submit("Let your host keep the key")
    [request] = waiting(site)
    assert "passphrase" not in page.text.lower() and page.all("#waiting"), page
    choice.submit("Let your host keep the key")
    assert waiting(site) == [request] and "Its host keeps this key" in site.fedcat("host", "request").stdout
    assert page.browser.get(DOWNLOAD).all("#waiting") and page.browser.get(f"{BASE}/key/open").all("#waiting")
    (site.dir / "editor/register.json").write_text(
        '{"ngo": {"title": "Water Network", "other_title": "Réseau"},'
        ' "lab": {"member": true, "other_title": "Laboratoire"}}')
    run_suggestion(site)
    home = page.browser.get(f"{BASE}/").submit("Continue")
    assert "first dataset" in home.text and not home.all("#key-missing"), home
    assert details(site)["custody"]["fingerprint"] == request[1][:16]
    assert details(site)["inbox"].rstrip("/") == site.ready["inbox"] + BASE, details(site)
    assert details(site)["other_title"] == "Réseau"


def test_two_approvers(site: Site) -> None:
    others = [entries(site, name) for name in ("nbs", "lab")]
    for name, role in ("ann", "admin"), ("bob", "approver"):
        assert invite(site, name, role).path == f"{BASE}/"
        publish(prepare(sign_in(site, name), f"Wells of {name}"))
    assert member(site)["live"] == 2
    public = portal(site).get("/listing/ngo/wells-of-ann")
    assert "Water Network Réseau" in public.all("p.by")[0].text and public.text.count("Réseau") == 1, public
    bob = sign_in(site, "bob")
    assert not bob.get(f"{BASE}/colleagues").all("#needs-key")
    publish(publish(prepare(bob, "Mistake")).submit("Undo"))
    publish(bob.get(f"{BASE}/listing/withdraw", {"id": "wells-of-ann"}).submit(REVIEW, {"reason": "Outdated"}))
    publish(bob.get(f"{BASE}/listing/erase", {"id": "mistake"}).submit(REVIEW, {"confirm": "on"}))
    assert member(site)["live"] == 1
    page = bob.get(f"{BASE}/member").submit("Publish the details", {"contact": "data@ngo.example", "interval": "30"})
    assert "The details are published" in page.text and details(site)["interval"] == 30, page
    before = entries(site, "ngo")
    assert "You have confirmed" in bob.get(f"{BASE}/").submit("Confirm that the datasets are current").text
    assert entries(site, "ngo") != before and "custody" in details(site)
    assert [entries(site, name) for name in ("nbs", "lab")] == others


def test_busy_node(site: Site) -> None:
    bob = sign_in(site, "bob")
    home, review = bob.get(f"{BASE}/"), prepare(bob, "Rain")
    with socket.socket(socket.AF_UNIX) as run:
        run.connect(str(site.dir / "publish/sock"))
        run.sendall(b"\0\0\0\x12\x81\xa2op\xadpublish-begin")
        assert b"error" not in run.recv(4096)
        page = home.submit("Confirm that the datasets are current")
        assert page.status == 503 and "Try again in a minute" in page.text, page
        assert "Waiting for other changes" in review.form("/publish").submit().text
        assert json.loads(post(bob, f"{review.path}/sign", digest=review.form("/publish").fields["digest"]).body) == {}
        site.stop_editor(kill=True)
    site.start_editor()
    assert "The server was stopped" in (page := bob.get(review.path)).text, page
    publish(page)


def test_download_rules(site: Site) -> None:
    ann, bob = sign_in(site, "ann"), sign_in(site, "bob")
    assert post(bob, DOWNLOAD, step="download", **PASSPHRASE).status == 403
    for passphrase, repeat in ("short", "short"), ("a" * 20, "a" * 20), (PASSPHRASE["repeat"], "other"):
        assert post(ann, DOWNLOAD, step="download", passphrase=passphrase, repeat=repeat).status == 422

    file, now = account_file(site, "ann"), int(time.time())
    stored = json.loads(file.read_text())
    file.write_text(json.dumps(stored | {"sessions": [one | {"created": now - 901} for one in stored["sessions"]]}))
    assert post(ann, DOWNLOAD, step="download", **PASSPHRASE).all("#again")
    file.write_text(json.dumps(stored | {"recovered": now, "recovered_steady": now}))
    assert post(ann, DOWNLOAD, step="download", **PASSPHRASE).all("#restricted")
    erasure = bob.get(f"{BASE}/listing/erase", {"id": "rain"}).submit(REVIEW, {"confirm": "on"})
    page = post(ann, f"{erasure.path}/publish", digest=erasure.form("/publish").fields["digest"])
    assert page.status == 403 and "cannot erase" in page.text, page
    publish(ann.get(f"{BASE}/listing/withdraw", {"id": "rain"}).submit(REVIEW, {"reason": "Wrong"}))
    file.write_text(json.dumps(stored))
    assert not recipients(site, "downloaded") and not ann.get(f"{BASE}/key").all("#downloaded")


def test_two_people(site: Site) -> None:
    ann, bob = sign_in(site, "ann"), sign_in(site, "bob")
    ann.get(f"{BASE}/colleagues").form("/two-people").submit()
    review = prepare(ann, "Lakes")
    submitted = review.submit("Submit for approval")
    assert post(ann, f"{review.path}/publish", digest=review.form("/submit").fields["digest"]).status == 403
    publish(bob.get(submitted.path))

    def is_refused(user: Browser, step: str) -> bool:
        return post(user, DOWNLOAD, step=step, requester="ann", **PASSPHRASE).status == 403

    assert is_refused(ann, "download") and is_refused(bob, "agree")
    ann.get(DOWNLOAD).submit("Submit for approval")
    assert is_refused(ann, "agree") and is_refused(ann, "download") and bob.get(f"{BASE}/").all("#download-waits")
    bob.get(DOWNLOAD).submit("Approve")
    assert is_refused(bob, "download")
    site.fedcat("editor", "role", "bob", "admin", "--member", "ngo")
    assert is_refused(ann, "download")
    sign_in(site, "bob").get(DOWNLOAD).submit("Approve")
    site.fedcat("charter", "propose", "--suspend", "ngo")
    saved = ann.get(DOWNLOAD).submit("Download the file", PASSPHRASE)
    assert json.loads(saved.body)["publicKey"].startswith(details(site)["custody"]["fingerprint"]), saved
    assert is_refused(ann, "download") and ann.get(f"{BASE}/").all("#downloaded")
    assert recipients(site, "downloaded") == {"ann@ngo.example", "bob@ngo.example"}
    queued = site.queued_mail()
    facts = [one["facts"] for one in queued if one["kind"] == "downloaded"]
    assert facts and all(one["account"] == "ann" and one["time"] for one in facts), facts
    assert "Downloaded the key" in ann.get(f"{BASE}/audit").text


def test_entering_custody(site: Site) -> None:
    base = "/hosted/lab"
    user = accept(site.visitor(), site.fedcat("host", "invite", "lab").stdout).browser
    assert user.get(f"{base}/").all("#key-missing") and user.get(f"{base}/key/download").path == f"{base}/key"
    choice = user.get(f"{base}/key").click("Choose who keeps your key")
    assert "Your host will keep the new key" in choice.submit("Let your host keep the key").text
    before = waiting(site)
    choice.submit("Let your host keep the key")
    assert waiting(site) == before and user.get(f"{base}/").all("#key-missing")
    run_suggestion(site)
    wait_for(lambda: user.get(f"{base}/key").all("#kept"), "the new key")
    publish(prepare(user, "Soils", base))
    announced = ask(site.dir, {"op": "act-as", "member": "lab"}, {"op": "member"})["details"]
    assert member(site, "lab")["live"] == 1 and announced["inbox"].rstrip("/") == site.ready["inbox"] + base
    assert announced["other_title"] == "Laboratoire", announced


def test_welcome_ends(site: Site) -> None:
    for name in "pub", "down":
        base = f"/hosted/{name}"
        link = site.fedcat("host", "invite", f"{name}={name},country=KE").stdout
        user = accept(site.visitor(), link).submit("Let your host keep the key").browser
        run_suggestion(site)
        wait_for(lambda: user.get(f"{base}/").all("#admitted"), "the admission")
        if name == "pub":
            publish(prepare(user, "Roads", base))
        else:
            user.get(f"{base}/key/download").submit("Download the file", PASSPHRASE)
        for page in user.get(f"{base}/"), user.get(f"{base}/key"):
            assert not page.all("#admitted") and bool(page.all("#downloaded")) == (name == "down"), page
    page = user.get(f"{base}/key/new").submit("Let your host keep the key")
    assert page.all("#waiting") and not page.all("#last-entry"), page


def main() -> None:
    with socket.socket() as closed, InboxSite(start=False) as site:
        closed.bind(("127.0.0.1", 0))  # mail stays in the queue
        site.options += ["--mail-server", f"smtp://127.0.0.1:{closed.getsockname()[1]}", "--mail-from", "a@example.org"]
        site.start_node("--custody=on")
        admit_lab(site)
        site.start_editor()
        run_tests(in_order=True, site=site)


if __name__ == "__main__":
    main()

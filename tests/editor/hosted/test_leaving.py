#!/usr/bin/env python3
"""Successors, requests for a new key, legal complaints, and the removal of an officer's account."""
from __future__ import annotations

import json
import pathlib
import shutil
import socket
import sys
import urllib.error
import urllib.request
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Form, Page, wait_for  # noqa: E402
from inboxing import InboxSite  # noqa: E402
from officer import URL, Node, Passkey, appoint  # noqa: E402
from runner import run_tests  # noqa: E402
from hosted.enrolling import PASSWORD, SPEC, Key, accept  # noqa: E402

BASE, KEYS, CONTACT = "/hosted/ngo", "/council/keys/ngo", "/council/members/ngo"
CHECK, REPLACED = "Check the motion", "a successor replaces all accounts of Water Network"


class Host(InboxSite, Node):
    """The only council member, which hosts "ngo" but not "moh"."""


def press(page: Page, key: Passkey | None = None, subject: str = "") -> Page:
    """Press the passkey button, optionally signing another subject."""
    data, [form] = page.all("#passkey-controls")[0].attrs, [form for form in page.forms if "nonce" in form.fields]
    fields = {"action": data["data-council"], "subject": subject or data["data-subject"]}
    issued = json.loads(page.browser.post(data["data-url"], {"_token": form.fields["_token"], **fields}).body)
    return form.submit({"nonce": issued["nonce"], **(key or site.passkey).get(issued["challenge"], URL)})


def find(page: Page, selector: str) -> Form:
    return Form(page, page.all(selector)[0])


def problem(page: Page) -> str:
    assert page.status == 422, page
    return page.all("#officer-problem")[0].attrs["data-code"]


def mail(to: str, kind: str) -> list[str]:
    """The links of the queued messages."""
    return [one["link"] for one in site.queued_mail() if (one["to"], one["kind"]) == (to, kind)]


def users() -> list[tuple[str, str]]:
    return [(one["name"], one["role"]) for one in site.json("editor", "users", "--member", "ngo")["users"]]


def signed(key: Key, **changes: str) -> dict[str, str]:
    return {"request": key.request(bytes.fromhex(site.json("status")["federation"]["id"]), **changes)}


def name(address: str) -> str:
    assert press(amina.get(KEYS).submit("Continue", {"email": address})).status == 200
    return mail(address, "successor")[-1]


def create_key(link: str, key: Key) -> Page:
    page = find(site.visitor().get(link), "#result").submit(signed(key))
    return page.submit("Save the password", {"password": PASSWORD, "repeat": PASSWORD})


def sign_in(user: str) -> Browser:
    browser = site.visitor()
    browser.get(f"{BASE}/sign-in").forms[-1].submit({"name": user, "password": PASSWORD})
    return browser


def reads_inbox(browser: Browser) -> bool:
    return browser.get(f"{BASE}/inbox").path == f"{BASE}/inbox"


def waiting(form: str, fingerprint: str) -> Page:
    return find(amina.get(KEYS), form).submit({"fingerprint": fingerprint})


def restore(backup: str, is_lost: bool = False) -> None:
    """With is_lost, only the later charter and entries are left, as peers would supply them."""
    site.stop_editor()
    if is_lost:
        site.fedcat("bundle", "export", site.work / "later")
    site.stop_node()
    charter = (site.dir / "charter").read_bytes()
    if is_lost:
        shutil.rmtree(site.dir)
    site.fedcat("restore", site.work / backup, "--yes")
    if is_lost:
        (site.dir / "charter").write_bytes(charter)
    site.start_node()
    if is_lost:
        site.fedcat("bundle", "import", site.work / "later")
    site.start_editor()


def contact(address: str = "") -> str:
    """The member's contact in the register, after changing it to address."""
    if address:
        [form] = [form for form in amina.get(CONTACT).forms if "email" in form.fields]
        form.submit({"email": address})
    return amina.get(CONTACT).all("#email")[0].attrs["value"]


def test_daemon() -> None:
    def act(action: str, subject: str, **changed: str) -> Any:
        return site.ask("act", **{**site.signed(action, subject), **changed})

    for action, subject, others in (("successor", "ngo a@example.org", ("ngo b@example.org", "moh a@example.org")),
                                    ("cancel-successor", "ngo a@example.org", ("ngo b@example.org",)),
                                    ("hide", "legal nbs/one", ("legal nbs/two", "other nbs/one", "legal nbs")),
                                    ("unhide", "nbs/one", ("nbs/two",))):
        for other in others:
            assert site.ask("act", **{**site.signed(action, subject), "subject": other}).startswith("assertion-invalid")
        assert site.ask("act", **site.signed(action, subject, Passkey())).startswith("assertion-invalid")
        assert site.ask("act", **{**site.signed("vote", subject), "action": action}).startswith("assertion-invalid")
        fields = site.signed(action, subject)
        assert isinstance(site.ask("act", **fields), dict) and site.ask("act", **fields).startswith("nonce-invalid")
    for member in ("moh", "nbs", "nobody", ""):
        assert act("successor", f"{member} a@example.org").startswith("not-hosted")
    for subject in ("legal nbs", "legal nbs/", "legal nobody/one", "legal"):
        assert act("hide", subject).startswith("invalid-change")
    act("hide", "legal nbs/one")
    site.fedcat("hide", "nbs/one", "--reason", "copyright")
    assert act("hide", "legal nbs/one").startswith("already-hidden")
    assert act("unhide", "nbs/one").startswith("not-own-rule")
    site.fedcat("unhide", "nbs/one")
    assert site.json("hidden")["rules"] == []


def test_links(leaver: Browser) -> None:
    assert site.sign_in("ben").get(KEYS).status == 403 and leaver.get(BASE + KEYS).status == 404
    assert not amina.get(KEYS, {"email": "a@example.org, b@example.org"}).all("#passkey-controls")
    page = amina.get(KEYS, {"email": "first@example.org"})
    assert problem(press(page, subject="ngo other@example.org")) == "assertion-invalid"
    assert problem(press(page, Passkey())) == "assertion-invalid"
    assert not leaver.get(BASE).all("#succession") and not mail("first@example.org", "successor")
    first, visitor = name("first@example.org"), site.visitor()
    assert "first@example.org" in leaver.get(BASE).all("#succession")[0].text
    assert mail("old@example.org", "successor_named") and not visitor.get(first).all("#succession")
    form = find(visitor.get(first), "#result")
    for fields in ({"request": ""}, signed(original), signed(Key(site, "stranger"), name="moh")):
        assert form.submit(fields).status == 400
    site.fedcat("backup", site.work / "named")
    second = name("second@example.org")
    assert visitor.get(first).status == 404 and visitor.get(second).status == 200
    file = site.dir / "editor/hosted/ngo/successor.json"
    record = json.loads(file.read_text())
    file.write_text(json.dumps({"named": {**record["named"], "expires": 1}}))
    assert visitor.get(second).status == 404 and "has expired" in amina.get(KEYS).text
    third = name("third@example.org")
    assert not (site.dir / "editor/hosted/ngo/invitation").exists()
    key = Key(site, "third")
    create_key(third, key)
    preview = waiting("#successor-ngo", key.fingerprint)
    page = amina.get(KEYS)
    for refused in (find(page, "#cancel-form").submit(), press(page, Passkey()),
                    press(page, subject="ngo second@example.org")):
        assert problem(refused) == "assertion-invalid" and leaver.get(BASE).all("#succession")
    assert not press(page).all("#cancel-form")
    assert not preview.all("#cancelled-succession") and find(preview, "#propose").submit().all("#cancelled-succession")
    assert visitor.get(third).status == 404 and not leaver.get(BASE).all("#succession")
    restore("named")
    assert visitor.get(first).status == 404 and reads_inbox(leaver)


def test_succession(leaver: Browser) -> None:
    invitation = site.fedcat("editor", "invite", "friend@example.org", "--member", "ngo").stdout.strip()
    (site.dir / "editor/hosted/ngo/config").write_text("two-people = yes\n")
    contact("old@example.org")
    assert len(mail("amina@example.org", "key")) == 1  # about the cancelled successor; the restore kept the queue
    link, key, rival = name("new@example.org"), Key(site, "successor"), Key(site, "rival")
    stale = find(site.visitor().get(link), "#result").submit(signed(rival))
    page = create_key(link, key)
    assert key.fingerprint in page.text and not reads_inbox(page.browser)
    assert not reads_inbox(sign_in("new@example.org"))
    assert key.fingerprint in stale.submit("Save the password", {"password": PASSWORD, "repeat": PASSWORD}).text

    # An existing account's request stands beside the successor's.  Its adoption replaces no account.
    leaver.get(f"{BASE}/key/new").form("/key/next").submit({"key": rival.public.hex()})
    assert len(mail("amina@example.org", "key")) == 3 and rival.fingerprint not in amina.get(KEYS).text
    assert amina.get("/council/members").click("Check key").path == KEYS
    for form, typed, text in (("#waiting-ngo", key.fingerprint, "does not match"),
                              ("#successor-ngo", key.fingerprint[:9], "Type all 16")):
        page = waiting(form, typed)
        assert page.status == 422 and text in page.text and not page.all("#passkey-controls"), page
    preview = waiting("#waiting-ngo", rival.fingerprint)
    assert REPLACED not in preview.text
    press(preview)
    leaver.wait(f"{BASE}/key", lambda page: page.all("#fingerprint")[0].text == rival.fingerprint)
    assert reads_inbox(leaver) and len(users()) == 2 and contact() == "old@example.org"

    site.fedcat("backup", site.work / "ready")
    preview = waiting("#successor-ngo", key.fingerprint.upper())
    assert preview.text.count(REPLACED) == 1 and find(preview, "#propose").fields["marks"] == "s", preview
    # Without the mark, the host's own pages still warn.
    changes = json.dumps([{"verb": "rotate", "member": "ngo", "key": key.public.hex()}])
    assert find(preview, "#propose").submit({"changes": changes}).text.count(REPLACED) == 1
    for is_restored in (False, True):
        if is_restored:
            restore("ready")
        else:  # the editor is down when the council decides
            assert mail("friend@example.org", "invitation")
            site.stop_editor(kill=True)
            site.fedcat("charter", "propose", "--rotate", f"ngo={key.public.hex()}", "--yes")
            site.start_editor()
        assert not reads_inbox(leaver) and not reads_inbox(sign_in("old@example.org"))
        assert users() == [("new@example.org", "admin")] and site.visitor().get(invitation).status == 404
        assert not mail("new@example.org", "successor") and not mail("friend@example.org", "invitation")
        if not is_restored:
            wait_for(lambda: contact() == "new@example.org", "the successor as contact")
            contact("desk@example.org")
        successor = sign_in("new@example.org")
        assert reads_inbox(successor) and "replaced all accounts" in successor.get(f"{BASE}/audit").text
    assert site.visitor().get(link).path == f"{BASE}/sign-in" and mail("new@example.org", "successor_admin")
    site.fedcat("editor", "invite", "later", "--member", "ngo")
    assert reads_inbox(successor) and len(users()) == 2 and contact() == "desk@example.org"


def public(path: str) -> tuple[int, str]:
    try:
        with urllib.request.urlopen(f"http://{site.listener('http')}{path}") as response:
            return response.status, response.read().decode()
    except urllib.error.HTTPError as error:
        return error.code, ""


def test_complaint() -> None:
    site.fedcat("editor", "invite", "owner@example.org", "--role", "approver", "--proxy")
    ben, reader = site.sign_in("ben"), site.requester()
    assert "/complain?id=nbs%2Fone" in public("/listing/nbs/one")[1]
    for target in ("one", "nbs/", "nbs/none", "nobody/one"):
        assert reader.get("/complain", {"id": target}).status == 404
    form = reader.get("/complain", {"id": "nbs/one"})
    assert "The officers of National Bureau" in form.text and form.submit("Send", {"purpose": " "}).status == 422
    status = form.submit("Send", {"purpose": "It names <b id=injected>me"})
    page = amina.get("/").click("nbs/one")
    assert "Patients" in page.text and "It names" in page.text and not page.all("#injected"), page
    assert mail("amina@example.org", "complaint")[0].endswith(page.path)
    assert ben.get(page.path).status == 403 and ben.get("/inbox/" + page.path.rpartition("/")[2]).status == 404
    assert "nbs/one" not in ben.get("/").text + ben.get("/inbox").text
    page = page.click("Personal data")
    assert problem(press(page, subject="legal nbs/one")) == "assertion-invalid" and public("/listing/nbs/one")[0] == 200
    page = press(page)
    assert public("/listing/nbs/one")[0] == 451 and "Patients" not in page.text
    assert mail("owner@example.org", "hidden") == [site.url + "/listings?show=hidden"]
    assert [(rule["id"], rule["reason"]) for rule in site.json("hidden")["rules"]] == [("one", "personal-data")]
    assert "Hid a dataset personal-data nbs/one" in ben.get("/audit").text
    assert "Reason Personal data" in page.click("Propose delisting").submit(CHECK).text
    page = press(page)
    assert public("/listing/nbs/one")[0] == 200
    site.fedcat("hide", "nbs/one", "--reason", "legal")
    page = press(page)
    assert problem(page) == "already-hidden" and not page.all("#passkey-controls")
    page.submit("Send the reply", {"reply": "closed", "message": "It is hidden now"})
    assert "It is hidden now" in reader.get(status.all("#link")[0].text).text
    amina.get("/council/complaints", {"show": "done"}).submit("Delete all on this page")
    assert site.requests() == []


def test_restore_without_the_succession() -> None:
    """Only the adopted motion shows that the backup's accounts were replaced."""
    site.fedcat("backup", site.work / "before")
    for address, is_cancelled in ("cancelled@example.org", True), ("last@example.org", False):
        key = Key(site, address)
        create_key(name(address), key)
        preview = waiting("#successor-ngo", key.fingerprint)
        if is_cancelled:
            press(amina.get(KEYS))
        press(preview)
        wait_for(lambda: key.fingerprint in site.fedcat("charter", "show", "--json").stdout, "the adoption")
        site.stop_editor()
        site.start_editor()
        assert reads_inbox(sign_in("new@example.org" if is_cancelled else address))
    restore("before", is_lost=True)
    assert users() == [] and not reads_inbox(sign_in("new@example.org"))
    site.fedcat("editor", "invite", "last", "--member", "ngo", "--role", "admin")
    site.stop_editor()
    site.start_editor()
    assert users() == [("last", "admin")]


def test_expelled_member() -> None:
    site.fedcat("charter", "propose", "--expel", "ngo", "--yes")
    assert site.ask("act", **site.signed("successor", "ngo a@example.org")).startswith("not-hosted")


def test_removal() -> None:
    admin = site.sign_in("head", "admin")
    assert "officer remove -- amina" in admin.get("/colleagues", {"name": "amina"}).all("#still-officer")[0].text
    assert not admin.get("/colleagues", {"name": "ben"}).all("#still-officer")
    done = site.fedcat("editor", "remove", "ben")
    assert "officer" not in done.stdout + done.stderr, done
    done = site.fedcat("editor", "remove", "amina")
    assert site.json("charter", "officer", "list")["officers"] == []
    assert "officer has also ended" in done.stdout and not done.stderr, done
    assert "/complain?" not in public("/listing/nbs/two")[1]
    assert site.requester().get("/complain", {"id": "nbs/two"}).status == 404


with Host(start=False) as site, socket.socket() as closed:
    closed.bind(("127.0.0.1", 0))  # it refuses connections, so that mail stays in the queue
    site.environment.update(FEDCAT_EDITOR_MAIL_SERVER=f"smtp://127.0.0.1:{closed.getsockname()[1]}",
                            FEDCAT_EDITOR_MAIL_FROM="data@example.org")
    site.start_node()
    site.start_editor()
    site.fedcat("member", "set", "--inbox", site.ready["inbox"])
    site.publish([{"id": one, "listing": {"title": {"en": "Patients"}}} for one in ("one", "two")])
    amina, site.passkey = site.sign_in("amina", "editor"), appoint(site.dir, "amina", URL)
    site.fedcat("editor", "invite", "amina", "--proxy", "--email", "amina@example.org")
    steward, original = site.visitor(), Key(site, "original")
    invited = site.fedcat("host", "invite", SPEC, "--user", "old@example.org").stdout
    accept(steward, invited).form("/key/join").submit(signed(original))
    (site.work / "join").write_text(site.fedcat("host", "request").stdout)
    site.fedcat("charter", "propose", "--admit-request", site.work / "join", "--yes",
                "--admit", f"moh=Health,country=UG,key={Key(site, 'moh').public.hex()}")
    wait_for(lambda: reads_inbox(steward), "the admission")
    run_tests(leaver=steward, in_order=True)

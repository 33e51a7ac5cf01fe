#!/usr/bin/env python3
"""Reset links for hosted members' accounts: by email, from an officer, their delays and their consequences."""
from __future__ import annotations

import itertools
import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page, wait_for  # noqa: E402
from officer import Passkey  # noqa: E402
from resetting import Host, is_signed_in, running  # noqa: E402
from runner import run_tests  # noqa: E402
from smtp import MailServer  # noqa: E402

BASE, ACCOUNTS, NEW = "/hosted/ngo", "/council/accounts/ngo", "another password that is long"
markers = (f"marker{i}" for i in itertools.count())


class Site(Host):
    others = ("ngo=Water Network,country=MW", "zoo=Zoological Society,country=UG")


def ask(name: str, base: str = BASE) -> Page:
    return site.visitor().get(f"{base}/sign-in").click("Email me a link").submit("Email me a link", {"name": name})


def settle() -> None:
    """Wait until the editor has handled all requests for links. Those of the last member come last."""
    name = next(markers)
    site.invite(name, "zoo")
    ask(name, "/hosted/zoo")
    wait_for(lambda: site.mail(f"{name}@example.org", "reset"), "the marker's link")


def link_for(name: str, kind: str = "reset", base: str = BASE) -> str:
    count = len(site.mail(f"{name}@example.org", kind))
    ask(name, base)
    link = wait_for(lambda: site.mail(f"{name}@example.org", kind)[count:], "the link")[0]
    wait_for(lambda: state(link) != "invalid", "the account")
    return link


def state(link: str) -> str:
    page = site.visitor().get(link)
    return "invalid" if page.status == 404 else "waiting" if page.all("#waiting") else page.all("#passkey")[0].tag


def give_passkey(name: str) -> None:
    for path in site.dir.glob("editor/hosted/ngo/accounts/*"):
        if (account := json.loads(path.read_text()))["name"] == name:
            path.write_text(json.dumps(account | {"passkeys": [{"id": name, "key": "key", "label": ""}]}))


def notices(page: Page) -> list[str]:
    return [one.attrs["data-reset"] for one in page.all("p") if "data-reset" in one.attrs]


def invite_colleague(admin: Browser, name: str) -> Page:
    return admin.get(f"{BASE}/colleagues").form("Invite").submit({"name": name, "email": f"{name}@example.org"})


def test_by_email() -> None:
    old, _ = site.invite("steward"), site.invite("colleague", role="editor")
    [form] = [form for form in old.get(f"{BASE}/account").forms if "email" in form.fields]
    form.submit({"email": "elsewhere@example.org"})
    ask(" Steward@example.org ", "")
    [first] = wait_for(lambda: site.mail("steward@example.org", "reset"), "the link")
    link = link_for("steward", base="")
    assert state(first) == "invalid" and is_signed_in(old) and not site.mail("elsewhere@example.org", "reset")
    text = site.visitor().get(link).text
    assert "For seven days" in text and "you can also manage accounts" not in text, text
    new = site.accept(link, NEW)
    assert state(link) == "invalid" and not is_signed_in(old) and not is_signed_in(site.enter("steward"))
    assert site.mail("colleague@example.org", "reset_done") and site.mail("elsewhere@example.org", "reset_done")
    assert notices(site.enter("colleague").get(f"{BASE}/")) == notices(site.amina.get("/council/members")) == ["done"]
    assert "seven days" in invite_colleague(new, "friend").all(".error-summary")[0].text
    site.restart(hours=8 * 24, is_jump=True)
    assert invite_colleague(site.enter("steward", password=NEW), "friend").status == 422
    site.restart(hours=7 * 24 - 1)
    assert invite_colleague(site.enter("steward", password=NEW), "friend").status == 422
    site.restart(hours=2)
    assert invite_colleague(site.enter("steward", password=NEW), "friend").status == 200


def test_one_hour() -> None:
    link = link_for("colleague")
    site.restart(hours=0.9)
    assert state(link) == "form"
    site.restart(hours=0.2)
    assert state(link) == "invalid"


def test_nothing_is_revealed() -> None:
    site.accept(site.json("editor", "invite", "own@example.org", "--role", "admin")["link"])
    site.fedcat("editor", "invite", "sso@example.org", "--member", "ngo", "--proxy")
    site.invite("target")
    names = ["nobody", "own@example.org", "amina", "sso@example.org", "friend", "x" * 900, *["target"] * 5]
    assert len({(page.status, page.text) for page in (ask(name, "") for name in names)}) == 1
    settle()
    counts = [len(site.mail(f"{name}@example.org", "reset")) for name in ("own", "amina", "sso", "friend", "target")]
    assert counts == [0, 0, 0, 0, 3], counts
    assert [ask("nobody").status for _ in range(9)] == [200] * 8 + [429] and ask("target").status == 429
    site.restart()


def test_passkey() -> None:
    site.invite("keyed")
    give_passkey("keyed")
    link = link_for("keyed", "reset_delayed")
    assert state(link) == "waiting" and wait_for(lambda: site.mail("colleague@example.org", "reset_requested"), "mail")
    token = (visitor := site.visitor()).get(f"{BASE}/sign-in").forms[-1].fields["_token"]
    assert "Hours to wait: 72." in visitor.post(link, {"_token": token, "password": NEW, "repeat": NEW}).text
    assert is_signed_in(site.enter("keyed"))
    assert state(link) == "invalid", "a sign-in cancels the link"
    link = link_for("keyed", "reset_delayed")
    site.enter("target").get(f"{BASE}/colleagues").submit("Cancel the reset of keyed")
    assert state(link) == "invalid"
    link = link_for("keyed", "reset_delayed")
    site.restart(hours=80, is_jump=True)
    assert state(link) == "waiting" and notices(site.amina.get(ACCOUNTS)) == ["pending"]
    site.restart(hours=71)
    link = link_for("keyed", "reset_delayed")
    assert state(link) == "waiting"
    site.restart(hours=2)
    assert state(link) == "form", "a repeated request does not restart the delay"
    form = site.visitor().get(link).form("Save the password")
    site.restart(hours=24)
    assert form.submit({"password": NEW, "repeat": NEW}).status == 404


def test_officer() -> None:
    assert site.sign_in("ben").get(ACCOUNTS).status == 403 and site.amina.get("/council/accounts/nbs").status == 404
    page = site.amina.get(site.amina.get("/council/members", {"q": "ngo"}).link("Reset sign-in"), {"name": "colleague"})
    count = len(site.mail("colleague@example.org", "reset"))
    assert site.press(page, Passkey()).status == 422 and site.press(page, subject="ngo target").status == 422
    assert b"/invitation/" not in site.press(page).body
    [link] = site.mail("colleague@example.org", "reset")[count:]
    assert state(link) == "form" and site.press(site.amina.get(ACCOUNTS, {"name": "keyed"})).status == 200
    assert state(site.mail("keyed@example.org", "reset_delayed")[-1]) == "waiting"
    site.restart(has_mail=False)
    assert "Email me a link" not in site.visitor().get(f"{BASE}/sign-in").text
    link = site.press(site.amina.get(ACCOUNTS, {"name": "colleague"})).all("#link")[0].text
    assert state(link) == "waiting"
    site.restart(hours=73)
    assert is_signed_in(site.accept(link))


def test_restore() -> None:
    for is_lost in (False, True):
        link = link_for("target")
        site.fedcat("backup", site.work / f"backup-{is_lost}")
        site.accept(link) if not is_lost else site.enter("target")
        site.restore(f"backup-{is_lost}", is_lost)
        assert state(link) == "invalid"


def test_two_people() -> None:
    admin = site.invite("head")
    site.invite("second", role="approver")
    earlier = link_for("second")
    admin.get(f"{BASE}/colleagues").submit("Turn on the rule")
    assert state(earlier) == "invalid" and "Email me a link" not in site.visitor().get(f"{BASE}/sign-in").text
    ask("head", "")
    settle()
    assert not site.mail("head@example.org", "reset")
    site.press(site.amina.get(ACCOUNTS, {"name": "second"}))
    second = site.accept(site.mail("second@example.org", "reset")[-1])
    assert invite_colleague(admin, "third").status == 200
    assert second.get(f"{BASE}/colleagues").submit("Approve").status == 422, "it has just been reset"
    for user in site.json("editor", "users", "--member", "ngo")["users"]:
        if user["name"] != "head":
            site.fedcat("editor", "remove", user["name"], "--member", "ngo")
    admin.get(f"{BASE}/colleagues").submit("Cancel the change")
    assert invite_colleague(admin, "fourth").status == 200
    page = site.amina.get(site.mail("amina@example.org", "colleague")[-1]).click("Review")
    assert site.press(page, Passkey()).status == 422 and not site.mail("fourth@example.org", "invitation")
    assert b"/invitation/" not in site.press(page).body and site.press(page).status == 422
    assert is_signed_in(site.accept(site.mail("fourth@example.org", "invitation")[0]))


def test_forgotten_member_option() -> None:
    for name in ("head", "HEAD@example.org"):
        result = site.fedcat("editor", "invite", name, status=None)
        assert result.returncode != 0 and "--member ngo" in result.stderr and not result.stdout, result
    assert "--member ngo" in site.fedcat("editor", "invite", "head", "--role", "editor").stderr
    assert "--member" not in site.fedcat("editor", "invite", "head").stderr


def test_the_hour_starts_with_the_delivery() -> None:
    site.invite("late", "zoo")
    for path in site.dir.glob("editor/mail/**/*.json"):
        path.unlink()
    replaced, link = link_for("late", base="/hosted/zoo"), link_for("late", base="/hosted/zoo")
    site.mail_options = ("--mail-server", MailServer(site.work, "plain").url, *site.mail_options[2:])
    site.restart(hours=2)
    wait_for(lambda: state(link) == "form", "the delivery")
    assert state(replaced) == "invalid"
    site.restart(hours=1.1)
    assert state(link) == "invalid"


with running(Site(start=False)) as site:
    site.fedcat("host", "add", "ngo")
    site.fedcat("host", "add", "zoo")
    run_tests(in_order=True)

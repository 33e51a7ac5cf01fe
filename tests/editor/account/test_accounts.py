#!/usr/bin/env python3
"""Accounts over HTTP: commands, invitations, passwords, passkeys, sessions, proxy sign-on and the audit log."""
from __future__ import annotations

import concurrent.futures
import hashlib
import json
import os
import pathlib
import resource
import socket
import sys
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent))
from client import SECRET_HEADER, TIMEOUT_S, USER_HEADER, Browser, Page, Site
from runner import run_tests
from account.authenticator import Authenticator, encode

PASSWORD, OTHER = "correct horse battery", "a different long phrase"
WRONG = "The user name or password is incorrect."


def invite(site: Site, name: str, role: str = "editor") -> str:
    return site.fedcat("editor", "invite", name, "--role", role).stdout.strip()


def choose(page: Page, password: str = PASSWORD, **more: str) -> Page:
    return page.submit("Save the password", {"password": password, "repeat": password, **more}, follow=False)


def enrol(site: Site, name: str, role: str = "editor") -> Browser:
    browser = site.visitor()
    assert choose(browser.get(invite(site, name, role))).status == 303
    return browser


def sign_in(browser: Browser, name: str, password: str = PASSWORD, query: str = "") -> Page:
    page = browser.get("/sign-in?again=1" + query)
    return page.submit("Sign in with a password", {"name": name, "password": password}, follow=False)


def is_signed_in(browser: Browser) -> bool:
    return browser.get("/account", follow=False).status == 200


def copy(browser: Browser) -> Browser:
    other = Browser(browser.site, browser.headers)
    other.cookies = dict(browser.cookies)
    return other


def events(site: Site) -> list[dict[str, Any]]:
    return [json.loads(line) for line in (site.dir / "editor/audit.jsonl").read_text().splitlines()]


def backdate(site: Site, name: str, seconds: int) -> None:
    """Make an account's invitation and sessions older."""
    path = site.dir / "editor/accounts" / hashlib.sha256(name.encode()).hexdigest()[:32]
    account = json.loads(path.read_text())
    for token in [account["invitation"], *account["sessions"]]:
        token.update(created=token["created"] - seconds, expires=token["expires"] - seconds)
    path.write_text(json.dumps(account))


def test_invitation(site: Site) -> None:
    link = invite(site, "amina")
    assert link.startswith(site.url + "/invitation/"), link
    assert [(u["name"], u["state"]) for u in site.json("editor", "users")["users"]] == [("amina", "invited")]
    late, browser = site.visitor().get(link), site.visitor()
    assert "at least 12" in choose(browser.get(link), "short").text
    assert "different" in choose(browser.get(link), repeat=OTHER).text
    done = choose(browser.get(link))
    assert all("HttpOnly" in c and "SameSite" in c for c in done.headers.get_all("Set-Cookie", [""]))
    assert is_signed_in(browser)
    assert choose(late, OTHER).status == 404 and site.visitor().get(link).status == 404
    stored = "".join(p.read_text() for p in [*site.dir.glob("editor/accounts/*"), site.dir / "editor/audit.jsonl"])
    assert not any(secret in stored for secret in [link[-40:], PASSWORD, *browser.cookies.values()])
    own = "; ".join(map("=".join, browser.cookies.items()))
    for other in 'screen=15"', "a=1,2; flag;;", 'consent={"ads": false}', "n=\xff", own.replace("=", "x=0"):
        assert browser.get("/account", headers={"Cookie": f"{other}; {own}; {other}"}).path == "/account", other
    assert "password" in site.fedcat("editor", "users").stdout

    link = site.json("editor", "invite", "AMINA")["link"]
    assert not is_signed_in(browser) and WRONG in sign_in(browser, "amina").text
    backdate(site, "amina", 3 * 86400 - 600)
    assert browser.get(link).status == 200
    backdate(site, "amina", 600)
    assert browser.get(link).status == 404 and "expired" in site.fedcat("editor", "users").stdout


def test_simultaneous_acceptance(site: Site) -> None:
    link = invite(site, "race")
    pages = [site.visitor().get(link) for _ in range(4)]
    with concurrent.futures.ThreadPoolExecutor() as pool:
        assert sorted(page.status for page in pool.map(choose, pages)) == [303, 404, 404, 404]


def test_commands(site: Site) -> None:
    for name in ["", " x", "a\nb", "a\u202eb", "x" * 129]:
        site.fedcat("editor", "invite", name, status=2)
    site.fedcat("editor", "invite", "x", "--role", "owner", status=2)
    site.fedcat("editor", "remove", "nobody", status=3)
    assert site.json("editor", "invite", "x", "--url", "https://edit.example.org/")["link"].startswith(
        "https://edit.example.org/invitation/")
    name = "../<b>أمينة"
    browser, link = enrol(site, name), invite(site, "pending")
    assert name in browser.get("/account").text
    assert site.json("editor", "remove", name) == {"removed": name}
    site.fedcat("editor", "remove", "pending")
    assert not is_signed_in(browser) and browser.get(link).status == 404


def test_sessions(site: Site) -> None:
    browser = enrol(site, "ben")
    before = copy(browser)
    assert sign_in(browser, " Ben ", query="&next=/audit%3Fq%3Da").headers["Location"] == "/audit?q=a"
    assert not is_signed_in(before)
    for target in ["//example.org", "/%5Cexample.org", "https://example.org"]:
        assert sign_in(browser, "ben", query="&next=" + target).headers["Location"] == "/"
    site.stop_editor(kill=True)
    site.start_editor()
    before = copy(browser)
    assert "signed out" in browser.get("/account").submit("Sign out").text
    assert not is_signed_in(before)
    sign_in(browser, "ben")
    backdate(site, "ben", 7 * 86400)
    assert not is_signed_in(browser)
    stolen = site.visitor().get("/sign-in").form("Sign in with a password").fields
    assert browser.post("/sign-in", {**stolen, "name": "ben", "password": PASSWORD}).status == 403


def test_password_change(site: Site) -> None:
    browser, other = enrol(site, "chen"), site.visitor()
    sign_in(other, "chen")
    assert "current password is incorrect" in choose(browser.get("/account"), OTHER, current=OTHER).text
    assert choose(browser.get("/account"), OTHER, current=PASSWORD).status == 303
    assert is_signed_in(browser) and not is_signed_in(other)
    assert [sign_in(other, "chen", password).status for password in (PASSWORD, OTHER)] == [422, 303]
    browser.get("/account").submit("Sign out everywhere else")
    assert is_signed_in(browser) and not is_signed_in(other)


def test_rate_limit(site: Site) -> None:
    enrol(site, "dora")
    for name in ("dora", "no such name"):
        pages = [sign_in(Browser(site, {"X-Forwarded-For": f"203.0.113.{i}, 192.0.2.7"}),
                         name.upper() if i % 2 else name, OTHER) for i in range(6)]
        assert [page.status for page in pages] == [422] * 5 + [429] and WRONG in pages[0].text, pages
    blocked = sign_in(Browser(site, {"X-Forwarded-For": "192.0.2.7"}), "dora")
    assert blocked.status == 429 and int(blocked.headers["Retry-After"]) > 0
    assert sign_in(Browser(site, {"X-Forwarded-For": "192.0.2.8"}), "dora").status == 303
    failures = [e.get("user") for e in events(site) if e["client"] == "192.0.2.7"]
    assert failures == ["dora"] * 5 + [None] * 5, failures


def test_known_browser(site: Site) -> None:
    """Other people's failures do not lock out a browser that has signed in before."""
    own, stranger = enrol(site, "dan"), enrol(site, "mallory")
    assert choose(own.get("/account"), OTHER, current=PASSWORD).status == 303
    own.get("/account").submit("Sign out")
    own.headers = stranger.headers = {"X-Forwarded-For": "192.0.2.20"}
    assert [sign_in(stranger, "dan").status for _ in range(6)] == [422] * 5 + [429]
    assert sign_in(own, "dan", OTHER).status == 303
    assert [sign_in(own, "dan").status for _ in range(6)] == [422] * 5 + [429]


def test_forwarded_port(site: Site) -> None:
    for header, client in [("192.0.2.9:50123", "192.0.2.9"), ("x, [2001:db8::9]:50123", "2001:db8::9"),
                           ("2001:db8::1:9", "2001:db8::1:9"), ("[" + "1" * 99, "127.0.0.1")]:
        sign_in(Browser(site, {"X-Forwarded-For": header}), "port")
        assert events(site)[-1]["client"] == client, header


def test_error_pages_have_no_passwords(site: Site) -> None:
    browser = enrol(site, "elif")
    account = browser.get("/account")
    site.fedcat("editor", "remove", "elif")
    invitation = site.visitor().get(invite(site, "elif"))
    invitation.browser.cookies.clear()
    for page in choose(account, OTHER, current=PASSWORD), choose(invitation):
        assert page.status == 403 and PASSWORD not in page.html and OTHER not in page.html, page


def test_removal_during_request(site: Site) -> None:
    """The server sends "100 Continue" after it has checked the headers."""
    browser = site.sign_in("femi")
    body = "_token=" + next(f.fields["_token"] for f in browser.get("/listing/new").forms if "_token" in f.fields)
    headers = {**browser.headers, "Host": site.address, "Origin": site.url, "Expect": "100-continue",
               "Content-Type": "application/x-www-form-urlencoded", "Content-Length": str(len(body))}
    head = "".join(f"{name}: {value}\r\n" for name, value in headers.items())
    host, _, port = site.address.rpartition(":")
    for is_removed in False, True:
        with socket.create_connection((host, int(port)), TIMEOUT_S) as client, client.makefile("rb") as reply:
            client.sendall(f"POST /listing/new HTTP/1.1\r\n{head}\r\n".encode())
            assert b" 100 " in reply.readline() + reply.readline()
            if is_removed:
                site.fedcat("editor", "remove", "femi")
            client.sendall(body.encode())
            assert (b" 403 " in reply.readline()) == is_removed


def test_sign_out_without_storage(site: Site) -> None:
    browser, limits = enrol(site, "gita"), resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.prlimit(site.editor.pid, resource.RLIMIT_FSIZE, (0, limits[1]))
    page = browser.get("/account").submit("Sign out")
    resource.prlimit(site.editor.pid, resource.RLIMIT_FSIZE, limits)
    assert page.status == 507 and not is_signed_in(browser), page


def test_passkeys(site: Site) -> None:
    host = "localhost:" + site.address.rpartition(":")[2]

    def local() -> Browser:
        return Browser(site, {"Host": host, "Origin": "http://" + host})

    link, browser = invite(site, "eva"), local()
    assert site.visitor().get(link).link("localhost") == link.replace("127.0.0.1", "localhost")
    laptop, phone = Authenticator(site, "laptop"), Authenticator(site, "phone")
    assert laptop.create(browser.get(link)).status == 303 and is_signed_in(browser)
    assert WRONG in sign_in(local(), "eva", "").text
    assert "does not belong" in phone.sign_in(local()).text
    assert laptop.sign_in(local(), handle="AAAA").status == 422

    page = local().get("/sign-in")
    replay, response = copy(page.browser).get("/sign-in"), laptop.respond(page, "get")
    assert [one.submit("Sign in with a passkey", response, follow=False).status
            for one in (local().get("/sign-in"), page, replay)] == [422, 303, 422]

    account = browser.get("/account")
    token = {"_token": account.form("Sign out").fields["_token"]}
    assert "Add another" in browser.post("/account", {**token, "remove": encode(laptop.id)}).text
    backdate(site, "eva", 3600)
    assert "Sign in again to make" in phone.create(account).text
    assert "Sign in again to make" in choose(account).text
    laptop.sign_in(browser)
    assert phone.create(browser.get("/account")).status == 303
    assert "removed" in browser.get("/account").submit(encode(laptop.id)).text
    assert not is_signed_in(page.browser)
    assert [one.sign_in(local()).status for one in (laptop, phone)] == [422, 303]
    assert "already registered" in phone.create(local().get(invite(site, "thief"))).text


def test_proxy(site: Site) -> None:
    browser = site.sign_in("Farid@example.org", "editor")
    assert "sign-on service" in browser.get("/account").text and browser.get("/audit").status == 403
    enrol(site, "local")
    for name, secret in [("Farid@example.org", ""), ("Farid@example.org", site.secret[:-1]), ("local", site.secret)]:
        assert not is_signed_in(Browser(site, {USER_HEADER: name, SECRET_HEADER: secret}))
    assert WRONG in sign_in(site.visitor(), "Farid@example.org", "").text
    site.fedcat("editor", "remove", "farid@example.org")
    assert "has no account" in browser.get("/account").text


def test_audit_page(site: Site) -> None:
    with open(site.dir / "editor/audit.jsonl", "a", encoding="utf-8") as log:
        for i in range(60):
            print(json.dumps({"time": "2026-01-01T00:00:00Z", "action": "publish", "user": f"<i>u{i}.", "draft": "d1",
                              "ids": ["a&b", "c", "d", "e", f"id{i}"], "count": 5}), file=log)
    page = site.sign_in("grace").get("/audit")
    rows = [row.text for row in page.all("tbody")[0].all("tr")]
    assert len(rows) == 50 and "Invited an approver" in rows[0] and "<i>u59." in rows[1] and "2 more" in rows[1], rows
    assert "<i>u10." in page.click("Older events").all("tbody")[0].all("tr")[0].text
    found = page.submit("Search", {"q": "id7"}).all("tbody")[0].all("tr")
    assert len(found) == 1 and "id7" in found[0].text
    assert page.browser.get("/audit?before=x").status == 400


def test_root_and_https() -> None:
    with Site("--url", "https://edit.example.org", proxy=False) as site:
        browser = site.visitor()
        link = invite(site, "hana")
        assert link.startswith("https://edit.example.org/invitation/"), link
        page = browser.get(link)
        assert page.all("#passkey-controls")[0].attrs["data-party"] == "edit.example.org"
        assert all("; Secure" in cookie for cookie in choose(page).headers.get_all("Set-Cookie", [""]))
    if os.geteuid() != 0:
        print("skipped: only the ownership of new files, which needs root")
        raise SystemExit(77)
    with Site(start=False) as site:
        os.chown(site.dir, 4321, 4321)
        invite(site, "ivan")
        made = [site.dir / "editor", *site.dir.glob("editor/**/*")]
        assert len(made) == 4 and all(p.stat().st_uid == 4321 and p.stat().st_mode & 0o77 == 0 for p in made), made


def main() -> None:
    with Site() as site:
        run_tests(in_order=True, site=site)


if __name__ == "__main__":
    main()

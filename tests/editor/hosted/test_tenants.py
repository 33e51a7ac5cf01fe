#!/usr/bin/env python3
"""Hosted members in the editor: nothing of one member reaches another member or the host."""
from __future__ import annotations

import pathlib
import re
import shutil
import socket
import subprocess
import sys
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from account.authenticator import Authenticator  # noqa: E402
from client import BUILD, SECRET_HEADER, TIMEOUT_S, USER_HEADER, Browser, Page, Site, wait_for  # noqa: E402
from uploading import proceed, review  # noqa: E402
from hosted.tenancy import MEMBERS, base, routes, upload  # noqa: E402

PASSWORD = "a password that is long enough"
QUOTA = 256 * 1024 * 1024


class Host(Site):
    others = ("ngo=Water Network,country=MW", "lab=Soil Laboratory,country=GH")

    def directory(self, member: str) -> pathlib.Path:
        return self.dir / "editor" / base(member).lstrip("/")

    def invite(self, member: str, *options: str) -> str:
        """Every member has a user with the same name."""
        where = [] if member == self.member else ["--member", member]
        return self.fedcat("editor", "invite", "amina", "--role", "approver", *where, *options).stdout.strip()

    def join(self, member: str) -> Browser:
        browser = self.visitor()
        browser.get(self.invite(member)).submit("Save the password", {"password": PASSWORD, "repeat": PASSWORD})
        return browser

    def import_listing(self, member: str) -> None:
        """Sign a listing in the member's own directory, and carry it to the host."""
        source, bundle = self.work / f"{member}.csv", self.work / f"{member}.bundle"
        source.write_text(f"id,title\nrice,Rice only-{member}\n")
        for arguments in (["publish", source, "--force-new-log"], ["bundle", "export", bundle]):
            subprocess.run([BUILD / "fedcat", *arguments, "--dir", self.dir.parent / member], check=True,
                           stdout=subprocess.DEVNULL, env=self.environment)
        if member != self.member:
            self.fedcat("bundle", "import", bundle)


def sign_in(browser: Browser, prefix: str, name: str, password: str) -> Page:
    return browser.get(prefix + "/sign-in").submit("Sign in with a password", {"name": name, "password": password})


def visit(browser: Browser, method: str, path: str, token: str) -> Page:
    return browser.get(path + "?id=rice") if method == "GET" else browser.post(path, {"_token": token})


def check_pages(site: Host, browsers: dict[str, Browser], drafts: dict[str, str]) -> None:
    """Every route, with the member's own draft and with those of the others."""
    for member, browser in browsers.items():
        prefix, seen = base(member), set()
        browser.wait(prefix + "/advice", lambda page: page.all("table") or page.all("h2"))
        token = browser.get(prefix + "/upload").form("/upload").fields["_token"]
        for owner, draft in drafts.items():
            for method, path, _ in routes(draft):
                is_foreign = owner != member and path.startswith("/drafts/")
                if not is_foreign and (owner != member or method == "POST"):
                    continue
                page = visit(browser, method, prefix + path, token)
                assert page.status < 500, (member, page)
                if is_foreign:
                    unknown = visit(browser, method, prefix + path.replace(draft, "0" * 32), token)
                    assert (page.status, page.text) == (unknown.status, unknown.text), (member, page)
                    assert method == "POST" or page.status == 404, (member, page)
                seen |= set(re.findall(r"only-([a-z]+)", page.body.decode(errors="replace")))
                for element in page.root.walk():
                    target = element.attrs.get("href") or element.attrs.get("action") or ""
                    assert not target.startswith("/") or target.startswith(prefix + "/"), (page.url, target)
        assert seen == {member}, (member, seen)
        assert set(re.findall(r"only-([a-z]+)", (site.directory(member) / "audit.jsonl").read_text())) == {member}
    assert "Water Network" in browsers["ngo"].get("/hosted/ngo").all("header")[0].text
    assert "Water Network" in site.visitor().get("/hosted/ngo?x=y").all("header")[0].text


def check_credentials(site: Host, browsers: dict[str, Browser], drafts: dict[str, str]) -> None:
    """A session is useless elsewhere, even under the cookie name that is used there."""
    for member, browser in browsers.items():
        name = next(name for name in browser.cookies if "session" in name)
        for other in set(MEMBERS) - {member}:
            theirs = next(name for name in browsers[other].cookies if "session" in name)
            assert theirs != name
            token = browsers[other].get(base(other) + "/upload").form("/upload").fields["_token"]
            stranger = Browser(site, {USER_HEADER: "amina", SECRET_HEADER: site.secret})
            stranger.cookies[theirs] = browser.cookies[name]
            for method, path, role in routes(drafts[other]):
                if role != "none" and method == "GET":
                    page = stranger.get(base(other) + path, follow=False)
                    assert page.headers.get("Location", "").startswith(base(other) + "/sign-in?"), page
                elif role != "none":
                    assert stranger.post(base(other) + path, {"_token": token}).status == 403, path
    cookies = site.visitor().get("/hosted/ngo/sign-in?lang=fr").headers.get_all("Set-Cookie")
    assert cookies and all("; Path=/hosted/ngo;" in cookie for cookie in cookies), cookies


def check_accounts(site: Host) -> None:
    site.fedcat("editor", "invite", "bo", "--proxy")
    proxied = Browser(site, {USER_HEADER: "bo", SECRET_HEADER: site.secret})
    assert proxied.get("/upload").path == "/upload"
    page = proxied.get("/hosted/ngo/upload")
    assert page.path == "/hosted/ngo/sign-in" and "signed you in" not in page.text, page
    site.fedcat("editor", "invite", "bo", "--proxy", "--member", "ngo")
    assert proxied.get("/hosted/ngo/upload").path == "/hosted/ngo/upload"
    assert [user["name"] for user in site.json("editor", "users", "--member", "lab")["users"]] == ["amina"]
    site.fedcat("editor", "remove", "bo", "--member", "ngo")
    assert proxied.get("/hosted/ngo/upload").path == "/hosted/ngo/sign-in"
    assert proxied.get("/upload").path == "/upload"
    assert "invalid member" in site.fedcat("editor", "invite", "bo", "--member", "../x", status=2).stderr
    assert site.fedcat("editor", "invite", "bo", "--member", "unknown", status=None).returncode != 0
    for path in ("/hosted", "/hosted/", "/hosted/unknown/", "/hosted/../", "/hosted/NGO/", "/hosted/ngo/hosted/lab/"):
        assert site.visitor().get(path).status == 404, path
    assert not site.directory("unknown").exists()

    host = "localhost:" + site.address.rpartition(":")[2]
    browser, passkey = Browser(site, {"Host": host, "Origin": "http://" + host}), Authenticator(site, "phone")
    link = site.fedcat("editor", "invite", "eva", "--member", "ngo").stdout.strip()
    for elsewhere in ("", "/hosted/lab"):
        assert not browser.get(link.replace("/hosted/ngo", elsewhere)).all("#passkey-controls")
    assert passkey.create(browser.get(link)).status == 303
    assert passkey.sign_in(browser, "/hosted/lab").status == 422
    for prefix in ("", "/hosted/ngo"):  # the host's page serves everyone
        assert passkey.sign_in(browser, prefix).headers["Location"] == "/hosted/ngo/", prefix
    assert browser.get("/upload").path == "/sign-in"


def check_throttle(site: Host) -> None:
    """A name has a limit in each member, but an address has one limit for all."""
    browser = Browser(site, {"X-Forwarded-For": "192.0.2.1"})
    assert [sign_in(browser, "/hosted/ngo", "x", "wrong").status for _ in range(6)] == [422] * 5 + [429]
    assert sign_in(browser, "/hosted/lab", "x", "wrong").status == 422
    wait_for(lambda names=iter(range(1000)): sign_in(browser, "/hosted/lab", str(next(names)), "wrong").status == 429,
             "the limit of the address")
    assert 429 in [sign_in(browser, "/hosted/ngo", name, "wrong").status for name in "yz"]
    assert "192.0.2.1" not in (site.directory("nbs") / "audit.jsonl").read_text()


def check_settings(site: Host, browsers: dict[str, Browser], drafts: dict[str, str]) -> None:
    """The host and lab require two people.  Only the host has a saved mapping."""
    for member, browser in browsers.items():
        page = browser.get(f"{base(member)}/drafts/{drafts[member]}")
        assert ("Two different people" in page.text) == (member != "ngo"), (member, page)
        page = review(upload(browser, member, "id,title,xyzzy\nwells,Wells,mapped\n"))
        draft = site.directory(member) / "drafts" / page.path.rpartition("/")[2]
        assert (b"\xa7version\xa6mapped" in (draft / "plan").read_bytes()) == (member == "nbs"), member
    page = browsers["ngo"].get(f"/hosted/ngo/drafts/{drafts['ngo']}/columns")
    choice = next(e.attrs["name"] for e in page.all("select") if "language" in e.attrs["name"])
    proceed(page, {choice: "sw"})
    for member, browser in browsers.items():
        page = browser.get(f"{base(member)}/drafts/{drafts[member]}/columns")
        assert page.form("/columns").fields[choice] == ("sw" if member == "ngo" else ""), member


def adopt(author: Browser, approver: Browser, member: str) -> None:
    """Give the member's listing a source. This signs nothing, so it needs no key."""
    page = review(upload(author, member, f"id,title\nrice,Rice only-{member}\n"))
    page = approver.get(page.path).form("/publish").submit()
    approver.wait(page.url, lambda now: not now.headers["Refresh"])
    assert f"only-{member}" in author.get(base(member) + "/sources").text


def check_choices(site: Host, author: Browser) -> None:
    """A hosted member's approver cannot add withdrawals to a draft alone."""
    approver = site.visitor()
    invitation = site.fedcat("editor", "invite", "ben", "--role", "approver", "--member", "lab").stdout.strip()
    approver.get(invitation).submit("Save the password", {"password": PASSWORD, "repeat": PASSWORD})
    adopt(author, approver, "lab")
    page = review(upload(author, "lab", "id,title\nsoil,Soil\n"))
    fields = {**approver.get(page.path).form("Publish").fields, "withdraw_missing": "yes", "number": "1"}
    assert "has changed since you opened it" in approver.post(page.path + "/publish", fields).text
    author.post(page.path + "/submit", {**page.form("/submit").fields, "withdraw_missing": "yes"})
    assert approver.post(page.path + "/publish", fields).path.endswith("/progress")


def check_limits(site: Host, browsers: dict[str, Browser]) -> None:
    adopt(browsers["ngo"], browsers["ngo"], "ngo")
    rows = [f"d{i},Dataset {i}\n" for i in range(10000)]
    page = review(upload(browsers["ngo"], "ngo", "id,title\n" + "".join(rows)))
    text = page.all("#listing-limit")[0].text
    assert "10,001" in text and "withdraw the missing" in text, text
    assert not review(upload(browsers["ngo"], "ngo", "id,title\n" + "".join(rows[1:]))).all("#listing-limit")

    for member, browser in browsers.items():
        filler = next(meta.parent / "file-filler" for meta in site.directory(member).glob("drafts/*/draft.json")
                      if '"ready"' in meta.read_text())
        if member != "lab":
            with open(filler, "wb") as file:
                file.truncate(QUOTA)
        page = browser.get(base(member) + "/upload").submit("Upload", files={"file": ("a.csv", b"id,title\na,A\n")})
        assert ("discard some drafts" in page.html) == (member == "ngo"), (member, page)
        filler.unlink(missing_ok=True)

    cookies = "; ".join(map("=".join, browsers["ngo"].cookies.items()))
    host, _, port = site.address.rpartition(":")
    waiting = [socket.create_connection((host, int(port)), TIMEOUT_S) for _ in range(5)]
    for connection, status in zip(waiting, [b"100"] * 4 + [b"503"]):
        connection.sendall(f"POST /hosted/ngo/upload HTTP/1.1\r\nHost: {site.address}\r\nOrigin: {site.url}\r\n"
                           f"Cookie: {cookies}\r\nContent-Type: multipart/form-data; boundary=bb\r\n"
                           "Content-Length: 1000\r\nExpect: 100-continue\r\n\r\n".encode())
        assert connection.recv(100).split()[1] == status
    upload(browsers["lab"], "lab", "id,title\na,A\n")
    for connection in waiting:
        connection.close()


def check_socket(site: Host) -> None:
    with socket.socket(socket.AF_UNIX) as node, node.makefile("rb") as replies:
        def ask(op: str, **fields: Any) -> bytes:
            body = bytes([0x81 + len(fields)]) + b"".join(
                bytes([item]) if isinstance(item, int) else bytes([0xa0 + len(item)]) + item.encode()
                for pair in {"op": op, **fields}.items() for item in pair)
            node.sendall(len(body).to_bytes(4, "big") + body)
            return replies.read(int.from_bytes(replies.read(4), "big"))

        node.connect(str(site.dir / "publish/sock"))
        assert b"only-nbs" in ask("version", id="rice") and b"only-nbs" in ask("harvests")
        assert b"only-nbs" in ask("dead-links", after=22)
        assert b"refused" in ask("act-as", member="nbs") and b"refused" in ask("act-as", member="unknown")
        assert b"admitted\xc3" in ask("act-as", member="ngo")
        assert b"only-ngo" in ask("version", id="rice") and b"only-nbs" not in ask("harvests")
        assert b"only-nbs" not in ask("dead-links", after=22)
        assert b"\xa6member\xa3ngo" in ask("status") and b"frontier" in ask("hosted-state", member="ngo")
        for reply in (ask("publish-begin"), ask("withdraw", id="rice"), ask("member-set", homepage="https://a.example"),
                      ask("witness", count=1, timeout_ms=1), ask("act-as", member="lab"),
                      ask("hosted-state", member="lab"), ask("hosted-submit", member="lab", bundle="AAAA")):
            assert b"acts as the hosted member" in reply, reply


def check_life_cycle(site: Host, browser: Browser, draft: str) -> None:
    site.fedcat("host", "add", "new")
    assert site.join("new").get("/hosted/new/account").status == 200, "the editor is closed before admission"
    site.fedcat("host", "remove", "ngo")
    for method, path, _ in routes(draft):
        page = browser.request(method, "/hosted/ngo" + path)
        assert page.status == 410 and "no longer hosted" in page.text, page
    assert "amina" in site.fedcat("editor", "users", "--member", "ngo").stdout
    site.fedcat("host", "add", "ngo")

    site.fedcat("backup", site.work / "backup")
    site.stop_node()
    assert "only-ngo.csv" in (page := browser.get("/hosted/ngo/")).text, page
    site.stop_editor()
    shutil.rmtree(site.dir)
    site.fedcat("restore", site.work / "backup", "--exact")
    site.start_node()
    site.start_editor()
    assert "only-ngo.csv" in browser.get(f"/hosted/ngo/drafts/{draft}").text


def check_datasets(browser: Browser) -> None:
    page = browser.get("/hosted/lab/listings")
    assert page.click("Rice only-lab").link("Public page").endswith("/listing/lab/rice"), page
    page = page.submit("Change", {"scope": "all"}).submit("keyword").submit("Review changes", {"/keyword/en": "paddy"})
    assert "Rice only-lab" in page.text and "paddy" in page.text, page
    assert not [form for form in page.all("form") if form.attrs["action"].endswith("/publish")], "two people are needed"


def check_prefixes(site: Host) -> None:
    for prefix in ("/edit", "/hosted"):
        site.stop_editor()
        site.start_editor("--url", f"https://portal.example{prefix}")
        assert site.invite("lab").startswith(f"https://portal.example{prefix}/hosted/lab/invitation/")
        for sent in (prefix, ""):  # a proxy may remove the prefix
            page = site.visitor().get(sent + "/hosted/lab/upload", follow=False)
            assert page.headers["Location"] == f"{prefix}/hosted/lab/sign-in?next=%2Fupload", page.headers
            assert f"; Path={prefix}/hosted/lab;" in page.headers["Set-Cookie"]


def check_choice_of_institution(site: Host) -> None:
    page = site.visitor().get("/sign-in")
    assert [option.text for option in page.all("option")] == ["", "Soil Laboratory", "Water Network"], page
    page = page.submit("Continue", {"member": "ngo"})
    assert page.path == "/hosted/ngo/sign-in" and not page.all("option"), page


def main() -> None:
    with Host("--two-people", "yes", start=False) as site:
        for member in MEMBERS:
            site.import_listing(member)
        for member in MEMBERS[1:]:
            site.fedcat("host", "add", member)
        with open(site.dir / "config", "a", encoding="utf-8") as config:
            config.write("\n[harvest only-nbs]\nurl = http://127.0.0.1:1/only-nbs.json\nprefix = ri\n")
        (site.dir / "columns").write_text("xyzzy=version\n")
        (site.dir / "link-report").write_text('{"run": 1, "dead": 1}\n{"url": "https://a.example/only-nbs"}\n')
        site.start_node()
        site.start_editor()
        site.invite("lab")
        (site.directory("lab") / "config").write_text("two-people = yes\n")
        browsers = {member: site.join(member) for member in MEMBERS}
        drafts = {member: review(upload(browser, member, f"id,title\nmaize,Maize only-{member}\n")).path[-32:]
                  for member, browser in browsers.items()}
        check_choice_of_institution(site)
        check_socket(site)
        check_pages(site, browsers, drafts)
        check_credentials(site, browsers, drafts)
        check_accounts(site)
        check_settings(site, browsers, drafts)
        check_choices(site, browsers["lab"])
        check_datasets(browsers["lab"])
        check_limits(site, browsers)
        check_throttle(site)
        check_life_cycle(site, browsers["ngo"], drafts["ngo"])
        check_prefixes(site)


if __name__ == "__main__":
    main()

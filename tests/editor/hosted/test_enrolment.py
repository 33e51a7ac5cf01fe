#!/usr/bin/env python3
"""`fedcat host invite` and `host request`, and what the editor accepts from a hosted member's browser."""
from __future__ import annotations

import base64
import hashlib
import pathlib
import shlex
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page, Site  # noqa: E402
from runner import needs, run_tests  # noqa: E402

PASSWORD = "a password that is long enough"
SPEC = "ngo=Water Network,country=MW"
BASE = "/hosted/ngo"


def pack(value: object) -> bytes:
    """MessagePack, for small values."""
    if isinstance(value, int):
        return bytes([value])
    if isinstance(value, bytes):
        return bytes([0xc4, len(value)]) + value
    if isinstance(value, str):
        return bytes([0xa0 + len(value.encode())]) + value.encode()
    if isinstance(value, list):
        return bytes([0x90 + len(value)]) + b"".join(map(pack, value))
    assert isinstance(value, dict)
    return bytes([0x80 + len(value)]) + b"".join(pack(key) + pack(one) for key, one in value.items())


class Key:
    def __init__(self, site: Site, name: str) -> None:
        self.file = site.work / f"{name}.pem"
        subprocess.run(["openssl", "genpkey", "-algorithm", "ed25519", "-out", self.file], check=True)
        self.public = subprocess.check_output(["openssl", "pkey", "-in", self.file, "-pubout", "-outform", "DER"])[-32:]
        self.fingerprint = self.public[:8].hex(" ", 2)

    def request(self, federation: bytes, **changes: object) -> str:
        admission = pack(["admit", {"index": 0, "name": "ngo", "title": "Water Network", "key": self.public,
                                    "country": "MW", "sector": "general", "addresses": [], **changes}])
        message = self.file.with_suffix(".message")
        message.write_bytes(b"fedcat-join-v1\0\0" + federation + hashlib.sha256(admission).digest())
        signature = subprocess.check_output(["openssl", "pkeyutl", "-sign", "-rawin", "-inkey", self.file, "-in", message])
        text = base64.encodebytes(pack([federation, admission, signature])).decode()
        return f"-----BEGIN FEDCAT JOIN REQUEST-----\n{text}-----END FEDCAT JOIN REQUEST-----\n"


def accept(browser: Browser, link: str) -> Page:
    return browser.get(link.strip()).submit("Save the password", {"password": PASSWORD, "repeat": PASSWORD})


def waiting(site: Site) -> list[tuple[str, str]]:
    return [(one["kind"], one["key"]) for one in site.json("host")["requests"]]


def run_suggestion(site: Site) -> None:
    [line] = [line for line in site.fedcat("host").stdout.splitlines() if "charter propose" in line]
    words = shlex.split(line)
    assert words[0] == "fedcat" and words[-2:] == ["--dir", str(site.dir)], line
    site.fedcat(*words[1:-2])


def test_refused_invitations(site: Site) -> None:
    for arguments, text in (([SPEC.partition(",")[0]], "country"), (["ngo"], "NAME=TITLE"), (["../x"], "NAME=TITLE"),
                            (["../x=X,country=MW"], "name"), ([SPEC + ",address=example.org:7420"], "has no node"),
                            (["nbs=Other,country=MW"], "already a member"), (["nbs"], "nbs"),
                            ([SPEC, "--user", " "], "--user")):
        result = site.fedcat("host", "invite", *arguments, status=None)
        assert result.returncode != 0 and text in result.stderr and not result.stdout, result
    assert site.json("host")["members"] == [] and not (site.dir / "editor/hosted").exists()
    assert site.sign_in("amina").get("/key").status == 404


def test_joining(site: Site) -> Browser:
    browser, link = site.visitor(), site.fedcat("host", "invite", SPEC).stdout
    page = accept(browser, link)
    assert page.path == f"{BASE}/key/new" and browser.get(f"{BASE}/listings").path == page.path, page
    assert site.visitor().get(link.strip()).status == 404
    federation = bytes.fromhex(page.all("div.key")[0].attrs["data-federation"])
    form, key, other = page.form("/key/join"), Key(site, "first"), Key(site, "other")
    for request, status in (("", 400), (key.request(bytes(32)), 400), (key.request(federation, key=other.public), 400),
                            *((key.request(federation, **change), 409) for change in (
                                {"name": "lab"}, {"title": "Ministry"}, {"country": "KE"}, {"sector": "health"},
                                {"addresses": ["example.org:7420"]}, {"node": [other.public]}))):
        assert form.submit({"request": request}).status == status, request
    assert waiting(site) == []

    # A second block is not passed on to the council.
    page = form.submit({"request": key.request(federation) + other.request(federation, name="lab")})
    assert key.fingerprint in page.text and waiting(site) == [("join", key.public.hex())], page
    assert site.fedcat("host", "request").stdout.count("BEGIN") == 1

    # The request survives a new link, but not a new description.
    result = site.fedcat("host", "invite", "ngo=Water Board,country=MW", "--user", "grace")
    assert "1 other account" in result.stderr, result  # it may belong to another institution
    assert waiting(site) == []
    site.fedcat("host", "invite", SPEC, "--user", "grace")
    assert accept(browser, site.fedcat("host", "invite", "ngo").stdout).path == f"{BASE}/key/open"
    run_suggestion(site)
    assert [member["name"] for member in site.json("members")["members"]] == ["nbs", "ngo"]
    page = browser.get(f"{BASE}/")
    assert "You are now a member" in page.text and waiting(site) == [], page
    assert form.submit({"request": other.request(federation), "_token": page.forms[0].fields["_token"]}).status == 409
    page = browser.post(f"{BASE}/key/ready", {**page.form("/key/ready").fields, "next": "//other.example"})
    assert page.path == f"{BASE}/" and "first dataset" in page.text, page
    return browser


@needs(browser=test_joining)
def test_replacing(site: Site, browser: Browser) -> None:
    form, key = browser.get(f"{BASE}/key/new").form("/key/next"), Key(site, "next")
    assert form.submit({"key": "0" * 63}).status == 400
    form.submit({"key": key.public.hex()}).submit("Cancel the replacement")
    assert waiting(site) == []
    form.submit({"key": key.public.hex()})
    assert waiting(site) == [("rotate", key.public.hex())]
    run_suggestion(site)
    assert waiting(site) == [] and browser.get(f"{BASE}/key").all("#fingerprint")[0].text == key.fingerprint
    assert "This key is not new" in form.submit({"key": key.public.hex()}).text
    assert "Asked for a new key" in browser.get(f"{BASE}/audit").text


def main() -> None:
    with Site() as site:
        run_tests(in_order=True, site=site)


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
"""`fedcat host invite` and `host request`, and what the editor accepts from a hosted member's browser."""
from __future__ import annotations

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Site  # noqa: E402
from runner import needs, run_tests  # noqa: E402
from hosted.enrolling import SPEC, Key, accept, run_suggestion, waiting  # noqa: E402

BASE = "/hosted/ngo"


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
    site.fedcat("host", "invite", SPEC, "--user", "grace")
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

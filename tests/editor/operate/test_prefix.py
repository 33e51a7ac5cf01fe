#!/usr/bin/env python3
"""The editor below a path, behind a proxy that passes the path on and behind one that removes it."""
from __future__ import annotations

import collections
import pathlib
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, Site  # noqa: E402
from uploading import review  # noqa: E402
from operate.proxied import ORIGIN, PORTAL, Proxied  # noqa: E402

PASSWORD = "a password that is long enough"


def check(site: Site, prefix: str, removes: bool, name: str) -> None:
    browser = Proxied(site, prefix, removes)
    invitation = site.fedcat("editor", "invite", name, "--role", "approver").stdout.strip()
    browser.get(invitation).submit("Save the password", {"password": PASSWORD, "repeat": PASSWORD})

    browser = Proxied(site, prefix, removes)
    page = browser.get(prefix + "/upload")
    passkey = page.all("#passkey-controls")[0].attrs
    assert passkey["data-party"] == "portal.example" and browser.get(passkey["data-url"]).status == 200
    form = next(form for form in page.forms if "password" in form.fields)
    user = next(e.attrs["name"] for e in form.controls if "username" in e.attrs.get("autocomplete", ""))
    page = form.submit({user: name, "password": PASSWORD})
    assert page.path == prefix + "/upload", page

    table = f"identifier,title\n{name},Rice of {name}\n".encode()
    page = page.submit("Upload and continue", files={"file": ("list.csv", table)})
    page = browser.wait(page.url, lambda now: not now.path.endswith("/reading"))
    page = review(page)
    draft = page.path.rpartition("/")[2]
    for line in subprocess.check_output([BUILD / "fedcat-editor", "--routes"], text=True).splitlines():
        method, template = line.split()[:2]
        if method == "GET":
            path = template.format_map(collections.defaultdict(lambda: "x", draft=draft, name="signer"))
            assert browser.get(f"{prefix}{path}?id={name}").status < 500, path
    page = browser.get(page.url)
    assert f"{PORTAL}/" in page.browser.get(page.all("a.title")[0].attrs["href"]).text
    page.form("/publish").submit()
    page = browser.wait(page.url, lambda now: "Public page" in now.text)
    assert page.link("Public page") == f"{PORTAL}/listing/nbs/{name}"
    assert browser.get(f"{prefix}/listing?id={name}").status == 200

    foreign = browser.get(prefix + "/account").forms[0].submit(headers={"Origin": "https://other.example"})
    assert foreign.status == 403, foreign


def main() -> None:
    with Site(proxy=False, start=False) as site:
        site.start_node("--public-url", PORTAL)
        for number, prefix in enumerate(("/Staff/edit", "/drafts")):
            site.start_editor("--url", f"https://Portal.example:443{prefix}/")
            assert site.url == ORIGIN + prefix
            for removes in (False, True):
                check(site, prefix, removes, f"user{number}{removes:d}")
            site.stop_editor()


if __name__ == "__main__":
    main()

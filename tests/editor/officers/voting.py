"""Create a council, sign its officers in, and confirm their decisions with passkeys."""
from __future__ import annotations

import json
import pathlib
import shutil
import subprocess

from client import BUILD, Browser, Page, Site
from officer import Passkey
from operate.proxied import ORIGIN, Proxied

PREFIX = "/staff"
URL, COUNCIL, CHECK = ORIGIN + PREFIX, PREFIX + "/council", "Check the motion"
MARKUP = 'Santé <b id="injected">& Co'


def run(*arguments: str | pathlib.Path) -> str:
    return subprocess.check_output([BUILD / "fedcat", *arguments], text=True, stdin=subprocess.DEVNULL)


def found(site: Site, *options: str) -> None:
    """Replace the site's federation with a larger one."""
    shutil.rmtree(site.dir.parent)
    run("federation", "create", "Test", "--out", site.dir.parent, "--member=nbs=Statistics,country=KE",
        "--member=uni=University,country=TZ", "--member=met=Weather,country=RW", "--member=moh=Health,country=UG",
        *options)


def sign_in(site: Site, name: str) -> Browser:
    browser = Proxied(site, PREFIX, False)
    browser.headers.update(site.sign_in(name, "editor").headers)
    return browser


def problem(page: Page) -> str:
    assert page.status == 422 and page.all("#officer-problem")[0].all("p")[0].text, page
    return page.all("#officer-problem")[0].attrs["data-code"]


def press(page: Page, passkey: Passkey, **typed: str) -> Page:
    """Press the passkey button, as passkey.js does."""
    assert page.all("#passkey-controls"), page
    data, [form] = page.all("#passkey-controls")[0].attrs, page.forms
    if data["data-handle"]:
        return form.submit(passkey.create(data["data-challenge"], ORIGIN))
    reply = page.browser.post(data["data-url"], {"_token": form.fields["_token"], "action": data["data-council"],
                                                 "subject": data["data-subject"], **typed,
                                                 "statement": form.fields.get("statement", "")})
    if reply.status != 200:
        return form.submit(typed)
    issued = json.loads(reply.body)
    return form.submit({"nonce": issued["nonce"], **typed, **passkey.get(issued["challenge"], ORIGIN)})


def start(browser: Browser, kind: str) -> Page:
    return browser.get(COUNCIL).click("New motion").click(kind)

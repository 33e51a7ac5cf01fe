#!/usr/bin/env python3
"""A host with as many members as it may have: one sign-in page, every member's editor, memory and `fedcat members`."""
from __future__ import annotations

import json
import os
import pathlib
import re
import shutil
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Site  # noqa: E402
from officer import ask  # noqa: E402

COUNT = 1000
PASSWORD = "a password that is long enough"
MEMORY_MAX = 150 * 1024 * 1024


class Host(Site):
    others = tuple(f"m{number}=Institution {number},country=KE" for number in range(1, COUNT))


def memory(site: Site) -> int:
    assert site.editor is not None
    status = pathlib.Path(f"/proc/{site.editor.pid}/status").read_text()
    return 1024 * int(re.findall(r"RssAnon:\s*(\d+)", status)[0])


def join(site: Site, member: str, name: str) -> Browser:
    link = site.fedcat("editor", "invite", name, "--member", member).stdout.strip()
    return site.visitor().get(link).submit("Save the password", {"password": PASSWORD, "repeat": PASSWORD}).browser


def sign_in(site: Site, name: str, password: str = PASSWORD) -> str:
    page = site.visitor().get("/sign-in").submit("Sign in with a password", {"name": name, "password": password})
    return page.path


def main() -> None:
    # AddressSanitizer would otherwise keep up to 256 MB of freed memory.
    os.environ["ASAN_OPTIONS"] = "quarantine_size_mb=1:" + os.environ.get("ASAN_OPTIONS", "")
    members = [f"m{number}" for number in range(1, COUNT)]
    with Host() as site:
        ask(site.dir, *({"op": "host-add", "member": member} for member in [*members, "newcomer"]), path="control.sock")
        assert "already hosts 1000" in site.fedcat("host", "add", "another", status=None).stderr
        steward = join(site, "m1", "steward")
        for member, name in (("m998", "consultant"), ("m999", "consultant"), ("m500", "amina")):
            join(site, member, name)
        hosted = site.dir / "editor/hosted"
        copies = [member for member in members if not (hosted / member).exists()]
        for member in copies:  # with the steward's session, because a password takes a long time to hash
            shutil.copytree(hosted / "m1", hosted / member)

        assert sign_in(site, "amina") == "/hosted/m500/"
        assert {sign_in(site, "amina", "a wrong password"), sign_in(site, "consultant")} == {"/sign-in"}
        page = site.visitor().get("/sign-in")
        assert len(page.all("option")) == COUNT and len(page.body) < 150_000, len(page.body)
        assert page.submit("Continue", {"member": "m999"}).path == "/hosted/m999/sign-in"

        for member in copies:
            browser = site.visitor()
            browser.cookies = {name.replace(".m1", f".{member}"): value for name, value in steward.cookies.items()}
            page = browser.get(f"/hosted/{member}/listings")
            assert page.path.endswith("/listings") and page.status == 200, page
            assert f"Institution {member[1:]}" in page.all("header")[0].text, page
        print(f"the editor uses {memory(site) >> 20} MiB")
        assert memory(site) < MEMORY_MAX
        assert len(json.loads(site.fedcat("members", "--json").stdout)["members"]) == COUNT
        assert len(re.findall(r"Institution \d+", site.fedcat("members").stdout)) == COUNT - 1


if __name__ == "__main__":
    main()

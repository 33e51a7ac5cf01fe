"""A host with two members: it keeps the key of "ferries", and "ngo" signs in a browser.

It needs only the compiled programs, so it also works with those of another build or release.
"""
from __future__ import annotations

import subprocess
from typing import Any

from client import Browser, Page, Site
from hosted.enrolling import PASSWORD, accept
from usual.browser_key import BrowserKey
from usual.federation import StoredCompany, admit

KEPT, IN_BROWSER = "ferries", "ngo"
PASSPHRASE = "a passphrase that is long enough"  # as in browser_key.mjs


class Tenant(Browser):
    """Adds a hosted member's prefix to paths, so that helpers for the host's own pages work for it too."""

    def __init__(self, site: Site, base: str) -> None:
        super().__init__(site)
        self.base = base

    def request(self, method: str, url: str, *arguments: Any, **options: Any) -> Page:
        lacks_prefix = url.startswith("/") and not url.startswith(self.base)
        return super().request(method, self.base + url if lacks_prefix else url, *arguments, **options)


class Host(Site):
    def __enter__(self) -> Host:
        return self

    def create(self) -> None:
        """Create the federation with the programs in `build`."""
        subprocess.run([self.build / "fedcat", "federation", "create", "Trade", "--out", self.dir.parent,
                        "--council=nbs", "--member=nbs=Harbour Office,country=KE",
                        f"--member={IN_BROWSER}=Water Network,country=MW"],
                       check=True, stdout=subprocess.DEVNULL, env=self.environment)

    def start(self) -> None:
        self.start_node("--custody=on", "--embedder=off")
        self.start_editor()

    def halt(self) -> None:
        self.stop_editor()
        self.stop_node()

    def enrol(self) -> None:
        """Give both members an account on the running host."""
        admit(self, KEPT)
        passphrase = self.work / "passphrase"
        passphrase.touch(0o600)
        passphrase.write_text(PASSPHRASE)
        subprocess.run([self.build / "fedcat", "key", "export", self.dir.parent / "recovery.json", "--dir",
                        self.dir.parent / IN_BROWSER], check=True, stdout=subprocess.DEVNULL,
                       env=self.environment | {"FEDCAT_PASSPHRASE_FILE": str(passphrase)})
        self.fedcat("host", "add", IN_BROWSER)
        accept(self.visitor(), self.json("editor", "invite", f"{IN_BROWSER}@example.org", "--member", IN_BROWSER,
                                         "--role", "admin")["link"])

    def enter(self, name: str, base: str) -> Browser:
        browser = Tenant(self, base)
        browser.get("/sign-in").submit("Sign in with a password", {"name": name, "password": PASSWORD})
        return browser

    def company(self, name: str) -> StoredCompany:
        return StoredCompany(self, name)

    def browser_key(self, company: StoredCompany) -> BrowserKey:
        return BrowserKey(company, (self.dir.parent / "recovery.json").read_text())

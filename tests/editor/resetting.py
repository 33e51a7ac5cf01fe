"""A host with an officer, whose mail stays in the queue and whose clock can be moved."""
from __future__ import annotations

import contextlib
import json
import shutil
import socket
import time
from collections.abc import Iterator

from client import BUILD, Browser, Page
from officer import URL, Node, Passkey, appoint

PASSWORD, HOUR = "a password that is long enough", 3600


class Host(Node):
    amina: Browser  # the officer
    mail_options: tuple[str, ...] = ()
    ahead = 0

    def restart(self, has_mail: bool = True, hours: float = 0, is_jump: bool = False) -> None:
        """Let some hours pass for both services, or with is_jump only move their clock."""
        self.ahead += int(hours * HOUR)
        self.environment.update(LD_PRELOAD=str(BUILD / "tests/cli/clock_ahead.so"), CLOCK_AHEAD_SECONDS=str(self.ahead),
                                ASAN_OPTIONS="verify_asan_link_order=0:" + self.environment.get("ASAN_OPTIONS", ""))
        if hours:
            self.stop_node()
            self.start_node()
        self.stop_editor()
        clock = self.dir / "editor/clock"
        if hours:  # deletion by age is suspended, because the queued messages have the real time
            last, _, _, steady = map(int, clock.read_text().split())
            passed = 0 if is_jump else int(hours * HOUR)
            clock.write_text(f"{last + passed} 86400 1 {steady + passed}\n")
        self.start_editor(*(self.mail_options if has_mail else ()))

    def restore(self, backup: str, is_lost: bool = False) -> None:
        """With is_lost, only the later log entries are left, as peers would supply them."""
        self.stop_editor()
        later = self.work / f"later-{time.monotonic_ns()}"
        self.fedcat("bundle", "export", later)
        self.stop_node()
        if is_lost:
            shutil.rmtree(self.dir)
        self.fedcat("restore", self.work / backup, "--yes")
        self.start_node()
        self.fedcat("bundle", "import", later)
        self.restart()

    def mail(self, to: str, kind: str) -> list[str]:
        """The links of the queued messages."""
        return [one["link"] for one in self.queued_mail() if (one["to"], one["kind"]) == (to, kind)]

    def press(self, page: Page, key: Passkey | None = None, subject: str = "") -> Page:
        """Press the passkey button, optionally with another key or for another subject."""
        data, [form] = page.all("#passkey-controls")[0].attrs, [form for form in page.forms if "nonce" in form.fields]
        fields = {"action": data["data-council"], "subject": subject or data["data-subject"]}
        issued = json.loads(page.browser.post(data["data-url"], {"_token": form.fields["_token"], **fields}).body)
        return form.submit({"nonce": issued["nonce"], **(key or self.passkey).get(issued["challenge"], URL)})

    def accept(self, link: str, password: str = PASSWORD) -> Browser:
        page = self.visitor().get(link).submit("Save the password", {"password": password, "repeat": password})
        assert page.status == 200, page
        return page.browser

    def invite(self, name: str, member: str = "ngo", role: str = "admin") -> Browser:
        """Create an account with the address NAME@example.org, and sign in."""
        return self.accept(self.json("editor", "invite", name, "--member", member, "--role", role,
                                     "--email", f"{name}@example.org")["link"])

    def enter(self, name: str, member: str = "ngo", password: str = PASSWORD) -> Browser:
        page = self.visitor().get(f"/hosted/{member}/sign-in")
        return page.submit("Sign in with a password", {"name": name, "password": password}).browser


def is_signed_in(browser: Browser, member: str = "ngo") -> bool:
    return browser.get(f"/hosted/{member}/account").path.endswith("/account")


@contextlib.contextmanager
def running(site: Host, *settings: str) -> Iterator[Host]:
    with site, socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))  # it refuses connections
        site.mail_options = ("--mail-server", f"smtp://127.0.0.1:{closed.getsockname()[1]}",
                             "--mail-from", "data@example.org")
        config = site.dir / "config"
        config.write_text("".join(line + "\n" for line in settings) + (config.read_text() if config.exists() else ""))
        site.start_node()
        site.restart()
        site.amina, site.passkey = site.sign_in("amina", "editor"), appoint(site.dir, "amina", URL)
        site.fedcat("editor", "invite", "amina", "--proxy", "--email", "amina@example.org")
        yield site

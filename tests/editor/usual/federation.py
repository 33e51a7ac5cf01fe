"""Nodes with only the settings that `fedcat setup` writes, their hosted companies, and a restic server.

The command lines replace only the addresses, so that the programs use free loopback ports and need no DNS.
"""
from __future__ import annotations

import contextlib
import csv
import io
import os
import pathlib
import re
import subprocess
from collections.abc import Iterator
from typing import Any

from client import BUILD, Browser, Page, Site, Values, wait_for
from hosted.enrolling import PASSWORD, accept
from hosted.kept_member import REVIEW, publish
from inboxing import FIELDS, InboxSite
from officer import URL, Node, appoint
from officers.registering import REGISTER, Desk, as_csv

OFFICER = "amina@example.org"
OPEN = {"/terms/access": "open", "/license": "https://creativecommons.org/licenses/by/4.0/"}


class Storage:
    """`rclone serve restic` on loopback."""

    def __init__(self, work: pathlib.Path, *options: str) -> None:
        self.dir, log = work / "storage", work / "rclone.log"
        self.dir.mkdir(exist_ok=True)
        with open(log, "wb") as output:
            self.process = subprocess.Popen(["rclone", "serve", "restic", "--config=", "--addr=127.0.0.1:0", *options,
                                             self.dir], stderr=output)
        self.url = "rest:" + wait_for(lambda: re.findall(r"http://127\.0\.0\.1:\d+/", log.read_text()), "rclone")[0]

    def close(self) -> None:
        Site.stop(self.process, kill=True)


class Server(InboxSite, Node):
    """A member's machine."""

    desk: Desk
    services = "--no-services"

    def __init__(self, member: str) -> None:
        super().__init__(start=False)
        self.member, self.dir, self.options = member, self.work / "node", ["--inbox-listen=127.0.0.1:0"]
        self.offsite = self.work / "node-offsite"
        self.environment = {name: text for name, text in self.environment.items() if not name.startswith("RESTIC_")}
        self.environment.update(PATH=f"{BUILD}:{os.environ['PATH']}", XDG_STATE_HOME=str(self.work / "state"),
                                XDG_CACHE_HOME=str(self.work / "cache"), no_proxy="127.0.0.1")

    def __enter__(self) -> Server:
        return self

    def set_up(self, *options: str) -> list[str]:
        """Run the setup, and return the operator's next steps."""
        steps: list[str] = self.json("setup", self.services, f"--as={self.member}={self.member.title()},country=KE",
                                     f"--url=https://{self.member}.invalid", f"--editor-url={URL}", *options)["next"]
        return steps

    def join(self, founder: Server, *options: str, offline: bool = False) -> None:
        """A node that joins offline does not learn the founder's address."""
        source = founder.dir / "charter" if offline else f"http://{founder.listener('http')}"
        self.set_up(f"--join={source}", *options)
        founder.admit_node(self.dir / "joining")
        self.fedcat("charter", "submit", founder.dir / "charter")

    def admit_node(self, request: pathlib.Path) -> None:
        self.fedcat("charter", "propose", "--admit-request", request)

    def run(self, *peers: Server) -> None:
        self.start_node("--address=", "--peers=" + ",".join(f"{one.member}@{one.listener('gossip')}" for one in peers))
        self.start_editor()

    def halt(self) -> None:
        self.stop_editor()
        self.stop_node()

    def shell(self, script: str, status: int = 0) -> str:
        done = subprocess.run(["bash", "-ec", script], cwd=self.work, env=self.environment, text=True, check=False,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        assert done.returncode == status, done
        return done.stdout

    def script(self, words: str, status: int = 0) -> str:
        return self.shell(f"FEDCAT_DIR=node OFFSITE_SETTINGS=node-offsite/settings fedcat-offsite {words}", status)

    def upload(self, status: int = 0) -> str:
        """Do what the timer does."""
        self.fedcat("backup", self.offsite / "latest")
        return self.script("upload node-offsite/latest", status)

    def lose_disk(self, backup: pathlib.Path, *options: str) -> None:
        """Restore into an empty directory. The old charter and a bundle stand for the other nodes."""
        self.shell("rm -rf lost later && fedcat bundle export later --dir node")
        self.halt()
        self.dir.rename(self.work / "lost")
        self.fedcat("restore", backup, *options)
        self.fedcat("charter", "submit", self.work / "lost/charter", status=None)
        self.fedcat("bundle", "import", self.work / "later")
        self.run()

    def destroy(self) -> None:
        """Cut the power, and lose the node, its local backups and the settings of restic."""
        self.stop_editor(kill=True)
        self.stop_node(kill=True)
        self.shell("rm -r node node-offsite cache")

    def restore_over(self, backup: pathlib.Path) -> None:
        self.halt()
        self.fedcat("restore", backup, "--yes")
        self.run()

    def health(self) -> str:
        return " ".join(self.fedcat("health", status=None).stdout.split())

    def enter(self, name: str, base: str = "") -> Browser:
        """Sign in with the password."""
        browser = self.visitor()
        browser.get(f"{base}/sign-in").submit("Sign in with a password", {"name": name, "password": PASSWORD})
        return browser

    def appoint_officer(self) -> None:
        self.desk = Desk(self,
                         accept(self.visitor(), self.json("editor", "invite", OFFICER, "--role=admin")["link"]).browser)
        self.passkey = appoint(self.dir, OFFICER, URL)

    def download_links(self, page: Page) -> dict[str, str]:
        """Sign the invitations on a server without mail."""
        text = self.desk.press(page).submit("Download the links").body.decode("utf-8-sig")
        return {row[1]: row[3] for row in list(csv.reader(io.StringIO(text)))[1:]}

    def upload_register(self, names: list[str]) -> Page:
        rows = [[name.title(), "Kenya", f"{name}@example.org"] for name in names]
        return self.desk.upload(as_csv([["Institution", "Country", "Email"], *rows])).submit("Continue")

    def admit_ready(self) -> None:
        while (page := self.desk.browser.get(REGISTER)).all("#ready"):
            assert self.desk.press(page.submit("Propose")).status == 200


class PackagedServer(Server):
    """The installed package with its own units and ports, in a disposable guest (tests/system/test_production.py)."""

    services = "--proxy-server=none"

    def __init__(self, member: str) -> None:
        super().__init__(member)
        self.dir, self.address, self.url = pathlib.Path("/var/lib/fedcat"), "127.0.0.1:7490", URL
        self.ready = {"inbox": f"https://{member}.invalid/requests", "inbox_listen": "127.0.0.1:7491"}
        assert not (self.dir / "charter").exists(), "this machine has a node"

    def listener(self, kind: str) -> str:
        return super().listener(kind).replace("0.0.0.0", "127.0.0.1")

    def admit_node(self, request: pathlib.Path) -> None:
        self.shell(f"install -m 644 {request} /tmp/joining; cd /\n"
                   f"runuser -u fedcat -- fedcat charter propose --admit-request /tmp/joining --dir {self.dir}")

    def run(self, *peers: Server) -> None:
        """The setup has started the services. The test decides when to upload."""
        self.shell("systemctl is-active fedcat-offsite.timer && systemctl stop fedcat-offsite.timer")

    def upload(self, status: int = 0) -> str:
        return self.shell("systemctl start fedcat-offsite", status)

    def destroy(self) -> None:
        self.shell("systemctl kill -s KILL fedcatd fedcat-editor; systemctl stop 'fedcat*'\n"
                   "rm -r /var/lib/fedcat /var/{backups,cache}/fedcat* /etc/fedcat-offsite.env\n"
                   "systemd-tmpfiles --create fedcat.conf")


class Company:
    """A hosted member, as its first admin sees it."""

    def __init__(self, host: Server, name: str, link: str) -> None:
        self.host, self.name, self.base, self.user = host, name, f"/hosted/{name}", f"{name}@example.org"
        page = accept(host.visitor(), link)
        self.browser = page.browser
        assert page.submit("Let your host keep the key").status == 200

    def get(self, path: str, query: Values | None = None) -> Page:
        return self.browser.get(self.base + path, query)

    def sign_in(self) -> None:
        self.browser = self.host.enter(self.user, self.base)

    def begin(self) -> None:
        self.browser.wait(f"{self.base}/key", lambda page: "/key/ready" in page.html).form("/key/ready").submit()

    def describe(self, name: str) -> Page:
        return self.get("/listing/new").submit(REVIEW, {"id": name, "/title/en": name, "/terms/access": "request"})

    def edit(self, name: str, values: Values) -> Page:
        return self.get("/listing", {"id": name}).submit(REVIEW, values)

    def attach(self, name: str, content: bytes, file_name: str = "") -> None:
        page = self.get("/listing/file").submit("Upload", files={"file": (file_name or f"{name}.csv", content)})
        publish(page.submit(REVIEW, {"id": name, **OPEN}))

    def withdraw(self, name: str) -> Page:
        return self.get("/listing/withdraw", {"id": name}).submit(REVIEW, {"reason": "A mistake"})

    def erase(self, name: str) -> Page:
        return self.get("/listing/erase", {"id": name}).submit(REVIEW, {"confirm": "on"})

    def listing(self, name: str) -> Any:
        return self.host.json("show", f"{self.name}/{name}")["listing"]

    def fetch(self, url: str) -> Page:
        return self.host.requester().get(url)

    def add_colleague(self, name: str, role: str = "admin") -> Browser:
        link = self.host.json("editor", "invite", name, "--member", self.name, "--role", role)["link"]
        return accept(self.host.visitor(), link).browser

    def post(self, path: str, browser: Browser | None = None, **fields: str) -> Page:
        """Send a form, whether or not a page offers it."""
        browser = browser or self.browser
        token = next(form.fields["_token"] for form in browser.get(f"{self.base}/account").forms
                     if "_token" in form.fields)
        return browser.post(self.base + path, {"_token": token, **fields})

    def download_key(self, browser: Browser | None = None) -> bool:
        return b'"publicKey"' in self.post("/key/download", browser, step="download", passphrase=PASSWORD,
                                           repeat=PASSWORD).body

    def roles(self) -> dict[str, str]:
        return {one["name"]: one["role"] for one in self.host.json("editor", "users", "--member", self.name)["users"]}

    def receive_request(self, name: str, institution: str) -> Page:
        form = self.host.requester().get(f"/requests{self.base}/request", {"id": name})
        terms = {key: text for key, text in (("category", "research"), ("accept", "yes"))
                 if f'name="{key}"' in form.html}
        return form.submit("Send the request", {**FIELDS, **terms, "institution": institution})


class StoredCompany(Company):
    """A hosted member that has enrolled already."""

    def __init__(self, host: Server, name: str) -> None:
        self.host, self.name, self.base, self.user = host, name, f"/hosted/{name}", f"{name}@example.org"
        self.sign_in()


def invite(host: Server, name: str, title: str = "") -> str:
    link: str = host.json("host", "invite", f"{name}={title or name.title()},country=KE",
                          f"--user={name}@example.org")["link"]
    return link


def admit(host: Server, name: str, link: str = "") -> Company:
    """Let the operator invite and admit a company."""
    company = Company(host, name, link or invite(host, name))
    host.fedcat("charter", "propose", "--admit-request", host.dir / f"editor/hosted/{name}/join-request.txt")
    company.begin()
    return company


@contextlib.contextmanager
def lone_host() -> Iterator[dict[str, object]]:
    """A setup for run_tests(): a host with one company."""
    with Server("host") as host:
        host.set_up("--create=Trade", "--custody=on")
        host.run()
        yield {"host": host, "ferries": admit(host, "ferries")}

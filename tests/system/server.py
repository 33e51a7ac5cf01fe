"""A guest that runs a member's node behind Caddy, as its operator and its users see it."""
import email
import email.policy
import functools
import http.client
import json
import re
import socket
import ssl
import sys
import textwrap
import types
from pathlib import Path
from typing import Any

from guest import TIMEOUT_S, TOP, Guest, wait_for

sys.path.append(str(TOP / "tests/editor"))
from client import Browser, Page  # noqa: E402
from uploading import review, settle, upload  # noqa: E402

PACKAGES = ("caddy", "pebble", "python3-aiosmtpd", "sudo")
NODE = "/var/lib/fedcat"
SERVICES = "/root/services"  # outside the sandboxes of the units
AUTHORITY = "/var/lib/caddy/.local/share/caddy/pki/authorities/local/root.crt"
DATA, EDITOR, FILES = "data.moh.example", "edit.moh.example", "https://files.moh.example:8443"
ADMIN, PASSWORD = "amina@moh.example", "a password that is long enough"
SERVICES_UNIT = f"""
[Unit]
Before=fedcat-editor.service fedcat-harvest.service
[Service]
Type=notify
NotifyAccess=all
WorkingDirectory={SERVICES}
ExecStart=python3 services.py
[Install]
WantedBy=multi-user.target
"""


def blocks(text: str) -> list[str]:
    """The indented blocks of a manual page or a recovery sheet."""
    return [textwrap.dedent(block) for block in re.findall(r"(?m)(?<=\n\n)(?: {4,}\S.*\n)+", text)]


class TlsBrowser(Browser):
    """Connects to Caddy, and trusts only the server's authority."""

    def __init__(self, server: "Server", host: str) -> None:
        super().__init__(types.SimpleNamespace(url=f"https://{host}"))  # type: ignore[arg-type]
        self.server, self.host = server, host

    def connect(self) -> http.client.HTTPConnection:
        connection = http.client.HTTPConnection(self.server.address, self.server.ports[443])
        plain = socket.create_connection((connection.host, connection.port), TIMEOUT_S)
        connection.sock = self.server.tls.wrap_socket(plain, server_hostname=self.host)
        return connection


class Server(Guest):
    address = "127.0.0.1"

    def __init__(self, source: Path) -> None:
        super().__init__(source, ports=[443])
        self.visitor, self.admin = TlsBrowser(self, DATA), TlsBrowser(self, EDITOR)

    @functools.cached_property
    def tls(self) -> ssl.SSLContext:
        return ssl.create_default_context(cadata=self.run(f"cat {AUTHORITY}"))

    def start_services(self) -> None:
        """Define the host names, and start services.py."""
        self.put(f"{SERVICES}/services.py", Path(__file__).with_name("services.py").read_bytes())
        self.put("/etc/systemd/system/services.service", SERVICES_UNIT.encode())
        self.run(f"""echo 127.0.0.1 {DATA} {EDITOR} mail.moh.example files.moh.example >>/etc/hosts
            cd {SERVICES}
            echo 'the mail password' >password
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem -out certificate.pem \
                -days 30 -subj /CN=services -addext subjectAltName=DNS:mail.moh.example,DNS:files.moh.example
            systemctl enable --now --no-reload services""")

    def install(self, package: Path) -> None:
        self.put("/root/fedcat.deb", package.read_bytes())
        print(self.run("dpkg --install /root/fedcat.deb 2>&1"))

    def json(self, command: str) -> Any:
        return json.loads(self.run(f"fedcat {command} --json"))

    def unit(self, name: str) -> dict[str, str]:
        lines = self.run(f"systemctl show {name} -p ActiveState,Result,MainPID,ExecMainStatus,ExecMainPID").splitlines()
        return dict(line.split("=", 1) for line in lines)

    def mail(self, recipient: str, text: str) -> str:
        """Wait for a message that contains the text, and return its body."""
        def find() -> str:
            for source in self.run(rf"find {SERVICES}/mail/new -type f -exec cat {{}} \; -printf '\0'").split("\0"):
                message = email.message_from_string(source, policy=email.policy.default)
                if message["X-RcptTo"] == recipient and text in (body := message.get_body(["plain"]).get_content()):
                    return body
            return ""
        return wait_for(f"mail to {recipient} with {text!r}", find)

    def accept(self, link: str, status: int = 200) -> Page:
        assert link.startswith(f"https://{EDITOR}/"), link
        page = self.admin.get(link).submit("Save the password", {"password": PASSWORD, "repeat": PASSWORD})
        assert page.status == status, page
        return page

    def sign_in(self) -> None:
        self.admin.cookies.clear()
        page = self.admin.get("/upload").submit("Sign in with a password", {"name": ADMIN, "password": PASSWORD})
        assert (page.status, page.path) == (200, "/upload"), page

    def approve(self, page: Page) -> None:
        """Publish a draft, and return when the editor reports the end."""
        draft = review(settle(page))
        link = next(href for a in draft.all("a") if "/preview?" in (href := a.attrs.get("href", "")))
        assert (preview := self.admin.get(link)).status == 200, preview
        done = draft.form("/publish").submit()
        assert done.status == 200, done
        done = self.admin.wait(draft.url, lambda now: not now.all("progress"))
        assert "Changes published" in done.text, done

    def publish(self, name: str) -> None:
        """Upload a table with one dataset in the editor."""
        table = f"Identifier,Title,Description,Download URL\n{name},{name},A survey of {name},{FILES}/{name}.csv\n"
        self.approve(upload(self.admin, f"{name}.csv", table.encode()))

    def get_json(self, path: str) -> Any:
        page = self.visitor.get(path)
        assert page.status == 200, page
        return json.loads(page.body)

    def expect(self, *titles: str) -> None:
        """Wait until a public search finds exactly these listings."""
        wait_for(f"the listings {titles}",
                 lambda: sorted(hit["title"] for hit in self.get_json("/api/v1/search")["hits"]) == sorted(titles))

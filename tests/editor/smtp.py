"""A mail server on loopback (aiosmtpd) that requires TLS and a login."""
from __future__ import annotations

import asyncio
import email
import email.policy
import hmac
import logging
import pathlib
import ssl
import subprocess
import threading
import warnings
from typing import Any

from aiosmtpd.smtp import SMTP, AuthResult

from client import wait_for

USER, PASSWORD = "data@example.org", "a %41 secret: # é"
logging.getLogger("mail.log").disabled = True
warnings.filterwarnings("ignore", module="aiosmtpd")


class MailServer:
    """mode is "starttls", "smtps", or "plain", which needs no login."""

    def __init__(self, work: pathlib.Path, mode: str = "starttls") -> None:
        self.mode, self.certificate, key = mode, work / f"{mode}.pem", work / f"{mode}.key"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                        "-subj", "/CN=mail", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", key,
                        "-out", self.certificate], check=True, capture_output=True)
        self.tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
        self.tls.load_cert_chain(self.certificate, key)
        self.received: list[tuple[list[str], bytes]] = []
        self.replies: dict[tuple[str, str], str] = {}  # (command, address): a refusal
        self.last: Any = None  # the message that take() has returned
        self.logins, self.is_down = 0, False
        self.mechanisms = "LOGIN PLAIN"  # the ones that it offers
        self.loop = asyncio.new_event_loop()
        server = self.loop.run_until_complete(self.loop.create_server(
            self.connect, "127.0.0.1", 0, ssl=self.tls if mode == "smtps" else None))
        self.url = f"{'smtps' if mode == 'smtps' else 'smtp'}://127.0.0.1:{server.sockets[0].getsockname()[1]}"
        threading.Thread(target=self.loop.run_forever, daemon=True).start()

    def connect(self) -> Any:
        upgrades = self.mode == "starttls"
        return HangUp() if self.is_down else SMTP(
            self, hostname="mail", loop=self.loop, tls_context=self.tls if upgrades else None,
            require_starttls=upgrades, auth_require_tls=upgrades, auth_required=self.mode != "plain",
            authenticator=self.log_in)

    def log_in(self, *arguments: Any) -> Any:
        self.logins += 1
        return AuthResult(success=tuple(arguments[-1]) == (USER.encode(), PASSWORD.encode()), handled=False)

    async def handle_EHLO(self, _server: Any, session: Any, _envelope: Any, name: str, lines: list[str]) -> list[str]:
        session.host_name = name
        return ["250-AUTH " + self.mechanisms if line.startswith("250-AUTH") else line for line in lines]

    async def auth_CRAM__MD5(self, server: Any, _arguments: Any) -> Any:
        answer = await server.challenge_auth("<1@mail>")
        digest = hmac.new(PASSWORD.encode(), b"<1@mail>", "md5").hexdigest()
        return AuthResult(success=answer == f"{USER} {digest}".encode(), handled=False)

    async def handle_MAIL(self, _server: Any, _session: Any, envelope: Any, address: str, _options: Any) -> str:
        envelope.mail_from = address
        return self.replies.get(("MAIL", address), "250 OK")

    async def handle_RCPT(self, _server: Any, _session: Any, envelope: Any, address: str, _options: Any) -> str:
        envelope.rcpt_tos.append(address)
        return self.replies.get(("RCPT", address), "250 OK")

    async def handle_DATA(self, _server: Any, _session: Any, envelope: Any) -> str:
        if refusal := self.replies.get(("DATA", envelope.rcpt_tos[0])):
            return refusal
        self.received.append((envelope.rcpt_tos, envelope.content))
        return "250 OK"

    def take(self, address: str) -> tuple[str, str]:
        """Wait for the next message to an address, check its form, and return its subject and text."""
        found = wait_for(lambda: [one for one in self.received if one[0] == [address]], f"mail to {address}")[0]
        self.received.remove(found)
        message: Any = email.message_from_bytes(found[1], policy=email.policy.strict)
        assert found[1].isascii() and found[1].count(b"\n") == found[1].count(b"\r\n"), found
        assert message["To"] == address and message["Date"].datetime and message["Message-ID"], found
        assert not any(header.defects for header in message.values()), found
        self.last = message
        return str(message["Subject"]), message.get_content()


class HangUp(asyncio.Protocol):
    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        transport.close()

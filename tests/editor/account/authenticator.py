"""A WebAuthn authenticator in software."""
from __future__ import annotations

import base64
import hashlib
import json
import pathlib
import subprocess

from client import Browser, Page, Site


def encode(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


class Authenticator:
    """An ES256 passkey in software."""

    def __init__(self, site: Site, name: str) -> None:
        self.id, self.file, self.handle = name.encode(), site.work / f"{name}.pem", ""
        self.openssl("genpkey", "-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:P-256", "-out", self.file)

    @staticmethod
    def openssl(*arguments: str | pathlib.Path, data: bytes = b"") -> bytes:
        return subprocess.run(["openssl", *arguments], input=data, capture_output=True, check=True).stdout

    def respond(self, page: Page, kind: str) -> dict[str, str]:
        challenge = page.browser.get(page.all("#passkey-controls")[0].attrs["data-url"]).body.decode()
        client = json.dumps({"type": f"webauthn.{kind}", "challenge": challenge,
                             "origin": page.browser.headers["Origin"]}).encode()
        data = hashlib.sha256(b"localhost").digest()
        if kind == "create":
            self.handle = page.all("#passkey-controls")[0].attrs["data-handle"]
            data += b"\x45" + bytes(21) + bytes([len(self.id)]) + self.id
            more = {"key": encode(self.openssl("pkey", "-in", self.file, "-pubout", "-outform", "DER")),
                    "label": self.id.decode()}
        else:
            data += b"\x05" + bytes(4)
            signature = self.openssl("dgst", "-sha256", "-sign", self.file, data=data + hashlib.sha256(client).digest())
            more = {"id": encode(self.id), "handle": self.handle, "signature": encode(signature)}
        return {"client_data": encode(client), "authenticator_data": encode(data), **more}

    def create(self, page: Page) -> Page:
        return page.submit("Create a passkey", self.respond(page, "create"), follow=False)

    def sign_in(self, browser: Browser, prefix: str = "", **changes: str) -> Page:
        page = browser.get(prefix + "/sign-in?again=1")
        return page.submit("Sign in with a passkey", {**self.respond(page, "get"), **changes}, follow=False)

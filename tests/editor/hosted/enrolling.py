"""The steps of a hosted member's enrolment, with the key that its browser would create."""
from __future__ import annotations

import base64
import hashlib
import shlex
import subprocess

from client import Browser, Page, Site

PASSWORD = "a password that is long enough"
SPEC = "ngo=Water Network,country=MW"


def pack(value: object) -> bytes:
    """MessagePack, for small values."""
    if isinstance(value, int):
        return bytes([value])
    if isinstance(value, bytes):
        return bytes([0xc4, len(value)]) + value
    if isinstance(value, str):
        return bytes([0xa0 + len(value.encode())]) + value.encode()
    if isinstance(value, list):
        return bytes([0x90 + len(value)]) + b"".join(map(pack, value))
    assert isinstance(value, dict)
    return bytes([0x80 + len(value)]) + b"".join(pack(key) + pack(one) for key, one in value.items())


class Key:
    def __init__(self, site: Site, name: str) -> None:
        self.file = site.work / f"{name}.pem"
        subprocess.run(["openssl", "genpkey", "-algorithm", "ed25519", "-out", self.file], check=True)
        self.public = subprocess.check_output(["openssl", "pkey", "-in", self.file, "-pubout", "-outform", "DER"])[-32:]
        self.fingerprint = self.public[:8].hex(" ", 2)

    def request(self, federation: bytes, **changes: object) -> str:
        admission = pack(["admit", {"index": 0, "name": "ngo", "title": "Water Network", "key": self.public,
                                    "country": "MW", "sector": "general", "addresses": [], **changes}])
        message = self.file.with_suffix(".message")
        message.write_bytes(b"fedcat-join-v1\0\0" + federation + hashlib.sha256(admission).digest())
        signature = subprocess.check_output(["openssl", "pkeyutl", "-sign", "-rawin", "-inkey", self.file,
                                             "-in", message])
        text = base64.encodebytes(pack([federation, admission, signature])).decode()
        return f"-----BEGIN FEDCAT JOIN REQUEST-----\n{text}-----END FEDCAT JOIN REQUEST-----\n"


def accept(browser: Browser, link: str) -> Page:
    return browser.get(link.strip()).submit("Save the password", {"password": PASSWORD, "repeat": PASSWORD})


def waiting(site: Site) -> list[tuple[str, str]]:
    return [(one["kind"], one["key"]) for one in site.json("host")["requests"]]


def run_suggestion(site: Site) -> None:
    [line] = [line for line in site.fedcat("host").stdout.splitlines() if "charter propose" in line]
    words = shlex.split(line)
    assert words[0] == "fedcat" and words[-2:] == ["--dir", str(site.dir)], line
    site.fedcat(*words[1:-2])

"""Publish attached files without the upload form, and download them from the inbox."""
from __future__ import annotations

import contextlib
import hashlib
import pathlib
import socket
import urllib.parse
from typing import Any

from client import wait_for
from inboxing import InboxSite

OPEN = "http://publications.europa.eu/resource/authority/access-right/PUBLIC"


def key_of(listing: str) -> str:
    return hashlib.sha256(b"fedcat-thing-v1\0\1" + listing.encode()).hexdigest()


def path_of(listing: str, name: str = "rows.csv", member: str = "") -> str:
    return f"{member and '/hosted/' + member}/files/{key_of(listing)}/{urllib.parse.quote(name)}"


def put_file(path: pathlib.Path, content: bytes) -> None:
    """Write a file into the store of a running editor, which can remove an empty folder at any time."""
    def write() -> bool:
        with contextlib.suppress(FileNotFoundError, FileExistsError):
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(content)
            return True
        return False

    wait_for(write, f"the creation of {path}")


def stored(site: InboxSite, listing: str, content: bytes, name: str = "rows.csv", member: str = "",
           **fields: Any) -> dict[str, Any]:
    """Put a file into the member's store, and return the record of an open listing that names it."""
    digest = hashlib.sha256(content).hexdigest()
    folder = site.dir / "editor" / (member and f"hosted/{member}") / "files" / key_of(listing)
    put_file(folder / digest, content)
    file = {"downloadURL": site.ready["inbox"] + path_of(listing, name, member), "byteSize": len(content),
            "checksum": {"algorithm": "SHA-256", "value": digest}}
    return {"id": listing,
            "listing": {"title": {"en": listing}, "accessRights": OPEN, "distribution": [file], **fields}}


def stall(site: InboxSite, path: str, source: str, forwarded: str = "") -> tuple[socket.socket, int]:
    """Start a download from a loopback address, and read only its status.  The caller closes the socket."""
    host, port = site.ready["inbox_listen"].split(":")
    connection = socket.socket()
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
    connection.settimeout(120)
    connection.bind((source, 0))
    connection.connect((host, int(port)))
    proxy = forwarded and f"X-Forwarded-For: {forwarded}\r\n"
    connection.sendall(f"GET {path} HTTP/1.1\r\nHost: {host}:{port}\r\n{proxy}\r\n".encode())
    return connection, int(connection.recv(12, socket.MSG_WAITALL)[9:])

#!/usr/bin/env python3
"""A buyer loads closed data with the Python client and with `fedcat get`. Only the named origin gets the credential."""
import contextlib
import copy
import functools
import hashlib
import http.server
import io
import json
import os
import pathlib
import pickle
import random
import secrets
import socket
import ssl
import subprocess
import sys
import threading
import traceback
import unittest
import urllib.parse
from collections.abc import Callable
from typing import Any
from unittest.mock import patch

TOP = pathlib.Path(__file__).resolve().parents[2]
sys.dont_write_bytecode = True
sys.path[:0] = [str(TOP / "tests/editor"), str(TOP / "tools/python")]
os.environ["no_proxy"] = "*"
import fedcat  # noqa: E402
from client import BUILD  # noqa: E402
from runner import run_tests  # noqa: E402
from usual.federation import Server  # noqa: E402

CONTENT = b"berth,metres\n007,12\n"
SECRET = secrets.token_hex(600)  # as long as a signed token
HEADER = f"Bearer {SECRET}"
check = unittest.TestCase()
seen: list[tuple[str, str | None]] = []  # the origin and the Authorization header of each request
commands: list[bytes] = []  # the command line of `fedcat get` during each of its requests
running: list[subprocess.Popen[str]] = []


class Files(http.server.BaseHTTPRequestHandler):
    """/closed/ needs the credential, /open/ does not, /refused/ repeats it in an error, and /to/URL/ redirects."""

    def do_GET(self) -> None:
        scheme = "https" if isinstance(self.connection, ssl.SSLSocket) else "http"
        given, (_, kind, *rest) = self.headers["Authorization"], self.path.split("/")
        seen.append(("proxy" if self.path.startswith("http:") else f"{scheme}://{self.headers['Host']}", given))
        commands.extend(pathlib.Path(f"/proc/{process.pid}/cmdline").read_bytes() for process in running)
        if kind == "garbled":
            self.wfile.write(f"{given}\r\n\r\n".encode())
            return
        is_allowed = kind == "open" or (kind == "closed" and given == HEADER)
        body = CONTENT if is_allowed else json.dumps({"detail": f"refused: {given}"}).encode()
        self.send_response(302 if kind == "to" else 200 if is_allowed else 403)
        if kind == "to":
            self.send_header("Location", urllib.parse.unquote(rest[0]))
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, format: str, *args: Any) -> None:
        pass


class BothSchemes(http.server.HTTPServer):
    """Speaks HTTP and HTTPS on one port, so that two origins can differ only in their scheme."""

    def get_request(self) -> tuple[socket.socket, Any]:
        connection, address = super().get_request()
        is_secure = connection.recv(1, socket.MSG_PEEK) == b"\x16"
        return tls.wrap_socket(connection, server_side=True) if is_secure else connection, address


def offer(*urls: str, content: bytes = CONTENT, sample: str = "") -> str:
    """Publish a restricted dataset with these files, and return its name."""
    checksum = {"algorithm": "sha256", "value": hashlib.sha256(content).hexdigest()}
    name = secrets.token_hex(4)
    listing = {"title": {"en": name}, "accessRights": "restricted",
               **({"extra": {"sampleURL": sample}} if sample else {}),
               "distribution": [{"downloadURL": url, "checksum": checksum} for url in (*urls, sample) if url]}
    (node.work / "offer.jsonl").write_text(json.dumps({"id": name, "listing": listing}))
    node.fedcat("publish", node.work / "offer.jsonl", "--answer", "links=yes")
    return f"ports/{name}"


def connect(credentials: Any, cache: str = "") -> fedcat.Catalogue:
    return fedcat.connect(site, private_addresses=True, credentials=credentials, state_dir=buyer / "state",
                          cache_dir=buyer / (cache or secrets.token_hex(8)))


def get(name: str, credentials: Any, *options: str, mode: int = 0o600, **environment: str) -> tuple[int, str, Any]:
    """Run `fedcat get`, and return its status, its output and its folder."""
    path, folder = node.work / "credentials.json", buyer / secrets.token_hex(8)
    path.write_text(credentials if isinstance(credentials, str) else json.dumps(credentials))
    path.chmod(mode)
    running.append(subprocess.Popen(
        [BUILD / "fedcat", "get", name, "--url", site, "--credentials", path, "--private-addresses=yes", "--tries=1",
         "--output", folder, *options], text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
        env={**node.environment, "no_proxy": "*", "FEDCAT_CA_FILE": str(node.work / "cert"),
             "XDG_STATE_HOME": str(buyer / "state"), **environment}))
    output = running[0].communicate()[0]
    assert SECRET[:16] not in output, output
    return running.pop().returncode, " ".join(output.split()), folder


def requests_of_both(name: str, origin: str) -> list[tuple[str, str | None]]:
    """Download a dataset with each client, which must make the same requests."""
    seen.clear()
    assert connect({origin: HEADER}).dataset(name).fetch("*").read_bytes() == CONTENT
    ours = seen.copy()
    seen.clear()
    status, output, _ = get(name, {origin: HEADER}, "--file=*")
    assert status == 0 and seen == ours, (output, seen, ours)
    return ours


def failure(kind: type[Exception], action: Callable[[], object]) -> str:
    """Return an error's message. Neither it nor the variables of the client's frames have the credential."""
    try:
        action()
    except kind as error:
        assert error.__traceback__
        text = "".join(traceback.TracebackException(kind, error, error.__traceback__.tb_next, capture_locals=True)
                       .format())
        assert SECRET[:16] not in text + repr(error.__context__), text
        return str(error)
    raise AssertionError("it did not fail")


def test_closed_data_is_verified_and_cached() -> None:
    name = offer(f"{seller}/closed/berths.csv", f"{neighbour}/open/notes.csv", sample=f"{seller}/open/sample.csv")
    assert "credentials=" in failure(fedcat.AccessError, connect(None).dataset(name).fetch)
    failure(fedcat.AccessError, connect({"https://files.example.org": HEADER}).dataset(name).fetch)
    assert not seen
    for _ in range(2):
        frame = connect({seller: HEADER}, "cache").dataset(name).to_pandas()
        assert frame.to_dict("list") == {"berth": ["007"], "metres": [12]} and seen == [(seller, HEADER)], seen
    folder = connect({seller + "/": HEADER}).dataset(name).download(buyer / "berths")
    assert folder.files == {"berths.csv": "verified", "notes.csv": "skipped", "sample.csv": "skipped"}
    assert get(name, {"https://files.example.org": HEADER})[0] == 4
    status, output, saved = get(name, {seller.upper() + "/": HEADER})
    assert status == 0 and "--ignore-missing" in output, output
    assert fedcat.verify(saved, ignore_missing=True).files == folder.files


def test_a_file_that_differs_from_its_digest_is_refused() -> None:
    name = offer(f"{seller}/closed/berths.csv", content=b"other")
    failure(fedcat.VerificationError, connect({seller: HEADER}).dataset(name).fetch)
    assert get(name, {seller: HEADER})[0] == 6


def test_another_origin_gets_no_credential() -> None:
    for other in others:
        assert requests_of_both(offer(f"{other}/open/a.csv"), seller) == [(other, None)]
    assert requests_of_both(offer(f"{plain}/closed/a.csv"), plain) == [(plain, HEADER)]
    assert requests_of_both(offer(f"{seller}/open/a.csv"), plain) == [(seller, None)]


def test_a_credential_follows_a_redirect_only_within_its_origin() -> None:
    def redirected(start: str, target: str) -> str:
        return offer(f"{start}/to/{urllib.parse.quote(target, safe='')}/a.csv")

    assert requests_of_both(redirected(seller, "/closed/a.csv"), seller) == [(seller, HEADER)] * 2
    for start, other in (seller, neighbour), (seller, renamed), (plain, seller):
        name = redirected(start, f"{other}/open/a.csv")
        assert requests_of_both(name, start) == [(start, HEADER), (other, None)]
        assert requests_of_both(name, other) == [(start, None), (other, None)]
    name = redirected(seller, f"{plain}/open/a.csv")
    seen.clear()
    failure(fedcat.DownloadError, connect({seller: HEADER}).dataset(name).fetch)
    assert get(name, {seller: HEADER})[0] == 1 and seen == [(seller, HEADER)] * 2


def test_a_proxy_gets_no_credential() -> None:
    name, settings = offer(f"{plain}/closed/a.csv"), {"http_proxy": f"http://127.0.0.1:{second.server_port}",
                                                      "no_proxy": "localhost"}
    seen.clear()
    with patch.dict(os.environ, settings):
        connect({plain: HEADER}).dataset(name).fetch()
        failure(fedcat.AccessError, lambda: connect(None).dataset(name).fetch("a.csv"))
    assert get(name, {plain: HEADER}, **settings)[0] == 0
    assert get(name, {}, "--file=a.csv", **settings)[0] == 1
    assert seen == [(plain, HEADER), ("proxy", None)] * 2, seen


def test_an_error_does_not_repeat_the_credential() -> None:
    refused, garbled = (offer(f"{seller}/{kind}/a.csv") for kind in ("refused", "garbled"))
    catalogue = connect({seller: HEADER})
    assert "refused: Bearer [hidden]" in failure(fedcat.AccessError, catalogue.dataset(refused).fetch)
    failure(fedcat.DownloadError, catalogue.dataset(garbled).fetch)
    status, output, _ = get(refused, {seller: HEADER})
    assert status == 1 and "HTTP 403; check the credential" in output, output
    assert get(garbled, {seller: HEADER})[0] == 1


def test_invalid_credentials_are_refused_without_being_quoted() -> None:
    seen.clear()
    origins = ["http://files.example.org", "http://10.0.0.1", "http://127.0.0.1.example.org", "files.example.org",
               "https://files.example.org/closed", "https://files.example.org?a", f"https://ann:{SECRET}@example.org",
               "https://files.example.org:99999", "ftp://localhost", "", HEADER]
    for given in (*({origin: HEADER} for origin in origins), [HEADER], {seller: HEADER, seller + "/": HEADER},
                  *({seller: value} for value in ("", f"{HEADER}\r\nHost: a", f"{HEADER}é", f"{HEADER}\0", HEADER * 7,
                                                  [HEADER]))):
        attempt = functools.partial(fedcat.connect, site, credentials=given)
        assert "invalid credentials" in failure(ValueError, attempt)
        status, output, _ = get("ports/none", given)
        assert status == 2 and "--credentials" in output, (given, output)
    assert get("ports/none", f'{{"{seller}": {SECRET}}}')[0] == 2
    status, output, _ = get("ports/none", {seller: HEADER}, mode=0o644)
    assert status == 2 and "chmod" in output and not seen, output


def test_both_clients_read_a_random_origin_alike() -> None:
    """Whatever spelling is accepted, it gets the credential only if it is the file's own origin."""
    generator, name = random.Random(172), offer(f"{seller}/open/a.csv")
    for _ in range(40):
        scheme, host, port, end = map(generator.choice, (
            ["https", "HTTPS", "http"], ["127.0.0.1", "127.0.0.1", "LocalHost", "[::1]"],
            [f":{first.server_port}", f":{first.server_port}", ":443", ""], ["", "/"]))
        origin = f"{scheme}://{host}{port}{end}"
        assert requests_of_both(name, origin) == [(seller, HEADER if origin.lower().rstrip("/") == seller else None)]


def test_no_copy_file_or_command_line_has_the_credential() -> None:
    name = offer(f"{seller}/closed/a.csv")
    with contextlib.redirect_stderr(io.StringIO()) as log:
        catalogue = connect({seller: HEADER})
        dataset = catalogue.dataset(name)
        folder = copy.deepcopy(dataset).download(buyer / "copy")
    for value in catalogue, dataset, folder:
        assert SECRET[:16] not in f"{value!r} {value._repr_html_()} {vars(value)!r} {log.getvalue()}"
        assert SECRET[:16].encode() not in pickle.dumps(value)
    failure(fedcat.AccessError, pickle.loads(pickle.dumps(dataset)).fetch)
    assert get(name, {seller: HEADER}, "--json")[0] == 0
    assert any(b"--credentials" in line for line in commands)
    stored = [path for path in node.work.rglob("*") if path.is_file() and path.name != "credentials.json"]
    assert {"a.csv", "datapackage.json"} <= {path.name for path in stored} and any(
        path.suffix == ".log" for path in stored)
    assert not [each for each in (*commands, *map(pathlib.Path.read_bytes, stored)) if SECRET[:16].encode() in each]


with Server("ports") as node, BothSchemes(("127.0.0.1", 0), Files) as first, \
        BothSchemes(("127.0.0.1", 0), Files) as second:
    node.shell("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=test "
               "-addext subjectAltName=DNS:localhost,IP:127.0.0.1 -keyout key -out cert")
    tls, os.environ["SSL_CERT_FILE"] = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER), str(node.work / "cert")
    tls.load_cert_chain(node.work / "cert", node.work / "key")
    for server in first, second:
        threading.Thread(target=server.serve_forever, daemon=True).start()
    seller, neighbour = f"https://127.0.0.1:{first.server_port}", f"https://127.0.0.1:{second.server_port}"
    plain, renamed = seller.replace("https", "http"), seller.replace("127.0.0.1", "localhost")
    others, buyer = (neighbour, plain, renamed), node.work / "buyer"
    node.set_up("--create=Trade")
    node.start_node("--address=")
    site = f"http://{node.listener('http')}".replace("127.0.0.1", "localhost")
    run_tests()

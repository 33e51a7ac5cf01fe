"""The cases of test_bad_input.sh.  Usage: bad_input.py NODE_URL, with FEDCAT_DIR set."""

import bz2
import csv
import gzip
import http.server
import io
import json
import lzma
import os
import subprocess
import sys
import tarfile
import threading
import urllib.error
import urllib.request
import zipfile
import zlib
from pathlib import Path

NODE = sys.argv[1]
OPTIONS = ["--private-addresses", "yes", "--rate", "60000", "--tries", "1"]
ROWS = 2500  # more than one batch: the first would be signed before the damage is reached


class Server(http.server.BaseHTTPRequestHandler):
    """Answers every request with the same body and Content-Encoding headers."""

    body = b""
    codings: list[str] = []
    paths: list[str] = []

    def do_GET(self) -> None:
        self.paths.append(self.path)
        self.send_response(200)
        for coding in self.codings:
            self.send_header("Content-Encoding", coding)
        self.send_header("Content-Length", str(len(self.body)))
        self.end_headers()
        self.wfile.write(self.body)

    def log_message(self, *_: object) -> None:
        pass


server = http.server.HTTPServer(("127.0.0.1", 0), Server)
threading.Thread(target=server.serve_forever, daemon=True).start()


def fedcat(*args: str, stdin: bytes = b"") -> tuple[int, str]:
    done = subprocess.run(["fedcat", *args], input=stdin, capture_output=True, check=False)
    return done.returncode, (done.stdout + done.stderr).decode()


def publish(way: str, body: bytes, *codings: str) -> tuple[int, str]:
    if way == "stdin":
        return fedcat("publish", "-", stdin=body)
    if way == "file":
        Path("input").write_bytes(body)
        return fedcat("publish", "input")
    Server.body, Server.codings = body, list(codings)
    url = f"http://127.0.0.1:{server.server_port}/{len(Server.paths)}.csv"
    return fedcat("publish", url, *OPTIONS)


def listed() -> int:
    return fedcat("export", "--format", "native")[1].count('"listing"')


def refused(result: tuple[int, str], message: str) -> None:
    assert result[0] != 0 and message in result[1], result
    assert listed() == 0, "damaged data was signed"


def table(name: str, count: int) -> bytes:
    return ("id,title\n" + "".join(f"{name}{i},Well {i}\n" for i in range(count))).encode()


def damage(stored: bytes) -> bytes:
    """Change a letter of the last row in data that is stored without compression."""
    at = stored.rindex(b"Well")
    return stored[:at] + b"B" + stored[at + 1 :]


def zipped(parts: dict[str, bytes]) -> bytes:
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        for name, content in parts.items():
            archive.writestr(name, content)
    return file.getvalue()


def tarred(content: bytes) -> bytes:
    file = io.BytesIO()
    entry = tarfile.TarInfo("wells.csv")
    entry.size = len(content)
    with tarfile.open(fileobj=file, mode="w") as archive:
        archive.addfile(entry, io.BytesIO(content))
    return file.getvalue()


def workbook(text: bytes) -> bytes:
    rows = (
        "<row>" + "".join(f"<cell><p>{cell}</p></cell>" for cell in line.split(",")) + "</row>"
        for line in text.decode().splitlines()
    )
    sheet = "".join(rows).replace("row>", "table-row>").replace("cell>", "table-cell>")
    content = f"<document><body><spreadsheet><table name='a'>{sheet}</table></spreadsheet></body></document>"
    return zipped({"mimetype": b"application/vnd.oasis.opendocument.spreadsheet", "content.xml": content.encode()})


def post(body: bytes, token: str, coding: str) -> int:
    headers = {"Authorization": f"Bearer {token}", "Content-Encoding": coding}
    try:
        with urllib.request.urlopen(urllib.request.Request(NODE + "/api/v1/listings", body, headers)) as response:
            return response.status
    except urllib.error.HTTPError as error:
        return error.code


def test_damaged_files() -> None:
    text = table("bad", ROWS)
    stored = gzip.compress(text, 0)
    for way in "file", "stdin", "web":
        refused(publish(way, damage(stored)), "damaged")
    for body in (
        stored[:-1],
        stored + b"\x1e" + stored[1:],
        bz2.compress(text) + bz2.compress(text)[:9],
        lzma.compress(text)[:-1],
        zipped({"wells.csv.gz": damage(stored)}),
        damage(zipped({"wells.csv": text})),
        zipped({"wells.csv": text})[:-30],
        damage(gzip.compress(tarred(text), 0)),
        damage(workbook(text)),
    ):
        refused(publish("file", body), "damaged")


def test_damaged_responses() -> None:
    text = table("bad", ROWS)
    for body, coding in (
        (gzip.compress(text)[:-40], "gzip"),
        (zlib.compress(text)[:-40], "deflate"),
        (gzip.compress(zlib.compress(text)[:-40]), "deflate, gzip"),
        (b"", "gzip"),
    ):
        refused(publish("web", body, coding), "damaged or truncated")
    refused(publish("web", text, "compress"), "unsupported Content-Encoding")


def test_damaged_api_bodies() -> None:
    token = fedcat("token", "make", "library")[1].split()[0]
    lines = (json.dumps({"id": f"bad{i}", "listing": {"title": {"en": "Well"}}}) for i in range(ROWS))
    text = "\n".join(lines).encode()
    assert post(damage(gzip.compress(text, 0)), token, "gzip") == 400
    assert post(b"\x1e" + damage(gzip.compress(text, 0))[1:], token, "gzip") == 400
    assert post(damage(zlib.compress(text, 0)), token, "deflate") == 415
    assert listed() == 0


def test_no_program_is_started() -> None:
    Path("lzop").write_text("#!/bin/sh\n: >started\n")
    Path("lzop").chmod(0o755)
    os.environ["PATH"] = os.getcwd() + os.pathsep + os.environ["PATH"]
    for way in "file", "web":
        publish(way, gzip.compress(b"\x89LZO\0\r\n\x1a\n" + bytes(64)))
    assert not Path("started").exists()


def test_no_local_file_is_read() -> None:
    Path("private.dtd").write_text("<!ENTITY page 'confidential'>")
    body = (
        f"<!DOCTYPE RDF [<!ENTITY % private SYSTEM '{os.getcwd()}/private.dtd'>%private;]>"
        "<RDF xmlns='http://www.w3.org/1999/02/22-rdf-syntax-ns#' xmlns:hydra='http://www.w3.org/ns/hydra/core#'>"
        "<Description><hydra:next>/&page;</hydra:next></Description></RDF>"
    )
    result = publish("web", body.encode())
    assert "/confidential" not in Server.paths
    refused(result, "parameter entities")


def test_intact_data_is_published() -> None:
    cases = (
        ("file", gzip.compress(table("a", 1)) + gzip.compress(b"a1,Second member\n")),
        ("stdin", bz2.compress(tarred(table("b", 2)))),
        ("file", workbook(table("c", 2))),
        ("web", lzma.compress(tarred(table("d", 2)))),
        ("web", zlib.compress(table("e", 2))[2:-4], "deflate"),
        ("web", gzip.compress(zlib.compress(table("f", 2))), "deflate", "identity, X-GZIP"),
    )
    for number, case in enumerate(cases, 1):
        result = publish(*case)
        assert result[0] == 0 and listed() == 2 * number, result


def test_search_csv_has_no_formula() -> None:
    assert publish("stdin", "id,title\ns1,＝sum\ns2,sum;=1\n".encode())[0] == 0
    with urllib.request.urlopen(NODE + "/search.csv") as response:
        titles = {row["title"] for row in csv.DictReader(io.StringIO(response.read().decode()))}
    assert {"'＝sum", "sum;'=1"} <= titles, titles


# Nothing is listed until test_intact_data_is_published.
test_damaged_files()
test_damaged_responses()
test_damaged_api_bodies()
test_no_program_is_started()
test_no_local_file_is_read()
test_intact_data_is_published()
test_search_csv_has_no_formula()

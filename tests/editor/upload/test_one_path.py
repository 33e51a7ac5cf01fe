#!/usr/bin/env python3
"""The editor, the command, a host, POST and a harvest get the same risky tables, with default answers."""
import functools
import http.server
import json
import pathlib
import subprocess
import sys
import threading
import urllib.request
from collections.abc import Callable
from typing import Any

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, Site  # noqa: E402
from runner import run_tests  # noqa: E402
from uploading import listings, publish, review, upload  # noqa: E402

FIRST = """ID,Title,Licence,Price,Download URL,Personal data,Classification,Usage limits,Purchase cost,Account manager
1,Tide tables,CC BY 4.0,Free,https://example.org/tides.csv,No,Public,,EUR 123,Staff One
2,Freight rates,Proprietary,EUR 500,https://example.org/sold/rates.csv,No,Public,,EUR 91,Staff Two
3,Port calls,Proprietary,EUR 900,https://buyer:hunter2@example.org/calls.csv,No,Public,,EUR 77,Staff Two
4,Pipe network,CC BY 4.0,Free,https://example.org/pipes.csv,No,Public,,EUR 15,Staff One
5,Wind speeds,CC BY 4.0,Free,https://example.org/wind.csv,No,Public,No commercial use,EUR 16,Staff One
6,Berth occupancy,CC BY 4.0,Free,https://example.org/berths.csv,No PII,Public,,EUR 17,Staff One
7,Customer debts,,,,Yes,Confidential,,EUR 18,Staff One
8,Crane moves,CC BY-NC 4.0,Free,https://example.org/cranes.csv,No,Public,,EUR 19,Staff One
"""
# A row becomes private, a licence and a price are emptied, and a new row has an unknown value.
SECOND = (FIRST.replace("pipes.csv,No,Public", "pipes.csv,No,Confidential").replace("CC BY-NC 4.0", "")
          .replace("EUR 500", "") + "9,Takeover targets,CC BY 4.0,Free,,No,Board only,,EUR 20,Staff One\n")
PRIVATE = ("sold/rates", "hunter2", "calls.csv", "Customer debts", "Takeover", "EUR 123", "Staff One", "Staff Two")

Send = Callable[[pathlib.Path], object]


def check(site: Site, send: Send, read: Callable[[], dict[str, Any]] | None = None) -> None:
    path = site.dir.parent / "list.csv"
    for table in FIRST, SECOND, SECOND:
        path.write_text(table)
        send(path)
        found = {next(iter(one["title"].values())): json.dumps(one)
                 for one in (read() if read else listings(site)).values()}
        assert not [text for text in PRIVATE if text in "".join(found.values())], found
        assert "tides.csv" in found["Tide tables"], found
        assert ("Pipe network" in found) == (table == FIRST), found
        assert "Wind speeds" not in found, found
        assert json.loads(found["Berth occupancy"]).get("extra", {}).get("personalData") \
            == json.loads(found["Tide tables"]).get("extra", {}).get("personalData"), found
        assert "500" in found["Freight rates"] and "nc" in json.loads(found["Crane moves"])["license"].lower(), found


def test_editor() -> None:
    with Site() as site:
        amina = site.sign_in("amina")

        def send(path: pathlib.Path) -> None:
            page = review(upload(amina, path.name, path.read_bytes()))
            if any(form.element.attrs.get("action", "").endswith("/publish") for form in page.forms):
                publish(page)

        check(site, send)


def test_plain_command() -> None:
    with Site(start=False) as site:
        check(site, lambda path: site.fedcat("publish", path))


def test_named_source() -> None:
    with Site(start=False) as site:
        check(site, lambda path: site.fedcat("publish", path, "--source", "list", "--accept-layout"))


def test_post() -> None:
    with Site(start=False) as site:
        site.start_node()
        token = site.fedcat("token", "make", "job").stdout.strip()
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        check(site, lambda path: opener.open(urllib.request.Request(
            node_url(site.dir) + "/api/v1/listings", path.read_bytes(), {"Authorization": "Bearer " + token})).close())


def node_url(directory: pathlib.Path) -> str:
    return "http://" + dict(line.split()[:2] for line in (directory / "addresses").read_text().splitlines())["http"]


def test_host() -> None:
    with Site(start=False) as site:
        site.start_node()
        directory = site.dir.parent / "hosted"

        def fedcat(*words: str | pathlib.Path) -> str:
            return subprocess.run([BUILD / "fedcat", *words, "--dir", directory], check=True, text=True,
                                  stdout=subprocess.PIPE).stdout

        request = site.dir.parent / "request.txt"
        request.write_text(fedcat("join", node_url(site.dir), "--as", "ngo=Water Network,country=MW", "--hosted"))
        site.fedcat("charter", "propose", "--admit-request", request)
        site.fedcat("host", "add", "ngo")
        check(site, lambda path: fedcat("publish", path, "--via", node_url(site.dir)))


class Files(http.server.SimpleHTTPRequestHandler):
    def send_header(self, keyword: str, value: str) -> None:
        if keyword != "Last-Modified":  # the file changes within a second
            super().send_header(keyword, value)

    def log_message(self, format: str, *args: object) -> None:
        pass


def test_harvest() -> None:
    with Site(start=False) as site, http.server.ThreadingHTTPServer(
            ("127.0.0.1", 0), functools.partial(Files, directory=str(site.dir.parent))) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        with open(site.dir / "config", "a") as config:
            config.write(f"\n[harvest list]\nurl = http://127.0.0.1:{server.server_port}/list.csv\n"
                         "private-addresses = yes\nrate = 6000\n")
        check(site, lambda _: site.fedcat("harvest", "--once"))
        server.shutdown()


if __name__ == "__main__":
    run_tests()

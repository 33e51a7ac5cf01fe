#!/usr/bin/env python3
"""Every way to publish gets the same risky input, with default answers.

The editor, the command, a host, POST and a harvest get tables.  PUT, POST, native files, a host, the form and the
workbook get whole listings.
"""
import functools
import http.server
import json
import pathlib
import subprocess
import sys
import threading
import urllib.error
import urllib.request
from collections.abc import Callable
from typing import Any

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, Page, Site  # noqa: E402
from runner import run_tests  # noqa: E402
from upload.book import Book  # noqa: E402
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


def hosted(site: Site, *words: str | pathlib.Path, must_pass: bool = True) -> str:
    return subprocess.run([BUILD / "fedcat", *words, "--dir", site.dir.parent / "hosted"], check=must_pass, text=True,
                          stdout=subprocess.PIPE).stdout


def admit(site: Site) -> None:
    site.start_node()
    request = site.dir.parent / "request.txt"
    request.write_text(hosted(site, "join", node_url(site.dir), "--as", "ngo=Water Network,country=MW", "--hosted"))
    site.fedcat("charter", "propose", "--admit-request", request)
    site.fedcat("host", "add", "ngo")


def test_host() -> None:
    with Site(start=False) as site:
        admit(site)
        check(site, lambda path: hosted(site, "publish", path, "--via", node_url(site.dir)))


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


# Puts the listing "rates" with a link and a fee, which may be "", and confirms the link if the flag is set.
Put = Callable[[str, str, bool], object]


def check_listings(site: Site, put: Put) -> None:
    def after(name: str, fee: str, confirms: bool = False) -> tuple[list[str], str]:
        put(f"https://example.org/{name}.csv", fee, confirms)
        [listing] = listings(site).values()
        links = [file["downloadURL"] for file in listing.get("distribution", []) if "downloadURL" in file]
        return [pathlib.PurePosixPath(link).stem for link in links], listing.get("extra", {}).get("accessFee", "")

    assert after("open", "") == (["open"], "")
    assert after("open", "EUR 5") == ([], "EUR 5"), "a restriction must apply at once, and without the link"
    assert after("sold", "EUR 5") == ([], "EUR 5")
    assert after("sold", "EUR 5", confirms=True) == (["sold"], "EUR 5")
    assert after("sold", "EUR 6") == (["sold"], "EUR 6"), "a public link needs no second answer"
    assert "other" not in after("other", "EUR 6")[0], "an answer covers no later link"


def whole(link: str, fee: str) -> dict[str, Any]:
    return {"title": {"en": "Freight rates"}, "distribution": [{"downloadURL": link}],
            **({"extra": {"accessFee": fee}} if fee else {})}


def native(site: Site, link: str, fee: str) -> pathlib.Path:
    path = site.dir.parent / "listings.jsonl"
    path.write_text(json.dumps({"id": "rates", "listing": whole(link, fee)}) + "\n")
    return path


def test_native_file() -> None:
    for answer in ("--answer", "links=yes"), ("--release", "rates"):
        with Site(start=False) as site:
            check_listings(site, lambda link, fee, confirms: site.fedcat(
                "publish", native(site, link, fee), *answer * confirms, status=None))  # noqa: B023


def test_native_file_through_a_host() -> None:
    with Site(start=False) as site:
        admit(site)
        check_listings(site, lambda link, fee, confirms: hosted(
            site, "publish", native(site, link, fee), "--via", node_url(site.dir),
            *("--answer", "links=yes") * confirms, must_pass=False))


def request(site: Site, token: str, method: str, path: str, body: bytes) -> tuple[int, str]:
    try:
        response = urllib.request.build_opener(urllib.request.ProxyHandler({})).open(urllib.request.Request(
            f"{node_url(site.dir)}/api/v1/listings{path}", body, {"Authorization": "Bearer " + token}, method=method))
    except urllib.error.HTTPError as error:
        response = error
    with response:
        return response.status, response.read().decode()


def test_put() -> None:
    with Site(start=False) as site:
        site.start_node()
        token = site.fedcat("token", "make", "job").stdout.strip()

        def put(link: str, fee: str, query: str) -> tuple[int, str]:
            return request(site, token, "PUT", "/rates" + query, json.dumps(whole(link, fee)).encode())

        check_listings(site, lambda link, fee, confirms: put(link, fee, "?answer=links=yes" * confirms))
        link = "https://example.org/last.csv"
        status, text = put(link, "EUR 7", "")
        assert status == 422 and "links=yes" in text, (status, text)
        assert put(link, "EUR 7", "?answer=rows=dataset")[0] == 400
        assert put(link, "EUR 7", "?answer=links=no")[0] == 200 and "distribution" not in listings(site)["rates"]
        assert put(link, "EUR 7", "?release=rates")[0] == 200 and link in str(listings(site))


def test_post_of_listings() -> None:
    with Site(start=False) as site:
        site.start_node()
        token = site.fedcat("token", "make", "job").stdout.strip()
        check_listings(site, lambda link, fee, confirms: request(
            site, token, "POST", "?answer=links=yes" * confirms, native(site, link, fee).read_bytes()))


def finish(page: Page, confirms: bool) -> None:
    page = page.submit("Yes, show them") if confirms else page
    if any(form.element.attrs.get("action", "").endswith("/publish") for form in page.forms):
        publish(page)


def test_form() -> None:
    with Site() as site:
        amina = site.sign_in("amina")

        def put(link: str, fee: str, confirms: bool) -> None:
            form = amina.get("/listing", {"id": "rates"})
            if "/distribution/0/downloadURL" not in form.form("Review changes").fields:
                form = form.submit("Add a link")
            terms = {"/terms/access": "request", "/terms/fee": fee} if fee else {}
            finish(form.submit("Review changes", {"/distribution/0/downloadURL": link, **terms}), confirms)

        site.publish([{"id": "rates", "listing": {"title": {"en": "Freight rates"}}}])
        check_listings(site, put)


def test_workbook() -> None:
    with Site() as site:
        amina = site.sign_in("amina")

        def put(link: str, fee: str, confirms: bool) -> None:
            book = Book(amina)
            book.cell("rates", "files").value = link
            book.cell("rates", "fee").value = fee or None
            finish(book.upload(), confirms)

        site.publish([{"id": "rates", "listing": {"title": {"en": "Freight rates"}}}])
        check_listings(site, put)


if __name__ == "__main__":
    run_tests()

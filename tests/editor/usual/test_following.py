#!/usr/bin/env python3
"""A reader follows a search and a hosted company's dataset, and gives the addresses of its pages to the clients."""
from __future__ import annotations

import http.server
import os
import pathlib
import subprocess
import sys
import threading
from xml.etree import ElementTree

sys.dont_write_bytecode = True
sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[1]),
                str(pathlib.Path(__file__).resolve().parents[3] / "tools/python")]
import fedcat  # noqa: E402
from client import BUILD, Page, wait_for  # noqa: E402
from hosted.kept_member import publish  # noqa: E402
from public_pages import portal  # noqa: E402
from runner import run_tests  # noqa: E402
from usual.federation import Company, Server, lone_host  # noqa: E402

DOMAIN, PAGE = "data.ferries.example", "/listing/ferries/sales"


def entries(feed: Page, field: str = "title") -> list[str]:
    return [entry.findtext("{*}" + field, "") for entry in ElementTree.fromstring(feed.body).findall("{*}entry")]


def forward(host: Server, headers: dict[str, str]) -> str:
    """Start a reverse proxy for the node, and return its URL."""
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            page = portal(host).get(self.path, headers=headers, follow=False)
            self.send_response(page.status)
            self.send_header("Content-Length", str(len(page.body)))
            self.end_headers()
            self.wfile.write(page.body)

    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"http://127.0.0.1:{server.server_port}"


def test_a_search_feed_has_the_close_matches(host: Server) -> None:
    host.publish([{"id": "maps", "title": "Road maps"}])
    page = portal(host).wait("/?q=road+accidents&lang=en", lambda now: "Road maps" in now.text)
    assert "No close matches" in page.text and not entries(page.click("Atom"))
    host.publish([{"id": "en", "title": "Road accidents"}, {"id": "work", "title": "Accidents at work"},
                  {"id": "zh", "title": "道路交通事故"}])
    plain = "/feed.atom?q=road+accidents&lang=en"
    assert set(wait_for(lambda: entries(portal(host).get(plain)), "the index")) == {"Road accidents", "道路交通事故"}
    close = entries(page.click("Atom"))
    assert {"Road accidents", "道路交通事故"} <= set(close) and f"{len(close)} results" in portal(host).get(page.url).text
    assert "Road maps" in entries(portal(host).get(plain + "&partial=yes"))


def test_clients_accept_every_page(host: Server, ferries: Company) -> None:
    def get(*words: str, status: int = 0, directory: pathlib.Path = host.work / "none") -> str:
        done = subprocess.run([BUILD / "fedcat", "get", "--list", *words], capture_output=True, text=True, check=False,
                              env={**host.environment, "FEDCAT_DIR": str(directory)})
        assert done.returncode == status, done
        return done.stdout + done.stderr

    def connect(url: str) -> fedcat.Catalogue:
        return fedcat.connect(url, private_addresses=True, state_dir=host.work / "python", cache_dir=host.work)

    publish(ferries.describe("sales"))
    ferries.get("/member").submit("Publish the details", {"site": DOMAIN})
    node, domain = forward(host, {}), forward(host, {"Host": DOMAIN})
    host.stop_node()
    host.start_node("--address=", f"--member-sites=ferries={DOMAIN}", f"--public-url={node}")
    for url in (node + PAGE, f"{node}/members/ferries{PAGE}?lang=fr#use", domain + PAGE,
                node + "/dataset/ferries/sales"):
        assert "ferries/sales, signed by Ferries" in get(url)
        assert connect(node).dataset(url).url == connect(url).dataset(url).url == node + PAGE
    assert connect(node).dataset(f"https://{DOMAIN}{PAGE}").id == "sales"
    for site in domain, node + "/members/ferries":
        assert "signed by Ferries" in get("ferries/sales", "--url", site)
    assert "does not match --federation" in get(domain + PAGE, "--federation", "0" * 64, status=6)
    assert "has no listing" in get(domain + PAGE + "x", status=3)
    assert "signed by Ferries" in get(domain + PAGE, directory=host.dir)
    host.publish([{"id": domain + PAGE, "listing": {"title": {"en": "An id that is a URL"}}}])
    assert "An id that is a URL" in get(domain + PAGE, directory=host.dir)


def test_a_dataset_feed_has_only_the_latest_change(host: Server, ferries: Company) -> None:
    def expect_new(title: str) -> Page:
        feed = portal(host).get(url)
        assert entries(feed) == [title] and entries(feed, "id")[0] not in seen and b"deleted-entry" not in feed.body
        assert entries(feed, "id") == entries(portal(host).get("/feed/ferries/sales"), "id")
        seen.extend(entries(feed, "id"))
        return feed

    url, seen = portal(host).get("/members/ferries" + PAGE).link("Follow this dataset"), list[str]()
    assert url == "/members/ferries/feed/ferries/sales?lang=en" and portal(host).get("/feed/ferries/x").status == 404
    expect_new("sales")
    publish(ferries.edit("sales", {"/title/en": "Tickets & <fares>"}))
    expect_new("Tickets & <fares>")
    host.fedcat("hide", "ferries/sales", "--reason", "other")
    assert portal(host).get(url).status == 451
    host.fedcat("unhide", "ferries/sales")
    for remove, reasons in (ferries.withdraw, ["A mistake"]), (ferries.erase, [""]):
        publish(remove("sales"))
        feed = expect_new("This dataset has been withdrawn (sales)")
        assert entries(feed, "summary") == reasons and b"Tickets" not in feed.body, feed.body


os.environ["no_proxy"] = "127.0.0.1"
run_tests(lone_host, in_order=True)

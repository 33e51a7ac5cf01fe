#!/usr/bin/env python3
"""How buyers find a hosted company's sold data: search engines, lists, assistants, harvesters and working links."""
from __future__ import annotations

import base64
import contextlib
import csv
import http.server
import io
import json
import pathlib
import re
import sys
import threading
from collections.abc import Iterator
from typing import Any

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Page, wait_for  # noqa: E402
from hosted.kept_member import REVIEW, publish  # noqa: E402
from officer import ask  # noqa: E402
from public_pages import portal  # noqa: E402
from runner import run_tests  # noqa: E402
from usual.federation import Company, Server, admit, invite  # noqa: E402
from usual.logos import png  # noqa: E402

SITE, PAGE, DOMAIN, EMAIL = "/members/ferries", "/listing/ferries/sales", "data.ferries.example", "sale@ferries.example"
HOME, FEE = f"https://host.invalid{SITE}{PAGE}", "=EUR 8,000 <a year>"
PUBLIC = "http://203.0.113.7"  # reserved for documentation; only the proxy below receives requests for it


class Proxy(http.server.BaseHTTPRequestHandler):
    """Answers for all servers, and forwards nothing."""

    asked: list[str] = []

    def do_GET(self) -> None:
        self.asked.append(self.path)
        self.send_response(302 if self.path.endswith("/moved") else 404)
        self.send_header("Location", f"http://127.0.0.1:{self.connection.getsockname()[1]}/private-target")
        self.end_headers()

    do_HEAD = do_GET

    def log_message(self, *_: Any) -> None:
        pass


@contextlib.contextmanager
def federation() -> Iterator[dict[str, object]]:
    with Server("host") as host, Server("other") as other, http.server.HTTPServer(("127.0.0.1", 0), Proxy) as proxy:
        threading.Thread(target=proxy.serve_forever, daemon=True).start()
        host.set_up("--create=Trade", "--custody=on")
        host.run()
        ferries = admit(host, "ferries", invite(host, "ferries", "Ferries B.V."))
        other.join(host)
        other.start_node("--address=", f"--peers=host@{host.listener('gossip')}", f"--member-sites=ferries={DOMAIN}")
        yield {"host": host, "other": other, "ferries": ferries, "proxy": f"http://127.0.0.1:{proxy.server_port}"}
        proxy.shutdown()


def head(page: Page) -> dict[str, str]:
    tags = [tag.attrs for tag in page.all("meta") + page.all("link")]
    return {tag[key]: tag.get("content", tag.get("href", "")) for tag in tags for key in ("name", "property", "rel")
            if key in tag}


def at_domain(node: Server, path: str) -> Page:
    return portal(node).get(path, headers={"Host": DOMAIN}, follow=False)


def locations(page: Page) -> list[str]:
    return re.findall("<loc>(.*?)</loc>", page.body.decode())


def call(node: Server, tool: str, **arguments: str) -> Any:
    message = {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": {"name": tool, "arguments": arguments}}
    page = portal(node).request("POST", "/mcp", json.dumps(message).encode(), {"Content-Type": "application/json"})
    return json.loads(json.loads(page.body)["result"]["content"][0]["text"])


def test_the_details_answer_checklist_and_advice(host: Server, ferries: Company) -> None:
    host.publish([{"id": "open", "listing": {"title": {"en": "Open"}, "accessRights": "public"}},
                  {"id": "shop", "listing": {"title": {"en": "Shop"}, "accessRights": "restricted",
                                             "landingPage": "https://shop.example.org/"}}])
    publish(ferries.describe("sales"))
    assert "Done" not in ferries.get("/").all("#first-site")[0].text
    assert "No location" in ferries.get("/advice", {"id": "sales"}).text
    for wrong in "ferries", EMAIL, "javascript:a.b":
        assert ferries.get("/member").submit("Publish the details", {"homepage": wrong}).status == 422, wrong
    page = ferries.get("/member").submit("Publish the details", {
        "homepage": "WWW.Ferries.example/Data", "site": DOMAIN, "contact": EMAIL, "place": "KE",
        "logo": base64.b64encode(png(200, 50)).decode()})
    assert page.form("Publish the details").fields["homepage"] == "https://www.ferries.example/Data"
    assert f'src="https://{DOMAIN}/?embed=1"' in page.all("#own-snippet")[0].text
    assert "Done" in ferries.get("/").all("#first-site")[0].text
    assert not re.search("No location|No publisher|No contact", ferries.get("/advice", {"id": "sales"}).text)


def test_the_fee_is_reviewed_and_listed(host: Server, ferries: Company) -> None:
    for fee in "EUR 1", FEE:
        review = ferries.edit("sales", {"/terms/fee": fee, "/description/en": 'By **route** & "day".'})
        prices = review.browser.get(review.path, {"show": "prices-extra"})
        assert "Prices changed" in prices.text and fee in prices.text and "other metadata" not in review.text, prices
        publish(review)
    wait_for(lambda: f"Fee: {FEE}" in portal(host).get(SITE).text, "the index")
    assert f"Fee: {FEE}" in portal(host).get("/").all(".newest")[0].text
    assert {hit["id"]: hit.get("fee") for hit in host.json("search")["hits"]} == {
        "sales": FEE, "open": None, "shop": None}
    rows = csv.reader(io.StringIO(portal(host).get(SITE + "/search.csv").body.decode()))
    assert [row[-3] for row in rows] == ["fee", "'" + FEE]
    assert FEE in json.dumps(call(host, "search_datasets", q="sales")) and FEE in host.fedcat("search", "sales").stdout
    sold = call(host, "get_dataset", member="ferries", id="sales")
    assert sold["contact_email"] == EMAIL and sold["request_access"].endswith("/hosted/ferries/request?id=sales"), sold


def test_all_nodes_name_one_page(host: Server, other: Server) -> None:
    wait_for(lambda: FEE in portal(other).get(PAGE).text and portal(other).get("/listing/host/open").status == 200,
             "both logs")
    for node in host, other:
        page, url = portal(node).get(PAGE), f"https://{node.member}.invalid"
        tags = head(page)
        assert (tags["canonical"], tags["og:url"], tags["og:title"]) == (HOME, HOME, "sales"), tags
        assert tags["description"] == tags["og:description"] == 'By route & "day".'
        assert url + PAGE in page.all("cite")[0].text and f'"@id":"{url}/dataset/ferries/sales"' in page.html
        assert url + SITE + PAGE in locations(portal(node).get("/sitemap-1.xml"))
    assert "shop.example" not in head(portal(other).get("/listing/host/shop"))["canonical"]


def test_an_own_domain_has_its_own_sitemap(other: Server) -> None:
    url = f"https://{DOMAIN}"
    for path in "/", "/about", PAGE:
        assert head(at_domain(other, path + "?lang=zh"))["canonical"] == url + path
    assert f"Sitemap: {url}/sitemap.xml" in at_domain(other, "/robots.txt").body.decode()
    assert locations(at_domain(other, "/sitemap.xml")) == [url + "/sitemap-1.xml"]
    other.fedcat("hide", "ferries/sales", "--reason", "other")
    assert locations(at_domain(other, "/sitemap-1.xml")) == [url] and "By route" not in at_domain(other, PAGE).html
    assert b"sales" not in portal(other).get("/sitemap-1.xml").body
    other.fedcat("unhide", "ferries/sales")
    assert locations(at_domain(other, "/sitemap-1.xml")) == [url, url + PAGE]


def test_the_icon_is_square(host: Server) -> None:
    tags = head(portal(host).get(SITE))
    icon = portal(host).get(tags["icon"])
    assert tags["og:title"] == "Ferries B.V." and icon.headers["Content-Type"] == "image/svg+xml"
    assert b"viewBox='0 0 96 96'" in icon.body and base64.b64encode(png(200, 50)) in icon.body


def test_a_shared_link_has_the_logo(other: Server) -> None:
    for path in SITE, PAGE, SITE + PAGE:
        tags = head(portal(other).get(path))
        assert tags["og:type"] == "website" and tags["og:image"].startswith(f"https://other.invalid{SITE}/logo?v=")
    image = head(at_domain(other, PAGE))["og:image"]
    assert at_domain(other, image.removeprefix(f"https://{DOMAIN}")).body == png(200, 50)
    assert "og:image" not in head(portal(other).get("/listing/host/open"))


def may_crawl(robots: Page, path: str) -> bool:
    """By RFC 9309, the longest rule decides."""
    rules = re.findall(r"(?m)^(Allow|Disallow): (.*)", robots.body.decode())
    return max([(len(rule), kind == "Allow") for kind, rule in rules
                if re.match(re.escape(rule).replace(r"\*", ".*"), path)], default=(0, True))[1]


def test_crawlers_get_languages_but_no_searches(other: Server) -> None:
    for robots, site in (portal(other).get("/robots.txt"), SITE), (at_domain(other, "/robots.txt"), ""):
        for path in PAGE + "?lang=zh", PAGE + "?lang=zh&utm_source=x", "/?lang=zh", "/about?lang=zh", "/logo?v=1":
            assert may_crawl(robots, site + path), path
        for path in "/?q=a", "/?lang=zh&q=a", "/?q=a&lang=zh", "/search.csv?q=a":
            assert not may_crawl(robots, site + path), path


def test_a_harvested_copy_says_where_to_ask(other: Server, ferries: Company) -> None:
    triples = portal(other).get("/catalog.nt").body.decode()
    assert dict(re.findall(r"/(\w+)> <[^>]*#landingPage> <(.*)>", triples)) == {
        "sales": HOME, "shop": "https://shop.example.org/"}
    assert HOME.encode() in portal(other).get("/oai?verb=ListRecords&metadataPrefix=dcat_ap").body
    for number, path in enumerate(("/dataset/ferries/sales.ttl", "/catalog.rdf?member=ferries",
                                   "/catalog.jsonld?q=sales&member=ferries", "/data.json?member=ferries",
                                   "/dcat-us-3.json?member=ferries")):
        text, file = portal(other).get(path).body.decode(), other.work / path.split("?")[0].split("/")[-1]
        assert HOME in text and (f"mailto:{EMAIL}" in text) == (file.suffix == ".json"), path
        file.write_text(text)
        other.fedcat("publish", file, f"--prefix={number}-")
        assert other.json("show", f"other/{number}-sales")["listing"] == ferries.listing("sales"), path


def check_links(host: Server, proxy: str) -> Any:
    """Run the check, and return the summary of the company's report."""
    Proxy.asked.clear()
    output = host.shell(f"http_proxy={proxy} no_proxy= NO_PROXY= fedcat links --dir node --private-addresses yes "
                        "--tries 1 --rate 60000")
    assert output == "0 URLs: 0 good, 0 dead, 0 doubtful, 0 not checked.\n", output
    assert ask(host.dir, {"op": "dead-links"})["summary"]["dead"] == 0
    return ask(host.dir, {"op": "act-as", "member": "ferries"}, {"op": "dead-links"})["summary"]


def test_links_are_checked_but_no_private_ones(host: Server, ferries: Company, proxy: str) -> None:
    assert "Links have not been checked" in ferries.get("/advice", {"id": "sales"}).text
    for name, url in ("dead", f"{PUBLIC}/zorblatt"), ("moved", f"{PUBLIC}/moved"), ("inner", f"{proxy}/private"):
        publish(ferries.get("/listing/new").submit(REVIEW, {"id": name, "/title/en": name, "/terms/access": "request",
                                                            "/terms/sample": url}))
    summary = check_links(host, proxy)
    assert (summary["addresses"], summary["dead"], summary["complete"]) == (3, 1, True), summary
    assert set(Proxy.asked) == {f"{PUBLIC}/zorblatt", f"{PUBLIC}/moved"}, Proxy.asked
    report = host.dir / "link-check/link-report-ferries"
    report.write_text(re.sub('"since":"[^"]*"', '"since":"2020-02-02"', report.read_text()))
    check_links(host, proxy)
    assert re.search("zorblatt.*2020", ferries.get("/advice", {"id": "dead"}).text)
    publish(ferries.erase("dead"))
    assert not [file for file in report.parent.iterdir() if b"zorblatt" in file.read_bytes()]
    assert check_links(host, proxy)["dead"] == 0 and "zorblatt" not in "".join(Proxy.asked)


def test_at_most_1000_links_are_checked(host: Server, ferries: Company, proxy: str) -> None:
    """A URL for FTP counts without a request. These come first, because each has another host."""
    urls = [f"ftp://{number}.invalid/a.csv" for number in range(1000)]
    lines = [json.dumps({"id": f"many-{k}", "listing": {
        "title": {"en": f"Many {k}"}, "accessRights": "restricted",
        "distribution": [{"downloadURL": url} for url in urls[k::4]]}}) for k in range(4)]
    page = ferries.get("/upload").submit("Upload", files={"file": ("many.jsonl", "\n".join(lines).encode())})
    page = page.browser.wait(page.path, lambda now: "/publish" in now.html).submit("Yes, show them")
    publish(page.browser.wait(page.path, lambda now: "/publish" in now.html))
    summary = check_links(host, proxy)
    assert (summary["addresses"], summary["complete"], Proxy.asked) == (1002, False, []), summary
    assert "did not finish" in ferries.get("/advice", {"id": "sales"}).text


def test_a_retired_product(host: Server, ferries: Company) -> None:
    publish(ferries.edit("sales", {"/terms/access": "none"}))
    assert "fee" not in wait_for(lambda: host.json("search", "sales", "--member=ferries")["hits"], "the index")[0]
    assert "request_access" not in call(host, "get_dataset", member="ferries", id="sales")
    publish(ferries.get("/listing/withdraw", {"id": "sales"}).submit(REVIEW, {"reason": f"<b>See {HOME}-2."}))
    page = portal(host).get(SITE + PAGE)
    assert page.link(f"{HOME}-2") == f"{HOME}-2" and "<b>See" in page.text and "canonical" not in head(page)


def test_a_suspended_node_is_no_home(host: Server) -> None:
    path = "/listing/other/0-sales"
    wait_for(lambda: portal(host).get(path).status == 200, "the listing")
    assert head(portal(host).get(path))["canonical"] == f"https://other.invalid/members/other{path}"
    host.fedcat("charter", "propose", "--suspend", "other")
    assert head(portal(host).get(path))["canonical"] == f"https://host.invalid/members/other{path}"


def test_a_removed_member_does_not_stop_the_check(host: Server, proxy: str) -> None:
    host.fedcat("hide", "ferries", "--reason", "other")
    assert check_links(host, proxy)["addresses"] == 0
    host.fedcat("charter", "propose", "--expel", "ferries")
    assert "0 URLs" in host.shell(f"http_proxy={proxy} fedcat links --dir node")


run_tests(federation, in_order=True)

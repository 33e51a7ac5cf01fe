#!/usr/bin/env python3
"""fedcatd and its embedding service: settings, wrong responses, outages, and searches that wait."""
from __future__ import annotations

import concurrent.futures
import contextlib
import http.client
import itertools
import json
import pathlib
import signal
import ssl
import subprocess
import sys
import urllib.parse
from typing import Any

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "editor"))
from client import BUILD, TIMEOUT_S, Site, wait_for  # noqa: E402
from runner import run_tests  # noqa: E402
from service import FIXED, WRONG, Handler, Service  # noqa: E402

KEY = "key-of-the-mock-service"
SECRET = "confidential"  # in every query that must not reach the log
numbers = itertools.count()


class Node(Site):
    def get(self, path: str, client: int = 1, **headers: str) -> tuple[int, http.client.HTTPMessage, bytes]:
        address = (self.dir / "addresses").read_text().split()[-1]
        with contextlib.closing(http.client.HTTPConnection(address, timeout=TIMEOUT_S)) as connection:
            forwarded = {"X-Forwarded-For": f"192.0.2.{client}"} if client else {}
            connection.request("GET", path, headers={**forwarded, **headers})
            response = connection.getresponse()
            return response.status, response.headers, response.read()

    def search(self, query: str, client: int = 1) -> dict[str, Any]:
        status, _, body = self.get(search_path(query), client)
        assert status == 200, body
        return dict(json.loads(body))

    def falls_back(self, query: str, client: int = 1) -> bool:
        found = self.search(query, client)
        return not found["semantic"]["used"] and len(found["hits"]) > 0

    def wait_for_vectors(self) -> None:
        wait_for(lambda: self.search(new_query())["semantic"] == {"used": True, "pending": 0}, "the vectors")

    def wait_for_doctor(self, state: str, words: str) -> None:
        def has_it() -> bool:
            checks = json.loads(self.fedcat("doctor", "--json", status=None).stdout)["checks"]
            return any((one["check"], one["state"]) == ("embedder", state) and words in one["text"] for one in checks)
        wait_for(has_it, f"doctor to say {words!r}")

    def is_failing(self) -> bool:
        return b'fedcat_service_failing{service="embedder"} 1' in self.get("/metrics")[2]

    def add(self, *titles: str) -> None:
        self.publish([{"id": title.replace(" ", "-"), "title": title} for title in titles], "--force-new-log")

    def reload(self, config: str) -> None:
        starts = self.log.count("listening for peers")
        (self.dir / "config").write_text(config)
        assert self.node
        self.node.send_signal(signal.SIGHUP)
        wait_for(lambda: self.log.count("listening for peers") > starts and (self.dir / "addresses").exists(),
                 "the restart")

    @property
    def log(self) -> str:
        return (self.work / "fedcatd.log").read_text()


class Tunnel(Handler):
    """A web proxy that is also the TLS server behind it."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)

    def do_CONNECT(self) -> None:
        assert self.path == "embedder.invalid:443"
        self.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n")
        with self.context.wrap_socket(self.connection, server_side=True) as connection:
            Handler(connection, self.client_address, self.server)
        self.close_connection = True


def search_path(query: str) -> str:
    return "/api/v1/search?semantic=yes&q=" + urllib.parse.quote(query)


def new_query(word: str = "") -> str:
    """A query that has hits, and whose vector the node does not remember."""
    return f"water {SECRET} n{next(numbers)} {word}".strip()


def test_responses(site: Node, service: Service) -> None:
    for framing in ("chunked", "close", "length"):
        service.set(framing=framing)
        site.wait_for_vectors()
    site.wait_for_doctor("good", "24 of 24 listings have a vector (pending: 0; skipped: 0)")
    faults: list[dict[str, Any]] = [{"wrong": name} for name in WRONG if name != "dimensions"]
    for fault in [*faults, {"status": 307}, {"status": 500}, {"drop": True}]:
        service.set(**fault)
        assert site.falls_back(new_query()), fault
        site.wait_for_doctor("warning", service.url)
        service.set(wrong="", status=200, drop=False)
        site.wait_for_doctor("good", "works")
    assert all(one["path"] == "/v1/embeddings" for one in service.requests), "a redirect was followed"
    service.set(refuse=SECRET)  # the error repeats the query
    assert site.falls_back(new_query())
    site.wait_for_doctor("good", "works")
    service.set(refuse="")


def test_outage(site: Node, service: Service) -> None:
    site.wait_for_vectors()
    service.set(status=500, message="out of memory")
    site.add("Rainfall during the outage")
    wait_for(site.is_failing, "the failure")
    health = site.fedcat("health", "--strict", status=1).stdout
    assert "degraded: the embedding model failed" in health and "500: out of memory" in health, health
    assert b"500: out of memory" in site.get("/operator", client=0)[2]
    assert site.get("/healthz")[0] == site.get("/readyz")[0] == 200

    query = new_query()
    status, headers, _ = site.get(search_path(query))
    assert status == 200 and "ETag" not in headers and headers["Cache-Control"] == "no-store", headers
    assert site.get(search_path(query), **{"If-None-Match": "*"})[0] == 200, "the fallback's tag was remembered"
    assert query not in service.texts, "the node still sends queries"

    service.set(status=200)
    wait_for(lambda: not site.is_failing(), "the recovery")
    site.wait_for_vectors()
    wait_for(lambda: site.search("lluvia")["hits"], "the listing from the outage, which must not count as refused")

    service.set(glitches=1)  # an outage that ends before the fixed sentence
    site.add("Bicycles after a glitch")
    service.wait_for(lambda: service.texts.count("Bicycles after a glitch") == 2)
    wait_for(lambda: site.search("fahrrad")["hits"][0]["id"].startswith("Bicycles"), "the listing after the glitch")

    service.set(refuse="Unacceptable")
    site.add("Unacceptable forests", "Hospitals")
    site.wait_for_vectors()
    assert not site.is_failing()
    service.set(refuse="", glitches=1000, glitch_status=429)
    site.add("Roads")
    wait_for(lambda: "cannot embed listings: HTTP status 429" in site.fedcat("health").stdout, "the failed batches")
    service.set(glitches=0)
    wait_for(lambda: not site.is_failing(), "the recovery of the batches")


def test_model_change(site: Node, service: Service) -> None:
    """One lost connection is enough to look for another model."""
    wait_for(lambda: site.search("agua")["semantic"]["used"], "a semantic search")
    before = service.texts.count("agua")
    assert site.search("agua")["semantic"]["used"] and service.texts.count("agua") == before
    service.set(model="second", glitches=1, glitch_status=0)
    wait_for(lambda: site.search(new_query()) and service.glitches == 0, "the lost connection")
    service.wait_for(lambda: service.texts.count("Water 0") == 2, timeout_s=50)  # before the next routine check
    site.wait_for_vectors()
    wait_for(lambda: site.search("agua")["semantic"]["used"], "a semantic search")
    assert service.texts.count("agua") > before and site.search("agua")["hits"][0]["id"].startswith("Water")


def test_tags(site: Node, service: Service) -> None:
    """A new vector changes the results without a write to the store."""
    path = search_path("presupuesto")
    service.set(stall="Budget")
    site.add("Budget")
    service.wait_for(lambda: service.held == 1)
    tag = wait_for(lambda: site.get(path)[1]["ETag"], "a tag")
    assert site.get(path, **{"If-None-Match": tag})[0] == 304
    service.set(stall=None)
    site.wait_for_vectors()
    status, _, body = site.get(path, **{"If-None-Match": tag})
    assert status == 200 and json.loads(body)["hits"][0]["id"] == "Budget", body


def test_interfaces(site: Node, service: Service) -> None:
    """Each interface answers a query that had to wait with its second run."""
    def mcp(query: str) -> str:
        call = {"jsonrpc": "2.0", "id": 1, "method": "tools/call",
                "params": {"name": "search_datasets", "arguments": {"q": query}}}
        with contextlib.closing(http.client.HTTPConnection((site.dir / "addresses").read_text().split()[-1])) as node:
            node.request("POST", "/mcp", json.dumps(call), {"Content-Type": "application/json"})
            return node.getresponse().read().decode()

    for ask in (mcp, lambda query: site.get("/?q=" + urllib.parse.quote(query))[2].decode(),
                lambda query: site.fedcat("search", "--semantic", query).stdout):
        wait_for(lambda: "Hospitals" in ask(f"krankenhaus n{next(numbers)}"), "a result at the first attempt")


def test_stall(site: Node, service: Service) -> None:
    """The node has three workers. All requests are answered while the service still holds its own."""
    site.wait_for_vectors()
    service.set(stall="stall")
    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        crawl = [pool.submit(site.falls_back, new_query("stall")) for _ in range(16)]
        service.wait_for(lambda: service.held == 1)
        assert site.get("/members", client=2)[0] == site.get("/members", client=1)[0] == 200
        assert all(one.result() for one in crawl) and service.held == 1
        wait_for(lambda: site.search(new_query(), client=2)["semantic"]["used"], "a search beside the crawler")
        wait_for(lambda: site.falls_back(new_query("stall"), client=2) and service.held == 2, "the second query")
        assert site.falls_back(new_query("stall"), client=3) and service.held == 2
        late = [text for text in service.texts if "stall" in text]
        service.set(stall=None)
        # A search would send its query again while the response is on its way. A batch starts after both responses.
        site.add("Harbours")
        service.wait_for(lambda: "Harbours" in service.texts)
        assert len(late) == 2 and all(site.search(query)["semantic"]["used"] for query in late), late
        assert [text for text in service.texts if "stall" in text] == late, "a late vector was requested again"

        for end in (lambda: site.reload(f"embedder = {service.url}\nembedder-model = other\n"), site.stop_node):
            site.wait_for_vectors()
            word = f"halt{next(numbers)}"
            service.set(stall=word)
            site.add(f"Listing {word}")
            service.wait_for(lambda: f"Listing {word}" in service.texts)
            page = pool.submit(site.get, search_path(f"water {word}"))
            service.wait_for(lambda: f"water {word}" in service.texts or page.done())
            end()
            assert page.result()[0] in (200, 503)
            service.set(stall=None)
        site.start_node()


def test_settings(site: Node, service: Service) -> None:
    for url in ("http://embedder.example.org/v1", "https://ann:sesame@embedder.example.org/v1", "127.0.0.1:8080"):
        result = subprocess.run([BUILD / "fedcatd", "--check", "--dir", site.dir, "--embedder", url],
                                capture_output=True, text=True, env=site.environment, check=False)
        assert result.returncode != 0 and "embedder: expected a URL" in result.stderr, result
        assert "sesame" not in result.stderr
    assert "model" not in service.requests[0] and "Authorization" not in service.requests[0]["headers"]

    proxy = Service()
    proxy.RequestHandlerClass = Tunnel
    service.set(key=KEY)
    site.reload(f'embedder = {service.url}/\nembedder-model = e5\nembedder-key-file = embedder-key\n'
                f'embedder-query-prefix = "query: "\nembedder-listing-prefix = passage:\nproxy = {proxy.url[:-3]}\n')
    site.wait_for_doctor("warning", str(site.dir / "embedder-key"))
    (site.dir / "embedder-key").write_text("two\nlines\n")
    site.wait_for_doctor("warning", "on one line")
    (site.dir / "embedder-key").write_text("another\n")
    site.wait_for_doctor("warning", "401: Invalid API Key; check embedder-key-file")
    (site.dir / "embedder-key").write_text(KEY + "\n")
    service.set(status=403, message=f"{KEY} has expired")
    site.wait_for_doctor("warning", "*** has expired")
    service.set(status=200)
    site.wait_for_doctor("good", "works")
    site.wait_for_vectors()
    assert any(one.get("model") == "e5" and one["input"] == ["passage:" + FIXED] for one in service.requests)
    assert any(text.startswith("query: water ") for text in service.texts)
    assert not proxy.requests, "loopback must bypass the proxy"

    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                    "-subj", "/CN=test", "-days", "2", "-addext", "subjectAltName=DNS:embedder.invalid",
                    "-keyout", "key.pem", "-out", "ca.pem"], cwd=site.work, check=True, capture_output=True)
    Tunnel.context.load_cert_chain(site.work / "ca.pem", site.work / "key.pem")
    config = f"embedder = https://embedder.invalid/v1\nproxy = {proxy.url[:-3]}\n"
    site.reload(config)
    site.wait_for_doctor("warning", "(step: certificate)")
    site.reload(config + f"ca-file = {site.work}/ca.pem\n")
    site.wait_for_doctor("good", "works")
    assert proxy.requests[0]["headers"]["Host"] == "embedder.invalid"

    proxy.set(status=503)
    site.wait_for_doctor("warning", "503")
    wait_for(site.is_failing, "the failure")
    site.reload("")
    assert b'service="embedder"' not in site.get("/metrics")[2]


def main() -> None:
    service = Service()
    with Node(start=False) as site:
        assert isinstance(site, Node)
        (site.dir / "config").write_text(f"embedder = {service.url}\n")
        site.environment["FEDCAT_HTTP_THREADS"] = "1"
        site.start_node()
        site.add(*(f"{word} {number}" for word in ("Water", "Schools", "Population") for number in range(8)))
        site.wait_for_vectors()
        run_tests(site=site, service=service, in_order=True)
        assert SECRET not in site.log and KEY not in site.log


if __name__ == "__main__":
    main()

"""The Python client from a user's view. test_client.sh starts the node; all other servers are started here."""
import gzip
import hashlib
import importlib.util
import io
import json
import os
import re
import socket
import ssl
import tempfile
import threading
import time
import unittest
import warnings
import zipfile
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from unittest.mock import patch

import fedcat
import make_vectors as make
import openpyxl
import pandas
import programs

NODE = os.environ["NODE_URL"]
CSV = b"county,yield\nKisumu,4.5\nBusia,3.25\n"
WORK = os.getcwd()


class Handler(BaseHTTPRequestHandler):
    """A route is a body, (status, headers, body), or a list of those for successive requests."""

    def do_GET(self) -> None:
        self.server.requests.append((self.path, self.headers["Range"]))
        route = self.server.routes.get(self.path, (404, {}, b""))
        route = route.pop(0) if isinstance(route, list) else route
        status, headers, body = (200, {}, route) if isinstance(route, bytes) else route
        self.send_response(status)
        for name, value in ({"Content-Length": len(body)} | headers).items():
            if value is not None:
                self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: Any) -> None:
        pass


class Case(unittest.TestCase):
    def server(self, host: str, tls: ssl.SSLContext | None = None) -> Any:
        server = ThreadingHTTPServer((host, 0), Handler)
        if tls:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        server.routes, server.requests, server.url = {}, [], f"http://{host}:{server.server_port}"
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return server

    def setUp(self) -> None:
        os.chdir(tempfile.mkdtemp(dir=WORK))
        self.web = self.server("127.0.0.1")

    def connect(self, url: str = NODE, private: bool = True, **options: Any) -> fedcat.Catalogue:
        return fedcat.connect(url, private_addresses=private, state_dir="state", cache_dir="cache", **options)

    def file(self, name: str, content: bytes = CSV, route: Any = None, **fields: Any) -> dict[str, Any]:
        self.web.routes[f"/{name}"] = content if route is None else route
        fields = {"downloadURL": f"{self.web.url}/{name}", "byteSize": len(content),
                  "checksum": {"algorithm": "SHA-256", "value": hashlib.sha256(content).hexdigest()}} | fields
        return {key: value for key, value in fields.items() if value is not None}

    def refused(self, text: str) -> Any:
        return self.assertRaisesRegex(fedcat.VerificationError, text)


class RealNode(Case):
    def command(self, *arguments: str, status: int = 0) -> str:
        done = programs.run(["fedcat", *arguments])
        output = (done.stdout + done.stderr).decode()
        self.assertEqual(done.returncode, status, output)
        return output

    def publish_all(self, listings: dict[str, Any]) -> None:
        Path("new.jsonl").write_text("".join(json.dumps({"id": name, "listing": listing}) + "\n"
                                             for name, listing in listings.items()))
        self.command("publish", "new.jsonl", "--answer", "links=yes", "--dir", os.environ["NODE_DIR"])

    def publish(self, *files: Any, **fields: Any) -> fedcat.Dataset:
        self.publish_all({"rice": make.LISTING | {"distribution": files} | fields})
        return self.connect().dataset("nbs/rice")

    def get(self, folder: str, *options: str) -> None:
        self.command("get", "nbs/rice", "--url", NODE, "--private-addresses", "yes", "--output", folder, *options)

    def test_each_verifies_the_folder_of_the_other(self) -> None:
        names = ["a.csv", "A.CSV", "CON.csv", "a%3Ab%20c.csv", "..%5C..%5Cx.csv", "charter", "%C3%A9.csv", "%FF.csv",
                 "e%CC%81.csv", "stra%C3%9Fe.csv", "STRASSE.csv", "%E7%B1%B3" * 50 + ".csv", "x.php?id=1", "b.csv;v=1"]
        dataset = self.publish(
            self.file("dump/a", downloadURL=None, checksum=None, accessURL=f"{self.web.url}/dump/a", format="CSV"),
            *(self.file(name, CSV + b"Siaya,%d\n" % i) for i, name in enumerate(names)),
            self.file("7", title={"en": "treated/plots.csv"}, format="CSV"), self.file("plain.csv", checksum=None),
            self.file("weak.csv", checksum={"algorithm": "MD5", "value": hashlib.md5(CSV).hexdigest().upper()}),
            {"accessURL": f"{self.web.url}/about", "format": "HTML"})
        ours = dataset.download("python")
        self.assertEqual(list(ours.files.values()).count("verified"), len(names) + 2)
        self.get("c")
        self.assertEqual(sorted(os.listdir("c")), sorted(os.listdir("python")))
        self.assertEqual(fedcat.verify("c").files, ours.files)
        self.command("verify", "python")
        self.assertEqual(dataset.download("c").files, ours.files)
        self.get("python")
        with self.refused("belongs to federation"):
            fedcat.verify("c", federation="0" * 64)
        for name in ("weak.csv", "plain.csv"):
            # Windows needs a privilege to create a symbolic link, and Wine only pretends to create one.
            link = [] if os.name == "nt" else [lambda path: path.symlink_to(f"../c/{name}")]
            for damage in (lambda path: path.write_text("x"), *link, str):
                (ours / name).unlink()
                damage(ours / name)
                self.command("verify", "python", status=6)
                with self.refused(name):
                    fedcat.verify(ours)
            self.assertEqual(fedcat.verify(ours, ignore_missing=True).files[name], "skipped")
            dataset.download(ours)
        with self.assertRaisesRegex(fedcat.Error, "another dataset or version"):
            self.publish(self.file("a.csv")).download("python")

    def test_verify_states_the_signed_terms(self) -> None:
        dataset = self.publish(self.file("a.csv", license="CC BY-ND 4.0",
                                         extra={"licenseAttributionByText": "Port office, 2020"}))
        dataset.download("python")
        self.get("c")
        for folder in ("python", "c"):
            self.assertIn("Credit line: Port office, 2020\n", Path(folder, "LICENSE.txt").read_text())
            Path(folder, "LICENSE.txt").write_text("CC0")
            for text in (repr(fedcat.verify(folder)), self.command("verify", folder)):
                self.assertIn("Licence of a.csv: CC BY-ND 4.0", text)
                self.assertIn("not checked: LICENSE.txt, CITATION.txt", text)

    def test_changed_file(self) -> None:
        dataset = self.publish(self.file("a.csv", route=CSV + b"Siaya,1\n"))
        with self.refused("a.csv~different-"):
            dataset.download("python")
        self.assertFalse(Path("python/a.csv").exists())
        with self.assertWarns(fedcat.VerificationWarning):
            self.assertEqual(len(dataset.to_pandas(accept_changed=True)), 3)
        with self.refused("does not match"):
            dataset.to_pandas()
        self.assertEqual(dataset.download("python", accept_changed=True).files, {"a.csv": "unverified"})
        self.assertIn("unverified", self.command("verify", "python", status=6))
        self.get("c", "--accept-changed")
        with self.refused("a.csv is unverified"):
            fedcat.verify("c")

    def test_search_growth_and_withdrawal(self) -> None:
        self.publish(self.file("a.csv"))
        catalogue, odd = self.connect(), ["a/b%?/receipt", "..", "米.json"]
        self.publish_all({name: {"title": {"en": f"Tea <i> {name}"}} for name in [*odd, *map(str, range(300))]})
        hits = catalogue.search("tea", limit=250, like="all", member=["nbs", "uni"])
        self.assertEqual((len(set(hits)), hits.total, len(hits.to_pandas())), (250, 303, 250))
        self.assertEqual(hits.facets, {})
        for limit in 0, 250:
            counted = catalogue.search("tea", limit=limit, facets=["member", "format"])
            self.assertEqual((len(counted), counted.facets, counted.facet_totals), (
                limit, {"member": [{"value": "nbs", "count": 303}], "format": []}, {"member": 1, "format": 0}))
        dataset = catalogue.dataset(hits[0])
        self.assertEqual(dataset.consistency, "checked")
        for shown in (hits, dataset):
            self.assertIn("Tea &lt;i&gt;", shown._repr_html_())
        self.assertEqual([catalogue.dataset(f"nbs/{name}").id for name in odd], odd)
        self.command("withdraw", "7", "--reason", "Duplicate", "--dir", os.environ["NODE_DIR"])
        for name, text in (("nbs/7", "Duplicate"), ("nbs/none", "no dataset"), ("none/7", "no member")):
            self.assertRaisesRegex(fedcat.NotFoundError, text, catalogue.dataset, name)

    def test_equal_titles_without_a_limit(self) -> None:
        self.publish_all({f"town-{number}": {"title": {"en": "Population"}} for number in range(105)})
        hits = self.connect().search("population", limit=None)
        self.assertEqual((len(hits), len(set(hits)), hits.total), (105, 105, 105))
        self.publish_all({"ages": {"title": {"en": "Population pyramid"}}})
        for limit, count in (None, 1), (500, 106):
            hits = self.connect().search("population pyramid", limit=limit)
            self.assertEqual((hits[0].id, len(hits), hits.total, hits.more), ("ages", count, 1, 105))

    def test_examples_in_the_manual(self) -> None:
        self.publish(self.file("a.csv"))
        for page in ("guides/researcher.md", "reference/python.md"):
            text = (Path(__file__).parents[2] / "docs" / page).read_text(encoding="utf-8")
            # versions.py runs the first section.  test_credentials.py and test_publisher.py make the others' calls.
            text = re.sub(r"(?s)\n## (Reproduce a study|Closed data|Publishing)\n.*?(?=\n## )", "", text)
            code, names = "".join(re.findall(r"(?s)```python\n(.*?)```", text)), {}
            code = code.replace('"https://data.example.org"', f'"{NODE}", private_addresses=True')
            exec(re.sub(r'dataset\(".*?"', 'dataset("nbs/rice"', code), names)
            self.assertEqual(list(names["frame"]["yield"]), [4.5, 3.25])

    def test_citation_equals_the_commands(self) -> None:
        person = {"name": {"und": "A B"}, "extra": {"givenName": "A", "familyName": "B", "suffix": "Jr."}}
        for fields in ({}, {"landingPage": "https://example.org/a", "version": "2", "issued": "2020-01-02"},
                       {"identifier": ["x", "doi:10.5072/a#b"], "creator": [person, {"name": {"en": "C"}}]},
                       {"publisher": {"name": {"en": "Retail"}}}, {"publisher": {"id": "https://www.met.example/"}},
                       {"page": ["https://example.org/b"], "creator": [person], "publisher": person}):
            citation = self.publish(self.file("a.csv"), **fields).citation
            self.assertIn(citation, self.command("show", "nbs/rice", "--url", NODE, "--cite", "text").splitlines())

    def test_show_prints_the_box_of_a_polygon(self) -> None:
        self.publish(self.file("a.csv"),
                     spatial=[{"geometry": "POLYGON ((1 2, 3 2, 3 4, 1 2))", "bbox": [1, 2, 3, 4]}])
        self.assertRegex(self.command("show", "nbs/rice", "--url", NODE), r"west 1, south 2, east 3, north 4\n")

    def test_pasted_names_and_natural_values(self) -> None:
        dataset = self.publish(self.file("a.csv"), self.file("b.csv", b"b,c\n1,2\n"), spatial=[{"bbox": [1, 1, 2, 2]}])
        self.assertEqual(list(dataset.to_pandas(f"{self.web.url}/b.csv")), ["b", "c"])
        catalogue, local = self.connect(f"{NODE}/?lang=fr#main"), ("--dir", os.environ["NODE_DIR"])
        self.assertEqual([hit.id for hit in catalogue.search("rice", translate=False, bbox=(0, 0, 3, 3))], ["rice"])
        self.assertEqual([hit.id for hit in catalogue.search("rice", translate=False, licence=None)], ["rice"])
        self.assertFalse(catalogue.search("rice", semantic=True)[0].semantic)
        self.assertTrue(fedcat.Hit("nbs", "rice", "Rice", "", "", {"semantic": True}).semantic)
        self.assertEqual(catalogue.dataset(f"{NODE}/listing/nbs/%72ice?lang=fr#files").id, "rice")
        page = f"{NODE}/members/nbs/listing/nbs/rice"
        for start in NODE, f"{NODE}/members/nbs", page:
            self.assertEqual(self.connect(start).dataset(page).url, dataset.url)
        self.assertRaisesRegex(ValueError, "MEMBER/ID", catalogue.dataset, f"{self.web.url}/listing/nbs/rice")
        self.assertEqual(json.loads(self.command("show", dataset.url, "--json", *local))["id"], "rice")
        urn = f"urn:fedcat:{catalogue.federation}:nbs:rice"
        self.assertEqual(json.loads(self.command("show", urn, "--json", *local))["id"], "rice")
        self.assertIn("repeat", self.command("search", "--country", "KE,TZ", *local, status=2))

    def test_data_package_equals_the_commands(self) -> None:
        book = io.BytesIO()
        with pandas.ExcelWriter(book) as writer:
            pandas.DataFrame({"Notes": []}).to_excel(writer, sheet_name="Notes", index=False)
            pandas.DataFrame({"county": ["Busia", "Embu"], "code": ["A", 7], "yield": [1.5, "#N/A"],
                              "year": [2023, 2024]}).to_excel(writer, sheet_name="Data", index=False, startrow=1)
        self.publish(self.file("a.csv"), self.file("b.xlsx", book.getvalue()), self.file("c.parquet", b"PAR1" * 99),
                     self.file("d.csv", b"Yields\n;county ;yield;;\n1;Busia;4,5;;\n2;Embu;3,5;;\n"))
        self.command("scan", "rice", "--private-addresses=yes", "--rate=60000", "--dir", os.environ["NODE_DIR"])
        self.get("c")
        dataset = self.connect().dataset("nbs/rice")
        ours, theirs = ([[each.get(key) for key in ("format", "encoding", "dialect", "schema", "bytes")]
                         for each in json.loads(Path(folder, "datapackage.json").read_bytes())["resources"]]
                        for folder in (dataset.download("python"), "c"))
        self.assertEqual(ours, theirs)
        self.assertEqual((ours[1][2]["sheetName"], ours[2], ours[3][2]["commentRows"]), ("Data", [None] * 5, [1, 2]))
        self.assertEqual(list(dataset.to_pandas("b.xlsx")["code"]), ["A", "7"])

    def test_restricted(self) -> None:
        self.assertRaises(fedcat.AccessError, self.publish(self.file("a.csv"), accessRights="restricted").download)
        closed = self.publish(self.file("a.csv"), accessRights="non-public", extra={"requestsClosed": True})
        self.assertRaisesRegex(fedcat.AccessError, "takes no requests", closed.download)
        self.assertIn("takes no requests", self.command("get", "nbs/rice", "--dir", os.environ["NODE_DIR"], status=4))
        self.assertEqual(self.web.requests, [])


class SimulatedNode(Case):
    def serve(self, log: make.Log, key: str = "old", charter: Any = make.CHARTER, **options: Any) -> None:
        self.tile = f"/log/nbs/tile/0/000.p/{len(log.leaves)}"
        self.web.routes |= {
            "/charter": make.encode(charter), self.tile: b"".join(make.root([leaf]) for leaf in log.leaves),
            "/api/v1/listings/nbs/rice/receipt": log.receipt(note=log.note(key, int(time.time())), **options)}

    def rice(self, private: bool = True) -> fedcat.Dataset:
        return self.connect(self.web.url, private).dataset("nbs/rice")

    def dataset(self, *files: Any, private: bool = True) -> fedcat.Dataset:
        self.serve(make.Log((1, "rice", make.LISTING | {"distribution": files})))
        return self.rice(private)

    def test_consistency(self) -> None:
        self.serve(make.FIRST)
        self.rice()
        for log in (make.FORK, make.Log(after=make.FORK)):
            self.serve(log)
            with self.refused("fork"):
                self.rice()
        for tile in (bytes(128), bytes(5)):
            self.web.routes[self.tile] = tile
            with self.refused("invalid response"):
                self.rice()
        del self.web.routes[self.tile]
        with self.assertWarnsRegex(fedcat.VerificationWarning, "unchecked"):
            self.assertEqual(self.rice().consistency, "unchecked")
        self.serve(make.SECOND)
        self.assertEqual(self.rice().consistency, "checked")
        self.serve(make.FIRST)
        with self.refused("older"):
            self.rice()
        for options in ({"index": 0}, {"name": "tea"}):
            self.serve(make.SECOND, **options)
            with self.refused("not for the current version"):
                self.rice()

    def test_rotation_and_remembered_charter(self) -> None:
        self.serve(make.SECOND)
        catalogue, rotated = self.connect(self.web.url), make.amend(make.CHARTER, make.rotate(make.FIRST.cut()))
        catalogue.dataset("nbs/rice")
        for text, *served in (("not signed with the key", make.SECOND, "old", rotated),
                              ("fork", make.Log(after=make.FORK), "new", rotated),
                              ("older", make.SECOND, "old", make.CHARTER),
                              ("conflicts", make.SECOND, "old", make.amend(make.CHARTER, ["later", {}])),
                              ("now claims", make.SECOND, "old", make.amend([], *make.FOUNDING, time=1))):
            self.serve(*served)
            with self.refused(text):
                self.rice()
        self.serve(make.Log(after=make.FIRST), "new", rotated)
        self.assertEqual(catalogue.dataset("nbs/rice").title, "Rice")

    def test_private_addresses(self) -> None:
        inner, port = self.server("127.0.0.2"), self.web.server_port
        dataset = self.dataset(self.file("a.csv"), self.file("b.csv", downloadURL=f"http://localhost:{port}/b.csv"),
                               self.file("c.csv", route=(302, {"Location": f"{inner.url}/c.csv"}, b"")),
                               self.file("d.csv", route=(302, {"Location": Path.cwd().as_uri()}, b"")), private=False)
        self.web.requests.clear()
        for name in ("a.csv", "b.csv"):
            self.assertRaisesRegex(fedcat.AccessError, "private_addresses", dataset.fetch, name)
            with patch.dict(os.environ, http_proxy=inner.url):
                self.assertRaises(fedcat.AccessError, dataset.fetch, name)
        self.assertEqual(self.web.requests, [])
        resolve, answers = socket.getaddrinfo, ["127.0.0.1"]  # a second query for the name would fail

        def resolve_once(host: str, *arguments: Any, **options: Any) -> Any:
            return resolve(answers.pop() if host == "localhost" else host, *arguments, **options)

        with patch("fedcat._http.is_public", "127.0.0.1".__eq__), patch("socket.getaddrinfo", resolve_once):
            self.assertRaises(fedcat.AccessError, dataset.fetch, "c.csv")
            self.assertRaisesRegex(fedcat.DownloadError, "expected an http", dataset.fetch, "d.csv")
            self.assertEqual(dataset.fetch("b.csv").read_bytes(), CSV)
        self.web.routes["/charter"] = (302, {"Location": inner.url}, b"")
        self.assertRaises(fedcat.AccessError, self.rice, False)
        self.assertEqual(inner.requests, [])

    def test_https_and_proxy(self) -> None:
        command = "openssl req -x509 -newkey ed25519 -nodes -subj /CN=localhost -keyout key -out cert"
        programs.run(command.split()).check_returncode()
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain("cert", "key")
        secure, proxy = self.server("127.0.0.1", tls), self.server("127.0.0.1")
        secure.routes, proxy.routes = self.web.routes, {f"{self.web.url}/c.csv": CSV}
        encrypted = f"https://localhost:{secure.server_port}"
        dataset = self.dataset(self.file("a.csv", downloadURL=f"{encrypted}/a.csv"),
                               self.file("b.csv", downloadURL=f"https://127.0.0.1:{secure.server_port}/b.csv"),
                               self.file("c.csv", route=(404, {}, b"")),
                               self.file("up.csv", route=(302, {"Location": f"{encrypted}/a.csv"}, b"")),
                               self.file("down.csv", route=(302, {"Location": f"{self.web.url}/a.csv"}, b""),
                                         downloadURL=f"{encrypted.upper()}/down.csv"),
                               self.file("both.csv", route=(302, {"Location": f"{encrypted}/down.csv"}, b"")))
        self.assertRaisesRegex(fedcat.DownloadError, "certificate", dataset.fetch, "a.csv")
        with patch("fedcat._http._tls", lambda: ssl.create_default_context(cafile="cert")):
            self.assertEqual(dataset.fetch("a.csv").read_bytes(), CSV)
            self.assertRaisesRegex(fedcat.DownloadError, "mismatch", dataset.fetch, "b.csv")
            self.assertEqual(dataset.fetch("up.csv").read_bytes(), CSV)
            for name in ("down.csv", "both.csv"):
                self.assertRaisesRegex(fedcat.DownloadError, "unencrypted", dataset.fetch, name)
            self.assertNotIn(("/a.csv", None), self.web.requests)
        with patch.dict(os.environ, http_proxy=proxy.url):
            self.assertEqual(dataset.fetch("c.csv").read_bytes(), CSV)

    def test_only_the_proxy_resolves_names(self) -> None:
        def resolve_loopback(host: str, *arguments: Any, **options: Any) -> Any:
            if host != "127.0.0.1":
                raise socket.gaierror(socket.EAI_AGAIN, "no name server")
            return resolve(host, *arguments, **options)

        resolve, proxy = socket.getaddrinfo, self.server("127.0.0.1")
        proxy.routes = {"http://example.org:80/a.csv": CSV,
                        "http://example.org:80/b.csv": (302, {"Location": "http://files.test/b.csv"}, b"")}
        dataset = self.dataset(*(self.file(name, downloadURL=f"http://example.org/{name}")
                                 for name in ("a.csv", "b.csv")), private=False)
        with patch("socket.getaddrinfo", resolve_loopback):
            for variable in ("http_proxy", "all_proxy"):
                with patch.dict(os.environ, {variable: proxy.url}, clear=True):
                    self.assertEqual(dataset.fetch("a.csv", refresh=True).read_bytes(), CSV)
                    self.assertRaisesRegex(fedcat.AccessError, "files.test", dataset.fetch, "b.csv")
            with patch.dict(os.environ, {"http_proxy": proxy.url, "no_proxy": "example.org"}, clear=True):
                self.assertRaisesRegex(fedcat.DownloadError, "no name server", dataset.fetch, "a.csv", refresh=True)
        self.assertEqual({path for path, _ in proxy.requests}, set(proxy.routes))

    def test_transfers(self) -> None:
        large = CSV * 20000
        packed, coding = gzip.compress(large), {"Content-Encoding": "gzip"}
        cut = (200, {"Content-Length": len(CSV)}, CSV[:9])
        dataset = self.dataset(
            self.file("ok-later.csv", route=[(202, {"Retry-After": 0}, b"{}"), CSV]),
            self.file("ok-cut.csv", route=[cut, (206, {}, CSV[9:])]),
            self.file("ok-mixed.csv", route=[cut, (206, {}, b"other"), CSV]),
            self.file("ok-coded.csv", large, (200, coding, packed)), self.file("ok.gz", packed, (200, coding, packed)),
            self.file("bomb.csv", route=(200, coding, packed * 9)),
            self.file("long.csv", route=(200, {"Content-Length": None}, bytes(1000100))),
            self.file("login.csv", b"<!DOCTYPE html><p>Sign in", checksum=None),
            self.file("empty.csv", b"", checksum=None), self.file("error.zip", b'{"status": 1}', checksum=None),
            self.file("loop.csv", route=(302, {"Location": "loop.csv"}, b"")))
        self.assertEqual(list(dataset.download(file="ok*").files.values()).count("verified"), 5)
        self.assertIn(("/ok-cut.csv", "bytes=9-"), self.web.requests)
        for name, text in (("bomb", "much larger"), ("long", "much larger"), ("login", "web page"),
                           ("empty", "empty response"), ("error", "JSON"), ("loop", "redirects"), ("ok.", "max_bytes")):
            with self.assertRaisesRegex(fedcat.Error, text):
                dataset.fetch(f"{name}*", max_bytes=10 if text == "max_bytes" else None)
        self.assertEqual(list(Path("cache").glob("*/~*")), [])

    def test_licences_of_files(self) -> None:
        files = [self.file("a.csv", license=name) for name in ("CC0-1.0", "MIT", "MIT")]
        self.serve(make.Log((1, "rice", {"title": {"en": "Rice"}, "distribution": files})))
        self.assertEqual(self.rice().licence, "CC0-1.0, MIT")

    def test_scanned_sheet(self) -> None:
        expected, workbook = {"county": ["Busia"], "yield": [1.5]}, io.BytesIO()
        with pandas.ExcelWriter(workbook) as writer:
            pandas.DataFrame({"Notes": []}).to_excel(writer, sheet_name="Notes", index=False)
            pandas.DataFrame({"a": [1, 2], "b": [3, 4]}).to_excel(writer, sheet_name="Codes", index=False)
            pandas.DataFrame(expected).to_excel(writer, sheet_name="Data", startrow=2, index=False)
        dataset = self.dataset(self.file("a.xlsx", workbook.getvalue(), extra={
            "fedcat:scan": {"date": "2024-01-01", "dialect": {"header_row": 3}},
            "schema": {"fields": [{"name": name} for name in expected]}}))
        self.assertEqual(dataset.to_pandas().to_dict("list"), expected)
        for sheet in "Data", 2:
            self.assertEqual(dataset.to_pandas(dataset.files[0], sheet_name=sheet).to_dict("list"), expected)
        self.assertEqual(dataset.to_pandas(sheet_name="Codes").to_dict("list"), {"a": [1, 2], "b": [3, 4]})

    def signed(self, name: str, content: bytes, types: dict[str, str], **record: Any) -> fedcat.Dataset:
        os.chdir(tempfile.mkdtemp(dir=WORK))  # the client forgets the previous log
        return self.dataset(self.file(name, content, extra={
            "fedcat:scan": {"date": "2024-01-01", "added": ["schema"], **record},
            "schema": {"fields": [{"name": name, "type": kind} for name, kind in types.items()]}}))

    def assert_values(self, values: Any, expected: list[Any]) -> None:
        found = [None if pandas.isna(value) else value for value in values.tolist()]
        self.assertEqual([*map(repr, found)], [*map(repr, expected)])

    def test_values_survive(self) -> None:
        odd = 2**53 + 1
        # Name: signed type, cells, and the values; None if they are those of pandas
        columns = {
            "district": ("string", ["007", "", "12"], ["007", None, "12"]),
            "country": ("string", ["NA", "KE", ""], ["NA", "KE", None]),
            "both": ("string", ["NA", "01.5", "1"], ["NA", "01.5", "1"]),
            "long": ("integer", [str(odd), "", "-7"], [odd, None, -7]),
            "marked": ("string", [str(odd), "NA", "1"], [odd, None, 1]),
            "unsigned": ("string", [str(2**64 - 1), "", "1"], [2**64 - 1, None, 1]),
            "longer": ("string", [str(10**22 + 1), "", "1"], [str(10**22 + 1), None, "1"]),
            "measured": ("string", ["0.5", "NA", "-1e3"], None), "counted": ("string", ["0", "n/a", "3"], None),
            "phone": ("string", ["+4930", "", "+8610"], ["+4930", None, "+8610"]),
            "namibia": ("string", ["NA", "", "NA"], ["NA", None, "NA"]), "short": ("integer", ["1", "", "3"], None),
            "exact": ("integer", [str(2**60), "", "3"], None), "full": ("integer", [str(odd), "2", "3"], None),
            "rate": ("number", ["1.5", "NA", "007"], None), "other": ("any", ["007", "NA", "1"], ["007", "NA", "1"])}
        cells, book = pandas.DataFrame({name: each[1] for name, each in columns.items()}), io.BytesIO()
        cells.to_excel(book, index=False)
        for name, content, read in (("a.csv", cells.to_csv(index=False).encode(), pandas.read_csv),
                                    ("a.xlsx", book.getvalue(), pandas.read_excel)):
            dataset = self.signed(name, content, {name: each[0] for name, each in columns.items()})
            frame, plain = dataset.to_pandas(), read(io.BytesIO(content))
            self.assertEqual((frame["long"].dtype, frame["unsigned"].dtype), ("Int64", "UInt64"))
            for label, (_, _, expected) in columns.items():
                with self.subTest(file=name, column=label):
                    if expected is None:
                        pandas.testing.assert_series_equal(frame[label], plain[label])
                        continue
                    self.assert_values(frame[label], expected)
                    self.assert_values(dataset.to_pandas(usecols=[label, "rate"], nrows=1)[label], expected[:1])
                    self.assert_values(dataset.to_pandas(index_col=label).index, expected)

    def test_values_without_signed_columns(self) -> None:
        odd = 2**53 + 1
        columns: dict[str, tuple[list[str], list[Any]]] = {
            "postcode": (["01067", "4109"], ["01067", "4109"]), "country": (["NA", "DE"], ["NA", "DE"]),
            "namibia": (["NA", ""], ["NA", None]), "phone": (["+4930123", "+8610"], ["+4930123", "+8610"]),
            "account": ([str(odd), ""], [odd, None]), "mixed": ([str(odd), "1e3"], [str(odd), "1e3"]),
            "income": (["10.293", "797"], ["10.293", "797"]), "count": (["5", "NA"], [5.0, None]),
            "open": (["true", "FALSE"], [True, False])}
        for proof in {}, {"share": (["0.125", "1"], [0.125, 1.0]), "income": (["10.293", "797"], [10.293, 797.0])}:
            os.chdir(tempfile.mkdtemp(dir=WORK))  # the client forgets the previous log
            content = pandas.DataFrame({name: each[0] for name, each in (columns | proof).items()}).to_csv(index=False)
            frame = self.dataset(self.file("a.csv", content.encode())).to_pandas()
            for label, (_, expected) in (columns | proof).items():
                with self.subTest(column=label, has_proof=bool(proof)):
                    self.assert_values(frame[label], expected)

    def test_numbers_without_a_decimal_mark(self) -> None:
        types = {"income": "string", "people": "integer", "weight": "number"}
        dataset = self.signed("a.csv", b"income;people;weight\n10.293;1.859;2.625\n", types, dialect={"delimiter": ";"})
        self.assertEqual(dataset.to_pandas().iloc[0].tolist(), ["10.293", "1.859", 2.625])
        self.assert_values(dataset.to_pandas(decimal=",", thousands=".")["income"], [10293])

    def test_numbers_that_stay_text(self) -> None:
        for cells, dialect, advice, expected in (
                (["973,357 ", "1,519,822", "999"], {"decimal": "."}, 'thousands=","', [973357, 1519822, 999]),
                (["519,822", "NA", "9"], {"decimal": "."}, 'thousands=","', [519822.0, None, 9.0]),
                (["519,822", "9"], {}, 'thousands="," or decimal=","', [519822, 9]),
                (["1.859", "9"], {}, 'decimal="." or thousands=".", decimal=","', [1.859, 9.0]),
                (["1.859,5", "9"], {"decimal": ","}, 'thousands=".", decimal=","', [1859.5, 9.0]),
                (["3 926 423", " 8 640"], {}, 'thousands=" "', [3926423, 8640]),
                (["3\u202f926", "8"], {}, 'thousands="\\u202f", engine="python"', [3926, 8])):
            content = "a;b;code;name\n" + "".join(f"{cell};{cell};007;1,2,3\n" for cell in cells)
            dataset = self.signed("a.csv", content.encode(), dict.fromkeys(("a", "b", "code", "name"), "string"),
                                  dialect={"delimiter": ";", **dialect})
            with self.subTest(cells), warnings.catch_warnings(record=True) as caught:
                warnings.simplefilter("always")
                self.assert_values(dataset.to_pandas()["a"], cells)
                frame = dataset.to_pandas(**eval(f"dict({advice.split(' or ')[0]})"))
                self.assert_values(frame["a"], expected)
                self.assertEqual(frame.iloc[0, 2:].tolist(), ["007", "1,2,3"])
                dataset.to_pandas(dtype=str)
                dataset.to_pandas(dtype={"a": str}, converters={1: str})
                self.assertEqual([str(each.message) for each in caught if each.category is UserWarning], [
                    f"some columns look like numbers, but were read as text; to convert 'a', 'b', pass {advice}"])

    def test_formats_of_cells(self) -> None:
        book = openpyxl.Workbook()
        for row in ("zip", "hours", "price"), (501, 1.3, 7), (12345, 0.5, 8):
            book.active.append(row)
            for cell, code in zip(book.active[book.active.max_row], ("00000", "[h]:mm", '0.00" per 100"')):
                cell.number_format = code
        book.save(content := io.BytesIO())
        dataset = self.signed("a.xlsx", content.getvalue(), {"zip": "string", "hours": "string", "price": "number"})
        self.assertEqual(dataset.to_pandas().to_dict("list"), {
            "zip": ["00501", "12345"], "hours": [pandas.Timedelta("31:12:00"), pandas.Timedelta("12:00:00")],
            "price": [7, 8]})

    @unittest.skipUnless(importlib.util.find_spec("odf"), "odfpy has no wheel for the tests under Wine")
    def test_formats_of_opendocument(self) -> None:
        with pandas.ExcelWriter(content := io.BytesIO(), engine="odf") as writer:
            pandas.DataFrame({"zip": [501, 12345], "rounded": [7.25, 8]}).to_excel(writer, index=False)
            for paragraph in writer.book.getElementsByType(importlib.import_module("odf.text").P):
                text = paragraph.firstChild
                text.data = {"501": "00501", "7.25": "07"}.get(str(text.data), text.data)
        dataset = self.signed("a.ods", content.getvalue(), {"zip": "string", "rounded": "number"})
        self.assertEqual(dataset.to_pandas().to_dict("list"), {"zip": ["00501", "12345"], "rounded": [7.25, 8]})

    def test_shape_of_the_scan(self) -> None:
        types = {"a": "string", "b": "integer"}
        frame = self.signed("a.csv", b"a,b,,\nx,1,,\n,,,\ny,2,,\n", types, rows=2).to_pandas()
        self.assertEqual(frame.to_dict(), {"a": {0: "x", 1: "y"}, "b": {0: 1, 1: 2}})
        ragged = self.signed("a.csv", b"a,b\nx,1\ny,2,3\n", types, table={"format": "csv", "extra_cells": 1})
        self.assertRaisesRegex(ValueError, r"more cells than its header.*usecols=range\(2\)", ragged.to_pandas)
        self.assertEqual(ragged.to_pandas(usecols=range(2)).to_dict("list"), {"a": ["x", "y"], "b": [1, 2]})

    def test_sheets_without_a_header(self) -> None:
        with pandas.ExcelWriter(book := io.BytesIO()) as writer:
            for name in "Cover", "Codes":
                pandas.DataFrame({"code": ["007"]}).to_excel(writer, sheet_name=name, index=False)
        dataset = self.signed("a.xlsx", book.getvalue(), {}, table={"format": "xlsx", "sheets": 2})
        self.assertRaisesRegex(ValueError, "'Cover', 'Codes'. with sheet_name", dataset.to_pandas)
        self.assert_values(dataset.to_pandas(sheet_name="Codes")["code"], ["007"])
        self.assertEqual(list(dataset.to_pandas(sheet_name=None)), ["Cover", "Codes"])

    def test_options_of_the_caller_win(self) -> None:
        content = 'code,country,day,id,sum\n007,NA,01.02.2024,9007199254740993,"1,200"\n010,-,02.02.2024,,3\n'
        dataset = self.signed("a.csv", content.encode(), {"code": "string", "country": "string", "day": "string",
                                                          "id": "integer", "sum": "string"})
        for options, label, expected in (
                ({"dtype": {"code": int}}, "code", [7, 10]), ({"dtype": {0: float}}, "code", [7.0, 10.0]),
                ({"dtype": {"code": int}}, "country", ["NA", "-"]), ({"dtype": str}, "country", ["NA", "-"]),
                ({"dtype": str}, "id", ["9007199254740993", None]), ({"dtype": {"id": float}}, "id", [2.0**53, None]),
                ({"converters": {"code": len}}, "code", [3, 3]), ({"na_values": "010"}, "country", ["NA", "-"]),
                ({"na_values": {"code": ["010"]}}, "code", ["007", None]),
                ({"na_filter": False}, "code", ["007", "010"]),
                ({"keep_default_na": True}, "country", [None, "-"]), ({"thousands": ","}, "sum", [1200, 3]),
                ({"keep_default_na": False}, "id", ["9007199254740993", ""]),
                ({"header": 0, "names": list("abcde")}, "a", ["007", "010"]),
                ({"usecols": [3]}, "id", [2**53 + 1, None]),
                ({"skipfooter": 1, "engine": "python"}, "code", ["007"]),
                ({"parse_dates": ["day"], "dayfirst": True}, "day", [pandas.Timestamp(2024, 2, n) for n in (1, 2)])):
            with self.subTest(options):
                self.assert_values(dataset.to_pandas(**options)[label], expected)
        with dataset.to_pandas(chunksize=1) as blocks:
            frame = pandas.concat(blocks)
        self.assert_values(frame["country"], ["NA", "-"])
        self.assert_values(frame["id"], [2**53 + 1, None])

    def test_values_below_irregular_headings(self) -> None:
        content = ";code ;code;rate\n01;02;03;1,5\n" + "1;2;3;NA\n" * 5 + "1;2;3;2,5\n"
        dataset = self.signed("a.csv", content.encode(), dict.fromkeys(("field1", "code", "code_3", "rate"), "string"),
                              dialect={"delimiter": ";", "decimal": ","})
        self.assertEqual(dataset.to_pandas().iloc[0].tolist(), ["01", "02", "03", 1.5])
        late = self.signed("b.csv", b"code\n1\n2\n3\n007\n", {"code": "string"})
        with patch("fedcat._values.BLOCK_ROWS", 2):
            self.assert_values(late.to_pandas()["code"], ["1", "2", "3", "007"])

    def test_delimiter_of_compressed_tables(self) -> None:
        content, archive = b"a;b\n1;2\n3;4\n", io.BytesIO()
        with zipfile.ZipFile(archive, "w") as writer:
            writer.writestr("a.csv", content)
        dataset = self.dataset(self.file("a.csv.zip", archive.getvalue()),
                               self.file("a.csv.gz", gzip.compress(content)))
        for name in ("a.csv.zip", "a.csv.gz"):
            self.assertEqual(dataset.to_pandas(name).to_dict("list"), {"a": [1, 3], "b": [2, 4]}, name)

    def test_dialects_and_cache(self) -> None:
        def scanned(name: str, content: bytes, **dialect: Any) -> dict[str, Any]:
            return self.file(name, content, extra={"fedcat:scan": {"date": "2024-01-01", "dialect": dialect}})

        expected, workbook = {"région": ["Thiès"], "prix": [1.5]}, io.BytesIO()
        pandas.DataFrame(expected).to_excel(workbook, startrow=2, index=False)
        dataset = self.dataset(
            *(scanned(f"{code}.csv", '"Prix\n2024"\n\nrégion;prix\nThiès;1,5\n'.encode(code), delimiter=";",
                      encoding=code, decimal=",", header_row=3) for code in ("windows-1252", "gbk", "utf-16")),
            scanned("a.xlsx", workbook.getvalue(), header_row=3),
            self.file("a.csv", "\ufeffrégion;prix\nThiès;1.5\n".encode()))
        self.assertRaisesRegex(ValueError, "gbk.csv", dataset.to_pandas)
        self.web.requests.clear()
        for file in dataset.files * 2:
            self.assertEqual(dataset.to_pandas(file.name).to_dict("list"), expected, file.name)
        self.assertEqual(len(self.web.requests), 5)
        dataset.fetch("a.csv").write_bytes(CSV)
        self.assertEqual(dataset.to_pandas("a.csv", usecols=["prix"]).to_dict("list"), {"prix": [1.5]})


if __name__ == "__main__":
    unittest.main(buffer=True)

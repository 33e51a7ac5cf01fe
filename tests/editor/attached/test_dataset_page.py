#!/usr/bin/env python3
"""A dataset's public page: "Request access", the results of a scan, and "Download with code".

The snippets are run against a local server, with seeded hostile ids and URLs.  Stand-ins for fedcat, pandas and
geopandas print their arguments.  test_dataset_page_r.sh also runs the R snippets.
"""
import ast
import hashlib
import http.server
import json
import os
import pathlib
import random
import subprocess
import sys
import threading
import urllib.parse
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Site  # noqa: E402
from downloading import key_of  # noqa: E402
from public_pages import listing_page, mails, portal, snippets  # noqa: E402

TABLE = b"district,cases\nKisumu,3\nSiaya,5\n"
ID_PARTS = ["'", '"', "\\", "$(touch+x)", "`id`", "${HOME}", "--url", "-", "*", "[a-c]", "{a,b}", "!", "#", ";", "&", "|",
            "%s", "%41", "<b>", "&amp;", "~", "\u061c", "\u2060", "\U000e0041", "\u00ad", "\ufe0f", "水", "ماء", "é"]
URL_PARTS = ["'", "$(id)", "$HOME", "-o", "*", "!", ";", "&a=b", "%22", "%0A", "%5C", "(", ")", "~", ",", "&amp;", "+"]
READERS = {"csv": "read_csv", "tsv": "read_csv", "parquet": "read_parquet", "xlsx": "read_excel", "xls": "read_excel",
           "ods": "read_excel", "dta": "read_stata", "geojson": "read_file", "gpkg": "read_file",
           "ndjson": "DataFrame", "json": "DataFrame"}
STAND_IN = ("class Frame:\n    def infer_objects(self):\n        return self\n"
            "def __getattr__(name):\n    return lambda url, **options: print(name, url) or Frame()\n")


class Files(http.server.BaseHTTPRequestHandler):
    paths: list[str] = []

    def do_GET(self) -> None:
        self.paths.append(self.path)
        self.send_response(200)
        self.send_header("Content-Length", str(len(TABLE)))
        self.end_headers()
        self.wfile.write(TABLE)

    def log_message(self, *_: Any) -> None:
        pass


def record(name: str, **listing: Any) -> dict[str, Any]:
    return {"id": name, "listing": {"title": {"en": "Cases"}, **listing}}


def run(site: Site, *command: str) -> str:
    environment = {name: value for name, value in os.environ.items() if not name.lower().endswith("_proxy")}
    return subprocess.run(command, cwd=site.work / "reader", env=environment, check=True, stdout=subprocess.PIPE,
                          encoding="utf-8").stdout


def arguments(site: Site, command: str) -> list[str]:
    return run(site, "sh", "-c", f"fedcat() {{ printf '%s\\n' \"$@\"; }}\n{command}").split("\n")[:-1]


def check_quoting(site: Site, base: str, seed: int, with_r: bool) -> None:
    chance = random.Random(seed)
    cases = {f"{part}{i}" + "".join(chance.choices(ID_PARTS, k=5)):
             "/" + "".join(chance.choices(URL_PARTS, k=6)) + chance.choice(["", "/-o.csv", "/.profile", "?a[1-3]=b"])
             for i, part in enumerate(ID_PARTS)}
    site.publish([record(name, distribution=[{"downloadURL": base + path, "format": "CSV"}])
                  for name, path in cases.items()])
    r_code, r_paths = [], []
    for name in cases:
        page = listing_page(site, name)
        curl, python, r, get, client = snippets(page)
        literals = [node.value for node in ast.walk(ast.parse(client)) if isinstance(node, ast.Constant)]
        assert literals == [page.browser.site.url, f"nbs/{name}", True], client
        url = page.all("ul.files")[0].all("a")[0].attrs["href"]
        assert arguments(site, get) == ["get", f"nbs/{name}", "--url", page.browser.site.url,
                                        "--private-addresses", "yes"], get
        Files.paths.clear()
        run(site, "sh", "-c", curl + " --silent")
        assert Files.paths == [url.removeprefix(base)], (curl, Files.paths)
        assert (site.work / "reader" / "data.csv").read_bytes() == TABLE
        (site.work / "reader" / "data.csv").unlink()
        assert run(site, sys.executable, "-Bc", python) == f"read_csv {url}\n", python
        r_code.append(f"{r}\nstopifnot(sum(data$cases) == 8)\n")
        r_paths.append(url.removeprefix(base))
    assert sorted(os.listdir(site.work / "reader")) == ["geopandas.py", "pandas.py"]
    if with_r:
        (site.work / "read.R").write_text("".join(r_code))
        Files.paths.clear()
        run(site, "Rscript", str(site.work / "read.R"))
        assert Files.paths == r_paths, Files.paths


def check_formats(site: Site, base: str) -> None:
    site.publish([*(record(kind, distribution=[{"downloadURL": f"{base}/a.pdf"}, {"downloadURL": f"{base}/a.{kind}"}])
                    for kind in READERS),
                  record("packed", distribution=[{"downloadURL": f"{base}/a.zip", "format": "CSV"}]),
                  record("named", distribution=[{"accessURL": f"{base}/a.xlsx"}]),
                  record("viewer", distribution=[{"accessURL": f"{base}/a.csv", "format": "HTML"}]),
                  record("dump", distribution=[{"accessURL": f"{base}/dump", "format": "CSV"}]),
                  record("portal", landingPage=f"{base}/portal",
                         distribution=[{"accessURL": f"{base}/portal", "format": "CSV"}])])
    for kind, reader in READERS.items():
        curl, python, r, _, _ = snippets(listing_page(site, kind))
        assert curl == f"curl -fL -o a.{kind} {base}/a.{kind}", curl
        if reader == "DataFrame":  # tests/python/test_values.py runs these
            assert f'urlopen("{base}/a.{kind}")\ndata = pd.DataFrame(' in python, python
        else:
            assert run(site, sys.executable, "-Bc", python) == f"{reader} {base}/a.{kind}\n", python
        assert f'("{base}/a.{kind}"' in r and r.split("\n")[-1].startswith("data <- ") and r.endswith(")"), r
    assert snippets(listing_page(site, "packed"))[:-1] == [f"curl -fL -o a.zip {base}/a.zip"]
    assert snippets(listing_page(site, "named"))[0] == f"curl -fL -o a.xlsx {base}/a.xlsx"
    assert snippets(listing_page(site, "dump"))[0] == f"curl -fL -o data.csv {base}/dump"
    assert not snippets(listing_page(site, "portal")) and not snippets(listing_page(site, "viewer"))
    page = portal(site).get("/listing/nbs/csv", headers={"Host": "[::1]:7480"})
    assert snippets(page)[3] == "fedcat get nbs/csv --url 'http://[::1]:7480' --private-addresses yes", page
    for host in ("files.example.org", "10.0.0.1"):  # only a loopback file on a loopback site gets that option
        site.publish([record("elsewhere", distribution=[{"downloadURL": f"https://{host}/a.csv"}])])
        assert "private" not in "".join(snippets(listing_page(site, "elsewhere"))[3:5]), host


def check_request(site: Site, base: str) -> None:
    name, files = "a/b?c&d#é", [{"downloadURL": f"{base}/a.csv"}]
    site.publish([record(name, accessRights="restricted", distribution=files),
                  record("own", accessRights="non-public", contact=[{"email": "own@example.org"}]),
                  record("open", accessRights="public", distribution=files)])
    page = listing_page(site, name)
    assert "has not given an email address" in page.all("#request")[0].text and not snippets(page), page
    assert not listing_page(site, "open").all("#request")

    site.fedcat("member", "set", "--contact", "data@example.org")
    page = listing_page(site, name)
    assert [a.text for a in page.all("#use")[0].all("a.primary")] == ["Request access"], page
    assert mails(page, "#request") == [("data@example.org", {
        "subject": "Access request: Cases",
        "body": f"Cases\r\nnbs/{name}\r\n{page.browser.site.url}{page.url}\r\n\r\n"
                "Full name: \r\nInstitution: \r\nPurpose: \r\nCountry: \r\nPeriod of use: \r\n"})]
    assert mails(listing_page(site, "own"), "#request")[0][0] == "own@example.org"

    site.fedcat("member", "set", "--inbox", "https://example.org/?a", status=2)
    assert "https://example.org/inbox/" in site.fedcat("member", "set", "--inbox", "https://example.org/inbox/").stdout
    page = portal(site).get(page.url + "?lang=fr")
    for form in ("request", "report"):
        assert [a.attrs["href"] for a in page.all(f"#{form}")[0].all("a")][:1] == [
            f"https://example.org/inbox/{form}?id={urllib.parse.quote(name, safe='')}&lang=fr"], page
    site.fedcat("withdraw", "own")
    assert mails(listing_page(site, "own"))[0][0] == "data@example.org"


def check_scan(site: Site, base: str) -> None:
    sha256, md5 = hashlib.sha256(TABLE).hexdigest(), hashlib.md5(TABLE).hexdigest()
    given = {"scanned": None, "md5": {"algorithm": "md5", "value": md5},
             "same": {"algorithm": "sha256", "value": sha256.upper()}}
    site.publish([record(name, distribution=[{"downloadURL": f"{base}/{name}.csv", "format": "CSV",
                                              **({"checksum": checksum} if checksum else {})}])
                  for name, checksum in given.items()])
    assert "Scanned" not in listing_page(site, "scanned").text
    site.fedcat("scan", *given, "--private-addresses", "yes", "--rate", "60000")
    for name in given:
        page = listing_page(site, name)
        text = page.all("ul.files")[0].text
        assert "2 rows" in text and f"{len(TABLE)} byte" in text and "Scanned on" in text, text
        columns = page.all("#columns")[0].text
        assert "district text" in columns and "cases whole number" in columns, columns
        assert text.lower().count(sha256) == 1, text
        assert (md5 in text) == (name == "md5"), text
        assert "Scan results updated" in page.text and "removed" not in page.text, page
        assert "fedcat:scan" not in page.text and "Other metadata" not in page.text, page


def check_names(site: Site, base: str) -> None:
    names = {"/a/cases.csv?v=1.x#y": "cases.csv", "/donn%C3%A9es%202020.xlsx": "données 2020.xlsx",
             "/%3Cb%3E.csv": "<b>.csv"}
    names.update(dict.fromkeys(["", "/a/", "/files/12", "/export.php?id=1", "/index.html", "/%FF.csv", "/a%00.csv",
                                "/a%E2%80%AEvsc.exe"], "Cases"))
    files = [{"downloadURL": base + path} for path in names] + [{"accessURL": f"{base}/b.zip"}]
    site.publish([record("names", distribution=[*files, {"downloadURL": f"{base}/c.csv", "title": {"en": "Own"}}],
                         service=[{"endpointURL": [f"{base}/wms"]}])])
    found = [heading.text for heading in listing_page(site, "names").all("#files")[0].all("h3")]
    titles = [*names.values(), "b.zip", "Own"]
    assert found == [*titles[:8], "Cases", *titles[8:]], found  # the service precedes the folded files


def check_sparse_records(site: Site, base: str) -> None:
    site.publish([record("paper", distribution=[{"format": "PDF"}],
                         publisher={"name": {"en": "Archive"}, "email": "archive@example.org"}),
                  record("two", distribution=[{"downloadURL": f"{base}/part_{i}", "format": "CSV"} for i in (1, 2)])])
    page = listing_page(site, "paper")
    assert "PDF" in page.all(".facts")[0].text and not page.all("#files"), page
    assert mails(page, "#use") == [("archive@example.org", {})], page
    assert mails(page)[0][0] == "archive@example.org" and "archive@example.org" in page.all("#details")[0].text, page
    page = listing_page(site, "two")
    assert snippets(page)[-1].endswith(f'to_pandas("{base}/part_1")') and "part_2" in page.text, page


def check_actions(site: Site, base: str) -> None:
    page_url, table = f"{base}/about", {"downloadURL": f"{base}/a.csv", "format": "CSV"}
    cases: dict[str, tuple[dict[str, Any], list[tuple[str, str]]]] = {
        "data": ({"distribution": [{"downloadURL": f"{base}/a.pdf"}, table]}, [("Download CSV", f"{base}/a.csv")]),
        "hub": ({"distribution": [{"accessURL": f"{base}/rest/services/a/MapServer/0", "format": "JSON"}, table]},
                [("Download CSV", f"{base}/a.csv")]),
        "link": ({"distribution": [{"accessURL": f"{base}/viewer"}]}, [("Access the data", f"{base}/viewer")]),
        "source": ({"landingPage": page_url}, [("Visit the source page", page_url)]),
        "service": ({"service": [{"endpointURL": [f"{base}/wms"]}]}, [("Open the data service", f"{base}/wms")]),
        "address": ({"distribution": [{"accessURL": "s3://ice-protected/x"}]}, [("Show the data's address", "#files")]),
        "nothing": ({"license": "CC0-1.0"},
                    [("Contact the publisher", "https://example.org/inbox/request?id=nothing&lang=en")]),
        "unsaid": ({}, [("Request access", "https://example.org/inbox/request?id=unsaid&lang=en")]),
        "closed": ({"accessRights": "non-public", "distribution": [table]}, []),
    }
    site.publish([record(name, **listing) for name, (listing, _) in cases.items()])
    for name, (_, expected) in cases.items():
        found = [(a.text, a.attrs["href"]) for a in listing_page(site, name).all("a.primary")]
        assert found == expected, (name, found)
    text = listing_page(site, "closed").all("#use")[0].text
    assert "Not available" in text and "Request access" in text, text
    site.publish([record("linked", contact=[{"extra": {"@id": f"{base}/contact"}}],
                         theme=[f"{base}/theme/police-crime", f"{base}/theme/c_12"])])
    text = listing_page(site, "linked").all("#details")[0].text
    assert f"{base}/contact" in text and f"{base}/theme/c_12" in text, text
    assert "police-crime" in text and "theme/police-crime" not in text, text


def table_at(url: str, rows: int = 12, **dialect: Any) -> dict[str, Any]:
    scan = {"date": "2026-12-01", "size": 9, "sha256": "0" * 64, "rows": rows,
            "dialect": {"delimiter": ",", "header_row": 1, **dialect}}
    return {"downloadURL": url, "format": "CSV", "checksum": {"algorithm": "sha256", "value": "0" * 64},
            "extra": {"fedcat:scan": scan}}


def check_no_contact(site: Site, _: str) -> None:
    """The member has neither an inbox nor an address yet."""
    cases: dict[str, tuple[list[dict[str, str]], str]] = {
        "nobody": ([], "No contact details are known"),
        "name": ([{"name": "Data desk"}], "No contact details are known"),
        "phone": ([{"name": "Data desk"}, {"phone": "+254 20 0000000"}], "A telephone number is under"),
        "web": ([{"url": "https://example.org/desk"}], "its website"),
    }
    site.publish([record(name, license="CC0-1.0", **({"contact": contact} if contact else {}))
                  for name, (contact, _) in cases.items()])
    for name, (_contact, text) in cases.items():
        card = listing_page(site, name).all("#use")[0]
        assert text in card.text and not card.all("a.button"), card.text


def check_attached(site: Site, _: str) -> None:
    def url(name: str, file: str = "a.csv") -> str:
        return f"https://example.org/inbox/files/{key_of(name)}/{file}"

    own_rights = table_at(url("own-rights"))
    own_rights["extra"]["accessRights"] = "restricted"
    contact = "Contact the publisher"
    cases: dict[str, tuple[dict[str, Any], str, bool]] = {  # the listing, its main button, and whether it is served
        "served": ({"license": "CC0-1.0"}, "Download CSV", True),
        "no-terms": ({}, contact, False),
        "partners": ({"license": "Partners only"}, "Request access", False),
        "restricted": ({"license": "CC0-1.0", "accessRights": "restricted"}, "Request access", False),
        "own-rights": ({"license": "CC0-1.0", "distribution": [own_rights]}, contact, False),
        "refused": ({"license": "CC0-1.0", "distribution": [table_at(url("refused", "a.html"))]}, contact, False),
        "sample": ({"license": "Partners only", "extra": {"sampleURL": url("sample")}}, "Request access", True),
    }
    site.publish([record(name, **{"distribution": [table_at(url(name))], **case[0]}) for name, case in cases.items()])
    for name, (_listing, button, is_served) in cases.items():
        page = listing_page(site, name)
        assert [a.text for a in page.all("a.primary")] == [button], (name, page)
        assert any("/files/" in a.attrs.get("href", "") for a in page.all("a")) == is_served, name
        assert bool(page.all("#first-rows")) == is_served == ("cannot be downloaded" not in page.text), name
        assert is_served or not snippets(page), name
        assert ("Rows 12" in page.all("dl.facts")[0].text) == (name != "sample"), page.all("dl.facts")[0].text
    assert "a.csv 12 rows" in listing_page(site, "served").all("#use")[0].text


def check_policy(site: Site, base: str) -> None:
    def origins(name: str, **headers: str) -> list[str]:
        policy = portal(site).get(f"/listing/nbs/{name}", headers=headers).headers["Content-Security-Policy"]
        assert policy.endswith("frame-ancestors 'none'"), policy
        return policy.split("connect-src 'self'")[1].split(";")[0].split()

    long = [f"https://{'.'.join([letter * 60] * 3)}.example.org" for letter in "abcd"]
    host = "https://example.org"
    cases: dict[str, list[tuple[str, str, dict[str, Any]]]] = {  # the origin, name and dialect of each file
        "unlicensed": [(host, "a.csv", {})],
        "many": [(origin, f"{i}.csv", {}) for i, origin in enumerate(["http://example.org", *long])],
        "same": [(host, "a.csv", {}), (host, "b.csv", {})],
        "unreadable": [(host, "a.xlsx", {"delimiter": ""}), (host, "a.csv.gz", {}), (host, "d.csv", {"rows": 0}),
                       (host, "b.csv", {"encoding": "utf-32"}), (host, "c.csv", {"header_row": 0})],
        "local": [(base, "a.csv", {})],
    }
    site.publish([record(name, **({} if name == "unlicensed" else {"license": "CC0-1.0"}), distribution=[
        table_at(f"{origin}/files/{key_of(name)}/{file}", **dialect) for origin, file, dialect in files])
        for name, files in cases.items()])
    found = [origins(name) for name in cases]
    assert found == [[], long[:3], [host], [], [base]], found
    assert not origins("local", Via="1.1 proxy")
    page = listing_page(site, "same")
    assert [option.text for option in page.all("#first-rows")[0].all("option")] == ["a.csv", "b.csv"], page
    assert page.text.count("from example.org.") == 4, page
    assert "Rows" not in page.all("dl.facts")[0].text, page
    site.stop_node()
    site.start_node("--public-url=https://data.example.org", f"--public-inbox={host}/requests")
    assert (origins("local"), origins("same")) == ([], [host])
    for name, opened in ("same", [True, True]), ("many", [False] * 3), ("unlicensed", []):
        page = listing_page(site, name)
        assert ["data-own" in file.attrs for file in page.all(".data-file")] == opened, page
        assert any("preview.js" in script.attrs.get("src", "") for script in page.all("script")) == bool(opened), page


def check_terms(site: Site, _: str) -> None:
    ban = [{"prohibition": [{"action": "print"}]}]
    every = ["ai-training", "commercial", "education", "research"]
    cases: dict[str, tuple[dict[str, Any], str, str, list[str]]] = {
        "by": ({"license": "CC-BY-4.0"}, "Open", "open", every),
        "nc": ({"license": "CC-BY-NC-4.0"}, "Open", "open", ["education", "research"]),
        "ban": ({"license": "CC-BY-4.0", "policy": ban}, "Open", "open", every[1:]),
        "custom": ({"license": "Subscriber agreement"}, "Check the terms", "unspecified", []),
        "bare": ({}, "Terms not specified", "unspecified", []),
        "held": ({"license": "CC0-1.0", "accessRights": "restricted"}, "On request", "request", []),
        "shut": ({"accessRights": "non-public"}, "Not available", "none", []),
    }
    site.publish([record(name, keyword={"en": ["terms"]}, **case[0]) for name, case in cases.items()])

    def found(*options: str) -> set[str]:
        output = site.fedcat("search", "--keyword", "terms", "--json", *options).stdout
        return {hit["id"] for hit in json.loads(output)["hits"]}

    for name, (_listing, state, availability, _permits) in cases.items():
        card = listing_page(site, name).all("#use")[0]
        assert card.all("h2")[0].text == state and ("Any purpose" in card.text) == (name == "by"), card.text
        assert found("--availability", availability) == {key for key, case in cases.items() if case[2] == availability}
    for purpose in every:
        assert found("--permits", purpose) == {key for key, case in cases.items() if purpose in case[3]}, purpose
    lists = [[item.text for item in ul.all("li")] for ul in listing_page(site, "nc").all("#use")[0].all("ul")]
    assert lists == [["Research", "Education", "Redistribution"], ["Commercial use"], ["AI training"]], lists
    swiss = {"und": "http://dcat-ap.ch/vocabulary/licenses/terms_by"}
    site.publish([record("swiss", license="CC0-1.0", rights=swiss),
                  record("held-swiss", license="CC0-1.0", rights=swiss, accessRights="restricted"),
                  record("credit", distribution=[{
                      "downloadURL": "https://example.org/a.csv",
                      "license": "https://creativecommons.org/licenses/by/3.0/it/",
                      "checksum": {"algorithm": "http://dcat-ap.de/def/hashAlgorithms/sha/256", "value": "ab" * 32},
                      "extra": {"licenseAttributionByText": "<b>Port</b> *office*"}}])])
    for name in ("swiss", "held-swiss"):
        text = listing_page(site, name).all("#use")[0].text
        assert "name the source" in text and "terms_by" not in text, text
        assert ("Credit the source." in text) == (name == "swiss"), text
    page = listing_page(site, "credit")
    assert "<b>Port</b> *office*" in page.all("#use")[0].text, page
    assert page.all(".checksum")[0].all("summary")[0].text == "Checksum SHA-256", page
    assert page.text.count("CC BY 3.0") == page.text.count("CC BY 3.0 IT") > 1, page


def main(with_r: bool) -> None:
    seed = int(os.environ.get("SEED", "1"))
    print("seed", seed)
    with Site(start=False) as site, http.server.HTTPServer(("127.0.0.1", 0), Files) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        base = f"http://127.0.0.1:{server.server_port}"
        (site.work / "reader").mkdir()
        for module in ("pandas", "geopandas"):
            (site.work / "reader" / f"{module}.py").write_text(STAND_IN)
        site.start_node()
        check_quoting(site, base, seed, with_r)
        for check in (check_formats, check_sparse_records, check_no_contact, check_request, check_scan, check_names,
                      check_actions, check_attached, check_terms, check_policy):
            check(site, base)
        server.shutdown()


if __name__ == "__main__":
    main(with_r="--with-r" in sys.argv)

"""Earlier versions, saved folders and tables in several files. test_versions.sh starts the node."""
import json
import os
import re
import shlex
import unittest
import urllib.error
import urllib.request
import warnings
from pathlib import Path, PurePosixPath
from typing import Any
from unittest.mock import patch

import client
import fedcat
import pandas
import programs

NODE, HOME = client.NODE, PurePosixPath(os.environ["NODE_DIR"])  # the node runs on Linux
SECRET = "Zorblatt"
OPEN = {"license": "https://creativecommons.org/licenses/by/4.0/"}
CLOSED = {"accessRights": "restricted"}


def http(path: str, body: Any = None) -> tuple[int, str]:
    """The status, and the headers with the body."""
    request = urllib.request.Request(NODE + path, body and json.dumps(body).encode(),
                                     {"Content-Type": "application/json"} if body else {})
    try:
        reply = urllib.request.urlopen(request, timeout=60)
    except urllib.error.HTTPError as error:
        reply = error
    with reply:
        return reply.status, f"{reply.headers}".rstrip() + "\n\n" + reply.read().decode()


def api(path: str, body: Any = None) -> Any:
    return json.loads(http(path, body)[1].partition("\n\n")[2])


def mcp(tool: str, **arguments: Any) -> Any:
    call = {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": {"name": tool, "arguments": arguments}}
    return api("/mcp", call)["result"]


def pin_of(name: str, entry: int) -> str:
    """The pin in the citation on a version's page."""
    found = re.search(rf"<cite.*\?entry=({entry}-[0-9a-f]{{32}})\n</cite>", http(f"/listing/{name}?entry={entry}")[1])
    assert found
    return found[1]


class Versions(client.Case):
    def run_fedcat(self, *words: Any) -> tuple[int, str]:
        done = programs.run(["fedcat", *map(str, words)])
        return done.returncode, (done.stdout + done.stderr).decode()

    def on(self, member: str, *words: Any) -> str:
        status, output = self.run_fedcat(*words, "--dir", HOME.with_name(member))
        self.assertEqual(status, 0, output)
        return output

    def publish(self, name: str, title: str, *options: str, **fields: Any) -> int:
        """Return the entry number."""
        member, _, local = name.partition("/")
        Path("new.jsonl").write_text(json.dumps({"id": local, "listing": {"title": {"en": title}} | fields}))
        self.on(member, "publish", "new.jsonl", "--force-new-log", "--release", local, *options)
        if member != "nbs":
            self.on(member, "bundle", "export", "log.bundle")
            self.on("nbs", "bundle", "import", "log.bundle")
            os.unlink("log.bundle")
        return int(api(f"/api/v1/listings/{name}")["entry"]["number"])

    def ask_all(self, name: str, entry: int | str) -> dict[str, tuple[Any, str]]:
        """Request a version through every interface. Return the status and the output of each."""
        member, _, local = name.partition("/")
        said = {key: http(f"{path}?entry={entry}") for key, path in {
            "page": f"/listing/{name}", "site": f"/members/{member}/listing/{name}", "bib": f"/listing/{name}.bib",
            "ris": f"/listing/{name}.ris", "csl": f"/listing/{name}.csl.json", "listing": f"/api/v1/listings/{name}",
            "receipt": f"/api/v1/listings/{name}/receipt", "history": f"/api/v1/listings/{name}/history"}.items()}
        said["history page"] = http(f"/listing/{name}?history={entry}")
        said["current page"] = http(f"/listing/{name}")
        for key, place in ("", ("--dir", HOME)), (" --url", ("--url", NODE)):
            said["show" + key] = self.run_fedcat("show", name, "--entry", entry, *place)
            said["get" + key] = self.run_fedcat("get", name, "--entry", entry, "--list", "--json", *place)
        said["cite"] = self.run_fedcat("show", name, "--entry", entry, "--cite", "ris", "--dir", HOME)
        said["prove"] = self.run_fedcat("prove", name, "--entry", entry, "--json", "--dir", HOME)
        said["log"] = self.run_fedcat("log", name, "--json", "--dir", HOME)
        for tool in "get_dataset", "check_receipt":
            result = mcp(tool, member=member, id=local, entry=entry)
            said[tool] = int(result.get("isError", False)), json.dumps(result)
        try:
            with warnings.catch_warnings():
                warnings.simplefilter("ignore")
                said["python"] = 0, repr(self.connect().dataset(name, entry=entry).listing)
        except fedcat.Error as error:
            said["python"] = type(error), str(error)
        return said

    def require(self, said: dict[str, tuple[Any, str]], page: int, route: int, command: int, error: Any) -> None:
        wanted = (dict.fromkeys(["page", "site", "bib", "ris", "csl", "history"], page)
                  | dict.fromkeys(["listing", "receipt"], route)
                  | dict.fromkeys(["show", "show --url", "get", "get --url", "cite", "prove"], command)
                  | dict.fromkeys(["get_dataset", "check_receipt"], int(command != 0)) | {"python": error})
        self.assertEqual({key: said[key][0] for key in wanted}, wanted, said)

    def require_secret(self, said: dict[str, tuple[Any, str]], *statuses: Any) -> None:
        self.require(said, *statuses)
        self.assertEqual([key for key, (_, output) in said.items() if SECRET in output], [])

    def require_lost(self, name: str, pin: str) -> str:
        """Check that every interface reports a cited version as gone, and return its page."""
        said = self.ask_all(name, pin)
        self.require_secret(said, 410, 410, 3, fedcat.NotFoundError)
        # The history's page is a part of the current one, which may not exist.
        for key in said.keys() - {"current page", "log", *["history page"] * (said["current page"][0] == 404)}:
            self.assertRegex(" ".join(said[key][1].split()), "cited version .*is not stored here", key)
        for link, target in ("/status", 'class="page flow network"'), ("/help#receipts", 'id="receipts"'):
            self.assertIn(f'href="{link}"', said["page"][1].partition("<main")[2].partition("</main>")[0])
            self.assertIn(target, http(link)[1])
        return said["page"][1]

    def two_versions(self, name: str) -> int:
        """Publish a version with the secret and one without, and check that the first is available."""
        entry = self.publish(name, f"Rice of {SECRET}", **OPEN)
        self.publish(name, "Rice", **OPEN)
        self.assertIn(SECRET, http(f"/api/v1/listings/{name}?entry={entry}")[1])
        return entry

    def test_every_interface_gives_the_version(self) -> None:
        entry = self.publish("nbs/a.bib-1", SECRET, distribution=[self.file("a.csv")], **OPEN)
        newest = self.publish("nbs/a.bib-1", "Rice", distribution=[self.file("b.csv")], **OPEN)
        pin = pin_of("nbs/a.bib-1", entry)
        for form in entry, pin:
            said = self.ask_all("nbs/a.bib-1", form)
            self.require(said, 200, 200, 0, 0)
            for key in "page,site,bib,ris,csl,listing,show,show --url,prove,get_dataset,python".split(","):
                self.assertIn(SECRET, said[key][1], key)
            for key in "bib", "ris", "csl", "cite", "history", "get_dataset":
                self.assertIn(pin, said[key][1])
        self.assertIn(f"UR  - {NODE}/listing/nbs/a.bib-1?entry={pin}\r\n", said["ris"][1])
        for text in "earlier version", 'content="noindex', "/a.csv", f"--entry {pin}", f'{pin}">Save receipt':
            self.assertIn(text, said["page"][1])
        self.assertIn(f'href="/listing/nbs/a.bib-1?entry={pin}"', said["current page"][1])
        self.assertNotIn("noindex", http(f"/listing/nbs/a.bib-1?entry={newest}")[1])
        catalogue = self.connect()
        urn = f"urn:fedcat:{catalogue.federation}:nbs:a.bib-1"
        self.assertEqual([catalogue.dataset(name, entry=number).entry for name, number in (
            (urn, None), (urn, entry), (f"{NODE}/listing/nbs/a.bib-1?entry={pin}", None))], [newest, entry, entry])
        for name in (urn, "--entry", entry), (f"{NODE}/listing/nbs/a.bib-1?lang=fr&entry={pin.upper()}#files",):
            for _ in range(2):
                self.assertEqual(self.run_fedcat("get", *name, "--url", NODE, "--private-addresses", "yes")[0], 0)
            self.assertIn(SECRET, self.on("nbs", "show", *name))
        self.assertTrue(Path("nbs-a.bib-1/a.csv").exists())
        self.web.routes["/a.csv"] = b"county,yield\nKisumu,9\n"
        with self.refused("signed digest"):
            catalogue.dataset(urn, entry=entry).to_pandas()

    def test_citations_pin_the_version(self) -> None:
        for name, fields in {"nbs/cited": {}, "nbs/cited-doi": {"identifier": ["10.5072/rice"]}}.items():
            fields |= OPEN | {"issued": "2020", "distribution": [self.file("cited.csv")]}
            entry = self.publish(name, "Rice", **fields)
            current = self.connect().dataset(name)
            doi = "https://doi.org/10.5072/rice Cited version: " if "doi" in name else ""
            wanted = f"Institute nbs (2020). Rice [Data set]. {doi}{NODE}/listing/{name}?entry={current.pin}"
            self.assertEqual(current.citation, wanted)
            said = self.ask_all(name, current.pin)
            self.require(said, 200, 200, 0, 0)
            self.assertNotIn("earlier version", said["page"][1])
            self.assertIn(current.pin, http("/search.bib?q=rice&member=nbs&like=all")[1])
            self.publish(name, "Rice", keyword={"en": ["rice"]}, **fields)
            dataset = self.connect().dataset(name, entry=entry)
            dataset.download(f"python{entry}")
            self.run_fedcat("get", name, "--entry", entry, "--url", NODE, "--private-addresses=yes", "--output", entry)
            self.assertEqual([dataset.citation, fedcat.verify(f"python{entry}").citation,
                              *(Path(f"{start}{entry}/CITATION.txt").read_text().strip() for start in ("python", "")),
                              re.findall("<cite[^>]*>([^<]*)", http(f"/listing/{name}?entry={entry}")[1])[0].strip()],
                             [wanted] * 5)
            told = mcp("get_dataset", member="nbs", id=name[4:], entry=entry)["structuredContent"]
            self.assertIn(current.pin, told["citation"])
            self.assertIn(current.pin, Path(f"python{entry}/CITATION.bib").read_text())

    def test_responses_have_a_number(self) -> None:
        entry = self.publish("nbs/numbered", "Sorghum")
        lines = map(json.loads, http("/api/v1/export?member=nbs")[1].partition("\n\n")[2].splitlines())
        named = [api("/api/v1/search?q=sorghum")["hits"][0], next(each for each in lines if each["id"] == "numbered"),
                 mcp("search_datasets", q="sorghum")["structuredContent"]["hits"][0],
                 *(mcp(tool, member="nbs", id="numbered")["structuredContent"]
                   for tool in ("get_dataset", "check_receipt")),
                 json.loads(self.on("nbs", "prove", "numbered", "--json"))["entry"]]
        self.assertEqual([each["number"] for each in named], [entry] * len(named))

    def test_the_history_names_a_replaced_file(self) -> None:
        def publish(*files: Any, **fields: Any) -> list[str]:
            """Return the newest version's changes, as its page lists them."""
            self.publish("nbs/files", "Rice", distribution=files, **OPEN | fields)
            newest = re.findall(r'(?s)id="history".*?<ul class="meta">(.*?)</ul>', http("/listing/nbs/files")[1])
            return [re.sub("<[^>]*>", "", line).strip() for line in re.findall("(?s)<li>(.*?)</li>", "".join(newest))]

        kept, titled = self.file("kept.csv"), {"title": {"en": "Prices <2024>"}}
        publish(kept, self.file(f"{SECRET}.csv", b"n\n1\n"), self.file("b.csv", b"n\n1\n") | titled)
        new = self.file(f"{SECRET}.csv", b"n\n2\n"), self.file("b.csv", b"n\n2\n") | titled
        self.assertEqual(publish(*new, kept), [f"File replaced: {SECRET}.csv", "File replaced: Prices &lt;2024&gt;"])
        self.assertIn(f"file replaced: {SECRET}.csv", self.on("nbs", "log", "files"))
        self.assertEqual(publish(new[0], self.file("b.csv", b"n\n3\n")),
                         ["File replaced: b.csv", "Files: 0 added, 1 removed"])
        self.assertEqual(publish(new[0], {"downloadURL": new[1]["downloadURL"]}), ["Files: 1 added, 1 removed"])
        publish({"format": "CSV"}, **CLOSED)
        for path in "/listing/nbs/files", "/api/v1/listings/nbs/files/history":
            self.assertIn("replaced", http(path)[1])
            self.assertNotIn(SECRET, http(path)[1])

    def test_a_replaced_file_is_not_offered(self) -> None:
        def page(entry: int) -> str:
            return http(f"/listing/nbs/replaced?entry={entry}")[1]

        kept, old = self.file("kept.csv"), self.file("yield.csv", b"year,n\n2022,1\n")
        url = old["downloadURL"]
        alone = self.publish("nbs/replaced", "Rice", distribution=[old], **OPEN)
        sample = self.publish("nbs/replaced", "Rice", distribution=[old, kept], extra={"sampleURL": url}, **OPEN)
        both = self.publish("nbs/replaced", "Rice", distribution=[old, kept], **OPEN)
        self.publish("nbs/replaced", "Rice", distribution=[kept, self.file("yield.csv", b"year,n\n2023,2\n")], **OPEN)
        for entry in alone, sample, both:
            self.assertNotIn(url, page(entry))
            self.assertIn("This file has since been replaced", page(entry))
            self.assertEqual(api(f"/api/v1/listings/nbs/replaced?entry={entry}")["current"]["replaced"], [url])
        self.assertIn(f'href="{kept["downloadURL"]}"', page(both))
        self.assertIn(old["checksum"]["value"], page(alone))
        status, output = self.run_fedcat("get", "nbs/replaced", "--entry", alone, "--url", NODE,
                                         "--private-addresses=yes")
        self.assertEqual((status, "has replaced it" in " ".join(output.split())), (6, True), output)

        # Equal, missing and incomparable digests prove no replacement.
        bare = {"downloadURL": url}
        for file in old, bare, bare | {"checksum": {"algorithm": "MD5", "value": "a" * 32}}:
            self.publish("nbs/replaced", "Wheat", distribution=[file], **OPEN)
            self.assertIn(f'href="{url}"', page(alone))
            self.assertNotIn("been replaced", page(alone))

    def test_no_other_entry_takes_its_place(self) -> None:
        other, entry = self.publish("nbs/other", SECRET), self.publish("nbs/own", "Rice")
        for number in other, entry - 1, entry + 1, entry + 1000:
            self.require_secret(self.ask_all("nbs/own", number), 404, 404, 3, fedcat.NotFoundError)
        for number in other, entry, entry + 1000:
            self.assertIn("Go to the current version", self.require_lost("nbs/own", f"{number}-{'0' * 32}"))
        self.assertNotIn("Go to the current version", http(f"/listing/nbs/never?entry={entry}-{'0' * 32}")[1])
        for text in "0", "-1", "1x", "9" * 30, "1-", f"1-{'0' * 31}", f"1-{'g' * 32}":
            self.assertTrue(mcp("get_dataset", member="nbs", id="own", entry=text)["isError"])
            self.assertEqual(http(f"/api/v1/listings/nbs/own?entry={text}")[0], 400)
            self.assertEqual(self.run_fedcat("show", f"{NODE}/listing/nbs/own?entry={text}")[0], 2)
            self.assertRaises(ValueError, self.connect().dataset, f"{NODE}/listing/nbs/own?entry={text}")
        newest = self.publish("nbs/own", "Wheat")
        for path in "/charter", "/api/v1/listings/nbs/own/receipt":
            self.web.routes |= dict.fromkeys((path, f"{path}?entry={entry}"),
                                             urllib.request.urlopen(NODE + path).read())
        status, output = self.run_fedcat("show", "nbs/own", "--entry", entry, "--url", self.web.url)
        self.assertEqual((status, "another version" in output), (6, True), output)
        with self.refused(f"not for entry {entry}"), warnings.catch_warnings():
            warnings.simplefilter("ignore")
            self.connect(self.web.url).dataset("nbs/own", entry=entry)
        self.assertEqual(self.connect().dataset("nbs/own", entry=newest).title, "Wheat")

    def test_erasure(self) -> None:
        entry = self.two_versions("nbs/erased")
        pin = pin_of("nbs/erased", entry)
        self.on("nbs", "withdraw", "erased", "--reason", f"It names {SECRET}")
        withdrawal = api("/api/v1/listings/nbs/erased")["entry"]["number"]
        self.publish("nbs/erased", "Rice", **OPEN)
        self.assertIn(SECRET, self.on("nbs", "prove", "erased", "--entry", withdrawal, "--json"))
        self.on("nbs", "withdraw", "erased", "--erase")
        for number in entry, withdrawal:
            self.require_secret(self.ask_all("nbs/erased", number), 410, 410, 3, fedcat.NotFoundError)
        self.assertIn("This dataset has been withdrawn", self.require_lost("nbs/erased", pin))
        entry = self.two_versions("nbs/corrected")
        pin = pin_of("nbs/corrected", entry)
        self.publish("nbs/corrected", "Rice yield", "--erase-older", **OPEN)
        self.require_secret(self.ask_all("nbs/corrected", entry), 410, 410, 3, fedcat.NotFoundError)
        self.assertIn("Rice yield", self.require_lost("nbs/corrected", pin))

    def test_hiding(self) -> None:
        entry = self.two_versions("nbs/hidden")
        receipt = http(f"/api/v1/listings/nbs/hidden/receipt?entry={entry}")[1].partition("\n\n")[2]
        pin = pin_of("nbs/hidden", entry)
        self.on("nbs", "hide", "nbs/hidden", "--reason", "legal")
        for form in entry, pin, f"{entry}-{'0' * 32}":
            self.require_secret(self.ask_all("nbs/hidden", form), 451, 451, 4, fedcat.AccessError)
        self.assertEqual(mcp("check_receipt", receipt=receipt)["structuredContent"]["now"]["state"], "unknown")

    def test_delisting(self) -> None:
        entry = self.two_versions("lab/delisted")
        self.on("nbs", "charter", "propose", "--delist", "lab/delisted", "--online")
        self.require_secret(self.ask_all("lab/delisted", entry), 451, 451, 4, fedcat.AccessError)

    def test_cut_off(self) -> None:
        first = self.publish("uni/cut", "Rice", **OPEN)
        entry = self.two_versions("uni/cut")
        self.on("nbs", "prove", "uni/cut", "--entry", entry, "--output", "saved")
        Path("charter").write_bytes(urllib.request.urlopen(f"{NODE}/charter").read())
        pin, only = pin_of("uni/cut", entry), pin_of("uni/only", self.publish("uni/only", SECRET, **OPEN))
        self.on("nbs", "charter", "propose", "--suspend", "uni", "--after", entry - 1, "--online")
        self.assertEqual(api("/api/v1/listings/uni/cut")["entry"]["number"], first)
        self.require_secret(self.ask_all("uni/cut", entry), 404, 404, 3, fedcat.NotFoundError)
        self.require_lost("uni/cut", pin)
        self.require_lost("uni/only", only)
        status, output = self.run_fedcat("verify", "saved", "--charter", "charter", "--url", NODE)
        self.assertEqual((status, "not compared" in output), (6, True), output)

    def test_a_reused_number_is_not_the_cited_version(self) -> None:
        self.publish("firm/wheat", "Wheat", **OPEN)
        size = api("/api/v1/listings/firm/wheat")["checkpoint"]["size"]
        entry = self.publish("firm/wheat", f"Wheat of {SECRET}", **OPEN)
        pin, key = pin_of("firm/wheat", entry), HOME.with_name("firm") / "member.key"
        public = re.findall(r"\b[0-9a-f]{64}\b", self.run_fedcat("key", "make", "new.key", "--member")[1])[0]
        self.on("nbs", "charter", "propose", "--rotate", f"firm={public}", "--after", size, "--online", "--yes")
        self.on("nbs", "bundle", "export", "charter.bundle")
        self.on("firm", "bundle", "import", "charter.bundle")
        Path(key).write_bytes(Path("new.key").read_bytes())
        self.assertEqual(self.publish("firm/wheat", "Dearer wheat", **OPEN), entry)
        self.assertIn("Dearer wheat", self.require_lost("firm/wheat", pin))
        self.publish("firm/wheat", "Barley", **OPEN)
        self.assertNotIn("Dearer wheat", self.require_lost("firm/wheat", pin))

    def test_pruning(self) -> None:
        said = self.ask_all("nbs/pruned", 1)
        self.require_secret(said, 410, 410, 3, fedcat.NotFoundError)
        for key in "listing", "show", "get --url", "python":
            self.assertIn("no longer stored", said[key][1])
        for page in said["page"][1], self.require_lost("nbs/pruned", os.environ["PRUNED_PIN"]):
            self.assertRegex(page, r'(?s)Current version.*Rice.*Institute nbs.*<time.*href="/listing/nbs/pruned"')

    def test_closing(self) -> None:
        link, kept = f"https://data.example/{SECRET}", self.file("kept.csv")
        places = {"file": {"distribution": [{"downloadURL": f"{link}.csv"}]}, "page": {"landingPage": link},
                  "service": {"service": [{"endpointURL": [link]}]}, "sample": {"extra": {"sampleURL": link}},
                  "text": {"description": {"en": f"See [the table]({link}), or ask."}},
                  "extra": {"extra": {"type": f"s3://{SECRET}/a"}}, "doi": {"identifier": [f"10.5281/{SECRET}.1"]},
                  "bare": {"description": {"en": f"Files:www.example.org/{SECRET}.csv (a.example/{SECRET}), "
                                                 f"见{SECRET}.example.org. doi:10.5281/{SECRET} hdl:1902.1/{SECRET}"}}}
        entries = [self.publish("nbs/closed", "Old rice", **OPEN | fields) for fields in places.values()]
        same = self.publish("nbs/closed", "Old rice", distribution=[kept], **OPEN)
        self.publish("nbs/closed", "Rice", distribution=[kept], **CLOSED)
        for entry in entries:
            said = self.ask_all("nbs/closed", entry)
            self.require_secret(said, 200, 409, 4, fedcat.AccessError)
            self.assertIn("Old rice", said["page"][1])
            for key in "listing", "receipt", "show", "get --url", "prove", "get_dataset", "python":
                self.assertIn("a link that the current one lacks", " ".join(said[key][1].split()))
        said = self.ask_all("nbs/closed", same)
        self.require_secret(said, 200, 200, 0, 0)
        self.assertNotIn(kept["downloadURL"], said["page"][1])
        self.assertRaises(fedcat.AccessError, self.connect().dataset("nbs/closed", entry=same).download)
        self.assertEqual(self.run_fedcat("get", "nbs/closed", "--entry", same, "--url", NODE)[0], 4)
        self.assertEqual(self.web.requests, [])
        paid = [{"@type": "Offer", "permission": [{"action": "use", "duty": [{"action": "compensate"}]}]}]
        rights = {"en": "Available on request only, for a fee of 500 USD."}
        for number, fields in enumerate([
                OPEN | {"extra": {"accessFee": "EUR 5"}}, OPEN | {"extra": {"contractRequired": True}},
                OPEN | {"distribution": [{"format": "CSV", "extra": CLOSED}]}, OPEN | {"policy": paid},
                {"policy": paid}, OPEN | {"rights": rights}, {"rights": rights}, {"license": "All rights reserved"},
                {"license": "Our own terms"}, {}]):
            with self.subTest(fields):
                entry = self.publish(f"nbs/sold{number}", "Old rice", **OPEN | places["file"] | places["page"])
                self.publish(f"nbs/sold{number}", "Rice", **fields)
                self.require_secret(self.ask_all(f"nbs/sold{number}", entry), 200, 409, 4, fedcat.AccessError)
        self.publish("nbs/closed", "Rice", **OPEN | {"accessRights": "public"})
        self.assertIn(link, http(f"/listing/nbs/closed?entry={entries[0]}")[1])
        self.on("nbs", "withdraw", "closed")
        self.require_secret(self.ask_all("nbs/closed", entries[1]), 200, 409, 4, fedcat.AccessError)

    def test_opening(self) -> None:
        link = f"https://data.example/{SECRET}.csv"
        for name, terms in {"nbs/opened": OPEN | CLOSED, "nbs/licensed": {}}.items():
            entry = self.publish(name, "Old rice", landingPage=link, distribution=[{"downloadURL": link}], **terms)
            self.publish(name, "Rice", distribution=[self.file("new.csv")], **OPEN | {"accessRights": "public"})
            said = self.ask_all(name, entry)
            self.require_secret(said, 200, 409, 4, fedcat.AccessError)
            self.assertIn("This version was not open", said["page"][1])
            self.assertIn("was not open then", said["listing"][1])

    def test_links_that_are_still_public(self) -> None:
        files = [self.file("same.csv")]
        entry = self.publish("nbs/same", "Old rice", distribution=files,
                             description={"en": "Ask ann@example.org about v1.2, at 1200.50/year."})
        self.publish("nbs/same", "Rice", distribution=files)
        said = self.ask_all("nbs/same", entry)
        self.require(said, 200, 200, 0, 0)
        self.assertIn(files[0]["downloadURL"], said["page"][1])
        self.assertIs(api(f"/api/v1/listings/nbs/same?entry={entry}")["current"]["open"], False)
        self.assertEqual(list(self.connect().dataset("nbs/same", entry=entry).download("python").files), ["same.csv"])
        self.on("nbs", "get", "nbs/same", "--entry", entry, "--private-addresses=yes")
        self.assertTrue(Path("nbs-same/same.csv").exists())

    def test_pages_of_the_history(self) -> None:
        numbers = [self.publish("nbs/long", f"Rice {number}") for number in range(41)][::-1]
        pages, query = [], ""
        while query != "?entry=None":
            pages.append(api(f"/api/v1/listings/nbs/long/history{query}"))
            query = f"?entry={pages[-1].get('next')}"
        self.assertEqual([[each["number"] for each in page["versions"]] for page in pages],
                         [numbers[:20], numbers[20:40], numbers[40:]])
        self.assertEqual(pages[0]["versions"][-1]["changes"], [{"field": "title", "from": "Rice 20", "to": "Rice 21"}])
        self.assertIn(f"?history={numbers[20]}#history", http("/listing/nbs/long")[1])
        self.assertIn(f"?entry={numbers[39]}-", http(f"/listing/nbs/long?history={numbers[20]}")[1])
        log = self.on("nbs", "log", "long")
        self.assertEqual(list(map(int, re.findall(r"entry (\d+)", log))), numbers)
        short = self.on("nbs", "log", "long", "--limit", 3)
        self.assertEqual(list(map(int, re.findall(r"entry (\d+)  changed", short))), numbers[:3])
        page = json.loads(self.on("nbs", "log", "long", "--limit", 3, "--json"))
        self.assertEqual([*(each["number"] for each in page["versions"]), page["next"]], numbers[:4])
        self.assertNotIn("not stored", log + short + http("/listing/nbs/long")[1])

    def test_the_guide_reproduces_a_study(self) -> None:
        text = (Path(__file__).parents[2] / "docs/guides/researcher.md").read_text(encoding="utf-8")
        section = re.search(r"(?s)\n## Reproduce a study\n(.*?)\n## ", text)[1]
        pin, load = re.findall(r"(?s)```python\n(.*?)```", section)
        command, *expected = re.search(r"(?m)^    \$ (.*\n(?:    .*\n)+)", section)[1].splitlines()
        files = {name: self.file(f"{name}.csv", b"code,yield\n007,%d\nNA,2\n" % len(name))
                 for name in ("rice", "wheat", "maize")}
        entries = {name: self.publish(f"nbs/{name}", name, distribution=[file], **OPEN) for name, file in files.items()}
        pin = re.sub(r'(\w+)", entry=\d+', lambda found: f'{found[1]}", entry={entries[found[1]]}', pin)
        expected[0] = re.sub(r"entry \d+", f"entry {entries['rice']}", expected[0])
        exec(pin, {"catalogue": self.connect()})
        frames = {name: self.connect().dataset(f"nbs/{name}").to_pandas() for name in files}
        citation = self.connect().dataset("nbs/maize").citation
        self.publish("nbs/rice", "rice", distribution=[self.file("new.csv")], license="CC-BY-NC-4.0")
        self.on("nbs", "withdraw", "wheat", "--reason", "replaced by wheat-2")

        words = shlex.split(command.replace("https://data.example.org", NODE))[1:]
        done = programs.run(["fedcat", *words])
        self.assertEqual((done.returncode, re.sub(r"\d{4}-\d\d-\d\d", "DAY", done.stdout.decode()).splitlines()),
                         (0, [re.sub(r"\d{4}-\d\d-\d\d", "DAY", line.strip()) for line in expected]))
        wanted = [("changed", ["distribution", "license"], ""), ("withdrawn", [], "replaced by wheat-2"),
                  ("current", [], "")]
        reports = [each["now"] for each in json.loads(programs.run(["fedcat", *words, "--json"]).stdout)["results"]]
        self.assertEqual([(each["state"], each.get("changed", []), each.get("reason", "")) for each in reports], wanted)
        self.assertEqual([mcp("check_receipt", receipt=Path(name, "receipt.tlog-proof").read_text("utf-8"))
                          ["structuredContent"]["now"] for name in files], reports)
        compared = [self.connect().compare(fedcat.verify(name)) for name in files]
        self.assertEqual([(each.state, each.changed, each.reason) for each in compared], wanted)
        catalogue, receipt = self.connect(), Path("rice", "receipt.tlog-proof")
        for saved in "rice", Path("rice"), receipt, receipt.read_bytes(), fedcat.verify("rice").receipt:
            self.assertEqual(catalogue.compare(saved), compared[0])
        self.assertRaisesRegex(fedcat.NotFoundError, "not a folder", catalogue.compare, "nbs/rice")
        self.assertRaisesRegex(fedcat.VerificationError, "not a receipt", catalogue.compare, b"rice")
        self.assertRaisesRegex(TypeError, "Dataset.*saved folder", catalogue.compare, catalogue.dataset("nbs/rice"))

        with patch("socket.socket", side_effect=OSError("there is no network")):
            names = {"fedcat": fedcat}
            exec(load, names)
            for name, frame in frames.items():
                self.assertEqual(list(frame["code"]), ["007", "NA"])
                pandas.testing.assert_frame_equal(names["frames"][name], frame)
            saved = fedcat.verify("maize")
            self.assertEqual((saved.citation, saved.listing["title"]), (citation, {"en": "maize"}))
        Path("maize/maize.csv").write_text("code,yield\n1,2\n")
        with self.refused("different"):
            saved.to_pandas()
        status, output = self.run_fedcat("verify", "rice", "maize", "wheat")
        self.assertEqual((status, re.findall(r"(?m)^\w+ +(NOT VERIFIED|verified)$", output)),
                         (6, ["verified", "NOT VERIFIED", "verified"]), output)

    def test_partition_folders(self) -> None:
        paths = ["year=2023/p.csv", "x/year=2024/p.csv", "YEAR=2024/p.csv", "city=..%2F..%2Fa%20b./p.csv", "p.csv"]
        self.publish("nbs/parts", "Parts", distribution=[
            self.file(path, b"code,n\n%s,1\n" % code) for path, code in zip(paths, (b"007", b"12", b"3", b"4", b"5"))])
        names = ["year=2023/p.csv", "year=2024/p.csv", "YEAR=2024/p-3.csv", "city=..%2F..%2Fa%20b%2E/p.csv", "p-5.csv"]
        dataset = self.connect().dataset("nbs/parts")
        get = "get", "nbs/parts", "--url", NODE, "--private-addresses=yes"
        self.assertEqual(list(dataset.download("python").files), names)
        self.assertEqual(self.run_fedcat(*get, "--output", "c")[0], 0)
        self.assertEqual(Path("c/SHA256SUMS").read_text(), Path("python/SHA256SUMS").read_text())
        for source in dataset, fedcat.verify("c"):
            self.assertRaisesRegex(ValueError, "pattern", source.to_pandas)
            self.assertEqual(source.to_pandas("year=*/*.csv").values.tolist(), [["007", 1, 2023], ["12", 1, 2024]])
        self.assertEqual(list(fedcat.verify("python").files), names)
        # Windows merges year=2024 and YEAR=2024, and fedcat runs on Linux.
        folder = "c" if os.name == "nt" else "python"
        (stray := Path(folder, "year=2023/stray.csv")).touch()
        report = json.loads(self.run_fedcat("verify", folder, "--json")[1])
        self.assertEqual(report["others"], ["year=2023/stray.csv"])
        stray.unlink()

        # Earlier releases saved the files side by side.
        flat = ["p.csv", "p-2.csv", "p-3.csv", "p-4.csv", "p-5.csv"]
        for name, old in zip(names, flat):
            os.renames(f"c/{name}", f"c/{old}")
        self.assertEqual((list(fedcat.verify("c").files), list(dataset.download("c").files)), (flat, flat))
        self.assertEqual([self.run_fedcat(*words)[0] for words in ((*get, "--output", "c"), ("verify", "c"))], [0, 0])
        self.assertFalse(Path("c/year=2023").exists())

        if os.name == "nt":  # Wine only pretends to create a symbolic link
            return
        os.rename("python/year=2024", "outside")
        os.symlink("../outside", "python/year=2024")
        self.assertEqual(self.run_fedcat("verify", "python")[0], 6)
        self.assertRaises(fedcat.VerificationError, fedcat.verify, "python")
        os.unlink("outside/p.csv")
        self.assertEqual(self.run_fedcat(*get, "--output", "python")[0], 4)
        self.assertRaises(fedcat.VerificationError, dataset.download, "python")
        self.assertEqual(os.listdir("outside"), [])

    def test_parts_of_a_data_package(self) -> None:
        self.web.routes |= {"/1.csv": b"code,n\n1,1", "/2.csv": b"007,2\n", "/3.csv": b"\xef\xbb\xbfcode,n\r\n3,3\r\n",
                            "/4.csv": b"n,code\n4,4\n"}
        for name, parts in {"whole": "123", "mixed": "14"}.items():
            Path("datapackage.json").write_text(json.dumps({"name": name, "resources": [
                {"name": "gps", "path": [f"{self.web.url}/{part}.csv" for part in parts], "bytes": 9}]}))
            self.on("nbs", "publish", "datapackage.json", "--strict")
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")  # the files have no digests
            dataset = self.connect().dataset("nbs/whole")
            for source in dataset, dataset.download("whole"):
                self.assertEqual(source.to_pandas().values.tolist(), [["1", 1], ["007", 2], ["3", 3]])
            self.assertRaisesRegex(ValueError, "other columns", dataset.to_pandas, "[23].csv")
            self.assertRaisesRegex(ValueError, "other columns", self.connect().dataset("nbs/mixed").to_pandas)
            self.assertRaises(fedcat.NotFoundError, dataset.download("one", file="1.csv").to_pandas)
            self.publish("nbs/lone", "Lone", distribution=dataset.listing["distribution"][:1])
            self.assertRaisesRegex(ValueError, "only one of", self.connect().dataset("nbs/lone").to_pandas)

    def test_search_results(self) -> None:
        self.publish("nbs/jobs", "Unemployment", temporal=[{"start": "2019", "end": "2021"}],
                     extra={"accessFee": "EUR 5"}, **CLOSED)
        frame = self.connect().search("unemployment").to_pandas()
        self.assertEqual(frame[["period", "access", "fee"]].values.tolist(), [["2019..2021", "request", "EUR 5"]])
        self.assertRegex(http("/search.csv?q=unemployment")[1], r'place_estimated,period\r\n.*,"2019..2021"\r\n')
        with self.assertWarnsRegex(UserWarning, "joined by OR are not translated"):
            self.connect().search("unemployment OR jobless")
        for query in "unemployment+jobless", "unemployment+OR+jobless&translate=no":
            self.assertNotIn("note", api(f"/api/v1/search?q={query}"))

    def test_dataset_card(self) -> None:
        front = "---\npretty_name: Notices\nlicense: cc-by-4.0\n%s---\n"
        Path("README.md").write_text(front % "")
        self.on("nbs", "publish", "README.md", "--source", "card", "--accept-layout")
        Path("README.md").write_text(front % "" + f"\n# Notices\n\nSource: {SECRET}\n<!-- Draft -->\n")
        self.assertIn("column:description", self.on("nbs", "publish", "README.md", "--source", "card"))
        self.assertEqual(api(f"/api/v1/search?q=notices+{SECRET}")["total"], 0)
        self.on("nbs", "publish", "README.md", "--source", "card", "--answer", "column:description=description")
        listing = self.connect().dataset(self.connect().search(f"notices {SECRET}")[0]).listing
        self.assertEqual(list(listing["description"].values()), [f"Source: {SECRET}"])

    def test_gated_card_without_a_name(self) -> None:
        prompt = "Accept [the terms](https://example.org/terms) first"
        Path("README.md").write_text(
            f"---\nlicense: cc-by-4.0\nextra_gated_prompt: {prompt}\nextra_gated_fields:\n  Country: country\n"
            "  Description: text\ndataset_info:\n  features:\n  - name: post\n    dtype: string\n---\n\n"
            "# Gated posts\n\nEach has a label.\n")
        report = self.on("nbs", "publish", "README.md", "--source", "gated", "--accept-layout")
        self.assertRegex(report, r"dataset_info.features +column.names")
        dataset = self.connect().dataset(self.connect().search("gated posts")[0])
        self.assertEqual((dataset.title, dataset.terms["access"], dataset.links, dataset.files, dataset.description),
                         ("Gated posts", "request", [], [], "Each has a label."))
        self.assertIn("https://example.org/terms", dataset.terms["conditions"])
        self.assertNotIn("spatial", dataset.listing)
        self.assertEqual(dataset.listing["extra"]["tables"], [{"columns": [{"name": "post"}]}])


if __name__ == "__main__":
    unittest.main()

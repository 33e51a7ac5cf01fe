#!/usr/bin/env python3
"""Remove personal data leaves a name only in the places that its pages name."""
from __future__ import annotations

import pathlib
import re
import sys
import urllib.error
import urllib.parse
import urllib.request

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Page, wait_for  # noqa: E402
from hosted.kept_member import publish  # noqa: E402
from node_requests import ask  # noqa: E402
from runner import run_tests  # noqa: E402
from uploading import review, settle  # noqa: E402
from usual.federation import OPEN, REVIEW, Company, Server, lone_host  # noqa: E402

NAME = "Jane Example"
PATTERN = re.compile(rb"(?i)jane(?:[ _.+-]|%20)+example")
REQUEST = {"/terms/access": "request"}
# The places that a page must name if a file has the text. The store also has deleted bytes, which every page mentions.
NAMED = {"editor/hosted/ferries/audit.jsonl": "audit", "editor/hosted/ferries/accounts/": "accounts",
         "editor/hosted/ferries/inbox/": "messages", "editor/hosted/ferries/files/": "files",
         "editor/hosted/ferries/files.json": "ids", "editor/hosted/ferries/drafts/": "draft-files",
         "decisions": "layouts", "store/": "ids"}


def upload(company: Company, text: str, name: str = "list.csv") -> Page:
    return settle(company.get("/upload").submit("Upload and continue", files={"file": (name, text.encode())}))


def search(company: Company, text: str = NAME) -> Page:
    return company.get("/personal-data").submit("Search", {"text": text})


def places(page: Page, section: str) -> set[str]:
    return {row.attrs["id"].removeprefix("place-") for one in page.all(section) for row in one.all("li")
            if "id" in row.attrs}


def describe(company: Company, name: str, description: str) -> Page:
    values = {"id": name, "/title/en": name.title(), "/description/en": description, **REQUEST}
    return company.get("/listing/new").submit(REVIEW, values)


def save(company: Company, description: str, values: dict[str, str] | None = None) -> str:
    values = {"/title/en": "Nets", "/description/en": description, **REQUEST, **(values or {})}
    return company.get("/listing/new").submit("Save draft", values).path


def attach(company: Company, name: str, file: str, content: bytes) -> Page:
    page = company.get("/listing/file").submit("Upload", files={"file": (file, content)})
    return page.submit(REVIEW, {"id": name, "/title/en": name.title(), **OPEN})


def download(company: Company, name: str) -> tuple[str, bytes]:
    path = urllib.parse.urlsplit(company.listing(name)["distribution"][0]["downloadURL"]).path
    return urllib.parse.unquote(path.rpartition("/")[2]), company.fetch(path).body


def stored(folder: pathlib.Path, pattern: re.Pattern[bytes] = PATTERN) -> list[str]:
    def has(path: pathlib.Path) -> bool:
        try:
            return bool(pattern.search(str(path).encode()) or path.is_file() and pattern.search(path.read_bytes()))
        except FileNotFoundError:
            return False
    return sorted(str(path.relative_to(folder)) for path in folder.rglob("*") if has(path))


def describe_member(company: Company, text: str) -> None:
    page = company.get("/member")
    field = next(name for form in page.forms for name in form.fields if "description" in name)
    assert next(form for form in page.forms if field in form.fields).submit({field: text}).status == 200


def fill_removable(host: Server, ferries: Company) -> str:
    """Returns the path of an open form."""
    publish(describe(ferries, "ports",
                     "Calls. Ask jane.example@ferries.example or see https://x.example/Jane%20Example"))
    ferries.receive_request("ports", "Buyer")
    publish(ferries.edit("ports", {"/title/en": "Ports by Jane Example", "/rights/en": "Ask Jane+Example first."}))
    ferries.receive_request("ports", "Second buyer")
    publish(attach(ferries, "survey", "Jane Example interviews.csv", b"year,answers\n2020,12\n"))
    rows = "ID,Title,Description,Notes\ns1,Ships,Positions,\ns2,Fuel,Litres,Do not publish until Jane_Example agrees\n"
    publish(review(upload(ferries, rows), {"use-3": "omit"}))
    draft = save(ferries, "Mesh widths. Collected by Jane-Example.",
                 {"id": "jane-example-nets", "/rights/en": "Credit Jane Example.",
                  "terms-name": "Terms of Jane Example"})
    form = next(one for one in ferries.get("/sources/list").forms if "terms" in one.fields)
    publish(form.submit({"terms": "terms:Terms of Jane Example"}))
    review(upload(ferries, "ID,Title,Description\nt1,Tides,By JANE EXAMPLE\nt2,Winds,Speeds\n", "other.csv"))
    return draft


def fill_lasting(host: Server, ferries: Company) -> None:
    publish(describe(ferries, "jane-example-2020", "An ID has the name"))
    publish(describe(ferries, "crews", "Shifts"))
    publish(ferries.get("/listing/withdraw", {"id": "crews"}).submit(REVIEW, {"reason": "Jane Example asked"}))
    publish(attach(ferries, "staff", "staff.csv", b"year,clerk\n2020,Jane Example\n"))
    publish(attach(ferries, "map", "map.pdf", b"%PDF-1.4\n\0\xff"))
    attach(ferries, "rota", "rota.csv", b"week,clerk\n1,Jane.Example\n")
    publish(review(upload(ferries, "Code,Name,Checked by Jane Example\nb1,Berths,\n", "Jane Example berths.csv")))
    ferries.receive_request("ports", "Jane Example Consulting")
    ferries.add_colleague("jane.example")
    for text in "Founded by Jane Example", "Run by Jane Example":
        describe_member(ferries, text)


def public(server: Server, path: str) -> bytes:
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(
                f"http://{server.listener('http')}{path}") as response:
            return bytes(response.read())
    except urllib.error.HTTPError as error:
        return error.read()


def test_every_place(host: Server, ferries: Company) -> None:
    draft = fill_removable(host, ferries)
    fill_lasting(host, ferries)
    lasting = {"ids", "reasons", "details", "earlier-details", "layouts", "draft-files", "messages", "files", "audit",
               "accounts"}
    found = search(ferries)
    assert places(found, "#removable") == {"sources", "drafts", "terms", "titles"}, found
    assert places(found, "#remaining") == lasting and places(found, "#unread") == {"unread-files"}, found
    for _ in range(2):
        result = publish(search(ferries).submit(REVIEW))
        assert places(result, "#remaining") == lasting and not result.all(".success"), result
        assert "could not be removed everywhere" in result.all("h1")[0].text and result.all("#unsearched")
    assert download(ferries, "survey") == ("interviews.csv", b"year,answers\n2020,12\n")
    assert ferries.listing("ports")["description"] == {"en": "Calls. Ask  or see"}
    assert "Mesh widths. Collected by ." in ferries.browser.get(draft).html
    assert "Credit ." in ferries.get("/terms").text
    assert "Credit ." in str(ask(host, {"op": "act-as", "member": "ferries"}, {"op": "source-list"}))
    assert "Fuel" not in host.fedcat("export", "--format", "native").stdout

    def unexplained(folder: pathlib.Path) -> list[str]:
        return [path for path in stored(folder)
                if not any(path.startswith(start) and place in lasting for start, place in NAMED.items())]

    def drafts(folder: pathlib.Path) -> list[str]:
        """The files of drafts that have more than the lasting ID, other than a form's attached file."""
        pattern = re.compile(PATTERN.pattern + b"(?!-2020)")
        return [path for path in stored(folder / "editor/hosted/ferries/drafts", pattern) if "file-data-" not in path]

    host.fedcat("backup", host.work / "backup")
    for folder in host.dir, next((host.work / "backup").glob("**/editor")).parent:
        assert (folder / "editor/hosted/ferries/audit.jsonl").exists()
        assert not unexplained(folder) and not drafts(folder), (unexplained(folder), drafts(folder))
        assert len(stored(folder / "editor/hosted/ferries/inbox")) == 1
    with Server("other") as other:
        other.join(host)
        other.run(host)
        wait_for(lambda: b"interviews.csv" in public(other, "/api/v1/export"), "the other node")
        pages = [f"{start}/ferries/{name}{end}" for name in ("ports", "survey", "crews")
                 for start, end in (("/listing", ""), ("/api/v1/listings", "/history"))]
        for path in "/api/v1/export", "/api/v1/changes.ndjson", "/feed.atom", "/search.csv", "/search?q=ports", *pages:
            text = re.sub(rb"(?i)jane-example-2020|Run by Jane Example", b"", public(other, path))
            assert not PATTERN.search(text), (path, text)


def test_only_a_draft_under_the_two_people_rule(host: Server, ferries: Company) -> None:
    ana = ferries.add_colleague("ana")
    draft = save(ferries, "Mesh widths by Jane Example.")
    ferries.post("/two-people")
    removal = search(ferries).submit(REVIEW)
    assert not removal.all("#publish-form") and places(removal, "#removable") == {"drafts"}, removal
    removal.submit("Submit for approval")
    assert NAME in ferries.browser.get(draft).html
    result = publish(ana.get(removal.path))
    assert result.all(".success") and result.all("#removed") and not stored(host.dir), (result, stored(host.dir))
    assert "Mesh widths by ." in ferries.browser.get(draft).html
    assert not any("Review" in button.text for button in search(ferries).all("button"))
    describe_member(ferries, "Run by Jane Example")
    assert stored(host.dir / "editor") == ["hosted/ferries/member-changes.json"]
    assert places(search(ferries), "#remaining") == {"details"}


def test_chinese_name(host: Server, ferries: Company) -> None:
    publish(describe(ferries, "ports", "港口数据由张伟采集/整理。"))
    publish(attach(ferries, "survey", "张伟访谈.csv", b"year,answers\n2020,12\n"))
    draft = save(ferries, "网目尺寸，联系人张伟。")
    assert publish(search(ferries, "张伟").submit(REVIEW)).all("#removed")
    assert ferries.listing("ports")["description"] == {"en": "港口数据由采集/整理。"}
    assert download(ferries, "survey") == ("访谈.csv", b"year,answers\n2020,12\n")
    assert "网目尺寸，联系人。" in ferries.browser.get(draft).html
    assert not stored(host.dir / "editor", re.compile("(?i)张伟|%e5%bc%a0%e4%bc%9f".encode()))


def test_gaps_are_ignored(host: Server, ferries: Company) -> None:
    rows = "ID,Title,Description\ns1,Ships,Call 13612345678\ns2,Fuel,Counted by JoseMuller\ns3,Tides,By JoseMullerton\n"
    publish(review(upload(ferries, rows)))
    draft = save(ferries, "Ask JoseMuller on 136-1234-5678 first")
    for text, written in ("136 1234 5678", "13612345678"), ("José Müller", "JoseMuller"):
        found = search(ferries, text)
        assert [one.text for one in found.all("mark")] == [written], found
        assert publish(found.submit(REVIEW)).all("#removed")
    assert "Ask  on  first" in ferries.browser.get(draft).html
    publish(review(upload(ferries, rows + "s4,Nets,Call 1361 234 5678\ns5,Oars,By JOSEMULLER\ns6,Sails,Canvas\n")))
    assert re.findall(r"(?i)136\d* ?2345|JoseMuller\w*|Nets|Oars|Sails", " ".join(re.findall(
        r'"und":"([^"]*)"', host.fedcat("export", "--format", "native").stdout))) == ["JoseMullerton", "Sails"]


def test_older_files_are_named_and_deleted(host: Server, ferries: Company) -> None:
    def rows(page: Page, section: str) -> list[int]:
        """The sizes tell the versions apart."""
        pattern = r"crew\.csv Crew lists · \d+ \w+ \d{4} at \d\d:\d\d UTC · (\d+)"
        return sorted(map(int, re.findall(pattern, page.all(section)[0].text)))

    ana, delete = ferries.add_colleague("ana"), "Delete these older versions"
    publish(attach(ferries, "x7", "crew.csv", b"year,clerk\n2020,Jane Example\n"))
    publish(ferries.edit("x7", {"/title/en": "Crew lists"}))
    assert delete not in search(ferries).text
    for clerk in b"JaneExample", b"Bo", b"Ms Jane Example":
        page = ferries.get("/listing", {"id": "x7"}).submit("Replace the file")
        publish(page.submit("Upload", files={"file": ("crew.csv", b"year,clerk\n2020,%b\n" % clerk)}).submit(REVIEW))
    assert rows(ferries.get("/settings/files"), "#unused") == [19, 28, 29]
    assert rows(search(ferries), "#place-files") == [28, 29, 32]
    helper = ferries.add_colleague("helper", "editor").get(ferries.base + "/personal-data")
    assert delete not in helper.submit("Search", {"text": NAME}).text
    ferries.post("/two-people")
    search(ferries).submit(delete)
    found = search(ferries)
    assert found.text.count("proposed to delete this file") == 2 and delete not in found.text, found
    assert len(stored(host.dir / "editor/hosted/ferries/files")) == 2
    done = ana.get(ferries.base + "/personal-data").submit("Search", {"text": NAME}).submit(delete)
    assert "The files are deleted." in done.text and rows(done, "#unused") == [19], done
    assert rows(search(ferries), "#place-files") == [32]
    audit = (host.dir / "editor/hosted/ferries/audit.jsonl").read_text()
    assert (audit.count('"file-propose"'), audit.count('"file-delete"')) == (2, 2)


def test_name_behind_markup(host: Server, ferries: Company) -> None:
    rows = ("id,title,description\nhtml,Port calls,<p>Counted by Zo&euml;&nbsp;<b>Example</b> in May.</p>\n"
            "markdown,Tides,Measured by **Zoë** Example in June.\n")
    publish(review(upload(ferries, rows)))
    assert "Zo&euml;" in str(ferries.listing("html"))
    assert publish(search(ferries, "Zoë Example").submit(REVIEW)).all("#removed")
    listing = str(ferries.listing("markdown"))
    assert "Measured by  in June." in listing and "Example" not in listing, listing
    assert "in May" in str(ferries.listing("html")) and "Example" not in str(ferries.listing("html"))
    assert not stored(host.dir / "editor", re.compile(b"Zo&euml;|Zo\xc3\xab"))


def test_a_form_asks_about_removed_text(host: Server, ferries: Company) -> None:
    draft = save(ferries, "Mesh widths by Jane Example.")
    publish(search(ferries).submit(REVIEW))
    for name, person in ("ports", "Ann Lee"), ("crews", "Bob Ray"):  # the second time, the member has an erasure
        page = describe(ferries, "tides", "By Jane_Example")
        assert "An erased value would become public again" in page.text and not page.all("#publish-form"), page
        publish(describe(ferries, name, "By " + person))
        publish(search(ferries, person).submit(REVIEW))
    choice = next(one.attrs["value"] for one in page.all("button") if one.attrs.get("value", "").startswith("in "))
    publish(ferries.browser.post(page.path + "/rows", {**page.form("/rows").fields, "choice": choice}))
    assert ferries.listing("tides")
    publish(ferries.browser.get(draft).submit(REVIEW))


def test_after_a_restore(host: Server, ferries: Company) -> None:
    publish(describe(ferries, "ports", "By Jane Example"))
    draft = describe(ferries, "nets", "Mesh widths by Jane Example.").path
    host.fedcat("backup", host.work / "night")
    removal = publish(search(ferries).submit(REVIEW))
    assert removal.all("#removed"), removal
    host.restore_over(host.work / "night")
    ferries.sign_in()
    if (page := ferries.browser.get(draft)).all("#publish-form"):
        page.form("/publish").submit()
        ferries.browser.wait(draft, lambda now: not now.path.endswith("/progress"))
    assert NAME not in host.fedcat("export", "--format", "native").stdout
    publish(search(ferries).submit(REVIEW))
    wait_for(lambda: not stored(host.dir / "editor"), "the cleaning")


def test_an_erased_file_waits(host: Server, ferries: Company) -> None:
    crew = b"name,age\nAnn,31\nBob,42\n"
    publish(attach(ferries, "crew", "crew.csv", crew))
    publish(ferries.erase("crew"))
    for name in "staff", "people":
        page = attach(ferries, name, name + ".csv", crew)
        assert "This matches a dataset that was erased" in page.text and not page.all("#publish-form"), page
    publish(attach(ferries, "ages", "crew.csv", b"name,age\nA,31\nB,42\n"))
    choice = next(one.attrs["value"] for one in page.all("button") if one.attrs.get("value", "").startswith("in "))
    publish(ferries.browser.post(page.path + "/rows", {**page.form("/rows").fields, "choice": choice}))
    assert ferries.fetch(ferries.listing("people")["distribution"][0]["downloadURL"]).body == crew


def test_sources_ask_only_about_the_name(host: Server, ferries: Company) -> None:
    rows = "ID,Title,Description\ns1,Ships,By Jane Example\ns2,Fuel,By Jane Example\ns3,Tides,By Jane Example\n"
    publish(review(upload(ferries, rows)))
    publish(search(ferries).submit(REVIEW))
    rows = rows.replace("Ships,By Jane Example", "Ships,By the crew").replace("Fuel,By", "Fuel,Checked by")
    page = review(upload(ferries, rows))
    assert "1 question is waiting" in page.text and "Which value is right for “Fuel”?" in page.text, page
    publish(page)
    assert [ferries.listing(name)["description"]["und"] for name in ("s1", "s2", "s3")] == ["By the crew", "By", "By"]


def test_an_included_row_brings_back_no_name(host: Server, ferries: Company) -> None:
    def include(text: str) -> Page:
        page = review(upload(ferries, text))
        return settle(page.browser.post(page.path + "/rows", {**page.form("/rows").fields, "choice": next(
            value for button in page.all("button")
            if (value := button.attrs.get("value", "")).startswith("in ") and value.endswith(" s1"))}))

    rows = "ID,Title,Description\ns1,Ships,By Jane Example\ns2,Fuel,By Jane Example\n"
    publish(review(upload(ferries, rows)))
    publish(ferries.erase("s1"))
    publish(search(ferries).submit(REVIEW))
    page = include(rows + "s3,Tides,By the crew\n")
    assert "Delete that text from your file" in page.text, page
    publish(page)
    assert NAME not in host.fedcat("export", "--format", "native").stdout
    publish(include(rows.replace("Ships,By Jane Example", "Ships,By the crew")))
    assert ferries.listing("s1")["description"] == {"und": "By the crew"}


def test_older_workbook(host: Server, ferries: Company) -> None:
    publish(describe(ferries, "ports", "Calls by Jane Example"))
    book = ferries.get("/workbook/listings").body
    publish(search(ferries).submit(REVIEW))
    page = settle(ferries.get("/upload").submit("Upload and continue", files={"file": ("book.xlsx", book)}))
    assert "There is nothing to publish" in page.text and "conflict" not in page.text, page
    assert "question" not in page.text and NAME not in page.html, page


run_tests(lone_host, fresh=True)

#!/usr/bin/env python3
"""A member's details, from the command and the editor to the public pages, and "Report a problem"."""
import json
import pathlib
import subprocess
import sys
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, Site  # noqa: E402
from public_pages import listing_page, mails, portal  # noqa: E402

ODD_ID, ODD_TITLE = "a/b?c=d&e#f", "Rain &bcc=x@example.net?cc=y 100% <b>"
EMPTY = {"applications": False,
         "contact": None, "homepage": None, "url": None, "inbox": None, "host": None, "interval": None,
         "description": {}}


def details(site: Site) -> Any:
    return site.json("member", "show")["details"]


def entries(site: Site) -> int:
    return int(site.json("status")["entries"])


def list_members(site: Site) -> str:
    call = {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": {"name": "list_members", "arguments": {}}}
    return subprocess.run([BUILD / "fedcat", "mcp", "--dir", site.dir], input=json.dumps(call) + "\n", text=True,
                          capture_output=True, check=True, env=site.environment).stdout


def check_no_address(site: Site) -> None:
    page = listing_page(site, ODD_ID)
    assert not mails(page) and "No contact details are known" in page.text, page
    assert listing_page(site, "site").link("its website") == "https://example.org/site"


def check_command(site: Site) -> None:
    count = entries(site)
    assert site.json("member", "set", "--contact", "")["changed"] is False
    site.fedcat("member", "set", status=2)
    for wrong in (["--contact", "a@example.org,b@example.org"], ["--homepage", "javascript:alert(1)"],
                  ["--url", "https://example.org/?a"], ["--description", "en=" + "é" * 1001],
                  ["--description", "one", "--description", "two"]):
        site.fedcat("member", "set", "--contact", "valid@example.org", *wrong, status=2)
    assert details(site) == EMPTY and entries(site) == count

    site.fedcat("member", "set", "--description", "Area=large", "--description", "PT-br=Dados")
    assert details(site)["description"] == {"und": "Area=large", "pt-BR": "Dados"}
    site.fedcat("member", "set", "--description", "pt-BR=")
    assert details(site)["description"] == {"und": "Area=large"}
    options = ["--contact", "data@example.org", "--homepage", "https://example.org/", "--url",
               "https://node.example.org", "--description", "", "--description", "en=Official <b>statistics",
               "--description", "fr=Statistiques\nofficielles"]
    assert site.json("member", "set", *options)["changed"] is True
    count = entries(site)
    assert "nothing was signed" in site.fedcat("member", "set", *options).stdout and entries(site) == count
    assert details(site) == {"contact": "data@example.org", "homepage": "https://example.org/",
                             "applications": False,
                             "url": "https://node.example.org", "inbox": None, "host": None, "interval": None,
                             "description": {"en": "Official <b>statistics", "fr": "Statistiques\nofficielles"}}


def check_receipt(site: Site) -> None:
    receipt = str(site.work / "details.tlog-proof")
    site.fedcat("member", "set", "--contact", "first@example.org")
    site.fedcat("prove", "details", "--entry", str(entries(site) - 1), "--output", receipt)
    assert site.json("verify", receipt)["claim"] == "member details"


def check_public(site: Site) -> None:
    reader = portal(site)
    assert json.loads(reader.get("/api/v1/members").body)["members"][0]["details"] == details(site)
    assert "data@example.org" in list_members(site)
    page = reader.get("/members/nbs/about")
    assert page.all("#description")[0].text == "Official <b>statistics", page
    assert page.link("data@example.org") == "mailto:data@example.org"
    french = reader.get("/members/nbs/about", headers={"Accept-Language": "fr"}).all("#description")[0]
    assert french.attrs["lang"] == "fr" and [p.text for p in french.all("p")] == ["Statistiques", "officielles"]


def check_report(site: Site) -> None:
    page = listing_page(site, ODD_ID)
    (publisher, headers), (operator, complaint) = mails(page)
    assert (publisher, operator) == ("data@example.org", "legal@example.org")
    assert headers == {"subject": f"Problem with a dataset: {ODD_TITLE}",
                       "body": f"{ODD_TITLE}\r\nnbs/{ODD_ID}\r\n{page.browser.site.url}{page.url}\r\n\r\n"}, headers
    assert complaint == {**headers, "subject": f"Legal complaint: {ODD_TITLE}"}

    address, headers = mails(listing_page(site, "own"))[0]
    assert address == "rice?cc=x@example.org" and set(headers) == {"subject", "body"}
    assert headers["subject"].endswith("é…"), headers
    assert mails(listing_page(site, "own"), "#details") == [("rice?cc=x@example.org", {})]
    site.fedcat("withdraw", "own")
    assert mails(listing_page(site, "own"))[0][0] == "data@example.org"


def check_editor(site: Site) -> None:
    amina, baraka = site.sign_in("amina"), site.sign_in("baraka", "editor")
    before, count = details(site), entries(site)
    page = baraka.get("/").click("Settings").click("Member details")
    assert "Only approvers" in page.text and not page.form("/member").buttons, page
    assert page.form("/member").submit({"contact": "baraka@example.org"}).status == 403

    page = amina.get("/member")
    assert "no changes" in page.submit("Publish").text
    typed = {"contact": "nobody", "new-tag": "fr", "new-description": "Takwimu\r\nrasmi"}
    page = page.submit("Publish", typed)
    assert page.status == 422 and sum("hidden" not in error.attrs for error in page.all("p.error")) == 2, page
    assert typed.items() <= page.form("/member").fields.items()
    assert details(site) == before and entries(site) == count

    site.stop_node()
    page = page.submit("Publish", {"contact": " help@example.org ", "new-tag": "sw"})
    assert page.status == 503 and page.form("/member").fields["new-description"] == "Takwimu\r\nrasmi", page
    site.start_node()
    site.fedcat("member", "set", "--homepage", "https://example.org/new")
    assert "are published" in page.submit("Publish").text
    assert details(site) == {**before, "contact": "help@example.org", "homepage": "https://example.org/new",
                             "description": {**before["description"], "sw": "Takwimu\nrasmi"}}
    events = [json.loads(line) for line in (site.dir / "editor" / "audit.jsonl").read_text().splitlines()]
    assert [(e["action"], e["user"]) for e in events[-3:]] == [
        ("member-details", "amina"), ("publish-failed", "amina"), ("member-details", "amina")], events
    assert events[-1]["detail"] == "contact, description"
    assert " account=amina account_client=127.0.0.1 entry=" in (site.work / "fedcatd.log").read_text()
    amina.get("/member").submit("Publish", {"description": ["", "", "Takwimu"]})
    assert details(site)["description"] == {"sw": "Takwimu"}


def check_hidden(site: Site) -> None:
    def shown() -> list[bool]:
        answers = [portal(site).get(url).body.decode() for url in ("/members/nbs/about", "/api/v1/members")]
        answers += [list_members(site), site.fedcat("member", "show", "nbs").stdout]
        return ["help@example.org" in answer or "Takwimu" in answer for answer in answers]

    site.fedcat("hide", "nbs", "--reason", "legal")
    assert not any(shown()) and details(site)["contact"] == "help@example.org"
    site.fedcat("unhide", "nbs")
    assert all(shown())


def main() -> None:
    with Site() as site:
        site.publish([{"id": name, "listing": listing} for name, listing in {
            ODD_ID: {"title": {"en": ODD_TITLE}},
            "site": {"title": {"en": "Site"}, "landingPage": "https://example.org/site"},
            "own": {"title": {"en": "a" + "é" * 100}, "contact": [{"email": "rice?cc=x@example.org"}]},
        }.items()])
        check_no_address(site)
        site.stop_node()
        site.start_node("--operator-contact=legal@example.org")
        for check in (check_command, check_public, check_report, check_editor, check_hidden, check_receipt):
            check(site)


if __name__ == "__main__":
    main()

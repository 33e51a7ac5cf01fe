#!/usr/bin/env python3
"""One statement of terms: the dataset's page, the API, the request form and both sides of the inbox."""
from __future__ import annotations

import json
import pathlib
import re
import sys
import types
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page  # noqa: E402
from inboxing import FIELDS, InboxSite, send_request  # noqa: E402
from runner import run_tests  # noqa: E402

ODRL = "http://www.w3.org/ns/odrl/2/"
EAC = ["BI", "CD", "KE", "RW", "SO", "SS", "TZ", "UG"]


def rule(left: str, operator: str, values: list[str]) -> dict[str, Any]:
    return {ODRL + "action": {"@id": ODRL + "use"}, ODRL + "constraint": {
        ODRL + "leftOperand": {"@id": ODRL + left}, ODRL + "operator": {"@id": ODRL + operator},
        ODRL + "rightOperand": values}}


def record(name: str, **fields: Any) -> dict[str, Any]:
    return {"id": name, "listing": {"title": {"en": f"Cargo {name}"}, **fields}}


def sold(fee: str = "KES 900 <i>monthly</i>", places: tuple[str, ...] = (*EAC, "FJ"), **fields: Any) -> dict[str, Any]:
    policy = {"@type": ODRL + "Set", ODRL + "conflict": {"@id": ODRL + "prohibit"},
              ODRL + "permission": rule("purpose", "isAnyOf", ["research"]),
              ODRL + "prohibition": [rule("purpose", "isAnyOf", ["ai training"]),
                                     rule("spatial", "isNoneOf", list(places))]}
    return record("sold", accessRights="restricted", policy=[policy], rights={"en": "Delete it after use."}, extra={
        "accessFee": fee, "contractRequired": True, "personalData": False, "sampleURL": "https://example.org/s.csv"},
        **fields)


def portal(site: InboxSite) -> Browser:
    found = re.search(r"^http\W+(?:http://)?([\d.]+:\d+)", (site.dir / "addresses").read_text(), re.M)
    assert found
    return Browser(types.SimpleNamespace(address=found[1], url=f"http://{found[1]}"))  # type: ignore[arg-type]


def check_statement(page: Page) -> None:
    text = page.all(".terms")[0].text
    for words in ("On request", "KES 900 <i>monthly</i>", "East African Community", "Fiji", "A signed contract",
                  "Delete it after use.", "No personal data", "not legal advice"):
        assert words in text, (words, text)
    assert "Open the sample" in page.text if page.all("#data") else "View a sample" in text, page
    assert re.search(r"Permitted\s*Research\s*Prohibited\s*AI training\s*Ask", text) and "Uganda" not in text, text


def test_readers(site: InboxSite) -> None:
    reader = portal(site)
    check_statement(reader.get("/listing/nbs/sold"))
    terms = json.loads(reader.get("/api/v1/listings/nbs/sold").body)["terms"]
    assert terms["countries"] == {"rule": "only", "codes": sorted([*EAC, "FJ"])} and terms["contract"], terms
    assert terms["purposes"] == {"research": "permitted", "ai-training": "prohibited"}, terms
    assert "Prohibited: ai-training." in " ".join(site.fedcat("show", "nbs/sold").stdout.split())
    [script] = [one for one in reader.get("/listing/nbs/sold").html.split("<script") if "ld+json" in one[:40]]
    markup = json.loads(script[script.index(">") + 1:script.index("</script>")])
    assert markup["offers"]["eligibleRegion"] == terms["countries"]["codes"] and not markup["isAccessibleForFree"]
    assert markup["conditionsOfAccess"].startswith("On request.") and markup["usageInfo"]["text"] == terms["summary"]
    croissant = json.loads(reader.get("/listing/nbs/sold.croissant.json").body)
    assert all(croissant[key] == markup[key] for key in ("conditionsOfAccess", "usageInfo", "offers")), croissant
    buttons = {name: "/request?id=" in reader.get(f"/listing/nbs/{name}").html
               for name in ("sold", "imported", "reserved", "unsaid", "closed", "open")}
    assert [name for name, is_shown in buttons.items() if not is_shown] == ["closed", "open"], buttons
    assert site.requester().get("/request?id=closed").status == 404
    assert site.requester().post("/request?id=closed", FIELDS).status == 404 and not site.requests()


def test_warning(site: InboxSite) -> None:
    form = site.requester().get("/request?id=sold")
    marked = {option.attrs["value"]: option.text for option in form.all("option.prohibited")}
    assert marked["ai-training"] == "AI training (Prohibited)" and marked["BR"] == "Brazil (Prohibited)", marked
    assert not {"research", "education", "KE", "FJ"} & set(marked), marked
    page = send_request(site.requester(), "sold", category="ai-training")
    assert "prohibited: AI training" in page.text and "area: Kenya" not in page.text and not site.requests(), page
    assert "Kenya" not in [option.attrs["value"] for option in page.all("option.prohibited")]
    page = page.submit("Send anyway", {"country": "BR"})
    assert "area: Brazil" in page.text and not site.requests(), page
    status = page.submit("Send anyway")
    assert status.path.startswith("/status/") and len(site.requests()) == 1, status
    status.click("Withdraw and delete").form().submit()


def test_nothing_to_accept(site: InboxSite) -> None:
    cases: dict[str, dict[str, Any]] = {
        "fee": {"extra": {"accessFee": "KES 5"}}, "personal": {"extra": {"personalData": True}},
        "vague": {"license": "notspecified"}, "contract": {"extra": {"contractRequired": True}},
        "ruled": {"rights": {"en": "Delete it after use."}}, "licensed": {"license": "CC-BY-4.0"}}
    site.publish([record(name, accessRights="restricted", **fields) for name, fields in cases.items()])
    asking = [name for name in cases if site.requester().get("/request", {"id": name}).all("#accept")]
    assert asking == ["contract", "ruled", "licensed"], asking
    status = send_request(site.requester(), "fee", category="research")
    assert status.path.startswith("/status/") and "KES 5" in status.text and "ccepted" not in status.text, status


def test_links(site: InboxSite) -> None:
    site.publish([{**record("linked", accessRights="restricted"), "id": "a/b?c"}])
    before = set(site.requests())
    form, status = site.requester().get("/request", {"id": "a/b?c"}), send_request(site.requester(), "a/b?c")
    for page in form, status:
        assert "Cargo linked" in portal(site).get(page.link("Cargo linked")).all("h1")[0].text
    [path] = set(site.requests()) - before
    reply = "Get it at https://example.org/a?b&c. <b>Not</b> javascript:alert(1)"
    desk = site.sign_in("amina").get(f"/inbox/{path.stem}")
    desk = desk.submit("Grant access", {"message": reply}).browser.get(desk.url)
    for text in desk.all(".desk-text")[-1], status.browser.get(status.url).all("#status")[0].all(".typed")[0]:
        assert text.text == reply and [e.attrs["href"] for e in text.walk()] == ["https://example.org/a?b&c"], text


def test_requests(site: InboxSite) -> None:
    steward = site.sign_in("amina")

    def desk(change: dict[str, str]) -> tuple[Page, Page, dict[str, Any]]:
        before = set(site.requests())
        status = send_request(site.requester(), "sold", **change)
        if status.all("#send-anyway"):
            status = status.submit("Send anyway")
        [path] = set(site.requests()) - before
        return status, steward.get(f"/inbox/{path.stem}"), json.loads(path.read_text())

    form = site.requester().get("/request?id=sold")
    check_statement(form)
    refused = form.submit("Send", {**FIELDS, "country": "Atlantis"})
    assert [a.attrs["href"] for a in refused.all(".error-summary")[0].all("a")] == ["#country", "#category", "#accept"]
    status, page, stored = desk({"country": "KE"})
    assert (stored["country"], stored["category"], stored["entry"]) == ("Kenya", "research", 1), stored
    assert not page.all(".conflict") and "Conflicts" not in steward.get("/inbox").text
    for side in desk({"country": "BR", "category": "ai-training"})[:2]:
        assert "prohibited: AI training" in side.text and "area: Brazil" in side.text, side
    assert side.form("Send the reply").element.all(".conflict") and "Conflicts" in steward.get("/inbox").text
    before = site.requests()
    unseen = site.requester().post("/request?id=sold", {**FIELDS, "category": "research", "accept": "yes"})
    assert unseen.status == 409 and site.requests() == before, unseen

    answers = {**FIELDS, "category": "research", "accept": "yes"}
    site.publish([sold(description={"en": "Only the description is new."})])
    assert form.submit("Send", answers).path.startswith("/status/")
    site.publish([sold("KES 2000", ("FJ",))])
    again = form.submit("Send", {**answers, "period": "A week"})
    assert again.status == 409 and "KES 2000" in again.text and "accept" not in again.form("Send").fields, again
    for side in status, page:
        side = side.browser.get(side.url)
        check_statement(side)
        assert "now has different terms" in side.text and side.all(".conflict"), side
    site.fedcat("withdraw", "sold", "--erase")
    for side in status, page:
        side = side.browser.wait(side.url, lambda page: "Cargo sold" not in page.text)
        assert "is no longer stored" in side.text and "KES" not in side.text, side


def test_source(site: InboxSite) -> None:
    def run(extra: dict[str, Any]) -> dict[str, Any]:
        dataset = {"identifier": "fed", "title": "Cargo fed", "description": "Weekly", "accessLevel": "public", **extra}
        (site.work / "data.json").write_text(json.dumps({"dataset": [dataset]}))
        site.fedcat("publish", site.work / "data.json", "--source", "feed", status=None)
        [hit] = site.json("search", "fed")["hits"]
        terms = site.json("show", f"nbs/{hit['id']}")["terms"]
        return {key: terms.get(key) for key in ("fee", "contract", "personal_data")}

    marked = run({"accessFee": "KES 5", "contractRequired": True, "personalData": True})
    assert marked == run({}) == {"fee": "KES 5", "contract": True, "personal_data": True}, marked
    assert run({"contractRequired": False}) == {**marked, "contract": False}


def main() -> None:
    files = [{"downloadURL": "https://example.org/a.csv"}]
    with InboxSite() as site:
        site.publish([sold(), record("imported", accessRights="non-public"), record("unsaid"),
                      record("reserved", license="All rights reserved", distribution=files),
                      record("closed", accessRights="non-public", extra={"requestsClosed": True}),
                      record("open", license="CC0-1.0", distribution=files)])
        site.fedcat("member", "set", "--inbox", site.ready["inbox"])
        run_tests(site=site, in_order=True)


main()

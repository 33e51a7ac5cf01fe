#!/usr/bin/env python3
"""What Remove personal data does to requests and uploads."""
from __future__ import annotations

import json
import pathlib
import sys
from typing import Any

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Page, wait_for  # noqa: E402
from hosted.kept_member import publish  # noqa: E402
from runner import run_tests  # noqa: E402
from uploading import review, settle  # noqa: E402
from usual.federation import OPEN, REVIEW, Company, Server, lone_host  # noqa: E402

NAME = "Jane Example"
ROWS = f"ID,Title,Description\ns1,Ships,By {NAME}\ns2,Fuel,Litres\n"


def upload(company: Company, text: str, name: str = "list.csv") -> Page:
    return settle(company.get("/upload").submit("Upload and continue", files={"file": (name, text.encode())}))


def search(company: Company) -> Page:
    return company.get("/personal-data").submit("Search", {"text": NAME})


def has_name(folder: pathlib.Path) -> bool:
    try:
        return any(NAME.encode() in path.read_bytes() for path in folder.rglob("*") if path.is_file())
    except FileNotFoundError:
        return True  # the editor is still cleaning


def test_requests_keep_their_terms(host: Server, ferries: Company) -> None:
    inbox = host.dir / "editor/hosted/ferries/inbox"

    def request(name: str) -> Any:
        return next(one for path in inbox.glob("*.json") if (one := json.loads(path.read_bytes()))["listing"] == name)

    for name, title, description, rights in (("ports", f"Ports {NAME}", "Calls", "No resale."),
                                             ("crews", "Crews", f"By {NAME}", "No resale."),
                                             ("tides", "Tides", "Heights", f"No resale. Credit {NAME}"),
                                             ("winds", "Winds", "Speeds", "No resale.")):
        publish(ferries.get("/listing/new").submit(REVIEW, {
            "id": name, "/title/en": title, "/description/en": description, "/rights/en": rights,
            "/terms/access": "request"}))
        ferries.receive_request(name, "Buyer")
    found = search(ferries)
    assert "Buyer · Tides · 20" in found.all("#place-titles")[0].text, found
    removal = found.submit(REVIEW)
    assert len(removal.all(".alert")) == 1 and "older versions of 3 datasets" in removal.text, removal
    assert publish(removal).all("#removed")
    publish(ferries.erase("winds"))
    wait_for(lambda: request("winds")["erased"], "the later erasure")
    host.stop_editor()  # this ends the cleaning
    for name in "ports", "crews", "tides":
        assert request(name)["title"].strip() == name.title() and "No resale." in request(name)["terms_copy"]
    assert not has_name(inbox)
    host.start_editor()
    ferries.sign_in()
    publish(ferries.erase("ports"))
    wait_for(lambda: request("ports")["erased"], "the erasure of a cleaned request")
    assert not request("ports").get("terms_copy") and not request("crews")["erased"]


def test_open_uploads(host: Server, ferries: Company) -> None:
    ana = ferries.add_colleague("ana")
    ferries.post("/two-people")
    unanswered = upload(ferries, ROWS)
    submitted = review(upload(ferries, f"Code,Name,Summary\nt1,Tides,By {NAME}\nt2,Winds,Speeds\n", "other.csv"))
    submitted.submit("Submit for approval")
    found = search(ferries)
    assert "An unpublished upload is discarded" in found.all("#place-drafts")[0].text, found
    removal = found.submit(REVIEW)
    removal.submit("Submit for approval")
    publish(ana.get(removal.path))
    assert ferries.browser.get(unanswered.path).status == 404
    assert not has_name(host.dir / "editor")
    page = ferries.browser.get(submitted.path + "/columns")
    assert "The file was deleted" in page.text and "Read the file again" not in page.text, page


def test_the_same_list_again(host: Server, ferries: Company) -> None:
    publish(review(upload(ferries, ROWS)))
    publish(search(ferries).submit(REVIEW))
    page = review(upload(ferries, ROWS + "s3,Tides,Heights\n"))
    assert has_name(host.dir / "editor")
    assert publish(page).all(".success")
    wait_for(lambda: not has_name(host.dir / "editor"), "the cleaning of the published draft")
    assert ferries.listing("s3")


def test_a_renamed_file_only_gets_a_new_link(host: Server, ferries: Company) -> None:
    page = ferries.get("/listing/file").submit("Upload", files={"file": (f"{NAME} notes.csv", b"year,n\n2020,12\n")})
    publish(page.submit(REVIEW, {"id": "survey", "/title/en": "Survey", **OPEN}))
    files = search(ferries).submit(REVIEW).all("#attached")[0].all("li")
    assert [one.attrs["data-effect"] for one in files] == ["moved"]


run_tests(lone_host, fresh=True)

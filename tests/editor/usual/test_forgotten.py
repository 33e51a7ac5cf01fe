#!/usr/bin/env python3
"""An upload publishes nothing private after the decisions about its list were lost, by a restore or with its source."""
from __future__ import annotations

import json
import pathlib
import subprocess
import sys
from datetime import datetime
from typing import Any

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, Page  # noqa: E402
from hosted.kept_member import publish  # noqa: E402
from runner import run_tests  # noqa: E402
from uploading import review, settle, tick  # noqa: E402
from usual.federation import REVIEW, Company, Server, lone_host  # noqa: E402

LIST = ("ID,Title,Description,Access,Price,Link,Keywords,Owner,Notes\n"
        "s1,Ships,Ship positions,On request,EUR 5,https://ferries.example/secret1,secret2,Secret desk,secret3\n"
        "s2,Secret merger,Its target,On request,EUR 5,,secret2,Secret desk,secret3\n"
        "s3,Ports,Calls by secret agent,On request,EUR 5,,secret2,Secret desk,secret3\n"
        "s4,Fuel,Litres by month,On request,EUR 5,,secret2,Secret desk,secret3\n")
NEW_ROW = "s5,Tides,Ask the secret agent,On request,EUR 5,,,,\n"
IGNORES_NOTES = {"use-8": "omit"}
LOST = "Earlier decisions about this list may be lost"


def upload(company: Company, text: str, name: str = "list.csv") -> Page:
    return settle(company.get("/upload").submit("Upload and continue", files={"file": (name, text.encode())}))


def choose(page: Page, action: str, name: str) -> Page:
    values = (button.attrs.get("value", "") for button in page.all("button"))
    choice = next(value for value in values if value.startswith(f"{action} ") and value.endswith(f" {name}"))
    return page.browser.post(page.path + "/rows", {**page.form("/rows").fields, "choice": choice})


def publish_list(company: Company) -> None:
    page = review(upload(company, LIST), {f"use-{column}": "omit" for column in (6, 7, 8)})
    publish(choose(page, "out", "s2"))
    publish(company.edit("s1", {"/landingPage": ""}))


def assert_private(host: Server) -> None:
    public = host.fedcat("export", "--format", "native").stdout
    assert "Ships" in public and "secret" not in public.lower(), public


def lose_host(host: Server, company: Company) -> None:
    host.lose_disk(host.work / "night")
    company.sign_in()


def test_list_from_after_the_backup(host: Server, ferries: Company) -> None:
    publish(review(upload(ferries, "Title,Description\nCrews,Shifts on board\n", "first.csv")))
    host.fedcat("backup", host.work / "night")  # the next list gets a prefix, which the restore forgets
    page = review(upload(ferries, LIST), {f"use-{column}": "omit" for column in (6, 7, 8)})
    prefix = next(one.attrs["value"] for one in page.all("button") if one.attrs.get("value", "").endswith("s1"))
    prefix = prefix.split()[-1].removesuffix("s1")
    publish(choose(page, "out", prefix + "s2"))
    publish(ferries.edit(prefix + "s1", {"/landingPage": ""}))
    publish(ferries.erase(prefix + "s3"))
    lose_host(host, ferries)
    page = upload(ferries, LIST)
    assert "New source" in page.text and LOST in (page := review(page, IGNORES_NOTES)).text, page
    assert "Restriction no longer stated" not in page.text, page
    publish(page)
    publish(review(upload(ferries, LIST.replace("by month", "by week"))))
    assert "by week" in str(ferries.listing(prefix + "s4"))
    assert_private(host)
    publish(ferries.get("/sources/list").forms[-1].submit())
    publish(review(upload(ferries, LIST), IGNORES_NOTES))
    assert_private(host)


def test_removed_source(host: Server, ferries: Company) -> None:
    publish_list(ferries)
    publish(ferries.erase("s3"))
    for name in ("list.csv", "other.csv"):
        publish(ferries.get("/sources/list").forms[-1].submit())
        assert "These remarks may say" in (page := upload(ferries, LIST, name)).text, page
        publish(review(page, IGNORES_NOTES))
        assert_private(host)
        assert "EUR 5" in str(ferries.listing("s4"))


def test_upload_in_the_second_of_an_erasure(host: Server, ferries: Company) -> None:
    """The times do not show which came first. Only the earlier upload is discarded."""
    publish_list(ferries)
    publish(ferries.get("/sources/list").forms[-1].submit())
    earlier = upload(ferries, LIST, "earlier.csv").path
    publish(ferries.erase("s3"))
    later = upload(ferries, LIST, "later.csv").path
    host.halt()
    erased_s = int(datetime.fromisoformat(host.json("log", "ferries/s3")["versions"][0]["time"]).timestamp())
    for file in (host.dir / "editor").rglob("draft.json"):
        file.write_text(json.dumps(json.loads(file.read_bytes()) | {"created_s": erased_s}))
    host.run()
    ferries.sign_in()
    ferries.browser.wait(earlier, lambda page: page.status == 404)
    publish(review(ferries.browser.get(later), IGNORES_NOTES))
    assert_private(host)


def test_text_removed_after_the_backup(host: Server, ferries: Company) -> None:
    publish_list(ferries)
    draft = ferries.edit("s3", {"/version": "2"}).path
    host.fedcat("backup", host.work / "night")
    publish(ferries.get("/personal-data").submit("Search", {"text": "secret agent"}).submit(REVIEW))
    lose_host(host, ferries)
    ferries.browser.wait(draft, lambda page: page.status == 404)
    assert "A draft was discarded because of an erasure" in ferries.get("/audit").text
    publish(review(upload(ferries, LIST.replace("month", "year"))))  # an update without new rows confirms nothing
    for period in ("week", "day"):  # the row goes on waiting after a publication
        text = LIST.replace("month", period) + NEW_ROW
        assert LOST in (page := review(upload(ferries, text))).text, page
        publish(page)
        assert_private(host)
    publish(choose(settle(choose(review(upload(ferries, text)), "out", "s5")), "keep", "s4"))
    assert LOST not in review(upload(ferries, text)).text
    text += "s6,Winds,Speeds,On request,EUR 5,,,,\n"
    publish(choose(review(upload(ferries, text)), "in", "s6"))
    publish(review(upload(ferries, text + "s7,Waves,Heights,On request,EUR 5,,,,\n")))
    assert ferries.listing("s6") and ferries.listing("s7")
    assert_private(host)


def test_changed_row_with_a_text_removed_after_the_backup(host: Server, ferries: Company) -> None:
    publish_list(ferries)
    host.fedcat("backup", host.work / "night")
    publish(ferries.get("/personal-data").submit("Search", {"text": "secret agent"}).submit(REVIEW))
    lose_host(host, ferries)
    text = LIST.replace("Ship positions,On request,EUR 5", "Ask the secret agent,On request,EUR 9 to the secret agent")
    page = review(upload(ferries, text.replace("month", "week")))
    assert LOST in page.text and "erased text" not in page.text, page
    publish(choose(page, "take", "s4"))
    publish(review(upload(ferries, text.replace("month", "day"))))
    assert "by day" in str(ferries.listing("s4"))
    assert_private(host)


def contract(**columns: str) -> str:
    lines = (f"      - {{name: {name}, description: {text}}}\n" for name, text in columns.items())
    return ("apiVersion: v3.1.0\nkind: DataContract\nid: s1\nname: Ships\nversion: 1\nstatus: active\n"
            "schema:\n  - name: trips\n    properties:\n" + "".join(lines))


def test_contract_after_a_lost_removal(host: Server, ferries: Company) -> None:
    columns = {"port": "Set by the secret agent", "deck": "Level", "crew": "Names"}
    publish(review(upload(ferries, contract(**columns), "list.yaml")))
    host.fedcat("backup", host.work / "night")
    publish(ferries.get("/personal-data").submit("Search", {"text": "secret agent"}).submit(REVIEW))
    lose_host(host, ferries)
    text = contract(**columns | {"deck": "Storey"})
    page = review(tick(upload(ferries, text, "list.yaml"), {"trips.crew": False}))
    question = page.all("li.question")[0].text
    assert LOST in question and "Storey" in question and "Set by" not in question, page
    publish(page)
    assert "Level" in (public := str(ferries.listing("s1"))) and "crew" not in public, public
    publish(choose(review(upload(ferries, text, "list.yaml")), "take", "s1"))
    assert "Storey" in str(ferries.listing("s1"))
    assert_private(host)


def test_removed_source_of_a_contract(host: Server, ferries: Company) -> None:
    text = contract(port="Harbour", crew="Secret names")
    publish(review(tick(upload(ferries, text, "list.yaml"), {"trips.crew": False})))
    publish(ferries.get("/sources/list").forms[-1].submit())
    publish(review(upload(ferries, text, "list.yaml")))
    assert "Harbour" in str(ferries.listing("s1"))
    assert_private(host)


def run(host: Server, rows: str, *options: str) -> Any:
    """Publish the host's own list as a script would."""
    (host.work / "list.csv").write_text("ID,Title,Access,Keywords\ns1,Ships,Public,\n" + rows)
    return json.loads(host.fedcat("publish", host.work / "list.csv", "--source=list", "--yes", "--json", *options,
                                  status=None).stdout)


def test_unattended_run_after_a_column_was_omitted(host: Server) -> None:
    run(host, rows := "s2,Ports,Public,secret2\ns3,Fuel,Public,\n", "--accept-layout")
    host.fedcat("backup", host.work / "night")
    run(host, rows, "--map=Keywords=omit")
    host.lose_disk(host.work / "night")
    rows = rows.replace("Fuel,Public,", "Fuel,Public,secret3") + "s4,Tides,Public,secret4\n"
    for _ in range(2):
        assert run(host, rows)["waiting"] == 2
        assert_private(host)
    assert run(host, rows, "--map=Keywords=omit")["waiting"] == 1
    assert run(host, rows, "--release=s4")["new"] == 1
    assert run(host, rows + "s5,Winds,Public,secret5\n")["new"] == 1
    assert_private(host)


def prune(host: Server) -> None:
    host.halt()
    subprocess.run([BUILD / "tests/cli/flip", host.dir / "store", "prune"], check=True)
    host.run()


def test_pruning_hides_neither_a_removal_nor_its_confirmation(host: Server) -> None:
    run(host, "s2,Ports,Public,secret2\n", "--accept-layout")
    host.fedcat("backup", host.work / "night")
    run(host, rows := "s2,Ports,Public,\n")
    host.lose_disk(host.work / "night")
    prune(host)
    for keyword in ("secret2", "litres"):
        assert run(host, rows + f"s3,Fuel,Public,{keyword}\n")["waiting"] == 1
        assert_private(host)
    assert run(host, rows + "s3,Fuel,Public,litres\n", "--release=s3")["new"] == 1
    run(host, rows := rows + "s3,Fuel,Public,\n")
    prune(host)
    assert run(host, rows + "s4,Tides,Public,\n")["new"] == 1


def test_unattended_run_after_a_value_became_private(host: Server) -> None:
    run(host, rows := "s2,Secret merger,On request,\n", "--accept-layout")
    host.fedcat("backup", host.work / "night")
    assert run(host, rows, "--answer=value:Access=On request=private")["withdrawn"] == 1
    host.lose_disk(host.work / "night")
    assert run(host, rows)["waiting"] == 1
    assert_private(host)


def test_erasure_does_not_wait(host: Server) -> None:
    run(host, "s2,Ports of the secret agent,Public,calls\n", "--accept-layout")
    host.fedcat("backup", host.work / "night")
    run(host, "s2,Ports of the secret agent,Public,\n")
    host.lose_disk(host.work / "night")
    run(host, "s2,Ports,Public,\n", "--erase-older")
    assert_private(host)


def test_unattended_run_after_additions_and_a_manual_withdrawal(host: Server) -> None:
    run(host, "s2,Ports,Public,\ns3,Fuel,Public,\n", "--accept-layout")
    host.fedcat("backup", host.work / "night")
    run(host, rows := "s2,Ports,Public,calls\ns3,Fuel,Public,\ns4,Tides,Public,\n")
    host.fedcat("withdraw", "s3")
    host.lose_disk(host.work / "night")
    assert run(host, rows + "s5,Winds,Public,\n")["new"] == 1


def test_restore_without_later_publications_asks_nothing(host: Server, ferries: Company) -> None:
    publish_list(ferries)
    host.fedcat("backup", host.work / "night")
    ferries.get("/member").submit("Publish the details", {"contact": "agent@ferries.example"})
    lose_host(host, ferries)
    assert LOST not in (page := review(upload(ferries, LIST + NEW_ROW))).text and "New dataset" in page.text, page
    for text, is_found in (("agent@ferries", True), ("secret agent", False)):
        assert bool(ferries.get("/personal-data").submit("Search", {"text": text}).all("#in-details")) == is_found


def test_restore_in_place_asks_nothing(host: Server, ferries: Company) -> None:
    publish_list(ferries)
    host.fedcat("backup", host.work / "night")
    publish(ferries.withdraw("s4"))
    host.restore_over(host.work / "night")
    ferries.sign_in()
    assert LOST not in (page := review(upload(ferries, LIST + NEW_ROW))).text and "New dataset" in page.text, page


def test_removed_link_that_changes(host: Server, ferries: Company) -> None:
    publish_list(ferries)
    for period in ("week", "day"):
        page = review(upload(ferries, LIST.replace("secret1", "secret-" + period).replace("month", period)))
        assert "comes from an edit or an Undo" in page.text, page
        publish(page)
        assert "distribution" not in ferries.listing("s1")


run_tests(lone_host, fresh=True)

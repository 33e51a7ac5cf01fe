#!/usr/bin/env python3
"""A list without ids, whose erased and private rows are renamed, and whose column of notes disappears."""
import pathlib
import sys
from typing import Any

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page, Site  # noqa: E402
from review.reviewing import ids, press  # noqa: E402
from runner import run_tests  # noqa: E402
from upload.answering import new_site, titles  # noqa: E402
from uploading import listings, publish, review, settle, upload  # noqa: E402

ACCOUNTS, EMAILS, BANKS = "Accounts of 230M companies", "100 million hashed emails", "Ratings of banks"
OTHERS = ["Tide tables", "Port calls", "Truck rates", "Rail slots", "Air cargo", "Fuel prices"]
RENAMED = [ACCOUNTS + " (2027)", EMAILS.replace("100", "120")]


def table(*rows: str, notes: dict[str, str] | None = None, price: str = "$10") -> bytes:
    lines = [["Title", "Price", "Notes"],
             *([row, price if row == BANKS else "$5", (notes or {}).get(row, "")] for row in (*rows, *OTHERS))]
    return "".join(",".join(line[:2 if notes is None else 3]) + "\n" for line in lines).encode()


def update(user: Browser, content: bytes) -> Page:
    return review(upload(user, "list.csv", content))


def run(site: Site, content: bytes, *options: str) -> Any:
    (path := site.dir.parent / "list.csv").write_bytes(content)
    return site.json("publish", path, "--source=list", *options)


def id_of(site: Site, title: str) -> str:
    [found] = (name for name, other in titles(site).items() if other == title)
    return found


def withhold(site: Site, user: Browser) -> list[str]:
    names = [id_of(site, title) for title in (ACCOUNTS, EMAILS)]
    publish(update(user, table(ACCOUNTS, EMAILS, notes={EMAILS: "Confidential"})))
    site.fedcat("withdraw", names[0], "--erase")
    assert set(titles(site).values()) == set(OTHERS)
    return names


def test_renamed_rows_wait_in_every_review(site: Site, amina: Browser) -> None:
    publish(update(amina, table(ACCOUNTS, EMAILS)))
    withhold(site, amina)
    for added in ["Bus stops"], ["Bus stops", "Wind speeds"]:
        page = update(amina, table(*RENAMED, *added))
        assert len(ids(page, "held")) == 2 and "was erased" in page.text and not ids(page, "renamed"), page
        publish(page)
        assert set(titles(site).values()) == {*OTHERS, *added}
        assert "need your decision" in amina.get("/").text
    page = update(amina, table(*RENAMED, *added))
    publish(press(page, "in", "held"))  # which never includes an erased row
    assert set(titles(site).values()) == {*OTHERS, *added, RENAMED[1]}
    page = update(amina, table(*RENAMED, *added))
    publish(press(page, "in", "held", ids(page, "held")[0]))
    assert set(titles(site).values()) == {*OTHERS, *added, *RENAMED}


def test_renamed_rows_wait_in_every_run(site: Site, amina: Browser) -> None:
    publish(update(amina, table(ACCOUNTS, EMAILS)))
    erased, private = withhold(site, amina)
    for _ in range(2):
        asked = {one["reason"]: one for one in run(site, table(*RENAMED, "Bus stops"))["questions"]}
        assert {key: one["like"] for key, one in asked.items()} == {"like_erased": erased, "like_withheld": private}
        assert set(titles(site).values()) == {*OTHERS, "Bus stops"}
    run(site, table(*RENAMED), f"--answer={asked['like_withheld']['name']}=accept",
        f"--answer={asked['like_erased']['name']}=refuse")
    assert not run(site, table(*RENAMED)).get("questions")
    assert set(titles(site).values()) == {*OTHERS, "Bus stops", RENAMED[1]}


def ask_about_banks(site: Site, user: Browser) -> str:
    publish(update(user, table(BANKS)))
    publish(update(user, table(BANKS, notes={BANKS: "Confidential - special price for Acme"}, price="$7")))
    return id_of(site, BANKS)


def review_without_notes(site: Site, user: Browser) -> Page:
    name = ask_about_banks(site, user)
    for added in "Bus stops", "Wind speeds", "Sea levels":
        page = update(user, table(BANKS, added, price="$12"))
        assert ids(page, "waiting") == [name] and "special price for Acme" in page.text and "$12" in page.text, page
        if added != "Sea levels":
            publish(page)
        assert listings(site)[name]["extra"]["accessFee"] == "$10" and "needs your decision" in user.get("/").text
    return page


def test_a_question_outlasts_its_column_until_it_is_accepted(site: Site, amina: Browser) -> None:
    publish(review(settle(review_without_notes(site, amina).submit("Publish this row"))))
    assert listings(site)[id_of(site, BANKS)]["extra"]["accessFee"] == "$12"
    assert "needs your decision" not in amina.get("/").text
    assert not run(site, table(BANKS, price="$13")).get("questions")
    assert listings(site)[id_of(site, BANKS)]["extra"]["accessFee"] == "$13"


def test_a_question_outlasts_its_column_until_it_is_refused(site: Site, amina: Browser) -> None:
    page = review_without_notes(site, amina)
    [button] = (one for one in page.all("button") if one.attrs.get("name") == "refusals")
    publish(review(settle(page.form("/columns").submit({"refusals": button.attrs["value"]}))))
    assert BANKS not in titles(site).values() and "needs your decision" not in amina.get("/").text
    assert not run(site, table(BANKS, price="$13")).get("questions") and BANKS not in titles(site).values()


def test_a_run_keeps_asking_too(site: Site, amina: Browser) -> None:
    name = ask_about_banks(site, amina)
    for _ in range(2):
        assert [one["name"] for one in run(site, table(BANKS, price="$12"))["questions"]] == [f"row:{name}"]
        assert listings(site)[name]["extra"]["accessFee"] == "$10"
    run(site, table(BANKS, price="$12"), f"--answer=row:{name}=accept")
    assert listings(site)[name]["extra"]["accessFee"] == "$12"


if __name__ == "__main__":
    run_tests(new_site, fresh=True)

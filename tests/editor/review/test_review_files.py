#!/usr/bin/env python3
"""Attached files in the review, on approval, in Undo, and in changes that do not concern them."""
from __future__ import annotations

import hashlib
import io
import json
import pathlib
import sys
from typing import Any

import openpyxl

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import SECRET_HEADER, USER_HEADER, Browser, Page  # noqa: E402
from inboxing import InboxSite  # noqa: E402
from runner import run_tests  # noqa: E402
from hosted.enrolling import SPEC, accept, run_suggestion  # noqa: E402
from review.reviewing import undo  # noqa: E402
from hosted.kept_member import admit_lab, finish  # noqa: E402
from uploading import listings, publish, review as go_on, upload  # noqa: E402

CC_BY = "https://creativecommons.org/licenses/by/4.0/"
FIRST = b"well,<b>phone</b>,email\nW1,+265 991 234 567,ann@example.org\nW2,+265 888 765 432,\n"
SECOND = b"well,depth\nW1,42\nW2,38\nW3,55\n"
THIRD = b"well,depth\nW9,7\n"


def add(user: Browser, title: str, content: bytes, base: str = "") -> Page:
    form = user.get(f"{base}/listing/file").submit("Upload", files={"file": (f"{title.lower()}.csv", content)})
    headings = {one.attrs["name"]: "yes" for one in form.all("#field-files")[0].all("input")
                if one.attrs.get("type") == "radio"}
    values = {**headings, "id": title.lower(), "/terms/access": "open", "/license": CC_BY}
    review = form.form("review").submit(values, button="review")
    assert review.all("#decision"), review
    return review


def replace(user: Browser, content: bytes) -> Page:
    page = user.get("/listing", {"id": "wells"}).submit("Replace the file")
    page = page.submit("Upload", files={"file": ("new.csv", content)})
    if "Keep the column depth" in page.text:
        page = page.submit("Keep the column depth")
    return page.form("review").submit(button="review")


def digest(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()


def stored(site: InboxSite, content: bytes) -> list[pathlib.Path]:
    return list(site.dir.glob(f"editor/**/files/*/{digest(content)}"))


def pending(site: InboxSite) -> list[pathlib.Path]:
    return list(site.dir.glob("editor/**/drafts/*/file-data-*"))


def effects(review: Page) -> list[str]:
    return [row.attrs["data-effect"] for section in review.all("#attached") for row in section.all("li")]


def attached(site: InboxSite, key: str = "wells") -> Any:
    [file] = [one for one in listings(site)[key].get("distribution", []) if "/files/" in one["downloadURL"]]
    return file


def served(site: InboxSite, url: str) -> bytes | None:
    response = site.requester().get(url)
    assert response.status in (200, 404, 410), response
    return response.body if response.status == 200 else None


def restart(site: InboxSite, *options: str) -> None:
    site.stop_editor()
    site.start_editor("--inbox-listen", site.ready["inbox_listen"], *options)


def refuse(review: Page) -> Page:
    page = review.browser.post(review.path + "/publish", review.form("/rows").fields)
    assert page.status >= 400, page
    return page


def set_terms(user: Browser, terms: str) -> Page:
    form = user.get("/listings").submit("Change", {"id": ["wells"]}).submit("accessRights")
    return form.submit("Review changes", {"/accessRights": terms})


def withdraw(user: Browser) -> None:
    review = user.get("/listing/withdraw", {"id": "wells"}).forms[-1].submit({"reason": "Outdated"})
    assert effects(review) == ["stopped"] and "wells.csv" in review.all("#attached")[0].text, review
    publish(review, {"number": "1"} if review.all("#number") else None)


def test_review(site: InboxSite, user: Browser) -> None:
    review = add(user, "Wells", FIRST)
    [section] = review.all("#attached")
    assert effects(review) == ["served"] and "Everything in this file becomes public" in section.text, review
    assert "2 rows" in section.text and "well · <b>phone</b> · email" in section.text, section.text
    assert [line.text for line in section.all(".personal")] == [
        "Telephone numbers in the column “<b>phone</b>”: 2", "Email addresses in the column “email”: 1"]
    assert not [one for one in review.all("a") if "/files/" in one.attrs.get("href", "")], "a link is not served yet"
    link = review.link("Download the file")
    file = site.sign_in("colleague", "editor").get(link)
    assert file.body == FIRST and file.headers["Content-Disposition"].startswith('attachment; filename="wells.csv"')
    assert [file.headers[name] for name in ("Content-Type", "X-Content-Type-Options", "Content-Security-Policy")] == [
        "application/octet-stream", "nosniff", "sandbox"]
    assert FIRST not in site.visitor().get(link).body
    assert user.get(link.replace(digest(FIRST), digest(SECOND))).path == review.path
    assert not stored(site, FIRST)
    publish(review)
    assert served(site, attached(site)["downloadURL"]) == FIRST and not pending(site)


def test_discarding(site: InboxSite, user: Browser) -> None:
    review = replace(user, SECOND)
    assert pending(site) and "not searched" not in review.text, review
    review.form("/discard").submit()
    assert not pending(site) and not stored(site, SECOND)


def test_unapproved(site: InboxSite, user: Browser) -> None:
    """A listing that names a pending file serves nothing, and a draft that has lost its file is not published."""
    review, wells = replace(user, SECOND), listings(site)["wells"]
    for path in pending(site):
        path.unlink()
    assert effects(user.get(review.path)) == ["missing"]
    assert "an attached file is missing" in refuse(review).text and listings(site)["wells"] == wells
    review.form("/discard").submit()

    review, url = replace(user, SECOND), attached(site)["downloadURL"]
    site.publish([{"id": "wells", "listing": json.loads(json.dumps(wells).replace(digest(FIRST), digest(SECOND)))}])
    assert attached(site)["checksum"]["value"] == digest(SECOND)
    assert SECOND not in site.requester().get(url).body
    review.form("/discard").submit()
    publish(undo(user))
    assert served(site, url) == FIRST


def test_undo(site: InboxSite, user: Browser) -> None:
    first = attached(site)
    publish(replace(user, SECOND))
    assert served(site, first["downloadURL"]) == SECOND
    review = undo(user)
    assert "download this file again" in review.text and review.click("Download the file").body == FIRST, review
    assert not review.all(".question") and "is waiting" not in review.text, review
    publish(review)
    assert attached(site) == first and served(site, first["downloadURL"]) == FIRST
    withdraw(user)
    assert served(site, first["downloadURL"]) is None
    review = undo(user)
    assert effects(review) == ["served"] and not review.all(".question"), review
    publish(review)
    assert attached(site) == first and served(site, first["downloadURL"]) == FIRST


def test_undo_of_restriction(site: InboxSite, user: Browser) -> None:
    """The file waits with the looser terms, and then returns with its profile."""
    first, form = attached(site), user.get("/listing", {"id": "wells"}).form("review")
    review = form.submit({"/terms/access": "request"}, button="review")
    assert effects(review) == ["stopped"], review
    assert "Scan results › Rows" in review.text and "Added Restricted" in review.text, review
    codes = "und:", "› und", "decimal", "hints", "_rows", "_cells"
    assert not [code for code in codes if code in review.text], review
    assert "› added" not in review.text and "access-right" not in review.text, review
    publish(review)
    review = undo(user)
    assert len(review.all(".question")) == 1 and effects(review) == [], review
    assert first["downloadURL"] in review.all(".question")[0].text, review
    review = review.submit("Use new terms")
    assert effects(review) == ["served"] and served(site, first["downloadURL"]) is None, review
    publish(review)
    assert attached(site) == first and served(site, first["downloadURL"]) == FIRST


def test_erasure_names_files(user: Browser) -> None:
    page = user.get("/listing/erase", {"id": "wells"})
    review = page.forms[-1].submit({"confirm": "on"})
    assert all("attached files are deleted" in one.text for one in (page, review)), review
    assert effects(review) == ["erased"], review
    review.form("/discard").submit()


def test_terms(site: InboxSite, user: Browser) -> None:
    first = attached(site)
    review = set_terms(user, "restricted")
    assert effects(review) == ["closed"], review
    publish(review)
    assert served(site, first["downloadURL"]) is None
    review = set_terms(user, "public")
    assert effects(review) == ["served"] and "download this file again" in review.text, review
    publish(review)
    assert attached(site) == first and served(site, first["downloadURL"]) == FIRST
    review = set_terms(user, "Partners only")
    assert effects(review) == ["unclear"] and "Nobody will be able to download" in review.text, review
    review.form("/discard").submit()


def test_workbook(site: InboxSite, user: Browser) -> None:
    first = attached(site)
    book, saved = openpyxl.load_workbook(io.BytesIO(user.get("/workbook/listings").body)), io.BytesIO()
    sheet = book.worksheets[0]
    sheet.cell(2, next(cell.column for cell in sheet[1] if "[modified]" in (cell.value or ""))).value = "2026-03-01"
    book.save(saved)
    review = go_on(upload(user, "book.xlsx", saved.getvalue()))
    assert not effects(review)
    publish(review)
    assert listings(site)["wells"]["modified"] == "2026-03-01" and attached(site) == first


def test_source(site: InboxSite, user: Browser) -> None:
    """The source first adopts the listing, and then changes its date and link."""
    first, path = attached(site), site.work / "list.csv"
    for month, options in ("04", ["--current-rules"]), ("05", []), ("06", ["--take-source", "wells"]):
        path.write_text("ID,Title,Modified,Licence,Access,Download URL\n"
                        f"wells,Wells,2026-{month}-01,CC BY 4.0,public,https://example.org/{month}.csv\n")
        site.fedcat("publish", path, "--source", "survey", "--prefix", "", "--accept-layout", "--yes", *options)
        wells = listings(site)["wells"]
        assert wells["modified"] == f"2026-{month}-01" and len(wells["distribution"]) == 2, wells
        assert attached(site) == first and served(site, first["downloadURL"]) == FIRST


def test_missing_file(site: InboxSite, user: Browser) -> None:
    """A file that a restore has lost prevents no other change, and Undo keeps its link."""
    first, [path] = attached(site), stored(site, FIRST)
    path.unlink()
    publish(user.get("/listings").submit("Change", {"id": ["wells"]}).submit("frequency")
            .submit("Review changes", {"/frequency": "annual"}))
    review = undo(user)
    assert not review.all("#deleted-files")
    publish(review)
    assert attached(site) == first


def test_undo_after_deletion(site: InboxSite, user: Browser) -> None:
    withdraw(user)
    review = undo(user)
    assert review.all("#deleted-files")[0].all("li")[0].text == "wells.csv" and not effects(review), review
    publish(review)
    assert [file["downloadURL"] for file in listings(site)["wells"]["distribution"]] == ["https://example.org/06.csv"]


def hosted_approver(site: InboxSite, member: str) -> Browser:
    """Give a hosted member a quota and an approver."""
    site.fedcat("editor", "invite", "ann", "--role", "approver", "--proxy", "--member", member)
    (site.dir / "editor/hosted" / member / "config").write_text("files-quota = 1M\n")
    restart(site)
    return Browser(site, {USER_HEADER: "ann", SECRET_HEADER: site.secret})


def test_kept_key(site: InboxSite) -> None:
    accept(site.visitor(), site.fedcat("host", "invite", SPEC).stdout).submit("Let your host keep the key")
    run_suggestion(site)
    content = THIRD + b"kept,1\n"
    ann = hosted_approver(site, "ngo")
    ann.get("/hosted/ngo/").submit("Continue")
    review = add(ann, "Pumps", content, "/hosted/ngo")
    assert "Changes published" in finish(review.form("/publish").submit()).text
    [file] = site.json("show", "ngo/pumps")["listing"]["distribution"]
    assert served(site, file["downloadURL"]) == content and not pending(site)


def test_retry(site: InboxSite) -> None:
    """The file is stored before a browser signs, and again if it is lost before the next attempt."""
    admit_lab(site)
    site.fedcat("host", "add", "lab")
    content = THIRD + b"browser,1\n"
    review = add(hosted_approver(site, "lab"), "Soils", content, "/hosted/lab")
    for _ in range(2):
        assert not stored(site, content)
        signing = review.form("/publish").submit()
        [path] = stored(site, content)
        review = signing.form("/stop").submit()
        assert "Publishing did not finish" in review.text, review
        path.unlink()


def test_two_people_and_quota(site: InboxSite, user: Browser) -> None:
    review, second = add(user, "Springs", THIRD), site.sign_in("second")
    restart(site, "--two-people", "yes", "--files-quota", "0")
    assert refuse(review).status == 403 and not stored(site, THIRD)
    assert "no room for the attached files" in refuse(second.get(review.path)).text
    assert "springs" not in listings(site)
    restart(site, "--two-people", "yes")
    publish(second.get(review.path))
    assert served(site, attached(site, "springs")["downloadURL"]) == THIRD


if __name__ == "__main__":
    with InboxSite("--files-quota", "1M", start=False) as shared:
        shared.start_node("--custody=on")
        shared.start_editor()
        shared.fedcat("member", "set", "--inbox", shared.ready["inbox"])
        run_tests(site=shared, user=shared.sign_in("steward"), in_order=True)

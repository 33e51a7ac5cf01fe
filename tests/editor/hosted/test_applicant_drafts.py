#!/usr/bin/env python3
"""A hosted applicant prepares drafts before its admission, and never gets another member's listings."""
from __future__ import annotations

import pathlib
import re
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Site  # noqa: E402
from runner import run_tests  # noqa: E402
from hosted.enrolling import Key  # noqa: E402
from hosted.applicant import Applicant  # noqa: E402


def test_waiting(site: Site) -> None:
    Applicant(site, "lab").prepare()
    ngo = Applicant(site, "ngo")
    page = ngo.prepare()
    draft, digest = page.path.rpartition("/")[2], page.form("/submit").fields["digest"]
    assert "2 New datasets" in page.text and "after the council" in page.all("#decision")[0].text, page
    assert not page.all("#publish-form")
    [name] = set(re.findall(r"id=(\w{4}-rice)", page.html))
    site.publish([{"id": name, "listing": {"title": {"en": "Rice only-nbs"}}}])
    pages = ngo.pages(draft, name)
    for path, one in (*pages.items(), *ngo.pages(draft).items()):
        assert one.status < 500 and b"only-nbs" not in one.body and b"only-lab" not in one.body, (path, one)
    for path in ("/", "/listings", "/listing/new", "/upload", "/workbook", "/colleagues", f"/drafts/{draft}/preview"):
        assert pages[path].status == 200 and pages[path].all("#awaits-admission"), pages[path]
        assert "Water Network" in pages[path].all("header")[0].text
    assert pages["/workbook/template"].body.startswith(b"PK")
    for action in ("publish", "rows"):
        ngo.post(f"/drafts/{draft}/{action}", digest=digest, enter="yes", number="1")
        assert ngo.get(f"/drafts/{draft}").all("#decision")
    ngo.admit(ngo.key)
    page = ngo.get(f"/drafts/{draft}")
    assert page.form("/publish").fields["digest"] == digest and not page.all("#awaits-admission"), page


def test_name_taken(site: Site) -> None:
    late, idle = Applicant(site, "late"), Applicant(site, "idle")
    draft = late.prepare().path.rpartition("/")[2]
    admitted = {one: Key(site, f"other-{one.name}") for one in (late, idle)}
    for one, key in admitted.items():
        one.admit(key)
        one.post("/key/ready", opened="yes")
        one.post("/key/next", key="")
        for path, page in one.pages(draft).items():
            is_personal = path.startswith(("/key", "/account", "/audit", "/settings", "/help"))
            assert page.all("#taken") or is_personal, (path, page)
        assert one.post("/key/ready", request=one.request(one.key)).all("#taken")

    # The admitted key turns out to be a colleague's.
    late.post("/key/ready", opened="yes", request=late.request(admitted[late]))
    assert late.get(f"/drafts/{draft}").all("#publish-form")

    # The council replaces the key. Naming the new key in advance is no proof of holding it.
    key = Key(site, "replacement")
    assert idle.post("/key/next", key=key.public.hex()).all("#taken")
    site.fedcat("charter", "propose", "--rotate", f"idle={key.public.hex()}", "--yes")
    for page in (idle.get("/"), idle.get("/inbox"), idle.post("/key/next", key=""), idle.post("/key/ready")):
        assert page.all("#taken"), page
    # The replaced key may have been stolen.
    assert idle.post("/key/ready", opened="yes", request=idle.request(admitted[idle])).all("#taken")
    idle.post("/key/join", request=idle.request(admitted[idle]))
    assert idle.get("/").all("#taken")
    assert "first dataset" in idle.post("/key/ready", opened="yes", request=idle.request(key)).text


def test_suspended(site: Site) -> None:
    one = Applicant(site, "paused")
    one.post("/key/join", request=one.request(one.key))
    one.admit(one.key)
    site.fedcat("charter", "propose", "--suspend", "paused", "--yes")
    for page in (one.get("/"), one.get("/key")):
        assert page.all("#barred") and "You can now publish" not in page.text, page
    assert [heading.text for heading in one.get("/").all("h1")] == ["Home"]
    site.fedcat("charter", "propose", "--readmit", "paused", "--yes")
    page = one.get("/")
    assert "You can now publish" in page.text and not page.all("#barred"), page


def test_mirror(site: Site) -> None:
    site.stop_editor()
    site.stop_node()
    (site.dir / "member.key").unlink()
    site.start_node()
    site.start_editor()
    page = site.sign_in("amina").get("/")
    assert page.status == 503 and page.all("h1")[0].text == "This server cannot publish", page


def main() -> None:
    with Site() as site:
        site.publish([{"id": name, "listing": {"title": {"en": "Rice only-nbs"}}}
                      for name in ("rice", "wells")])
        site.fedcat("hide", "nbs/wells", "--reason", "legal")
        run_tests(site=site, in_order=True)


if __name__ == "__main__":
    main()

"""One scenario for each way of publishing.  Most of them take the same changing list."""
from __future__ import annotations

import json
import re
import subprocess

from client import Browser, Page, wait_for
from files import OPTIONS, TABLE, File
from form.editing import REVIEW, edit
from hosted.two_keys import IN_BROWSER, KEPT
from review.reviewing import press, undo
from review.source_rows import control, prepare
from translator import Translator
from trial import Trial
from upload.book import Book

FIRST = """ID,Title,Description,Licence,Price,Download URL,Classification
1,Tide tables,Water levels by hour,CC BY 4.0,Free,https://example.org/tides.csv,Public
2,Freight rates,Rates by route,Proprietary,EUR 500,https://example.org/sold/rates.csv,Public
3,Port calls,Arrivals by day,CC BY 4.0,Free,https://example.org/calls.csv,Public
4,Pipe network,Length of the pipes,CC BY 4.0,Free,https://example.org/pipes.csv,Public
5,Wind speeds,Gusts at the pier,CC BY 4.0,Free,https://example.org/wind.csv,Public
6,Berth occupancy,Use of each berth,CC BY-NC 4.0,Free,https://example.org/berths.csv,Public
7,Customer debts,Open invoices,,,,Confidential
8,Crane moves,Lifts by shift,CC BY-NC 4.0,Free,https://example.org/cranes.csv,Public
9,Pilot hours,Hours by month,CC BY 4.0,Free,https://example.org/pilots.csv,Public
10,Buoy sites,Places of the buoys,CC BY 4.0,Free,https://example.org/buoys.csv,Public
"""
# Before this list, listing 1 is edited, 3 is withdrawn and 9 is erased.  The list has a conflict (1), a private
# row (4), a missing one (5), looser terms (6), absent terms (8), a copy of the erased row (11), an unknown value (12)
# and a new row (13).
SECOND = (re.sub(r"(?m)^(5|9),.*\n", "", FIRST).replace("Tide tables", "Tides")
          .replace("pipes.csv,Public", "pipes.csv,Confidential").replace("berth,CC BY-NC 4.0", "berth,CC BY 4.0")
          .replace("shift,CC BY-NC 4.0", "shift,")
          + "11,Pilot hours,Hours by month,CC BY 4.0,Free,https://example.org/pilots.csv,Public\n"
          + "12,Takeover targets,Firms to buy,CC BY 4.0,Free,,Mauve\n"
          + "13,Fog signals,Hours of fog,CC BY 4.0,Free,https://example.org/fog.csv,Public\n")
THIRD = FIRST.replace("Places of the buoys", "Positions of the buoys")  # the private and the missing row return
EDITED = "Tides of the harbour"
RESTRICTED = {"title": {"en": "Crew lists"}, "distribution": [{"downloadURL": "https://example.org/crews.csv"}],
              "accessRights": "http://publications.europa.eu/resource/authority/access-right/RESTRICTED"}
WITH_PASSWORD = {"title": {"en": "Dock plans"}, "landingPage": "https://guest:secret@example.org/docks"}
# A hosted member's scan refuses private addresses.  The trial's proxy itself answers for this one, which is reserved
# for documentation.
FILES = "http://192.0.2.1"
SPANISH = f"""id,title,description,download url,licence
arroz,Cosecha de arroz,Las toneladas de cada provincia y de cada mes,{FILES}/arroz.csv,CC BY 4.0
sal,Precios de la sal,Los precios en los mercados de la costa,{FILES}/sal.csv,CC BY 4.0
trigo,Ventas de trigo,Las ventas de los molinos de la ciudad,{FILES}/trigo.csv,CC BY 4.0
"""


def disturb(site: Trial) -> None:
    site.run("publish", site.native({"1": site.listing("1") | {"title": {"und": EDITED}}}))
    site.run("withdraw", "3")
    site.run("withdraw", "9", "--erase", "--yes")


def publish_lists(site: Trial, *options: str) -> None:
    answers = [f"--answer={one}" for one in ("change:1=accept", "change:8=refuse", "row:3=accept", "row:11=refuse")]
    site.run("publish", site.write(FIRST), *options)
    disturb(site)
    for table, *more in (SECOND, "--dry-run"), (SECOND,), (SECOND, *answers), (THIRD,):
        site.run("publish", site.write(table), "--withdraw-missing", *options, *more)


def plain(site: Trial) -> None:
    publish_lists(site)


def source(site: Trial) -> None:
    publish_lists(site, "--source", "list", "--accept-layout")
    site.run("publish", site.write(THIRD.replace("Gusts at the pier", "Gusts")), "--source=list", "--erase-older",
             "--yes")
    site.run("publish", site.write(THIRD, "copy.csv"), "--source=copy", "--accept-layout")


def native(site: Trial) -> None:
    site.run("publish", site.write(FIRST), "--source=list", "--accept-layout")
    withdrawn, erased = site.listing("3"), site.listing("9")
    disturb(site)
    listings = {"3": withdrawn, "copy": site.listing("5"), "like-erased": erased, "crews": RESTRICTED,
                "docks": WITH_PASSWORD, "untitled": {"version": "1"}, "fog": {"title": {"en": "Fog signals"}},
                "6": {key: value for key, value in site.listing("6").items() if key != "license"}}
    for options in ("--dry-run",), (), ("--answer=links=no",), ("--answer=links=yes", "--release=3"):
        site.run("publish", site.native(listings), *options)
    site.run("publish", site.native({"fog": {"title": {"en": "Fog"}}}), "--withdraw-missing", "--erase-older", "--yes")


def http_api(site: Trial) -> None:
    token = site.fedcat("token", "make", "job").stdout.strip()
    site.start()
    site.send("POST", "/api/v1/listings", FIRST, token)
    erased = site.listing("9")
    disturb(site)
    for name, listing in (("10", site.listing("10") | {"keyword": {"en": ["buoys"]}}), ("copy", erased),
                          ("crews", RESTRICTED), ("docks", WITH_PASSWORD), ("untitled", {"version": "1"})):
        site.send("PUT", f"/api/v1/listings/{name}", json.dumps(listing), token)
    site.send("DELETE", "/api/v1/listings/2", "", token)
    for table in SECOND, THIRD:
        site.send("POST", "/api/v1/listings?withdraw_missing=true", table, token)
    site.note_page(site.sign_in("amina"), "/history", "li.event")


def via(site: Trial) -> None:
    site.start()
    site.fedcat("host", "add", IN_BROWSER)
    url, runner = f"http://{site.http}", site.work / "runner"
    key = site.dir.parent / IN_BROWSER / "member.key"
    subprocess.run([site.build / "fedcat", "init", "--charter", url, "--key", key, "--dir", runner],
                   check=True, capture_output=True, env=site.environment)
    for table in FIRST, SECOND, THIRD:
        site.run("publish", site.write(table), "--source=list", "--accept-layout", "--withdraw-missing", "--via", url,
                 directory=runner)


def harvest(site: Trial) -> None:
    with open(site.dir / "config", "a") as config:
        config.write(f"\n[harvest list]\nurl = {site.server.url('list.csv')}\nprivate-addresses = yes\nrate = 6000\n")
    for table in FIRST, SECOND, THIRD:
        site.server.files["list.csv"] = File(table.encode())
        site.note("harvest", f"status {site.fedcat('harvest', '--once', status=None).returncode}")


def retitle(user: Browser, name: str, title: str) -> Page:
    form = edit(user, name)
    return form.submit(REVIEW, {control(form, "/title/"): title})


def make_drafts(site: Trial, user: Browser) -> None:
    site.approve("first upload", press(prepare(user, FIRST, "list.csv"), "out", "new", "10"))
    site.approve("form", retitle(user, "1", EDITED))
    site.approve("withdrawal", user.get("/listing/withdraw?id=3").submit(REVIEW, {"reason": "A mistake"}))
    site.approve("erasure", user.get("/listing/erase?id=9").submit(REVIEW, {"confirm": "on"}))
    site.approve("second upload", prepare(user, SECOND, "list.csv"))
    page = prepare(user, SECOND, "list.csv")
    for choice in ("take", "edited", "1"), ("keep", "absent", "8"), ("take", "loosened", "6"), ("take", "missing", "5"):
        page = press(page, *choice)
    site.approve("answers", page)
    site.approve("undo", undo(user))
    book = Book(user)
    book.cell("13", "fee").value = "EUR 5"
    book.add({"id": "ice", "title@und": "Ice reports"})
    site.approve("workbook", book.upload())
    site.approve("new listing", user.get("/listing/new").submit(
        REVIEW, {"id": "crews", "/title/en": "Crew lists", "/terms/access": "request"}))
    outdated = prepare(user, THIRD, "list.csv")
    site.approve("form during a review", retitle(user, "1", "Tide heights"))
    site.approve("outdated upload", outdated)
    site.approve("third upload", prepare(user, THIRD, "list.csv"))
    site.note_page(user, "/history", "li.event")


def editor(site: Trial) -> None:
    site.start()
    make_drafts(site, site.sign_in("amina"))
    site.run("publish", site.write(THIRD), "--source=list")


def serve_files(site: Trial, content: bytes = TABLE) -> None:
    site.server.files = {f"{FILES}/{name}.csv"[1:]: File(content) for name in ("arroz", "sal")}


def scan(site: Trial) -> None:
    site.start()
    site.run("publish", site.write(SPANISH), "--source=list", "--accept-layout")
    site.run("publish", site.native({"sal": site.listing("sal") | {"title": {"es": "Sal"}}}))
    serve_files(site)
    for options in ("--dry-run",), (), ():
        site.run("scan", *OPTIONS, "--tries=1", *options)
    site.run("publish", site.write(SPANISH.replace("Cosecha", "Siembra")), "--source=list")
    serve_files(site, TABLE + b"Mombasa,2025,3\n")
    site.run("scan", *OPTIONS, "--tries=1")
    user = site.sign_in("amina")
    site.approve("form", retitle(user, "arroz", "Arroz"))
    site.run("publish", site.write(SPANISH.replace("sal.csv", "salinas.csv")), "--source=list")
    site.note_page(user, "/history", "li.event")


def proposed(site: Trial, user: Browser, base: str = "") -> Page:
    """The review of the draft that a translation has left for the editor."""
    wait_for(lambda: not list(site.dir.glob("spool/run.*")), "the editor")
    [draft] = (path.parent.name for path in site.dir.glob(f"editor{base}/drafts/*/draft.json")
               if json.loads(path.read_text()).get("kind") == "translation")
    return user.get(f"/drafts/{draft}")


def translate(site: Trial) -> None:
    service = Translator()
    site.start()
    site.run("publish", site.write(SPANISH), "--source=list", "--accept-layout", "--lang=es")
    site.run("translate", "--to=en", *service.options)
    site.run("publish", site.write(SPANISH.replace("Cosecha", "Siembra")), "--source=list")
    for options in (), ("--again",), ("--remove",):
        site.run("translate", "--to=en", *service.options, *options)
    site.stop_editor()
    site.start_editor("--two-people=yes")
    site.run("translate", "--to=en", *service.options, "--watch=0")
    user = site.sign_in("amina")
    site.approve("translations", proposed(site, user))
    site.note_page(user, "/history", "li.event")


def revoke_changes(site: Trial) -> None:
    """Sign changes of every kind while a rotation is pending, which then revokes them."""
    site.start()
    site.run("publish", site.write(FIRST), "--source=list", "--accept-layout")
    site.fedcat("key", "rotate", "--after=1000000", "--output", site.work / "rotation")
    disturb(site)
    site.run("publish", site.write(SECOND), "--source=list", "--withdraw-missing")
    site.run("publish", site.native({"crews": RESTRICTED}), "--answer=links=yes")
    site.fedcat("charter", "submit", site.work / "rotation")
    wait_for(lambda: not (site.dir / "member.key.next").exists(), "the new key")
    site.halt()
    site.start()


def revoked(site: Trial) -> None:
    revoke_changes(site)
    site.run("revoked", "--sign", site.run("revoked")["digest"])
    site.run("publish", site.write(THIRD), "--source=list")


def revoked_draft(site: Trial) -> None:
    revoke_changes(site)
    site.approve("revoked changes", site.sign_in("amina").get("/revoked").submit(REVIEW))
    site.run("revoked")


def sign_in(site: Trial, member: str) -> Browser:
    company = site.company(member)
    site.key = site.browser_key(company) if member == IN_BROWSER else None
    return company.browser


def prepare_members(site: Trial) -> None:
    """A hosted member's sources share the random salt of its first one, so both builds must start with that."""
    site.start()
    site.enrol()
    for member in KEPT, IN_BROWSER:
        site.approve("start", prepare(sign_in(site, member), re.sub(r"(?m)^([3-689]|10),.*\n", "", FIRST), "list.csv"))
    site.halt()


def hosted(site: Trial, member: str) -> None:
    site.start()
    user = sign_in(site, member)
    make_drafts(site, user)
    site.note_page(user, "/sources/list", "main")


def hosted_derived(site: Trial, member: str) -> None:
    site.start()
    user = sign_in(site, member)
    for name in "1", "2":  # their files must not be scanned
        site.approve("withdrawal", user.get("/listing/withdraw", {"id": name}).submit(REVIEW, {"reason": "Replaced"}))
    site.approve("upload", prepare(user, SPANISH, "spanish.csv"))
    serve_files(site)
    user.get("/scan").submit("Scan files")
    site.run("scan", "--hosted", *OPTIONS, "--tries=1")
    site.approve("scan", user.wait("/scan", lambda page: not page.headers["Refresh"]).click("Review and"))
    site.run("translate", "--hosted", "--to=en", "--from=es", *Translator().options)
    site.approve("translations", proposed(site, user, f"/hosted/{member}"))
    site.note_page(user, "/history", "li.event")


ALONE = {one.__name__: one for one in (plain, source, native, http_api, via, harvest, editor, scan, translate, revoked,
                                       revoked_draft)}
# These start after prepare_members().
HOSTED = {"kept_key": lambda site: hosted(site, KEPT), "kept_key_derived": lambda site: hosted_derived(site, KEPT),
          "browser_key": lambda site: hosted(site, IN_BROWSER),
          "browser_key_derived": lambda site: hosted_derived(site, IN_BROWSER)}

"""Checks of harvests that run against the mock of CKAN, a real CKAN and earlier releases."""
from __future__ import annotations

import contextlib
import json
import subprocess
from collections.abc import Callable, Iterator
from typing import Any

from ckan_mock import Json, extras, pairs
from client import Site
from portals.connecting import ALLOW, connect, fetched
from uploading import listings, publish, review

FAST = (*ALLOW, "--rate", "60000", "--tries", "1")
ROUTES = ("/", "/catalog.ttl", "/dcat.json")
WAYS = ("plain", "source", "section")
LICENCE = "https://creativecommons.org/licenses/by-nc/4.0/"

# Calls the function that signs a check's first versions, or else supplies the node that a release has left after it.
Begin = Callable[[Site, Callable[[], object]], object]


def begin_now(_: Site, sign: Callable[[], object]) -> None:
    sign()


class Federation(Site):
    others = ("moh=Ministry of Health,country=KE",)


class Harvest:
    """One way to harvest a URL, whose listings have their own prefix."""

    count = 0

    def __init__(self, site: Site, way: str, url: str) -> None:
        Harvest.count += 1
        self.site, self.way, self.url, self.name = site, way, url, f"h{Harvest.count}"
        self.prefix = self.name + "-"

    def __repr__(self) -> str:
        return f"<{self.way} {self.url}>"

    def run(self, include: str = "") -> Json:
        """Return the report.  It confirms withdrawals, and duplicates of the other harvests."""
        if self.way != "section":
            options = ("--source", self.name, "--accept-layout") if self.way == "source" else ()
            return self.site.json("publish", self.url, "--prefix", self.prefix, "--withdraw-missing", "--yes", *FAST,
                                  *options, *(("--include", include) if include else ()))
        config = self.site.dir / "config"
        before = config.read_text() if config.exists() else ""
        config.write_text(f"{before}\n[harvest {self.name}]\nurl = {self.url}\nprefix = {self.prefix}\nrate = 60000\n"
                          "private-addresses = yes\ntries = 1\n" + (f"include = {include}\n" if include else ""))
        self.summary = self.site.fedcat("harvest", "--once", "--yes", self.name).stdout
        config.write_text(before)
        return json.loads((self.site.dir / "harvest" / f"{self.name}.json").read_text())["answer"]

    def ids(self) -> dict[str, str]:
        """The id of each title, without the prefix."""
        return {next(iter(listing["title"].values())): key.removeprefix(self.prefix)
                for key, listing in listings(self.site).items() if key.startswith(self.prefix)}


def create(ckan: Any, name: str, **fields: Any) -> str:
    return ckan.act("package_create", **{
        "name": name, "title": name.title(), "notes": f"All about {name}", "owner_org": "office",
        "resources": [{"url": f"https://example.org/{name}.csv"}], **fields})["id"]


def clear(ckan: Any) -> None:
    for package in ckan.act("package_search", rows=1000)["results"]:
        ckan.act("dataset_purge", id=package["id"])


def on_moh(site: Site, *words: Any) -> str:
    return subprocess.run([site.build / "fedcat", *words, "--dir", site.dir.parent / "moh"], check=True, text=True,
                          stdout=subprocess.PIPE, env=site.environment).stdout


def serve(site: Site, has_url: bool) -> str:
    """Start the node, and return its URL."""
    site.start_node()
    address = dict(line.split()[:2] for line in (site.dir / "addresses").read_text().splitlines())["http"]
    if has_url:
        site.stop_node()
        site.start_node(f"--http={address}", f"--public-url=http://{address}")
    return f"http://{address}"


def mirror(site: Site, ckan: Any, kind: str, has_url: bool) -> str:
    """CKAN has a dataset of its own, and copies of a listing of each member.  All have the identifier "1"."""
    (site.work / "moh.json").write_text(json.dumps({"dataset": [{
        "identifier": "1", "title": "Clinics", "license": LICENCE,
        "distribution": [{"downloadURL": "https://example.org/clinics.csv"}]}]}))
    on_moh(site, "publish", site.work / "moh.json", "--force-new-log")
    on_moh(site, "bundle", "export", site.work / "bundle")
    site.fedcat("bundle", "import", site.work / "bundle")
    site.publish([{"id": "1", "listing": {"title": {"en": "Census"}, "identifier": ["1"]}}], "--force-new-log")
    url = serve(site, has_url)
    clear(ckan)
    create(ckan, "rivers", extras=pairs(identifier="1"))
    path = "/catalog.ttl" if kind == "dcat_rdf" else ""
    ckan.harvest(site.work.name.replace(".", "-"), kind, url + path, "office")
    return url


@contextlib.contextmanager
def mirrored(ckan: Any, kind: str, has_url: bool) -> Iterator[tuple[Site, str]]:
    with Federation(start=False) as site:
        yield site, mirror(site, ckan, kind, has_url)


def check_copies(ckan: Any, kind: str, has_url: bool) -> None:
    with mirrored(ckan, kind, has_url) as (site, _):
        for route in ROUTES:
            for way in WAYS:
                harvest = Harvest(site, way, ckan.url + route)
                report = harvest.run()
                assert report["left_out_as"]["copy"] == 2 and report["rejected"] == report["listed_copies"] == 0, report
                assert list(harvest.ids()) == ["Rivers"], (harvest, harvest.ids())
        assert "2 copies left out" in harvest.summary, harvest.summary
        assert not site.json("source", "show", harvest.name).get("held")


def check_signed_copies(ckan: Any) -> None:
    """A copy that is listed stays, also after its title has changed, but does not keep its original listed."""
    with mirrored(ckan, "ckan", True) as (site, _):
        ckan.act("dataset_purge", id="nbs_1")
        harvests = [Harvest(site, way, ckan.url + route) for route in ROUTES for way in WAYS]
        for harvest in harvests:
            assert harvest.run("copy")["new"] == 2, harvest
        ckan.act("package_patch", id="moh_1", title="Hospitals")
        for harvest in harvests:
            report = harvest.run()
            assert (report["listed_copies"], report["withdrawn"], report["changed"]) == (1, 0, 0), (harvest, report)
            assert any(harvest.ids()["Clinics"] in note["text"] for note in report["notes"]), report
        assert "1 still listed" in harvest.summary, harvest.summary

    with Site(start=False) as site:
        url = serve(site, False)
        clear(ckan)
        create(ckan, "wells")
        harvest = Harvest(site, "section", ckan.url)
        harvest.run()
        ckan.harvest("loop", "ckan", url, "office")
        report = harvest.run()
        assert (report["left_out"], report["unchanged"], report["listed_copies"]) == (1, 1, 0), report
        ckan.act("dataset_purge", id="wells")
        assert harvest.run()["withdrawn"] == 1 and not listings(site)


def check_others(ckan: Any) -> None:
    """The editor, a hosted member and another federation."""
    with mirrored(ckan, "dcat_rdf", True) as (site, url):
        report = site.json("publish", ckan.url, "--source", "trial", "--accept-layout", "--dry-run", *FAST)
        assert (report["prefix"], report["new"], report["changed"]) == ("trial-", 1, 0), report
        site.start_editor()
        page = connect(site.sign_in("steward"), ckan.url)
        site.fedcat("harvest", "--once", *ALLOW)
        page = review(fetched(page))
        assert "A copy of a dataset" in page.browser.get(page.url + "?show=left-out").text
        publish(page)
        assert listings(site)["portal-1"]["title"] == {"und": "Rivers"}
        assert site.json("show", "nbs/1")["listing"]["title"] == {"en": "Census"}
        site.fedcat("host", "add", "moh")
        report = json.loads(on_moh(site, "publish", ckan.url, "--prefix", "k-", "--via", url, "--json", *FAST))
        assert (report["new"], report["left_out_as"]["copy"]) == (1, 2), report
        for export in ("/catalog.ttl", "/data.json", "/api/3/action/package_search"):
            assert site.json("publish", url + export, "--dry-run", "--yes", *FAST)["left_out"] == 0, export
        with Site(start=False) as other:
            assert other.json("publish", ckan.url, *FAST)["new"] == 3


def check_licence(ckan: Any) -> None:
    with mirrored(ckan, "ckan", False), Site(start=False) as other:
        package = ckan.act("package_show", id="moh_1")
        assert (package["license_id"], extras(package)["license"]) == ("cc-nc", LICENCE), package
        other.fedcat("publish", ckan.url, *FAST)
        assert [one["license"] for one in listings(other).values() if "Clinics" in str(one["title"])] == [LICENCE]


def check_identifiers(ckan: Any, begin: Begin = begin_now) -> None:
    def identify(**identifiers: str) -> None:
        for name, text in identifiers.items():
            ckan.act("package_patch", id=name, extras=pairs(identifier=text) if text else [], title=name.title(),
                     notes=f"{name} as {text}")

    clear(ckan)
    added = create(ckan, "added")
    for name in ("changed", "removed", "left", "right"):
        create(ckan, name, extras=pairs(identifier=name))
    expected = {"Added": added, "Changed": "changed", "Removed": "removed", "Left": "left", "Right": "right"}
    with Site(start=False) as site:
        harvests = [Harvest(site, way, ckan.url + route) for route in ROUTES[:2] for way in WAYS]
        begin(site, lambda: [harvest.run() for harvest in harvests])
        identify(added="10.1234/a", changed="10.1234/c", removed="", left="right", right="left")
        expected["Heir"] = create(ckan, "heir", extras=pairs(identifier="changed"))
        for step in ("changed", "shared"):
            for harvest in harvests:
                report = harvest.run()
                assert harvest.ids() == expected and report["rejected"] == 0, (step, harvest, harvest.ids())
            identify(added="right")
        ckan.act("dataset_purge", id="heir")
        ckan.act("dataset_purge", id="changed")
        create(ckan, "successor", extras=pairs(identifier="changed"))
        for harvest in harvests:
            assert harvest.run()["withdrawn"] == 1 and harvest.ids()["Successor"] == expected["Heir"], harvest


def check_holds(ckan: Any, way: str, begin: Begin = begin_now) -> None:
    """An erased or withdrawn listing stays held, although nothing but the UUID is the same."""
    clear(ckan)
    create(ckan, "kept")
    names = {"erased": create(ckan, "erased"), "withdrawn": "w", "named": "n"}
    for name in ("withdrawn", "named"):
        create(ckan, name, extras=pairs(identifier=names[name]))
    with Site(start=False) as site:
        harvest = Harvest(site, way, ckan.url)

        def sign() -> None:
            harvest.run()
            for name, key in names.items():
                site.fedcat("withdraw", harvest.prefix + key, *(() if name == "withdrawn" else ("--erase",)))

        begin(site, sign)
        for number, name in enumerate(names):
            is_known = name != "named" or begin is begin_now  # 0.4.0 kept no hash of the UUID
            other = {"name": f"other{number}", "title": "xyz"[number] * 9, "notes": "abc"[number]} if is_known else {}
            ckan.act("package_patch", id=name, extras=pairs(identifier=f"new{number}"), **other)
        for _ in range(2):
            report = harvest.run()
            assert (list(harvest.ids()), report["held"]) == (["Kept"], 3), (harvest, report)


def check_shared_pages(ckan: Any, begin: Begin = begin_now) -> None:
    """/dcat.json has no identifiers, and lists the latest change first."""
    page = "https://example.org/water"
    clear(ckan)
    for name in ("dams", "lakes", "springs"):
        create(ckan, name, url=page)
    with Site(start=False) as site:
        harvests = [Harvest(site, way, ckan.url + "/dcat.json") for way in ("plain", "section")]
        begin(site, lambda: [harvest.run() for harvest in harvests])
        ckan.act("package_patch", id="dams", notes="Heights")
        before = [(harvest.run()["rejected"], harvest.ids()) for harvest in harvests]
        assert all(len(ids) == 3 and not rejected for rejected, ids in before), before
        # An earlier release made an id from the page, and that id stays.
        assert all((ids["Springs"] == page) == (begin is not begin_now) for _, ids in before), before
        ckan.act("package_patch", id="lakes", title="Ponds")
        ckan.act("dataset_purge", id="springs")
        for harvest, (_, ids) in zip(harvests, before):
            harvest.run()
            assert harvest.ids() == {"Dams": ids["Dams"], "Ponds": ids["Lakes"]}, (harvest, harvest.ids())


def check_renames(ckan: Any) -> None:
    clear(ckan)
    ckan.act("organization_create", name="water", title="Water")
    group = ckan.act("group_create", name="wet", title="Wet")["id"]
    create(ckan, "roads")
    for name in ("dams", "lakes"):
        create(ckan, name, owner_org="water", groups=[{"id": group}])
    search = "/api/3/action/package_search?fq=organization:"
    with Site(start=False) as site:
        harvests = [Harvest(site, "section", ckan.url + path)
                    for path in ("/organization/water", search + "water", "/group/wet")]
        for harvest in harvests:
            assert harvest.run()["new"] == 2, harvest
        ckan.act("organization_patch", id="water", name="rivers")
        ckan.act("group_patch", id="wet", name="damp")
        ckan.act("package_patch", id="dams", notes="Indexed again")
        assert ckan.act("package_search", fq="organization:rivers")["count"] == 1
        harvests += [Harvest(site, "plain", ckan.url + path)
                     for path in ("/organization/rivers", search + "%22rivers%22")]
        for harvest in harvests:
            harvest.run()
            assert sorted(harvest.ids()) == ["Dams", "Lakes"], (harvest, harvest.ids())
        site.fedcat("publish", ckan.url + "/organization/unknown", *FAST, status=3)


def check_all(ckan: Any) -> None:
    ckan.act("organization_create", name="office", title="Office")
    for kind, has_url in (("ckan", True), ("dcat_rdf", False)):
        check_copies(ckan, kind, has_url)
    for check in (check_signed_copies, check_others, check_licence, check_identifiers, check_shared_pages,
                  check_renames):
        check(ckan)
    for way in WAYS[1:]:
        check_holds(ckan, way)

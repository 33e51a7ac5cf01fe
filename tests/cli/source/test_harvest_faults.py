#!/usr/bin/env python3
"""Bad records, lost filters, and responses that are not a catalogue or not all of one."""
from __future__ import annotations

import json
import pathlib
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from faulty_portal import Portal  # noqa: E402
from harvester import Member  # noqa: E402

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "editor"))
from runner import run_tests  # noqa: E402

CSW = "/csw?request=GetCapabilities"
CKAN = "/ckan/api/3/action/package_search"
OGC = "/ogc/collections/main/items"
OAI = "/oai?verb=ListRecords&metadataPrefix=oai_dc"


def dataset(n: int) -> dict[str, object]:
    return {"identifier": f"r{n}", "title": f"Wells {n}", "description": "Water levels."}


def test_bad_records(member: Member, portal: Portal) -> None:
    """The first, two adjacent ones and the last; their listings stay, and a deleted record's goes."""
    bad = {0, 61, 62, 119}
    for path, fault, name in ((CSW, "fail", "r61"), (CSW, "omit", "r61"), (CSW, "malformed", "r61"),
                              (CKAN, "fail", "record 61 of the list (r61)"), (OGC, "fail", "record 61 of the list"),
                              (OAI, "fail", "r61"), (OAI, "malformed", "r61")):
        portal.reset()
        member.use(portal.url + path)
        member.harvest(new=120)
        portal.bad, portal.fault = bad, fault
        portal.records.remove(7)
        report = member.harvest(rejected=4, withdrawn=1, new=0, changed=0, complete=True)
        assert name in [rejection["place"] for rejection in report["rejections"]], (path, report["rejections"])
        counts = {key.removeprefix("records_"): count for key, count in report["input"].items()}
        assert (counts["rejected"], counts["not_read"], counts["total"] - counts["merged"]) == (4, 0, 119), counts
        assert set(member.listings()) == {f"r{n}" for n in portal.records}, path
        assert len(portal.requests) < 120, (path, len(portal.requests))
        portal.records.remove(8)
        portal.has_lookups = False
        report = member.harvest(rejected=4, withdrawn=0)
        assert any(note["text"].startswith("r8 may still exist") for note in report["notes"]), report["notes"]

    for path in ("/api?limit=25", "/api?limit=25&page=1"):
        portal.reset()
        portal.bad = bad
        member.use(portal.url + path)
        member.harvest(new=116, rejected=4)
        portal.records.remove(7)
        member.harvest(withdrawn=0)
        portal.bad = set()
        member.harvest(new=4, withdrawn=1)

    # A whole page without an ISO 19139 form.
    for fault, path in (("omit", "/csw"), ("fail", CSW)):
        portal.reset()
        portal.bad, portal.fault = set(range(50, 105)), fault
        member.use(portal.url + path)
        member.harvest(new=65, rejected=55)


def test_short_lists(member: Member, portal: Portal) -> None:
    """An omitted record that cannot be named leaves the harvest partial, but a lookup still confirms a removal."""
    portal.reset()
    member.use(portal.url + CKAN)
    member.harvest(new=120)
    portal.bad, portal.fault = {30}, "omit"
    member.harvest(4, withdrawn=0, missing=1, complete=False)
    portal.records.remove(7)
    member.harvest(4, withdrawn=1, complete=False)
    assert set(member.listings()) == {f"r{n}" for n in portal.records}


def test_outages(member: Member, portal: Portal) -> None:
    for path, requests in ((CSW, 2), (CKAN, 2), (OGC, 1), (OAI, 1), (CSW, 1), (OGC, 0)):
        portal.reset()
        portal.down_after = requests
        member.use(f"{portal.url}{path}{'&' if '?' in path else '?'}lang={requests}")
        assert member.harvest(1).get("rejected", 0) == 0 and "HTTP 500" in member.error
        assert len(portal.requests) <= requests + 5, portal.requests

    # A server that cannot page beyond a position.
    portal.reset(500)
    portal.bad = set(range(100, 500))
    member.use(portal.url + CKAN + "?deep")
    member.harvest(1, new=100, complete=False)
    assert len(portal.requests) < 40 and "also for single records" in member.error, (portal.requests, member.error)


def test_filters(member: Member, portal: Portal) -> None:
    def serve(first: str, link: str, total: int) -> None:
        portal.files = {first: {"count": 3, "next": link, "dataset": [dataset(0), dataset(1)]},
                        link: {"count": total, "dataset": [dataset(n) for n in range(2, total)]}}
        member.use(portal.url + first)

    portal.reset()
    for link in ("/list?offset=2", "/list?owner=&offset=2", "/list?cursor=abc"):
        serve("/list?owner=water", link, 9)
        member.harvest(4, new=2, complete=False)
        assert 'drops the filter \\"owner\\"' in member.error, member.error
    serve("/list?owner=water", "/list?cursor=abc", 3)
    member.harvest(new=3)
    serve("/list?owner=water", "/list?owner=water&offset=2", 4)
    member.harvest(new=4)
    serve("/list?limit=2&f=json", "/list?cursor=abc", 4)
    member.harvest(new=4)


def test_one_format(member: Member, portal: Portal) -> None:
    odd = dataset(1) | {"notes": "Checked in May.", "resources": [], "accessLevel": "restricted public"}
    portal.files = {"/one": {"next": "/two", "datasets": [dataset(0)]}, "/two": {"datasets": [odd]}}
    member.use(portal.url + "/one")
    member.harvest(new=2)
    listing = member.listings()["r1"]
    assert list(listing["description"].values()) == ["Water levels."], listing
    assert listing["accessRights"] == "restricted public", listing
    portal.files["/two"] = {"title": "Too many requests", "identifier": "error"}
    member.harvest(1, new=0, withdrawn=0)
    assert "not a list like the first page" in member.error


def test_pycsw(member: Member, portal: Portal) -> None:
    """Version 2.6 ends a list with the token 0, and version 3 omits DataCite's namespace."""
    path = "/pycsw?verb=ListRecords&metadataPrefix=datacite"
    portal.reset()
    portal.files = {path: (
        '<o:OAI-PMH xmlns:o="http://www.openarchives.org/OAI/2.0/"><o:ListRecords><o:record><o:header>'
        "<o:identifier>r1</o:identifier></o:header><o:metadata><resource><titles><title>Wells</title>"
        '</titles></resource></o:metadata></o:record><o:resumptionToken completeListSize="1" cursor="0">0'
        "</o:resumptionToken></o:ListRecords></o:OAI-PMH>")}
    member.use(portal.url + path)
    member.harvest(new=1, read=1, complete=True)
    assert portal.requests == [path]


def test_indexes(member: Member, portal: Portal, work: pathlib.Path) -> None:
    table = ("<table><tr><th>Name</th><th>Last modified</th><th>Description</th></tr>"
             '<tr><td><a href="a.xml">a.xml</a></td><td>2024-05-01</td><td>Wells</td></tr></table>')
    for index in (f"<html><title>Index of /maps</title>{table}</html>",
                  f"<html><title>Directory Listing For [/maps]</title>{table}</html>",
                  f'<html><title>Maps</title><a href="/">Parent Directory</a>{table}</html>',
                  '<html><pre><A HREF="/">[To Parent Directory]</A><br><A HREF="/maps/a.xml">a.xml</A></pre></html>',
                  "<ListBucketResult><Name>maps</Name><Contents><Key>a.xml</Key></Contents></ListBucketResult>",
                  '[\r\n{ "name":"a.xml", "type":"file", "mtime":"Wed, 01 May 2024 10:00:00 GMT", "size":12 }\r\n]'):
        portal.files = {"/maps/": index}
        (work / "index").write_text(index)
        for source in (portal.url + "/maps/", work / "index"):
            result = member.run("publish", source, "--private-addresses", "given", "--rate", 60000, "--dry-run")
            assert result.returncode != 0 and "index of a folder" in result.stderr, (index, result)


def test_home_pages(member: Member, portal: Portal, work: pathlib.Path) -> None:
    home = {"title": "Maps", "description": "Our server.", "links": [{"rel": "conformance", "href": "conformance"}]}
    records, roads = {"id": "main", "title": "Records", "itemType": "record"}, {"id": "roads", "title": "Roads"}
    portal.reset(12)
    portal.files = {"/ogc/": home, "/ogc/collections": {"collections": [roads, records]},
                    "/ogc/collections/main": records}
    for path in ("/ogc/", "/ogc/collections/main"):
        member.use(portal.url + path)
        member.harvest(new=12)
    member.use(portal.url + "/ogc/")
    for collections in ([roads], [records, records | {"id": "other"}]):
        portal.files["/ogc/collections"] = {"collections": collections}
        member.harvest(3)
        assert "/ogc/collections" in member.error
    (work / "home.json").write_text(json.dumps(home))
    assert "home page" in member.run("publish", work / "home.json").stderr

    # Any other greeting leads to the usual search, but a single dataset stays one.
    portal.files = {"/site/": {"title": "Data service", "description": "Welcome.", "version": "2"}}
    member.use(portal.url + "/site/")
    member.harvest(3)
    portal.files["/site/data.json"] = {"dataset": [dataset(0), dataset(1)]}
    member.harvest(new=2)
    portal.files["/wells/"] = dataset(0)
    member.use(portal.url + "/wells/")
    member.harvest(new=1)


def test_saved_pages(member: Member, work: pathlib.Path) -> None:
    saved, link = work / "saved.json", "https://example.org/list?page=2"
    saved.write_text(json.dumps({"dataset": [dataset(0), dataset(1)]}))
    member.use(saved)
    member.harvest(new=2, complete=True)
    for sign in ({"count": 2}, {"total": "2"}, {"next": link}, {"next_page": 2}, {"nextStart": 2},
                 {"hydra:next": link}, {"links": {"next": {"href": link}}}, {"_links": {"next": {"href": link}}},
                 {"meta": {"next_page": link}}, {"hydra:view": {"hydra:next": link}}, {"totalItems": 2},
                 {"pagination": {"total": 2}}):
        saved.write_text(json.dumps({"dataset": [dataset(0)], **sign}))
        report = member.harvest(4, withdrawn=0, missing=1, complete=False)
        assert "partial" in [note["kind"] for note in report["notes"]], (sign, report)
    assert "only part of a list" in member.run("publish", saved, "--source", f"s{member.sources}").stdout
    saved.write_text(json.dumps({"dataset": [dataset(0)], "next": None, "nextStart": -1, "total": "1"}))
    member.harvest(withdrawn=1, complete=True)


def main() -> None:
    with tempfile.TemporaryDirectory() as name:
        work = pathlib.Path(name)
        member, portal = Member(work), Portal()
        run_tests(member=member, portal=portal, work=work)


if __name__ == "__main__":
    main()

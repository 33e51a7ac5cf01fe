#!/usr/bin/env python3
"""Harvested listings lead to their data and state its restrictions, from the command and from the editor."""
from __future__ import annotations

import contextlib
import json
import pathlib
import shutil
import signal
import socket
import subprocess
import sys
from collections.abc import Iterator

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, TIMEOUT_S, Site  # noqa: E402
from repositories import TABLE, Dataverse, Deposit, Json, Query, Response  # noqa: E402
from runner import needs, run_tests, using  # noqa: E402
from portals.connecting import ALLOW, connect, fetched  # noqa: E402
from uploading import listings, publish, review  # noqa: E402

DOI = Dataverse.DOI
# The shape of Eurostat's response, as recorded in khaeru/sdmx-test-data.
SDMX = "http://www.sdmx.org/resources/sdmxml/schemas/v2_1"
FLOWS = f"""<m:Structure xmlns:m="{SDMX}/message" xmlns:s="{SDMX}/structure" xmlns:c="{SDMX}/common">
<m:Header><m:ID>A1</m:ID><m:Test>false</m:Test><m:Prepared>2024-05-02T08:00:00Z</m:Prepared>
<m:Sender id="NBS"/></m:Header>
<m:Structures><s:Dataflows><s:Dataflow id="CPI" agencyID="NBS" version="1.0" isFinal="false"
 urn="urn:sdmx:org.sdmx.infomodel.datastructure.Dataflow=NBS:CPI(1.0)">
<c:Annotations><c:Annotation><c:AnnotationTitle>2024-05-01T11:00:00+0100</c:AnnotationTitle>
<c:AnnotationType>UPDATE_DATA</c:AnnotationType></c:Annotation></c:Annotations>
<c:Name xml:lang="fr">Prix</c:Name><c:Name xml:lang="en">Prices</c:Name>
<s:Structure><Ref id="CPI" version="7.0" agencyID="NBS" package="datastructure" class="DataStructure"/></s:Structure>
</s:Dataflow></s:Dataflows>
<s:Codelists><s:Codelist id="GEO" agencyID="NBS" version="2.1"><c:Name xml:lang="en">Regions</c:Name>
</s:Codelist></s:Codelists></m:Structures></m:Structure>"""


class Portal(Dataverse):
    """Dataverse, with CKAN below /ckan and SDMX below /sdmx."""

    def __init__(self) -> None:
        super().__init__()
        self.deposits = {name: Deposit("Trial " + name) for name in "AB"}

    @property
    def requested(self) -> list[str]:
        return [request[-1] for request in self.requests if "/api/datasets/" in request]

    def answer(self, path: str, query: Query) -> Response:
        if path.startswith("/ckan/"):
            return 200, {"success": True, "result": {"count": 2, "results": [
                {"id": name, "name": name, "title": name, "url": url, "resources": []}
                for name, url in (("wells", None), ("dams", "https://example.org/dams"))]}}
        return (200, FLOWS) if path.startswith("/sdmx/") else super().answer(path, query)


def harvest(site: Site, portal: Portal, path: str, *options: str) -> Json:
    portal.requests.clear()
    return json.loads(site.fedcat("publish", portal.url + path, *ALLOW, "--rate", "60000", "--tries", "1", "--json",
                                  *options, status=None).stdout)


def test_dataverse(site: Site, portal: Portal) -> None:
    def run() -> Json:
        return harvest(site, portal, "/api/search?q=*", "--withdraw-missing", "--yes")

    assert run()["new"] == 2
    first = listings(site)
    (file,) = first[DOI + "B"]["distribution"]
    assert file["downloadURL"] == portal.url + "/api/access/datafile/1?format=original", file
    assert (file["title"], file["byteSize"], file["mediaType"]) == (
        {"und": "north/plots.csv"}, len(TABLE), "text/csv"), file
    assert "license" in first[DOI + "B"] and "accessRights" not in first[DOI + "B"]
    assert run()["unchanged"] == 2 and not portal.requested
    portal.deposits["B"] = Deposit("Trial B", release=2, is_restricted=True)
    for fault in ((500, ""), (403, ""), (404, ""), (200, "<html>"), (200, '{"data":{"latestVersion":{"a":')):
        portal.refusals = {DOI + "B": fault}
        assert run()["unchanged"] == 1 and portal.requested == ["B"] and listings(site) == first, fault
    shutil.rmtree(site.dir / "harvest")
    assert run()["unchanged"] == 1 and listings(site) == first
    portal.refusals = {}
    assert run()["changed"] == 1 and portal.requested == ["B"]
    assert listings(site)[DOI + "B"]["accessRights"] == "restricted"
    del portal.deposits["A"]
    assert run()["withdrawn"] == 1 and not portal.requested


@contextlib.contextmanager
def new_site() -> Iterator[dict[str, object]]:
    with Site() as site:
        yield {"site": site, "portal": Portal()}


@using(new_site)
def test_editor(site: Site, portal: Portal) -> None:
    browser = site.sign_in("steward")
    for _ in range(2):
        page = connect(browser, portal.url + "/api/search?q=*")
        site.fedcat("harvest", "--once", *ALLOW)
        assert portal.requested == ["A", "B"]
    publish(review(fetched(page)))
    first = listings(site)
    assert [len(listing["distribution"]) for listing in first.values()] == [1, 1]
    portal.refusals = {DOI + "B": (404, "")}
    assert "0 new, 0 changed, 0 withdrawn" in site.fedcat("harvest", "--once", *ALLOW).stdout
    assert listings(site) == first


def test_links(site: Site, portal: Portal) -> None:
    assert harvest(site, portal, "/ckan/dump")["without_link"] == 1
    assert harvest(site, portal, "/ckan/api/3/action/package_search")["without_link"] == 0
    found = listings(site)
    assert found["wells"]["landingPage"] == portal.url + "/ckan/dataset/wells"
    assert found["dams"]["page"] == [portal.url + "/ckan/dataset/dams"]
    for path, data in (("dataflow/NBS/all?detail=full", "NBS,CPI,1.0"), ("structure/dataflow", "dataflow/NBS/CPI/1.0")):
        assert harvest(site, portal, "/sdmx/" + path)["without_link"] == 0
        assert listings(site)["NBS:CPI"]["distribution"] == [{"accessURL": f"{portal.url}/sdmx/data/{data}"}]
    flow = listings(site)["NBS:CPI"]
    assert flow["title"] == {"en": "Prices", "fr": "Prix"} and flow["modified"].startswith("2024-05-01"), flow


@needs(test_dataverse)
def test_files(site: Site, portal: Portal) -> None:
    def load(record: Json) -> str:
        (site.work / "in.json").write_text(json.dumps(record))
        return site.fedcat("publish", site.work / "in.json", status=None).stdout

    assert "DKAN" in load({"success": True, "result": [
        {"id": "d", "name": "d", "title": "Dams", "state": "Active", "private": True, "resources": []}]})
    load({"doi": "10.5072/z.2", "conceptdoi": "10.5072/z.1", "links": {"self": "https://example.org/2"},
          "metadata": {"title": "Limited Zenodo", "creators": [{"name": "NBS"}], "access_right": "restricted"}})
    assert listings(site)["10.5072/z.2"]["isVersionOf"] == ["https://doi.org/10.5072/z.1"]
    load({"idno": "n", "title": "Limited NADA", "form_model": "licensed"})
    load({"@context": "https://schema.org/", "@type": "Dataset", "name": "Limited schema.org",
          "conditionsOfAccess": "Available on request"})
    load({"doi": "10.5072/c", "titles": [{"title": "Limited DataCite"}], "creators": [{"name": "NBS"}],
          "types": {"resourceTypeGeneral": "Dataset"}, "publicationYear": 2024,
          "rightsList": [{"rightsUri": "https://creativecommons.org/licenses/by/4.0/"},
                         {"rightsUri": "info:eu-repo/semantics/restrictedAccess"}]})
    load({"success": True, "result": {"results": [
        {"name": "h", "title": "Limited HDX", "is_requestdata_type": True, "resources": []},
        {"name": "g", "title": "Limited CKAN", "extras": [{"key": "accessLevel", "value": "restricted public"}]}]}})
    embargoed = portal.dataset("A")
    embargoed["latestVersion"]["files"][0]["dataFile"]["embargo"] = {"dateAvailable": "2999-01-01"}
    embargoed["latestVersion"]["files"] += [{"label": f"{n}.png", "dataFile": {"id": n}} for n in range(1100)]
    load(embargoed)
    assert listings(site)[DOI + "A"]["distribution"][-1]["title"] == {"und": "102 more files"}
    exported = json.loads(site.fedcat("export", "--format", "datajson").stdout)["dataset"]
    levels = {one["title"]: one["accessLevel"] for one in exported if one["title"].startswith(("Limited", "Trial"))}
    assert list(levels.values()) == ["restricted public"] * 8, levels


def test_a_signal_ends_the_wait_for_a_silent_portal(site: Site) -> None:
    """The signal reaches only the harvester, and not the process that fetches the catalogue."""
    config = site.dir / "config"
    settings = config.read_text() if config.exists() else ""
    with socket.create_server(("127.0.0.1", 0)) as server:
        server.settimeout(TIMEOUT_S)
        config.write_text(f"{settings}[harvest silent]\nurl = http://127.0.0.1:{server.getsockname()[1]}/data.json\n"
                          "prefix = silent-\nprivate-addresses = yes\n")
        for number in signal.SIGTERM, signal.SIGINT:
            with subprocess.Popen([BUILD / "fedcat", "harvest", "--once", "--dir", site.dir], env=site.environment,
                                  stdout=subprocess.PIPE, text=True) as harvester, server.accept()[0]:
                harvester.send_signal(number)
                assert "silent: interrupted" in harvester.communicate(timeout=15)[0]
                assert harvester.returncode == 130
    config.write_text(settings)


@contextlib.contextmanager
def new_portal() -> Iterator[dict[str, object]]:
    yield {"portal": Portal()}


if __name__ == "__main__":
    with Site() as shared:
        run_tests(new_portal, fresh=True, site=shared)

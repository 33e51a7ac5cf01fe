#!/usr/bin/env python3
"""Harvests of Dataverse, InvenioRDM, Zenodo and NADA have the right datasets, owners and terms."""
from __future__ import annotations

import contextlib
import json
import pathlib
import sys
from collections.abc import Iterator

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Site  # noqa: E402
from repositories import MD5, TABLE, Dataverse, Deposit, Invenio, Nada, Record  # noqa: E402
from runner import run_tests  # noqa: E402
from uploading import listings  # noqa: E402
from portals.harvesting import DOI, OPTIONS, by_title, download, harvest, public_titles  # noqa: E402


def test_dataverse_terms(site: Site) -> None:
    portal = Dataverse()
    portal.deposits = {
        "A": Deposit("Ended", file={"embargo": {"dateAvailable": "2999-01-01"}}),
        "B": Deposit("Guestbook", guestbook=True),
        "C": Deposit("Expired", file={"retention": {"dateUnavailable": "2022-01-01"}}),
        "D": Deposit("Retained", file={"retention": {"dateUnavailable": "2999-01-01"}}),
        "E": Deposit("Custom", version={"termsOfUse": "CC BY 4.0", "restrictions": "No commercial use."})}
    source = (portal.url, "--source", "soil", "--accept-layout")
    assert harvest(site, *source)["new"] == 5
    assert by_title(site)["Ended"]["accessRights"] == "Embargoed until 2999-01-01"
    portal.deposits["A"] = Deposit("Ended", release=2, file={"embargo": {"dateAvailable": "2021-01-01"}})
    report = harvest(site, *source)
    assert report["changed"] == 1 and not report["conflicts"], report
    found = by_title(site)
    unlinked = {title for title, one in found.items() if "downloadURL" not in one["distribution"][0]}
    assert unlinked == {"Guestbook", "Expired"}
    assert public_titles(site) == {"Ended", "Guestbook", "Retained", "Custom"}
    assert found["Custom"]["rights"] == {"und": "CC BY 4.0\n\nRestrictions: No commercial use."}
    assert "publisher" not in found["Custom"]
    assert download(site, portal.DOI + "A") == TABLE


def check_dataverse_links(site: Site, knows_owners: bool) -> None:
    portal = Dataverse(knows_owners)
    portal.deposits = {"A": Deposit("Own"), "B": Deposit("Nested", "clay"), "C": Deposit("Linked", "other")}
    collection = (portal.url + "/dataverse/Soil", "--withdraw-missing", "--yes")
    report = harvest(site, *collection)
    assert set(by_title(site)) == {"Own", "Nested"} and report["read"] == 3 and '"copy"' in json.dumps(report), report
    assert any("/api/dataverses/" in request for request in portal.requests) != knows_owners
    assert harvest(site, portal.url)["new"] == 1
    report = harvest(site, *collection)
    assert report["withdrawn"] == 0 and "Linked" in by_title(site) and portal.DOI + "C" in json.dumps(report), report
    portal.deposits["D"] = Deposit("Unknown", "other")
    portal.refusals = {"FK2/D": (503, ""), "/api/dataverses/": (503, "")}
    assert harvest(site, collection[0], status=1)["new"] == 0


def repository(is_zenodo: bool) -> Invenio:
    portal = Invenio(is_zenodo)
    portal.records = {
        1: Record("Old yields", community="farms", is_latest=False), 2: Record("Yields", community="farms"),
        3: Record("Farmers", "restricted", community="farms"), 4: Record("Prices", "embargoed"),
        5: Record("Seeds", terms="No commercial use."),
        6: Record("Paper", kind="publication-article", community="farms"),
        7: Record("Photos", kind="image-photo", community="farms"), 8: Record("Tool", kind="software")}
    return portal


def check_invenio(site: Site, is_zenodo: bool) -> None:
    portal = repository(is_zenodo)
    for path in ("", "/records", "/records?q=&l=list&p=1&s=10&sort=newest"):
        harvest(site, portal.url + "/communities/farms" + path)
        assert set(by_title(site)) == {"Old yields", "Yields", "Farmers"}
    portal.records.update({n: Record(f"Paper {n}", kind="publication-article") for n in range(10, 40)})
    portal.records[40] = Record("Last")
    report = harvest(site, portal.url)
    assert (report["new"], report["unchanged"], report["complete"]) == (4, 3, True), report
    assert not any("oai2d" in request for request in portal.requests)
    assert public_titles(site) == {"Old yields", "Yields", "Seeds", "Photos", "Last"}
    found = listings(site)
    assert MD5 in json.dumps(found[DOI + "2"]["distribution"]) and download(site, DOI + "2") == TABLE
    assert found[DOI + "2"]["creator"][0]["id"] == "https://orcid.org/0000-0000-0000-001X"
    assert found[DOI + "4"]["accessRights"] == "Embargoed until 2999-01-01"
    assert "No commercial use." in found[DOI + "5"]["rights"]["und"]
    # Zenodo sends its older form to this URL.  The listings keep their ids.
    assert harvest(site, portal.url + "/api/records?size=25")["new"] == 0
    assert public_titles(site).isdisjoint({"Farmers", "Prices"})
    portal.refusals = {"/api/records": (403, "")}
    assert "previously harvested" in site.fedcat("publish", portal.url, *OPTIONS, status=1).stderr
    portal.refusals = {"page=2": (429, "")}
    assert harvest(site, portal.url, "--withdraw-missing", "--yes", status=1)["withdrawn"] == 0


def test_oai(site: Site) -> None:
    portal = repository(False)
    report = harvest(site, portal.url + "/oai2d?verb=Identify")
    assert (report["new"], report["rejected"]) == (6, 0), report
    assert public_titles(site) == {"Old yields", "Yields", "Seeds", "Photos"}
    harvest(site, portal.url + "/oai2d?verb=ListRecords&metadataPrefix=datacite", "--prefix", "d-")
    assert public_titles(site).isdisjoint({"Farmers", "Prices"})
    portal.refusals = {"/api/": (403, "")}
    assert harvest(site, portal.url + "/communities/farms")["unchanged"] == 4


def test_nada(site: Site) -> None:
    use = {"conditions": "For research only.", "conf_dec": [{"txt": "Identify nobody.", "required": "yes"}],
           "spec_perm": [{"required": "yes"}], "cit_req": "Cite the bureau."}
    harvest(site, Nada({"A": {"authoring_entity": [{"name": "Bureau"}], "data_access": {"dataset_use": use},
                              "production_statement": {"producers": [{"name": "Fund", "role": "Advice"}]}}}).url)
    found = listings(site)["A"]
    assert found["publisher"] == {"name": {"und": "Bureau"}} and found["accessRights"] == "restricted", found
    assert found["rights"]["und"].split("\n\n") == [
        "For research only.", "Identify nobody.", "Special permission is required.", "Cite the bureau."]


def check_dataflows(site: Site, *source: str) -> None:
    def publish(*versions: str) -> dict[str, str]:
        flows = [{"agencyID": "NBS", "id": "CPI", "version": one, "name": "Prices"} for one in versions]
        (site.work / "flows.json").write_text(json.dumps({"data": {"dataflows": flows}}))
        site.fedcat("publish", site.work / "flows.json", "--withdraw-missing", "--yes", *source)
        return {name: one["version"] for name, one in listings(site).items()}

    assert publish("0.9") == {"NBS:CPI": "0.9"}
    assert publish("2.0", "0.9") == {"NBS:CPI": "0.9", "NBS:CPI(2.0)": "2.0"}
    three = {"NBS:CPI": "1.0", "NBS:CPI(2.0)": "2.0", "NBS:CPI(1.1)": "1.1"}
    assert publish("1.0", "2.0", "1.1", "1.0") == three
    assert publish("2.0", "1.1", "1.0") == three
    assert publish("2.0") == {"NBS:CPI(2.0)": "2.0"}


def test_dataverse_links_with_owners(site: Site) -> None:
    check_dataverse_links(site, True)


def test_dataverse_links_without_owners(site: Site) -> None:
    check_dataverse_links(site, False)


def test_invenio(site: Site) -> None:
    check_invenio(site, False)


def test_zenodo(site: Site) -> None:
    check_invenio(site, True)


def test_dataflows(site: Site) -> None:
    check_dataflows(site)


def test_dataflows_as_source(site: Site) -> None:
    check_dataflows(site, "--source", "flows", "--accept-layout")


@contextlib.contextmanager
def new_site() -> Iterator[dict[str, object]]:
    with Site(start=False) as site:
        yield {"site": site}


if __name__ == "__main__":
    run_tests(new_site, fresh=True)

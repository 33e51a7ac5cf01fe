#!/usr/bin/env python3
"""Data packages, CKAN and Croissant describe irregular tables. tests/real/test_clients.py loads them."""
from typing import Any

from files import Server
from client import Site
from runner import run_tests
from tables import ALL, NAMES, TABLES, scan_tables
from public_pages import listing_page, snippets
from scanning import KEYS, exports, package, publish, scan


def extracted(site: Site, name: str) -> dict[str, Any]:
    """The Croissant fields by the headings that they extract."""
    return {field["source"]["extract"]["column"]: field
            for each in exports(site, name)[1].get("recordSet", []) for field in each["field"]}


def test_croissant(site: Site) -> None:
    for name, table in TABLES.items():
        names = [field["name"] for field in extracted(site, name).values()]
        assert names == (table.names if table.croissant == ALL else table.croissant), (name, names)
    assert list(extracted(site, "spaces.csv")) == [" town", "year ", "rate"]
    assert list(extracted(site, "lines.csv"))[2] == "rate\r\nin  %"
    assert extracted(site, "marked.csv")["count"]["dataType"] == "sc:Integer"
    assert extracted(site, "commas.csv")["rate"]["dataType"] == "sc:Text"
    assert extracted(site, "stated.csv")["year"]["description"] == "Calendar year"
    for name, media_type in (("tabs.csv", "text/tab-separated-values"), ("table.txt", "text/csv")):
        assert exports(site, name)[1]["distribution"][0]["encodingFormat"] == media_type, name


def test_resources(site: Site) -> None:
    for name, written, dialect, types in (
            ("table.txt", "csv", {"delimiter": ",", "headerRows": [1]}, "string integer number"),
            ("spaces.csv", "csv", {"delimiter": ",", "headerRows": [1]}, "string integer number"),
            ("unnamed.csv", "csv", {"delimiter": ",", "header": False, "commentRows": [1]},
             "integer string integer number integer"),
            ("padded.csv", "csv", {"delimiter": ",", "header": False, "commentRows": [1]},
             "string integer number any any"),
            ("stated.csv", "csv", {"delimiter": ",", "headerRows": [1]}, "string integer number string"),
            ("second.xlsx", "xlsx", {"headerRows": [3], "sheetName": "Données", "excel": {"sheet": "Données"}},
             "string integer number"),
            ("mixed.xlsx", "xlsx", {"headerRows": [1], "sheetName": "Data", "excel": {"sheet": "Data"}},
             "string integer number any")):
        resource, ckan = package(site, name), exports(site, name)[0]
        assert (resource["format"], ckan["format"]) == (written, written.upper()), (resource, ckan)
        assert resource["dialect"] == dialect | {"skipBlankRows": True}, resource
        assert [field["type"] for field in resource["schema"]["fields"]] == types.split(), resource
        assert [*map(resource.get, KEYS)] == [*map(ckan.get, KEYS)], ckan
    assert exports(site, "misnamed.xls")[0]["format"] == "XLSX"
    assert exports(site, "semicolons.csv")[0]["schema"]["fields"][2]["decimalChar"] == ","
    assert "#N/A" in exports(site, "errors.xlsx")[0]["schema"]["missingValues"]
    _, python, r, _, _ = snippets(listing_page(site, "second-xlsx"))
    assert python.endswith(', sheet_name="Données", skiprows=2, dtype=dict.fromkeys([0], object), '
                           'keep_default_na=False, na_values=[""])'), python
    assert 'sheet = "Données", skip = 2' in r, r


def test_new_versions(site: Site, server: Server) -> None:
    """The description survives publishing, also while the source adds and removes its own schema."""
    assert scan(site, server, "--recheck")["published"] == 0
    before = exports(site, "unnamed.csv")[0]
    for fields in ({"schema": {"fields": [{"name": "town"}]}}, {}):
        publish(site, [server.dataset("unnamed.csv", **fields) | {"identifier": "unnamed-csv", "title": "Renamed"}])
        assert [*map(exports(site, "unnamed.csv")[0].get, KEYS)] == [*map(before.get, KEYS)], fields
        assert list(extracted(site, "unnamed.csv")) == NAMES
        assert scan(site, server, "--recheck", "unnamed-csv")["published"] == 0


def main() -> None:
    server = Server()
    with Site(start=False) as site:
        site.start_node()
        scan_tables(site, server, TABLES)
        run_tests(site=site, server=server)


if __name__ == "__main__":
    main()

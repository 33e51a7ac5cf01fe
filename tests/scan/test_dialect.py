#!/usr/bin/env python3
"""The dialect that a scan records reaches the snippets, datapackage.json and Croissant."""
import json
from collections.abc import Callable

from files import File, Server
from client import Site
from attached.test_dataset_page import snippets
from form.test_member import listing_page, portal
from test_scan import publish, scan

CSVW = "http://www.w3.org/ns/csvw#"
# Name: encoding, delimiter, decimal mark, lines above the header, header, a place
TABLES = {
    "plain": ("utf-8", ",", ".", [], ["town", "year", "rate"], "Sète"),
    "semicolon": ("utf-8-sig", ";", ",", [], ["commune", "année", "taux"], "Sète"),
    "western": ("windows-1252", ";", ",", ["Taux par commune", ""], ["commune", "année", "taux"], "Vandœuvre"),
    "chinese": ("gbk", ",", ".", [], ["地区", "年份", "数量"], "北京市东城区"),
    "unicode": ("utf-16", "\t", ".", [], ["town", "year", "rate"], "Sète"),
}


def check_exports(site: Site, name: str, body: bytes) -> None:
    encoding, delimiter, decimal, above, _, _ = TABLES[name]
    site.fedcat("get", f"nbs/{name}", "--output", site.work / name, "--private-addresses", "yes")
    resource, = json.loads((site.work / name / "datapackage.json").read_bytes())["resources"]
    assert body.decode(resource["encoding"]).lstrip("\ufeff") == body.decode(encoding), resource
    assert resource["dialect"] == {"delimiter": delimiter, "headerRows": [len(above) + 1],
                                   "skipBlankRows": True}, resource
    assert resource["schema"]["fields"][2].get("decimalChar", ".") == decimal, resource
    file, = json.loads(portal(site).get(f"/listing/nbs/{name}.croissant.json").body)["distribution"]
    assert file[CSVW + "dialect"] == {CSVW + "delimiter": delimiter, CSVW + "encoding": resource["encoding"],
                                      **({CSVW + "skipRows": 2} if above else {})}, file
    assert file.get(CSVW + "format", {}).get(CSVW + "decimalChar", ".") == decimal, file


def main(check: Callable[[Site, str, bytes], None]) -> None:
    server, datasets = Server(), []
    for name, (encoding, delimiter, decimal, above, header, place) in TABLES.items():
        rows = [header, *([place, str(2000 + i), f"{i}{decimal}5"] for i in range(20))]
        body = "\r\n".join([*above, *map(delimiter.join, rows), ""]).encode(encoding)
        datasets.append(server.dataset(name, File(body), format="CSV"))
    with Site() as site:
        publish(site, datasets)
        scan(site, server)
        assert snippets(listing_page(site, "plain"))[1].endswith('/plain")')
        _, python, r, _, _ = snippets(listing_page(site, "western"))
        assert python.endswith('", sep=";", encoding="WINDOWS-1252", decimal=",", skiprows=2)'), python
        assert r.endswith('", sep = ";", fileEncoding = "WINDOWS-1252", dec = ",", skip = 2)'), r
        for name in TABLES:
            check(site, name, server.files[name].body)


if __name__ == "__main__":
    main(check_exports)

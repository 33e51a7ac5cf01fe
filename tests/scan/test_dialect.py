#!/usr/bin/env python3
"""The dialect that a scan records reaches the snippets, datapackage.json and Croissant."""
import json

from dialects import TABLES, main
from client import Site
from public_pages import portal

CSVW = "http://www.w3.org/ns/csvw#"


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


if __name__ == "__main__":
    main(check_exports)

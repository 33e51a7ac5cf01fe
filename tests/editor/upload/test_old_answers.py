#!/usr/bin/env python3
"""Release 0.6.0 left out the wording of an answered cell.  It may be private, so only a person can publish it."""
import pathlib
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Site  # noqa: E402
from fixtures import unpack  # noqa: E402
from uploading import listings  # noqa: E402

WORDING = "Public; ask Ann about the night tariff"
LIST = f"ID,Title,Access\ntides,Tide levels,{WORDING}\nwages,Wages,Confidential\n"

with Site(start=False) as site:
    path = site.work / "list.csv"
    path.write_text(LIST)
    command = "publish", path, "--source", "list"
    unpack(site, "answer", "0.6.0",
           lambda: site.fedcat(*command, "--accept-layout", "--answer", f"value:Access={WORDING}=request"))
    before = listings(site)
    assert list(before) == ["tides"] and "Ann" not in str(before), before

    path.write_text(LIST + f"berths,Berth depths,{WORDING}\n")
    for _ in range(2):
        report = site.fedcat(*command, "--accept-layout", status=None).stdout
        assert "change:tides" in report and "row:berths" in report and listings(site) == before, report
    site.fedcat(*command, "--answer", "change:tides=accept", status=None)
    assert list(listings(site)["tides"]["rights"].values()) == [WORDING]

#!/usr/bin/env python3
"""Release 0.6.0 left out the wording of an answered cell.  It may be private, so only a person can publish it."""
import pathlib
import subprocess
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, Site  # noqa: E402
from uploading import listings  # noqa: E402

WORDING = "Public; ask Ann about the night tariff"
LIST = f"ID,Title,Access\ntides,Tide levels,{WORDING}\nwages,Wages,Confidential\n"

built = subprocess.run([pathlib.Path(__file__).resolve().parents[2] / "upgrade/build_release.sh", "0.6.0"],
                       stdout=subprocess.PIPE, text=True, check=False)
if built.returncode != 0:
    sys.exit(built.returncode)
with Site(start=False) as site:
    path = site.work / "list.csv"
    path.write_text(LIST)
    command = "publish", path, "--source", "list"
    site.build = pathlib.Path(built.stdout.strip())
    site.fedcat(*command, "--accept-layout", "--answer", f"value:Access={WORDING}=request")
    site.build = BUILD
    before = listings(site)
    assert list(before) == ["tides"] and "Ann" not in str(before), before

    path.write_text(LIST + f"berths,Berth depths,{WORDING}\n")
    for _ in range(2):
        report = site.fedcat(*command, "--accept-layout", status=None).stdout
        assert "change:tides" in report and "row:berths" in report and listings(site) == before, report
    site.fedcat(*command, "--answer", "change:tides=accept", status=None)
    assert list(listings(site)["tides"]["rights"].values()) == [WORDING]

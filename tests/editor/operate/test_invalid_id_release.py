#!/usr/bin/python3
"""Version 0.7.0 indexed a listing whose id has a space.  Until the index is rebuilt, that is no damage."""
import pathlib
import subprocess
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, Site, wait_for  # noqa: E402

built = subprocess.run([pathlib.Path(__file__).resolve().parents[2] / "upgrade/build_release.sh", "0.7.0"],
                       stdout=subprocess.PIPE, text=True, check=False)
if built.returncode != 0:
    sys.exit(built.returncode)

with Site(start=False) as site:
    site.publish([{"id": "maize", "listing": {"title": {"en": "Maize"}}}])
    (site.work / "body").write_bytes(b"\x82\xa5title\x81\xa2en\xa4Rice\xablandingPage\xb5https://example.org/r")
    for name in "rice", "rice 2026":
        subprocess.run([BUILD / "tests/cli/sign_body", site.dir, name, site.work / "body"], check=True)
    site.build = pathlib.Path(built.stdout.strip())
    site.fedcat("reindex")
    assert site.json("search", "rice")["total"] == 2

    site.build = BUILD
    assert [hit["id"] for hit in site.json("search", "rice", "--like=all")["hits"]] == ["rice"]
    assert "rice 2026" not in site.fedcat("show", "nbs/rice").stdout
    site.fedcat("audit")
    site.fedcat("backup", site.work / "backup")
    site.start_node()
    wait_for(lambda: site.json("search", "rice")["total"] == 1, "the rebuilt index")
    site.fedcat("audit")

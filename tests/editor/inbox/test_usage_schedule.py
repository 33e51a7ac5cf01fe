#!/usr/bin/env python3
"""A harvester without any harvest collects usage and probes the public URL a minute after it starts."""
import pathlib
import subprocess
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, Site, wait_for  # noqa: E402
from node_requests import ask  # noqa: E402
from inbox.usage_peer import Peer, row, totals  # noqa: E402

peer, own, site = Peer(), Peer(), Site(start=False)
peer.page = {"node": "a" * 16, "usage": [row("rice", 7, 2)]}
site.others = (f"uni=University,country=TZ,address={peer.url}",)
with site:
    site.publish([{"id": "rice", "listing": {"title": {"en": "Rice"}}}], "--force-new-log")
    site.start_node(f"--public-url={own.url}")
    harvester = subprocess.Popen([BUILD / "fedcat", "harvest", "--dir", site.dir],
                                 env={**site.environment, "FEDCAT_PRIVATE_ADDRESSES": "yes"})
    try:
        wait_for(lambda: ask(site, {"op": "usage"})["collected"], "the collection")
        assert totals(site) == {"rice": (7, 2)}
        wait_for(lambda: "url" in [one["id"] for one in ask(site, {"op": "problems"})["problems"]], "the probe")
    finally:
        assert site.stop(harvester) == 0

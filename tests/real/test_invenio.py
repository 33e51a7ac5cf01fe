#!/usr/bin/env python3
"""Harvest a real InvenioRDM through its REST API."""
from __future__ import annotations

import contextlib
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import urllib.parse
import urllib.request
from collections.abc import Iterator

TOP = pathlib.Path(__file__).resolve().parents[2]
sys.path += [str(TOP / "tests/bench"), str(TOP / "tests/editor")]

import servers  # noqa: E402
from client import Site  # noqa: E402
from repositories import MD5, TABLE  # noqa: E402
from runner import run_tests  # noqa: E402
from portals.harvesting import DOI, by_title, download, harvest, public_titles  # noqa: E402

OPEN = {"Old yields", "Yields", "Seeds", "Notes", "Last"}


def directory_from(*command: str | pathlib.Path) -> pathlib.Path:
    done = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False)
    if done.returncode != 0:
        sys.exit(done.returncode)
    return pathlib.Path(done.stdout.strip())


@contextlib.contextmanager
def invenio() -> Iterator[str]:
    install = TOP / "tools/dev/install-engine"
    python = directory_from(install, "invenio", "pip", "--no-deps", "--no-compile", "invenio-app-rdm==14.0.5",
                            "-r", TOP / "tests/real/invenio-requirements.txt") / "bin/python"
    redis = directory_from(install, "redis", "conda", "redis-server") / "bin/redis-server"
    postgres = max(pathlib.Path("/usr/lib/postgresql").glob("*/bin"))
    user = "nobody" if os.getuid() == 0 else None  # PostgreSQL refuses to run as root
    with contextlib.ExitStack() as stack:
        work = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory()))
        web, database, cache = (servers.free_address().partition(":")[2] for _ in range(3))
        if user:
            shutil.chown(work, user)
        subprocess.run([postgres / "initdb", "-D", "pg", "-U", "invenio", "-A", "trust", "-E", "UTF8", "-N"], cwd=work,
                       user=user, check=True, stdout=subprocess.DEVNULL)
        for command in ([postgres / "postgres", "-D", "pg", "-h", "127.0.0.1", "-p", database, "-k", "", "-F"],
                        [redis, "--bind", "127.0.0.1", "--port", cache, "--save", ""]):
            process = stack.enter_context(subprocess.Popen(command, cwd=work, user=user, stdout=subprocess.DEVNULL))
            stack.callback(process.terminate)
        search = stack.enter_context(servers.opensearch("-Xms768m -Xmx768m -XX:TieredStopAtLevel=1"))
        stack.enter_context(servers.running(
            [str(python), str(TOP / "tests/real/invenio_server.py"), str(work), web, database, cache,
             search.address.partition(":")[2]], lambda: f"127.0.0.1:{web}", "/api/records", cwd=work))
        yield f"http://127.0.0.1:{web}"


def test_rest(url: str) -> None:
    with Site(start=False) as site:
        harvest(site, url + "/communities/farms")
        assert set(by_title(site)) == {"Old yields", "Yields", "Farmers"}
        assert harvest(site, url)["complete"] and public_titles(site) == OPEN
        found = by_title(site)
        assert set(found) == OPEN | {"Farmers", "Prices"}
        assert MD5 in json.dumps(found["Yields"]["distribution"]) and download(site, DOI + "2") == TABLE
        assert "No commercial use." in json.dumps(found["Seeds"]["rights"])
        assert harvest(site, url)["unchanged"] == 7
    # The query with which a list continues after 10,000 records.
    for year, total in ((2000, 27), (2999, 0)):
        query = urllib.parse.urlencode({"allversions": "true", "q": f'created:["{year}-01-01T00:00:00" TO *]'})
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open(f"{url}/api/records?{query}") as response:
            assert json.load(response)["hits"]["total"] == total


def test_oai(url: str) -> None:
    for query, titles in (("verb=Identify", OPEN), ("verb=ListRecords&metadataPrefix=oai_datacite", set())):
        with Site(start=False) as site:
            report = harvest(site, f"{url}/oai2d?{query}")
            assert (report["new"], report["rejected"]) == (7, 0) and public_titles(site) == titles, report


def main() -> None:
    with invenio() as url:
        run_tests(url=url)


if __name__ == "__main__":
    main()

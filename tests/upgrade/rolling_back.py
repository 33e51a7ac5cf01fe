"""Switch a host between this build and a release. The caller puts tests/editor on the module path."""
from __future__ import annotations

import os
import pathlib
import shlex
import shutil
import subprocess
import sys

from client import Page, wait_for
from uploading import listings, settle
from usual.federation import Company, Server

TOP = pathlib.Path(__file__).resolve().parents[2]
PRICES = 'SKU,Product,Fields,Price (EUR),Internal notes\ncalls,Port calls,"port, ship",800,Ask Okello\n'
SAMPLE = b"port_name,buyer_name,price\nLamu,a,4\nTanga,b,7\n"


def build_release(version: str) -> pathlib.Path:
    """The directory of a release's programs. If they cannot be built, the test ends."""
    built = subprocess.run([TOP / "tests/upgrade/build_release.sh", version], stdout=subprocess.PIPE, text=True)
    if built.returncode != 0:
        sys.exit(built.returncode)
    return pathlib.Path(built.stdout.strip())


def with_scripts(host: Server, programs: pathlib.Path) -> pathlib.Path:
    """Add the release's two scripts to a copy of its programs, whose directory is named after the commit."""
    shutil.copytree(programs, host.work / "release")
    host.shell(f"""cd release
        git -C {shlex.quote(str(TOP))} archive {programs.name} tools/setup tools/generate catalog/data/tables | tar -x
        sed 's,%D%,tools/setup,g' tools/setup/local.mk >Makefile
        MAKEFLAGS= make srcdir=. AWK=awk INSTALL_SCRIPT=install fedcat-setup fedcat-offsite""")
    return host.work / "release"


def switch(ferries: Company, build: pathlib.Path) -> None:
    """Change the release, which must sign no listing and leave a correct index."""
    host = ferries.host
    before = listings(host)
    host.halt()
    host.build = host.editor_build = build
    host.environment["PATH"] = f"{build}:{os.environ['PATH']}"
    host.run()
    ferries.sign_in()
    wait_for(lambda: host.json("search", "freight")["total"] == 2, "the index")
    host.fedcat("audit")
    assert listings(host) == before


def upload(ferries: Company, text: str) -> Page:
    return settle(ferries.get("/upload").submit("Upload and continue", files={"file": ("list.csv", text.encode())}))

"""Open a node that a release has stored, from an archive in tests/upgrade/data.

    def create() -> None:
        site.fedcat("publish", table)

    with Site(start=False) as site:
        unpack(site, "table", "0.4.0", create)

This replaces the site's node with the one in table-0.4.0.tar.xz.  Only with UPDATE=1 is the release built, and create()
called with its programs to write the archive again.  tests/upgrade/fixture.sh does the same for shell scripts.
"""
from __future__ import annotations

import os
import pathlib
import shutil
import subprocess
import sys
from collections.abc import Callable

from client import Site

TOP = pathlib.Path(__file__).resolve().parents[2]
UPGRADE = TOP / "tests/upgrade"
STABLE_URL = "http://portal.invalid"  # stored data cannot name a mock's port, which differs in each run


def build_release(version: str) -> pathlib.Path:
    """The directory of a release's programs, which is named after its commit.  Without it, the test ends."""
    built = subprocess.run([UPGRADE / "build_release.sh", version], stdout=subprocess.PIPE, text=True, check=False)
    if built.returncode != 0:
        sys.exit(built.returncode)
    return pathlib.Path(built.stdout.strip())


def with_scripts(programs: pathlib.Path, copy: pathlib.Path) -> pathlib.Path:
    """Copy a release's programs, and add its fedcat-setup and fedcat-offsite."""
    shutil.copytree(programs, copy)
    subprocess.run(["bash", "-ec", """git -C "$0" archive "$1" tools/setup tools/generate catalog/data/tables | tar -x
        sed 's,%D%,tools/setup,g' tools/setup/local.mk >Makefile
        MAKEFLAGS= make srcdir=. AWK=awk INSTALL_SCRIPT=install $(sed -n 's/^bin_SCRIPTS = //p' Makefile)""",
                    TOP, programs.name], cwd=copy, check=True)
    return copy


def kept(site: Site) -> pathlib.Path:
    """A directory for further files that belong in the archive."""
    (site.work / "kept").mkdir(exist_ok=True)
    return site.work / "kept"


def use_as_proxy(site: Site, port: int) -> None:
    """Send the site's requests for STABLE_URL to the mock on this loopback port."""
    site.environment = {name: text for name, text in site.environment.items() if not name.lower().endswith("_proxy")}
    site.environment["http_proxy"] = f"http://127.0.0.1:{port}"


def store(site: Site, version: str, create: Callable[[], object], archive: pathlib.Path, folders: list[str]) -> None:
    current, path, programs = site.build, site.environment["PATH"], build_release(version)
    if site.dir.exists():
        shutil.rmtree(site.dir.parent)
        members = f"{site.member}=National Bureau of Statistics,country=KE", *site.others
        subprocess.run([programs / "fedcat", "federation", "create", "Test", "--out", site.dir.parent,
                        *(f"--member={member}" for member in members)], env=site.environment, check=True)
    else:  # create() runs the setup
        programs = with_scripts(programs, site.work / "release")
    site.build = site.editor_build = programs
    site.environment["PATH"] = f"{programs}:{path}"
    create()
    site.stop_editor()
    site.stop_node()
    site.build = site.editor_build = current
    site.environment["PATH"] = path
    subprocess.run([UPGRADE / "pack.sh", archive, *folders], cwd=site.work, check=True)


def unpack(site: Site, name: str, version: str, create: Callable[[], object]) -> None:
    archive = UPGRADE / f"data/{name}-{version}.tar.xz"
    folders = [site.dir.relative_to(site.work).parts[0], kept(site).name]
    if os.environ.get("UPDATE"):
        store(site, version, create, archive, folders)
    for folder in folders:
        shutil.rmtree(site.work / folder, ignore_errors=True)
    subprocess.run(["tar", "-xJf", archive, "--no-same-owner"], cwd=site.work, check=True)

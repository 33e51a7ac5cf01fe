#!/usr/bin/python3
"""A host of release 0.8.0 with a passphrase and off-site backups upgrades, goes back, and upgrades again."""
import json
import pathlib
import subprocess
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "editor"))
from client import BUILD  # noqa: E402
from hosted.kept_member import publish  # noqa: E402
from usual import repository  # noqa: E402
from usual.federation import Server, admit  # noqa: E402

TOP = pathlib.Path(__file__).resolve().parents[2]
built = subprocess.run([TOP / "tests/upgrade/build_release.sh", "0.8.0"], stdout=subprocess.PIPE, text=True)
if built.returncode != 0:
    sys.exit(built.returncode)
release = pathlib.Path(built.stdout.strip())  # it is named after the commit

with Server("host") as host:
    scripts = {BUILD: BUILD / "fedcat-offsite", release: host.work / "old-offsite"}
    scripts[release].write_bytes(
        subprocess.check_output(["git", "-C", TOP, "show", f"{release.name}:tools/setup/fedcat-offsite.sh"]))
    host.set_up("--create=Trade", "--custody=on")
    host.environment.update(RESTIC_REPOSITORY=str(repository.create(host.work / "repository")),
                            RESTIC_PASSWORD=repository.PASSWORD, FEDCAT_PASSPHRASE_FILE=f"{host.work}/passphrase")
    host.shell("umask 077; echo four cranes >passphrase; fedcat key encrypt --dir node; mkdir -p node/offsite copy")
    for number, build in enumerate((release, BUILD, release, BUILD)):
        host.build = host.editor_build = build
        host.run()
        if number == 0:
            ferries = admit(host, "ferries")
        ferries.sign_in()
        publish(ferries.describe(f"sales-{number}"))
        assert ferries.listing(f"sales-{number}")
        assert ("encrypted: " in (host.dir / "custody.key").read_text()) == (number > 0)
        host.fedcat("backup", host.work / "copy/latest")
        host.shell(f"FEDCAT_DIR=node OFFSITE_SETTINGS=/dev/null bash {scripts[build]} upload copy/latest")
        assert "degraded" not in host.health()
        host.halt()
    snapshots = json.loads(host.shell("restic snapshots --json"))
    [tag] = snapshots[0]["tags"]
    assert [(one["tags"], len(one.get("excludes", []))) for one in snapshots] == 2 * [([tag], 0), ([tag], 1)], snapshots

    # The commands of an old sheet, with the old program, restore the newest snapshot.
    host.shell(f"restic restore latest --tag {tag} --target recovered\n"
               f"{release}/fedcat restore recovered --dir new && {release}/fedcat show ferries/sales-3 --dir new")

#!/usr/bin/env python3
"""A host that has started on a full disk publishes with its kept keys as soon as there is space."""
import pathlib
import resource
import subprocess
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, wait_for  # noqa: E402
from hosted.kept_member import publish  # noqa: E402
from runner import run_tests  # noqa: E402
from usual.federation import Company, Server, lone_host  # noqa: E402


def test_kept_key_signs_without_a_restart(host: Server, ferries: Company) -> None:
    host.stop_node()
    # The limit allows the lock file, but not the token with which the editor uses the keys.
    host.node = subprocess.Popen(["prlimit", "--fsize=63:", BUILD / "fedcatd", "--dir", host.dir, "--address=",
                                  "--listen=127.0.0.1:0", "--http=127.0.0.1:0"],
                                 env=host.environment, stderr=subprocess.DEVNULL)
    wait_for((host.dir / "publish/sock").exists, "fedcatd")
    host.fedcat("status", "--wait-equal=0")
    resource.prlimit(host.node.pid, resource.RLIMIT_FSIZE, resource.getrlimit(resource.RLIMIT_FSIZE))
    publish(ferries.describe("rates"))
    assert ferries.listing("rates")["title"] == {"en": "rates"}


with lone_host() as arguments:
    run_tests(**arguments)

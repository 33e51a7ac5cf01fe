"""Installs and runs other projects' programs for the tests of services."""
from __future__ import annotations

import contextlib
import os
import pathlib
import signal
import socket
import subprocess
import sys
import time
import urllib.request
from collections.abc import Iterator, Mapping, Sequence

TOP = pathlib.Path(__file__).resolve().parents[2]
DIRECT = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def install(name: str, installer: str, *packages: str) -> pathlib.Path:
    """Return the directory of the programs."""
    result = subprocess.run([TOP / "tools/dev/install-engine", name, installer, *packages], stdout=subprocess.PIPE,
                            text=True, check=False)
    if result.returncode != 0:
        sys.exit(result.returncode)
    return pathlib.Path(result.stdout.strip()) / "bin"


def free_port() -> int:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return int(probe.getsockname()[1])


@contextlib.contextmanager
def server(command: Sequence[object], url: str, environment: Mapping[str, str] | None = None) -> Iterator[None]:
    """Run a server and its children, and wait until url gives a successful response."""
    inherited = {name: value for name, value in os.environ.items() if not name.startswith("FEDCAT_")}
    process = subprocess.Popen([str(word) for word in command], env={**inherited, **(environment or {})},
                               stdin=subprocess.DEVNULL, start_new_session=True)
    try:
        deadline = time.monotonic() + 300
        while True:
            with contextlib.suppress(OSError), DIRECT.open(url, timeout=60):
                break
            assert process.poll() is None and time.monotonic() < deadline, f"{command[0]} did not start"
            time.sleep(0.2)
        yield
    finally:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
        process.wait()

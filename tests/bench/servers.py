"""Run fedcatd, OpenSearch and Meilisearch on loopback for the duration of a `with` block."""
import contextlib
import http.client
import json
import os
import pwd
import shutil
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from asking import Node

TOP = Path(__file__).resolve().parents[2]
START_SECONDS_MAX = 600


def call(server: Node, method: str, path: str, body: Any = None) -> Any:
    """Send bytes as NDJSON or another body as JSON, and return the parsed response.  Raises OSError on failure."""
    kind = "application/x-ndjson" if isinstance(body, bytes) else "application/json"
    with contextlib.closing(http.client.HTTPConnection(server.address, timeout=START_SECONDS_MAX)) as connection:
        connection.request(method, path, body if body is None or isinstance(body, bytes) else json.dumps(body),
                           {"Content-Type": kind})
        response = connection.getresponse()
        if response.status >= 300:
            raise OSError(f"{method} {path}: {response.status} {response.read(500)!r}")
        return json.load(response)


def fedcat(*arguments: str | Path) -> bytes:
    """Run a command, and return its output."""
    return subprocess.run(["fedcat", *arguments], stdout=subprocess.PIPE, check=True).stdout


def create_node(work: Path, listings: Path) -> Path:
    """Publish a file in a new federation, and return the node's directory."""
    fedcat("federation", "create", "Bench", "--out", work / "federation", "--member", "sender=Sender,country=KE")
    fedcat("publish", listings, "--format", "native", "--dir", work / "federation/sender")
    return work / "federation/sender"


def install(name: str) -> Path:
    """Return the directory of an engine, or exit with the installer's status."""
    result = subprocess.run([TOP / "tools/dev/install-engine", name], stdout=subprocess.PIPE, text=True, check=False)
    if result.returncode != 0:
        sys.exit(result.returncode)
    return Path(result.stdout.strip())


def is_available(name: str) -> bool:
    """Install an engine if necessary, or say that it is skipped."""
    try:
        install(name)
    except SystemExit as error:
        print(f"{name} is skipped: tools/dev/install-engine ended with status {error.code}", flush=True)
        return False
    return True


def free_address() -> str:
    """Return an unused loopback address."""
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return f"127.0.0.1:{listener.getsockname()[1]}"


@contextlib.contextmanager
def running(command: list[str], address: Callable[[], str], probe: str, **options: Any) -> Iterator[Node]:
    """Start a server, and wait until a request for the probe succeeds."""
    with tempfile.TemporaryFile() as log, subprocess.Popen(command, stdout=log, stderr=log, **options) as process:
        try:
            deadline = time.monotonic() + START_SECONDS_MAX
            while True:
                with contextlib.suppress(OSError):
                    server = Node(process.pid, address())
                    call(server, "GET", probe)
                    break
                if process.poll() is not None or time.monotonic() > deadline:
                    log.seek(0)
                    sys.exit(f"{command[0]} did not start:\n{log.read()[-4000:].decode(errors='replace')}")
                time.sleep(0.2)
            yield server
        finally:
            process.terminate()


def fedcatd(directory: Path, *options: str, model: Path | None = None, listen: str = "127.0.0.1:0",
            probe: str = "/api/3/action/package_search?q=water&rows=0") -> contextlib.AbstractContextManager[Node]:
    """A node, which ignores an installed model.  The default probe fails while its search index is incomplete."""
    address = free_address()
    return running(["fedcatd", f"--dir={directory}", f"--listen={listen}", f"--http={address}", *options],
                   lambda: address, probe,
                   env=os.environ | {"_FEDCAT_MODEL": str(model.resolve(strict=True)) if model else "/dev/null/none"})


def status(node: Node) -> Any:
    return call(node, "GET", "/api/v1/status")


def wait_until_idle(node: Node) -> None:
    """Wait for the index to be rebuilt and merged."""
    before = 0.0
    while node.used_ms() - before > 50:
        before = node.used_ms()
        time.sleep(11)


@contextlib.contextmanager
def meilisearch() -> Iterator[Node]:
    """An empty Meilisearch without telemetry or a request log."""
    program, address = install("meilisearch") / "bin/meilisearch", free_address()
    command = [str(program), "--no-analytics", "--log-level=WARN", f"--http-addr={address}"]
    with tempfile.TemporaryDirectory() as work, running(command, lambda: address, "/health", cwd=work, env={}) as one:
        yield one


@contextlib.contextmanager
def opensearch(java_options: str) -> Iterator[Node]:
    """An empty OpenSearch without plugins, and therefore without telemetry, TLS or authentication."""
    prefix = install("opensearch")
    home = prefix / "libexec/opensearch"
    with tempfile.TemporaryDirectory() as name:
        work, config = Path(name), Path(name, "config")
        shutil.copytree(home / "config", config)
        options = (config / "jvm.options").read_text().splitlines(keepends=True)
        (config / "jvm.options").write_text("".join(line for line in options if "logs/" not in line))
        settings = {"path.data": work / "data", "path.logs": work, "network.host": "127.0.0.1", "http.port": 0,
                    "transport.port": 0, "node.portsfile": "true", "discovery.type": "single-node",
                    "cluster.routing.allocation.disk.threshold_enabled": "false"}
        (config / "opensearch.yml").write_text("".join(f"{key}: {value}\n" for key, value in settings.items()))
        account: dict[str, Any] = {}
        if os.geteuid() == 0:  # OpenSearch does not run as root
            nobody = pwd.getpwnam("nobody")
            account = {"user": nobody.pw_uid, "group": nobody.pw_gid, "extra_groups": []}
            for path in (work, *work.rglob("*")):
                os.chown(path, nobody.pw_uid, nobody.pw_gid)
        env = {"PATH": os.defpath, "OPENSEARCH_JAVA_HOME": prefix / "lib/jvm", "OPENSEARCH_PATH_CONF": config,
               "OPENSEARCH_TMPDIR": work, "OPENSEARCH_JAVA_OPTS": java_options}
        with running([str(home / "bin/opensearch")], lambda: (work / "http.ports").read_text().split()[0],
                     "/_cluster/health?wait_for_status=yellow", cwd=work, env=env, **account) as server:
            yield server

"""A host announces a change for each of its companies, and is killed before any node has the entries."""
from __future__ import annotations

import pathlib
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

from federation import Federation, Peer, wait_for
from client import BUILD  # federation.py has added its folder to the path


def sign_all(host: Peer, companies: list[str], contact: str) -> None:
    """A change of the details is a batch like any other, and costs less than reading a file."""
    url = "http://" + host.listener("http")

    def sign(name: str) -> None:
        subprocess.run([BUILD / "fedcat", "member", "set", "--contact", contact, "--dir", host.dir.with_name(name),
                        "--via", url], env=host.environment, stdout=subprocess.DEVNULL, check=True)
    with ThreadPoolExecutor(2) as pool:
        list(pool.map(sign, companies))


def agrees(node: Peer, other: Peer) -> bool:
    return bool(node.status()["vector"] == other.status()["vector"])


def lacking(node: Peer) -> int:
    return sum(member["state"] == "partial" for member in node.status()["members"])


def check_lost_host(count: int, release: pathlib.Path | None = None) -> None:
    """The nodes d, e and f run the release, if there is one. The times are printed, but not checked."""
    companies = [f"c{number}" for number in range(count)]
    members = [f"--member={name}=Company {name},country=CN" for name in companies]
    with Federation("abcdefh", *members, council="a") as federation:
        host, current = federation.members["h"], federation.nodes("abc" if release else "abcdef")
        for node in federation.nodes("def" if release else ""):
            node.build = release
        for name in companies:
            host.fedcat("host", "add", name)
        hub = federation.members["a"]
        hub.boot("def")
        for node in federation.nodes("bcdef"):
            node.boot("ad" if node.name in "bc" else "abc")
        host.boot("a")
        wait_for(host.is_confirmed, "the host's confirmation")
        sign_all(host, companies, "sales@example.org")
        wait_for(lambda: all(agrees(node, host) for node in current), "the first batches")

        # A metered node forwards announcements and fetches nothing, however long the companies take to sign.
        hub.halt()
        hub.boot("def", "--pull=asked")
        sign_all(host, companies, "data@example.org")
        wait_for(lambda: all(lacking(node) == count for node in current), "the announcements")
        host.halt(kill=True)
        hub.halt()
        hub.boot("def")
        wait_for(lambda: len(hub.status()["peers"]) == 5, "the hub's connections")

        publisher = federation.members["b"]
        for number in range(3):
            publisher.put(f"rain-{number}", "Rainfall")
            start, size = time.monotonic(), publisher.log(publisher)["entries"]
            wait_for(lambda: all(node.log(publisher)["entries"] >= size for node in current), "the next listing")
            print(f"another member's listing reached all nodes in {time.monotonic() - start:.1f} s")

        for node in current:
            wait_for(lambda: len(node.status()["unavailable"]) == count, f"the report on {node}")
            [check] = [one for one in node.checks() if one["check"] == "replication"]
            assert check["state"] == "ok" and f"c0, c1, c2 and {count - 3} more (hosted by h)" in check["text"], check
            assert b"being downloaded" not in node.get("/status")

        host.boot("ad")
        start = time.monotonic()
        wait_for(lambda: all(agrees(node, host) for node in current), "the host's entries")
        print(f"the host's entries reached all nodes in {time.monotonic() - start:.1f} s")
        for node in current:
            assert lacking(node) == 0
            wait_for(lambda: node.status()["unserved"] == [], f"the end of the report on {node}")
        for node in federation.members.values():
            banned = {one["member"] for one in node.status()["kept_out"]}
            # Old nodes still ban each other.
            assert not banned or (node not in [*current, host] and banned <= set("def")), (node, banned)

"""Sends batches to a host and fetches logs from it. test_hosting.sh creates the federation."""

import base64
import errno
import http.client
import json
import os
import random
import socket
import struct
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, Callable, Optional

from signing import MEMBER, PUT, SEED, WITHDRAW, Log, pack, tree_path, tree_root

MEMBERS = ["host", "peer", "ngo", "big", "busy"]


def fedcat(member: str, *arguments: str) -> str:
    return subprocess.run(["fedcat", *arguments, "--dir", f"federation/{member}"], check=True, text=True,
                          stdout=subprocess.PIPE).stdout


def wait_for(condition: Callable[[], Any]) -> None:
    deadline = time.monotonic() + 120
    while not condition():
        assert time.monotonic() < deadline, "timed out"
        time.sleep(0.05)


def unpack(data: bytes, at: int = 0) -> tuple[Any, int]:
    """The MessagePack of a control reply."""
    first, at = data[at], at + 1
    if first < 0x80 or first in (0xC0, 0xC2, 0xC3):
        return {0xC0: None, 0xC2: False, 0xC3: True}.get(first, first), at
    kind, width = {0xCC: ("int", 1), 0xCD: ("int", 2), 0xCE: ("int", 4), 0xD9: ("str", 1), 0xDA: ("str", 2),
                   0xDB: ("str", 4), 0xDC: ("list", 2), 0xDE: ("map", 2)}.get(
                       first, ("map" if first < 0x90 else "list" if first < 0xA0 else "str", 0))
    count = int.from_bytes(data[at:at + width], "big") if width else first & (31 if kind == "str" else 15)
    at += width
    if kind in ("int", "str"):
        return (count, at) if kind == "int" else (data[at:at + count].decode(), at + count)
    items = []
    for _ in range(count * (2 if kind == "map" else 1)):
        item, at = unpack(data, at)
        items.append(item)
    return dict(zip(items[::2], items[1::2])) if kind == "map" else items, at


class Node:
    def __init__(self, name: str) -> None:
        self.name, self.directory = name, Path("federation", name)
        self.process: Optional[subprocess.Popen[bytes]] = None
        self.addresses: dict[str, str] = {}

    def start(self, *flags: str, preload: str = "", **variables: str) -> None:
        if preload:
            variables.update(LD_PRELOAD=f"{os.environ['top_builddir']}/tests/cli/{preload}.so",
                             ASAN_OPTIONS="verify_asan_link_order=0:" + os.environ.get("ASAN_OPTIONS", ""))
        file = self.directory / "addresses"
        file.unlink(missing_ok=True)
        with open(f"{self.name}.log", "ab") as log:
            self.process = subprocess.Popen(["fedcatd", f"--dir={self.directory.resolve()}", "--listen=127.0.0.1:0",
                                             "--http=127.0.0.1:0", *flags], stderr=log, env={**os.environ, **variables})
        wait_for(lambda: file.exists() and file.stat().st_size > 0)
        self.addresses = dict(line.split()[:2] for line in file.read_text().splitlines())

    def stop(self, kill: bool = False) -> None:
        process, self.process = self.process, None
        if process is not None:
            (process.kill if kill else process.terminate)()
            assert process.wait() == 0 or kill

    def send(self, path: str, body: Optional[bytes] = None, **headers: str) -> tuple[Any, bytes]:
        connection = http.client.HTTPConnection(self.addresses["http"], timeout=120)
        connection.request("GET" if body is None else "POST", path, body, headers)
        reply = connection.getresponse()
        data = reply.read()
        connection.close()
        return reply, data

    def status(self) -> Any:
        return json.loads(self.send("/api/v1/status")[1])

    def entries(self, log: Log) -> int:
        return int(self.status()["members"][log.index]["entries"])

    def post(self, bundle: bytes) -> Any:
        reply, data = self.send("/api/v1/bundles", bundle)
        answer = json.loads(data)
        assert reply.status == answer.get("status", 200), answer
        if reply.status == 429:
            assert 0 < int(reply.getheader("Retry-After")) == answer["retry_after_s"] <= 86400
        return answer

    def accept(self, bundle: bytes, repeated: bool = False) -> Any:
        answer = self.post(bundle)
        assert answer.get("repeated") is repeated, answer
        return answer

    def snapshot(self) -> Any:
        members = [(one["entries"], one["target"], one["state"]) for one in self.status()["members"]]
        return members, self.ask({"op": "hosted"})

    def refuse(self, bundle: bytes, status: int, code: str, words: str = "") -> Any:
        before, answer = self.snapshot(), self.post(bundle)
        assert (answer.get("status"), answer.get("code")) == (status, code) and words in answer["detail"], answer
        assert self.snapshot() == before, f"a refused batch left a trace: {answer}"
        return answer

    def ask(self, *requests: dict[str, Any], path: str = "publish/sock") -> Any:
        """Send requests to a control socket, and return the last answer or error."""
        with socket.socket(socket.AF_UNIX) as connection:
            connection.connect(str(self.directory / path))
            with connection.makefile("rb") as replies:
                for request in map(pack, requests):
                    connection.sendall(struct.pack(">I", len(request)) + request)
                    reply = unpack(replies.read(int.from_bytes(replies.read(4), "big")))[0]
        return reply.get("ok", reply)

    def submit(self, member: str, bundle: bytes) -> Any:
        step = 500000
        return self.ask(*({"op": "hosted-submit", "member": member, "more": at + step < len(bundle),
                           "bundle": base64.b64encode(bundle[at:at + step]).decode(), "account": "amina"}
                          for at in range(0, len(bundle), step)))

    def state(self, log: Log, **more: int) -> Any:
        return self.ask({"op": "hosted-state", "member": log.member, **more})


def open_log(member: str) -> Log:
    federation = json.loads(fedcat("host", "status", "--json"))["federation"]["id"]
    seed = Path("federation", member, "member.key").read_text().split()[-1]
    return Log(federation, member, MEMBERS.index(member), bytes.fromhex(seed))


def amend(*change: str, proposer: str = "host") -> None:
    council = ("host", "peer", "big", "busy")
    Path("amendment.txt").unlink(missing_ok=True)
    fedcat(proposer, "charter", "propose", *change, "--output", "amendment.txt")
    for member in council:
        if member != proposer:
            fedcat(member, "charter", "sign", "amendment.txt")
    for member in council:
        fedcat(member, "charter", "submit", "amendment.txt")


def refuse_proposal(words: str, *change: str) -> None:
    done = subprocess.run(["fedcat", "charter", "propose", *change, "--output", "refused.txt", "--dir",
                           "federation/host"], capture_output=True, text=True)
    assert done.returncode == 4 and words in " ".join(done.stderr.split()), done
    assert not Path("refused.txt").exists()


def import_records(log: Log, records: list[tuple[bytes, bytes]]) -> None:
    """Give the host a part of a log, as a peer would."""
    Path("part.bundle").write_bytes(log.bundle(records))
    subprocess.run(["fedcat", "bundle", "import", "part.bundle", "--dir", "federation/host"], check=False,
                   stdout=subprocess.DEVNULL)


def names(first: int, count: int) -> list[str]:
    return [f"well-{number}" for number in range(first, first + count)]


def check_state(host: Node, log: Log) -> None:
    state, size = host.state(log, since=1), len(log.leaves)
    assert (state["size"], state["root"], state["host"]) == (size, tree_root(log.leaves).hex(), "host"), state
    assert state["checkpoint"].encode() == log.note() and base64.b64decode(state["state"]) == log.entries[-1]
    assert state["frontier"] == [one.hex() for one in reversed(tree_path(log.leaves, size - 1))]
    assert state["consistency"] == [one.hex() for one in tree_path(log.leaves, 0)]
    assert base64.b64decode(state["view"]) == b"".join(
        key + struct.pack(">QB", *log.view[key]) for key in sorted(log.view))
    index = max((index for index, kind in log.view.values() if kind == MEMBER), default=None)
    assert state["details"] == (None if index is None else {
        "index": index, "entry": base64.b64encode(log.entries[index]).decode(),
        "proof": [one.hex() for one in tree_path(log.leaves, index)]})
    assert host.state(log, since=size + 1)["consistency"] is None


def test_host_list(host: Node, peer: Node, ngo: Log) -> None:
    first = ngo.put("a", "b").add(MEMBER, "details", {"contact": "a@example.org"}).batch()
    host.refuse(first, 403, "not-hosted")
    host.refuse(open_log("host").put("a").batch(), 403, "not-hosted", "itself")
    assert host.state(ngo)["error"]["code"] == "not-found"
    assert host.ask({"op": "host-add", "member": "ngo"})["error"]["code"] == "refused"
    fedcat("host", "host", "add", "ngo")
    assert (host.state(ngo)["checkpoint"], host.state(ngo)["view"]) == (None, "")
    assert host.accept(first) == {"member": "ngo", "size": 4, "root": tree_root(ngo.leaves).hex(), "entries": 4,
                                  "listings": 2, "repeated": False, "batches_today": 1, "wait_s": 0}
    wait_for(lambda: peer.entries(ngo) == 4)
    peer.refuse(first, 403, "not-hosted")
    assert host.submit("ngo", ngo.put("c").batch())["batches_today"] == 2
    wait_for(lambda: peer.entries(ngo) == 6)
    assert host.accept(first, repeated=True)["batches_today"] == 2
    check_state(host, ngo)


def test_invalid(host: Node, ngo: Log) -> None:
    def sealed(log: Log) -> bytes:
        return log.bundle(log.records())

    stranger, foreign, altered = ngo.branch(), ngo.branch(), ngo.branch().put("x")
    stranger.seed, foreign.federation = bytes(32), "0" * 64
    altered.entries[-1] = altered.entries[-1].replace(b"Water", b"Wader")
    good = ngo.branch().put("x").close().records()
    for bundle, words in [
            (b"", "expected a bundle"), (b"junk" * 1000000, "expected a bundle"),
            (stranger.put("x").batch(), "not signed"), (foreign.put("x").batch(), "another federation"),
            (altered.batch(), "signed root"), (ngo.bundle(good)[:-1], "incomplete"),
            (ngo.bundle(good) + b"x", "after the end"), (ngo.bundle(good[:1]), "state entry"),
            (ngo.bundle(good + good), "more than one log"), (sealed(ngo.branch().put("x")), "state entry"),
            (ngo.branch().put("x").close().put("y").batch(), "more than one batch"),
            (sealed(ngo.branch().put("x").close(extra_live=1)), "count"),
            (sealed(ngo.branch().put("x").close(root=bytes(32))), "view root"),
            (ngo.branch().add(PUT, "a", {"title": {"en": "A"}}, has_prev=False).batch(), "previous entry"),
            (ngo.branch().add(WITHDRAW, "never", {}).batch(), "does not match"),
            (ngo.branch().put(*names(0, 600)).add(PUT, "last", {"title": 3}).batch(), '"last" is not valid'),
            (ngo.branch().add(200, "x", {}).batch(), "kind 200")]:
        host.refuse(bundle, 400, "invalid", words)
    assert host.submit("big", ngo.bundle(good))["code"] == "invalid"
    # A changed chunk is refused, even with a correct checksum. The headers allow equivalent forms.
    chance, before = random.Random(SEED), host.snapshot()
    for _ in range(100):
        chunk = bytearray(good[1][1])
        chunk[chance.randrange(chunk.index(b"\x28\xb5\x2f\xfd") + 12, len(chunk))] ^= 1 << chance.randrange(8)
        answer = host.post(ngo.bundle([good[0], (b"C", bytes(chunk))]))
        assert answer.get("code") == "invalid", answer
    assert host.snapshot() == before


def test_conflicts(host: Node, ngo: Log) -> None:
    rivals = [ngo.branch().put(*names(0, 1 + number // 2), text=f"Rival {number}") for number in range(6)]
    bundles = [rival.batch() for rival in rivals]
    with ThreadPoolExecutor(len(bundles)) as pool:
        answers = list(pool.map(host.post, bundles))
    codes = [answer.get("code") for answer in answers]
    assert codes.count(None) == 1 and codes.count("conflict") == 5, answers
    vars(ngo).update(vars(rivals[codes.index(None)]))
    for bundle, code in zip(bundles, codes):
        assert code is None or host.refuse(bundle, 409, "conflict")["size"] == len(ngo.leaves)

    first, second = ngo.put("d").batch(), ngo.put("e").batch()
    host.refuse(second, 409, "behind")
    host.accept(first)
    host.accept(second)

    records = ngo.put("f").close().records()
    import_records(ngo, records)
    host.accept(ngo.bundle(records), repeated=True)


def test_partial(host: Node, ngo: Log) -> None:
    """Peers have delivered the checkpoint and the first chunk of a batch."""
    rival = ngo.branch().put(*names(0, 400)).batch()
    records = ngo.put(*names(0, 300)).close().records()
    import_records(ngo, records[:2])
    assert host.entries(ngo) == 256
    host.refuse(rival, 409, "behind")
    assert host.state(ngo)["error"]["code"] == "partial"
    reply, _ = host.send("/api/v1/bundles/ngo", Authorization=ngo.authorization(int(time.time())))
    assert reply.status == 409
    assert host.accept(ngo.bundle(records))["entries"] == len(ngo.leaves) - 256
    check_state(host, ngo)


def test_erasure(host: Node, ngo: Log) -> None:
    host.accept(ngo.put("secret").batch())
    host.accept(ngo.add(WITHDRAW, "secret", {"erase": True}).batch())
    versions = json.loads(host.send("/api/v1/listings/ngo/secret/history")[1])["versions"]
    assert [one["state"] for one in versions] == ["withdrawn"], versions
    check_state(host, ngo)


def test_spent_key(host: Node, ngo: Log) -> None:
    """The host has accepted the revoked batch itself, or received it from elsewhere. The peer never had it."""
    after = ["--after", str(len(ngo.leaves))]
    for seed, is_direct in ((7, True), (8, False)):
        revoked = ngo.branch().put("revoked")
        if is_direct:
            host.accept(revoked.batch())
        else:
            import_records(ngo, revoked.close().records())
        amend("--suspend", "ngo", *after)
        amend("--readmit", "ngo", *after, proposer="peer")
        host.refuse(ngo.branch().put("fork", "longer").batch(), 409, "forked", "--rotate ngo=KEY")
        amend("--suspend", "ngo")
        refuse_proposal("add --rotate ngo=KEY", "--readmit", "ngo")
        ngo.seed = bytes([seed]) * 32
        amend("--readmit", "ngo", "--rotate", f"ngo={ngo.public_key().hex()}")


def test_missing_entries(log: Log) -> None:
    """Only the checkpoint of a batch has arrived, so a default cut-off would revoke it."""
    size = len(log.leaves)
    records = log.put("unseen").close().records()
    import_records(log, records[:1])
    for change in (["--suspend", log.member], ["--expel", log.member], ["--rotate", f"{log.member}={'58' + '66' * 31}"]):
        refuse_proposal(f"signed {size + 2} entries, but this node's copy is complete only up to entry {size};", *change)
    assert f"after entry {size}" in fedcat("host", "charter", "propose", "--suspend", log.member, "--after", str(size),
                                           "--output", "lost.txt")
    import_records(log, records)
    assert f"after entry {size + 2}" in fedcat("host", "charter", "propose", "--suspend", log.member, "--output", "all.txt")


def test_council(host: Node, ngo: Log) -> None:
    amend("--suspend", "ngo")
    host.refuse(ngo.branch().put("x").batch(), 403, "suspended")
    assert host.state(ngo)["error"]["code"] == "refused"
    amend("--readmit", "ngo")
    thief, cutoff = ngo.branch(), len(ngo.leaves)
    host.accept(thief.put("stolen").batch())
    ngo.seed = bytes(range(32))
    amend("--rotate", f"ngo={ngo.public_key().hex()}", "--after", str(cutoff))
    state = host.state(ngo)
    assert (state["size"], state["cutoff"]["size"], state["key"]) == (cutoff, cutoff, ngo.public_key().hex())
    assert host.refuse(thief.put("more").batch(), 400, "invalid")["reason"] == "signature"
    assert host.send("/api/v1/bundles/ngo", Authorization=thief.authorization(int(time.time())))[0].status == 401
    host.accept(ngo.put("new-key").batch())
    check_state(host, ngo)


def test_sources(host: Node, ngo: Log) -> None:
    """Rows are stored with their batch, and a change that is revoked does not become an edit."""
    def ask(op: str, **fields: Any) -> Any:
        return host.ask({"op": "act-as", "member": "ngo"}, {"op": op, **fields})

    def compare(text: str) -> Any:
        record = {"title": {"en": "s-1"}, "description": {"en": text}}
        return ask("compare", source=source, items=[{"id": "s-1", "listing": record}])["results"][0]

    def submit(log: Log, text: str, base: str = "") -> Any:
        return ask("hosted-submit", member="ngo", bundle=base64.b64encode(log.put("s-1", text=text).batch()).decode(),
                   source=source, rows=[{"id": "s-1", "operation": "record", "base": base or compare(text)["base"]}])

    source = ask("source-set", source={"name": "s"}, dry=True)["source"]
    assert submit(ngo.branch(), "One", base="AAAA")["code"] == "invalid" and not ask("source-list")["sources"]
    assert submit(ngo, "One")["entries"] == 2 and "base" not in compare("One")
    assert submit(ngo.branch(), "Two")["entries"] == 2
    ngo.seed = bytes(range(1, 33))
    amend("--rotate", f"ngo={ngo.public_key().hex()}", "--after", str(len(ngo.leaves)))
    assert compare("Two")["outcome"] == "changed" and "conflicts" not in compare("Two")
    host.accept(ngo.put("s-1", text="Edited at the revoked index").batch())
    assert compare("Two")["conflicts"] and "conflicts" not in compare("One")
    answers = [ask("source-set", source={"name": f"s{number}"}) for number in range(20)]
    assert "source" in answers[-2] and "limit 20)" in answers[-1]["error"]["text"]
    assert not host.ask({"op": "source-list"})["sources"]


def test_fork(host: Node, log: Log) -> None:
    rival = log.branch().put("x").close()
    import_records(log, rival.records())
    import_records(log, log.put("y").close().records()[:1])
    host.refuse(rival.put("z").batch(), 409, "forked")
    assert host.state(log)["error"]["code"] == "refused"


def test_sizes(host: Node, ngo: Log) -> None:
    def filled(total: int) -> Log:
        log = ngo.branch().put(*names(0, 99), text="w" * 41800)
        used = sum(map(len, log.branch().put("last", text="").entries[log.start:]))
        return log.put("last", text="w" * (total - used))

    host.refuse(ngo.branch().put(*names(0, 1001)).batch(), 413, "too-large", "1,000")
    host.refuse(filled(4 * 1024 * 1024 + 1).batch(level=3), 413, "too-large", "4 MiB")
    host.refuse(bytes(5 * 1024 * 1024), 413, "too-large")
    assert host.submit("ngo", bytes(6 * 1024 * 1024))["code"] == "too-large"
    vars(ngo).update(vars(filled(4 * 1024 * 1024)))
    assert host.submit("ngo", ngo.batch(level=3))["entries"] == 101


def test_download(node: Node, ngo: Log) -> None:
    now, path = int(time.time()), "/api/v1/bundles/ngo"
    wait_for(lambda: node.entries(ngo) == len(ngo.leaves))
    for header, code in [("", "unauthorized"), (open_log("big").authorization(now), "unauthorized"),
                         (ngo.authorization(now)[:-1], "unauthorized"), (ngo.authorization(now - 3600), "clock"),
                         (ngo.authorization(now + 3600), "clock")]:
        reply, data = node.send(path, Authorization=header)
        assert (reply.status, json.loads(data)["code"]) == (401, code), data
        assert reply.getheader("WWW-Authenticate").startswith("Fedcat-Member")
    header = ngo.authorization(now)
    assert node.send("/api/v1/bundles/nobody", Authorization=header)[0].status == 404
    assert node.send(path + "?from=x", Authorization=header)[0].status == 400
    assert node.send(path + "?from=99999", Authorization=header)[1] == ngo.bundle(ngo.records())
    empty = open_log("busy")
    assert node.send("/api/v1/bundles/busy", Authorization=empty.authorization(now))[1] == empty.bundle([])
    Path("ngo.bundle").write_bytes(node.send(path, Authorization=header)[1])
    fedcat("busy", "bundle", "import", "ngo.bundle")
    restored = json.loads(fedcat("busy", "status", "--json"))["members"][ngo.index]
    assert (restored["entries"], restored["state"]) == (len(ngo.leaves), "complete"), restored


def test_listing_limit(host: Node, big: Log) -> None:
    for first in range(0, 10000, 1000):
        host.accept(big.put(*names(first, 1000)).batch())
    host.refuse(big.branch().put("more").batch(), 422, "too-many-listings")
    assert host.accept(big.put("well-1").add(WITHDRAW, "well-2", {}).put("more").batch())["listings"] == 10000
    check_state(host, big)


def test_daily_limit(host: Node, busy: Log) -> None:
    day = time.time() // 86400
    for _ in range(60):
        last = busy.put("a").batch()
        host.accept(last)
    host.stop(kill=True)
    host.start()
    host.accept(last, repeated=True)
    refused = busy.put("a").batch()
    answer = host.post(refused)
    if time.time() // 86400 != day:
        return
    assert answer.get("code") == "too-many-batches", answer
    # The count restarts at midnight, which is when the host said to retry.
    midnight = int((day + 1) * 86400 - int(time.time()))
    assert abs(answer["retry_after_s"] - midnight) < 120, answer
    host.stop()
    host.start(preload="clock_ahead", CLOCK_AHEAD_SECONDS=str(midnight))
    assert host.accept(refused)["batches_today"] == 1
    assert host.accept(busy.put("a").batch())["batches_today"] == 2
    host.stop()
    host.start()


def test_full_disk(host: Node, log: Log) -> None:
    order, batch = Path("order").resolve(), log.put("disk").batch()
    host.stop()
    host.start(preload="bad_disk", BAD_DISK=str(order))
    before = host.snapshot()
    order.write_text(f"any 0 1000000 {errno.ENOSPC} 0\n")
    answer = host.post(batch)
    assert answer.get("status", 200) >= 500 and "send it again later" in answer["detail"], answer
    assert host.snapshot() == before, "a batch that was not stored left a trace"
    order.unlink()
    host.accept(batch)
    check_state(host, log)


def main() -> None:
    print(f"seed {SEED}")
    host, peer, ngo = Node("host"), Node("peer"), open_log("ngo")
    try:
        host.start()
        peer.start(f"--peers=host@{host.addresses['gossip']}")
        wait_for(lambda: any(one["equal"] for one in peer.status()["peers"]))
        test_host_list(host, peer, ngo)
        peer.stop()
        for test in (test_invalid, test_conflicts, test_partial, test_erasure, test_sizes):
            test(host, ngo)
        peer.start(f"--peers=host@{host.addresses['gossip']}")
        test_download(peer, ngo)
        peer.stop()
        test_spent_key(host, ngo)
        test_council(host, ngo)
        test_sources(host, ngo)
        test_full_disk(host, ngo)
        test_listing_limit(host, open_log("big"))
        test_daily_limit(host, open_log("busy"))
        test_missing_entries(ngo)
        test_fork(host, ngo)
        host.stop()
        host.start("--leaf=yes")
        host.refuse(open_log("big").batch(), 403, "not-hosted", "leaf node")
        host.stop()
        host.start()
        fedcat("host", "host", "remove", "ngo")
        host.refuse(ngo.put("x").batch(), 403, "not-hosted")
        fill = ({"op": "host-add", "member": f"member-{number}"} for number in range(4, 1001))
        assert host.ask(*fill, path="control.sock")["changed"]
        host.stop()
    finally:
        host.stop(kill=True)
        peer.stop(kill=True)


if __name__ == "__main__":
    main()

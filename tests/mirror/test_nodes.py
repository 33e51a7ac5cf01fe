#!/usr/bin/env python3
"""tools/mirror.py agrees with real nodes, over the peer protocol and over HTTP, while their logs and charter change."""
import json
import pathlib
import subprocess
import sys
from typing import Any

TOP = pathlib.Path(__file__).resolve().parents[2]
sys.dont_write_bytecode = True
sys.path += [str(TOP / "tests/council"), str(TOP / "tests/editor")]
from client import TIMEOUT_S  # noqa: E402
from federation import PATIENT, Federation, Peer, wait_for  # noqa: E402
from runner import run_tests  # noqa: E402

MIRROR = [sys.executable, TOP / "tools/mirror.py"]
expected = {f"a/set-{number}": f"Rice {number}" for number in range(300)}  # more than one chunk


def run(*words: Any) -> subprocess.CompletedProcess[str]:
    return subprocess.run([*MIRROR, *words], capture_output=True, text=True, env={"no_proxy": "*"}, timeout=TIMEOUT_S)


def report(*words: Any) -> Any:
    result = run(*words)
    assert result.stdout, result
    answer = json.loads(result.stdout)
    if answer.get("refused"):
        assert result.returncode == 3, result
        assert f"refused the logs of: {', '.join(answer['refused'])};" in result.stderr, result
    else:
        assert (result.returncode, result.stderr) == (0, ""), result
    return answer


def connection(node: Peer, key: str = "audit.key") -> list[Any]:
    """The mirror always starts from amendment 0."""
    return [federation.work / "nodes/charter", federation.work / key, node.listener("gossip"),
            node.json("key", "show")["node"]["public"]]


def website(node: Peer) -> list[str]:
    return [f"http://{node.listener('http')}", node.status()["federation"]["id"]]


def agrees(result: Any, node: Peer) -> bool:
    status, rows = node.status(), map(json.loads, node.get("/api/v1/export").splitlines())
    sizes = {log["name"]: log["entries"] for log in status["members"]
             if log["entries"] and log["name"] not in result.get("refused", ())}
    return bool(result["listings"] == {f"{row['member']}/{row['id']}": row["listing"] for row in rows}
                and {name: log["size"] for name, log in result["logs"].items()} == sizes
                and result["amendment"] == status["federation"]["amendment"]
                and result.get("vector", status["vector"]) == status["vector"])


def start_follower() -> subprocess.Popen[bytes]:
    with open(federation.work / "reports", "w") as output:
        process = subprocess.Popen([*MIRROR, "follow", *connection(a)], stdout=output, stderr=subprocess.PIPE)
    federation.callback(a.stop, process, kill=True)
    return process


def await_follower() -> None:
    def is_current() -> bool:
        assert follower.poll() is None, follower.communicate()
        lines = (federation.work / "reports").read_text().split("\n")[:-1]
        return bool(lines) and agrees(json.loads(lines[-1]), a)

    a.await_catalogue(expected)
    wait_for(is_current, "the follower")


def checked(*words: Any) -> Any:
    """Return a result that agrees with the node. Repeat it if a node has meanwhile renewed its key or attestation."""
    while True:
        before, result = a.status()["vector"], report(*words)
        if agrees(result, a):
            return result
        assert a.status()["vector"] != before, result


def audit() -> tuple[Any, Any]:
    """Return the results over the peer protocol and over HTTP."""
    await_follower()
    return checked("fetch", *connection(a)), checked("http", *website(a))


def put(name: str, title: str, *options: str) -> None:
    b.put(name, title, *options)
    expected[f"b/{name}"] = title


def withdraw(name: str, *options: str) -> None:
    b.fedcat("withdraw", name, PATIENT, *options)
    expected.pop(f"b/{name}", None)


def test_whole_and_empty_logs() -> None:
    peer, site = audit()
    assert peer["logs"]["a"]["pruned"] == site["logs"]["a"]["pruned"] == 0 and site["refused"] == {}, site["logs"]
    assert list(site["logs"]) == ["a"], site["logs"]


def test_errors() -> None:
    assert run("keygen", federation.work / "stranger.key").returncode == 0
    for words, error in ((["fetch", *connection(a, "stranger.key")], "the peer closed the connection: "),
                         (["fetch", *connection(a)[:3], connection(b)[3]], ""),
                         (["http", website(a)[0], "0" * 64], "the site belongs to another federation"),
                         (["keygen", federation.work / "audit.key"], "[Errno 17]")):
        result = run(*words)
        assert (result.returncode, result.stdout, result.stderr.count("\n")) == (1, "", 1), result
        assert result.stderr.startswith(f"mirror.py: {error}"), result


def test_updates_and_withdrawals() -> None:
    for name in ("tea", "maize", "beans", "稻/é", "..", "x.json"):
        put(name, "First")
    put("tea", "Second")
    withdraw("beans", "--reason", "Duplicate")
    await_follower()


def test_erasure() -> None:
    withdraw("beans", "--erase")
    put("maize", "Second", "--erase-older")
    peer, site = audit()
    # The website also omits the withdrawal that precedes an erasure.
    assert (peer["logs"]["b"]["pruned"], site["logs"]["b"]["pruned"], site["refused"]) == (2, 3, {}), site["logs"]


def test_pruning() -> None:
    global follower
    a.publish([{"id": f"set-{number}", "listing": {"title": {"en": "New"}}} for number in range(200)], PATIENT)
    expected.update({f"a/set-{number}": "New" for number in range(200)})
    await_follower()
    a.halt()
    assert follower.wait(TIMEOUT_S) == 1
    b.halt()
    federation.age = 3
    a.set_clock()
    b.set_clock()
    # A node first prunes a minute after it starts, so its timers run faster until then.
    environment = a.environment
    a.environment = {**environment, "FAKETIME": "+3d x30", "FAKETIME_DONT_FAKE_MONOTONIC": "0"}
    a.start_node("--retention-days=1")
    wait_for(lambda: "pruned " in (a.work / "fedcatd.log").read_text(), "pruning")
    a.stop_node()
    a.environment = environment
    federation.start("ab")
    follower = start_follower()
    peer, site = audit()
    assert peer["logs"]["a"]["pruned"] > 200 and site["logs"]["a"]["pruned"] > 200, (peer["logs"], site["logs"])
    assert peer["logs"]["b"]["pruned"] > 3 and site["refused"] == {}, peer["logs"]


def test_key_rotation() -> None:
    b.fedcat("key", "rotate", "--online", PATIENT)
    a.approve(wait_for(lambda: a.json("charter", "list")["motions"], "the motion")[0])
    b.await_new_key()
    put("tea", "Third")
    audit()


def test_an_offline_bundle() -> None:
    a.fedcat("bundle", "export", federation.work / "bundle")
    listings = report("bundle", a.dir / "charter", federation.work / "bundle")["listings"]
    assert {name: listing["title"]["en"] for name, listing in listings.items()} == expected


def test_receipts_replace_a_refused_bundle() -> None:
    for hidden, missing in (("b/tea", 1), ("b", None)):
        a.fedcat("hide", hidden, "--reason=other")
        assert checked("http", *website(a))["refused"] == {"b": {"status": 451, "missing": missing}}
        a.fedcat("unhide", hidden)


def test_suspension_revokes_entries() -> None:
    size = a.log(b)["entries"]
    put("tea", "Revoked")
    await_follower()
    a.fedcat("charter", "propose", "--suspend", "b", "--after", str(size), PATIENT)
    expected["b/tea"] = "Third"
    assert audit()[1]["refused"] == {"b": {"status": 403, "missing": 0}}


def test_delisting() -> None:
    a.fedcat("charter", "propose", "--delist", "b/tea", PATIENT)
    del expected["b/tea"]
    assert audit()[1]["refused"] == {"b": {"status": 403, "missing": 1}}


with Federation("ab", council="a") as federation:
    a, b = federation.nodes("ab")
    a.fedcat("key", "delegate", run("keygen", federation.work / "audit.key").stdout.strip(), "--no-address")
    a.publish([{"id": name[2:], "listing": {"title": {"en": title}}} for name, title in expected.items()])
    federation.start("ab")
    follower = start_follower()
    run_tests(in_order=True)

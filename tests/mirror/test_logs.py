#!/usr/bin/env python3
"""fedcat and tools/mirror.py give the same verdict on the published logs, and on 1,000 mutations of them.

MIRROR_SEED selects other mutations.
"""
import base64
import collections
import http.server
import json
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile
import threading
from typing import Any

TOP = pathlib.Path(__file__).resolve().parents[2]
sys.dont_write_bytecode = True
sys.path += [str(TOP / folder) for folder in ("tests/editor", "tests/python", "tools")]
import make_logs  # noqa: E402
import mirror  # noqa: E402
from make_vectors import amend, encode, rotate, sha  # noqa: E402
from mutations import NAMES, Mutant  # noqa: E402
from runner import run_tests  # noqa: E402

FEDCAT = pathlib.Path(os.environ.get("top_builddir", ".")).resolve() / "fedcat"
PUBLISHED = (TOP / "tests/python/logs.json").read_text()
COUNT = 1000
ERRORS = {
    "current entry omitted": "a current entry is omitted",
    "update without prev": "entry 2: prev is not the newest",
    "prev of another id": "entry 3: prev is not the newest",
    "old prev after a pruned subtree": "entry 4: prev is not the newest",
    "withdrawal of an unknown id": "entry 2: there is no listing to withdraw",
    "second withdrawal": "entry 4: there is no listing to withdraw",
    "state entry with prev": "entry 3: a state entry has a prev",
    "wrong count": "entry 1: wrong counts",
    "wrong view root": "wrong view root",
    "no state entry": "the last leaf is not a state entry",
    "short salt": "entry 0: malformed entry",
}
HOLE_ERRORS = {
    "hole with another id": "a current entry is omitted, or the state entry is wrong",
    "holes with exchanged indices": "a current entry is omitted, or the state entry is wrong",
    "hole omitted": "a current entry is omitted",
    "hole after the cut-off": "a hole follows the cut-off",
    "hole at a present entry": "a hole is not inside a pruned subtree",
    "holes out of order": "malformed holes",
    "empty list of holes": "malformed holes",
}


def run(*words: Any) -> subprocess.CompletedProcess[str]:
    return subprocess.run(words, capture_output=True, text=True, stdin=subprocess.DEVNULL, check=False)


def save(work: pathlib.Path, charter: bytes, bundle: bytes) -> pathlib.Path:
    folder = pathlib.Path(tempfile.mkdtemp(dir=work))
    (folder / "charter").write_bytes(charter)
    (folder / "bundle").write_bytes(bundle)
    return folder


def import_into_node(folder: pathlib.Path) -> tuple[list[Any], dict[str, dict[str, Any]]]:
    """Return a new node's status of each log, and its valid listings by member and id."""
    def fedcat(*words: Any, statuses: tuple[int, ...] = (0,)) -> str:
        result = run(FEDCAT, *words, "--json", "--dir", folder / "node")
        assert result.returncode in statuses, result
        return result.stdout

    fedcat("init", "--charter", folder / "charter")
    fedcat("bundle", "import", folder / "bundle", statuses=(0, 3, 6, 8))
    listings: dict[str, dict[str, Any]] = collections.defaultdict(dict)
    for row in map(json.loads, fedcat("export").split("\n")[:-1]):
        listings[row["member"]][row["id"]] = row["listing"]
    return json.loads(fedcat("status"))["members"], listings


def run_mirror(folder: pathlib.Path) -> subprocess.CompletedProcess[str]:
    return run(sys.executable, TOP / "tools/mirror.py", "bundle", folder / "charter", folder / "bundle")


def assert_rejected(result: subprocess.CompletedProcess[str], error: str) -> None:
    assert (result.returncode, result.stdout, result.stderr.count("\n")) == (1, "", 1), result
    assert result.stderr.startswith(f"mirror.py: {error}"), result


def test_the_published_logs_are_reproducible() -> None:
    assert PUBLISHED == make_logs.published(), "run make_logs.py"


def test_the_published_logs(work: pathlib.Path) -> None:
    for case in json.loads(PUBLISHED):
        folder = save(work, base64.b64decode(case["charter"]), base64.b64decode(case["bundle"]))
        ([log], listings), result = import_into_node(folder), run_mirror(folder)
        expected = {"valid": "complete", "broken": "broken", "incomplete": "partial"}[case["verdict"]]
        assert log["state"] == expected, (case["name"], log)
        if case["verdict"] == "valid":
            assert sorted(listings["nbs"]) == case["listings"], (case["name"], listings)
            assert json.loads(result.stdout)["listings"] == {f"nbs/{k}": v for k, v in listings["nbs"].items()}, result
            assert json.loads(result.stdout)["holes"] == [f"nbs/{name}" for name in case["holes"]], result
            assert log["live"] == len(case["listings"]), (case["name"], log)
        else:
            assert_rejected(result, "log of nbs: " + (ERRORS | HOLE_ERRORS)[case["name"]])


def test_a_log_must_pass_through_its_cut_offs(work: pathlib.Path) -> None:
    founding, put, state = make_logs.found(["nbs"]), make_logs.put, make_logs.state
    cut = make_logs.Log([put("rice"), state()])
    charter = amend(founding, rotate({"size": 2, "root": cut.hash(0, 2), "note": cut.note(founding, "nbs")}))
    for leaves, key, expected, error in (
            ([put("rice"), state(), state()], "new", "complete", ""),
            ([put("tea"), state(), state()], "new", "broken", "the log contradicts a cut-off"),
            ([put("rice"), state(), state()], "nbs", "partial", "the checkpoint is not signed by the member"),
            ([state()], "nbs", "partial", "some entries before its checkpoint or cut-off are missing")):
        log = make_logs.Log(leaves)
        parts = make_logs.records(0, log.note(charter, "nbs", key=key), [log.chunk(0, 0, 2)])
        folder = save(work, encode(charter), make_logs.bundle(charter, parts))
        ([status], _), result = import_into_node(folder), run_mirror(folder)
        assert status["state"] == expected and result.returncode == bool(error), (status, result)
        if error:
            assert_rejected(result, f"log of nbs: {error}")


def test_an_unproven_entry_is_not_blamed_on_the_member(work: pathlib.Path) -> None:
    charter, log = make_logs.found(["nbs"]), make_logs.Log(make_logs.CASES[0][3])
    log.entries[0] = b"not an entry"
    bundle = make_logs.bundle(charter, make_logs.records(0, log.note(charter, "nbs"), [log.chunk(0, 0, 4)]))
    assert_rejected(run_mirror(save(work, encode(charter), bundle)), "log of nbs: invalid range proof")


def test_damaged_files_give_one_line(work: pathlib.Path) -> None:
    charter, bundle = (base64.b64decode(json.loads(PUBLISHED)[0][name]) for name in ("charter", "bundle"))
    assert_rejected(run_mirror(save(work, charter, bundle[:-45])), "the bundle is incomplete")
    assert_rejected(run_mirror(save(work, encode(make_logs.found(["uni"])), bundle)), "not a bundle of this federation")
    assert_rejected(run_mirror(save(work, charter[:-1] + bytes([charter[-1] ^ 1]), bundle)), "invalid signature")
    assert_rejected(run_mirror(save(work, b"<html>", bundle)), "malformed or incomplete data")
    assert_rejected(run_mirror(work / "absent"), "[Errno 2]")


def test_a_busy_or_dishonest_website() -> None:
    charter, log = make_logs.found(["nbs", "uni"]), make_logs.Log(make_logs.CASES[0][3])
    whole = make_logs.bundle(charter, make_logs.records(0, log.note(charter, "nbs"), [log.chunk(0, 0, 4)]))
    responses: list[tuple[int, bytes]] = []
    unforked = [f"/api/v1/members/{name}/fork" for name in ("nbs", "uni")]

    class Website(http.server.BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            status, body = (404, b"") if self.path in unforked else responses.pop(0)
            self.send_response(status)
            self.send_header("Retry-After", "0")
            self.end_headers()
            self.wfile.write(body)

    def read(*bundles: tuple[int, bytes]) -> subprocess.CompletedProcess[str]:
        responses[:] = [(200, encode(charter)), *bundles]
        return run("env", "no_proxy=*", sys.executable, TOP / "tools/mirror.py", "http", url, sha(charter[0][0]).hex())

    with http.server.HTTPServer(("127.0.0.1", 0), Website) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        url = f"http://127.0.0.1:{server.server_port}"
        result = read((429, b""), (503, b""), (200, whole), (200, make_logs.bundle(charter, [])))
        assert sorted(json.loads(result.stdout)["listings"]) == ["nbs/rice", "nbs/tea"], result
        assert_rejected(read(*[(429, b"")] * 6), f"{url}/api/v1/bundles/nbs: status 429")
        assert_rejected(read((200, whole[:-45])), "the bundle is incomplete")
        assert_rejected(read((200, whole), (200, whole)), "the bundle of uni has another member's log")
        unforked.pop()
        assert_rejected(read((200, whole), (200, b"a proof")), "log of uni: the site reports a fork")
        server.shutdown()


def test_the_receipt_vectors() -> None:
    """The mirror accepts only receipts of current listings."""
    for case in json.loads((TOP / "tests/python/vectors.json").read_text()):
        try:
            member = mirror.Charter(base64.b64decode(case["charter"])).members[0]
            is_current = bool(mirror.read_receipt(member, "rice", case["receipt"].encode()))
        except (mirror.Invalid, ValueError, TypeError, LookupError):
            is_current = False
        assert is_current == (case["claim"] == "current"), case["name"]


def test_a_follower_starts_again_if_a_pruned_subtree_spans_its_end() -> None:
    """The new copy must still extend the checkpoint that the follower has verified."""
    charter = make_logs.found(["nbs"])

    def follow(*histories: list[make_logs.Leaf]) -> dict[str, Any]:
        follower = mirror.Mirror(mirror.Charter(encode(charter)))
        for log in map(make_logs.Log, histories):
            chunk = mirror.unpack(make_logs.records(0, b"", [log.chunk(0, 0, 3)])[1][1])
            while follower.logs[0].held < log.size:
                follower.logs[0].target = follower.logs[0].member.open(log.note(charter, "nbs"))
                follower.take_chunk(follower.logs[0], chunk)
            listings = follower.logs[0].listings()
        return listings

    put, state = make_logs.put, make_logs.state
    first, last = [put("rice", "1", True), state(True)], [put("rice", "3"), state()]
    assert follow([put("rice", "1"), state()], [*first, put("rice", "2", True), state(True), *last]) == {
        "rice": {"title": {"en": "3"}}}
    try:
        follow([put("rice", "Another history"), state()], [*first, *last])
    except mirror.Invalid as error:
        assert str(error) == "log of nbs: the log is forked", error
    else:
        raise AssertionError("the fork was accepted")


def is_plainly_valid(name: str, listing: Any) -> bool:
    return name in NAMES and bool(re.fullmatch(r'\{"title": \{"en": "\w+( \w+)?"\}\}', json.dumps(listing)))


def test_mutations(work: pathlib.Path) -> None:
    seed = int(os.environ.get("MIRROR_SEED", "1"))
    print(f"MIRROR_SEED={seed}")
    names = [f"m{number}" for number in range(COUNT)]
    charter, mutants = make_logs.found(names), [Mutant(random.Random(f"{seed} {name}")) for name in names]
    parts = [mutant.records(charter, number, names[number]) for number, mutant in enumerate(mutants)]
    logs, exported = import_into_node(save(work, encode(charter), make_logs.bundle(charter, sum(parts, []))))
    rules, verdicts, differences = mirror.Charter(encode(charter)), collections.Counter[str](), []
    for number, (mutant, log) in enumerate(zip(mutants, logs, strict=True)):
        try:
            listings = mirror.read_bundle(rules, make_logs.bundle(charter, parts[number]))[number].listings()
            verdict = "valid"
        except mirror.Invalid as error:
            listings, verdict = {}, re.sub(r"^(log of \w+: )?(entry \d+: )?", "", str(error))
        verdicts[verdict] += 1
        shown = exported[log["name"]]  # The node counts invalid listings, but does not export them.
        has_same_listings = (log["live"] == len(listings) and all(listings.get(k) == v for k, v in shown.items())
                             and all(name in shown for name in listings if is_plainly_valid(name, listings[name])))
        if (log["state"] == "complete") != (verdict == "valid") or (verdict == "valid" and not has_same_listings):
            differences.append(f"{number} {mutant.steps}: node: {log['state']} {shown}; mirror: {verdict} {listings}")
    states = collections.Counter(log["state"] for log in logs)
    print(f"node: {dict(states)}", *(f"{count:4} {verdict}" for verdict, count in verdicts.most_common()), sep="\n")
    assert not differences, "\n".join(differences)
    assert min(states["complete"], states["broken"]) > COUNT / 4 and states["partial"] > COUNT / 20
    for error in ERRORS.values():
        assert any(verdict.startswith(error.rpartition(": ")[2]) for verdict in verdicts), f"no mutation gave: {error}"


with tempfile.TemporaryDirectory(prefix="fedcat.", dir="/tmp") as directory:
    run_tests(work=pathlib.Path(directory))

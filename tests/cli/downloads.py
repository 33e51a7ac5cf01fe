"""The steps of test_get.sh. Arguments: the publisher's directory, and the URL of another node."""
import gzip
import hashlib
import json
import os
import shutil
import signal
import subprocess
import sys
import threading
import time
import urllib.request
from collections.abc import Callable
from pathlib import Path
from typing import Any

from file_server import File, Server

PUBLISHER, NODE = sys.argv[1:3]
omitted: list[str] = []
OWN = {"SHA256SUMS", "receipt.tlog-proof", "charter", "LICENSE.txt", "CITATION.txt", "CITATION.bib", "datapackage.json"}
TABLE = b"county,year,tonnes\n" + b"".join(b"County %d,2024,%d.5\n" % (i, i) for i in range(10000))
OTHER = TABLE.replace(b"2024", b"2025")
HOSTILE = {"/h/..%2F..%2Fescaped.csv": "escaped.csv", "/h/.bashrc": "bashrc", "/h/-rf.txt": "rf.txt",
           "/h/SHA256SUMS": "SHA256SUMS-6", "/h/RICE.CSV": "RICE-7.CSV", "/h/aux.txt": "_aux.txt",
           "/h/a%0A%1B%5B2Jb.txt": "a_2Jb.txt", "/h/%E7%B1%B3.txt": "米.txt"}
GET = ["fedcat", "get", "--url", NODE, "--private-addresses", "yes"]
server = Server()


def run(code: int, *command: str) -> subprocess.CompletedProcess[str]:
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    assert result.returncode == code, (command, result.returncode, result.stdout, result.stderr)
    return result


def outcomes(code: int, *command: str) -> dict[str, str]:
    return {file["name"]: file["outcome"] for file in json.loads(run(code, *command, "--json").stdout)["files"]}


def until(condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + 120
    while not condition():
        assert time.monotonic() < deadline, "timed out"
        time.sleep(0.05)


def publish(**listings: dict[str, Any]) -> None:
    Path("listings.jsonl").write_text("".join(
        json.dumps({"id": name, "listing": {"title": {"en": f"Title of {name}"}, **listing}}) + "\n"
        for name, listing in listings.items()))
    run(0, "fedcat", "publish", "listings.jsonl", "--strict", "--answer", "links=yes", "--dir", PUBLISHER)


def is_replicated() -> bool:
    with urllib.request.urlopen(NODE + "/api/v1/status") as response:
        theirs = json.load(response)
    return bool(theirs["vector"] == json.loads(run(0, "fedcat", "status", "--json", "--dir", PUBLISHER).stdout)["vector"])


def served(path: str, body: bytes, **headers: str) -> dict[str, Any]:
    return {"downloadURL": server.add(path, File(body, headers={k.replace("_", "-"): v for k, v in headers.items()}))}


def prepare() -> None:
    packed = gzip.compress(TABLE, mtime=0)
    publish(
        rice={"license": "https://creativecommons.org/licenses/by/4.0/", "rights": {"en": "Name the bureau.\nverified too"},
              "distribution": [
                  served("/rice.csv", TABLE), served("/packed.csv.gz", packed, Content_Encoding="gzip"),
                  *(served(path, b"path\n" + path.encode(), Content_Disposition='attachment; filename="../sent.txt"')
                    for path in HOSTILE),
                  {**served("/empty.txt", b""), "rights": {"und": "http://dcat-ap.de/def/licenses/dl-by-de/2.0"},
                   "checksum": {"algorithm": "MD5", "value": hashlib.md5().hexdigest()}},
                  {"accessURL": server.url + "/portal"}]},
        one={"distribution": [served("/one.csv", TABLE)]})
    run(0, "fedcat", "scan", "rice", "one", "--private-addresses", "yes", "--rate", "60000", "--dir", PUBLISHER)
    md5 = {"algorithm": "MD5", "value": hashlib.md5(TABLE).hexdigest()}
    publish(
        plain={"distribution": [{**served("/plain.csv", TABLE), "byteSize": 200000},
                                {**served("/stated.csv", TABLE), "checksum": md5}]},
        closed={"accessRights": "restricted", "contact": [{"email": "desk@example.org"}],
                "distribution": [served("/closed.csv", TABLE)]},
        pages={"distribution": [{"accessURL": server.url + "/portal"}], "service": [{"endpointURL": [server.url + "/wms"]}]},
        mixed={"distribution": [
            {"accessURL": server.add("/dump", File(OTHER)), "format": "CSV", "title": {"en": "raw"}},
            {**served("/raw.csv", packed, Content_Encoding="gzip"),
             "checksum": {"algorithm": "MD5", "value": hashlib.md5(packed).hexdigest()}},
            {**served("/about", b"<html>"), "format": "HTML"}]},
        ruled={"policy": [{"@type": "Set", "prohibition": [{"action": "distribute"}]}],
               "extra": {"accessFee": "40 shillings"}, "distribution": [served("/ruled.csv", TABLE)]},
        gone={})
    run(0, "fedcat", "withdraw", "gone", "--dir", PUBLISHER)
    until(is_replicated)


def check_package(folder: str) -> None:
    package = json.loads(Path(folder, "datapackage.json").read_text())
    for resource in package["resources"]:
        body = Path(folder, resource["path"]).read_bytes()
        assert (resource["hash"], resource["bytes"]) == ("sha256:" + hashlib.sha256(body).hexdigest(), len(body))
    subprocess.run(["sha256sum", "--check", "--strict", "--quiet", "SHA256SUMS"], cwd=folder, check=True)
    if not os.environ.get("DATAPACKAGE_SCHEMA"):
        return  # test_get_schema.sh sets it
    import jsonschema
    for path in os.environ["DATAPACKAGE_SCHEMA"].split(":"):
        jsonschema.Draft7Validator(json.loads(Path(path).read_text())).validate(package)


def test_whole_listing() -> None:
    rice = server.files["/rice.csv"] = File(TABLE, cut=30000, refusals=[503])
    text = run(0, *GET, "nbs/rice").stdout
    assert text.index("Name the bureau.") < text.index("\nverified    rice.csv") and "\nverified too" not in text and "\x1b" not in text, text
    assert server.url + "/portal" in text and "11 files: 11 verified" in text, text
    assert set(os.listdir("nbs-rice")) == OWN | {"rice.csv", "packed.csv.gz", "empty.txt", *HOSTILE.values()}
    assert not Path("../escaped.csv").exists() and not Path("sent.txt").exists()
    assert Path("nbs-rice/rice.csv").read_bytes() == TABLE
    assert gzip.decompress(Path("nbs-rice/packed.csv.gz").read_bytes()) == TABLE
    assert rice.requests[:4] == [(None, None)] + [(f"bytes={n}-", rice.tag()) for n in (30000, 30000, 60000)]
    assert "CC BY 4.0" in Path("nbs-rice/LICENSE.txt").read_text()
    assert "Rights of empty.txt: Datenlizenz Deutschland BY 2.0, http" in Path("nbs-rice/LICENSE.txt").read_text()
    assert "Title of rice" in Path("nbs-rice/CITATION.txt").read_text()
    check_package("nbs-rice")
    fields = json.loads(Path("nbs-rice/datapackage.json").read_text())["resources"][0]["schema"]["fields"]
    assert [field["name"] for field in fields] == ["county", "year", "tonnes"]
    # A second run, here with a local node, downloads nothing.
    rice.requests.clear()
    assert set(outcomes(0, "fedcat", "get", "rice", "--dir", PUBLISHER).values()) == {"verified"}
    assert not rice.requests


def test_verify() -> None:
    federation = json.loads(run(0, "fedcat", "status", "--json", "--dir", PUBLISHER).stdout)["federation"]["id"]
    assert federation in run(0, "fedcat", "verify", "nbs-rice").stdout
    run(0, "fedcat", "verify", "nbs-rice", "--federation", federation, "--charter", PUBLISHER + "/charter")
    run(6, "fedcat", "verify", "nbs-rice", "--federation", "0" * 64)
    run(0, "fedcat", "federation", "create", "Other", "--out", "other", "--member", "nbs=Other,country=KE")
    run(6, "fedcat", "verify", "nbs-rice", "--charter", "other/nbs/charter")
    copy = Path(shutil.copytree("nbs-rice", "copy"))
    (copy / "rice.csv").write_bytes(OTHER)
    (copy / "rf.txt").rename(copy / "extra")
    (copy / "_aux.txt").rename(copy / "rf.txt")
    shutil.copy(copy / "extra", copy / "_aux.txt")
    (copy / "empty.txt").unlink()
    (copy / "escaped.csv").unlink()
    (copy / "escaped.csv").symlink_to("../nbs-rice/escaped.csv")
    subprocess.run("rm SHA256SUMS datapackage.json; sha256sum -- * >../sums; mv ../sums SHA256SUMS", shell=True, cwd=copy, check=True)
    result = json.loads(run(6, "fedcat", "verify", "copy", "--json").stdout)
    assert {f["name"]: f["outcome"] for f in result["files"] if f["outcome"] != "verified"} == {
        "rice.csv": "different", "rf.txt": "different", "_aux.txt": "different", "empty.txt": "missing", "escaped.csv": "failed"}
    assert result["others"] == ["extra"]
    shutil.copytree("nbs-rice", "forged")
    receipt = Path("forged/receipt.tlog-proof")
    receipt.write_text(receipt.read_text().replace("\nindex ", "\nindex 1"))
    assert "not proven" in run(6, "fedcat", "verify", "forged").stderr


def test_changed_files() -> None:
    server.files["/one.csv"] = File(OTHER)
    text = run(6, *GET, "nbs/one", "--output", "changed").stdout
    assert "DIFFERENT" in text and "scanned on 20" in text, text
    kept = "one.csv~different-" + hashlib.sha256(OTHER).hexdigest()[:8]
    assert set(os.listdir("changed")) - OWN == {kept}
    for file in File(TABLE * 10), File(TABLE, endless=True):
        server.files["/one.csv"] = file
        assert outcomes(6, *GET, "nbs/one", "--output", "larger") == {"one.csv": "different"}
        assert set(os.listdir("larger")) <= OWN
    server.files["/one.csv"] = File(TABLE[:-1], framed=False)
    assert outcomes(6, *GET, "nbs/one", "--output", "shorter") == {"one.csv": "different"}
    server.files["/plain.csv"] = File(TABLE, endless=True)
    assert outcomes(6, *GET, "nbs/plain", "--output", "endless") == {"plain.csv": "different", "stated.csv": "verified"}
    # An outdated size is no evidence of tampering.
    server.files["/plain.csv"] = File(TABLE * 10)
    assert "states only 200000 bytes" in run(0, *GET, "nbs/plain", "--output", "grown").stdout


def test_accepted_files() -> None:
    command = [*GET, "nbs/one", "--output", "accepted"]
    server.files["/one.csv"] = File(TABLE + b"x")
    assert "--accept-changed" in run(6, *command).stderr
    assert [path.read_bytes() for path in Path("accepted").glob("one.csv*")] == [TABLE + b"x"]
    server.files["/one.csv"] = File(b"<html>Sign in")
    assert outcomes(6, *command, "--accept-changed") == {"one.csv": "different"}
    server.files["/one.csv"] = File(TABLE * 10)
    for code, options in (0, ["--accept-changed"]), (0, ["--accept-changed"]), (6, []):
        assert outcomes(code, *command, *options) == {"one.csv": "unverified"}
    check_package("accepted")
    assert outcomes(6, "fedcat", "verify", "accepted") == {"one.csv": "unverified"}
    Path("accepted/one.csv").write_bytes(OTHER)
    assert outcomes(6, "fedcat", "verify", "accepted") == {"one.csv": "different"}


def test_responses() -> None:
    server.files["/one.csv"] = File(gzip.compress(TABLE), headers={"Content-Encoding": "gzip"}, cut=5000, cuts=1,
                                    refusals=[202])
    assert outcomes(0, *GET, "nbs/one", "--output", "decoded") == {"one.csv": "verified"}
    # Release 0.3.0 saves raw.csv, but not the dump.
    run(0, *GET, "nbs/mixed", "--file", "raw.csv")
    run(0, "fedcat", "verify", "nbs-mixed")
    assert outcomes(0, *GET, "nbs/mixed") == {"raw-1.csv": "no-digest", "raw.csv": "verified"}
    Path("nbs-mixed/raw-1.csv").unlink()
    assert outcomes(6, "fedcat", "verify", "nbs-mixed")["raw-1.csv"] == "missing"
    for body in b"", b"<html>Sign in", b'{"message": "No access"}':
        server.files["/dump"] = File(body)
        assert outcomes(1, *GET, "nbs/mixed")["raw-1.csv"] == "failed" and not Path("nbs-mixed/raw-1.csv").exists()


def test_difficult_servers() -> None:
    moved = {"Location": server.add("/moved.csv", File(TABLE, cut=100000))}
    for number, file in enumerate([File(TABLE, cut=1000, cuts=1, ranges="ignore"), File(TABLE, cut=1000, cuts=1, ranges="shift"),
                                   File(TABLE, cut=100000, etag=False), File(TABLE, cut=100000, framed=False),
                                   File(b"", status=302, headers=moved, ranges="ignore")]):
        server.files["/one.csv"] = file
        assert outcomes(0, *GET, "nbs/one", "--output", f"difficult/{number}") == {"one.csv": "verified"}
        assert len(file.requests) > 1
    # Only requests without progress count as tries.
    server.files["/one.csv"] = File(TABLE, cut=50000)
    assert outcomes(0, *GET, "nbs/one", "--output", "pieces", "--tries", "1") == {"one.csv": "verified"}
    busy = server.files["/one.csv"] = File(b"Busy", status=503)
    assert "HTTP 503" in run(1, *GET, "nbs/one", "--output", "busy", "--tries", "2").stdout and len(busy.requests) == 2
    server.files["/one.csv"] = File(b"", status=404)
    output = run(1, *GET, "nbs/one", "--output", "absent").stdout
    assert "HTTP 404" in output and "fedcat verify" not in output
    assert set(os.listdir("absent")) <= OWN


def break_off(path: str, *arguments: str) -> None:
    """Leave the first 50,000 bytes of a file in a folder."""
    server.files[path] = File(TABLE, cut=50000, refusals=[500])
    run(1, *GET, *arguments, "--tries", "1")


def test_second_run() -> None:
    hold = threading.Event()
    file = server.files["/one.csv"] = File(TABLE, cut=50000, cuts=1, hold=hold)
    part = Path("again/one.csv~part")
    with subprocess.Popen([*GET, "nbs/one", "--output", "again"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as first:
        try:
            until(lambda: part.exists() and part.stat().st_size == 50000)
            run(7, *GET, "nbs/one", "--output", "again")
        finally:
            first.send_signal(signal.SIGINT)
    hold.set()
    assert first.returncode == 130
    assert "fedcat verify again" in run(0, *GET, "nbs/one", "--output", "again").stdout
    assert file.requests == [(None, None), ("bytes=50000-", file.tag())]
    assert set(os.listdir("again")) == OWN | {"one.csv"}
    # A damaged part is not blamed on the server.
    break_off("/one.csv", "nbs/one", "--output", "damaged")
    Path("damaged/one.csv~part").write_bytes(b"x" * 50000)
    run(0, *GET, "nbs/one", "--output", "damaged")
    # Without a digest, two versions must not be joined.
    for ranges in "honour", "always":
        break_off("/plain.csv", "nbs/plain", "--output", ranges, "--file", "plain.csv")
        server.files["/plain.csv"] = File(OTHER, ranges=ranges)
        assert outcomes(0, *GET, "nbs/plain", "--output", ranges, "--file", "p*") == {"plain.csv": "no-digest", "stated.csv": "skipped"}
        assert Path(ranges, "plain.csv").read_bytes() == OTHER
    assert "--ignore-missing" in run(6, "fedcat", "verify", "honour").stderr
    assert "no signed digest" in run(0, "fedcat", "verify", "honour", "--ignore-missing").stdout
    run(0, *GET, "nbs/plain", "--output", "honour", "--file", "stated.csv")
    assert len(Path("honour/SHA256SUMS").read_text().splitlines()) == 2
    Path("honour/plain.csv").write_bytes(TABLE)
    assert outcomes(6, "fedcat", "verify", "honour") == {"plain.csv": "different", "stated.csv": "verified"}


def test_versions_are_not_joined() -> None:
    past, future = ({"Last-Modified": f"Mon, 01 Jan {year} 00:00:00 GMT"} for year in (2001, 2401))
    for number, (first, second) in enumerate([
            (File(TABLE), File(OTHER, ranges="always", etag=False)),
            (File(TABLE, etag=False, headers=past), File(OTHER + b"more\n", etag=False, headers=past)),
            (File(TABLE, etag=False, headers=future), File(OTHER, etag=False, headers=future)),
            (File(TABLE), File(TABLE, total=False)),
            (File(TABLE, etag=False, headers=past), File(TABLE, etag=False, headers=past))]):
        command = [*GET, "nbs/plain", "--output", f"joined/{number}", "--file", "plain.csv"]
        server.files["/plain.csv"] = first
        run(1, "prlimit", "--fsize=65536", *command)
        server.files["/plain.csv"] = second
        run(0, *command)
        assert Path(f"joined/{number}/plain.csv").read_bytes() == second.body, number
    assert second.requests == [("bytes=65536-", past["Last-Modified"])]
    # A part that was complete when the command was stopped is not downloaded again.
    break_off("/plain.csv", "nbs/plain", "--output", "complete", "--file", "plain.csv")
    Path("complete/plain.csv~part").write_bytes(TABLE)
    file = server.files["/plain.csv"] = File(TABLE)
    run(0, *GET, "nbs/plain", "--output", "complete", "--file", "plain.csv")
    assert not file.requests and Path("complete/plain.csv").read_bytes() == TABLE


def test_write_errors() -> None:
    file = server.files["/one.csv"] = File(TABLE)
    assert "cannot write" in run(1, "prlimit", "--fsize=65536", *GET, "nbs/one", "--output", "limited").stdout
    run(0, *GET, "nbs/one", "--output", "limited")
    assert file.requests == [(None, None), ("bytes=65536-", file.tag())]
    namespace = ["unshare", "--map-root-user", "--mount", "sh", "-c", 'mount -t tmpfs -o size=128k none small && exec "$@"', "sh"]
    os.mkdir("small")
    if subprocess.run([*namespace, "true"], capture_output=True, check=False).returncode != 0:
        omitted.append("the full disk, because no file system can be mounted")
        return
    assert "the disk is full" in run(1, *namespace, *GET, "nbs/one", "--output", "small").stdout


def test_nothing_is_overwritten() -> None:
    server.files["/one.csv"] = File(TABLE)
    precious = Path("precious")
    precious.write_text("mine")
    for code, name in (4, "one.csv"), (1, "one.csv~part"), (4, "SHA256SUMS"), (0, "one.csv~resume"):
        os.mkdir("link-" + name)
        Path("link-" + name, name).symlink_to("../precious")
        run(code, *GET, "nbs/one", "--output", "link-" + name)
        assert precious.read_text() == "mine"
    Path("nbs-one").symlink_to("small")
    run(1, *GET, "nbs/one")
    Path("again/one.csv").write_text("edited")
    run(4, *GET, "nbs/one", "--output", "again")
    assert Path("again/one.csv").read_text() == "edited"
    run(4, *GET, "nbs/one", "--output", "nbs-rice")


def test_refusals() -> None:
    file = server.files["/one.csv"] = File(TABLE)
    assert "--private-addresses yes" in run(1, "fedcat", "get", "nbs/one", "--url", NODE, "--output", "private").stdout
    assert not file.requests
    assert "desk@example.org" in run(4, "fedcat", "get", "nbs/closed", "--dir", PUBLISHER).stderr
    run(0, "fedcat", "member", "set", "--inbox", "https://inbox.example.org", "--dir", PUBLISHER)
    assert "https://inbox.example.org/request?id=closed" in run(4, "fedcat", "get", "nbs/closed", "--dir", PUBLISHER).stderr
    assert NODE + "/listing/nbs/closed" in run(4, *GET, "nbs/closed").stderr
    text = run(3, *GET, "nbs/pages").stdout
    assert server.url + "/portal" in text and server.url + "/wms" in text, text
    assert "withdrawn" in run(3, *GET, "nbs/gone").stderr
    run(3, *GET, "nbs/plain", "--file", "absent.csv")
    assert "file        stated.csv" in run(0, *GET, "nbs/plain", "--list").stdout
    text = " ".join(run(0, *GET, "nbs/ruled", "--list").stdout.split())
    assert "Prohibited: redistribution." in text and "Fee: 40 shillings." in text and "{" not in text, text
    assert not server.files["/closed.csv"].requests
    assert not any(Path("nbs-" + name).exists() for name in ("closed", "pages", "gone", "plain"))


os.mkdir("downloads")
os.chdir("downloads")
for step in (prepare, test_whole_listing, test_verify, test_changed_files, test_difficult_servers, test_second_run,
             test_accepted_files, test_responses,
             test_versions_are_not_joined, test_write_errors, test_nothing_is_overwritten, test_refusals):
    print(step.__name__, flush=True)
    step()
if omitted:
    print("skipped: only", "; ".join(omitted))
    sys.exit(77)

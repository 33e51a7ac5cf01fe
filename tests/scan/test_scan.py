#!/usr/bin/env python3
"""`fedcat scan` against a server that changes, breaks and misdescribes its files."""
import contextlib
import gzip
import hashlib
import json
import signal
import subprocess
import threading
from collections.abc import Iterator
from typing import Any

from files import OPTIONS, TABLE, File, Server
from client import BUILD, TIMEOUT_S, Site, wait_for
import scanning
from scanning import digest, scan, sha256, shown


def publish(site: Site, datasets: list[dict[str, Any]], *options: str) -> None:
    """All files belong to one source, whose restricted datasets keep their links."""
    scanning.publish(site, datasets, "--source", "files", "--prefix", "", "--answer", "links=yes", *options)


def replace_all(site: Site, server: Server, datasets: list[dict[str, Any]]) -> None:
    publish(site, datasets, "--withdraw-missing")
    server.requests.clear()


def log(site: Site) -> Any:
    return [(one["id"], one["entry"]) for one in (site.json("show", name) for name in ("a.csv", "dated", "same"))]


def check_results(site: Site, server: Server) -> None:
    packed = gzip.compress(TABLE)
    datasets = [server.dataset("a.csv", File()), {**server.dataset("a.csv"), "identifier": "same"},
                server.dataset("dated", File(b"one", validator="date")),
                server.dataset("recent", File(b"one", validator="now")),
                server.dataset("tiny", File(b"1")),
                server.dataset("packed", File(packed, headers={"Content-Encoding": "gzip"}))]
    replace_all(site, server, datasets)
    before = log(site)
    assert site.json("scan", "--tries", "1", "--dry-run")["failed"] == 5 and not server.requests, "a private address"
    assert scan(site, server, "--dry-run")["published"] == 6
    assert log(site) == before and not (site.dir / "scan").exists()
    assert scan(site, server, "nbs/tiny")["states"] == {"tiny": "new"}
    site.fedcat("scan", "unknown", status=3)

    result = scan(site, server)
    assert (result["new"], result["published"]) == (4, 5) and server.downloads.count("a.csv") == 1, result
    table = shown(site, "same")
    assert (table["byteSize"], table["checksum"]["value"]) == (len(TABLE), sha256(TABLE)), table
    assert [(one["name"], one["type"]) for one in table["extra"]["schema"]["fields"]] == [
        ("county", "string"), ("year", "integer"), ("yield", "number")] and "Kisumu" not in json.dumps(table), table
    assert table["extra"]["fedcat:scan"]["dialect"] == {
        "delimiter": ",", "encoding": "utf-8", "decimal": ".", "header_row": 1}, table
    assert digest(site, "packed") == sha256(TABLE) and digest(site, "tiny") == sha256(b"1")
    assert not any({"Accept-Encoding", "Authorization"} & set(headers) for _, headers in server.requests)

    before = log(site)
    publish(site, datasets)
    assert scan(site, server)["unchanged"] == 5 and server.downloads == ["recent"], server.downloads
    assert scan(site, server, "--recheck")["published"] == 0 and len(server.downloads) == 5
    assert log(site) == before

    server.files["a.csv"].body += b"Embu,2025,3\n"
    del server.files["tiny"]
    result = scan(site, server)
    assert (result["changed"], result["published"], result["states"]["tiny"]) == (1, 2, "gone"), result
    assert digest(site, "same") == sha256(server.files["a.csv"].body) and digest(site, "tiny") == sha256(b"1")

    # A new date from the source drops the results, so the old validator must not be used.
    server.files["dated"].body = b"two"
    publish(site, datasets)
    publish(site, [server.dataset("dated", modified="2025-01-01")], "--dry-run")
    assert not (site.dir / "scan/request").exists()
    publish(site, [server.dataset("dated", modified="2025-01-01")])
    assert (site.dir / "scan/request").exists()
    text = site.fedcat("scan", *OPTIONS).stdout
    assert "tiny: not found" in text and "1 new" in text and digest(site, "dated") == sha256(b"two"), text


def check_skipped(site: Site, server: Server) -> None:
    def access(name: str, **fields: str) -> dict[str, Any]:
        return {**server.dataset(name, File()), "distribution": [{"accessURL": server.url(name), **fields}]}

    replace_all(site, server, [
        {**server.dataset("r.csv", File()), "accessLevel": "restricted public"},
        {**server.dataset("r.csv"), "identifier": "also-public"},
        {**server.dataset("n.csv", File()), "accessLevel": "non-public"},
        server.dataset("f.csv", File(), accessRights="restricted"),
        server.dataset("l.csv", File(), accessRights=["public", "restricted"]),
        server.dataset("u.csv", File(), downloadURL=server.url("u.csv").replace("//", "//me:secret@")),
        access("landing"), access("about.html"), access("map", format="WMS"), access("resource.csv"),
        access("dump", format="CSV")])
    result = scan(site, server)
    assert sorted(name for name, _ in server.requests) == ["dump", "resource.csv", "u.csv"], server.requests
    assert not any("Authorization" in headers for _, headers in server.requests)  # the password was not published
    assert (result["restricted"], result["not_files"], result["new"]) == (4, 3, 3), result

    publish(site, [access("resource.csv"),
                   {**server.dataset("resource.csv"), "identifier": "closed", "accessLevel": "non-public"}])
    assert scan(site, server, "dump")["published"] == 0 and digest(site, "resource.csv") == sha256(TABLE)
    assert scan(site, server)["published"] == 1 and digest(site, "resource.csv") is None and not server.downloads
    assert scan(site, server)["published"] == 0


def check_transfers(site: Site, server: Server) -> None:
    large = bytes(1_000_001)
    cases = {"typed": (File(b"Please sign in", headers={"Content-Type": "text/html"}), "page"),
             "sniffed": (File(b"\n<!-- x --><!DOCTYPE HTML>\n<p>Moved", headers={"Content-Type": "text/csv"}), "page"),
             "cut": (File(breaks=1), "failed"), "cut-chunks": (File(breaks=1, framing="chunks"), "failed"),
             "cut-close": (File(breaks=1, framing="close"), "failed"), "part": (File(status=206), "failed"),
             "denied": (File(status=403), "failed"), "large": (File(large), "too_large"),
             "large-chunks": (File(large, framing="chunks"), "too_large"),
             "close": (File(framing="close"), "new"), "limit": (File(large[1:]), "new")}
    replace_all(site, server, [server.dataset(name, file, format="CSV") for name, (file, _) in cases.items()])
    result = scan(site, server, "--max-file-mb", "1")
    assert result["states"] == {name: state for name, (_, state) in cases.items()} and result["published"] == 2, result
    server.files["cut"].breaks = 1
    server.files["limit"].body = large
    result = scan(site, server, "--max-file-mb", "1", "--tries", "2", "close", "cut", "large-chunks", "limit")
    assert result["too_large"] == 2 and sorted(server.downloads) == ["cut", "cut", "limit"], server.downloads
    assert digest(site, "cut") == sha256(TABLE) and digest(site, "limit") is None
    assert not scan(site, server, "--max-mb", "1", "large", status=7)["complete"]


def check_pages(site: Site, server: Server) -> None:
    long = TABLE + b"Embu,2025,3\n" * 5000
    files = {"table": TABLE, "long": long, "quoted": b'site;note;level\r\nA;"<b>a\nb</b>";<5', "pdf": b"%PDF-1.7\n"}
    pages = {"empty": b"", "words": b"Sorry, an error occurred.\nPlease, try again.\n",
             "warning": b"a,b\n1,2\n3,4\n<b>Warning</b>, line 3\n", "prose": b"No such file.\n" * 5000,
             "packed": gzip.compress(b"<html>", mtime=0)}
    labelled = {"late": b" " * 5000 + b"<html>" + long, "php": b"<br />\n<b>Fatal error</b>"}
    replace_all(site, server, [
        server.dataset(name, File(body, headers={"Content-Type": "text/csv" if name in labelled else "text/html",
                                                 "Content-Encoding": "gzip" if name == "packed" else "UTF-8"}),
                       format="CSV") for name, body in {**files, **pages, **labelled}.items()])
    result = scan(site, server)
    assert result["states"] == {**dict.fromkeys(files, "new"), **dict.fromkeys([*pages, *labelled], "page")}, result
    assert digest(site, "long") == sha256(long) and len(shown(site, "table")["extra"]["schema"]["fields"]) == 3
    text = site.fedcat("scan", *OPTIONS, "--recheck", "table", "pdf").stdout
    assert "No columns were found in 1 file;" in text, text

    server.files.update(table=File(b'{ "status": "Pending"}'), quoted=File(b"<TICKER>,<DATE>\nA,20240101\n"),
                        long=File(b"<ExceptionReport>No such layer</ExceptionReport>"))
    result = scan(site, server, "table", "long", "quoted")
    assert result["states"] == {"table": "failed", "long": "failed", "quoted": "changed"}, result
    assert digest(site, "table") == sha256(TABLE)


def check_responses(site: Site, server: Server) -> None:
    wrong = {"a.zip": b"Service unavailable\n", "b.json": b'{"error": {"code": 499}}', "c.csv": b"",
             "d.xml": b'<?xml version="1.0"?><ows:ExceptionReport/>', "e.pdf": b'{"a": 1}', "k.csv": b"Not found"}
    right = {"g.json": b'{"error": 0.5}', "h.xlsx": TABLE, "i.csv": b"name\nMill\n", "j.json": b"[1, 2]"}
    packed = File(gzip.compress(TABLE), headers={"Content-Encoding": "gzip"})
    datasets = [*(server.dataset(name, File(b"\0")) for name in {**wrong, **right}), server.dataset("made.csv", File()),
                server.dataset("late.csv", File(earlier=[File(b"{}", 202)])),
                server.dataset("raw.csv", packed,
                               checksum={"algorithm": "sha256", "checksumValue": sha256(packed.body)})]
    replace_all(site, server, datasets)
    assert scan(site, server, "--tries", "2")["new"] == len(datasets)
    server.files.update({name: File(body) for name, body in {**wrong, **right}.items()})
    for published in len(right) + 1, 0:
        server.files["made.csv"] = File(validator="", earlier=[File(TABLE.replace(b"1.5", b"1.6"), validator="")])
        result = scan(site, server)
        assert (result["failed"], result["published"]) == (len(wrong), published), result
        publish(site, datasets)
    assert all(digest(site, name) == sha256(b"\0") for name in wrong)
    made = shown(site, "made.csv")
    assert not {"checksum", "byteSize"} & set(made) and len(made["extra"]["schema"]["fields"]) == 3, made
    assert not (site.dir / "scan/request").exists()
    publish(site, [{**server.dataset("late.csv"), "modified": "2025-01-01"}])
    assert (site.dir / "scan/request").exists() and digest(site, "late.csv") is None


def check_checksums(site: Site, server: Server) -> None:
    names = ("md5", "sha1", "sha256", "sha512")
    replace_all(site, server, [server.dataset(name, File(), checksum={
        "algorithm": name, "checksumValue": hashlib.new(name, TABLE).hexdigest()}) for name in names])
    assert scan(site, server)["new"] == 4
    for name in names:
        server.files[name].body = b"other"
    assert scan(site, server, status=6)["mismatch"] == 4
    for name in names:
        assert digest(site, name) == hashlib.new(name, TABLE).hexdigest() and "byteSize" not in shown(site, name)
    result = scan(site, server, status=6)
    assert (result["mismatch"], result["published"], server.downloads) == (4, 0, []), result


@contextlib.contextmanager
def held_at(site: Site, server: Server, name: str) -> Iterator[subprocess.Popen[bytes]]:
    """Run a scan until it requests a file, and let it end afterwards."""
    gate = server.files[name].gate = threading.Event()
    server.requests.clear()
    with subprocess.Popen([BUILD / "fedcat", "scan", *OPTIONS, "--dir", site.dir], env=site.environment,
                          stdout=subprocess.DEVNULL) as process:
        try:
            wait_for(lambda: any(one == name for one, _ in server.requests), "the request")
            yield process
        finally:
            gate.set()
            process.wait(TIMEOUT_S)


def check_batches(site: Site, server: Server) -> None:
    replace_all(site, server, [server.dataset(f"f{i:03}", File(b"%d" % i)) for i in range(206)])
    with held_at(site, server, "f201") as process:
        site.fedcat("scan", status=7)
        process.kill()
    assert digest(site, "f199") == sha256(b"199") and digest(site, "f200") is None
    with held_at(site, server, "f203") as process:
        process.send_signal(signal.SIGTERM)
        assert process.wait(TIMEOUT_S) == 130
    assert digest(site, "f202") == sha256(b"202")
    with held_at(site, server, "f205") as process:
        publish(site, [{**server.dataset("f203"), "title": "Edited"},
                       {**server.dataset("f204"), "accessLevel": "non-public"}])
        site.fedcat("withdraw", "f205")
    assert process.returncode == 0 and digest(site, "f203") == sha256(b"203") and digest(site, "f204") is None
    assert "Edited" in site.fedcat("show", "f203").stdout
    assert "was withdrawn" in site.fedcat("show", "f205").stdout


def main() -> None:
    server = Server()
    with Site(start=False) as site:
        check_results(site, server)
        site.start_node()
        check_skipped(site, server)
        check_transfers(site, server)
        check_pages(site, server)
        check_responses(site, server)
        check_checksums(site, server)
        check_batches(site, server)


if __name__ == "__main__":
    main()

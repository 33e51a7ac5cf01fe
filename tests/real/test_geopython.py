#!/usr/bin/env python3
"""Harvest the real pycsw (CSW and OAI-PMH) and pygeoapi (OGC API Records)."""
from __future__ import annotations

import contextlib
import json
import os
import pathlib
import socket
import sqlite3
import subprocess
import sys
import tempfile
import urllib.parse
from collections.abc import Iterator

TOP = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TOP / "tests/cli"), str(TOP / "tests/editor")]
from harvester import Member  # noqa: E402
from runner import run_tests  # noqa: E402

COUNT = 23  # three pages

# Serves a WSGI application on an inherited socket, so that its port is known to its configuration.
SERVER = """
import importlib, socket, sys, wsgiref.simple_server as w
server = w.WSGIServer(("127.0.0.1", 0), w.WSGIRequestHandler, bind_and_activate=False)
server.socket = socket.socket(fileno=int(sys.argv[1]))
server.server_name, server.server_port = server.socket.getsockname()
server.setup_environ()
server.set_app(getattr(importlib.import_module(sys.argv[2]), sys.argv[3]))
server.serve_forever()
"""


def install(name: str, *packages: str, python: str = "") -> pathlib.Path:
    result = subprocess.run([TOP / "tools/dev/install-engine", name, "pip", *packages], check=True,
                            stdout=subprocess.PIPE, text=True, env={**os.environ, "ENGINE_PYTHON": python})
    return pathlib.Path(result.stdout.strip()) / "bin"


@contextlib.contextmanager
def serve(programs: pathlib.Path, listener: socket.socket, module: str, name: str,
          **environment: str) -> Iterator[None]:
    process = subprocess.Popen([programs / "python", "-c", SERVER, str(listener.fileno()), module, name],
                               pass_fds=[listener.fileno()], env={**os.environ, **environment})
    listener.close()
    try:
        yield
    finally:
        process.kill()
        process.wait()


def listen() -> tuple[socket.socket, str]:
    listener = socket.create_server(("127.0.0.1", 0))
    return listener, f"http://127.0.0.1:{listener.getsockname()[1]}"


def title(n: int) -> str:
    return f"{'Rainfall' if n % 2 else 'Boreholes'} in district {n}"


def iso(n: int) -> str:
    def text(element: str, value: str) -> str:
        return f"<gmd:{element}><gco:CharacterString>{value}</gco:CharacterString></gmd:{element}>"

    return ('<gmd:MD_Metadata xmlns:gmd="http://www.isotc211.org/2005/gmd" '
            f'xmlns:gco="http://www.isotc211.org/2005/gco">{text("fileIdentifier", f"r{n}")}<gmd:hierarchyLevel>'
            '<gmd:MD_ScopeCode codeList="" codeListValue="dataset">dataset</gmd:MD_ScopeCode></gmd:hierarchyLevel>'
            "<gmd:dateStamp><gco:Date>2024-05-01</gco:Date></gmd:dateStamp><gmd:identificationInfo>"
            f'<gmd:MD_DataIdentification><gmd:citation><gmd:CI_Citation>{text("title", title(n))}</gmd:CI_Citation>'
            f'</gmd:citation>{text("abstract", "Yearly survey.")}</gmd:MD_DataIdentification>'
            "</gmd:identificationInfo></gmd:MD_Metadata>")


def check_titles(member: Member, numbers: set[int]) -> None:
    found = {key: list(listing["title"].values()) for key, listing in member.listings().items()}
    assert found == {f"r{n}": [title(n)] for n in numbers}, (member.url, found)


def test_pycsw(member: Member, work: pathlib.Path) -> None:
    def change(statement: str) -> None:
        with contextlib.closing(sqlite3.connect(work / "csw.db")) as database, database:
            database.execute(statement)

    programs, (listener, url) = install("pycsw2", "pycsw==2.6.2", "sqlalchemy<2"), listen()
    config, numbers = work / "pycsw.cfg", set(range(COUNT))
    config.write_text(f"[server]\nhome={work}\nurl={url}/csw\nprofiles=apiso\nmaxrecords=10\n"
                      "[manager]\ntransactions=false\n"
                      "[metadata:main]\nidentification_title=Maps\nidentification_keywords=maps\n"
                      "contact_email=maps@example.org\n"
                      f"[repository]\ndatabase=sqlite:///{work}/csw.db\ntable=records\n")
    (work / "iso").mkdir()
    for n in numbers:
        (work / f"iso/{n:02}.xml").write_text(iso(n))
    for command in (["setup_db"], ["load_records", "-p", str(work / "iso")]):
        subprocess.run([programs / "python", programs / "pycsw-admin.py", "-f", config, "-c", *command], check=True)

    with serve(programs, listener, "pycsw.wsgi", "application", PYCSW_CONFIG=str(config)):
        member.use(url + "/csw?constraintLanguage=CQL_TEXT&constraint=" + urllib.parse.quote("dc:title like '%Rain%'"))
        member.harvest(new=COUNT // 2, complete=True)
        check_titles(member, {n for n in numbers if n % 2})
        for deleted, path in enumerate(("/", "/csw", "/csw?mode=oaipmh",
                                        "/csw?mode=oaipmh&verb=ListRecords&metadataPrefix=oai_dc")):
            member.use(url + path)
            member.harvest(0, "--dry-run", new=len(numbers), read=len(numbers))
            member.harvest(new=len(numbers), complete=True)
            member.harvest(unchanged=len(numbers), new=0, changed=0, withdrawn=0)
            change(f"DELETE FROM records WHERE identifier = 'r{deleted}'")
            numbers.remove(deleted)
            member.harvest(withdrawn=1, changed=0)
            check_titles(member, numbers)

        # A damaged record fails its page.
        member.use(url + "/csw")
        member.harvest(new=len(numbers))
        change("UPDATE records SET xml = '<damaged' WHERE identifier = 'r15'")
        change("DELETE FROM records WHERE identifier = 'r20'")
        report = member.harvest(rejected=1, withdrawn=1, changed=0)
        assert report["rejections"][0]["place"] == "r15", report
        check_titles(member, numbers - {20})


def test_pygeoapi(member: Member, work: pathlib.Path) -> None:
    def store() -> None:
        (work / "records.json").write_text(json.dumps({"_default": {str(n + 1): {
            "id": f"r{n}", "type": "Feature", "geometry": None,
            "links": [{"rel": "enclosure", "href": f"https://example.org/{n}.csv"}],
            "properties": {"type": "dataset", "title": title(n), "created": "2024-05-01",
                           "_metadata-anytext": title(n).lower()},
        } for n in sorted(numbers)}}))

    programs = install("pygeoapi", "pygeoapi==0.25.0", python=os.path.realpath(sys.executable))
    listener, url = listen()
    numbers, site = set(range(COUNT)), {"name": "Maps", "url": "https://example.org"}
    about = {"title": "Maps", "description": "Our maps.", "keywords": ["maps"]}
    provider = {"type": "record", "name": "TinyDBCatalogue", "data": str(work / "records.json"), "id_field": "id",
                "time_field": "created", "title_field": "title"}
    (work / "openapi.yml").write_text('{"openapi": "3.0.2", "paths": {}}')
    (work / "pygeoapi.yml").write_text(json.dumps({
        "server": {"url": url, "mimetype": "application/json", "encoding": "utf-8", "languages": ["en-US"],
                   "limits": {"default_items": 10, "max_items": 50}, "map": {"url": "none", "attribution": "none"}},
        "logging": {"level": "ERROR"},
        "metadata": {"identification": about | {"terms_of_service": "none", "url": site["url"]}, "license": site,
                     "provider": site, "contact": {"name": "Maps", "email": "maps@example.org"}},
        "resources": {"main": about | {"type": "collection", "extents": {"spatial": {"bbox": [-180, -90, 180, 90]}},
                                       "providers": [provider]}}}))
    store()

    with serve(programs, listener, "pygeoapi.flask_app", "APP", PYGEOAPI_CONFIG=str(work / "pygeoapi.yml"),
               PYGEOAPI_OPENAPI=str(work / "openapi.yml")):
        member.use(url + "/collections/main/items?q=rainfall")
        member.harvest(new=COUNT // 2, complete=True)
        check_titles(member, {n for n in numbers if n % 2})
        paths = "", "/?f=json", "/collections", "/collections/main", "/collections/main/items"
        for deleted, path in enumerate(paths):
            member.use(url + path)
            member.harvest(new=len(numbers), complete=True)
            member.harvest(unchanged=len(numbers), new=0, changed=0, withdrawn=0)
            numbers.remove(deleted)
            store()
            member.harvest(withdrawn=1, changed=0)
            check_titles(member, numbers)


def main() -> None:
    with tempfile.TemporaryDirectory() as name:
        work = pathlib.Path(name)
        member = Member(work)
        run_tests(member=member, work=work, in_order=True)


if __name__ == "__main__":
    main()

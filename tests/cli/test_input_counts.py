#!/usr/bin/env python3
"""Every reader accounts for its input: the counts agree with what was generated and what was published.

INPUT_COUNTS_SEED repeats a run.
"""
import csv
import io
import json
import os
import random
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from xml.sax.saxutils import escape

sys.path.append(str(Path(__file__).resolve().parents[1] / "editor"))
from runner import run_tests  # noqa: E402

FEDCAT = Path(os.environ["top_builddir"]).resolve() / "fedcat"
OUTCOMES = ("published", "merged", "held", "rejected", "not_read")
DCAT, DCT = "http://www.w3.org/ns/dcat#", "http://purl.org/dc/terms/"
RDF = "http://www.w3.org/1999/02/22-rdf-syntax-ns#"


@dataclass
class Record:
    id: str
    title: str  # "" makes the record invalid
    files: list[str]
    outcome: str


def fedcat(*words: str) -> str:
    done = subprocess.run([FEDCAT, *words, "--dir", "fed/a"], capture_output=True, text=True, check=False,
                          stdin=subprocess.DEVNULL)
    assert done.returncode == 0, done
    return done.stdout


def publish(content: str, *options: str) -> dict[str, Any]:
    Path("input").write_text(content)
    report = json.loads(fedcat("publish", "input", "--json", *options))
    for unit in ("sheets", "rows", "records", "files"):
        assert report["input"][f"{unit}_total"] == sum(counted(report, unit).values()), (unit, report)
    return report


def counted(report: dict[str, Any], unit: str) -> dict[str, int]:
    return {outcome: count for outcome in OUTCOMES if (count := report["input"][f"{unit}_{outcome}"])}


# --- formats with one object for each record ---

def dcat(r: Record) -> dict[str, Any]:
    return {"identifier": r.id, "title": r.title, "distribution": [{"downloadURL": url} for url in r.files]}


def native(r: Record) -> dict[str, Any]:
    files = {"distribution": [{"downloadURL": url} for url in r.files]} if r.files else {}
    return {"id": r.id, "listing": {"title": {"en": r.title} if r.title else {}, **files}}


def triples(records: list[Record]) -> str:
    lines = []
    for r in records:
        node = f"<https://example.org/{r.id}>"
        lines.append(f"{node} <{RDF}type> <{DCAT}Dataset> .")
        lines.append(f'{node} <{DCT}title> "{r.title}" .')
        for url in r.files:
            lines += [f"{node} <{DCAT}distribution> <{url}#d> .", f"<{url}#d> <{DCAT}downloadURL> <{url}> ."]
    return "\n".join(lines) + "\n"


def rdfxml(records: list[Record]) -> str:
    return f'<rdf:RDF xmlns:rdf="{RDF}" xmlns:d="{DCAT}" xmlns:t="{DCT}">' + "".join(
        f'<d:Dataset rdf:about="https://example.org/{r.id}"><t:title>{r.title}</t:title>' + "".join(
            f'<d:distribution><d:Distribution><d:downloadURL rdf:resource="{url}"/></d:Distribution></d:distribution>'
            for url in r.files) + "</d:Dataset>" for r in records) + "</rdf:RDF>"


def dublin_core(records: list[Record]) -> str:
    spaces = 'xmlns:o="http://www.openarchives.org/OAI/2.0/oai_dc/" xmlns:dc="http://purl.org/dc/elements/1.1/"'
    items = [f"<o:dc><dc:identifier>{r.id}</dc:identifier><dc:title>{r.title}</dc:title></o:dc>" for r in records]
    return f"<list {spaces}>{''.join(items)}</list>"


def yaml(records: list[Record]) -> str:
    return "".join("---\n" + "".join(f"{key}: {json.dumps(value)}\n" for key, value in dcat(r).items())
                   for r in records)


def array(make: Callable[[Record], Any]) -> Callable[[list[Record]], str]:
    return lambda records: json.dumps([make(r) for r in records])


def links(r: Record, rel: str) -> list[dict[str, str]]:
    return [{"rel": rel, "href": url} for url in r.files]


# The writer of each format, and whether its files are exactly those of the record.
WRITERS: dict[str, tuple[Callable[[list[Record]], str], bool]] = {
    "datajson": (lambda records: json.dumps({"dataset": [dcat(r) for r in records]}), True),
    "ckan": (array(lambda r: {"id": r.id, "title": r.title, "resources": [{"url": url} for url in r.files]}), True),
    "jsonld": (lambda records: json.dumps({"@context": {"dcat": DCAT, "dct": DCT}, "@graph": [
        {"@id": f"https://example.org/{r.id}", "@type": "dcat:Dataset", "dct:title": r.title,
         "dcat:distribution": [{"dcat:downloadURL": {"@id": url}} for url in r.files]} for r in records]}), True),
    "turtle": (lambda records: f"@prefix dcat: <{DCAT}> .\n" + triples(records), True),
    "ntriples": (triples, True),
    "rdfxml": (rdfxml, True),
    "xml": (dublin_core, False),
    "yaml": (yaml, True),
    "native": (lambda records: "".join(json.dumps(native(r)) + "\n" for r in records), True),
    "arcgis": (array(lambda r: {"id": r.id, "title": r.title, "type": "Feature Service", "owner": "gis",
                                "typeKeywords": ["Data"], "url": (r.files or [None])[0]}), False),
    "citation": (array(lambda r: {"cff-version": "1.2.0", "type": "dataset", "doi": f"10.1/{r.id}", "title": r.title}),
                 False),
    "csl": (array(lambda r: {"id": r.id, "type": "dataset", "title": r.title, "issued": {"date-parts": [[2020]]}}),
            False),
    "datacite": (array(lambda r: {"doi": f"10.1/{r.id}", "titles": [{"title": r.title}], "creators": [{"name": "Lab"}],
                                  "contentUrl": r.files}), False),
    "datapackage": (array(lambda r: {"profile": "data-package", "id": r.id, "title": r.title,
                                     "resources": [{"path": url} for url in r.files]}), True),
    "dataverse": (array(lambda r: {"type": "dataset", "global_id": f"doi:10.1/{r.id}", "name": r.title}), False),
    "geonode": (array(lambda r: {"uuid": r.id, "title": r.title, "resource_type": "dataset",
                                 "detail_url": f"https://example.org/{r.id}"}), False),
    "huggingface": (array(lambda r: {"id": f"lab/{r.id}" if r.title else "", "sha": r.id, "likes": 1}), False),
    "nada": (array(lambda r: {"idno": r.id, "title": r.title}), False),
    "odcs": (array(lambda r: {"apiVersion": "v3.0.2", "kind": "DataContract", "id": r.id if r.title else "",
                              "name": r.title, "status": "active"}), False),
    "ogc": (array(lambda r: {"id": r.id, "type": "Feature", "properties": {"type": "dataset", "title": r.title},
                             "links": [{"rel": "self", "href": "https://example.org/"}, *links(r, "enclosure")]}),
            True),
    "opendatasoft": (array(lambda r: {"dataset_id": r.id if r.title else "", "metas": {"default": {"title": r.title}}}),
                     False),
    "piveau": (array(lambda r: {"id": r.id, "title": {"en": r.title}, "translation_meta": {"details": {}},
                                "distributions": [{"access_url": [url]} for url in r.files]}), True),
    "pure": (array(lambda r: {"pureId": 1, "uuid": r.id, "title": {"en_GB": r.title}}), False),
    "pxweb": (array(lambda r: {"id": r.id, "type": "t", "text": r.title, "updated": "2020-01-01"}), False),
    "sdmx": (array(lambda r: {"id": r.id, "agencyID": "NSO", "name": r.title}), False),
    "socrata": (array(lambda r: {"id": r.id, "name": r.title, "viewType": "tabular"}), False),
    "stac": (array(lambda r: {"stac_version": "1.0.0", "id": r.id if r.title else "", "title": r.title,
                              "extent": {"spatial": {"bbox": [[0, 0, 1, 1]]}}}), False),
    "zenodo": (array(lambda r: {"id": r.id, "links": {"self": f"https://example.org/api/records/{r.id}"},
                                "metadata": {"title": r.title, "creators": [{"name": "Lab"}],
                                             "resource_type": {"type": "dataset"}}}), False),
}
GRAPHS = {"jsonld", "turtle", "ntriples", "rdfxml"}  # a repeated record is the same node


def generate(chance: random.Random, outcomes: list[str]) -> list[Record]:
    records: list[Record] = []
    for i in range(chance.randint(4, 12)):
        outcome = chance.choice(outcomes) if i > 1 else "published"
        if outcome == "merged":
            records.append(Record(records[0].id, records[0].title, records[0].files, outcome))
            continue
        files = [f"https://example.org/{i}/{k}.csv" for k in range(chance.randint(0 if i else 1, 3))]
        records.append(Record(f"d{i}", "" if outcome == "rejected" else f"Survey of area {i}", files, outcome))
    return records


def files_of(records: list[Record]) -> dict[str, int]:
    return dict(Counter(r.outcome for r in records for _ in r.files))


def check_records(chance: random.Random, name: str) -> dict[str, Any]:
    write, has_files = WRITERS[name]
    records = generate(chance, ["published", "published", "rejected"] + ["merged"] * (name not in GRAPHS))
    report = publish(write(records), "--prefix", name + "-", "--base", "https://example.org/")
    assert report["input"]["formats"] == [name], (name, report)
    assert counted(report, "records") == Counter(r.outcome for r in records), (name, records, report)
    assert not has_files or counted(report, "files") == files_of(records), (name, records, report)
    assert counted(report, "rows") == counted(report, "sheets") == {}, (name, report)
    return report


# --- tables ---

HEADER = ["ID", "Title", "Description", "Download URL", "Publish"]


def as_csv(rows: list[list[str]]) -> str:
    text = io.StringIO()
    csv.writer(text).writerows(rows)
    return text.getvalue()


def as_workbook(sheets: dict[str, list[list[str]]]) -> str:
    space = "urn:schemas-microsoft-com:office:spreadsheet"
    return f'<?xml version="1.0"?><Workbook xmlns="{space}" xmlns:ss="{space}">' + "".join(
        f'<Worksheet ss:Name="{name}"><Table>' + "".join("<Row>" + "".join(
            f'<Cell><Data ss:Type="String">{escape(cell)}</Data></Cell>' for cell in row) + "</Row>" for row in rows)
        + "</Table></Worksheet>" for name, rows in sheets.items()) + "</Workbook>"


def as_table(rows: list[list[str]]) -> str:
    lines = ["<tr>" + "".join(f"<td>{cell}</td>" for cell in row) + "</tr>" for row in rows]
    return f"<table>{''.join(lines)}</table>"


OTHER = [HEADER, ["x", "Roads", "Map of roads", "https://example.org/x.csv", "yes"]]
# The writer of each format, and the outcomes of its sheets.
TABLES: dict[str, tuple[Callable[[list[list[str]]], str], dict[str, int]]] = {
    "csv": (as_csv, {}),
    "workbook": (lambda rows: as_workbook({"Cover": [["Inventory"]], "Data": rows, "Not for publication": OTHER,
                                           "Empty": []}), {"published": 1, "held": 1, "not_read": 1}),
    "html": (lambda rows: f"<html>{as_table(rows)}{as_table(OTHER)}</html>", {"published": 1, "not_read": 1}),
    "objects": (lambda rows: json.dumps([dict(zip(HEADER, row)) for row in rows[1:]]), {}),
}


def check_table(chance: random.Random, name: str) -> dict[str, Any]:
    write, sheets = TABLES[name]
    records = generate(chance, ["published", "published", "rejected", "held"])
    expected = Counter(r.outcome for r in records)
    rows = [HEADER]
    for r in records:
        del r.files[1 if r.outcome == "rejected" else 3:]
        rows += [[r.id, r.title and f"{r.title} in {name}", f"About {r.id} in {name}", url,
                  "no" if r.outcome == "held" else "yes"]
                 for url in r.files or [""]]
        expected["held" if r.outcome == "held" else "merged"] += max(len(r.files) - 1, 0)
        if name != "objects" and chance.random() < 0.2:
            rows.append([""] * len(HEADER))
    if name != "objects":
        rows = [["Inventory of 2024"], *rows, ["Total", "", "", str(len(records)), ""]]
        expected["not_read"] = 1  # the total; a title counts as a heading
    report = publish(write(rows), "--prefix", name + "-", "--answer", "links=yes")
    assert report["input"]["formats"] == [name], report
    assert counted(report, "sheets") == sheets, (name, report)
    assert counted(report, "rows") == +expected, (name, rows, report)
    assert counted(report, "records") == Counter(r.outcome for r in records), (name, rows, report)
    assert counted(report, "files") == files_of(records), (name, rows, report)
    return report


def check_readme() -> dict[str, Any]:
    report = publish("GENERAL INFORMATION\n\n1. Title of dataset: Wells\n2. Author: Water office\n3. Licence: CC0\n",
                     "--prefix", "readme-")
    assert report["input"]["formats"] == ["readme"] and counted(report, "records") == {"published": 1}, report
    return report


def test_readers(chance: random.Random) -> None:
    reports = {name: check_records(chance, name) for name in WRITERS}
    reports |= {name: check_table(chance, name) for name in TABLES} | {"readme": check_readme()}
    listings = [json.loads(line) for line in fedcat("export", "--format", "native").splitlines()]
    for name, report in reports.items():
        own = [row["listing"] for row in listings if row["id"].startswith(name + "-")]
        files = [file for listing in own for file in listing.get("distribution", [])
                 if "downloadURL" in file or "accessURL" in file]
        assert len(own) == report["input"]["records_published"], (name, own, report)
        assert len(files) == report["input"]["files_published"], (name, own, report)
    refusal = subprocess.run([FEDCAT, "publish", "input", "--format", "?"], capture_output=True, text=True, check=False)
    known = set(refusal.stderr.replace(",", " ").replace(";", " ").split())
    portals = {path.stem for path in Path(os.environ["srcdir"], "catalog/reader/formats").glob("*.jq")}
    assert portals and portals <= reports.keys() <= known, (portals - reports.keys(), reports.keys() - known)


def test_losses() -> None:
    report = publish("ID,Title,Download URL\n" + "".join(
        f"rain,Rainfall,https://example.org/{day}.csv\n" for day in [0, *range(1200)]), "--dry-run")
    assert counted(report, "files") == {"published": 1000, "merged": 1, "not_read": 200}, report
    assert [note["name"] for note in report["notes"] if note["text"].startswith("200 files omitted")] == ["line 2"]

    report = publish(json.dumps([dcat(Record("a", "Wells", ["https://example.org/a.csv", "see the office", ""], ""))]),
                     "--dry-run")
    assert counted(report, "files") == {"published": 1, "rejected": 1}, report

    files = [{"label": f"{i}.csv", "dataFile": {"id": i}} for i in range(1100)]
    report = publish(json.dumps({"identifier": "A", "persistentUrl": "https://example.org/A", "latestVersion": {
        "metadataBlocks": {"citation": {"fields": [{"typeName": "title", "value": "Wells"}]}}, "files": files}}),
        "--dry-run", "--base", "https://example.org/")
    assert counted(report, "files") == {"published": 1000, "not_read": 101}, report  # one links to the others

    report = publish(as_csv([["w", "Wells", "Depths", "https://example.org/w.csv", "yes"], *OTHER]), "--dry-run")
    assert counted(report, "rows") == {"published": 1, "not_read": 1}, report
    assert any(note["text"].startswith("1 row above the header") for note in report["notes"]), report

    rows = []
    for i in range(22):
        order = slice(None, None, -1 if i % 2 else 1)
        rows += [["Title", "Description", "Licence", "Publisher"][order],
                 *([f"Wells {i}-{k}", "Depths", "CC0", "Water office"][order] for k in range(4)), [""] * 4]
    report = publish(as_csv(rows), "--dry-run")
    assert counted(report, "rows") == {"published": 80, "not_read": 10}, report
    assert any("too many tables" in note["text"] for note in report["notes"]), report


def test_decisions_of_the_node() -> None:
    rows = [HEADER[:4]] + [[name, name.title(), f"About {name}", f"https://example.org/{name}/{k}.csv"]
                           for name in ("wells", "lakes", "dams") for k in range(len(name) - 2)]
    options = ("--source", "water", "--prefix", "water-", "--accept-layout")
    publish(as_csv(rows), *options)
    fedcat("withdraw", "water-dams")
    report = publish(as_csv(rows), *options)
    assert counted(report, "rows") == {"published": 2, "merged": 5, "held": 1}, report
    assert counted(report, "records") == {"published": 2, "held": 1}, report
    assert counted(report, "files") == {"published": 6, "held": 2}, report

    taken = dcat(Record("dams", "Dams", ["https://example.org/dams/0.csv"], "")) | {"description": "About dams"}
    report = publish(json.dumps([taken, taken, dcat(Record("springs", "Springs", [], ""))]))
    assert counted(report, "records") == {"published": 1, "merged": 1, "held": 1}, report
    assert counted(report, "files") == {"merged": 1, "held": 1}, report


def test_repeats() -> None:
    """Rows that differ only in an omitted column are named, and counted alike in a dry run."""
    table = as_csv([["Title", "Description", "Shelf"]] + [[f"Map {i // 2}", "Roads", str(i)] for i in range(6)])
    options = ("--source", "maps", "--accept-layout")
    dry, real = publish(table, *options, "--dry-run"), publish(table, *options)
    for report in dry, real:
        assert (report["new"], report["unchanged"]) == (3, 3), report
        assert [[first["place"] for first in finding["first"]] for finding in report["findings"]
                if finding["what"] == "merged"] == [[f"record {i} (line {i + 1})" for i in (2, 4, 6)]], report
    assert real["checkpoint"]["size"] - dry["checkpoint"]["size"] == 3 + 1, (dry, real)  # one batch
    assert 'Columns not published\n  "Shelf"\n' in fedcat("publish", "input", *options)


def test_limit_of_extra() -> None:
    for count, has_more in ((500, False), (501, True)):
        fields = {f"field_{i}": f"value {i}" for i in range(count)}
        account = publish(json.dumps({"dataset": [{"title": "Quarries", **fields}]}), "--dry-run")["input"]
        assert (len(account["extra"]), account["more_extra"]) == (500, has_more), account
    assert ", ... (--json has their counts and examples)" in fedcat("publish", "input", "--dry-run")


def test_extra() -> None:
    records = [{"identifier": f"e{i}", "title": "Depths of wells", "label": "Depths of wells", "unused": "",
                "distribution": [{"downloadURL": f"https://example.org/{k}", "shelf": k + 7} for k in range(2)]}
               for i in range(3)]
    records[2]["terms_of_sale"] = "Members only. " * 20
    report = publish(json.dumps({"dataset": records}), "--dry-run")
    shelf, terms = report["input"]["extra"]
    assert shelf == {"field": "distribution.shelf", "count": 3, "example": "7"}, report
    assert (terms["field"], terms["count"]) == ("terms_of_sale", 1) and terms["example"].endswith("…"), report
    lines = [" ".join(line.split()) for line in fedcat("publish", "input", "--dry-run").splitlines()]
    for line in ("Input (format: datajson)", "total published merged held rejected not read", "records 3 3 0 0 0 0",
                 "files 6 6 0 0 0 0", 'distribution.shelf: 3 records, for example "7"'):
        assert line in lines, (line, lines)


def main() -> None:
    seed = int(os.environ.get("INPUT_COUNTS_SEED", "1"))
    print("seed", seed, flush=True)
    os.environ["srcdir"] = str(Path(os.environ["srcdir"]).resolve())
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        subprocess.run([FEDCAT, "federation", "create", "Test", "--out", "fed", "--member", "a=A,country=KE"],
                       check=True, stdout=subprocess.DEVNULL)
        run_tests(chance=random.Random(seed), in_order=True)


if __name__ == "__main__":
    main()

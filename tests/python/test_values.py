#!/usr/bin/env python3
"""For every format, the values that were written are those that to_pandas() and the page's snippet read.

The tables are random; TEST_SEED chooses others.  Each file is read before and after a scan.
"""
import csv
import gzip
import io
import json
import os
import pathlib
import random
import sys
import unittest
import warnings
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

import pandas
import pyarrow
import pyarrow.parquet
import xlwt

TOP = pathlib.Path(__file__).resolve().parents[2]
sys.dont_write_bytecode = True
sys.path[:0] = [str(TOP / "tests/scan"), str(TOP / "tests/editor"), str(TOP / "tools/python")]
os.environ["no_proxy"] = "*"
import fedcat  # noqa: E402
from client import Site  # noqa: E402
from fedcat._formats import EXTENSIONS  # noqa: E402
from files import File, Server  # noqa: E402
from public_pages import listing_page, portal, snippets  # noqa: E402
from runner import run_tests  # noqa: E402
from scanning import publish, scan  # noqa: E402

type Table = dict[str, list[Any]]

SEED = int(os.environ.get("TEST_SEED", "1"))
ROWS = 12
TEXTS = ["Sète", "北京", "ماء", 'a "b"', "a,b;c", "two\nlines", "1-2", "0x1F", "2024-01-31", "12:30", "a\u2028b", "\\n"]
check = unittest.TestCase()


def make_table(chance: random.Random, integer_bits: int, has_structures: bool = False) -> Table:
    """Columns that pandas would change.  A format holds integers of at most integer_bits bits."""
    def column(draw: Callable[[], Any], *planted: Any) -> list[Any]:
        cells = [*planted, *(draw() for _ in range(ROWS - len(planted)))]
        return chance.sample(cells, ROWS)

    def long() -> int:
        return chance.choice([-1, 1]) * (chance.getrandbits(min(integer_bits, 63) - 1) | 1)

    table = {
        "postcode": column(lambda: f"{chance.randrange(100000):05}", "01067", None),
        "country": column(lambda: chance.choice(["NA", "null", "None", "N/A", "nan", "DE"]), "NA", "KE"),
        "phone": column(lambda: f"+{chance.randrange(10**9, 10**10)}"),
        "note": column(lambda: chance.choice(TEXTS), "Sète", None),
        "date": column(lambda: f"{chance.randrange(1900, 2100)}-0{chance.randrange(1, 10)}-15"),
        "dwell_time": column(lambda: chance.randrange(4 * 10**7, 10**9)),
        "count": column(lambda: chance.randrange(-99, 99), None),
        "account": column(long, None), "serial": column(long),
        # Workbooks keep 15 digits.
        "share": column(lambda: float(f"{chance.uniform(-9, 9):.{17 if integer_bits > 49 else 12}g}"), 0.125, None)}
    if integer_bits >= 64:
        table["unsigned"] = column(lambda: chance.getrandbits(64), 2**64 - 1)
        table["open"] = column(lambda: chance.random() < 0.5, None)
    if integer_bits > 64:
        table["huge"] = column(lambda: chance.getrandbits(integer_bits), 2**70 + 1, None)
        table["mixed"] = column(lambda: chance.choice([long(), 0.5]), 2**53 + 1, 0.5)
    if has_structures:
        table["parts"] = column(lambda: [long(), None], None)
        table["owner"] = column(lambda: {"id": chance.choice([long(), None]), "code": "007"}, {"id": None, "code": ""})
    return {"row": [f"r{number}" for number in range(ROWS)],
            **dict(chance.sample(list(table.items()), len(table)))}


def rows_of(table: Table) -> list[dict[str, Any]]:
    return [dict(zip(table, cells)) for cells in zip(*table.values())]


def delimited(delimiter: str) -> Callable[[Table], bytes]:
    def write(table: Table) -> bytes:
        csv.writer(text := io.StringIO(), delimiter=delimiter).writerows([table, *zip(*table.values())])
        return text.getvalue().encode()
    return write


def workbook(engine: str) -> Callable[[Table], bytes]:
    def write(table: Table) -> bytes:
        pandas.DataFrame(table, dtype=object).to_excel(stream := io.BytesIO(), index=False, engine=engine)
        return stream.getvalue()
    return write


def write_xls(table: Table) -> bytes:
    sheet = (book := xlwt.Workbook()).add_sheet("Data")
    for position, (name, cells) in enumerate(table.items()):
        for row, cell in enumerate([name, *cells]):
            sheet.write(row, position, cell)
    book.save(stream := io.BytesIO())
    return stream.getvalue()


def write_parquet(table: Table) -> bytes:
    columns = {name: pyarrow.array(cells, pyarrow.uint64() if name == "unsigned" else None)
               for name, cells in table.items()}
    pyarrow.parquet.write_table(pyarrow.table(columns), stream := io.BytesIO())
    return stream.getvalue()


def write_stata(table: Table) -> bytes:
    for name in "postcode", "note":  # Stata's missing text is the empty one
        table[name] = [cell or "" for cell in table[name]]
    pandas.DataFrame(table).to_stata(stream := io.BytesIO(), write_index=False, version=118)
    return stream.getvalue()


def write_lines(table: Table) -> bytes:
    """A missing value is null or has no key."""
    return "\r\n".join(json.dumps({name: cell for name, cell in row.items() if cell is not None or number % 2 == 0},
                                  ensure_ascii=False)
                       for number, row in enumerate(rows_of(table))).encode() + b"\n\n"


# Name: the writer, the bits of an integer, and whether a cell's type is that of its value rather than of its text
FORMATS: dict[str, tuple[Callable[[Table], bytes], int, bool]] = {
    "a.csv": (delimited(","), 80, False), "a.tsv": (delimited("\t"), 80, False), "a.tab": (delimited("\t"), 80, False),
    "b.csv.gz": (lambda table: gzip.compress(delimited(",")(table)), 80, False),
    "a.xlsx": (workbook("openpyxl"), 49, False), "a.xlsm": (workbook("openpyxl"), 49, False),
    "a.ods": (workbook("odf"), 49, False), "a.xls": (write_xls, 49, False),
    "a.parquet": (write_parquet, 64, True), "a.parq": (write_parquet, 64, True), "a.dta": (write_stata, 31, True),
    "rows.json": (lambda table: json.dumps(rows_of(table)).encode(), 80, True),
    "columns.json": (lambda table: json.dumps(table).encode("utf-8-sig"), 80, True),
    "a.jsonl": (write_lines, 80, True), "a.ndjson": (write_lines, 80, True),
    "b.jsonl.gz": (lambda table: gzip.compress(write_lines(table)), 80, True)}
WITHOUT_SNIPPET = (".gz", ".parq")


def is_same(found: Any, written: Any, is_typed: bool) -> bool:
    """Python compares an integer with a float exactly.  Text that was left as text has not changed."""
    found = found.tolist() if hasattr(found, "tolist") else found
    if isinstance(written, (list, dict)):
        return bool(found == written)
    if written is None or pandas.isna(found):
        return written is None and (pandas.isna(found) or (not is_typed and found == ""))
    return bool(found == written) or (not is_typed and found == str(written))


def compare(frame: Any, table: Table, is_typed: bool, where: str) -> None:
    assert sorted(frame.columns) == sorted(table) and len(frame) == len(next(iter(table.values()))), (where, frame)
    changed = {name: [(written, found) for written, found in zip(cells, frame[name].tolist())
                      if not is_same(found, written, is_typed)] for name, cells in table.items()}
    assert not any(changed.values()), (where, {name: pairs[0] for name, pairs in changed.items() if pairs})


def identifier(name: str) -> str:
    return name.replace(".", "-")


def offer(site: Site, server: Server, bodies: dict[str, bytes], **fields: Any) -> None:
    publish(site, [server.dataset(name, File(body), **fields) | {"identifier": identifier(name), "license": "CC0-1.0"}
                   for name, body in bodies.items()])


def run_snippet(site: Site, name: str) -> Any:
    exec(snippets(listing_page(site, identifier(name)))[1], names := {})
    return names["data"]


def test_what_was_written_is_read(site: Site, server: Server, catalogue: fedcat.Catalogue) -> None:
    assert {pathlib.Path(name).suffix for name in FORMATS} >= EXTENSIONS.keys()
    print("seed", SEED)
    chance = random.Random(SEED)
    tables = {name: make_table(chance, bits, is_typed and bits >= 64) for name, (_, bits, is_typed) in FORMATS.items()}
    offer(site, server, {name: FORMATS[name][0](table) for name, table in tables.items()})
    for state in "not scanned", "scanned":
        for name, table in tables.items():
            dataset, is_typed = catalogue.dataset(f"nbs/{identifier(name)}"), FORMATS[name][2]
            compare(frame := dataset.to_pandas(), table, is_typed, f"{name}, {state}")
            assert [frame[label].dtype.kind for label in ("dwell_time", "serial", "share")] == ["i", "i", "f"], name
            if ".csv" in name or ".tsv" in name:
                compare(dataset.to_pandas(engine="pyarrow"), table, is_typed, f"{name}, {state}, pyarrow")
            if not name.endswith(WITHOUT_SNIPPET):
                compare(run_snippet(site, name), table, is_typed, f"{name}, {state}, snippet")
        if state == "not scanned":
            scan(site, server)
    assert catalogue.dataset("nbs/a-csv").files[0].columns.keys() == tables["a.csv"].keys()
    assert snippets(listing_page(site, "a-jsonl"))[-1].endswith("to_pandas()")


def test_a_marker_is_a_gap_only_among_numbers(site: Site, server: Server, catalogue: fedcat.Catalogue) -> None:
    offer(site, server, {"a.csv": b"country,owner,rate\nNA,NA,0.5\nKE,NA,NA\nDE,NA,2\n"})
    scan(site, server)
    for frame in catalogue.dataset("nbs/a-csv").to_pandas(), run_snippet(site, "a.csv"):
        compare(frame, {"country": ["NA", "KE", "DE"], "owner": ["NA"] * 3, "rate": [0.5, None, 2]}, True, "a.csv")


def test_uneven_records_keep_long_integers(site: Site, server: Server, catalogue: fedcat.Catalogue) -> None:
    odd = 2**53 + 1
    shapes = {"columns.json": {"x": {"a": 1, "b": 2}, "y": {"b": odd}}, "records.json": [{"x": 1}, {"x": 2, "y": odd}]}
    offer(site, server, {name: json.dumps(data).encode() for name, data in shapes.items()})
    for name in shapes:
        compare(catalogue.dataset(f"nbs/{identifier(name)}").to_pandas(), {"x": [1, 2], "y": [None, odd]}, True, name)


def test_joined_parts_keep_long_integers(site: Site, server: Server, catalogue: fedcat.Catalogue) -> None:
    parts: list[Table] = [{"row": ["a", "b"], "id": [2**53 + 1, 2]}, {"row": ["c", "d"], "id": [3, None]},
                          {"row": ["e", "f"], "id": [None, None]}]
    whole = {name: [cell for part in parts for cell in part[name]] for name in parts[0]}
    for suffix in "csv", "jsonl", "parquet":
        files = [server.dataset(f"part{number}.{suffix}", File(FORMATS[f"a.{suffix}"][0](part)))["distribution"][0]
                 for number, part in enumerate(parts)]
        publish(site, [{"identifier": suffix, "title": suffix, "license": "CC0-1.0", "distribution": files}])
        compare(catalogue.dataset(f"nbs/{suffix}").to_pandas("part*"), whole, True, suffix)


def test_characters_of_windows(site: Site, server: Server, catalogue: fedcat.Catalogue) -> None:
    firms = ["台灣電力股份有限公司", "中華電信股份有限公司", "統一企業股份有限公司"] * 6
    cities = ["北京市东城区人民政府", "上海市浦东新区统计局", "广州市天河区教育局"] * 6
    towns = ["東京都の人口と世帯のデータ", "大阪府のごみの収集について", "さいたま市の公園の一覧です"] * 6
    headers = {"cp950": "公司名稱,縣市", "gbk": "单位名称,地区", "euc_jp": "名前,地域"}
    cases = {"taiwan.csv": ("cp950", [*firms, "宏碁股份有限公司", "恒生不銹鋼‧北～南"], b"", ""),
             "hongkong.csv": ("cp950", firms, "喆".encode("big5hkscs"), "喆"),
             "china.csv": ("gbk", cities, b"\x80", "€"), "japan.csv": ("euc_jp", towns, b"\xad\xa1\xad\xea", "①㈱")}
    offer(site, server, {
        name: "\r\n".join([f"{headers[codec]},n", *(f"{cell},新北市,7" for cell in cells), "A"]).encode(codec)
        + raw + b",B,7\r\n"
        for name, (codec, cells, raw, _) in cases.items()})
    scan(site, server)
    for name, (_, cells, _, last) in cases.items():
        found = (dataset := catalogue.dataset(f"nbs/{identifier(name)}")).to_pandas().iloc[:, 0].tolist()
        assert found == [*cells, f"A{last}"], (name, dataset.files[0].scan, found[-3:])
    for frame in run_snippet(site, "taiwan.csv"), catalogue.dataset("nbs/taiwan-csv").to_pandas(engine="pyarrow"):
        assert frame.iloc[:, 0].tolist() == [*cases["taiwan.csv"][1], "A"]


def test_other_formats_are_refused(site: Site, server: Server, catalogue: fedcat.Catalogue) -> None:
    bodies = {"a.xml": b"<a>1,2</a>\n", "a.txt": b"a,b\n1,2\n", "a.sav": b"$FL2", "a.geojson": b'{"features": []}'}
    offer(site, server, bodies)
    for name in bodies:
        check.assertRaisesRegex(ValueError, "fetch", catalogue.dataset(f"nbs/{identifier(name)}").to_pandas, name)
    assert not set(bodies) & set(server.downloads)
    problems = {"wrapped.json": (b'{"ok": true, "rows": [{"a": 1}]}', "not a table"),
                "lines.json": (b'{"a": "01"}\n{"a": "02"}\n', "lines=True"),
                "cut.jsonl": (b'{"a": 1}\n\n{"a": ', "line 3 of"), "uneven.jsonl": (b'{"a": 1}\n[2]\n', "not a table")}
    offer(site, server, {name: body for name, (body, _) in problems.items()})
    for name, (_, message) in problems.items():
        check.assertRaisesRegex(ValueError, message, catalogue.dataset(f"nbs/{identifier(name)}").to_pandas)


def test_stated_formats_and_options(site: Site, server: Server, catalogue: fedcat.Catalogue) -> None:
    lines = b'{"code": "01", "day": "2024-01-31"}\n{"code": "02", "day": "2024-02-01"}\n'
    offer(site, server, {"export": lines, "stated.json": lines}, mediaType="application/x-ndjson")
    offer(site, server, {"unstated.json": lines, "titled.csv": b"code,code,\n007,08,NA\n"})
    for name, options in ("export", {}), ("stated-json", {}), ("unstated-json", {"lines": True}):
        assert catalogue.dataset(f"nbs/{name}").to_pandas(**options)["code"].tolist() == ["01", "02"], name
    dataset = catalogue.dataset("nbs/export")
    assert dataset.to_pandas(nrows=1, dtype={"code": int}).values.tolist() == [[1, "2024-01-31"]]
    assert dataset.to_pandas(convert_dates=["day"]).iloc[0].tolist() == ["01", pandas.Timestamp(2024, 1, 31)]
    assert catalogue.dataset("nbs/titled-csv").to_pandas(engine="pyarrow").values.tolist() == [["007", "08", "NA"]]


@contextmanager
def node() -> Iterator[dict[str, Any]]:
    with Site(start=False) as site:
        site.start_node("--embedder=off")
        catalogue = fedcat.connect(portal(site).site.url, private_addresses=True, state_dir=site.work / "state",
                                   cache_dir=site.work / "cache")
        yield {"site": site, "server": Server(), "catalogue": catalogue}


if __name__ == "__main__":
    warnings.simplefilter("ignore", fedcat.VerificationWarning)  # a file has no digest until it is scanned
    run_tests(node, fresh=True)

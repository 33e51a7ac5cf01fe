#!/usr/bin/env python3
"""frictionless, mlcroissant and pandas load the right values of scanned tables, and Sickle harvests the node."""
import datetime
import decimal
import io
import json
import os
import pathlib
import random
import subprocess
import sys
import unittest
from typing import Any

TOP = pathlib.Path(__file__).resolve().parents[2]
PACKAGES = ("frictionless[excel,ods,ckan,parquet]==5.21.0 mlcroissant==1.1.1 pandas==3.1.2 Sickle==0.7.0 "
            "openpyxl==3.1.5 odfpy==1.4.1 cryptography msgpack").split()
SEED = int(os.environ.get("SEED", "1"))

if "CLIENTS_PREFIX" not in os.environ:
    prefix = subprocess.check_output([TOP / "tools/dev/install-engine", "clients", "pip", *PACKAGES], text=True).strip()
    os.execve(f"{prefix}/bin/python", [f"{prefix}/bin/python", "-B", *sys.argv],
              os.environ | {"CLIENTS_PREFIX": prefix, "no_proxy": "127.0.0.1"})
sys.path[:0] = [str(TOP / "tests/scan"), str(TOP / "tools/python")]

import fedcat  # noqa: E402
import frictionless.portals  # noqa: E402
import pandas  # noqa: E402
import sickle  # noqa: E402
import xlwt  # noqa: E402
from files import Server  # noqa: E402
from client import Site  # noqa: E402
from tables import ALL, LONG, MIXED, NAMES, ROWS, TABLES, Table, scan_tables, text  # noqa: E402
from public_pages import portal  # noqa: E402


def other_formats() -> dict[str, Table]:
    """Files that other libraries write. The workbooks have their table on the second sheet."""
    ods, xls, parquet, names = io.BytesIO(), io.BytesIO(), io.BytesIO(), [*NAMES, "code"]
    with pandas.ExcelWriter(ods, engine="odf") as writer:
        pandas.DataFrame({"Read me": []}).to_excel(writer, sheet_name="Cover", index=False)
        pandas.DataFrame(MIXED, columns=names).to_excel(writer, sheet_name="Data", index=False, startrow=1)
    book = xlwt.Workbook()
    book.add_sheet("Cover").write(0, 0, "Read me")
    sheet = book.add_sheet("Data")
    for line, row in enumerate([names, *MIXED], 1):
        for column, value in enumerate(row):
            sheet.write(line, column, value)
    book.save(xls)
    pandas.DataFrame(ROWS, columns=NAMES).to_parquet(parquet)
    return {"open.ods": Table(ods.getvalue(), names, MIXED, []), "binary.xls": Table(xls.getvalue(), names, MIXED, []),
            "columns.parquet": Table(parquet.getvalue(), croissant=[])}


def random_columns() -> Table:
    """Columns of cells whose type is easily mistaken. The last rows follow the sample of the scan."""
    print("seed", SEED)
    cells = ["", "NA", "null", "0", "12", "-3", "007", "-01", "1.5", "0.25", "01.5", "1e3", "-Inf", "+254", "KE", "A1",
             "1-2", "1e", ".", str(LONG), str(-LONG), str(2**63 + 1), str(10**22 + 1)]
    rng = random.Random(SEED)
    columns = [rng.choices(rng.sample(cells, rng.randint(1, 3)), k=3) for _ in range(200)]
    names = [*NAMES, *(f"value_{chr(97 + i // 26)}{chr(97 + i % 26)}" for i in range(len(columns)))]
    rows = [[*ROWS[0], *(column[max(0, i - 100)] for column in columns)] for i in range(103)]
    return Table(text([names, *rows]).encode(), names, rows)


def plain(value: Any) -> Any:
    """A loaded value as one of Python's basic types."""
    if pandas.isna(value):
        return None
    if isinstance(value, datetime.datetime):
        return value.date()
    return float(value) if isinstance(value, decimal.Decimal) else value.decode() if isinstance(value, bytes) else value


class Clients(unittest.TestCase):
    site: Site
    url: str
    tables = TABLES | other_formats()
    random = random_columns()

    @classmethod
    def setUpClass(cls) -> None:
        cls.site = Site().__enter__()
        cls.addClassCleanup(cls.site.__exit__, None)
        cls.url = portal(cls.site).site.url
        os.environ["CROISSANT_CACHE"] = str(cls.site.work / "croissant")
        scan_tables(cls.site, Server(), cls.tables | {"random.csv": cls.random})

    def dataset(self, name: str) -> fedcat.Dataset:
        return fedcat.connect(self.url, private_addresses=True, state_dir=self.site.work / "state",
                              cache_dir=self.site.work / "cache").dataset(f"nbs/{name.replace('.', '-')}")

    def assert_rows(self, rows: list[list[Any]], table: Table, names: list[str], changes: dict[Any, Any]) -> None:
        """Compare the rows that are not blank. changes has the values that this client rightly reads otherwise."""
        expected = [[changes.get(value, value) if name not in NAMES else value
                     for name, value in zip(table.names, row) if name in names] for row in table.rows]
        found = [list(map(plain, row)) for row in rows]
        self.assertEqual([row for row in found if set(row) != {None}], expected)

    def check_package(self, package: Any, table: Table) -> None:
        rows = package.resources[0].read_rows()
        self.assertEqual(len(rows), len(table.rows))
        self.assert_rows([[row[name] for name in table.names] for row in rows], table, table.names, {})

    def test_data_packages(self) -> None:
        for name, table in self.tables.items():
            folders = [self.site.work / writer / name for writer in ("command", "python")]
            folders[0].parent.mkdir(exist_ok=True)
            self.site.fedcat("get", f"nbs/{name.replace('.', '-')}", "--output", folders[0], "--private-addresses=yes")
            self.dataset(name).download(folders[1])
            packages = [frictionless.Package(str(folder / "datapackage.json")) for folder in folders]
            ours, theirs = (json.loads((each / "datapackage.json").read_bytes())["resources"][0] for each in folders)
            for key in ("format", "encoding", "dialect", "schema", "bytes"):
                self.assertEqual(ours.get(key), theirs.get(key), name)
            for package in packages:
                with self.subTest(package.basepath):
                    self.check_package(package, table)
                    errors = {kind for kind, in package.validate().flatten(["type"])}
                    self.assertEqual(errors, set() if table.is_valid else {"missing-cell"})

    def test_ckan_portal(self) -> None:
        for name, table in self.tables.items():
            with self.subTest(name):
                control = frictionless.portals.CkanControl(baseurl=self.url, dataset=f"nbs_{name.replace('.', '-')}")
                self.check_package(frictionless.Package(control=control), table)

    def test_croissant(self) -> None:
        import mlcroissant  # it reads CROISSANT_CACHE when it is imported

        for name, table in self.tables.items():
            with self.subTest(name):
                dataset = mlcroissant.Dataset(f"{self.url}/listing/nbs/{name.replace('.', '-')}.croissant.json")
                names = table.names if table.croissant == ALL else table.croissant
                self.assertEqual([field.name for each in dataset.metadata.record_sets for field in each.fields], names)
                if not names:
                    continue
                rows = [list(record.values()) for record in dataset.records("distribution-0/records")]
                if name == "commas.csv":  # Croissant has no decimal mark, so these numbers are text
                    rows = [[town, year, float(rate.replace(b",", b"."))] for town, year, rate in rows]
                self.assert_rows(rows, table, names, {"1": 1, "NA": None, "2": 2} if name == "marked.csv" else {})

    def test_random_columns(self) -> None:
        """A loaded value is the cell's text or number. Only a column without other text has missing-value markers."""
        import mlcroissant

        dataset = mlcroissant.Dataset(f"{self.url}/listing/nbs/random-csv.croissant.json")
        croissant = pandas.DataFrame(dataset.records("distribution-0/records"), dtype=object)
        frame = self.dataset("random.csv").to_pandas()
        self.assertTrue(len(frame.columns) / 3 < len(croissant.columns) < len(frame.columns))
        for label, loaded in (*croissant.items(), *frame.items()):
            position = self.random.names.index(label.rpartition("/")[2])
            cells, values = [str(row[position]) for row in self.random.rows], [*map(plain, loaded.tolist())]
            has_fraction = {"0.5", "1.5", "0.25", "1e3", "-Inf"} & {*cells}
            for cell, value in set(zip(cells, values)):
                with self.subTest(label, cells=set(cells), cell=cell):
                    if value is None:
                        self.assertTrue(cell == "" or cell in ("NA", "null") and not {"KE", "A1", "007"} & {*cells})
                    elif isinstance(value, str):
                        self.assertEqual(value, cell)
                    else:
                        self.assertNotRegex(cell, "^-?0[0-9]")
                        self.assertEqual(value, float(cell) if has_fraction else int(cell))

    def test_pandas(self) -> None:
        changes = {"marked.csv": {"1": 1, "NA": None, "2": 2}, "dates.csv": {datetime.date(2024, 2, 29): "2024-02-29"},
                   "longer.csv": {each: int(each) for *_, each in TABLES["longer.csv"].rows}}
        for name, table in self.tables.items():
            with self.subTest(name):
                rows = self.dataset(name).to_pandas().astype(object).values.tolist()
                self.assert_rows([row[:len(table.names)] for row in rows], table, table.names,
                                 {12: "12"} if table.rows is MIXED else changes.get(name, {}))

    def test_sickle(self) -> None:
        harvester = sickle.Sickle(f"{self.url}/oai")
        titles = [record.metadata["title"][0] for record in harvester.ListRecords(metadataPrefix="oai_dc")]
        self.assertCountEqual(titles, [*self.tables, "random.csv"])
        for each in harvester.ListMetadataFormats():
            self.assertEqual(len(list(harvester.ListRecords(metadataPrefix=each.metadataPrefix))), len(titles))


if __name__ == "__main__":
    unittest.main()

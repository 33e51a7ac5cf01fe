#!/usr/bin/env python3
"""Publish the contracts that the real datacontract-cli makes from SQL and from a dbt manifest."""
import json
import pathlib
import re
import subprocess
import sys
import tempfile
from typing import Any

from running import install

TOP = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(TOP / "tests/cli"))
from harvester import Member  # noqa: E402

SQL = """
CREATE TABLE meters (
  serial VARCHAR(12) PRIMARY KEY COMMENT 'Stamped on the case',
  installed DATE
);
CREATE TABLE readings (serial VARCHAR(12), litres DECIMAL(9, 2) COMMENT 'Since the last reading');
"""


def model(name: str, **columns: dict[str, Any]) -> dict[str, Any]:
    return {"unique_id": f"model.water.{name}", "resource_type": "model", "name": name, "description": f"About {name}",
            "database": "SECRET", "schema": "SECRET", "config": {"materialized": "view"},
            "columns": {key: {"name": key, "data_type": "text", **more} for key, more in columns.items()}}


MANIFEST = {
    "metadata": {"project_name": "water", "adapter_type": "postgres", "dbt_version": "1.8.0"},
    "nodes": {node["unique_id"]: node for node in (
        model("stg_bills", line={}),
        model("bills", tariff={"description": "Price band", "meta": {"owner": "SECRET"}},
              payer={"meta": {"classification": "pii"}}))}}


def listings(member: Member) -> dict[str, Any]:
    text = member.run("export", "--format", "native").stdout
    assert "SECRET" not in text, text
    return {record["id"]: record["listing"] for record in map(json.loads, text.splitlines())}


def check(member: Member, path: pathlib.Path, advice: str, *options: str) -> Any:
    """Publish a generated contract before and after it is completed, and return its tables."""
    before, text = listings(member), path.read_text()
    result = member.run("publish", path)
    assert advice in " ".join((result.stdout + result.stderr).split()) and listings(member) == before, result
    for key, value in (("id", path.stem), ("name", f"Water {path.stem}"), ("status", "active")):
        text = re.sub(rf"^{key}: .*$", f"{key}: {value}", text, flags=re.M)
    path.write_text(text)
    result = member.run("publish", path, *options)
    assert result.returncode == 0, result
    listing = listings(member)[path.stem]
    assert set(listing) <= {"identifier", "title", "version", "accessRights", "extra"}, listing
    assert listing["accessRights"] == "restricted" and list(listing["extra"]) == ["tables"], listing
    return listing["extra"]["tables"]


def main() -> int:
    program = install("datacontract", "pip", "datacontract-cli==1.3.1") / "datacontract"
    with tempfile.TemporaryDirectory() as name:
        work = pathlib.Path(name)
        member = Member(work)
        (work / "tables.sql").write_text(SQL)
        (work / "manifest.json").write_text(json.dumps(MANIFEST))
        for words in ("sql --source tables.sql --dialect mysql --output meters.yaml",
                      "dbt --source manifest.json --output bills.yaml"):
            subprocess.run([program, "import", *words.split()], cwd=work, check=True)
        tables = check(member, work / "meters.yaml", "placeholder id my-data-contract")
        assert tables == [
            {"name": "meters", "columns": [{"name": "serial", "type": "string", "description": "Stamped on the case"},
                                           {"name": "installed", "type": "date"}]},
            {"name": "readings", "columns": [
                {"name": "serial", "type": "string"},
                {"name": "litres", "type": "number", "description": "Since the last reading"}]}], tables
        tables = check(member, work / "bills.yaml", "held as a draft", "--map", "stg_bills=omit")
        assert tables == [{"name": "bills", "description": "About bills",
                           "columns": [{"name": "tariff", "type": "string", "description": "Price band"}]}], tables
    return 0


if __name__ == "__main__":
    sys.exit(main())

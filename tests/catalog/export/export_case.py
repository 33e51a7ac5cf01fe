"""A base class for tests of exports, and a listing with everything that a citation needs."""
import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path
from typing import Any

CONVERT = Path(os.environ["top_builddir"]).resolve() / "tests/catalog/export/convert"
CITED = {
    "title": {"en": "#COVID-19 cases in Kenya and the EU"}, "issued": "2021", "identifier": ["10.5072/cases"],
    "publisher": {"name": {"en": "Food and Water Office"}},
    "creator": [{"name": {"und": "Vries, Ann"},
                 "extra": {"nameType": "Personal", "non-dropping-particle": "de", "suffix": "Jr."}},
                {"name": {"en": "Fish and Game, Kenya"}}],
}


class ExportCase(unittest.TestCase):
    def setUp(self) -> None:
        self.work = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def run_program(self, *command: str) -> str:
        return subprocess.run(command, cwd=self.work, check=True, stdout=subprocess.PIPE, encoding="utf-8").stdout

    def convert(self, form: str, name: str, source: str) -> str:
        (self.work / name).write_text(source, encoding="utf-8")
        return self.run_program(str(CONVERT), form, name)

    def export(self, form: str, **listing: Any) -> str:
        record = {"member": "nbs", "id": "a", "listing": {"title": {"en": "T"}, **listing}}
        return self.convert(form, "in.jsonl", json.dumps(record) + "\n")

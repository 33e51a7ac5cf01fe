#!/usr/bin/env python3
"""Stock readers get the same names and addresses from the citations of `fedcat show --cite`."""
import json
import os
import re
import unittest
from pathlib import Path
from typing import Any
from urllib.parse import unquote

from export_case import ExportCase

FEDCAT = str(Path(os.environ["top_builddir"]).resolve() / "fedcat")
SITE = "https://data.example.org"
CITATION_JS = "@citation-js/core@0.8.2", "@citation-js/plugin-ris@0.8.2"
READ_RIS = """require("@citation-js/plugin-ris");
const { Cite } = require("@citation-js/core");
console.log(JSON.stringify(new Cite(require("fs").readFileSync("a.ris", "utf8")).data));"""
# The id, the organisation and the landing page of each dataset.
DATASETS = [
    ("DS/2024/01", "Harbour Data Co., Ltd.", ""),
    ("a_b&c#1%~^$", "Ministry of Fish, Game and Water", ""),
    ("{x}\\y", "R&D #1 {100%}", "https://example.org/#/dataset/7"),
    ("港口-1", "深圳港口数据有限公司", "https://example.org/%E6%B8%AF%E5%8F%A3"),
    ("ميناء", "وزارة النقل, قطر", "https://example.org/~port/a_b?x=1&y=2"),
    ("plain", "ООО «Порт», Мурманск", ""),
]
PERSON = {"name": {"und": "Okafor, Adá"}, "extra": {"nameType": "Personal"}}
# LuaLaTeX reads every script. It omits the letters that its font lacks.
DOCUMENT = r"""\documentclass{article}\usepackage{url}%s\begin{document}\nocite{*}%s\end{document}"""


class Readers(ExportCase):
    def setUp(self) -> None:
        super().setUp()
        self.run_program(FEDCAT, "federation", "create", "Test", "--out", "f", "--member", "nbs=Bureau,country=KE")
        with (self.work / "f/nbs/config").open("a") as config:
            config.write(f"\npublic-url = {SITE}\n")
        (self.work / "in.jsonl").write_text("".join(json.dumps({"id": local, "listing": {
            "title": {"en": "Port calls"}, "issued": "2024", "creator": [{"name": {"und": name}}, PERSON],
            **({"landingPage": landing} if landing else {})}}) + "\n" for local, name, landing in DATASETS))
        self.fedcat("publish", "in.jsonl")

    def fedcat(self, *words: str) -> str:
        return self.run_program(FEDCAT, *words, "--dir", "f/nbs")

    def save(self, style: str, name: str) -> None:
        (self.work / name).write_text("".join(self.fedcat("show", f"nbs/{local}", "--cite", style)
                                              for local, _, _ in DATASETS), encoding="utf-8")

    def require_addresses(self, dataset: tuple[str, str, str], url: str, note: str) -> None:
        local, _, landing = dataset
        pin = json.loads(self.fedcat("show", f"nbs/{local}", "--json"))["entry"]["pin"]
        cited = f"{SITE}/listing/nbs/{local}?entry={pin}"
        self.assertEqual(url if landing else unquote(url), landing or cited)
        if landing:
            self.assertIn(cited, unquote(note))

    def require_csl(self, items: list[dict[str, Any]]) -> None:
        for dataset, item in zip(DATASETS, items, strict=True):
            self.assertEqual(item["author"], [{"literal": dataset[1]}, {"family": "Okafor", "given": "Adá"}])
            self.require_addresses(dataset, item["URL"], item["note"])

    def test_biblatex_prints_every_reference(self) -> None:
        self.save("bibtex", "a.bib")
        (self.work / "a.tex").write_text(DOCUMENT % (r"\usepackage{biblatex}\addbibresource{a.bib}",
                                                     r"\printbibliography"))
        self.run_program("lualatex", "-halt-on-error", "a")
        self.assertNotIn("WARN", self.run_program("biber", "a"))
        self.run_program("lualatex", "-halt-on-error", "a")
        self.assertEqual((self.work / "a.bbl").read_text(encoding="utf-8").count(r"\entry{"), len(DATASETS))

    def test_the_plain_style_prints_every_reference(self) -> None:
        self.save("bibtex", "a.bib")
        (self.work / "a.tex").write_text(DOCUMENT % ("", r"\bibliographystyle{plain}\bibliography{a}"))
        for command in ("lualatex", "-halt-on-error", "a"), ("bibtex", "a"), ("lualatex", "-halt-on-error", "a"):
            self.run_program(*command)
        printed = re.sub(r"%\n", "", (self.work / "a.bbl").read_text(encoding="utf-8"))
        self.assertEqual(len(re.findall(r"/listing/nbs/[^/]*\?entry=\d+-", printed)), len(DATASETS))

    def test_pandoc_reads_bibtex(self) -> None:
        self.save("bibtex", "a.bib")
        self.require_csl(json.loads(self.run_program("pandoc", "-f", "biblatex", "-t", "csljson", "a.bib")))

    def test_pandoc_reads_csl(self) -> None:
        items = [json.loads(self.fedcat("show", f"nbs/{local}", "--cite", "csl"))[0] for local, _, _ in DATASETS]
        (self.work / "a.json").write_text(json.dumps(items))
        self.require_csl(json.loads(self.run_program("pandoc", "-f", "csljson", "-t", "csljson", "a.json")))

    def test_citation_js_reads_ris(self) -> None:
        self.save("ris", "a.ris")
        self.run_program("npm", "install", "--prefix=.", "--no-audit", "--no-fund", "--ignore-scripts", *CITATION_JS)
        items = json.loads(self.run_program("node", "-e", READ_RIS))
        for dataset, item in zip(DATASETS, items, strict=True):
            organisation, person = item["author"]
            self.assertEqual(list(organisation.values()), [dataset[1].replace(",", "")])
            self.assertEqual(person, {"family": "Okafor", "given": "Adá"})
            self.require_addresses(dataset, item["URL"], str(item["note"]))


if __name__ == "__main__":
    unittest.main()

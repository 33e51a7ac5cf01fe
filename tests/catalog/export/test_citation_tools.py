#!/usr/bin/env python3
"""BibTeX and Pandoc read the citations from tests/catalog/export/convert."""
import json
import re
import unittest

from export_case import CITED, ExportCase


class Citations(ExportCase):
    def test_bibtex_prints_capitals_and_the_address(self) -> None:
        (self.work / "a.bib").write_text(self.export("bibtex", **CITED), encoding="utf-8")
        (self.work / "a.aux").write_text("\\citation{*}\n\\bibstyle{abbrv}\n\\bibdata{a}\n")
        self.run_program("bibtex", "a")
        printed = " ".join(re.sub("[{}]", "", (self.work / "a.bbl").read_text()).replace("~", " ").split())
        self.assertIn("A. de Vries, Jr. and Fish and Game, Kenya.", printed)
        self.assertIn("COVID-19 cases in Kenya and the EU", printed)
        self.assertIn("https://doi.org/10.5072/cases", printed)

    def test_pandoc_reads_bibtex_like_csl(self) -> None:
        (self.work / "a.bib").write_text(self.export("bibtex", **CITED), encoding="utf-8")
        read = json.loads(self.run_program("pandoc", "-f", "bibtex", "-t", "csljson", "a.bib"))[0]
        self.assertEqual(re.sub("<[^>]*>", "", read["title"]), CITED["title"]["en"])
        self.assertEqual(read["publisher"], "Food and Water Office")
        self.assertEqual([one.get("family", one.get("literal")) for one in read["author"]],
                         ["Vries", "Fish and Game, Kenya"])


if __name__ == "__main__":
    unittest.main()

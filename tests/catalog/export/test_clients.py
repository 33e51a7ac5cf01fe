#!/usr/bin/env python3
"""Exports from tests/catalog/export/convert have what reference managers, harvesters and Croissant loaders need."""
import json
import re
import unittest
from export_case import ExportCase

ELLIPSIS = "\u2026"

# Each source has the person Ann de Vries, and then a name that only looks like a person's.
PERSONS = {
    "datacite.json": """{"doi": "10.5072/a", "titles": [{"title": "T"}], "types": {"resourceTypeGeneral": "Dataset"},
        "creators": [{"name": "Ann de Vries", "givenName": "Ann", "familyName": "de Vries"}, {"name": "WHO, Geneva"}]}""",
    "datacite.xml": """<resource xmlns="http://datacite.org/schema/kernel-4">
        <identifier identifierType="DOI">10.5072/a</identifier><titles><title>T</title></titles>
        <creators><creator><creatorName nameType="Personal">de Vries, Ann</creatorName></creator>
        <creator><creatorName>WHO, Geneva</creatorName></creator></creators>
        <resourceType resourceTypeGeneral="Dataset"/></resource>""",
    "schema.json": """{"@context": "https://schema.org/", "@type": "Dataset", "name": "T", "creator": [
        {"@type": "Person", "name": "Ann de Vries", "givenName": "Ann", "familyName": "de Vries"},
        {"@type": "Organization", "name": "WHO, Geneva"}]}""",
    "schema-type.json": """{"@context": "https://schema.org/", "@type": "Dataset", "name": "T",
        "creator": [{"@type": "Person", "name": "de Vries, Ann"}, {"name": "WHO, Geneva"}]}""",
    "CITATION.cff": "cff-version: 1.2.0\ntype: dataset\ntitle: T\nauthors:\n"
                    "- {family-names: Vries, given-names: Ann, name-particle: de}\n- name: WHO, Geneva\n",
    "csl.json": """[{"id": "a", "type": "dataset", "title": "T", "issued": {"date-parts": [[2020]]},
        "author": [{"family": "de Vries", "given": "Ann"}, {"literal": "WHO, Geneva"}]}]""",
    "zenodo.json": """{"id": 1, "links": {"self": "https://example.org/1"}, "metadata": {"title": "T", "creators": [
        {"person_or_org": {"type": "personal", "name": "de Vries, Ann"}},
        {"person_or_org": {"type": "organizational", "name": "WHO, Geneva"}}]}}""",
    "eml.xml": """<eml:eml xmlns:eml="https://eml.ecoinformatics.org/eml-2.2.0" packageId="a.1"><dataset><title>T</title>
        <creator><individualName><givenName>Ann</givenName><surName>de Vries</surName></individualName></creator>
        <creator><organizationName>WHO, Geneva</organizationName></creator></dataset></eml:eml>""",
    "foaf.ttl": """@prefix foaf: <http://xmlns.com/foaf/0.1/> . @prefix dct: <http://purl.org/dc/terms/> .
        <https://example.org/a> a <http://www.w3.org/ns/dcat#Dataset> ; dct:title "T" ; dct:creator
        [a foaf:Person ; foaf:givenName "Ann" ; foaf:familyName "de Vries"], [foaf:name "WHO, Geneva"] .""",
}


class Exports(ExportCase):
    def test_persons_are_those_that_the_source_declares(self) -> None:
        for name, source in PERSONS.items():
            with self.subTest(name):
                self.assertEqual(json.loads(self.convert("csl", name, source))[0]["author"],
                                 [{"family": "de Vries", "given": "Ann"}, {"literal": "WHO, Geneva"}])
                self.assertIn("author = {de Vries, Ann and {WHO, Geneva}}", self.convert("bibtex", name, source))
                self.assertIn("AU  - de Vries, Ann\n", self.convert("ris", name, source))
                datacite = self.convert("datacite", name, source)
                self.assertIn("<familyName>de Vries</familyName>", datacite)
                self.assertIn("<creatorName>WHO, Geneva<", datacite)
                creators = json.loads(self.convert("schema-org", name, source))["creator"]
                self.assertEqual([one["@type"] for one in creators], ["Person", "Organization"])
                self.assertEqual(len(re.findall(r"/Person> \.$", self.convert("ntriples", name, source), re.M)), 1)

    def test_the_patch_restores_a_person_in_earlier_releases(self) -> None:
        text = self.export("jsonld", creator=[{"name": {"und": "Ann"}, "extra": {"nameType": "Personal"}}])
        self.assertIn(r'[\"/creator/0/extra\",null,{\"nameType\":\"Personal\"}]', text)

    def test_boxes_are_split_at_the_date_line(self) -> None:
        rings = "[[[170,-20],[180,-20],[180,-10],[170,-10],[170,-20]]],[[[-180,-20],[-170,-20],[-170,-10],[-180,-10]"
        for form, pattern in {
            "ckan": re.escape(rings), "turtle": re.escape(rings), "datajson": re.escape(rings),
            "dcat-us-3": r"MULTIPOLYGON\(\(\(170 -20,180 -20,[^)]*\)\),\(\(-180 -20,-170 -20,",
            "schema-org": '"-20 170 -10 180".*"-20 -180 -10 -170"',
            "datacite": r"(?s)eastBoundLongitude>180<.*<geoLocation>.*westBoundLongitude>-180<",
        }.items():
            with self.subTest(form):
                self.assertRegex(self.export(form, spatial=[{"bbox": [170, -20, -170, -10]}]), pattern)
        self.assertIn('"POLYGON((-180 0,-170 0,', self.export("dcat-us-3", spatial=[{"bbox": [180, 0, -170, 1]}]))

    def test_harvested_objects_have_iris(self) -> None:
        triples = self.export("ntriples", identifier=["10.5072/a", "Rice 1"], theme=["Rice paddies"], type="Survey",
                              conformsTo=["Code 7"], frequency="at harvest", relation=["Report"])
        self.assertNotRegex(triples, r"[/#](identifier|theme|type|conformsTo|accrualPeriodicity|relation)> _:")
        self.assertIn("adms#identifier> <https://doi.org/10.5072/a>", triples)
        self.assertIn('#identifier-Rice%201> <http://www.w3.org/2004/02/skos/core#notation> "Rice 1"', triples)
        self.assertIn("dcat#theme> <urn:fedcat:theme:Rice%20paddies>", triples)

    def test_data_json_keeps_the_limits_of_data_gov(self) -> None:
        def text(count: int) -> dict[str, str]:
            return {"en": "\u7a3b" * count}

        record = json.loads(self.export(
            "datajson", description=text(10001), rights=text(256), keyword={"en": ["k" * 1001, "k" * 1002]},
            distribution=[{"description": text(10001)}, {"description": text(10000)}]))["dataset"][0]
        self.assertEqual(record["description"], "\u7a3b" * 9999 + ELLIPSIS)
        self.assertEqual([one["description"] for one in record["distribution"]],
                         [record["description"], "\u7a3b" * 10000])
        self.assertEqual(record["rights"], "\u7a3b" * 254 + ELLIPSIS)
        self.assertEqual(record["keyword"], ["k" * 999 + ELLIPSIS])

    def test_ckan_packages_keep_the_limits_of_ckan(self) -> None:
        package = json.loads(self.export("ckan", version="\u00e9" * 101, provenance={"en": "\u7a3b" * 11000},
                                         keyword={"en": [f"{i}" + "k" * 200 for i in range(200)]}))
        extras = {extra["key"]: extra["value"] for extra in package["extras"]}
        self.assertEqual(package["version"], "\u00e9" * 99 + ELLIPSIS)
        self.assertEqual(extras["provenance"], "\u7a3b" * 10921 + ELLIPSIS)
        self.assertEqual(json.loads(extras["keywords"])[-1], ELLIPSIS)
        self.assertIn(len(extras["keywords"].encode()), range(32000, 32767))

    def test_croissant_claims_only_what_the_listing_says(self) -> None:
        files = [{"downloadURL": "https://example.org/a.csv", "mediaType": "text/csv"}]
        still = json.loads(self.export("croissant", distribution=files, modified="2020"))
        self.assertFalse({"isLiveDataset", "distribution", "license", "datePublished", "creator"} & set(still))
        self.assertEqual(still["associatedMedia"][0]["contentUrl"], "https://example.org/a.csv")
        live = json.loads(self.export("croissant", distribution=files, frequency="daily"))
        self.assertIs(live["isLiveDataset"], True)
        self.assertEqual(live["distribution"][0]["contentUrl"], "https://example.org/a.csv")
        self.assertNotIn("associatedMedia", live)

    def test_croissant_ids_are_valid_and_distinct(self) -> None:
        names = ["year", "year", "a b", "a\u00a0b", "a%20b", "a_b", "records", "\u7a3b" * 300]
        text = self.export("croissant", distribution=[{
            "downloadURL": "https://example.org/a.csv", "mediaType": "text/csv",
            "checksum": {"algorithm": "sha256", "value": "ab" * 32},
            "extra": {"schema": {"fields": [{"name": name} for name in names]}}}])
        table = json.loads(text)["recordSet"][0]
        ids = [table["@id"]] + [field["@id"] for field in table["field"]]
        self.assertEqual(len(set(ids)), len(names) + 1)
        self.assertNotRegex("".join(ids), r"\s|%20")
        self.assertEqual([field["source"]["extract"]["column"] for field in table["field"]], names)


if __name__ == "__main__":
    unittest.main()

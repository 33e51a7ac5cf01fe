#!/usr/bin/env python3
"""Translate real Spanish listings with Apertium behind the LibreTranslate API."""
import json
import pathlib
import sys

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS), str(TESTS / "editor")]
from client import Site  # noqa: E402
from shared_data import require_shared  # noqa: E402
from translator import Translator, apertium, require_apertium, translations  # noqa: E402
from uploading import listings  # noqa: E402

TOPICS = {"energía": "energy", "precios": "prices", "agua": "water"}


def main() -> None:
    catalogue = json.loads(require_shared("data/datos-argentina/data.json").read_bytes())
    require_apertium()
    chosen = {english: next(one for one in catalogue["dataset"] if spanish in one["title"].lower().split())
              for spanish, english in TOPICS.items()}
    service = Translator(apertium)
    with Site() as site:
        site.environment["no_proxy"] = "127.0.0.1"
        (site.work / "data.json").write_text(json.dumps({**catalogue, "dataset": list(chosen.values())}))
        for expected in (len(chosen), 0):
            service.texts.clear()
            site.fedcat("publish", site.work / "data.json")
            result = site.json("translate", "--to", "en", *service.options)
            assert result["published"] == expected and bool(service.texts) == bool(expected), result
        for word, dataset in chosen.items():
            listing = listings(site)[dataset["identifier"]]
            print(listing["title"], translations(listing))
            assert word in translations(listing)["en"].lower() and translations(listing, "description")
            assert dataset["identifier"] in site.fedcat("search", word, "--json").stdout


if __name__ == "__main__":
    main()

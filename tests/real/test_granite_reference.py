#!/usr/bin/env python3
"""The built-in model agrees with its publisher's implementation on 1,000 real texts; see granite_reference.py.

The public catalogues have only six languages.  The other texts are the names and keywords of symbols in Unicode's CLDR,
in every language of the pages and the vocabulary."""
from __future__ import annotations

import json
import os
import random
import subprocess
import sys
import tempfile
from pathlib import Path
from xml.etree import ElementTree

from running import TOP, install

sys.path += [str(TOP / "tests"), str(TOP / "tests/semantic")]
from built_in import fetch_model  # noqa: E402
from searcher import BUILD  # noqa: E402
from shared_data import require_shared  # noqa: E402

SEED = 1
CATALOGUES = "aws-open-data datos-argentina de-mdk fr-datagouv qa tw-taoyuan".split()
LANGUAGES = "ar de en es fr hi id ja ko pt ru sw zh zh_Hant".split()
CLDR = Path(os.environ.get("CLDR_DIR", "/usr/share/unicode/cldr/common"))


def text_of(value: object) -> str:
    if isinstance(value, (dict, list)):
        return ", ".join(map(text_of, value.values() if isinstance(value, dict) else value))
    return str(value or "")


def cut(text: str, size: int) -> str:
    return text.encode()[:size].decode(errors="ignore")


def choose_texts(rng: random.Random) -> dict[str, list[str]]:
    groups: dict[str, list[str]] = {"listings": [], "titles": []}
    for name in CATALOGUES:
        for one in rng.sample(json.loads(require_shared(f"data/{name}/data.json").read_bytes())["dataset"], 90):
            parts = text_of(one["title"]), cut(text_of(one.get("description")), 300), text_of(one.get("keyword"))
            groups["listings"].append(cut(". ".join(filter(None, parts)), 450))
            groups["titles"].append(parts[0])
    groups["titles"] = rng.sample(groups["titles"], 40)
    for language in LANGUAGES:
        notes = [one.text or "" for one in ElementTree.parse(CLDR / f"annotations/{language}.xml").iter("annotation")]
        groups[language] = [". ".join(rng.sample(notes, 2)).replace(" |", ",") for _ in range(30)]
    assert sum(map(len, groups.values())) == 1000
    return groups


def main() -> None:
    print("seed", SEED, flush=True)
    groups, files = choose_texts(random.Random(SEED)), fetch_model()
    programs = install("granite", "conda", "python=3.12", "pytorch-cpu=2.7", "transformers=4.53", "onnx", "onnxruntime")
    with tempfile.TemporaryDirectory() as work:
        os.environ["_FEDCAT_MODEL"] = model = f"{work}/embedding.model"
        subprocess.run([BUILD / "fedcat", "model", "install", files], check=True)
        subprocess.run([programs / "python", TOP / "tests/real/granite_reference.py", files,
                        BUILD / "tests/semantic/encode", model], input=json.dumps(groups), text=True, check=True)


if __name__ == "__main__":
    main()

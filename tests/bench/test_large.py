#!/usr/bin/env python3
"""Small runs of make_node, bench_pages, bench_sync, bench_searchable and bench_host, with a generated model."""
import itertools
import json
import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

import meaning
from asking import SEARCH, asking

HERE = Path(__file__).resolve().parent
WORDS = "water school prices energy census health rainfall traffic budget housing forest hospital".split()


def run(name: str, *arguments: str | Path) -> str:
    print(output := subprocess.check_output([HERE / name, *arguments], text=True))
    return output


os.chdir(os.environ["top_builddir"])
os.environ["PATH"] = os.getcwd() + os.pathsep + os.environ["PATH"]
assert Path("tests/bench/bench_vectors").exists(), "the generator of vectors is not built"
with tempfile.TemporaryDirectory() as work:
    catalogue, model, directory = (Path(work, name) for name in ("data.json", "embedding.model", "node"))
    catalogue.write_text(json.dumps({"dataset": [{"identifier": "-".join(words), "title": " ".join(words)}
                                                 for words in itertools.combinations(WORDS, 3)]}))
    model.write_bytes(subprocess.check_output(["tests/semantic/encode"]))
    run("make_node", "--varied", "500", directory, catalogue)

    pages = run("bench_pages", directory, "--model", model, "-n4", "-r1")
    assert len(re.findall(r"(?m)^\S+ +(words|model) +[0-9.]*[1-9]", pages)) == 14
    assert re.match(r"stored 500 listings: .*\nsearchable: .*\nrebuilt: ", run("bench_sync", directory))
    assert "searchable on half of 3 nodes" in run("bench_searchable", "--nodes=3", "--rounds=1")
    assert len(re.findall(r"(?m)^.{20}(?: +[0-9]+\.[0-9]){3}$", run("bench_host", "2", "4"))) == 9

    with meaning.fedcatd(directory, model) as node:
        targets = asking(SEARCH, WORDS, semantic="yes")
        node.fetch(targets)
        unittest.TestCase().assertRaisesRegex(SystemExit, "embedded only", node.fetch, targets)  # now they are cached

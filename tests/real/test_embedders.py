#!/usr/bin/env python3
"""Semantic search with the real llama.cpp, Ollama and model, started with the commands of the manual.

TEST_FUNCTION=ollama selects one server.

LLAMA_BIN and OLLAMA_BIN name directories with existing programs, and EMBEDDING_MODEL an existing output of
tools/make-model.  Otherwise the programs are installed, and the model is downloaded.
"""
from __future__ import annotations

import contextlib
import functools
import json
import os
import re
import subprocess
import sys
import textwrap
import urllib.parse
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from running import DIRECT, TOP, free_port, install, server

sys.path.append(str(TOP / "tests/editor"))
from client import Site, wait_for  # noqa: E402
from runner import run_tests  # noqa: E402

BLOCKS = [textwrap.dedent(text) for text in
          re.findall(r"(?m)(?:^    .*\n)+", (TOP / "docs/reference/semantic-search.md").read_text())]
TITLES = ["Retreat of mountain glaciers", "Road accidents by district", "Primary school enrolment", "Rice harvest",
          "Hospital beds", "Consumer price index", "Air pollution in cities", "Tourist arrivals", "Fishing fleet",
          "Election results", "Library loans", "Electricity from wind farms", "Unemployment by age", "Bus timetables",
          "Municipal budgets", "Forest fires", "Vaccination of children", "House rents", "Prison population",
          "Mobile phone coverage", "Waste recycling", "Football clubs", "Marriages and divorces", "Coffee exports"]
QUERIES = {"ghiacciai che si sciolgono": TITLES[0], "orman yangınları": TITLES[15]}  # Italian and Turkish


def block(text: str) -> str:
    return next(one for one in BLOCKS if text in one)


def fetch(site: Site, path: str, **parameters: str) -> str:
    address = re.findall(r"(?m)^http (.*)", (site.dir / "addresses").read_text())[0]
    with DIRECT.open(f"http://{address}{path}?{urllib.parse.urlencode(parameters)}", timeout=180) as response:
        return str(response.read().decode())


def search(site: Site, query: str, semantic: str = "yes") -> Any:
    return json.loads(fetch(site, "/api/v1/search", q=query, semantic=semantic))


def semantic_result(site: Site, query: str) -> Any:
    """Return None after a fallback, which is normal on a busy machine."""
    result = search(site, query)
    return result if result["semantic"]["used"] else None


def is_degraded(site: Site) -> bool:
    result = site.fedcat("health", "--strict", status=None)
    return result.returncode != 0 and "embedding model" in result.stdout


def check_node(site: Site, settings: str) -> None:
    (site.dir / "config").write_text(settings)
    site.start_node()
    site.publish([{"id": str(number), "title": title} for number, title in enumerate(TITLES)],
                 "--lang", "en", "--force-new-log")
    wait_for(lambda: search(site, "")["semantic"]["pending"] == 0, "the vectors")
    for query, title in QUERIES.items():
        assert not search(site, query, "no")["hits"], query
        first = wait_for(functools.partial(semantic_result, site, query), "a semantic search")["hits"][0]
        assert title in json.dumps(first) and first["semantic"] is True, (query, first)
        page = fetch(site, "/", q=query, lang="en")
        assert title in page and "Search by words only" in page, page
    wait_for(lambda: not is_degraded(site), "a healthy node")


def check_outage(site: Site) -> None:
    def falls_back_and_degrades() -> bool:
        result = search(site, "rice harvest")
        assert not result["semantic"]["used"], result
        assert len(result["hits"]) == 1 and "Rice harvest" in json.dumps(result["hits"]), result
        return is_degraded(site)

    wait_for(falls_back_and_degrades, "a degraded node")
    fetch(site, "/readyz")


def link_model(site: Site) -> None:
    (site.work / "models").mkdir()
    (site.work / "models/model.gguf").symlink_to(model())


@functools.cache
def model() -> Path:
    if "EMBEDDING_MODEL" in os.environ:
        return Path(os.environ["EMBEDDING_MODEL"]).resolve()
    programs = install("make-model", "pip", "gguf==0.19.0", "huggingface_hub", "safetensors")
    subprocess.run([programs / "python", TOP / "tools/make-model", programs.parent / "model.gguf"], check=True,
                   env={**os.environ, "HF_ENDPOINT": os.environ.get("TEST_HF_ENDPOINT") or "https://huggingface.co"})
    return programs.parent / "model.gguf"


def shell(site: Site, commands: str) -> list[str]:
    return ["sh", "-ec", f"cd {site.work}\n{commands}"]


def test_llama(site: Site) -> None:
    programs = os.environ.get("LLAMA_BIN") or install("llama", "conda", "llama.cpp=9222=cpu*")
    port = str(free_port())
    with server(shell(site, block("llama-server --model").replace("8080", port)), f"http://127.0.0.1:{port}/health",
                {"PATH": f"{programs}:{os.environ['PATH']}"}):
        check_node(site, block(":8080/v1").replace("8080", port))
    check_outage(site)


def test_ollama(site: Site) -> None:
    programs = os.environ.get("OLLAMA_BIN") or install("ollama", "conda", "ollama=0.24.0=cpu*")
    url = f"http://127.0.0.1:{(port := free_port())}"
    environment = {"PATH": f"{programs}:{os.environ['PATH']}", "HOME": str(site.work), "OLLAMA_HOST": url,
                   "no_proxy": "127.0.0.1"}
    with server(shell(site, block("ollama serve")), url, environment):
        subprocess.run(shell(site, block("ollama create")), env=environment, check=True)
        check_node(site, block(":11434/v1").replace("11434", str(port)))
    check_outage(site)


@contextlib.contextmanager
def new_site() -> Iterator[dict[str, object]]:
    with Site(start=False) as site:
        link_model(site)
        yield {"site": site}


if __name__ == "__main__":
    run_tests(new_site, fresh=True)

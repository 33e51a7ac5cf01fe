"""A node with the built-in model, and the real model's files."""
from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

from searcher import BUILD, Json, Node

SOURCE = Path(__file__).resolve().parents[2]


def fetch_model() -> Path:
    """Return the folder with the publisher's files, or skip the test."""
    environment = {**os.environ, "HF_ENDPOINT": os.environ.get("TEST_HF_ENDPOINT", "")}
    environment.pop("MODEL_CACHE", None)
    result = subprocess.run([SOURCE / "tools/fetch-model"], stdout=subprocess.PIPE, text=True, env=environment)
    if result.returncode != 0:
        print("skipped: the model cannot be downloaded")
        sys.exit(77)
    return Path(result.stdout.strip())


def encode(command: list[str | Path], texts: list[str]) -> list[Json]:
    """Run the program of encode.c."""
    output = subprocess.check_output(command, input="".join(text + "\0" for text in texts).encode())
    return [json.loads(line) for line in output.splitlines()]


class ModelNode(Node):
    def __init__(self) -> None:
        super().__init__()
        self.model = Path(self.work.name, "share/embedding.model")
        os.environ["_FEDCAT_MODEL"] = str(self.model)

    def run(self, *words: str, **variables: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([BUILD / "fedcat", *words], text=True, capture_output=True,
                              env={**os.environ, "FEDCAT_DIR": str(self.dir), "no_proxy": "127.0.0.1", **variables})

    def finding(self) -> str:
        """Return the doctor's state and text for the model, or an empty string."""
        checks = json.loads(self.run("doctor", "--json").stdout or "{}").get("checks", [])
        return "".join(f"{one['state']}: {one['text']}" for one in checks if one["check"] == "embedder")

    def children(self) -> list[int]:
        assert self.process
        found = []
        for path in Path("/proc").glob("[0-9]*/stat"):
            try:
                if int(path.read_bytes().rpartition(b")")[2].split()[1]) == self.process.pid:
                    found.append(int(path.parent.name))
            except (OSError, IndexError):
                continue  # the process has ended
        return found

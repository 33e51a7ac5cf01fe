#!/usr/bin/env python3
"""The commands and queries of docs/recipes/duckdb.md give the printed results with the real DuckDB."""
from __future__ import annotations

import os
import re
import subprocess
import sys

from running import TOP, install

sys.path.append(str(TOP / "tests/editor"))
from client import Site  # noqa: E402

BLOCKS = re.findall(r"(?ms)^```(\w+)\n(.*?)^```$", (TOP / "docs/recipes/duckdb.md").read_text())
UNIVERSITY = """ID,Title,Licence,Keywords,Country,Download URL
1.10,Maize trials,CC-BY-4.0,Crops;maize,KE;TZ,https://files.example.org/maize.csv
1.2,Rainfall stations,,climate,NA,
"""


class Federation(Site):
    others = ("uni=University,country=TZ",)


def publish(site: Federation) -> None:
    """Give the node the listings of two members."""
    (site.work / "university.csv").write_text(UNIVERSITY)
    for arguments in (["publish", "university.csv", "--force-new-log"], ["bundle", "export", "bundle"]):
        subprocess.run([site.build / "fedcat", *arguments, "--dir", site.dir.parent / "uni"], cwd=site.work,
                       env=site.environment, stdout=subprocess.DEVNULL, check=True)
    site.fedcat("publish", TOP / "tests/manual/datasets.csv", "--force-new-log")
    site.fedcat("bundle", "import", site.work / "bundle")


def main() -> None:
    duckdb = install("duckdb", "pip", "duckdb-cli==2.0.1") / "duckdb"
    with Federation(start=False) as site:
        def query(sql: str) -> str:
            return subprocess.run([duckdb, "-init", os.devnull, "-bail", "catalogue.duckdb"], input=sql, text=True,
                                  cwd=site.work, stdout=subprocess.PIPE, check=True).stdout

        publish(site)
        site.start_node()
        node = "http://" + re.findall(r"(?m)^http (\S+)", (site.dir / "addresses").read_text())[0]
        for (language, text), (next_language, shown) in zip(BLOCKS, [*BLOCKS[1:], ("", "")]):
            if language == "sh":
                subprocess.run(["sh", "-ec", text.replace("https://data.example.org", node)], cwd=site.work,
                               env={**site.environment, "no_proxy": "127.0.0.1"}, check=True)
            elif language == "sql":
                output = query(text)
                assert output == (shown if next_language == "text" else ""), f"{text}gives:\n{output}"
        assert query(".mode csv\nselect count(*) as n from 'creative-commons.parquet';").split() == ["n", "4"]

        # A listing that changes during the export appears twice.
        export = site.work / "listings.jsonl"
        export.write_text(export.read_text() + '{"member":"uni","id":"1.10","entry":9,"listing":{}}\n')
        query(next(text for language, text in BLOCKS if language == "sql"))
        assert query(".mode csv\nselect entry from listings where id = '1.10';").split() == ["entry", "9"]


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
"""Release 0.4.0 permits no use that the terms prohibit, and the terms survive each export."""
from __future__ import annotations

import itertools
import json
import pathlib
import subprocess
import sys
from typing import Any

HERE = pathlib.Path(__file__).resolve().parent
sys.path.append(str(HERE.parent / "editor"))
from client import BUILD, Site  # noqa: E402

PURPOSES = ("", "research", "education", "commercial", "ai training", "ai-training", "redistribution")
NONCOMMERCIAL = {"research": "permitted", "commercial": "prohibited"}
COUNTRIES = ("", "BR", "ZW")


def may_permit(terms: dict[str, Any], purpose: str, country: str) -> bool:
    rule, choice = terms.get("countries"), terms.get("purposes", {}).get(purpose.replace(" ", "-"))
    return (terms["access"] == "open" and "fee" not in terms and not terms.get("contract") and choice != "prohibited"
            and (not purpose or "licence" in terms or choice == "permitted")
            and (not rule or (bool(country) and (country in rule["codes"]) == (rule["rule"] == "only"))))


def permitted(site: Site, purpose: str, country: str) -> set[int]:
    usage = f"{purpose} in {country}".strip() if country else purpose
    answer = site.json("search", *(("--usage", usage) if usage else ("--use", "yes")), "--limit", "100")
    assert answer["total"] == len(answer["hits"]), usage
    return {int(hit["id"].removeprefix("t")) for hit in answer["hits"] if hit.get("usage", "yes") == "yes"}


def main() -> None:
    built = subprocess.run([HERE / "build_release.sh", "0.4.0"], stdout=subprocess.PIPE, text=True)
    if built.returncode != 0:
        sys.exit(built.returncode)
    printed = subprocess.check_output([BUILD / "tests/catalog/vocabulary/test_terms", "--print"], text=True)
    cases = [json.loads(line) for line in printed.splitlines()]
    records = [{"id": f"t{n}", "listing": {"title": {"en": f"Table {n}"}, **case["listing"]}}
               for n, case in enumerate(cases)]
    with Site(start=False) as old, Site(start=False) as new:
        old.build = pathlib.Path(built.stdout.strip())
        for site in old, new:
            site.publish(records)
        for purpose, country in itertools.product(PURPOSES, COUNTRIES):
            then, now = permitted(old, purpose, country), permitted(new, purpose, country)
            assert then, (purpose, country)
            for n in then - now:  # as under CC BY-NC, 0.4.0 permits unknown purposes on that condition
                assert purpose.startswith("ai") and cases[n]["purposes"] == NONCOMMERCIAL, (purpose, country, cases[n])
            for n in then | now:
                assert may_permit(cases[n], purpose, country), (purpose, country, cases[n])
        assert permitted(new, "research", "BR") > permitted(old, "research", "BR"), "only 0.4.0 must ask about isNoneOf"
        for name in "jsonld", "datajson":
            (new.work / "export.json").write_text(new.fedcat("export", "--format", name).stdout)
            assert new.json("publish", new.work / "export.json", "--dry-run")["unchanged"] == len(cases), name


if __name__ == "__main__":
    main()

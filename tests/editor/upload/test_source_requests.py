#!/usr/bin/env python3
"""The requests of node/answer/source.h, sent to the restricted socket of a running node."""
from __future__ import annotations

import pathlib
import shutil
import sys
from typing import Any

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Site  # noqa: E402
from runner import run_tests  # noqa: E402
from node_requests import ask, call  # noqa: E402


def refuse(site: Site, words: str, op: str, **fields: Any) -> None:
    answer = ask(site, {"op": op, **fields})
    assert words in answer.get("error", {}).get("text", ""), answer


def item(name: str, title: str = "Rice", **more: Any) -> dict[str, Any]:
    return {"id": name, "listing": {"title": {"en": title}, **more}}


def run(site: Site, source: Any, *items: Any, **options: Any) -> dict[str, int]:
    """Publish for a source (a name, settings or None), and return the counts that are not zero."""
    if source is not None:
        options["source"] = {"name": source} if isinstance(source, str) else source
    end = ask(site, {"op": "publish-begin", "yes": True, **options}, {"op": "publish-put", "items": list(items)},
              {"op": "publish-end"})
    assert "error" not in end, end
    return {key: end[key] for key in ("new", "changed", "unchanged", "rejected", "withdrawn", "held", "conflicts")
            if end.get(key)}


def listing(site: Site, name: str) -> Any:
    return call(site, "version", id=name)["listing"]


def rows(site: Site, name: str, **fields: Any) -> list[Any]:
    page = call(site, "source-rows", name=name, **fields)
    return page["rows"] + (rows(site, name, **{**fields, "cursor": page["cursor"]}) if "cursor" in page else [])


def test_ownership(site: Site) -> None:
    assert call(site, "source-set", source={"name": "a"}, dry=True)["source"]["prefix"] == ""
    assert run(site, "a", item("1"), dry=True) == {"new": 1} and not call(site, "source-list")["sources"]
    assert run(site, "a", item("1"), item("2")) == {"new": 2}
    assert run(site, "b", item("b-1")) == {"new": 1}
    run(site, None, item("form"))
    assert run(site, "a", item("1"), item("b-1", "Tea"), withdraw_missing=True) == {
        "unchanged": 1, "rejected": 1, "withdrawn": 1}
    begin = {"op": "publish-begin", "source": {"name": "a"}}
    withdrawal = {"op": "publish-withdraw", "items": [{"id": "b-1", "operation": "withdraw"}]}
    assert "another source" in ask(site, begin, withdrawal)["error"]["text"]
    hide = {"op": "publish-hide", "ids": ["b-1"], "reason": "private"}
    assert ask(site, begin, hide, {"op": "publish-end"})["withdrawn"] == 0
    refuse(site, "another source", "source-commit", source={"name": "a"},
           rows=[{"id": "b-1", "operation": "record", "base": ""}])
    assert run(site, None, withdraw_missing=True) == {"withdrawn": 1}
    assert [(one["prefix"], one["listings"]) for one in call(site, "source-list")["sources"]] == [("", 1), ("b-", 1)]
    refuse(site, "cannot change", "source-set", source={"name": "b", "prefix": "c-"})
    refuse(site, "another source", "source-set", source={"name": "c", "prefix": "b-"})
    refuse(site, "another source", "source-set", source={"name": "c", "prefix": ""})
    run(site, None, item("older"))
    assert run(site, {"name": "c", "prefix": ""}, item("older"), withdraw_missing=True) == {"unchanged": 1}


def test_edits(site: Site) -> None:
    run(site, "e", item("e-1"))
    run(site, None, item("e-1", "Edited", version="2"))
    assert run(site, "e", item("e-1")) == {"unchanged": 1}
    assert run(site, "e", withdraw_missing=True) == {"withdrawn": 1} and run(site, "e", item("e-1")) == {"new": 1}
    assert call(site, "compare", items=[{"id": "e-1"}])["results"][0]["source"] == "e"
    assert listing(site, "e-1") == item("", "Edited", version="2")["listing"]
    for _ in range(2):
        assert run(site, "e", item("e-1", "Tea")) == {"unchanged": 1, "conflicts": 1}
    decided = {**item("e-1", "Tea"), "take": ["/title"]}
    result = call(site, "compare", source={"name": "e"}, items=[decided])["results"][0]
    approved = {"id": "e-1", "operation": "record", "approved": result["listing"], "base": result["base"]}
    assert run(site, "e", approved, review=True) == {"changed": 1}
    assert listing(site, "e-1") == item("", "Tea", version="2")["listing"]
    assert "base" not in call(site, "compare", source={"name": "e"}, items=[item("e-1", "Tea")])["results"][0]
    assert run(site, None, {"id": "e-1", "operation": "answer", "reset": ["/version"]}) == {}
    assert run(site, "e", item("e-1", "Tea")) == {"changed": 1} and "version" not in listing(site, "e-1")
    assert run(site, {"name": "e", "defaults": {"license": "CC0-1.0"}}, item("e-1", "Tea")) == {"changed": 1}
    assert listing(site, "e-1")["license"] == "CC0-1.0"


def test_holds(site: Site) -> None:
    items = [item(f"h-{number}", f"Herd {number}") for number in range(4)]
    hidden = {"reason": "visibility", "column": "status", "value": "draft"}
    private = {"operation": "private", "hold": "visibility", "column": "status", "value": "draft"}
    assert run(site, "h", *items[:2], items[3] | private) == {"new": 2}
    call(site, "withdraw", id="h-0", erase=True)
    call(site, "withdraw", id="h-1")
    call(site, "source-hold", name="h", hold=["h-2"])
    assert [row["hold"] for row in rows(site, "h", held=True)] == [
        {"reason": "erased"}, {"reason": "withdrawn"}, {"reason": "unticked"}, hidden]
    assert run(site, "h", *items) == {"new": 1, "held": 3}
    call(site, "source-hold", name="h", release=["h-0", "h-1", "h-2"])
    call(site, "withdraw", id="h-1", erase=True)
    assert run(site, "h", *items) == {"new": 2, "unchanged": 1, "held": 1}, "a release covered a later erasure"
    call(site, "source-remove", name="h")
    assert run(site, "i", item("i-1", "Herd 1")) == {"held": 1}
    assert run(site, "h", *items) == {"unchanged": 3, "held": 1}
    assert run(site, "h", item("h-doi", "Herd 1", identifier=["doi", "1"])) == {"held": 1}
    run(site, "v", {"id": "v-7", **private}, {"id": "v-8", **private})
    run(site, "v", {"id": "v-8", **private}, withdraw_missing=True)
    assert [row["id"] for row in rows(site, "v")] == ["v-8"]


def test_adoption(site: Site) -> None:
    items = [item(f"p-{number}", f"Well {number}") for number in range(1100)]
    run(site, None, *items, prefix="p-")
    call(site, "withdraw", id="p-0", erase=True)
    for name in ("p", "renamed"):
        section = {"name": name, "kind": "config", "prefix": "p-"}
        if name == "p":
            assert sum("keys" in row and row["adoptable"] for row in rows(site, name)) == 1099
        assert run(site, section, *items, withdraw_missing=True) == {"unchanged": 1099, "held": 1}
        assert [row["id"] for row in rows(site, name)] == sorted(one["id"] for one in items)
    refuse(site, "configuration file", "source-set", source={"name": "renamed", "title": "Wells"})
    assert run(site, None, *items[2:], prefix="p-", withdraw_missing=True) == {"unchanged": 1098, "withdrawn": 1}


def test_settings(site: Site) -> None:
    portal = {"url": "https://data.example/", "every_s": 3600}
    for url in ("file:///data.csv", "data.csv", "--help", "ftp://data.example/", "http://", "http://a.example/\nb"):
        for op in ("source-set", "source-commit", "publish-begin"):
            refuse(site, "URL", op, source={"name": "w", "portal": {**portal, "url": url}})
    for more in ({"command": "true"}, {"portal": {**portal, "command": "true"}}, {"layout": {"file": "a"}}):
        refuse(site, "unknown parameter", "source-set", source={"name": "w", **more})
    refuse(site, "name", "source-set", source={"name": "../w"})
    refuse(site, "invalid default", "source-set", source={"name": "w", "defaults": {"publisher": 1}})
    saved = call(site, "source-set", source={"name": "w", "portal": portal})["source"]
    assert (saved["kind"], saved["revision"]) == ("portal", 1)
    assert call(site, "source-set", source=saved, expected_revision=1)["source"] == saved
    refuse(site, "meanwhile", "source-set", source=saved, expected_revision=0)
    call(site, "source-run", name="w")
    assert "run_requested" in call(site, "source-list", name="w")["sources"][0]
    call(site, "source-result", name="w", result={"problem": "timeout"})
    saved = call(site, "source-list", name="w")["sources"][0]
    assert "run_requested" not in saved and saved["result"]["problem"] == "timeout"
    for number in range(sum(one["kind"] != "prefix" for one in call(site, "source-list")["sources"]), 200):
        call(site, "source-set", source={"name": f"n{number}"})
    refuse(site, "limit 200", "source-set", source={"name": "more"})
    call(site, "source-remove", name="w")


def test_kill_and_restore(site: Site) -> None:
    items = [item(f"k-{number}", f"Kiln {number}") for number in range(4500)]
    kept = ask(site, {"op": "publish-begin", "source": {"name": "k"}}, {"op": "publish-put", "items": items})["kept"]
    site.stop_node(kill=True)
    site.start_node()
    before = rows(site, "k")
    assert 0 < kept <= len(before) < len(items)
    assert all(row["state"] == "listed" and "adoptable" not in row for row in before)
    site.fedcat("backup", site.work / "backup")
    site.stop_node()
    shutil.rmtree(site.dir)
    site.fedcat("restore", site.work / "backup")
    site.fedcat("audit")
    site.start_node()
    assert rows(site, "k") == before


def main() -> None:
    with Site(start=False) as site:
        site.start_node()
        run_tests(site=site)


if __name__ == "__main__":
    main()

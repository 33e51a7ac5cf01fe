#!/usr/bin/env python3
"""Check that two builds report, plan and sign the same in every way of publishing.

Both builds take the same steps with the same keys.  After each step, the report and status, the editor's plan and
result, the sources' held and waiting rows, and the kind, id, predecessor and body of each new entry are compared.
An entry's time and salt are random, and so are left out.

Exit status: 0 if nothing differs, 1 if something does, 2 if a step failed.
"""
from __future__ import annotations

import argparse
import difflib
import pathlib
import sys
import tempfile
import traceback

sys.dont_write_bytecode = True
sys.path += [str(pathlib.Path(__file__).resolve().parents[1] / name) for name in ("editor", "scan")]
from files import Server  # noqa: E402
from scenarios import ALONE, HOSTED, prepare_members  # noqa: E402
from trial import Trial  # noqa: E402

SCENARIOS = ALONE | HOSTED
SHOWN_LINES, SHOWN_CHARACTERS = 30, 600


def template(name: str, build: pathlib.Path, common: pathlib.Path, server: Server) -> pathlib.Path:
    """The federation with which a scenario starts."""
    path = common / ("hosted" if name in HOSTED else "alone")
    if not path.exists():
        with Trial(build, common, server) as site:
            site.create()
            if name in HOSTED:
                prepare_members(site)
            site.dir.parent.move(path)
    return path


def compare(name: str, options: argparse.Namespace, common: pathlib.Path, server: Server) -> bool:
    records = []
    for side, build in ("old", options.old), ("new", options.new):
        with Trial(build.resolve(), common, server) as site:
            site.copy(template(name, options.old.resolve(), common, server))
            SCENARIOS[name](site)
        records.append(site.record())
        if options.keep:
            (options.keep / f"{name}.{side}").write_text("\n".join(records[-1]) + "\n")
    entries, items = (sum(line.startswith(word) for line in records[0]) for word in ("entry ", "item "))
    assert entries, f"{name} signed nothing"
    changes = list(difflib.unified_diff(*records, n=0, lineterm=""))[2:]
    print(f"{name}: {entries} entries, {items} plan items: {'DIFFERENT' if changes else 'the same'}")
    for line in changes[:SHOWN_LINES]:
        if line.startswith("@@"):  # name the step instead
            earlier = records[0][:int(line.split()[1][1:].partition(",")[0])]
            line = next((one for one in reversed(earlier) if one.startswith("== ")), line)
        print("   ", line[:SHOWN_CHARACTERS])
    return not changes


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("old", type=pathlib.Path, help="a directory with the programs of one build")
    parser.add_argument("new", type=pathlib.Path, help="the same for the other build")
    parser.add_argument("scenarios", nargs="*", choices=SCENARIOS, metavar="scenario", help=", ".join(SCENARIOS))
    parser.add_argument("--keep", type=pathlib.Path, metavar="DIRECTORY", help="write the complete records there")
    options, status = parser.parse_args(), 0
    if options.keep:
        options.keep.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as common, Server() as server:
        for name in options.scenarios or SCENARIOS:
            try:
                status = max(status, int(not compare(name, options, pathlib.Path(common), server)))
            except Exception:  # the other scenarios can still be compared
                traceback.print_exc()
                print(f"{name}: FAILED")
                status = 2
            sys.stdout.flush()
        server.shutdown()
    return status


if __name__ == "__main__":
    sys.exit(main())

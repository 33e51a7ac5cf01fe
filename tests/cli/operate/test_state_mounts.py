#!/usr/bin/env python3
"""The units and containers give each sandboxed service the paths that node/home/state.c declares for it."""
import re
import runpy
from pathlib import Path

TOOLS = Path(__file__).resolve().parents[3] / "tools"
TABLE = {row.pattern: row.flags for row in runpy.run_path(str(TOOLS / "dev/state_table.py"))["rows"]()}
SERVICES = {"editor": "EDITOR", "harvest": "HARVESTER", "scan": "SCANNER", "links": "LINKS", "offsite": "OFFSITE"}


def check(where: str, service: str, mounts: dict[str, bool]) -> None:
    """mounts maps each path to whether it is writable."""
    for name, is_writable in mounts.items():
        assert service in TABLE.get(name, ()), f"{where}: {service} must not see {name}"
        assert not is_writable or "WRITABLE" in TABLE[name], f"{where}: {service} must not write {name}"
    relayed = {"columns"} if "editor-view" in mounts else set()
    missing = {name for name, flags in TABLE.items() if {service, "REQUIRED"} <= flags} - set(mounts) - relayed
    assert not missing, f"{where}: {service} lacks {missing}"


def check_unit(unit: str, service: str) -> None:
    text = (TOOLS / f"systemd/fedcat-{unit}.service.in").read_text()
    assert "\nTemporaryFileSystem=/var/lib/fedcat:ro" in text, f"{unit} sees the whole node directory"
    lines = re.findall(r"(?m)^(StateDirectory|Bind\w+|Read\w+Paths)=(.*)", text)
    mounts = {path.split("fedcat/")[-1]: "ReadOnly" not in key for key, paths in lines for path in paths.split()
              if service != "OFFSITE" or path not in ("-/mnt", "-/media", "-/srv")}  # repositories on mounted shares
    check(unit, service, mounts)
    assert set(mounts) == {name for name, flags in TABLE.items() if service in flags} - {"editor-view"}, unit


def check_containers(file: str, heading: str, count: int) -> None:
    text = (TOOLS / "container" / file).read_text()
    for anchor, value in re.findall(r"&(\w+) (\{.*)", text):
        text = re.sub(rf"\*{anchor}\b", f"\n{value}\n", text)
    parts = re.split(heading, text)
    found = [(SERVICES[word], body) for name, body in zip(parts[1::2], parts[2::2]) for word in SERVICES
             if word in name and "subpath" in body.lower()]
    assert len(found) == count, (file, len(found))
    for service, body in found:
        mounts = {}
        for line in re.findall(r".*(?:target: |mountPath: |\w:)/var/lib/fedcat.*", body):
            if "type: tmpfs" in line:
                continue
            name = re.search(r"sub[pP]ath: ([\w.-]+)", line) or re.search(r"/var/lib/fedcat/([\w.-]+)", line)
            assert name, f"{file}: {service} sees the whole node directory"
            mounts[name[1]] = not re.search(r"read_?[oO]nly: true|\{source: charter", line)  # a secret
        check(file, service, mounts)


for pair in SERVICES.items():
    check_unit(*pair)
check_containers("member/compose.yaml", r"(?m)^  ([\w-]+):$", 5)
check_containers("compose.yaml", r"(?m)^  ([\w-]+):$", 3)
check_containers("kubernetes.yaml", r"(?m)^ {8}- name: ([\w-]+)", 4)

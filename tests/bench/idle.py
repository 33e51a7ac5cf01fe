"""The soak's checks of idle programs, and of the memory that amendments keep."""
from __future__ import annotations

import contextlib
import pathlib
import subprocess
import sys
import time
from typing import Any

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "editor"))
from client import BUILD, Site, wait_for  # noqa: E402
from officer import ask  # noqa: E402

WINDOW_S = 60  # the longest period of a regular task, apart from hourly ones
WINDOWS = 3  # the quietest counts, which leaves out the start and the hourly tasks
AMENDMENTS = 200
# A poll each second, and the slower timers.  The editor also waits for the node's response.
WAKE_UPS_MAX = {"fedcatd": 2.0, "editor": 3.0, "harvester": 1.2}


class Host(Site):
    def __init__(self, count: int) -> None:
        super().__init__()
        self.names = [f"m{number}" for number in range(count)]

    def __enter__(self) -> Host:
        """This node's member is the whole council, so its amendments take effect at once."""
        members = [f"--member={name}=Member {name},country=KE" for name in (self.member, *self.names)]
        subprocess.run([BUILD / "fedcat", "federation", "create", "Test", "--out", self.dir.parent,
                        f"--council={self.member}", *members],
                       check=True, stdout=subprocess.DEVNULL, env=self.environment)
        return self

    def serve(self) -> None:
        """Host all other members, with mail if there are any. Nothing is sent, so no mail server is needed."""
        self.start_node()
        for name in self.names:
            assert isinstance(ask(self.dir, {"op": "host-add", "member": name}, path="control.sock"), dict)
            (self.dir / "editor/hosted" / name).mkdir(0o700, parents=True)
        self.start_editor(*(("--mail-server=smtp://127.0.0.1:1", "--mail-from=a@example.org") if self.names else ()))
        wait_for(lambda: all((self.dir / "editor/hosted" / name / "mailed-month").exists() for name in self.names),
                 "the first check of all members")


def status(path: pathlib.Path, key: str) -> int:
    return int(dict(line.split(":", 1) for line in (path / "status").read_text().splitlines())[key].split()[0])


def cpu_s(process: Any) -> float:
    return time.clock_gettime(~process.pid << 3 | 2)  # as clock_getcpuclockid() does


def sleeps(process: Any) -> dict[str, int]:
    """How often each thread of a process and of its children has slept."""
    counts, pids = {}, [str(process.pid)]
    for pid in pids:
        for thread in pathlib.Path("/proc", pid, "task").iterdir():
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):
                counts[thread.name] = status(thread, "voluntary_ctxt_switches")
                pids += (thread / "children").read_text().split()
    return counts


def check(name: str, figure: float, limit: float) -> bool:
    print(f"{name:58} {figure:7.2f}  (limit {limit:.2f}){'' if figure <= limit else '  FAILED'}", flush=True)
    return figure <= limit


def check_idle() -> bool:
    """All programs run at the same time. The node whose wake-ups are counted has no editor, which would wake it."""
    with contextlib.ExitStack() as stack:
        hosts, alone = [Host(count) for count in (0, 200, 1000)], Host(0)
        for site in *hosts, alone:
            stack.enter_context(site)
        for site in hosts:
            site.serve()
        alone.start_node()
        harvester = subprocess.Popen([BUILD / "fedcat", "harvest", "--dir", alone.dir], env=alone.environment)
        stack.callback(alone.stop, harvester)
        polling = {"fedcatd": alone.node, "editor": hosts[0].editor, "harvester": harvester}
        seconds, rates = [], []
        for _ in range(WINDOWS):
            used = [cpu_s(site.node) + cpu_s(site.editor) for site in hosts]
            slept = {name: sleeps(process) for name, process in polling.items()}
            time.sleep(WINDOW_S)
            seconds.append([cpu_s(site.node) + cpu_s(site.editor) - old for site, old in zip(hosts, used)])
            rates.append({name: max(count - slept[name].get(thread, count) for thread, count in sleeps(process).items())
                          / WINDOW_S for name, process in polling.items()})
    plain, *hosting = (min(column) * 3600 / WINDOW_S for column in zip(*seconds))
    print(f"{'node and editor, CPU seconds an hour':58} {plain:7.2f}")
    return all([check(f"host of {len(site.names)} members with mail, CPU seconds an hour", figure, 2 * plain)
                for site, figure in zip(hosts[1:], hosting)]
               + [check(f"{name}, wake-ups a second of the busiest thread", min(one[name] for one in rates), limit)
                  for name, limit in WAKE_UPS_MAX.items()])


def settled_mb(site: Site) -> float:
    """The node returns free memory when it has been quiet for ten seconds, which it checks every ten seconds."""
    assert site.node is not None
    time.sleep(25)
    return status(pathlib.Path("/proc", str(site.node.pid)), "RssAnon") / 1024


def check_amendments() -> bool:
    site = Host(200)
    with site:
        site.start_node()
        for number in range(AMENDMENTS):
            site.fedcat("charter", "propose", "--rename", f"{site.names[number]}=Institute {number}")
        assert f"Institute {AMENDMENTS - 1}" in site.fedcat("members", "--json").stdout
        amended = settled_mb(site)
        site.stop_node()
        site.start_node()
        restarted = settled_mb(site)
    return check(f"private MB after {AMENDMENTS} amendments ({restarted:.1f} after a restart)", amended, restarted + 10)

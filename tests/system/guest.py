"""A Debian guest with systemd, under QEMU's software emulation.

    with Guest(image(["curl"]), ports=[443]) as guest:
        guest.put("/root/file", b"content")
        print(guest.run("cat /root/file"), guest.ports[443])

The guest cannot reach any network.  Its ports are forwarded from the host's loopback address.  Images are kept in
GUEST_CACHE (default: build-guests in the source tree); remove them to get newer packages.
"""
import contextlib
import fcntl
import hashlib
import os
import platform
import shlex
import shutil
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import NoReturn, TypeVar

T = TypeVar("T")
TOP = Path(__file__).resolve().parents[2]
CACHE = Path(os.environ.get("GUEST_CACHE", TOP / "build-guests")).resolve()
TIMEOUT_S = 600
SSH_FAILED = 255
# Most of these turn off work that is slow under emulation.
KERNEL_ARGUMENTS = ("console=ttyS0 quiet panic=-1 mitigations=off norandmaps nokaslr cryptomgr.notests no_timer_check "
                    f"init_on_alloc=0 audit=0 systemd.default_timeout_start_sec={TIMEOUT_S}")


def skip(reason: str) -> NoReturn:
    print(f"SKIPPED: {reason}")
    sys.exit(77)


def check_host() -> None:
    """Skip the test if this machine cannot make a guest."""
    if platform.machine() != "x86_64":
        skip("the guest is made in an amd64 chroot")
    if os.geteuid() != 0 or subprocess.run(["unshare", "--pid", "--fork", "--mount-proc", "true"]).returncode:
        skip("making a guest needs root and namespaces")


def wait_for(description: str, probe: Callable[[], T], timeout_s: float = TIMEOUT_S) -> T:
    """Return the first true result of probe()."""
    deadline = time.monotonic() + timeout_s
    while not (result := probe()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"timed out waiting for {description}")
        time.sleep(2)
    return result


def image(packages: Iterable[str], suite: str = "", maker: str = "make_guest.sh") -> Path:
    """Return the directory of an image with these packages, of the host's release by default.  Make it if necessary."""
    check_host()
    script = Path(__file__).resolve().with_name(maker)
    arguments = [suite or platform.freedesktop_os_release()["VERSION_CODENAME"], *sorted(set(packages))]
    scripts = script.read_bytes() + script.with_name("make_root.sh").read_bytes()
    digest = hashlib.sha256(scripts + " ".join(arguments).encode()).hexdigest()
    directory = CACHE / f"{arguments[0]}-{digest[:12]}"
    CACHE.mkdir(parents=True, exist_ok=True)
    with directory.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not directory.exists():
            partial, log = directory.with_suffix(".partial"), directory.with_suffix(".log")
            shutil.rmtree(partial, ignore_errors=True)
            partial.mkdir()
            with log.open("w") as output:  # debootstrap's mounts end with the namespace
                status = subprocess.call(["unshare", "--mount", script, partial, *arguments],
                                         stdin=subprocess.DEVNULL, stdout=output, stderr=output)
            if status:
                print(f"{log.read_text()[-3000:]}\ncannot make the guest; see {log}")
                sys.exit(status)
            partial.rename(directory)
    return directory


class Guest:
    """Runs a temporary copy of an image.  `ports` maps each forwarded port of the guest to a port of 127.0.0.1."""

    def __init__(self, source: Path, ports: Iterable[int] = (), memory_mb: int = 2048) -> None:
        self.source = source
        self.memory_mb = memory_mb
        self.ports = dict.fromkeys([22, *ports], 0)
        self.directory = Path(tempfile.mkdtemp(prefix="guest."))
        self.qemu: subprocess.Popen[bytes] | None = None

    def __enter__(self) -> "Guest":
        try:
            subprocess.run(["cp", "--sparse=always", self.source / "disk", self.directory], check=True)
            self.boot()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        self.cut_power()
        shutil.rmtree(self.directory, ignore_errors=True)  # ssh removes its socket at the same time

    def boot(self) -> None:
        """Start the guest, with new ports on the host, and wait until systemd has started its units."""
        with contextlib.ExitStack() as listeners:
            for port in self.ports:
                self.ports[port] = listeners.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1]
        forwards = "".join(f",hostfwd=tcp:127.0.0.1:{outer}-:{inner}" for inner, outer in self.ports.items())
        (self.directory / "ssh_config").write_text(
            f'HostName 127.0.0.1\nPort {self.ports[22]}\nUser root\nIdentityFile "{self.source}/key"\n'
            f'IdentityAgent none\nHostKeyAlias guest\nUserKnownHostsFile "{self.source}/known_hosts"\n'
            "UpdateHostKeys no\nBatchMode yes\nConnectTimeout 15\nKexAlgorithms curve25519-sha256\n"
            f'ControlMaster auto\nControlPersist yes\nControlPath "{self.directory}/ssh-%p"\n')
        console = self.directory / "console"
        console.touch()
        qemu = self.qemu = subprocess.Popen(
            ["setpriv", "--pdeathsig", "KILL", "qemu-system-x86_64", "-accel", "tcg", "-smp", "1",
             "-m", str(self.memory_mb), "-nodefaults", "-display", "none", "-no-reboot", "-serial", f"file:{console}",
             "-kernel", self.source / "kernel", "-initrd", self.source / "initrd", "-append", KERNEL_ARGUMENTS,
             "-drive", f"file={self.directory}/disk,format=raw,if=virtio,cache=unsafe", "-device", "virtio-rng-pci",
             "-nic", f"user,model=virtio-net-pci,restrict=on,ipv6=off{forwards}"], stdin=subprocess.DEVNULL)
        try:
            wait_for("the guest's SSH server", lambda: qemu.poll() is not None or self.succeeds("true"))
            self.run("systemctl is-system-running --wait || systemctl is-active multi-user.target")
        except Exception:
            print(console.read_text(errors="replace")[-4000:])
            raise

    def cut_power(self) -> None:
        """Stop at once.  The guest loses everything that it has not written to its disk."""
        if self.qemu:
            self.qemu.kill()
            self.qemu.wait()
            self.qemu = None

    def execute(self, script: str, data: bytes = b"",
                timeout_s: float = TIMEOUT_S) -> subprocess.CompletedProcess[bytes]:
        """Run a Bash script as root, with data as its standard input.  It stops at the first command that fails."""
        return subprocess.run(["ssh", "-F", self.directory / "ssh_config", "guest", f"set -eo pipefail\n{script}"],
                              input=data, capture_output=True, timeout=timeout_s)

    def succeeds(self, script: str) -> bool:
        return self.execute(script).returncode == 0

    def run(self, script: str, data: bytes = b"", timeout_s: float = TIMEOUT_S) -> str:
        """Return the standard output of a script that must succeed."""
        result = self.execute(script, data, timeout_s)
        if result.returncode:
            output = (result.stdout + result.stderr).decode(errors="replace")
            if result.returncode == SSH_FAILED and self.qemu:
                console = (self.directory / "console").read_text(errors="replace")[-4000:]
                output += f"\nQEMU's exit status: {self.qemu.poll()}; the guest's console:\n{console}"
            raise AssertionError(f"exit status {result.returncode} in the guest: {script}\n{output}")
        return result.stdout.decode(errors="replace")

    def put(self, path: str, data: bytes, mode: int = 0o644) -> None:
        """Write a file, and create its directory if necessary."""
        self.run(f"install -D -m {mode:o} /dev/stdin {shlex.quote(path)}", data)

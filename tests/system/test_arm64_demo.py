#!/usr/bin/env python3
"""Run the demo from a release's arm64 image under QEMU, and replicate with a node of this machine.

The image is the guest's whole system, with Debian's arm64 kernel, because qemu-user has neither seccomp nor Landlock.
arm64_init.sh has the guest's steps.  See packages.py for the variables.
"""
import json
import lzma
import os
import shutil
import socket
import subprocess
import tarfile
import tempfile
from pathlib import Path
from urllib.request import ProxyHandler, build_opener

import packages
from guest import KERNEL_ARGUMENTS, check_host, skip, wait_for

BUILD = Path(os.environ["top_builddir"])
TIMEOUT_S = 3600
MODULES = ("virtio", "virtio_ring", "virtio_mmio", "failover", "net_failover", "virtio_net")  # in loading order


def run(*command: str | Path) -> str:
    return subprocess.check_output(command, text=True)


def fedcat(*arguments: str) -> str:
    return run(BUILD / "fedcat", *arguments, "--dir", "federation/amd")


def unpack_image(image: Path) -> None:
    Path("root").mkdir()
    with tarfile.open(image) as archive:
        [manifest] = json.load(archive.extractfile("manifest.json"))
        assert json.load(archive.extractfile(manifest["Config"]))["architecture"] == "arm64"
        for layer in manifest["Layers"]:
            subprocess.run(["tar", "-x", "-C", "root"], input=archive.extractfile(layer).read(), check=True)


def add_kernel() -> Path:
    """Add BusyBox and the network driver to the system, and return the kernel.  apt uses lists of its own."""
    Path("lists/partial").mkdir(parents=True)
    options = [f"-o{option}" for option in (
        f"Dir::State::lists={Path('lists').resolve()}", "Dir::State::status=/dev/null", f"Dir::Cache={Path.cwd()}",
        f"Dir::Etc::sourcelist={Path('root/etc/apt/sources.list').resolve()}", "Dir::Etc::sourceparts=/dev/null",
        "APT::Architecture=arm64", "APT::Architectures=arm64", "APT::Sandbox::User=root")]
    run("apt-get", *options, "update", "--error-on=any")
    package = run("apt-cache", *options, "depends", "linux-image-cloud-arm64").split("Depends:")[1].split()[0]
    run("apt-get", *options, "download", package, "busybox-static")
    for file in Path().glob("*.deb"):
        run("dpkg-deb", "--extract", file, "debian")
    shutil.copy("debian/usr/bin/busybox", "root")
    for number, name in enumerate(MODULES):
        for module in Path("debian").rglob(f"{name}.ko.xz"):  # the others are part of the kernel
            Path(f"root/{number}.ko").write_bytes(lzma.decompress(module.read_bytes()))
    return next(Path("debian/boot").glob("vmlinuz-*"))


def free_ports() -> tuple[int, int]:
    with socket.create_server(("127.0.0.1", 0)) as first, socket.create_server(("127.0.0.1", 0)) as second:
        return first.getsockname()[1], second.getsockname()[1]


def check(image: Path, processes: list[subprocess.Popen[bytes]]) -> None:
    unpack_image(image)
    kernel = add_kernel()
    run(BUILD / "fedcat", "federation", "create", "Two", "--out", "federation", "--member", "amd=AMD64,country=KE",
        "--member", "arm=ARM64,country=PE")
    shutil.move("federation/arm", "root/node")
    shutil.copy(Path(__file__).with_name("arm64_init.sh"), "root/init")
    run("bash", "-c", "cd root && find . | cpio --quiet -o -H newc >../initrd")

    gossip, http = free_ports()
    console = Path("console")
    console.touch()
    processes.append(qemu := subprocess.Popen(
        ["qemu-system-aarch64", "-machine", "virt", "-cpu", "neoverse-n1", "-m", "3072", "-nodefaults", "-no-reboot",
         "-display", "none", "-serial", "file:console", "-kernel", kernel, "-initrd", "initrd",
         "-append", KERNEL_ARGUMENTS.replace("ttyS0", "ttyAMA0"), "-device", "virtio-net-device,netdev=net", "-netdev",
         f"user,id=net,restrict=on,ipv6=off,hostfwd=tcp:127.0.0.1:{gossip}-:7420,hostfwd=tcp:127.0.0.1:{http}-:7480"],
        stdin=subprocess.DEVNULL))

    def reaches(step: str) -> None:
        wait_for(step, lambda: qemu.poll() is not None or step.encode() in console.read_bytes(), TIMEOUT_S)
        assert qemu.poll() is None, f"the guest stopped before: {step}"

    reaches("the node has started")
    Path("rice.csv").write_text("id,title\nrice,Rice yield 水稻\n")
    fedcat("publish", "rice.csv")
    processes.append(subprocess.Popen([BUILD / "fedcatd", "--dir=federation/amd", "--listen=127.0.0.1:0",
                                       f"--peers=arm@127.0.0.1:{gossip}"]))
    reaches("the audit has passed")
    status = json.loads(fedcat("status", "--json", "--wait-equal", "1", "--timeout", "600"))
    with build_opener(ProxyHandler({})).open(f"http://127.0.0.1:{http}/api/v1/status") as response:
        assert json.load(response)["vector"] == status["vector"]
    assert json.loads(fedcat("show", "arm/shuidao-shiyan", "--json"))["verified"]
    print(fedcat("audit"))


def main() -> None:
    check_host()
    image = next(packages.release()[0].glob("*-image-arm64.tar"), None) or skip("the release has no arm64 image")
    processes: list[subprocess.Popen[bytes]] = []
    with tempfile.TemporaryDirectory() as work:
        os.chdir(work)
        try:
            check(image, processes)
        finally:
            for process in processes:
                process.kill()
                process.wait()
            subprocess.run(["cat", "console"])


main()

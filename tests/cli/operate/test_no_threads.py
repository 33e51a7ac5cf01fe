#!/usr/bin/env python3
"""fedcatd names the cause if clone3 fails with EPERM, as it does under Docker before 20.10.10."""
import ctypes
import errno
import os
import subprocess
import tempfile

ALLOW, ERRNO = 0x7FFF0000, 0x00050000  # the actions of seccomp.h
BUILD = os.environ["top_builddir"]


def refuse_clone3() -> None:
    library = ctypes.CDLL("libseccomp.so.2")
    library.seccomp_init.restype = ctypes.c_void_p
    rules = ctypes.c_void_p(library.seccomp_init(ALLOW))
    assert library.seccomp_rule_add(rules, ERRNO | errno.EPERM, library.seccomp_syscall_resolve_name(b"clone3"), 0) == 0
    assert library.seccomp_load(rules) == 0


if os.uname().machine != "x86_64":
    print("SKIPPED: Debian 12's C library uses clone3 only on x86")
    raise SystemExit(77)
with tempfile.TemporaryDirectory() as work:
    subprocess.run([f"{BUILD}/fedcat", "federation", "create", "One", "--out", f"{work}/one", "--member",
                    "nbs=Bureau,country=KE"], check=True)
    done = subprocess.run([f"{BUILD}/fedcatd", f"--dir={work}/one/nbs", "--listen=127.0.0.1:0"],
                          preexec_fn=refuse_clone3, capture_output=True, text=True, timeout=300)
    assert done.returncode > 0 and "cannot start a thread" in done.stderr and "Docker" in done.stderr, done

"""Run fedcat and openssl for the tests of the Python client.

A Windows program under Wine can start a Linux program, but cannot wait for it.  `python3 programs.py COMMAND...`
therefore runs COMMAND with PROGRAMS_URL in its environment, and runs those two programs on its behalf.
"""
import os
import secrets
import subprocess
import sys
import threading
from pathlib import Path, PureWindowsPath
from xmlrpc.client import ServerProxy
from xmlrpc.server import SimpleXMLRPCRequestHandler, SimpleXMLRPCServer


def run(command: list[str], data: bytes = b"") -> subprocess.CompletedProcess[bytes]:
    """Run a program in the current directory, with data as its standard input."""
    if "PROGRAMS_URL" not in os.environ:
        return subprocess.run(command, input=data, capture_output=True)
    with ServerProxy(os.environ["PROGRAMS_URL"], use_builtin_types=True) as linux:
        return subprocess.CompletedProcess(command, *linux.run_for_wine(command, data, os.getcwd()))


def run_for_wine(command: list[str], data: bytes, directory: str) -> tuple[int, bytes, bytes]:
    assert command[0] in ("fedcat", "openssl"), command
    done = subprocess.run(command, input=data, capture_output=True,
                          cwd=Path("/", *PureWindowsPath(directory).parts[1:]))
    return done.returncode, done.stdout, done.stderr


class Handler(SimpleXMLRPCRequestHandler):
    rpc_paths = (f"/{secrets.token_hex(16)}",)  # unknown to other users of the machine


if __name__ == "__main__":
    server = SimpleXMLRPCServer(("127.0.0.1", 0), Handler, logRequests=False, use_builtin_types=True)
    server.register_function(run_for_wine)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    url = f"http://127.0.0.1:{server.server_address[1]}{Handler.rpc_paths[0]}"
    sys.exit(subprocess.call(sys.argv[1:], env=os.environ | {"PROGRAMS_URL": url}))

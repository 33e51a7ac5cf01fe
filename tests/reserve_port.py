"""Print a free address, and keep its port reserved until this process is killed.  Usage: reserve_port.py HOST

A server with SO_REUSEADDR can listen on the port any number of times, but a request for any free port never gets it.
"""
import signal
import socket
import sys

host = sys.argv[1]
with socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET) as reservation:
    reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    reservation.bind((host.strip("[]"), 0))
    print(f"{host}:{reservation.getsockname()[1]}", flush=True)
    signal.pause()

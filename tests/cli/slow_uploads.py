"""Sends batches that never arrive. test_slow_uploads.sh creates the federation."""

import socket

from hosting import Node, wait_for


def test_slow_uploads(node: Node) -> None:
    """Clients that have shown no signature cannot keep all 256 connections."""
    def is_dropped(client: socket.socket) -> bool:
        try:
            client.send(b"x")  # it is never idle
            return client.recv(1, socket.MSG_PEEK | socket.MSG_DONTWAIT) == b""
        except BlockingIOError:
            return False
        except ConnectionError:
            return True

    address, port = node.addresses["http"].rsplit(":", 1)
    clients = []
    for _ in range(256):
        clients.append(socket.create_connection((address, int(port))))
        clients[-1].sendall(b"POST /api/v1/bundles HTTP/1.1\r\nHost: localhost\r\nContent-Length: 99999\r\n\r\n")
    wait_for(lambda: any(map(is_dropped, clients)))
    assert node.send("/api/v1/status")[0].status == 200
    for client in clients:
        client.close()


def main() -> None:
    node = Node("one")
    try:
        node.start()
        test_slow_uploads(node)
        node.stop()
    finally:
        node.stop(kill=True)


if __name__ == "__main__":
    main()

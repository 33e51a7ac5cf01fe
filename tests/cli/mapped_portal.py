"""A JSON API of no known format on loopback, for test_mapping.sh.  Prints its port.

It has 25 datasets, 10 on a page.  If the file "fault" exists, page 2 is an error object ("error")
or page 3 is empty ("short"); if "deleted" exists, dataset 3 is gone.
"""
import json
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from urllib.parse import parse_qsl, urlsplit


def response(path: str, query: dict[str, str]) -> object:
    fault = Path("fault").read_text().strip() if Path("fault").exists() else ""
    page = int(query.get("page", "1"))
    numbers = [n for n in range(1, 26) if n != 3 or not Path("deleted").exists()]
    if query.get("q") == "odd":
        numbers = [n for n in numbers if n % 2 == 1]
    docs = [
        {"id": n, "kind": "exhibition" if n == 25 else "dataset", "name": f"Coins {n}"}
        for n in numbers[(page - 1) * 10 : page * 10]
    ]
    pages = (len(numbers) + 9) // 10
    if fault == "error" and page == 2:
        return {"error": "overloaded"}
    if fault == "short" and page == 3:
        docs = []
    if path == "/linked":
        return {"response": {"docs": docs}, "next": f"?page={page + 1}" if page < pages else None}
    if path == "/usual":
        return {"results": docs, "next": f"?page={page + 1}" if page < pages else None}
    return {"paging": {"page": page, "pages": pages, "hits": len(numbers)}, "response": {"docs": docs}}


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        url = urlsplit(self.path)
        body = json.dumps(response(url.path, dict(parse_qsl(url.query)))).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, format: str, *args: object) -> None:
        pass


server = HTTPServer(("127.0.0.1", 0), Handler)
print(server.server_port, flush=True)
server.serve_forever()

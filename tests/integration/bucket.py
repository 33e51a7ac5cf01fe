"""S3 storage that, like Tencent COS, accepts the bucket only in the host name.  Clients use it as their web proxy."""
import hashlib
import http.server
import re
import threading
import urllib.parse
from pathlib import Path


class Bucket(http.server.ThreadingHTTPServer):
    """The bucket "backups", with the objects in a directory."""

    def __init__(self, folder: Path) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.folder, self.url = folder, f"http://127.0.0.1:{self.server_port}"
        self.refused = 0
        self.regions: set[str] = set()  # for which requests were signed
        threading.Thread(target=self.serve_forever, daemon=True).start()


def decode_chunks(body: bytes) -> bytes:
    """Without TLS, each part of an upload has its own signature."""
    data = b""
    while body:
        head, _, body = body.partition(b"\r\n")
        size = int(head.partition(b";")[0], 16)
        data, body = data + body[:size], body[size + 2:]
    return data


class Handler(http.server.BaseHTTPRequestHandler):
    server: Bucket

    def reply(self, status: int, body: bytes = b"") -> None:
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Last-Modified", self.date_time_string())
        self.send_header("ETag", f'"{hashlib.md5(body).hexdigest()}"')
        self.end_headers()
        self.wfile.write(b"" if self.command == "HEAD" else body)

    def list_objects(self, prefix: str) -> bytes:
        folder = self.server.folder
        names = {str(path.relative_to(folder)): path for path in folder.rglob("*") if path.is_file()}
        items = "".join(f"<Contents><Key>{name}</Key><Size>{path.stat().st_size}</Size></Contents>"
                        for name, path in sorted(names.items()) if name.startswith(prefix))
        return f"<ListBucketResult><IsTruncated>false</IsTruncated>{items}</ListBucketResult>".encode()

    def answer(self) -> None:
        url = urllib.parse.urlsplit(self.path)
        body, path = self.rfile.read(int(self.headers.get("Content-Length", 0))), self.server.folder / url.path[1:]
        if not url.netloc.startswith("backups."):
            self.server.refused += 1
            return self.reply(403, b"<Error><Code>PathStyleDomainForbidden</Code><Message>Refused.</Message></Error>")
        self.server.regions.update(re.findall(r"/([^/]*)/s3/aws4_request", self.headers["Authorization"]))
        if url.path == "/":
            return self.reply(200, self.list_objects(dict(urllib.parse.parse_qsl(url.query)).get("prefix", "")))
        if self.command == "PUT":
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(decode_chunks(body) if "STREAMING" in self.headers["X-Amz-Content-Sha256"] else body)
            return self.reply(200)
        if not path.is_file():
            return self.reply(404, b"<Error><Code>NoSuchKey</Code></Error>")
        if self.command == "DELETE":
            path.unlink()
            return self.reply(204)
        if part := re.fullmatch(r"bytes=(\d+)-(\d+)", self.headers.get("Range", "")):
            return self.reply(206, path.read_bytes()[int(part[1]):int(part[2]) + 1])
        return self.reply(200, path.read_bytes())

    do_GET = do_HEAD = do_PUT = do_DELETE = answer

    def log_message(self, format: str, *arguments: object) -> None:
        pass

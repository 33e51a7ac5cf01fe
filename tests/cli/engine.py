"""A minimal OpenSearch behind a proxy, on two loopback ports: it prints one, and writes the other to `second-port`.

It has indexes, mappings, documents with versions and sequence numbers, and bulk requests.  Like the real engine, it
creates a missing index on the first write, and guesses the mapping of new fields.  It writes its contents to the files
`documents` and `mappings`, and each request to `requests`.  Files in the working directory control its faults:

    calm      never respond with 429
    refuse    reject the listings with these ids; refuse-all also rejects their withdrawals
    away      lose everything and close the connection
    vanish    delete the index just before the next bulk request
    block     reject the items of the next bulk request with a write block
    limit     respond with 413 to a body with more bytes than this
    private   require credentials

A path that starts with /301/ (or another status) redirects to the rest of the path, /other/ redirects to the second
port, and /loop/ redirects to itself."""
import http.server
import json
import os
import threading
import urllib.parse
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

Json = dict[str, Any]
Response = tuple[int, Json]


@dataclass
class Index:
    """An index; each document is stored as the response to a GET."""
    mappings: Json = field(default_factory=dict)
    documents: dict[str, Json] = field(default_factory=dict)
    seq_no: int = -1

    def store(self, key: str, version: int, source: Json) -> int:
        """Store a document, and return the status."""
        if "dynamic" not in self.mappings:
            for name, value in source.items():
                text = {"type": "text", "fields": {"keyword": {"type": "keyword"}}}
                guess = {"properties": {}} if isinstance(value, dict) else text
                self.mappings.setdefault("properties", {}).setdefault(name, guess)
        status = 200 if key in self.documents else 201
        self.seq_no += 1
        self.documents[key] = {"_version": version, "_seq_no": self.seq_no, "_primary_term": 1, "_source": source}
        return status


lock = threading.Lock()
indexes: dict[str, Index] = {}
state = {"bulks": 0}


def setting(name: str) -> str:
    """The content of a control file; empty if it does not exist."""
    return Path(name).read_text(encoding="utf-8") if os.path.exists(name) else ""


def consume(name: str) -> bool:
    """Remove a control file, and return whether it existed."""
    if not os.path.exists(name):
        return False
    os.remove(name)
    return True


def save(name: str, value: Json) -> None:
    """Replace a file atomically."""
    Path("new").write_text(json.dumps(value), encoding="utf-8")
    os.replace("new", name)


def failure(status: int, kind: str, reason: str) -> Response:
    """An error in the engine's format."""
    return status, {"status": status, "error": {"type": kind, "reason": reason}}


def put_item(index: Index, action: Json, source: Json, is_busy: bool) -> Json:
    """The outcome of one item of a bulk request."""
    key, version = action["_id"], action["version"]
    assert len(key.encode()) <= 512
    step = {"external": 1, "external_gte": 0}[action["version_type"]]
    if key in setting("refuse").split() and "listing" in source or key in setting("refuse-all").split():
        return failure(400, "mapper_parsing_exception", "failed to parse")[1]
    if is_busy:
        return failure(429, "rejected_execution_exception", "busy")[1]
    if key in index.documents and version < index.documents[key]["_version"] + step:
        return failure(409, "version_conflict_engine_exception", "newer")[1]
    return {"status": index.store(key, version, source)}


def bulk(name: str, body: bytes) -> Response:
    """Handle a bulk request."""
    state["bulks"] += 1
    is_calm = os.path.exists("calm")
    if state["bulks"] == 2 and not is_calm:
        return failure(429, "circuit_breaking_exception", "busy")
    if consume("vanish"):
        del indexes[name]
    index = indexes.setdefault(name, Index())
    lines = [json.loads(line) for line in body.splitlines()]
    if consume("block"):
        outcomes = [failure(403, "cluster_block_exception", "blocked")[1] for _ in lines[::2]]
    else:
        outcomes = [put_item(index, action["index"], source, not is_calm and state["bulks"] % 3 == 1 and i % 5 == 0)
                    for i, (action, source) in enumerate(zip(lines[::2], lines[1::2]))]
    return 200, {"errors": any("error" in one for one in outcomes), "items": [{"index": one} for one in outcomes]}


def put_document(name: str, key: str, query: dict[str, str], source: Json) -> Response:
    """Write one document."""
    index = indexes.setdefault(name, Index())
    if "if_seq_no" in query and index.documents.get(key, {}).get("_seq_no") != int(query["if_seq_no"]):
        return failure(409, "version_conflict_engine_exception", "changed")
    return index.store(key, int(query.get("version", 1)), source), {"_id": key}


def use_index(method: str, name: str, rest: str, body: bytes) -> Response:
    """Handle a request that requires an existing index."""
    if name not in indexes:
        return failure(404, "index_not_found_exception", "no such index")
    index = indexes[name]
    if method == "DELETE":
        del indexes[name]
    elif rest == "_mapping" and method == "PUT":
        known, added = index.mappings.setdefault("properties", {}), json.loads(body)["properties"]
        if any(known.get(key, value) != value for key, value in added.items()):
            return failure(400, "illegal_argument_exception", "a mapper cannot be changed")
        known.update(added)
    elif rest == "_mapping":
        return 200, {name: {"mappings": index.mappings}}
    else:
        document = index.documents.get(rest.partition("/")[2])
        return (200, {"found": True, **document}) if document else (404, {"found": False})
    return 200, {"acknowledged": True}


class Engine(http.server.BaseHTTPRequestHandler):
    """The proxy and the engine's routes."""
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def respond(self, status: int, value: Json, location: str = "") -> None:
        """Send a response."""
        body = json.dumps(value).encode()
        self.send_response(status)
        if location:
            self.send_header("Location", location)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def serve(self) -> None:
        """Act as the proxy."""
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        first, _, rest = self.path[1:].partition("/")
        credentials = self.headers.get("Authorization", "anonymous")
        with lock:
            if os.path.exists("away"):
                indexes.clear()
                self.close_connection = True
                return
            with open("requests", "a", encoding="utf-8") as file:
                print(self.connection.getsockname()[1], self.command, self.path, credentials, file=file)
            if first.isdigit():
                self.respond(int(first), {}, "/" + rest)
            elif first == "other":
                self.respond(307, {}, f"http://127.0.0.1:{second.server_port}/{rest}")
            elif first == "loop":
                self.respond(302, {}, self.path)
            elif os.path.exists("private") and credentials == "anonymous":
                self.respond(401, {})
            elif len(body) > int(setting("limit") or len(body)):
                self.respond(413, {})
            else:
                response = self.route(body)
                save("mappings", {name: index.mappings for name, index in indexes.items()})
                save("documents", {name: {key: {"version": one["_version"], **one["_source"]}
                                          for key, one in index.documents.items()} for name, index in indexes.items()})
                self.respond(*response)

    def route(self, body: bytes) -> Response:
        """Act as the engine."""
        url = urllib.parse.urlsplit(self.path)
        name, _, rest = urllib.parse.unquote(url.path).strip("/").partition("/")
        if self.command == "PUT" and rest == "":
            if name in indexes:
                return failure(400, "resource_already_exists_exception", "exists")
            indexes[name] = Index(json.loads(body or "{}").get("mappings", {}))
            return 200, {"acknowledged": True}
        if rest == "_bulk":
            assert self.command == "POST" and self.headers["Content-Type"] == "application/x-ndjson"
            assert body.endswith(b"\n")
            return bulk(name, body)
        if self.command == "PUT" and rest.startswith("_doc/"):
            return put_document(name, rest[5:], dict(urllib.parse.parse_qsl(url.query)), json.loads(body))
        return use_index(self.command, name, rest, body)

    do_GET = do_POST = do_PUT = do_DELETE = serve

    def log_message(self, format: str, *args: Any) -> None:  # pylint: disable=redefined-builtin
        pass


server, second = (http.server.ThreadingHTTPServer(("127.0.0.1", 0), Engine) for _ in range(2))
threading.Thread(target=second.serve_forever, daemon=True).start()
Path("second-port").write_text(str(second.server_port), encoding="utf-8")
print(server.server_port, flush=True)
server.serve_forever()

"""Paged portals on loopback for test_harvest_paging.sh.

All portals serve the same 125 datasets, each through another protocol, selected by the first part of the path.
The test controls them through files in the working directory:

    deleted     numbers of datasets that no longer exist
    unindexed   numbers of datasets that exist, but that the lists omit
    shift       at the next request for a second page, dataset 3 is deleted and dataset 900 appended;
                the total stays the same, and the first dataset of that page moves to the first page
    fault       the name of a temporary fault

Prints its port, and appends each request to the file "requests".
"""
import http.server
import json
import pathlib
import urllib.parse
from typing import Callable, Optional, Union

from oai_arguments import refusal

Query = dict[str, str]
Body = Union[str, dict, list]
Response = tuple[int, Body, dict[str, str]]

SIZE = 50  # datasets on a page
DC = "http://www.openarchives.org/OAI/2.0/oai_dc/"
GMD = "http://www.isotc211.org/2005/gmd"
CSW = "http://www.opengis.net/cat/csw/2.0.2"
HYDRA = "http://www.w3.org/ns/hydra/core#"


def words(name: str) -> list[str]:
    path = pathlib.Path(name)
    return path.read_text().split() if path.exists() else []


def existing() -> list[int]:
    deleted = set(map(int, words("deleted")))
    return [n for n in [*range(125), *map(int, words("added"))] if n not in deleted]


def page(start: int, size: int = SIZE) -> tuple[list[int], int]:
    """The datasets from an offset on, and the total."""
    shift = pathlib.Path("shift")
    if start > 0 and shift.exists():
        shift.unlink()
        pathlib.Path("deleted").write_text("3")
        pathlib.Path("added").write_text("900")
    listed = [n for n in existing() if str(n) not in words("unindexed")]
    return listed[start:start + size], len(listed)


def numbered(query: Query) -> tuple[list[int], int, Optional[str]]:
    """As page(), for the parameter "page"; also the link to the next one."""
    number = int(query.get("page", 1))
    found, total = page((number - 1) * SIZE)
    return found, total, f"?page={number + 1}" if number * SIZE < total else None


def ok(body: Body) -> Response:
    return 200, body, {}


def dataset(n: int) -> dict[str, str]:
    return {"identifier": f"set-{n}", "title": f"Wells {n}", "description": "Water levels."}


# JSON APIs

def unmarked(path: str, query: Query) -> Response:
    if "page" in query and "forbidden" in words("fault"):
        return 403, "Forbidden", {}
    return ok({"dataset": [dataset(n) for n in numbered(query)[0]]})


def drupal(path: str, query: Query) -> Response:
    return ok([dataset(n) for n in page(int(query.get("page", 0)) * SIZE)[0]])


def offset(path: str, query: Query) -> Response:
    return ok([dataset(n) for n in page(int(query.get("$offset" if "$limit" in query else "offset", 0)))[0]])


def arcgis(path: str, query: Query) -> Response:
    start = int(query.get("start", 1))
    found, total = page(start - 1)
    return ok({"total": total, "nextStart": start + SIZE if start + SIZE <= total else -1,
               "results": [dataset(n) for n in found]})


def moved(path: str, query: Query) -> Response:
    return 302, "", {"Location": "/unmarked/data.json"}


def static(path: str, query: Query) -> Response:
    """A file of a round length on a server that ignores the query."""
    return ok({"dataset": [dataset(n) for n in page(0, 100)[0]]})


def stuck(path: str, query: Query) -> Response:
    """An API that announces more than it can be made to deliver."""
    found, total = page(0)
    return ok({"count": total, "results": [dataset(n) for n in found]})


def header(path: str, query: Query) -> Response:
    found, _, link = numbered(query)
    rows = "".join(f"set-{n},Wells {n}\n" for n in found)
    links = {"Link": f'<?page=1>; rel="first", <{link}>; rel="next"'} if link else {}
    return 200, "identifier,title\n" + rows, {"ETag": f'"{sum(found)}-{len(found)}"', **links}


def udata(path: str, query: Query) -> Response:
    found, total, link = numbered(query)
    return ok({"data": [{"id": f"set-{n}", "slug": f"s{n}", "title": f"Wells {n}", "resources": []} for n in found],
               "total": total, "next_page": link})


def opendatasoft(path: str, query: Query) -> Response:
    found, total = page(int(query.get("offset", 0)))
    return ok({"total_count": total,
               "results": [{"dataset_id": f"set-{n}", "metas": {"default": {"title": f"Wells {n}"}}} for n in found]})


def alias(path: str, query: Query) -> Response:
    found, _, link = numbered(query)
    view = {"@id": "view", "@type": HYDRA + "PartialCollectionView", **({"weiter": link} if link else {})}
    return ok({"@context": {"dcat": "http://www.w3.org/ns/dcat#", "@vocab": "http://purl.org/dc/terms/",
                            "weiter": {"@id": HYDRA + "next", "@type": "@id"}},
               "@graph": [view] + [{"@id": f"urn:set:{n}", "@type": "dcat:Dataset", **dataset(n)} for n in found]})


def ckan(path: str, query: Query) -> Optional[Response]:
    def package(n: int) -> dict[str, object]:
        return {"id": f"uuid-{n}", "name": f"wells-{n}", "title": f"Wells {n}", "resources": [],
                "extras": [{"key": "guid", "value": f"set-{n}"}]}

    if path == "data.json":
        return unmarked(path, query)
    if not path.startswith("api/3/"):
        return None
    if "busy" in words("fault"):
        return 503, "Service Unavailable", {}
    if "maintenance" in words("fault"):
        return ok("<html><body>Back soon</body></html>")
    if path.endswith("package_search"):
        found, total = page(int(query.get("start", 0)), min(int(query.get("rows", 10)), SIZE))
        return ok({"success": True, "result": {"count": total, "results": [package(n) for n in found]}})
    if "no-lookup" in words("fault"):
        return None
    for n in existing():
        if query["id"] == f"uuid-{n}":
            return ok({"success": True, "result": package(n)})
    return 404, {"success": False, "error": {"__type": "Not Found Error"}}, {}


def nada(path: str, query: Query) -> Optional[Response]:
    def row(n: int) -> dict[str, str]:
        return {"id": str(n), "idno": f"set-{n}", "title": f"Wells {n}", "nation": "Kenya", "type": "survey"}

    if path == "index.php/api/catalog/search":
        if "search" in words("fault") and query["page"] == "2":
            return ok({"found": 0, "rows": []})
        found, total, _ = numbered(query)
        return ok({"result": {"found": str(total), "rows": [row(n) for n in found]}})
    if not path.startswith("index.php/api/catalog/set-"):
        return None
    if "studies" in words("fault"):
        return 400, {"status": "failed", "message": "IDNO-NOT-FOUND"}, {}
    n = int(path.rpartition("-")[2])
    return ok({"status": "success", "dataset": {**row(n), "metadata": {"study_desc": {
        "title_statement": {"idno": f"set-{n}", "title": f"Wells {n}"}, "study_info": {"abstract": "Water levels."}}}}})


def shared(path: str, query: Query) -> Optional[Response]:
    """CKAN and Dataverse for several institutions, of which "water" has three datasets."""
    if path == "group/water":
        return 302, "", {"Location": "/shared/"}
    if path in ("people/water/api/3/action/package_search", "old/api/3/action/package_search"):
        return 302, "", {"Location": "/shared/api/3/action/package_search"}
    if path == "api/3/action/package_search":
        count = 3 if query.get("fq") in ("organization:water", "groups:water") else 9
        return ok({"success": True, "result": {"count": count, "results": [
            {"id": f"set-{n}", "name": f"wells-{n}", "title": f"Wells {n}", "resources": []} for n in range(count)]}})
    if path == "api/search":
        count = 3 if query.get("subtree") == "water" else 9
        return ok({"status": "OK", "data": {"total_count": count, "items": [
            {"type": "dataset", "global_id": f"doi:10.5072/{n}", "name": f"Wells {n}",
             "identifier_of_dataverse": "water" if n < 3 else "roads"} for n in range(count)]}})
    return ok("<html><body>Datasets</body></html>") if path.endswith(("water", "dataset")) else None


# Tables

def table(found: list[int]) -> str:
    return "identifier,title,description\r\n" + "".join(f'set-{n},Wells {n},"5"" pipes,\nsunk"\r\n' for n in found)


def soda(path: str, query: Query) -> Response:
    if any(not name.startswith("$") for name in query):
        return 400, {"error": True}, {}
    found, _ = page(int(query.get("$offset", 0)), int(query.get("$limit", 1000)))
    if path.endswith(".xml"):
        rows = "".join(f"<row><ID>set-{n}</ID><Title>Wells {n}</Title><Description>Water levels.</Description>"
                       "<Licence>CC0-1.0</Licence></row>" for n in found)
        return ok(f"<response><rows>{rows}</rows></response>")
    return ok(table(found))


def counted(path: str, query: Query) -> Response:
    """Only a header shows that the table has more rows."""
    found, total = page(0, 33)
    return 200, table(found), {"ETag": '"1"', path: f"0-32/{total}" if path == "Content-Range" else str(total)}


def layer(path: str, query: Query) -> Optional[Response]:
    start = int(query.get("resultOffset", 0))
    if start > 33 and words("fault"):
        return None
    found, total = page(start, 33)
    flag = {"exceededTransferLimit": True} if start + 33 < total else {}
    if query["f"] == "json":
        return ok({"features": [{"attributes": {"OBJECTID": n, "Identifier": f"set-{n}", "Title": f"Wells {n}",
                                                "Description": "Levels.", "Licence": "CC0-1.0"}} for n in found],
                   **flag})
    return ok({"type": "FeatureCollection", "properties": flag,
               "features": [{"type": "Feature", "geometry": None, "properties": dataset(n)} for n in found]})


# XML protocols

def iso(n: int) -> str:
    def text(value: str) -> str:
        return f'<CharacterString xmlns="http://www.isotc211.org/2005/gco">{value}</CharacterString>'

    return (f'<MD_Metadata xmlns="{GMD}"><fileIdentifier>{text(f"set-{n}")}</fileIdentifier><identificationInfo>'
            f'<MD_DataIdentification><citation><CI_Citation><title>{text(f"Wells {n}")}</title></CI_Citation>'
            f'</citation><abstract>{text("Water levels.")}</abstract></MD_DataIdentification></identificationInfo>'
            '</MD_Metadata>')


def dublin(n: int, element: str = f'dc xmlns="{DC}"', kind: str = "Dataset") -> str:
    return (f'<{element} xmlns:e="http://purl.org/dc/elements/1.1/"><e:identifier>set-{n}</e:identifier>'
            f'<e:title>Wells {n}</e:title><e:type>{kind}</e:type></{element.split()[0]}>')


def dcat(n: int) -> str:
    kind = ["Dataset", "Text", "Software"][n % 3]
    return ('<r:RDF xmlns:r="http://www.w3.org/1999/02/22-rdf-syntax-ns#" xmlns:t="http://purl.org/dc/terms/">'
            f'<Dataset xmlns="http://www.w3.org/ns/dcat#" r:about="urn:set:{n}"><t:title>Wells {n}</t:title>'
            f'<t:type r:resource="http://purl.org/dc/dcmitype/{kind}"/></Dataset></r:RDF>')


def oai(formats: dict[str, tuple[str, Callable[[int], Optional[str]]]],
        is_pycsw: bool = False) -> Callable[[str, Query], Response]:
    """A repository.  formats maps a prefix to its namespace and to a function that gives a record, if it has one."""
    def record(prefix: str, n: int) -> str:
        return (f"<record><header><identifier>set-{n}</identifier></header>"
                f"<metadata>{formats[prefix][1](n)}</metadata></record>")

    def respond(query: Query) -> str:
        if not is_pycsw and refusal(query):
            return refusal(query)
        verb = query["verb"]
        if is_pycsw and (query.get("mode") != "oaipmh" or (verb == "ListRecords" and "metadataPrefix" not in query)):
            return '<error code="badArgument"/>'
        if verb == "ListMetadataFormats":
            return "".join(f"<metadataFormat><metadataPrefix>{prefix}</metadataPrefix><metadataNamespace>{space}"
                           "</metadataNamespace></metadataFormat>" for prefix, (space, _) in formats.items()
                           if prefix not in words("fault"))
        if verb == "GetRecord":
            n = int(query["identifier"][4:])
            return (f"<GetRecord>{record(query['metadataPrefix'], n)}</GetRecord>" if n in existing()
                    else '<error code="idDoesNotExist"/>')
        if verb != "ListRecords":
            return "<Identify/>"
        prefix, _, offset = (query.get("resumptionToken") or query["metadataPrefix"] + "/0").partition("/")
        start = int(offset)
        page(start if prefix == list(formats)[-1] else 0)  # only the richest list shifts
        listed = [n for n in page(0, 1000)[0] if formats[prefix][1](n)]
        # The cursor is not an offset, and the last page has no token.
        size = "" if "no-size" in words("fault") else f' completeListSize="{len(listed)}"'
        token = (f'<resumptionToken cursor="{start * 9}"{size}>{prefix}/{start + SIZE}'
                 "</resumptionToken>" if start + SIZE < len(listed) else "")
        return f"<ListRecords>{''.join(record(prefix, n) for n in listed[start:start + SIZE])}{token}</ListRecords>"

    return lambda path, query: ok(f'<OAI-PMH xmlns="http://www.openarchives.org/OAI/2.0/">{respond(query)}</OAI-PMH>')


def eprints(path: str, query: Query) -> Response:
    """EPrints 3.4, from cgi/oai2 and Export/DC.pm.  Its token has the next id, and neither a cursor nor a total."""
    def record(prefix: str, n: int) -> str:
        url = f"https://example.org/id/eprint/{n}/"
        fields = [("relation", "Doe, J. (1999) Springs.")] if prefix == "oai_bibl" else [
            ("relation", url), ("title", f"Wells {n}"), ("type", "Dataset"), ("type", "NonPeerReviewed"),
            ("format", "text"), ("identifier", url + "1/wells.csv"), ("identifier", f"Doe, Jane (2020) Wells {n}.")]
        return (f'<record><header><identifier>set-{n}</identifier></header><metadata><dc xmlns="{DC}" '
                'xmlns:e="http://purl.org/dc/elements/1.1/">'
                + "".join(f"<e:{name}>{text}</e:{name}>" for name, text in fields) + "</dc></metadata></record>")

    if query.get("verb") != "ListRecords" or refusal(query):
        return oai({"oai_bibl": (DC, dublin), "oai_dc": (DC, dublin)})(path, query)
    state = dict(urllib.parse.parse_qsl(urllib.parse.unquote(query.get("resumptionToken", "")))) or query
    prefix = state["metadataPrefix"]
    listed = [n for n in sorted(page(0, 1000)[0]) if n >= int(state.get("offset", 0))]
    token = (f'<resumptionToken expirationDate="2100-01-01T00:00:00Z">metadataPrefix%3D{prefix}%26offset%3D'
             f"{listed[SIZE - 1] + 1}</resumptionToken>" if len(listed) > SIZE else "")
    return ok('<OAI-PMH xmlns="http://www.openarchives.org/OAI/2.0/"><ListRecords>'
              f"{''.join(record(prefix, n) for n in listed[:SIZE])}{token}</ListRecords></OAI-PMH>")


def web(path: str, query: Query) -> Optional[Response]:
    """Web pages with the first ten datasets, and the links that pygeoapi and WordPress put in the head."""
    if query.get("f") == "json" and path == "items":
        return ok({"type": "FeatureCollection", "features": [
            {"type": "Feature", "id": f"set-{n}", "properties": {"type": "dataset", "title": f"Wells {n}"},
             "links": [{"rel": "enclosure", "href": f"https://example.org/{n}.csv"}]} for n in page(0, 1000)[0]]})
    alternate = '<link rel="alternate" type="application/geo+json" href="?f=json"/>'
    head = {"items": alternate, "broken": alternate, "paged": '<link rel="next" href="?offset=10"/>',
            "blog": '<link rel="alternate" type="application/json" href="/wp-json/wp/v2/pages/2"/>'}.get(path)
    rows = "".join(f'<tr><td><a href="https://example.org/{n}">Wells {n}</a></td><td>Levels.</td></tr>'
                   for n in range(10))
    return None if head is None or "f" in query else ok(
        f"<!DOCTYPE html><html><head>{head}</head><body><table><tr><th>title</th><th>description</th></tr>{rows}"
        "</table></body></html>")


def csw(path: str, query: Query) -> Response:
    def exception(locator: str) -> Response:
        return 400, f'<ExceptionReport><Exception locator="{locator}"><ExceptionText>Invalid</ExceptionText>' \
                    "</Exception></ExceptionReport>", {}

    if query["request"] == "GetCapabilities":
        return ok(f'<Capabilities xmlns="{CSW}">GetRecords</Capabilities>')
    is_iso = query["outputSchema"] == GMD
    if is_iso and words("fault"):
        return exception(words("fault")[0])
    if query["request"] == "GetRecordById":
        n = int(query["id"][4:])
        return ok(f'<GetRecordByIdResponse xmlns="{CSW}">{iso(n) if n in existing() else ""}</GetRecordByIdResponse>')
    start = int(query["startPosition"]) - 1
    found, total = page(start)
    records = "".join(iso(n) if is_iso else dublin(n, "Record") for n in found)
    return ok(f'<GetRecordsResponse xmlns="{CSW}"><SearchResults numberOfRecordsMatched="{total}" '
              f'numberOfRecordsReturned="{len(found)}" nextRecord="{start + SIZE + 1 if start + SIZE < total else 0}">'
              f"{records}</SearchResults></GetRecordsResponse>")


PORTALS: dict[str, Callable[[str, Query], Optional[Response]]] = {
    **{serve.__name__: serve for serve in (
        unmarked, drupal, offset, arcgis, moved, static, stuck, header, udata, opendatasoft, alias, ckan, nada, csw,
        shared, soda, counted, layer, eprints, web)},
    "repository": oai({"oai_dc": (DC, dublin)}),
    "pycsw": oai({"oai_dc": (DC, dublin)}, is_pycsw=True),
    "papers": oai({"oai_dc": (DC, lambda n: dublin(n, kind="Thesis" if 40 <= n < 110 else "Dataset"))}),
    "mixed": oai({"oai_dc": (DC, dublin), "iso": (GMD, lambda n: iso(n) if n < 60 else None)}),
    "zenodo": oai({"oai_dc": (DC, dublin), "dcat": ("https://www.w3.org/ns/dcat", dcat)}),
    "some-dcat": oai({"oai_dc": (DC, dublin), "dcat": ("https://www.w3.org/ns/dcat", lambda n: dcat(n) if n < 9 else None)}),
}


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        with open("requests", "a", encoding="utf-8") as log:
            print(self.path, file=log)
        url = urllib.parse.urlsplit(self.path)
        portal, _, path = url.path[1:].partition("/")
        if path == "":
            response: Optional[Response] = ok("<html><body>Welcome</body></html>")
        else:
            response = PORTALS[portal](path, dict(urllib.parse.parse_qsl(url.query))) if portal in PORTALS else None
        status, body, headers = response or (404, "Not Found", {})
        data = (body if isinstance(body, str) else json.dumps(body)).encode()
        if self.headers.get("If-None-Match", "none") == headers.get("ETag"):
            status, data = 304, b""
        self.send_response(status)
        for name, value in {"Content-Length": str(len(data)), **headers}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(data)

    def log_message(self, format: str, *args: object) -> None:
        pass


server = http.server.HTTPServer(("127.0.0.1", 0), Handler)
print(server.server_port, flush=True)
server.serve_forever()

"""Follows the links that a node writes to listings with ambiguous ids.

    addresses.py TABLE                print the listings to publish; TABLE is the output of route_table
    addresses.py TABLE ADDRESS DIR    follow the links
"""

import json
import re
import subprocess
import sys
from pathlib import Path
from urllib.parse import unquote, urljoin

from route_walk import Node, Response

SITE = "https://node.example.org"
BROWSER = "text/html,application/xml;q=0.9,*/*;q=0.8"
LINK = re.compile(r"/(?:listing|dataset|linkset|api/v1/listings)/nbs/[\w.%/~-]+")
SOURCES = ["/?q=table&limit=100", "/feed.atom?limit=100", "/feed.json?limit=100", "/sitemap-1.xml", "/search.csv",
           "/catalog.nt", "/data.json", "/api/3/action/package_search?rows=100",
           "/oai?verb=ListRecords&metadataPrefix=oai_dc"]


def read_titles(table: str) -> dict[str, str]:
    """The title of each id.  "a" exists, so that "a.bib" is ambiguous; "old" does not."""
    suffixes = sorted(set(re.findall(r"\{id\}([./][\w.]+)\t", Path(table).read_text())))
    assert ".bib" in suffixes and "/receipt" in suffixes, suffixes
    ids = ["a", ".", "..", "...", "../a", "old.bib", "old.json", "resource/x"] + ["a" + one for one in suffixes]
    return {one: f"Table n{number}x" for number, one in enumerate(ids)}


def follow(node: Node, path: str, accept: str) -> Response:
    """Request a path as a browser does, which also removes encoded dot segments."""
    path = urljoin(SITE, re.sub("(?i)%2e", ".", path)).removeprefix(SITE)
    response = node.get(path, accept)
    if response.status == 303:
        return follow(node, re.sub("^https?://[^/]*", "", response.headers["Location"]), accept)
    assert response.status == 200, (path, response.status)
    return response


def links_in(response: Response) -> set[str]:
    return set(LINK.findall(response.body.decode() + str(response.headers["Link"])))


def check_page(node: Node, link: str, titles: dict[str, str]) -> str:
    """Follow a link to a page, and that page's links to its own listing.  Returns the id."""
    one = unquote(link.split("/", 3)[3]).rstrip()
    page = follow(node, link, BROWSER)
    assert f"<title>{titles[one]}" in page.body.decode(), link
    own = set(LINK.findall(str(page.headers["Link"])))
    own |= {other for other in links_in(page) if other.startswith("/api/")}
    own |= set(re.findall(r'href="([^"]*)">(?:BibTeX|RIS|CSL-JSON)<', page.body.decode()))
    own |= set(re.findall(r'href="(/feed/[^"]*)"', page.body.decode()))
    assert len(own) >= 11, own
    for other in own:
        response = follow(node, other, "*/*")
        assert response.has(titles[one][6:]) or other.startswith("/linkset/"), (link, other)
    return one


def main(titles: dict[str, str], node: Node) -> None:
    ids: dict[str, str] = {}
    for source in SOURCES:
        links = {link for link in links_in(follow(node, source, "*/*")) if link.startswith(("/listing", "/dataset"))}
        ids.update({link: check_page(node, link, titles) for link in links - set(ids)})
        assert {ids[link] for link in links} == set(titles), source
    for dataset in node.json("/api/3/action/package_search?rows=100")["result"]["results"]:
        extras = {extra["key"]: extra["value"] for extra in dataset["extras"]}
        for link, accept in ((f"/dataset/{dataset['name']}", BROWSER), (f"/dataset/{dataset['name']}.ttl", "*/*"),
                             (extras["uri"], "text/turtle"), (extras["receipt"], "*/*")):
            assert follow(node, link.removeprefix(SITE), accept).has(dataset["title"].lower()), link
    # Addresses without the terminator keep their meaning, and lead browsers to the page.
    for path, accept, one, kind in (("/listing/nbs/a.bib", BROWSER, "a", "application/x-bibtex"),
                                    ("/listing/nbs/old.bib", "*/*", "old.bib", "application/x-bibtex"),
                                    ("/listing/nbs/old.bib", BROWSER, "old.bib", "text/html"),
                                    ("/dataset/nbs/old.json", "*/*", "old.json", "application/ld+json"),
                                    ("/dataset/nbs/old.json", "text/turtle", "old.json", "text/turtle"),
                                    ("/dataset/nbs/old.json", BROWSER, "old.json", "text/html"),
                                    ("/dataset/nbs/resource/x", "text/turtle", "resource/x", "text/turtle")):
        response = follow(node, path, accept)
        assert response.headers.get_content_type() == kind and response.has(titles[one][6:]), (path, accept)
    cited = subprocess.run(["fedcat", "export", "--format", "ckan", "--dir", node.directory], check=True,
                           capture_output=True, text=True).stdout
    assert {link for link in LINK.findall(cited) if not link.startswith("/api/")} <= set(ids)
    node.run("hide", SITE + "/listing/nbs/a.bib%20", "--reason", "legal")
    assert [node.get(f"/listing/nbs/{one}").status for one in ("a.bib%20", "a.bib", "a")] == [451, 200, 200]


if __name__ == "__main__":
    if len(sys.argv) > 2:
        main(read_titles(sys.argv[1]), Node(*sys.argv[2:]))
    else:
        for key, title in read_titles(sys.argv[1]).items():
            print(json.dumps({"id": key, "listing": {"title": {"en": title}}}))

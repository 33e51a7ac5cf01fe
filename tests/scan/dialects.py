"""Scan tables in several encodings and dialects, and run a check on each."""
from collections.abc import Callable

from files import File, Server
from client import Site
from public_pages import listing_page, snippets
from scanning import publish, scan

# Name: encoding, delimiter, decimal mark, lines above the header, header, a place
TABLES = {
    "plain": ("utf-8", ",", ".", [], ["town", "year", "rate"], "Sète"),
    "semicolon": ("utf-8-sig", ";", ",", [], ["commune", "année", "taux"], "Sète"),
    "western": ("windows-1252", ";", ",", ["Taux par commune", ""], ["commune", "année", "taux"], "Vandœuvre"),
    "chinese": ("gbk", ",", ".", [], ["地区", "年份", "数量"], "北京市东城区"),
    "unicode": ("utf-16", "\t", ".", [], ["town", "year", "rate"], "Sète"),
}


def main(check: Callable[[Site, str, bytes], None]) -> None:
    server, datasets = Server(), []
    for name, (encoding, delimiter, decimal, above, header, place) in TABLES.items():
        rows = [header, *([place, str(2000 + i), f"{i}{decimal}5"] for i in range(20))]
        body = "\r\n".join([*above, *map(delimiter.join, rows), ""]).encode(encoding)
        datasets.append(server.dataset(name, File(body), format="CSV"))
    with Site() as site:
        publish(site, datasets)
        scan(site, server)
        assert snippets(listing_page(site, "plain"))[1].endswith('/plain")')
        _, python, r, _, _ = snippets(listing_page(site, "western"))
        assert python.endswith('", sep=";", encoding="WINDOWS-1252", decimal=",", skiprows=2)'), python
        assert r.endswith('", sep = ";", fileEncoding = "WINDOWS-1252", dec = ",", skip = 2)'), r
        for name in TABLES:
            check(site, name, server.files[name].body)

#!/usr/bin/env python3
"""A table that lacks evidence of being a catalogue is accepted only if an earlier release published its rows."""
import pathlib
import sys
import urllib.error
import urllib.request

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Site  # noqa: E402
from fixtures import unpack  # noqa: E402
from upload.answering import workbook  # noqa: E402
from uploading import listings, publish, review, upload  # noqa: E402

HEADER = "ID,Name,Shelf,Colour\n"
OLD = HEADER + "wells,Wells,a,blue\nlakes,Lakes,b,green\n"
STRANGER = HEADER + "wells,Ann Doe,a,blue\nlakes,John Roe,b,green\n"  # the same ids with other titles
STAFF = [["Name", "Room"], ["Ann Doe", "North"]]


def grown(name: str) -> str:
    """The old table, with a new first row."""
    return OLD.replace(HEADER, f"{HEADER}{name},{name.title()},c,red\n")


def write(site: Site, content: str | bytes, name: str = "table") -> pathlib.Path:
    path = site.work / name
    path.write_bytes(content.encode() if isinstance(content, str) else content)
    return path


def check_command(site: Site, name: str, changed: int) -> None:
    assert "--map 'COLUMN=title'" in site.fedcat("publish", write(site, STRANGER, "staff"), status=None).stderr
    assert "--map 'COLUMN=title'" in site.fedcat("publish", write(site, OLD), "--prefix", "x:", status=None).stderr
    report = site.json("publish", write(site, grown(name)))
    assert (report["new"], report["changed"], report["unchanged"]) == (1, changed, 2 - changed), report


def check_sheets(site: Site) -> None:
    wanted = [["dataset_identifier", "dataset_title"], ["soil", "Soil"], ["air", "Air"]]
    files = [["dataset_identifier", "distribution_downloadURL", "distribution_issued", "Publish"],
             ["soil", "https://example.org/1.csv", "2020-01-02", "yes"],
             ["none", "https://example.org/2.csv", "2020-01-02", "yes"],
             ["soil", "https://example.org/3.csv", "2020-01-02", "no"],
             ["soil", "https://example.org/4.csv", "2021-01-02 ", "yes"]]
    old = [line.split(",") for line in OLD.splitlines()]
    assert site.json("publish", write(site, workbook({"Old": old, "New": wanted})))["unchanged"] == 2
    assert "--map 'COLUMN=title'" in site.fedcat("publish", write(site, workbook({"Staff": STAFF})), status=None).stderr
    wide = [["title", *(f"c{i}" for i in range(500))], ["Rain"]]
    assert "limit 500" in site.fedcat("publish", write(site, workbook({"Wide": wide})), status=None).stderr
    report = site.fedcat("publish", write(site, workbook({"Staff": STAFF, "Dataset": wanted, "Files": files})),
                         "--answer", "value:publish==none", "--answer", "links=yes").stdout
    assert "2 of 4 rows added" in report, report
    found = listings(site)
    assert [(one["downloadURL"], one["issued"]) for one in found["soil"]["distribution"]] == [
        ("https://example.org/1.csv", "2020-01-02"), ("https://example.org/4.csv", "2021-01-02")], found["soil"]
    assert "distribution" not in found["air"], found["air"]


def push(site: Site, token: str, text: str) -> int:
    address = next(line.split()[1] for line in (site.dir / "addresses").read_text().splitlines()
                   if line.startswith("http "))
    request = urllib.request.Request(f"http://{address}/api/v1/listings", text.encode(),
                                     {"Authorization": f"Bearer {token}"})
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as response:
            return int(response.status)
    except urllib.error.HTTPError as error:
        return error.code


def check_push(site: Site) -> None:
    token = site.fedcat("token", "make", "library").stdout.split()[0]
    assert push(site, token, STRANGER) == 400
    assert push(site, token, grown("pushed")) == 200


def check_editor(site: Site) -> None:
    amina = site.sign_in("amina")
    page = upload(amina, "people.csv", STRANGER.encode())
    assert "What is one row in this file?" in page.text and "Ann Doe" in page.text, page
    publish(review(upload(amina, "table.csv", grown("uploaded").encode())))


def main() -> None:
    with Site(start=False) as site:
        unpack(site, "table", "0.2.0", lambda: site.fedcat("publish", write(site, OLD)))
        check_command(site, "offline", 2)  # it omits the unknown columns, which the release published
        site.start_node()
        site.start_editor()
        check_command(site, "online", 0)
        check_sheets(site)
        check_push(site)
        check_editor(site)
        titles = sorted(title for listing in listings(site).values() for title in listing["title"].values())
        assert titles == ["Air", "Lakes", "Offline", "Online", "Pushed", "Soil", "Uploaded", "Wells"], titles


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
"""The section "Data" and the second way to the publisher, as another node writes them for a hosted company."""
from __future__ import annotations

import glob
import io
import os
import pathlib
import sys
import zipfile

import openpyxl

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Page, Values  # noqa: E402
from hosted.kept_member import REVIEW, publish  # noqa: E402
from public_pages import portal  # noqa: E402
from runner import run_tests  # noqa: E402
from usual.federation import OPEN, Server, admit  # noqa: E402

FOLD, NO_HEADING, AS_XLSX = "If this does not open", "Add the missing heading", "save the workbook as .xlsx"


def start(name: str, content: bytes) -> Page:
    return company.get("/listing/file").submit("Upload", files={"file": (name, content)})


def field(form: Page, ending: str) -> str:
    [name] = [one.attrs["name"] for one in form.all("select") + form.all("input")
              if one.attrs.get("name", "").endswith(ending)]
    return name


def finish(form: Page, values: Values) -> None:
    confirmed = {one.attrs["name"]: "yes" for one in form.all("input")
                 if one.attrs.get("name", "").endswith("/headings")}
    publish(form.submit(REVIEW, {**confirmed, **values}))


def elsewhere(name: str, text: str = "Signed by") -> Page:
    return portal(peer).wait(f"/listing/ports/{name}", lambda page: page.status == 200 and text in page.text)


def columns(page: Page) -> list[tuple[str, str, str]]:
    """The text, the type for the script and the position of each line of the section."""
    return [(row.text, row.attrs.get("data-type", ""), row.attrs.get("data-position", ""))
            for body in page.all("#columns")[0].all("tbody") for row in body.all("tr")]


def test_numbers_with_gaps_are_numbers_in_both_views() -> None:
    company.attach("gaps", b"port,depth,berths,code\nA,1.5,NA,007\nB,NA,3,NA\nC,2.5,4,012\n")
    page = elsewhere("gaps")
    assert columns(page) == [("port text", "any", "0"), ("depth number", "number", "1"),
                             ("berths whole number", "integer", "2"), ("code text", "any", "3")], columns(page)
    assert len(page.all("table")) == 1 and FOLD not in page.text, page


def test_a_sample_has_one_table_with_the_stewards_corrections() -> None:
    book, content = openpyxl.Workbook(), io.BytesIO()
    book.worksheets[0].title = "一月"
    for row in [["area_code", "price"]] + [[110101 + n, n + 0.5] for n in range(12)]:
        book.worksheets[0].append(row)
    book.save(content)
    publish(company.describe("fares"))
    form = company.get("/listing", {"id": "fares"}).submit("Attach a public sample")
    form = form.submit("Upload", files={"file": ("fares.xlsx", content.getvalue())})
    assert AS_XLSX not in form.text, form
    finish(form, {field(form, "/type/0"): "string", field(form, "/description/1"): "In yuan"})
    page = elsewhere("fares", "Download the sample")
    assert columns(page) == [("area_code text", "string", "0"), ("price In yuan number", "number", "1")], columns(page)
    [file] = page.all(".data-file")
    assert file.attrs["data-sheet"] == "一月" and "data-sample" in file.attrs, file.attrs
    assert len(page.all("table")) == 1, page


def test_a_column_that_was_left_out_returns_only_after_a_question() -> None:
    def asked(form: Page) -> list[str]:
        assert "There is a problem" in form.submit(REVIEW).text, form
        return [name.text for name in form.all("fieldset.headings")[0].all("code")]

    def send(form: Page, button: str, text: str) -> Page:
        return form.submit(button).submit("Upload", files={"file": ("crew.csv", text.encode())})

    text = "port_name,captain_name,price\n" + "".join(f"Port {n},Ann {n},{n}.5\n" for n in range(12))
    form = start("crew.csv", text.encode()).submit("Leave out captain_name")
    finish(form, {"id": "crew", "/terms/access": "request"})
    form = send(company.get("/listing", {"id": "crew"}), "Attach a public sample", text)
    assert asked(form) == ["captain_name"], form
    form = company.browser.get(form.url).submit("Leave out captain_name")
    finish(form, {field(form, "/description/2"): "In yuan"})
    finish(send(company.get("/listing", {"id": "crew"}), "Replace the sample", text.replace("Port", "Pier")), {})
    assert "captain" not in str(company.listing("crew")) and "In yuan" in str(company.listing("crew"))
    wider = "".join(f"{'berth_count' if n == 0 else n},{line}\n" for n, line in enumerate(text.splitlines()))
    form = send(company.get("/listing", {"id": "crew"}), "Replace the sample", wider)
    assert [name.text for name in form.all("s")] == ["berth_count", "captain_name"], form


def test_row_labels_without_a_heading_sign_no_columns() -> None:
    rows = "".join(f'"{n}"\t"Port {n}"\t{n}.5\n' for n in range(1, 30))
    form = start("r.tsv", f'"port_name"\t"depth"\n{rows}'.encode())
    assert NO_HEADING in form.text, form
    finish(form, {"id": "r", **OPEN})
    assert "port_name" not in str(company.listing("r")) and not columns(elsewhere("r"))
    [file] = elsewhere("r").all(".data-file")
    assert (file.attrs["data-header-row"], file.attrs["data-delimiter"]) == ("0", "9"), file.attrs
    regular = "".join(f"Port {n},{n}.5\n" for n in range(30))
    for text in (f'""\t"port_name"\t"depth"\n{rows}', f"port_name,depth\n{regular}Port, old,3\n",
                 "port_name,depth\n" + regular.replace("\n", ",\n")):
        form = start("other.csv", text.encode())
        assert NO_HEADING not in form.text and "port_name" in form.text, form


def test_an_ods_file_gets_advice() -> None:
    content, prefix = io.BytesIO(), "urn:oasis:names:tc:opendocument:xmlns"
    rows = "".join("<table:table-row>" + "".join(f"<table:table-cell><text:p>{cell}</text:p></table:table-cell>"
                                                 for cell in row) + "</table:table-row>"
                   for row in [("port_name", "depth"), ("A", 1), ("B", 2)])
    with zipfile.ZipFile(content, "w") as archive:
        archive.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        archive.writestr("content.xml", f'<office:document-content xmlns:office="{prefix}:office:1.0" '
                         f'xmlns:table="{prefix}:table:1.0" xmlns:text="{prefix}:text:1.0"><office:body>'
                         f'<office:spreadsheet><table:table table:name="Ports">{rows}</table:table>'
                         "</office:spreadsheet></office:body></office:document-content>")
    assert AS_XLSX in start("ports.ods", content.getvalue()).text


def test_the_fold_has_the_publishers_addresses_and_opens_when_the_host_is_silent() -> None:
    [details] = [form for form in company.get("/member").forms if "homepage" in form.fields]
    details.submit({"contact": "data@ports.example.org", "homepage": "https://ports.example.org/en"})
    for name in "fares", "gaps":
        folds = elsewhere(name, FOLD).all(".second-way")
        assert [(fold.text, "open" in fold.attrs) for fold in folds] == 2 * [
            (f"{FOLD} Write to data@ports.example.org, or visit ports.example.org.", False)], folds[0].text
    host.halt()
    peer.stop_node()
    [library] = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")
    peer.environment |= {"LD_PRELOAD": library, "FAKETIME": "+3d", "NO_FAKE_STAT": "1",
                         "FAKETIME_DONT_FAKE_MONOTONIC": "1", "FAKETIME_FORCE_MONOTONIC_FIX": "0",
                         "ASAN_OPTIONS": os.environ.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0"}
    peer.start_node("--address=")
    fold = elsewhere("fares").all("#use")[0].all(".second-way")[0]
    assert "open" in fold.attrs and "no contact with the publisher's server since" in fold.text, fold.text


with Server("host") as host, Server("peer") as peer:
    host.set_up("--create=Trade", "--custody=on")
    host.run()
    company = admit(host, "ports")
    peer.join(host)
    peer.start_node("--address=", f"--peers=host@{host.listener('gossip')}")
    run_tests(in_order=True)

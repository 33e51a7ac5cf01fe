#!/usr/bin/env python3
"""A thief erases listings, and the council revokes that. Each kind of company recovers with only its new key."""
from __future__ import annotations

import http.client
import json
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable
from typing import Any

sys.dont_write_bytecode = True
sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[1]),
                str(pathlib.Path(__file__).resolve().parents[3] / "tools/python")]
import fedcat  # noqa: E402
from client import BUILD, Page, wait_for  # noqa: E402
from hosted.kept_member import REVIEW, finish, publish  # noqa: E402
from runner import run_tests  # noqa: E402
from uploading import review, settle  # noqa: E402
from usual.browser_key import BrowserKey  # noqa: E402
from usual.federation import Company, Server, lone_host  # noqa: E402

TITLES = {"fares": "Ferry fares", "routes": "Island routes", "tides": "Harbour tides", "wind": "Coastal wind"}
REASON = "It names Li Wei"


def table(titles: dict[str, str]) -> str:
    return "id,title\n" + "".join(f"{name},{title}\n" for name, title in titles.items())


def upload(company: Company, titles: dict[str, str] = TITLES) -> Page:
    page = company.get("/upload").submit("Upload and continue", files={"file": ("list.csv", table(titles).encode())})
    return review(settle(page))


def run(host: Server, folder: pathlib.Path, *words: str | pathlib.Path) -> str:
    done = subprocess.run([BUILD / "fedcat", *words, "--dir", folder], capture_output=True, text=True, check=False,
                          env=host.environment, stdin=subprocess.DEVNULL)
    assert done.returncode == 0, done
    return done.stdout + done.stderr * ("--dry-run" in words)


def titles_in(host: Server, folder: pathlib.Path) -> dict[str, str]:
    rows = map(json.loads, run(host, folder, "export", "--format", "native").splitlines())
    return {row["id"]: "".join(row["listing"]["title"].values()) for row in rows}


def on_new_node(host: Server) -> set[str]:
    """The titles that a node shows which has never seen the log."""
    folder = pathlib.Path(tempfile.mkdtemp(dir=host.work))
    host.fedcat("bundle", "export", folder / "bundle")
    run(host, folder / "node", "init", "--charter", host.dir / "charter")
    run(host, folder / "node", "bundle", "import", folder / "bundle")
    return set(titles_in(host, folder / "node").values())


def id_of(host: Server, name: str) -> str:
    """The id with the prefix of its source."""
    return next(one for one in titles_in(host, host.dir) if one.endswith(name))


def log_of(host: Server, member: str) -> Any:
    return next(one for one in host.json("status")["members"] if one["name"] == member)


def cut_off(host: Server, member: str, key: str, size: int) -> None:
    host.fedcat("charter", "propose", "--rotate", f"{member}={key}", "--after", str(size), "--yes")
    wait_for(lambda: log_of(host, member)["entries"] == size, "the cut-off")


def replace_kept_key(company: Company, size: int) -> None:
    company.get("/key/new").submit("Let your host keep the key")
    [request] = company.host.json("host")["requests"]
    cut_off(company.host, company.name, request["key"], size)


def replace_browser_key(company: Company, size: int) -> BrowserKey:
    key = BrowserKey(company)
    company.get("/key/new", {"keeper": "browser"}).form("/key/next").submit({"key": key.public})
    cut_off(company.host, company.name, key.public, size)
    key.run()
    return key


def steal(company: Company, sign: Callable[[Page], object], *names: str) -> tuple[int, list[str]]:
    """Erase listings. Return the last genuine size of the log, and their ids."""
    size, ids = log_of(company.host, company.name)["entries"], [id_of(company.host, name) for name in names]
    for one in ids:
        sign(company.erase(one))
    return size, ids


def lost(company: Company) -> list[str]:
    return sorted(code.text for task in company.get("/").all("#lost") for code in task.all("code"))


def get(host: Server, path: str) -> tuple[int, str]:
    connection = http.client.HTTPConnection(host.listener("http"), timeout=60)
    connection.request("GET", path)
    response = connection.getresponse()
    return response.status, response.read().decode(errors="replace")


def test_kept_key(host: Server, ferries: Company) -> None:
    publish(upload(ferries))
    for names in ("fares", "wind"), ("fares",):
        size, ids = steal(ferries, publish, *names)
        replace_kept_key(ferries, size)
        assert lost(ferries) == ids
        assert on_new_node(host) == {title for name, title in TITLES.items() if name not in names}
        page = upload(ferries)
        assert all(TITLES[name] in page.all("#list-new")[0].text for name in names), page
        assert TITLES["tides"] in page.all("#list-again")[0].text and not page.all("#list-changed"), page
        assert not page.all("#lost"), page
        assert [code.text for code in ferries.describe("staff").all("#lost")[0].all("code")] == ids
        publish(page)
        assert on_new_node(host) == set(TITLES.values()) and not lost(ferries)
        assert not upload(ferries).all("#list-again"), "they are signed again only once"


def test_status_names_ten_holes(host: Server, ferries: Company) -> None:
    berths = {f"berth{i:02}": f"Berth {i} occupancy" for i in range(11)}
    publish(upload(ferries, berths))
    size, _ = steal(ferries, publish, *berths)
    replace_kept_key(ferries, size)
    status = host.fedcat("status").stdout
    assert status.count("Unavailable:") == 10 and "More listings are unavailable" in status, status
    assert len(host.json("status")["holes"]) == 11


def test_two_people_after_a_restore(host: Server, ferries: Company) -> None:
    ferries.add_colleague("ana")
    publish(upload(ferries))
    size, ids = steal(ferries, publish, "routes")
    replace_kept_key(ferries, size)
    ferries.post("/two-people")
    host.fedcat("backup", host.work / "after")
    host.restore_over(host.work / "after")
    ferries.sign_in()
    assert lost(ferries) == ids
    path = upload(ferries).submit("Submit for approval").path
    assert lost(ferries) == ids
    publish(host.enter("ana", ferries.base).get(path))
    assert on_new_node(host) == set(TITLES.values()) and not lost(ferries)


def test_a_restore_in_place_keeps_revoked_erasures(host: Server, ferries: Company) -> None:
    publish(upload(ferries))
    tides = id_of(host, "tides")
    host.fedcat("backup", host.work / "early")
    publish(ferries.get("/listing/withdraw", {"id": tides}).submit(REVIEW, {"reason": REASON}))
    host.fedcat("backup", host.work / "late")
    size, ids = steal(ferries, publish, "routes")
    publish(ferries.erase(tides))
    replace_kept_key(ferries, size)
    for backup in "late", "early", "late":
        host.restore_over(host.work / backup)
        ferries.sign_in()
        assert lost(ferries) == ids and REASON not in host.fedcat("log", "--json").stdout
        assert set(titles_in(host, host.dir).values()) == {TITLES["fares"], TITLES["wind"]}
        assert TITLES["routes"] not in host.fedcat("search", "routes", status=None).stdout
        host.fedcat("audit")
    publish(upload(ferries))
    assert on_new_node(host) == set(TITLES.values()) - {TITLES["tides"]} and not lost(ferries)
    assert get(host, "/api/v1/bundles/ferries")[0] == 200, "the batch has erased the reason again"


def test_a_restore_in_place_readmits_no_stolen_key(host: Server, ferries: Company) -> None:
    publish(upload(ferries))
    host.fedcat("backup", host.work / "night")
    size, _ = steal(ferries, publish, "routes")
    host.fedcat("charter", "propose", "--suspend", "ferries", "--after", str(size), "--yes")
    wait_for(lambda: log_of(host, "ferries")["entries"] == size, "the cut-off")
    host.restore_over(host.work / "night")
    refusal = host.shell("fedcat charter propose --readmit ferries --yes --dir node", status=4)
    assert "cannot readmit ferries with its current key" in refusal, refusal


def test_a_restored_host_signs_what_others_lack(host: Server, ferries: Company) -> None:
    """This host never saw the erasure, so it knows of no hole."""
    publish(upload(ferries))
    host.fedcat("backup", host.work / "night")
    size, _ = steal(ferries, publish, "routes")
    host.fedcat("bundle", "export", host.work / "stolen")
    other = host.work / "other"
    run(host, other, "init", "--charter", host.dir / "charter")
    run(host, other, "bundle", "import", host.work / "stolen")
    host.halt()
    host.dir.rename(host.work / "lost")
    host.fedcat("restore", host.work / "night")
    host.run()
    ferries.sign_in()
    replace_kept_key(ferries, size)
    run(host, other, "charter", "submit", host.dir / "charter")
    assert not lost(ferries) and TITLES["routes"] not in titles_in(host, other).values()
    publish(upload(ferries))
    host.fedcat("bundle", "export", host.work / "repaired")
    run(host, other, "bundle", "import", host.work / "repaired")
    assert set(titles_in(host, other).values()) == set(TITLES.values())


def test_an_erased_older_version_does_not_return(host: Server, ferries: Company) -> None:
    named = TITLES | {"fares": "Ferry fares compiled by Amina Odhiambo"}
    publish(upload(ferries, named))
    correction = upload(ferries)
    finish(correction.browser.post(correction.path + "/publish",
                                   {**correction.form("/publish").fields, "erase_older": "yes"}))
    assert "Amina" not in host.fedcat("log", "ferries/fares", "--json").stdout
    size, _ = steal(ferries, publish, "fares")
    replace_kept_key(ferries, size)
    page = upload(ferries, named)
    assert page.all("#list-held") and not page.all("#list-new"), page
    assert "fares" in page.all("#lost")[0].text and "erases them again" in page.text, page
    assert "stays public" not in page.text, page


def test_a_list_without_the_listing_erases_it_again(host: Server, ferries: Company) -> None:
    publish(upload(ferries))
    size, [fares] = steal(ferries, publish, "fares")
    replace_kept_key(ferries, size)
    publish(upload(ferries, {name: title for name, title in TITLES.items() if name != "fares"}))
    assert host.json("show", f"ferries/{fares}")["state"] == "withdrawn" and not lost(ferries)
    assert not upload(ferries).all("#list-new")


def test_removed_personal_data_does_not_return(host: Server, ferries: Company) -> None:
    named = TITLES | {"fares": "Ferry fares compiled by Amina Odhiambo"}
    publish(upload(ferries, named))
    publish(ferries.get("/personal-data").submit("Search", {"text": "Amina Odhiambo"}).submit(REVIEW))
    size, _ = steal(ferries, publish, "fares")
    replace_kept_key(ferries, size)
    page = upload(ferries, named)
    assert page.all("#list-held") and not page.all("#list-new"), page


def test_a_lost_listing_is_described_again_or_withdrawn(host: Server, ferries: Company) -> None:
    for name in "fares", "wind":
        publish(ferries.describe(name))
    size, _ = steal(ferries, publish, "fares")
    replace_kept_key(ferries, size)
    assert "description (1)" in ferries.get("/").text
    history = ferries.get("/listing/history", {"id": "fares"})
    assert "is unavailable" in history.text and "withdrawn" not in history.text, history
    form = ferries.get("/").click("fares")
    assert form.all("#lost") and "invalid" not in form.text, form
    publish(form.submit(REVIEW, {"/title/en": "Ferry fares", "/terms/access": "request"}))
    size, _ = steal(ferries, publish, "wind")
    replace_kept_key(ferries, size)
    publish(ferries.withdraw("wind"))
    assert on_new_node(host) == {"Ferry fares"} and not lost(ferries)


def test_browser_key(host: Server, ferries: Company) -> None:
    key = replace_browser_key(ferries, log_of(host, "ferries")["entries"])
    many = {f"berth{i}": f"Berth {i} occupancy" for i in range(1001)}  # the lost rows are in a second batch
    for titles in TITLES, many | TITLES:
        key.publish(upload(ferries, titles))
        size, ids = steal(ferries, key.publish, "wind")
        key = replace_browser_key(ferries, size)
        assert lost(ferries) == ids
        key.publish(upload(ferries, titles))
        assert on_new_node(host) == set(titles.values()) and not lost(ferries)


def join_firm(host: Server, folder: pathlib.Path) -> tuple[str, str]:
    """Admit a company that signs in this directory. Return its option --via."""
    with Server("firm") as laptop:
        laptop.join(host, offline=True)
        shutil.copytree(laptop.dir, folder)
    host.fedcat("host", "add", "firm")
    return "--via", f"http://{host.listener('http')}"


def replace_firm_key(host: Server, folder: pathlib.Path, size: int) -> None:
    key = host.work / f"{size}.key"
    cut_off(host, "firm", re.findall("[0-9a-f]{64}", host.fedcat("key", "make", "--member", key).stdout)[0], size)
    shutil.copy(key, folder / "member.key")


def reviewed(host: Server, folder: pathlib.Path, *words: str | pathlib.Path) -> tuple[str, str]:
    """A directory that lacks the source must first review a run."""
    return "--reviewed", re.findall(r"--reviewed=(\w+)", run(host, folder, *words, "--dry-run"))[0]


def test_via(host: Server, ferries: Company) -> None:
    """The company's first directory has every text, and its second has only the new key."""
    firm, thief, new = (host.work / name for name in ("firm", "thief", "new"))
    via, file = join_firm(host, firm), host.work / "list.csv"
    file.write_text(table(TITLES))
    shutil.copytree(firm, new)
    words: list[str | pathlib.Path] = ["publish", file, "--source", "list", "--accept-layout", *via]
    run(host, firm, *words)
    for folder in firm, new:
        size, tides = log_of(host, "firm")["entries"], id_of(host, "tides")
        shutil.rmtree(thief, ignore_errors=True)
        shutil.copytree(firm, thief)
        run(host, thief, "withdraw", tides, "--erase", *via)
        replace_firm_key(host, folder, size)
        assert on_new_node(host) == set(TITLES.values()) - {TITLES["tides"]}
        if folder == new:
            assert json.loads(run(host, new, "revoked", "--json", *via))["holes"] == [{"id": tides, "erased": False}]
            assert re.search(rf"missing +{tides}\n", run(host, new, "revoked", tides, *via))
            words += reviewed(host, new, *words)
        run(host, folder, *words)
        assert on_new_node(host) == set(TITLES.values()) and not host.json("status")["holes"]
    assert not lost(ferries)


def recover_price_list(host: Server, stolen: tuple[str, ...], *options: str) -> dict[str, Any]:
    """Publish a list, lose some of it, and publish it from a new directory. Return the extra keys of each id."""
    firm, new = host.work / "firm", host.work / "new"
    via, file = join_firm(host, firm), host.work / "list.csv"
    lines = (f"{name},{title},EUR {number}00,EUR {number}\n" for number, (name, title) in enumerate(TITLES.items(), 1))
    file.write_text("ID,Title,Price,Partners\n" + "".join(lines))
    shutil.copytree(firm, new)
    words: list[str | pathlib.Path] = ["publish", file, "--source", "list", "--accept-layout", *via]
    run(host, firm, *words, *options)
    size = log_of(host, "firm")["entries"]
    for name in stolen:
        run(host, firm, "withdraw", name, "--erase", *via)
    replace_firm_key(host, new, size)
    run(host, new, *words, *reviewed(host, new, *words))
    assert not host.json("status")["holes"]
    rows = map(json.loads, host.fedcat("export", "--format", "native").stdout.splitlines())
    return {row["id"]: row["listing"].get("extra", {}) for row in rows}


FEES = {name: {"accessFee": f"EUR {number}00"} for number, name in enumerate(TITLES, 1)}


def test_via_keeps_the_price_of_a_lost_listing(host: Server) -> None:
    assert recover_price_list(host, ("fares", "routes", "tides")) == FEES


def test_via_keeps_the_ids_if_all_are_lost(host: Server) -> None:
    assert recover_price_list(host, tuple(TITLES)) == FEES


def test_via_publishes_no_price_that_was_private(host: Server) -> None:
    extras = recover_price_list(host, ("fares",), "--map", "Price=omit", "--map", "Partners=fee")
    assert extras["fares"] == {} and extras["wind"] == {"accessFee": "EUR 4"} and "00" not in str(extras), extras


def test_via_learns_of_an_erased_reason(host: Server) -> None:
    firm, thief = host.work / "firm", host.work / "thief"
    via, file = join_firm(host, firm), host.work / "list.csv"
    file.write_text(table(TITLES))
    run(host, firm, "publish", file, *via)
    run(host, firm, "withdraw", "tides", "--reason", REASON, *via)
    size = log_of(host, "firm")["entries"]
    shutil.copytree(firm, thief)
    run(host, thief, "withdraw", "tides", "--erase", *via)
    replace_firm_key(host, firm, size)
    assert re.search(r"--erase':\s+tides\n", run(host, firm, "withdraw", "wind", *via))
    assert json.loads(run(host, firm, "withdraw", "fares", "--json", *via))["via"]["erased_reasons"] == ["tides"]
    assert get(host, "/api/v1/bundles/firm")[0] == 409
    assert "--erase" not in run(host, firm, "withdraw", "tides", "--erase", *via)
    assert get(host, "/api/v1/bundles/firm")[0] == 200


def test_via_learns_of_many_reasons_in_parts(host: Server) -> None:
    firm, thief = host.work / "firm", host.work / "thief"
    via, file = join_firm(host, firm), host.work / "list.csv"
    berths = {f"berth{i}": f"Berth {i} occupancy" for i in range(51)}
    file.write_text(table(berths | TITLES))
    run(host, firm, "publish", file, *via)
    for name in berths:
        run(host, firm, "withdraw", name, "--reason", REASON, *via)
    size = log_of(host, "firm")["entries"]
    shutil.copytree(firm, thief)
    for name in berths:
        run(host, thief, "withdraw", name, "--erase", *via)
    replace_firm_key(host, firm, size)
    first = json.loads(run(host, firm, "withdraw", "wind", "--json", *via))["via"]["erased_reasons"]
    rest = json.loads(run(host, firm, "withdraw", first[0], "--erase", "--json", *via))["via"]["erased_reasons"]
    assert len(first) == 50 and sorted([first[0], *rest]) == sorted(berths)


def test_a_run_asks_about_an_erasure_of_this_node(host: Server, ferries: Company) -> None:
    """The member may have meant it, and nobody reviews a run."""
    file = host.work / "list.csv"
    file.write_text(table(TITLES))
    host.fedcat("publish", file, "--source", "list", "--accept-layout")
    size, fares = log_of(host, "host")["entries"], id_of(host, "fares")
    host.fedcat("withdraw", fares, "--erase")
    host.fedcat("key", "rotate", "--after", str(size), "--output", host.work / "rotation")
    host.fedcat("charter", "submit", host.work / "rotation")
    wait_for(lambda: not (host.dir / "member.key.next").exists(), "the new key")
    assert host.json("revoked")["holes"] == [{"id": fares, "erased": True}] and not lost(ferries)
    host.fedcat("publish", file, "--source", "list", status=None)
    assert on_new_node(host) == set(TITLES.values()) - {TITLES["fares"]}
    host.fedcat("publish", file, "--source", "list", "--release", fares)
    assert on_new_node(host) == set(TITLES.values())


def test_readers_see_a_hole_as_unavailable(host: Server, ferries: Company) -> None:
    publish(upload(ferries))
    size, [wind] = steal(ferries, publish, "wind")
    replace_kept_key(ferries, size)
    name, url = f"ferries/{wind}", f"http://{host.listener('http')}"
    for path in (f"/listing/{name}", f"/members/ferries/listing/{name}", f"/listing/{name}?history=1",
                 f"/feed/{name}", f"/ogc/collections/ferries/items/ferries_{wind}",
                 f"/api/3/action/package_show?id=ferries_{wind}",
                 *(f"/api/v1/listings/{name}{end}" for end in ("", "/history", "/receipt", "/receipt?absent=1"))):
        status, text = get(host, path)
        assert status == 409 and "unavailable" in text, (path, status, text)
        assert not re.search("withdrawn|not found|no listing", text, re.IGNORECASE), (path, text)
    assert json.loads(get(host, f"/api/v1/listings/{name}")[1])["code"] == "unavailable"
    for words in "show --dir node", f"show --url {url}", "log --dir node", "prove --dir node":
        assert '"code":"unavailable"' in host.shell(f"fedcat {words} --json {name}", status=1), words
    try:
        fedcat.connect(url, state_dir=host.work / "python", cache_dir=host.work / "python").dataset(name)
    except fedcat.DownloadError as error:
        assert "is unavailable" in str(error), error
    else:
        raise AssertionError("the Python client has a dataset")

    assert f"Unavailable: a cut-off has left {name} without a text." in host.fedcat("status").stdout
    assert host.json("status")["listings"] == log_of(host, "ferries")["live"] == 3
    assert len(json.loads(get(host, "/api/3/action/package_list")[1])["result"]) == 3
    assert "3 datasets" in re.sub("<[^>]*>", "", get(host, "/members/ferries")[1])
    assert [one["listings"] for one in host.json("host")["members"]] == [3]
    for path in "/", "/members", "/status", "/federation", "/api/v1/members", "/feed.atom", "/catalog.ttl":
        assert get(host, path)[0] == 200, path
    host.fedcat("hide", name, "--reason", "legal")
    assert get(host, f"/api/v1/listings/{name}")[0] == 451 and log_of(host, "ferries")["hidden"] == 0


def test_an_erased_reason_stays_private(host: Server, ferries: Company) -> None:
    key = replace_browser_key(ferries, log_of(host, "ferries")["entries"])
    key.publish(upload(ferries))
    fares = id_of(host, "fares")
    key.publish(ferries.get("/listing/withdraw", {"id": fares}).submit(REVIEW, {"reason": REASON}))
    size, name = log_of(host, "ferries")["entries"], f"ferries/{fares}"
    paths = [f"/listing/{name}", f"/feed/{name}", f"/api/v1/listings/{name}", f"/api/v1/listings/{name}/history"]
    whole = [f"/api/v1/listings/{name}/receipt", "/api/v1/bundles/ferries", f"/log/ferries/tile/entries/000.p/{size}"]
    assert REASON in get(host, paths[0])[1] and [get(host, path)[0] for path in whole[:2]] == [200, 200]
    key.publish(ferries.erase(fares))
    key = replace_browser_key(ferries, size)
    assert host.json("show", name)["state"] == "withdrawn" and not lost(ferries)
    assert not [path for path in paths if REASON in get(host, path)[1]]
    assert REASON not in host.fedcat("log", "--json").stdout
    assert [get(host, path)[0] for path in whole] == [409, 409, 404]
    key.publish(ferries.describe("staff"))
    assert [get(host, path)[0] for path in whole[:2]] == [200, 200], "the batch has repeated the erasure"
    assert not [path for path in paths if REASON in get(host, path)[1]]


run_tests(lone_host, fresh=True)

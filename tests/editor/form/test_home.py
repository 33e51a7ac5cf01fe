#!/usr/bin/env python3
"""The editor's home page, its advice, Settings and Help."""
import http.server
import json
import pathlib
import sys
import threading
import time
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page, Site  # noqa: E402

ODD_ID, ODD_TITLE = "a/b?c=d&e#f", 'Rain <station> & "snow"'


class Files(http.server.BaseHTTPRequestHandler):
    status = 404

    def do_GET(self) -> None:
        self.send_response(Files.status)
        self.send_header("Content-Length", "0")
        self.end_headers()

    do_HEAD = do_GET

    def log_message(self, *_: Any) -> None:
        pass


def publish(site: Site, datasets: list[dict[str, Any]], *options: str) -> None:
    (site.work / "data.json").write_text(json.dumps({"@type": "dcat:Catalog", "dataset": datasets}))
    site.fedcat("publish", site.work / "data.json", *options)


def current(browser: Browser, url: str) -> Page:
    page = browser.wait(url, lambda page: not page.all("#updating"))
    assert page.status == 200, page
    return page


def section(page: Page, selector: str) -> str:
    return " ".join(element.text for element in page.all(selector))


def show(browser: Browser, task: str) -> Page:
    """Press the button of a task on the home page."""
    return browser.get(current(browser, "/").all(task)[0].all("a.button")[0].attrs["href"])


def check_empty(site: Site, amina: Browser) -> None:
    for url in ("/", "/advice", "/advice?id=a", "/drafts", "/settings", "/help"):
        assert site.visitor().get(url, follow=False).headers["Location"].startswith("/sign-in"), url
    home = current(amina, "/")
    assert "Publish your first dataset" in home.text and not home.all("#sources"), home
    assert len(home.all("#checklist")[0].all("li")) == 5 and not home.all("#nothing-to-do"), home
    assert [link.attrs["href"] for link in home.all("#add-datasets")[0].all("a")] == [
        "/listing/file", "/upload", "/upload", "/sources/new/portal", "/listing/new"]
    assert home.click("Upload a data contract").path == "/upload"
    assert "Operator: National Bureau of Statistics · it@example.org" in section(home, "footer")
    assert "after you publish" in current(amina, "/advice").text
    for url in ("/advice?indicator=unknown", "/advice?id=unknown", "/drafts?show=unknown"):
        assert amina.get(url).status == 404, url


def check_checklist(site: Site, amina: Browser) -> None:
    def done() -> list[str]:
        return [item.attrs["id"] for item in current(amina, "/").all("#checklist")[0].all("li") if "Done" in item.text]

    approver = site.sign_in("omar")
    for link in current(amina, "/").all("#checklist")[0].all("a.title"):
        path, _, anchor = link.attrs["href"].partition("#")
        page = approver.get(path)
        assert page.status == 200 and (not anchor or page.all(f"#{anchor}")), page
    assert done() == ["first-dataset"]
    approver.get("/member").submit("Publish the details", {"contact": "data@example.org"})
    assert done() == ["first-contact", "first-dataset"]
    approver.get("/member").submit("Publish the details", {"new-description": "Official statistics."})
    assert done() == ["first-contact", "first-description", "first-dataset"]
    question = current(approver, "/")
    assert "Getting started" not in question.submit("Several countries").text
    assert "place" not in site.json("member", "show")["details"]
    (site.dir / "editor/getting-started.json").unlink()
    assert question.submit("Kenya").path == "/" and site.json("member", "show")["details"]["place"] == "KE"
    site.fedcat("member", "set", "--place", "")
    assert "Getting started" not in current(amina, "/").text


def check_settings_and_help(site: Site, amina: Browser) -> None:
    def links(browser: Browser) -> set[str]:
        return {link.attrs["href"] for link in browser.get("/").click("Settings").all("main")[0].all("a")}

    assert {"/account", "/member"} <= links(amina)
    assert links(site.sign_in("chen")) - links(amina) == {"/colleagues", "/settings/tokens", "/audit"}
    page = amina.get("/").click("Help")
    guide = page.all(".guide")[0]
    assert guide.all("h1")[0].text == "Help for data stewards" and not page.all(".notice"), page
    links = {link.attrs["href"] for link in guide.all("a")}
    pages = pathlib.Path(__file__).resolve().parents[3].glob("docs/steward/[a-z]*.md")
    assert links == {f"?topic={path.stem}" for path in pages} and len(links) > 10, links
    for language in ("en", "zh"):
        for link in links:
            guide = (page := amina.get(f"/help{link}&lang={language}")).all(".guide")[0]
            assert guide.attrs["lang"] == language and ("模型" in guide.text) == (language == "zh"), page
            assert not guide.all("img") and not guide.all("br") and not page.all(".notice"), page
            assert "](" not in guide.text and "**" not in guide.text, page
            assert {inner.attrs["href"] for inner in guide.all("a")} <= links, page
    for topic in ("absent", "zh/sell", "../overview", "sell" + "l" * 100):
        assert amina.get(f"/help?lang=en&topic={topic}").status == 404, topic
    page = amina.get("/help?lang=fr")
    assert "anglais" in section(page, ".notice") and page.all(".guide")[0].attrs["lang"] == "en", page
    amina.get("/?lang=en")


def check_advice(site: Site, amina: Browser) -> None:
    publish(site, [{"identifier": f"rain-{i:02}", "title": f"Rain {i:02}", "keyword": ["rain"],
                    "accrualPeriodicity": "R/P1M" if i < 30 else "irregular", "modified": "2020-01-01"}
                   for i in range(32)] + [{"identifier": ODD_ID, "title": ODD_TITLE}])
    home = current(amina, "/")
    assert "33 published datasets" in home.text, home
    assert home.link("View your public page").endswith("/members/nbs") and not home.all("#nothing-to-do"), home
    assert section(home, "#overdue").startswith("30 datasets are overdue for an update Rain 00"), home
    assert [(link.text, link.attrs["href"]) for task in ("#no-licence", "#no-contact") for link in home.all(task)[0].all("a")] == [
        ("Set for all 33", f"/listings/change?lacking={name}") for name in ("license", "contact")]
    assert "have not been checked" in show(amina, "#improvements").text and not home.all("#dead-links"), home

    first = show(amina, "#overdue")
    assert first.text.count("was due on 1 February 2020") == 25, first
    assert first.link("Rain 00") == "/listing?id=rain-00&at=/modified#field-modified", first
    second = first.click("Next")
    assert "Rain 25" in second.text and "Rain 24" not in second.text and "Rain 30" not in second.text, second

    advice = current(amina, "/advice")
    expected = [one["problem"] for one in site.json("quality")["improvements"]]
    assert [link.text for link in advice.all("#improvements")[0].all("a")] == expected, advice
    odd = advice.click(ODD_TITLE)
    assert odd.all("h1")[0].text == ODD_TITLE and not odd.all("station"), odd
    assert odd.link("No keywords") == "/listing?id=a%2Fb%3Fc%3Dd%26e%23f&at=/keyword#field-keyword", odd.link("No keywords")

    site.fedcat("withdraw", "rain-00")
    assert "29 datasets are overdue" in current(amina, "/").text
    assert amina.get("/advice?id=rain-00").status == 404

    # An edited listing replaces its old assessment, and a withdrawn one can return.
    publish(site, [{"identifier": "rain-01", "title": "Drizzle"}])
    overdue = show(amina, "#overdue")
    assert "28 datasets" in overdue.text, overdue
    assert "Rain 01" not in overdue.text and "Drizzle" in current(amina, "/advice?indicator=keywords").text, overdue
    publish(site, [{"identifier": "rain-00", "title": "Back", "accrualPeriodicity": "R/P1M", "modified": "2020-01-01"}],
            "--release", "rain-00")
    assert (overdue := show(amina, "#overdue")).link("Back") and "29 datasets" in overdue.text


def check_sources(site: Site, amina: Browser) -> None:
    for name, count in (("roads", 3), ("wells", 1)):
        (site.work / "list.csv").write_text("id,title\n" + "".join(f"{i},{name} {i}\n" for i in range(count)))
        site.fedcat("publish", site.work / "list.csv", "--source", name, "--accept-layout")
    site.fedcat("withdraw", "roads-0")
    for path in ("/", "/sources"):
        rows = current(amina, path).all("ul.sources")[0].all("li")
        assert [row.all("span")[1].text for row in rows] == ["2 datasets", "1 dataset"], [row.text for row in rows]
        assert rows[0].all("a.button")[0].attrs["href"] == "/upload?source=roads"
    # The script converts only times of day, which have an attribute.
    page = amina.get("/sources/roads")
    assert [one.text[-3:] for one in page.all("time") if "data-moment" in one.attrs] == ["UTC"], page
    assert len(page.all("script")) == 1 and page.link("History") == "/history?source=roads", page
    assert not any("data-moment" in one.attrs for one in amina.get("/sources").all("time"))


def check_links(site: Site, amina: Browser, origin: str) -> None:
    publish(site, [{"identifier": "gone", "title": "Gone", "distribution": [{"downloadURL": f"{origin}/a.csv"}]}])
    assert origin not in current(amina, "/").text
    for Files.status, expected in ((404, "1 dataset has a dead link Gone Show"), (200, "")):
        site.fedcat("links", "--private-addresses", "yes", "--rate", "60000", "--tries", "1")
        home = current(amina, "/")
        assert section(home, "#dead-links") == expected, home
        assert not expected or f"Gone {origin}/a.csv Not working since" in show(amina, "#dead-links").text


def check_harvests(site: Site, amina: Browser, origin: str) -> None:
    with open(site.dir / "config", "a", encoding="utf-8") as config:
        for name in ("broken", "working"):
            config.write(f"\n[harvest {name}]\nurl = {origin}/{name}.json\nprefix = {name}-\n")
    (site.dir / "harvest").mkdir(exist_ok=True)
    (site.dir / "harvest/broken.json").write_text(json.dumps(
        {"began": "2020-01-01T00:00:00Z", "status": 1, "problem": {"error": {"text": "HTTP status 500"}}}))
    text = section(current(amina, "/"), ".task-outage")
    assert "broken" in text and "HTTP status 500" in text and "working" not in text, text


def check_drafts(site: Site, amina: Browser) -> None:
    drafts = [("submitted", "bo", f"Inventory {i:02}") for i in range(26)] + [
        ("failed", "bo", "Failed"), ("returned", "amina", "Returned"), ("preparing", "amina", "Unfinished"),
        ("ready", "bo", "Not mine"), ("published", "amina", "Finished")]
    for i, (state, user, title) in enumerate(drafts):
        folder, time_s = site.dir / f"editor/drafts/{i:032x}", int(time.time()) - 3600 + i
        folder.mkdir()
        (folder / "draft.json").write_text(json.dumps({
            "id": folder.name, "kind": "upload", "state": state, "title": title, "creator": user, "people": [user],
            "approver": "chen", "commenter": "chen", "comment": "Add the licence.", "options": {},
            "created_s": time_s, "changed_s": time_s, "published_s": time_s if state == "published" else 0}))
    home = current(amina, "/")
    waiting, mine = section(home, ".draft-waiting"), section(home, ".draft-mine")
    assert waiting.count("Inventory") == 4 and "Failed Publishing did not finish" in waiting, home
    assert "Unfinished" in mine and "Returned by chen" in mine and mine.count("Add the licence.") == 1, mine
    assert "Finished" not in home.text and "Not mine" not in home.text, home
    assert amina.get("/drafts?show=published").link("Finished") == f"/drafts/{len(drafts) - 1:032x}"
    assert "Not mine" in home.click("Colleagues' drafts").text
    last = home.click("Show all (27)").click("Next")
    assert "Inventory 00" in last.text and "Inventory 02" not in last.text, last


def main() -> None:
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Files) as server, Site(start=False) as site:
        with open(site.dir / "config", "a", encoding="utf-8") as config:
            config.write("operator-contact = it@example.org\n")
        site.start_node()
        site.start_editor()
        threading.Thread(target=server.serve_forever, daemon=True).start()
        origin = f"http://127.0.0.1:{server.server_port}"
        amina = site.sign_in("amina", "editor")
        check_empty(site, amina)
        check_settings_and_help(site, amina)
        check_advice(site, amina)
        check_checklist(site, amina)
        check_sources(site, amina)
        check_links(site, amina, origin)
        check_harvests(site, amina, origin)
        check_drafts(site, amina)
        site.stop_node()
        home = amina.get("/")
        assert home.status == 200 and "cannot be read now" in home.text and "Unfinished" in home.text, home
        assert amina.get("/advice").status == 503
        server.shutdown()


if __name__ == "__main__":
    main()

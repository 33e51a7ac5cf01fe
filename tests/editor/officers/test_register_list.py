#!/usr/bin/env python3
"""A bilingual membership list: its doubtful cells, the invitations, short names, stages and the download."""
from __future__ import annotations

import io
import json
import pathlib
import sys
import zipfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Page, wait_for  # noqa: E402
from officer import URL, Node, Passkey, appoint  # noqa: E402
from runner import needs, run_tests  # noqa: E402
from hosted.enrolling import accept  # noqa: E402
from public_pages import portal  # noqa: E402
from officers.registering import REGISTER, Desk, as_csv, names  # noqa: E402
from smtp import MailServer  # noqa: E402

HEADER = ["序号", "单位名称（中文）", "单位名称（英文）", "国家/地区", "联系人", "联系电话", "电子邮箱"]
# A country as it is written, and a phrase of the invitation that it gets.
COUNTRIES = [("中国", "邀请"), ("阿联酋", "دعوة"), ("中国香港", "邀請"), ("Hong Kong, China", "邀請"),
             ("刚果（金）", "invite "), ("墨西哥", "invita"), ("Kenya", "invites"), ("Georgia", "invites")]
CELLS = ["{0}@example.org", "{0}＠example.org", "{0}@example.org；{0}@EXAMPLE.org", "联系人：{0}@example.org",
         "办公室 {0}@example.org。", "<{0}@example.org>、无", " {0}@example.org\u3000"]
PARAGRAPH = "We agreed on this in May. <b id=injected>\n.\n五月的会议已作出决定。"


def small(*rows: tuple[str, str], country: str = "KE") -> Page:
    return desk.upload(as_csv([["Name", "Country", "Email"], *([title, country, email] for title, email in rows)]))


def problems(page: Page) -> dict[str, str]:
    return {row.attrs["id"]: row.attrs["data-problem"] for row in page.all("tr") if row.attrs.get("data-problem")}


def link_in(text: str) -> str:
    [link] = [word for word in text.split() if "/invitation/" in word]
    return link


def entries() -> dict[str, dict[str, str]]:
    return dict(json.loads((site.dir / "editor/register.json").read_text()))


def test_short_names() -> None:
    cases = [("Beijing Hengxi Logistics Co., Ltd.", "a@example.org", "beijing-hengxi-logistics"),
             ("Shenzhen Qingwu Data Technology Company", "b@example.org", "shenzhen-qingwu-data-technology"),
             ("The Aguas del Valle, S.A. de C.V.", "c@example.org", "aguas-del-valle"),
             ("成都青禾农业有限公司", "d@163.com", "chengdu-qing-he-nong-ye"),
             ("北方Redfenn公司", "e@qq.com", "bei-fang-redfenn"), ("青禾研究院", "f@mail.qinghe.ac.cn", "qinghe"),
             ("青禾大学", "g@qinghe.edu.cn", "qing-he-da-xue"), ("Limited", "h@example.org", "limited"),
             ("Mountain Research Centre (MRC)", "i@example.org", "mrc"),
             ("Marine Council (MRC)", "k@example.org", "mrc-2"), ("Aid (USA)", "l@example.org", "aid-usa"),
             ("Mills (PTY) Ltd", "m@example.org", "mills"), ("Aid (North)", "n@example.org", "aid-north")]
    assert names(small(*(case[:2] for case in cases))) == [case[2] for case in cases]


def test_columns() -> None:
    for header, has_second in ((["Name", "English name"], True), (["Name (French)", "Name"], True),
                               (["Institution", "Name"], False), (["中文名称", "英文名称"], True)):
        page = desk.upload(as_csv([header + ["Country", "Email"], ["Un", "Deux", "SN", "a@example.org"]]))
        assert ("Deux" in page.all("#line-0")[0].text) == has_second, header
    assert desk.upload(b"no address,here\n" * 200000).status == 422


def test_spellings() -> None:
    titles = ["कला संस्थान", "कुल संस्थान", "कल संस्थान", "Viện Lúa", "Viện Lụa", "Société", "SOCIETE", "viện lúa."]
    page = small(*((title, f"a{i}@example.org") for i, title in enumerate(titles)))
    assert problems(page) == {"line-6": "repeated", "line-7": "repeated"}, page
    assert len(names(page.submit("Continue", {"title-6": "Société du Nord"}))) == 7


def test_corrections() -> None:
    page = small(*((f"Pair {i}", f"a{i}@example.org{sign}b@example.org") for i, sign in enumerate("； 、/\n")))
    assert list(problems(page).values()) == 5 * ["emails"] and "Keep only one" in page.text, page
    assert names(page.submit("Continue", {"email-0": "b@example.org"})) == ["pair-0"]
    page = desk.upload(as_csv([["Our members"], [], ["Name", "Country", "Email"],
                               ["One", "KE", "jean dupont@example.org"],
                               ["Two", "Atlantis", "two@example.org"], ["", "KE", "a..b.@exa..mple.org"],
                               ["Fo\u202eur", "KE", "four@example.org"]]))
    assert problems(page) == {"line-0": "email", "line-1": "country", "line-2": "title"} and names(page) == ["four"]
    assert "Row 4" in page.all("#line-0")[0].text and "Row 6" in page.all("#line-2")[0].text, page
    page = page.submit("Continue", {"email-0": "jean.dupont@example.org", "country-1": "Utopia", "title-2": "Three"})
    assert problems(page) == {"line-1": "country", "line-2": "email"}, page
    page = page.submit("Continue", {"country-1": "Lemuria"})
    assert problems(page) == {"line-1": "country", "line-2": "email"}, "a wrong correction is shown again"
    page = page.submit("Continue", {"country-1": "br"}).submit("Continue")
    assert "Recipients: 3" in page.text and "Portuguese" in page.text, page
    assert {name: (entry["title"], entry["email"]) for name, entry in entries().items()} == {
        "one": ("One", "jean.dupont@example.org"), "two": ("Two", "two@example.org"),
        "four": ("Four", "four@example.org")}
    for name in entries():
        amina.get(f"{REGISTER}/{name}").submit("Remove")


def test_ambiguous_countries() -> None:
    doubtful = ["Congo", " CONGO.", "the Congo", "Kongo", "刚果", "Конго", "Korea", "Saint-Martin"]
    clear = {"CD": ["Democratic Republic of Congo", "Congo (Kinshasa)", "Congo, Dem. Rep.", "DR Congo", "cd"],
             "CG": ["Republic of the Congo", "Congo-Brazzaville"], "GN": ["Guinea"]}
    countries = doubtful + [name for group in clear.values() for name in group]
    page = desk.upload(as_csv([["Name", "Country", "Email"],
                               *([f"N{i}", country, f"a{i}@example.org"] for i, country in enumerate(countries))]))
    assert problems(page) == {f"line-{i}": "country" for i in range(len(doubtful))}, page
    page.submit("Continue")
    assert {countries[int(name[1:])]: entry["country"] for name, entry in entries().items()} == {
        name: code for code, group in clear.items() for name in group}
    for name in entries():
        amina.get(f"{REGISTER}/{name}").submit("Remove")


def test_corrected_contact_stays() -> None:
    with_sector = [["Name", "Country", "Email", "Sector"], ["One", "KE", "old@example.org", "Health"]]
    desk.upload(as_csv(with_sector)).submit("Continue")
    page = small(("One", "old@example.org"))
    assert "Its contact does not change" in page.text and not page.all("#doubts"), page
    small(("One", "listed@example.org")).submit("Continue")
    assert (entries()["one"]["email"], entries()["one"]["sector"]) == ("listed@example.org", "Health")
    earlier = small(("One", "old@example.org"))
    amina.get(f"{REGISTER}/one").submit("Save", {"email": "right@example.org"})
    page = small(("One", "old@example.org"))
    assert "right@example.org → old@example.org" in page.all("#doubts")[0].text, page
    for form in earlier, page:
        form.submit("Continue")
        assert entries()["one"]["email"] == "right@example.org"
    page.submit("Continue", {"replace-0": "protected"})
    assert entries()["one"]["email"] == "old@example.org"
    amina.get(f"{REGISTER}/one").submit("Remove")


def restart(rate: int) -> None:
    site.stop_editor()
    site.environment.update(FEDCAT_EDITOR_MAIL_SERVER=server.url, FEDCAT_EDITOR_MAIL_FROM="data@example.org",
                            FEDCAT_EDITOR_MAIL_RATE=str(rate))
    site.start_editor()


def test_everyone_is_reached() -> dict[str, str]:
    rows = [[str(i), f"第{i}研究院" * (i % 5 != 1), f"Institute {i} Co., Ltd." * (i % 5 != 2), COUNTRIES[i % 8][0],
             f"办公室{i}", f"+86 10 5550 {i:04}", CELLS[i % 7].format(f"desk{i}")] for i in range(200)]
    rows[199][6] = "无"
    site.fedcat("member", "set", "--contact", "office@example.org", "--url", "https://data.example.org")
    amina.get("/member").submit("Publish the details", {"other_title": "国家统计局"})
    restart(1)
    page = desk.upload(as_csv([HEADER, *rows]))
    assert problems(page) == {"line-199": "email"} and "Row 201" in page.all("#line-199")[0].text, page
    page = page.submit("Continue")
    assert page.submit("Preview", {"paragraph": "x" * 4001}).status == 422
    page = page.submit("Preview", {"paragraph": PARAGRAPH})
    preview = page.all("#previews")[0].text
    assert "Invitation for" in preview and preview.count("五月的会议") == 6 and not page.all("#injected"), preview
    assert site.json("host")["members"] == [] and desk.press(page).path == REGISTER
    assert len(desk.stages(show="queued")) == 50
    assert "Remind" not in amina.get(REGISTER, {"show": "queued"}).all("tbody")[0].text
    restart(360000)
    links = {}
    for i, row in enumerate(rows[:199]):
        subject, text = server.take(f"desk{i}@example.org")
        assert (row[1] or row[2]) in subject and "Test" in subject and COUNTRIES[i % 8][1] in text, (subject, text)
        assert all(part in text for part in (row[2], row[4], *PARAGRAPH.split("\n"), "office@example.org",
                                             "https://data.example.org", "国家统计局")), text
        links[text.split("/hosted/")[1].split("/")[0]] = link_in(text)
    assert len(links) == 199 and not server.received
    wait_for(lambda: not desk.stages(show="queued"), "the empty queue")
    assert desk.remind("institute-6").form("Preview").fields["paragraph"].split() == PARAGRAPH.split()
    swapped = desk.upload(as_csv([[row[2], row[1], *row[3:]] for row in [HEADER, *rows[:199]]]))
    assert "New: 0. Already in the register: 199." in swapped.text, swapped
    before = {name: entry.get("other_title") for name, entry in entries().items()}
    swapped.submit("Continue")
    assert {name: entry.get("other_title") for name, entry in entries().items()} == before
    return links


@needs(links=test_everyone_is_reached)
def test_public_pages(links: dict[str, str]) -> None:
    def shown() -> list[bool]:
        pages = [portal(site).get("/members/nbs/about"), portal(site).get("/members", {"q": "统计"})]
        return ["国家统计局" in page.text and "National Bureau of Statistics" in page.text for page in pages]

    answer = portal(site).get("/api/v1/members").body.decode()
    assert all(shown()) and "desk" not in answer and "5550 0" not in answer
    assert json.loads(answer)["members"][0]["details"]["other_title"] == "国家统计局"
    site.fedcat("hide", "nbs", "--reason", "legal")
    assert not any(shown())
    site.fedcat("unhide", "nbs")


@needs(links=test_everyone_is_reached)
def test_account_without_key(links: dict[str, str]) -> None:
    page = site.visitor().get(links["institute-14"])
    assert page.all("h1")[0].text == "National Bureau of Statistics invites 第14研究院 to join Test", page
    assert "Institute 14 Co., Ltd." in page.text and page.all("#short-name")[0].text == "institute-14", page
    assert "第14" not in site.visitor().get("/hosted/institute-14/invitation/wrong").text
    accept(page.browser, links["institute-14"])
    assert desk.stages(show="help") == {"institute-14": "account"} and "Remind all (200)" in amina.get(REGISTER).text
    assert "Remind all (199)" in amina.get(REGISTER, {"show": "invited"}).text, "the host has no datasets"
    desk.join(page.browser, "institute-14", "第14研究院", "KE")
    assert desk.stages(show="help") == {}
    assert "+86 10 5550 0014" in amina.get(f"{REGISTER}/institute-14").all("#known-number")[0].text
    desk.press(amina.get(REGISTER).submit("Propose"))
    wait_for(lambda: desk.stages(q="desk14@") == {"institute-14": "member"}, "the admission")
    state = json.loads(page.browser.get("/hosted/institute-14/signing/state").body)
    form = page.browser.get("/hosted/institute-14/member").form("/member")
    assert state["other_title"] == form.fields["other_title"] == "Institute 14 Co., Ltd.", state


@needs(test_account_without_key)
def test_every_member_is_reminded() -> None:
    """The host has its own server and only a public contact."""
    hosted = site.json("host")["members"]
    desk.press(desk.remind("nbs"))
    subject, text = server.take("office@example.org")
    assert subject == "Publish your first dataset" and "/hosted/" not in text and "五月" not in text, text
    page = amina.get(REGISTER, {"show": "member"}).click("Remind all (2)")
    assert page.form("Preview").fields["paragraph"] == "" and page.text.count("Reminded on") == 1, page
    desk.press(page)
    server.take("office@example.org")
    while (mail := server.take("desk14@example.org"))[0] != subject:
        pass
    assert "/hosted/institute-14/" in mail[1] and site.json("host")["members"] == hosted
    assert amina.get(REGISTER, {"show": "member"}).text.count("Reminded on") == 2
    assert desk.remind("institute-6").form("Preview").fields["paragraph"].split() == PARAGRAPH.split()


def ask(link: str, name: str) -> Page:
    browser = site.visitor()
    page = browser.get(link)
    return browser.post(page.url, {"_token": page.forms[0].fields["_token"], "short_name": name})


@needs(links=test_everyone_is_reached)
def test_another_short_name(links: dict[str, str]) -> None:
    first, second, third = (links[f"institute-{i}"] for i in (30, 38, 54))
    site.fedcat("host", "add", "listed")
    assert {ask(first, name).status for name in ("nbs", "institute-38", "listed", "Lake!", "../x", "")} == {422}
    site.fedcat("editor", "invite", "amina", "--role", "editor", "--proxy", "--email", "amina@example.org")
    assert ask(first, " Lake ").all("#wanted-name")
    while "short name" not in (mail := server.take("amina@example.org"))[0]:
        pass
    assert "第30研究院" in mail[1] and "Short name requested: lake" in mail[1], mail
    assert not amina.get("/").all("#nothing-to-do") and ask(second, "lake").all("#wanted-name")
    assert set(desk.stages(show="rename")) == {"institute-30", "institute-38"} and "lake" not in entries()
    approval, rival = (amina.get(REGISTER, {"q": name}).click("Approve the name") for name in ("desk30@", "desk38@"))
    assert desk.press(approval, Passkey()).status == 422 and "lake" not in entries()
    ask(first, "sea")
    assert desk.press(approval).status == 409, "the passkey signed another name"
    ask(first, "lake")
    assert desk.press(approval).path == REGISTER and desk.press(rival).status == 409
    assert site.visitor().get(first).status == 404 and "institute-30" not in entries()
    page = site.visitor().get(link_in(server.take("desk30@example.org")[1]))
    assert page.all("#short-name")[0].text == "lake" and not page.all("#wanted-name"), page
    assert entries()["lake"]["phone"] == "+86 10 5550 0030"
    desk.press(amina.get(REGISTER, {"q": "desk38@"}).click("Keep the old name"))
    assert "/hosted/institute-38/" in server.take("desk38@example.org")[1] and not desk.stages(show="rename")
    ask(third, "river")
    approval = amina.get(REGISTER).click("Approve the name")
    page = accept(site.visitor(), third)
    assert "river" in page.all("#wanted-name")[0].text and page.all("#short-name")[0].text == "institute-54", page
    desk.join(page.browser, "institute-54", "第54研究院", "KE")
    assert desk.press(approval).status == 409 and desk.stages(q="desk54@") == {"institute-54": "ready"}


@needs(links=test_everyone_is_reached)
def test_download(links: dict[str, str]) -> None:
    page = amina.get(f"{REGISTER}/institute-0")
    assert page.submit("Save", {"person": "长" * 70}).status == 422
    page.submit("Save", {"person": "=1+1", "phone": "0123"})
    site.publish([{"id": "rice", "listing": {"title": {"en": "Rice"}}}])
    data = amina.get(REGISTER).click("Download the register").body
    sheet = zipfile.ZipFile(io.BytesIO(data)).read("xl/worksheets/sheet1.xml").decode()
    assert "<t>=1+1</t>" in sheet and "<t>0123</t>" in sheet and "<f>" not in sheet
    assert sheet.count("<v>") == len(site.json("members")["members"])  # only the numbers of datasets
    assert sheet.count("<t>Publishing datasets</t>") == 1 and "<t>Invited</t>" in sheet
    assert "<t>Key ready</t>" in sheet and "<t>ready</t>" not in sheet
    assert f"New: 0. Already in the register: {len(links)}. Left out: 1." in desk.upload(data).text
    assert site.sign_in("ben").get(REGISTER, {"download": "yes"}).status == 403


if __name__ == "__main__":
    with Node() as site:
        amina, server = site.sign_in("amina"), MailServer(site.work, "plain")
        site.passkey = appoint(site.dir, "amina", URL)
        desk = Desk(site, amina)
        run_tests(in_order=True)

#!/usr/bin/env python3
"""Changes signed during a key rotation: the warnings, the list, and signing them again."""
import contextlib
import copy
import http.client
import json
import pathlib
import re
import sys
from collections.abc import Iterator

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Site, wait_for  # noqa: E402
from runner import run_tests, using  # noqa: E402
from node_requests import ask  # noqa: E402

WARNING = "key rotation is pending"


class Host(Site):
    others = ("ngo=Water Network,country=MW",)


def publish(site: Site, rows: str, *options: str) -> str:
    (site.work / "in.csv").write_text("id,title\n" + rows.replace(" ", "\n") + "\n")
    return site.fedcat("publish", site.work / "in.csv", *options).stderr


def titles(site: Site) -> dict[str, str]:
    lines = map(json.loads, site.fedcat("export", "--format", "native").stdout.splitlines())
    return {line["id"]: "".join(line["listing"]["title"].values()) for line in lines}


def actions(site: Site, *options: str) -> dict[str, str]:
    return {change["id"]: change["action"] for change in site.json("revoked", *options)["changes"]}


def propose(site: Site) -> None:
    """Propose a rotation that revokes everything after the newest checkpoint."""
    (site.work / "rotation").unlink(missing_ok=True)
    site.fedcat("key", "rotate", "--after", "1000000", "--output", site.work / "rotation")


def adopt(site: Site) -> None:
    site.fedcat("charter", "submit", site.work / "rotation")
    wait_for(lambda: not (site.dir / "member.key.next").exists(), "the new key")
    site.stop_node()
    site.start_node()


def announces(site: Site) -> bool:
    """Whether the node appends an announcement when it has run for an hour."""
    key = site.json("key", "show")["node"]["public"]
    request = {"op": "node-name", "key": key, "role": "publisher", "renew": True, "tell": True}
    return bool(ask(site, request, path="control.sock")["changed"])


@contextlib.contextmanager
def two_people() -> Iterator[dict[str, object]]:
    with Site("--two-people", "yes") as site:
        yield {"site": site}


@contextlib.contextmanager
def hosting() -> Iterator[dict[str, object]]:
    with Host(start=False) as host:
        yield {"host": host}


def test_command(site: Site) -> None:
    assert WARNING not in publish(site, "a,Apples b,Beans c,Marrows d,Marrows e,Eggs")
    propose(site)
    assert WARNING in publish(site, "a,Apricots f,Figs g,Marrows h,Hops")
    publish(site, "a,Avocados")
    assert WARNING in site.fedcat("withdraw", "b", "--reason", "Wrong figures").stderr
    assert WARNING in site.json("withdraw", "h")["warning"]
    site.fedcat("withdraw", "c", "--erase")
    site.fedcat("withdraw", "g", "--erase")
    publish(site, "d,Dates", "--erase-older")
    wanted = titles(site)
    adopt(site)
    assert "b" in titles(site) and not announces(site)
    assert actions(site) == {"a": "publish", "b": "withdraw", "c": "erase", "d": "publish", "f": "publish"}
    text = site.fedcat("status").stdout
    assert "Avocados" in text and "Marrows" not in text, text
    assert "revoked 5 changes" in site.fedcat("doctor", status=None).stdout
    assert "does not match" in site.fedcat("revoked", "--sign", "0123", status=None).stderr
    site.fedcat("revoked", "--sign", site.json("status")["revoked"]["digest"])
    assert titles(site) == wanted and not actions(site)
    assert "Wrong figures" in site.fedcat("show", "nbs/b", status=None).stdout


def test_editor(site: Site) -> None:
    amina, ben = site.sign_in("amina"), site.sign_in("ben")
    site.fedcat("key", "rotate", "--output", site.work / "routine")
    assert {notice.attrs.get("id") for notice in amina.get("/").all(".notice")} <= {"concerns"}
    propose(site)
    for url in ("/", "/member", "/scan"):
        assert amina.get(url).all("#rotation-warning"), url
    review = amina.get("/listing/withdraw?id=a").submit("Review changes", {"reason": "Old"})
    assert review.all("#rotation-warning"), review
    publish(site, "b,Barley")
    site.fedcat("withdraw", "e")
    site.fedcat("withdraw", "f", "--erase")
    wanted = titles(site)
    adopt(site)
    review = amina.get("/").click("Revoked changes").submit("Review changes")
    assert "Two different people" in review.text, review
    review.submit("Submit for approval")
    assert "this source" not in ben.get(review.path).all("#number-hint")[0].text
    progress = ben.get(review.path).form("/publish").submit({"number": "2"})
    result = ben.wait(progress.url, lambda page: not page.path.endswith("/progress"))
    assert titles(site) == wanted and not amina.get("/").all("#revoked"), result


def test_choices(site: Site) -> None:
    propose(site)
    publish(site, "a,Stolen k,Kale l,Leeks")
    publish(site, "b,Stolen l,Lentils", "--release", "b")
    adopt(site)
    publish(site, "a,Almonds")
    site.fedcat("revoked", "k", "--sign", site.json("revoked")["digest"])
    assert actions(site) == {"b": "publish", "l": "publish"}
    site.fedcat("withdraw", "b", "--erase")  # also deletes Lentils, which superseded Leeks
    assert actions(site) == {"l": "uncertain"}
    site.fedcat("revoked", "--sign", site.json("revoked")["digest"], status=4)
    site.fedcat("revoked", "--dismiss", site.json("revoked")["digest"])
    assert not actions(site) and actions(site, "--all") and "l" not in titles(site)
    site.fedcat("audit")


def test_attestation(site: Site) -> None:
    """Without a checkpoint of its own, the new key could never attest."""
    publish(site, "m,Millet")
    assert not announces(site)
    propose(site)
    adopt(site)
    assert announces(site) and not announces(site)


def node_states(site: Site, *keys: str) -> list[str]:
    states = {node["key"]: node["state"] for node in site.json("nodes")["nodes"]}
    return [states.get(key, "unnamed") for key in keys]


def withdrawals(site: Site, *options: str) -> list[str]:
    return [withdrawal["key"] for withdrawal in site.json("revoked", *options)["node_withdrawals"]]


def test_node_keys(site: Site) -> None:
    """A revoked withdrawal makes a node key valid again."""
    keys = first, second, third, earlier, kept, brief = [str(digit) * 64 for digit in range(1, 7)]
    for key in keys[:-1]:
        site.fedcat("key", "delegate", key)
    assert "warning" not in site.json("key", "withdraw", earlier)
    propose(site)
    assert WARNING in site.fedcat("key", "withdraw", first).stderr
    answer = site.json("key", "withdraw", second)
    for key in (first, brief):
        site.fedcat("key", "delegate", key)
    for key in (first, brief, third):
        site.fedcat("key", "withdraw", key)
    adopt(site)
    assert node_states(site, *keys) == ["good", "good", "good", "withdrawn", "good", "unnamed"]
    for command in ("revoked", "status"):
        text = site.fedcat(command).stdout
        assert re.findall(r"fedcat key withdraw (\w+)", text) == [first, second, third], text
        assert "No revoked changes" not in text, text
    assert WARNING in answer["warning"]
    assert "revoked 3 node key withdrawals" in site.fedcat("doctor", status=None).stdout
    assert first[:16] in site.fedcat("health", status=None).stdout.replace(" ", "")
    listed = site.json("revoked")
    assert listed["count"] == 0 and site.json("status")["revoked"] == listed
    assert [withdrawal["amendment"] for withdrawal in listed["node_withdrawals"]] == [5, 5, 5]
    site.fedcat(*listed["node_withdrawals"][0]["command"].split()[1:])
    assert withdrawals(site) == [second, third] and withdrawals(site, third) == [third]
    assert "does not match" in site.fedcat("revoked", "--sign", listed["digest"], status=None).stderr
    text = site.fedcat("revoked", third, "--sign", site.json("revoked")["digest"]).stdout
    assert "Signed 1 revoked change." in text, text
    assert node_states(site, first, second, third) == ["withdrawn", "good", "withdrawn"]
    site.fedcat("revoked", "--dismiss", site.json("revoked")["digest"])
    assert not withdrawals(site) and withdrawals(site, "--all") == [second]

    propose(site)
    publish(site, "n,Nuts")
    site.fedcat("withdraw", "m", "--erase")
    site.fedcat("key", "withdraw", kept)
    adopt(site)
    page = site.sign_in("chen").get("/revoked").submit("Dismiss these changes")
    assert "fedcat revoked" in page.text and withdrawals(site) == [kept], page
    assert site.json("revoked", "--sign", site.json("revoked")["digest"])["signed"] == 3
    assert node_states(site, second, kept) == ["good", "withdrawn"]
    assert "n" in titles(site) and "No revoked changes" in site.fedcat("revoked").stdout


@using(hosting)
def test_hosted(host: Site) -> None:
    ngo = copy.copy(host)
    ngo.dir = host.dir.parent / "ngo"
    host.fedcat("host", "add", "ngo")
    host.start_node()
    host.start_editor()
    address = re.findall(r"http\W+(127\S+)", (host.dir / "addresses").read_text())[0]
    assert WARNING not in publish(ngo, "w,Wells r,Rivers", "--via", f"http://{address}")
    assert "will then be revoked" in ngo.fedcat("key", "rotate", "--output", host.work / "rotation").stdout
    (ngo.dir / "member.key.next").rename(host.work / "next")  # only the host's motion is left to warn
    key = re.findall("[0-9a-f]{64}", host.fedcat("key", "make", "--member", host.work / "other").stdout)[0]
    host.fedcat("charter", "propose", "--rotate", f"ngo={key}", "--online", "--force-new-log")
    assert WARNING in ngo.fedcat("withdraw", "w").stderr
    browser, password = host.visitor(), "a password that is long enough"
    link = host.fedcat("editor", "invite", "amina", "--role", "approver", "--member", "ngo").stdout.strip()
    browser.get(link).submit("Save the password", {"password": password, "repeat": password})
    assert browser.get("/hosted/ngo/").all("#rotation-warning")
    assert not host.sign_in("ben").get("/").all("#rotation-warning")
    (host.work / "next").rename(ngo.dir / "member.key.next")
    host.fedcat("charter", "sign", host.work / "rotation")
    host.fedcat("charter", "submit", host.work / "rotation")
    assert "w" in titles(host) and not actions(host)
    page = browser.get("/hosted/ngo/").click("Revoked changes")
    assert "Wells" in page.submit("Review changes").text
    home = page.submit("Dismiss these changes")
    assert home.status == 200 and not home.all("#revoked"), home
    ngo.fedcat("revoked", "--sign", ngo.json("revoked")["digest"])
    assert titles(host) == {"r": "Rivers"}


def push_warning(site: Site, token: str, title: str) -> str | None:
    """Publish through the write API, and return the warning of its response."""
    addresses = dict(line.split()[:2] for line in (site.dir / "addresses").read_text().splitlines())
    connection = http.client.HTTPConnection(addresses["http"], timeout=60)
    connection.request("PUT", "/api/v1/listings/pushed", json.dumps({"title": {"en": title}}),
                       {"Authorization": f"Bearer {token}", "Content-Type": "application/json"})
    answer = json.load(connection.getresponse())
    connection.close()
    assert "warning" in answer, answer
    return answer["warning"]


@using(hosting)
def test_suspension(host: Site) -> None:
    """Only a vote on the member's own suspension causes the warning."""
    key = "7" * 64
    host.fedcat("charter", "propose", "--suspend", "ngo", "--online")
    assert WARNING not in host.fedcat("key", "delegate", key).stderr
    token = host.fedcat("token", "make", "library").stdout.strip()
    assert push_warning(host, token, "Millet") is None
    host.fedcat("charter", "propose", "--suspend", "nbs", "--online")  # its cut-off will move
    assert push_warning(host, token, "Finger millet") is None
    host.fedcat("charter", "propose", "--suspend", "nbs", "--after", "1000000", "--online")
    assert "suspension" in str(push_warning(host, token, "Pearl millet"))
    assert "suspension" in host.fedcat("key", "withdraw", key).stderr
    assert WARNING in publish(host, "s,Sorghum")
    assert "suspension" in host.json("withdraw", "s")["warning"]
    assert host.sign_in("ben").get("/").all("#suspension-warning")
    assert ask(host, {"op": "members"}, path="control.sock")["rotating"] == []


if __name__ == "__main__":
    run_tests(two_people, in_order=True)

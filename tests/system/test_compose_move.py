#!/usr/bin/env python3
"""A Compose host with 200 companies moves to another machine, directory and domain, in real Docker.

The operator's commands are read from the manual.  MOVE_MEMBERS sets another number of companies.
"""
import json
import os
import re
import urllib.parse

from compose_host import ARCHIVE, FEDCAT, OFFSITE, PEERS, Federation, health, run_scenario
from engine import Machine
from guest import TOP, wait_for
from server import DATA, EDITOR, TlsBrowser, blocks

from client import Browser, Page
from hosted.enrolling import PASSWORD, accept
from hosted.kept_member import REVIEW, publish
from inboxing import FIELDS

NAMES = [f"company-{number}" for number in range(int(os.environ.get("MOVE_MEMBERS", "200")))]
FIRST, LAST = NAMES[0], NAMES[-1]
NEW_DATA, NEW_EDITOR = "data.trade.example", "edit.trade.example"
MANUAL = (TOP / "docs/reference/backup.md").read_text()
SECTION = MANUAL.partition("## Moving to another server")[2].partition("\n## ")[0]
EXPORT, COPY, RESTORE, CONFIRM_EDITOR, START, DELETE = blocks(SECTION)
TABLE = b"route_name,fare_usd\nnorth,7\n"
stewards: dict[str, Browser] = {}
links: dict[str, str] = {}
before: dict[str, str] = {}


def describe(name: str, listing: str) -> Page:
    return stewards[name].get(f"/hosted/{name}/listing/new").submit(
        REVIEW, {"id": listing, "/title/en": f"{listing} of {name}", "/terms/access": "request"})


def visit(host: Machine, url: str) -> Page:
    """Follow a link, also if it redirects to another host name."""
    page = TlsBrowser(host, urllib.parse.urlsplit(url).netloc).get(url, follow=False)
    return visit(host, urllib.parse.urljoin(url, page.headers["Location"])) if 300 < page.status < 400 else page


def press_button(host: Machine, portal: str, name: str) -> tuple[str, Page]:
    """Return the host name in a listing's request button, and the form to which it leads."""
    page = visit(host, f"https://{portal}/listing/{name}/sales")
    [url] = {href for a in page.all("a") if "/request?" in (href := a.attrs.get("href", ""))}
    form = visit(host, url)
    assert form.status == 200 and "Send the request" in form.text, form
    return urllib.parse.urlsplit(url).netloc, form


def send(form: Page, institution: str) -> Page:
    terms = {key: text for key, text in (("category", "research"), ("accept", "yes")) if f'name="{key}"' in form.html}
    return form.submit("Send the request", FIELDS | terms | {"institution": institution})


def stored(host: Machine) -> dict[str, str]:
    """The checksums of the kept keys and the companies' files, and the listings of a stopped host."""
    run = "docker compose run --rm --no-deps -T --entrypoint"
    return {"files": host.run(f"{run} find backup custody editor/hosted -type f -exec sha256sum {{}} + | sort -k 2"),
            "listings": host.run(f"{run} fedcat backup export --format native")}


def test_companies_join_and_publish(federation: Federation) -> None:
    federation.install()
    federation.add_peers()
    host = federation.host
    invitations = host.run("docker compose exec -T node sh -e", "".join(
        f"fedcat host invite {name}={name.title()},country=KE --user {name}@example.org --json\n"
        for name in NAMES).encode())
    for name, line in zip(NAMES, invitations.splitlines(), strict=True):
        page = accept(TlsBrowser(host, EDITOR), json.loads(line)["link"])
        assert page.submit("Let your host keep the key").status == 200
        stewards[name] = page.browser
    federation.admit(host.run(f"{FEDCAT} host request"))
    for name in NAMES:
        stewards[name].wait(f"/hosted/{name}/key", lambda now: "/key/ready" in now.html).form("/key/ready").submit()
        publish(describe(name, "sales"))


def test_changes_after_the_last_upload(federation: Federation) -> None:
    federation.upload()
    host, base = federation.host, f"/hosted/{FIRST}"
    links["status"] = f"https://{DATA}" + send(press_button(host, DATA, FIRST)[1], "Hill College").url
    stewards[FIRST].get(f"{base}/inbox").click("sales of").submit("Grant access", {"message": "Room 7"})
    links["draft"] = describe(FIRST, "unfinished").path
    page = stewards[FIRST].get(f"{base}/listing/file").submit("Upload", files={"file": ("fares.csv", TABLE)})
    publish(page.submit(REVIEW, {"id": "fares", "/terms/access": "open",
                                 "/license": "https://creativecommons.org/licenses/by/4.0/"}))
    listing = json.loads(host.run(f"{FEDCAT} show {FIRST}/fares --json"))["listing"]
    links["file"] = listing["distribution"][0]["downloadURL"]


def test_move(federation: Federation) -> None:
    old, network = federation.host, federation.network
    old.run(EXPORT)
    before.update(stored(old))
    assert before["files"].count("custody/") == len(NAMES) and before["listings"].count("sales of") == len(NAMES)

    new = network.add_machine()
    network.point("new.example", new)
    new.put("/root/.ssh/authorized_keys", old.run("ssh-keygen -qN '' -f ~/.ssh/id_ed25519 -t ed25519; "
                                                  "cat ~/.ssh/id_ed25519.pub").encode())
    new.run("mkdir -p /run/sshd; /usr/sbin/sshd")
    old.run("ssh-keyscan new.example >~/.ssh/known_hosts\n" + COPY.replace("NEW", "new.example"))
    print(new.run(f"docker load -i /media/caddy.tar; docker load -i /media/{ARCHIVE}\n{RESTORE}"))
    new.home = re.findall(r"cd (\S+)", RESTORE)[0]
    assert stored(new) == before

    for domain in "moh.example", "trade.example":
        network.point(domain, new)
    new.run("sed -i '/_HOST=/s/moh.example/trade.example/' .env")
    print(new.run(CONFIRM_EDITOR + START))
    federation.old_host, federation.host = old, new
    wait_for("the host",
             lambda: new.succeeds(f"curl -f --fail-early https://{{{DATA},{NEW_DATA},{NEW_EDITOR}}}/healthz"))
    wait_for("the confirmation", lambda: json.loads(new.run(f"{FEDCAT} status --json"))["signing"]["confirmed"])


def test_nobody_is_restricted(federation: Federation) -> None:
    for name in NAMES:
        page = TlsBrowser(federation.host, NEW_EDITOR).get(f"/hosted/{name}/sign-in")
        home = page.submit("Sign in with a password", {"name": f"{name}@example.org", "password": PASSWORD})
        assert home.path == f"/hosted/{name}/" and not home.all("#host-restored"), home
        stewards[name] = home.browser
    members = json.loads(federation.host.run(f"{FEDCAT} host --json"))["members"]
    assert len(members) == len(NAMES) and not any("restored" in one["custody"] for one in members)
    assert json.loads(federation.host.run(f"{FEDCAT} editor confirm --all --json")) == {"accounts": 0}


def test_nothing_is_lost(federation: Federation) -> None:
    host = federation.host
    assert "Room 7" in visit(host, links["status"]).text and visit(host, links["file"]).body == TABLE
    publish(stewards[FIRST].get(links["draft"]))
    for peer in PEERS:
        def ask(words: str) -> str:
            return federation.outside.run(f"docker exec {peer} fedcat {words}")

        wait_for("the draft", lambda: "unfinished of" in ask("export --format native"))
        wait_for("the host's new inbox", lambda: f"https://{NEW_DATA}/requests" in ask("member show moh --json"))
        assert DATA not in ask("member show moh --json")


def test_request_buttons(federation: Federation) -> None:
    """They use the old name until their company has published again."""
    host = federation.host
    for name in NAMES[1:]:
        assert press_button(host, NEW_DATA, name)[0] == DATA
    send(press_button(host, NEW_DATA, LAST)[1], "Vale College")
    for name in NAMES[1:]:
        publish(describe(name, "costs"))
    for name in NAMES:
        assert press_button(host, NEW_DATA, name)[0] == NEW_DATA
    send(press_button(host, NEW_DATA, LAST)[1], "Lake College")
    inbox = stewards[LAST].get(f"/hosted/{LAST}/inbox").text
    assert "Vale College" in inbox and "Lake College" in inbox, inbox


def test_backups_continue(federation: Federation) -> None:
    host = federation.host
    federation.upload()
    assert "can be restored" in host.run(f"{OFFSITE} try") and NEW_DATA in host.run(f"{OFFSITE} sheet")
    assert health(host).startswith("ok"), health(host)
    print(host.run(f"{FEDCAT} doctor"))
    old = federation.old_host
    old.run("docker compose run --rm --no-deps --entrypoint rm backup -f council-spare.key; rm -f council-spare.key")
    print(old.run(DELETE, b"doctor passes\n"))
    assert not old.run("find . /var/lib/docker/volumes -name custody.key -o -name '*.tar' -o -name .env "
                       "-o -name backup-secret -o -name passphrase -o -name mail-password")


run_scenario(None)

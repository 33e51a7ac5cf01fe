#!/usr/bin/python3
"""The usual federation in real Docker: a Compose host, hosted companies with kept keys, and two other nodes.

The operator's commands are read from the manual and the recovery sheet.  The host is installed with encrypted keys,
lost with all its files, and recovered on a new machine.  Then the old machine starts again.
"""
import asyncio
import http.client
import http.server
import json
import re
import sys
import threading
from pathlib import Path

import images
from engine import GATEWAY, Machine, Network
from guest import TOP, wait_for
from server import DATA, EDITOR, NODE, TlsBrowser, blocks

sys.path.append(str(TOP / "tests/semantic"))
import smtp  # noqa: E402
from built_in import fetch_model  # noqa: E402
from client import Browser  # noqa: E402
from hosted.enrolling import PASSWORD, accept  # noqa: E402
from hosted.kept_member import REVIEW, publish  # noqa: E402
from inboxing import FIELDS  # noqa: E402
from runner import run_tests  # noqa: E402

MANUAL = (TOP / "docs/reference/containers.md").read_text()
IMAGE, ARCHIVE = (re.findall(pattern, MANUAL)[0] for pattern in (r"localhost/fedcat:\S+", r"fedcat-\S+\.tar"))
SERVICES = {"node", "editor", "harvester", "scanner", "links", "backup", "offsite", "caddy"}
PEERS = {"north": 7421, "south": 7422}
OPERATOR, SITE, TITLE = "operator@moh.example", "data.ferries.example", "Health & $5 data"
FEDCAT, OFFSITE = "docker compose exec -T node fedcat", "docker compose exec offsite fedcat-offsite"
CREDENTIALS = "RESTIC_REST_USERNAME=moh\nRESTIC_REST_PASSWORD=storage p@ss/word\n"
SETTINGS = f"""MAIL_SERVER=smtps://mail.services.example
MAIL_USER={smtp.USER}
BACKUP_TO=rest:http://storage.services.example:8000/moh
TLS=internal
OPERATOR_EMAIL={OPERATOR}
FEDCAT_SITE_TITLE='{TITLE}'
FEDCAT_EDITOR_OPERATOR_EMAIL_DELAY=1
"""


def manual(words: str) -> str:
    """The first code block with these words."""
    return next(block for block in blocks(MANUAL) if words in block)


def task(name: str) -> str:
    """A command from the table of tasks."""
    return "docker compose " + re.findall(rf"\| {name}.*? \| `(.*?)`", MANUAL)[0]


class Federation:
    """The machine `outside` builds the image and runs the other nodes."""

    host: Machine
    old_host: Machine
    sheet = passphrase = request_url = ""

    def __init__(self, network: Network, outside: Machine) -> None:
        self.network, self.outside = network, outside
        self.titles: list[str] = []
        mail = self.mail = smtp.MailServer(network.media, "smtps")
        mail.tls.load_cert_chain(network.media / "services.crt", network.media / "services.key")
        asyncio.run_coroutine_threadsafe(mail.loop.create_server(mail.connect, GATEWAY, 465, ssl=mail.tls),
                                         mail.loop).result()
        self.storage = network.media / "storage"
        user, password = re.findall("=(.*)", CREDENTIALS)
        network.spawn("rclone", "serve", "restic", "--config=", f"--addr={GATEWAY}:8000", f"--user={user}",
                      f"--pass={password}", self.storage)

    def new_host(self) -> Machine:
        self.host = self.network.add_machine()
        self.host.run(f"cd /media; docker load -i caddy.tar; {manual('docker load').splitlines()[0]}")
        for domain in "moh.example", SITE:
            self.network.point(domain, self.host)
        return self.host

    def await_host(self) -> None:
        wait_for("the host", lambda: self.host.succeeds(f"curl -f --fail-early https://{{{DATA},{EDITOR}}}/healthz"))

    def take_mail(self, address: str, words: str) -> str:
        while words not in (body := self.mail.take(address)[1]):
            pass
        return body

    def admit(self, request: str) -> None:
        self.host.run(task("Admit a member").replace("<FILE", ""), request.encode())

    def add_company(self, name: str) -> None:
        user = f"{name}@example.org"
        invitation = self.host.run(f"{FEDCAT} host invite {name}={name.title()},country=KE --user {user} --json")
        page = accept(TlsBrowser(self.host, EDITOR), json.loads(invitation)["link"])
        assert page.submit("Let your host keep the key").status == 200
        self.admit(self.host.run(f"{FEDCAT} host request {name}"))
        page.browser.wait(f"/hosted/{name}/key", lambda now: "/key/ready" in now.html).form("/key/ready").submit()

    def steward(self, name: str) -> Browser:
        page = TlsBrowser(self.host, EDITOR).get(f"/hosted/{name}/sign-in")
        return page.submit("Sign in with a password", {"name": f"{name}@example.org", "password": PASSWORD}).browser

    def publish(self, company: str, title: str) -> None:
        """Describe a closed dataset, and wait until all nodes have it."""
        wait_for("the confirmation of the log",
                 lambda: json.loads(self.host.run(f"{FEDCAT} status --json"))["signing"]["confirmed"])
        page = self.steward(company).get(f"/hosted/{company}/listing/new")
        publish(page.submit(REVIEW, {"id": title.split()[0].lower(), "/title/en": title, "/terms/access": "request"}))
        self.titles.append(title)
        self.host.expect(*self.titles)
        for peer in PEERS:
            wait_for(peer, lambda: title in self.outside.run(f"docker exec {peer} fedcat export --format native"))

    def snapshots(self) -> set[Path]:
        return set(self.storage.glob("moh/snapshots/*"))

    def upload(self) -> None:
        """Make the next backup now instead of in 15 minutes, and wait until the service has uploaded it."""
        time = self.host.run("""docker compose exec backup flock /backup/offsite sh -ec \
            'fedcat backup /backup/offsite/latest >&2; cat /backup/offsite/latest/backup'""").strip()
        wait_for("the upload", lambda: f"Uploaded the backup of {time}" in self.host.run("docker compose logs offsite"))


class StalledStorage(http.server.BaseHTTPRequestHandler):
    """Forwards requests to the storage, but never answers an upload of data."""

    def do_GET(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if self.command == "POST" and "/data/" in self.path:
            self.rfile.read()
            return
        storage = http.client.HTTPConnection(GATEWAY, 8000)
        storage.request(self.command, self.path, body, {**self.headers, "Connection": "close"})
        with storage.sock, storage.sock.makefile("rb") as response:
            self.wfile.write(response.read())

    do_DELETE = do_HEAD = do_POST = do_GET


def health(machine: Machine) -> str:
    return " ".join(machine.execute(f"{FEDCAT} health 2>&1").stdout.decode().split())


def search_by_meaning(machine: Machine, url: str) -> None:
    """An Italian query finds an English listing that has none of its words."""
    search, link = f"curl -fG {url}/ -d q=vaccinazioni+dei+bambini", "/immunisation-coverage"
    wait_for("a result by meaning", lambda: link.encode() in machine.execute(search).stdout)
    assert link not in machine.run(f"{search} -d semantic=no")


def test_single_container(federation: Federation) -> None:
    machine = federation.outside
    container = machine.run(manual(" trial").splitlines()[1].replace("docker run", "docker run -d"))
    search_by_meaning(machine, "http://localhost:7480")
    machine.run(f"docker stop {container}")


def test_installation(federation: Federation) -> None:
    assert len(re.findall(r"(?m)^\d+\. ", MANUAL)) <= 8
    host = federation.new_host()
    host.run(manual("compose | tar"))
    lines = {line.partition("=")[0]: line for line in (manual("PORTAL_HOST=") + SETTINGS).splitlines(keepends=True)}
    host.put(".env", "".join(lines.values()).encode())
    host.put("mail-password", smtp.PASSWORD.encode())
    host.put("backup-secret", CREDENTIALS.encode())
    host.run(manual(">passphrase"))
    print(log := host.run(manual("up -d")))
    federation.sheet, federation.passphrase = host.run(manual("fedcat-offsite sheet")), host.run("cat passphrase")
    assert federation.snapshots()
    assert not host.run("docker compose config --quiet 2>&1")
    host.run(manual("council-spare.key"))
    federation.await_host()
    host.accept(re.findall(r"https://\S+/invitation/\S+", log)[0])
    host.sign_in()
    assert [host.visitor.get(path).status for path in ("/metrics", "/operator", "/link")] == [404, 404, 426]


def test_other_nodes_join(federation: Federation) -> None:
    machine = federation.outside
    for name, port in PEERS.items():
        machine.run(f"""docker run -d --name {name} -v {name}:{NODE} -e FEDCAT_JOIN=https://{DATA} -p {port}:7420 \
            -e FEDCAT_JOIN_AS={name}={name.title()},country=UG -e FEDCAT_ADDRESS={machine.address}:{port} {IMAGE}""")
    for name in PEERS:
        wait_for("the request", lambda: machine.succeeds(f"docker exec {name} test -s joining"))
        federation.admit(machine.run(f"docker exec {name} cat joining"))


def test_companies_publish(federation: Federation) -> None:
    host = federation.host
    host.publish("clinics")
    federation.titles.append("clinics")
    for name, title in ("ferries", "Passengers on each ferry route"), ("mills", "Flour prices"):
        federation.add_company(name)
        federation.publish(name, title)
    steward = federation.steward("ferries")
    form = host.visitor.get("/requests/hosted/ferries/request", {"id": "passengers"})
    terms = {key: text for key, text in (("category", "research"), ("accept", "yes")) if f'name="{key}"' in form.html}
    federation.request_url = form.submit("Send the request", FIELDS | terms).url
    steward.get("/hosted/ferries/inbox").click("Passengers").submit("Grant access", {"message": "Room 7"})


def test_own_domain(federation: Federation) -> None:
    federation.steward("ferries").get("/hosted/ferries/member").submit("Publish the details", {"site": SITE})
    federation.host.run(f"echo MEMBER_SITES=ferries={SITE} >>.env; docker compose down; docker compose up -d")
    federation.await_host()
    wait_for(SITE, lambda: b"Passengers" in federation.host.execute(f"curl https://{SITE}").stdout)


def test_services_and_secrets(federation: Federation) -> None:
    host = federation.host
    rows = host.run("""docker inspect $(docker ps -q) \
        -f '{{index .Config.Labels "com.docker.compose.service"}} {{.State.Pid}} {{.RestartCount}}'""").splitlines()
    roots = {name: f"/proc/{pid}/root" for name, pid, restarts in map(str.split, rows) if restarts == "0"}
    assert set(roots) == SERVICES, rows
    for name in SERVICES - {"caddy"}:
        found = host.run(f"find {roots[name]}{NODE} -name '*.key' -o -name control.sock")
        assert bool(found) == (name in ("node", "backup")), (name, found)
    for path in "/backup/???/member.key", f"{NODE}/link-check/link-report", f"{NODE}/scan/status":
        wait_for(path, lambda: host.succeeds(f"ls {roots['backup']}{path}"))
    for key in "member.key", "custody.key":
        assert "encrypted" in host.run(f"cat {roots['node']}{NODE}/{key}").lower()
    host.run("docker compose up -d --wait")
    assert all(name.startswith("fedcat-member_") for name in host.run("docker volume ls -q").split())
    for secret in federation.passphrase.strip(), *re.findall("PASSWORD=(.*)", host.run("cat backup-secret")):
        result = host.execute("grep -rlFf - /var/lib/docker/{volumes,containers}", secret.encode())
        assert not result.stdout, result


def test_proxy_variables(federation: Federation) -> None:
    """They come from both .env and Docker's own settings."""
    host, url = federation.host, "http://proxy.services.example"
    host.put("/root/proxied/config.json", json.dumps({"proxies": {"default": {"httpsProxy": url}}}).encode())
    output = host.run(f"""echo http_proxy={url} | cat .env - >proxied/env
        DOCKER_CONFIG=proxied docker compose --env-file proxied/env run --rm --no-deps --entrypoint env offsite""")
    assert {f"https_proxy={url}", f"http_proxy={url}"} <= set(output.split()), output


def test_drill(federation: Federation) -> None:
    assert "can be restored" in federation.host.run(f"{OFFSITE} try")
    federation.upload()
    federation.publish("mills", "Wheat deliveries")  # only the peers can return this


def test_recovery(federation: Federation) -> None:
    """The new machine gets nothing of the old one but the sheet and the passphrase."""
    federation.old_host = federation.host
    federation.old_host.cut_power()
    print(sheet := federation.sheet)
    assert 0 < len(re.findall(r"(?m)^\d+\. ", sheet)) <= 5
    host = federation.new_host()
    secret, *commands = blocks(sheet)
    host.put("backup-secret", secret.encode())
    host.put("passphrase", federation.passphrase.encode())
    print(host.run("exec 2>&1\n" + "".join(commands)))
    federation.await_host()
    host.expect(*federation.titles)
    federation.publish("ferries", "Fuel use")


def test_settings_survive_a_second_start(federation: Federation) -> None:
    host = federation.host
    host.run("docker compose down; docker compose up -d")
    federation.await_host()
    host.sign_in()
    assert TITLE in host.visitor.get("/").root.text
    assert "Room 7" in host.visitor.get(federation.request_url).text
    site = TlsBrowser(host, SITE).get("/")
    assert "Fuel use" in site.text and "Flour" not in site.text, site
    host.run(task("Invite a user").replace("NAME", "grace@moh.example"))
    federation.take_mail("grace@moh.example", f"https://{EDITOR}/invitation/")
    federation.add_company("port")
    federation.publish("port", "Cargo handled")
    federation.upload()
    assert "can be restored" in host.run(f"{OFFSITE} try")


def test_old_host_returns(federation: Federation) -> None:
    old, snapshots = federation.old_host, federation.snapshots()
    old.boot()
    wait_for("the old host's alert", lambda: "take-over" in health(old))
    assert f"{OFFSITE} take-over" in " ".join(federation.take_mail(OPERATOR, "take-over").split())
    refused = old.execute(f"{FEDCAT} publish -", b'{"id": "late", "listing": {"title": {"en": "Late"}}}')
    assert refused.returncode == 4, refused
    assert federation.snapshots() == snapshots
    old.cut_power()
    federation.publish("mills", "Bran sales")
    federation.upload()
    reports = [federation.outside.run(f"docker exec {name} fedcat health") for name in PEERS]
    for report in health(federation.host), *reports:
        assert report.startswith("ok") and not re.search("fork|take-over|sole-copy", report), report


def test_lost_volume(federation: Federation) -> None:
    host = federation.host
    host.run(f"{task('Back up before')}; docker compose down; docker volume rm fedcat-member_node")
    refused = host.execute("docker compose run --rm setup")
    assert refused.returncode == 2 and b"restore /backup/manual" in refused.stderr, refused
    host.run(re.findall(r"docker compose run .*", refused.stderr.decode())[0] + "; docker compose up -d")
    federation.await_host()
    federation.publish("ferries", "Crew lists")


def test_search_by_meaning(federation: Federation) -> None:
    """This needs at least 20 listings."""
    federation.host.run(f"{FEDCAT} publish -", (TOP / "tools/demo-data/health.csv").read_bytes())
    search_by_meaning(federation.host, f"https://{DATA}")


def test_stalled_repository(federation: Federation) -> None:
    """The node starts, and neither the interrupted check nor a stopped upload leaves a lock."""
    server = http.server.ThreadingHTTPServer((GATEWAY, 0), StalledStorage)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    host, locks = federation.host, federation.storage / "moh/locks"
    host.run(f"docker compose down; sed -i s/:8000/:{server.server_port}/ .env; docker compose up -d editor caddy")
    assert "did not finish" in (log := host.run("docker compose logs setup")) and "FAILED" not in log, log
    assert not list(locks.iterdir())
    federation.await_host()
    host.run("docker compose up -d --no-deps offsite")
    wait_for("the upload's lock", lambda: list(locks.iterdir()))
    host.run("docker compose down")
    assert not list(locks.iterdir())


def main() -> None:
    system, model = images.base_system(), fetch_model()
    with Network() as network:
        outside = network.add_machine()
        images.import_bases(outside, system)
        images.build(outside, IMAGE, model)
        outside.run(f"docker save -o /media/{ARCHIVE} {IMAGE}")
        try:
            run_tests(federation=Federation(network, outside), in_order=True)
        except Exception:
            for machine in network.machines:
                if machine.process:
                    print(machine.run("docker ps -a --format '{{.Names}}' | xargs -rtn 1 docker logs -n 20 2>&1"))
            raise


if __name__ == "__main__":
    main()

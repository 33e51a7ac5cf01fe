"""A Compose host in real Docker, installed with the commands of the manual, and its federation."""
import asyncio
import json
import re
import sys
from pathlib import Path

import images
from engine import GATEWAY, Machine, Network
from guest import TOP, wait_for
from server import DATA, EDITOR, NODE, TlsBrowser, blocks

sys.path.append(str(TOP / "tests/editor"))
import smtp  # noqa: E402
from client import Browser  # noqa: E402
from hosted.enrolling import PASSWORD, accept  # noqa: E402
from hosted.kept_member import REVIEW, publish  # noqa: E402
from runner import run_tests  # noqa: E402

MANUAL = (TOP / "docs/reference/containers.md").read_text()
IMAGE, ARCHIVE = (re.findall(pattern, MANUAL)[0] for pattern in (r"localhost/fedcat:\S+", r"fedcat-\S+\.tar"))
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

    def install(self) -> None:
        host = self.new_host()
        host.run("mkdir host")
        host.home += "/host"
        host.run(manual("compose | tar"))
        settings = manual("PORTAL_HOST=") + manual("OFFICERS=") + SETTINGS
        lines = {line.partition("=")[0]: line for line in settings.splitlines(True)}
        host.put(".env", "".join(lines.values()).encode())
        host.put("mail-password", smtp.PASSWORD.encode())
        host.put("backup-secret", CREDENTIALS.encode())
        host.run(manual(">passphrase"))
        print(log := host.run(manual("up -d")))
        self.sheet, self.passphrase = host.run(manual("fedcat-offsite sheet")), host.run("cat passphrase")
        assert self.snapshots()
        assert not host.run("docker compose config --quiet 2>&1")
        host.run(manual("council-spare.key"))
        self.await_host()
        host.accept(re.findall(r"https://\S+/invitation/\S+", log)[0])
        host.sign_in()

    def add_peers(self) -> None:
        machine = self.outside
        for name, port in PEERS.items():
            machine.run(f"""docker run -d --name {name} -v {name}:{NODE} -e FEDCAT_JOIN=https://{DATA} -p {port}:7420 \
                -e FEDCAT_JOIN_AS={name}={name.title()},country=UG \
                -e FEDCAT_ADDRESS={machine.address}:{port} {IMAGE}""")
        for name in PEERS:
            wait_for("the request", lambda: machine.succeeds(f"docker exec {name} test -s joining"))
            self.admit(machine.run(f"docker exec {name} cat joining"))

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


def health(machine: Machine) -> str:
    return " ".join(machine.execute(f"{FEDCAT} health 2>&1").stdout.decode().split())


def run_scenario(model: Path | None) -> None:
    """Build the image, and run the tests of the main script in order."""
    system = images.base_system()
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

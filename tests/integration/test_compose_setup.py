#!/usr/bin/env python3
"""The setup of member/compose.yaml applies .env, checks the repository, and is recovered from its sheet.

Each command gets its service's variables, and directories instead of mounts.  The stage "system" uses real Docker.
"""
import http.server
import io
import json
import os
import re
import shlex
import shutil
import socket
import subprocess
import sys
import tarfile
import tempfile
import threading
from pathlib import Path

import yaml
from bucket import Bucket

sys.path.append(str(Path(__file__).resolve().parents[1] / "editor"))
from runner import run_tests  # noqa: E402
from smtp import PASSWORD, USER, MailServer  # noqa: E402
from usual import repository  # noqa: E402

SOURCE = Path(__file__).resolve().parents[2] / "tools/container"
COMPOSE = yaml.safe_load((SOURCE / "member/compose.yaml").read_text())
WORK = tempfile.TemporaryDirectory()
CLOSED = socket.socket()  # refuses connections
CLOSED.bind(("127.0.0.1", 0))
MAIL = {"MAIL_SERVER": f"smtp://127.0.0.1:{CLOSED.getsockname()[1]}", "MAIL_FROM": "data@sec.invalid",
        "MAIL_USER": "data", "MAIL_PASSWORD_FILE": "./mail-password"}
HOSTS = {"PORTAL_HOST": "data.sec.invalid", "EDITOR_HOST": "edit.sec.invalid"}
FOUNDER = HOSTS | {"MEMBER": "sec=The People's Secretariat,country=KE", "ADMIN": "amina", "CREATE": "Trade"}


class Machine:
    def __init__(self, env: dict[str, str]) -> None:
        self.env, self.top = dict(env), Path(tempfile.mkdtemp(dir=WORK.name))
        self.node, self.latest = self.top / "node", self.top / "backup/offsite/latest"
        self.node.mkdir()
        self.latest.parent.mkdir(parents=True)
        (self.top / "bin").mkdir()

    def expand(self, match: re.Match[str]) -> str:
        name, sign, text = match.groups()
        return self.env.get(name, "") and text if sign == "+" else self.env.get(name) or text

    def execute(self, *command: object, status: int = 0, stdin: str = "") -> subprocess.CompletedProcess[bytes]:
        env = self.env | {
            name: re.sub(r"\$\{(\w+):([-+?])([^}]*)\}", self.expand, text).replace("/run/secrets", str(self.top))
            for name, text in COMPOSE["services"]["setup"]["environment"].items() if text is not None}
        env |= {"PATH": f"{self.top}/bin:{os.environ['top_builddir']}:{SOURCE}:/usr/bin:/bin", "HOME": str(self.top),
                "FEDCAT_DIR": str(self.node), "BACKUP_DIR": f"{self.top}/backup", "SECRETS_DIR": str(self.top),
                "OFFSITE_SETTINGS": f"{self.top}/backup-secret", "RESTIC_CACHE_DIR": f"{self.top}/cache"}
        done = subprocess.run([str(word) for word in command], env=env, cwd=self.top, capture_output=True,
                              input=stdin.encode())
        assert done.returncode == status, done
        return done

    def run(self, *command: object, status: int = 0) -> str:
        done = self.execute(*command, status=status)
        return (done.stdout + done.stderr).decode()

    def up(self, status: int = 0, **changes: str | None) -> str:
        self.env = {name: text for name, text in (self.env | changes).items() if text is not None}
        return " ".join(self.run("setup-member", status=status).split())

    def settings(self) -> dict[str, str]:
        return dict(re.findall(r"(?m)^(\S+) = (.*)", self.run("cat", "node/config", "node/editor/config")))

    def extract(self, *arguments: str, stdin: str = "") -> None:
        output = self.execute("fedcat-container", *arguments, stdin=stdin).stdout
        private = {"mail-password": (10001, 0o600), ".env": (0, 0o600), "retire": (0, 0o755),
                   "rollback": (0, 0o755)}
        with tarfile.open(fileobj=io.BytesIO(output)) as archive:
            for item in archive:
                assert (item.uid, item.mode) == private.get(item.name, (0, 0o644))
                (self.top / item.name).write_bytes(archive.extractfile(item).read())
        self.env = dict(word.split("=", 1) for word in shlex.split((self.top / ".env").read_text(), comments=True))


def test_settings() -> None:
    host = Machine(FOUNDER)
    assert "CUSTODY: 'maybe' is not valid" in host.up(2, CUSTODY="maybe")
    output = host.up(CUSTODY="on", MEMBER_SITES="sec=own.invalid", FEDCAT_SITE_TITLE="Trade data", FEDCAT_TITEL="x",
                     FEDCAT_EDITOR_MAIL_RATE="7", OFFICERS="omar@sec.invalid")
    assert "FEDCAT_TITEL in .env is ignored" in output and "docker compose exec node fedcat member" in output, output
    kept = {"custody": "on", "member-sites": "sec=own.invalid"}
    assert host.settings().items() >= (kept | {"site-title": "Trade data", "mail-rate": "7"}).items()
    assert "\nown.invalid {" in (host.node / "proxy-sites/members.caddy").read_text()
    assert "ferries is not a member" in host.up(2, MEMBER_SITES="ferries=own.invalid", FEDCAT_TITEL=None)
    assert "is a host name of the catalogue" in host.up(2, MEMBER_SITES="sec=edit.sec.invalid")

    host.run("fedcat", "charter", "officer", "remove", "omar@sec.invalid")
    with (host.node / "config").open("a") as config:
        config.write("retention-days = 40\n")
    assert "omar" not in host.up(CUSTODY=None, MEMBER_SITES=None, FEDCAT_SITE_TITLE=None, CONTACT="a@sec.invalid")
    assert host.settings().items() >= (kept | {"retention-days": "40", "operator-contact": "a@sec.invalid"}).items()
    (host.node / "site/imprint.txt").write_text("Secretariat")
    host.up(CONTACT=None, MEMBER_SITES="", FEDCAT_SITE_IMPRINT="imprint.txt")
    assert host.settings()["site-imprint"] == "imprint.txt"
    assert not {"site-title", "contact", "member-sites"} & set(host.settings())
    assert "own.invalid" not in (host.node / "proxy-sites/members.caddy").read_text()


def test_names() -> None:
    host = Machine(FOUNDER)
    for name, text in HOSTS.items():
        output = host.up(2, **HOSTS | {name: "https://" + text})
        assert f"{name}: 'https://{text}' is not valid; expected a host name" in output, output
    host.up(**HOSTS)
    for name, text in ("CREATE", "Commerce"), ("MEMBER", "other=Other,country=KE"), ("FEDERATION", 64 * "a"):
        assert f"remove {name} from .env" in host.up(4, **FOUNDER | {name: text})
    host.run("fedcat", "charter", "propose", "--name", "Commerce", "--rename", "sec=Office, East")
    output = host.up(FEDERATION=None)
    assert 'sec in "Commerce"' in output and "MEMBER" not in output, output
    assert "propose --rename 'sec=New Office'" in host.up(MEMBER="sec=New Office,country=KE", CREATE=None)
    assert "MEMBER" not in host.up(MEMBER="sec=Office, East,country=KE")


def test_wrong_mail_password_and_lost_links() -> None:
    host = Machine(FOUNDER | MAIL | {"OFFICERS": "omar@sec.invalid"})
    mail, doctor = MailServer(host.top), ("fedcat", "doctor", "--mail", "a@sec.invalid")
    shutil.copy(mail.certificate, host.top / "mail-ca")
    (host.top / "mail-password").write_text("wrong")
    output = host.up(MAIL_SERVER=mail.url, MAIL_USER=USER, MAIL_CA_FILE="./mail-ca")
    assert "docker compose down docker compose up -d docker compose exec node fedcat doctor --mail" in output, output
    assert "print another" not in output, output
    (host.top / "mail-password").write_text(PASSWORD)
    assert re.search("535.*MAIL_USER.*MAIL_PASSWORD_FILE.*compose down.*compose up -d", host.run(*doctor, status=1))
    output, users = host.run("setup-member"), host.run("fedcat", "editor", "users", "--json")
    host.run(*doctor)

    commands = re.findall(r"exec node (fedcat .* (?:invite|add) .*)", output)
    links = [re.findall(r"\.invalid/(\w+)/", host.run(*shlex.split(command))) for command in commands]
    assert links == [["invitation"], ["invitation"], ["council"]], output
    role = re.compile(r'"role":"\w+"')
    assert role.findall(host.run("fedcat", "editor", "users", "--json")) == role.findall(users)


def test_corrected_admin() -> None:
    host = Machine(FOUNDER | MAIL | {"ADMIN": "omar@typo.invalid", "OFFICERS": "omar@typo.invalid"})
    (host.top / "mail-password").write_text(PASSWORD)

    def roles() -> dict[str, str]:
        users = json.loads(host.run("fedcat", "editor", "users", "--json"))["users"]
        return {one["name"]: one["role"] for one in users}

    host.up()
    output = host.up(ADMIN="omar@sec.invalid", OFFICERS="omar@sec.invalid")
    assert "was cancelled" in output and "Sign in as omar@sec.invalid" in output, output
    assert roles() == {"omar@sec.invalid": "admin"} and host.settings()["operator-email"] == "omar@sec.invalid"
    assert "typo" not in host.run("fedcat", "charter", "officer", "list")
    assert "Sign in as" not in host.up(ADMIN="Omar@sec.invalid")
    assert "still invited through OFFICERS" in host.up(ADMIN="amina@sec.invalid")
    assert roles() == {"omar@sec.invalid": "editor", "amina@sec.invalid": "admin"}

    host.run("fedcat", "editor", "invite", "amina@sec.invalid", "--proxy")  # which makes the account active
    assert "fedcat editor remove amina@sec.invalid" in host.up(ADMIN="grace")
    assert roles() == {"omar@sec.invalid": "editor", "amina@sec.invalid": "admin", "grace": "admin"}
    host.run("fedcat", "editor", "remove", "grace")
    host.up()
    assert "grace" not in roles()


def test_passphrase() -> None:
    host = Machine(FOUNDER)
    host.up()
    (host.top / "passphrase").write_text("the first passphrase\n")
    assert "Encrypted the keys" in host.up(PASSPHRASE_FILE="./passphrase")
    host.run("fedcat", "key", "make", "node/custody.key", "--member")  # as release 0.8.0 left it
    assert "Encrypted custody.key" in host.up() and "encrypted" in (host.node / "custody.key").read_text()
    key = (host.node / "member.key").read_text()
    assert "encrypted" in key
    (host.top / "passphrase").write_text("another passphrase\n")
    assert "correct PASSPHRASE_FILE" in host.up(2)
    assert "set PASSPHRASE_FILE" in host.up(4, PASSPHRASE_FILE=None)
    shutil.rmtree(host.node / "container")  # as in version 0.7.0
    for _ in range(2):
        assert "compose.override.yaml" in host.up()
    assert (host.node / "member.key").read_text() == key


def test_recovery() -> None:
    old = Machine(FOUNDER | MAIL | {"PASSPHRASE_FILE": "./passphrase", "BACKUP_SECRET_FILE": "./backup-secret",
                                    "HTTP_PORT": "8080", "FEDCAT_SITE_TITLE": "$5 data", "CONTACT": "a@sec.invalid"})
    for name, text in (("passphrase", "unsaved passphrase"), ("mail-password", "a $ecret"),
                       ("backup-secret", "RESTIC_PASSWORD=unsaved'password")):
        (old.top / name).write_text(text + "\n")
    assert "check BACKUP_TO" in old.up(1, BACKUP_TO="/dev/null/repository") and not (old.node / "charter").exists()
    assert "FAILED" not in old.up(BACKUP_TO=f"{old.top}/unsaved-repository")
    old.run("grep", "-r", "unsaved", "node", "backup", status=1)
    sheet = old.run("fedcat-offsite", "sheet", old.latest)
    assert re.findall(r"(?m)^\d", sheet) == list("12345") and "can stop a running host" in sheet, sheet
    assert "caddy:2" in sheet and "certificate" not in sheet and "{{" not in sheet, sheet
    assert all(volume["external"] and f"volume create {COMPOSE['name']}_{name}" in sheet
               for name, volume in COMPOSE["volumes"].items() if name != "caddy")

    new = Machine(dict(re.findall(r"(BACKUP_TO)='(.*)'", sheet)))
    secret = "".join(re.findall(r" +export .*\n", sheet))
    (new.top / "backup-secret").write_text(secret)
    shutil.copy(old.top / "passphrase", new.top)
    image, *arguments = re.findall(r"fedcat-container (.*) <", sheet)[0].split()
    new.extract(*arguments, stdin=secret)
    assert new.env == old.env, new.env
    printed = yaml.safe_load((new.top / "compose.yaml").read_text())
    assert {one["image"] for one in printed["services"].values()} == {image, "caddy:2"}
    assert "build" not in printed["services"]["setup"] and printed | {"services": 0, "x-image": 0, "x-service": 0} == \
        COMPOSE | {"services": 0, "x-image": 0, "x-service": 0}
    for program, words in re.findall(r"--entrypoint (\S+) setup (.*)", sheet):
        new.run(program, *words.replace("/backup/", "backup/").split())
    for _ in range(2):
        new.up()
        assert new.settings() == old.settings() and (new.node / "editor/mail-password").read_text() == "a $ecret\n"

    assert "now wrong" not in new.up()
    assert re.search("BACKUP_TO has changed.*sheet is now wrong.*FAILED", new.up(BACKUP_TO="/dev/null/repository"))
    assert "no sheet" in new.run("fedcat-offsite", "sheet", new.latest, status=1)

    # A backup of version 0.7.0 has no record of the variables.
    shutil.rmtree(old.latest / "container")
    third = Machine(HOSTS)
    shutil.copy(old.top / "passphrase", third.top)
    third.run("fedcat", "restore", old.latest, "--yes")
    assert "fedcat-container setup env" in third.up(4)
    third.extract("env")
    third.up(FEDCAT_SITE_TITLE="$5 data")
    assert third.settings() == old.settings()


def test_founder_with_empty_volumes() -> None:
    first, second = Machine(FOUNDER), Machine(FOUNDER)
    for host in first, second:
        (host.top / "backup-secret").write_text(f"RESTIC_PASSWORD={repository.PASSWORD}")
    storage = str(repository.create(first.top / "repository"))
    first.up(BACKUP_TO=storage, CERTIFICATE_FILE="./own.pem", CERTIFICATE_KEY_FILE="./own.key")
    assert re.search("restore the node.*another BACKUP_TO", second.up(4, BACKUP_TO=storage))
    assert "another backupTo" in second.run("env", "FOUND=Trade", "FOUND_AS=sec=S,country=KE", "prepare-keys", status=2)
    assert not list(second.node.iterdir())
    second.run("fedcat-offsite", "init", "ec")
    assert "was not checked" in second.up(BACKUP_TO=f"rest:http://127.0.0.1:{CLOSED.getsockname()[1]}/")

    (first.top / "ca").write_text("a certificate")
    sheet = first.run("env", "HTTPS_PROXY=http://127.0.0.1:9", "fedcat-offsite", "sheet", first.latest)
    assert "ca.pem:/run/secrets/ca" in sheet and "another machine" in sheet and "emails every" in sheet, sheet
    assert '"./own.pem" and "./own.key"' in sheet, sheet
    first.extract("recover", sheet.split()[3], stdin="".join(re.findall(r" +export .*\n", sheet)))
    assert first.env.items() >= {"HTTPS_PROXY": "http://127.0.0.1:9", "CA_FILE": "./ca.pem"}.items()
    (first.top / "backup-secret").write_text("".join(re.findall(r"export .*\n", sheet)))
    assert "HTTPS_PROXY in BACKUP_SECRET_FILE" in first.up(HTTPS_PROXY=None, CA_FILE=None)
    (first.top / "backup-secret").write_text(f"RESTIC_PASSWORD={repository.PASSWORD}")
    shutil.rmtree(storage)
    assert "run: docker compose exec offsite fedcat-offsite init" in first.run("fedcat-offsite", "upload", first.latest,
                                                                               status=1)


def test_unreachable_behind_a_proxy() -> None:
    proxy = http.server.HTTPServer(("127.0.0.1", 0), type("Proxy", (http.server.BaseHTTPRequestHandler,), {
        "do_CONNECT": lambda self: self.send_error(503)}))
    threading.Thread(target=proxy.serve_forever, daemon=True).start()
    host = Machine({"BACKUP_TO": "rest:https://a.invalid/", "HTTPS_PROXY": f"http://127.0.0.1:{proxy.server_port}"})
    (host.top / "backup-secret").write_text("RESTIC_PASSWORD=a")
    assert "cannot reach" in host.run("fedcat-offsite", "init", "sec", status=3)


def test_health_checks() -> None:
    host = Machine({"BACKUP_TO": "storage", "FEDCAT_EDITOR_LISTEN": f"0.0.0.0:{CLOSED.getsockname()[1]}"})
    host.env["TMPDIR"] = str(host.top)

    def check(status: int, *services: str) -> None:
        for name in services:
            host.run(*COMPOSE["services"][name]["healthcheck"]["test"][1:], status=status)

    check(0, "backup", "offsite")
    (host.top / "first-health-check").write_text("1")
    check(1, "backup", "offsite", "editor", "harvester", "scanner", "links")
    host.run("sh", "-ec", """mkdir backup/Mon node/offsite; touch backup/Mon/backup
        date '+{"success_s":%s}' >node/offsite/upload.result""")
    check(0, "backup", "offsite")
    (host.node / "offsite/superseded").touch()
    check(1, "offsite")


def test_private_authority() -> None:
    host = Machine({})
    server = http.server.HTTPServer(("127.0.0.1", 0), type("Storage", (http.server.BaseHTTPRequestHandler,), {
        "do_HEAD": lambda self: self.send_error(403)}))
    authority = MailServer(host.top)
    server.socket = authority.tls.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    host.env["BACKUP_TO"] = f"rest:https://127.0.0.1:{server.server_port}/"
    (host.top / "backup-secret").write_text("RESTIC_PASSWORD=a")
    assert "unknown authority" in host.run("fedcat-offsite", "init", status=1)
    shutil.copy(authority.certificate, host.top / "ca")
    assert "Forbidden" in host.run("fedcat-offsite", "restic", "snapshots", status=1)


def test_bucket_in_the_host_name() -> None:
    """The real restic gets a reserved domain instead of the cloud's, and reaches only the proxy on loopback."""
    host = Machine(FOUNDER)
    bucket = Bucket(repository.create(host.top / "bucket"))
    (host.top / "bin/restic").write_text('#!/bin/bash\n'
                                         'RESTIC_REPOSITORY=${RESTIC_REPOSITORY/%\\/backups/.invalid/backups} '
                                         f'exec {shutil.which("restic")} "$@"\n')
    (host.top / "bin/restic").chmod(0o755)
    secret = f"RESTIC_PASSWORD={repository.PASSWORD}\nAWS_ACCESS_KEY_ID=a\nAWS_SECRET_ACCESS_KEY=b\n"
    (host.top / "backup-secret").write_text(secret)
    output = host.up(BACKUP_TO="s3:http://cos.ap-beijing.myqcloud.com/backups", HTTP_PROXY=bucket.url)
    assert "FAILED" not in output and list(bucket.folder.glob("snapshots/*")), output
    assert not bucket.refused and bucket.regions == {"ap-beijing"}

    for address, options, region in (("cos-internal.ap-shanghai.tencentcos.cn", "", "ap-shanghai"),
                                     ("obs.cn-north-4.myhuaweicloud.com", "", "cn-north-4"),
                                     ("obs.eu-west-101.myhuaweicloud.eu", "", "eu-west-101"),
                                     ("tos-s3-cn-beijing.volces.com", "", "cn-beijing"),
                                     ("cos.accelerate.myqcloud.com", "s3.region=own", "own"),
                                     ("storage", "-o s3.bucket-lookup=dns -o s3.region=east", "east")):
        bucket.regions.clear()
        host.env["BACKUP_TO"] = f"s3:http://{address}/backups"
        (host.top / "backup-secret").write_text(f"{secret}OFFSITE_OPTIONS={options}\n")
        sheet = host.run("fedcat-offsite", "sheet", host.latest)
        assert not bucket.refused and bucket.regions == {region} and f"OFFSITE_OPTIONS='{options}'" in sheet, sheet
    host.extract("recover", sheet.split()[3], stdin="".join(re.findall(r" +export .*\n", sheet)))
    (host.top / "backup-secret").write_text(secret)
    assert "Refused" in host.run("fedcat-offsite", "restic", "snapshots", status=1) and bucket.refused
    (host.top / "backup-secret").write_text(f"{secret}OFFSITE_OPTIONS=-o a.b=$(id)\n")
    assert "is not valid" in host.run("fedcat-offsite", "init", status=1)


def test_an_address_without_a_region() -> None:
    host = Machine({})
    (host.top / "backup-secret").write_text("RESTIC_PASSWORD=a")
    (host.top / "bin/restic").write_text('#!/bin/sh\necho "$@"\n')
    (host.top / "bin/restic").chmod(0o755)
    for address in "cos.accelerate.myqcloud.com", "obs.myhuaweicloud.com":
        host.env["BACKUP_TO"] = f"s3:https://{address}/backups"
        assert host.run("fedcat-offsite", "restic", "list") == "-o s3.bucket-lookup=dns list\n"


def test_old_names_stay_served() -> None:
    host = Machine(FOUNDER | {"MEMBER_SITES": "sec=own.invalid"})

    def sites(**changes: str | None) -> list[str]:
        assert "does not publish" not in host.up(**changes)
        return re.findall(r"(?m)^(\S+) \{", (host.node / "proxy-sites/members.caddy").read_text())

    assert sites() == ["own.invalid"]
    assert sites(PORTAL_HOST="second.invalid") == ["data.sec.invalid", "own.invalid"]
    assert sites(PORTAL_HOST="third.invalid", OLD_PORTAL_HOSTS="a.invalid DATA.sec.invalid") == \
        ["second.invalid", "own.invalid"]
    assert sites(**HOSTS, OLD_PORTAL_HOSTS=None) == ["second.invalid", "third.invalid", "own.invalid"]
    host.run("setup-member", "--old-urls", "")
    assert sites() == ["own.invalid"]
    assert "PORTAL_HOST has the port 8443, which Compose does not" in host.up(PORTAL_HOST="data.sec.invalid:8443")
    assert sites(HTTP_PORT="8080") == ["data.sec.invalid", "own.invalid"]


def test_footer_with_a_fragment() -> None:
    host, line = Machine(FOUNDER), "[京ICP备1号](https://beian.invalid/#/Integrated/index)"
    for text in line, line, line + " © Trade":
        assert "ignored" not in host.up(FEDCAT_SITE_FOOTER=text) and host.settings()["site-footer"] == text
    assert "FEDCAT_SITE_FOOTER in .env is ignored" in host.up(FEDCAT_SITE_FOOTER="Room #1")


def test_windows_line_ends() -> None:
    host = Machine(FOUNDER)
    (host.top / "backup-secret").write_text(f"\ufeffRESTIC_PASSWORD={repository.PASSWORD}\r\nA=b\r\n")
    output = host.up(BACKUP_TO=str(repository.create(host.top / "repository")))
    assert "overrides" not in output and "FAILED" not in output, output


def test_first_steps_with_the_image() -> None:
    host = Machine({})
    output = host.run("fedcatd", status=1)
    assert all(words in output for words in (" trial\n", " compose | tar -x", "FEDCAT_JOIN_AS=")), output
    with tempfile.TemporaryDirectory() as folder:
        os.chmod(folder, 0o555)
        user = ["setpriv", "--bounding-set=-dac_override"] if os.geteuid() == 0 else []
        output = host.run(*user, "fedcatd", "--dir", folder, f"--join=http://127.0.0.1:{CLOSED.getsockname()[1]}",
                          "--join-as=a=A,country=KE", status=1)
    assert f"chown -R {os.geteuid()}" in output and "retrying" not in output, output


def test_rest_credentials() -> None:
    """Debian 12's restic reads them only from the URL."""
    host = Machine({"BACKUP_TO": "rest:http://127.0.0.1/moh"})
    (host.top / "backup-secret").write_text("RESTIC_PASSWORD=a\nRESTIC_REST_USERNAME=moh\nRESTIC_REST_PASSWORD=p@/&é\n")
    (host.top / "bin/restic").symlink_to("/usr/bin/printenv")
    url = host.run("fedcat-offsite", "restic", "RESTIC_REPOSITORY")
    assert url == "rest:http://moh:p%40%2F%26%C3%A9@127.0.0.1/moh\n"


os.umask(0o077)
with WORK:
    run_tests()

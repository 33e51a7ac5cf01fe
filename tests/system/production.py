"""The steps and checks that the tests of an installed package share."""
import json
import re
import time
from collections.abc import Callable

from inboxing import FIELDS
from server import ADMIN, DATA, EDITOR, NODE, SERVICES, Server

MEMBER = "'moh=Ministry of Health,country=UG'"
SETUP = (f"sudo fedcat setup --create Health --as {MEMBER} --url https://{DATA} --editor-url https://{EDITOR} "
         f"--admin {ADMIN} --tls internal --mail-server smtp://mail.moh.example:587 --mail-from data@moh.example "
         f"--mail-user catalogue --mail-password-file {SERVICES}/password --mail-ca-file {SERVICES}/certificate.pem")
DAEMONS = ("fedcatd", "fedcat-editor", "fedcat-harvest")
JOBS = ("fedcat-backup", "fedcat-scan", "fedcat-links", "fedcat-audit")
KEYS = f"sha256sum {NODE}/{{member.key,node.key,charter}}"
SETTINGS = f"sha256sum {NODE}/{{config,editor/config}} /etc/caddy/Caddyfile"
UNIT_FAILED = "d9b373ed55a64feb8242e02dbe79a49c"  # systemd's message "Failed with result"
Step = Callable[[Server], None]


def link_in(text: str) -> str:
    [link] = re.findall(rf"https://{EDITOR}/\S{{20,}}", text)
    return link


def check_units(server: Server) -> None:
    """The journal also shows failures that a restart has hidden."""
    failures = server.run(f"systemctl --failed --no-legend; journalctl --quiet MESSAGE_ID={UNIT_FAILED}")
    assert "fedcat" not in failures, failures
    units = [*DAEMONS, *(f"{job}.timer" for job in JOBS), "fedcat-scan.path"]
    states = server.run(f"systemctl is-active {' '.join(units)}").split()
    assert set(states) == {"active"}, dict(zip(units, states))


def doctor(server: Server) -> None:
    print(server.run("fedcat doctor; fedcat health"))
    check_units(server)


def publish(server: Server) -> None:
    server.publish("malaria")
    server.expect("malaria")
    assert "A survey of malaria" in server.visitor.get("/listing/moh/malaria").text
    assert server.visitor.get("/metrics").status == 404


def request_access(server: Server) -> None:
    assert f"https://{DATA}/requests" in json.dumps(server.get_json("/api/v1/members"))
    status = server.visitor.get("/requests/request", {"id": "malaria"}).submit("Send the request", FIELDS)
    assert status.status == 200, status
    page = server.admin.get(link_in(server.mail(ADMIN, f"https://{EDITOR}/inbox/")))
    page.submit("Grant access", {"message": "Collect it in room 7"})
    assert "Collect it in room 7" in server.visitor.get(status.url).text
    server.mail(FIELDS["email"], f"https://{DATA}{status.path}")
    [link] = re.findall(rf"https://{DATA}/\S+", server.mail(FIELDS["email"], "Read our reply on your private"))
    assert "Collect it in room 7" in server.visitor.get(link).text
    assert status.path.rpartition("/")[2] not in server.run("journalctl"), "a secret link was logged"


def play(name: str, guest: Server, steps: list[Step]) -> None:
    with guest as server:
        for step in steps:
            start = time.monotonic()
            try:
                step(server)
            except Exception:
                print(server.execute("journalctl --lines 100").stdout.decode(errors="replace"))
                print(f"FAILED: {name}: {step.__name__}", flush=True)
                raise
            print(f"passed: {name}: {step.__name__} ({time.monotonic() - start:.0f} s)", flush=True)

#!/usr/bin/env python3
"""The Debian package under systemd, with Caddy and a mail server.

Usage: test_production.py [install|join|upgrade|usual]...

Each scenario boots a new guest and runs its steps in order.  The units are the package's own, except for the timers'
random delay and the documented options that allow requests to the file server on the guest's loopback address.  See
packages.py and guest.py for the variables.
"""
import hashlib
import json
import re
import subprocess
import sys

import packages
from guest import TOP, check_host, image, wait_for
from server import ADMIN, AUTHORITY, DATA, EDITOR, FILES, NODE, PACKAGES, SERVICES, Server

from production import (
    DAEMONS, JOBS, KEYS, MEMBER, SETTINGS, SETUP, Step, check_units, doctor, link_in, play, publish, request_access)


def serve_table(server: Server, name: str, rows: int) -> str:
    """Put a file on the file server, and return its checksum."""
    content = b"district,cases\n" + b"Gulu,12\n" * rows
    server.put(f"{SERVICES}/files/{name}.csv", content)
    return hashlib.sha256(content).hexdigest()


def checksum(server: Server, name: str) -> str:
    [file] = server.get_json(f"/api/v1/listings/moh/{name}")["listing"]["distribution"]
    return file.get("checksum", {}).get("value", "")


def wait_for_job(server: Server, name: str, previous_pid: str) -> None:
    wait_for(name, lambda: (unit := server.unit(name))["ExecMainPID"] != previous_pid
             and unit["ActiveState"] in ("inactive", "failed"))
    unit = server.unit(name)
    assert (unit["Result"], unit["ExecMainStatus"]) == ("success", "0"), (name, unit)


def install(server: Server) -> None:
    server.start_services()
    server.install(packages.current())


def set_up_and_sign_in(server: Server) -> None:
    print(output := server.run(f"{SETUP} 2>&1"))
    check_units(server)
    server.mail(ADMIN, link_in(output))
    server.accept(link_in(output))
    server.sign_in()


def repeat_setup(server: Server) -> None:
    before = server.run(f"{KEYS}; {SETTINGS}")
    assert json.loads(server.run(f"{SETUP} --json"))["link"] is None
    assert server.run(f"{KEYS}; {SETTINGS}") == before
    assert server.admin.get("/upload").path == "/upload"


def allow_file_server(server: Server) -> None:
    option = "--private-addresses yes"
    for unit, lines in (("scan", f'Environment="SCAN_OPTIONS={option}"'),
                        ("links", f'Environment="LINKS_OPTIONS={option}"'),
                        ("harvest", f"ExecStart=\nExecStart=fedcat harvest {option}")):
        server.put(f"/etc/systemd/system/fedcat-{unit}.service.d/override.conf", f"[Service]\n{lines}\n".encode())
    server.run(f"cat {SERVICES}/certificate.pem >>{NODE}/ca.pem; systemctl daemon-reload")


def harvest(server: Server) -> None:
    """One portal is in the configuration file, and one is connected in the editor.  Their files do not exist."""
    for name in ("clinics", "wells"):
        dataset = {"identifier": name, "title": name, "description": f"A register of {name}",
                   "distribution": [{"downloadURL": f"{FILES}/{name}.csv"}]}
        server.put(f"{SERVICES}/files/{name}/data.json", json.dumps({"dataset": [dataset]}).encode())
    section = f"[harvest clinics]\nurl = {FILES}/clinics/data.json\nprefix = clinics-\nprivate-addresses = yes\n"
    server.run(f"cat >>{NODE}/config; systemctl restart fedcat-harvest fedcat-editor", section.encode())
    server.expect("malaria", "clinics")
    page = server.admin.get("/sources").click("Connect a portal")
    page = page.submit("Fetch and review", {"url": f"{FILES}/wells/data.json"})
    server.approve(server.admin.wait(page.url, lambda now: not now.path.endswith("/fetching")))
    server.expect("malaria", "clinics", "wells")


def scan_on_request(server: Server) -> None:
    expected, previous_pid = serve_table(server, "malaria", 3), server.unit("fedcat-scan")["ExecMainPID"]
    server.admin.get("/scan").form("/scan").submit()
    wait_for_job(server, "fedcat-scan", previous_pid)
    assert checksum(server, "malaria") == expected
    assert "district" in server.visitor.get("/listing/moh/malaria").text


def dead_links(server: Server) -> set[str]:
    return set(re.findall(r"/(\w+)\.csv", server.run(f"cat {NODE}/link-check/link-report")))


def check_links(server: Server) -> None:
    server.run("systemctl start fedcat-links")
    assert dead_links(server) == {"clinics", "wells"}


def cut_power(server: Server) -> None:
    """A confirmed publication and a queued message survive, although the kernel writes nothing back unasked."""
    server.run(f"touch {SERVICES}/busy; sync; echo 0 >/proc/sys/vm/dirty_writeback_centisecs")
    link = link_in(server.run("fedcat editor invite okello@moh.example"))
    server.publish("measles")
    server.cut_power()
    server.boot()
    server.expect("malaria", "clinics", "wells", "measles")
    server.run(f"rm {SERVICES}/busy; fedcat audit")
    server.mail("okello@moh.example", link)
    check_units(server)


def restore(server: Server) -> None:
    """Lose the node directory, and start the services with the command that `restore` prints."""
    keys = server.run(f"systemctl start fedcat-backup; {KEYS}")
    assert server.execute("fedcat restore /var/backups/fedcat --yes").returncode == 7
    server.run(f"systemctl stop 'fedcat*'; find {NODE} -mindepth 1 -delete")
    print(output := server.run(f"sudo fedcat restore /var/backups/fedcat --dir {NODE}"))
    [command] = re.findall(r"systemctl start .*", output)
    server.run(command)
    check_units(server)
    assert server.run(KEYS) == keys
    server.sign_in()
    server.publish("cholera")
    server.expect("malaria", "clinics", "wells", "measles", "cholera")
    server.mail("grace@moh.example", link_in(server.run("fedcat editor invite grace@moh.example")))


def fire_timers(server: Server) -> None:
    """Advance the clock by over a week.  This is the last step, because it invalidates Caddy's certificates."""
    expected = serve_table(server, "wells", 5)
    previous_pids = {job: server.unit(job)["ExecMainPID"] for job in JOBS}
    # systemd would start the random delay of up to six hours after the clock change.
    server.put("/etc/systemd/system/fedcat-.timer.d/override.conf", b"[Timer]\nRandomizedDelaySec=0\n")
    server.run("systemctl daemon-reload; date --set '8 days'")
    for job, pid in previous_pids.items():
        wait_for_job(server, job, pid)
    assert expected in server.run("fedcat export --format native")
    assert dead_links(server) == {"clinics", "measles", "cholera"}
    server.run("fedcat restore /var/backups/fedcat --dir /root/restored")
    assert "A survey of cholera" in server.run("fedcat export --format native --dir /root/restored")
    check_units(server)


def join(server: Server) -> None:
    """The services start before the council admits the member, and must work without a restart."""
    founder, address = "/root/federation/nbs", "127.0.0.1:7481"
    server.run(f"""fedcat federation create Health --member nbs=Statistics,country=UG --out /root/federation
        systemd-run --unit founder --service-type notify \
            fedcatd --dir {founder} --listen 127.0.0.1:7421 --http {address}""")
    print(output := server.run(SETUP.replace("--create Health", f"--join http://{address}")))
    assert "Waiting for admission" in server.accept(link_in(output), status=503).text
    print(server.run(f"fedcat charter propose --admit-request {NODE}/joining --online --dir {founder}"))
    wait_for("the announcement of the inbox", lambda: b"/requests" in server.visitor.get("/api/v1/members").body)


def install_earlier(server: Server) -> None:
    """Configure a node without `fedcat setup`."""
    server.start_services()
    server.install(packages.earlier())
    sites = (f"{DATA} {{\ntls internal\nrespond /metrics 404\nreverse_proxy 127.0.0.1:7480\n}}\n"
             f"{EDITOR} {{\ntls internal\nreverse_proxy 127.0.0.1:7490\n}}\n")
    server.put("/etc/caddy/Caddyfile", sites.encode())
    server.run(f"""systemctl reload caddy
        fedcat federation create Health --member {MEMBER} --out /root/federation
        cp /root/federation/moh/* {AUTHORITY} {NODE}
        cd {NODE}
        mv root.crt ca.pem
        mkdir -m 700 editor
        echo 'public-url = https://{DATA}' >config
        echo 'url = https://{EDITOR}' >editor/config
        chown -R fedcat: .
        systemctl enable --now {' '.join(DAEMONS)}""")
    server.accept(link_in(server.run(f"fedcat editor invite {ADMIN} --role approver")))


def upgrade(server: Server) -> None:
    before = server.run(f"{KEYS}; {SETTINGS}")
    pids = {name: server.unit(name)["MainPID"] for name in DAEMONS}
    server.install(packages.current())
    for name, pid in pids.items():
        assert server.unit(name)["MainPID"] not in (pid, "0"), f"{name} was not restarted"
    assert server.run(f"{KEYS}; {SETTINGS}") == before
    server.sign_in()
    server.publish("measles")
    server.expect("malaria", "measles")
    server.run("fedcat audit")


def set_up_after_upgrade(server: Server) -> None:
    """`setup` adds only the mail settings to the operator's files, and lists the other changes.  Make those."""
    files = f"{KEYS}; cat {NODE}/config /etc/caddy/Caddyfile {NODE}/editor/config"
    before = server.run(files)
    steps = json.loads(server.run(f"{SETUP} --json"))["next"]
    print(*steps, sep="\n")
    after = server.run(files)
    assert re.fullmatch(re.escape(before) + r"(mail-.*\n)+", after) and "mail-user = catalogue\n" in after, after
    server.run(": >/etc/caddy/Caddyfile")
    for path in (f"{NODE}/config", f"{NODE}/editor/config", "/etc/caddy/Caddyfile"):
        [lines] = [step.partition("\n\n")[2] for step in steps if step.startswith(path)]
        server.run(f"cat >>{path}", f"{lines}\n".encode())
    repeat_setup(server)


def usual_federation(server: Server) -> None:
    """The host uses the units, and the other two nodes run beside it."""
    server.run("tar -x -C /root", subprocess.check_output(["tar", "-c", "-C", TOP, "tests/editor"]))
    print(server.run("top_builddir=/usr/bin python3 /root/tests/editor/usual/test_usual.py --packaged", timeout_s=3600))


SCENARIOS: dict[str, list[Step]] = {
    "install": [install, set_up_and_sign_in, publish, request_access, doctor, repeat_setup, allow_file_server, harvest,
                scan_on_request, check_links, check_units, cut_power, restore, doctor, fire_timers],
    "join": [install, join, publish, request_access, doctor],
    "usual": [install, usual_federation],
    "upgrade": [install_earlier, publish, upgrade, set_up_after_upgrade, request_access, doctor],
}


def main() -> None:
    names = sys.argv[1:] or list(SCENARIOS)
    if not SCENARIOS.keys() >= set(names):
        sys.exit(__doc__)
    check_host()
    needed = ["python3-cryptography", "rclone", "restic"] if "usual" in names else []
    source = image([*needed, *packages.dependencies(packages.current()), *PACKAGES])
    for name in names:
        play(name, Server(source), SCENARIOS[name])


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
"""Upgrade a node through a release's apt repository, then use its model and change its domain.

The node runs in a guest, behind Caddy, whose certificates come from the ACME server Pebble.  The files that
`fedcat setup` writes are used unchanged.  See packages.py and guest.py for the variables.
"""
import functools
import json
import platform
import re
import ssl
import subprocess
import textwrap
from pathlib import Path

import packages
from guest import TOP, check_host, image, wait_for
from server import ADMIN, DATA, EDITOR, NODE, PACKAGES, Server, TlsBrowser
from production import DAEMONS, KEYS, SETTINGS, SETUP, Step, check_units, doctor, link_in, play, publish, request_access

SUITE = platform.freedesktop_os_release().get("VERSION_CODENAME", "")
RELEASE, PEBBLE, TRUSTED = "/srv/fedcat-release", "/root/pebble", "/etc/ssl/certs/ca-certificates.crt"
NEW_DATA = "data.health.example"
VERSION = "dpkg-query -W -f '${Version}' fedcat"
PEBBLE_SETTINGS = {"listenAddress": "127.0.0.1:14000", "managementListenAddress": "127.0.0.1:15000", "httpPort": 80,
                   "tlsPort": 443, "certificate": f"{PEBBLE}/certificate.pem", "privateKey": f"{PEBBLE}/key.pem"}
CADDYFILE = """{
\tcert_issuer acme {
\t\tdir https://localhost:14000/dir
\t\ttest_dir https://localhost:14000/dir
\t}
}
import Caddyfile
"""
CADDY_UNIT = """[Service]
ExecStart=
ExecStart=/usr/bin/caddy run --adapter caddyfile --config /etc/caddy/pebble
ExecReload=
ExecReload=/usr/bin/caddy reload --force --adapter caddyfile --config /etc/caddy/pebble
"""
FETCH_ROOT = ("python3 -c 'import urllib.request as web; "
              "print(web.urlopen(\"https://localhost:15000/roots/0\").read().decode())'")


class PublicServer(Server):
    @functools.cached_property
    def tls(self) -> ssl.SSLContext:
        return ssl.create_default_context(cadata=self.run(f"cat {PEBBLE}/root.pem"))


def package() -> Path:
    [found] = packages.release()[0].glob(f"apt/pool/{SUITE}/fedcat_*_amd64.deb")
    return found


def documented(text: str) -> str:
    """The block of commands in the manual that contains the text."""
    manual = (TOP / "docs/reference/installation.md").read_text()
    [block] = [block for block in re.findall(r"(?m)(?:^    .*\n)+", manual) if text in block]
    return textwrap.dedent(block)


def wait_for_certificate(server: Server, host: str) -> None:
    def connects() -> bool:
        try:
            TlsBrowser(server, host).connect().close()
        except ssl.SSLError:
            return False
        return True

    wait_for(f"a valid certificate for {host}", connects)


def start_authority(server: Server) -> None:
    server.start_services()
    server.put(f"{PEBBLE}/settings.json", json.dumps({"pebble": PEBBLE_SETTINGS}).encode())
    server.put("/etc/caddy/pebble", CADDYFILE.encode())
    server.put("/etc/systemd/system/caddy.service.d/pebble.conf", CADDY_UNIT.encode())
    server.run(f"""cd {PEBBLE}
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem -out certificate.pem \
            -days 30 -subj /CN=localhost -addext subjectAltName=DNS:localhost
        cat certificate.pem >>{TRUSTED}
        systemd-run --unit pebble -E PEBBLE_VA_NOSLEEP=1 -E PEBBLE_WFE_NONCEREJECT=0 \
            pebble -config {PEBBLE}/settings.json""")
    wait_for("Pebble", lambda: server.succeeds(f"SSL_CERT_FILE={TRUSTED} {FETCH_ROOT} >{PEBBLE}/root.pem"))
    server.run(f"cat {PEBBLE}/root.pem >>{TRUSTED}; systemctl daemon-reload; systemctl restart caddy")


def set_up_earlier_package(server: Server) -> None:
    server.install(packages.earlier())
    print(output := server.run(f"{SETUP.replace(' --tls internal', '')} 2>&1"))
    for host in (DATA, EDITOR):
        wait_for_certificate(server, host)
    server.mail(ADMIN, link_in(output))
    server.accept(link_in(output))
    server.sign_in()
    check_units(server)


def copy_release(server: Server) -> None:
    files = ["fedcat.gpg", f"apt/dists/{SUITE}", f"apt/pool/{SUITE}/{package().name}"]
    files += [f"apt/pool/{SUITE}/{model.name}" for model in package().parent.glob("fedcat-model_*.deb")]
    archive = subprocess.check_output(["tar", "-c", "-C", packages.release()[0], *files])
    server.run(f"mkdir {RELEASE}; tar -x -C {RELEASE}; cp -a {RELEASE} /root/genuine", archive)
    server.put("/etc/apt/apt.conf.d/yes", b'APT::Get::Assume-Yes "true";\n')
    server.run(documented("sources.list.d"))


def refuse_forgeries(server: Server) -> None:
    dist, deb = f"{RELEASE}/apt/dists/{SUITE}", f"{RELEASE}/apt/pool/{SUITE}/{package().name}"
    index = f"{dist}/main/binary-amd64/Packages.gz"
    with packages.keyring("Forger") as environment:
        text = (packages.release()[0] / f"apt/dists/{SUITE}/Release").read_bytes()
        server.put("/root/forged", subprocess.check_output(["gpg", "--clearsign"], input=text, env=environment))
    forgeries = {f"printf forgery | dd of={deb} bs=1 seek=100000 conv=notrunc": "Hash Sum mismatch",
                 f"zcat {index} | sed s/^SHA256:../SHA256:xx/ | gzip -n >/root/index; cp /root/index {index}":
                     "Hash Sum mismatch|unexpected size",
                 f"sed -i s/^Label:.*/Label:forged/ {dist}/InRelease": "BADSIG|Message has been manipulated",
                 f"cp /root/forged {dist}/InRelease": "NO_PUBKEY|Missing key",
                 f"rm {dist}/InRelease": "is not signed"}
    for change, error in forgeries.items():
        server.run(f"rm -rf /var/lib/apt/lists/*; {change}")
        result = server.execute(f"exec 2>&1; {documented('apt-get install')}")
        assert result.returncode == 100 and re.search(error, result.stdout.decode()), (change, result)
        assert server.run(VERSION) == packages.EARLIER_VERSION
        server.run(f"rm -r {RELEASE}; cp -a /root/genuine {RELEASE}")


def upgrade(server: Server) -> None:
    state = f"{KEYS}; {SETTINGS} /etc/caddy/fedcat.caddy; ls /etc/systemd/system/*.wants/fedcat*"
    before, listing = set(server.run(state).splitlines()), server.get_json("/api/v1/listings/moh/malaria")["listing"]
    pids = {name: server.unit(name)["MainPID"] for name in DAEMONS}
    print(server.run(f"exec 2>&1; {documented('apt-get install')}"))
    assert server.run(VERSION) == package().name.split("_")[1] != packages.EARLIER_VERSION
    for name, pid in pids.items():
        assert server.unit(name)["MainPID"] not in (pid, "0"), f"{name} was not restarted"
    assert before <= (after := set(server.run(state).splitlines())), (before, after)
    check_units(server)
    server.expect("malaria")
    assert server.get_json("/api/v1/listings/moh/malaria")["listing"] == listing
    server.sign_in()
    server.publish("measles")
    server.expect("malaria", "measles")
    server.run("systemctl start fedcat-audit fedcat-backup")


def search_by_meaning(server: Server) -> None:
    """apt has added the model.  Its process runs under the unit's restrictions, and follows the package."""
    def is_used() -> bool:
        answer = server.visitor.get("/api/v1/search", {"q": "paludisme", "semantic": "yes"})
        state = json.loads(answer.body).get("semantic", {})
        return bool(state.get("used")) and state["pending"] == 0

    rows = "".join(f"well-{n},Well {n}\n" for n in range(20))  # search by meaning needs this many listings
    server.run("fedcat publish -", f"id,title\n{rows}".encode())
    wait_for("the listings' vectors", is_used)
    pid = server.unit("fedcatd")["MainPID"]
    server.run("apt-get remove fedcat-model")
    wait_for("the end of the model's process", lambda: not server.run(f"cat /proc/{pid}/task/*/children").strip())
    assert not is_used()
    doctor(server)
    server.run("apt-get install fedcat-model")
    wait_for("the model's return", is_used)
    assert server.unit("fedcatd")["MainPID"] == pid


def change_domain(server: Server) -> None:
    keys = server.run(f"echo 127.0.0.1 {NEW_DATA} >>/etc/hosts; {KEYS}")
    print(server.run(f"sudo fedcat setup --url https://{NEW_DATA} --yes 2>&1"))
    for host in (NEW_DATA, DATA, EDITOR):
        wait_for_certificate(server, host)
    path = "/listing/moh/malaria?lang=fr"
    moved = server.visitor.get(path, follow=False)
    assert (moved.status, moved.headers["Location"]) == (301, f"https://{NEW_DATA}{path}"), moved
    assert "A survey of malaria" in TlsBrowser(server, NEW_DATA).get(path).text
    for path in ("/api/v1/listings/moh/malaria", "/log/moh/checkpoint", "/requests/request?id=malaria"):
        assert (page := server.visitor.get(path, follow=False)).status == 200, page
    assert server.run(KEYS) == keys and f"https://{NEW_DATA}" in server.run(f"cat {NODE}/config")
    server.sign_in()


STEPS: list[Step] = [start_authority, set_up_earlier_package, publish, copy_release, refuse_forgeries, upgrade,
                     search_by_meaning, request_access, doctor, change_domain, doctor]

if __name__ == "__main__":
    check_host()
    needed = [*packages.dependencies(package()), *PACKAGES]
    play("apt", PublicServer(image(needed)), STEPS)

#!/usr/bin/env python3
"""The usual federation in real Docker: a Compose host, hosted companies with kept keys, and two other nodes.

The operator's commands are read from the manual and the recovery sheet.  The host is installed with encrypted keys,
lost with all its files, and recovered on a new machine.  Then the old machine starts again.
"""
import http.client
import http.server
import json
import re
import sys
import threading

from compose_host import (FEDCAT, IMAGE, MANUAL, OFFSITE, OPERATOR, PEERS, SITE, TITLE, Federation, health, manual,
                          run_scenario, task)
from engine import GATEWAY, Machine
from guest import TOP, wait_for
from server import DATA, EDITOR, NODE, TlsBrowser, blocks

sys.path.append(str(TOP / "tests/semantic"))
from built_in import fetch_model  # noqa: E402
from inboxing import FIELDS  # noqa: E402

SERVICES = {"node", "editor", "harvester", "scanner", "links", "backup", "offsite", "caddy"}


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
    federation.install()
    host = federation.host
    assert [host.visitor.get(path).status for path in ("/metrics", "/operator", "/link")] == [404, 404, 426]


def test_other_nodes_join(federation: Federation) -> None:
    federation.add_peers()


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
    host.put("proxied/config.json", json.dumps({"proxies": {"default": {"httpsProxy": url}}}).encode())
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
    host.run("docker compose down --volumes; docker compose up -d")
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
    host.run(f"""{task('Back up before')}; docker compose down
        docker volume rm fedcat-member_node; docker volume create fedcat-member_node""")
    refused = host.execute("docker compose run --rm setup")
    assert refused.returncode == 2 and b"restore /backup/manual" in refused.stderr, refused
    host.run(re.findall(r"docker compose run .*", refused.stderr.decode())[0] + "; docker compose up -d")
    federation.await_host()
    federation.publish("ferries", "Crew lists")


def test_rollback(federation: Federation) -> None:
    """The same image stands for the earlier release."""
    host = federation.host
    host.run(task("Back up before"))
    federation.publish("mills", "Oat prices")
    federation.upload()
    [command] = (block for block in blocks((TOP / "docs/upgrading.md").read_text()) if "./rollback" in block)
    host.run(re.sub(r"\d+\.\d+\.\d+", IMAGE.partition(":")[2], command))
    federation.await_host()
    federation.publish("ferries", "Harbour fees")
    federation.upload()
    assert "take-over" not in health(host)


def test_daily_tasks(federation: Federation) -> None:
    host = federation.host
    assert "accepted a test message" in host.run(task("Test the").replace("ADDRESS", "test@moh.example"))
    assert "editor/hosted/ferries" in host.run(task("Show the disk space"))
    for _ in range(2):
        host.run(task("Change one member's").replace("NAME", "ferries") + "; docker compose restart editor")
        federation.await_host()
    assert "50 MB" in federation.steward("ferries").get("/hosted/ferries/settings/files").text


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


run_scenario(fetch_model())

#!/usr/bin/env python3
"""Run tools/container/member/compose.yaml under Docker in a Debian 13 guest.

The guest cannot reach a registry, so both images are substitutes: Debian's Caddy, and the output of make_image.sh with
the settings of the Containerfile.  tests/integration/test_container.sh covers the real image and joining.
"""
import functools
import re
import shlex
import ssl
import subprocess

from guest import TOP, image, wait_for
from server import NODE, Server
from runner import run_tests

SOURCE = TOP / "tools/container"
SERVICES = {"node", "editor", "harvester", "scanner", "links", "backup", "offsite", "caddy"}
AUTHORITY = "/var/lib/docker/volumes/fedcat-member_caddy/_data/caddy/pki/authorities/local/root.crt"


class DockerServer(Server):
    @functools.cached_property
    def tls(self) -> ssl.SSLContext:
        return ssl.create_default_context(cadata=self.run(f"cat {AUTHORITY}"))

    def up(self) -> None:
        self.run("docker compose up -d", timeout_s=1800)
        for host in self.visitor.host, self.admin.host:
            probe = f"curl -f --cacert {AUTHORITY} --resolve {host}:443:127.0.0.1 https://{host}/healthz"
            wait_for(host, functools.partial(self.succeeds, probe))


def import_caddy(server: DockerServer) -> None:
    server.run(r"""systemctl disable --now caddy
        mkdir caddy
        cp --parents -t caddy /usr/bin/caddy $(ldd /usr/bin/caddy | grep -oP '\s\K/\S+')
        tar -C caddy -c . | docker import -c 'ENV XDG_CONFIG_HOME=/config XDG_DATA_HOME=/data' \
            -c 'CMD ["caddy", "run", "--config", "/etc/caddy/Caddyfile", "--adapter", "caddyfile"]' - caddy:2""")


def import_fedcat(server: DockerServer) -> None:
    last_stage = (SOURCE / "Containerfile").read_text().rpartition("\nFROM ")[2]
    settings = re.findall(r"^(?:ENV|USER|WORKDIR|VOLUME|HEALTHCHECK|ENTRYPOINT) .*", last_stage, re.M)
    server.run(shlex.join(["docker", "import", *(f"--change={line}" for line in settings), "-", "fedcat"]),
               subprocess.check_output(TOP / "tests/system/make_image.sh"))


def start(server: DockerServer) -> None:
    for name in "compose.yaml", "Caddyfile":
        server.put(name, (SOURCE / "member" / name).read_bytes())
    example = (SOURCE / "member/env.example").read_text()
    server.put(".env", re.sub("#(?=CREATE|TLS)", "", example).replace("JOIN=", "#JOIN=").encode())
    server.up()


def test_publishing(server: DockerServer) -> None:
    print(log := server.run("docker compose logs setup"))
    server.accept(re.findall(r"https://\S+/invitation/\S+", log)[0])
    server.sign_in()
    server.publish("clinics")
    server.expect("clinics")
    assert "clinics" in server.visitor.get("/requests/report?id=clinics").text
    assert [server.visitor.get(path).status for path in ("/metrics", "/operator", "/link")] == [404, 404, 426]


def test_services(server: DockerServer) -> None:
    rows = server.run("""docker inspect $(docker ps -q) \
        -f '{{index .Config.Labels "com.docker.compose.service"}} {{.State.Pid}} {{.RestartCount}}'""").splitlines()
    roots = {name: f"/proc/{pid}/root" for name, pid, restarts in map(str.split, rows) if restarts == "0"}
    assert set(roots) == SERVICES, rows
    for name in SERVICES - {"caddy"}:
        found = server.run(f"find {roots[name]}{NODE} -name '*.key' -o -name control.sock")
        assert bool(found) == (name in ("node", "backup")), (name, found)
    for path in "/backup/???/member.key", f"{NODE}/link-check/link-report", f"{NODE}/scan/status":
        wait_for(path, functools.partial(server.succeeds, f"ls {roots['backup']}{path}"))


def test_lost_volume(server: DockerServer) -> None:
    server.run("""docker compose exec -T backup fedcat backup /backup/Mon
        docker compose down
        docker volume rm fedcat-member_node""")
    refused = server.execute("docker compose run --rm setup")
    assert refused.returncode == 2 and b"restore /backup/Mon" in refused.stderr, refused
    server.run(re.findall(r"docker compose run .*", refused.stderr.decode())[0])
    server.up()
    server.sign_in()
    server.publish("wells")
    server.expect("clinics", "wells")


def main() -> None:
    with DockerServer(image(["caddy", "curl", "docker-cli", "docker-compose", "docker.io"], "trixie")) as server:
        try:
            import_caddy(server)
            import_fedcat(server)
            start(server)
            run_tests(server=server, in_order=True)
        except Exception:
            print(server.execute("docker compose logs --tail 20").stdout.decode())
            raise


if __name__ == "__main__":
    main()

"""usage: examples.py tools/container ROOT

Run the services of compose.yaml and kubernetes.yaml, and the demo, without a container engine.  Each gets the command,
environment and mounts from the file, and runs as process 1 and user 10001 on a read-only ROOT.  All networks are private
to the test.  Needs root and a private mount namespace; creates its files in the current directory.
"""
import html
import json
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
import time
import urllib.parse
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Callable

import yaml

EXAMPLES, ROOT = Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve()
WORK = Path("examples").resolve()
USER = 10001
HOME = "/var/lib/fedcat"
IMAGE_ENV = dict(word.split("=", 1) for line in re.findall(r"^ENV (.*)", (EXAMPLES / "Containerfile").read_text(), re.M)
                 for word in line.split())
Mount = tuple[Path, str, bool]  # source, target, read-only


def run(*command: object) -> str:
    done = subprocess.run([str(word) for word in command], capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise RuntimeError(f"{command[-6:]}: status {done.returncode}: {done.stdout}{done.stderr}")
    return done.stdout


def wait_for(what: str, check: Callable[[], object]) -> None:
    deadline, problem = time.monotonic() + 180, ""
    while time.monotonic() < deadline:
        try:
            if check():
                print("ok:", what, flush=True)
                return
        except RuntimeError as error:
            problem = str(error)
        for container in started:
            assert container.process.poll() is None, f"{container.name} exited: {container.log()[-400:]}"
        time.sleep(0.5)
    raise AssertionError(f"timeout: {what}: {problem}")


def volume(name: str) -> Path:
    path = WORK / name
    if not path.exists():
        path.mkdir(mode=0o700, parents=True)
        os.chown(path, USER, USER)
    return path


def network(name: str, peers: bool) -> str:
    """Create a network namespace, optionally connected to the others under its name."""
    run("ip", "netns", "add", f"ex-{name}")
    run("ip", "-n", f"ex-{name}", "link", "set", "lo", "up")
    if peers:
        hosts = (WORK / "hosts").read_text()
        address = f"10.0.0.{len(hosts.splitlines())}"
        (WORK / "hosts").write_text(f"{hosts}{address} {name}\n")
        run("ip", "-n", "ex-switch", "link", "add", "name", f"to-{name}", "type", "veth", "peer", "eth0", "netns",
            f"ex-{name}")
        run("ip", "-n", "ex-switch", "link", "set", f"to-{name}", "master", "wires", "up")
        run("ip", "-n", f"ex-{name}", "address", "add", f"{address}/24", "dev", "eth0")
        run("ip", "-n", f"ex-{name}", "link", "set", "eth0", "up")
    return f"ex-{name}"


@dataclass
class Container:
    name: str
    command: list[str]
    env: dict[str, str]
    mounts: list[Mount]
    network: str
    process: Any = None
    root: Path = field(init=False)

    def __post_init__(self) -> None:
        self.root = volume(f"roots/{self.name}")
        run("mount", "--rbind", ROOT, self.root)
        standard = [(volume(f"own/{self.name}{path}"), path, False) for path in (HOME, "/run")]
        standard += [(WORK / "hosts", "/etc/hosts", True), (Path("/dev/null"), "/dev/null", False),
                     (Path("/dev/urandom"), "/dev/urandom", False)]
        for source, target, read_only in standard + sorted(self.mounts, key=lambda mount: mount[1]):
            assert source.exists(), f"{self.name} mounts {source}, which nothing has created"
            point = self.root / target[1:]
            if not point.exists():
                point.parent.mkdir(parents=True, exist_ok=True)
                (point.mkdir if source.is_dir() else point.touch)()
            run("mount", "--bind", *(["-o", "ro"] if read_only else []), source, point)
        run("mount", "-o", "remount,bind,ro", self.root)

    def line(self, command: list[str]) -> list[str]:
        env = {"PATH": "/usr/local/bin:/usr/sbin:/usr/bin", "ASAN_OPTIONS": "detect_leaks=0", **IMAGE_ENV, **self.env}
        return ["ip", "netns", "exec", self.network, "env", "-i", *(f"{key}={value}" for key, value in env.items()),
                "unshare", "--pid", "--kill-child", f"--mount-proc={self.root}/proc", "chroot",
                f"--userspec={USER}:{USER}", str(self.root), "env", "-C", HOME, *command]

    def execute(self, *command: str) -> str:
        """Like `docker exec`, the command is not process 1."""
        return run(*self.line(["sh", "-c", shlex.join(command) + "; exit"]))

    def start(self) -> None:
        with open(WORK / f"{self.name}.log", "a", encoding="utf-8") as log:
            self.process = subprocess.Popen(self.line(self.command), stdout=log, stderr=log)
        started.append(self)

    def signal(self, number: int) -> None:
        for child in Path(f"/proc/{self.process.pid}/task/{self.process.pid}/children").read_text().split():
            os.kill(int(child), number)

    def stop(self) -> None:
        self.signal(signal.SIGTERM)
        assert self.process.wait(60) == 0, f"{self.name} exited with {self.process.returncode}"
        started.remove(self)

    def curl(self, *arguments: str) -> str:
        return run("ip", "netns", "exec", self.network, "curl", "-fsS", "--noproxy", "*", "-m", "30", *arguments)

    def log(self) -> str:
        return (WORK / f"{self.name}.log").read_text()


started: list[Container] = []


def check_member(node: Container, editor: Container, harvester: Container, member: str, backups: Path) -> None:
    """Check the services around a node that has just been started."""
    api = "http://127.0.0.1:7480/api/v1"
    wait_for("health", lambda: node.execute("fedcat", "health"))
    wait_for("the first backup", lambda: list(backups.glob("???/member.key")))
    token = json.loads(node.execute("fedcat", "token", "make", "test", "--prefix", "t-", "--json"))["token"]
    wait_for("a write with a token", lambda: node.curl(
        "-X", "PUT", "-H", f"Authorization: Bearer {token}", "-H", "Content-Type: application/json", "-d",
        '{"title": {"en": "Rice"}, "description": {"en": "By county."}}', f"{api}/listings/t-1"))
    harvester.execute("sh", "-c", """echo '{"dataset": [{"identifier": "perch", "title": "Perch landings",
        "description": "By month."}]}' >/tmp/data.json""")
    node.execute("sh", "-c", r"printf '[harvest lake]\nurl = /tmp/data.json\nprefix = lake-\n' >>config")
    wait_for("a harvest", lambda: "Perch landings" in node.execute("fedcat", "show", f"{member}/lake-perch"))
    wait_for("the editor", lambda: editor.curl("http://127.0.0.1:7490/healthz"))
    inbox = urllib.parse.urlsplit(editor.env["FEDCAT_EDITOR_INBOX_URL"])
    wait_for("the inbox", lambda: "Rice" in editor.curl(
        "-H", f"Host: {inbox.netloc}", f"http://127.0.0.1:7491{inbox.path}/report?id=t-1"))
    assert "/" in editor.execute("fedcat", "editor", "invite", "steward", "--role", "approver")
    editor.execute("touch", "scan/request")
    wait_for("a scan", lambda: editor.execute("grep", '"outcome":"complete"', "scan/status"))
    node.execute("touch", "site/places.txt")
    editor.execute("test", "-e", "site/places.txt")
    for keyless in editor, harvester:
        assert keyless.execute("find", HOME, "/run", "-name", "member.key", "-o", "-name", "control.sock") == ""
    assert node.curl("-o", "/dev/null", "-w", "%{http_code}", "--no-fail", "http://127.0.0.1:7480/link") == "426"


def compose_service(compose: dict[str, Any], name: str, prefix: str = "") -> Container:
    service, name = compose["services"][name], prefix + name
    mounts: list[Mount] = [(volume(f"own/{name}{path}"), path, False) for path in service.get("tmpfs", [])]
    for item in service["volumes"]:
        if isinstance(item, str):
            item = dict(zip(("source", "target", "read_only"), item.split(":")))
        if item.get("type") == "tmpfs":
            source = volume(f"own/{name}{item['target']}")
            os.chown(source, 0, 0)  # with the mode of the image's directory, as an engine mounts it
            source.chmod(0o775)
            mounts.append((source, item["target"], False))
            continue
        assert item["source"] in compose["volumes"] or item["source"].startswith("./")
        source = volume(prefix + item["source"]) / item.get("volume", {}).get("subpath", "")
        mounts.append((source, item["target"], item.get("read_only", False)))
    for secret in service.get("secrets", []):
        if isinstance(secret, str):
            secret = {"source": secret, "target": secret}
        mounts.append((WORK / compose["secrets"][secret["source"]]["file"],
                       os.path.join("/run/secrets", secret["target"]), True))
    env = {key: value for key, value in service.get("environment", {}).items() if value is not None}
    return Container(name, service.get("entrypoint", ["fedcatd"]), env, mounts,
                     network(name, service.get("network_mode") != "none"))


def check_joining(council: list[Container]) -> None:
    """Join the running federation with member/compose.yaml.  tests/system/test_compose.py covers Caddy."""
    env = dict(word.split("=", 1) for word in shlex.split((EXAMPLES / "member/env.example").read_text(), comments=True))
    env |= {"JOIN": "http://bureau:7480", "MAIL_SERVER": "smtp://127.0.0.1", "MAIL_FROM": "catalogue@moh.example",
            "MAIL_USER": "catalogue", "MAIL_PASSWORD_FILE": "./mail-password", "OPERATOR_EMAIL": "it@moh.example",
            "TRUSTED_PROXIES": "192.0.2.1 198.51.100.0/24", "FILES_QUOTA": "2G"}
    compose = yaml.safe_load(re.sub(r'(?<!")\$\{(\w+):.*\}', lambda match: json.dumps(env.get(match[1], "")),
                                    (EXAMPLES / "member/compose.yaml").read_text()))
    (WORK / "mail-password").write_text("a $ecret\n")
    (WORK / "mail-password").chmod(0o600)
    setup = compose_service(compose, "setup", "m-")
    assert "chown 10001 ./mail-password" in setup.execute("sh", "-c", "! setup-member 2>&1")
    os.chown(WORK / "mail-password", USER, -1)
    output = setup.execute(*setup.command)
    assert "https://edit.moh.example/invitation/" in output and "END" in output, output
    assert "reverse proxy" not in output, output
    assert setup.execute("cat", "editor/mail-password") == "a $ecret\n"
    for line in "mail-server = smtp://127.0.0.1", "operator-email = it@moh.example", "192.0.2.1,198.51.100.0/24":
        assert line in setup.execute("cat", "editor/config")
    assert "files-quota = 2G" in setup.execute("cat", "editor/config")
    setup.env |= {"MAIL_PASSWORD_FILE": "", "MAIL_PASSWORD": "another $ecret"}
    setup.execute(*setup.command)
    assert setup.execute("cat", "editor/mail-password") == "another $ecret\n"
    setup.env = {name: value for name, value in setup.env.items() if not name.startswith(("MAIL_", "OPERATOR_"))}
    assert "/invitation/" not in setup.execute(*setup.command)
    assert "mail-server =" not in setup.execute("cat", "editor/config")
    setup.env["OPERATOR_EMAIL"] = ""
    setup.execute(*setup.command)
    assert "operator-email = amina@moh.example" in setup.execute("cat", "editor/config")

    services = {name: compose_service(compose, name, "m-") for name in compose["services"].keys() - {"setup", "caddy"}}
    for name in services.keys() - {"links"}:
        services[name].start()
    node, editor = services["node"], services["editor"]
    wait_for("health before admission", lambda: node.execute("fedcat", "health"))
    (council[0].root / "tmp/request").write_text(node.execute("cat", "joining"))
    motion = json.loads(council[0].execute("fedcat", "charter", "propose", "--admit-request", "/tmp/request",
                                           "--online", "--json"))
    wait_for("a vote", lambda: council[1].execute("fedcat", "charter", "vote", motion["id"]))
    wait_for("the announced inbox", lambda: "https://data.moh.example/requests" in council[0].execute(
        "fedcat", "member", "show", "moh"))
    wait_for("the editor's charter", lambda: editor.execute("cksum", "charter") == node.execute("cksum", "charter"))
    editor.env["FEDCAT_EDITOR_INBOX_URL"] = "https://data.moh.example/requests"
    check_member(node, editor, services["harvester"], "moh", volume("m-backup"))
    services["links"].start()  # before admission it has nothing to check, and waits for an hour
    wait_for("the link report", (volume("m-node") / "link-check/link-report").exists)
    for service in services.values():
        service.stop()
    run("find", volume("m-node"), "-type", "f", "!", "-path", "*/editor-view/*", "-delete")
    for service in setup, node:
        assert " restore /backup/" in service.execute("sh", "-c", f"! {shlex.join(service.command)} 2>&1")


def check_demo() -> None:
    """Start the demo, open its links from another machine, and apply to it with member/compose.yaml's program."""
    demo = Container("demo", ["fedcat-demo"], {}, [(volume("own/demo/tmp"), "/tmp", False)], network("demo", True))
    demo.start()
    wait_for("the demo", lambda: "Ctrl-C" in demo.log())
    printed = demo.log() + demo.execute(*re.findall(r"more: docker exec \S+ (.*)", demo.log())[0].split())
    host = Container("host", [], {}, [(volume("own/host/tmp"), "/tmp", False)], network("host", True))
    address = re.findall(r"(\S+) demo", (WORK / "hosts").read_text())[0]
    urls = set(re.findall(r"http://(?:localhost|127\.0\.0\.1):\S+", printed))
    for label in "a scanned file", "a company's data on request":
        page = demo.curl(re.findall(f"{label}: (.*)", printed)[0])
        urls |= {html.unescape(url) for url in re.findall(r'href="(http://(?:localhost|127\.0\.0\.1):[^"]*)', page)}
    assert {urllib.parse.urlsplit(url).port for url in urls} == set(range(7500, 7510)), urls
    for url in urls:  # an engine forwards each port to the container's address
        host.curl("-o", "/dev/null", "--connect-to", f"::{address}:", url)
    assert "niebla" in demo.execute(*re.findall(r"Search: docker exec \S+ (.*)", printed)[0].split()).lower()

    # The inbox has a loopback URL, so the applicant shares the demo's network.
    env = {"JOIN": re.findall(r"health: (http\S+)", printed)[0], "APPLY": "amina@moh.example", "ADMIN": "amina",
           "MEMBER": "moh=Ministry of Health,country=UG", "PORTAL_HOST": "data.moh.example",
           "EDITOR_HOST": "edit.moh.example"}
    applicant = Container("applicant", [], env, [(volume("own/applicant/tmp"), "/tmp", False)], demo.network)
    links = {re.findall(r"http\S+/status/\S+", applicant.execute("setup-member"))[-1] for _ in range(2)}
    assert len(links) == 1 and 'data-stage="requested"' in demo.curl(*links), links
    demo.stop()
    assert not list(volume("own/demo/tmp").iterdir())


def check_compose() -> None:
    compose = yaml.safe_load((EXAMPLES / "compose.yaml").read_text())
    found = compose_service(compose, "found")
    found.execute(*found.command)
    prepare = compose_service(compose, "prepare")
    prepare.execute(*prepare.command)
    services = {name: compose_service(compose, name) for name, service in compose["services"].items()
                if service["image"] == "fedcat" and name not in ("found", "prepare")}
    for service in services.values():
        service.start()
    check_member(services["bureau"], services["editor"], services["harvester"], "bureau", volume("backup"))
    wait_for("a join request", lambda: "END" in services["newcomer"].log())
    wait_for("health while waiting", lambda: services["newcomer"].execute("fedcat", "health"))
    check_joining([services["bureau"], services["lakes"]])
    for service in services.values():
        service.stop()


def pod_container(pod: dict[str, Any], spec: dict[str, Any], prefix: str, net: str) -> Container:
    declared = {item["name"] for item in pod["template"]["spec"]["volumes"]} | \
        {claim["metadata"]["name"] for claim in pod["volumeClaimTemplates"]}
    assert {mount["name"] for mount in spec["volumeMounts"]} <= declared
    mounts = [(volume(f"{prefix}/{mount['name']}") / mount.get("subPath", ""), mount["mountPath"],
               mount.get("readOnly", False)) for mount in spec["volumeMounts"]]
    return Container(f"{prefix}-{spec['name']}", spec.get("command", ["fedcatd"]),
                     {item["name"]: item["value"] for item in spec.get("env", [])}, mounts, net)


def check_kubernetes() -> None:
    objects = {item["kind"]: item for item in yaml.safe_load_all((EXAMPLES / "kubernetes.yaml").read_text())}
    pod, net = objects["StatefulSet"]["spec"], network("pod", False)
    specs = pod["template"]["spec"]
    prepare = pod_container(pod, specs["initContainers"][0], "pod", net)
    prepare.execute(*prepare.command)
    prepare.execute("fedcat", "federation", "create", "One", "--out", "made", "--member", "one=One,country=KE")
    for name in "charter", "member.key", "node.key":
        secret = shutil.copy(volume("pod/data") / "made/one" / name, volume("pod/secrets"))
        os.chown(secret, 0, USER)
        os.chmod(secret, 0o440)
    shutil.rmtree(volume("pod/data") / "made")
    containers = {spec["name"]: pod_container(pod, spec, "pod", net) for spec in specs["containers"]}
    for is_first in True, False:
        # What the kubelet does for fsGroup.
        for path in volume("pod/data"), volume("pod/backup"):
            run("chmod", "-R", "g+rwX", path)
            run("find", path, "-type", "d", "-exec", "chmod", "g+s", "{}", "+")
        for container in containers.values():
            container.start()
        for spec in specs["containers"]:
            ports = {port["name"]: port["containerPort"] for port in spec.get("ports", [])}
            for probe in (spec[key]["httpGet"] for key in spec if key.endswith("Probe")):
                url = f"http://127.0.0.1:{ports[probe['port']]}{probe['path']}"
                wait_for(url, lambda url=url: prepare.curl(url))
        if is_first:
            check_member(containers["fedcatd"], containers["editor"], containers["harvester"], "one",
                         volume("pod/backup"))
        else:
            assert "test" in containers["fedcatd"].execute("fedcat", "token")
            containers["backup"].execute("fedcat", "backup", next(f"/backup/{day.name}" for day in
                                                                  volume("pod/backup").glob("???")))
        for container in containers.values():
            container.stop()


def main() -> None:
    WORK.mkdir()
    (WORK / "hosts").write_text("127.0.0.1 localhost\n")
    (ROOT / "federation").mkdir(exist_ok=True)  # an engine creates missing mount points
    run("ln", "-sfn", "/proc/self/fd", ROOT / "dev/fd")
    os.makedirs("/run/netns", exist_ok=True)
    run("mount", "-t", "tmpfs", "none", "/run/netns")
    network("switch", False)
    run("ip", "-n", "ex-switch", "link", "add", "wires", "up", "type", "bridge")
    try:
        check_compose()
        check_kubernetes()
        check_demo()
    except BaseException:
        for log in WORK.glob("*.log"):
            print(f"== {log.name}", *log.read_text().splitlines()[-8:], sep="\n")
        raise
    finally:
        for container in started:
            if container.process.poll() is None:
                container.signal(signal.SIGKILL)
            container.process.wait()


main()

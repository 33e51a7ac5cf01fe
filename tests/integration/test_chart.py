#!/usr/bin/env python3
"""kubernetes.yaml is the rendered chart, and the chart's values have their documented effects.

tests/system/test_kubernetes.py installs the chart.
"""
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

import yaml

sys.path.append(str(Path(__file__).resolve().parents[1] / "editor"))
from runner import run_tests  # noqa: E402

TOP = Path(__file__).resolve().parents[2]
SOURCE = TOP / "tools/container"
SHIPPED = list(yaml.safe_load_all((SOURCE / "kubernetes.yaml").read_text()))
EXAMPLE = yaml.safe_load((SOURCE / "compose.yaml").read_text())
MAIL = {"server": "smtps://mail.example.org", "from": "data@example.org", "user": "data", "passwordSecret": "mail"}


def helm(values: dict[str, Any]) -> subprocess.CompletedProcess[str]:
    return subprocess.run(["helm", "template", SOURCE / "chart", "-f", "-"], input=json.dumps(values),
                          capture_output=True, text=True)


def render(**values: Any) -> list[Any]:
    if not shutil.which("helm"):
        print("SKIPPED: kubernetes.yaml is valid, but comparing it with the chart requires helm")
        sys.exit(77)
    result = helm(values)
    assert result.returncode == 0, result.stderr
    return [item for item in yaml.safe_load_all(result.stdout) if item]


def pod_of(objects: list[Any]) -> Any:
    return next(item for item in objects if item["kind"] == "StatefulSet")["spec"]["template"]["spec"]


def containers_of(objects: list[Any]) -> dict[str, Any]:
    return {one["name"]: one for key in ("initContainers", "containers") for one in pod_of(objects)[key]}


def variables(container: Any) -> dict[str, str]:
    return {item["name"]: item["value"] for item in container.get("env", [])}


def check_pod(objects: list[Any]) -> None:
    """The pod meets the level "restricted", and has the volumes that it mounts."""
    pod = pod_of(objects)
    assert pod["securityContext"]["runAsNonRoot"]
    assert pod["securityContext"]["seccompProfile"]["type"] == "RuntimeDefault"
    mounted = set()
    for container in containers_of(objects).values():
        assert container["securityContext"] == {"allowPrivilegeEscalation": False, "readOnlyRootFilesystem": True,
                                                "capabilities": {"drop": ["ALL"]}}, container
        mounted |= {mount["name"] for mount in container["volumeMounts"]}
    assert mounted == {"data", "backup", *(volume["name"] for volume in pod["volumes"])}


def test_memory() -> None:
    overview = (TOP / "docs/overview.md").read_text()
    sizes = [int(size) for size in re.findall(r"(?m)^\| [\d,]+ \|.* (\d+) GB \|$", overview)]
    containers = containers_of(SHIPPED)
    assert containers["fedcatd"]["resources"]["requests"]["memory"] == f"{min(sizes)}Gi"
    for name in "prepare", "fedcatd", "backup":
        assert containers[name]["resources"]["limits"]["memory"] == f"{max(sizes)}Gi"
    services = yaml.safe_load((SOURCE / "member/compose.yaml").read_text())["services"]
    assert services["node"]["mem_limit"] == services["backup"]["mem_limit"] == f"${{NODE_MEMORY:-{max(sizes)}g}}"
    assert all("mem_limit" in service for service in services.values())
    for name in "editor", "harvester", "scanner", "links":
        assert services[name]["mem_limit"] == containers[name]["resources"]["limits"]["memory"].replace("Gi", "g")


def test_compose_embedder() -> None:
    overlay = yaml.safe_load(re.sub(r"\$\{\w+:-(.*?)\}", r"\1", (SOURCE / "member/semantic.yaml").read_text()))
    for compose, node in (EXAMPLE, "bureau"), (overlay, "node"):
        service = compose["services"]["embedder"]
        check_llama(service["command"], service["image"], service["mem_limit"])
        assert not {"ports", "secrets", "environment", "volumes_from", "network_mode"} & set(service)
        assert service["volumes"] == ["./models:/models:ro,z"] and service["user"] == "65534:65534"
        assert service["read_only"] and service["cap_drop"] == ["ALL"]
        assert service["networks"] == ["embedder"] and compose["networks"]["embedder"] == {"internal": True}
        assert {name for name, one in compose["services"].items()
                if "embedder" in one.get("networks", [])} == {node, "embedder"}
    assert EXAMPLE["services"]["embedder"]["profiles"] == ["semantic"]
    assert "FEDCAT_EMBEDDER" not in EXAMPLE["services"]["bureau"]["environment"]
    assert overlay["services"]["node"]["environment"] == {"FEDCAT_EMBEDDER": "http://embedder:8080/v1"}


def test_compose_services() -> None:
    """`up --wait` needs health checks, and the image's volume must be covered, or `down` leaves an unnamed one."""
    services = yaml.safe_load((SOURCE / "member/compose.yaml").read_text())["services"]
    assert "ca" in services["offsite"]["secrets"] and services.pop("caddy")["environment"]["http_proxy"] == ""
    for name, service in services.items():
        assert "proxy.env" in service["env_file"] and "TZ" in service["environment"], name
        assert name == "setup" or "disable" not in service.get("healthcheck", {}), name
        assert '/var/lib/fedcat"' in json.dumps(service["volumes"]), name


def test_compose_image() -> None:
    """The instructions give a release's image the name that Compose uses."""
    released = containers_of(SHIPPED)["fedcatd"]["image"].partition(":")[0]
    member = SOURCE / "member/compose.yaml"
    name = yaml.safe_load(member.read_text())["services"]["node"]["image"]
    for path in member, TOP / "tools/packaging/README.in":
        assert f"docker tag {released}:VERSION {name}\n" in path.read_text(), path


def test_table_of_options() -> None:
    """Each option of the setup has a variable and a value, or a reason."""
    rows = [line.split(maxsplit=4) for line in (TOP / "tools/setup/templates/variables").read_text().splitlines()
            if line[0] != "#"]
    options = re.findall(r"(?m)^option --(\S+)", (TOP / "tools/command/help/setup.txt").read_text())
    assert sorted(row[0] for row in rows if row[0] != "-") == sorted(options)
    text = "".join(path.read_text() for path in SOURCE.glob("member/*.yaml"))
    assert set(re.findall(r"\$\{(\w+)", text)) <= {"COMPOSE_PROJECT_NAME", *(row[1] for row in rows)}
    compose = yaml.safe_load((SOURCE / "member/compose.yaml").read_text())
    setup, example = compose["services"]["setup"], (SOURCE / "member/env.example").read_text()
    passed = {*setup["environment"], *(SOURCE / "member/proxy.env").read_text().splitlines()}
    templates = "".join(path.read_text() for path in SOURCE.glob("chart/templates/*.yaml"))
    defaults = yaml.safe_load((SOURCE / "chart/values.yaml").read_text())
    for option, variable, rule, path, *reason in rows:
        assert option == "-" or bool(reason) == ("-" in (variable, path)), option
        assert variable == "-" or variable in passed, variable
        assert "-" in (option, variable) or re.search(rf"(?m)^#?{variable}=", example), variable
        if rule == "file":
            secret = variable.removesuffix("_FILE").lower().replace("_", "-")
            assert secret in setup["secrets"] and compose["secrets"][secret] == {"file": f"${{{variable}:-/dev/null}}"}
        values = defaults
        for key in path.split(".") if path != "-" else ():
            assert key in values and key in templates, path
            values = values[key]


def test_shipped_file() -> None:
    assert render() == SHIPPED, "run: helm template tools/container/chart >tools/container/kubernetes.yaml"


def test_values() -> None:
    objects = render(name="moh", join={"url": "https://hub.example.org", "as": 'moh=The "Ministry": Health,country=UG'},
                     mail=MAIL, podSecurityContext=None, inbox=False, oldHosts=["a.example", "b.example"],
                     trustedProxies=["10.0.0.0/8", "::1"], settings={"limit-rate": 2000000, "log-format": "text"})
    check_pod(objects)
    assert {item["metadata"]["name"] for item in objects} == {"moh", "moh-peers", "moh-editor"}
    assert not {"runAsUser", "runAsGroup", "fsGroup"} & set(pod_of(objects)["securityContext"])
    assert "/run/secrets/fedcat" not in json.dumps(objects) and "/requests" not in json.dumps(objects)
    containers = containers_of(objects)
    assert [name for name, one in containers.items() if "/run/secrets/mail" in json.dumps(one)] == ["editor"]
    node = variables(containers["fedcatd"])
    assert node.items() >= {"FEDCAT_JOIN_AS": 'moh=The "Ministry": Health,country=UG', "FEDCAT_LOG_FORMAT": "text",
                            "FEDCAT_OLD_URLS": "https://a.example,https://b.example", "FEDCAT_LIMIT_RATE": "2000000",
                            "FEDCAT_TRUSTED_PROXIES": "10.0.0.0/8,::1", "POD": "moh-0"}.items(), node
    subprocess.run([Path(os.environ["top_builddir"], "fedcatd"), "--check", "--dir=/nonexistent"], env=node, check=True)
    objects = render(gateway={"enabled": False}, networkPolicy=False)
    assert {item["kind"] for item in objects} == {"StatefulSet", "Service"}


def test_host() -> None:
    """The container "prepare" founds a federation, and a backup of it has the values that give the same objects."""
    objects = render(create={"name": "Trade", "as": "sec=Secretariat,country=KE"}, passphraseSecret="words",
                     memberSites=[{"member": "sec", "host": "own.example", "tlsSecret": "own"}], caSecret="ca",
                     translator={"url": "https://translate.example", "keySecret": "key"}, custody=True,
                     backupTo="rest:https://a:unsaved@b.example/", backupSecret="backup", podSecurityContext=None,
                     mail=MAIL | {"caSecret": "ca"}, hostedFilesQuota=0, contact="a@b.example")
    check_pod(objects)
    containers = containers_of(objects)
    for secret, names in ("passphrase", ["prepare", "fedcatd", "backup"]), ("translator", ["harvester"]):
        assert [name for name, one in containers.items() if f'"/run/secrets/{secret}"' in json.dumps(one)] == names
    assert variables(containers["fedcatd"]).items() >= {
        "FEDCAT_CUSTODY": "on", "FEDCAT_MEMBER_SITES": "sec=own.example", "FEDCAT_CONTACT": "a@b.example"}.items()
    assert all('"/run/secrets/ca"' in json.dumps(containers[name]) for name in ("prepare", "offsite"))
    assert variables(containers["editor"])["FEDCAT_EDITOR_HOSTED_FILES_QUOTA"] == "0"
    assert ["own.example"] in [item["spec"].get("hostnames") for item in objects]
    listener = next(item for item in objects if item["kind"] == "Gateway")["spec"]["listeners"][1]
    assert (listener["hostname"], listener["tls"]["certificateRefs"]) == ("own.example", [{"name": "own"}])
    with tempfile.TemporaryDirectory() as work:
        env = variables(containers["prepare"]) | {
            "PATH": f"{os.environ['top_builddir']}:{SOURCE}:/usr/bin:/bin", "FEDCAT_DIR": f"{work}/node",
            "FEDCAT_PASSPHRASE_FILE": f"{work}/passphrase", "SECRETS_DIR": work, "BACKUP_DIR": f"{work}/none"}
        del env["FEDCAT_CA_FILE"]
        values, *secrets = yaml.safe_load_all(subprocess.check_output(["sh", "-ec", """
            umask 077; mkdir node saved; echo unsaved words >passphrase
            for name in ca mail mail-ca translator; do printf abc >saved/$name; done
            { prepare-volume; prepare-volume; fedcat backup copy; grep encrypted copy/member.key; } >&2
            if grep -r unsaved node copy; then exit 1; fi
            fedcat-container values copy; fedcat-container secrets copy"""], env=env, cwd=work))
    assert render(**values) == objects
    assert {one["metadata"]["name"]: one["data"] for one in secrets} == {
        "ca": {"ca.crt": "YWJj"}, "key": {"key": "YWJj"}, "mail": {"password": "YWJj"}}


def test_boolean_settings() -> None:
    """Helm reads "usage: off" and "two-people: yes" as booleans."""
    join = {"url": "https://hub.example.org", "as": "moh=Ministry of Health,country=UG"}
    switches = "custody", "http", "limit-rate", "limit-rate-peer", "search", "usage"
    for value, words in (False, dict.fromkeys(switches, "off") | {"private-addresses": "no"}), \
                        (True, {"custody": "on", "search": "on", "usage": "on", "private-addresses": "yes"}):
        objects = render(join=join, settings=dict.fromkeys(words, value), editorSettings={"two-people": value})
        assert objects == render(join=join, settings=words, editorSettings={"two-people": "yes" if value else "no"})
        subprocess.run([Path(os.environ["top_builddir"], "fedcatd"), "--check", "--dir=/nonexistent"],
                       env=variables(containers_of(objects)["fedcatd"]), check=True)


def test_files_quota() -> None:
    objects = render(filesQuota="2G")
    assert variables(containers_of(objects)["editor"])["FEDCAT_EDITOR_FILES_QUOTA"] == "2G"
    rules = [rule for item in objects if item["kind"] == "HTTPRoute" for rule in item["spec"]["rules"]]
    assert all(rule["timeouts"] == {"request": "0s"} for rule in rules if "backendRefs" in rule), rules
    assert render(filesQuota=0) == SHIPPED
    for values in {"filesQuota": "2Gi"}, {"filesQuota": 2}, {"filesQuota": "2G", "inbox": False}:
        assert "filesQuota" in helm(values).stderr, values


def check_llama(arguments: list[str], image: str, memory: str) -> None:
    """Every deployment runs the same llama.cpp, with the manual's arguments, which a test in real/ runs."""
    example = EXAMPLE["services"]["embedder"]
    assert (arguments, image) == (example["command"], example["image"])
    manual = " ".join((TOP / "docs/reference/semantic-search.md").read_text().replace("\\", "").split())
    command = " ".join(arguments).replace("/models", "models").replace("0.0.0.0", "127.0.0.1")
    assert "--cache-ram 0" in command and f"llama-server {command} " in manual, command
    limit = re.findall(r"limited to (\d+) GB", (TOP / "tools/container/member/semantic.yaml").read_text())[0]
    assert memory in (f"{limit}g", f"{limit}Gi")


def test_llama() -> None:
    for ids in {}, {"runAsUser": 7, "runAsGroup": 7, "fsGroup": 7}, None:
        objects = render(name="moh", embedder={"llama": {"modelClaim": "models"}}, mail=MAIL, podSecurityContext=ids,
                         extraVolumes=[{"name": "ca", "secret": {"secretName": "ca"}}],
                         extraVolumeMounts=[{"name": "ca", "mountPath": "/ca"}], extraEnv=[{"name": "A", "value": "b"}])
        check_pod(objects)
        own = {item["kind"]: item["spec"] for item in objects if item["metadata"]["name"] == "moh-embedder"}
        template = own["Deployment"]["template"]
        pod, (container,) = template["spec"], template["spec"]["containers"]
        node = containers_of(objects)["fedcatd"]
        assert pod["securityContext"] == pod_of(objects)["securityContext"]
        assert container["securityContext"] == node["securityContext"]
        assert pod["automountServiceAccountToken"] is False and "env" not in container
        assert pod["volumes"] == [{"name": "models",
                                   "persistentVolumeClaim": {"claimName": "models", "readOnly": True}}]
        assert container["volumeMounts"] == [{"name": "models", "mountPath": "/models", "readOnly": True}]
        check_llama(container["args"], container["image"], container["resources"]["limits"]["memory"])
        assert own["Service"] == {"selector": {"app": template["metadata"]["labels"]["app"]},
                                  "ports": [{"name": "http", "port": 8080}]}
        assert own["NetworkPolicy"] == {
            "podSelector": {"matchLabels": {"app": "moh-embedder"}}, "policyTypes": ["Ingress", "Egress"],
            "ingress": [{"from": [{"podSelector": {"matchLabels": {"app": "moh"}}}], "ports": [{"port": 8080}]}]}
        assert variables(node)["FEDCAT_EMBEDDER"] == "http://moh-embedder:8080/v1"


def test_external_embedder() -> None:
    assert render(embedder=None) == SHIPPED and "embedder" not in json.dumps(SHIPPED).lower()
    objects = render(embedder={"url": "https://embed.example.org/v1", "model": "minilm", "keySecret": "embed"})
    check_pod(objects)
    assert len(objects) == len(SHIPPED)
    containers = containers_of(objects)
    assert [name for name, one in containers.items() if "embedder" in json.dumps(one).lower()] == ["fedcatd"]
    node = variables(containers["fedcatd"])
    assert node.items() >= {"FEDCAT_EMBEDDER": "https://embed.example.org/v1", "FEDCAT_EMBEDDER_MODEL": "minilm",
                            "FEDCAT_EMBEDDER_KEY_FILE": "/run/secrets/embedder/key"}.items(), node


def test_invalid_values() -> None:
    cases: list[tuple[dict[str, Any], str]] = [
        ({"hosts": "data.example.org"}, "hosts"), ({"host": "https://data.example.org"}, "host"),
        ({"editorHost": "data.example.org"}, "must differ"), ({"join": {"url": "https://hub.example.org"}}, "join.as"),
        ({"keysSecret": ""}, "keysSecret"), ({"mail": MAIL | {"passwordSecret": ""}}, "mail.passwordSecret"),
        ({"mail": {"operator": "it@example.org"}}, "mail.server"), ({"maintenance": "no"}, "maintenance"),
        ({"embedder": {"url": "embed.example.org"}}, "url"), ({"embedder": {"keySecret": "key"}}, "embedder.url"),
        ({"embedder": {"url": "http://embed/v1", "llama": {"modelClaim": "models"}}}, "either"),
        ({"embedder": {"llama": {"modelClaim": "data-fedcat-0"}}}, "node's volumes"),
        ({"embedder": {"llama": {"modelClaim": "backup-fedcat-0"}}}, "node's volumes")]
    for values, message in cases:
        result = helm(values)
        assert result.returncode and message in result.stderr, (values, result.stderr)
    # helm lint ignores the checks in the templates, so these depend on the schema.
    for option, is_valid in (("mail.server=smtps://a.example,mail.from=a@a.example", True),
                             ("mail.server=smtps://a.example,mail.from=", False),
                             ("podSecurityContext.runAsUser=1", True), ("podSecurityContext.runAsUser=0", False),
                             ("embedder.llama.modelClaim=models", True), ("embedder.llama.threads=0", False)):
        result = subprocess.run(["helm", "lint", SOURCE / "chart", "--set", option], capture_output=True, text=True)
        assert (result.returncode == 0) == is_valid, (option, result.stdout)


check_pod(SHIPPED)
run_tests()

"""A Kubernetes cluster with one node.

The kubelet runs in a guest, because it changes kernel settings and control groups.  The control plane runs on the
host's loopback address, where it is fast.  SSH connects the two.
"""
import contextlib
import hashlib
import http.client
import io
import json
import os
import secrets
import socket
import ssl
import subprocess
import sys
import tarfile
from pathlib import Path
from typing import Any

from guest import TIMEOUT_S, TOP, Guest, wait_for

PACKAGES = ["containerd", "containernetworking-plugins", "iptables", "runc"]
PROGRAMS = ["etcd", "kubernetes-helm=4", *(f"kubernetes-{part}=1.34" for part in ("client", "node", "server"))]
GUEST_ADDRESS = "10.0.2.15"
NODE_NAME = "localhost"  # the API server connects to the kubelet under this name
CONTROLLERS = ("statefulset,serviceaccount,root-ca-cert-publisher,persistentvolume-binder,pvc-protection,pv-protection,"
               "garbagecollector")
CONTAINERD = """version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/pause:1"
cni.bin_dir = "/usr/lib/cni"
"""
NETWORK = {"cniVersion": "0.4.0", "name": "pods", "plugins": [
    {"type": "ptp", "ipam": {"type": "host-local", "subnet": "10.88.0.0/24",
                             "routes": [{"dst": f"{GUEST_ADDRESS}/32"}]}}]}


def install_programs() -> Path:
    result = subprocess.run([TOP / "tools/dev/install-engine", "kubernetes", "conda", *PROGRAMS],
                            stdout=subprocess.PIPE)
    if result.returncode:
        sys.exit(result.returncode)
    return Path(result.stdout.decode().strip(), "bin")


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return int(listener.getsockname()[1])


def tar(files: dict[str, bytes]) -> bytes:
    output = io.BytesIO()
    with tarfile.open(fileobj=output, mode="w") as archive:
        for name, data in files.items():
            member = tarfile.TarInfo(name)
            member.size = len(data)
            archive.addfile(member, io.BytesIO(data))
    return output.getvalue()


def image_archive(images: dict[str, tuple[list[bytes], dict[str, Any]]]) -> bytes:
    """Return a Docker archive.  images has the layers and the settings for each name."""
    files, manifest = {}, []
    for number, (name, (layers, config)) in enumerate(images.items()):
        digests = [hashlib.sha256(layer).hexdigest() for layer in layers]
        rootfs = {"type": "layers", "diff_ids": [f"sha256:{digest}" for digest in digests]}
        files |= dict(zip(digests, layers))
        files[f"{number}.json"] = json.dumps({"architecture": "amd64", "os": "linux", "config": config,
                                              "rootfs": rootfs}).encode()
        manifest.append({"Config": f"{number}.json", "RepoTags": [name], "Layers": digests})
    return tar(files | {"manifest.json": json.dumps(manifest).encode()})


class Cluster:
    """Its files are in the guest's directory.  Load the images, including localhost/pause:1, then start the kubelet."""

    def __init__(self, guest: Guest, programs: Path) -> None:
        self.guest, self.programs, self.directory = guest, programs, guest.directory
        self.certificate, self.key = self.directory / "certificate.pem", self.directory / "key.pem"
        self.environment = {"PATH": f"{programs}:{os.environ['PATH']}", "HOME": str(self.directory),
                            "KUBECONFIG": str(self.directory / "kubeconfig")}
        self.processes: list[subprocess.Popen[bytes]] = []
        self.api_port, self.token = free_port(), secrets.token_hex(16)

    def __enter__(self) -> "Cluster":
        try:
            self.start_control_plane()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        for process in self.processes:
            process.kill()
            process.wait()

    def execute(self, *command: object, data: str = "") -> subprocess.CompletedProcess[str]:
        return subprocess.run(list(map(str, command)), input=data, capture_output=True, text=True, cwd=self.directory,
                              env=self.environment, timeout=TIMEOUT_S)

    def run(self, *command: object, data: str = "") -> str:
        """Return the standard output of a program on the host, such as kubectl or helm, which must succeed."""
        result = self.execute(*command, data=data)
        assert result.returncode == 0, f"exit status {result.returncode}: {command}\n{result.stdout}{result.stderr}"
        return result.stdout

    def get(self, path: str) -> Any:
        """Return an object of the core API, or {} if there is none.  Polling with kubectl would slow the guest."""
        tls = ssl.create_default_context(cafile=self.certificate)
        with contextlib.closing(http.client.HTTPSConnection("127.0.0.1", self.api_port, context=tls)) as connection:
            connection.request("GET", f"/api/v1/{path}", headers={"Authorization": f"Bearer {self.token}"})
            response = connection.getresponse()
            assert response.status in (200, 404), response.read()
            return json.load(response) if response.status == 200 else {}

    def apply(self, *objects: dict[str, Any]) -> None:
        self.run("kubectl", "apply", "--validate=strict", "-f", "-",
                 data=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))

    def spawn(self, program: str, *arguments: str) -> None:
        with (self.directory / f"{program}.log").open("w") as log:
            self.processes.append(subprocess.Popen(
                ["setpriv", "--pdeathsig", "KILL", program, *arguments], stdin=subprocess.DEVNULL, stdout=log,
                stderr=log, cwd=self.directory, env=self.environment))

    def forward(self, direction: str, ports: str) -> None:
        """Add a forwarding to the guest's SSH connection.  The arguments are those of ssh."""
        self.run("ssh", "-F", "ssh_config", "-O", "forward", direction, ports, "guest")

    def start_control_plane(self) -> None:
        api, etcd = f"https://127.0.0.1:{self.api_port}", f"http://127.0.0.1:{free_port()}"
        self.run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                 "-keyout", self.key, "-out", self.certificate, "-subj", "/CN=cluster",
                 "-addext", f"subjectAltName=IP:127.0.0.1,IP:{GUEST_ADDRESS}")
        (self.directory / "tokens").write_text(f"{self.token},admin,1,system:masters\n")
        for words in (f"set-cluster test --server {api} --certificate-authority certificate.pem --embed-certs",
                      f"set-credentials admin --token {self.token}", "set-context test --cluster test --user admin",
                      "use-context test"):
            self.run("kubectl", "config", *words.split())
        self.spawn(*f"""etcd --data-dir etcd --unsafe-no-fsync --listen-peer-urls http://127.0.0.1:{free_port()}
            --listen-client-urls {etcd} --advertise-client-urls {etcd}""".split())
        # No controller would remove the taint of a new node.
        self.spawn(*f"""kube-apiserver --etcd-servers {etcd} --bind-address 127.0.0.1 --advertise-address 127.0.0.1
            --secure-port {self.api_port} --endpoint-reconciler-type none --service-cluster-ip-range 10.96.0.0/24
            --tls-cert-file certificate.pem --tls-private-key-file key.pem --token-auth-file tokens
            --authorization-mode RBAC --disable-admission-plugins TaintNodesByCondition
            --kubelet-client-certificate certificate.pem --kubelet-client-key key.pem
            --kubelet-preferred-address-types Hostname --service-account-issuer {api}
            --service-account-key-file certificate.pem --service-account-signing-key-file key.pem""".split())
        wait_for("the API server", lambda: self.execute("kubectl", "get", "--raw", "/readyz").returncode == 0)
        common = "--kubeconfig kubeconfig --secure-port 0 --leader-elect=false".split()
        self.spawn("kube-controller-manager", *common, "--controllers", CONTROLLERS,
                   "--root-ca-file", "certificate.pem", "--flex-volume-plugin-dir", str(self.directory / "flex"))
        self.spawn("kube-scheduler", *common)

    def start_kubelet(self) -> None:
        port = free_port()
        settings = {"apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration",
                    "containerRuntimeEndpoint": "unix:///run/containerd/containerd.sock",
                    "runtimeRequestTimeout": "15m", "address": "127.0.0.1", "port": port,
                    "makeIPTablesUtilChains": False, "authorization": {"mode": "AlwaysAllow"},
                    "authentication": {"webhook": {"enabled": False},
                                       "x509": {"clientCAFile": "/root/certificate.pem"}}}
        self.guest.put("/usr/local/bin/kubelet", (self.programs / "kubelet").read_bytes(), 0o755)
        for name in "certificate.pem", "kubeconfig":
            self.guest.put(f"/root/{name}", (self.directory / name).read_bytes())
        self.guest.put("/root/kubelet.yaml", json.dumps(settings).encode())
        self.guest.put("/etc/containerd/config.toml", CONTAINERD.encode())
        self.guest.put("/etc/cni/net.d/10.conflist", json.dumps(NETWORK).encode())
        # Let pods reach forwarded ports.  The setting applies to the next connection.
        self.guest.run("echo GatewayPorts clientspecified >>/etc/ssh/sshd_config; systemctl restart ssh")
        self.run("ssh", "-F", "ssh_config", "-O", "exit", "guest")
        wait_for("a new SSH connection", lambda: self.guest.succeeds("true"))
        self.forward("-R", f"127.0.0.1:{self.api_port}:127.0.0.1:{self.api_port}")
        self.forward("-L", f"127.0.0.1:{port}:127.0.0.1:{port}")
        # Under emulation, the kubelet's polling would take half of the processor.
        self.guest.run(f"""systemctl restart containerd
            systemd-run --unit kubelet -p CPUWeight=10 kubelet --config /root/kubelet.yaml \
                --kubeconfig /root/kubeconfig --hostname-override {NODE_NAME} --node-ip {GUEST_ADDRESS} \
                --housekeeping-interval 60s""")

    def load_images(self, archive: bytes) -> None:
        self.guest.run("ctr -n k8s.io images import -", archive, 3 * TIMEOUT_S)

    def add_volume(self, namespace: str, claim: str) -> str:
        """Create an empty volume for a claim, and return its directory in the guest."""
        path = f"/volumes/{namespace}/{claim}"
        self.guest.run(f"mkdir -p {path}; mkdir -m 700 {path}/lost+found")
        node = {"key": "kubernetes.io/hostname", "operator": "In", "values": [NODE_NAME]}
        self.apply({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": f"{namespace}-{claim}"},
                    "spec": {"capacity": {"storage": "100Gi"}, "accessModes": ["ReadWriteOnce"],
                             "local": {"path": path}, "claimRef": {"namespace": namespace, "name": claim},
                             "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [node]}]}}}})
        return path

"""Container images for the machines of engine.py, which cannot reach a registry.

fedcat's image comes from the real Containerfile, except that built programs replace the compilation.  Debian's Caddy
stands for caddy:2.  With TLS=internal, it uses the network's authority, which fedcat's image trusts.
"""
import re
import subprocess
import tempfile
from pathlib import Path

from engine import Machine, shell
from guest import TOP, image

from client import BUILD

FIRST_STAGE = """FROM scratch AS build
COPY . /fedcat
COPY built /
"""


def base_system() -> Path:
    """Return a system of the host's release with the packages of the image."""
    lines = re.findall(r"^run (.*)", (TOP / "tools/packages").read_text(), re.M)
    known = subprocess.check_output(["apt-cache", "pkgnames"], text=True).split()
    names = [next((name for name in line.split() if name in known), line) for line in lines]
    return image(names, maker="make_root.sh") / "root"


def import_bases(machine: Machine, system: Path) -> None:
    """Make the image "base", and /media/caddy.tar."""
    media = machine.network.media
    shell(f"""tar -C {system} -cf {media}/base.tar --exclude './usr/share/doc/*' --exclude './usr/share/locale/*' \
            --exclude './var/lib/apt/lists/*' --exclude ca-certificates.crt .
        tar -C {media} -rf {media}/base.tar --mode 644 --transform 's|.*|./etc/ssl/certs/ca-certificates.crt|' root.crt
        """)
    machine.run(r"""docker import /media/base.tar base
        cd "$(mktemp -d)"
        cp --parents -t . /usr/bin/caddy $(ldd /usr/bin/caddy | grep -oP '\s\K/\S+')
        install -D -t data/caddy/pki/authorities/local /media/root.{crt,key}
        tar -c * | docker import -c 'ENV XDG_CONFIG_HOME=/config XDG_DATA_HOME=/data' \
            -c 'CMD ["caddy", "run", "--config", "/etc/caddy/Caddyfile", "--adapter", "caddyfile"]' - caddy:2
        docker save -o /media/caddy.tar caddy:2""")


def build(machine: Machine, name: str, model: Path | None, source: Path = TOP, programs: Path = BUILD) -> None:
    """Build fedcat's image.  model is a directory with the publisher's files."""
    text, count = re.subn(r"(?ms)^FROM \S+ AS build\n.*?(?=^FROM )", FIRST_STAGE,
                          (source / "tools/container/Containerfile").read_text())
    assert count == 1, text
    with tempfile.TemporaryDirectory(dir=machine.network.media) as context:
        Path(context, "Dockerfile").write_text(text)
        shell(f"""cd {context}
            umask 022
            cp -r {source}/LICENSE {source}/NOTICE {source}/tools .
            {{ cat {source}/.dockerignore; echo '!built'; }} >.dockerignore
            install -D -t built/build/tools/load {BUILD}/tools/load/sonames.h
            bin=$PWD/built/installed/usr/bin
            cd {programs}
            install -D -s -t $bin fedcat fedcatd fedcat-editor fedcat-reader
            install -t $bin fedcat-setup fedcat-offsite
            {f"env -u _FEDCAT_MODEL $bin/fedcat model install {model}" if model else ""}""")
        machine.run(f"docker build --build-arg BASE=base -t {name} /media/{Path(context).name}")

"""Install and run CKAN with ckanext-dcat, ckanext-harvest, PostgreSQL, Redis and Solr on loopback."""
from __future__ import annotations

import contextlib
import json
import os
import pathlib
import secrets
import shutil
import socket
import subprocess
import sys
import tempfile
import time
import urllib.error
import urllib.request
from typing import Any

TOP = pathlib.Path(__file__).resolve().parents[2]
PACKAGES = ("ckan[requirements]==2.12.0", "ckanext-dcat==2.4.6", "ckanext-harvest[amqp]==1.6.3", "ckanapi==4.11",
            "factory-boy", "pytest")  # `ckan harvester run-test` imports the last two
SOLR = "9.10.1"
START_S = 600

# Solr's test framework contains the server, but no command that starts it.
POM = f"""<project><modelVersion>4.0.0</modelVersion><groupId>test</groupId><artifactId>solr</artifactId>
<version>1</version><dependencies><dependency><groupId>org.apache.solr</groupId>
<artifactId>solr-test-framework</artifactId><version>{SOLR}</version></dependency></dependencies></project>"""
LAUNCHER = """class Solr {
    public static void main(String[] words) throws Exception {
        new org.apache.solr.embedded.JettySolrRunner(words[0], "/solr", Integer.parseInt(words[1])).start();
        Thread.currentThread().join();
    }
}"""
SOLR_CONFIG = """<config><luceneMatchVersion>9.12</luceneMatchVersion>
<schemaFactory class="ClassicIndexSchemaFactory"/>
<requestHandler name="/select" class="solr.SearchHandler"/></config>"""


def install(*words: str) -> pathlib.Path:
    done = subprocess.run([TOP / "tools/dev/install-engine", *words], stdout=subprocess.PIPE, text=True)
    if done.returncode != 0:
        sys.exit(done.returncode)
    return pathlib.Path(done.stdout.strip())


def install_solr(prefix: pathlib.Path) -> pathlib.Path:
    jars = prefix / f"solr-{SOLR}"
    if not jars.exists():
        with tempfile.TemporaryDirectory(dir=prefix) as work:
            pathlib.Path(work, "pom.xml").write_text(POM)
            subprocess.run(["mvn", "-B", "-q", "dependency:copy-dependencies", "-DoutputDirectory=jars"],
                           cwd=work, check=True)
            pathlib.Path(work, "jars").rename(jars)
    return jars


def free_ports(count: int) -> list[int]:
    with contextlib.ExitStack() as stack:
        return [stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in range(count)]


class Ckan:
    def __init__(self) -> None:
        self.prefix = install("ckan", "pip", *PACKAGES)
        self.redis = install("redis", "conda", "redis-server")
        self.jars = install_solr(self.prefix)
        self.postgres = max(pathlib.Path("/usr/lib/postgresql").glob("*/bin"))
        self.work = pathlib.Path(tempfile.mkdtemp(prefix="ckan.", dir="/tmp"))
        self.processes: list[subprocess.Popen[bytes]] = []
        self.url = self.token = ""

    def __enter__(self) -> Ckan:
        try:
            self.start()
        except BaseException:
            self.__exit__(*sys.exc_info())
            raise
        return self

    def __exit__(self, kind: object, *_: object) -> None:
        for process in reversed(self.processes):
            process.terminate()
            process.wait()
        for log in sorted(self.work.glob("*.log")) if kind is not None else ():
            print(f"--- {log.name}\n{log.read_text(errors='replace')[-2000:]}", file=sys.stderr)
        shutil.rmtree(self.work)

    def serve(self, port: int, *words: Any, user: str | None = None) -> int:
        with open(self.work / f"{pathlib.Path(words[0]).name}.log", "wb") as log:
            process = subprocess.Popen(words, cwd=self.work, stdout=log, stderr=log, user=user)
        self.processes.append(process)
        deadline = time.monotonic() + START_S
        while True:
            with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", port)):
                return port
            assert process.poll() is None and time.monotonic() < deadline, f"{words[0]} did not start"
            time.sleep(0.2)

    def command(self, *words: str) -> str:
        done = subprocess.run([self.prefix / "bin/ckan", *words], cwd=self.work, capture_output=True, text=True)
        assert done.returncode == 0, (words, done.stdout[-2000:], done.stderr[-4000:])
        return done.stdout

    def start(self) -> None:
        database, redis, solr, web = free_ports(4)
        user = "nobody" if os.getuid() == 0 else None  # PostgreSQL refuses to run as root
        self.work.chmod(0o755)
        core = self.work / "solr/ckan"
        for directory in (core / "conf", self.work / "files", self.work / "pg"):
            directory.mkdir(parents=True)
        if user:
            shutil.chown(self.work / "pg", user)
        subprocess.run([self.postgres / "initdb", "-D", "pg", "-U", "ckan", "-A", "trust", "-E", "UTF8", "-N"],
                       cwd=self.work, user=user, check=True, stdout=subprocess.DEVNULL)
        self.serve(database, self.postgres / "postgres", "-D", "pg", "-h", "127.0.0.1", "-p", str(database), "-k", "",
                   "-F", user=user)
        self.serve(redis, self.redis / "bin/redis-server", "--bind", "127.0.0.1", "--port", str(redis), "--save", "")
        shutil.copy(next(self.prefix.glob("lib/*/site-packages/ckan/config/solr/schema.xml")), core / "conf")
        for name, text in (("conf/protwords.txt", ""), ("conf/synonyms.txt", ""), ("conf/solrconfig.xml", SOLR_CONFIG),
                           ("core.properties", ""), ("../solr.xml", "<solr/>"), ("../Solr.java", LAUNCHER)):
            (core / name).write_text(text)
        self.serve(solr, "java", "-Xmx512m", "-XX:TieredStopAtLevel=1", "-cp", f"{self.jars}/*", "solr/Solr.java",
                   self.work / "solr", str(solr))
        self.url = f"http://127.0.0.1:{web}"
        self.command("generate", "config", "ckan.ini")
        self.command("config-tool", "ckan.ini", f"sqlalchemy.url=postgresql://ckan@127.0.0.1:{database}/postgres",
                     f"solr_url=http://127.0.0.1:{solr}/solr/ckan", f"ckan.redis.url=redis://127.0.0.1:{redis}/0",
                     f"ckan.site_url={self.url}", f"ckan.storage_path={self.work}/files", "ckan.harvest.mq.type=redis",
                     "ckan.plugins=dcat dcat_json_interface harvest ckan_harvester dcat_rdf_harvester")
        self.command("db", "init")
        self.command("user", "add", "admin", "email=admin@example.org", "password=" + secrets.token_hex(12))
        self.command("sysadmin", "add", "admin")
        self.token = self.command("user", "token", "add", "admin", "test", "-q").split()[-1]
        self.serve(web, self.prefix / "bin/ckan", "run", "-H", "127.0.0.1", "-p", str(web), "-r", "-t")

    def act(self, action: str, **fields: Any) -> Any:
        """Call an action as the administrator."""
        request = urllib.request.Request(f"{self.url}/api/3/action/{action}", json.dumps(fields).encode(),
                                         {"Authorization": self.token, "Content-Type": "application/json"})
        try:
            with urllib.request.urlopen(request) as response:
                return json.load(response)["result"]
        except urllib.error.HTTPError as error:
            raise AssertionError((action, error.read())) from error

    def harvest(self, name: str, kind: str, url: str, owner: str) -> None:
        """Run one of CKAN's own harvesters."""
        self.act("harvest_source_create", name=name, url=url, source_type=kind, owner_org=owner)
        self.command("harvester", "run-test", name)

#!/usr/bin/env python3
"""tools/release.  Usage: test_release.py [Refusals|Contents|Reproduction]...

Contents and Reproduction share a release with test_apt.py; see packages.py.  Reproduction builds the packages of
RELEASE_SUITES (default: bookworm) once more, without a compiler cache.
"""
import json
import os
import re
import subprocess
import sys
import tarfile
import tempfile
import unittest
from pathlib import Path

import packages
from guest import check_host
from packages import git


def run(*command: str | Path, directory: Path | None = None) -> str:
    return subprocess.check_output(command, cwd=directory, env=packages.with_model(os.environ), text=True).strip()


class Case(unittest.TestCase):
    def setUp(self) -> None:
        self.work = Path(self.enterContext(tempfile.TemporaryDirectory()))


class Refusals(Case):
    def setUp(self) -> None:
        super().setUp()
        self.source = packages.clone(self.work / "source")
        self.version = self.current().partition("git")[0].rstrip("+~")

    def current(self) -> str:
        return run(self.source / "tools/packaging/version", directory=self.source)

    def commit(self, name: str, old: str, new: str) -> None:
        path = self.source / name
        path.write_text(re.sub(old, new, path.read_text(), count=1))
        git(self.source, "commit", "--all", "--allow-empty", "--message", "Change")

    def test_apt_orders_snapshots_around_the_release(self) -> None:
        self.commit("debian/changelog", r"\) \w+;", ") UNRELEASED;")
        versions = [self.current()]
        self.commit("debian/changelog", "UNRELEASED", "unstable")
        git(self.source, "tag", "--force", f"v{self.version}")
        versions.append(self.current())
        git(self.source, "commit", "--allow-empty", "--message", "Later")
        versions.append(self.current())
        self.assertEqual(versions[1], self.version)
        ordered = [f"{version}+deb{number}" for version in versions for number in (12, 13)]
        for earlier, later in zip(ordered, ordered[1:]):
            run("dpkg", "--compare-versions", earlier, "lt", later)

    def test_nothing_is_built_or_left(self) -> None:
        environment = self.enterContext(packages.keyring("Amina Test", "Okello Test"))

        def refused(text: str, *options: str, target: str = "release") -> None:
            done = subprocess.run([self.source / "tools/release", "--work", "work", "--key", "Amina", *options, target],
                                  cwd=self.work, env=environment, capture_output=True, text=True)
            self.assertEqual(done.returncode, 1, done)
            self.assertIn(text, done.stderr)
            self.assertLessEqual(set(os.listdir(self.work)), {"source", "work"})

        refused("no secret key", "--key", "Grace")
        refused("several keys", "--key", "Test")
        refused("unknown suite", "--suites", "bookworm,sid")
        refused("already exists", target="source")
        refused("is not a directory", target="missing/release")
        self.assertEqual(os.listdir(self.work), ["source"])
        (self.work / "work/bookworm/unfinished").mkdir(parents=True)  # this is found after the output has been started
        refused("not a complete system")
        (self.source / "NOTICE").write_text("changed")
        refused("uncommitted changes")
        self.commit("debian/changelog", r"\) \w+;", ") UNRELEASED;")
        git(self.source, "tag", "--force", f"v{self.version}")
        refused("says UNRELEASED")
        self.commit("tools/python/pyproject.toml", '\nversion = "', '\nversion = "9')
        refused("pyproject.toml has the version")


class Contents(Case):
    def setUp(self) -> None:
        super().setUp()
        self.release = packages.release()[0]
        self.commit = re.findall(r"commit (\w{40})", (self.release / "README.txt").read_text())[0]
        self.version = self.one("*.whl").name.split("-")[1]

    def one(self, pattern: str) -> Path:
        [path] = self.release.glob(pattern)
        return path

    def test_signed_checksums_cover_every_file(self) -> None:
        [check] = re.findall("gpgv .*", (self.release / "README.txt").read_text())
        run("sh", "-c", check, directory=self.release)
        listed = {line[66:] for line in (self.release / "SHA256SUMS").read_text().splitlines()}
        files = {str(path.relative_to(self.release)) for path in self.release.rglob("*") if path.is_file()}
        self.assertEqual(files - listed, {"SHA256SUMS", "SHA256SUMS.asc"})
        self.assertEqual(run("find", self.release, "!", "-perm", "-444"), "")

    def test_packages_have_the_published_bills_of_materials(self) -> None:
        for suite, number in (("bookworm", 12), ("trixie", 13)):
            package = self.one(f"apt/pool/{suite}/fedcat_*+deb{number}_amd64.deb")
            run("dpkg-deb", "--extract", package, self.work / suite)
            bill = self.one(f"sbom/{suite}.spdx.json").read_text()
            self.assertEqual(bill, (self.work / suite / "usr/share/fedcat/fedcat.spdx.json").read_text())
            self.assertIn(f"distro=debian-{number}", bill)
            self.assertIn(self.commit[:10], bill)

    def test_arm64_is_included_if_the_machine_can_emulate_it(self) -> None:
        if subprocess.call([packages.release()[1] / "tools/packaging/emulate", "true"]):
            self.skipTest("this machine cannot run arm64 programs")
        run("dpkg-deb", "--extract", self.one("apt/pool/trixie/fedcat_*_arm64.deb"), self.work)
        self.assertIn("AArch64", run("readelf", "--file-header", self.work / "usr/bin/fedcatd"))
        for name in ("trixie", "image"):
            bill = self.one(f"sbom/{name}-arm64.spdx.json").read_text()
            self.assertEqual(set(re.findall(r"arch=(\w+64)", bill)), {"arm64"})
        self.assertIn("Architectures: amd64 arm64\n", self.one("apt/dists/trixie/Release").read_text())

    def test_manual_is_in_the_archive_and_the_packages(self) -> None:
        run("tar", "-xf", self.one("*-manual.tar.gz"), "-C", self.work)
        site = self.work / f"fedcat-{self.version}-manual"
        names = {path.relative_to(site) for path in site.rglob("*")} - {Path("assets/lunr-copyright.txt")}
        self.assertLessEqual({"index.html", "guides/operator.html", "assets/index.js"}, set(map(str, names)))
        self.assertIn("lunr.stemmer", (site / "assets/lunr.js").read_text())
        for suite in ("bookworm", "trixie"):
            run("dpkg-deb", "--extract", self.one(f"apt/pool/{suite}/fedcat-doc_*_all.deb"), self.work / suite)
            packaged = self.work / suite / "usr/share/doc/fedcat-doc/html"
            self.assertEqual({path.relative_to(packaged) for path in packaged.rglob("*")}, names)

    def test_image_runs_the_packaged_programs(self) -> None:
        buildah = ["buildah", "--root", self.work / "images", "--runroot", self.work / "run", "--storage-driver", "vfs"]
        name = f"localhost/fedcat:{self.version}"
        run(*buildah, "pull", "--quiet", f"docker-archive:{self.one('*-image-amd64.tar')}")
        config = json.loads(run(*buildah, "inspect", "--type", "image", name))["Docker"]["config"]
        self.assertEqual(config["Labels"]["org.opencontainers.image.revision"], self.commit)
        self.assertEqual(config["Healthcheck"]["Test"], ["CMD", "/usr/bin/fedcat", "health"])
        inside = [*buildah, "run", "--isolation", "chroot", run(*buildah, "from", "--pull-never", name), "--"]
        self.assertIn(f"{self.version} ({self.commit[:10]})", run(*inside, "fedcat", "--version"))
        run("dpkg-deb", "--extract", self.one("apt/pool/trixie/fedcat_*_amd64.deb"), self.work / "package")
        sums = ["sh", "-c", "cd $0/usr/bin && sha256sum fedcat fedcatd fedcat-editor fedcat-reader fedcat-setup"]
        self.assertEqual(run(*inside, *sums, "/"), run(*sums, self.work / "package"))
        self.assertEqual(run(*inside, "cat", "/usr/share/fedcat/fedcat.spdx.json"),
                         self.one("sbom/image.spdx.json").read_text().strip())

    def test_chart_and_wheel(self) -> None:
        with tarfile.open(self.one("*-chart.tgz")) as chart:
            for name in ("Chart.yaml", "values.yaml", "values.schema.json", "templates/statefulset.yaml"):
                self.assertIn(f"fedcat/{name}", chart.getnames())
        run(sys.executable, "-m", "pip", "--isolated", "install", "--no-index", "--no-deps", "--target", self.work,
            self.one("*.whl"))
        names = [{path.name for path in (parent / "fedcat").iterdir() if path.is_file()}
                 for parent in (self.work, packages.release()[1] / "tools/python")]
        self.assertEqual(*names)


class Reproduction(unittest.TestCase):
    def test_second_build_is_identical(self) -> None:
        release, source = packages.release()
        suites = os.environ.get("RELEASE_SUITES", "bookworm")
        print(output := run(source / "tools/release", "--reproduce", "--suites", suites, release), file=sys.stderr)
        for name in ("fedcat", "fedcat-doc"):
            published = [file for suite in suites.split(",") for file in release.glob(f"apt/pool/{suite}/{name}_*.deb")]
            self.assertGreaterEqual(len(published), len(suites.split(",")))
            self.assertEqual(len(re.findall(rf"(?m)^identical: .*/{name}_.*\.deb$", output)), len(published))


if __name__ == "__main__":
    check_host()
    unittest.main(verbosity=2)

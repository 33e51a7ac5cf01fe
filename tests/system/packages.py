"""Build fedcat's Debian packages, and a release directory, unless TEST_PACKAGE and TEST_RELEASE name existing ones."""
import contextlib
import fcntl
import functools
import os
import shutil
import subprocess
import tempfile
from collections.abc import Iterator, Mapping
from pathlib import Path

from guest import TOP, skip

EARLIER_VERSION = "0.0"
WORK = TOP / "build-release"


def build(source: Path) -> Path:
    # The flags of the make that runs the tests must not reach this build.
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("MAKE", "MFLAGS"))}
    subprocess.run([source / "tools/package"], env=environment, check=True)
    [package] = source.glob("build-package/fedcat_*.deb")
    return package


@functools.cache
def current() -> Path:
    return Path(os.environ.get("TEST_PACKAGE") or build(TOP))


@functools.cache
def earlier() -> Path:
    """The current package under a lower version, so that installing another one is an upgrade.

    It does not recommend the model, because an upgrade adds only newly recommended packages."""
    WORK.mkdir(exist_ok=True)
    package = WORK / f"fedcat_{EARLIER_VERSION}.deb"
    with tempfile.TemporaryDirectory(dir=WORK) as temporary:
        tree = Path(temporary, "tree")
        subprocess.run(["dpkg-deb", "--raw-extract", current(), tree], check=True)
        subprocess.run(["sed", "-i", f"s/^Version: .*/Version: {EARLIER_VERSION}/; /^Recommends:/s/ fedcat-model,//",
                        tree / "DEBIAN/control"], check=True)
        subprocess.run(["dpkg-deb", "--root-owner-group", "--build", tree, package], check=True)
    return package


def git(directory: Path, *arguments: str | Path) -> str:
    return subprocess.check_output(["git", "-C", directory, "-c", "user.name=Test", "-c", "user.email=test@example.org",
                                    "-c", "commit.gpgSign=false", "-c", "tag.gpgSign=false", *arguments],
                                   text=True).strip()


def clone(directory: Path) -> Path:
    """Clone the source tree, with its uncommitted changes as a last commit."""
    if not (TOP / ".git").exists():
        skip("the source tree is not a git clone")
    git(TOP, "clone", "--quiet", "--shared", "--no-checkout", TOP, directory)
    git(directory, "read-tree", "HEAD")
    git(directory, "--work-tree", TOP, "add", "--all")
    if git(directory, "diff", "--cached", "--name-only"):
        git(directory, "commit", "--message", "Uncommitted changes")
    git(directory, "reset", "--quiet", "--hard")
    return directory


@contextlib.contextmanager
def keyring(*names: str) -> Iterator[dict[str, str]]:
    """Yield an environment whose GnuPG has temporary keys for these names."""
    with tempfile.TemporaryDirectory() as home:
        environment = os.environ | {"GNUPGHOME": home}
        try:
            for name in names:
                subprocess.run(["gpg", "--batch", "--passphrase=", "--quick-generate-key", name, "ed25519", "sign"],
                               env=environment, check=True, capture_output=True)
            yield environment
        finally:
            subprocess.run(["gpgconf", "--kill", "gpg-agent"], env=environment)


def with_model(environment: Mapping[str, str]) -> dict[str, str]:
    """Let tools/release download the model, which tests/timed.sh prevents."""
    if "TEST_HF_ENDPOINT" not in environment:
        return dict(environment)
    return {**environment, "MODEL_CACHE": "", "HF_ENDPOINT": environment["TEST_HF_ENDPOINT"]}


@functools.cache
def release() -> tuple[Path, Path]:
    """Return a release of the source tree, and the clone that it was built from.  Both are kept for other tests."""
    if given := os.environ.get("TEST_RELEASE"):
        return Path(given).resolve(), TOP
    WORK.mkdir(exist_ok=True)
    directory, source = WORK / "test-release", WORK / "test-source"
    with (WORK / "test.lock").open("w") as lock, tempfile.TemporaryDirectory(dir=WORK) as temporary:
        fcntl.flock(lock, fcntl.LOCK_EX)
        new = clone(Path(temporary, "source"))
        if not directory.exists() or git(source, "write-tree") != git(new, "write-tree"):
            for old in (directory, source):
                shutil.rmtree(old, ignore_errors=True)
            new.rename(source)
            with keyring("Test") as environment:
                subprocess.run([source / "tools/release", "--key", "Test", "--work", WORK, directory],
                               env=with_model(environment), check=True)
    return directory, source


def dependencies(package: Path) -> list[str]:
    """The name of the first alternative of each dependency."""
    field = subprocess.check_output(["dpkg-deb", "--field", package, "Depends"], text=True)
    return [dependency.split()[0] for dependency in field.split(",")]

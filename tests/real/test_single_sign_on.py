#!/usr/bin/env python3
"""docs/recipes/single-sign-on.md works with the real Apache, mod_auth_openidc and an OpenID provider.

The page's blocks are used as printed, apart from host names, ports and paths.  The test loads the modules itself, in
place of a2enmod and systemctl.
"""
from __future__ import annotations

import pathlib
import re
import ssl
import subprocess
import sys
import urllib.error
import urllib.parse
import urllib.request
from typing import NamedTuple

from running import TOP, free_port, install, server

sys.path.append(str(TOP / "tests/editor"))
from client import Site  # noqa: E402

PAGE = (TOP / "docs/recipes/single-sign-on.md").read_text()
REFERENCE = (TOP / "docs/reference/editor.md").read_text()
MODULES = pathlib.Path("/usr/lib/apache2/modules")
AMINA = "amina@example.org"


class Response(NamedTuple):
    status: int
    url: str
    text: str


class Recipe:
    """The page's blocks, with the test's addresses and directories."""

    def __init__(self, site: Site) -> None:
        self.site, self.certificate = site, site.work / "fullchain.pem"
        self.editor, self.login, self.provider, self.ready = (f"127.0.0.1:{free_port()}" for _ in range(4))
        self.url = f"https://{self.editor}"

    def block(self, containing: str) -> str:
        text = next(one for one in re.findall(r"(?ms)^```\w+\n(.*?)^```$", PAGE + REFERENCE) if containing in one)
        for printed, actual in (("*:443", self.editor), ("edit.example.org", self.editor),
                                ("login.example.org", self.login), ("127.0.0.1:7490", self.site.address),
                                ("/var/lib/fedcat", self.site.dir), ("/etc/apache2", self.site.work),
                                ("/etc/ssl/fedcat", self.site.work)):
            text = text.replace(printed, str(actual))
        return str(text)

    def run(self, commands: str) -> None:
        environment = {**self.site.environment, "FEDCAT_DIR": str(self.site.dir),
                       "PATH": f"{self.site.build}:{self.site.environment['PATH']}"}
        subprocess.run(["sh", "-ec", commands], cwd=self.site.work, env=environment, check=True)

    def apache_configuration(self) -> str:
        """The page's virtual host, and two for the provider: one with TLS, and one to wait for."""
        work = self.site.work
        modules = ["mpm_event", "authn_core", "authz_core", "authz_user", "proxy",  # defaults and dependencies
                   *re.findall(r"a2enmod (.*)", PAGE)[0].split()]
        additions = self.block("/hosted/") + self.block("/api/")
        editor = self.block("<VirtualHost").replace("</Location>\n", "</Location>\n" + additions)
        return "\n".join([
            *(f"LoadModule {name}_module {MODULES}/mod_{name}.so" for name in modules),
            *(f"Listen {address}" for address in (self.editor, self.login, self.ready)),
            "ServerName 127.0.0.1", f"PidFile {work}/pid", f"ErrorLog {work}/apache.log", "User nobody",
            "Group nogroup", f"OIDCCABundlePath {self.certificate}", editor,
            f"<VirtualHost {self.login}>", "SSLEngine on", f"SSLCertificateFile {self.certificate}",
            f"SSLCertificateKeyFile {work}/privkey.pem", "RequestHeader set X-Forwarded-Proto https",
            "ProxyPreserveHost On", f"ProxyPass / http://{self.provider}/", "</VirtualHost>",
            f"<VirtualHost {self.ready}>", f"ProxyPass / http://{self.provider}/", "</VirtualHost>", ""])


class Visitor:
    """A browser with its own cookies, which follows redirects."""

    def __init__(self, recipe: Recipe) -> None:
        self.recipe = recipe
        self.opener = urllib.request.build_opener(
            urllib.request.ProxyHandler({}), urllib.request.HTTPCookieProcessor(),
            urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=recipe.certificate)))

    def open(self, url: str, headers: dict[str, str] | None = None, form: dict[str, str] | None = None) -> Response:
        request = urllib.request.Request(urllib.parse.urljoin(self.recipe.url, url),
                                         urllib.parse.urlencode(form).encode() if form else None,
                                         {"Accept": "text/html", **(headers or {})})
        try:
            response = self.opener.open(request, timeout=60)
        except urllib.error.HTTPError as error:
            response = error
        with response:
            return Response(response.status, response.url, response.read().decode())

    def sign_in(self, user: str) -> Response:
        login = self.open("/")
        assert login.url.startswith(f"https://{self.recipe.login}/accounts/login/"), login
        token = re.findall(r'name="csrfmiddlewaretoken" value="(.*?)"', login.text)[0]
        return self.open(login.url, {"Origin": f"https://{self.recipe.login}"},
                         {"csrfmiddlewaretoken": token, "username": user, "password": "password"})


def is_refused(recipe: Recipe, response: Response, name: str = "uninvited@example.org") -> bool:
    """The editor has received this name from Apache, and shows its sign-in page."""
    return response.url.startswith(f"{recipe.url}/sign-in") and name in response.text


def check_invited_user(recipe: Recipe) -> Visitor:
    amina = Visitor(recipe)
    home = amina.sign_in("amina")
    assert (home.status, home.url) == (200, recipe.url + "/") and AMINA in home.text, home
    form = dict(re.findall(r'type="hidden" name="(.*?)" value="(.*?)"', amina.open("/colleagues").text))
    form.update(verb="invite", name="new@example.org", role="editor", proxy="yes")
    invited = amina.open("/colleagues", {"Origin": recipe.url}, form)
    assert "new@example.org" in recipe.site.fedcat("editor", "users").stdout, invited
    return amina


def check_other_users(recipe: Recipe) -> None:
    assert is_refused(recipe, response := Visitor(recipe).sign_in("uninvited")), response
    assert (response := Visitor(recipe).sign_in("unverified")).status == 401, response


def check_supplied_header(recipe: Recipe) -> None:
    """Naming an invited user in the header achieves nothing, whether through Apache or at the editor's port."""
    secret = (recipe.site.dir / "editor/proxy-secret").read_text().strip()
    uninvited = Visitor(recipe)
    uninvited.sign_in("uninvited")
    for headers in ({"Remote-User": AMINA}, {"Remote_User": AMINA},
                    {"Remote-User": AMINA, "Fedcat-Proxy-Secret": secret}):
        assert (response := Visitor(recipe).open("/", headers)).url.startswith(f"https://{recipe.login}/"), response
        assert is_refused(recipe, response := uninvited.open("/", headers)), response
        response = Visitor(recipe).open("/hosted/ngo/", headers)
        assert response.url.startswith(f"{recipe.url}/hosted/ngo/sign-in"), response
    direct = recipe.site.visitor()
    for path in "/", "/hosted/ngo/":
        for given, status in (None, 303), ("0" * 64, 303), (secret, 200):
            page = direct.get(path, headers={"Remote-User": AMINA, "Fedcat-Proxy-Secret": given}, follow=False)
            assert page.status == status, (path, given, page)


def check_program(recipe: Recipe, amina: Visitor) -> None:
    """A token passes Apache, and a signed-in person gets nothing from the API."""
    form = dict(re.findall(r'type="hidden" name="(.*?)" value="(.*?)"', amina.open("/settings/tokens").text))
    form.update(name="Job", rights="preview", expires="2999-01-01")
    token = re.findall(r'id="secret">([\w-]+)', amina.open("/settings/tokens", {"Origin": recipe.url}, form).text)[0]
    program = Visitor(recipe)
    assert AMINA in (response := program.open("/api/v1/token", {"Authorization": f"Bearer {token}"})).text, response
    for visitor in program, amina:
        response = visitor.open("/api/v1/token", {"Remote-User": AMINA})
        assert response.status == 401 and "authentication required" in response.text, response


def check_leaving(recipe: Recipe, amina: Visitor) -> None:
    other = Visitor(recipe)
    other.sign_in("amina")
    assert other.open("/", {"Accept": "application/json"}).status == 200
    assert other.open(re.findall(r"`https://edit.example.org(\S*logout=)`", PAGE)[0]).status == 200
    assert other.open("/", {"Accept": "application/json"}).status == 401  # only requests for pages are redirected
    assert AMINA in amina.open("/").text
    recipe.run(recipe.block("editor remove"))
    assert is_refused(recipe, response := amina.open("/"), AMINA), response


class Host(Site):
    others = ("ngo=Water Network,country=MW",)


def main() -> None:
    if not (MODULES / "mod_auth_openidc.so").exists():
        print("skipped: needs apache2-bin and libapache2-mod-auth-openidc")
        sys.exit(77)
    python = install("openid", "pip", "django-oauth-toolkit==3.4.2") / "python"
    with Host(proxy=False, start=False) as site:
        recipe = Recipe(site)
        site.work.chmod(0o711)  # Apache reads the certificate as "nobody"
        recipe.run("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.1 "
                   "-keyout privkey.pem -out fullchain.pem 2>openssl.log; chmod 644 fullchain.pem; "
                   "openssl genrsa -out signing.pem 2048")
        (site.dir / "editor").mkdir(0o700, exist_ok=True)
        recipe.run(recipe.block("umask"))
        (site.dir / "editor/config").write_text(recipe.block("proxy-header"))
        site.start_node()
        site.start_editor()
        recipe.run(recipe.block("editor invite"))
        site.fedcat("host", "add", "ngo")
        site.fedcat("editor", "invite", AMINA, "--member", "ngo", "--proxy")
        (site.work / "apache.conf").write_text(recipe.apache_configuration())
        with server([python, TOP / "tests/real/openid_provider.py", site.work, recipe.provider.partition(":")[2],
                     f"{recipe.url}/oidc/callback"], f"http://{recipe.provider}/accounts/login/"), \
             server(["/usr/sbin/apache2", "-X", "-d", site.work, "-f", site.work / "apache.conf"],
                    f"http://{recipe.ready}/accounts/login/", {"no_proxy": "127.0.0.1"}):
            amina = check_invited_user(recipe)
            check_other_users(recipe)
            check_supplied_header(recipe)
            check_program(recipe, amina)
            check_leaving(recipe, amina)


if __name__ == "__main__":
    main()

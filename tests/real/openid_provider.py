"""Run Django OAuth Toolkit as an OpenID provider, behind a TLS proxy.

Usage: openid_provider.py DIRECTORY PORT REDIRECT-URI

DIRECTORY has the signing key, signing.pem.  The users are those of USERS, and each has the password "password".
"""
from __future__ import annotations

import pathlib
import sys
from typing import Any

import django
from django.conf import settings
from django.core.management import call_command

USERS = {"amina": "amina@example.org", "uninvited": "uninvited@example.org", "unverified": "amina@example.org"}
DIRECTORY, PORT, REDIRECT = pathlib.Path(sys.argv[1]), sys.argv[2], sys.argv[3]
LOGIN = '<form method="post">{% csrf_token %}{{ form }}</form>'

settings.configure(
    SECRET_KEY="test", ALLOWED_HOSTS=["127.0.0.1"], ROOT_URLCONF=__name__, USE_TZ=True,
    SECURE_PROXY_SSL_HEADER=("HTTP_X_FORWARDED_PROTO", "https"),
    DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": DIRECTORY / "provider.db"}},
    INSTALLED_APPS=["django.contrib.auth", "django.contrib.contenttypes", "django.contrib.sessions", "oauth2_provider"],
    MIDDLEWARE=["django.contrib.sessions.middleware.SessionMiddleware",
                "django.contrib.auth.middleware.AuthenticationMiddleware"],
    PASSWORD_HASHERS=["django.contrib.auth.hashers.MD5PasswordHasher"],
    TEMPLATES=[{"BACKEND": "django.template.backends.django.DjangoTemplates", "OPTIONS": {
        "loaders": [("django.template.loaders.locmem.Loader", {"registration/login.html": LOGIN})]}}],
    OAUTH2_PROVIDER={"OIDC_ENABLED": True, "OIDC_RSA_PRIVATE_KEY": (DIRECTORY / "signing.pem").read_text(),
                     "SCOPES": {"openid": "OpenID", "email": "Email"}, "OAUTH2_VALIDATOR_CLASS": f"{__name__}.Claims"})
django.setup()

# These modules need the settings.
from django.contrib.auth.models import User  # noqa: E402
from django.contrib.auth.views import LoginView  # noqa: E402
from django.urls import include, path  # noqa: E402
from oauth2_provider.models import Application  # noqa: E402
from oauth2_provider.oauth2_validators import OAuth2Validator  # noqa: E402


class Claims(OAuth2Validator):
    def get_additional_claims(self, request: Any) -> dict[str, object]:
        return {"email": request.user.email, "email_verified": request.user.username != "unverified"}


urlpatterns = [path("accounts/login/", LoginView.as_view()), path("", include("oauth2_provider.urls"))]

call_command("migrate", verbosity=0)
for name, address in USERS.items():
    User.objects.create_user(name, address, "password")
Application.objects.create(client_id="fedcat-editor", client_secret="CLIENT-SECRET", client_type="confidential",
                           authorization_grant_type="authorization-code", redirect_uris=REDIRECT, algorithm="RS256",
                           skip_authorization=True)
call_command("runserver", f"127.0.0.1:{PORT}", use_reloader=False)

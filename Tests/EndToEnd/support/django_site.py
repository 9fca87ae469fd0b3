"""A Django site with django-oauth-toolkit. Use it from one thread, which holds its database."""

import secrets
from typing import Any

import django
from cryptography.hazmat.primitives import serialization
from django.conf import settings
from django.core.management import call_command
from openid_provider import Fields, first_key

settings.configure(
    SECRET_KEY=secrets.token_hex(32), ROOT_URLCONF=__name__, ALLOWED_HOSTS=["127.0.0.1"],
    LOGIN_URL="/login", LOGGING_CONFIG=None, TIME_ZONE="UTC",
    DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}},
    INSTALLED_APPS=["django.contrib.auth", "django.contrib.contenttypes",
                    "django.contrib.sessions", "oauth2_provider"],
    MIDDLEWARE=["django.contrib.sessions.middleware.SessionMiddleware",
                "django.contrib.auth.middleware.AuthenticationMiddleware"],
    # Migrations and real password hashes would take most of the tests' time.
    MIGRATION_MODULES=dict.fromkeys(["auth", "contenttypes", "sessions", "oauth2_provider"]),
    PASSWORD_HASHERS=["django.contrib.auth.hashers.MD5PasswordHasher"],
    OAUTH2_PROVIDER={
        "OIDC_ENABLED": True, "ROTATE_REFRESH_TOKEN": True,
        "OAUTH2_VALIDATOR_CLASS": f"{__name__}.Validator",
        "SCOPES": {name: name for name in ("openid", "profile", "email")},
        "OIDC_RSA_PRIVATE_KEY": first_key("RS256").private.private_bytes(
            serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8,
            serialization.NoEncryption()).decode()})
django.setup()

# These modules need the settings.
from django.contrib.auth.models import Group, User
from django.contrib.auth.views import LoginView
from django.test import Client
from django.urls import include, path
from oauth2_provider.models import Application, RefreshToken
from oauth2_provider.oauth2_validators import OAuth2Validator

PASSWORD = "a company password"


class Validator(OAuth2Validator):  # type: ignore[misc]
    oidc_claim_scope = None

    def get_additional_claims(self, request: Any) -> Fields:
        user = request.user
        return {"preferred_username": user.username, "name": user.first_name, "email": user.email,
                "groups": [group.name for group in user.groups.all()]}


urlpatterns = [path("login", LoginView.as_view()), path("", include("oauth2_provider.urls"))]
call_command("migrate", run_syncdb=True, verbosity=0)


class Site:
    """The site at one address, and one browser's session there."""

    def __init__(self, host: str) -> None:
        self.host = host
        self.browser = Client(HTTP_HOST=host)

    def register(self, client_id: str, secret: str, redirect_uris: list[str]) -> None:
        Application.objects.update_or_create(client_id=client_id, defaults={
            "client_secret": secret, "redirect_uris": " ".join(redirect_uris),
            "client_type": "confidential", "authorization_grant_type": "authorization-code",
            "algorithm": "RS256", "skip_authorization": True})

    def add_user(self, login: str, name: str, email: str) -> str:
        """Returns the subject."""
        return str(User.objects.create_user(login, email, PASSWORD, first_name=name).pk)

    def set_groups(self, login: str, names: list[str]) -> None:
        User.objects.get(username=login).groups.set(
            Group.objects.get_or_create(name=name)[0] for name in names)

    def deactivate(self, login: str) -> None:
        User.objects.filter(username=login).update(is_active=False)

    def revoke_tokens(self, login: str) -> None:
        for token in RefreshToken.objects.filter(user__username=login):
            token.revoke()

    def owner(self, refresh_token: str) -> str | None:
        token = RefreshToken.objects.filter(token=refresh_token).first()
        return token.user.username if token else None

    def authorize(self, target: str, login: str, keeps_session: bool) -> str:
        """Submits the login form only if the site asks for it. Returns the last redirect."""
        if not keeps_session:
            self.browser.cookies.clear()
        location: str = self.browser.get(target)["Location"]
        if location.startswith(settings.LOGIN_URL):
            response = self.browser.post(location, {"username": login, "password": PASSWORD})
            location = self.browser.get(response["Location"])["Location"]
        return location

    def respond(self, target: str, authorization: str, form: str) -> Any:
        return Client(HTTP_HOST=self.host).generic(
            "POST" if form else "GET", target, form, "application/x-www-form-urlencoded",
            headers={"Authorization": authorization} if authorization else {})

"""Subclasses that override private methods of allauth, so that our own classes override public ones only."""

from __future__ import annotations

from typing import Any

from allauth.account.auth_backends import AuthenticationBackend
from allauth.account.views import EmailView
from allauth.socialaccount.models import SocialApp
from allauth.socialaccount.providers.openid_connect.views import OpenIDConnectOAuth2Adapter
from django.contrib.auth.base_user import AbstractBaseUser
from django.db import IntegrityError, transaction
from django.http import HttpRequest, HttpResponseBase


class BaseEmailBackend(AuthenticationBackend):
    """allauth's backend. A subclass decides which account an e-mail address and a password open."""

    def authenticate_by_email(self, email: str, password: str) -> AbstractBaseUser | None:
        raise NotImplementedError

    def check_password(self, user: AbstractBaseUser | None, password: str) -> AbstractBaseUser | None:
        """Return the user if the password is theirs and they may sign in, or else None."""
        return self._check_password(user, password)

    def _authenticate_by_email(self, email: str, password: str) -> AbstractBaseUser | None:
        return self.authenticate_by_email(email, password)


class BaseEmailView(EmailView):
    """allauth's view of an account's addresses. A subclass answers when the new primary address is taken."""

    def primary_address_taken(self) -> HttpResponseBase:
        raise NotImplementedError

    def _action_primary(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        try:
            with transaction.atomic():
                return super()._action_primary(request, *args, **kwargs)
        except IntegrityError:
            return self.primary_address_taken()


class BaseOpenIDAdapter(OpenIDConnectOAuth2Adapter):
    """allauth's OpenID Connect adapter. A subclass verifies the ID token and returns its claims."""

    def decode_id_token(self, app: SocialApp, id_token: str) -> dict[str, Any]:
        raise NotImplementedError

    def _decode_id_token(self, app: SocialApp, id_token: str) -> dict[str, Any]:
        return self.decode_id_token(app, id_token)

"""What Pro Santé Connect and work accounts share: allauth's provider, plus the checks that it lacks."""

from __future__ import annotations

import logging
import re
import secrets
import time
from typing import TYPE_CHECKING, Any
from urllib.parse import urlencode

import jwt
from allauth.core.exceptions import ImmediateHttpResponse
from allauth.socialaccount.helpers import render_authentication_error
from allauth.socialaccount.providers.base import ProviderException
from allauth.socialaccount.providers.base.constants import AuthProcess
from allauth.socialaccount.providers.oauth2.client import OAuth2Error
from allauth.socialaccount.providers.openid_connect.provider import OpenIDConnectProvider
from django.conf import settings
from django.core.cache import cache
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import render
from django.urls import reverse
from django.utils.crypto import constant_time_compare
from requests import RequestException

from association.people.accounts import provider_sessions
from association.people.accounts.middleware import get_reauthentication_redirect
from cms.patches.allauth_internals import fetch_key, lookup_kid_jwk, verify_jti
from cms.patches.allauth_overrides import BaseOpenIDAdapter
from cms.security import security_log
from cms.security.models import SecurityEvent
from cms.security.rate_limits import get_ip_key, is_rate_limited

if TYPE_CHECKING:
    from allauth.socialaccount.models import SocialApp, SocialLogin, SocialToken

logger = logging.getLogger(__name__)

#: The discovery document is cached because any anonymous visitor can start a sign-in repeatedly.
CONFIGURATION_CACHE_SECONDS = 300
#: How far the provider's clock may be from ours, either way (OpenID Connect Core §2, "exp").
CLOCK_LEEWAY_SECONDS = 60
#: A provider's reply may quote a code or a token. No word of an explanation is this long.
TOKEN_PATTERN = re.compile(r"[\w.~+=-]{32,}")
MAX_REASON_LENGTH = 400
#: The provider must authenticate whoever is at the keyboard, even if it has an open session. `max_age` also
#: obliges it to say when it did so, in `auth_time` (OpenID Connect Core §3.1.2.1).
REAUTHENTICATION_PARAMS = {"prompt": "login", "max_age": "0"}


class CheckedOAuth2Adapter(BaseOpenIDAdapter):
    """allauth's OpenID Connect adapter, which here also checks the issuer and the ID token's signature."""

    @property
    def openid_config(self) -> dict[str, Any]:
        """The provider's cached discovery document. OAuth2Error is raised if it names another issuer."""
        server_url = self.get_provider().server_url
        if config := cache.get(f"openid:{server_url}"):
            return config
        config = super().openid_config
        if str(config.get("issuer")).rstrip("/") != server_url.partition("/.well-known/")[0]:
            raise OAuth2Error("This configuration is of another issuer.")
        cache.set(f"openid:{server_url}", config, CONFIGURATION_CACHE_SECONDS)
        return config

    def complete_login(
        self, request: HttpRequest, app: SocialApp, token: SocialToken, **kwargs: Any
    ) -> SocialLogin:
        """Also note how to end the session that the provider has opened (RP-Initiated Logout §2)."""
        sociallogin = super().complete_login(request, app, token, **kwargs)
        if endpoint := self.openid_config.get("end_session_endpoint"):
            params = {
                "id_token_hint": kwargs["response"]["id_token"],
                "client_id": app.client_id,
                "post_logout_redirect_uri": f"{settings.SITE_URL}/",
            }
            separator = "&" if "?" in endpoint else "?"
            request.session[provider_sessions.SIGN_OUT_URL_KEY] = endpoint + separator + urlencode(params)
        return sociallogin

    def decode_id_token(self, app: SocialApp, id_token: str) -> dict[str, Any]:
        """Return the claims of an ID token. allauth would skip its signature, and want both clocks equal.

        Raises:
            OAuth2Error: The token is invalid, or was already used.
        """
        config = self.openid_config
        try:
            algorithm, key = fetch_key(id_token, config["jwks_uri"], lookup_kid_jwk)
            claims = jwt.decode(
                id_token,
                key=jwt.Key.load(key, algorithm),
                algorithms=[algorithm],
                issuer=config["issuer"],
                audience=app.client_id,
                leeway=CLOCK_LEEWAY_SECONDS,
                options={"require": ["exp"]},
            )
        except (jwt.ImmatureSignatureError, jwt.ExpiredSignatureError) as error:
            raise OAuth2Error(f"Invalid ID token: {error}. {_compare_clocks(id_token)}") from error
        except jwt.PyJWTError as error:
            raise OAuth2Error(f"Invalid ID token: {error}") from error
        # A used token must be remembered for as long as it is accepted.
        verify_jti(claims | {"exp": int(claims["exp"]) + CLOCK_LEEWAY_SECONDS})
        return claims


def _compare_clocks(id_token: str) -> str:
    """Say how far from our clock a token is dated. The provider issued it a moment ago."""
    issued_at = jwt.decode(id_token, options={"verify_signature": False}).get("iat")
    if not isinstance(issued_at, int | float):
        return "Check this server's clock."
    return f"It is dated {issued_at - time.time():+.0f} s from this server's clock: check that clock."


class CheckedProvider(OpenIDConnectProvider):
    """The base of our providers. A subclass says which claims it keeps."""

    oauth2_adapter_class = CheckedOAuth2Adapter

    def redirect(
        self, request: HttpRequest, process: str, next_url: str | None = None, data: Any = None, **kwargs: Any
    ) -> HttpResponseBase:
        """Redirect to the provider with a new nonce, or render an error page if it is unreachable.

        The state records the signed-in user, because on a shared computer another user may be signed in when
        the callback arrives. Connecting an identity requires reauthentication, because somebody else may open
        the callback.
        """
        if process != AuthProcess.CONNECT:  # Otherwise an arbitrary value would be stored in the session.
            process = AuthProcess.LOGIN
        if process == AuthProcess.CONNECT and request.user.is_authenticated:
            connections_url = reverse("socialaccount_connections")
            if reauthentication := get_reauthentication_redirect(request, next_url=connections_url):
                return reauthentication
        nonce = secrets.token_urlsafe(24)
        # Override the parameters, so that none from the request's query string is forwarded.
        kwargs["auth_params"] = self.get_auth_params() | REAUTHENTICATION_PARAMS | {"nonce": nonce}
        kwargs["scope"] = self.get_scope()
        state = {"nonce": nonce, "begun_by": request.user.pk, "begun_at": time.time()}
        try:
            return super().redirect(request, process, next_url, data, **state, **kwargs)
        except (RequestException, OAuth2Error) as error:
            return render_authentication_error(request, self, exception=error)

    def sociallogin_from_response(self, request: HttpRequest, response: dict[str, Any]) -> SocialLogin:
        """Check that the token is for us, and keep only the claims that are needed.

        Raises:
            ProviderException: The ID token or the userinfo is missing, they have different subjects (OpenID
                Connect Core §5.3.2), or the token was issued to another client.
        """
        userinfo = response.get("userinfo")
        token = response.get("id_token")
        if not isinstance(userinfo, dict) or not isinstance(token, dict):
            raise ProviderException("No ID token or no userinfo.")
        if not token.get("sub") or userinfo.get("sub") != token["sub"]:
            raise ProviderException("The userinfo is not about the subject of the ID token.")
        # A token with several audiences (aud) must name us as the authorised party (azp): §3.1.3.7.
        if token.get("azp", token.get("aud")) not in (self.app.client_id, [self.app.client_id]):
            raise ProviderException("The ID token was made for another client.")
        stored_claims = {
            "userinfo": self.clean_claims(request, token, userinfo),
            "id_token": {"nonce": token.get("nonce", ""), "auth_time": token.get("auth_time")},
        }
        return super().sociallogin_from_response(request, stored_claims)

    def clean_claims(self, request: HttpRequest, token: dict, userinfo: dict) -> dict[str, Any]:
        """Return the claims to store, from those of the ID token and of the userinfo."""
        raise NotImplementedError


def check_nonce(sociallogin: SocialLogin) -> None:
    """Raise ProviderException unless the ID token has the nonce that was sent with this sign-in."""
    token = sociallogin.account.extra_data.get("id_token") or {}
    expected = sociallogin.state.get("nonce")
    if not expected or not constant_time_compare(str(token.get("nonce", "")), expected):
        raise ProviderException("The ID token was not made for this visit.")


def check_authentication_time(request: HttpRequest, sociallogin: SocialLogin) -> None:
    """Refuse a sign-in that comes from a session which was already open at the provider.

    Some providers, such as Google, send no `auth_time`. They serve staff, who also give our second factor.

    Raises:
        ImmediateHttpResponse: The page offers to end that session, so that the next attempt succeeds.
    """
    authenticated_at = sociallogin.account.extra_data["id_token"]["auth_time"]
    if not isinstance(authenticated_at, int | float):
        return
    if authenticated_at >= sociallogin.state.get("begun_at", time.time()) - CLOCK_LEEWAY_SECONDS:
        return
    log_rejected_login(request, "The provider reused an open session instead of authenticating (auth_time).")
    url = request.session.pop(provider_sessions.SIGN_OUT_URL_KEY, "")
    template = "association/people/accounts/provider_session_open.html"
    raise ImmediateHttpResponse(render(request, template, {"url": url}, status=403))


def log_failure(reason: str) -> None:
    """Tell the administrator why a sign-in failed. The log's formatter also masks e-mail addresses."""
    logger.warning("OpenID sign-in failed: %s", TOKEN_PATTERN.sub("***", reason)[:MAX_REASON_LENGTH])


def log_rejected_login(request: HttpRequest, reason: str) -> None:
    """Log why a sign-in was rejected, and add it to the security log as often as the alerts need."""
    log_failure(reason)
    if not is_rate_limited(request, "log_refused_credential", key=f"card:{get_ip_key(request)}"):
        security_log.record(SecurityEvent.Kind.ACCESS_REFUSED)

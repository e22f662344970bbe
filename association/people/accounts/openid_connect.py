"""What Pro Santé Connect and work accounts share: allauth's provider, plus the checks that it lacks."""

from __future__ import annotations

import secrets
from typing import TYPE_CHECKING, Any

from allauth.socialaccount.helpers import render_authentication_error
from allauth.socialaccount.providers.base import ProviderException
from allauth.socialaccount.providers.base.constants import AuthProcess
from allauth.socialaccount.providers.oauth2.client import OAuth2Error
from allauth.socialaccount.providers.openid_connect.provider import OpenIDConnectProvider
from django.core.cache import cache
from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.crypto import constant_time_compare
from requests import RequestException

from association.people.accounts.middleware import get_reauthentication_redirect
from cms.patches.allauth_overrides import SignatureCheckingAdapter
from cms.security import security_log
from cms.security.models import SecurityEvent
from cms.security.rate_limits import get_ip_key, is_rate_limited

if TYPE_CHECKING:
    from allauth.socialaccount.models import SocialLogin


#: The discovery document is cached because any anonymous visitor can start a sign-in repeatedly.
CONFIGURATION_CACHE_SECONDS = 300


class CheckedOAuth2Adapter(SignatureCheckingAdapter):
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
        is_connecting = process == AuthProcess.CONNECT and request.user.is_authenticated
        if is_connecting and (
            reauthentication_response := get_reauthentication_redirect(
                request, next_url=reverse("socialaccount_connections")
            )
        ):
            return reauthentication_response
        nonce = secrets.token_urlsafe(24)
        # Override the parameters, so that none from the request's query string is forwarded.
        kwargs |= {"auth_params": self.get_auth_params() | {"nonce": nonce}, "scope": self.get_scope()}
        try:
            return super().redirect(
                request, process, next_url, data, nonce=nonce, begun_by=request.user.pk, **kwargs
            )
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
            "id_token": {"nonce": token.get("nonce", "")},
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


def log_rejected_login(request: HttpRequest) -> None:
    """Record a rejected sign-in in the security log, limited per IP address to what the alerts need."""
    if not is_rate_limited(request, "log_refused_credential", key=f"card:{get_ip_key(request)}"):
        security_log.record(SecurityEvent.Kind.ACCESS_REFUSED)

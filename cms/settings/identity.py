"""Sign-in with Pro Santé Connect and with work accounts, as presets of allauth's OpenID Connect provider.

The URLs of Pro Santé Connect come from its discovery documents (Agence du numérique en santé). Its sandbox
has the same paths on other hosts.
"""

from urllib.parse import urlsplit

from django.core.exceptions import ImproperlyConfigured

#: The names of the providers, in their URLs and in `SocialAccount.provider`.
PSC_PROVIDER_ID = "psc"
WORK_PROVIDER_ID = "equipe"
#: The Entra ID tenants that stand for any organisation, or for personal Microsoft accounts.
SHARED_TENANTS = {"common", "organizations", "consumers", "9188040d-6c67-4c5b-b112-36a304b66dad"}

#: {is sandbox: (host of the discovery document, host of the sign-in page)}.
HOSTS = {
    False: ("https://auth.esw.esante.gouv.fr", "https://wallet.esw.esante.gouv.fr"),
    True: ("https://auth.bas.psc.esante.gouv.fr", "https://wallet.bas.psc.esante.gouv.fr"),
}
DISCOVERY_PATH = "/auth/realms/esante-wallet/.well-known/wallet-openid-configuration"


def get_psc_providers(*, client_id: str, secret: str, sandbox: bool, discovery: str) -> dict:
    """Return SOCIALACCOUNT_PROVIDERS for Pro Santé Connect, or {} if there is no client id.

    Args:
        discovery: The URL of another provider's discovery document, for tests.
    """
    if not client_id:
        return {}
    app = {
        "provider_id": PSC_PROVIDER_ID,
        "name": "Pro Santé Connect",
        "client_id": client_id,
        "secret": secret,
        "settings": {
            "server_url": discovery or HOSTS[sandbox][0] + DISCOVERY_PATH,
            "fetch_userinfo": True,
            "oauth_pkce_enabled": True,
            "scope": ["openid", "scope_all"],
            "auth_params": {"acr_values": "eidas1"},
            "uid_field": "SubjectNameID",
        },
    }
    return {"openid_connect": {"APPS": [app]}}


def add_work_provider(providers: dict, *, issuer: str, client_id: str, secret: str) -> dict:
    """Return SOCIALACCOUNT_PROVIDERS with the staff's provider added, or unchanged if there is no issuer.

    Raises:
        ImproperlyConfigured: A setting is missing, or the issuer is not encrypted or not the network's own.
    """
    if not issuer:
        return providers
    url = urlsplit(issuer)
    if not (client_id and secret) or (url.scheme != "https" and url.hostname != "127.0.0.1"):
        raise ImproperlyConfigured(
            "OIDC_ISSUER demande une adresse en https://, OIDC_CLIENT_ID et OIDC_CLIENT_SECRET."
        )
    if url.path.lower().strip("/").partition("/")[0] in SHARED_TENANTS:
        raise ImproperlyConfigured("OIDC_ISSUER doit nommer le locataire du réseau, par son identifiant.")
    app = {
        "provider_id": WORK_PROVIDER_ID,
        "name": "Compte professionnel",
        "client_id": client_id,
        "secret": secret,
        "settings": {"server_url": issuer.rstrip("/"), "oauth_pkce_enabled": True},
    }
    return {"openid_connect": {"APPS": [*providers.get("openid_connect", {}).get("APPS", []), app]}}


def get_sign_in_hosts(*, client_id: str, sandbox: bool, discovery: str) -> list[str]:
    """Return the origins that the sign-in form redirects to. CSP `form-action` also covers redirects."""
    if not client_id:
        return []
    if discovery:
        return ["{0.scheme}://{0.netloc}".format(urlsplit(discovery))]
    return list(HOSTS[sandbox])

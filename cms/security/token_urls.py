"""URLs that contain a secret token, which must stay out of logs because it acts on somebody's behalf.

The application logs, the nginx configuration and the Referrer-Policy header all use this list.
"""

import re

#: The path prefixes that a token follows. tests/project/test_token_urls.py checks them against the
#: URLconf.
TOKEN_PATH_PREFIXES = (
    "adherer/signer",
    "adherer/suivi",
    "admin/password_reset/confirm",
    "annuaires/mes-fiches",
    "annuaires/validation",
    "avis-formation",
    "avis-partenaire",
    "avis/relecture",
    "certificat",
    "compte/confirm-email",
    "compte/invitation",
    "compte/oidc",
    "compte/password/reset/key",
    "compte/premier",
    "confirmation",
    "declaration",
    "donnees-a-rendre",
    "espace/profil/adresses/confirmer",
    "financement-a-signer",
    "inscription",
    "interets",
    "lecture",
    "lettre/choix",
    "lettre/confirmer",
    "lettre/lire",
    "lettre/stop",
    "mon-agenda",
    "mon-organisation",
    "paiement/facture",
    "paiement/inscription",
    "paiement/retour",
    "piece-jointe",
    "presence",
    "rejoindre-un-groupe/reponse",
    "rejoindre-un-groupe/suivi",
    "reunions/fichier",
    "reunions/reponse",
    "reunions/sondage",
    "seances",
    "sentinelle",
    "voir-le-brouillon",
    "suivre/confirmer",
    "suivre/stop",
    "vote/recus",
    "votre-reponse",
)
#: A URL may be percent-encoded inside another one: /compte/login/?next=%2Fseances%2F…
SLASH_PATTERN = "(?:/|%(?:25)*2F)"
_ANY_PREFIX_PATTERN = "|".join(TOKEN_PATH_PREFIXES).replace("/", SLASH_PATTERN)
#: Both Python and nginx use this pattern, ignoring case.
TOKEN_PREFIX_PATTERN = f"{SLASH_PATTERN}(?:{_ANY_PREFIX_PATTERN}){SLASH_PATTERN}"

_TOKEN_PATH_PATTERN = re.compile(f"{TOKEN_PREFIX_PATTERN}.", re.IGNORECASE)
_URL_DELIMITERS = r"\s\"'<>"
#: A mail client that wraps a link may insert a space or a quote before or inside its token.
_PREFIX_AND_TOKEN_PATTERN = re.compile(
    rf"({TOKEN_PREFIX_PATTERN})(?:[^{_URL_DELIMITERS}]|[{_URL_DELIMITERS}]{{1,3}}(?=[\w:-]{{20}}))+",
    re.IGNORECASE,
)
_SIGNATURE_PATTERN = re.compile(r":[\w-]{43}(?![\w-])")
#: Every Fernet token starts with this prefix.
_FERNET_TOKEN_PATTERN = re.compile(r"gAAAAA[\w=-]{20,}")


def is_token_path(path: str) -> bool:
    """Return whether a URL path contains a secret token."""
    return _TOKEN_PATH_PATTERN.match(path) is not None


def redact_tokens(text: str) -> str:
    """Replace with "***" the rest of each token URL in a text, and any signature or Fernet token."""
    text = _PREFIX_AND_TOKEN_PATTERN.sub(r"\1***", text)
    text = _FERNET_TOKEN_PATTERN.sub("***", text)
    return _SIGNATURE_PATTERN.sub(":***", text)

"""The bracketed placeholders that a text of the site may contain.

An identity placeholder, such as « [téléphone du réseau] », is replaced at render time with the value from the
« Identité du réseau » settings, which keeps legal notices up to date. Editors must replace « [à compléter…] »
and « [à vérifier…] » themselves, as well as « (cellule fusionnée) », which a table pasted as plain text
leaves: a page that contains one cannot be published.
"""

import re
from collections import Counter

from django.utils.html import escape
from django.utils.safestring import SafeString, mark_safe

from cms.core.shared_cache import cached
from cms.mail import identity

#: Maps each placeholder to the Identity attribute that replaces it.
IDENTITY_PLACEHOLDERS = {
    "nom du réseau": "name",
    "forme juridique du réseau": "legal_details",
    "adresse postale du réseau": "postal_address",
    "téléphone du réseau": "phone",
    "adresse e-mail du réseau": "email",
}
IDENTITY_PLACEHOLDER_PATTERN = re.compile(rf"\[({'|'.join(IDENTITY_PLACEHOLDERS)})\]")
UNFILLED_PLACEHOLDER_PATTERN = re.compile(
    r"\[à\s(?:compléter|vérifier)[^\[\]]*\]|\(cellule\sfusionnée\)", re.IGNORECASE
)


def fill_identity_placeholders(text: str) -> str:
    """Replace the identity placeholders with the network's current details.

    If the text is a SafeString, the values are escaped and the result is also a SafeString.
    """
    if not IDENTITY_PLACEHOLDER_PATTERN.search(text):
        return text
    network = cached("identity", identity.get_current_identity)
    values = {
        name: " ".join(getattr(network, attribute).split()) or "non renseigné"
        for name, attribute in IDENTITY_PLACEHOLDERS.items()
    }
    if not isinstance(text, SafeString):
        return IDENTITY_PLACEHOLDER_PATTERN.sub(lambda match: values[match[1]], text)
    return mark_safe(IDENTITY_PLACEHOLDER_PATTERN.sub(lambda match: escape(values[match[1]]), text))  # noqa: S308


def find_identity_placeholders(text: str) -> list[str]:
    """Return the distinct identity placeholders in a text, with their brackets."""
    return list(dict.fromkeys(match[0] for match in IDENTITY_PLACEHOLDER_PATTERN.finditer(text)))


def get_placeholder_errors(text: str) -> list[str]:
    """Return French error messages for the placeholders that prevent a text from being published.

    These are the ones that editors must replace, and identity placeholders whose setting is empty.
    """
    errors = []
    counts = Counter(UNFILLED_PLACEHOLDER_PATTERN.findall(text))
    if counts:
        unfilled_placeholders = [
            f"{mark} ({count} fois)" if count > 1 else mark for mark, count in counts.items()
        ]
        errors.append(f"Avant de publier, complétez : {', '.join(unfilled_placeholders)}.")
    if identity_placeholders := dict.fromkeys(IDENTITY_PLACEHOLDER_PATTERN.findall(text)):
        network = identity.get_current_identity()
        missing = [
            placeholder
            for placeholder in identity_placeholders
            if not getattr(network, IDENTITY_PLACEHOLDERS[placeholder])
        ]
        if missing:
            where = "Paramètres, « Identité du réseau »"
            errors.append(f"À renseigner d’abord dans {where} : {', '.join(missing)}.")
    return errors

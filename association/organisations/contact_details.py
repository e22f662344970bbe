"""The single declaration of an organisation's contact fields.

It drives the back-office form and detail page, the spreadsheet, merging, the detail page in Mon espace, the
yearly confirmation, and the changes that representatives may propose.

To add a field, add its column in models/organisations.py (with a migration), add an entry to CONTACT_DETAILS,
and display it on the public page, templates/association/membership/directory/member.html.
"""

from collections.abc import Callable
from dataclasses import dataclass

from cms.core.cleaners import clean_email, clean_phone, clean_website, normalize_line


@dataclass(frozen=True)
class ContactDetail:
    """A contact field of an organisation.

    Attributes:
        name: The name of the Organisation field.
        clean: Normalises the text, or raises ValueError with a French message.
        missing: The placeholder that a detail page shows for an empty value.
        help: The help text of the spreadsheet column. example and aliases also describe that column.
    """

    name: str
    label: str
    clean: Callable[[str], str] = normalize_line
    missing: str = "Non renseigné"
    help: str = ""
    example: str = ""
    aliases: tuple[str, ...] = ()


CONTACT_DETAILS = (
    ContactDetail(
        "phone",
        "Téléphone",
        clean_phone,
        help="10 chiffres.",
        example="01 99 00 00 00",
        aliases=("tél", "numéro de téléphone", "téléphone de l’organisation"),
    ),
    ContactDetail(
        "email",
        "Adresse e-mail",
        clean_email,
        missing="Non renseignée",
        aliases=("e-mail", "courriel", "adresse e-mail de l’organisation"),
    ),
    ContactDetail("website", "Site internet", clean_website),
)

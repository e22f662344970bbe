"""Pure validators for the identifiers of French health organisations: FINESS and SIRET."""

import re

from stdnum import luhn
from stdnum.exceptions import ValidationError
from stdnum.fr import siret as siret_rules

from cms.core.cleaners import compact_number

FINESS_PATTERN = re.compile(r"(?:\d{2}|2[AB]|9[A-F])\d{7}", re.ASCII)


def clean_finess(value: str | None) -> str | None:
    """Return the normalised nine-character FINESS number, or None for an empty value.

    The last digit is a Luhn check digit. It is not checked for numbers that contain a letter (2A and 2B in
    Corsica, 9A to 9F overseas), because the register does not document how theirs is computed.

    Raises:
        ValueError: The number is invalid. The message is in French.
    """
    number = compact_number(value)
    if not number:
        return None
    if not FINESS_PATTERN.fullmatch(number):
        raise ValueError("Un numéro FINESS comporte 9 caractères : 75 0 00 00 10, par exemple.")
    if number.isdigit() and not luhn.is_valid(number):
        raise ValueError(
            "Ce numéro FINESS n’est pas valide (clé de contrôle incorrecte) : vérifiez la saisie."
        )
    return number


def clean_siret(value: str | None) -> str | None:
    """Return the normalised 14-digit SIRET number, or None for an empty value.

    Raises:
        ValueError: The number is invalid. The message is in French.
    """
    number = compact_number(value)
    if not number:
        return None
    try:
        return siret_rules.validate(number)
    except ValidationError:
        raise ValueError("Ce numéro SIRET n’est pas valide : vérifiez ses 14 chiffres.") from None

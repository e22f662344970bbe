"""Validation of RPPS numbers, the national identifiers of health professionals."""

import re

from stdnum import luhn

SEPARATORS_PATTERN = re.compile(r"[\s.\u2010-\u2013-]+")


def clean_rpps(value: str | None) -> str | None:
    """Return the 11-digit RPPS number, or None if the value is empty.

    The last digit is a Luhn check digit (ANS, « Identification nationale des acteurs »). The leading 8 of the
    12-digit form printed on professional cards is removed.

    Raises:
        ValueError: The number is invalid. The message is in French.
    """
    number = SEPARATORS_PATTERN.sub("", value or "")
    if not number:
        return None
    if len(number) == 12 and number.startswith("8"):
        number = number[1:]
    if len(number) != 11 or not (number.isascii() and number.isdigit()):
        raise ValueError("Un numéro RPPS comporte 11 chiffres.")
    if not luhn.is_valid(number):
        raise ValueError("Ce numéro RPPS n’est pas valide (clé de contrôle incorrecte) : vérifiez la saisie.")
    return number

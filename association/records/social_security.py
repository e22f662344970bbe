"""Detection of social security numbers, which no text of the network may hold."""

import re

SOCIAL_SECURITY_NUMBER_PATTERN = re.compile(
    r"(?<!\d)[1-478](?:[ .-]?\d){4}[ .-]?(?:2[AB]|\d\d)(?:[ .-]?\d){8}(?!\d)", re.IGNORECASE
)


def contains_nir(text: str) -> bool:
    """Return whether a text contains a French social security number (NIR) with a valid checksum.

    The checksum is 97 − (n mod 97), where the Corsican codes 2A and 2B count as 19 and 18.
    """
    for candidate in SOCIAL_SECURITY_NUMBER_PATTERN.findall(text):
        digits = re.sub(r"[ .-]", "", candidate.upper()).replace("2A", "19").replace("2B", "18")
        if 97 - int(digits[:13]) % 97 == int(digits[13:]):
            return True
    return False

"""Verification codes of certificates, which are easy to read aloud and to type, and hard to guess."""

import secrets

#: The look-alike characters 0, O, 1, I and L are left out.
CODE_ALPHABET = "23456789ABCDEFGHJKMNPQRSTUVWXYZ"
LENGTH = 12
GROUP = 4


def generate_code() -> str:
    """Return a random code, out of 31^12 (about 8 × 10^17) possible ones."""
    return "".join(secrets.choice(CODE_ALPHABET) for _ in range(LENGTH))


def normalize_code(text: str) -> str:
    """Return a typed code in upper case without separators, or an empty string if it is malformed."""
    code = "".join(character for character in text.upper() if character.isalnum())
    return code if len(code) == LENGTH and set(code) <= set(CODE_ALPHABET) else ""


def format_certificate_code(code: str) -> str:
    """Format a code for display, as "ABCD-EFGH-JKMN"."""
    return "-".join(code[start : start + GROUP] for start in range(0, LENGTH, GROUP))

"""Conversion of the upper-case names and addresses of the official registers to mixed case.

A name that somebody typed is never converted.
"""

import re
from functools import lru_cache

from association.organisations.rules.name_words import (
    ABBREVIATIONS,
    ACCENTED_WORDS,
    ACRONYMS,
    COMMON_WORDS,
    LINKING_WORDS,
    POSTAL_ACRONYMS,
    STREET_WORDS,
)

WORD_PATTERN = re.compile(r"[A-ZÀ-ÖØ-ÞŒŸ0-9]+")
LOWERCASE_LETTER_PATTERN = re.compile(r"[a-zß-öø-ÿœ]")

VOWELS = frozenset("AEIOUYÀÂÄÆÉÈÊËÎÏÔÖŒÙÛÜŸ")


ROMAN_NUMERAL_PATTERN = re.compile(r"[IVX]{2,}")
#: Matches « D » or « L » whose apostrophe the register replaced with a space, but not an initial (« C H D »).
ELISION_PATTERN = re.compile(r"(?<=\w\w )([DL]) (?=[AEHIOUÉ]\w)")
ORDINAL_PATTERN = re.compile(r"\d+(ER|E|EME|ND)")


def recase_facility_name(name: str) -> str:
    """Convert an upper-case facility name to a display name.

    « CENTRE HOSPITALIER DE LA HAUTE BIGORRE » becomes « Centre hospitalier de la Haute Bigorre ». A name that
    contains a lower-case letter was written by a person, so its case is not changed. Usual words such as
    « hôpital » get their accents back, but proper names do not.
    """
    if not LOWERCASE_LETTER_PATTERN.search(name):
        name = _recase_text(ELISION_PATTERN.sub(r"\1’", name), ACRONYMS, COMMON_WORDS)
        name = re.sub(" [aÀ] ", " à ", name)
        return re.sub(r"\w+", _restore_accents, name)
    return " ".join(name.split())


def _restore_accents(match: re.Match[str]) -> str:
    word = ACCENTED_WORDS.get(match[0].upper())
    if word is None:
        return match[0]
    return word.capitalize() if match[0][0].isupper() else word


@lru_cache(maxsize=2048)
def recase_town(town: str) -> str:
    """Convert an upper-case town name: « AX LES THERMES » becomes « Ax les Thermes »."""
    return _recase_text(town, frozenset(), frozenset())


def recase_street(street: str) -> str:
    """Convert an upper-case street: « 12 RUE DU DOCTEUR ROUX » becomes « 12 rue du Docteur Roux »."""
    return _recase_text(street, POSTAL_ACRONYMS, STREET_WORDS)


def _recase_text(text: str, uppercase_words: frozenset[str], lowercase_words: frozenset[str]) -> str:
    text = " ".join(text.split())
    if LOWERCASE_LETTER_PATTERN.search(text):
        return text
    cased = WORD_PATTERN.sub(
        lambda match: _recase_word(match[0], text, match.span(), uppercase_words, lowercase_words), text
    )
    return cased.replace("'", "’")


def _recase_word(
    word: str,
    text: str,
    span: tuple[int, int],
    uppercase_words: frozenset[str],
    lowercase_words: frozenset[str],
) -> str:
    if any(character.isdigit() for character in word):
        return word.lower() if ORDINAL_PATTERN.fullmatch(word) else word
    if word in uppercase_words or ROMAN_NUMERAL_PATTERN.fullmatch(word) or _is_initial(word, text, *span):
        return word
    if word not in ABBREVIATIONS and len(word) > 1 and not VOWELS & set(word):
        return word
    if span[0] and text[span[0] - 1] not in '("' and word in LINKING_WORDS | lowercase_words:
        return word.lower()
    return word[0] + word[1:].lower()


def _is_initial(word: str, text: str, start: int, end: int) -> bool:
    """Return whether a word is a one-letter initial, not an elision (« l’ ») or the preposition « à »."""
    if len(word) > 1:
        return False
    if word == "A":
        return text[max(0, start - 2) : start - 1].isupper() and text[max(0, start - 3) : start - 2] in (
            "",
            " ",
        )
    return word != "D" and not (word in "LNS" and text[end : end + 1] in ("'", "’"))
